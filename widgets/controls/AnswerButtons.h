// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDialog>
#include <QDialogButtonBox>

/// The buttons of a dialog that asks for something.
namespace raftarium {

/// A button that accepts, with a text of its own, and Cancel. Tab leads from the last field to the accepting button,
/// wherever the system's style puts it: users who press Tab and Enter want to keep their input, not to discard it.
class AnswerButtons : public QDialogButtonBox {
    Q_OBJECT

public:
    /// The buttons accept and reject `dialog`, which owns them.
    AnswerButtons(const QString& yes, QDialog* dialog);

    /// The button that accepts; the default one.
    [[nodiscard]] QPushButton& yes() const { return *yes_; }

protected:
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    void putYesFirst();

    QPushButton* yes_;
};

} // namespace raftarium
