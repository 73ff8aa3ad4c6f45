// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/text/Catalogue.h"

#include <QCoreApplication>

// The lower layers mark all their templates in one context, "text".

namespace raftarium {

QString translatedTemplate(const std::string& source) { return QCoreApplication::translate("text", source.c_str()); }

raft::Text::Wording logWording() {
    return [](const std::string& words) { return translatedTemplate(words).toStdString(); };
}

QString sayText(const raft::Text& text) { return QString::fromStdString(pictureWords().say(text)); }

QString figureText(const std::string& number) { return QString::fromStdString(pictureWords().figure(number)); }

QString sectionWords(const char* section) { return QString::fromStdString(pictureWords().section(section)); }

QString headlineWords(const raft::Headline& headline) {
    return QString::fromStdString(pictureWords().headline(headline));
}

QString errorText(const raft::Error& error) { return QString::fromStdString(pictureWords().problem(error)); }

QStringList errorTexts(const std::vector<raft::Error>& errors) {
    QStringList lines;
    for (const raft::Error& error : errors)
        lines += errorText(error);
    return lines;
}

QString errorText(const raft::Error& error, const raft::Cluster& cluster) {
    QString line = QString::fromStdString(pictureWords().refusal(error, cluster));
    line[0] = line[0].toUpper();
    return line;
}

namespace {

/// Translates the texts in pictures with Qt.
class QtWords final : public scene::Words {
public:
    std::string translated(const std::string& source) const override {
        return translatedTemplate(source).toStdString();
    }
};

} // namespace

const scene::Words& pictureWords() {
    static const QtWords words;
    return words;
}

} // namespace raftarium
