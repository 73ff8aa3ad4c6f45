// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/logs/ClientsView.h"

#include "raftcore/explain/Explain.h"
#include "widgets/text/Catalogue.h"

// The scene draws the operations that the run knows.

namespace raftarium {

/// More operations would fall on the same pixels.
static constexpr std::size_t kMostShown = 400;

ClientsView::ClientsView(Session& session, Player& player, ViewState& view, QWidget* parent)
    : OverTimeView(session, player, view, parent)
    , reader_(session.timeline()) {
    setObjectName(QStringLiteral("clientHistory"));
    setAccessibleName(tr("Clients"));
    setWindowTitle(tr("○ where it took effect"));
}

OverTimeView::Drawn ClientsView::draw(const scene::Stretch& stretch) {
    const raft::Cluster& present = session().cluster();
    const raft::Cluster& known = session().shownEnd();
    scene::ClientHistoryFrame frame{
        reader_.read(known, stretch, kMostShown), stretch, {present.now(), present.eventCount()}, view().options()};
    if (frame.operations.empty()) {
        if (std::vector<scene::OperationFact> earlier = reader_.read(known, {0, stretch.from}, 1); !earlier.empty())
            frame.earlier = std::move(earlier.front());
    }
    return {scene::clientHistory(frame, view().canvasFor(*this)),
            scene::clientHistoryAxis(frame, view().canvasFor(*this))};
}

/// The last few requests.
std::optional<scene::Stretch> ClientsView::lastActivity() const {
    constexpr std::size_t kMost = 8;
    constexpr raft::Time kLongest = 2'000'000;
    const raft::Cluster& present = session().cluster();
    const auto& requests = present.requests();
    std::optional<scene::Stretch> found;
    for (std::size_t i = requests.size(); i > 0 && requests.size() - i < kMost; --i) {
        const raft::Request& request = requests[i - 1];
        const raft::Time end = request.status == raft::RequestStatus::waiting ? present.now() : request.ended;
        if (found && request.submitted < found->to - kLongest)
            break;
        found = scene::Stretch{request.submitted, std::max(end, found ? found->to : 0)};
    }
    return found;
}

QString ClientsView::describe(const scene::Id& id) {
    const raft::Cluster& known = session().shownEnd();
    if (id.subject != scene::Subject::operation || id.number == 0 || id.number > known.requests().size())
        return {};
    const raft::Request& request = known.requestAt(id.number);
    //: A client's command, and what became of it in a sentence
    return tr("%1. %2").arg(QString::fromStdString(request.command->text()), sayText(raft::outcome(request, known)));
}

} // namespace raftarium
