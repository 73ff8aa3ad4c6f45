// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/PageWords.h"

#include "widgets/text/Languages.h"

#include <QFile>
#include <QJsonArray>
#include <QXmlStreamReader>

// Reads the translators' files, since Qt's compiled ones cannot be listed.

namespace raftarium {

QJsonObject translationsFor(const QString& language, bool all) {
    QStringList contexts{QStringLiteral("text")};
    if (all)
        contexts += {QStringLiteral("lessons"), QStringLiteral("scenarios"), QStringLiteral("Chapters"),
                     QStringLiteral("paper")};
    QJsonObject words;
    QFile file(QStringLiteral(":/catalogues/raftarium_%1.ts").arg(language));
    if (language == QLatin1String("en") || !file.open(QIODevice::ReadOnly))
        return words;
    QXmlStreamReader xml(&file);
    bool isWanted = false;
    QString source;
    while (xml.readNextStartElement() || !xml.atEnd()) {
        if (!xml.isStartElement())
            continue;
        if (xml.name() == QLatin1String("name"))
            isWanted = contexts.contains(xml.readElementText());
        else if (xml.name() == QLatin1String("source"))
            source = xml.readElementText();
        else if (xml.name() == QLatin1String("translation") && isWanted)
            words[source] = xml.readElementText(QXmlStreamReader::IncludeChildElements);
    }
    return words;
}

QJsonObject allTranslations() {
    QMap<QString, QJsonObject> catalogues;
    QStringList sources;
    for (const QString& language : languages()) {
        catalogues[language] = translationsFor(language, true);
        if (sources.isEmpty())
            sources = catalogues[language].keys();
    }
    QJsonObject all;
    for (const QString& language : languages()) {
        QJsonArray texts;
        for (const QString& source : sources)
            texts.append(catalogues[language].value(source).toString(source));
        all[languageTag(language)] =
            QJsonObject{{QStringLiteral("name"), languageName(language)}, {QStringLiteral("texts"), texts}};
    }
    return all;
}

} // namespace raftarium
