// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/controls/Keyboard.h"

#include "raftcore/system/System.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <array>

namespace raftarium {

namespace {

bool isMacKeyboard = raft::kSystem == raft::System::macos;

/// A MacBook has these only with fn.
constexpr auto kMacSubstitutes = std::to_array<std::pair<Qt::Key, QKeyCombination>>({
    {Qt::Key_PageDown, Qt::ALT | Qt::Key_Right},
    {Qt::Key_PageUp, Qt::ALT | Qt::Key_Left},
    {Qt::Key_Home, Qt::ALT | Qt::CTRL | Qt::Key_Left},
    {Qt::Key_End, Qt::ALT | Qt::CTRL | Qt::Key_Right},
    {Qt::Key_Delete, Qt::CTRL | Qt::Key_Backspace},
    {Qt::Key_F1, Qt::CTRL | Qt::Key_K},
    {Qt::Key_F2, Qt::SHIFT | Qt::CTRL | Qt::Key_K},
    {Qt::Key_F5, Qt::ALT | Qt::CTRL | Qt::Key_P},
    {Qt::Key_F6, Qt::CTRL | Qt::Key_J},
    {Qt::Key_F7, Qt::SHIFT | Qt::CTRL | Qt::Key_B},
    {Qt::Key_F8, Qt::CTRL | Qt::Key_U},
    {Qt::Key_F10, Qt::SHIFT | Qt::CTRL | Qt::Key_J},
});

QString macName(QKeyCombination keys) {
    QString name;
    for (const auto& [modifier, sign] : {std::pair(Qt::MetaModifier, u'⌃'), std::pair(Qt::AltModifier, u'⌥'),
                                         std::pair(Qt::ShiftModifier, u'⇧'), std::pair(Qt::ControlModifier, u'⌘')}) {
        if (keys.keyboardModifiers().testFlag(modifier))
            name += sign;
    }
    if (keys.key() >= Qt::Key_Left && keys.key() <= Qt::Key_Down)
        return name + QStringView(u"←↑→↓").at(keys.key() - Qt::Key_Left);
    return name + QKeySequence(keys.key()).toString(QKeySequence::NativeText);
}

} // namespace

bool hasMacKeyboard() { return isMacKeyboard; }

void setMacKeyboard(bool isMac) { isMacKeyboard = isMac; }

QList<QKeySequence> keysFor(const QKeySequence& keys) {
    if (!isMacKeyboard || keys.isEmpty())
        return {keys};
    // ⇧⌘3 to ⇧⌘6 take screenshots.
    if (const Qt::Key key = keys[0].key();
        key >= Qt::Key_0 && key <= Qt::Key_9 && keys[0] == (Qt::SHIFT | Qt::CTRL | key))
        return {Qt::META | Qt::CTRL | key};
    for (const auto& [key, substitute] : kMacSubstitutes) {
        if (keys == QKeySequence(key))
            return {substitute, keys};
    }
    return {keys};
}

QString keyName(const QKeySequence& keys) {
    return isMacKeyboard && !keys.isEmpty() ? macName(keysFor(keys).constFirst()[0])
                                            : keys.toString(QKeySequence::NativeText);
}

bool namesPcKeys(const char* text) {
    static const QRegularExpression kKeys(QStringLiteral(R"(Ctrl\+|Page (Up|Down)|\bF\d+\b)"));
    return QString::fromUtf8(text).contains(kKeys);
}

QList<std::pair<QString, QString>> macKeyNames() {
    QList<std::pair<QString, QString>> names{
        //: This and the other keys, exactly as all texts spell them
        {QCoreApplication::translate("Keyboard", "Ctrl+Shift+"), QStringLiteral("⌃⌘")},
        {QCoreApplication::translate("Keyboard", "Ctrl+"), QStringLiteral("⌘")},
        {QCoreApplication::translate("Keyboard", "Page Down"), keyName(Qt::Key_PageDown)},
        {QCoreApplication::translate("Keyboard", "Page Up"), keyName(Qt::Key_PageUp)}};
    // Downwards, since F10 begins with F1.
    for (int number = 12; number > 0; --number)
        names.emplaceBack(QStringLiteral("F%1").arg(number), keyName(Qt::Key_F1 + number - 1));
    return names;
}

} // namespace raftarium
