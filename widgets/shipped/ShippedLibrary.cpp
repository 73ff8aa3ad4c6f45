// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/shipped/ShippedLibrary.h"

#include "widgets/shipped/Chapters.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/text/Languages.h"

#include <QCoreApplication>

namespace raftarium {

static raft::LibrarySources librarySources() {
    raft::LibrarySources sources{paperFile("contents.json")};
    for (const QString& name : shippedLessonNames())
        sources.lessons.emplace_back(name.toStdString(), shippedLessonText(name));
    for (const Chapter& chapter : chapters()) {
        for (const QString& name : QString::fromLatin1(chapter.scenarios).split(u' '))
            sources.scenarios.emplace_back(name.toStdString(), shippedScenarioText(name));
    }
    return sources;
}

const raft::Library& shippedLibrary() {
    static std::map<QString, raft::Library> libraries;
    const QString language = spokenLanguage();
    if (!libraries.contains(language))
        libraries.try_emplace(language, librarySources(), [](const char* context, const std::string& text) {
            return QCoreApplication::translate(context, text.c_str()).toStdString();
        });
    return libraries.at(language);
}

const raft::LibrarySearch& shippedSearch() {
    static std::map<QString, raft::LibrarySearch> searches;
    const QString language = spokenLanguage();
    if (!searches.contains(language))
        searches.try_emplace(language, shippedLibrary(),
                             raft::Tokenizer(paperFile("words.json"), language.toStdString()), paperFile("index.txt"));
    return searches.at(language);
}

} // namespace raftarium
