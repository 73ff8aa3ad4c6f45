// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/overtime/ClientHistory.h"

#include <algorithm>
#include <map>

// Assigns rows, then draws each operation in its row.

namespace scene {

namespace {

constexpr double kClientNames = 52;

/// Returns the row of each operation, and fills in the client of each row, 0 for operations without a client.
std::vector<std::size_t> rowsOf(const std::vector<OperationFact>& operations, std::vector<std::uint64_t>& clients) {
    std::map<std::uint64_t, std::size_t> rowOfClient;
    for (const OperationFact& operation : operations) {
        if (operation.client != 0)
            rowOfClient.try_emplace(operation.client, 0);
    }
    for (auto& [client, row] : rowOfClient) {
        row = clients.size();
        clients.push_back(client);
    }
    std::vector<std::size_t> rows;
    std::vector<raft::Time> freeFrom;
    const std::size_t first = clients.size();
    for (const OperationFact& operation : operations) {
        if (operation.client != 0) {
            rows.push_back(rowOfClient[operation.client]);
            continue;
        }
        std::size_t row = 0;
        while (row < freeFrom.size() && freeFrom[row] > operation.submitted.time)
            ++row;
        if (row == freeFrom.size()) {
            freeFrom.push_back(0);
            clients.push_back(0);
        }
        freeFrom[row] = operation.ended ? operation.ended->time + 1 : raft::kNever;
        rows.push_back(first + row);
    }
    return rows;
}

class ClientHistoryPainter {
public:
    ClientHistoryPainter(const ClientHistoryFrame& frame, const Canvas& canvas)
        : frame_(frame)
        , canvas_(canvas)
        , axis_(clientHistoryAxis(frame, canvas))
        , unit_(textSizes(frame.options, canvas.size.height).unit)
        , font_{kSmallestText * unit_, Weight::regular}
        , top_(kTimeTop * unit_)
        , rows_(rowsOf(frame.operations, clients_)) {
        const double room = canvas.size.height - top_ - 10;
        step_ = std::min(34 * unit_, room / static_cast<double>(std::max<std::size_t>(1, clients_.size())));
    }

    Picture picture() {
        Sketch ground(canvas_.theme, canvas_.measure);
        drawTimeAxis(ground, canvas_.words, axis_, top_, canvas_.size.height - 6, font_);
        drawNames();
        for (std::size_t i = 0; i < frame_.operations.size(); ++i)
            drawOne(i);
        if (frame_.operations.empty())
            drawHint();
        Sketch now(canvas_.theme, canvas_.measure);
        const double x = axis_.x(frame_.present);
        if (x >= axis_.left && x <= axis_.right + 1) {
            now.show({Subject::present, 0, 0, 0});
            now.line({x, top_ - 3}, {x, canvas_.size.height - 4}, {canvas_.theme.ink, 2, {}});
        }
        return {canvas_.size,
                canvas_.theme.panel,
                {std::move(ground).layer(LayerKind::ground, true), std::move(bodies_).layer(LayerKind::bodies, true),
                 std::move(now).layer(LayerKind::timers, false)},
                std::move(hits_)};
    }

private:
    double rowY(std::size_t row) const { return top_ + (static_cast<double>(row) + 0.5) * step_; }

    /// Names each client once, as far as there is room.
    void drawNames() {
        const Font bold{font_.size, Weight::bold};
        double labelled = -1000;
        for (std::size_t row = 0; row < clients_.size(); ++row) {
            const bool isFirst = row == 0 || clients_[row] != clients_[row - 1];
            if (!isFirst || rowY(row) - labelled < font_.size * 1.2)
                continue;
            labelled = rowY(row);
            const std::string name = clients_[row] == 0 ? canvas_.words.say(QT_TRANSLATE_NOOP("text", "direct"))
                                                        : "C" + std::to_string(clients_[row]);
            bodies_.show(clients_[row] == 0 ? Id{} : clientId(clients_[row]));
            bodies_.centeredText({kTimeSides, rowY(row)}, name, bold, canvas_.theme.ink, Anchor::left);
        }
    }

    void drawOne(std::size_t place) {
        const OperationFact& operation = frame_.operations[place];
        const double y = rowY(rows_[place]);
        const Id id{Subject::operation, 0, 0, operation.request};
        bodies_.show(id);
        // In short rows, the words would touch those above.
        const double limit = step_ < font_.size * 1.2 ? 0 : wordsEnd(place);
        drawOperation(bodies_, operation, axis_, y, limit, font_, canvas_.words);
        const double left = std::max(axis_.left, axis_.x(operation.submitted));
        const double right = std::min(axis_.right, axis_.x(operation.last));
        hits_.push_back({hitArea({left, y - step_ / 2, std::max(1.0, right - left), step_}), kPartRank, id});
    }

    /// Where the next operation in the same row begins.
    double wordsEnd(std::size_t place) const {
        for (std::size_t later = place + 1; later < frame_.operations.size(); ++later) {
            if (rows_[later] == rows_[place])
                return axis_.x(frame_.operations[later].submitted) - 6;
        }
        return axis_.right;
    }

    /// Shows the outcome of the last command, if time has passed and it is out of view.
    void drawHint() {
        bodies_.show({Subject::hint, 0, 0, 0});
        const Words& words = canvas_.words;
        const std::string text =
            frame_.earlier ? words.say({QT_TRANSLATE_NOOP("text", "Last, at %1 s: %2, %3. Zoom out to see it."),
                                        {secondsText(frame_.earlier->submitted.time, 1'000), frame_.earlier->command,
                                         outcomeWords(*frame_.earlier, words)}})
                           : words.say(QT_TRANSLATE_NOOP(
                                 "text", "No client sends a command here. Type a command such as set x 1."));
        bodies_.text({axis_.left, top_ + 24 * unit_}, elided(canvas_.measure, text, font_, axis_.right - axis_.left),
                     font_, canvas_.theme.soft);
    }

    const ClientHistoryFrame& frame_;
    const Canvas& canvas_;
    TimeAxis axis_;
    double unit_;
    Font font_;
    double top_;
    double step_ = 0;
    /// The client of each row, and the row of each operation.
    std::vector<std::uint64_t> clients_;
    std::vector<std::size_t> rows_;
    Sketch bodies_{canvas_.theme, canvas_.measure};
    std::vector<HitShape> hits_;
};

} // namespace

TimeAxis clientHistoryAxis(const ClientHistoryFrame& frame, const Canvas& canvas) {
    const double unit = textSizes(frame.options, canvas.size.height).unit;
    return {kTimeSides + kClientNames * unit, canvas.size.width - kTimeSides, frame.stretch};
}

Picture clientHistory(const ClientHistoryFrame& frame, const Canvas& canvas) {
    return ClientHistoryPainter(frame, canvas).picture();
}

} // namespace scene
