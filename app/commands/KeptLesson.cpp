// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/commands/KeptLesson.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

// Stored as JSON in the settings. Invalid data opens no lesson, or a lesson at its beginning.

namespace raftarium {

static std::size_t countIn(const QJsonValue& value) { return static_cast<std::size_t>(std::max(0, value.toInt())); }

static QJsonObject jsonOf(const raft::LessonPosition& standing) {
    QJsonArray given;
    for (const auto& each : standing.given)
        given.append(each ? QJsonValue(QString::fromStdString(*each)) : QJsonValue());
    QJsonArray scores;
    for (const auto& [stop, score] : standing.scores)
        scores.append(
            QJsonArray{static_cast<int>(stop), static_cast<int>(score.answered), static_cast<int>(score.right)});
    return {{QStringLiteral("at"), static_cast<int>(standing.at)},
            {QStringLiteral("given"), given},
            {QStringLiteral("done"), standing.isDone},
            {QStringLiteral("place"), static_cast<int>(standing.place)},
            {QStringLiteral("picked"), QString::fromStdString(standing.picked)},
            {QStringLiteral("scores"), scores}};
}

static raft::LessonPosition standingIn(const QJsonObject& json) {
    raft::LessonPosition standing;
    standing.at = countIn(json[QStringLiteral("at")]);
    for (const auto& each : json[QStringLiteral("given")].toArray())
        standing.given.push_back(each.isString() ? std::optional(each.toString().toStdString()) : std::nullopt);
    standing.isDone = json[QStringLiteral("done")].toBool();
    standing.place = countIn(json[QStringLiteral("place")]);
    standing.picked = json[QStringLiteral("picked")].toString().toStdString();
    for (const auto& each : json[QStringLiteral("scores")].toArray()) {
        const QJsonArray score = each.toArray();
        standing.scores[countIn(score.at(0))] = {countIn(score.at(1)), countIn(score.at(2))};
    }
    return standing;
}

QByteArray keptLesson(const LessonPlayer& lessons) {
    const raft::Guide* guide = lessons.guide();
    if (guide == nullptr || (guide->isOver() && !lessons.isSolved()) || lessons.source().key.isEmpty())
        return {};
    const QJsonObject json{{QStringLiteral("what"), lessons.source().key},
                           {QStringLiteral("where"), jsonOf(lessons.standing())}};
    return QJsonDocument(json).toJson(QJsonDocument::Compact);
}

std::pair<QJsonObject, raft::LessonPosition> readKept(const QByteArray& kept) {
    const QJsonObject json = QJsonDocument::fromJson(kept).object();
    return {json[u"what"].toObject(), standingIn(json[u"where"].toObject())};
}

bool openKept(const QByteArray& kept, LessonPlayer& lessons) {
    const auto [key, position] = readKept(kept);
    if (key.isEmpty())
        return false;
    lessons.begin(lessonFrom(key), position);
    return lessons.guide() != nullptr;
}

} // namespace raftarium
