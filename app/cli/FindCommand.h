// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

/// `raftarium find`.
namespace raftarium {

struct FindArguments {
    QString words;
    bool asJson = false;
    /// Empty for the language of the words.
    QString language{};
};

/// Prints the hits of the library's search. Returns the exit status, which is 0 even without any.
int printHits(const FindArguments& arguments, int& argc, char** argv);

} // namespace raftarium
