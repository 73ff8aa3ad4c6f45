// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <QWidget>

/// One panel of the window.
namespace raftarium {

/// Where a panel is shown when it is not in the main area.
enum class PanelHome {
    column,     ///< beside the stage
    aboveStrip, ///< under the stage, above the timeline strip
    window,     ///< in a window of its own
};

/// A panel's properties besides its content.
struct PanelInfo {
    /// Identifies the panel in saved layouts and in files.
    QString name;
    /// Shown to the user.
    QString title;
    PanelHome home = PanelHome::column;
    /// The number that opens it with Ctrl; 0 for none.
    int number = 0;
    /// Whether the panel is open only while it is needed. It is closed in the default layout, and opens beside the
    /// stage however small the window is.
    bool isTemporary = false;
    /// Whether its tab has a button that closes it. A run's file says nothing about such a panel.
    bool isOptional = false;
};

/// A panel's content and name; PanelArea decides where it goes. A disabled panel has nothing to show and is not
/// offered.
class Panel : public QWidget {
    Q_OBJECT

public:
    Panel(PanelInfo info, QWidget* content);

    [[nodiscard]] const PanelInfo& info() const { return info_; }
    [[nodiscard]] QWidget* content() const { return content_; }

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    PanelInfo info_;
    QWidget* content_;
};

} // namespace raftarium
