// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/dialog/ExportJob.h"

#include "widgets/controls/Setup.h"
#include "widgets/export/ExportSource.h"
#include "widgets/text/Catalogue.h"

#include <QElapsedTimer>
#include <QFileInfo>
#include <QProgressDialog>

#include <cmath>

namespace raftarium {

/// The time between two reports, in milliseconds.
static constexpr int kReportInterval = 50;
/// The time left is shown only after this many milliseconds, when it can be estimated.
static constexpr qint64 kEstimateAfter = 1'500;

QString exportErrorText(raft::Error error) {
    if (error.where.starts_with("--"))
        error.where.clear();
    return errorText(error);
}

/// The seconds left after `spent` milliseconds; -1 if it is too early to tell.
static int secondsLeftAt(double share, qint64 spent) {
    if (spent <= kEstimateAfter || share <= 0.01)
        return -1;
    return static_cast<int>(std::ceil(static_cast<double>(spent) * (1 - share) / share / 1000));
}

void ExportJob::start(const Writer& write) {
    job_.start([this, write](const BackgroundJob::Control& control) {
        QElapsedTimer since;
        since.start();
        qint64 reported = 0;
        const auto written = write([&](double share) {
            if (const qint64 spent = since.elapsed(); spent - reported >= kReportInterval) {
                reported = spent;
                control.report([this, share, spent] { emit progressed(share, secondsLeftAt(share, spent)); });
            }
            return control.keepRunning();
        });
        return [this, written] {
            const bool hasFailed = !written && !isCancelled(written.error());
            emit ended(written.value_or(QStringList()), hasFailed ? exportErrorText(written.error()) : QString());
        };
    });
}

void ExportJob::showProgress(QWidget* window) {
    constexpr int kWhole = 100;
    constexpr int kWidthInLines = 24;
    auto* dialog =
        named("exportProgress", new QProgressDialog(QFileInfo(path_).fileName(), tr("Cancel"), 0, kWhole, window));
    dialog->setWindowTitle(tr("Export"));
    dialog->setMinimumWidth(kWidthInLines * dialog->fontMetrics().height());
    dialog->setMinimumDuration(kEstimateAfter);
    dialog->setAttribute(Qt::WA_ShowWithoutActivating);
    dialog->setValue(0);
    connect(dialog, &QProgressDialog::canceled, this, &ExportJob::cancel);
    connect(this, &ExportJob::ended, dialog, &QObject::deleteLater);
    // The dialog would close at its maximum, and a video can take several passes.
    connect(this, &ExportJob::progressed, dialog, [dialog](double share) {
        if (!dialog->wasCanceled())
            dialog->setValue(static_cast<int>((kWhole - 1) * share));
    });
}

} // namespace raftarium
