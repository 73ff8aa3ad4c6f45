// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/KeysDialog.h"

#include "widgets/controls/Setup.h"

#include <QDialogButtonBox>
#include <QGridLayout>
#include <QHash>
#include <QLabel>
#include <QScrollArea>
#include <QVBoxLayout>

// One heading per group and one line per key, in columns of similar height.

namespace raftarium {

/// The maximum lines per column. The next value is tried if the columns are too wide for the window.
static constexpr qsizetype kLinesInColumn[] = {26, 40, 200};

static QWidget* makeGroup(const QList<KeyLine>& lines) {
    auto* box = new QWidget;
    auto* grid = new QGridLayout(box);
    grid->setContentsMargins({});
    grid->setHorizontalSpacing(16);
    grid->setVerticalSpacing(5);
    grid->addWidget(styled("heading", new QLabel(lines.constFirst().group)), 0, 0, 1, 2);
    for (const KeyLine& line : lines) {
        const int row = grid->rowCount();
        grid->addWidget(styled("panelTitle", new QLabel(line.keys)), row, 0);
        grid->addWidget(new QLabel(line.what), row, 1);
    }
    grid->setColumnStretch(1, 1);
    return box;
}

/// All groups, in columns of at most `lineLimit` lines.
static QWidget* makeColumns(const QList<KeyLine>& keys, qsizetype lineLimit) {
    auto* inside = new QWidget;
    auto* columns = new QHBoxLayout(inside);
    columns->setSpacing(36);
    QStringList groups;
    QHash<QString, QList<KeyLine>> inGroup;
    for (const KeyLine& line : keys) {
        if (!groups.contains(line.group))
            groups += line.group;
        inGroup[line.group] += line;
    }
    QVBoxLayout* column = nullptr;
    qsizetype room = 0;
    for (const QString& group : groups) {
        // The heading, the keys, and the space after them.
        const qsizetype lines = inGroup[group].size() + 2;
        if (!column || lines > room) {
            column = new QVBoxLayout;
            column->setSpacing(18);
            column->setAlignment(Qt::AlignTop);
            columns->addLayout(column);
            room = lineLimit;
        }
        column->addWidget(makeGroup(inGroup[group]));
        room -= lines;
    }
    return inside;
}

KeysDialog::KeysDialog(const QList<KeyLine>& keys, QWidget* parent) : QDialog(parent) {
    setObjectName(QStringLiteral("keysDialog"));
    setWindowTitle(tr("All keys"));
    setAttribute(Qt::WA_DeleteOnClose);
    const QSize most = parent ? parent->window()->size() - QSize(40, 40) : QSize(1200, 800);
    QWidget* inside = nullptr;
    QSize preferred;
    for (const qsizetype lines : kLinesInColumn) {
        delete inside;
        inside = makeColumns(keys, lines);
        preferred = inside->sizeHint() + QSize(60, 120);
        if (preferred.width() <= most.width())
            break;
    }
    auto* area = new QScrollArea;
    putInto(*area, inside, Qt::ScrollBarAsNeeded);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    auto* whole = new QVBoxLayout(this);
    whole->addWidget(new QLabel(tr("Single keys work whenever no text field has the focus.")));
    whole->addWidget(area, 1);
    whole->addWidget(buttons);
    resize(preferred.boundedTo(most));
}

} // namespace raftarium
