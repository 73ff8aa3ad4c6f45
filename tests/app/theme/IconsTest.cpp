// SPDX-License-Identifier: GPL-3.0-or-later
#include <QDir>
#include <QIcon>
#include <QPixmap>

#include <gtest/gtest.h>

// Qt reads SVG through plugins, and without them draws nothing and says nothing. Debian 13 has them in a package of
// their own, qt6-svg-plugins.

namespace raftarium {

TEST(SvgIcons, TheArrowsAndTicksOfTheStyleSheetLoad) {
    const QFileInfoList files = QDir(":/themes").entryInfoList({"*.svg"});
    ASSERT_FALSE(files.isEmpty());
    for (const QFileInfo& file : files)
        EXPECT_FALSE(QPixmap(file.filePath()).isNull()) << file.fileName().toStdString();
}

TEST(SvgIcons, TheIconOfTheWindowLoadsInAnySize) {
    EXPECT_EQ(QIcon(":/icons/raftarium.svg").pixmap(1000).size(), QSize(1000, 1000));
}

} // namespace raftarium
