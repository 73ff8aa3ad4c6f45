// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/live/Junit.h"

#include <QXmlStreamWriter>
#include <algorithm>

// Writes all cases as one suite.

namespace raftarium {

QByteArray junitReport(const QString& className, const std::vector<JunitCase>& cases) {
    const auto hasFailed = [](const JunitCase& each) { return !each.failure.isEmpty(); };
    QByteArray text;
    QXmlStreamWriter xml(&text);
    xml.setAutoFormatting(true);
    xml.writeStartDocument();
    xml.writeStartElement(QStringLiteral("testsuite"));
    xml.writeAttribute(QStringLiteral("name"), QStringLiteral("raftarium"));
    xml.writeAttribute(QStringLiteral("tests"), QString::number(cases.size()));
    xml.writeAttribute(QStringLiteral("failures"),
                       QString::number(std::count_if(cases.begin(), cases.end(), hasFailed)));
    for (const JunitCase& each : cases) {
        xml.writeStartElement(QStringLiteral("testcase"));
        xml.writeAttribute(QStringLiteral("classname"), className);
        xml.writeAttribute(QStringLiteral("name"), each.name);
        if (hasFailed(each)) {
            xml.writeStartElement(QStringLiteral("failure"));
            xml.writeAttribute(QStringLiteral("type"), each.failure);
            xml.writeAttribute(QStringLiteral("message"), each.text.section(QLatin1Char('\n'), 0, 0));
            xml.writeCharacters(each.text);
            xml.writeEndElement();
        }
        xml.writeEndElement();
    }
    xml.writeEndDocument();
    return text;
}

} // namespace raftarium
