// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/library/LibrarySearch.h"

/// The library of all that is shipped. Each language has its own, which lasts as long as the program. Only for the main
/// thread.
namespace raftarium {

const raft::Library& shippedLibrary();
const raft::LibrarySearch& shippedSearch();

} // namespace raftarium
