// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/dialog/ExportChoices.h"

#include "widgets/controls/FlowLayout.h"
#include "widgets/controls/Setup.h"
#include "widgets/scene/frame/EventBook.h"
#include "widgets/text/Catalogue.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDoubleSpinBox>
#include <QLabel>
#include <QLocale>
#include <QSignalBlocker>
#include <QStandardItemModel>
#include <QVBoxLayout>

#include <algorithm>
#include <array>

// A row of combo boxes and a row of check boxes; each field names the kinds of export it applies to.

namespace raftarium {

namespace {

using Kind = ExportKind;

/// The settings for a certain use of a video. Choosing a preset sets the fields beside it, which can then be changed.
struct VideoPreset {
    const char* words;
    const char* ending;
    QSize size;
    int rate;
    qint64 mostBytes;
};
constexpr qint64 kForReadme = 10'000'000;
const std::array kVideos{
    VideoPreset{QT_TRANSLATE_NOOP("raftarium::ExportChoices", "Projector: MP4"), "mp4", {1920, 1080}, 30, 0},
    VideoPreset{QT_TRANSLATE_NOOP("raftarium::ExportChoices", "Large screen: MP4"), "mp4", {3840, 2160}, 30, 0},
    VideoPreset{QT_TRANSLATE_NOOP("raftarium::ExportChoices", "Web site: WebM"), "webm", {1280, 720}, 30, 0},
    VideoPreset{
        QT_TRANSLATE_NOOP("raftarium::ExportChoices", "README: GIF below 10 MB"), "gif", {960, 540}, 12, kForReadme},
    VideoPreset{
        QT_TRANSLATE_NOOP("raftarium::ExportChoices", "README: MP4 below 10 MB"), "mp4", {1280, 720}, 30, kForReadme},
    VideoPreset{QT_TRANSLATE_NOOP("raftarium::ExportChoices", "Subtitles: VTT"), "vtt", {1920, 1080}, 30, 0},
};
constexpr int kReadmeGif = 3;

/// What a program for slides takes best.
struct SlideProgram {
    const char* words;
    const char* ending;
    bool isSeries;
};
constexpr std::array kPrograms{
    SlideProgram{QT_TRANSLATE_NOOP("raftarium::ExportChoices", "PowerPoint, Keynote, Impress: PPTX"), "pptx", false},
    SlideProgram{QT_TRANSLATE_NOOP("raftarium::ExportChoices", "Beamer, or any viewer: PDF"), "pdf", false},
    SlideProgram{QT_TRANSLATE_NOOP("raftarium::ExportChoices", "Google Slides: a GIF for each step"), "gif", true},
    SlideProgram{QT_TRANSLATE_NOOP("raftarium::ExportChoices", "reveal.js: an MP4 for each step"), "mp4", true},
    SlideProgram{QT_TRANSLATE_NOOP("raftarium::ExportChoices", "Any other: a PNG for each step"), "png", true},
};
constexpr int kPdfSlides = 1;

/// The sizes of a video, in pixels: landscape, square and portrait.
constexpr std::array kFrames{QSize(1920, 1080), QSize(3840, 2160), QSize(1280, 720),
                             QSize(960, 540),   QSize(1080, 1080), QSize(1080, 1920)};
constexpr std::array kRates{12, 15, 24, 25, 30, 50, 60};

/// The sizes of a picture, in pixels; text is equally legible in all of them.
constexpr std::array kSizes{kSlide,          QSize(3840, 2160), QSize(7680, 4320),
                            QSize(960, 540), QSize(1600, 1200), QSize(1080, 1080)};
constexpr std::array kPictures{"png", "svg", "pdf"};
/// The sizes of a picture on paper, in millimetres. The first two are as tall as their content.
constexpr std::array kPapers{QSizeF(kColumn, 0), QSizeF(kPage, 0), QSizeF(160, 90), QSizeF(160, 120),
                             QSizeF(80, 60),     QSizeF(277, 156), QSizeF(90, 90)};

/// The row in the list of speeds that makes the speed follow the length.
constexpr int kByLength = 3;
/// The item role for a moment's key, stored in addition to its event count.
constexpr int kKey = Qt::UserRole + 1;
/// The same for its time, if that is later than its last event.
constexpr int kExactTime = Qt::UserRole + 2;
/// The row of the space-time diagram in the list of contents; even as one picture, it has a beginning and an end.
constexpr int kSpaceTime = 3;
/// The row in the list of moments that takes all branches.
constexpr int kAllBookmarks = 3;
/// The row for one figure with panels.
constexpr int kAsPanels = 4;
/// Settings of version 1.0 have slides as this row among the storyboards.
constexpr int kOldSlidesRow = 2;
/// The row in the list of themes that is for paper.
constexpr int kOnPaper = 3;

/// The selected entry of a combo box that was filled from this table.
template <class Table>
const auto& entryOf(const QComboBox& box, const Table& table) {
    return table.at(static_cast<std::size_t>(box.currentIndex()));
}

/// Chooses an entry without emitting signals.
template <class Table, class Value>
void setChosen(QComboBox& box, const Table& table, const Value& value) {
    const QSignalBlocker silence(box);
    box.setCurrentIndex(static_cast<int>(std::find(table.begin(), table.end(), value) - table.begin()));
}

ExportPlace place(const QComboBox& moments) {
    return {moments.currentData().toULongLong(), moments.currentData(kExactTime).toLongLong()};
}

QStandardItem& rowOf(const QComboBox& box, int row) {
    return *qobject_cast<QStandardItemModel*>(box.model())->item(row);
}

} // namespace

ExportChoices::ExportChoices(const Session& session, const ViewState& view, QWidget* parent)
    : QWidget(parent)
    , session_(session)
    , view_(view) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    row_ = new FlowLayout(12);
    column->addLayout(row_);
    addFields();
    row_ = new FlowLayout(18);
    column->addLayout(row_);
    addChecks();
    fillMoments();
    applyPreset();
    applyFormat();
    connect(video_, &QComboBox::currentIndexChanged, this, &ExportChoices::applyPreset);
    connect(picture_, &QComboBox::currentIndexChanged, this, &ExportChoices::applyFormat);
    connect(picture_, &QComboBox::activated, this, &ExportChoices::applyFigure);
    connect(each_, &QComboBox::activated, this, &ExportChoices::applyFigure);
    connect(length_, &QDoubleSpinBox::valueChanged, this, &ExportChoices::followLength);
    for (QComboBox* box : findChildren<QComboBox*>())
        connect(box, &QComboBox::currentIndexChanged, this, &ExportChoices::applyChoices);
    for (const QCheckBox* box : findChildren<QCheckBox*>())
        connect(box, &QCheckBox::toggled, this, &ExportChoices::applyChoices);
    setPurpose(ExportPurpose::page, true);
    usual_ = chosen();
}

/// Puts a field into the row, with its label above it.
void ExportChoices::addField(const char* name, const QString& label, QWidget* field,
                             const std::vector<ExportKind>& kinds) {
    auto* box = new QWidget;
    auto* column = makeColumn(box, {}, 3);
    field->setObjectName(QLatin1String(name));
    field->setMinimumWidth(110);
    auto* words = new QLabel(label);
    words->setBuddy(field);
    column->addWidget(words);
    column->addWidget(field);
    row_->addWidget(box);
    fields_.push_back({box, kinds});
}

QComboBox* ExportChoices::addChoice(const char* name, const QString& label, const QStringList& choices,
                                    const std::vector<ExportKind>& kinds) {
    auto* choice = new QComboBox;
    choice->addItems(choices);
    choice->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    addField(name, label, choice, kinds);
    return choice;
}

QCheckBox* ExportChoices::addCheck(const char* name, const QString& label, bool isChecked,
                                   const std::vector<ExportKind>& kinds) {
    auto* check = named(name, new QCheckBox(label));
    check->setChecked(isChecked);
    row_->addWidget(check);
    fields_.push_back({check, kinds});
    return check;
}

void ExportChoices::addFields() {
    QStringList videos;
    for (const VideoPreset& preset : kVideos)
        videos += tr(preset.words);
    QStringList frames;
    for (const QSize& size : kFrames)
        frames += tr("%1 × %2").arg(size.width()).arg(size.height());
    QStringList rates;
    for (const int rate : kRates)
        rates += QString::number(rate);
    QStringList programs;
    for (const SlideProgram& program : kPrograms)
        programs += tr(program.words);
    const std::vector drawn{Kind::page, Kind::video, Kind::picture, Kind::storyboard, Kind::deck};
    std::vector all = drawn;
    all.push_back(Kind::data);
    program_ = addChoice("program", tr("For"), programs, {Kind::deck});
    video_ = addChoice("video", tr("For"), videos, {Kind::video});
    frame_ = addChoice("frame", tr("Pixels"), frames, {Kind::video});
    rate_ = addChoice("rate", tr("Frames per second"), rates, {Kind::video});
    picture_ = addChoice("format", tr("Format"), {tr("PNG"), tr("SVG"), tr("PDF")}, {Kind::picture});
    content_ = addChoice("content", tr("Content"),
                         {tr("Stage"), tr("Stage and sentence"), tr("Logs"), tr("Space-time diagram"), tr("Charts"),
                          tr("Stage, captions and logs")},
                         {Kind::picture});
    each_ = addChoice("each", tr("Which moment"),
                      {tr("This moment"), tr("Each bookmark"), tr("Each event"), tr("Each bookmark of all branches"),
                       tr("All bookmarks in one figure")},
                      {Kind::picture});
    size_ = addChoice("size", tr("Size"), {}, {Kind::picture});
    boards_ =
        addChoice("boards", tr("A picture for"), {tr("Each bookmark"), tr("Each notable event")}, {Kind::storyboard});
    data_ = addChoice("data", tr("Content"),
                      {tr("Events, as a table"), tr("Events, as JSON Lines"), tr("Client operations, as a table"),
                       tr("The final state"), tr("Servers' states, as JSON Lines"), tr("A log for ShiViz"),
                       tr("A trace in etcd's format")},
                      {Kind::data});
    videoContent_ = addChoice("telling", tr("Content"), {tr("Story"), tr("Everything")}, {Kind::video});
    from_ = addChoice("from", tr("From"), {}, all);
    to_ = addChoice("to", tr("To"), {}, all);
    preview_ = addChoice("opening", tr("Opens with"), {tr("Most telling moment")}, {Kind::page, Kind::video});
    pace_ = addChoice("pace", tr("Speed"),
                      {tr("As in this window"), tr("0.5 s per event"), tr("1 s per event"), tr("To fit the length")},
                      {Kind::video});
    length_ = new QDoubleSpinBox;
    length_->setRange(0, 4 * 3'600);
    length_->setDecimals(1);
    //: Seconds
    length_->setSuffix(tr(" s"));
    length_->setSpecialValueText(QStringLiteral("…"));
    length_->setKeyboardTracking(false);
    addField("length", tr("Length"), length_, {Kind::video});
    layout_ = addChoice("layout", tr("Layout"), {tr("As in this window"), tr("Ring"), tr("Rows")}, drawn);
    looks_ = addChoice("looks", tr("Theme"), {QString(), tr("Light"), tr("Dark"), tr("Grey, for paper")}, drawn);
}

void ExportChoices::addChecks() {
    clips_ = addCheck("clips", tr("Play each step as a clip"), true, {Kind::deck});
    notes_ = addCheck("notes", tr("Include the speaker's notes"), false, {Kind::deck});
    logs_ = addCheck("logs", tr("Logs"), false, {Kind::video});
    strip_ = addCheck("strip", tr("Timeline"), false, {Kind::video});
    spaceTime_ = addCheck("spaceTime", tr("Space-time diagram"), false, {Kind::video});
    pauses_ = addCheck("pauses", tr("Pause at captions"), true, {Kind::video});
    outlines_ = addCheck("outlines", tr("Text as outlines"), false, {Kind::picture});
    outlines_->setToolTip(tr("Looks the same in every program, but can no longer be searched or changed"));
    legend_ = addCheck("withLegend", tr("Legend"), false, {Kind::picture});
    branches_ = addCheck("allBranches", tr("Show all branches"), false, {});
    acts_ = addCheck("acts", tr("The reader may stop servers and submit commands"), true, {Kind::page});
    whole_ =
        addCheck("whole", tr("Include all branches, and what comes after “To”"), true, {Kind::page, Kind::storyboard});
}

/// Adds a moment to the lists of moments; `key` finds it again in a run that has changed.
void ExportChoices::addMoment(const QString& words, raft::EventIndex events, const QString& key,
                              std::optional<int> longest) {
    const raft::Time time = session_.timeline().history().timeAfter(events);
    const QString shown = longest && words.size() > *longest ? words.left(*longest - 1) + QStringLiteral("…") : words;
    for (QComboBox* moments : {from_, to_, preview_}) {
        //: A moment of the run, and its time in seconds
        moments->addItem(tr("%1 · %2 s").arg(shown, QLocale().toString(static_cast<double>(time) / 1e6, 'f', 3)),
                         static_cast<qulonglong>(events));
        moments->setItemData(moments->count() - 1, words, Qt::ToolTipRole);
        moments->setItemData(moments->count() - 1, key, kKey);
    }
}

/// The latest actions, elections and leaders. A stretch includes both the event that it begins with and the one that it
/// ends with.
void ExportChoices::addKeyEvents() {
    constexpr int kMostListed = 40;
    constexpr raft::Time kJustBefore = 2'000;
    const raft::BranchHistory& history = session_.timeline().history();
    const raft::EventFilter filter{raft::mark::kAction | raft::mark::kElection | raft::mark::kLeader};
    std::vector<raft::EventIndex> events;
    for (auto event = history.previous(session_.shown(), filter); event && events.size() < kMostListed;
         event = history.previous(*event, filter))
        events.insert(events.begin(), *event);
    scene::EventBook book(session_.timeline());
    for (const raft::EventIndex event : events) {
        const QString words = QString::fromStdString(pictureWords().headline(book.at(event).headline));
        addMoment(words, event + 1, QStringLiteral("event %1 %2").arg(QString::number(event), words));
        from_->setItemData(from_->count() - 1, static_cast<qulonglong>(event));
        from_->setItemData(from_->count() - 1, static_cast<qlonglong>(history.timeAfter(event + 1) - kJustBefore),
                           kExactTime);
    }
}

/// Lists the beginning, each bookmark, the present moment and the end.
void ExportChoices::fillMoments() {
    constexpr int kLongestCaption = 24;
    addMoment(tr("Beginning"), 0, QStringLiteral("beginning"));
    for (const raft::Bookmark* bookmark : session_.timeline().tree().captions()) {
        const QString caption = QString::fromStdString(bookmark->caption);
        if (bookmark->events <= session_.shown())
            addMoment(caption, bookmark->events, QStringLiteral("caption ") + caption, kLongestCaption);
    }
    if (from_->count() == 1) {
        // The program chooses the moments instead.
        each_->setItemText(1, tr("Each key moment"));
        each_->setItemText(kAsPanels, tr("All key moments in one figure"));
        boards_->setItemText(0, tr("Each key moment"));
        rowOf(*each_, kAllBookmarks).setEnabled(false);
        pauses_->setEnabled(false);
        pauses_->setToolTip(tr("There are no captions"));
        addKeyEvents();
    }
    addMoment(tr("This moment"), session_.events(), QStringLiteral("present"));
    addMoment(tr("End"), session_.shown(), QStringLiteral("end"));
    to_->setCurrentIndex(to_->count() - 1);
}

QVariantMap ExportChoices::chosen() const {
    QVariantMap all;
    for (const QComboBox* box : findChildren<QComboBox*>()) {
        const QVariant key = box->currentData(kKey);
        all[box->objectName()] = key.isValid() ? key : QVariant(box->currentIndex());
    }
    for (const QCheckBox* box : findChildren<QCheckBox*>())
        all[box->objectName()] = box->isChecked();
    if (pace_->currentIndex() == kByLength)
        all[length_->objectName()] = length_->value();
    // A preset and a format set other fields, whose usual values are then choices, too.
    QStringList kept;
    if (video_->currentIndex() > 0)
        kept += {frame_->objectName(), rate_->objectName()};
    if (picture_->currentIndex() > 0)
        kept += outlines_->objectName();
    for (auto each = usual_.begin(); each != usual_.end(); ++each) {
        if (all.value(each.key()) == each.value() && !kept.contains(each.key()))
            all.remove(each.key());
    }
    all[QStringLiteral("kind")] = static_cast<int>(kind_);
    return all;
}

ExportPurpose ExportChoices::purposeIn(const QVariantMap& before) {
    const auto rowIn = [&before](const char* field) { return before.value(QLatin1String(field)).toInt(); };
    switch (static_cast<Kind>(rowIn("kind"))) {
    case Kind::page:
        break;
    case Kind::video:
        return rowIn("video") == kReadmeGif ? ExportPurpose::readme : ExportPurpose::video;
    case Kind::picture:
        return ExportPurpose::paper;
    case Kind::storyboard:
        return rowIn("boards") == kOldSlidesRow ? ExportPurpose::slides : ExportPurpose::handout;
    case Kind::data:
        return ExportPurpose::data;
    case Kind::deck:
        return ExportPurpose::slides;
    }
    return ExportPurpose::page;
}

void ExportChoices::choose(const QVariantMap& before) {
    // Earlier versions kept every choice, so their "Everything" may never have been chosen.
    const bool isOlder = before.value(data_->objectName()) == usual_.value(data_->objectName());
    const auto choose = [&](QComboBox* box) {
        if (box == videoContent_ && isOlder)
            return;
        const QVariant value = before.value(box->objectName());
        const bool isMoment = value.typeId() == QMetaType::QString && !value.toString().isEmpty();
        const int row = isMoment ? box->findData(value, kKey) : value.isValid() ? value.toInt() : -1;
        if (row >= 0 && row < box->count() && rowOf(*box, row).isEnabled())
            box->setCurrentIndex(row);
    };
    if (before.value(boards_->objectName()) == kOldSlidesRow)
        program_->setCurrentIndex(kPdfSlides);
    // A picture whose format was not stored was a PNG.
    hasPictureFormat_ = kind_ == Kind::picture || before.contains(picture_->objectName());
    picture_->setCurrentIndex(0);
    // Usual values are not stored either, so they must replace what was proposed for a paper.
    each_->setCurrentIndex(0);
    legend_->setChecked(false);
    // Restoring these two changes other fields.
    choose(video_);
    choose(picture_);
    for (QComboBox* box : findChildren<QComboBox*>())
        choose(box);
    for (QCheckBox* box : findChildren<QCheckBox*>())
        box->setChecked(before.value(box->objectName(), box->isChecked()).toBool());
    if (before.contains(length_->objectName()))
        length_->setValue(before.value(length_->objectName()).toDouble());
}

/// Sets the default size and rate for this use of a video.
void ExportChoices::applyPreset() {
    const VideoPreset& video = entryOf(*video_, kVideos);
    setChosen(*frame_, kFrames, video.size);
    setChosen(*rate_, kRates, video.rate);
    const int fastest = fastestRate(*formatOf(QStringLiteral("a.") + QLatin1String(video.ending)));
    for (std::size_t i = 0; i < kRates.size(); ++i)
        rowOf(*rate_, static_cast<int>(i)).setEnabled(kRates.at(i) <= fastest);
}

/// Offers sizes in pixels only for raster images.
void ExportChoices::applyFormat() {
    const QSignalBlocker silence(size_);
    const bool isPng = picture_->currentIndex() == 0;
    size_->clear();
    for (const QSize& size : kSizes) {
        if (isPng)
            size_->addItem(tr("%1 × %2 pixels").arg(size.width()).arg(size.height()), size);
    }
    for (const QSizeF& size : kPapers)
        size_->addItem(size.height() > 0
                           ? tr("%1 × %2 mm").arg(size.width()).arg(size.height())
                           : (size.width() == kColumn ? tr("Column, %1 mm") : tr("Page, %1 mm")).arg(size.width()),
                       size);
    const QSignalBlocker quiet(outlines_);
    outlines_->setChecked(entryOf(*picture_, kPictures) == std::string_view("svg"));
}

/// Proposes what suits small panels: the page's width, and a legend.
void ExportChoices::applyFigure() {
    if (each_->currentIndex() != kAsPanels)
        return;
    if (size_->currentData() == QSizeF(kColumn, 0))
        size_->setCurrentIndex(size_->findData(QSizeF(kPage, 0)));
    legend_->setChecked(true);
}

/// A user who has gone back to a moment wants that one. Otherwise a short run is shown whole.
void ExportChoices::proposeForPaper() {
    constexpr int kAlwaysListed = 3;
    constexpr int kMostMoments = 9;
    picture_->setCurrentText(tr("PDF"));
    legend_->setChecked(true);
    const int moments = from_->count() - kAlwaysListed;
    if (session_.events() == session_.shown() && moments > 1 && moments <= kMostMoments) {
        each_->setCurrentIndex(kAsPanels);
        applyFigure();
    }
}

/// Makes the speed follow the length that the user entered.
void ExportChoices::followLength() {
    const QSignalBlocker silence(pace_);
    pace_->setCurrentIndex(length_->value() > 0 ? kByLength : 0);
    applyChoices();
}

void ExportChoices::showLength(double seconds) {
    if (pace_->currentIndex() == kByLength)
        return;
    const QSignalBlocker silence(length_);
    length_->setValue(seconds);
}

bool ExportChoices::offersBranches() const {
    return isRun_ && session_.branches().size() > 1 &&
           (kind_ == Kind::deck || kind_ == Kind::video ||
            (kind_ == Kind::storyboard && boards_->currentIndex() != 1) || isFigure());
}

bool ExportChoices::isFigure() const { return kind_ == Kind::picture && each_->currentIndex() == kAsPanels; }

void ExportChoices::applyChoices() {
    const QString usualLayout = isRun_ ? tr("As in this window") : tr("As in each example");
    layout_->setItemText(0, isFigure() ? tr("Best for small panels") : usualLayout);
    branches_->setVisible(offersBranches());
    for (QComboBox* moments : {from_, to_, preview_})
        moments->setEnabled(!offersBranches() || !branches_->isChecked());
    for (QCheckBox* check : {clips_, notes_})
        check->setVisible(format().kind == Kind::deck);
    if (kind_ == Kind::picture) {
        legend_->setVisible(content_->currentIndex() != kSpaceTime);
        outlines_->setVisible(picture_->currentIndex() > 0);
        for (const QComboBox* moments : {from_, to_})
            moments->parentWidget()->setVisible(content_->currentIndex() == kSpaceTime || each_->currentIndex() > 0);
    }
    if (kind_ == Kind::video) {
        // A video of the story gives each event its own time, and each caption as long as it takes to read.
        const bool isStory = videoContent_->currentIndex() == 0;
        pauses_->setVisible(!isStory);
        logs_->setVisible(chosenLayout() == scene::Layout::ring);
        pace_->parentWidget()->setVisible(!isStory);
    }
    // Only the two lists of events offer a start moment.
    if (kind_ == Kind::data)
        from_->parentWidget()->setVisible(data_->currentIndex() < 2);
    if (!isRun_) {
        for (QWidget* field : std::initializer_list<QWidget*>{from_, to_, preview_, length_, boards_})
            field->parentWidget()->hide();
        acts_->hide();
        whole_->hide();
    }
    emit changed();
}

void ExportChoices::setPurpose(ExportPurpose purpose, bool isRun) {
    const Kind kind = kind_ = kindFor(purpose);
    // A layout that suits one run must not be forced on all examples of a lecture.
    if (std::exchange(isRun_, isRun) && !isRun)
        layout_->setCurrentIndex(0);
    const bool isForReadme = purpose == ExportPurpose::readme;
    if (kind == Kind::video && isForReadme != (video_->currentIndex() == kReadmeGif))
        video_->setCurrentIndex(isForReadme ? kReadmeGif : 0);
    if (kind == Kind::picture && !std::exchange(hasPictureFormat_, true))
        proposeForPaper();
    for (const Field& field : fields_)
        field.box->setVisible(std::find(field.kinds.begin(), field.kinds.end(), kind) != field.kinds.end());
    looks_->setItemText(0, kind == Kind::page         ? tr("Follow the reader's system")
                           : kind == Kind::storyboard ? tr("For paper")
                                                      : tr("As in this window"));
    // A page is for screens.
    rowOf(*looks_, kOnPaper).setEnabled(kind != Kind::page);
    if (kind == Kind::page && looks_->currentIndex() == kOnPaper)
        looks_->setCurrentIndex(0);
    applyChoices();
}

QString ExportChoices::ending() const {
    switch (kind_) {
    case Kind::page:
        break;
    case Kind::video:
        return QLatin1String(entryOf(*video_, kVideos).ending);
    case Kind::picture:
        return QLatin1String(entryOf(*picture_, kPictures));
    case Kind::deck:
        return QLatin1String(entryOf(*program_, kPrograms).ending);
    case Kind::storyboard:
        return QStringLiteral("pdf");
    case Kind::data:
        return QLatin1String(entryOf(*data_, std::array{"csv", "jsonl", "csv", "json", "jsonl", "log", "jsonl"}));
    }
    return QStringLiteral("html");
}

scene::Layout ExportChoices::chosenLayout() const {
    // A small ring has no room for logs beside its messages.
    const bool hasEntries = std::ranges::any_of(session_.cluster().hosts(), [](const raft::Host& host) {
        return host.server.state().persistent.log.lastIndex() > 0;
    });
    return entryOf(*layout_, std::array{isFigure() && hasEntries ? scene::Layout::rows : view_.options().layout,
                                        scene::Layout::ring, scene::Layout::rows});
}

const ExportFormat& ExportChoices::format() const { return *formatOf(QStringLiteral("a.") + ending()); }

bool ExportChoices::isSeries() const {
    if (kind_ == Kind::deck)
        return entryOf(*program_, kPrograms).isSeries;
    return kind_ == Kind::picture && each_->currentIndex() > 0 && each_->currentIndex() != kAsPanels;
}

void ExportChoices::fillStretch(ExportSettings& settings) const {
    const raft::Timeline& timeline = session_.timeline();
    settings.branch = timeline.tree().nameOf(timeline.branch());
    // A video that starts at the beginning of the run may skip the first election.
    if (from_->currentIndex() > 0)
        settings.from = place(*from_);
    settings.to = place(*to_);
    if (preview_->currentIndex() > 0 && kind_ != Kind::deck)
        settings.preview = place(*preview_);
}

ExportSettings ExportChoices::settings() const {
    ExportSettings settings;
    if (isRun_)
        fillStretch(settings);
    if (looks_->currentIndex() > 0)
        settings.theme = std::array{scene::ThemeKind::light, scene::ThemeKind::dark,
                                    scene::ThemeKind::paper}[static_cast<std::size_t>(looks_->currentIndex() - 1)];
    else if (kind_ == Kind::video || kind_ == Kind::picture || kind_ == Kind::deck)
        settings.theme = view_.theme().kind;
    if (isRun_ || layout_->currentIndex() > 0)
        settings.layout = chosenLayout();
    settings.hasClips = clips_->isChecked();
    settings.hasNotes = notes_->isChecked();
    settings.watchOnly = !acts_->isChecked();
    settings.wholeRun = whole_->isChecked();
    if (kind_ == Kind::video)
        fillVideo(settings);
    else if (kind_ == Kind::picture)
        fillPicture(settings);
    else if (kind_ == Kind::storyboard && isRun_)
        settings.each = boards_->currentIndex() == 1 ? ExportEach::event : ExportEach::bookmark;
    else if (kind_ == Kind::data)
        settings.content =
            entryOf(*data_, std::array{ExportContent::events, ExportContent::events, ExportContent::clients,
                                       ExportContent::events, ExportContent::states, ExportContent::events,
                                       ExportContent::etcd});
    if (kind_ == Kind::deck)
        settings.handout = Handout::slides;
    // The moments are those of the shown branch.
    if (offersBranches() && branches_->isChecked()) {
        settings.branch = kAllBranches;
        settings.from = settings.preview = std::nullopt;
        settings.to = ExportPlace{session_.timeline().history(raft::kMainBranch).known(), 0};
    }
    return settings;
}

void ExportChoices::fillVideo(ExportSettings& settings) const {
    using scene::Part;
    settings.size = entryOf(*frame_, kFrames);
    settings.rate = entryOf(*rate_, kRates);
    settings.mostBytes = entryOf(*video_, kVideos).mostBytes;
    settings.videoContent = videoContent_->currentIndex() == 0 ? VideoContent::story : VideoContent::everything;
    if (pace_->currentIndex() == kByLength && length_->value() > 0 && isRun_)
        settings.length = length_->value();
    else if (settings.videoContent == VideoContent::everything && pace_->currentIndex() < kByLength)
        settings.eventTakes = 0.5 * pace_->currentIndex();
    if (!pauses_->isChecked() && settings.videoContent == VideoContent::everything)
        settings.captionPause = 0;
    if (settings.videoContent == VideoContent::story && !settings.length)
        settings.videoContent.reset();
    settings.parts = scene::Parts{Part::stage, Part::sentence};
    for (const auto& [check, part] :
         {std::pair{logs_, Part::logs}, {strip_, Part::strip}, {spaceTime_, Part::spaceTime}}) {
        if (check->isChecked())
            settings.parts->insert(part);
    }
}

void ExportChoices::fillPicture(ExportSettings& settings) const {
    using scene::Part;
    const std::array<scene::Parts, 6> contents{
        {{Part::stage},
         {Part::stage, Part::sentence},
         {Part::logs},
         {Part::spaceTime},
         {},
         {Part::title, Part::stage, Part::sentence, Part::captions, Part::logs, Part::strip}}};
    settings.parts = entryOf(*content_, contents);
    settings.showsCharts = settings.parts->empty();
    settings.each = each_->currentIndex() == 2 ? ExportEach::event : ExportEach::bookmark;
    if (each_->currentIndex() == kAllBookmarks)
        settings.branch = kAllBranches;
    if (size_->currentData().typeId() == QMetaType::QSizeF)
        settings.paper = size_->currentData().toSizeF();
    else
        settings.size = size_->currentData().toSize();
    if (picture_->currentIndex() > 0)
        settings.text = outlines_->isChecked() ? TextForm::outlines : TextForm::letters;
    settings.hasLegend = legend_->isChecked();
    if (each_->currentIndex() == kAsPanels)
        settings.handout = Handout::figure;
    if (content_->currentIndex() != kSpaceTime && each_->currentIndex() == 0)
        settings.from = settings.to = ExportPlace{session_.events(), session_.cluster().now()};
}

} // namespace raftarium
