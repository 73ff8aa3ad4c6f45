// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Ids.h"

#include <QDoubleSpinBox>

/// Input of numbers and logical durations.
namespace raftarium {

/// Microseconds of logical time per millisecond, the unit that users read and type.
inline constexpr double kMillisecond = 1000;

/// A field for milliseconds, with microsecond precision, up to raft::kMaximumStretch. It reports a value when editing
/// ends, not while typing, and shows no trailing zeros.
class TimeBox : public QDoubleSpinBox {
    Q_OBJECT

public:
    /// `least` is in milliseconds.
    TimeBox(const char* name, double least, QWidget* parent = nullptr);

    /// The entered value in microseconds.
    [[nodiscard]] raft::Time time() const;
    void setTime(raft::Time time);

    [[nodiscard]] QString textFromValue(double value) const override;
};

/// A field for an integer that also reports its value only when editing ends.
QSpinBox* makeCount(const char* name, std::uint32_t low, std::uint32_t high);

/// Two fields for a range, side by side. Moving one end past the other moves both, with one signal.
QWidget* makeRange(QDoubleSpinBox* low, QDoubleSpinBox* high);

} // namespace raftarium
