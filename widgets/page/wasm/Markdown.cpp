// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/lessons/MarkdownBlocks.h"

// The browser has no md4c. Pages carry their lessons as the desktop program has written them.

namespace raft {

std::vector<MarkdownBlock> markdownBlocks(std::string_view text) { return plainBlocks(text); }

} // namespace raft
