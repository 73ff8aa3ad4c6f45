// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/library/Library.h"
#include "raftcore/simulation/Cluster.h"
#include "widgets/controls/CoveringPage.h"
#include "widgets/playback/ViewState.h"

#include <QJsonObject>

#include <optional>
#include <vector>

class QLabel;
class QLineEdit;
class QListWidget;
class QListWidgetItem;
class QMenu;
class QPushButton;
class QToolButton;

/// The library: the paper, lessons, lectures and scenarios.
namespace raftarium {

/// Something that can be opened: an entry of the library, or a lecture.
struct WelcomeEntry {
    /// Null for a lecture.
    const raft::LibraryEntry* source = nullptr;
    /// The key of the category that lists it; empty for what only the paper and the search list.
    QString category;
    /// The lesson's number.
    std::uint32_t number = 0;
    QString title;
    /// One sentence for the list, and the full text for the right column.
    QString sentence;
    QString text;
    /// The section of the paper; can be empty.
    QString note;
    /// A scenario's captions, a lesson's duration, or the parts of a lecture.
    QStringList lines;
    QJsonObject lecture{};

    [[nodiscard]] bool isLesson() const { return source && source->kind == raft::LibraryEntry::Kind::lesson; }
    [[nodiscard]] bool isScenario() const { return source && source->kind == raft::LibraryEntry::Kind::scenario; }
};

/// Covers the window. The left column lists categories and actions, the middle one has a searchable list of entries,
/// and the right one shows the chosen entry.
class WelcomePage : public CoveringPage {
    Q_OBJECT

public:
    /// The view must outlive this object.
    WelcomePage(const ViewState& view, QWidget* window);

    /// Shows the page as it was left, brought up to date.
    void open();
    void openLessons();
    void openScenarios();
    void openLectures();
    /// Shows the paper where it was left.
    void openPaper();
    /// Shows the entry's section of the paper.
    void openPaperAt(const raft::LibraryEntry& place);
    /// Notes which entry of the library is open, so that the list comes back there.
    void follow(const QString& id);
    /// The page covers the menus, so it has this one of its own; the window fills it.
    [[nodiscard]] QMenu& languageMenu() const { return *languages_; }

signals:
    void introductionWanted();
    void newWanted();
    void boardWanted();
    void practiceWanted();
    void fileDialogWanted();
    void fileWanted(const QString& path);
    void lessonWanted(std::uint32_t number);
    /// As `LectureDocument::origin` names it.
    void lectureWanted(const QJsonObject& origin);
    void newLectureWanted();
    void worksheetWanted();
    /// By its id in the library.
    void entryWanted(const QString& id);
    void closed();

protected:
    void keyPressEvent(QKeyEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeSide();
    QWidget* makeIntroduction();
    QWidget* makeMiddle();
    QWidget* makeRight();
    void openCategory(const QString& key);
    void addSide(const QString& text, const QString& key, const QString& note = {});
    void fillSide();
    void readLibrary();
    void readLectures();
    void openSide(const QListWidgetItem* item);
    void chooseCategory(QListWidgetItem* item);
    QWidget* makePaperBar();
    void showSection(const std::string& section);
    void fillList();
    void addCard(std::size_t position, const QString& note);
    void showHeading();
    void arrangeColumns();
    [[nodiscard]] bool opensByOneClick() const;
    void showEntry();
    void openEntry();
    void openLesson();
    void close();
    [[nodiscard]] const WelcomeEntry* entry() const;
    [[nodiscard]] QModelIndex sideWith(const QString& key) const;

    const ViewState& view_;
    /// Those of the library in its order, and then the lectures.
    std::vector<WelcomeEntry> entries_;
    /// Which entry's picture is shown, and the moment in it.
    const WelcomeEntry* shown_ = nullptr;
    std::optional<raft::Cluster> moment_;
    /// The key of the chosen category.
    QString key_;
    /// The paper's section that is listed; empty for its contents.
    std::string section_;
    /// The id of the entry that was opened last.
    std::string followed_;
    QWidget* introduction_ = nullptr;
    QWidget* paperBar_ = nullptr;
    /// To the contents, the previous section and the next one.
    QList<QToolButton*> sectionButtons_;
    QToolButton* toRun_ = nullptr;
    QToolButton* toHits_ = nullptr;
    /// The search whose hit has led to the paper.
    QString leftQuery_;
    QMenu* languages_ = nullptr;
    QListWidget* side_ = nullptr;
    QLineEdit* search_ = nullptr;
    QLabel* heading_ = nullptr;
    QLabel* sentence_ = nullptr;
    QListWidget* list_ = nullptr;
    QWidget* right_ = nullptr;
    QLabel* picture_ = nullptr;
    QLabel* title_ = nullptr;
    QLabel* text_ = nullptr;
    QLabel* lines_ = nullptr;
    QPushButton* open_ = nullptr;
    QPushButton* asLesson_ = nullptr;
    QLabel* note_ = nullptr;
};

} // namespace raftarium
