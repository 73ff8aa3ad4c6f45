// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QKeyEvent>
#include <QToolTip>
#include <QWidget>

#include <functional>

/// Handles the events that many views treat alike.
namespace raftarium {

/// Passes events of one type to a function while its owner exists. The function returns true to consume an event.
class EventHandler : public QObject {
public:
    EventHandler(QObject& owner, QObject& watched, QEvent::Type type, std::function<bool(QEvent&)> handle)
        : QObject(&owner)
        , type_(type)
        , handle_(std::move(handle)) {
        watched.installEventFilter(this);
    }
    bool eventFilter(QObject* /*watched*/, QEvent* event) override { return event->type() == type_ && handle_(*event); }

private:
    QEvent::Type type_;
    std::function<bool(QEvent&)> handle_;
};

/// Shows what `tipAt` says about the place under the pointer as the widget's tool tip.
inline void showTips(QWidget& widget, const std::function<QString(QPoint)>& tipAt) {
    new EventHandler(widget, widget, QEvent::ToolTip, [&widget, tipAt](QEvent& event) {
        const auto& help = static_cast<QHelpEvent&>(event);
        QToolTip::showText(help.globalPos(), tipAt(help.pos()), &widget);
        return true;
    });
}

/// Lets the widget have some keys even if they are shortcuts of its window.
inline void claimKeys(QWidget& widget, const std::function<bool(const QKeyEvent&)>& isClaimed) {
    new EventHandler(widget, widget, QEvent::ShortcutOverride, [isClaimed](QEvent& event) {
        if (!isClaimed(static_cast<QKeyEvent&>(event)))
            return false;
        event.accept();
        return true;
    });
}

/// Resizes the widget whenever its parent is resized, so that it covers the parent.
inline void resizeWithParent(QWidget& widget) {
    new EventHandler(widget, *widget.parentWidget(), QEvent::Resize, [&widget](QEvent& /*event*/) {
        widget.setGeometry(widget.parentWidget()->rect());
        return false;
    });
}

inline bool isEnterPress(const QEvent& event) {
    const int key = event.type() == QEvent::KeyPress ? static_cast<const QKeyEvent&>(event).key() : 0;
    return key == Qt::Key_Return || key == Qt::Key_Enter;
}

} // namespace raftarium
