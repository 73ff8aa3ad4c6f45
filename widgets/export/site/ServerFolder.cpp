// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/site/ServerFolder.h"

#include "raftcore/files/lessons/LessonFile.h"
#include "widgets/export/PageFile.h"
#include "widgets/scene/panels/LessonCard.h"

#include <QBuffer>
#include <QImage>
#include <QJsonArray>
#include <QJsonDocument>
#include <QPainter>
#include <QSvgRenderer>

namespace raftarium {

namespace {

/// A lesson up to its first question, as paragraphs without markup. Every later text can give an answer away.
QByteArray openingOf(const QString& markdown) {
    const auto lessons = raft::readLessons(markdown.toStdString());
    RAFT_ASSERT(lessons.has_value());
    QByteArray html;
    const auto add = [&html](const std::string& text) {
        if (!text.empty())
            html += "<p>" + htmlText(raft::withoutMarkup(text)) + "</p>\n";
    };
    for (const std::string& note : raft::proseOf(lessons->front().opening))
        add(note);
    for (const raft::LessonPart& part : lessons->front().parts) {
        for (const raft::LessonStep& step : part.steps) {
            add(scene::proseOf(step));
            add(raft::partsOf(step).request);
            if (!step.questions.empty())
                add(step.questions.front().text);
            if (!step.questions.empty() || step.goal)
                return html;
        }
    }
    return html;
}

/// A page that takes a browser into the program at once, without an entry in its history. Its text is for search
/// engines, and for the previews that chats show of a link.
QByteArray landingPage(const QJsonObject& entry, const QString& address) {
    const auto escaped = [&entry](const char* field) {
        return htmlText(entry[QLatin1String(field)].toString().toStdString());
    };
    const QString markdown = entry[QLatin1String("markdown")].toString();
    const QByteArray target = "../index.html#" + address.toUtf8();
    return "<!DOCTYPE html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n"
           "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
           "<meta name=\"color-scheme\" content=\"light dark\">\n<title>" +
           escaped("title") + " – Raft, live</title>\n<meta name=\"description\" content=\"" + escaped("text") +
           "\">\n<h1>" + escaped("title") + "</h1>\n<p>" + escaped("text") + "</p>\n<p><a href=\"" + target +
           "\">Open it with a living cluster</a></p>\n" + (markdown.isEmpty() ? QByteArray() : openingOf(markdown)) +
           "<script>location.replace(\"" + target + "\" + location.hash.replace(\"#\", \"&\"));</script>\n</html>\n";
}

/// The program's icon on white, with a margin: phones cut icons to a shape of their own.
QByteArray icon(int size) {
    constexpr double kMargin = 0.2;
    QImage image(size, size, QImage::Format_RGB32);
    image.fill(Qt::white);
    QPainter painter(&image);
    QSvgRenderer(QStringLiteral(":/icons/raftarium.svg"))
        .render(&painter, QRectF(kMargin * size, kMargin * size, (1 - 2 * kMargin) * size, (1 - 2 * kMargin) * size));
    painter.end();
    QBuffer png;
    image.save(&png, "PNG");
    return png.data();
}

} // namespace

NamedFiles serverFolder(const BrowserProgram& program, const QJsonObject& library) {
    NamedFiles files{{QStringLiteral("index.html"),
                      sitePage(program, QJsonDocument(library).toJson(QJsonDocument::Compact), SiteHome::server)}};
    for (const char* name : {"manifest.webmanifest", "offline.js"})
        files.emplace_back(QLatin1String(name), pageResource(name));
    for (const int size : {192, 512})
        files.emplace_back(QStringLiteral("icon-%1.png").arg(size), icon(size));
    files.emplace_back(QStringLiteral("lessons/five-minutes.html"),
                       landingPage(library[QLatin1String("introduction")].toObject(), QStringLiteral("five-minutes")));
    const QJsonArray lessons = library[QLatin1String("lessons")].toArray();
    for (const QJsonValue& each : lessons) {
        const int number = each[QLatin1String("number")].toInt();
        files.emplace_back(QStringLiteral("lessons/%1.html").arg(number),
                           landingPage(each.toObject(), QStringLiteral("lesson=%1").arg(number)));
    }
    const QJsonObject runs = library[QLatin1String("runs")].toObject();
    for (const QString& name : runs.keys())
        files.emplace_back(QStringLiteral("scenarios/%1.html").arg(name),
                           landingPage(runs[name].toObject(), QStringLiteral("scenario=") + name));
    return files;
}

} // namespace raftarium
