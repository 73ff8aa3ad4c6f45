// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/scene/PictureChecks.h"
#include "tests/widgets/scene/SceneFixture.h"

#include "raftcore/explore/logtable/LogTable.h"
#include "widgets/scene/frame/Choices.h"
#include "widgets/scene/frame/Details.h"
#include "widgets/scene/logs/EntryFates.h"
#include "widgets/scene/logs/OpenMessage.h"
#include "widgets/scene/stage/DiscWords.h"
#include "widgets/scene/words/Answering.h"
#include "widgets/scene/words/Describe.h"

// The stage in rows, the open message, and answers on the stage.

namespace scene {

class Rows : public SceneTest {
protected:
    Rows() { frame.options.layout = Layout::rows; }

    void beginWith(const raft::LogTable& logs, raft::Term term) {
        raft::ClusterConfiguration start = raft::explore::startOf({logs, {1, 0, 0, {term}}});
        start.timing = configuration(1).timing;
        start.options.noOp = true;
        begin(start);
    }

    /// S1 has just won term 8 of Figure 7, and sends its first entry.
    void leadFigure7() {
        beginWith(raft::explore::figure7(), 7);
        act(raft::action::Timeout{1});
        while (frame.cluster.leader() == 0 || messageTo(7) == Id())
            frame.cluster.step();
        frame.time = frame.cluster.now();
    }

    [[nodiscard]] Id messageTo(raft::ServerId server) const {
        for (const raft::InFlight& each : frame.cluster.inFlight()) {
            if (each.message->to == server)
                return messageId(each.id);
        }
        return {};
    }

    [[nodiscard]] LogGeometry columns(Size size = {968, 480}) const {
        return stageLayout(frame, canvas(size)).rows->logs;
    }
    [[nodiscard]] bool says(const std::string& text, Size size = {968, 480}) const {
        return allTexts(draw(size)).find("|" + text + "|") != std::string::npos;
    }
    [[nodiscard]] Rect placeOf(const Id& id) const {
        const Picture picture = draw();
        return picture.hitShape(id) ? bounds(*picture.hitShape(id)) : Rect{};
    }

    /// The middle of a text of the open message.
    [[nodiscard]] Point inBanner(const std::string& wanted) const {
        for (const Primitive& each : shown(draw(), LayerKind::words, {Subject::opened, 0, 0, openMessage(frame)->id})) {
            if (const auto* text = std::get_if<Text>(&each.shape); text && text->text == wanted)
                return bounds(each).center();
        }
        ADD_FAILURE() << wanted << " is not in " << allTexts(draw());
        return {};
    }

    void ask(const raft::explore::FutureQuestion& question) {
        raft::explore::Inquiry inquiry(frame.cluster, {}, question, {4'000, 1 << 26, 200});
        while (inquiry.advance(1'000, {})) {
        }
        addAnswer(frame.options.answers, question, inquiry.reply(), frame.cluster, words);
    }
};

TEST_F(Rows, Figure7IsWholeFromAPhoneToAProjector) {
    leadFigure7();
    for (const Size size : {Size{390, 300}, Size{660, 250}, Size{930, 530}, Size{1280, 554}}) {
        frame.options.presentation = size.width > 1000;
        const Picture picture = draw(size);
        for (const raft::Host& host : frame.cluster.hosts()) {
            const raft::Log& log = host.server.state().persistent.log;
            for (raft::Index index = 1; index <= log.lastIndex(); ++index) {
                const bool saysNoOp = !log.at(index).command() && frame.options.presentation;
                EXPECT_EQ(shown(picture, LayerKind::bodies, entryId(host.id(), index)).size(), saysNoOp ? 3U : 2U)
                    << "a cell and its term, at " << size.width;
            }
        }
    }
}

TEST_F(Rows, ANoOpEntrySaysWhatItIs) {
    beginWith({{1}, {1}, {1}}, 1);
    elect(1);
    EXPECT_TRUE(says("2|no-op"));
}

TEST_F(Rows, CommandsGiveWayFirstWhereAllAgree) {
    elect(1);
    for (int i = 0; i < 16; ++i)
        submit("set x 1");
    settle();
    submit("set y 2");

    EXPECT_TRUE(says("1|x=1", {1900, 480}));
    EXPECT_FALSE(says("1|x=1"));
    EXPECT_TRUE(says("1|y=2"));
    EXPECT_EQ(columns().folded, 0U);
}

TEST_F(Rows, TheCommonBeginningFoldsAndWhatDiffersStays) {
    beginWith({std::vector<raft::Term>(100'000, 1), std::vector<raft::Term>(99'985, 1)}, 1);

    EXPECT_TRUE(says("1–99984"));
    EXPECT_FALSE(placeOf(entryId(2, 99'985)).empty());
    EXPECT_FALSE(placeOf(entryId(1, 100'000)).empty());
    EXPECT_LT(countPrimitives(draw()), 120U);
}

TEST_F(Rows, ScrollingOrSelectingReachesEveryEntry) {
    beginWith({std::vector<raft::Term>(500, 1), {1}}, 1);
    ASSERT_TRUE(placeOf(entryId(1, 1)).empty());

    frame.columnsBack = 1'000;
    EXPECT_FALSE(placeOf(entryId(1, 1)).empty());
    frame.selected = entryId(1, 250);
    EXPECT_FALSE(placeOf(entryId(1, 250)).empty());
}

TEST_F(Rows, ABracketComesWithTheFirstCommit) {
    elect(1);
    submit("set x 1");
    EXPECT_TRUE(says("no commit yet") && !says("committed"));
    settle();
    EXPECT_TRUE(says("committed"));
}

TEST_F(Rows, EntriesFromATableMayHaveBeenCommittedBefore) {
    beginWith({{{5, 6, 7}, {5, 8}, {5, 8}}}, 8);
    EXPECT_FALSE(says("no commit yet"));
}

TEST_F(Rows, APartitionHasALineAndItsLosersAreNotCalledCommitted) {
    elect(1);
    act(raft::action::Partition{{{1}}});
    submit("set x 1");
    elect(2);
    submit("set x 2");
    settle();

    EXPECT_TRUE(says("committed, unless dashed", {1280, 480})) << allTexts(draw());
    const auto lines = shown(draw(), LayerKind::ground, {Subject::partition});
    ASSERT_FALSE(lines.empty());
    EXPECT_GT(bounds(lines[0]).y, placeOf(entryId(1, 1)).bottom());
    EXPECT_LT(bounds(lines[0]).y, placeOf(entryId(2, 1)).top());
}

TEST_F(Rows, EachReplacedEntryHasATagInItsColumn) {
    beginWith({{1, 3}, {1, 3}, {1, 3}}, 5);
    frame.lost = {{2, 2, raft::Entry{2}, 0}, {2, 3, raft::Entry{4}, 0}};

    for (const raft::Index index : {2U, 3U})
        EXPECT_NEAR(placeOf({Subject::lostEntry, 2, 0, index}).right(), columns().cellAt(index, 0).right(), 0.5);
    EXPECT_TRUE(says("was term 2|was term 4"));
    EXPECT_EQ(allTexts(draw()).find("lost"), std::string::npos);
}

TEST_F(Rows, ATermIsLargeAndItsCommandSmallBelowIt) {
    elect(1);
    submit("set x 1");
    const auto parts = shown(draw(), LayerKind::bodies, entryId(1, 1));

    EXPECT_GT(std::get<Text>(parts.at(1).shape).font.size, 1.5 * std::get<Text>(parts.at(2).shape).font.size);
    EXPECT_LE(bounds(parts[1]).bottom(), bounds(parts[2]).top());
}

TEST_F(Rows, EachLinkHasALaneOfItsOwn) {
    for (raft::ServerId servers = 2; servers <= 9; ++servers) {
        begin(configuration(servers));
        const StageLayout places = stageLayout(frame, canvas({968, 480}));
        std::vector<Rect> taken;
        for (raft::ServerId low = 1; low < servers; ++low) {
            for (raft::ServerId high = low + 1; high <= servers; ++high) {
                const Route lane = places.route(low, high, false, 0);
                const Rect upright{lane.from.x - 4, lane.ports->front().y, 8,
                                   lane.ports->back().y - lane.ports->front().y};
                EXPECT_TRUE(std::ranges::none_of(taken, [&](const Rect& each) { return each.intersects(upright); }));
                taken.push_back(upright);
            }
        }
    }
}

TEST_F(Rows, AMessageShowsItsTermOnALaneThatPointsAtItsReceiver) {
    leadFigure7();
    const Rect receiver = placeOf(serverId(7)).grown(10);
    int heads = 0;
    for (const Layer& layer : draw().layers) {
        for (const Primitive& each : layer.primitives)
            heads += each.id == linkId(1, 7) && each.fill.visible() && receiver.intersects(bounds(each)) ? 1 : 0;
    }

    EXPECT_EQ(heads, 1);
    EXPECT_NEAR(placeOf(messageTo(7)).center().x, placeOf(linkId(1, 7)).center().x, 0.01);
    EXPECT_EQ(std::get<Text>(shown(draw(), LayerKind::messages, messageTo(7)).back().shape).text, "8");
}

TEST_F(Rows, AStillPictureNamesItsMessages) {
    act(raft::action::Timeout{1});
    while (messageTo(1) == Id())
        frame.cluster.step();
    frame.options.presentation = true;
    EXPECT_FALSE(says("vote granted"));
    frame.isStepping = true;

    for (const Layout layout : {Layout::rows, Layout::ring}) {
        frame.options.layout = layout;
        EXPECT_TRUE(says("vote granted")) << allTexts(draw());
    }
}

TEST_F(Rows, ALostMessageEndsOnItsLane) {
    act(raft::action::Timeout{1});
    const raft::InFlight lost = *frame.cluster.findMessage(messageTo(3).number);
    frame.losses = {{lost, frame.cluster.now()}};
    const auto parts = shown(draw(), LayerKind::messages, {Subject::loss, 0, 0, lost.id});
    const Point end = std::get<Polyline>(parts.at(0).shape).points.back();

    EXPECT_NEAR(end.x, placeOf(linkId(1, 3)).center().x, 0.01);
    EXPECT_LT(distance(bounds(parts.back()).center(), end), 0.01) << "the cross";
}

TEST_F(Rows, FiveLogsOfFourteenEntriesAreWholeOnHalfAScreen) {
    beginWith(raft::LogTable(5, std::vector<raft::Term>(14, 23)), 24);

    for (const Size size : {Size{661, 270}, Size{661, 580}, Size{938, 850}})
        EXPECT_EQ(columns(size).folded, 0U) << size.width << " by " << size.height;
}

TEST_F(Rows, TheWordCommittedStandsAboveNoOtherEntry) {
    elect(1);
    submit("set x 1");
    settle();
    submit("set y 2");
    const Size small{400, 200};
    const auto parts = shown(draw(small), LayerKind::words, {Subject::committed});

    EXPECT_LE(bounds(parts.at(1)).right(), columns(small).indexToX(2));
    EXPECT_LE(bounds(parts[1]).bottom(), bounds(parts[0]).top());
}

TEST_F(Rows, AnAudienceSeesValuesOnlyWhenTheyAreTheSubject) {
    elect(1);
    EXPECT_TRUE(says("nextIndex 1|matchIndex 0"));
    EXPECT_EQ(shown(draw(), LayerKind::words, {Subject::nextIndex, 2, 1, 1}).size(), 1U) << "words, and no mark";
    frame.options.presentation = true;
    EXPECT_EQ(allTexts(draw()).find("Index"), std::string::npos);

    frame.captioned = detailsIn("What is its commitIndex?");
    EXPECT_TRUE(says("commitIndex 0") && !says("nextIndex 1"));
    const Rect before = placeOf(serverId(2));
    frame.selected = serverId(2);
    EXPECT_TRUE(says("nextIndex 1") && says("voted for S1"));
    EXPECT_EQ(placeOf(serverId(2)), before);
}

TEST_F(Rows, TheRingCountsTheEntriesThatItLeavesOut) {
    beginWith({std::vector<raft::Term>(12, 1), {1}, {1}}, 1);
    frame.options.layout = Layout::ring;
    raft::Index hidden = 0;
    while (placeOf(entryId(1, hidden + 1)).empty())
        ++hidden;

    EXPECT_TRUE(says(std::to_string(hidden) + "+"));
}

TEST_F(Rows, AnAppendEntriesLiesAboveTheEntryThatItMeets) {
    leadFigure7();
    const Rect met = placeOf(entryId(7, 10));
    frame.selected = messageTo(7);

    EXPECT_EQ(placeOf(entryId(7, 10)), met) << "no row moves";
    EXPECT_NEAR(inBanner("6 ✗").x, met.center().x, 0.5);
    EXPECT_NEAR(inBanner("8").x, placeOf(entryId(7, 11)).center().x, 0.5);
    EXPECT_LT(inBanner("8").y, met.top());
    EXPECT_GT(inBanner("8").y, placeOf(entryId(6, 1)).bottom());
    EXPECT_TRUE(describe(frame, *frame.selected, words).ends_with("✗ S7 has term 3 at index 10"));
    frame.hidesFuture = true;
    EXPECT_TRUE(says("6 ?"));
}

TEST_F(Rows, ARequestVoteShowsBothLastEntries) {
    beginWith(raft::explore::figure7(), 7);
    act(raft::action::Timeout{1});
    frame.selected = messageTo(5);

    EXPECT_NEAR(inBanner("6 ✗").x, placeOf(entryId(1, 10)).center().x, 0.5);
    const auto parts = shown(draw(), LayerKind::words, {Subject::opened, 0, 0, frame.selected->number});
    EXPECT_TRUE(std::any_of(parts.begin(), parts.end(),
                            [&](const Primitive& each) { return bounds(each).contains(placeOf(entryId(5, 12))); }));
    frame.options.layout = Layout::ring;
    EXPECT_TRUE(says("lastLogIndex 10 · lastLogTerm 6"));
    EXPECT_TRUE(says("✗ S5's log ends at index 12, term 7"));
}

TEST_F(Rows, TheSignOfAnOpenMessageIsWhatItsReceiverAnswers) {
    raft::ClusterConfiguration stormy = raft::ClusterConfiguration::ofSize(5, 11);
    stormy.timing.link.latency = {1'000, 120'000};
    stormy.timing.link.loss = 300'000;
    stormy.timing.diskWrite = {0, 0};
    stormy.load = 10;
    begin(stormy);
    frame.isStepping = true;
    std::array<int, 2> seen{};
    for (int step = 0; step < 3'000; ++step, frame.cluster.step()) {
        const auto open = openMessage(frame);
        raft::Cluster future = frame.cluster;
        raft::Event event;
        if (!open || !future.act(raft::action::Deliver{{open->id, {}, 0, 0}}, &event))
            continue;
        for (const raft::InFlight& reply : event.sent) {
            if (reply.message->to != open->message->from)
                continue;
            ASSERT_EQ(open->comparison->passes, !reply.message->isDenial()) << "seed 11, step " << step;
            ++seen[reply.message->isDenial() ? 1 : 0];
        }
    }
    EXPECT_GT(std::min(seen[0], seen[1]), 10);
}

TEST_F(Rows, OnlyLinksThatCarrySomethingOrAreCutAreDrawn) {
    const auto isDrawn = [this](const Id& link) {
        const Picture picture = draw();
        return std::any_of(picture.layers.begin(), picture.layers.end(), [&](const Layer& layer) {
            return std::any_of(layer.primitives.begin(), layer.primitives.end(),
                               [&](const Primitive& each) { return each.id == link; });
        });
    };
    EXPECT_FALSE(isDrawn(linkId(1, 2)));
    act(raft::action::Timeout{1});
    EXPECT_TRUE(isDrawn(linkId(1, 2)));
    EXPECT_FALSE(isDrawn(linkId(2, 3)));
    act(raft::action::Cut{2, 3, false});
    EXPECT_TRUE(isDrawn(linkId(2, 3)));
}

TEST_F(Rows, APartitionShadesTheSmallerSideAndNamesBoth) {
    act(movedAcross(frame.cluster, 2));

    const auto shade = shown(draw(), LayerKind::ground, {Subject::side, 0, 0, 1});
    ASSERT_EQ(shade.size(), 1U);
    EXPECT_TRUE(bounds(shade[0]).contains(placeOf(serverId(2))));
    EXPECT_TRUE(says("S1 S3: majority, 2 of 3") && says("S2: minority, 1 of 3")) << allTexts(draw());
}

TEST_F(Rows, OnAPhoneNoMessageCoversALog) {
    leadFigure7();
    for (int step = 0; step < 30; ++step, frame.cluster.step()) {
        frame.time = (frame.cluster.now() + frame.cluster.nextEventTime()) / 2;
        for (const Layout layout : {Layout::rows, Layout::ring}) {
            frame.options.layout = layout;
            std::vector<Rect> entries;
            for (const Layer& layer : draw({390, 420}).layers) {
                for (const Primitive& each : layer.primitives) {
                    if (each.id.subject == Subject::entry)
                        entries.push_back(bounds(each));
                    const auto covers = [&](const Rect& entry) {
                        return layer.kind == LayerKind::messages && entry.intersects(bounds(each));
                    };
                    ASSERT_TRUE(std::none_of(entries.begin(), entries.end(), covers)) << step;
                }
            }
            ASSERT_FALSE(entries.empty());
        }
    }
}

TEST_F(Rows, LongNamesAreShortenedAlikeAndStayDifferent) {
    StageFacts facts;
    for (const char* name : {"frankfurt-1", "frankfurt-2", "dublin-1", "österreich"})
        facts.servers.emplace_back().name = name;

    EXPECT_EQ(fittingNames(facts, measure, {}, 44), (std::vector<std::string>{"fra…1", "fra…2", "dub…1", "öst…h"}));
    EXPECT_EQ(fittingNames(facts, measure, {}, 18), (std::vector<std::string>{"f1", "f2", "d1", "öh"}));
}

TEST_F(Rows, AnAnswerNamesAllWhoWouldVote) {
    beginWith({{1, 2, 4}, {1, 2}, {1, 2}, {1}, {1, 3}}, 4);
    act(raft::action::Stop{1});
    ask({});

    EXPECT_TRUE(says("S2, S3 and S4 would vote for it")) << allTexts(draw());
    EXPECT_NEAR(placeOf({Subject::answer, 5}).center().y, placeOf(serverId(5)).center().y, 0.5);
    EXPECT_EQ(describe(frame, {Subject::answer, 4}, words), "Could S4 win? No, nobody else would vote for it");
}

TEST_F(Rows, EntriesAreMarkedSafeOpenOrDoomed) {
    beginWith({{1, 1, 3, 3}, {1, 1, 3}, {1, 1, 2, 2}}, 3);
    for (const auto& question : raft::explore::questionsAboutEntries(frame.cluster, 40))
        ask(question);
    std::string fates;
    for (const raft::ServerId server : {1U, 3U}) {
        for (raft::Index index = 1; index <= 4; ++index)
            fates += words.say(fateWords(fateOf(frame.options.answers, frame.cluster, server, index))) + ",";
    }

    EXPECT_EQ(fates, "safe,safe,safe,still open,safe,safe,doomed,doomed,");
    EXPECT_TRUE(says("safe") && says("still open") && says("doomed")) << allTexts(draw());
}

TEST_F(Rows, ASearchThatFoundNothingMarksNothing) {
    raft::explore::Reply withinLimits;
    withinLimits.answer.certainty = raft::explore::Certainty::no;

    EXPECT_EQ(entryAnswerOf({raft::explore::Topic::loss, 1, 1}, withinLimits).fate, EntryFate::unknown);
}

TEST_F(Rows, PicturesKeepTheRulesAtEverySize) {
    for (const std::size_t servers : {1U, 3U, 7U, 25U, 101U}) {
        begin(configuration(servers));
        elect(1);
        submit("set x 1");
        settle();
        submit("set y 2");
        frame.isStepping = true;
        for (const ThemeKind kind : {ThemeKind::light, ThemeKind::dark}) {
            theme = makeTheme(kind);
            for (const Size size : {Size{320, 240}, Size{390, 500}, Size{660, 250}, Size{930, 530}, Size{1900, 900}}) {
                for (const double text : {1.0, 1.5}) {
                    frame.options.textScale = text;
                    const Picture picture = draw(size);
                    EXPECT_EQ(joined(whatLeaves(picture)) + joined(whatOverlaps(picture)) +
                                  joined(whatIsTooSmall(picture, 13 * text)) + joined(whatIsHardToRead(picture)) +
                                  joined(whatIsHardToHit(picture)),
                              "")
                        << servers << " servers, width " << size.width << ", text " << text;
                }
            }
        }
    }
}

} // namespace scene
