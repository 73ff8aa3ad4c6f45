// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/sheet/Sheet.h"

/// Makes sheets for monochrome printers and readers.
namespace scene {

/// The sheet with lines or dots over the greys of the terms, so that neighbouring terms can be distinguished; text on
/// them stays legible. For sheets in the theme `ThemeKind::paper`.
Sheet hatched(Sheet sheet, const Theme& theme);

} // namespace scene
