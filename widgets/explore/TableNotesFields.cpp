// SPDX-License-Identifier: GPL-3.0-or-later
// Four fields that wrap like words.
#include "widgets/explore/TableNotesFields.h"

#include "widgets/controls/FlowLayout.h"
#include "widgets/controls/Handlers.h"
#include "widgets/controls/Setup.h"

#include <QComboBox>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QRegularExpressionValidator>
#include <QSpinBox>

namespace raftarium {

TableNotesFields::TableNotesFields(QWidget* parent)
    : QWidget(parent)
    , leader_(named("logsLeader", new QComboBox))
    , terms_(named("logsTerms", new QLineEdit))
    , committed_(named("logsCommitted", new QSpinBox))
    , firstIndex_(named("logsFirstIndex", new QSpinBox)) {
    leader_->addItem(tr("nobody"));
    terms_->setPlaceholderText(tr("any"));
    terms_->setToolTip(tr("One currentTerm for all servers, or one for each"));
    terms_->setValidator(new QRegularExpressionValidator(QRegularExpression(QStringLiteral("[0-9, ]{0,40}")), this));
    committed_->setMaximum(static_cast<int>(raft::explore::kHighestFirstIndex + raft::explore::kMostTableEntries));
    firstIndex_->setRange(1, static_cast<int>(raft::explore::kHighestFirstIndex));
    auto* flow = new FlowLayout(8);
    setLayout(flow);
    const auto addField = [flow](const QString& name, QWidget* field) {
        auto* pair = new QWidget;
        auto* label = new QLabel(name);
        label->setBuddy(field);
        field->setAccessibleName(name);
        addWidgets(*makeRow(pair, {}, 4), {label, field});
        flow->addWidget(pair);
    };
    addField(tr("Leader"), leader_);
    addField(tr("Terms"), terms_);
    addField(tr("Committed up to"), committed_);
    addField(tr("First index"), firstIndex_);
    connect(leader_, &QComboBox::currentIndexChanged, this, &TableNotesFields::edited);
    connect(terms_, &QLineEdit::textChanged, this, &TableNotesFields::edited);
    for (const QSpinBox* box : {committed_, firstIndex_})
        connect(box, &QSpinBox::valueChanged, this, &TableNotesFields::edited);
}

raft::explore::TableNotes TableNotesFields::notes() const {
    raft::explore::TableNotes notes{static_cast<raft::Index>(firstIndex_->value()),
                                    static_cast<raft::ServerId>(leader_->currentIndex()),
                                    static_cast<raft::Index>(committed_->value())};
    for (const QString& term : terms_->text().replace(u',', u' ').split(u' ', Qt::SkipEmptyParts))
        notes.currentTerms.push_back(term.toULongLong());
    return notes;
}

void TableNotesFields::setNotes(const raft::explore::TableNotes& notes) {
    leader_->setCurrentIndex(static_cast<int>(notes.leader));
    terms_->setText(QString::fromStdString(raft::listOf(notes.currentTerms, " ")));
    committed_->setValue(static_cast<int>(notes.committed));
    firstIndex_->setValue(static_cast<int>(notes.firstIndex));
}

void TableNotesFields::setServers(int servers) {
    const QSignalBlocker blocker(leader_);
    if (leader_->currentIndex() > servers)
        leader_->setCurrentIndex(0);
    while (leader_->count() > servers + 1)
        leader_->removeItem(leader_->count() - 1);
    while (leader_->count() <= servers)
        leader_->addItem(QStringLiteral("S%1").arg(leader_->count()));
}

void TableNotesFields::keyPressEvent(QKeyEvent* event) {
    if (isEnterPress(*event))
        emit searchWanted();
    else
        QWidget::keyPressEvent(event);
}

} // namespace raftarium
