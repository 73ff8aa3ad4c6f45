// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/PlainText.h"

#include "raftcore/files/ScenarioFile.h"
#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/loading/DecodedText.h"
#include "tests/Places.h"
#include "tests/raftcore/files/ScenarioFiles.h"

#include <gtest/gtest.h>

#include <array>

// Files as saved by editors on various systems.

namespace raft {

namespace {

/// A text in UTF-16; `low` is the position of the low byte. Only for ASCII characters and a few umlauts.
std::string inUtf16(const std::u16string& text, std::size_t low) {
    std::string bytes;
    for (const char16_t unit : text) {
        const std::array<char, 2> both{static_cast<char>(unit & 0xff), static_cast<char>(unit >> 8)};
        bytes += both[low];
        bytes += both[1 - low];
    }
    return bytes;
}

std::string titleOf(const std::string& file) {
    const auto scenario = readScenario(file);
    return scenario ? scenario->title : "refused: " + linesOf(scenario.error());
}

const std::u16string kFile =
    uR"({"format": "raftarium", "version": "1.0", "title": "Größe 𝄞", "cluster": {"servers": 3}})";

const std::string kChinese = "节点1 成为领导者，任期: 7\n";
const std::string kChineseInGbk =
    "\275\332\265\3431 \263\311\316\252\301\354\265\274\325\337\243\254\310\316\306\332: 7\n";

} // namespace

TEST(PlainText, ARunIsReadWhateverEncodingAnEditorSavedItIn) {
    EXPECT_EQ(titleOf("\xFF\xFE" + inUtf16(kFile, 0)), "Größe 𝄞") << "as old versions of Notepad do";
    EXPECT_EQ(titleOf("\xFE\xFF" + inUtf16(kFile, 1)), "Größe 𝄞");
    EXPECT_EQ(titleOf(inUtf16(kFile, 0)), "Größe 𝄞") << "without a byte-order mark";
    EXPECT_EQ(titleOf(inUtf16(kFile, 1)), "Größe 𝄞");
    EXPECT_EQ(titleOf("\xEF\xBB\xBF" + inUtf8(inUtf16(kFile, 0))), "Größe 𝄞");
}

TEST(PlainText, ChineseInGbkBecomesUtf8) {
    EXPECT_EQ(fromGb18030(kChineseInGbk), kChinese);
    EXPECT_EQ(fromGb18030(kChineseInGbk + "\2254\2625"), kChinese + "𠮷") << "a character of four bytes";
    EXPECT_EQ(fromGb18030("\327\264\314\254 \310\316\306\332"), "状态 任期") << "the first word is valid UTF-8 too";
    EXPECT_EQ(fromGb18030(kChineseInGbk + kChineseInGbk[0]), kChinese + "\uFFFD") << "it ends in half a character";
}

TEST(PlainText, GbkIsFoundLateInALongFileAndConvertedWhole) {
    std::string file(300'000, 'a');
    std::string expected = file;
    for (int line = 0; line < 10'000; ++line) {
        file += kChineseInGbk;
        expected += kChinese;
    }
    EXPECT_TRUE(fromGb18030(file) == expected);
}

TEST(PlainText, OtherTextsAreNotTakenForGbk) {
    EXPECT_FALSE(fromGb18030(""));
    EXPECT_FALSE(fromGb18030("S1 is leader"));
    EXPECT_FALSE(fromGb18030("节点任期"));
    EXPECT_FALSE(fromGb18030("节点任期节点任期" + kChinese.substr(0, 2))) << "torn UTF-8 that is valid GBK";
    EXPECT_FALSE(fromGb18030("S1 gew\344hlt, Gr\366\337e 3")) << "Latin-1 that is valid GBK";
    EXPECT_FALSE(fromGb18030("S1 \361\362\340\353 \353\350\344\345\360\356\354, \362\345\360\354 7"))
        << "Russian on Windows";
}

TEST(PlainText, ALessonIsReadInThoseEncodingsToo) {
    const std::u16string lesson =
        u"# Größe\r\nScenario **`first-election`** (seed 7)\r\n1. `{\"quiet\":true}` [S1] Text\r\n";
    for (const std::string& text : {"\xFF\xFE" + inUtf16(lesson, 0), inUtf16(lesson, 1)}) {
        EXPECT_TRUE(isLessonText(text));
        const auto lessons = readLessons(text);
        ASSERT_TRUE(lessons) << linesOf(lessons.error());
        EXPECT_EQ(lessons->front().title, "Größe");
    }
}

TEST(PlainText, HalfACharacterOfUtf16IsReplaced) {
    EXPECT_EQ(inUtf8(inUtf16({u'a', char16_t{0xd834}, u'b', char16_t{0xdd1e}}, 0)), "a\uFFFDb\uFFFD");
    EXPECT_EQ(inUtf8(std::string_view("a\0b", 3)), "a") << "a file that was cut";
}

TEST(PlainText, ALegacyEncodingIsReportedWithARemedy) {
    const std::string said = "this character is not valid UTF-8; save the file as UTF-8";
    EXPECT_EQ(titleOf("{\"title\":\n\"Gr\xF6\xDF"
                      "e\"}"),
              "refused: line 2, column 4: " + said + "\n");
    const auto lessons = readLessons("# Gr\xF6\xDF"
                                     "e\nScenario **`first-election`** (seed 7)\n");
    ASSERT_FALSE(lessons);
    EXPECT_EQ(linesOf(lessons.error()), "line 1, column 5: " + said + "\n");
}

TEST(PlainText, OnlyValidUtf8IsTreatedAsUtf8) {
    for (const char* sound : {"", "a", "ß", "€", "𝄞", "\xED\x9F\xBF", "\xF4\x8F\xBF\xBF"})
        EXPECT_EQ(firstWrongByte(sound), std::nullopt) << sound;
    for (const char* wrong :
         {"a\x80", "a\xC0\x80", "a\xC3", "a\xE0\x9F\xBF", "a\xED\xA0\x80", "a\xF4\x90\x80\x80", "a\xFF"})
        EXPECT_EQ(firstWrongByte(wrong), 1U) << wrong;
}

TEST(PlainText, AWholeNumberCanHaveADecimalPoint) {
    const auto written = [](const std::string& servers, const std::string& seed, const std::string& stop) {
        const auto scenario =
            readScenario(R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": )" + servers +
                         R"(, "seed": )" + seed + R"(}, "actions": [{"do": "stop", "server": )" + stop + "}]}");
        return scenario ? writeScenario(*scenario) : "refused: " + linesOf(scenario.error());
    };

    EXPECT_EQ(written("3.0", "7.0", "2.0"), written("3", "7", "2"));
    EXPECT_EQ(written("3e0", "0.7e1", "2.000"), written("3", "7", "2"));
    EXPECT_EQ(written("3", "7", "2.5"), "refused: /actions/0/server: found 2.5; allowed: an integer from 1 to 255\n");
    EXPECT_NE(written("3", "-7.0", "2").find("refused"), std::string::npos);
    EXPECT_NE(written("3", "1e300", "2").find("refused"), std::string::npos);
}

TEST(PlainText, SecondBytesOfGbkMayBeAscii) {
    EXPECT_EQ(decoded("name: \xdf\x78\xc5\x65\xe9\x5f\xca\xbc.").text, "name: 選舉開始.");
    EXPECT_FALSE(fromGb18030("\xe9l\xe8ve g\xe9n\xe9ral"));
}

} // namespace raft
