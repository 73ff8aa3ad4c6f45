// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/panels/Legend.h"

#include "tests/Places.h"
#include "widgets/paint/PictureFont.h"
#include "widgets/paint/PicturePainter.h"
#include "widgets/text/Catalogue.h"

#include <QColor>
#include <QDir>
#include <QImage>

#include <gtest/gtest.h>

#include <cmath>
#include <cstdlib>

// Compares the legend with reviewed pictures. RAFTARIUM_REWRITE=1 regenerates them; review them again afterwards.

namespace raftarium {

namespace {

struct Theme {
    const char* name;
    scene::ThemeKind kind;
};

void PrintTo(const Theme& theme, std::ostream* out) { *out << theme.name; }

/// The share of pixels that clearly differ. Releases of the font library draw edges a little differently.
double differingShare(const QImage& one, const QImage& other) {
    static constexpr int kClear = 96;
    int differing = 0;
    for (int y = 0; y < one.height(); ++y) {
        for (int x = 0; x < one.width(); ++x) {
            const QColor a = one.pixelColor(x, y);
            const QColor b = other.pixelColor(x, y);
            const int distance =
                std::abs(a.red() - b.red()) + std::abs(a.green() - b.green()) + std::abs(a.blue() - b.blue());
            differing += distance > kClear ? 1 : 0;
        }
    }
    return static_cast<double>(differing) / (one.width() * one.height());
}

} // namespace

class LegendPicture : public testing::TestWithParam<Theme> {};

TEST_P(LegendPicture, MatchesTheReviewedPicture) {
    const std::vector<scene::KeyHint> keys{{"Space", "play, pause"}, {"→", "next event"}, {"P", "partition"}};
    const QImage drawn = toImage(
        scene::legend(keys, 1, {{1200, 760}, scene::makeTheme(GetParam().kind), pictureMeasure(), pictureWords()}));
    const QString path = QStringLiteral("%1/legend-%2.png").arg(tests::dataFolder(), GetParam().name);
    if (std::getenv("RAFTARIUM_REWRITE")) {
        ASSERT_TRUE(drawn.save(path));
    }

    const QImage golden(path);

    ASSERT_EQ(drawn.size(), golden.size());
    const double share = differingShare(drawn, golden);
    if (share > 0.002)
        drawn.save(QDir::temp().filePath(QStringLiteral("legend-%1.png").arg(GetParam().name)));
    EXPECT_LE(share, 0.002) << "see legend-" << GetParam().name << ".png in the folder for temporary files";
}

INSTANTIATE_TEST_SUITE_P(inEveryTheme, LegendPicture,
                         testing::Values(Theme{"light", scene::ThemeKind::light}, Theme{"dark", scene::ThemeKind::dark},
                                         Theme{"contrast", scene::ThemeKind::highContrastLight}));

} // namespace raftarium
