// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/likelihood/Futures.h"
#include "widgets/jobs/BackgroundTask.h"

#include <QWidget>

#include <array>
#include <optional>

class QBoxLayout;
class QCheckBox;
class QComboBox;
class QLabel;
class QProgressBar;
class QPushButton;

/// The panel "How likely?".
namespace raftarium {

class DistributionChart;
class Session;
struct Distribution;

/// Runs 1,000 futures of a moment, and shows who leads next, when the next commit comes, and what becomes of an entry.
/// It computes only when it is asked. Colours and text size follow the application's palette and font.
class LikelihoodView : public QWidget {
    Q_OBJECT

public:
    /// The session must outlive it.
    explicit LikelihoodView(Session& session, QWidget* parent = nullptr);

    [[nodiscard]] bool isRunning() const { return background_.isRunning(); }
    /// What the charts show.
    [[nodiscard]] const raft::explore::Odds& odds() const { return odds_; }
    [[nodiscard]] QSize sizeHint() const override { return {800, 350}; }
    /// Takes over the question and the answer of a view that is about to go.
    void takeFrom(const LikelihoodView& other);

public slots:
    /// Runs the futures of the present moment, and follows this server's entry. With 0 and 0, it follows the latest
    /// uncommitted entry, if there is one.
    void ask(raft::ServerId server, raft::Index index);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    /// One of the three distributions.
    struct Section {
        QLabel* title = nullptr;
        DistributionChart* chart = nullptr;
        QLabel* sentence = nullptr;

        void show(const Distribution& distribution) const;
    };

    void createControls();
    QWidget* createSections();
    void layOut();
    void connectControls();
    void arrangeSections();

    [[nodiscard]] raft::explore::Assumptions assumptions() const;
    void askAgain();
    void runFutures();
    void clear();
    void take(const raft::explore::Odds& odds);
    void showState();
    [[nodiscard]] QString statusWords() const;
    [[nodiscard]] QStringList notes() const;

    Session& session_;
    QComboBox* incident_ = nullptr;
    QComboBox* faults_ = nullptr;
    QComboBox* length_ = nullptr;
    QCheckBox* timers_ = nullptr;
    QCheckBox* command_ = nullptr;
    QPushButton* run_ = nullptr;
    QLabel* status_ = nullptr;
    QLabel* notes_ = nullptr;
    QProgressBar* progress_ = nullptr;
    QWidget* results_ = nullptr;
    QBoxLayout* sectionsLayout_ = nullptr;
    std::array<Section, 3> sections_{};

    /// The moment that was asked about, and its place in words; absent before the first question.
    std::optional<raft::Cluster> moment_;
    QString momentWords_;
    /// The entry that the futures follow, and whether the user chose it.
    raft::explore::HeldEntry entry_;
    bool isEntryChosen_ = false;
    /// Why that moment has no futures; empty if it has.
    QString refusal_;
    raft::explore::Odds odds_;
    BackgroundTask background_;
};

} // namespace raftarium
