// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/storage/Settings.h"
#include "app/theme/Translations.h"
#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/MembershipActions.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "tests/Places.h"
#include "tests/support/window/MadeUpLanguage.h"
#include "tests/support/window/WindowFixture.h"

#include "tests/support/window/ChineseText.h"
#include "widgets/controls/ElidedLabel.h"
#include "widgets/explore/AnswerList.h"
#include "widgets/explore/LikelihoodView.h"
#include "widgets/text/Languages.h"
#include "widgets/views/events/EventsView.h"
#include "widgets/views/logs/LogsView.h"
#include "widgets/views/stage/AccessibleItems.h"
#include "widgets/views/time/TimelineView.h"

// The window in a made-up language: every text is translated, complete, and fits. In Chinese, it is also punctuated as
// Chinese is. In all real languages, every text fits even in a small window.

namespace raftarium {

/// A widget's own texts, excluding those of its items.
static QStringList textsOf(const QWidget& widget) {
    QStringList texts{widget.toolTip(), widget.accessibleName(), widget.accessibleDescription()};
    if (widget.isWindow())
        texts += widget.windowTitle();
    if (const auto* label = qobject_cast<const QLabel*>(&widget))
        texts += Qt::mightBeRichText(label->text()) ? QTextDocumentFragment::fromHtml(label->text()).toPlainText()
                                                    : label->text();
    if (const auto* button = qobject_cast<const QAbstractButton*>(&widget))
        texts += button->text();
    if (const auto* box = qobject_cast<const QAbstractSpinBox*>(&widget))
        texts += box->text();
    if (const auto* field = qobject_cast<const QLineEdit*>(&widget))
        texts += field->placeholderText();
    if (const auto* bar = qobject_cast<const QStatusBar*>(&widget))
        texts += bar->currentMessage();
    if (const auto* bar = qobject_cast<const QTabBar*>(&widget)) {
        for (int i = 0; i < bar->count(); ++i)
            texts += bar->tabText(i);
    }
    if (const auto* box = qobject_cast<const QComboBox*>(&widget)) {
        for (int i = 0; i < box->count(); ++i)
            texts += box->itemText(i);
    }
    if (qobject_cast<const QMenu*>(&widget) || qobject_cast<const QMenuBar*>(&widget)) {
        for (const QAction* entry : widget.actions())
            texts += {entry->text().section(u'\t', 0, 0), entry->toolTip()};
    }
    if (const auto* view = qobject_cast<const QAbstractItemView*>(&widget); view && view->model()) {
        const QAbstractItemModel& model = *view->model();
        for (int column = 0; column < model.columnCount(); ++column) {
            texts += model.headerData(column, Qt::Horizontal).toString();
            for (int row = 0; row < model.rowCount(); ++row)
                texts += model.index(row, column).data().toString().trimmed();
        }
    }
    return texts;
}

/// What a view draws; null when it draws no picture.
static const scene::Picture* pictureOf(const QWidget& widget) {
    if (const auto* stage = qobject_cast<const StageView*>(&widget))
        return &stage->picture();
    if (const auto* logs = qobject_cast<const LogsView*>(&widget))
        return &logs->picture();
    const auto* strip = qobject_cast<const TimelineView*>(&widget);
    return strip ? &strip->picture() : nullptr;
}

/// What is clipped in a widget; empty if everything fits.
static QString clippedIn(const QWidget& widget) {
    const QFontMetrics metrics = widget.fontMetrics();
    const auto* label = qobject_cast<const QLabel*>(&widget);
    // These two fit their texts to their room by themselves.
    const bool fitsItself = qobject_cast<const ElidedLabel*>(label) || qobject_cast<const SentenceView*>(label);
    if (label && !fitsItself && !label->text().isEmpty()) {
        const int needed = label->wordWrap() ? label->heightForWidth(label->width()) : label->sizeHint().height();
        if (needed > label->height() || label->minimumSizeHint().width() > label->width())
            return label->text();
    }
    const auto* tool = qobject_cast<const QToolButton*>(&widget);
    if (const auto* button = qobject_cast<const QAbstractButton*>(&widget);
        button && !(tool && tool->toolButtonStyle() == Qt::ToolButtonIconOnly) && !button->text().isEmpty() &&
        button->sizeHint().width() > button->width() &&
        !(button->hasHeightForWidth() && button->heightForWidth(button->width()) <= button->height()))
        return button->text();
    if (const auto* area = qobject_cast<const QScrollArea*>(&widget);
        area && area->horizontalScrollBarPolicy() == Qt::ScrollBarAlwaysOff &&
        area->widget()->width() > area->viewport()->width())
        return QStringLiteral("what is inside");
    if (const auto* field = qobject_cast<const QLineEdit*>(&widget);
        field && qobject_cast<const QAbstractSpinBox*>(field->parent()) &&
        metrics.horizontalAdvance(field->text()) > field->width())
        return field->text();
    if (const auto* box = qobject_cast<const QComboBox*>(&widget);
        box && metrics.horizontalAdvance(box->currentText()) > box->width())
        return box->currentText();
    if (const auto* bar = qobject_cast<const QTabBar*>(&widget)) {
        for (int i = 0; i < bar->count(); ++i) {
            if (metrics.horizontalAdvance(bar->tabText(i)) > bar->tabRect(i).width())
                return bar->tabText(i);
        }
    }
    if (const auto* head = qobject_cast<const QHeaderView*>(&widget)) {
        for (int i = 0; i < head->count(); ++i) {
            if (head->sectionSizeHint(i) > head->sectionSize(i))
                return head->model()->headerData(i, head->orientation()).toString();
        }
    }
    // This button holds the items that did not fit into a bar.
    const bool isRest =
        widget.objectName() == "qt_toolbar_ext_button" || widget.objectName() == "qt_menubar_ext_button";
    return isRest ? QStringLiteral("the end of the bar") : QString();
}

/// Whether a widget is visible, or would be after scrolling.
static bool isInSight(const QWidget& widget) {
    const QWidget* outermost = &widget;
    for (const QWidget* each = &widget; each && !each->isWindow(); each = each->parentWidget()) {
        if (qobject_cast<const QAbstractScrollArea*>(each))
            outermost = each;
    }
    return widget.isVisible() && !outermost->visibleRegion().isEmpty();
}

/// A window in another language, and helpers that read it.
class TranslatedWindow : public WindowTest {
protected:
    /// The language is "zh_CN", or "made-up".
    void openIn(const char* language) {
        QStandardPaths::setTestModeEnabled(true);
        Settings().recentFiles.set({}); // other tests leave some, and their names are in no language
        if (qstrcmp(language, "made-up") == 0)
            QCoreApplication::installTranslator(&language_.emplace());
        else
            setLanguage(QString::fromLatin1(language));
        raft::ClusterConfiguration configuration = raft::ClusterConfiguration::ofSize(5, 7);
        configuration.options.jointConsensus = configuration.options.singleServerChanges = true;
        configuration.options.noOp = configuration.options.leaderStickiness = true;
        configuration.options.electionPriority = true;
        configuration.load.clients = 2;
        open(configuration);
        // A language is called by its own name. Figures and variables come from the paper, which is in English; presets
        // and file fields keep the names they have in files.
        QStringList words{"Raftarium", "Qt", "English", "Deutsch", "Figure", "log", "HDMI", "^(term|success)$"};
        words += {"main", "groups", "snapshots", "raftarium-run", "\\S+\\.raft"};
        for (const char* preset : raft::presetNames())
            words += preset;
        for (const KeyLine& line : window().commands().keys())
            words += line.keys.split(QRegularExpression("\\W+"), Qt::SkipEmptyParts);
        if (language_)
            language_->allow(words);
        window().resize(1280, 720);
        window().panels().resetLayout();
        electLeader();
        waitForRefresh();
    }

    void TearDown() override {
        if (!language_)
            setLanguage(QStringLiteral("en"));
    }

    /// Checks a text, wherever it is shown.
    void read(const QString& text, const QString& where) {
        const QString flaw = language_ ? language_->flawOf(text) : flawInChinese(text);
        if (!flaw.isEmpty() && !told_.contains(text)) {
            told_.insert(text);
            ADD_FAILURE() << "“" << text.toStdString() << "” " << flaw.toStdString() << ": " << where.toStdString();
        }
    }
    /// Checks everything visible in a widget and its children.
    void look(const QWidget& whole) {
        // A text may have just changed, with its layout still pending.
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        QList<const QWidget*> widgets{&whole};
        for (const auto* inner : whole.findChildren<QWidget*>())
            widgets += inner;
        for (const QWidget* widget : widgets) {
            // The manual is in English.
            if (!isInSight(*widget) || widget->objectName() == "manualContents" || widget->objectName() == "manualPage")
                continue;
            const QString where = QString::fromLatin1(widget->metaObject()->className()) + u' ' + widget->objectName();
            for (const QString& text : textsOf(*widget))
                read(text, where);
            const QString clipped = clippedIn(*widget);
            if (!clipped.isEmpty() && !told_.contains(where + clipped)) {
                told_.insert(where + clipped);
                ADD_FAILURE() << "“" << clipped.toStdString() << "” has no room: " << where.toStdString();
            }
            if (const scene::Picture* picture = pictureOf(*widget)) {
                for (const QString& text : textsIn(*picture))
                    read(text, where);
            }
            if (AccessibleItems* parts = AccessibleItems::of(widget)) {
                parts->beginReading();
                for (const AccessibleItem& part : parts->all())
                    read(part.words, where);
            }
        }
    }
    void lookAtEveryPanel() {
        look(window());
        for (const Panel* panel : window().panels().panels()) {
            window().panels().bringUp(panel->objectName());
            waitForRefresh();
            look(window());
        }
    }
    /// Checks a menu and its submenus, each opened by a press, and closes them.
    void lookThrough(QMenu* menu) {
        ASSERT_NE(menu, nullptr);
        look(*menu);
        for (QAction* entry : menu->actions()) {
            const QPointer<QMenu> inner = entry->menu();
            if (!inner || !entry->isEnabled())
                continue;
            const QPoint place = menu->actionGeometry(entry).center();
            moveInto(*menu, place);
            QTest::mousePress(menu, Qt::LeftButton, {}, place);
            ASSERT_TRUE(tests::eventually([&inner] { return inner && inner->isVisible(); }))
                << entry->text().toStdString();
            lookThrough(inner);
        }
        menu->close();
    }
    [[nodiscard]] static QDialog* findDialog() {
        for (QWidget* each : QApplication::topLevelWidgets()) {
            if (auto* dialog = qobject_cast<QDialog*>(each); dialog && dialog->isVisible())
                return dialog;
        }
        return nullptr;
    }
    /// Checks a dialog with each of its pages, and each choice of its first list, which may show other fields.
    void lookAtPages(QWidget& dialog) {
        look(dialog);
        if (auto* pages = dialog.findChild<QTabWidget*>()) {
            for (int i = 0; i < pages->count(); ++i) {
                pages->setCurrentIndex(i);
                look(dialog);
            }
        } else if (auto* choice = dialog.findChild<QComboBox*>()) {
            for (int i = 0; i < choice->count(); ++i) {
                choice->setCurrentIndex(i);
                look(dialog);
            }
        }
    }

private:
    std::optional<MadeUpLanguage> language_;
    QSet<QString> told_;
};

class LanguageTest : public TranslatedWindow, public testing::WithParamInterface<const char*> {
protected:
    void SetUp() override { openIn(GetParam()); }
};

TEST_P(LanguageTest, EveryPanelIsTranslatedAndHasRoom) {
    lookAtEveryPanel();
    while (cluster().inFlight().empty())
        session().seek(session().events() + 1);
    window().panels().bringUp("inspectorPanel");
    for (const scene::Id& id : {scene::serverId(1), scene::linkId(1, 2), scene::entryId(1, 1), scene::clientId(1),
                                scene::messageId(cluster().inFlight().begin()->id)}) {
        window().view().select(id);
        waitForRefresh();
        look(*find<QWidget>("inspector"));
    }
}

TEST_P(LanguageTest, EveryEventIsDescribedInWholeTexts) {
    const auto after = [this](const raft::Action& action) {
        EXPECT_TRUE(session().act(action));
        session().seekTime(cluster().now() + 300'000, 1000);
    };
    const raft::ServerId leader = cluster().leader();
    const raft::ServerId other = leader == 1 ? 2 : 1;
    after(raft::action::Partition{{{leader}}});
    after(raft::action::HealAll{});
    const raft::ServerId stopped = cluster().leader();
    after(raft::action::Stop{stopped});
    after(raft::action::Restart{stopped});
    after(raft::action::Cut{leader, other, true});
    after(raft::action::RemoveServer{other});

    const auto* events = find<EventsView>("events");
    for (std::size_t row = 0; row < events->rows().count(); ++row) {
        read(events->sentence(row), "sentence");
        read(events->rowText(row), "row");
    }
    for (raft::EventIndex event = session().events(); event > 0; event -= std::min<raft::EventIndex>(event, 70)) {
        session().seek(event);
        waitForRefresh();
        look(*find<QWidget>("why"));
    }
}

TEST_P(LanguageTest, EveryMenuIsTranslated) {
    window().resize(1900, 1000); // room for all titles, which are longer in this language
    for (QAction* title : window().menuBar()->actions())
        lookThrough(openFromBar(title));
    lookThrough(menuOf(scene::serverId(1)));
    lookThrough(menuOf(scene::linkId(1, 2)));
    while (cluster().inFlight().empty())
        session().seek(session().events() + 1);
    lookThrough(menuOf(scene::messageId(cluster().inFlight().begin()->id)));
    lookThrough(menuOf(scene::clientId(1)));
    auto* events = find<EventsView>("events");
    QContextMenuEvent wanted(QContextMenuEvent::Keyboard, {}, {});
    QApplication::sendEvent(events->viewport(), &wanted);
    lookThrough(qobject_cast<QMenu*>(QApplication::activePopupWidget()));
    QApplication::sendEvent(find<QWidget>("timeline"), &wanted);
    lookThrough(qobject_cast<QMenu*>(QApplication::activePopupWidget()));
}

TEST_P(LanguageTest, EveryDialogIsTranslatedAndHasRoom) {
    window().resize(1900, 1000);
    int opened = 0;
    for (QAction* title : window().menuBar()->actions()) {
        const QMenu* menu = openFromBar(title);
        QList<QStringList> entries;
        for (const QAction* entry : menu->actions()) {
            if (entry->isEnabled() && (entry->text().contains(u'…') || title == window().menuBar()->actions().last()))
                entries += QStringList{plain(*entry)};
            for (const QAction* inner : entry->menu() ? entry->menu()->actions() : QList<QAction*>()) {
                if (inner->isEnabled() && inner->text().contains(u'…'))
                    entries += QStringList{plain(*entry), plain(*inner)};
            }
        }
        openFromBar(title);
        for (const QStringList& entry : entries) {
            chooseFromBar(plain(*title), entry);
            for (QWidget* page : {find<QWidget>("boardPage"), static_cast<QWidget*>(&window().welcome())}) {
                if (page && page->isVisible()) {
                    look(*page);
                    QTest::keyClick(page, Qt::Key_Escape);
                }
            }
            auto* dialog = findDialog();
            if (!dialog)
                continue;
            ++opened;
            // The file dialog's texts are Qt's.
            if (!qobject_cast<QFileDialog*>(dialog))
                lookAtPages(*dialog);
            dialog->close();
            activate();
        }
    }
    EXPECT_GE(opened, 10);
}

TEST_P(LanguageTest, QuestionsAndErrorsAreTranslated) {
    for (const raft::ServerId server : {1U, 2U, 3U})
        session().act(raft::action::Stop{server});
    window().close();
    ASSERT_NE(findDialog(), nullptr);
    look(*findDialog());
    findDialog()->close();

    QApplication::clipboard()->setText("no run");
    key(Qt::Key_V, Qt::ControlModifier | Qt::ShiftModifier);
    ASSERT_NE(findDialog(), nullptr);
    look(*findDialog());
    findDialog()->close();
}

INSTANTIATE_TEST_SUITE_P(in, LanguageTest, testing::Values("made-up", "zh_CN"));

/// For what shows the texts of shipped files too, which the made-up language does not have.
class WindowInChinese : public TranslatedWindow {
protected:
    void SetUp() override { openIn("zh_CN"); }

    [[nodiscard]] bool isSearching() {
        const auto lists = window().findChildren<AnswerList*>();
        const auto* likelihood = window().findChild<LikelihoodView*>();
        return (likelihood && likelihood->isRunning()) || std::any_of(lists.begin(), lists.end(), [](AnswerList* list) {
                   return list->isVisible() && list->inquirer().isSearching();
               });
    }
};

TEST_F(WindowInChinese, TellsOfBrokenPromisesAndOfOtherRafts) {
    for (const char* name : {"without-the-own-term-rule", "stale-read", "a-log-with-two-leaders", "joint-consensus"}) {
        SCOPED_TRACE(name);
        open(raft::ClusterConfiguration::ofSize(3, 7));
        window().files().openShipped(name, {});
        ASSERT_TRUE(tests::eventually([this] { return !session().timeline().tree().captions().empty(); }));
        window().player().pause();
        session().seek(session().timeline().tree().captions().back()->events);
        waitForRefresh();
        lookAtEveryPanel();
    }
}

TEST_F(WindowInChinese, AnswersEveryQuestionOfTheStage) {
    open(raft::ClusterConfiguration::ofSize(3, 7));
    const raft::ServerId leader = electLeader();
    ASSERT_TRUE(session().act(raft::action::Submit{{raft::CommandKind::set, "x", "1", {}}, leader}));
    const std::function<QMenu*()> menus[]{[this] {
                                              return menuAt({5, 5});
                                          },
                                          [&] { return menuOf(scene::entryId(leader, 1)); },
                                          [&] { return menuOf(scene::serverId(leader % 3 + 1)); }};
    int asked = 0;
    for (const auto& opened : menus) {
        QMenu* menu = opened();
        QStringList questions;
        for (const QAction* entry : menu->actions()) {
            if (entry->isEnabled() && plain(*entry).endsWith(u'？'))
                questions += plain(*entry);
        }
        menu->close();
        for (const QString& question : questions) {
            activate();
            choose(opened(), {question});
            // What is shown while it searches is read too.
            waitForRefresh();
            look(window());
            ASSERT_TRUE(tests::eventually([this] { return !isSearching(); }, 600'000)) << question.toStdString();
            waitForRefresh();
            look(window());
            ++asked;
        }
    }
    EXPECT_GE(asked, 6);
}

class SmallWindow : public WindowTest, public testing::WithParamInterface<const char*> {
protected:
    void SetUp() override {
        QStandardPaths::setTestModeEnabled(true);
        setLanguage(QString::fromLatin1(GetParam()));
        raft::ClusterConfiguration configuration = raft::ClusterConfiguration::ofSize(5, 7);
        configuration.options = raft::presetAt(1);
        configuration.load.clients = 2;
        open(configuration);
        window().resize(1024, 640);
        window().panels().resetLayout();
        electLeader();
        waitForRefresh();
    }
    void TearDown() override { setLanguage(QStringLiteral("en")); }
};

TEST_P(SmallWindow, HasRoomForEveryTextOfEveryPanel) {
    QSet<QString> told;
    for (const Panel* panel : window().panels().panels()) {
        window().panels().bringUp(panel->objectName());
        waitForRefresh();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        for (const QWidget* widget : window().findChildren<QWidget*>()) {
            const QString clipped = isInSight(*widget) ? clippedIn(*widget) : QString();
            if (clipped.isEmpty() || told.contains(clipped))
                continue;
            told.insert(clipped);
            ADD_FAILURE() << "“" << clipped.toStdString() << "” has no room in " << panel->objectName().toStdString();
        }
    }
}

INSTANTIATE_TEST_SUITE_P(inEachLanguage, SmallWindow, testing::Values("en", "de", "zh_CN"));

using ChoosingALanguage = WindowTest;

TEST_F(ChoosingALanguage, WithoutItsFontNamesThePackageAndChangesNothing) {
    GTEST_FLAG_SET(death_test_style, "threadsafe");
    const auto choose = [this] {
        const QString before = Settings().language();
        chooseFromBar("View", {"Language", "Chinese"});
        const auto* box = find<QMessageBox>("missingFont");
        std::cerr << (box ? box->text().toStdString() : "no message");
        std::_Exit(Settings().language() == before && !setLegibleLanguage("zh_CN") && spokenLanguage() == "en" ? 0 : 1);
    };

    // A process reads the list of fonts once, so a second one runs the test up to here.
    const QByteArray fonts = qgetenv("FONTCONFIG_FILE");
    qputenv("FONTCONFIG_FILE", QByteArray(tests::dataFolder()) + "/no-fonts.conf");
    EXPECT_EXIT(choose(), testing::ExitedWithCode(0), "fonts-noto-cjk");
    fonts.isEmpty() ? qunsetenv("FONTCONFIG_FILE") : qputenv("FONTCONFIG_FILE", fonts);
}

} // namespace raftarium
