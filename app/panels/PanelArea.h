// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/panels/Arrangement.h"
#include "app/panels/Card.h"
#include "widgets/controls/NotesCard.h"
#include "widgets/playback/ViewState.h"

#include <QByteArray>
#include <QList>
#include <QMap>
#include <QPointer>
#include <QWidget>
#include <functional>

class QMenu;

/// The stage, the panels around it, and the timeline strip.
namespace raftarium {

/// Everything below the top bar, on cards with rounded corners. The window's size decides how much is shown, and the
/// user decides which panels are open.
class PanelArea : public QWidget {
    Q_OBJECT

public:
    /// The widgets are the parts that are always shown. The view must outlive this object.
    PanelArea(QWidget* stage, QWidget* sentence, QWidget* foot, const ViewState& view, QWidget* parent);

    /// Adds a panel after the existing ones.
    Panel* addPanel(PanelInfo info, QWidget* content);
    [[nodiscard]] const QList<Panel*>& panels() const { return panels_; }
    /// The panel that is in front until the user chooses another one.
    void setUsualFront(Panel* panel) { usualFront_ = panel; }
    /// Whether the user has closed a panel that is normally in the column, and needs a way to get it back.
    [[nodiscard]] bool lacksPanel() const;
    /// Names a part of a panel, for keys, files and lessons. `show` brings it to the front within its panel.
    void addPart(const QString& name, Panel* panel, const std::function<void()>& show) { parts_[name] = {panel, show}; }
    /// Whether a panel has something to show. The first one, the table of logs, has nothing beside rows.
    [[nodiscard]] bool isOffered(const Panel* panel) const;
    /// The panel with this name, or with a part of this name; else null.
    [[nodiscard]] Panel* panel(const QString& name) const;
    /// Sets the number of servers; many leave no room beside the stage.
    void setServerCount(std::size_t servers);
    [[nodiscard]] Room room() const { return room_; }

    /// Whether the user has left the panel open, even if something else is shown in its place now.
    [[nodiscard]] bool isOpen(const Panel* panel) const;
    void setOpen(Panel* panel, bool open);
    /// Shows a panel, in front of those that share its place.
    void bringUp(Panel* panel);
    void bringUp(const QString& name);
    /// Brings a part to the front within its panel; does nothing for other names.
    void showPart(const QString& name);
    /// Adds one menu entry per panel, which shows or closes that panel.
    void fill(QMenu& menu);
    /// Shows a panel, or closes it if it is already in front.
    void toggle(Panel* panel);
    /// Moves a panel to the main area and the stage to the top of the column, or swaps them back.
    void toggleBig(Panel* panel);
    /// Gives the main area back to the stage.
    void showStage() { toggleBig(big_); }
    [[nodiscard]] Panel* big() const { return big_; }
    /// Closes the panel that was opened beside the stage in a small window, if there is one.
    void closeBeside();
    /// Moves the keyboard focus to the next part: the stage, each card, the strip.
    void focusNext();

    /// Says which panel has a lesson that is open; null for none. That panel gets the whole column.
    void setLesson(Panel* lesson);
    /// Shows the panel or part of this name below the stage, as a lesson asks; any other name shows none there.
    void setBelowStage(const QString& name);
    /// Opens these panels and closes the others, as a file requests. The stage stays the largest part: no panel takes
    /// the main area, and if a column does not fit, none opens beside the stage or as a window.
    void setOpenPanels(const QList<Panel*>& open);

    /// Shows the presenter's notes between the stage and the sentence; empty ones take no room.
    void setNotes(const QString& notes);
    /// Shows a heading and the next screen beside the notes; nothing if the heading is empty.
    void setNextScreen(const QString& heading, const QImage& picture);

    /// Shows `widget` instead of the stage and the column; null shows those again. The caller still owns the widget.
    void setReplacement(QWidget* widget);

    void resetLayout();
    [[nodiscard]] QByteArray layoutState() const;
    /// Restores a saved layout, or the default one if it is from an older version.
    void restoreLayout(const QByteArray& state);

    /// Puts every part in its place again.
    void rearrange();

signals:
    /// The open panels, the visible panels or the window's size class have changed.
    void changed();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    enum class Border { none, column, cards };

    [[nodiscard]] bool isSmall() const { return room_ < Room::usual; }
    /// Whether a panel is in the main area.
    [[nodiscard]] bool hasBig() const { return big_ && !replacement_; }
    [[nodiscard]] bool needsMainArea(const Panel* panel) const;
    [[nodiscard]] QList<Panel*> openIn(PanelHome home) const;
    [[nodiscard]] Panel* temporaryPanel() const;
    [[nodiscard]] Panel* besideStage() const;
    void setRoom(Room room);
    [[nodiscard]] bool hasLogsAbove() const;
    void fillCards();
    void offerClosing();
    void place(const Arrangement& places);
    void openWindow(Panel* panel);
    static void removeKeys(Panel* panel);
    void addKeys(Panel* panel);
    [[nodiscard]] Border borderAt(QPoint place) const;

    const ViewState& view_;
    QWidget* stage_;
    QWidget* sentence_;
    QWidget* foot_;
    NotesCard* notes_;
    QPointer<QWidget> replacement_;
    QList<Panel*> panels_;
    QMap<QString, std::pair<Panel*, std::function<void()>>> parts_;
    Panel* lesson_ = nullptr;
    Panel* below_ = nullptr;
    Card* upper_;
    Card* lower_;
    Card* above_;
    Card* bigCard_;
    std::size_t servers_ = 0;
    Room room_ = Room::usual;
    /// The panels that the user closed.
    QList<Panel*> closed_;
    /// The panel in front on the lower card.
    Panel* front_ = nullptr;
    Panel* usualFront_ = nullptr;
    /// The panel in front on the card above the strip.
    Panel* frontAbove_ = nullptr;
    /// The one panel that the user opened beside the stage in a small window; without one, the temporary panel is shown
    /// there.
    Panel* beside_ = nullptr;
    Panel* big_ = nullptr;
    int columnWidth_ = 0;
    double upperShare_ = 0;
    Arrangement places_;
    Border dragged_ = Border::none;
};

} // namespace raftarium
