// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/explore/DisasterSearch.h"

#include <QWidget>

class QCheckBox;
class QPushButton;

/// "What may happen": where a search begins, and its limits.
namespace raftarium {

class DisasterForm : public QWidget {
    Q_OBJECT

public:
    DisasterForm();

    /// Shows the choices of a question.
    void present(const DisasterQuestion& question);
    /// Shows these limits, without those that mean nothing in this cluster.
    void setLimits(const raft::explore::Limits& limits, const raft::Cluster& cluster);

    [[nodiscard]] raft::explore::Limits limits() const;
    [[nodiscard]] std::size_t servers() const;
    [[nodiscard]] bool beginsNow() const;

signals:
    /// The user has chosen between a new cluster and the present moment.
    void beginningChosen();
    void searchWanted();

private:
    class Stepper;

    QLayout* makeBeginning();
    void showBeginning();

    QPushButton* anew_;
    QPushButton* now_;
    Stepper* servers_ = nullptr;
    /// By Allowance.
    std::vector<Stepper*> limits_;
    QCheckBox* repairs_;
};

} // namespace raftarium
