// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/overtime/SpaceTimeReader.h"
#include "widgets/views/time/OverTimeView.h"

class QLineEdit;
class QToolButton;

/// The space-time diagram.
namespace raftarium {

/// Shows who sent what to whom, and what could have influenced the last event.
class SpaceTimeView : public OverTimeView {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    SpaceTimeView(Session& session, Player& player, ViewState& view, scene::EventBook& book, QWidget* parent = nullptr);

    [[nodiscard]] QString describe(const scene::Id& id) override;

public slots:
    /// Shows only events that contain all words of this text.
    void setFilter(const QString& filter);
    /// Whether moments are in causal order, in which idle stretches take no room.
    void setByOrder(bool byOrder);

protected:
    [[nodiscard]] Drawn draw(const scene::Stretch& stretch) override;
    [[nodiscard]] std::optional<scene::Stretch> lastActivity() const override;

private:
    scene::EventBook& book_;
    scene::SpaceTimeReader reader_;
    std::string filter_;
    bool byOrder_ = false;
};

/// The diagram with its filter and its choice of scale.
class SpaceTimePanel : public QWidget {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    SpaceTimePanel(Session& session, Player& player, ViewState& view, scene::EventBook& book);

    [[nodiscard]] SpaceTimeView& diagram() const { return *diagram_; }
    [[nodiscard]] QSize sizeHint() const override { return diagram_->sizeHint(); }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    SpaceTimeView* diagram_;
    QLineEdit* filter_;
    QToolButton* order_;
    QWidget* tools_;
};

} // namespace raftarium
