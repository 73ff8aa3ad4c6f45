// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/picture/Words.h"

#include <string>

namespace scene {

/// The name of a branch in the user's language. Files store generated names in English; a name that the user chose
/// stays as it is.
std::string branchName(const std::string& name, const Words& words);

} // namespace scene
