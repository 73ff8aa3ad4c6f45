// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QKeySequence>
#include <QList>

// Code and texts name the keys of a PC. This is what becomes of them on a Mac, where Qt itself only turns Ctrl into ⌘.

namespace raftarium {

/// True on macOS; tests choose it elsewhere, before they set the language.
bool hasMacKeyboard();
void setMacKeyboard(bool isMac);

/// The keys for a command. A Mac gets a substitute for what a MacBook lacks or macOS takes. Page Down and the like stay
/// after theirs, since remote controls send them.
QList<QKeySequence> keysFor(const QKeySequence& keys);
/// The name of the first of them.
QString keyName(const QKeySequence& keys);

/// Whether an English text names keys that are different on a Mac.
bool namesPcKeys(const char* text);
/// What to replace in such a text, in this order, in the present language.
QList<std::pair<QString, QString>> macKeyNames();

} // namespace raftarium
