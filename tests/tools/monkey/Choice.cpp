// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/tools/monkey/Choice.h"

#include "tests/tools/monkey/Entries.h"
#include "tests/tools/monkey/Hands.h"
#include "tests/tools/monkey/Places.h"

#include <QApplication>
#include <QDir>
#include <QFileDialog>
#include <QLineEdit>
#include <QMenu>
#include <QMenuBar>
#include <QPushButton>

#include <numeric>

// Each method returns one gesture, or none if the screen offers no target for it.

namespace monkey {

using Kind = Gesture::Kind;

static Gesture pressed(const QString& keys) {
    Gesture gesture;
    gesture.kind = Kind::press;
    gesture.text = keys;
    return gesture;
}

static Gesture withText(Kind kind, const QString& text) {
    Gesture gesture;
    gesture.kind = kind;
    gesture.text = text;
    return gesture;
}

std::optional<Gesture> Choice::next(bool atOnce) {
    if (atOnce && !(program_.isOpen() && oneIn(6)))
        return {};
    Gesture gesture = program_.isOpen() ? inFront() : start();
    gesture.atOnce = atOnce;
    return gesture;
}

Gesture Choice::start() {
    const QStringList many{"",
                           "-n 3",
                           "-n 5",
                           "-n 5 --seed 7",
                           "-n 5 --clients 2",
                           "-n 1",
                           "-n 2 --load 20",
                           "-n 9",
                           "-n 5 --preset paper-complete --clients 3 --reads 30",
                           "-n 5 --weather storm --load 10",
                           "-n 25",
                           "by-hand.md",
                           "a466eb1.md",
                           "runs/figure-8-d.raft",
                           "lessons/07-figure-8-both-ways.md"};
    return withText(Kind::start, oneOf(many));
}

Gesture Choice::inFront() {
    static const std::vector<Way> kAlways{
        {30, &Choice::travel},        {20, &Choice::touchCluster}, {12, &Choice::pressShortcut},
        {14, &Choice::chooseFromBar}, {6, &Choice::touchStrip},    {10, &Choice::useWidget},
        {4, &Choice::command},        {8, &Choice::wait},          {3, &Choice::dropFile},
        {2, &Choice::resize},         {1, &Choice::close},         {14, &Choice::teach}};
    static const std::vector<Way> kInDialog{
        {30, &Choice::answer}, {40, &Choice::useWidget}, {8, &Choice::wait}, {2, &Choice::close}};
    if (const auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget()))
        return inMenu(*menu);
    const std::vector<Way>& ways = QApplication::activeModalWidget() != nullptr ? kInDialog : kAlways;
    const int sum =
        std::accumulate(ways.begin(), ways.end(), 0, [](int so, const Way& way) { return so + way.weight; });
    for (int tries = 0; tries < 20; ++tries) {
        auto at = static_cast<int>(random_.below(static_cast<std::uint64_t>(sum)));
        const auto* way = ways.data();
        while (at >= way->weight)
            at -= way++->weight;
        if (const auto gesture = (this->*way->choose)())
            return *gesture;
    }
    return pressed(QStringLiteral("Esc"));
}

Gesture Choice::inMenu(const QMenu& menu) {
    QStringList path;
    const QMenu* inner = &menu;
    while (inner != nullptr) {
        QList<QAction*> entries = inner->actions();
        entries.removeIf(
            [](const QAction* each) { return !each->isVisible() || !each->isEnabled() || each->isSeparator(); });
        // A submenu's entries are known only once it opens.
        if (entries.isEmpty())
            break;
        const QAction* entry = oneOf(entries);
        path += textOf(*entry);
        inner = entry->menu();
        if (inner != nullptr && inner->isEmpty())
            break;
    }
    return path.isEmpty() || oneIn(8) ? pressed(QStringLiteral("Esc")) : withText(Kind::choose, path.join(kInto));
}

/// Answers a dialog, so that it does not stay in the way.
std::optional<Gesture> Choice::answer() {
    QWidget* dialog = frontWindow();
    if (const auto* files = qobject_cast<QFileDialog*>(dialog)) {
        const bool saves = files->acceptMode() == QFileDialog::AcceptSave;
        const QStringList names{"mine.raft",   "mine.raft",        "other.raft", "page.html",    "picture.png",
                                "numbers.csv", "missing/run.raft", "lesson.md",  "a picture.svg"};
        return oneIn(4) ? pressed(QStringLiteral("Esc")) : withText(Kind::fillIn, saves ? oneOf(names) : file());
    }
    QList<QPushButton*> buttons = dialog->findChildren<QPushButton*>();
    buttons.removeIf([](const QPushButton* each) { return !each->isVisible() || !each->isEnabled(); });
    if (buttons.isEmpty())
        return pressed(QStringLiteral("Esc"));
    Gesture gesture;
    gesture.kind = Kind::click;
    gesture.place = nameOf(*oneOf(buttons));
    gesture.at = {0.5, 0.5};
    return gesture;
}

/// The keys that navigate through time and branches.
std::optional<Gesture> Choice::travel() {
    const QStringList keys{"Ctrl+Z",
                           "Ctrl+Z",
                           "Ctrl+Z",
                           "Ctrl+Shift+Z",
                           "Ctrl+Shift+Z",
                           "Home",
                           "End",
                           "Right",
                           "Right",
                           "Right",
                           "Left",
                           "Ctrl+Right",
                           "Ctrl+Right",
                           "Ctrl+Left",
                           "S",
                           "S",
                           "T",
                           "T",
                           "1",
                           "2",
                           "3",
                           "H",
                           "Ctrl+Up",
                           "Ctrl+Down",
                           "V",
                           "J",
                           "N",
                           "Shift+N",
                           "A",
                           "Shift+A",
                           "Space",
                           "B",
                           "Esc",
                           "Esc",
                           "PgDown",
                           "PgUp",
                           "Return",
                           "Ctrl+R",
                           "K",
                           "Ctrl+L"};
    return pressed(oneOf(keys));
}

/// Makes a lecture, changes it in its panel, gives it and saves it.
std::optional<Gesture> Choice::teach() {
    if (program_.window().workspace().lecture.count() == 0)
        return oneIn(2) ? pressed(QStringLiteral("Ctrl+D")) : withText(Kind::drop, QStringLiteral("by-hand.md"));
    const QList<QWidget*> controls = usableWidgets(*program_.window().panels().panel(QStringLiteral("lecturePanel")));
    if (controls.isEmpty() || oneIn(2))
        return pressed(
            oneOf(QStringList{"PgDown", "PgDown", "PgDown", "PgUp", "Ctrl+D", "Ctrl+S", "F5", "Y", "Alt+Up", "Del"}));
    return use(oneOf(controls));
}

/// Any key that does something in the window.
std::optional<Gesture> Choice::pressShortcut() {
    QStringList keys{"Tab", "Shift+Tab", "Up", "Down", "Return", "Del", "F2", "Backspace", "Menu"};
    for (const QAction* each : program_.window().findChildren<QAction*>()) {
        for (const QKeySequence& key : each->shortcuts())
            keys += key.toString();
    }
    return pressed(oneOf(keys));
}

std::optional<Gesture> Choice::chooseFromBar() {
    const QAction* title = oneOf(program_.window().menuBar()->actions());
    if (title->menu() == nullptr || title->menu()->isEmpty())
        return withText(Kind::choose, textOf(*title));
    const Gesture inner = inMenu(*title->menu());
    return inner.kind == Kind::choose ? withText(Kind::choose, textOf(*title) + kInto + inner.text)
                                      : withText(Kind::choose, textOf(*title));
}

Gesture Choice::touch(const QWidget& widget, QPointF at) {
    static constexpr std::array kWays{Kind::click,      Kind::click, Kind::click, Kind::rightClick, Kind::doubleClick,
                                      Kind::rightClick, Kind::drag,  Kind::wheel, Kind::point};
    Gesture gesture;
    gesture.kind = oneOf(kWays);
    gesture.place = nameOf(widget);
    gesture.at = at;
    gesture.to = {part(), part()};
    if (gesture.kind == Kind::wheel)
        gesture.number = oneIn(2) ? 120 : -240;
    if (gesture.kind != Kind::point && oneIn(6))
        gesture.modifiers = oneIn(2) ? Qt::ShiftModifier : Qt::ControlModifier;
    return gesture;
}

/// A server, a link or a message on the stage.
std::optional<Gesture> Choice::touchCluster() {
    const raftarium::StageView& stage = program_.window().stage();
    if (!stage.isVisible())
        return {};
    static constexpr std::array kSubjects{scene::Subject::server, scene::Subject::server, scene::Subject::link,
                                          scene::Subject::message};
    const std::vector<scene::Id> things = stage.things(oneOf(kSubjects));
    const QRect place = things.empty() || oneIn(8) ? QRect() : stage.placeOf(oneOf(things));
    return touch(stage, place.isEmpty() ? QPointF{part(), part()} : partsOf(stage, place.center()));
}

std::optional<Gesture> Choice::touchStrip() {
    for (const QWidget* each : usableWidgets(program_.window())) {
        if (each->inherits("raftarium::TimelineView"))
            return touch(*each, {part(), part()});
    }
    return {};
}

std::optional<Gesture> Choice::useWidget() {
    const QWidget* window = frontWindow();
    if (window == nullptr || qobject_cast<const QFileDialog*>(window) != nullptr)
        return {};
    const QList<QWidget*> all = usableWidgets(*window);
    if (all.isEmpty())
        return {};
    return use(oneOf(all));
}

Gesture Choice::use(const QWidget* widget) {
    const bool isField = widget->inherits("QLineEdit") || widget->inherits("QAbstractSpinBox");
    const bool isText = widget->parentWidget() != nullptr && widget->parentWidget()->inherits("QPlainTextEdit");
    if ((isField || isText) && !oneIn(4)) {
        const QStringList texts{"1",
                                "0",
                                "-3",
                                "42",
                                "99999999999",
                                "",
                                "x",
                                "set x 1",
                                "get x\n",
                                "5\n",
                                "12 ms",
                                "1.5",
                                "#60",
                                "Who leads?\n",
                                "größer",
                                "<b>&</b>%1",
                                "S1",
                                "again",
                                QString(200, u'w')};
        Gesture gesture = withText(Kind::write, oneOf(texts));
        gesture.place = nameOf(*widget);
        return gesture;
    }
    return touch(*widget, oneIn(2) ? QPointF(0.5, 0.5) : QPointF{part(), part()});
}

/// Something for the key-value store, or for whatever field the key has opened.
std::optional<Gesture> Choice::command() {
    const QStringList commands{"set x 1\n", "set y 2\n", "get x\n", "del x\n", "cas x 1 2\n", "nonsense\n"};
    Gesture gesture = withText(Kind::write, oneOf(commands));
    gesture.place = QStringLiteral("command");
    return gesture;
}

std::optional<Gesture> Choice::wait() {
    static constexpr std::array kTimes{20, 70, 200, 200, 600, 1'500, 4'000};
    Gesture gesture;
    gesture.number = oneOf(kTimes);
    return gesture;
}

/// One of the files in the folder: the shipped ones, what was saved, or what cannot be opened.
QString Choice::file() {
    QStringList files;
    for (const QString& folder : {QStringLiteral("runs"), QStringLiteral("lessons"), QStringLiteral(".")}) {
        for (const QString& name : QDir(folder).entryList(QDir::Files, QDir::Name))
            files += folder == u'.' ? name : folder + u'/' + name;
    }
    return files.isEmpty() ? QStringLiteral("missing.raft") : oneOf(files);
}

std::optional<Gesture> Choice::dropFile() { return withText(Kind::drop, file()); }

std::optional<Gesture> Choice::resize() {
    static constexpr std::array kSizes{QSize(1024, 640), QSize(640, 400),   QSize(1440, 900),
                                       QSize(1280, 800), QSize(1920, 1080), QSize(800, 1000)};
    Gesture gesture;
    gesture.kind = Kind::resize;
    const QSize size = oneOf(kSizes);
    gesture.to = {static_cast<double>(size.width()), static_cast<double>(size.height())};
    return gesture;
}

std::optional<Gesture> Choice::close() { return withText(Kind::close, {}); }

} // namespace monkey
