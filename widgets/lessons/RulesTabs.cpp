// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/lessons/RulesTabs.h"

#include "raftcore/library/Tokenizer.h"
#include "widgets/controls/Setup.h"
#include "widgets/views/reasons/BreakPanel.h"
#include "widgets/views/reasons/RulesPanel.h"
#include "widgets/views/reasons/SafetyPanel.h"

#include <QLineEdit>
#include <QTabBar>

namespace raftarium {

RulesTabs::RulesTabs(RulesPanel* rules, BreakPanel* breakPanel, SafetyPanel* promises)
    : rules_(rules)
    , breakPanel_(breakPanel)
    , promises_(promises)
    , pages_{rules, new QWidget, promises}
    , titles_{tr("Figure 2"), tr("Break it"), tr("Safety")}
    , tabs_(named("ruleTabs", new QTabBar))
    , search_(named("ruleSearch", new QLineEdit)) {
    // The shortest disaster takes the place of the mistakes on their page.
    makeColumn(pages_[breakIt], {}, 0)->addWidget(breakPanel);
    for (const QString& title : titles_)
        tabs_->addTab(title);
    tabs_->setAccessibleName(tr("Rules"));
    tabs_->setExpanding(false);
    tabs_->setFocusPolicy(Qt::TabFocus);
    search_->setPlaceholderText(tr("Search"));
    search_->setAccessibleName(tr("Search in rules, mistakes and promises"));
    search_->setClearButtonEnabled(true);
    search_->setMinimumWidth(70);
    auto* head = makeRow(nullptr, {0, 4, 10, 2}, 6);
    head->addWidget(tabs_);
    head->addWidget(search_, 1);
    auto* column = makeColumn(this, {}, 0);
    column->addLayout(head);
    for (QWidget* each : pages_)
        column->addWidget(each, 1);
    connect(tabs_, &QTabBar::currentChanged, this, &RulesTabs::showPage);
    // Queued, because the panel may move, and the tab bar is still handling the click.
    connect(
        tabs_, &QTabBar::tabBarClicked, this, [this] { emit chosen(static_cast<Page>(tabs_->currentIndex())); },
        Qt::QueuedConnection);
    connect(search_, &QLineEdit::textChanged, this, &RulesTabs::search);
    showPage();
}

void RulesTabs::open(Page page) {
    search_->clear();
    tabs_->setCurrentIndex(page);
}

void RulesTabs::beginSearch() {
    search_->setFocus();
    search_->selectAll();
}

void RulesTabs::showPage() {
    QWidget* wanted = pages_[tabs_->currentIndex()];
    for (QWidget* each : pages_)
        each->setVisible(each == wanted);
    setWindowTitle((tabs_->currentIndex() == breakIt ? breakPanel_ : wanted)->windowTitle());
    if (!hasFocus())
        setFocusProxy(tabs_->currentIndex() == breakIt ? &breakPanel_->page() : wanted);
}

/// Each tab says how much was found on it; an empty page gives way to one that has something.
void RulesTabs::search(const QString& wanted) {
    scene::TextFilter filter;
    if (!wanted.trimmed().isEmpty())
        filter = [wanted](const std::string& text) { return raft::containsWords(text, wanted.toStdString()); };
    const std::array found{rules_->search(filter), breakPanel_->search(filter), promises_->search(filter)};
    for (int i = 0; i < tabs_->count(); ++i) {
        tabs_->setTabText(i, filter ? QStringLiteral("%1 (%2)").arg(titles_[i]).arg(found[i]) : titles_[i]);
        if (filter && found[tabs_->currentIndex()] == 0 && found[i] > 0)
            tabs_->setCurrentIndex(i);
    }
}

} // namespace raftarium
