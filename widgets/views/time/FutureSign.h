// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/playback/Session.h"
#include "widgets/playback/ViewState.h"

#include <QToolButton>

/// A sign that the future is hidden from the class.
namespace raftarium {

/// A crossed-out eye, without text, while the future is hidden. A click shows the future again.
class FutureSign : public QToolButton {
    Q_OBJECT

public:
    /// The arguments must outlive it.
    FutureSign(Session& session, const ViewState& view, QWidget* parent);

    /// Sets the sign's side length, in pixels.
    void setSide(int pixels);
};

} // namespace raftarium
