// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/dialog/ExportStepList.h"

#include <QKeyEvent>
#include <QLabel>
#include <QPlainTextEdit>
#include <QSignalBlocker>
#include <QStyledItemDelegate>

#include <algorithm>

namespace raftarium {

namespace {

/// The words that the editor opens with, and those that stay in front of them.
constexpr int kEditableTextRole = Qt::UserRole;
constexpr int kStayingTextRole = Qt::UserRole + 1;

bool isEnterKey(const QKeyEvent& event) { return event.key() == Qt::Key_Return || event.key() == Qt::Key_Enter; }

Qt::CheckState checkStateOf(const ExportedStep& step) {
    return step.isShown() ? Qt::Checked : step.isOnlyNamed() ? Qt::PartiallyChecked : Qt::Unchecked;
}

/// Shows above the text the words that stay in front of it, so that the author does not type them again.
class StepEditor : public QPlainTextEdit {
public:
    StepEditor(const QModelIndex& index, QWidget* parent) : QPlainTextEdit(parent), staying_(new QLabel(this)) {
        setTabChangesFocus(true);
        setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        staying_->setTextFormat(Qt::PlainText);
        staying_->setText(index.data(kStayingTextRole).toString());
        staying_->setWordWrap(true);
        staying_->setMargin(qRound(document()->documentMargin()));
        staying_->setForegroundRole(QPalette::PlaceholderText);
    }
    /// Lays out those words for this width of the editor, and returns their height.
    int fitInto(int width) {
        ensurePolished();
        const QMargins frame = contentsMargins();
        const int inner = width - frame.left() - frame.right();
        const int height = staying_->text().isEmpty() ? 0 : staying_->heightForWidth(inner);
        staying_->setGeometry(frame.left(), frame.top(), inner, height);
        setViewportMargins(0, height, 0, 0);
        return height;
    }

private:
    QLabel* staying_;
};

/// Edits a step on as many lines as it has in the list. Enter takes the text.
class StepTextDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        // The tick and the margins take about this many lines' height from the width.
        const int line = option.fontMetrics.height();
        const int width = static_cast<const QAbstractItemView*>(parent())->viewport()->width();
        const QRect room(0, 0, std::max(line, width - 2 * line - 14), 0);
        return {0,
                option.fontMetrics.boundingRect(room, Qt::TextWordWrap, index.data().toString()).height() + line / 2};
    }
    QWidget* createEditor(QWidget* parent, const QStyleOptionViewItem& /*option*/,
                          const QModelIndex& index) const override {
        return new StepEditor(index, parent);
    }
    void setEditorData(QWidget* editor, const QModelIndex& index) const override {
        auto* text = static_cast<QPlainTextEdit*>(editor);
        if (text->document()->isModified())
            return;
        text->setPlainText(index.data(kEditableTextRole).toString());
        text->selectAll();
    }
    void setModelData(QWidget* editor, QAbstractItemModel* model, const QModelIndex& index) const override {
        const QString text = static_cast<QPlainTextEdit*>(editor)->toPlainText();
        if (text.simplified() == index.data(kEditableTextRole).toString().simplified())
            return;
        model->setData(index, text, kEditableTextRole);
        model->setData(index, text);
    }
    void updateEditorGeometry(QWidget* editor, const QStyleOptionViewItem& option,
                              const QModelIndex& /*index*/) const override {
        QRect place = option.rect;
        const int staying = static_cast<StepEditor*>(editor)->fitInto(place.width());
        place.setHeight(std::max(place.height(), staying + 4 * option.fontMetrics.height()) + 8);
        place.moveBottom(std::min(place.bottom(), editor->parentWidget()->height() - 1));
        editor->setGeometry(place);
    }

protected:
    bool eventFilter(QObject* editor, QEvent* event) override {
        if (event->type() != QEvent::KeyPress || !isEnterKey(*static_cast<QKeyEvent*>(event)))
            return QStyledItemDelegate::eventFilter(editor, event);
        emit commitData(static_cast<QWidget*>(editor));
        emit closeEditor(static_cast<QWidget*>(editor));
        return true;
    }
};

} // namespace

ExportStepList::ExportStepList() {
    setObjectName(QStringLiteral("exportSteps"));
    setItemDelegate(new StepTextDelegate(this));
    setWordWrap(true);
    setTextElideMode(Qt::ElideNone);
    setResizeMode(QListView::Adjust);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(ScrollPerPixel);
    setEditTriggers(DoubleClicked | EditKeyPressed);
    connect(this, &QListWidget::itemChanged, this, &ExportStepList::followItem);
}

void ExportStepList::showSteps(ExportedSteps steps) {
    const QSignalBlocker silence(this);
    const std::optional<raft::Moment> before = selected() ? std::optional(selected()->moment) : std::nullopt;
    if (!std::ranges::equal(steps, steps_, {}, &ExportedStep::moment, &ExportedStep::moment))
        clear();
    steps_ = std::move(steps);
    for (int row = 0; const ExportedStep& step : steps_) {
        QListWidgetItem* line = row < count() ? item(row) : new QListWidgetItem(this);
        ++row;
        line->setFlags(Qt::ItemIsEnabled | Qt::ItemIsSelectable | Qt::ItemIsUserCheckable | Qt::ItemIsEditable |
                       (step.isNamed && !step.isProposed ? Qt::ItemIsUserTristate : Qt::NoItemFlags));
        line->setText(QString::fromStdString(step.text));
        line->setData(kEditableTextRole, QString::fromStdString(step.editableText()));
        line->setData(kStayingTextRole, QString::fromStdString(step.textOfActions));
        line->setCheckState(checkStateOf(step));
        line->setForeground(palette().brush(step.isShown() ? QPalette::Text : QPalette::PlaceholderText));
        if (step.moment == before)
            setCurrentItem(line);
    }
}

const ExportedStep* ExportStepList::selected() const {
    return selectedItems().isEmpty() ? nullptr
                                     : &steps_.at(static_cast<std::size_t>(row(selectedItems().constFirst())));
}

void ExportStepList::finishEditing() {
    if (auto* editor = findChild<QPlainTextEdit*>(); editor && state() == EditingState) {
        commitData(editor);
        closeEditor(editor, QAbstractItemDelegate::NoHint);
    }
}

/// In this list, Enter edits. It must not start the export.
void ExportStepList::keyPressEvent(QKeyEvent* event) {
    if (isEnterKey(*event) && currentItem())
        editItem(currentItem());
    else
        QListWidget::keyPressEvent(event);
}

void ExportStepList::followItem(QListWidgetItem* item) {
    ExportedStep& step = steps_.at(static_cast<std::size_t>(row(item)));
    const QString text = item->text().simplified();
    const bool isReworded = text != QString::fromStdString(step.text).simplified();
    // Whoever rewords a step wants to see it.
    const Qt::CheckState wanted = isReworded && !text.isEmpty() ? Qt::Checked : item->checkState();
    if (isReworded) {
        step.text = text.toStdString();
        step.isProposed = step.isProposed || !text.isEmpty();
        const auto next = std::ranges::find_if(steps_, [&step](const ExportedStep& each) {
            return each.moment.branch == step.moment.branch && each.moment.events > step.moment.events;
        });
        emit captionWanted(step.moment, text, next == steps_.end() ? 0 : next->moment.events - step.moment.events);
    }
    if (wanted == checkStateOf(step))
        return;
    step.tick.reset();
    if (wanted != checkStateOf(step))
        step.tick = wanted == Qt::Checked;
    emit tickWanted(step.moment, step.tick);
}

} // namespace raftarium
