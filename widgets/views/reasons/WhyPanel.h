// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explain/RelatedEvents.h"
#include "raftcore/explore/questions/FutureQuestion.h"
#include "widgets/playback/Player.h"
#include "widgets/playback/Session.h"
#include "widgets/playback/ViewState.h"
#include "widgets/scene/frame/EventBook.h"
#include "widgets/scene/words/PanelContent.h"

#include <QScrollArea>

#include <optional>

class QLabel;

/// Explains what happened last, and why.
namespace raftarium {

class ThrottledUpdate;

/// Explains the last played event: a sentence, what changed, its rules, what caused it and what it led to.
class WhyPanel : public QScrollArea {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    WhyPanel(const Session& session, const Player& player, scene::EventBook& book, const ViewState& view,
             QWidget* parent = nullptr);

    /// The visible sentences, for the clipboard.
    [[nodiscard]] QString text() const;
    /// What the answer about the selection leaves open, since it describes only the present: whether the entry will be
    /// committed, or who could lead.
    [[nodiscard]] std::optional<raft::explore::FutureQuestion> openQuestion() const;
    /// Adds a widget for what a search says about that.
    void addSearched(QWidget* searched);

signals:
    /// The user asked to go to just after this event.
    void eventWanted(raft::EventIndex event);
    /// The user asked for the origin of a value that this event replaced.
    void originWanted(raft::EventIndex event, const raft::Variable& variable);
    /// The user wants the lesson about the event's rule.
    void lessonWanted(std::uint32_t number);
    /// The user wants a place in the paper, such as "§5.3".
    void sectionWanted(const QString& citation);

private:
    void refresh();
    void showBeginning();
    void showRules(const std::vector<scene::RuleContent>& rules);
    void addChip(const scene::RuleContent& rule, QWidget* row, QLabel* text);
    [[nodiscard]] QString changesTable(const std::vector<scene::WhyContent::Change>& changes) const;
    [[nodiscard]] QString relatedLines(const raft::Event& event) const;
    void answerChosen();
    [[nodiscard]] QString prediction(std::uint64_t message) const;
    [[nodiscard]] QString diagnosis() const;
    [[nodiscard]] QString causeLine(const raft::EventRecord& record) const;
    [[nodiscard]] QString effectLines(const raft::EventRecord& record) const;
    [[nodiscard]] QString link(std::uint64_t target, const QString& words) const;
    /// A line with a link to an event; the pattern takes the words and the time.
    [[nodiscard]] QString linkTo(raft::EventIndex event, const QString& pattern, const QString& words) const;

    void layOutNow();

    const Session& session_;
    const Player& player_;
    scene::EventBook& book_;
    const ViewState& view_;
    QLabel* answer_;
    QLabel* eventHeading_;
    QLabel* sentence_;
    QLabel* more_;
    QWidget* chips_;
    QLabel* rule_;
    QLabel* lesson_;
    QWidget* otherChips_;
    QLabel* otherRule_;
    QLabel* changes_;
    QLabel* links_;
    std::vector<scene::RuleContent> shownRules_;
    /// The event that the panel explains.
    raft::Event shown_;
    ThrottledUpdate* updater_;
    /// The texts for which the sizes were last computed.
    QStringList laidOut_;
};

} // namespace raftarium
