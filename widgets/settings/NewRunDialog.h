// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/ClusterConfiguration.h"

#include <QDialog>

class QDoubleSpinBox;
class QLabel;
class QSpinBox;
class QTabWidget;

/// Starting a new run.
namespace raftarium {

class LoadFields;
class PresetBox;
class ProtocolFields;
class TimingFields;
class WeatherFields;

/// Asks for the servers, seed, load, times, random faults and options of a new run. Each topic has a page, and one line
/// always summarizes what will start.
class NewRunDialog : public QDialog {
    Q_OBJECT

public:
    /// Proposes a configuration, except for the times, which have their defaults.
    NewRunDialog(const raft::ClusterConfiguration& proposal, QWidget* parent);
    ~NewRunDialog() override;

    void fill(const raft::ClusterConfiguration& configuration);
    void accept() override;
    void reject() override;

signals:
    /// The user wants a new cluster to start from a table of logs.
    void logsWanted();
    /// The user wants to start a new run.
    void chosen(const raft::ClusterConfiguration& configuration);

    /// The user closed the form without starting; this is what was entered.
    void putAside(const raft::ClusterConfiguration& configuration);

private:
    QWidget* makeServersPage(const raft::ClusterConfiguration& proposal);
    QWidget* makeProtocolPage();
    void fit(const QTabWidget& pages);
    [[nodiscard]] raft::ClusterConfiguration configuration() const;
    void updateSummary();

    QSpinBox* servers_;
    QSpinBox* learners_;
    QDoubleSpinBox* seed_;
    LoadFields* load_;
    TimingFields* timing_;
    WeatherFields* weather_;
    ProtocolFields* options_;
    PresetBox* preset_;
    QLabel* summary_;
};

} // namespace raftarium
