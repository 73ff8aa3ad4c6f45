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
#include "widgets/export/dialog/ExportStepList.h"
#include "widgets/scene/frame/Highlights.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/FileNames.h"

#include <QDir>
#include <QFileInfo>
#include <QGridLayout>
#include <QLineEdit>
#include <QProgressBar>
#include <QSlider>
#include <QStandardPaths>

#include <QComboBox>
#include <QCoreApplication>
#include <QRegularExpression>
#include <algorithm>

// From the left: the purposes, the preview with the choices below it, and the steps.

namespace raftarium {

namespace {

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

/// The window calls a run without a title by the name of its file.
static QString titleOfRun(const ExportDialog::Offer& run, const Session& session) {
    if (run.title != QFileInfo(run.file).completeBaseName())
        return run.title;
    return QString::fromStdString(
        scene::proposedTitle(run.title.toStdString(), session.timeline(), session.shown(), pictureWords()));
}

ExportDialog::ExportDialog(Session& session, const ViewState& view, std::vector<Offer> offers, QWidget* parent)
    : QDialog(parent)
    , session_(session)
    , offers_(std::move(offers))
    , purposes_(new ExportPurposes)
    , subjects_(named("subject", new QComboBox))
    , preview_(new ExportPreview(session, view, titleOfRun(offers_.back(), session)))
    , choices_(new ExportChoices(session, view))
    , steps_(new ExportStepList)
    , planner_(new ExportPlanner([this] { return offer().make(); }, this))
    , frame_(named("moment", new QSlider(Qt::Horizontal)))
    , position_(named("position", new QLabel))
    , runTitle_(titleOfRun(offers_.back(), session))
    , proposedName_(fileNameFor(offers_.front().title))
    , path_(named("path",
                  new QLineEdit(folderFor(offers_.front().file).filePath(proposedName_ + QStringLiteral(".html")))))
    , news_(makeParagraph("news"))
    , progress_(named("progress", new QProgressBar)) {
    setObjectName(QStringLiteral("exportDialog"));
    setAttribute(Qt::WA_DeleteOnClose);
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(18, 18, 18, 14);
    grid->setSpacing(14);
    frame_->setAccessibleName(tr("Position of the preview"));
    auto* slider = new QHBoxLayout;
    addWidgets(*slider, {frame_, position_});
    grid->addLayout(makeSide(), 0, 0, 3, 1);
    grid->addWidget(preview_, 0, 1);
    grid->addLayout(slider, 1, 1);
    grid->addWidget(choices_, 2, 1, 1, 2);
    grid->addWidget(makeSteps(), 0, 2, 2, 1);
    grid->addLayout(makeFoot(), 3, 0, 1, 3);
    grid->setRowStretch(0, 1);
    grid->setColumnStretch(1, 1);
    connect(choices_, &ExportChoices::changed, this, &ExportDialog::renew);
    connect(planner_, &ExportPlanner::planned, this, &ExportDialog::showPlan);
    connect(frame_, &QSlider::valueChanged, this, &ExportDialog::showFrame);
    connect(purposes_, &QListWidget::currentRowChanged, this, &ExportDialog::followPurpose);
    connect(subjects_, &QComboBox::activated, this, &ExportDialog::chooseOffer);
    purposes_->setPurpose(checkBrowserProgram() ? ExportPurpose::page : ExportPurpose::slides);
    setBusy(false);
    // Large text needs a larger dialog.
    constexpr double kUsualText = 17;
    const QSize usual = QSize(1240, 660) * std::max(1.0, fontMetrics().height() / kUsualText);
    resize(parent ? usual.boundedTo(parent->size()) : usual);
}

void ExportDialog::resizeEvent(QResizeEvent* event) {
    purposes_->fitInto(width() / 4);
    steps_->parentWidget()->setFixedWidth(width() * 27 / 100);
    QDialog::resizeEvent(event);
}

/// The subject and the title stand below the purposes, where they take no room from the preview.
QLayout* ExportDialog::makeSide() {
    ownTitle_ = named("exportTitle", new QLineEdit);
    ownTitle_->setMaxLength(200);
    connect(ownTitle_, &QLineEdit::textEdited, this, &ExportDialog::renew);
    for (const Offer& each : offers_)
        subjects_->addItem(each.name);
    QVBoxLayout* column = makeColumn(nullptr, {}, 4);
    const auto add = [column](const QString& words, QWidget* field) {
        auto* label = new QLabel(words);
        label->setBuddy(field);
        field->setAccessibleName(words);
        field->setSizePolicy(QSizePolicy::Ignored, field->sizePolicy().verticalPolicy());
        addWidgets(*column, {label, field});
        return label;
    };
    add(tr("What is it for?"), purposes_);
    purposes_->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Expanding);
    QLabel* subject = add(tr("What to export"), subjects_);
    if (offers_.size() == 1) {
        subject->hide();
        subjects_->hide();
    }
    add(tr("Title"), ownTitle_);
    return column;
}

QWidget* ExportDialog::makeSteps() {
    auto* box = new QWidget;
    QLabel* hint = makeParagraph(
        "stepsHint", tr("Tick the steps to show, or double-click one to reword it. Both hold for every format. A video "
                        "first says what leads up to a step."));
    hint->setBuddy(steps_);
    steps_->setAccessibleName(tr("Steps"));
    steps_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    QVBoxLayout* column = makeColumn(box, {}, 4);
    column->addWidget(hint);
    column->addWidget(steps_, 1);
    namedHint_ =
        makeParagraph("namedHint", tr("A step with half a tick has no picture. The next one's text names it."));
    aheadHint_ = makeParagraph("aheadHint", tr("The steps go on beyond where you paused. “To” can end them earlier."));
    for (QLabel* each : {namedHint_, aheadHint_}) {
        each->hide();
        column->addWidget(each);
    }
    connect(steps_, &QListWidget::itemSelectionChanged, this, &ExportDialog::showSelectedStep);
    connect(steps_, &ExportStepList::tickWanted, this, &ExportDialog::tickWanted);
    connect(steps_, &ExportStepList::captionWanted, &session_, &Session::setCaptionAt);
    connect(steps_, &QListWidget::itemChanged, this, &ExportDialog::renew);
    return box;
}

const ExportDialog::Offer& ExportDialog::offer() const { return offers_.at(subjects_->currentIndex()); }

bool ExportDialog::isRun() const { return &offer() == &offers_.back(); }

/// Whether a lesson or a lecture is too much for this purpose.
static bool needsRun(ExportPurpose purpose) {
    return purpose == ExportPurpose::readme || purpose == ExportPurpose::paper || purpose == ExportPurpose::data;
}

void ExportDialog::followPurpose() {
    const ExportPurpose purpose = purposes_->purpose();
    subjects_->setEnabled(!needsRun(purpose));
    subjects_->setCurrentIndex(needsRun(purpose) ? subjects_->count() - 1 : wantedOffer_);
    const QString& title = offer().title;
    setWindowTitle(title.isEmpty() ? tr("Export") : tr("Export “%1”").arg(title));
    ownTitle_->setPlaceholderText(isRun() ? runTitle_ : title);
    if (!ownTitle_->isModified()) {
        ownTitle_->setText(title == ownTitle_->placeholderText() ? title : QString());
        ownTitle_->setCursorPosition(0);
    }
    choices_->setPurpose(purpose, isRun());
}

void ExportDialog::chooseOffer(int position) {
    wantedOffer_ = position;
    if (position + 1 < subjects_->count() && needsRun(purposes_->purpose()))
        purposes_->setPurpose(ExportPurpose::slides);
    followPurpose();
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
    detach_ = named("detach", new QPushButton(tr("Continue in the background")));
    detach_->setAutoDefault(false);
    connect(detach_, &QPushButton::clicked, this, &ExportDialog::detach);
    foot->addWidget(detach_);
    foot->addWidget(cancel_);
    foot->addWidget(export_);
    connect(browse, &QPushButton::clicked, this, &ExportDialog::choosePath);
    connect(cancel_, &QPushButton::clicked, this, &ExportDialog::reject);
    connect(export_, &QPushButton::clicked, this, &ExportDialog::begin);
    return foot;
}

ExportSettings ExportDialog::settings() const {
    ExportSettings settings = choices_->settings();
    settings.title = offer().title.toStdString();
    if (ownTitle_->isModified())
        settings.ownTitle = ownTitle_->text().simplified().toStdString();
    settings.source = offer().file;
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
    // The file is named after the title until the user names it otherwise.
    if (name == std::exchange(proposedName_, fileNameFor(ownTitle_->isModified() ? ownTitle_->text() : offer().title)))
        name = proposedName_;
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
    const ExportFormat& format = choices_->format();
    const ExportSettings wanted = settings();
    const bool hasSlides = !isRun() || wanted.handout == Handout::slides;
    const bool hasSteps = choices_->hasSteps();
    if (hasSlides || hasSteps)
        preview_->clear();
    else
        preview_->show(format, wanted);
    steps_->parentWidget()->setVisible(hasSteps);
    const bool hasFrames = hasSlides || format.kind == ExportKind::video;
    plan_.reset();
    frame_->setVisible(hasFrames);
    frame_->setEnabled(false);
    position_->setVisible(hasFrames);
    position_->clear();
    if (hasFrames || hasSteps || (choices_->kind() == ExportKind::picture && !wanted.showsCharts))
        planner_->ask({format, wanted, choices_->isSeries(), preview_->theme(), hasSteps});
    else
        planner_->forget();
    showProblem({});
}

/// What is missing on this machine comes first.
void ExportDialog::showProblem(const QString& problem) {
    const ExportKind kind = choices_->format().kind;
    QString text = whatIsMissingFor(kind);
    if (text.isEmpty())
        text = problem;
    export_->setEnabled(text.isEmpty());
    if (text.isEmpty() && kind == ExportKind::deck && settings().hasClips && !canEncode())
        text = whyNoClips();
    news_->setText(text);
    news_->setVisible(!text.isEmpty());
}

/// Shows the exact preview and a video's length, or why the export is impossible.
void ExportDialog::showPlan(const std::shared_ptr<PlannedExport>& plan, const QString& problem) {
    showProblem(problem);
    steps_->showSteps(plan->steps);
    namedHint_->setVisible(std::ranges::any_of(plan->steps, &ExportedStep::isOnlyNamed));
    aheadHint_->setVisible(plan->source && isRun() && plan->source->to() > session_.shown());
    // An export can go on beyond the window's moment, and what happens there can change its title.
    if (plan->source && isRun() && plan->settings.ownTitle.empty()) {
        const bool lacksTitleSlide =
            plan->slides && !plan->slides->slides().empty() && !plan->slides->slides().front().text;
        const bool showsNone =
            (choices_->kind() == ExportKind::video || lacksTitleSlide) && plan->source->heading().empty();
        ownTitle_->setPlaceholderText(showsNone ? tr("Type one to show it")
                                                : QString::fromStdString(plan->source->title()));
    }
    if (!problem.isEmpty())
        return;
    const auto frames = static_cast<int>(lengthOf(plan->film));
    frame_->setRange(0, std::max(0, frames - 1));
    frame_->setPageStep(plan->rate());
    frame_->setEnabled(true);
    // The choices make no difference to a title, so slides open on the first one with a stage.
    int first = 0;
    while (plan->slides && first + 1 < frames && plan->slides->slides()[first].text)
        ++first;
    frame_->setValue(first);
    plan_ = plan;
    showFrame(first);
    showSelectedStep();
    if (choices_->kind() == ExportKind::video)
        choices_->showLength(static_cast<double>(frames) / plan->rate());
}

void ExportDialog::showSelectedStep() {
    const ExportedStep* step = steps_->selected();
    if (!plan_ || !step)
        return;
    if (const auto frame = plan_->frameOf(*step)) {
        frame_->setValue(static_cast<int>(*frame));
        return showFrame(frame_->value());
    }
    preview_->show(plan_, *step);
    position_->setText(step->isShown() ? QString() : tr("Left out"));
}

void ExportDialog::showFrame(int frame) {
    if (!plan_)
        return;
    preview_->show(plan_, static_cast<std::size_t>(frame));
    const int frames = frame_->maximum() + 1;
    const auto textAt = [&](int at) {
        if (plan_->slides)
            return tr("Slide %1 of %2").arg(at + 1).arg(frames);
        //: Seconds of a video
        return tr("%1 of %2 s").arg((at + 1) / plan_->rate()).arg(frames / plan_->rate());
    };
    // The slider must not move under the mouse.
    position_->setMinimumWidth(position_->fontMetrics().horizontalAdvance(textAt(frames - 1) + u' '));
    position_->setText(textAt(frame));
}

QVariantMap ExportDialog::chosen() const {
    QVariantMap all = choices_->chosen();
    all[QStringLiteral("source")] = offer().file;
    if (!isRun())
        all[QStringLiteral("lessons")] = offer().title;
    all[QStringLiteral("file")] = path();
    if (ownTitle_->isModified())
        all[QStringLiteral("title")] = ownTitle_->text();
    return all;
}

void ExportDialog::choose(const QVariantMap& before) {
    if (before.isEmpty())
        return;
    if (before.contains(QStringLiteral("title"))) {
        ownTitle_->setText(before.value(QStringLiteral("title")).toString());
        ownTitle_->setModified(true);
        renameFile();
    }
    purposes_->setPurpose(ExportChoices::purposeIn(before));
    choices_->choose(before);
}

void ExportDialog::repeat(const QVariantMap& before, bool isSameRun) {
    // The export of something else must not be overwritten.
    const auto same = std::ranges::find_if(offers_, [&](const Offer& each) {
        const bool hasSameFile = before.value(QStringLiteral("source")) == each.file;
        if (&each != &offers_.back())
            return hasSameFile && (isSameRun || !each.file.isEmpty()) &&
                   before.value(QStringLiteral("lessons")) == each.title;
        return !before.contains(QStringLiteral("lessons")) && (isSameRun || (hasSameFile && !each.file.isEmpty()));
    });
    // Version 1.1 stored its choices in another way, and other settings must not overwrite the file.
    if (!before.contains(QStringLiteral("purpose")) || same == offers_.end())
        return;
    chooseOffer(static_cast<int>(same - offers_.begin()));
    choose(before);
    path_->setText(before.value(QStringLiteral("file")).toString());
    run();
}

void ExportDialog::choosePath() {
    const QString ending = choices_->ending();
    auto* dialog = makeSaveDialog(this, tr("Export to"), path(), tr("%1 files (*.%1)").arg(ending), ending,
                                  [this](const QString& path) { path_->setText(path); });
    // The overwrite prompt comes later, when the export begins.
    dialog->setOption(QFileDialog::DontConfirmOverwrite);
    dialog->open();
}

/// The names of the files that the export would overwrite.
QStringList ExportDialog::existing() const {
    const QFileInfo file(path());
    const QString pattern =
        QRegularExpression::escape(file.fileName()).replace(QLatin1String("\\%d"), QLatin1String("(\\d+|%d)"));
    return file.dir()
        .entryList(QDir::Files | QDir::Hidden)
        .filter(QRegularExpression(QRegularExpression::anchoredPattern(pattern),
                                   QRegularExpression::CaseInsensitiveOption));
}

void ExportDialog::begin() {
    steps_->finishEditing();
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
    if (choices_->format().kind == ExportKind::page && isBrowserProgramBeingBuilt()) {
        news_->setText(QCoreApplication::translate("text", kBrowserProgramIsBeingBuilt));
        news_->show();
    }
    job_->start([subject = offer().make(), chosen = settings(), file = path()](const ExportProgress& progress) {
        return exportTo(subject, chosen, file, progress);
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

void ExportDialog::detach() {
    if (!job_)
        return;
    job_->disconnect(this);
    emit detached(std::exchange(job_, nullptr));
    accept();
}

/// During an export, nothing can be chosen.
void ExportDialog::setBusy(bool isBusy) {
    auto* browse = findChild<QWidget*>(QStringLiteral("browse"));
    for (QWidget* each : std::initializer_list<QWidget*>{purposes_, ownTitle_, choices_, steps_, path_, browse})
        each->setEnabled(!isBusy);
    subjects_->setEnabled(!isBusy && !needsRun(purposes_->purpose()));
    detach_->setVisible(isBusy);
    export_->setEnabled(!isBusy && whatIsMissingFor(choices_->format().kind).isEmpty());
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
