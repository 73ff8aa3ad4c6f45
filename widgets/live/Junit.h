// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <vector>

/// Test reports in JUnit's XML, which continuous integration shows.
namespace raftarium {

struct JunitCase {
    QString name;
    /// The kind of failure; empty if the case has passed.
    QString failure{};
    /// What went wrong. The first line is the failure's message.
    QString text{};
};

QByteArray junitReport(const QString& className, const std::vector<JunitCase>& cases);

} // namespace raftarium
