// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/Lecture.h"
#include "widgets/controls/ChoiceButton.h"
#include "widgets/controls/CoveringPage.h"
#include "widgets/exercises/ExerciseLists.h"
#include "widgets/exercises/ExerciseRows.h"

#include <QBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>

namespace raftarium {

/// "Practise": one exercise after another.
class PracticePage : public CoveringPage {
    Q_OBJECT
public:
    /// The view must outlive this object.
    PracticePage(const ViewState& view, QWidget* window);

    const raft::exercises::Practice& practice() const { return practice_; }
    /// Shows the page as it was left, or a new exercise of this kind.
    void open(std::optional<raft::exercises::Kind> kind = {});
    /// Goes on where another page is.
    void takeFrom(const PracticePage& other);
    void addToLecture();

signals:
    void closed();
    void runWanted(const raft::Scenario& scenario);
    void exampleWanted(const raft::Example& example);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    QLayout* makeTools();
    QWidget* makeContent();
    QLayout* makeFoot();
    QPushButton* addButton(QLayout& layout, const char* name, const QString& text, const std::function<void()>& act);
    void showExercise();
    void showState();
    void arrange();
    void toggle(const raft::exercises::Pick& pick);
    void goOn();
    void openNamed(const QString& name);
    void leave();
    std::optional<raft::Scenario> proof(const raft::exercises::Answer& given);

    const ViewState& view_;
    raft::exercises::Practice practice_;
    KindList* kind_ = new KindList;
    LevelList* level_ = new LevelList;
    QScrollArea* area_ = new QScrollArea;
    QLineEdit* name_ = nullptr;
    QLabel* question_ = nullptr;
    QLabel* assumptions_ = nullptr;
    QLabel* status_ = nullptr;
    QLabel* reason_ = nullptr;
    QLabel* tally_ = nullptr;
    QBoxLayout* sides_ = nullptr;
    QBoxLayout* answers_ = nullptr;
    ExerciseRows* rows_ = nullptr;
    QList<ChoiceButton*> choices_;
    QPushButton* toLecture_ = nullptr;
    QPushButton* showMe_ = nullptr;
    QPushButton* skip_ = nullptr;
    QPushButton* goOn_ = nullptr;
};

} // namespace raftarium
