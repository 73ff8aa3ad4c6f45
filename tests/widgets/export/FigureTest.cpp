// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/Figure.h"
#include "tests/Sizes.h"
#include "tests/support/scene/PictureChecks.h"
#include "widgets/export/PictureFile.h"
#include "widgets/shipped/Shipped.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <regex>
#include <set>

// Pictures for papers and slides.

namespace raftarium {

using scene::Part;

class FigureTest : public testing::Test {
protected:
    void open(const QString& name, const ExportSettings& chosen) {
        run = *shippedScenario(name);
        settings = chosen;
        auto opened = ExportSource::make(run, settings, [](double /*share*/) { return true; });
        ASSERT_TRUE(opened) << name.toStdString() << ": " << opened.error().message();
        source = std::move(*opened);
    }
    /// For a column of a paper.
    static ExportSettings column(const scene::Parts& parts) {
        ExportSettings chosen;
        chosen.paper = QSizeF(kColumn, 0);
        chosen.theme = scene::ThemeKind::paper;
        chosen.parts = parts;
        return chosen;
    }
    PictureLayout layout(const std::vector<raft::Moment>& moments, bool isSeries = false) {
        return layoutOf(*source, settings, *formatOf(QStringLiteral("a.svg")), moments, isSeries);
    }
    std::string svgOf(const raft::Moment& moment, const PictureLayout& layout) {
        return pictureOf(*source, settings, layout, moment, [](double) { return true; })->toStdString();
    }

    [[nodiscard]] raft::Moment end() const { return source->moment(source->to()); }

    raft::Scenario run;
    ExportSettings settings;
    std::unique_ptr<ExportSource> source;
};

TEST_F(FigureTest, APictureIsAsHighAsItsContent) {
    open(QStringLiteral("minority-leader"), column({Part::logs}));
    const PictureLayout logs = layout({end()});
    EXPECT_EQ(logs.form.paper->width(), kColumn);
    EXPECT_LT(logs.form.paper->height(), kColumn) << "five rows";
    open(QStringLiteral("first-election"), column({Part::logs}));
    EXPECT_LT(layout({end()}).form.paper->height(), logs.form.paper->height()) << "three rows";
    open(QStringLiteral("minority-leader"), column({Part::stage}));
    const PictureLayout stage = layout({end()});
    const scene::Sheet sheet = scene::cropped(source->picture(end(), stage.look, false), *stage.content);
    const scene::Rect content = scene::contentOf(sheet);
    constexpr double kEdge = 6;
    EXPECT_LT(content.x, kEdge);
    EXPECT_LT(content.y, kEdge);
    EXPECT_GT(content.right(), sheet.size.width - kEdge);
    EXPECT_GT(content.bottom(), sheet.size.height - kEdge);
}

TEST_F(FigureTest, ASpaceTimeDiagramShowsExactlyTheRange) {
    ExportSettings chosen = column({Part::spaceTime});
    chosen.paper = QSizeF(kPage, 0);
    chosen.from = ExportPlace{20, 0};
    chosen.to = ExportPlace{40, 0};
    open(QStringLiteral("leader-crash"), chosen);
    const PictureLayout whole = layout({end()});
    const scene::Sheet sheet = source->picture(end(), whole.look, false);
    const scene::Picture& picture = sheet.find(Part::spaceTime)->picture;
    std::set<std::uint64_t> marked;
    double first = picture.size.width;
    double last = 0;
    for (const scene::Layer& layer : picture.layers) {
        for (const scene::Primitive& each : layer.primitives) {
            EXPECT_NE(each.id.subject, scene::Subject::present) << "no cursor";
            if (each.id.subject == scene::Subject::event && std::holds_alternative<scene::Disc>(each.shape))
                marked.insert(each.id.number);
            if (each.id == scene::serverId(3) && std::holds_alternative<scene::Box>(each.shape)) {
                first = std::min(first, bounds(each).left());
                last = std::max(last, bounds(each).right());
            }
        }
    }
    ASSERT_GT(marked.size(), 4U);
    const raft::Timeline& timeline = source->timeline();
    for (const std::uint64_t event : marked) {
        EXPECT_GE(timeline.history().record(event).time, timeline.history().timeAfter(20)) << event;
        EXPECT_LE(timeline.history().record(event).time, timeline.history().timeAfter(40)) << event;
    }
    EXPECT_LT(first, 80) << "it begins after the names";
    EXPECT_GT(last, picture.size.width - 20) << "and goes on to the edge";
}

TEST_F(FigureTest, NothingOverlapsInAColumnOrAcrossAPage) {
    int step = 0;
    for (const QString& name : shippedScenarios()) {
        // A sanitizer makes this slow, and one scenario is like another.
        if (!tests::isFullSize() && step++ % 4 != 0)
            continue;
        for (const int width : {kColumn, kPage}) {
            ExportSettings chosen = column({Part::stage});
            chosen.paper = QSizeF(width, 0);
            open(name, chosen);
            for (const raft::EventIndex events : source->captions()) {
                const PictureLayout figure = layout({source->moment(events)});
                const scene::Sheet sheet = source->picture(source->moment(events), figure.look, false);
                const std::string where =
                    name.toStdString() + ", " + std::to_string(width) + " mm, after " + std::to_string(events);
                const scene::Picture& stage = sheet.find(Part::stage)->picture;
                EXPECT_EQ(scene::joined(scene::whatOverlaps(stage)), "") << where;
                EXPECT_EQ(scene::joined(scene::whatCoversMessages(stage)), "") << where;
            }
        }
    }
}

TEST_F(FigureTest, ASeriesHasOneLayoutAndItsOwnTitles) {
    ExportSettings chosen;
    chosen.paper = QSizeF(kColumn, 0);
    chosen.branch = kAllBranches;
    open(QStringLiteral("figure-8"), chosen);
    const std::vector<raft::Moment> captions = source->bookmarked();
    ASSERT_EQ(captions.size(), 5U) << "(a) to (d), and (e) in a branch of its own";
    const PictureLayout series = layout(captions, true);
    std::set<std::string> sizes;
    std::set<std::string> places;
    for (const raft::Moment& moment : captions) {
        const std::string svg = svgOf(moment, series);
        const std::string caption = source->captionAt(moment);
        EXPECT_NE(svg.find("<title>" + caption + "</title>"), std::string::npos) << caption;
        std::smatch found;
        ASSERT_TRUE(std::regex_search(svg, found, std::regex("viewBox=\"[^\"]*\"")));
        sizes.insert(found.str());
        EXPECT_EQ(svg.find("id=\"loss"), std::string::npos) << caption;
        const bool isStopped = source->timeline().history(moment.branch).stateAfter(moment.events).findHost(1)->stopped;
        EXPECT_FALSE(isStopped && svg.find("id=\"conditions-S1") != std::string::npos)
            << "what was blocked in the step before: " << caption;
        const scene::Sheet sheet = source->picture(moment, series.look, true);
        const scene::Rect place = bounds(*sheet.find(Part::stage)->picture.hitShape(scene::serverId(2)));
        places.insert(std::to_string(place.x) + " " + std::to_string(place.y));
    }
    EXPECT_EQ(sizes.size(), 1U);
    EXPECT_EQ(places.size(), 1U);
}

TEST_F(FigureTest, WholeLogsAreShownOrDotsStandForTheRest) {
    ExportSettings ring = column({Part::stage});
    ring.layout = scene::Layout::ring;
    open(QStringLiteral("figure-8-d"), ring);
    const raft::Moment last = source->bookmarked().back();
    const auto textsAt = [&](const scene::SheetLook& look) {
        const scene::Sheet sheet = source->picture(last, look, false);
        std::map<std::uint32_t, std::size_t> entries;
        bool hasDots = false;
        for (const scene::Layer& layer : sheet.find(Part::stage)->picture.layers) {
            for (const scene::Primitive& each : layer.primitives) {
                const bool isText = std::holds_alternative<scene::Text>(each.shape);
                if (isText && each.id.subject == scene::Subject::entry &&
                    std::get<scene::Text>(each.shape).font.weight == scene::Weight::bold)
                    ++entries[each.id.server];
                hasDots = hasDots || (isText && each.id == scene::tailId(1));
            }
        }
        return std::pair(entries, hasDots);
    };
    const PictureLayout figure = layout({last});
    EXPECT_EQ(textsAt(figure.look).first.at(1), 3U) << "all three entries of S1";
    scene::SheetLook low = figure.look;
    low.size.height = low.size.width * 0.7;
    const auto [entries, hasDots] = textsAt(low);
    ASSERT_LT(entries.at(1), 3U);
    EXPECT_TRUE(hasDots);
}

} // namespace raftarium
