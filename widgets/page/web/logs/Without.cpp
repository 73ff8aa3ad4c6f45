// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/page/LogOpener.h"
#include "widgets/page/Questions.h"

// For a page with one run.

const scene::LogOpener* logOpener();
const scene::LogOpener* logOpener() { return nullptr; }

scene::Questions* questions();
scene::Questions* questions() { return nullptr; }
