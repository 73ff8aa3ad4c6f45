// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/lessons/ForeignNotes.h"

#include "raftcore/values/Letters.h"

#include <array>

namespace raft {
namespace {

struct NoteForm {
    enum class Reach : std::uint8_t { slide, paragraph, closing };
    /// In lower case, without spaces.
    std::string_view opening;
    Reach reach = Reach::slide;
    std::string_view closing{};
    /// Whether it can also begin within a line.
    bool isInline = false;
};

constexpr std::array kNoteForms{
    // reveal.js and HackMD, and what people make of that.
    NoteForm{"note:"},
    NoteForm{"notes:"},
    NoteForm{"speakernote:"},
    NoteForm{"speakernotes:"},
    NoteForm{"presenternote:"},
    NoteForm{"presenternotes:"},
    NoteForm{"notiz:"},
    NoteForm{"notizen:"},
    NoteForm{"备注:"},
    NoteForm{"备注："},
    NoteForm{"<aside", NoteForm::Reach::closing, "</aside>", true},
    NoteForm{"<divclass=\"notes\"", NoteForm::Reach::closing, "</div>", true},
    NoteForm{"**notes:**"},
    NoteForm{"**speakernotes:**"},
    // What a browser hides.
    NoteForm{"<details", NoteForm::Reach::closing, "</details>", true},
    NoteForm{"<divhidden", NoteForm::Reach::closing, "</div>", true},
    NoteForm{"<divstyle=\"display:none", NoteForm::Reach::closing, "</div>", true},
    NoteForm{"<spanhidden", NoteForm::Reach::closing, "</span>", true},
    NoteForm{"<spanstyle=\"display:none", NoteForm::Reach::closing, "</span>", true},
    // remark
    NoteForm{"???"},
    // Deckset, and a quotation that is indented too far.
    NoteForm{"^", NoteForm::Reach::paragraph},
    NoteForm{">", NoteForm::Reach::paragraph},
    // Pandoc and Quarto
    NoteForm{":::notes", NoteForm::Reach::closing, ":::"},
    NoteForm{":::{.notes", NoteForm::Reach::closing, ":::"},
    NoteForm{":::{.content-hidden", NoteForm::Reach::closing, ":::"},
    // Beamer
    NoteForm{"\\note{", NoteForm::Reach::closing, "}", true},
    // Obsidian
    NoteForm{"%%", NoteForm::Reach::closing, "%%", true},
    // reveal-hugo
    NoteForm{"{{%note%}}", NoteForm::Reach::closing, "{{%/note%}}"},
    NoteForm{"{{<note>}}", NoteForm::Reach::closing, "{{</note>}}"},
};

/// A line as `NoteForm` has it, without its code and its escaped signs.
std::string squeezed(std::string_view line) {
    std::string signs;
    bool isCode = false;
    for (std::size_t at = 0; at < line.size(); ++at) {
        const bool isEscape = line[at] == '\\' && at + 1 < line.size() && !isAsciiLetter(line[at + 1]);
        if (isEscape && !isCode)
            ++at;
        else if (line[at] == '`')
            isCode = !isCode;
        if (isEscape || isCode || line[at] == '`')
            signs += '.';
        else if (line[at] != ' ' && line[at] != '\t')
            signs += lowerCase(line[at]);
    }
    // Pandoc allows any number of colons.
    if (signs.starts_with("::::"))
        signs.erase(0, std::min(signs.find_first_not_of(':'), signs.size()) - 3);
    return signs;
}

/// Null if no note begins in the line.
const NoteForm* noteFormOf(std::string_view line) {
    const std::string signs = squeezed(line);
    for (const NoteForm& form : kNoteForms) {
        const std::size_t begin = form.isInline ? signs.find(form.opening) : std::string::npos;
        // A single %% within a sentence is more likely a format of printf.
        const bool isWithin =
            begin != std::string::npos && (form.opening != form.closing ||
                                           signs.find(form.closing, begin + form.opening.size()) != std::string::npos);
        if (signs.starts_with(form.opening) || (isWithin && !looksLikeLessonLine(line)))
            return &form;
    }
    return nullptr;
}

class NoteFinder {
public:
    NoteFinder(const EditedLines& lines, const std::vector<MarkdownBlock>& blocks)
        : lines_(lines)
        , roles_(lines.count() + 2, Role::text) {
        for (const MarkdownBlock& block : blocks) {
            const Role role = roleOf(block);
            const LineRange range = block.allLines();
            for (std::size_t number = range.first; role != Role::text && number <= range.last; ++number)
                roles_[number] = role == Role::heading && number > range.first ? Role::text : role;
        }
    }

    std::vector<LineRange> find() {
        std::vector<LineRange> notes;
        for (std::size_t number = 1; number <= lines_.count(); ++number) {
            const bool canBegin = roles_[number] == Role::text || (roles_[number] == Role::heading && !isAtx(number));
            const NoteForm* form = canBegin ? noteFormOf(lines_.line(number)) : nullptr;
            if (!form)
                continue;
            const std::size_t last = lastLineOf(*form, number);
            for (std::size_t each = number; each <= last; ++each) {
                if (roles_[each] == Role::hidden)
                    continue;
                if (notes.empty() || notes.back().last + 1 != each)
                    notes.push_back({each, each});
                notes.back().last = each;
            }
            number = last;
        }
        return notes;
    }

private:
    enum class Role : std::uint8_t { text, heading, code, run, hidden };

    static Role roleOf(const MarkdownBlock& block) {
        using Kind = MarkdownBlock::Kind;
        if (block.kind == Kind::code && block.text.find("\"cluster\"") != std::string::npos)
            return Role::run;
        // A tab before ">" can make code of a note.
        if (block.kind == Kind::code)
            return block.fenced.first == 0 ? Role::text : Role::code;
        if (block.kind == Kind::heading)
            return block.level <= 2 ? Role::heading : Role::text;
        const bool isHidden = block.kind == Kind::quotation || block.kind == Kind::comment ||
                              block.kind == Kind::frontMatter || block.kind == Kind::unclosed;
        return isHidden ? Role::hidden : Role::text;
    }

    [[nodiscard]] bool isAtx(std::size_t number) const { return trimmed(lines_.line(number)).starts_with('#'); }

    /// No note hides a section, a scenario, its run, a step or a question.
    [[nodiscard]] bool isBeyondNotes(std::size_t number) const {
        return roles_[number] == Role::run || (roles_[number] == Role::heading && isAtx(number)) ||
               (roles_[number] != Role::code && looksLikeLessonLine(lines_.line(number)));
    }

    [[nodiscard]] std::size_t lastLineOf(const NoteForm& form, std::size_t first) const {
        const std::string signs = squeezed(lines_.line(first));
        const bool hasClosing = form.reach == NoteForm::Reach::closing;
        if (hasClosing && signs.find(form.closing, signs.find(form.opening) + form.opening.size()) != std::string::npos)
            return first;
        // One that is indented belongs to a point or a step, and leaves the next one alone.
        const bool endsAtPoint =
            !hasClosing && (lines_.line(first).find_first_of(" \t") == 0 || form.reach == NoteForm::Reach::paragraph);
        std::size_t last = first;
        for (std::size_t number = first + 1; number <= lines_.count() && !isBeyondNotes(number); ++number) {
            std::string_view line = lines_.line(number);
            skipLeading(line, " \t");
            const bool isText = roles_[number] != Role::code;
            // The line below the last words of a note would make a heading of them, so one needs an empty line above.
            const bool beginsSlide = isRule(line) || (roles_[number] == Role::heading && last + 1 < number);
            if (isText && ((beginsSlide && !hasClosing) || (endsAtPoint && markerLength(line) > 0) ||
                           looksLikeAnswer(lines_.line(number))))
                break;
            if (line.empty() && form.reach == NoteForm::Reach::paragraph)
                break;
            last = line.empty() ? last : number;
            if (hasClosing && isText && squeezed(line).find(form.closing) != std::string::npos)
                break;
        }
        return last;
    }

    const EditedLines& lines_;
    /// By the number of the line.
    std::vector<Role> roles_;
};

} // namespace

std::vector<LineRange> foreignNotesIn(const EditedLines& lines, const std::vector<MarkdownBlock>& blocks) {
    return NoteFinder(lines, blocks).find();
}

bool beginsForeignNote(std::string_view line) { return noteFormOf(line) != nullptr; }

} // namespace raft
