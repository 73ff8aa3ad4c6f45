// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/WelcomePage.h"

#include "app/storage/Settings.h"
#include "app/theme/Translations.h"
#include "raftcore/history/scenario/ScenarioRun.h"
#include "widgets/controls/CardList.h"
#include "widgets/controls/Setup.h"
#include "widgets/lessons/Searching.h"
#include "widgets/paint/PictureFont.h"
#include "widgets/paint/PicturePainter.h"
#include "widgets/scene/stage/Stage.h"
#include "widgets/shipped/Chapters.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/Languages.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QRegularExpression>
#include <QVBoxLayout>

#include <QMenu>
#include <algorithm>
#include <map>
#include <utility>

// The left column selects the list's content, and the list selects the picture.

namespace raftarium {

/// The keys of the entries on the left. A chapter's key is its position, a recent file's its path.
static const QString kNew = QStringLiteral("new");
static const QString kBoard = QStringLiteral("board");
static const QString kPractice = QStringLiteral("practice");
static const QString kOpen = QStringLiteral("open");
static const QString kContinue = QStringLiteral("continue");
static const QString kLessons = QStringLiteral("lessons");
static const QString kChallenges = QStringLiteral("challenges");
static const QString kPlans = QStringLiteral("plans");
static const QString kAll = QStringLiteral("all");

/// The first sentence, or several short ones.
static QString beginningOf(const QString& text) {
    static constexpr qsizetype kLeast = 60;
    // A Chinese character says as much as three letters.
    const bool isChinese = text.contains(u'。');
    const qsizetype place = isChinese ? text.indexOf(u'。', std::min(kLeast / 3, text.size()))
                                      : text.indexOf(QStringLiteral(". "), std::min(kLeast, text.size()));
    return place < 0 ? text : text.left(place + 1);
}

/// The captions of a scenario, in the order in which they come.
static QStringList captionsOf(const raft::Scenario& scenario) {
    QStringList captions;
    for (const raft::ScenarioStep& step : scenario.branches.front().steps) {
        if (const auto* bookmark = std::get_if<raft::BookmarkStep>(&step.what))
            captions += QString::fromStdString(bookmark->caption);
    }
    for (const raft::ScenarioBookmark& bookmark : scenario.bookmarks)
        captions += QString::fromStdString(bookmark.caption);
    return captions;
}

/// A scenario's last bookmark, or its end if it has none.
static std::optional<raft::Cluster> lastMomentOf(const QString& name) {
    const auto scenario = shippedScenario(name);
    if (!scenario)
        return std::nullopt;
    raft::Timeline timeline(scenario->cluster);
    raft::run(*scenario, timeline);
    if (const auto& bookmarks = timeline.tree().bookmarks(); !bookmarks.empty())
        timeline.go({bookmarks.back().branch, bookmarks.back().events, 0});
    return timeline.present();
}

/// The moment at which a lesson begins.
static std::optional<raft::Cluster> firstMomentOf(std::uint32_t lesson) {
    const auto timeline = lessonBeginning(lesson);
    return timeline ? std::optional(timeline->present()) : std::nullopt;
}

static QPixmap pictureOf(const raft::Cluster& cluster, const scene::Theme& theme, QSize size, double pixelRatio) {
    scene::Frame frame{cluster, cluster.now()};
    frame.options.committedRow = false;
    frame.options.inWindow = false;
    const scene::Size room{static_cast<double>(size.width()), static_cast<double>(size.height())};
    return QPixmap::fromImage(
        toImage(scene::stage(frame, {room, theme, pictureMeasure(), pictureWords()}), pixelRatio));
}

WelcomePage::WelcomePage(const ViewState& view, QWidget* window) : CoveringPage("welcome", window), view_(view) {
    auto* row = makeRow(this, {}, 0);
    row->addWidget(makeSide());
    row->addWidget(makeMiddle(), 1);
    right_ = makeRight();
    row->addWidget(right_, 1);
    connect(&view, &ViewState::themeChanged, this, [this] {
        if (isVisible())
            showEntry();
    });
}

QWidget* WelcomePage::makeSide() {
    auto* place = named("welcomeSide", new QWidget);
    auto* column = new QVBoxLayout(place);
    column->setContentsMargins(14, 24, 14, 14);
    auto* name = named("welcomeName", new QLabel(QStringLiteral("Raftarium")));
    side_ = named("welcomeParts", new QListWidget);
    side_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    side_->setItemDelegate(new NotedRow(side_));
    side_->setAccessibleName(tr("Categories"));
    connect(side_, &QListWidget::currentItemChanged, this, &WelcomePage::chooseCategory);
    side_->installEventFilter(this);
    // Open something only by a click or Enter, not while the arrow keys move over the entry.
    connect(side_, &QListWidget::itemClicked, this, &WelcomePage::openSide);
    column->addWidget(name);
    column->addWidget(side_, 1);
    // Whoever needs it may not be able to read the present language.
    QStringList names;
    for (const QString& each : languages()) {
        if (hasFontFor(each))
            names += languageName(each);
    }
    QToolButton* language = makeQuietButton("welcomeLanguage", names.join(QStringLiteral(" · ")));
    language->setAccessibleName(tr("Language"));
    language->setMenu(languages_ = new QMenu(language));
    language->setPopupMode(QToolButton::InstantPopup);
    column->addWidget(language);
    return place;
}

/// Explains the program and where beginners should start.
QWidget* WelcomePage::makeIntroduction() {
    auto* place = named("welcomeIntroduction", new QFrame);
    auto* row = makeRow(place, {16, 12, 12, 12}, 12);
    auto* about = makeParagraph("welcomeAbout", QCoreApplication::translate("text", kAboutRaftarium));
    auto* start = styled("primary", named("welcomeStart", new QPushButton(tr("Raft in five minutes"))));
    connect(start, &QPushButton::clicked, this, &WelcomePage::introductionWanted);
    row->addWidget(about, 1);
    auto* play = named("welcomePlay", new QPushButton(tr("Play with a cluster")));
    connect(play, &QPushButton::clicked, this, &WelcomePage::playWanted);
    auto* buttons = makeColumn(nullptr, {}, 6);
    addWidgets(*buttons, {start, play});
    row->addLayout(buttons);
    return place;
}

QWidget* WelcomePage::makeMiddle() {
    auto* place = new QWidget;
    auto* column = makeColumn(place, {28, 24, 14, 20}, 6);
    search_ = named("welcomeSearch", new QLineEdit);
    search_->setPlaceholderText(tr("Search in titles, words and captions"));
    search_->setClearButtonEnabled(true);
    search_->installEventFilter(this);
    connect(search_, &QLineEdit::textChanged, this, &WelcomePage::fillList);
    heading_ = named("welcomeHeading", new QLabel);
    sentence_ = styled("quiet", new QLabel);
    sentence_->setWordWrap(true);
    list_ = named("entries", new CardList);
    connect(list_, &QListWidget::currentRowChanged, this, &WelcomePage::showEntry);
    connect(list_, &QListWidget::itemDoubleClicked, this, &WelcomePage::openEntry);
    list_->installEventFilter(this);
    addWidgets(*column, {makeIntroduction(), search_, heading_, sentence_});
    column->addWidget(list_, 1);
    return place;
}

QWidget* WelcomePage::makeRight() {
    auto* place = new QWidget;
    auto* column = makeColumn(place, {14, 24, 28, 20}, 10);
    const auto addLabel = [column](const char* name) {
        auto* label = makeParagraph(name);
        column->addWidget(label);
        return label;
    };
    picture_ = addLabel("entryPicture");
    // The picture takes the available width, but does not request any.
    picture_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    title_ = addLabel("entryTitle");
    text_ = addLabel("entryText");
    lines_ = addLabel("entryLines");
    lines_->setTextFormat(Qt::RichText);
    open_ = styled("primary", named("openEntry", new QPushButton));
    connect(open_, &QPushButton::clicked, this, &WelcomePage::openEntry);
    asLesson_ = named("asLesson", new QPushButton(tr("Open as a lesson")));
    connect(asLesson_, &QPushButton::clicked, this, &WelcomePage::openLesson);
    auto* row = new QHBoxLayout;
    row->addWidget(open_);
    row->addWidget(asLesson_);
    row->addStretch(1);
    column->addLayout(row);
    note_ = styled("quiet", addLabel("entryNote"));
    column->addStretch(1);
    return place;
}

void WelcomePage::readScenarios() {
    const std::span<const Chapter> all = chapters();
    for (std::size_t chapter = 0; chapter < all.size(); ++chapter) {
        for (const QString& name : QString::fromLatin1(all[chapter].scenarios).split(QLatin1Char(' '))) {
            const auto scenario = shippedScenario(name);
            if (!scenario)
                continue;
            const QString text = QString::fromStdString(scenario->description);
            entries_.push_back({WelcomeEntry::Kind::scenario, QString::number(chapter), name, 0,
                                QString::fromStdString(scenario->title), beginningOf(text), text, shippedSource(name),
                                captionsOf(*scenario)});
        }
    }
}

void WelcomePage::readLessons() {
    for (const raft::Lesson& lesson : shippedLessons()) {
        const QString aim = QString::fromStdString(lesson.aim);
        entries_.push_back({WelcomeEntry::Kind::lesson,
                            raft::isChallenge(lesson) ? kChallenges : kLessons,
                            QString::fromStdString(lesson.parts.front().scenario),
                            lesson.number,
                            QString::fromStdString(lesson.title),
                            aim,
                            aim,
                            QString::fromStdString(lesson.section),
                            {tr("Lesson %1").arg(lesson.number) + QStringLiteral(" · ") +
                             tr("about %n minute(s)", nullptr, static_cast<int>(lesson.minutes))}});
    }
}

void WelcomePage::readPlans() {
    const std::vector<raft::Plan> plans = shippedPlans();
    for (std::uint32_t i = 0; i < plans.size(); ++i) {
        QStringList lines;
        static const QRegularExpression minutes(QStringLiteral(" ?[(（]([0-9]+)[)）]$"));
        QStringList subjects;
        for (const raft::PlanItem& item : plans[i].items) {
            if (!item.questions.empty() || !item.lessons.empty())
                subjects += QString::fromStdString(item.text).remove(minutes);
            lines += QString::fromStdString(item.text).replace(minutes, QStringLiteral(" (\\1 min)"));
        }
        entries_.push_back(
            {WelcomeEntry::Kind::plan,
             kPlans,
             {},
             i,
             QString::fromStdString(plans[i].title),
             subjects.join(QStringLiteral(" · ")),
             tr("The plan's questions, one after another. F5 shows them on the projector, Enter shows the answers."),
             {},
             lines});
    }
}

/// Whether the entry is listed in this category.
static bool isListed(const WelcomeEntry& entry, const QString& key) {
    return entry.category == key || (key == kAll && entry.kind == WelcomeEntry::Kind::scenario);
}

static SearchedTexts searchedTexts(const WelcomeEntry& entry) {
    const QString text = (QStringList{entry.text, entry.note} + entry.lines).join(QLatin1Char('\n'));
    if (entry.kind != WelcomeEntry::Kind::lesson)
        return {entry.title, entry.scenario, text};
    return {entry.title, QString::number(entry.number), text};
}

/// The positions of the entries to list, by rank: those that fit a search, the best first, or those of a category.
static std::multimap<int, std::size_t> listed(const std::vector<WelcomeEntry>& entries, const QString& wanted,
                                              const QString& key) {
    std::multimap<int, std::size_t> ranked;
    for (std::size_t i = 0; i < entries.size(); ++i) {
        const auto rank = !wanted.isEmpty()           ? searchRank(wanted, searchedTexts(entries[i]))
                          : isListed(entries[i], key) ? std::optional(0)
                                                      : std::nullopt;
        if (rank)
            ranked.emplace(*rank, i);
    }
    return ranked;
}

/// True if the learner has finished the lesson, or met the challenge.
static bool isDone(const WelcomeEntry& entry) {
    return entry.kind == WelcomeEntry::Kind::lesson && Settings().isLessonFinished(entry.number);
}

/// True for the most recently opened lesson, if it is unfinished.
static bool isToContinue(const WelcomeEntry& entry) {
    return entry.kind == WelcomeEntry::Kind::lesson && entry.number == Settings().lastLesson() &&
           Settings().lessonStep(entry.number) && !isDone(entry);
}

void WelcomePage::addSide(const QString& text, const QString& key, const QString& note) {
    auto* item = new QListWidgetItem(text, side_);
    item->setData(NotedRow::kKey, key);
    item->setData(NotedRow::kNote, note);
    // A heading cannot be chosen.
    if (key.isEmpty())
        item->setFlags(Qt::NoItemFlags);
}

void WelcomePage::fillSide() {
    const QSignalBlocker quiet(side_);
    side_->clear();
    const auto count = [this](const QString& key, bool onlyDone = false) {
        return QString::number(std::count_if(entries_.begin(), entries_.end(), [&](const WelcomeEntry& entry) {
            return isListed(entry, key) && (!onlyDone || isDone(entry));
        }));
    };
    // More would push the lessons out of sight; the menu File has the others.
    constexpr qsizetype kMostRecent = 4;
    QStringList recent = Settings().recentFiles();
    recent.removeIf([](const QString& path) { return !QFileInfo::exists(path); });
    if (!recent.isEmpty())
        addSide(tr("Recent"), {});
    for (const QString& path : recent.mid(0, kMostRecent))
        addSide(QFileInfo(path).fileName(), path);
    addSide(tr("Start"), {});
    for (const WelcomeEntry& entry : entries_) {
        if (isToContinue(entry))
            addSide(tr("Continue: %1").arg(entry.title), kContinue);
    }
    addSide(tr("New cluster…"), kNew);
    addSide(tr("Open…"), kOpen);
    addSide(tr("Start from logs…"), kBoard);
    addSide(tr("Learn"), {});
    const auto progress = [&count](const QString& key) { return tr("%1 of %2").arg(count(key, true), count(key)); };
    addSide(tr("Lessons"), kLessons, progress(kLessons));
    addSide(tr("Challenges"), kChallenges, progress(kChallenges));
    addSide(tr("Practise"), kPractice);
    addSide(tr("For a class"), kPlans, count(kPlans));
    addSide(tr("Scenarios"), {});
    addSide(tr("All"), kAll, count(kAll));
    const std::span<const Chapter> all = chapters();
    for (std::size_t i = 0; i < all.size(); ++i)
        addSide(QCoreApplication::translate("Chapters", all[i].title), QString::number(i), count(QString::number(i)));
    side_->setCurrentRow(sideWith(key_).row());
}

void WelcomePage::openSide(const QListWidgetItem* item) {
    const QString key = item != nullptr ? item->data(NotedRow::kKey).toString() : QString();
    if (key == kNew)
        emit newWanted();
    else if (key == kBoard)
        emit boardWanted();
    else if (key == kPractice)
        emit practiceWanted();
    else if (key == kOpen)
        emit fileDialogWanted();
    else if (key == kContinue)
        emit lessonWanted(Settings().lastLesson());
    else if (key.contains(QLatin1Char('/')))
        emit fileWanted(key);
}

void WelcomePage::chooseCategory(QListWidgetItem* item) {
    const QString key = item != nullptr ? item->data(NotedRow::kKey).toString() : QString();
    if (std::none_of(entries_.begin(), entries_.end(), [&key](const auto& each) { return isListed(each, key); }))
        return;
    key_ = key;
    search_->clear();
    fillList();
}

void WelcomePage::fillList() {
    const QString wanted = search_->text().trimmed();
    const QSignalBlocker quiet(list_);
    list_->clear();
    // The row of the lesson to continue: the most recently opened one, or the first unfinished one.
    int next = -1;
    for (const auto& [rank, i] : listed(entries_, wanted, key_)) {
        const WelcomeEntry& entry = entries_[i];
        const bool isLesson = entry.kind == WelcomeEntry::Kind::lesson;
        if (wanted.isEmpty() && ((isLesson && next < 0 && !isDone(entry)) || isToContinue(entry)))
            next = list_->count();
        auto* item = new QListWidgetItem(
            isLesson ? QStringLiteral("%1. %2").arg(entry.number).arg(entry.title) : entry.title, list_);
        item->setData(CardRow::kSentence, entry.sentence);
        item->setData(CardRow::kNote, (isDone(entry) ? QStringLiteral("✓ ") : QString()) + entry.note);
        item->setData(CardRow::kKey, static_cast<int>(i));
    }
    const std::span<const Chapter> all = chapters();
    const bool isChapter = !key_.isEmpty() && key_[0].isDigit();
    heading_->setText(!wanted.isEmpty() ? tr("%n found", nullptr, list_->count())
                      : key_ == kAll    ? tr("All scenarios")
                                        : sideWith(key_).data().toString());
    sentence_->setText(isChapter && wanted.isEmpty()
                           ? QCoreApplication::translate("Chapters", all[key_.toUInt()].sentence)
                           : QString());
    sentence_->setVisible(!sentence_->text().isEmpty());
    list_->setCurrentRow(std::max(next, 0));
    showEntry();
}

QModelIndex WelcomePage::sideWith(const QString& key) const {
    const QAbstractItemModel& side = *side_->model();
    return side.match(side.index(0, 0), NotedRow::kKey, key, 1, Qt::MatchExactly).value(0);
}

const WelcomeEntry* WelcomePage::entry() const {
    const QListWidgetItem* item = list_->currentItem();
    return item != nullptr ? &entries_[item->data(CardRow::kKey).toUInt()] : nullptr;
}

void WelcomePage::showEntry() {
    const WelcomeEntry* chosen = entry();
    for (QWidget* widget : std::initializer_list<QWidget*>{picture_, title_, text_, lines_, open_, note_})
        widget->setVisible(chosen != nullptr);
    const bool isScenario = chosen != nullptr && chosen->kind == WelcomeEntry::Kind::scenario;
    asLesson_->setVisible(isScenario && lessonWith(chosen->scenario) != 0);
    if (chosen == nullptr)
        return;
    const bool isPlan = chosen->kind == WelcomeEntry::Kind::plan;
    picture_->setVisible(!isPlan);
    if (!isPlan && isVisible()) {
        // Resizing the window must not run the scenario again.
        const QString key = chosen->scenario + QLatin1Char(' ') + QString::number(chosen->number);
        if (std::exchange(shown_, key) != key)
            moment_ = isScenario ? lastMomentOf(chosen->scenario) : firstMomentOf(chosen->number);
        picture_->setPixmap(moment_ ? pictureOf(*moment_, view_.theme(),
                                                {std::max(200, right_->width() - 44), picture_->height() - 2},
                                                devicePixelRatioF())
                                    : QPixmap());
    }
    title_->setText(chosen->title);
    text_->setText(chosen->text);
    text_->setVisible(!chosen->text.isEmpty());
    QString lines;
    for (const QString& line : chosen->lines)
        lines += QStringLiteral("<tr><td style='padding:3px 10px 3px 0; color:%1'>%2</td><td style='padding:3px "
                                "0'>%3</td></tr>")
                     .arg(toQColor(view_.theme().accent).name(), isScenario ? QStringLiteral("●") : QStringLiteral("–"),
                          line.toHtmlEscaped());
    lines_->setText(QStringLiteral("<table cellspacing='0'>") + lines + QStringLiteral("</table>"));
    const bool isBegun =
        chosen->kind == WelcomeEntry::Kind::lesson && Settings().lessonStep(chosen->number).value_or(0) > 0;
    open_->setText(isScenario        ? tr("Open ⏎")
                   : isBegun         ? tr("Continue ⏎")
                   : isDone(*chosen) ? tr("Start again ⏎")
                                     : tr("Start ⏎"));
    note_->setText(chosen->note.startsWith(QLatin1Char('\xa7')) ? tr("Raft paper, %1").arg(chosen->note)
                                                                : chosen->note);
}

void WelcomePage::openEntry() {
    const WelcomeEntry* chosen = entry();
    if (chosen == nullptr)
        return;
    if (chosen->kind == WelcomeEntry::Kind::scenario)
        emit scenarioWanted(chosen->scenario, chosen->title);
    else if (chosen->kind == WelcomeEntry::Kind::lesson)
        emit lessonWanted(chosen->number);
    else
        emit planWanted(chosen->number);
}

void WelcomePage::openLesson() {
    if (const WelcomeEntry* chosen = entry())
        emit lessonWanted(lessonWith(chosen->scenario));
}

void WelcomePage::open() {
    if (entries_.empty()) {
        readScenarios();
        readLessons();
        readPlans();
    }
    // New users start with the lessons.
    if (key_.isEmpty())
        key_ = Settings().recentFiles().isEmpty() ? kLessons : kAll;
    fillSide();
    cover();
    fillList();
    search_->setFocus(Qt::ShortcutFocusReason);
}

void WelcomePage::openLessons() {
    key_ = kLessons;
    search_->clear();
    open();
}

void WelcomePage::close() {
    hide();
    emit closed();
}

void WelcomePage::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape)
        search_->text().isEmpty() ? close() : search_->clear();
    else if (event->matches(QKeySequence::Find))
        search_->setFocus(Qt::ShortcutFocusReason);
    else if (auto* button = qobject_cast<QPushButton*>(focusWidget()); isEnterPress(*event) && button != nullptr)
        button->click();
    else if (isEnterPress(*event))
        openEntry();
    else
        event->accept();
}

bool WelcomePage::eventFilter(QObject* watched, QEvent* event) {
    // A list also opens the selected row on Enter, but then passes the key on to the lesson that was just opened.
    if (isEnterPress(*event) && (watched == list_ || watched == side_)) {
        const QListWidgetItem* row = watched == side_ ? side_->currentItem() : nullptr;
        const bool isCategory = row == nullptr || row->data(NotedRow::kKey).toString() == key_;
        isCategory ? openEntry() : openSide(row);
        return true;
    }
    if (watched == search_ && event->type() == QEvent::KeyPress) {
        // Up and Down move through the list even while the search has the focus.
        const auto* key = static_cast<QKeyEvent*>(event);
        const int step = key->key() == Qt::Key_Down ? 1 : key->key() == Qt::Key_Up ? -1 : 0;
        if (step != 0) {
            list_->setCurrentRow(std::clamp(list_->currentRow() + step, 0, std::max(0, list_->count() - 1)));
            return true;
        }
    }
    return CoveringPage::eventFilter(watched, event);
}

/// A narrow window has no right column; there, Enter or a double click opens an entry.
void WelcomePage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    const double scale = view_.options().textScale;
    static constexpr double kThreeColumns = 1150;
    static constexpr double kSideWidth = 250;
    side_->parentWidget()->setFixedWidth(static_cast<int>(std::min(kSideWidth * scale, width() * 0.32)));
    right_->setVisible(width() >= kThreeColumns * scale);
    picture_->setFixedHeight(std::clamp(height() * 2 / 5, 120, 420));
    if (isVisible())
        showEntry();
}

} // namespace raftarium
