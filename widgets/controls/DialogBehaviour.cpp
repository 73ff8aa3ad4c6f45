// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/controls/DialogBehaviour.h"

#include <QAbstractItemView>
#include <QAbstractSpinBox>
#include <QAction>
#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QFileDialog>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QProgressDialog>
#include <QPushButton>
#include <QRadioButton>
#include <QTextEdit>

#include <algorithm>

// Sees each key twice before it takes effect: as ShortcutOverride, which decides whether it is a shortcut, and as
// KeyPress. Unaccepted events arrive again for each parent.

namespace raftarium {

DialogBehaviour::DialogBehaviour(QObject* parent) : QObject(parent) { qApp->installEventFilter(this); }

static bool isField(const QWidget& widget) {
    if (const auto* line = qobject_cast<const QLineEdit*>(&widget))
        return !line->isReadOnly();
    if (const auto* text = qobject_cast<const QPlainTextEdit*>(&widget))
        return !text->isReadOnly();
    if (const auto* text = qobject_cast<const QTextEdit*>(&widget))
        return !text->isReadOnly();
    // In a group of radio buttons, the checked one gets the focus.
    if (const auto* radio = qobject_cast<const QRadioButton*>(&widget))
        return radio->isChecked();
    return qobject_cast<const QAbstractSpinBox*>(&widget) || qobject_cast<const QComboBox*>(&widget) ||
           qobject_cast<const QCheckBox*>(&widget) || qobject_cast<const QAbstractItemView*>(&widget);
}

static bool canHaveFocus(const QWidget& widget, const QDialog& dialog) {
    return widget.isEnabled() && widget.isVisibleTo(&dialog) && widget.focusProxy() == nullptr &&
           (widget.focusPolicy() & Qt::TabFocus) != 0;
}

/// The first field that the user sees. Without fields, a scrollable page; null if there is neither.
static QWidget* firstField(const QDialog& dialog) {
    QWidget* first = nullptr;
    QWidget* page = nullptr;
    const auto placeOf = [&dialog](const QWidget& widget) {
        const QPoint place = widget.mapTo(&dialog, QPoint());
        return std::pair(place.y(), place.x());
    };
    for (QWidget* each : dialog.findChildren<QWidget*>()) {
        if (each->window() != &dialog || !canHaveFocus(*each, dialog))
            continue;
        if (isField(*each) && (first == nullptr || placeOf(*each) < placeOf(*first)))
            first = each;
        else if (page == nullptr && qobject_cast<QAbstractScrollArea*>(each) != nullptr)
            page = each;
    }
    return first != nullptr ? first : page;
}

void DialogBehaviour::prepare(QDialog& dialog) {
    opening_ = &dialog;
    // Stray typing must not cancel reading a file: only Esc and the button itself do.
    if (qobject_cast<QProgressDialog*>(&dialog) != nullptr) {
        for (QPushButton* button : dialog.findChildren<QPushButton*>())
            button->setAutoDefault(false);
        dialog.setFocus();
        return;
    }
    // Qt already focuses the file name field, below the list of files.
    if (qobject_cast<QFileDialog*>(&dialog) != nullptr)
        return;
    if (QWidget* first = firstField(dialog))
        first->setFocus(Qt::TabFocusReason);
}

static QPushButton* defaultButton(const QWidget& dialog) {
    const QList<QPushButton*> buttons = dialog.findChildren<QPushButton*>();
    const auto found = std::find_if(buttons.begin(), buttons.end(), [](const QPushButton* each) {
        return each->isDefault() && each->isVisible() && each->isEnabled();
    });
    return found != buttons.end() ? *found : nullptr;
}

static bool isEnter(const QKeyEvent& key) { return key.key() == Qt::Key_Return || key.key() == Qt::Key_Enter; }

/// The button that Enter should press where Qt would not press it; null if Qt does the right thing.
static QPushButton* buttonFor(QWidget& receiver, const QKeyEvent& key) {
    if (key.type() != QEvent::KeyPress || !isEnter(key) || qobject_cast<QDialog*>(receiver.window()) == nullptr)
        return nullptr;
    const Qt::KeyboardModifiers modifiers = key.modifiers() & ~Qt::KeypadModifier;
    if (modifiers == Qt::ControlModifier)
        return defaultButton(*receiver.window());
    return modifiers == Qt::NoModifier && receiver.hasFocus() ? qobject_cast<QPushButton*>(&receiver) : nullptr;
}

/// Whether a key stands for a letter, a digit or a space.
static bool isLetter(const QKeyEvent& key) {
    const Qt::KeyboardModifiers others = key.modifiers() & ~(Qt::ShiftModifier | Qt::KeypadModifier);
    return others == Qt::NoModifier && !key.text().isEmpty() && key.text().at(0).isPrint();
}

/// The window that a key's receiver belongs to. A completion popup forwards its keys to its field.
static QWidget* windowOf(const QWidget& receiver) {
    const QWidget* window = receiver.window();
    const bool isForField = window->windowType() == Qt::Popup && window->focusProxy() != nullptr;
    return (isForField ? window->focusProxy() : window)->window();
}

static bool isDialogOrMenu(const QWidget* window) {
    return qobject_cast<const QDialog*>(window) != nullptr || qobject_cast<const QMenu*>(window) != nullptr;
}

/// Whether a window's keys are meant for the dialog that is opening. The window system can take a while to activate the
/// dialog.
bool DialogBehaviour::isOpeningOver(const QWidget& window) const {
    if (opening_ == nullptr || opening_ == &window || !opening_->isVisible() || window.windowType() == Qt::Popup)
        return false;
    const QWidget* owner = opening_;
    while (owner != nullptr && owner != &window)
        owner = owner->parentWidget();
    return owner != nullptr;
}

/// Whether the key is auto-repeating. On X11, Qt does not always notice: a release and a press then arrive with the
/// same timestamp.
bool DialogBehaviour::isHeld(const QKeyEvent& key) const {
    return key.isAutoRepeat() || (key.timestamp() != 0 && key.timestamp() == releasedAt_ && key.key() == released_);
}

/// Whether the key belongs to a command that a held key triggers only once.
static bool actsOnce(const QWidget& window, const QKeyEvent& key) {
    const QList<QAction*> actions = window.actions();
    return std::any_of(actions.begin(), actions.end(),
                       [pressed = QKeySequence(key.keyCombination())](const QAction* each) {
                           return !each->autoRepeat() && each->shortcuts().contains(pressed);
                       });
}

/// Whether an auto-repeating key was first pressed in a different window, and either window has opened or closed since.
bool DialogBehaviour::isHeldOver(const QWidget& window) const {
    if (pressedIn_ == &window)
        return false;
    // The arrow keys go from one menu to the next.
    const bool areMenus = qobject_cast<QMenu*>(pressedIn_) != nullptr && qobject_cast<const QMenu*>(&window) != nullptr;
    return !areMenus && (pressedIn_ == nullptr || isDialogOrMenu(pressedIn_) || isDialogOrMenu(&window));
}

/// Whether the key continues a word whose first letters closed a dialog.
bool DialogBehaviour::isRestOfWord(QWidget& window, const QKeyEvent& key) {
    const bool isWithinWord = isTyping_ && isLetter(key) && key.timestamp() - typedAt_ < kWithinWord;
    const bool isRest = isWithinWord && (typedIn_ == nullptr || !typedIn_->isVisible()) && !isDialogOrMenu(&window);
    if (!isRest) {
        isTyping_ = isLetter(key) && qobject_cast<const QDialog*>(&window) != nullptr;
        typedIn_ = isTyping_ ? &window : nullptr;
    }
    typedAt_ = key.timestamp();
    return isRest;
}

/// Returns true if the key is consumed.
bool DialogBehaviour::takeKey(QWidget& receiver, QKeyEvent& key) {
    QWidget& window = *windowOf(receiver);
    if (isHeld(key)) {
        const bool writes = receiver.testAttribute(Qt::WA_InputMethodEnabled);
        // Holding Enter confirms only once.
        const bool writesLines =
            qobject_cast<QPlainTextEdit*>(&receiver) != nullptr || qobject_cast<QTextEdit*>(&receiver) != nullptr;
        return isHeldOver(window) || (isEnter(key) && !writesLines) || (!writes && actsOnce(window, key));
    }
    if (isOpeningOver(window)) {
        if (key.type() == QEvent::KeyPress) {
            QKeyEvent same(key.type(), key.key(), key.modifiers(), key.text());
            same.setTimestamp(key.timestamp());
            QWidget* focus = opening_->focusWidget();
            QCoreApplication::sendEvent(focus != nullptr ? focus : opening_, &same);
        }
        return true;
    }
    pressedIn_ = &window;
    if (isRestOfWord(window, key))
        return true;
    if (QPushButton* button = buttonFor(receiver, key)) {
        button->click();
        return true;
    }
    return false;
}

bool DialogBehaviour::eventFilter(QObject* watched, QEvent* event) {
    switch (event->type()) {
    case QEvent::Show:
        if (auto* dialog = qobject_cast<QDialog*>(watched); dialog != nullptr && !event->spontaneous())
            prepare(*dialog);
        break;
    case QEvent::WindowActivate:
        if (watched == opening_)
            opening_.clear();
        break;
    case QEvent::MouseButtonPress:
        opening_.clear();
        isTyping_ = false;
        break;
    case QEvent::KeyRelease:
        released_ = static_cast<const QKeyEvent&>(*event).key();
        releasedAt_ = static_cast<const QKeyEvent&>(*event).timestamp();
        break;
    case QEvent::ShortcutOverride:
    case QEvent::KeyPress:
        if (auto* receiver = qobject_cast<QWidget*>(watched);
            receiver != nullptr && takeKey(*receiver, static_cast<QKeyEvent&>(*event))) {
            event->accept();
            return true;
        }
        break;
    default:
        break;
    }
    return QObject::eventFilter(watched, event);
}

} // namespace raftarium
