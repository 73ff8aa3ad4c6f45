// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/sheet/Sheet.h"

#include <functional>

/// Sheets sized to fit their content.
namespace scene {

/// The part of a sheet that is not empty, with a narrow margin. Links, shades and bands behind everything do not count.
Rect contentOf(const Sheet& sheet);

Sheet cropped(Sheet sheet, const Rect& part);

/// The smallest height at which a sheet of this width shows everything that a taller one would. `sheetOf` makes a sheet
/// of a given size.
double fittingHeight(double width, const std::function<Sheet(Size size)>& sheetOf);

} // namespace scene
