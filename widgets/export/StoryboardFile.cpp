// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/StoryboardFile.h"

#include "widgets/export/ExportSteps.h"
#include "widgets/export/PageFile.h"
#include "widgets/export/files/SearchablePdf.h"
#include "widgets/paint/PictureFont.h"
#include "widgets/paint/SheetPainter.h"
#include "widgets/scene/panels/Sentence.h"
#include "widgets/scene/picture/Sketch.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/Languages.h"

#include <QCoreApplication>
#include <QLocale>
#include <QPainter>
#include <QPdfWriter>

#include <algorithm>

// Lays out pages of text and pictures. Everything is drawn as a scene picture, so that paper matches the screen.

namespace raftarium {

namespace {

/// A4 in points, its margins, and the rows of a page.
constexpr double kWidth = 595;
constexpr double kHeight = 842;
constexpr double kMargin = 42;
constexpr int kRows = 2;
constexpr double kRow = (kHeight - 2 * kMargin) / kRows;
/// The maximum number of lines in a description, so that the settings below it stay on the page.
constexpr std::size_t kLongestDescription = 18;
constexpr std::size_t kMostPrinted = 2'000;

using scene::Font;
using scene::Weight;

/// Writes lines of text down a page.
class Column {
public:
    Column(const scene::Theme& theme, double left, double top, double width)
        : sketch_(theme, pictureMeasure())
        , left_(left)
        , y_(top)
        , width_(width) {}

    void add(const std::string& text, Font font, std::size_t mostLines = 40) {
        if (text.empty())
            return;
        for (const std::string& line : scene::wrapped(pictureMeasure(), text, font, width_, mostLines)) {
            y_ += 1.36 * font.size;
            sketch_.text({left_, y_ - 0.36 * font.size}, line, font, sketch_.theme().ink);
        }
    }
    /// Adds a name and, beside it, its value.
    void add(const QString& name, const QString& value) {
        const double before = y_;
        const Font small{11, Weight::semiBold};
        add(name.toStdString(), small, 1);
        const double after = std::exchange(y_, before);
        const double left = std::exchange(left_, left_ + 130);
        width_ -= 130;
        add(value.toStdString(), {11, Weight::regular});
        width_ += 130;
        left_ = left;
        y_ = std::max(after, y_);
    }
    void skip(double height) { y_ += height; }
    void rule() {
        sketch_.line({left_, y_}, {left_ + width_, y_}, {sketch_.theme().line, 0.7, {}});
        skip(8);
    }
    void paint(QPainter& painter, TextForm form) && {
        PicturePainter(form).paintPrimitives(painter,
                                             std::move(sketch_).layer(scene::LayerKind::words, true).primitives);
    }

private:
    scene::Sketch sketch_;
    double left_;
    double y_;
    double width_;
};

class Storyboard {
    Q_DECLARE_TR_FUNCTIONS(Storyboard)

public:
    Storyboard(ExportSource& source, const ExportSettings& settings)
        : source_(source)
        , settings_(settings)
        , form_(settings.text.value_or(TextForm::letters))
        , look_(boardLook(settings)) {
        look_.options = source.look({960, 540}, {}).options;
    }

    raft::Expected<QByteArray> file(const ExportProgress& progress) {
        const auto run = runText(source_, settings_.wholeRun);
        if (!run)
            return std::unexpected(run.error());
        std::vector<ExportedStep> moments;
        if (settings_.each == ExportEach::event) {
            for (const raft::EventIndex events : source_.notable())
                moments.push_back({source_.moment(events), {}});
        } else if (auto steps = exportedSteps(source_, progress)) {
            moments = std::move(*steps);
        } else {
            return std::unexpected(steps.error());
        }
        if (moments.size() > kMostPrinted)
            return raft::failure("--from",
                                 {QT_TRANSLATE_NOOP("text", "the storyboard would have %1 pictures"),
                                  {raft::number(std::uint64_t{moments.size()})}},
                                 {QT_TRANSLATE_NOOP("text", "allowed: at most %1; show a shorter stretch"),
                                  {raft::number(std::uint64_t{kMostPrinted})}});
        bool isWhole = false;
        QByteArray pdf = searchablePdf(QPageSize(QPageSize::A4), source_.title(), [&](QPdfWriter& writer) {
            writer.addFileAttachment(QStringLiteral("run.raft"), QByteArray::fromStdString(*run),
                                     QStringLiteral("application/json"));
            isWhole = paintPages(writer, moments, progress);
        });
        if (!isWhole)
            return cancelled();
        return pdf;
    }

private:
    /// False if it was cancelled.
    bool paintPages(QPdfWriter& writer, const std::vector<ExportedStep>& moments, const ExportProgress& progress) {
        QPainter painter(&writer);
        paintGround(painter);
        paintTitle(painter, moments.size());
        for (std::size_t i = 0; i < moments.size(); ++i) {
            if (!progress(0.1 + 0.9 * static_cast<double>(i) / static_cast<double>(moments.size())))
                return false;
            if (i % kRows == 0) {
                writer.newPage();
                paintGround(painter);
            }
            paintBoard(painter, i, moments[i]);
        }
        return true;
    }

    /// Paper is white; a dark storyboard is for screens.
    void paintGround(QPainter& painter) const {
        painter.fillRect(QRectF(0, 0, kWidth, kHeight), toQColor(look_.theme.stage));
    }

    void paintTitle(QPainter& painter, std::size_t boards) const {
        const raft::Scenario& run = source_.scenario();
        Column column(look_.theme, kMargin, 130, kWidth - 2 * kMargin);
        column.add(source_.title(), {26, Weight::bold});
        column.skip(6);
        column.add(run.author, {13, Weight::medium});
        column.skip(10);
        column.add(run.description, {13, Weight::regular}, kLongestDescription);
        column.skip(24);
        column.rule();
        const raft::ClusterConfiguration& cluster = run.cluster;
        const QLocale locale = spokenLocale();
        column.add(tr("Servers"), locale.toString(static_cast<qulonglong>(cluster.servers.size())));
        const bool areGuests = std::all_of(cluster.servers.begin(), cluster.servers.end(),
                                           [](const raft::StartingServer& server) { return server.guest; });
        // The timing settings of external servers are unknown.
        if (!areGuests)
            addTimes(column, cluster);
        column.add(tr("Time span"), tr("%1 to %2").arg(seconds(source_.from()), seconds(source_.to())));
        column.add(tr("Pictures"), locale.toString(static_cast<qulonglong>(boards)));
        column.skip(24);
        column.add(tr("The run is attached to this file. To open it in Raftarium: File → Open.").toStdString(),
                   {11, Weight::regular});
        std::move(column).paint(painter, form_);
    }

    static void addTimes(Column& column, const raft::ClusterConfiguration& cluster) {
        column.add(tr("Seed"), QString::number(cluster.seed));
        const raft::Timing& timing = cluster.timing;
        const bool isByHand = timing.electionTimers == raft::TimerMode::manual;
        column.add(tr("Election timeout"), isByHand ? tr("manual") : range(timing.electionTimeout));
        const bool beatsByHand = timing.heartbeats == raft::TimerMode::manual;
        column.add(tr("Heartbeat"), beatsByHand ? tr("manual") : milliseconds(timing.heartbeat));
        column.add(tr("Latency"), range(timing.link.latency));
    }

    static QString milliseconds(raft::Time time) { return tr("%1 ms").arg(figureText(raft::milliseconds(time))); }
    static QString range(const raft::TimeRange& range) {
        return range.low == range.high ? milliseconds(range.low)
                                       : tr("%1 to %2").arg(milliseconds(range.low), milliseconds(range.high));
    }
    [[nodiscard]] QString seconds(raft::EventIndex events) const {
        return tr("%1 s").arg(figureText(scene::secondsText(source_.timeline().history().timeAfter(events), 1'000)));
    }

    void paintBoard(QPainter& painter, std::size_t number, const ExportedStep& step) {
        const raft::Moment& moment = step.moment;
        const double top = kMargin + kRow * static_cast<double>(number % kRows);
        const double width = kWidth - 2 * kMargin;
        const double scale = width / look_.size.width;
        painter.save();
        painter.translate(kMargin, top);
        painter.scale(scale, scale);
        paintSheet(painter, source_.sheet(moment, look_, step.isCaption ? std::string() : step.text), form_);
        painter.setPen(QPen(toQColor(look_.theme.line), 1));
        painter.setBrush(Qt::NoBrush);
        painter.drawRect(QRectF(0, 0, look_.size.width, look_.size.height));
        painter.restore();
        Column column(look_.theme, kMargin, top + look_.size.height * scale + 2, width);
        std::string when = tr("%1 · event %2").arg(seconds(moment.events)).arg(moment.events).toStdString();
        if (source_.showsAllBranches() && moment.branch != raft::kMainBranch)
            when += " · " + source_.timeline().tree().nameOf(moment.branch);
        column.add(when, {10, Weight::medium}, 1);
        std::move(column).paint(painter, form_);
    }

    ExportSource& source_;
    const ExportSettings& settings_;
    TextForm form_;
    scene::SheetLook look_;
};

} // namespace

/// The size of a picture: tall enough for a caption above its sentence and the rule, and small enough that two fit on a
/// page.
static constexpr QSize kBoard(720, 508);

scene::SheetLook boardLook(const ExportSettings& settings) {
    scene::SheetLook look = lookOf(settings, kBoard, {scene::Part::stage, scene::Part::sentence, scene::Part::logs});
    look.size = {static_cast<double>(kBoard.width()), static_cast<double>(kBoard.height())};
    // On paper, outlines show what colours show on a screen.
    if (!settings.theme)
        look.theme = scene::makeTheme(scene::ThemeKind::highContrastLight);
    return look;
}

raft::Expected<QByteArray> storyboardFile(ExportSource& source, const ExportSettings& settings,
                                          const ExportProgress& progress) {
    return Storyboard(source, settings).file(progress);
}

} // namespace raftarium
