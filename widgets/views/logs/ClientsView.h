// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/overtime/ClientHistory.h"
#include "widgets/views/time/OverTimeView.h"

/// The clients' history.
namespace raftarium {

/// Shows each operation of the clients from its submission to its answer, and where it took effect.
class ClientsView : public OverTimeView {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    ClientsView(Session& session, Player& player, ViewState& view, QWidget* parent = nullptr);

    [[nodiscard]] QString describe(const scene::Id& id) override;

protected:
    [[nodiscard]] Drawn draw(const scene::Stretch& stretch) override;
    [[nodiscard]] std::optional<scene::Stretch> lastActivity() const override;

private:
    scene::OperationReader reader_;
};

} // namespace raftarium
