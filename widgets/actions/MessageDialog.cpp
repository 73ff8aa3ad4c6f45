// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/actions/MessageDialog.h"

#include "raftcore/explain/Explain.h"
#include "raftcore/files/StepFields.h"
#include "raftcore/simulation/MadeUp.h"
#include "widgets/controls/AnswerButtons.h"
#include "widgets/controls/Setup.h"
#include "widgets/text/ActionWords.h"
#include "widgets/text/Catalogue.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QVBoxLayout>

#include <limits>

// One row for each field that files can contain, labelled with its name in the paper.

namespace raftarium {

/// Entries as text: their terms, each with its command if it has one, separated by commas.
static QString entriesText(const std::vector<raft::Entry>& entries) {
    QStringList parts;
    for (const raft::Entry& entry : entries) {
        QString part = QString::number(entry.term);
        if (entry.command() && entry.command()->kind != raft::CommandKind::unnamed)
            part += QLatin1Char(' ') + QString::fromStdString(entry.command()->text());
        parts += part;
    }
    return parts.join(QStringLiteral(", "));
}

/// Parses such a text; nothing if it is invalid.
static std::optional<std::vector<raft::Entry>> entriesIn(const QString& text) {
    std::vector<raft::Entry> entries;
    for (const QString& each : text.split(QLatin1Char(','), Qt::SkipEmptyParts)) {
        const QString part = each.simplified();
        bool isTerm = false;
        raft::Entry entry{part.section(QLatin1Char(' '), 0, 0).toULongLong(&isTerm), {}};
        const QString line = part.section(QLatin1Char(' '), 1);
        const auto command = raft::Command::parse(line.isEmpty() ? std::string("noop") : line.toStdString());
        if (!isTerm || !command)
            return {};
        if (!line.isEmpty())
            entry.content = raft::Shared<raft::Command>(*command);
        entries.push_back(std::move(entry));
    }
    return entries;
}

/// Adds a row for each field of a message; see `raft::fields`.
class MessageDialog::RowMaker {
public:
    explicit RowMaker(MessageDialog& dialog) : dialog_(dialog) {}

    void madeUpKind(const char* /*name*/, const raft::Message& /*message*/) {}
    void server(const char* /*name*/, raft::ServerId /*id*/) {}
    void count(const char* name, std::uint64_t value) {
        auto* box = new QSpinBox;
        box->setRange(0, std::numeric_limits<int>::max());
        box->setValue(static_cast<int>(value));
        connect(box, &QSpinBox::valueChanged, &dialog_, &MessageDialog::predict);
        add(name, box);
    }
    void boolean(const char* name, bool value) {
        auto* box = new QCheckBox;
        box->setChecked(value);
        connect(box, &QCheckBox::toggled, &dialog_, &MessageDialog::predict);
        add(name, box);
    }
    void entries(const char* name, const std::vector<raft::Entry>& entries) {
        auto* line = new QLineEdit(entriesText(entries));
        line->setPlaceholderText(tr("none: a heartbeat"));
        line->setToolTip(
            tr("The terms of the entries, separated by commas; a command may follow its term: 2, 2 set x 1"));
        connect(line, &QLineEdit::textChanged, &dialog_, &MessageDialog::predict);
        add(name, line);
    }

private:
    void add(const char* name, QWidget* field) {
        field->setObjectName(QString::fromLatin1(name));
        field->setAccessibleName(QString::fromLatin1(name));
        dialog_.form_->addRow(QString::fromLatin1(name), field);
    }

    MessageDialog& dialog_;
};

/// Reads the fields of a message from the same rows.
class MessageDialog::RowReader {
public:
    explicit RowReader(const MessageDialog& dialog) : dialog_(dialog) {}

    void madeUpKind(const char* /*name*/, raft::Message& /*message*/) {}
    void server(const char* /*name*/, raft::ServerId& /*id*/) {}
    void count(const char* name, std::uint64_t& into) {
        into = static_cast<std::uint64_t>(find<QSpinBox>(name)->value());
    }
    void boolean(const char* name, bool& into) { into = find<QCheckBox>(name)->isChecked(); }
    void entries(const char* name, std::vector<raft::Entry>& into) {
        into = entriesIn(find<QLineEdit>(name)->text()).value_or(std::vector<raft::Entry>());
    }

private:
    template <typename Field>
    Field* find(const char* name) const {
        return dialog_.findChild<Field*>(QString::fromLatin1(name));
    }

    const MessageDialog& dialog_;
};

MessageDialog::MessageDialog(Session& session, raft::ServerId from, raft::ServerId to, QWidget* parent)
    : QDialog(parent)
    , session_(session)
    , from_(from)
    , to_(to)
    , kind_(named("messageKind", new QComboBox))
    , form_(new QFormLayout)
    , prediction_(makeParagraph("foretold")) {
    setObjectName(QStringLiteral("messageDialog"));
    setWindowTitle(tr("A message from %1 to %2").arg(nameOf(session.cluster(), from), nameOf(session.cluster(), to)));
    for (const raft::MessageKind kind : raft::kMadeUpKinds)
        kind_->addItem(QString::fromLatin1(raft::messageKindName(kind)));
    auto* kinds = new QFormLayout;
    kinds->addRow(tr("Message"), kind_);
    prediction_->setMinimumHeight(4 * prediction_->fontMetrics().lineSpacing());
    prediction_->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    auto* buttons = new AnswerButtons(tr("Send"), this);
    send_ = &buttons->yes();
    auto* column = new QVBoxLayout(this);
    column->setSpacing(12);
    column->addLayout(kinds);
    column->addLayout(form_);
    column->addWidget(prediction_, 1);
    column->addWidget(buttons);
    connect(kind_, &QComboBox::currentIndexChanged, this, &MessageDialog::makeRows);
    connect(&session, &Session::momentChanged, this, &MessageDialog::predict);
    setMinimumWidth(460);
    // Room for the kind with the most rows, so that the dialog keeps its size when another kind is chosen.
    ensurePolished();
    QSize room;
    for (int kind = kind_->count() - 1; kind >= 0; --kind) {
        kind_->setCurrentIndex(kind);
        makeRows();
        layout()->activate();
        room = room.expandedTo(sizeHint());
    }
    resize(room.expandedTo(minimumSize()));
}

/// Replaces all rows by those of the chosen kind, with plausible values.
void MessageDialog::makeRows() {
    while (form_->rowCount() > 0)
        form_->removeRow(0);
    const auto kind = raft::kMadeUpKinds[static_cast<std::size_t>(kind_->currentIndex())];
    raft::action::Send plausible{raft::plausibleMessage(session_.cluster(), kind, from_, to_)};
    RowMaker rows(*this);
    raft::fields(rows, plausible);
    predict();
}

raft::action::Send MessageDialog::message() const {
    const auto kind = raft::kMadeUpKinds[static_cast<std::size_t>(kind_->currentIndex())];
    raft::action::Send send{raft::Message(from_, to_, 0, raft::emptyBody(kind))};
    RowReader rows(*this);
    raft::fields(rows, send);
    return send;
}

void MessageDialog::predict() {
    const auto* entries = findChild<QLineEdit*>(QStringLiteral("entries"));
    if (entries && !entriesIn(entries->text())) {
        prediction_->setText(tr("These are not entries. Enter their terms, separated by commas; a command may follow "
                                "its term: 2, 2 set x 1."));
        send_->setEnabled(false);
        return;
    }
    const raft::action::Send send = message();
    const QString impossible = session_.whyNot(send);
    send_->setEnabled(impossible.isEmpty());
    if (!impossible.isEmpty()) {
        prediction_->setText(impossible);
        return;
    }
    const auto predicted = raft::foretell(session_.cluster(), send);
    prediction_->setText(
        predicted ? tr("Correct behaviour: %1").arg(sayText(*predicted))
                  : tr("This message would not arrive now: %1").arg(errorText(predicted.error(), session_.cluster())));
}

void MessageDialog::accept() {
    if (session_.act(message()))
        QDialog::accept();
}

} // namespace raftarium
