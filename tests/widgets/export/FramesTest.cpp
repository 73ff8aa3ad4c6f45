// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/ScenarioFile.h"
#include "tests/Sizes.h"
#include "tests/support/scene/PictureChecks.h"
#include "widgets/export/StoryboardFile.h"
#include "widgets/paint/SheetPainter.h"
#include "widgets/scene/logs/MentionedCommands.h"
#include "widgets/shipped/Shipped.h"

#include <gtest/gtest.h>

#include <set>

// What exports show, moment by moment, for every shipped scenario and for random runs.

namespace raftarium {

using scene::Part;

class FramesTest : public testing::Test {
protected:
    /// A way to export a run.
    struct Form {
        const char* name;
        QSize pixels;
        scene::Parts parts;
        bool isVideo = false;
    };
    static std::vector<Form> forms() {
        const scene::Parts video{Part::stage, Part::sentence, Part::logs, Part::strip};
        return {{"storyboard", {}, {}},
                {"picture", {1920, 1080}, {Part::stage}},
                {"picture with words", {1920, 1080}, {Part::stage, Part::sentence}},
                {"video", {1920, 1080}, video, true},
                {"upright video", {1080, 1920}, video, true},
                {"square video", {1080, 1080}, video, true},
                {"video of the stage", {640, 480}, {Part::stage}, true}};
    }

    /// Calls `check` for moments of a run in every form, and at every caption.
    template <typename Check>
    void forEachFrame(const raft::Scenario& run, const std::string& name, const Check& check) {
        const ExportSettings settings;
        const auto source = ExportSource::make(run, settings, [](double) { return true; });
        ASSERT_TRUE(source) << name << ": " << source.error().message();
        raft::Timeline& timeline = (*source)->timeline();
        const std::vector<raft::EventIndex> captions = (*source)->captions();
        for (const Form& form : forms()) {
            const scene::SheetLook look =
                form.pixels.isEmpty() ? boardLook(settings) : (*source)->look(form.pixels, form.parts);
            std::set<raft::EventIndex> moments(captions.begin(), captions.end());
            const raft::EventIndex last = (*source)->to();
            for (raft::EventIndex i = 0; i <= kFrames; ++i)
                moments.insert(last * i / kFrames);
            for (const raft::EventIndex events : moments) {
                const std::string where = name + ", " + form.name + ", after " + std::to_string(events) + " events";
                if (!form.isVideo) {
                    check((*source)->sheet(events, look), timeline, where);
                    continue;
                }
                // Between two events, messages are in flight.
                timeline.seek(events);
                const raft::Time next = std::min(timeline.nextTime(), timeline.moment().time + 20'000);
                timeline.advanceTo(std::max(timeline.moment().time, (timeline.moment().time + next) / 2));
                check((*source)->playingSheet(look, 0.05), timeline, where);
            }
        }
    }
    /// The same for all shipped scenarios and for random runs.
    template <typename Check>
    void forEachRun(const Check& check) {
        for (const QString& name : shippedScenarios())
            forEachFrame(*shippedScenario(name), name.toStdString(), check);
        for (int seed = 1; seed <= static_cast<int>(tests::runsHere(12)); ++seed) {
            const std::string text = R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": )" +
                                     std::to_string(1 + seed % 9) + R"(, "seed": )" + std::to_string(seed) +
                                     R"(, "load": {"rate": 20, "clients": 2}, "weather": "storm"}, "actions": [
                                         {"at": 3000, "do": "bookmark", "caption": "Three seconds of storm"}]})";
            const auto run = raft::readScenario(text);
            ASSERT_TRUE(run) << run.error().front().message();
            forEachFrame(*run, "seed " + std::to_string(seed), check);
        }
    }
    /// The texts of a part, in their order.
    static std::vector<std::string> textsOf(const scene::Sheet& sheet, Part part) {
        std::vector<std::string> texts;
        if (const scene::PlacedPicture* placed = sheet.find(part)) {
            for (const scene::Primitive* each : scene::textsOf(placed->picture, [](scene::LayerKind) { return true; }))
                texts.push_back(std::get<scene::Text>(each->shape).text);
        }
        return texts;
    }

    static inline const raft::EventIndex kFrames = tests::runsHere(12);
};

TEST_F(FramesTest, NoSentenceIsCut) {
    forEachRun([](const scene::Sheet& sheet, raft::Timeline& timeline, const std::string& where) {
        // A line of somebody else's log can be of any length.
        if (timeline.present().hosts().front().isGuest())
            return;
        // Dots alone stand for the entries before the visible ones.
        for (const Part part : {Part::sentence, Part::stage}) {
            for (const std::string& text : textsOf(sheet, part))
                EXPECT_FALSE(text.ends_with("…") && text != "…") << where << ": " << text;
        }
    });
}

TEST_F(FramesTest, NoLogEntryCoversAMessage) {
    forEachRun([](const scene::Sheet& sheet, raft::Timeline&, const std::string& where) {
        const scene::PlacedPicture* stage = sheet.find(Part::stage);
        ASSERT_NE(stage, nullptr) << where;
        EXPECT_EQ(scene::joined(scene::whatCoversMessages(stage->picture)), "") << where;
    });
}

TEST_F(FramesTest, CommandsThatACaptionSpeaksOfAreShown) {
    std::size_t told = 0;
    forEachRun([&told](const scene::Sheet& sheet, raft::Timeline& timeline, const std::string& where) {
        // In a narrow video there is no room for them.
        const raft::Bookmark* caption = timeline.tree().bookmarkAt(timeline.moment());
        if (where.find("video") != std::string::npos || caption == nullptr ||
            caption->events != timeline.moment().events)
            return;
        const scene::MentionedCommands commands(caption->caption);
        std::vector<std::string> shown = textsOf(sheet, Part::logs);
        for (const std::string& text : textsOf(sheet, Part::stage))
            shown.push_back(text);
        for (const raft::Host& host : timeline.present().hosts()) {
            const raft::Log& log = host.server.state().persistent.log;
            for (raft::Index index = log.baseIndex() + 1; index <= log.lastIndex(); ++index) {
                if (!commands.has(log.at(index)))
                    continue;
                const std::string label = scene::shortCommand(log.at(index));
                EXPECT_NE(std::find(shown.begin(), shown.end(), label), shown.end()) << where << ": " << label;
                ++told;
            }
        }
    });
    EXPECT_GT(told, 100U);
}

TEST_F(FramesTest, AFrameKeepsNothingOfAnEarlierLayout) {
    const raft::Scenario run = shippedScenario("figure-8").value();
    const ExportSettings settings;
    const auto source = ExportSource::make(run, settings, [](double) { return true; }).value();
    const QSize size(960, 540);
    scene::SheetLook look = source->look(size, {Part::stage, Part::sentence, Part::logs, Part::strip});
    SheetSurface surface(size);

    for (const scene::Layout layout : {scene::Layout::ring, scene::Layout::rows, scene::Layout::ring}) {
        look.options.layout = layout;
        const scene::Sheet sheet = source->sheet(source->to(), look);
        EXPECT_TRUE(surface.draw(sheet) == SheetSurface(size).draw(sheet));
    }
}

} // namespace raftarium
