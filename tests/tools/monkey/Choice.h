// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Generator.h"
#include "tests/tools/monkey/Gesture.h"
#include "tests/tools/monkey/Program.h"

class QAction;
class QMenu;

/// Chooses the monkey's next gesture.
namespace monkey {

/// Chooses gestures from what is on the screen at that moment, using a seed. Gestures that lead deep into a run are
/// more frequent: acting, going back, undoing, changing the branch, opening another run.
class Choice {
public:
    /// The program must outlive this object.
    Choice(std::uint64_t seed, const Program& program) : random_(seed), program_(program) {}

    /// The next gesture. With `atOnce`, usually none: users can press keys faster than the program works, but rarely
    /// do.
    std::optional<Gesture> next(bool atOnce);

private:
    /// A way to choose, and its relative frequency.
    struct Way {
        int weight;
        std::optional<Gesture> (Choice::*choose)();
    };

    Gesture inFront();
    [[nodiscard]] Gesture start();
    Gesture inMenu(const QMenu& menu);
    std::optional<Gesture> answer();
    std::optional<Gesture> travel();
    std::optional<Gesture> pressShortcut();
    std::optional<Gesture> chooseFromBar();
    std::optional<Gesture> touchCluster();
    std::optional<Gesture> touchStrip();
    std::optional<Gesture> useWidget();
    std::optional<Gesture> teach();
    Gesture use(const QWidget* widget);
    std::optional<Gesture> command();
    std::optional<Gesture> wait();
    std::optional<Gesture> dropFile();
    std::optional<Gesture> resize();
    std::optional<Gesture> close();
    Gesture touch(const QWidget& widget, QPointF at);
    QString file();

    [[nodiscard]] bool oneIn(std::uint64_t many) { return random_.below(many) == 0; }
    [[nodiscard]] double part() { return static_cast<double>(random_.below(1000)) / 1000; }
    template <typename List>
    [[nodiscard]] auto oneOf(const List& list) {
        return list[static_cast<decltype(list.size())>(random_.below(static_cast<std::uint64_t>(list.size())))];
    }

    raft::Generator random_;
    const Program& program_;
};

} // namespace monkey
