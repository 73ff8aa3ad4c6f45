// SPDX-License-Identifier: GPL-3.0-or-later
// A tooltip and the text of a message box are labels, too.
#include "widgets/controls/LiteralText.h"

#include <QActionEvent>
#include <QApplication>
#include <QCheckBox>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QRadioButton>

#include <algorithm>

namespace raftarium {

/// Qt's own menus and buttons mean their ampersands, and so do the titles in the menu bar.
static bool meansAmpersands(const QWidget& widget) {
    constexpr std::array kOwners{"QFileDialog", "QDialogButtonBox", "QLineEdit",
                                 "QTextEdit",   "QPlainTextEdit",   "QLabel"};
    for (const QObject* owner = widget.parent(); owner; owner = owner->parent()) {
        if (std::any_of(kOwners.begin(), kOwners.end(), [owner](const char* kind) { return owner->inherits(kind); }))
            return true;
    }
    return false;
}

static bool isInMenuBar(const QAction& action) {
    const QObjectList places = action.associatedObjects();
    return std::any_of(places.begin(), places.end(), [](const QObject* each) { return each->inherits("QMenuBar"); });
}

template <typename WithText>
static void showAmpersands(WithText& item, const QWidget& place) {
    constexpr const char* kEscaped = "escapedText";
    QString text = item.text();
    if (!text.contains(u'&') || item.property(kEscaped) == text || meansAmpersands(place))
        return;
    item.setProperty(kEscaped, text.replace(u'&', QStringLiteral("&&")));
    item.setText(text);
}

LiteralText::LiteralText(QObject* parent) : QObject(parent) { qApp->installEventFilter(this); }

bool LiteralText::eventFilter(QObject* watched, QEvent* event) {
    const QEvent::Type type = event->type();
    if (type == QEvent::ActionAdded || type == QEvent::ActionChanged) {
        QAction& action = *static_cast<QActionEvent*>(event)->action();
        if (const auto* menu = qobject_cast<QMenu*>(watched); menu && !isInMenuBar(action))
            showAmpersands(action, *menu);
    }
    // No event tells of a new text, but it is painted.
    if (type != QEvent::Polish && type != QEvent::Paint)
        return false;
    const std::type_info& kind = typeid(*watched);
    if (auto* label = qobject_cast<QLabel*>(watched)) {
        if (label->textFormat() == Qt::AutoText)
            label->setTextFormat(Qt::PlainText);
        if (label->buddy())
            showAmpersands(*label, *label);
    } else if (kind == typeid(QPushButton) || kind == typeid(QCheckBox) || kind == typeid(QRadioButton)) {
        // Our own kinds of buttons paint their text themselves.
        auto& button = *static_cast<QAbstractButton*>(watched);
        showAmpersands(button, button);
    }
    return false;
}

} // namespace raftarium
