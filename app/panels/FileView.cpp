// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/panels/FileView.h"

#include "app/panels/PanelArea.h"
#include "widgets/page/RunView.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <cmath>

// A small JSON object. The run does not depend on it, so bad values are ignored instead of reported.

namespace raftarium {

static const QString kPlaces = QStringLiteral("servers");
static const QString kPanels = QStringLiteral("panels");
static const QString kLayout = QStringLiteral("layout");
static const QString kSpeed = QStringLiteral("speed");

/// Four decimals: finer than a pixel, and they survive a write and read unchanged.
static double rounded(double value) { return std::round(value * 1e4) / 1e4; }

/// A panel's name in files: "why" for "whyPanel".
static QString nameInFiles(const Panel& panel) { return panel.objectName().remove(QStringLiteral("Panel")); }

QByteArray viewJson(const QByteArray& before, const ViewState& view, const Player& player, const PanelArea& panels) {
    QJsonObject json = QJsonDocument::fromJson(before).object();
    QJsonObject places;
    for (const auto& [server, place] : view.options().places)
        places[QString::number(server)] = QJsonArray{rounded(place.x), rounded(place.y)};
    json.remove(kPlaces);
    if (!places.isEmpty())
        json[kPlaces] = places;
    QJsonArray shown;
    for (const Panel* panel : panels.panels()) {
        if (panel->info().home != PanelHome::window && !panel->info().isOptional && panels.isOpen(panel))
            shown.append(nameInFiles(*panel));
    }
    json[kPanels] = shown;
    if (view.options().hasRows() || view.options().hasRoles() || json.contains(kLayout))
        json[kLayout] = QLatin1String(scene::kLayoutNames[static_cast<std::size_t>(view.options().layout)]);
    json[kSpeed] = rounded(player.speed());
    return QJsonDocument(json).toJson(QJsonDocument::Compact);
}

void applyView(const QByteArray& json, const raft::Cluster& cluster, ViewState& view, Player& player,
               PanelArea& panels) {
    const QJsonObject stored = QJsonDocument::fromJson(json).object();
    const scene::RunView wanted = scene::readView(json.toStdString(), cluster);
    view.setPlaces(wanted.places);
    view.setLayout(wanted.layout);
    if (wanted.speed)
        player.setSpeed(*wanted.speed);
    if (!stored.value(kPanels).isArray())
        return;
    const QJsonArray shown = stored.value(kPanels).toArray();
    // Ignore lists from older versions, which had different panels. Such a list always contains the panel "transport".
    if (shown.contains(QStringLiteral("transport")))
        return;
    QList<Panel*> open;
    for (const auto& name : shown)
        open += panels.panel(name.toString() + QStringLiteral("Panel"));
    // While the Inspector was a panel, Ask had no place in the column.
    if (shown.contains(QStringLiteral("inspector")))
        open += {panels.panel(QStringLiteral("questionsPanel")), panels.panel(QStringLiteral("whyPanel"))};
    // In 1.1, the events were a part of Why.
    if (shown.contains(QStringLiteral("why")))
        open += panels.panel(QStringLiteral("eventsPanel"));
    panels.setOpenPanels(open);
}

} // namespace raftarium
