// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/playback/Player.h"
#include "widgets/playback/ViewState.h"
#include "widgets/scene/picture/Id.h"

#include <QAccessible>
#include <QObject>
#include <QRect>
#include <QString>

#include <functional>
#include <map>
#include <vector>

class QWidget;

/// Tells screen readers what a custom-painted view shows.
namespace raftarium {

/// One painted thing: its description and position.
struct AccessibleItem {
    scene::Id id;
    /// The text to speak.
    QString words;
    /// Its rectangle in the widget.
    QRect place;
    bool selected = false;

    friend bool operator==(const AccessibleItem&, const AccessibleItem&) = default;
};

/// The items of a view. Refreshed on a step, a pause or a selection, but never on every frame: nobody can listen that
/// fast.
class AccessibleItems : public QObject {
    Q_OBJECT

public:
    using Find = std::function<std::vector<AccessibleItem>()>;
    using Choose = std::function<void(const scene::Id&)>;

    /// Makes the items of `view`, which owns this object; `find` lists them, `choose` is called when a screen reader
    /// presses one.
    AccessibleItems(QWidget& view, const Session& session, const Player& player, const ViewState& state, Find find,
                    Choose choose);

    /// The items of a view; null if it has none.
    static AccessibleItems* of(const QObject* view);

    /// The items as of the last refresh.
    [[nodiscard]] const std::vector<AccessibleItem>& all() const { return items_; }
    /// Called when a screen reader asks for the items: from the first time on, they are kept up to date.
    void beginReading();
    /// The item with this id; null if it no longer exists.
    [[nodiscard]] const AccessibleItem* find(const scene::Id& id) const;
    void choose(const scene::Id& id) const { choose_(id); }
    /// The accessibility interface of the item at a position, which must exist.
    QAccessibleInterface* interfaceAt(std::size_t position);
    /// The same for the selected item; null if there is none.
    QAccessibleInterface* selectedInterface();

    /// For a view whose items change with something other than the run or the view state.
    void refresh();

private:
    QWidget& view_;
    const Player& player_;
    Find find_;
    Choose choose_;
    bool isRead_ = false;
    std::vector<AccessibleItem> items_;
    std::map<scene::Id, QAccessible::Id> interfaces_;
};

/// Makes Qt use `AccessibleItems` for views that have them. Call once, before the first window.
void installAccessibleItems();

} // namespace raftarium
