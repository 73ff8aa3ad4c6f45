// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

#include <array>

class QLineEdit;
class QTabBar;

/// The panel "Rules".
namespace raftarium {

class BreakPanel;
class RulesPanel;
class SafetyPanel;

/// Raft's rules, the mistakes that leave them out, and the promises that they keep, under one search.
class RulesTabs : public QWidget {
    Q_OBJECT

public:
    enum Page { figure2, breakIt, safety };

    RulesTabs(RulesPanel* rules, BreakPanel* breakPanel, SafetyPanel* promises);

    /// Shows a page whole, without a search.
    void open(Page page);
    [[nodiscard]] QWidget* page(Page page) const { return pages_[page]; }
    void beginSearch();

signals:
    /// The user has clicked the tab of a page.
    void chosen(Page page);

private:
    void showPage();
    void search(const QString& wanted);

    RulesPanel* rules_;
    BreakPanel* breakPanel_;
    SafetyPanel* promises_;
    std::array<QWidget*, 3> pages_;
    QStringList titles_;
    QTabBar* tabs_;
    QLineEdit* search_;
};

} // namespace raftarium
