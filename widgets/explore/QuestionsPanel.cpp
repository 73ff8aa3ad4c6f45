// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/explore/QuestionsPanel.h"

#include "widgets/controls/Setup.h"
#include "widgets/explore/LikelihoodView.h"
#include "widgets/explore/MomentQuestions.h"

#include <QTabBar>

// The pages share a column and all but one are hidden: a stack would be as large as its largest page.

namespace raftarium {

QuestionsPanel::QuestionsPanel(Session& session, Player& player, ViewState& view)
    : session_(session)
    , player_(player)
    , view_(view)
    , tabs_(named("questionTabs", new QTabBar))
    , withheld_(makeParagraph("answersWithheld")) {
    setObjectName(QStringLiteral("questions"));
    setWindowTitle(tr("each answer with a run or a rule as its proof"));
    for (const QString& title : {tr("At this moment"), tr("How likely?")})
        tabs_->addTab(title);
    tabs_->setAccessibleName(tr("Questions"));
    tabs_->setExpanding(false);
    tabs_->setElideMode(Qt::ElideNone);
    tabs_->setFocusPolicy(Qt::TabFocus);
    withheld_->setAlignment(Qt::AlignCenter);
    auto* column = makeColumn(this, {}, 0);
    column->addWidget(tabs_);
    column->addWidget(withheld_, 1);
    withheld_->hide();
    connect(tabs_, &QTabBar::currentChanged, this, &QuestionsPanel::showPage);
    connect(tabs_, &QTabBar::currentChanged, this, [this](int page) { emit roomWanted(page == likelihood); });
}

QWidget* QuestionsPanel::makePage(Page page) {
    if (page == likelihood)
        return new LikelihoodView(session_, this);
    auto* view = new MomentQuestions(session_, player_, view_, this);
    connect(view, &MomentQuestions::played, this, &QuestionsPanel::played);
    return view;
}

QWidget* QuestionsPanel::page(Page wanted) {
    if (!pages_[wanted]) {
        pages_[wanted] = makePage(wanted);
        pages_[wanted]->hide();
        static_cast<QBoxLayout*>(layout())->addWidget(pages_[wanted], 1);
    }
    return pages_[wanted];
}

LikelihoodView& QuestionsPanel::likelihoodPage() { return *static_cast<LikelihoodView*>(page(likelihood)); }

void QuestionsPanel::showPage() {
    QWidget* wanted = page(static_cast<Page>(tabs_->currentIndex()));
    for (QWidget* each : pages_) {
        if (each && each != wanted)
            each->hide();
    }
    wanted->setVisible(!isWithheld());
}

QWidget* QuestionsPanel::open(Page page) {
    tabs_->setCurrentIndex(page);
    showPage();
    return pages_[page];
}

MomentQuestions& QuestionsPanel::openMoment() { return *static_cast<MomentQuestions*>(open(moment)); }

LikelihoodView& QuestionsPanel::openLikelihood() { return *static_cast<LikelihoodView*>(open(likelihood)); }

bool QuestionsPanel::isWithheld() const { return !withheld_->text().isEmpty(); }

void QuestionsPanel::setWithheld(const QString& why) {
    withheld_->setText(why);
    withheld_->setVisible(isWithheld());
    if (QWidget* page = pages_[static_cast<Page>(tabs_->currentIndex())])
        page->setVisible(!isWithheld());
}

void QuestionsPanel::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    showPage();
}

} // namespace raftarium
