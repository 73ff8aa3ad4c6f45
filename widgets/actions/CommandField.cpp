// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/actions/CommandField.h"

#include "raftcore/explain/Explain.h"
#include "raftcore/simulation/actions/ClientActions.h"
#include "widgets/controls/Handlers.h"
#include "widgets/controls/Setup.h"
#include "widgets/paint/PicturePainter.h"
#include "widgets/text/ActionWords.h"
#include "widgets/text/Catalogue.h"

#include <QAbstractItemView>
#include <QCompleter>
#include <QKeyEvent>
#include <QPainter>
#include <QStringListModel>

#include <QPointer>
#include <QToolButton>
#include <set>
#include <utility>

// A line edit with a history, and a hint at its end that says where Enter sends the command.

namespace raftarium {

static constexpr qsizetype kLongestHistory = 200;
static constexpr int kHintGap = 10;
/// The hint is shortened to leave at least this much room for the command, in logical pixels.
static constexpr int kRoomForText = 110;

CommandField::CommandField(Session& session, const ViewState& view, QWidget* parent)
    : QLineEdit(parent)
    , session_(session)
    , view_(view)
    , completions_(new QStringListModel(this))
    , send_(makeQuietButton("sendCommand", tr("Send"))) {
    setObjectName(QStringLiteral("command"));
    setAccessibleName(tr("Command for the store"));
    setPlaceholderText(QStringLiteral("set x 1"));
    send_->setParent(this);
    send_->setCursor(Qt::ArrowCursor);
    send_->setFocusPolicy(Qt::NoFocus);
    connect(send_, &QToolButton::clicked, this, [this] {
        submit(target_);
        // The click has given the field the focus. It keeps it only for correcting a command that was refused.
        if (text().isEmpty())
            emit left();
    });
    setToolTip(tr("set KEY VALUE, get KEY, del KEY, cas KEY EXPECTED NEW (press : to come here; Shift+Enter sends to "
                  "the selected server)"));
    setMinimumWidth(240);
    setMaximumWidth(470);
    auto* completer = new QCompleter(completions_, this);
    completer->setCompletionMode(QCompleter::PopupCompletion);
    setCompleter(completer);
    connect(this, &QLineEdit::textEdited, this, [this] { completions_->setStringList(candidates()); });
    connect(&session, &Session::momentChanged, this, &CommandField::lookForAnswer);
    connect(&session, &Session::runReplaced, this, [this] {
        request_ = 0;
        target_ = 0;
        setPlaceholderText(QStringLiteral("set x 1"));
    });
    // The destination changes with the leader.
    connect(&session, &Session::momentChanged, this, [this, shown = QString()]() mutable {
        if (std::exchange(shown, destination()) != shown)
            makeRoom();
    });
    makeRoom();
}

QString CommandField::destination() const {
    const auto name = [this](raft::ServerId id) { return nameOf(session_.cluster(), id); };
    if (target_ != 0 && session_.cluster().findHost(target_))
        return tr("to %1").arg(name(target_));
    const raft::ServerId leader = session_.cluster().leader();
    const QString whole = leader == 0 ? tr("to the leader; there is none") : tr("to the leader, %1").arg(name(leader));
    const bool fits = width() - send_->sizeHint().width() - fontMetrics().horizontalAdvance(whole) > kRoomForText;
    return fits ? whole : leader == 0 ? tr("no leader") : tr("to %1").arg(name(leader));
}

void CommandField::makeRoom() {
    const int button = send_->sizeHint().width();
    send_->setGeometry(width() - button - 2, 2, button, height() - 4);
    const int both = button + fontMetrics().horizontalAdvance(destination()) + kHintGap + 6;
    setTextMargins(
        4, 0, width() - both > fontMetrics().horizontalAdvance(placeholderText()) + 2 * kHintGap ? both : button, 0);
    update();
}

void CommandField::paintEvent(QPaintEvent* event) {
    QLineEdit::paintEvent(event);
    if (textMargins().right() <= send_->width())
        return;
    QPainter painter(this);
    painter.setPen(toQColor(view_.theme().soft));
    painter.drawText(rect().adjusted(0, 0, -kHintGap - send_->width(), 0), Qt::AlignRight | Qt::AlignVCenter,
                     destination());
}

void CommandField::openFor(raft::ServerId server) {
    target_ = server;
    makeRoom();
    setFocus(Qt::ShortcutFocusReason);
    selectAll();
}

void CommandField::resizeEvent(QResizeEvent* event) {
    QLineEdit::resizeEvent(event);
    makeRoom();
}

void CommandField::focusOutEvent(QFocusEvent* event) {
    QLineEdit::focusOutEvent(event);
    if (event->reason() != Qt::PopupFocusReason && event->reason() != Qt::ActiveWindowFocusReason) {
        target_ = 0;
        makeRoom();
    }
}

bool CommandField::event(QEvent* event) {
    constexpr std::array kPassedOn{Qt::Key_Right, Qt::Key_Left, Qt::Key_Space,
                                   Qt::Key_Home,  Qt::Key_End,  Qt::Key_Colon};
    if (event->type() != QEvent::ShortcutOverride)
        return QLineEdit::event(event);
    const auto& press = *static_cast<QKeyEvent*>(event);
    // On Linux, a field would take the keys for "Export" and "Add to lecture" as End and Delete.
    const bool isOfTheMenu =
        press.modifiers() == Qt::ControlModifier && (press.key() == Qt::Key_E || press.key() == Qt::Key_D);
    if (isOfTheMenu ||
        (text().isEmpty() && std::find(kPassedOn.begin(), kPassedOn.end(), press.key()) != kPassedOn.end())) {
        event->ignore();
        return true;
    }
    return QLineEdit::event(event);
}

void CommandField::keyPressEvent(QKeyEvent* event) {
    const QAbstractItemView* list = completer()->popup();
    if (isEnterPress(*event) && list->isVisible() && list->currentIndex().isValid()) {
        // The completer offers the field each key first. Ignoring Enter lets the completer accept its selected word.
        event->ignore();
        return;
    }
    switch (event->key()) {
    case Qt::Key_Return:
    case Qt::Key_Enter:
        submit(event->modifiers().testFlag(Qt::ShiftModifier) ? view_.selectedServer() : target_);
        break;
    case Qt::Key_Up:
        recall(-1);
        break;
    case Qt::Key_Down:
        recall(1);
        break;
    case Qt::Key_Escape:
        target_ = 0;
        makeRoom();
        emit left();
        break;
    default:
        QLineEdit::keyPressEvent(event);
    }
}

void CommandField::submit(raft::ServerId server) {
    // An open list would swallow the next click.
    completer()->popup()->hide();
    const QString line = text().trimmed().isEmpty() ? placeholderText() : text().trimmed();
    const auto command = raft::Command::parse(line.toStdString());
    if (!command) {
        emit answered(errorText(command.error(), session_.cluster()));
        return;
    }
    // A presentation's field can be gone when a live server answers.
    const auto follow = [this, isThere = QPointer(this)] {
        if (!isThere)
            return;
        request_ = session_.cluster().requests().size();
        outcome_.clear();
        setPlaceholderText(QStringLiteral("set x %1").arg(request_ + 1));
        lookForAnswer();
    };
    if (const QString why = session_.tryToAct(raft::action::Submit{*command, server}, follow); !why.isEmpty()) {
        emit answered(server == 0 && session_.cluster().leader() == 0
                          ? tr("“%1” was not sent, because there is no leader.").arg(line)
                          : why);
        return;
    }
    history_.removeAll(line);
    history_.append(line);
    if (history_.size() > kLongestHistory)
        history_.removeFirst();
    recalled_ = history_.size();
    clear();
    // There, Enter has another job.
    if (view_.options().presentation || view_.options().lesson.isOpen)
        emit left();
}

void CommandField::recall(int step) {
    recalled_ = std::clamp<qsizetype>(recalled_ + step, 0, history_.size());
    setText(history_.value(recalled_));
}

QStringList CommandField::candidates() const {
    const QString line = text();
    const qsizetype space = line.indexOf(QLatin1Char(' '));
    if (space < 0)
        return {QStringLiteral("set "), QStringLiteral("get "), QStringLiteral("del "), QStringLiteral("cas ")};
    if (line.indexOf(QLatin1Char(' '), space + 1) >= 0)
        return {};
    std::set<std::string> keys;
    for (const raft::Host& host : session_.cluster().hosts())
        host.store.keys().forEach([&keys](const std::string& key, const std::string&) { keys.insert(key); });
    QStringList lines;
    // A list with nothing to add would only swallow the click on Send.
    keys.erase(line.mid(space + 1).toStdString());
    for (const std::string& key : keys)
        lines += line.left(space + 1) + QString::fromStdString(key);
    return lines;
}

/// Only a change is told, so that an old answer does not replace the refusal of a later command.
void CommandField::lookForAnswer() {
    const auto& requests = session_.cluster().requests();
    // Before the command was submitted, there is no result.
    const QString now =
        request_ == 0 || request_ > requests.size()
            ? QString()
            : sayText(raft::outcome(requests[static_cast<std::size_t>(request_ - 1)], session_.cluster()));
    if (std::exchange(outcome_, now) != now)
        emit answered(now);
}

} // namespace raftarium
