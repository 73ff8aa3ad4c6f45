// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explain/RuleCounts.h"
#include "widgets/playback/Session.h"
#include "widgets/scene/frame/EventBook.h"
#include "widgets/scene/panels/RulePage.h"
#include "widgets/views/reasons/PageView.h"

#include <QScrollArea>

/// Figure 2 of the paper, with live values.
namespace raftarium {

class ThrottledUpdate;

class RulePageView : public PageView {
    Q_OBJECT

public:
    explicit RulePageView(const ViewState& view);

    /// Shows `frame` at the present width of the page.
    void show(scene::RulePageFrame frame);
    [[nodiscard]] const scene::RulePageFrame& frame() const { return frame_; }
    void choose(const scene::Id& id) override;

signals:
    void ruleWanted(raft::Rule rule);
    /// The user wants the lesson about a rule.
    void lessonWanted(std::uint32_t number);
    void originWanted(const raft::Variable& variable);

protected:
    [[nodiscard]] scene::Picture draw(const scene::Canvas& canvas) const override;
    [[nodiscard]] QString describe(const scene::Id& id) const override;
    [[nodiscard]] QString tipFor(const std::optional<scene::Id>& id) const override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    scene::RulePageFrame frame_;
};

/// Shows the state of a server and all rules. The rules that the last event followed are highlighted, and each shows
/// how often it has acted. A click on a rule goes to the next time that it acts; a click on a value, to the event that
/// wrote it.
class RulesPanel : public QScrollArea {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    RulesPanel(Session& session, const Player& player, scene::EventBook& book, const ViewState& view,
               QWidget* parent = nullptr);

    [[nodiscard]] RulePageView& page() const { return *page_; }
    /// Shows only what the filter accepts, and returns how much that is.
    std::size_t search(const scene::TextFilter& filter);

private:
    void refresh();
    [[nodiscard]] raft::ServerId shownServer() const;

    Session& session_;
    scene::EventBook& book_;
    const ViewState& view_;
    raft::RuleCounts counts_;
    scene::TextFilter filter_;
    RulePageView* page_;
    ThrottledUpdate* updater_;
};

} // namespace raftarium
