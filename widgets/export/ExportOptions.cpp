// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/ExportOptions.h"

#include "raftcore/values/Letters.h"
#include "widgets/scene/frame/Pace.h"
#include "widgets/text/Duration.h"

#include <QStringList>

#include <algorithm>
#include <map>

namespace raftarium {

namespace {

using Take = decltype(ExportOption::take);

constexpr unsigned kForPages = bitOf(ExportKind::page);
constexpr unsigned kForVideos = bitOf(ExportKind::video);
constexpr unsigned kForPictures = bitOf(ExportKind::picture);
constexpr unsigned kForStoryboards = bitOf(ExportKind::storyboard);
constexpr unsigned kForStills = kForPictures | kForStoryboards;
constexpr unsigned kForDecks = bitOf(ExportKind::deck);
constexpr unsigned kForAllDrawn = kForPages | kForVideos | kForStills | kForDecks;

// ---- Reading values.

/// Seconds of logical time per second of playback: "0.02", "1/50".
bool takeSpeed(const std::string& text, ExportSettings& into) {
    const QStringList parts = QString::fromStdString(text).split(QLatin1Char('/'));
    bool isGood = parts.size() <= 2;
    double speed = 1;
    for (qsizetype i = 0; i < parts.size() && isGood; ++i) {
        const double number = parts[i].toDouble(&isGood);
        isGood = isGood && number > 0;
        speed = i == 0 ? number : speed / number;
    }
    into.speed = speed;
    return isGood && speed >= scene::kSlowest && speed <= scene::kFastest;
}

/// "#120" or a duration.
Take placeIn(std::optional<ExportPlace> ExportSettings::*field) {
    return [field](const std::string& text, ExportSettings& into) {
        if (!text.starts_with('#')) {
            const auto time = parseDuration(text);
            into.*field = ExportPlace{std::nullopt, time.value_or(0)};
            return time.has_value();
        }
        const auto events = raft::numberIn(text.substr(1));
        into.*field = ExportPlace{events, 0};
        return events && *events <= raft::kMaximumSeed;
    };
}

/// "1920x1080" in pixels, "160x90mm", a width alone, or what the picture is for.
bool takeSize(const std::string& text, ExportSettings& into) {
    static const std::map<std::string, QString> known{
        {"column", QStringLiteral("%1mm").arg(kColumn)},
        {"page", QStringLiteral("%1mm").arg(kPage)},
        {"slide", QStringLiteral("%1x%2").arg(kSlide.width()).arg(kSlide.height())}};
    const auto use = known.find(text);
    QString size = use == known.end() ? QString::fromStdString(text) : use->second;
    const bool isPaper = size.endsWith(QStringLiteral("mm"));
    size.chop(isPaper ? 2 : 0);
    const QStringList sides = size.split(QLatin1Char('x'));
    bool isWide = false;
    bool isHigh = sides.size() == 1;
    const QSizeF read(sides.value(0).toDouble(&isWide), isHigh ? 0 : sides.value(1).toDouble(&isHigh));
    const bool isWhole = QSizeF(read.toSize()) == read;
    const bool isPositive = sides.size() == 1 || read.height() > 0;
    if (sides.size() > 2 || !isWide || !isHigh || !isPositive || (!isPaper && !isWhole))
        return false;
    into.paper = isPaper ? std::optional(read) : std::nullopt;
    into.size = isPaper ? std::nullopt : std::optional(read.toSize());
    return true;
}

/// Comma-separated names of parts, or "charts" alone.
bool takeParts(const std::string& text, ExportSettings& into) {
    into.showsCharts = text == "charts";
    if (into.showsCharts)
        return true;
    into.parts.emplace();
    const std::vector<const char*>& names = scene::partNames();
    for (const QString& name : QString::fromStdString(text).split(QLatin1Char(','))) {
        const auto found = std::find(names.begin(), names.end(), name.toStdString());
        if (found == names.end())
            return false;
        into.parts->insert(static_cast<scene::Part>(found - names.begin()));
    }
    return true;
}

bool takeTitle(const std::string& text, ExportSettings& into) {
    into.ownTitle = QString::fromStdString(text).simplified().toStdString();
    return !into.ownTitle.empty();
}

bool takeBranch(const std::string& text, ExportSettings& into) {
    into.branch = text;
    return true;
}

Take flagIn(bool ExportSettings::*field, bool value) {
    return [=](const std::string& /*text*/, ExportSettings& into) {
        into.*field = value;
        return true;
    };
}

template <typename Field>
Take decimalIn(Field ExportSettings::*field, double least, double greatest) {
    return [=](const std::string& text, ExportSettings& into) {
        bool isGood = false;
        const double number = QString::fromStdString(text).toDouble(&isGood);
        into.*field = number;
        return isGood && number >= least && number <= greatest;
    };
}

/// A whole number from 1 to `greatest`, stored in multiples of `unit`.
template <typename Field>
Take wholeIn(Field ExportSettings::*field, std::uint64_t greatest, auto unit) {
    return [=](const std::string& text, ExportSettings& into) {
        const std::uint64_t number = raft::numberIn(text).value_or(0);
        if (number < 1 || number > greatest)
            return false;
        into.*field = static_cast<decltype(unit)>(number) * unit;
        return true;
    };
}

/// A value with what it stores.
using NamedValue = std::pair<ExportValue, std::function<void(ExportSettings&)>>;

template <typename Field, typename Value>
auto sets(Field ExportSettings::*field, Value value) {
    return [=](ExportSettings& into) { into.*field = value; };
}

/// An option that takes one of some names.
ExportOption withNames(ExportOption option, const std::vector<NamedValue>& values) {
    for (const NamedValue& each : values)
        option.values.push_back(each.first);
    option.take = [values](const std::string& text, ExportSettings& into) {
        const auto found = std::ranges::find_if(
            values, [&text](const NamedValue& each) { return !text.empty() && text == each.first.name; });
        if (found != values.end())
            found->second(into);
        return found != values.end();
    };
    return option;
}

// ---- The options.

bool showsEveryEvent(const ExportSettings& settings, const ExportFormat& /*format*/) {
    return settings.videoContent == VideoContent::everything;
}

std::vector<ExportOption> optionsForWhat() {
    using Settings = ExportSettings;
    return {
        {.name = "branch",
         .placeholder = "B",
         .meaning = "the branch of the file to show, instead of the first; all for one after another",
         .kinds = kForAllKinds,
         .take = takeBranch,
         .allowed = "the name of a branch",
         .label = QT_TRANSLATE_NOOP("text", "Branches"),
         .values = {{"", QT_TRANSLATE_NOOP("text", "This branch")},
                    {kAllBranches, QT_TRANSLATE_NOOP("text", "All branches")}},
         .limit = {false, true, [](const Settings& all) { return !all.branch.empty() && all.branch != kAllBranches; }},
         .isOffered =
             [](const Settings& all, const ExportFormat& format) {
                 return format.kind != ExportKind::page && format.kind != ExportKind::data &&
                        all.each == ExportEach::bookmark;
             }},
        {"title", "TEXT", "the title, instead of the file's", kForAllDrawn, takeTitle, "a text"},
        {.name = "from",
         .placeholder = "T",
         .meaning = "where the export starts",
         .kinds = kForAllKinds,
         .take = placeIn(&Settings::from),
         .allowed = kMomentForms,
         .label = QT_TRANSLATE_NOOP("text", "From"),
         .limit = {false, true, [](const Settings& all) { return all.from.has_value(); }},
         .isOffered =
             [](const Settings& all, const ExportFormat& format) {
                 return all.content == ExportContent::events && format.ending != std::string_view("json");
             }},
        {.name = "to",
         .placeholder = "T",
         .meaning = "where it ends, and the moment that a single picture shows; if both are the same, a .pdf is one "
                    "picture",
         .kinds = kForAllKinds,
         .take = placeIn(&Settings::to),
         .allowed = kMomentForms,
         .label = QT_TRANSLATE_NOOP("text", "To"),
         .limit = {false, true, [](const Settings& all) { return all.to.has_value(); }}},
        {.name = "preview",
         .placeholder = "T",
         .meaning = "the moment with which a video opens, and that a page shows before it plays; otherwise the "
                    "turning point",
         .kinds = kForPages | kForVideos,
         .take = placeIn(&Settings::preview),
         .allowed = kMomentForms,
         .label = QT_TRANSLATE_NOOP("text", "Opens with"),
         .limit = {true, true, [](const Settings& all) { return all.preview.has_value(); }}},
    };
}

std::vector<ExportOption> optionsForContent() {
    using Settings = ExportSettings;
    return {
        withNames({.name = "content",
                   .placeholder = "C",
                   .meaning =
                       "what a video tells: a story of at most 40 seconds, or everything, as with --speed, "
                       "--event-time, --pause or --length; what a .csv or .jsonl file holds: states, which check "
                       "--trace reads, and etcd, the trace of etcd's raft, are .jsonl only; slides, in one .pdf or as "
                       "a series; a figure with a panel for each step",
                   .kinds = kForVideos | bitOf(ExportKind::data),
                   .take = {},
                   .label = QT_TRANSLATE_NOOP("text", "Content")},
                  {{{"", QT_TRANSLATE_NOOP("text", "Story"), kForVideos}, {}},
                   {{"story"}, sets(&Settings::videoContent, VideoContent::story)},
                   {{"everything", QT_TRANSLATE_NOOP("text", "Every event"), kForVideos},
                    sets(&Settings::videoContent, VideoContent::everything)},
                   {{"events"}, sets(&Settings::content, ExportContent::events)},
                   {{"clients"}, sets(&Settings::content, ExportContent::clients)},
                   {{"states"}, sets(&Settings::content, ExportContent::states)},
                   {{"etcd"}, sets(&Settings::content, ExportContent::etcd)},
                   {{"slides"}, sets(&Settings::handout, Handout::slides)},
                   {{"figure"}, sets(&Settings::handout, Handout::figure)}}),
        withNames({.name = "every",
                   .placeholder = "E",
                   .meaning = "whether a series or a storyboard has a picture per step (bookmark, the default) or per "
                              "event; a storyboard leaves out events that change little",
                   .kinds = kForStills,
                   .take = {},
                   .label = QT_TRANSLATE_NOOP("text", "A picture for"),
                   .limit = {true, true, [](const Settings& all) { return all.each == ExportEach::event; }}},
                  {{{"bookmark", QT_TRANSLATE_NOOP("text", "Each step"), kForStoryboards},
                    sets(&Settings::each, ExportEach::bookmark)},
                   {{"event", QT_TRANSLATE_NOOP("text", "Each notable event"), kForStoryboards},
                    sets(&Settings::each, ExportEach::event)}}),
    };
}

std::vector<ExportOption> optionsForPace() {
    using Settings = ExportSettings;
    return {
        {"speed", "S", "seconds of the run per second of video; idle time passes faster",
         kForPages | kForVideos | kForDecks, takeSpeed, "1/500 to 100, as in 1/50 or 0.02"},
        {.name = "event-time",
         .placeholder = "S",
         .meaning = "every event takes S seconds of video, whatever the speed",
         .kinds = kForVideos,
         .take = decimalIn(&Settings::eventTakes, 0.02, 60),
         .allowed = "0.02 to 60",
         .label = QT_TRANSLATE_NOOP("text", "Speed"),
         .values = {{"", QT_TRANSLATE_NOOP("text", "As in this window")},
                    {"0.5", QT_TRANSLATE_NOOP("text", "0.5 s per event")},
                    {"1", QT_TRANSLATE_NOOP("text", "1 s per event")}},
         .limit = {true, false, [](const Settings& all) { return all.eventTakes > 0; }},
         .isOffered = showsEveryEvent},
        {.name = "pause",
         .placeholder = "S",
         .meaning = "a video pauses for S seconds at a caption",
         .kinds = kForVideos,
         .take = decimalIn(&Settings::captionPause, 0, 60),
         .allowed = "0 to 60; default 2",
         .label = QT_TRANSLATE_NOOP("text", "At a caption"),
         .values = {{"", QT_TRANSLATE_NOOP("text", "Pause for 2 s")}, {"0", QT_TRANSLATE_NOOP("text", "No pause")}},
         .limit = {true, false, [](const Settings& all) { return all.captionPause.has_value(); }},
         .isOffered = showsEveryEvent},
        {.name = "length",
         .placeholder = "S",
         .meaning = "a video takes S seconds; its speed, or the time per event, follows from that",
         .kinds = kForVideos,
         .take = decimalIn(&Settings::length, 0.1, 14'400),
         .allowed = "0.1 to 14400",
         .label = QT_TRANSLATE_NOOP("text", "Length"),
         .limit = {true, true, [](const Settings& all) { return all.length.has_value(); }}},
        {.name = "fps",
         .placeholder = "F",
         .meaning = "frames per second",
         .kinds = kForVideos | kForDecks,
         .take = wholeIn(&Settings::rate, kFastestVideo, 1),
         .allowed = "1 to " + std::to_string(kFastestVideo),
         .label = QT_TRANSLATE_NOOP("text", "Frames per second"),
         .values = {{"12", "12", kForVideos},
                    {"15", "15", kForVideos},
                    {"24", "24", kForVideos},
                    {"25", "25", kForVideos},
                    {"30", "30", kForVideos},
                    {"50", "50", kForVideos},
                    {"60", "60", kForVideos, "mp4"}}},
        {"below", "MB", "a video is made smaller until it has at most MB megabytes", kForVideos,
         wholeIn(&Settings::mostBytes, 100'000, qint64{1'000'000}), "1 to 100000"},
    };
}

ExportOption sizeOption() {
    return {.name = "size",
            .placeholder = "WxH",
            .meaning = "in pixels; a picture for paper in millimetres, as in 160x90mm; column is 85mm, page 170mm and "
                       "slide 1920x1080; without H, a picture is as high as its content",
            .kinds = kForVideos | kForStills | kForDecks,
            .take = takeSize,
            .allowed = "such as 1920x1080, 160x90mm or 85mm; column, page, slide",
            .label = QT_TRANSLATE_NOOP("text", "Size"),
            .values = {{"1920x1080", "1920 × 1080", kForVideos},
                       {"3840x2160", "3840 × 2160", kForVideos},
                       {"1280x720", "1280 × 720", kForVideos},
                       {"960x540", "960 × 540", kForVideos},
                       {"1080x1080", "1080 × 1080", kForVideos},
                       {"1080x1920", "1080 × 1920", kForVideos},
                       {"slide", "1920 × 1080", kForPictures, "png"},
                       {"3840x2160", "3840 × 2160", kForPictures, "png"},
                       {"7680x4320", "7680 × 4320", kForPictures, "png"},
                       {"960x540", "960 × 540", kForPictures, "png"},
                       {"1600x1200", "1600 × 1200", kForPictures, "png"},
                       {"1080x1080", "1080 × 1080", kForPictures, "png"},
                       {"column", QT_TRANSLATE_NOOP("text", "Column, 85 mm"), kForPictures},
                       {"page", QT_TRANSLATE_NOOP("text", "Page, 170 mm"), kForPictures},
                       {"160x90mm", "160 × 90 mm", kForPictures},
                       {"160x120mm", "160 × 120 mm", kForPictures},
                       {"80x60mm", "80 × 60 mm", kForPictures},
                       {"277x156mm", "277 × 156 mm", kForPictures},
                       {"90x90mm", "90 × 90 mm", kForPictures}}};
}

ExportOption panelsOption() {
    std::vector<const char*> words = scene::partNames();
    words.push_back("charts");
    return {
        .name = "panels",
        .placeholder = "P,...",
        .meaning = "what is shown; charts are exported on their own",
        .kinds = kForAllDrawn & ~kForDecks,
        .take = takeParts,
        .allowed = "charts, or some of " + raft::listOf(scene::partNames()),
        .label = QT_TRANSLATE_NOOP("text", "Panels"),
        .values = {{"", QT_TRANSLATE_NOOP("text", "Stage"), kForPictures | kForVideos},
                   {"stage,sentence", QT_TRANSLATE_NOOP("text", "Stage and sentence"), kForPictures},
                   {"stage,sentence,logs", QT_TRANSLATE_NOOP("text", "Stage and logs"), kForVideos},
                   {"stage,sentence,timeline", QT_TRANSLATE_NOOP("text", "Stage and timeline"), kForVideos},
                   {"stage,sentence,logs,timeline", QT_TRANSLATE_NOOP("text", "Stage, logs and timeline"), kForVideos},
                   {"stage,sentence,spaceTime", QT_TRANSLATE_NOOP("text", "Stage and space-time"), kForVideos},
                   {"logs", QT_TRANSLATE_NOOP("text", "Logs"), kForPictures},
                   {"spaceTime", QT_TRANSLATE_NOOP("text", "Space-time diagram"), kForPictures},
                   {"charts", QT_TRANSLATE_NOOP("text", "Charts"), kForPictures},
                   {"title,stage,sentence,captions,logs,timeline",
                    QT_TRANSLATE_NOOP("text", "Stage, captions and logs"), kForPictures}},
        .words = std::move(words)};
}

std::vector<ExportOption> optionsForLooks() {
    using Settings = ExportSettings;
    using scene::ThemeKind;
    return {
        panelsOption(),
        sizeOption(),
        withNames({.name = "layout",
                   .placeholder = "L",
                   .meaning = "the stage as a ring, as rows with whole logs, or as the roles of Figure 4; otherwise as "
                              "the file says",
                   .kinds = kForAllDrawn,
                   .take = {},
                   .label = QT_TRANSLATE_NOOP("text", "Layout")},
                  {{{"", QT_TRANSLATE_NOOP("text", "Automatic")}, {}},
                   {{"ring", QT_TRANSLATE_NOOP("text", "Ring")}, sets(&Settings::layout, scene::Layout::ring)},
                   {{"rows", QT_TRANSLATE_NOOP("text", "Rows")}, sets(&Settings::layout, scene::Layout::rows)},
                   {{"roles", QT_TRANSLATE_NOOP("text", "Roles")}, sets(&Settings::layout, scene::Layout::roles)}}),
        withNames({.name = "theme",
                   .placeholder = "T",
                   .meaning = "the colours; paper has a grey or a pattern for each term; a page otherwise follows its "
                              "reader's system",
                   .kinds = kForAllDrawn,
                   .take = {},
                   .label = QT_TRANSLATE_NOOP("text", "Theme")},
                  {{{"", QT_TRANSLATE_NOOP("text", "Follow the reader's system"), kForPages}, {}},
                   {{"", QT_TRANSLATE_NOOP("text", "For paper"), kForStoryboards}, {}},
                   {{"", QT_TRANSLATE_NOOP("text", "As in this window"), kForVideos | kForPictures | kForDecks}, {}},
                   {{"light", QT_TRANSLATE_NOOP("text", "Light")}, sets(&Settings::theme, ThemeKind::light)},
                   {{"dark", QT_TRANSLATE_NOOP("text", "Dark")}, sets(&Settings::theme, ThemeKind::dark)},
                   {{"paper", QT_TRANSLATE_NOOP("text", "Grey, for paper"), ~kForPages},
                    sets(&Settings::theme, ThemeKind::paper)}}),
        withNames({.name = "text",
                   .placeholder = "F",
                   .meaning = "text in an .svg or .pdf: letters can be searched and changed, outlines look the same in "
                              "every program; otherwise an .svg has outlines",
                   .kinds = kForStills,
                   .take = {},
                   .label = QT_TRANSLATE_NOOP("text", "Text")},
                  {{{"letters", QT_TRANSLATE_NOOP("text", "As letters"), kForPictures},
                    sets(&Settings::text, TextForm::letters)},
                   {{"outlines", QT_TRANSLATE_NOOP("text", "As outlines"), kForPictures},
                    sets(&Settings::text, TextForm::outlines)}}),
    };
}

std::vector<ExportOption> optionsWithoutValue() {
    using Settings = ExportSettings;
    return {
        {.name = "legend",
         .placeholder = "",
         .meaning = "a picture explains the marks that it uses",
         .kinds = kForStills,
         .take = flagIn(&Settings::hasLegend, true),
         .label = QT_TRANSLATE_NOOP("text", "Legend"),
         .values = {{"", "", kForPictures}},
         .isOffered = [](const Settings& all,
                         const ExportFormat& /*format*/) { return all.parts != scene::Parts{scene::Part::spaceTime}; }},
        {"notes", "", "a .pptx has the speaker's notes", kForDecks, flagIn(&Settings::hasNotes, true), "",
         QT_TRANSLATE_NOOP("text", "Include the speaker's notes")},
        {"stills", "", "a .pptx has still pictures instead of clips", kForDecks, flagIn(&Settings::hasClips, false), "",
         QT_TRANSLATE_NOOP("text", "Still pictures instead of clips")},
        {.name = "watch-only",
         .placeholder = "",
         .meaning = "the reader of a page cannot act",
         .kinds = kForPages,
         .take = flagIn(&Settings::watchOnly, true),
         .label = QT_TRANSLATE_NOOP("text", "The reader can only watch"),
         .limit = {false, true}},
        {.name = "cut",
         .placeholder = "",
         .meaning = "a page or storyboard holds only what leads to --to, in one branch",
         .kinds = kForPages | kForStoryboards,
         .take = flagIn(&Settings::wholeRun, false),
         .label = QT_TRANSLATE_NOOP("text", "Leave out other branches, and what comes after “To”"),
         .limit = {false, true}},
    };
}

} // namespace

const std::vector<ExportOption>& exportOptionTable() {
    static const std::vector<ExportOption> table = [] {
        std::vector<ExportOption> all;
        for (const auto& group :
             {optionsForWhat(), optionsForContent(), optionsForPace(), optionsForLooks(), optionsWithoutValue()})
            all.insert(all.end(), group.begin(), group.end());
        return all;
    }();
    return table;
}

const ExportOption& exportOption(std::string_view name) {
    const auto found = std::ranges::find(exportOptionTable(), name, &ExportOption::name);
    RAFT_ASSERT(found != exportOptionTable().end());
    return *found;
}

bool hasEffect(const ExportOption& option, const ExportSettings& settings, const ExportFormat& format) {
    const std::string_view name = option.name;
    if (name == "text" && std::string_view(format.ending) == "png")
        return false;
    // Slides and figures are checked against their file later, with a message that says which endings they take.
    return (name == "content" && settings.handout) || (option.kinds & bitOf(format.kind)) != 0;
}

} // namespace raftarium
