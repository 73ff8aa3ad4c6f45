// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/ScenarioFile.h"
#include "widgets/export/Export.h"
#include "widgets/export/Slideshow.h"
#include "widgets/shipped/Shipped.h"

#include <QFile>
#include <QTemporaryDir>
#include <gtest/gtest.h>

// What the program makes of a run for which nobody has written a word.

namespace raftarium {

class UncaptionedRun : public testing::Test {
protected:
    static bool always(double /*share*/) { return true; }

    static raft::Scenario crashOfLeader() {
        return raft::readScenario(R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 5, "seed": 7},
            "actions": [{"do": "timeout", "server": 2}, {"at": 800, "do": "stop", "server": 2},
                        {"at": 1500, "do": "expect", "server": 1, "currentTerm": 2}]})")
            .value();
    }

    void SetUp() override { ASSERT_TRUE(show_.add(crashOfLeader(), TitleSlide::always, always)); }

    [[nodiscard]] std::size_t slideNamed(const char* words) const {
        const auto& all = show_.slides();
        const auto found = std::find_if(
            all.begin(), all.end(), [words](const Slide& each) { return each.name.find(words) != std::string::npos; });
        EXPECT_NE(found, all.end()) << words;
        return found == all.end() ? 0 : static_cast<std::size_t>(found - all.begin());
    }

    Slideshow show_{{.title = "run-2"}, kSlide};
};

TEST_F(UncaptionedRun, IsTitledByItsActionsUnlessItsFileHasATitleAsName) {
    EXPECT_EQ(show_.slides().front().title, "Raft, step by step: a crash and a new election");
    Slideshow named({.title = "Week 3"}, kSlide);
    ASSERT_TRUE(named.add(crashOfLeader(), TitleSlide::always, always));
    EXPECT_EQ(named.slides().front().title, "Week 3");
}

TEST_F(UncaptionedRun, PassesQuicklyOverTheHeartbeatsBeforeACrash) {
    EXPECT_LE(lengthOf(show_.clip(slideNamed("S2 crashes."), 10)), 40U);
}

TEST_F(UncaptionedRun, AsAFigureShowsTheWinningVotesAndExplainsTheServers) {
    const QTemporaryDir folder;
    QFile file(folder.filePath("figure.svg"));
    ExportSettings settings;
    settings.paper = QSizeF(kPage, 0);
    settings.handout = Handout::figure;
    settings.hasLegend = true;
    settings.text = TextForm::letters;
    // As the window saves it: the election comes after the last action.
    raft::Scenario saved = crashOfLeader();
    saved.branches.front().steps.pop_back();
    saved.view = R"({"moment": {"branch": "main", "event": 250}})";
    ASSERT_TRUE(exportTo(saved, settings, file.fileName(), always));
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    const QByteArray figure = file.readAll();

    for (const char* text : {">3 of 5 ✓<", "wins term", ">leader<", ">follower with", ">candidate<", ">stopped<"})
        EXPECT_TRUE(figure.contains(text)) << text;
    EXPECT_TRUE(figure.contains(">(f) ") && !figure.contains(">(g) ")) << "a figure has at most six steps";
}

} // namespace raftarium
