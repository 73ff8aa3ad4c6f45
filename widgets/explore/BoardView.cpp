// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/explore/BoardView.h"

#include "raftcore/explore/logtable/WrittenLogs.h"
#include "widgets/controls/Handlers.h"
#include "widgets/text/JoinedText.h"
#include "widgets/views/stage/AccessibleItems.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QMenu>
#include <QPainter>

// Keys write into the current cell at once, without an editor, so that logs are typed like lines of text.

namespace raftarium {

using scene::Subject;

BoardView::BoardView(const Session& session, const Player& player, const ViewState& view) : view_(view) {
    setAccessibleName(tr("Terms of the entries"));
    setAccessibleDescription(tr("Type a term, then Space for the next cell and Enter for the next row; or paste lines "
                                "such as “S1: 1 1 2”. L makes the leader, S stops a server, C commits up to here. ? "
                                "asks which terms fit, and * leaves the rest of a row unknown."));
    setFocusPolicy(Qt::StrongFocus);
    claimKeys(*this, [](const QKeyEvent& key) { return key.matches(QKeySequence::Undo); });
    connect(&view, &ViewState::themeChanged, this, &BoardView::refresh);
    connect(&view, &ViewState::optionsChanged, this, &BoardView::refresh);
    new AccessibleItems(
        *this, session, player, view, [this] { return findItems(); }, [this](const scene::Id& id) { choose(id); });
}

void BoardView::refresh() {
    picture_ = scene::boardPicture(board_, view_.options(), view_.canvasFor(*this));
    AccessibleItems::of(this)->refresh();
    update();
}

void BoardView::edit(const std::function<void()>& change) {
    const scene::Board before = board_;
    change();
    const bool isChanged = board_.table != before.table || board_.stopped != before.stopped;
    board_.marked = isChanged ? std::vector<raft::TableCell>() : before.marked;
    moveTo(row(), column());
    if (!isChanged)
        return;
    history_.push_back(before);
    emit edited();
}

void BoardView::undo() {
    if (history_.empty())
        return;
    board_ = history_.back();
    history_.pop_back();
    moveTo(row(), column());
    emit edited();
}

void BoardView::setBoard(scene::Board board) {
    edit([&] { board_ = std::move(board); });
}

void BoardView::setFirstIndex(raft::Index index) {
    edit([&] { board_.table.notes.firstIndex = index; });
}

void BoardView::setLastTerm(raft::Term term) {
    edit([&] { board_.table.notes.premises.lastTerm = term; });
}

void BoardView::setServers(std::size_t servers) {
    edit([&] {
        raft::explore::TableNotes& notes = board_.table.notes;
        board_.table.logs.resize(servers);
        board_.stopped.erase(static_cast<raft::ServerId>(servers + 1));
        notes.premises.open.erase(static_cast<raft::ServerId>(servers + 1));
        std::erase_if(notes.premises.leaders, [servers](const auto& led) { return led.second > servers; });
        if (notes.leader > servers)
            notes.leader = 0;
        if (notes.currentTerms.size() > 1)
            notes.currentTerms.resize(servers, raft::Term{notes.currentTerms.back()});
    });
}

void BoardView::mark(const std::vector<raft::TableCell>& cells) {
    board_.marked = cells;
    refresh();
}

QRect BoardView::placeOf(const scene::Id& id) const {
    const scene::HitShape* hit = picture_.hitShape(id);
    return hit ? toQRect(scene::bounds(*hit)).toAlignedRect() : QRect();
}

/// The term in a cell or of a server; 0 if there is none.
raft::Term BoardView::termAt(const scene::Id& id) const {
    const std::vector<raft::Term>& terms = board_.table.notes.currentTerms;
    if (id.subject == Subject::term)
        return terms.empty() ? 0 : terms[std::min<std::size_t>(id.server, terms.size()) - 1];
    const std::vector<raft::Term>& log = board_.table.logs[id.server - 1];
    const auto place = static_cast<std::size_t>(id.number - board_.table.notes.firstIndex);
    return place < log.size() ? log[place] : 0;
}

std::vector<AccessibleItem> BoardView::findItems() const {
    std::vector<AccessibleItem> items;
    for (raft::ServerId server = 1; server <= board_.table.logs.size(); ++server) {
        const auto add = [&](const scene::Id& id, const QString& what, const QString& state) {
            const bool isOpen =
                termAt(id) == raft::explore::kOpenCell ||
                (termAt(id) == 0 && id.subject == Subject::entry && board_.table.notes.premises.open.contains(server));
            QStringList words{QStringLiteral("S%1").arg(server), what,
                              isOpen            ? tr("unknown")
                              : termAt(id) == 0 ? tr("empty")
                                                : tr("term %1").arg(termAt(id)),
                              state};
            words.removeAll(QString());
            items.push_back({id, clauses(words), placeOf(id), id == board_.cursor});
        };
        add({Subject::term, server, 0, 0}, QStringLiteral("currentTerm"),
            board_.stopped.contains(server)       ? tr("stopped")
            : board_.table.notes.leader == server ? tr("leader")
                                                  : QString());
        for (raft::Index index = board_.table.notes.firstIndex; index <= board_.lastToType(); ++index) {
            const bool isMarked =
                std::count(board_.marked.begin(), board_.marked.end(), raft::TableCell{server, index}) > 0;
            add(scene::entryId(server, index), tr("index %1").arg(index),
                isMarked                                ? tr("marked")
                : index == board_.table.notes.committed ? tr("Committed up to here")
                                                        : QString());
        }
    }
    return items;
}

int BoardView::column() const {
    const raft::Index first = board_.table.notes.firstIndex;
    return board_.cursor.subject == Subject::term ? -1
                                                  : static_cast<int>(std::max(board_.cursor.number, first) - first);
}

void BoardView::moveTo(int row, int column) {
    const auto server = static_cast<raft::ServerId>(std::clamp(row + 1, 1, static_cast<int>(board_.table.logs.size())));
    board_.cursor = column < 0
                        ? scene::Id{Subject::term, server, 0, 0}
                        : scene::entryId(server, std::min(board_.table.notes.firstIndex + column, board_.lastToType()));
    isTyping_ = false;
    refresh();
}

void BoardView::choose(const scene::Id& id) {
    if (id.server != 0 && id.subject == Subject::folded)
        moveTo(static_cast<int>(id.server) - 1, 0);
    else if (id.server != 0)
        moveTo(static_cast<int>(id.server) - 1,
               id.subject == Subject::entry ? static_cast<int>(id.number - board_.table.notes.firstIndex) : -1);
}

void BoardView::paintEvent(QPaintEvent* /*event*/) {
    QPainter painter(this);
    painter_.paint(painter, picture_);
}

void BoardView::resizeEvent(QResizeEvent* /*event*/) { refresh(); }

/// A click on a disc goes from follower to leader, to stopped, and back; one on an index moves the commit mark.
void BoardView::mousePressEvent(QMouseEvent* event) {
    const scene::Id thing = picture_.hitTest(event->position().x(), event->position().y()).value_or(scene::Id());
    choose(thing);
    if (event->button() != Qt::LeftButton)
        return;
    if (thing.subject == Subject::committed)
        toggleCommitted(thing.number);
    else if (thing.subject == Subject::server) {
        if (board_.table.notes.leader == thing.server || board_.stopped.contains(thing.server))
            toggleStopped();
        else
            toggleLeader();
    }
}

void BoardView::contextMenuEvent(QContextMenuEvent* event) {
    const scene::Id at = board_.cursor;
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const auto add = [&](const QString& text, Qt::Key key, bool isOn) {
        QAction* entry =
            menu->addAction(text + u'\t' + QKeySequence(key).toString(), this, [this, key] { takeKey(key); });
        entry->setCheckable(true);
        entry->setChecked(isOn);
    };
    add(tr("S%1 leads").arg(at.server), Qt::Key_L, board_.table.notes.leader == at.server);
    add(tr("S%1 is stopped").arg(at.server), Qt::Key_S, board_.stopped.contains(at.server));
    if (at.subject == Subject::entry)
        add(tr("Committed up to here"), Qt::Key_C, board_.table.notes.committed == at.number);
    add(tr("The rest of this row is unknown"), Qt::Key_Asterisk, board_.table.notes.premises.open.contains(at.server));
    offerLedTerms(*menu->addMenu(tr("Terms that S%1 led").arg(at.server)));
    menu->addAction(tr("Paste"), this, &BoardView::paste);
    menu->popup(event->reason() == QContextMenuEvent::Keyboard ? mapToGlobal(placeOf(at).center())
                                                               : event->globalPos());
}

void BoardView::offerLedTerms(QMenu& menu) {
    const raft::ServerId server = board_.cursor.server;
    const raft::Premises& premises = board_.table.notes.premises;
    const raft::Term last = std::max(premises.lastTerm, raft::explore::highestTermOf(board_.table) + 1);
    for (raft::Term term = 1; term <= std::min(last, raft::explore::kHighestTableTerm); ++term) {
        const bool hasLed = premises.leaders.contains(term) && premises.leaders.at(term) == server;
        QAction* entry = menu.addAction(tr("S%1 led term %2").arg(server).arg(term), this, [=, this] {
            edit([&] {
                auto& leaders = board_.table.notes.premises.leaders;
                leaders.erase(term);
                if (!hasLed)
                    leaders[term] = server;
            });
        });
        entry->setCheckable(true);
        entry->setChecked(hasLed);
    }
}

void BoardView::keyPressEvent(QKeyEvent* event) {
    if (event->matches(QKeySequence::Paste))
        paste();
    else if (event->matches(QKeySequence::Copy))
        QGuiApplication::clipboard()->setText(
            QString::fromStdString(raft::explore::textOf(board_.table.logs, board_.table.notes)));
    else if (event->matches(QKeySequence::Undo))
        undo();
    else if (event->modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier) || !takeKey(event->key()))
        event->ignore();
}

bool BoardView::takeKey(int key) {
    if (key >= Qt::Key_0 && key <= Qt::Key_9) {
        const raft::Term term = (isTyping_ ? 10 * termAt(board_.cursor) : 0) + (key - Qt::Key_0);
        write(term);
        isTyping_ = term > 0 && term < 10;
    } else if (key == Qt::Key_Space || key == Qt::Key_Comma || key == Qt::Key_Right || key == Qt::Key_Left) {
        moveTo(row(), column() + (key == Qt::Key_Left ? -1 : 1));
    } else if (key == Qt::Key_Up || key == Qt::Key_Down) {
        moveTo(row() + (key == Qt::Key_Up ? -1 : 1), column());
    } else if (key == Qt::Key_Home || key == Qt::Key_End) {
        moveTo(row(), key == Qt::Key_Home ? 0 : static_cast<int>(board_.table.logs[row()].size()));
    } else if (key == Qt::Key_Return || key == Qt::Key_Enter) {
        moveTo(row() + 1, std::min(0, column()));
    } else if (key == Qt::Key_Delete || key == Qt::Key_Backspace) {
        if (column() >= 0 && termAt(board_.cursor) == 0 &&
            board_.table.notes.premises.open.contains(board_.cursor.server))
            return takeKey(Qt::Key_Asterisk);
        if (key == Qt::Key_Backspace && termAt(board_.cursor) == 0 && column() > 0)
            moveTo(row(), column() - 1);
        write(0);
    } else if (key == Qt::Key_L || key == Qt::Key_S) {
        if (key == Qt::Key_L)
            toggleLeader();
        else
            toggleStopped();
    } else if (key == Qt::Key_Question && column() >= 0) {
        write(raft::explore::kOpenCell);
    } else if (key == Qt::Key_Asterisk) {
        toggleOpen();
    } else if (key == Qt::Key_C) {
        toggleCommitted(board_.cursor.number);
    } else {
        return false;
    }
    return true;
}

/// A table has terms for all servers or for none. So the first that is typed goes to all, and erasing one erases all.
void BoardView::write(raft::Term term) {
    edit([&] {
        std::vector<raft::Term>& terms = board_.table.notes.currentTerms;
        if (column() >= 0) {
            std::vector<raft::Term>& log = board_.table.logs[row()];
            log.resize(std::max(log.size(), static_cast<std::size_t>(column()) + 1));
            log[column()] = term;
            while (!log.empty() && log.back() == 0)
                log.pop_back();
        } else if (term == 0 || terms.empty() || (isTyping_ && terms.size() == 1)) {
            terms.assign(term == 0 ? 0 : 1, term);
        } else {
            terms.resize(board_.table.logs.size(), raft::Term{terms.back()});
            terms[row()] = term;
        }
    });
}

void BoardView::toggleOpen() {
    edit([this, server = board_.cursor.server] {
        if (raft::ServerSet& open = board_.table.notes.premises.open; !open.erase(server))
            open.insert(server);
    });
}

void BoardView::toggleLeader() {
    edit([this, server = board_.cursor.server] {
        board_.table.notes.leader = board_.table.notes.leader == server ? 0 : server;
        board_.stopped.erase(server);
    });
}

void BoardView::toggleStopped() {
    edit([this, server = board_.cursor.server] {
        if (board_.stopped.contains(server))
            board_.stopped.erase(server);
        else
            board_.stopped.insert(server);
        if (board_.table.notes.leader == server)
            board_.table.notes.leader = 0;
    });
}

void BoardView::toggleCommitted(raft::Index index) {
    edit([&] { board_.table.notes.committed = board_.table.notes.committed == index ? 0 : index; });
}

/// Text with several logs replaces the board; a single log replaces the current row.
void BoardView::paste() {
    const std::string text = QGuiApplication::clipboard()->text().toStdString();
    const auto pasted = raft::explore::tableFrom(text);
    if (!pasted) {
        emit refused(pasted.error());
        return;
    }
    const std::vector<raft::explore::WrittenLog> written = raft::explore::readLogs(text)->logs;
    if (written.size() > 1 || pasted->notes != raft::explore::TableNotes{.premises = {pasted->notes.premises.open}})
        return setBoard({*pasted});
    const std::size_t server = written.front().isNumbered ? written.front().server : board_.cursor.server;
    setServers(std::max(server, board_.table.logs.size()));
    edit([&] {
        board_.table.setRow(static_cast<raft::ServerId>(server), written.front().terms, written.front().isOpen);
    });
}

} // namespace raftarium
