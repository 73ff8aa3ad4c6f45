// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/start/SizeControl.h"

#include "app/window/start/FreeCluster.h"
#include "widgets/controls/Handlers.h"
#include "widgets/controls/Setup.h"
#include "widgets/views/stage/StageView.h"

namespace raftarium {

/// The same protocol, timing and load with another number of servers.
static raft::ClusterConfiguration resized(const raft::ClusterConfiguration& before, std::size_t servers) {
    raft::ClusterConfiguration after = raft::ClusterConfiguration::ofSize(servers, before.seed);
    std::tie(after.options, after.defects, after.timing, after.load, after.weather) =
        std::tie(before.options, before.defects, before.timing, before.load, before.weather);
    return after;
}

SizeControl::SizeControl(const Workspace& work, StageView& stage) : QWidget(&stage) {
    setObjectName(QStringLiteral("sizeControl"));
    setCursor(Qt::ArrowCursor);
    auto* row = makeRow(this, {8, 6, 0, 0}, 8);
    row->setSizeConstraint(QLayout::SetFixedSize);
    const auto servers = [&work] { return work.session.timeline().present().hosts().size(); };
    const auto addButton = [&](const char* name, const QString& sign, const QString& meaning, int by) {
        auto* button = styled("square", named(name, new QToolButton));
        button->setText(sign);
        button->setToolTip(meaning);
        button->setAccessibleName(meaning);
        button->setFocusPolicy(Qt::TabFocus);
        connect(button, &QToolButton::clicked, this, [this, &work, servers, by] {
            emit clusterWanted(
                resized(work.session.timeline().configuration(), by < 0 ? servers() - 1 : servers() + 1));
        });
        row->addWidget(button);
        return button;
    };
    QToolButton* fewer = addButton("fewerServers", QStringLiteral("−"), tr("Start again with one server less"), -1);
    auto* count = named("serverCount", new QLabel);
    count->setAlignment(Qt::AlignCenter);
    row->addWidget(count);
    QToolButton* more = addButton("moreServers", QStringLiteral("+"), tr("Start again with one more server"), 1);
    const auto showCount = [=] {
        count->setText(tr("%n servers", nullptr, static_cast<int>(servers())));
        // The second button stays under the pointer.
        count->setMinimumWidth(count->fontMetrics().horizontalAdvance(tr("%n servers", nullptr, 88)));
        fewer->setEnabled(servers() > 1);
        more->setEnabled(servers() < raft::kMaximumServers);
    };
    connect(&work.session, &Session::runReplaced, this, showCount);
    // A change of members can add a server.
    connect(&work.session, &Session::momentChanged, this, [servers, showCount, shown = std::size_t{0}]() mutable {
        if (std::exchange(shown, servers()) != servers())
            showCount();
    });
    showCount();
    const auto place = [this, &work, &stage] {
        // A small stage needs its room for the servers, and rows for their logs.
        constexpr int kLeastHeight = 9;
        const scene::ViewOptions& options = work.view.options();
        const bool isShown = isFreeCluster(work) && options.layout == scene::Layout::ring &&
                             stage.height() >= kLeastHeight * sizeHint().height();
        setVisible(isShown);
        stage.setKeptCorner(isShown ? sizeHint().height() : 0);
    };
    followFreeCluster(work, *this, [place](bool /*isFree*/) { place(); });
    connect(&work.view, &ViewState::optionsChanged, this, place);
    new EventHandler(*this, stage, QEvent::Resize, [place](QEvent& /*event*/) {
        place();
        return false;
    });
}

} // namespace raftarium
