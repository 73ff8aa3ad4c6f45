// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/stage/Rows.h"

#include "raftcore/check/DefectText.h"
#include "raftcore/story/Standing.h"
#include "widgets/scene/frame/Details.h"
#include "widgets/scene/frame/LinkWords.h"
#include "widgets/scene/logs/EntryCell.h"
#include "widgets/scene/logs/EntryFates.h"
#include "widgets/scene/logs/EntryKey.h"
#include "widgets/scene/logs/LogPainter.h"
#include "widgets/scene/logs/MessageBanner.h"
#include "widgets/scene/picture/Joining.h"
#include "widgets/scene/stage/Badges.h"
#include "widgets/scene/stage/ClientGlyph.h"
#include "widgets/scene/stage/DiscWords.h"
#include "widgets/scene/stage/Division.h"
#include "widgets/scene/stage/LinkGlyph.h"
#include "widgets/scene/stage/MajorityRings.h"
#include "widgets/scene/stage/MessageKey.h"
#include "widgets/scene/stage/StageWords.h"

// What stands around the cells: indexes, the bracket, labels, answers, the open message and hints.

namespace scene {

namespace {

class RowsPainter : LogPainter {
public:
    RowsPainter(const StageFacts& facts, const ShownLogs& logs, const Frame& frame, const StageLayout& layout,
                const Canvas& canvas)
        : LogPainter(logs, frame, layout.rows->logs, canvas)
        , facts_(facts)
        , layout_(layout)
        , rows_(*layout.rows)
        , theme_(canvas.theme) {
        // Where the values stand in words, marks in the logs would only have to be guessed.
        details_ = rows_.indexes.width > 0 ? Details() : wanted_;
    }

    Picture picture() {
        drawHead();
        for (std::size_t row = 0; row < geometry_.rows; ++row) {
            const ServerFact& fact = facts_.servers[row];
            const double y = geometry_.rowToY(row);
            drawGround(fact, y);
            if (row > 0 && facts_.sideOf(fact.id) != facts_.sideOf(facts_.servers[row - 1].id))
                drawParting(y - geometry_.rowGap() / 2);
            drawLabels(fact, layout_.seats[row].center);
            if (logs_.isBoard())
                drawEmptyCells(*logs_.servers[row], y);
            drawLog(*logs_.servers[row], y);
            if (!answers_.entries.empty())
                drawFates(fact.id, y);
            if (rows_.indexes.width > 0)
                drawValues(*logs_.servers[row], y);
            if (rows_.notes.width > 0 && answers_.servers.empty())
                drawConditions(fact, y);
            else if (rows_.notes.width > 0)
                drawAnswer(fact.id, y);
            if (frame_.isFigure() && canvas_.size.width < kRoomForLabels && needsRoleWords(fact))
                drawRoleWords(fact, y);
            if (frame_.options.isOfStory && fact.health != Health::stopped)
                drawBlockade(fact, layout_.seats[row].center);
        }
        if (const raft::Request* request = requestToShow(frame_))
            drawRequest(*request);
        if (const auto open = openMessage(frame_))
            drawOpen(*open);
        if (!logs_.isBoard() && !rows_.foot.empty())
            drawFoot();
        Picture picture = finish(theme_.stage);
        picture.layers.push_back(std::move(top_).layer(LayerKind::words, true));
        return picture;
    }

private:
    /// Writes as much of a text as fits between two places, and returns where the next one can begin.
    double write(const std::string& text, Point from, double end, Font font, Color color) {
        const std::string shown = elided(canvas_.measure, text, font, end - from.x);
        words_.centeredText(from, shown, font, color, Anchor::left);
        return shown.empty() ? from.x : from.x + canvas_.measure.width(shown, font) + font.size / 2;
    }

    [[nodiscard]] bool fits(const std::string& text, Font font, double room) const {
        return canvas_.measure.width(text, font) <= room;
    }

    void drawHead() {
        const double baseline = geometry_.committedY - 0.15 * plain_.size;
        const double middle = baseline - kCapHeight * plain_.size / 2;
        drawIndexes(baseline);
        words_.show({Subject::indexHeader, 0, 0, 0});
        const std::string note = geometry_.columns == 0 ? canvas_.words.say(noEntriesNote(frame_)) : std::string();
        // In print, a note that is cut off looks like an accident.
        if (!note.empty() && (!frame_.options.isRecording || fits(note, plain_, rows_.notes.x - geometry_.cells.x)))
            write(note, {geometry_.cells.x, middle}, rows_.notes.x, plain_, theme_.soft);
        else if (note.empty() && facts_.clients.empty())
            words_.text({geometry_.cells.x - 8, baseline},
                        elided(canvas_.measure, canvas_.words.say(QT_TRANSLATE_NOOP("text", "index")), plain_,
                               geometry_.cells.x - 10),
                        plain_, theme_.soft, Anchor::right);
        if (!answers_.servers.empty())
            write(canvas_.words.say(QT_TRANSLATE_NOOP("text", "Who could win?")), {rows_.notes.x + 6, middle},
                  rows_.notes.right(), bold_, theme_.accent);
        else if (frame_.options.showKeys && frame_.options.isOfStory && frame_.options.presentation)
            drawValuesHead(middle);
        const raft::Index committed = std::min(logs_.committed->lastIndex(), geometry_.columns);
        for (raft::Index index = firstIndex(); index <= (logs_.isBoard() ? lastIndex() : committed); ++index) {
            Rect place = geometry_.cellAt(index, geometry_.committedY - 2.3 * plain_.size);
            place.height = 2.3 * plain_.size;
            hits_.push_back({hitArea(place), kPartRank, {Subject::committed, 0, 0, index}});
        }
        if (committed > 0)
            drawBracket(committed);
        else if (geometry_.columns > 0 && !logs_.isBoard() && !frame_.cluster.hasGuests() && !hasGivenEntries())
            drawNothingCommitted();
        if (frame_.isStepping)
            drawKey();
    }

    /// A slide has no legend that would explain the servers' values.
    void drawValuesHead(double middle) {
        const std::string text = canvas_.words.say(QT_TRANSLATE_NOOP("text", "applied value"));
        if (fits(text, plain_, canvas_.size.width - rows_.notes.x))
            words_.centeredText({rows_.notes.x, middle}, text, plain_, theme_.soft, Anchor::left);
    }

    /// Whether the run has started with logs from a table. Their entries may have been committed before.
    [[nodiscard]] bool hasGivenEntries() const {
        return std::any_of(logs_.servers.begin(), logs_.servers.end(), [](const auto& server) {
            const raft::Log& log = server->persistent.log;
            return log.has(1) && log.at(1).command() && !log.at(1).command()->isNamed();
        });
    }

    /// Otherwise an entry that every server holds is taken for a committed one.
    void drawNothingCommitted() {
        const std::string text = canvas_.words.say(QT_TRANSLATE_NOOP("text", "no commit yet"));
        words_.show({Subject::indexHeader, 0, 0, 0});
        if (answers_.empty() && fits(text, plain_, layout_.area.right() - geometry_.cells.x))
            words_.centeredText({geometry_.cells.x, geometry_.committedY - 2 * plain_.size}, text, plain_, theme_.soft,
                                Anchor::left);
    }

    /// It stands above the lanes or, if there is more room there, to the right of short logs.
    void drawKey() {
        const MessageKey key(facts_.messages, plain_.size, canvas_);
        const Rect& area = layout_.area;
        const Size size = key.size();
        const bool hasValues = rows_.indexes.width > 0 && wanted_.indexes() > 0;
        const bool hasNotes = std::any_of(facts_.servers.begin(), facts_.servers.end(), [this](const ServerFact& each) {
            return !badgesOf(each, canvas_.words).empty();
        });
        const double taken = hasNotes || frame_.options.room.badges > 0 || !answers_.empty()
                                 ? rows_.notes.right()
                                 : (hasValues ? rows_.indexes.right() : rows_.indexes.x);
        const Rect corner{area.right() - size.width, rows_.foot.y - size.height, size.width, size.height};
        // In a story, the labels of a partition's sides can stand there.
        const bool hasSides = frame_.options.isOfStory && facts_.sides.size() == 2;
        if (corner.x >= taken && corner.y >= geometry_.cells.y && !openMessage(frame_) && !hasSides)
            return key.draw(words_, corner);
        if (!layout_.clients.empty())
            return;
        // The crown of the first row needs its place, too.
        const double bottom = layout_.seats.front().center.y - 1.25 * layout_.sizes.edge;
        const double right = std::min(openMessage(frame_) ? rows_.labels.x - 6 : area.right(), headLeft_);
        key.draw(words_, {area.x, 2, right - area.x, bottom - 2});
    }

    /// Whether a log has an entry below the bracket that is not the committed one. If any is, its last one there is
    /// too.
    [[nodiscard]] bool hasLoserUpTo(raft::Index committed) const {
        return std::any_of(logs_.servers.begin(), logs_.servers.end(), [&](const auto& server) {
            const raft::Log& log = server->persistent.log;
            const raft::Index last = std::min(committed, log.lastIndex());
            return log.has(last) && entryState(*server, frame_.cluster, last) == EntryState::uncommitted;
        });
    }

    void drawBracket(raft::Index committed) {
        const Font font{plain_.size, Weight::semiBold};
        std::string text =
            canvas_.words.say({committed < geometry_.folded ? QT_TRANSLATE_NOOP("text", "committed up to %1")
                                                            : QT_TRANSLATE_NOOP("text", "committed"),
                               {std::to_string(committed)}});
        const double left = geometry_.cells.x + 1;
        const double right = std::min(geometry_.cellAt(committed, 0).right(), geometry_.cells.right()) - 1;
        if (committed >= geometry_.folded && layout_.clients.empty() && hasLoserUpTo(committed)) {
            const double leftmost = frame_.options.isOfStory ? rows_.lanes.right() : rows_.labels.x;
            //: Above log entries, some of which have a dashed outline
            for (const char* exact : {QT_TRANSLATE_NOOP("text", "committed, unless dashed"),
                                      QT_TRANSLATE_NOOP("text", "committed, except dashed entries")}) {
                // In a figure, nothing stands above the lanes.
                if (fits(canvas_.words.say(exact), font, right - (facts_.hasArrows ? layout_.area.x : leftmost)) ||
                    (frame_.isFigure() && fits(canvas_.words.say(exact), font, layout_.area.width)))
                    text = canvas_.words.say(exact);
            }
        }
        const double width = canvas_.measure.width(text, font);
        const double y = geometry_.committedY - 1.4 * font.size;
        const double low = y + 0.45 * font.size;
        words_.show({Subject::committed, 0, 0, 0});
        words_.polyline({{left, low}, {left, y}, {right, y}, {right, low}}, {theme_.ink, 1.8, {}});
        // Above a short bracket, the word reaches out to the left, where there is no entry that it could be taken for.
        Rect place{std::min(right - width, (left + right - width) / 2), y - 1.2 * font.size, width, font.size};
        if (frame_.isFigure())
            place.x = std::max(place.x, layout_.area.x);
        const auto isInTheWay = [&place](const ClientSeat& client) { return client.place.intersects(place); };
        if (place.x >= 0 && std::none_of(layout_.clients.begin(), layout_.clients.end(), isInTheWay))
            words_.centeredText(place.center(), text, font, theme_.ink);
        headLeft_ = std::min(headLeft_, place.x - 4);
    }

    /// In an export, an arrow between two rows of one side must not seem to cross the partition.
    [[nodiscard]] bool partsLanes() const {
        std::size_t groups = 1;
        for (std::size_t row = 1; row < facts_.servers.size(); ++row)
            groups += facts_.sideOf(facts_.servers[row].id) != facts_.sideOf(facts_.servers[row - 1].id) ? 1 : 0;
        return !(facts_.hasArrows || frame_.options.isRecording) || groups <= facts_.sides.size();
    }

    /// The same line as in the ring. It leaves out the discs and labels, whose crowns and votes reach into the gap.
    void drawParting(double y) {
        const Stroke stroke = partingStroke(theme_, layout_.sizes);
        ground_.show({Subject::partition, 0, 0, 0});
        if (partsLanes())
            ground_.line({layout_.area.x, y}, {rows_.lanes.right(), y}, stroke);
        ground_.line({geometry_.cells.x, y}, {layout_.area.right(), y}, stroke);
    }

    void drawGround(const ServerFact& fact, double y) {
        const Rect row{0, y - geometry_.rowGap() / 2, canvas_.size.width, geometry_.rowStep};
        if (const std::size_t side = facts_.sideOf(fact.id); side > 0) {
            ground_.show({Subject::side, 0, 0, side});
            const double left = partsLanes() ? 0 : rows_.lanes.right();
            ground_.box(row.intersected({left, 0, canvas_.size.width - left, canvas_.size.height}), 0, theme_.shade);
        }
        if (!frame_.options.pointsAt(tailId(fact.id)))
            return;
        ground_.show(tailId(fact.id));
        const Rect cells{geometry_.cells.x, y, std::max(plain_.size, rows_.indexes.x - geometry_.cells.x - plain_.size),
                         geometry_.cell.height};
        ground_.box(cells.grown(std::min(5.0, geometry_.rowGap() / 2)), 8,
                    faded(theme_.accent, theme_.outlined ? 0 : 0.08),
                    {faded(theme_.accent, theme_.outlined ? 1 : 0.45), 2, {}});
    }

    /// In a story, a stopped learner must not be taken for a missing voter. Its grey disc says that it is stopped.
    [[nodiscard]] std::string shownRole(const ServerFact& fact) const {
        const bool isStoppedLearner = fact.health == Health::stopped && fact.membership == Membership::learner;
        return isStoppedLearner && frame_.options.isOfStory ? membershipWord(fact.membership, canvas_.words)
                                                            : roleWord(fact, canvas_.words);
    }

    void drawLabels(const ServerFact& fact, Point disc) {
        const std::string number = fact.isTermKnown ? std::to_string(fact.term) : "?";
        if (rows_.labels.width <= 0)
            return drawTermOnDisc(fact, number, disc);
        const double end = rows_.labels.right() - 4;
        const Font font = labelFont(geometry_, Weight::regular);
        const Color ink = fact.health == Health::stopped ? theme_.soft : theme_.ink;
        const Font large = labelFont(geometry_, Weight::bold);
        const double apart = halfOfLabelGap();
        const std::string term = canvas_.words.say({QT_TRANSLATE_NOOP("text", "term %1"), {number}});
        const std::string vote = voteWords(fact);
        // Without a line of its own, a follower's vote takes the place of its role.
        std::string role = fact.showsVote() && !hasVoteLine() ? vote : shownRole(fact);
        if (fact.role == RoleFact::preCandidate && fact.health == Health::running &&
            !fits(role, font, end - rows_.labels.x))
            role = "PreVote";
        Point at{rows_.labels.x, disc.y - apart};
        words_.show(serverId(fact.id));
        if (!rows_.areNamesInDiscs)
            at.x = write(fact.name, at, end, bold_, ink);
        if (apart > 0 && fits(role, font, end - at.x))
            write(role, at, end, font, fact.leads() ? theme_.ink : theme_.soft);
        if (apart > 0)
            at = {rows_.labels.x, disc.y + apart};
        at.x = write(fits(term, large, end - at.x) ? term : number, at, end, large, ink);
        if (apart == 0 && fits(role, font, end - at.x))
            write(role, at, end, font, theme_.soft);
        if (hasVoteLine() && fits(vote, plain_, end - rows_.labels.x))
            write(vote, {rows_.labels.x, voteLineBelow(disc)}, end, plain_, theme_.ink);
        const double height = std::max(geometry_.cell.height, 2 * apart + 1.3 * font.size);
        const Rect place{rows_.labels.x - 4, disc.y - height / 2, rows_.labels.width, height};
        if (logs_.isBoard())
            addPart({Subject::term, fact.id, 0, 0}, place);
    }

    /// The words at the foot are far from a server whose messages are blocked, and it would look healthy.
    void drawBlockade(const ServerFact& fact, Point disc) {
        const std::vector<Badge> badges{{BadgeKind::blocked, blockadeOf(fact.id, frame_.cluster, canvas_.words)}};
        if (badges.front().text.empty())
            return;
        const double reach = 0.7 * plain_.size;
        const raft::Request* request = requestToShow(frame_);
        // Where something else stands behind the log, the words at the foot have to do.
        if (rows_.indexes.width > 0 || !badgesOf(fact, canvas_.words).empty() ||
            (frame_.isFigure() && needsRoleWords(fact)) || (request && request->server == fact.id))
            return;
        const double left = endOfLog(fact.id) + reach;
        top_.show({Subject::condition, fact.id, 0, 0});
        for (const double text : {plain_.size, 0.0}) {
            if (const Size size = badgesSize(badges, reach, text, canvas_.measure);
                left + size.width <= canvas_.size.width)
                return drawBadges(top_, badges, {left, disc.y - size.height / 2, size.width, size.height}, reach, text);
        }
    }

    /// How far the role stands above the middle of its row, and the term below it.
    [[nodiscard]] double halfOfLabelGap() const {
        return hasTwoLines(geometry_) ? 0.28 * (bold_.size + labelFont(geometry_, Weight::bold).size) : 0;
    }
    /// The middle of the words about a server's vote.
    [[nodiscard]] double voteLineBelow(Point disc) const {
        return disc.y + halfOfLabelGap() + 0.56 * (labelFont(geometry_, Weight::bold).size + plain_.size);
    }

    [[nodiscard]] bool hasVoteLine() const {
        return geometry_.rowStep >= labelFont(geometry_, Weight::bold).size + 3.4 * plain_.size;
    }

    /// Names a candidate of the server's term that has got its refusal; empty if there is none.
    [[nodiscard]] std::string refusalWords(const ServerFact& voter) const {
        const auto isRefusal = [&voter](const VoteFact& each) {
            return each.voter == voter.id && each.answer == Answer::denied;
        };
        for (const ServerFact& each : facts_.servers) {
            if (each.term == voter.term && std::any_of(each.votes.begin(), each.votes.end(), isRefusal))
                //: A server has denied this candidate its vote
                return canvas_.words.say({QT_TRANSLATE_NOOP("text", "refused %1"), {each.name}});
        }
        return {};
    }

    [[nodiscard]] std::string voteWords(const ServerFact& fact) const {
        if (fact.showsVote())
            return votedWords(fact, canvas_.words);
        if (fact.health == Health::stopped)
            return {};
        if (fact.votes.empty())
            return fact.leads() ? std::string() : refusalWords(fact);
        const raft::Configuration& members = frame_.cluster.server(fact.id).configuration;
        raft::ServerSet granted;
        for (const VoteFact& each : fact.votes) {
            if (each.answer == Answer::granted)
                granted.insert(each.voter);
        }
        if (members.outgoing.empty())
            return canvas_.words.say({QT_TRANSLATE_NOOP("text", "%1 of %2 votes"),
                                      {std::to_string(granted.size()), std::to_string(fact.votes.size())}});
        const auto shareOf = [&granted](const raft::ServerSet& voters) {
            return std::to_string(granted.intersection(voters).size()) + "/" + std::to_string(voters.size());
        };
        //: A candidate's votes from the voters before and after a change of the cluster, as in "1/3"
        return canvas_.words.say(
            {QT_TRANSLATE_NOOP("text", "old %1, new %2"), {shareOf(members.outgoing), shareOf(members.voters)}});
    }

    /// On a small disc, the dashes of a candidate are easily missed. A vote and a learner have no sign at all.
    void drawRoleWords(const ServerFact& fact, double y) {
        const raft::Request* request = requestToShow(frame_);
        if (rows_.indexes.width > 0 || !badgesOf(fact, canvas_.words).empty() ||
            (request && request->server == fact.id))
            return;
        // The log of a learner or a candidate can be much shorter than the others.
        const bool isAtOwnLog = fact.membership == Membership::learner || fact.role == RoleFact::candidate;
        const double left = (isAtOwnLog || geometry_.columns == 0 ? endOfLog(fact.id) : endOfLogs()) + 2;
        const double room = canvas_.size.width - left;
        const Font strong{plain_.size, Weight::bold};
        const bool isRoleObvious =
            fact.leads() || (fact.role == RoleFact::follower && fact.membership != Membership::learner);
        const std::string role = shownRole(fact);
        std::vector<std::pair<std::string, Font>> lines;
        if (!isRoleObvious && fits(role, strong, room))
            lines.emplace_back(role, strong);
        const std::string vote = voteWords(fact);
        if (const auto parts = wrapped(canvas_.measure, vote, plain_, room, vote.size());
            lines.size() + parts.size() <= 2) {
            for (const std::string& part : parts)
                lines.emplace_back(part, plain_);
        }
        const double step = 1.16 * plain_.size;
        Point at{left, y + (geometry_.cell.height - step * (static_cast<double>(lines.size()) - 1)) / 2};
        words_.show(voteId(fact.id, fact.id));
        for (const auto& [text, font] : lines) {
            words_.centeredText(at, text, font, theme_.ink, Anchor::left);
            at.y += step;
        }
    }

    /// Names what the leader keeps about a log, and the server's commitIndex.
    void drawValues(const raft::ServerState& server, double y) {
        const raft::Host& host = *frame_.cluster.findHost(server.id);
        const raft::ServerState* leader = logs_.leader;
        const raft::Progress* progress = leader && leader != &server ? leader->progressOf(server.id) : nullptr;
        const int lines = indexLines(geometry_);
        const Size size = indexSize(geometry_);
        const bool isAll = wanted_.indexes() <= lines * std::lround(rows_.indexes.width / size.width);
        const Details shown = isAll ? wanted_ : neededDetails(frame_);
        std::vector<std::pair<Id, std::string>> values;
        if (progress && shown.nextIndex)
            values.emplace_back(Id{Subject::nextIndex, server.id, leader->id, progress->nextIndex},
                                "nextIndex " + std::to_string(progress->nextIndex));
        if (progress && shown.matchIndex)
            values.emplace_back(Id{Subject::matchIndex, server.id, leader->id, progress->matchIndex},
                                "matchIndex " + std::to_string(progress->matchIndex));
        if (shown.commitIndex && !host.stopped && host.knows(raft::part::kCommitIndex))
            values.emplace_back(Id{Subject::commit, server.id}, "commitIndex " + std::to_string(server.commitIndex));
        const double top =
            y + (geometry_.cell.height - (std::min(lines, static_cast<int>(values.size())) - 1) * size.height) / 2;
        for (int position = 0; const auto& [id, text] : values) {
            const int column = position / lines;
            const int line = position++ % lines;
            words_.show(id);
            if (!fits(text, plain_, size.width))
                continue;
            const Point left{rows_.indexes.x + column * size.width, top + line * size.height};
            words_.centeredText(left, text, plain_, theme_.ink, Anchor::left);
            if (id.subject == Subject::nextIndex)
                hits_.push_back({hitArea({left.x, left.y - size.height / 2, size.width, size.height}), kPartRank, id});
        }
    }

    void drawTermOnDisc(const ServerFact& fact, const std::string& number, Point disc) {
        if (!rows_.areNamesInDiscs)
            return;
        const Font font{plain_.size, Weight::bold};
        const double width = canvas_.measure.width(number, font) + 7;
        const Rect place{geometry_.cells.x - 3 - width, disc.y + 0.5 * font.size, width, 1.15 * font.size};
        top_.show(serverId(fact.id));
        top_.box(place, place.height / 2, theme_.term(fact.term).fill, {theme_.stage, 1, {}});
        top_.centeredText(place.center(), number, font, theme_.term(fact.term).ink);
    }

    [[nodiscard]] double endOfLogs() const { return geometry_.indexToX(geometry_.columns + 1); }
    [[nodiscard]] double endOfLog(raft::ServerId server) const {
        const raft::Index last = frame_.cluster.server(server).persistent.log.lastIndex();
        return last > 0 ? geometry_.indexToX(std::max(last, geometry_.folded) + 1) : geometry_.cells.x;
    }

    /// Where no message needs the lanes, the client stands in their place. Otherwise it stands behind the logs, or
    /// beside them.
    void drawRequest(const raft::Request& request) {
        const Point disc = layout_.find(request.server)->center;
        const double gap = plain_.size;
        const double edge = disc.x - layout_.sizes.edge;
        const bool hasNotes = !badgesOf(*facts_.find(request.server), canvas_.words).empty();
        const double behind =
            hasNotes ? rows_.notes.right() : std::max(endOfLogs(), rows_.indexes.width > 0 ? rows_.indexes.right() : 0);
        for (const RequestBox::Form form : {RequestBox::Form::labelled, RequestBox::Form::bare}) {
            const RequestBox box(request, frame_.cluster, plain_.size, form, canvas_);
            const Size size = box.size();
            // It would touch the line of a partition. Without its box, a figure takes higher rows.
            if (frame_.isFigure() && facts_.sides.size() > 1 && size.height + 3 > geometry_.rowStep)
                break;
            Rect place{edge - gap / 2 - size.width, disc.y - size.height / 2, size.width, size.height};
            if (place.x >= 0 && (facts_.hasArrows || frame_.options.isOfStory) && busyLinks(facts_).empty())
                return box.draw(top_, place, {edge, disc.y});
            // Behind a log, it would be taken for the last entry's. A story's slide has the request below its stage.
            if (frame_.options.isOfStory && frame_.options.presentation)
                return;
            place.x = behind + gap / 2;
            if (place.right() <= canvas_.size.width)
                return box.draw(top_, place, {frame_.options.isOfStory ? place.x : behind, disc.y});
        }
        // Long logs and their values leave only the gap between two rows.
        const RequestBox box(request, frame_.cluster, plain_.size, RequestBox::Form::line, canvas_);
        const double down = request.server == facts_.servers.back().id && geometry_.rows > 1 ? -1 : 1;
        // It points at the disc. A line to the log would be taken for the entry that the answer comes from.
        const Rect place{disc.x + 1.4 * layout_.sizes.edge,
                         disc.y + down * geometry_.rowStep / 2 - box.size().height / 2, box.size().width,
                         box.size().height};
        if (place.height <= geometry_.rowGap() && place.right() <= canvas_.size.width)
            box.draw(top_, place, disc + Point{0.7, 0.7 * down} * layout_.sizes.edge);
    }

    void drawConditions(const ServerFact& fact, double y) {
        std::vector<Badge> badges = badgesOf(fact, canvas_.words);
        const double reach = 0.7 * plain_.size;
        for (const double text : {plain_.size, 0.0}) {
            // Only in the window does a sign tell its value when it is pointed at.
            if (text == 0 && frame_.options.isRecording)
                badges = withoutValues(std::move(badges));
            const Size size = badgesSize(badges, reach, text, canvas_.measure);
            if (badges.empty() || size.width > rows_.notes.width + 0.5)
                continue;
            // In a figure, the edge of a panel is nearer to the next one's server.
            // In a story, only values stand in a column. A sign far behind a short log seems to belong to nobody.
            const bool isAtOwnLog = frame_.options.isOfStory && !frame_.options.showKeys;
            const bool isAtLog = (frame_.isFigure() || isAtOwnLog) && rows_.indexes.width <= 0;
            const double end = isAtOwnLog ? endOfLog(fact.id) : endOfLogs();
            const double left = isAtLog ? std::min(rows_.notes.x, end + reach) : rows_.notes.x;
            const Rect place{left, y + (geometry_.cell.height - size.height) / 2, size.width, size.height};
            const Id id{Subject::condition, fact.id, 0, 0};
            words_.show(id);
            drawBadges(words_, badges, place, reach, text);
            return hits_.push_back({hitArea(place), kPartRank, id});
        }
    }

    void drawAnswer(raft::ServerId server, double y) {
        const auto answer = std::find_if(answers_.servers.begin(), answers_.servers.end(),
                                         [server](const auto& each) { return each.server == server; });
        if (answer == answers_.servers.end())
            return;
        // The voters take the lines that the row has room for.
        const double step = 1.2 * bold_.size;
        const auto most = static_cast<std::size_t>(std::max(1.0, (geometry_.rowStep - 2) / step)) - 1;
        const double room = rows_.notes.width - 10;
        const auto lines = most == 0 || answer->voters.empty()
                               ? std::vector<std::string>()
                               : wrapped(canvas_.measure, answer->voters, plain_, room, most);
        const Rect place = around({rows_.notes.center().x, y + geometry_.cell.height / 2}, rows_.notes.width,
                                  step * static_cast<double>(lines.size() + 1));
        const Id id{Subject::answer, server, 0, 0};
        const Color ink = answer->isYes ? theme_.ink : theme_.soft;
        words_.show(id);
        write(answer->verdict, {place.x + 6, place.y + step / 2}, place.right(), bold_, ink);
        words_.lines({place.x + 6, place.y + step}, lines, plain_, ink, step, 0.75 * step);
        addPart(id, place);
    }

    /// Marks each run of entries that share a fate, above them.
    void drawFates(raft::ServerId server, double y) {
        for (raft::Index first = firstIndex(), last = first; first <= lastIndex(); first = ++last) {
            const EntryFate fate = fateOf(answers_, frame_.cluster, server, first);
            while (last < lastIndex() && fateOf(answers_, frame_.cluster, server, last + 1) == fate)
                ++last;
            if (fate != EntryFate::unknown)
                drawFate({Subject::answer, server, 0, first}, fate,
                         geometry_.cellAt(first, y).united(geometry_.cellAt(last, y)));
        }
    }

    void drawFate(const Id& id, EntryFate fate, const Rect& cells) {
        const bool isSafe = fate == EntryFate::safe;
        const bool isDoomed = fate == EntryFate::doomed;
        const Color color = isSafe ? theme_.ink : isDoomed ? theme_.danger : theme_.accent;
        const double y = cells.y - std::min(3.0, geometry_.rowGap() / 2);
        words_.show(id);
        words_.line({cells.left() + 1, y}, {cells.right() - 1, y},
                    {color, 2, {isSafe || isDoomed ? 0 : 5.0, isSafe ? 0 : 4.0}});
        const Font font{plain_.size, Weight::semiBold};
        const Rect place{cells.x, y - 1.25 * font.size, cells.width, 1.25 * font.size};
        if (geometry_.rowGap() < place.height + 3)
            return;
        const std::string word = canvas_.words.say(fateWords(fate));
        words_.centeredText(place.center(),
                            fits(word, font, place.width) ? word
                            : isSafe                      ? "✓"
                            : isDoomed                    ? "✗"
                                                          : "?",
                            font, color);
        addPart(id, place);
    }

    /// Where the gap is too low, the message covers some of the row above; that is done only for a chosen one.
    void drawOpen(const OpenMessage& open) {
        const double y = layout_.find(open.message->to)->center.y - geometry_.cell.height / 2;
        const double least = plain_.size + 5;
        if (!open.isChosen && geometry_.rowGap() < least + 3)
            return;
        const double height = std::clamp(geometry_.rowGap() - kNextSignHeight * geometry_.texts.unit - 4, least,
                                         std::max(least, geometry_.cell.height));
        const auto hasVote = [this](const ServerFact& fact) { return !voteWords(fact).empty(); };
        const double labels = 1.15 * (bold_.size + labelFont(geometry_, Weight::bold).size);
        const bool isClearOfLabels =
            (geometry_.cell.height >= labels || !hasTwoLines(geometry_)) &&
            (!hasVoteLine() || std::none_of(facts_.servers.begin(), facts_.servers.end(), hasVote));
        const double values = std::min(wanted_.indexes(), indexLines(geometry_)) * indexSize(geometry_).height;
        const bool isClearOfNotes =
            answers_.servers.empty() && (rows_.indexes.width <= 0 || values <= geometry_.cell.height + 6);
        const double left = (isClearOfLabels ? rows_.labels.x : geometry_.cells.x) - 4;
        const double right = isClearOfNotes ? layout_.area.right() : rows_.indexes.x - 3;
        drawBanner(words_, open, wordsOf(open, frame_.cluster, canvas_.words), geometry_,
                   {left, y - 3 - height, right - left, height}, y);
    }

    /// One line with what concerns the whole cluster, the most urgent first.
    void drawFoot() {
        // On a slide, it moves into the margin, away from the vote of the last server.
        const bool isLower = frame_.options.isOfStory && frame_.options.presentation;
        const Rect foot = rows_.foot.moved({0, isLower ? plain_.size / 4 : 0});
        Point at{foot.x + 4, foot.center().y};
        const auto add = [&](const Id& id, const std::string& text, Weight weight, Color color) {
            const Font font{plain_.size, weight};
            words_.show(id);
            if (!text.empty() && (at.x < rows_.foot.center().x || fits(text, font, rows_.foot.right() - at.x)))
                at.x = write(text, at, rows_.foot.right(), font, color) + font.size;
        };
        const Words& words = canvas_.words;
        const bool isParting = frame_.partingLine.size() > 1;
        add({Subject::partition, 0, 0, 0},
            isParting ? partingPreview(facts_, frame_, layout_, canvas_, plain_) : frame_.hint, Weight::semiBold,
            theme_.ink);
        for (const DefectFact& each : facts_.defects)
            add({Subject::defect, 0, 0, raft::kDefectTexts}, "× " + defectWords(each, words), Weight::semiBold,
                theme_.danger);
        // With the names of its servers, the label of the upper side seems misplaced below the lower one.
        const bool isByPlace = frame_.options.isOfStory && facts_.sides.size() == 2 && partsLanes();
        const bool isAtLine =
            isByPlace && frame_.options.presentation && drawSidesAtLine(words_, facts_, layout_, words);
        const std::vector<std::string> sides =
            isAtLine ? std::vector<std::string>() : wordsOfSides(facts_, rows_, isByPlace, canvas_);
        // In a story, the first names are taken for a label of the row above them.
        const ServerFact& labelledFirst = isByPlace ? facts_.servers.front() : facts_.servers.back();
        const std::size_t first = frame_.options.isOfStory ? facts_.sideOf(labelledFirst.id) : 0;
        for (std::size_t i = 0; i < sides.size(); ++i) {
            const std::size_t side = (first + i) % sides.size();
            add({Subject::side, 0, 0, side}, sides[side], Weight::semiBold, theme_.ink);
        }
        // In a video, the count of a change that goes well is gone before it has reached a majority.
        const bool isPassing = frame_.options.isOfStory && !facts_.hasArrows && facts_.joint &&
                               raft::story::prospectOf(frame_.cluster) == raft::story::Prospect::leaderHasMajority;
        if (facts_.joint && !isPassing) {
            std::string count = majoritySentence(facts_, words);
            if (count.empty() || !fits(count, {plain_.size, Weight::semiBold}, rows_.foot.right() - at.x))
                count = raft::listOf(majorityLines(facts_, words), " · ");
            add({Subject::majorities, facts_.joint->server, 0, 0}, count, Weight::semiBold, theme_.ink);
        }
        add({Subject::condition, 0, 0, 0}, blockedWords(facts_, words), Weight::medium, theme_.danger);
        if (const std::string links = blockedLinks(facts_, frame_.cluster, words);
            fits(links, {plain_.size, Weight::medium}, rows_.foot.right() - at.x))
            add({Subject::condition, 0, 0, 0}, links, Weight::medium, theme_.danger);
        if (const std::string links = slowLinks(facts_, frame_.cluster, words);
            fits(links, {plain_.size, Weight::medium}, rows_.foot.right() - at.x))
            add({Subject::condition, 0, 0, 0}, links, Weight::medium, theme_.ink);
        if (frame_.hint.empty())
            add({Subject::hint, 0, 0, 0}, shownHint(facts_, frame_, words), Weight::medium, theme_.ink);
        if (!details_.nextIndex && !details_.matchIndex) {
            // In low rows, the vote of the last server reaches into this line.
            if (frame_.options.isRecording && hasVoteLine() && !voteWords(facts_.servers.back()).empty() &&
                voteLineBelow(layout_.seats.back().center) + 1.3 * plain_.size > at.y)
                at.x = std::max(at.x, rows_.labels.right());
            if (needsEntryKey(frame_))
                drawEntryKey(words_, {at.x, foot.y, foot.right() - at.x, foot.height}, facts_, logs_,
                             geometry_.fonts.term > 0, plain_, words);
            return;
        }
        words_.show({});
        if (const std::string note = progressNote(frame_, words); fits(note, plain_, rows_.foot.right() - at.x))
            words_.centeredText({rows_.foot.right(), at.y}, note, plain_, theme_.soft, Anchor::right);
    }

    const StageFacts& facts_;
    const StageLayout& layout_;
    const RowsPlaces& rows_;
    const Theme& theme_;
    const Details wanted_ = wantedDetails(frame_);
    const StageAnswers& answers_ = frame_.options.answers;
    Font bold_{labelFont(geometry_, Weight::regular).size, Weight::bold};
    /// Where the words above the logs begin.
    double headLeft_ = geometry_.cells.x - 4 * plain_.size;
    Sketch top_{canvas_.theme, canvas_.measure};
};

} // namespace

Picture rowsPicture(const StageFacts& facts, const ShownLogs& logs, const Frame& frame, const StageLayout& layout,
                    const Canvas& canvas) {
    return RowsPainter(facts, logs, frame, layout, canvas).picture();
}

} // namespace scene
