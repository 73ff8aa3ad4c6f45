// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/start/StartPanel.h"

#include "app/storage/Settings.h"
#include "app/window/start/FreeCluster.h"
#include "widgets/controls/ElidedLabel.h"
#include "widgets/controls/Setup.h"
#include "widgets/scene/words/FirstTries.h"
#include "widgets/shipped/Topics.h"
#include "widgets/text/Catalogue.h"

#include <QFileInfo>
#include <QGridLayout>
#include <QPushButton>
#include <QStyle>

namespace raftarium {

static constexpr unsigned kAllTried = (1U << scene::kTryTexts.size()) - 1;

StartPanel::StartPanel(const Workspace& work)
    : work_(work)
    , done_(Settings().triesDone())
    , tries_(named("tries", new QWidget))
    , ways_(new QWidget) {
    setObjectName(QStringLiteral("start"));
    auto* inside = new QWidget;
    auto* column = makeColumn(inside, {15, 10, 15, 4}, 8);
    auto* grid = new QGridLayout(tries_);
    grid->setContentsMargins({});
    grid->setVerticalSpacing(3);
    grid->setColumnStretch(1, 1);
    grid->addWidget(makeParagraph("invitation", translatedTemplate(scene::kInvitation)), 0, 0, 1, 2);
    for (const char* text : scene::kTryTexts) {
        marks_ += named("tryMark", new QLabel);
        texts_ += makeParagraph("tryText", translatedTemplate(text));
        grid->addWidget(marks_.constLast(), static_cast<int>(marks_.size()), 0);
        grid->addWidget(texts_.constLast(), static_cast<int>(marks_.size()), 1);
    }
    // Whoever has tried everything before comes back for something else.
    tries_->setVisible(done_ != kAllTried);
    makeColumn(ways_, {}, 4);
    addWidgets(*column, {tries_, ways_});
    column->addStretch(1);
    putInto(*this, inside);
    connect(&work.session, &Session::momentChanged, this, &StartPanel::noteTries);
    showTries();
}

void StartPanel::noteTries() {
    if (done_ == kAllTried || !isFreeCluster(work_))
        return;
    const unsigned done = done_ | scene::triesDoneIn(work_.session.timeline());
    if (std::exchange(done_, done) == done)
        return;
    Settings().triesDone.set(done);
    showTries();
}

void StartPanel::showTries() {
    bool hasNext = false;
    for (qsizetype i = 0; i < marks_.size(); ++i) {
        const bool isDone = (done_ >> i & 1U) != 0;
        const bool isNext = !isDone && !std::exchange(hasNext, true);
        marks_[i]->setText(isDone ? QStringLiteral("✓") : QStringLiteral("○"));
        marks_[i]->setAccessibleName(isDone ? tr("done") : tr("to do"));
        texts_[i]->setProperty("quiet", !isNext);
        texts_[i]->style()->unpolish(texts_[i]);
        texts_[i]->style()->polish(texts_[i]);
    }
}

void StartPanel::showEvent(QShowEvent* event) {
    fillWays();
    QScrollArea::showEvent(event);
}

void StartPanel::fillWays() {
    constexpr qsizetype kMostRecent = 3;
    // One of them may just have been clicked.
    for (QPushButton* old : ways_->findChildren<QPushButton*>()) {
        old->hide();
        old->setObjectName({});
        old->deleteLater();
    }
    Settings settings;
    if (const std::uint32_t lesson = settings.lastLesson();
        lesson != 0 && settings.lessonStep(lesson) && !settings.isLessonFinished(lesson))
        addWay("continueLesson", tr("Continue"), lessonName(lesson), [this, lesson] { emit lessonWanted(lesson); });
    QStringList recent = settings.recentFiles();
    recent.removeIf([](const QString& path) { return !QFileInfo::exists(path); });
    for (const QString& path : recent.mid(0, kMostRecent))
        addWay("recentFile", tr("Open"), QFileInfo(path).fileName(), [this, path] { emit fileWanted(path); });
    addWay("toIntroduction", tr("Raft in five minutes"), tr("If Raft is new to you"),
           [this] { emit introductionWanted(); });
    addWay("toPaper", tr("The paper"), tr("Every claim and figure as a run"), [this] { emit paperWanted(); });
    addWay("toLectures", tr("For a class"), tr("Lectures and exams"), [this] { emit lecturesWanted(); });
}

void StartPanel::addWay(const char* name, const QString& title, const QString& about, const std::function<void()>& go) {
    auto* button = styled("way", named(name, new QPushButton));
    button->setAccessibleName(title);
    button->setAccessibleDescription(about);
    button->setFocusPolicy(Qt::TabFocus);
    auto* note = styled("quiet", new ElidedLabel);
    note->setText(about);
    auto* row = makeRow(button, {10, 0, 8, 0}, 10);
    row->addWidget(styled("wayTitle", new QLabel(title)));
    row->addWidget(note, 1);
    connect(button, &QPushButton::clicked, this, go);
    ways_->layout()->addWidget(button);
    button->show();
}

} // namespace raftarium
