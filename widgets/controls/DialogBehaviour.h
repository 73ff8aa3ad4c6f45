// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>
#include <QPointer>

class QDialog;
class QKeyEvent;
class QWidget;

/// Keyboard behaviour shared by all dialogs.
namespace raftarium {

/// Watches the whole application, so that no dialog has to do this itself:
/// - The first field of a dialog has the focus when the dialog opens, however often it is opened.
/// - Enter presses the button that has the focus, or else the default button. In a multi-line text field, Ctrl+Enter
///   does so.
/// - Keys typed while a dialog opens go to the dialog.
/// - If a letter closes a dialog, the rest of the word is dropped. So are the repeats of a held key that has opened or
///   closed a window.
class DialogBehaviour : public QObject {
public:
    explicit DialogBehaviour(QObject* parent = nullptr);

    /// Keys that follow each other faster than this, in milliseconds, belong to one word.
    static constexpr quint64 kWithinWord = 600;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void prepare(QDialog& dialog);
    bool takeKey(QWidget& receiver, QKeyEvent& key);
    [[nodiscard]] bool isOpeningOver(const QWidget& window) const;
    [[nodiscard]] bool isHeld(const QKeyEvent& key) const;
    [[nodiscard]] bool isHeldOver(const QWidget& window) const;
    bool isRestOfWord(QWidget& window, const QKeyEvent& key);

    /// The dialog that was opened last, until it is active.
    QPointer<QDialog> opening_;
    /// The key that was released last, and when, in milliseconds.
    int released_ = 0;
    quint64 releasedAt_ = 0;
    /// The window in which the last key was pressed.
    QPointer<QWidget> pressedIn_;
    /// The dialog in which a word is being typed. `isTyping_` stays true when the dialog is deleted.
    QPointer<QWidget> typedIn_;
    bool isTyping_ = false;
    /// When the last letter of the word was typed, in milliseconds.
    quint64 typedAt_ = 0;
};

} // namespace raftarium
