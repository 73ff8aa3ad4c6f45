// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/page/LogOpener.h"
#include "widgets/page/questions/PageQuestions.h"

// For the page that has the whole program.

const scene::LogOpener* logOpener();
const scene::LogOpener* logOpener() { return &scene::kLogOpener; }

scene::Questions* questions();
scene::Questions* questions() {
    static scene::PageQuestions all;
    return &all;
}
