// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/PlainText.h"
#include "raftcore/files/lessons/LectureFile.h"
#include "raftcore/files/lessons/LectureSource.h"
#include "raftcore/values/Letters.h"

#include <algorithm>
#include <array>

// A three-way merge whose unit is the example. Lines would be the wrong unit: a run that one side has changed and a
// step that the other has added need not fit each other.

namespace raft {
namespace {

/// The lines of an example, or those above the first.
struct Piece {
    std::string title;
    /// With line feeds.
    std::string text;
    /// The position of the piece of the base that it was made from; none for a new one.
    std::optional<std::size_t> origin{};

    [[nodiscard]] std::string_view words() const {
        return std::string_view(text).substr(0, text.find_last_not_of(" \t\n") + 1);
    }
};
using Pieces = std::vector<Piece>;

Expected<Pieces> piecesOf(std::string_view bytes) {
    const auto file = readLessonFile(bytes);
    if (!file)
        return std::unexpected(file.error().front());
    const EditedLines lines(inUtf8(bytes));
    std::map<std::size_t, std::string> titles;
    for (std::size_t i = 0; i < file->lessons.size(); ++i) {
        for (const PartLines& part : file->lines[i].parts)
            titles[part.all.first] = file->lessons[i].title;
    }
    for (const TextSection& section : file->sections)
        titles[section.lines.parts.front().all.first] = section.title;
    Pieces pieces{{file->title, {}}};
    for (std::size_t number = 1; number <= lines.count(); ++number) {
        if (const auto title = titles.find(number); title != titles.end())
            pieces.push_back({title->second, {}});
        pieces.back().text.append(lines.line(number)).append("\n");
    }
    return pieces;
}

/// A piece is known by its text, or else by its title, or else by the text below its title.
void findOrigins(Pieces& pieces, const Pieces& base) {
    const auto belowTitle = [](const Piece& each) {
        return each.words().substr(std::min(each.words().find('\n'), each.words().size()));
    };
    const std::array<std::function<bool(const Piece&, const Piece&)>, 3> tests{
        [](const Piece& one, const Piece& other) { return one.words() == other.words(); },
        [](const Piece& one, const Piece& other) { return one.title == other.title; },
        [&](const Piece& one, const Piece& other) { return belowTitle(one) == belowTitle(other); }};
    std::vector<bool> isTaken(base.size());
    pieces.front().origin = 0;
    for (const auto& isSame : tests) {
        for (Piece& piece : pieces) {
            for (std::size_t i = 1; !piece.origin && i < base.size(); ++i) {
                if (isTaken[i] || !isSame(piece, base[i]))
                    continue;
                isTaken[i] = true;
                piece.origin = i;
            }
        }
    }
}

Pieces::iterator madeFrom(Pieces& pieces, std::size_t origin) {
    return std::find_if(pieces.begin(), pieces.end(), [origin](const Piece& each) { return each.origin == origin; });
}

/// The order of the examples that both sides still have.
std::vector<std::size_t> orderOf(const Pieces& pieces, Pieces& others) {
    std::vector<std::size_t> order;
    for (const Piece& each : pieces) {
        if (each.origin && madeFrom(others, *each.origin) != others.end())
            order.push_back(*each.origin);
    }
    return order;
}

/// A new piece follows the one that it followed on its own side, and what the other side has added there. What was
/// added at the end stays at the end, such as homework, even if the other side has changed the order.
void addNewPieces(Pieces& merged, const Pieces& other) {
    const auto lastOld =
        std::find_if(other.rbegin(), other.rend(), [](const Piece& each) { return each.origin.has_value(); });
    auto place = merged.begin();
    for (const Piece& piece : other) {
        if (piece.origin) {
            if (&piece == &*lastOld)
                place = merged.end();
            else if (const auto same = madeFrom(merged, *piece.origin); same != merged.end())
                place = std::find_if(same + 1, merged.end(), [](const Piece& each) { return each.origin.has_value(); });
            continue;
        }
        const auto isSame = [&piece](const Piece& each) { return !each.origin && each.words() == piece.words(); };
        if (std::none_of(merged.begin(), merged.end(), isSame))
            place = merged.insert(place, piece) + 1;
    }
}

/// Takes the changes of `other` into `merged`, which keeps its order.
Expected<void> takeChanges(Pieces& merged, Pieces& other, const Pieces& base) {
    for (std::size_t i = 0; i < base.size(); ++i) {
        const auto textIn = [i](Pieces& pieces) {
            const auto found = madeFrom(pieces, i);
            return found == pieces.end() ? std::nullopt : std::optional(found->words());
        };
        if (textIn(other) == base[i].words() || (textIn(other) && textIn(other) == textIn(merged)))
            continue;
        // If it is gone on both sides, each may have given it a new title and new text.
        if (textIn(merged) != base[i].words())
            return failure(base[i].title, QT_TRANSLATE_NOOP("text", "this was changed both here and in the file"));
        if (textIn(other))
            *madeFrom(merged, i) = *madeFrom(other, i);
        else
            merged.erase(madeFrom(merged, i));
    }
    addNewPieces(merged, other);
    return {};
}

std::set<std::uint32_t> questionNumbersIn(std::string_view text) {
    std::set<std::uint32_t> numbers;
    for (Lesson& lesson : readLessons(text).value_or(std::vector<Lesson>())) {
        for (LessonPart& part : lesson.parts)
            numberQuestions(part, numbers);
    }
    return numbers;
}

} // namespace

Expected<std::string> mergeLectures(std::string_view base, std::string_view ours, std::string_view theirs) {
    std::array sides{piecesOf(base), piecesOf(ours), piecesOf(theirs)};
    for (const Expected<Pieces>& side : sides) {
        if (!side)
            return std::unexpected(side.error());
    }
    auto& [old, merged, other] = sides;
    findOrigins(*merged, *old);
    findOrigins(*other, *old);
    const std::vector<std::size_t> ourOrder = orderOf(*merged, *other);
    const std::vector<std::size_t> theirOrder = orderOf(*other, *merged);
    if (std::is_sorted(ourOrder.begin(), ourOrder.end()) && ourOrder != theirOrder)
        std::swap(merged, other);
    else if (!std::is_sorted(theirOrder.begin(), theirOrder.end()) && ourOrder != theirOrder)
        return failure({},
                       QT_TRANSLATE_NOOP("text", "the order of the examples was changed both here and in the file"));
    if (const auto taken = takeChanges(*merged, *other, *old); !taken)
        return std::unexpected(taken.error());
    std::string text;
    for (const Piece& piece : *merged) {
        // Pieces that were not neighbours need an empty line between them.
        text += text.empty() || text.ends_with("\n\n") ? "" : "\n";
        text += piece.text;
    }
    return encodedLike(theirs, EditedLines(inUtf8(theirs)).withEndings(text));
}

std::set<std::uint32_t> newQuestionNumbers(std::string_view base, std::string_view theirs) {
    std::set<std::uint32_t> numbers = questionNumbersIn(theirs);
    for (const std::uint32_t old : questionNumbersIn(base))
        numbers.erase(old);
    return numbers;
}

} // namespace raft
