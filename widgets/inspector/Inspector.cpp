// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/inspector/Inspector.h"

#include "raftcore/simulation/actions/ServerActions.h"
#include "widgets/controls/Setup.h"
#include "widgets/controls/ThrottledUpdate.h"
#include "widgets/controls/TimeBox.h"
#include "widgets/inspector/FieldsModel.h"

#include <QApplication>
#include <QClipboard>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QSignalBlocker>
#include <QSpinBox>
#include <QTableView>

// A heading above a table without grid lines.

namespace raftarium {

Inspector::Inspector(Session& session, const ViewState& view, QWidget* parent)
    : QWidget(parent)
    , session_(session)
    , view_(view)
    , title_(named("inspectorTitle", new QLabel))
    , hint_(makeParagraph("inspectorHint"))
    , model_(new FieldsModel(this))
    , table_(makeTable())
    , priority_(makeCount("priority", 0, raft::kMaximumPriority))
    , priorityRow_(makePriority())
    , updater_(new ThrottledUpdate(*this, [this] { refresh(); })) {
    setObjectName(QStringLiteral("inspector"));
    priorityRow_->hide();
    auto* column = makeColumn(this, {15, 8, 8, 0}, 6);
    addWidgets(*column, {title_, hint_, priorityRow_});
    column->addWidget(table_, 1);
    column->addStretch(0);
    connect(table_, &QTableView::clicked, this, [this](const QModelIndex& index) {
        // A click on the name only selects the line.
        if (index.column() == 1 && model_->variableAt(index.row()))
            emit originWanted(*model_->variableAt(index.row()));
    });
    connect(&session, &Session::momentStays, updater_, &ThrottledUpdate::ask);
    connect(&view, &ViewState::optionsChanged, updater_, &ThrottledUpdate::ask);
    connect(&view, &ViewState::selectionChanged, updater_, &ThrottledUpdate::ask);
}

QTableView* Inspector::makeTable() {
    auto* table = named("fields", new QTableView);
    table->setModel(model_);
    table->setFrameShape(QFrame::NoFrame);
    table->setShowGrid(false);
    table->verticalHeader()->hide();
    table->verticalHeader()->setMinimumSectionSize(1);
    table->horizontalHeader()->hide();
    table->horizontalHeader()->setSectionResizeMode(0, QHeaderView::ResizeToContents);
    table->horizontalHeader()->setStretchLastSection(true);
    table->setSelectionBehavior(QAbstractItemView::SelectRows);
    table->setEditTriggers(QAbstractItemView::NoEditTriggers);
    table->setTabKeyNavigation(false);
    table->setWordWrap(false);
    table->setAccessibleName(tr("Fields"));
    return table;
}

QWidget* Inspector::makePriority() {
    connect(priority_, &QSpinBox::valueChanged, this, [this](int value) {
        // Hiding the field while the user types in it also commits the value, when it no longer belongs to any server.
        if (prioritized_ != 0 &&
            !session_.act(raft::action::SetPriority{prioritized_, static_cast<std::uint32_t>(value)}))
            showPriority();
    });
    auto* line = new QWidget;
    auto* row = new QHBoxLayout(line);
    row->setContentsMargins({});
    auto* label = new QLabel(tr("Priority in elections"));
    label->setBuddy(priority_);
    addWidgets(*row, {label, priority_});
    row->addStretch();
    return line;
}

void Inspector::showPriority() {
    const bool isServer = view_.selected() && view_.selected()->subject == scene::Subject::server;
    const raft::Host* host = isServer ? session_.cluster().findHost(view_.selected()->server) : nullptr;
    const raft::ServerId server = host && session_.cluster().options().electionPriority ? host->id() : 0;
    const bool isTyping = priority_->hasFocus() && server == prioritized_;
    prioritized_ = server;
    priorityRow_->setVisible(server != 0);
    // Do not overwrite what the user is typing while the run continues.
    if (server == 0 || isTyping)
        return;
    const QSignalBlocker quiet(priority_);
    priority_->setValue(static_cast<int>(host->server.priority()));
}

void Inspector::refresh() {
    const std::vector<FieldLine> lines =
        view_.selected()
            ? fieldsOf(session_.timeline(), *view_.selected(), session_.hidesFuture() ? Fate::hidden : Fate::shown)
            : std::vector<FieldLine>();
    title_->setText(view_.selected() ? titleOf(session_.cluster(), *view_.selected()) : QString());
    title_->setVisible(!title_->text().isEmpty());
    hint_->setText(view_.selected() ? tr("This does not exist at this moment.")
                                    : tr("Click a server, a message, a link or a log entry to see all its fields."));
    hint_->setVisible(lines.empty());
    table_->setVisible(!lines.empty());
    table_->verticalHeader()->setDefaultSectionSize(fontMetrics().height() * 4 / 3);
    model_->setLines(lines);
    showPriority();
    spanHeadings(lines);
}

void Inspector::spanHeadings(const std::vector<FieldLine>& lines) {
    std::vector<int> headings;
    for (std::size_t row = 0; row < lines.size(); ++row) {
        if (lines[row].heading)
            headings.push_back(static_cast<int>(row));
    }
    if (headings == headings_)
        return;
    headings_ = headings;
    table_->clearSpans();
    for (const int row : headings_)
        table_->setSpan(row, 0, 1, 2);
}

void Inspector::keyPressEvent(QKeyEvent* event) {
    if (!event->matches(QKeySequence::Copy)) {
        QWidget::keyPressEvent(event);
        return;
    }
    QStringList lines;
    for (const QModelIndex& index : table_->selectionModel()->selectedRows())
        lines += index.data().toString().trimmed() + QLatin1Char('\t') + index.siblingAtColumn(1).data().toString();
    QApplication::clipboard()->setText(lines.join(QLatin1Char('\n')));
}

} // namespace raftarium
