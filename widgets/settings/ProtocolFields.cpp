// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/settings/ProtocolFields.h"

#include "widgets/controls/Entry.h"
#include "widgets/controls/Setup.h"
#include "widgets/controls/TimeBox.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QLabel>
#include <QMouseEvent>
#include <QSignalBlocker>
#include <QSpinBox>

#include <type_traits>

// Each field writes its own option and reports which one has changed.

namespace raftarium {

/// The text of a switch. Unlike a check box's own text, it can wrap; clicking it toggles the switch.
class SwitchWords : public QLabel {
public:
    SwitchWords(const QString& words, QCheckBox* box) : QLabel(words), box_(box) { setWordWrap(true); }

protected:
    void mousePressEvent(QMouseEvent* event) override { event->accept(); }
    void mouseReleaseEvent(QMouseEvent* event) override {
        if (event->button() == Qt::LeftButton && rect().contains(event->position().toPoint()))
            box_->click();
    }

private:
    QCheckBox* box_;
};

/// The change of one option, by its name in files.
template <typename Value>
static raft::action::SetOptions changeOf(std::string_view option, Value value) {
    raft::action::SetOptions set;
    raft::forEachOption(set, set, [&](const char* name, auto& change, const auto&...) {
        if constexpr (std::is_same_v<decltype(change), std::optional<Value>&>) {
            if (name == option)
                change = value;
        }
    });
    return set;
}

ProtocolFields::ProtocolFields(QWidget* parent) : QWidget(parent), form_(new QFormLayout(this)) {
    form_->setContentsMargins({});
    form_->setRowWrapPolicy(QFormLayout::WrapLongRows);
    addSwitch("noOp", tr("A new leader appends a no-op (§8)"));
    addSwitch("acceleratedBackoff", tr("Refusals let nextIndex skip whole terms (§5.3)"));
    addSwitch("leaderStickiness", tr("Servers that hear from a leader ignore RequestVote (§6)"));
    addSwitch("preVote", tr("Ask before an election (PreVote, dissertation 9.6)"));
    addSwitch("checkQuorum", tr("A leader without a majority steps down (CheckQuorum, dissertation 6.2)"));
    addSwitch("leadershipTransfer", tr("A leader can transfer its leadership (dissertation 3.10)"));
    addSwitch("readIndex", tr("Reads without log entries (ReadIndex, §8, dissertation 6.4)"));
    addSwitch("leaseReads", tr("Leaders answer reads by lease (dissertation 6.4.1)"));
    addSwitch("sessions", tr("Clients number and retry their commands (§8)"));
    addSwitch("jointConsensus", tr("Membership changes by joint consensus (§6)"));
    addSwitch("singleServerChanges", tr("Membership changes one server at a time (dissertation 4.1)"));
    addSwitch("electionPriority", tr("Servers of higher priority campaign first"));
    addSwitch("applyTimeConfiguration", tr("Configurations take effect when applied"));
    addSwitch("asyncWrites", tr("Leaders replicate while writing to disk (dissertation 10.2.1)"));
    addSwitch("stepDownWhenFull", tr("A leader whose disk is full steps down"));
    addNumber("entriesPerMessage", tr("Entries per message, at most"), 1, raft::kMaximumEntriesPerMessage);
    addNumber("pipelining", tr("Pipelining: messages in flight (dissertation 10.2.2)"), 0, raft::kMaximumWindow);
    addNumber("batching", tr("Batching: entries per message (dissertation 10.2.2)"), 0,
              raft::kMaximumEntriesPerMessage);
    addNumber("bytesPerMessage", tr("Entry bytes per message"), 0, raft::kMaximumByteLimit);
    addNumber("inFlightBytes", tr("Bytes in flight to a follower"), 0, raft::kMaximumByteLimit);
    addNumber("uncommittedEntries", tr("Uncommitted entries, at most"), 0, raft::kMaximumUncommitted);
    addSnapshots();
    setOptions({});
}

QCheckBox* ProtocolFields::addBox(const char* name, const QString& words) {
    auto* box = named(name, new QCheckBox);
    box->setAccessibleName(words);
    auto* row = makeRow(nullptr, {}, 6);
    row->addWidget(box, 0, Qt::AlignTop);
    row->addWidget(new SwitchWords(words, box), 1);
    form_->addRow(row);
    return box;
}

QSpinBox* ProtocolFields::addBox(const char* name, const QString& words, std::uint32_t low, std::uint32_t high) {
    QSpinBox* box = makeCount(name, low, high);
    form_->addRow(words, box);
    return box;
}

/// Leases need two other options: turning leases on turns both on, and turning either off turns leases off.
void ProtocolFields::addSwitch(const char* option, const QString& words) {
    switches_[option] = addBox(option, words);
    connect(switches_[option], &QCheckBox::clicked, this, [this, option](bool on) {
        raft::action::SetOptions set = changeOf(option, on);
        if (set.leaseReads == true)
            set.leaderStickiness = set.checkQuorum = true;
        if (options_.leaseReads && (set.leaderStickiness == false || set.checkQuorum == false))
            set.leaseReads = false;
        setOptions(set.appliedTo(options_));
        emit changed(set);
    });
}

/// If the lowest value is 0, it means that the option is off.
void ProtocolFields::addNumber(const char* option, const QString& words, std::uint32_t low, std::uint32_t high) {
    numbers_[option] = addBox(option, words, low, high);
    if (low == 0)
        numbers_[option]->setSpecialValueText(tr("off"));
    connect(numbers_[option], &QSpinBox::valueChanged, this,
            [this, option](int value) { take(changeOf(option, static_cast<std::uint32_t>(value))); });
}

void ProtocolFields::addSnapshots() {
    snapshots_ = addBox("snapshots", tr("Snapshots replace old entries (§7)"));
    snapshotNumbers_ = {
        addBox("snapshotEveryEntries", tr("Snapshot after this many entries"), 0, raft::kMaximumSnapshotEntries),
        addBox("snapshotChunkBytes", tr("Snapshot bytes per message"), 1, raft::kMaximumChunkBytes),
        addBox("snapshotKeepEntries", tr("Old entries kept after a snapshot"), 0, raft::kMaximumSnapshotEntries)};
    snapshotNumbers_[0]->setSpecialValueText(tr("when told to"));
    snapshotNumbers_[2]->setSpecialValueText(tr("none"));
    connect(snapshots_, &QCheckBox::clicked, this, &ProtocolFields::snapshotsChanged);
    for (QSpinBox* box : snapshotNumbers_)
        connect(box, &QSpinBox::valueChanged, this, &ProtocolFields::snapshotsChanged);
}

void ProtocolFields::snapshotsChanged() {
    const auto number = [this](std::size_t place) {
        return static_cast<std::uint32_t>(snapshotNumbers_.at(place)->value());
    };
    const bool isOn = snapshots_->isChecked();
    for (QSpinBox* box : snapshotNumbers_)
        box->setEnabled(isOn);
    raft::action::SetOptions set;
    set.snapshots = isOn ? raft::SnapshotOptions{true, number(0), number(1), number(2)} : raft::SnapshotOptions();
    take(set);
}

void ProtocolFields::take(const raft::action::SetOptions& set) {
    options_ = set.appliedTo(options_);
    emit changed(set);
}

void ProtocolFields::setOptions(const raft::Options& options) {
    options_ = options;
    const auto show = [](QSpinBox* box, std::uint32_t value) {
        const QSignalBlocker quiet(box);
        if (!box->hasFocus())
            box->setValue(static_cast<int>(value));
    };
    raft::forEachOption(options, options, [&]<typename Value>(const char* name, const Value& value, const auto&...) {
        if constexpr (std::is_same_v<Value, bool>)
            switches_.at(name)->setChecked(value);
        else if constexpr (std::is_same_v<Value, std::uint32_t>)
            show(numbers_.at(name), value);
    });
    const raft::SnapshotOptions& snapshots = options.snapshots;
    snapshots_->setChecked(snapshots.on);
    show(snapshotNumbers_[0], snapshots.everyEntries);
    show(snapshotNumbers_[1], snapshots.chunkBytes);
    show(snapshotNumbers_[2], snapshots.keepEntries);
    for (QSpinBox* box : snapshotNumbers_)
        box->setEnabled(snapshots.on);
}

void ProtocolFields::limitToOneServer() {
    for (const auto& [option, box] : switches_) {
        if (raft::action::isCommonOption(option))
            enableUnless(*box, tr("This can only be set for all servers."));
    }
}

} // namespace raftarium
