// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/stage/AccessibleItems.h"

#include <QAbstractScrollArea>
#include <QAccessibleWidget>
#include <QContextMenuEvent>
#include <QCoreApplication>
#include <QPointer>
#include <QWidget>

#include <algorithm>
#include <utility>

// Implements Qt's accessibility interfaces on top of a list of items.

namespace raftarium {

namespace {

/// One item for a screen reader. It looks up its item by id, so it stays valid as long as the thing exists.
class ItemInterface final : public QAccessibleInterface, public QAccessibleActionInterface {
public:
    ItemInterface(QWidget* view, const scene::Id& id) : view_(view), id_(id) {}

    [[nodiscard]] bool isValid() const override { return view_ && item() != nullptr; }
    [[nodiscard]] QObject* object() const override { return nullptr; }
    [[nodiscard]] QWindow* window() const override { return view_ ? view_->window()->windowHandle() : nullptr; }
    [[nodiscard]] QAccessibleInterface* childAt(int /*x*/, int /*y*/) const override { return nullptr; }
    [[nodiscard]] QAccessibleInterface* parent() const override { return QAccessible::queryAccessibleInterface(view_); }
    [[nodiscard]] QAccessibleInterface* child(int /*index*/) const override { return nullptr; }
    [[nodiscard]] int childCount() const override { return 0; }
    [[nodiscard]] int indexOfChild(const QAccessibleInterface* /*child*/) const override { return -1; }
    [[nodiscard]] QString text(QAccessible::Text kind) const override {
        const AccessibleItem* found = item();
        return found && kind == QAccessible::Name ? found->words : QString();
    }
    void setText(QAccessible::Text /*kind*/, const QString& /*text*/) override {}
    [[nodiscard]] QRect rect() const override {
        const AccessibleItem* found = item();
        return found ? QRect(view_->mapToGlobal(found->place.topLeft()), found->place.size()) : QRect();
    }
    [[nodiscard]] QAccessible::Role role() const override { return QAccessible::ListItem; }
    [[nodiscard]] QAccessible::State state() const override {
        QAccessible::State state;
        const AccessibleItem* found = item();
        state.invalid = !found;
        state.focusable = state.selectable = true;
        state.selected = found && found->selected;
        state.focused = state.selected && view_->hasFocus();
        return state;
    }
    void* interface_cast(QAccessible::InterfaceType type) override {
        return type == QAccessible::ActionInterface ? static_cast<QAccessibleActionInterface*>(this) : nullptr;
    }
    [[nodiscard]] QStringList actionNames() const override { return {pressAction(), showMenuAction()}; }
    void doAction(const QString& name) override {
        if (!isValid())
            return;
        AccessibleItems::of(view_)->choose(id_);
        if (name == showMenuAction())
            openMenu();
    }
    [[nodiscard]] QStringList keyBindingsForAction(const QString& /*name*/) const override { return {}; }

private:
    [[nodiscard]] const AccessibleItem* item() const {
        const AccessibleItems* items = view_ ? AccessibleItems::of(view_) : nullptr;
        return items ? items->find(id_) : nullptr;
    }
    /// Opens the selection's menu, like the menu key. The event is posted, because the screen reader waits for this
    /// call to return.
    void openMenu() const {
        auto* area = qobject_cast<QAbstractScrollArea*>(view_);
        QWidget* target = area ? area->viewport() : view_.data();
        const QPoint place = rect().center();
        QCoreApplication::postEvent(
            target, new QContextMenuEvent(QContextMenuEvent::Keyboard, target->mapFromGlobal(place), place));
    }

    QPointer<QWidget> view_;
    scene::Id id_;
};

/// A view for a screen reader: a list of its items.
class ListInterface final : public QAccessibleWidget {
public:
    explicit ListInterface(QWidget* view) : QAccessibleWidget(view, QAccessible::List) {}

    [[nodiscard]] int childCount() const override { return static_cast<int>(items().all().size()); }
    [[nodiscard]] QAccessibleInterface* child(int index) const override {
        return index >= 0 && index < childCount() ? items().interfaceAt(static_cast<std::size_t>(index)) : nullptr;
    }
    [[nodiscard]] int indexOfChild(const QAccessibleInterface* wanted) const override {
        for (int index = 0; index < childCount(); ++index) {
            if (child(index) == wanted)
                return index;
        }
        return -1;
    }
    [[nodiscard]] QAccessibleInterface* childAt(int x, int y) const override {
        for (int index = childCount() - 1; index >= 0; --index) {
            if (child(index)->rect().contains(x, y))
                return child(index);
        }
        return nullptr;
    }
    [[nodiscard]] QAccessibleInterface* focusChild() const override { return items().selectedInterface(); }

private:
    /// Qt creates interfaces without a screen reader, too, but only a screen reader asks for their children.
    [[nodiscard]] AccessibleItems& items() const {
        AccessibleItems& all = *AccessibleItems::of(object());
        all.beginReading();
        return all;
    }
};

QAccessibleInterface* makeInterface(const QString& /*className*/, QObject* object) {
    return AccessibleItems::of(object) ? new ListInterface(static_cast<QWidget*>(object)) : nullptr;
}

} // namespace

AccessibleItems::AccessibleItems(QWidget& view, const Session& session, const Player& player, const ViewState& state,
                                 Find find, Choose choose)
    : QObject(&view)
    , view_(view)
    , player_(player)
    , find_(std::move(find))
    , choose_(std::move(choose)) {
    // Qt may have created and cached an interface while the view was being constructed. That interface has no items.
    if (QAccessibleInterface* plain = QAccessible::queryAccessibleInterface(&view))
        QAccessible::deleteAccessibleInterface(QAccessible::uniqueId(plain));
    connect(&session, &Session::momentChanged, this, [this] {
        if (!player_.isPlaying())
            refresh();
    });
    connect(&player, &Player::stateChanged, this, &AccessibleItems::refresh);
    connect(&state, &ViewState::optionsChanged, this, &AccessibleItems::refresh);
    connect(&state, &ViewState::selectionChanged, this, &AccessibleItems::refresh);
}

AccessibleItems* AccessibleItems::of(const QObject* view) {
    return view->findChild<AccessibleItems*>(QString(), Qt::FindDirectChildrenOnly);
}

const AccessibleItem* AccessibleItems::find(const scene::Id& id) const {
    const auto found =
        std::find_if(items_.begin(), items_.end(), [&id](const AccessibleItem& item) { return item.id == id; });
    return found == items_.end() ? nullptr : &*found;
}

QAccessibleInterface* AccessibleItems::interfaceAt(std::size_t position) {
    const scene::Id& id = items_[position].id;
    if (!interfaces_.contains(id))
        interfaces_[id] = QAccessible::registerAccessibleInterface(new ItemInterface(&view_, id));
    return QAccessible::accessibleInterface(interfaces_.at(id));
}

QAccessibleInterface* AccessibleItems::selectedInterface() {
    const auto chosen =
        std::find_if(items_.begin(), items_.end(), [](const AccessibleItem& item) { return item.selected; });
    return chosen == items_.end() ? nullptr : interfaceAt(static_cast<std::size_t>(chosen - items_.begin()));
}

void AccessibleItems::beginReading() {
    if (std::exchange(isRead_, true))
        return;
    items_ = find_();
}

void AccessibleItems::refresh() {
    if (!isRead_)
        return;
    std::vector<AccessibleItem> items = find_();
    if (items == items_)
        return;
    items_ = std::move(items);
    std::erase_if(interfaces_, [this](const auto& each) {
        const bool gone = find(each.first) == nullptr;
        if (gone)
            QAccessible::deleteAccessibleInterface(each.second);
        return gone;
    });
    QAccessibleEvent reordered(&view_, QAccessible::ObjectReorder);
    QAccessible::updateAccessibility(&reordered);
    if (QAccessibleInterface* chosen = selectedInterface()) {
        QAccessibleEvent focus(chosen, view_.hasFocus() ? QAccessible::Focus : QAccessible::Selection);
        QAccessible::updateAccessibility(&focus);
    }
}

void installAccessibleItems() { QAccessible::installFactory(makeInterface); }

} // namespace raftarium
