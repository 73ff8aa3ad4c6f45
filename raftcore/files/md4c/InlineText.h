// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/lessons/MarkdownBlocks.h"

#include <md4c.h>

// Turns what md4c finds within a paragraph into the text of a lesson.

namespace raft {

/// Keeps bold text and code. Of emphasis and links it keeps the words, and of pictures and comments nothing.
class InlineText {
public:
    void enter(MD_SPANTYPE span);
    /// Adds the web address of the link that has just begun, behind its words. A caption does without.
    void addAddress(std::string_view address);
    void leave(MD_SPANTYPE span);
    void add(MD_TEXTTYPE type, std::string_view text);
    /// Fills in the block's text, and how much of it is emphasized.
    void finish(MarkdownBlock& block);

private:
    void addHtml(std::string_view html);
    void addCode();
    void flush();

    std::string text_;
    /// Words that are not yet escaped and in `text_`.
    std::string plain_;
    /// What the end of each open span adds to the words.
    std::vector<std::string> closers_;
    /// The address of the open link, if it is to be shown.
    std::string address_;
    /// The places in `text_` of each "**" that CommonMark does not take for bold.
    std::vector<std::size_t> looseStars_;
    std::size_t emphasized_ = 0;
    bool beginsEmphasized_ = false;
    bool isComment_ = false;
    /// True after something was left out, until the next word.
    bool hasGap_ = false;
    int pictures_ = 0;
};

} // namespace raft
