// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/panels/Board.h"
#include "widgets/scene/picture/Sketch.h"

namespace scene {

raft::Index Board::lastToType() const {
    std::size_t columns = 6;
    for (const std::vector<raft::Term>& log : table.logs)
        columns = std::max(columns, log.size() + 1);
    return table.notes.firstIndex - 1 + std::min(columns, raft::explore::kMostTableEntries);
}

static void markOpenCells(const raft::explore::Table& table, const Canvas& canvas, Picture& picture) {
    Sketch sketch(canvas.theme, canvas.measure);
    const auto write = [&](const Id& id, const char* sign) {
        if (const HitShape* cell = picture.hitShape(id)) {
            sketch.show(id);
            sketch.centeredText(bounds(*cell).center(), sign, {0.55 * bounds(*cell).height, Weight::bold},
                                canvas.theme.ink);
        }
    };
    for (const raft::TableCell& cell : raft::explore::openCellsOf(table))
        write(entryId(cell.server, cell.index), "?");
    for (const raft::ServerId id : table.notes.premises.open)
        write(entryId(id, table.notes.firstIndex + table.logs[id - 1].size()), "*");
    picture.layers.push_back(std::move(sketch).layer(LayerKind::words, true));
}

Picture boardPicture(const Board& board, const ViewOptions& options, const Canvas& canvas) {
    const raft::ClusterConfiguration start = raft::explore::startOf(board.table);
    std::vector<raft::ServerState> states(start.servers.size());
    raft::Log committed;
    ShownLogs logs{{}, &committed, nullptr, board.table.notes.firstIndex, board.lastToType()};
    StageFacts facts;
    for (const raft::StartingServer& server : start.servers) {
        raft::ServerState& state = states[logs.servers.size()];
        state.id = server.id;
        for (const raft::Entry& entry : server.log)
            state.persistent.log.append(entry);
        logs.servers.push_back(&state);
        ServerFact& fact = facts.servers.emplace_back();
        fact.id = server.id;
        fact.name = server.displayName();
        fact.role = server.id == start.leader ? RoleFact::leader : RoleFact::follower;
        fact.health = board.stopped.contains(server.id) ? Health::stopped : Health::running;
        fact.term = server.currentTerm.value_or(server.lastTerm());
        fact.isTermKnown = server.currentTerm.has_value();
    }
    const raft::StartingServer& latest = start.servers[start.mostUpToDate()];
    for (raft::Index index = 1; index <= start.committed; ++index)
        committed.append({index <= latest.lastIndex() ? latest.termAt(index) : 0});

    // No cluster may be able to have these logs, so the frame only brings the view.
    Frame frame{raft::Cluster(1, 1)};
    frame.options.textScale = options.textScale;
    frame.options.layout = Layout::rows;
    frame.selected = board.cursor;
    for (const raft::TableCell& cell : board.marked)
        frame.witnesses.push_back({cell.server, cell.index});
    Picture picture = stage(facts, logs, frame, canvas);
    markOpenCells(board.table, canvas, picture);
    return picture;
}

} // namespace scene
