// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/exercises/Exercise.h"
#include "widgets/text/Catalogue.h"

#include <QComboBox>

// The lists in which people choose a kind and a level.

namespace raftarium {

class KindList : public QComboBox {
public:
    KindList() {
        setObjectName(QStringLiteral("exerciseKind"));
        setAccessibleName(sayText(QT_TRANSLATE_NOOP("text", "Kind of exercise")));
        addItem(sayText(raft::exercises::kAllKinds));
        for (const char* title : raft::exercises::kKindTitles)
            addItem(sayText(title));
    }

    /// Nothing for all kinds.
    std::optional<raft::exercises::Kind> kind() const {
        return currentIndex() == 0 ? std::nullopt
                                   : std::optional(static_cast<raft::exercises::Kind>(currentIndex() - 1));
    }
    void setKind(std::optional<raft::exercises::Kind> kind) { setCurrentIndex(kind ? static_cast<int>(*kind) + 1 : 0); }
};

class LevelList : public QComboBox {
public:
    LevelList() {
        setObjectName(QStringLiteral("exerciseLevel"));
        setAccessibleName(sayText(QT_TRANSLATE_NOOP("text", "Level")));
        for (const char* title : raft::exercises::kLevelTitles)
            addItem(sayText(title));
    }

    std::size_t level() const { return static_cast<std::size_t>(currentIndex()) + 1; }
    void setLevel(std::size_t level) { setCurrentIndex(static_cast<int>(level) - 1); }
};

} // namespace raftarium
