// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/FieldWriter.h"

#include "raftcore/files/StepFields.h"

#include <type_traits>

// Writes each kind of field.

namespace raft {

Json millisecondsJson(Time time) {
    if (time % 1000 == 0)
        return time / 1000;
    return static_cast<double>(time) / 1000.0;
}

Json defectsJson(const Defects& defects) {
    Json names = Json::array();
    for (std::size_t i = 0; i < kDefects; ++i) {
        if (defects.has(static_cast<Defect>(i)))
            names.push_back(defectNames()[i]);
    }
    return names;
}

void FieldWriter::speed(const char* name, const std::optional<std::uint32_t>& speed) const {
    if (speed)
        json_[name] = *speed % kTrueSpeed == 0 ? Json(*speed / kTrueSpeed) : Json(*speed / double{kTrueSpeed});
}

void FieldWriter::times(const action::SetTiming& set) const {
    const Timing unused;
    forEachTime(unused, set, [this](const char* name, const auto&, const auto& change) {
        if (!change)
            return;
        if constexpr (std::is_same_v<decltype(change), const std::optional<TimeRange>&>)
            optionalRange(name, change);
        else if constexpr (std::is_same_v<decltype(change), const std::optional<Time>&>)
            time(name, *change);
        else if constexpr (std::is_same_v<decltype(change), const std::optional<TimerMode>&>)
            this->name(name, timerModeNames(), *change);
        else
            json_[name] = *change;
    });
}

static Json snapshotsJson(const SnapshotOptions& value) {
    Json json{{"everyEntries", value.everyEntries}, {"chunkBytes", value.chunkBytes}};
    if (value.keepEntries != 0)
        json["keepEntries"] = value.keepEntries;
    return json;
}

void FieldWriter::options(const action::SetOptions& set) const {
    forEachOption(set, set, [this](const char* name, const auto& value, const auto&, const OptionRange& range) {
        if (!value)
            return;
        if constexpr (std::is_same_v<decltype(value), const std::optional<SnapshotOptions>&>)
            json_[name] = !value->on ? Json(false) : snapshotsJson(*value);
        else
            json_[name] = *value == 0 && range.least == 0 ? Json(false) : Json(*value);
    });
}

void FieldWriter::weather(const char* name, const Weather& weather) const { json_[name] = weatherJson(weather); }

void FieldWriter::load(Load& load) {
    // A load that is off needs an explicit rate.
    if (!load.isOn())
        json_["rate"] = 0;
    fields(*this, load);
}

void FieldWriter::object(const char* name, action::MessageChoice& choice) const { json_[name] = fieldsJson(choice); }

void FieldWriter::entries(const char* name, const std::vector<Entry>& entries) const {
    for (const Entry& entry : entries)
        json_[name].push_back(startEntryJson(entry));
}

Json startEntryJson(const Entry& entry, bool asObject) {
    if (entry.command())
        return {{"term", entry.term}, {"command", entry.command()->text()}};
    return asObject ? Json{{"term", entry.term}} : Json(entry.term);
}

Json weatherJson(Weather weather, bool asObject) {
    if (const auto position = positionOf(weather); position && !asObject)
        return weatherNames()[*position];
    return fieldsJson(weather);
}

} // namespace raft
