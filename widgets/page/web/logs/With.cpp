// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/page/Requests.h"
#include "widgets/page/questions/PageQuestions.h"

// For the page that has the whole program.

scene::Requests makeRequests(const scene::TextMeasure& measure);
scene::Requests makeRequests(const scene::TextMeasure& measure) {
    static scene::PageQuestions questions;
    return {measure, &scene::kLogOpener, &questions};
}
