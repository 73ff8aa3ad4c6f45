// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/controls/Handlers.h"

#include <QWidget>

/// A page that covers a whole window.
namespace raftarium {

/// Covers its window while visible, and consumes the keys that the window underneath must not act on.
class CoveringPage : public QWidget {
    Q_OBJECT

public:
    /// Starts hidden.
    CoveringPage(const char* name, QWidget* window);

protected:
    /// Covers the window, and comes to the front.
    void cover();
};

} // namespace raftarium
