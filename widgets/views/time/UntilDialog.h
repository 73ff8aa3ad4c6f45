// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/playback/UntilRun.h"

#include <QDialog>

class QComboBox;
class QDoubleSpinBox;
class QFormLayout;
class QLabel;
class QProgressBar;
class QPushButton;
class QSpinBox;

/// "Run until …": asks for a condition, and runs until it holds.
namespace raftarium {

/// Offers every condition that a scenario can wait for, with its parameters. It stays open during the run, so that the
/// user can cancel, and reports if the condition did not come true.
class UntilDialog : public QDialog {
    Q_OBJECT

public:
    /// The session must outlive it.
    UntilDialog(Session& session, QWidget* parent);

    [[nodiscard]] raft::Condition condition() const;
    /// The maximum time to wait, in microseconds of logical time.
    [[nodiscard]] raft::Time within() const;
    [[nodiscard]] bool isRunning() const { return run_.isRunning(); }

    /// Opens the dialog for the present cluster; earlier input is kept.
    void ask();
    void accept() override;
    void reject() override;

signals:
    void statusMessage(const QString& message);

private:
    class FormReader;

    void makeForm(QFormLayout& form);
    void fillServers();
    void showRows();
    void fit();
    void preview();
    void showRunning();
    void showFailure(const QString& why);

    Session& session_;
    UntilRun run_;
    QFormLayout* form_;
    QComboBox* kind_;
    QComboBox* someServer_;
    QComboBox* server_;
    QComboBox* role_;
    QComboBox* message_;
    QComboBox* from_;
    QComboBox* to_;
    QSpinBox* number_;
    QDoubleSpinBox* time_;
    QDoubleSpinBox* within_;
    QLabel* preview_;
    QProgressBar* progress_;
    QPushButton* go_;
};

} // namespace raftarium
