// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/dialog/ExportDialog.h"

#include "widgets/controls/MessageBox.h"
#include "widgets/controls/SaveDialog.h"
#include "widgets/controls/Setup.h"
#include "widgets/export/BrowserProgram.h"
#include "widgets/export/Export.h"
#include "widgets/export/VideoFile.h"
#include "widgets/export/dialog/ExportChoices.h"
#include "widgets/export/dialog/ExportJob.h"
#include "widgets/export/dialog/ExportPlanner.h"
#include "widgets/export/dialog/ExportPreview.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/FileNames.h"

#include <QApplication>
#include <QDir>
#include <QFileInfo>
#include <QGridLayout>
#include <QLineEdit>
#include <QListWidget>
#include <QPainter>
#include <QProgressBar>
#include <QSlider>
#include <QStandardPaths>
#include <QStyledItemDelegate>

#include <QCoreApplication>
#include <algorithm>
#include <array>

// The kinds are on the left, the preview beside them, and the choices for the selected kind below the preview.

namespace raftarium {

namespace {

/// Draws a kind of export: its name, and a few words below it.
class KindDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& /*index*/) const override {
        return {0, option.fontMetrics.height() * 2 + 22};
    }
    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const QStyle* style = option.widget ? option.widget->style() : QApplication::style();
        style->drawPrimitive(QStyle::PE_PanelItemViewItem, &option, painter, option.widget);
        const QRect place = option.rect.adjusted(14, 9, -8, -9);
        const QString words = index.data(Qt::UserRole).toString();
        // A narrow list shows only the name.
        const bool hasRoom = option.fontMetrics.horizontalAdvance(words) <= place.width();
        painter->save();
        QFont font = option.font;
        font.setWeight(QFont::DemiBold);
        painter->setFont(font);
        painter->setPen(option.palette.color(QPalette::Text));
        painter->drawText(place, Qt::AlignLeft | (hasRoom ? Qt::AlignTop : Qt::AlignVCenter), index.data().toString());
        if (hasRoom) {
            painter->setFont(option.font);
            painter->setPen(option.palette.color(QPalette::PlaceholderText));
            painter->drawText(place, Qt::AlignLeft | Qt::AlignBottom, words);
        }
        painter->restore();
    }
};

QDir folderFor(const QString& file) {
    for (const QString& folder :
         {file.isEmpty() ? QString() : QFileInfo(file).absolutePath(),
          QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation), QDir::homePath()}) {
        if (QFileInfo(folder).isDir())
            return folder;
    }
    return QDir::current();
}

} // namespace

ExportDialog::ExportDialog(Session& session, const ViewState& view, RunMaker run, const QString& title,
                           const QString& file, QWidget* parent)
    : QDialog(parent)
    , maker_(std::move(run))
    , title_(title)
    , file_(file)
    , kinds_(named("kinds", new QListWidget))
    , preview_(new ExportPreview(session, view, title))
    , choices_(new ExportChoices(session, view))
    , planner_(new ExportPlanner(maker_, this))
    , frame_(named("moment", new QSlider(Qt::Horizontal)))
    , path_(named("path", new QLineEdit(folderFor(file).filePath(fileNameFor(title) + QStringLiteral(".html")))))
    , news_(makeParagraph("news"))
    , progress_(named("progress", new QProgressBar)) {
    setObjectName(QStringLiteral("exportDialog"));
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(title.isEmpty() ? tr("Export") : tr("Export “%1”").arg(title));
    kinds_->setAccessibleName(tr("What to export"));
    kinds_->setItemDelegate(new KindDelegate(kinds_));
    kinds_->setSpacing(3);
    const std::array<std::pair<QString, QString>, 5> all{{{tr("Web page"), tr("one file, runs in any current browser")},
                                                          {tr("Video"), tr("MP4, WebM or GIF, up to 4K")},
                                                          {tr("Picture"), tr("SVG, PDF or PNG")},
                                                          {tr("Storyboard"), tr("PDF, to print or as slides")},
                                                          {tr("Data"), tr("events, clients, final state")}}};
    for (const auto& [name, words] : all) {
        auto* item = new QListWidgetItem(name, kinds_);
        item->setData(Qt::UserRole, words);
        item->setData(Qt::AccessibleTextRole, tr("%1: %2").arg(name, words));
    }
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(18, 18, 18, 14);
    grid->setSpacing(14);
    frame_->setAccessibleName(tr("Moment of the video"));
    grid->addLayout(makeTitle(), 0, 0, 3, 1);
    grid->addWidget(preview_, 0, 1);
    grid->addWidget(frame_, 1, 1);
    grid->addWidget(choices_, 2, 1);
    grid->addLayout(makeFoot(), 3, 0, 1, 2);
    grid->setRowStretch(0, 1);
    grid->setColumnStretch(1, 1);
    connect(choices_, &ExportChoices::changed, this, &ExportDialog::renew);
    connect(planner_, &ExportPlanner::planned, this, &ExportDialog::showPlan);
    connect(frame_, &QSlider::valueChanged, this, [this](int frame) {
        if (plan_)
            preview_->show(plan_, static_cast<std::size_t>(frame));
    });
    connect(kinds_, &QListWidget::currentRowChanged, this,
            [this](int row) { choices_->setKind(static_cast<ExportKind>(row)); });
    kinds_->setCurrentRow(0);
    setBusy(false);
    // Large text needs a larger dialog.
    constexpr double kUsualText = 17;
    const QSize usual = QSize(1016, 620) * std::max(1.0, fontMetrics().height() / kUsualText);
    resize(parent ? usual.boundedTo(parent->size()) : usual);
}

/// Widens the list of kinds for its descriptions, if that leaves enough room for the preview and the choices.
void ExportDialog::resizeEvent(QResizeEvent* event) {
    int names = 0;
    int words = 0;
    for (int row = 0; row < kinds_->count(); ++row) {
        const QListWidgetItem& item = *kinds_->item(row);
        names = std::max(names, kinds_->fontMetrics().horizontalAdvance(item.text()));
        words = std::max(words, kinds_->fontMetrics().horizontalAdvance(item.data(Qt::UserRole).toString()));
    }
    constexpr int kMargins = 50;
    kinds_->setFixedWidth(kMargins + (3 * (words + kMargins) <= width() ? words : names));
    QDialog::resizeEvent(event);
}

/// The title stands below the kinds, where it takes no room from the preview.
QLayout* ExportDialog::makeTitle() {
    ownTitle_ = named("exportTitle", new QLineEdit(title_));
    ownTitle_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    ownTitle_->setMaxLength(200);
    ownTitle_->setCursorPosition(0);
    auto* label = new QLabel(tr("Title"));
    label->setBuddy(ownTitle_);
    // The file is named after the title until the user names it otherwise.
    connect(ownTitle_, &QLineEdit::textEdited, this, [this, name = fileNameFor(title_)](const QString& title) mutable {
        const QFileInfo file(path());
        if (file.completeBaseName().remove(QStringLiteral("-%d")) == std::exchange(name, fileNameFor(title)))
            path_->setText(file.dir().filePath(name + u'.' + file.suffix()));
        renew();
    });
    QVBoxLayout* column = makeColumn(nullptr, {}, 4);
    addWidgets(*column, {kinds_, label, ownTitle_});
    return column;
}

QLayout* ExportDialog::makeFoot() {
    auto* foot = new QHBoxLayout;
    path_->setAccessibleName(tr("File"));
    auto* browse = named("browse", new QPushButton(tr("Choose…")));
    browse->setAutoDefault(false);
    progress_->setRange(0, 1000);
    cancel_ = named("cancel", new QPushButton(tr("Cancel")));
    cancel_->setAutoDefault(false);
    export_ = named("export", new QPushButton(tr("Export")));
    export_->setDefault(true);
    foot->addWidget(path_, 3);
    foot->addWidget(browse);
    foot->addWidget(progress_, 2);
    foot->addWidget(news_, 3);
    foot->addWidget(cancel_);
    foot->addWidget(export_);
    connect(browse, &QPushButton::clicked, this, &ExportDialog::choosePath);
    connect(cancel_, &QPushButton::clicked, this, &ExportDialog::reject);
    connect(export_, &QPushButton::clicked, this, &ExportDialog::begin);
    return foot;
}

ExportSettings ExportDialog::settings() const {
    ExportSettings settings = choices_->settings();
    settings.title = title_.toStdString();
    if (ownTitle_->isModified())
        settings.ownTitle = ownTitle_->text().simplified().toStdString();
    settings.source = file_;
    return settings;
}

QString ExportDialog::path() const { return path_->text().trimmed(); }

/// Gives the file the extension of the chosen format, and a placeholder for numbers if there will be many files.
void ExportDialog::renameFile() {
    const QFileInfo file(path());
    QString name = file.completeBaseName();
    const QString number = QStringLiteral("-%d");
    if (name.endsWith(number))
        name.chop(number.size());
    if (choices_->isSeries())
        name += number;
    path_->setText(file.dir().filePath(name + QLatin1Char('.') + choices_->ending()));
}

/// What is missing for this kind of export; empty if nothing.
static QString whatIsMissingFor(ExportKind kind) {
    if (kind == ExportKind::video && !canEncode())
        return howToEncode();
    if (kind == ExportKind::page) {
        if (const auto checked = checkBrowserProgram(); !checked)
            return errorText(checked.error());
    }
    return {};
}

/// Updates the file name and the preview.
void ExportDialog::renew() {
    renameFile();
    const ExportFormat& format = *formatOf(QStringLiteral("a.") + choices_->ending());
    preview_->show(format, settings());
    const ExportKind kind = choices_->kind();
    const QString missing = whatIsMissingFor(kind);
    const bool hasPlan = settings().handout == Handout::slides || kind == ExportKind::video ||
                         kind == ExportKind::page || (kind == ExportKind::picture && !settings().showsCharts);
    plan_.reset();
    frame_->setVisible(kind == ExportKind::video);
    frame_->setEnabled(false);
    if (hasPlan)
        planner_->ask({format, settings(), choices_->isSeries(), preview_->theme()});
    else
        planner_->forget();
    export_->setEnabled(missing.isEmpty());
    news_->setText(missing);
    news_->setVisible(!missing.isEmpty());
}

/// Shows the exact preview and a video's length, or why the export is impossible.
void ExportDialog::showPlan(const std::shared_ptr<PlannedExport>& plan, const QString& problem) {
    const bool isVideo = plan->format.kind == ExportKind::video;
    if (!whatIsMissingFor(plan->format.kind).isEmpty())
        return;
    if (problem.isEmpty()) {
        plan_ = plan;
        frame_->setRange(0, std::max(0, static_cast<int>(plan->video.frames.size()) - 1));
        frame_->setPageStep(qRound(static_cast<double>(plan->video.frames.size()) / std::max(1.0, plan->seconds())));
        frame_->setEnabled(true);
        frame_->setValue(0);
        preview_->show(plan);
        if (isVideo)
            choices_->showLength(plan->seconds());
    }
    export_->setEnabled(problem.isEmpty());
    news_->setText(problem);
    news_->setVisible(!problem.isEmpty());
}

QVariantMap ExportDialog::chosen() const {
    QVariantMap all = choices_->chosen();
    all[QStringLiteral("kind")] = kinds_->currentRow();
    all[QStringLiteral("file")] = path();
    if (ownTitle_->isModified())
        all[QStringLiteral("title")] = ownTitle_->text();
    return all;
}

void ExportDialog::choose(const QVariantMap& before) {
    if (before.isEmpty())
        return;
    kinds_->setCurrentRow(std::clamp(before.value(QStringLiteral("kind")).toInt(), 0, kinds_->count() - 1));
    choices_->choose(before);
}

void ExportDialog::repeat(const QVariantMap& before) {
    choose(before);
    ownTitle_->setText(before.value(QStringLiteral("title"), title_).toString());
    ownTitle_->setModified(before.contains(QStringLiteral("title")));
    path_->setText(before.value(QStringLiteral("file")).toString());
    run();
}

void ExportDialog::choosePath() {
    const QString ending = choices_->ending();
    auto* dialog = makeSaveDialog(this, tr("Export to"), path(), tr("%1 files (*.%1)").arg(ending), ending);
    // The overwrite prompt comes later, when the export begins.
    dialog->setOption(QFileDialog::DontConfirmOverwrite);
    connect(dialog, &QFileDialog::fileSelected, path_, &QLineEdit::setText);
    dialog->open();
}

/// The names of the files that the export would overwrite.
QStringList ExportDialog::existing() const {
    const QFileInfo file(path());
    return file.dir().entryList({file.fileName().replace(QStringLiteral("%d"), QStringLiteral("*"))}, QDir::Files);
}

void ExportDialog::begin() {
    const QStringList old = existing();
    if (old.isEmpty()) {
        run();
        return;
    }
    auto* question = makeMessageBox("replaceQuestion", QMessageBox::Question, tr("Export"),
                                    tr("%1 exists. Replace it?").arg(old.constFirst()), this);
    question->setStandardButtons(QMessageBox::Cancel);
    question->setDefaultButton(question->addButton(tr("Replace"), QMessageBox::AcceptRole));
    connect(question, &QMessageBox::accepted, this, &ExportDialog::run);
    question->open();
}

void ExportDialog::run() {
    // The second click of a double click can hit a prompt that was just answered.
    if (job_)
        return;
    planner_->forget();
    job_ = new ExportJob(path(), this);
    connect(job_, &ExportJob::progressed, this, [this](double share, int secondsLeft) {
        progress_->setValue(static_cast<int>(share * 1000));
        progress_->setFormat(secondsLeft < 0 ? tr("%p %") : tr("%p %, %n seconds left", nullptr, secondsLeft));
    });
    connect(job_, &ExportJob::ended, this, &ExportDialog::end);
    setBusy(true);
    if (choices_->kind() == ExportKind::page && isBrowserProgramBeingBuilt()) {
        news_->setText(QCoreApplication::translate("text", kBrowserProgramIsBeingBuilt));
        news_->show();
    }
    job_->start([run = maker_(), chosen = settings(), file = path()](const ExportProgress& progress) {
        return exportRun(run, chosen, file, progress);
    });
}

void ExportDialog::end(const QStringList& files, const QString& problem) {
    job_->deleteLater();
    job_ = nullptr;
    setBusy(false);
    if (!files.isEmpty()) {
        emit exported(files);
        accept();
        return;
    }
    news_->setText(problem);
    news_->setVisible(!problem.isEmpty());
}

/// During an export, only Cancel is enabled.
void ExportDialog::setBusy(bool isBusy) {
    auto* browse = findChild<QWidget*>(QStringLiteral("browse"));
    for (QWidget* each : std::initializer_list<QWidget*>{kinds_, ownTitle_, choices_, path_, browse})
        each->setEnabled(!isBusy);
    export_->setEnabled(!isBusy && whatIsMissingFor(choices_->kind()).isEmpty());
    // Make room for the remaining time.
    for (QWidget* each : std::initializer_list<QWidget*>{path_, browse, export_})
        each->setVisible(!isBusy);
    progress_->setValue(0);
    progress_->setVisible(isBusy);
    news_->setVisible(!isBusy && !news_->text().isEmpty());
}

/// Cancels the running export; without one, closes the dialog.
void ExportDialog::reject() {
    if (job_)
        job_->cancel();
    else
        QDialog::reject();
}

} // namespace raftarium
