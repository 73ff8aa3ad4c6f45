// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/page/Requests.h"

// For a page with one run.

scene::Requests makeRequests(const scene::TextMeasure& measure);
scene::Requests makeRequests(const scene::TextMeasure& measure) { return scene::Requests(measure); }
