// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/live/OwnServerPanel.h"

#include "widgets/controls/Setup.h"
#include "widgets/controls/ThrottledUpdate.h"
#include "widgets/paint/PicturePainter.h"
#include "widgets/text/ActionWords.h"

#include <QHeaderView>
#include <QLocale>
#include <QPlainTextEdit>
#include <QTreeWidget>

// A table whose rows stay in place while their values change.

namespace raftarium {

static QLabel* plainLabel(const char* name, const char* style) { return styled(style, named(name, new QLabel)); }

OwnServerPanel::OwnServerPanel(const Session& session, const ViewState& view, LiveNotes& notes, QWidget* parent)
    : QWidget(parent)
    , session_(session)
    , view_(view)
    , notes_(notes)
    , title_(plainLabel("ownServer", "heading"))
    , end_(plainLabel("ownServerEnd", "trouble"))
    , variables_(named("ownVariables", new QTreeWidget))
    , printsTitle_(plainLabel("printsTitle", "heading"))
    , allServers_(makeQuietButton("allServers", tr("All servers")))
    , prints_(named("prints", new QPlainTextEdit)) {
    end_->setWordWrap(true);
    end_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    variables_->setColumnCount(3);
    variables_->setHeaderHidden(true);
    variables_->setRootIsDecorated(false);
    variables_->setUniformRowHeights(true);
    variables_->setFrameShape(QFrame::NoFrame);
    variables_->setTextElideMode(Qt::ElideLeft);
    variables_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    variables_->setStyleSheet(QStringLiteral("QTreeView::item { padding: 1px 2px; }"));
    variables_->header()->setStretchLastSection(false);
    variables_->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    variables_->header()->setSectionResizeMode(1, QHeaderView::Stretch);
    variables_->setAccessibleName(tr("Variables"));
    allServers_->setCheckable(true);
    prints_->setReadOnly(true);
    prints_->setFrameShape(QFrame::NoFrame);
    prints_->setStyleSheet(QStringLiteral("border: none; background: transparent; padding: 0"));
    prints_->setTabChangesFocus(true);
    prints_->setAccessibleName(tr("What was printed"));
    for (QWidget* each : std::initializer_list<QWidget*>{variables_, prints_})
        each->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);

    auto* head = new QHBoxLayout;
    head->addWidget(title_, 1);
    auto* paper = plainLabel("inFigure2", "quiet");
    paper->setText(tr("in Figure 2"));
    head->addWidget(paper);
    auto* between = new QHBoxLayout;
    between->addWidget(printsTitle_, 1);
    between->addWidget(allServers_);
    auto* column = makeColumn(this, {14, 8, 10, 6}, 2);
    column->addLayout(head);
    column->addWidget(end_);
    column->addWidget(variables_, 3);
    column->addLayout(between);
    column->addWidget(prints_, 1);

    auto* updater = new ThrottledUpdate(*this, [this] { refresh(); });
    connect(&session, &Session::momentStays, updater, &ThrottledUpdate::ask);
    connect(&view, &ViewState::selectionChanged, updater, &ThrottledUpdate::ask);
    connect(&view, &ViewState::themeChanged, updater, &ThrottledUpdate::ask);
    connect(allServers_, &QToolButton::toggled, updater, &ThrottledUpdate::ask);
}

void OwnServerPanel::refresh() {
    const raft::Timeline& timeline = session_.timeline();
    notes_.follow(timeline);
    raft::ServerId id = view_.selectedServer();
    if (id == 0 && session_.events() > 0)
        id = timeline.history().record(session_.events() - 1).server;
    if (!session_.cluster().findHost(id))
        id = session_.cluster().hosts().front().id();
    const LiveNotes::Server& server = notes_.of(id);
    const QString name = nameOf(session_.cluster(), id);
    title_->setText(server.variables.empty() && server.event != raft::kNoEvent ? tr("%1 tells no state").arg(name)
                                                                               : name);
    end_->setText(QString::fromStdString(server.end.text()));
    end_->setVisible(!server.end.empty());
    showVariables(server, *session_.cluster().findHost(id));
    printsTitle_->setText(allServers_->isChecked() ? tr("What all printed") : tr("What %1 printed").arg(name));
    showPrints(allServers_->isChecked() ? 0 : id);
}

void OwnServerPanel::showVariables(const LiveNotes::Server& server, const raft::Host& host) {
    const QString role = host.stopped ? tr("stopped") : tr("role: %1").arg(roleWords(host.server.state().role));
    const auto rows = static_cast<int>(server.variables.size());
    while (variables_->topLevelItemCount() > rows)
        delete variables_->topLevelItem(rows);
    QColor marked = toQColor(view_.theme().accent);
    marked.setAlphaF(0.16F);
    for (int row = 0; row < rows; ++row) {
        const LiveNotes::Variable& variable = server.variables[static_cast<std::size_t>(row)];
        const raft::OwnVariable& now = variable.now;
        const bool isChanged = variable.changed == server.event;
        QTreeWidgetItem* item =
            row < variables_->topLevelItemCount() ? variables_->topLevelItem(row) : new QTreeWidgetItem(variables_);
        const QString value = QString::fromStdString(isChanged ? variable.before + " → " + now.value : now.value);
        item->setText(0, QString::fromStdString(now.name));
        item->setText(1, value);
        item->setToolTip(1, value);
        item->setText(2, now.meaning == "role"
                             ? role
                             : QString::fromStdString(now.meaning == now.name ? std::string() : now.meaning));
        item->setTextAlignment(2, Qt::AlignRight | Qt::AlignVCenter);
        item->setForeground(2, toQColor(view_.theme().soft));
        for (int column = 0; column < variables_->columnCount(); ++column)
            item->setBackground(column, isChanged ? QBrush(marked) : QBrush());
    }
}

void OwnServerPanel::showPrints(raft::ServerId server) {
    constexpr std::size_t kMostEvents = 100;
    constexpr qsizetype kMostLines = 200;
    QStringList lines;
    for (const LiveNotes::Print& print : notes_.prints(server, kMostEvents)) {
        QString head = tr("%1 s").arg(QLocale().toString(static_cast<double>(print.time) / 1e6, 'f', 3));
        if (server == 0)
            head += QStringLiteral("  ") + nameOf(session_.cluster(), print.server);
        for (const QString& line :
             QString::fromStdString(print.text.text()).split(QLatin1Char('\n'), Qt::SkipEmptyParts))
            lines += head + QStringLiteral("  ") + line;
    }
    const QString text = lines.mid(std::max<qsizetype>(lines.size() - kMostLines, 0)).join(QLatin1Char('\n'));
    if (prints_->toPlainText() == text)
        return;
    prints_->setPlainText(text);
    prints_->moveCursor(QTextCursor::End);
}

} // namespace raftarium
