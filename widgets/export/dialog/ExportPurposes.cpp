// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/dialog/ExportPurposes.h"

#include <QApplication>
#include <QPainter>
#include <QStyledItemDelegate>

#include <array>

namespace raftarium {

namespace {

/// Draws a purpose: its name, and a few words below it.
class PurposeDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        return {0, option.fontMetrics.height() * (wordsOf(index).isEmpty() ? 1 : 2) + kAround.top() + kAround.bottom()};
    }
    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const QStyle* style = option.widget ? option.widget->style() : QApplication::style();
        style->drawPrimitive(QStyle::PE_PanelItemViewItem, &option, painter, option.widget);
        const QRect place = option.rect.marginsRemoved(kAround);
        const QString words = wordsOf(index);
        const bool hasRoom = !words.isEmpty();
        painter->save();
        QFont font = option.font;
        font.setWeight(QFont::DemiBold);
        painter->setFont(font);
        painter->setPen(option.palette.color(QPalette::Text));
        painter->drawText(place, Qt::AlignLeft | (hasRoom ? Qt::AlignTop : Qt::AlignVCenter), index.data().toString());
        if (hasRoom) {
            painter->setFont(option.font);
            painter->setPen(option.palette.color(QPalette::PlaceholderText));
            painter->drawText(place, Qt::AlignLeft | Qt::AlignBottom, words);
        }
        painter->restore();
    }

private:
    static constexpr QMargins kAround{14, 8, 8, 8};

    static QString wordsOf(const QModelIndex& index) { return index.data(Qt::UserRole).toString(); }
};

} // namespace

ExportKind kindFor(ExportPurpose purpose) {
    constexpr std::array kKinds{ExportKind::page,    ExportKind::deck,       ExportKind::video, ExportKind::video,
                                ExportKind::picture, ExportKind::storyboard, ExportKind::data};
    return kKinds.at(static_cast<std::size_t>(purpose));
}

ExportPurposes::ExportPurposes() {
    setObjectName(QStringLiteral("purposes"));
    setItemDelegate(new PurposeDelegate(this));
    setSpacing(2);
    for (const auto& [name, words] : {std::pair(tr("A web page"), tr("one file, runs in any current browser")),
                                      {tr("My slides"), tr("PowerPoint, Keynote, Beamer and more")},
                                      {tr("A README"), tr("a small GIF that plays by itself")},
                                      {tr("A video"), tr("MP4, WebM or GIF, up to 4K")},
                                      {tr("A paper or a blog"), tr("a picture as PDF, SVG or PNG")},
                                      {tr("A handout"), tr("all steps in one PDF, to print")},
                                      {tr("Another program"), tr("data: events, clients, final state")}}) {
        auto* row = new QListWidgetItem(name, this);
        row->setToolTip(words);
        row->setData(Qt::AccessibleTextRole, tr("%1: %2").arg(name, words));
    }
}

void ExportPurposes::fitInto(int width) {
    constexpr int kMargins = 50;
    int names = 0;
    int words = 0;
    for (int row = 0; row < count(); ++row) {
        names = std::max(names, fontMetrics().horizontalAdvance(item(row)->text()));
        words = std::max(words, fontMetrics().horizontalAdvance(item(row)->toolTip()));
    }
    const bool hasRoom = words + kMargins <= width;
    for (int row = 0; row < count(); ++row)
        item(row)->setData(Qt::UserRole, hasRoom ? item(row)->toolTip() : QString());
    setFixedWidth(kMargins + (hasRoom ? words : names));
}

} // namespace raftarium
