// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/text/JoinedText.h"

#include "widgets/scene/picture/Joining.h"
#include "widgets/text/Catalogue.h"

namespace raftarium {

static std::vector<std::string> inUtf8(const QStringList& texts) {
    std::vector<std::string> all;
    for (const QString& text : texts)
        all.push_back(text.toStdString());
    return all;
}

QString sentences(const QStringList& all) {
    std::string text;
    for (const QString& sentence : all)
        text = raft::sideBySide(std::move(text), sentence.toStdString());
    return QString::fromStdString(text);
}

QString withFullStop(const QString& text) {
    return QString::fromStdString(scene::withFullStop(text.toStdString(), pictureWords()));
}

QString labelled(const QString& label, const QString& text) {
    return QString::fromStdString(scene::labelled(label.toStdString(), text.toStdString(), pictureWords()));
}

QString clauses(const QStringList& parts) {
    return QString::fromStdString(scene::clauses(inUtf8(parts), pictureWords()));
}

QString enumeration(const QStringList& items) {
    return QString::fromStdString(scene::enumeration(inUtf8(items), pictureWords()));
}

} // namespace raftarium
