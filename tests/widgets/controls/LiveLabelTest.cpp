// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/controls/LiveLabel.h"

#include "widgets/paint/PictureFont.h"

#include <QHBoxLayout>

#include <QCoreApplication>
#include <QEvent>
#include <gtest/gtest.h>

// A text that changes constantly must not trigger a layout of the window each time.

namespace raftarium {

namespace {

/// Counts layout requests.
class LayoutCounter : public QWidget {
public:
    int requests = 0;

protected:
    bool event(QEvent* event) override {
        requests += event->type() == QEvent::LayoutRequest ? 1 : 0;
        return QWidget::event(event);
    }
};

} // namespace

TEST(LiveLabel, AsksForALayoutOnlyWhenItsTextNeedsAnotherSize) {
    LayoutCounter around;
    around.setFont(widgetFont({20, scene::Weight::bold}));
    auto* row = new QHBoxLayout(&around);
    auto* label = new LiveLabel;
    row->addWidget(label);
    label->showText("1.234 s");
    around.show();
    QCoreApplication::sendPostedEvents();
    around.requests = 0;
    const int width = label->width();

    label->showText("1.389 s");
    QCoreApplication::sendPostedEvents();
    EXPECT_EQ(label->text(), "1.389 s");
    EXPECT_EQ(around.requests, 0);

    label->showText("11.389 s");
    QCoreApplication::sendPostedEvents();
    EXPECT_GT(around.requests, 0);
    EXPECT_GT(label->width(), width);
}

TEST(LiveLabel, GrowsWithItsFont) {
    LiveLabel label;
    label.setFont(widgetFont({13, scene::Weight::regular}));
    label.showText("1.234 s");
    const QSize before = label.size();

    label.setFont(widgetFont({26, scene::Weight::regular}));

    EXPECT_GT(label.width(), before.width());
    EXPECT_GT(label.height(), before.height());
}

} // namespace raftarium
