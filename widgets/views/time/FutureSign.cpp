// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/time/FutureSign.h"

#include "widgets/controls/Icons.h"
#include "widgets/paint/PicturePainter.h"

// Follows the session, since a lesson can also hide the future.

namespace raftarium {

FutureSign::FutureSign(Session& session, const ViewState& view, QWidget* parent) : QToolButton(parent) {
    setObjectName(QStringLiteral("futureSign"));
    setProperty("quietButton", true);
    setText(tr("future hidden"));
    setFocusPolicy(Qt::NoFocus);
    setAccessibleName(tr("The future is hidden"));
    setToolTip(tr("The future is hidden; K shows it again"));
    connect(this, &QToolButton::clicked, &session, [&session] { session.setHidesFuture(false); });
    const auto refresh = [this, &session, &view] {
        const QColor ink = toQColor(view.theme().soft);
        setIcon(makeIcon(Icon::hidden, ink, ink));
        setVisible(session.hidesFuture());
    };
    connect(&session, &Session::structureChanged, this, refresh);
    connect(&view, &ViewState::themeChanged, this, refresh);
    refresh();
}

void FutureSign::setSide(int pixels) { setIconSize({pixels, pixels}); }

} // namespace raftarium
