// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/playback/Session.h"
#include "widgets/playback/ViewState.h"

#include <QToolButton>

/// A sign that something is kept from the class.
namespace raftarium {

/// A crossed eye, without words, while the future is hidden. A click shows the future again.
class FutureSign : public QToolButton {
    Q_OBJECT

public:
    /// The arguments must outlive it.
    FutureSign(Session& session, const ViewState& view, QWidget* parent);

    /// Sets the side of the sign, in pixels.
    void setSide(int pixels);
};

} // namespace raftarium
