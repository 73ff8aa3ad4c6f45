// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/md4c/InlineText.h"

#include "raftcore/lesson/Lesson.h"
#include "raftcore/values/Letters.h"

#include <md4c-html.h>

#include <utility>

namespace raft {

/// "§" for "&sect;". Only md4c's writer of HTML has the table of names.
static std::string characterOf(std::string_view entity) {
    std::string html;
    const auto append = [](const MD_CHAR* text, MD_SIZE size, void* to) {
        static_cast<std::string*>(to)->append(text, size);
    };
    md_html(entity.data(), static_cast<MD_SIZE>(entity.size()), append, &html, 0, 0);
    for (const auto& [from, to] : {std::pair("<p>", ""),
                                   {"</p>\n", ""},
                                   {"&lt;", "<"},
                                   {"&gt;", ">"},
                                   {"&quot;", "\""},
                                   {"&#x27;", "'"},
                                   {"&#39;", "'"},
                                   {"&amp;", "&"},
                                   {"\n", " "}})
        replaceAll(html, from, to);
    return html;
}

void InlineText::flush() { text_ += literalText(std::exchange(plain_, {})); }

void InlineText::enter(MD_SPANTYPE span) {
    closers_.emplace_back();
    pictures_ += span == MD_SPAN_IMG ? 1 : 0;
    if (pictures_ > 0)
        return;
    if (span == MD_SPAN_STRONG || span == MD_SPAN_CODE) {
        flush();
        text_ += span == MD_SPAN_STRONG ? "**" : "";
    } else if (span == MD_SPAN_EM && text_.empty() && plain_.empty()) {
        beginsEmphasized_ = true;
    } else if (span == MD_SPAN_EM && !plain_.empty() && (isDigit(plain_.back()) || isAsciiLetter(plain_.back()))) {
        // In a text about Raft, "2*f+1 and 3*f+1" are products.
        plain_ += closers_.back() = "*";
    } else if (span == MD_SPAN_A && text_.starts_with("`{") && text_.find('`', 1) + 1 == text_.size() &&
               plain_ == " ") {
        // A step's highlights can have the same name as a link that the file defines.
        plain_ += '[';
        closers_.back() = "]";
    }
}

void InlineText::addAddress(std::string_view address) {
    const bool isStep = text_.starts_with("`{");
    if (pictures_ == 0 && !isStep && (address.starts_with("https://") || address.starts_with("http://")))
        address_ = address;
    replaceAll(address_, "&amp;", "&");
}

void InlineText::leave(MD_SPANTYPE span) {
    // md4c 0.4 can end a span that it has not begun.
    if (closers_.empty())
        return;
    plain_ += closers_.back();
    closers_.pop_back();
    if (const std::string address = span == MD_SPAN_A ? std::exchange(address_, {}) : ""; !address.empty()) {
        // The words can be the address themselves. A badge has none.
        const std::string place = address.substr(address.find("//") + 2);
        if (!plain_.ends_with(place) && !(plain_ + '/').ends_with(place) && !hasGap_)
            plain_ += " (" + address + ")";
    }
    if (pictures_ > 0) {
        pictures_ -= span == MD_SPAN_IMG ? 1 : 0;
        hasGap_ = true;
    } else if (span == MD_SPAN_CODE) {
        addCode();
    } else if (span == MD_SPAN_STRONG) {
        flush();
        text_ += "**";
    } else if (closers_.empty() && std::exchange(beginsEmphasized_, false)) {
        flush();
        emphasized_ = text_.size();
    }
}

void InlineText::addCode() {
    // A lesson's code cannot hold a backtick, so such code becomes plain words.
    if (plain_.find('`') == std::string::npos)
        text_ += "`" + std::exchange(plain_, {}) + "`";
}

/// Tags stay as they were typed: "<key>" is more often a placeholder than HTML.
void InlineText::addHtml(std::string_view html) {
    if (isComment_ || html.starts_with("<!--")) {
        isComment_ = !html.ends_with("-->");
        hasGap_ = true;
    } else if (html == "<br>" || html == "<br/>" || html == "<br />") {
        plain_ += ' ';
    } else if (html == "<sub>" || html == "<sup>") {
        // Pictures have one size of letters in a line, so this becomes C_old or 2^n.
        plain_ += html == "<sub>" ? '_' : '^';
    } else if (html != "</sub>" && html != "</sup>") {
        plain_ += html;
    }
}

void InlineText::add(MD_TEXTTYPE type, std::string_view text) {
    if (pictures_ > 0)
        return;
    // Pandoc writes HTML as `<!-- … -->`{=html}.
    if (constexpr std::string_view kRaw = "{=html}";
        text.starts_with(kRaw) && plain_.empty() && text_.ends_with(">`")) {
        const std::size_t begin = text_.rfind('`', text_.size() - 2);
        addHtml(std::string_view(text_).substr(begin + 1, text_.size() - begin - 2));
        text_.resize(begin);
        text.remove_prefix(kRaw.size());
    }
    if (type == MD_TEXT_HTML)
        return addHtml(text);
    if (std::exchange(hasGap_, false) &&
        (plain_.empty() ? text_.empty() || text_.ends_with(' ') : plain_.ends_with(' ')))
        skipLeading(text, " ");
    // Bold that ends in punctuation needs a space after it, which Chinese does not have. Lessons allow it anyway.
    for (std::size_t at = text.find("**"); type == MD_TEXT_NORMAL && at != std::string_view::npos;
         at = text.find("**")) {
        plain_ += text.substr(0, at);
        flush();
        looseStars_.push_back(text_.size());
        text_ += "**";
        text.remove_prefix(at + 2);
    }
    plain_ += type == MD_TEXT_ENTITY ? characterOf(text) : std::string(text);
}

void InlineText::finish(MarkdownBlock& block) {
    flush();
    if (looseStars_.size() % 2 == 1) {
        text_.replace(looseStars_.back(), 2, "\\*\\*");
        emphasized_ += looseStars_.back() < emphasized_ ? 2U : 0U;
    }
    block.text = text_.substr(0, text_.find_last_not_of(" \n") + 1);
    block.emphasized = std::min(emphasized_, block.text.size());
}

} // namespace raft
