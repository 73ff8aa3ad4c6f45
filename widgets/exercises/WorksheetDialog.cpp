// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/exercises/WorksheetDialog.h"

#include "widgets/controls/AnswerButtons.h"
#include "widgets/controls/MessageBox.h"
#include "widgets/controls/SaveDialog.h"
#include "widgets/controls/Setup.h"
#include "widgets/exercises/WorksheetFiles.h"
#include "widgets/jobs/BackgroundJob.h"

#include <QFormLayout>
#include <QPushButton>
#include <QRandomGenerator>

namespace raftarium {

WorksheetDialog::WorksheetDialog(std::optional<raft::exercises::Kind> kind, std::size_t level, QWidget* parent)
    : QDialog(parent)
    , format_(named("sheetFormat", new QComboBox))
    , news_(makeParagraph("sheetNews", tr("The answer key is saved beside the sheet. Only the key shows the seed, "
                                          "which gives the same exercises again."))) {
    setWindowTitle(tr("Exercises for a class"));
    setAttribute(Qt::WA_DeleteOnClose);
    level_->setLevel(level);
    auto* form = new QFormLayout(this);
    const auto addNumber = [form](const char* name, const QString& label, int most, int value) {
        auto* box = named(name, new QSpinBox);
        box->setRange(1, most);
        box->setValue(value);
        form->addRow(label, box);
        return box;
    };
    form->addRow(tr("Title"), title_ = named("sheetTitle", new QLineEdit));
    title_->setPlaceholderText(sayText(QT_TRANSLATE_NOOP("text", "Exercises on Raft")));
    form->addRow(sayText(QT_TRANSLATE_NOOP("text", "Kind of exercise")), makeKinds(kind));
    form->addRow(level_->accessibleName(), level_);
    count_ = addNumber("sheetCount", tr("Exercises"), 200, static_cast<int>(raft::exercises::WorksheetOrder().count));
    points_ =
        addNumber("sheetPoints", tr("Points for each"), raft::exercises::kMostPoints, raft::exercises::kUsualPoints);
    variants_ = addNumber("sheetVariants", tr("Variants"), raft::exercises::kMostVariants, 1);
    // Too many for a student to try them all.
    seed_ = addNumber("sheetSeed", tr("Seed"), 999'999'999, QRandomGenerator::global()->bounded(1, 999'999'999));
    format_->addItem(tr("PDF, to print"), QStringLiteral("pdf"));
    format_->addItem(tr("Markdown, to edit"), QStringLiteral("md"));
    format_->addItem(tr("Quiz for Moodle"), QStringLiteral("xml"));
    format_->addItem(tr("JSON, for scripts"), QStringLiteral("json"));
    form->addRow(tr("Format"), format_);
    form->addRow(tr("Paper size"), paper_ = named("sheetPaper", new QComboBox));
    paper_->addItems({tr("A4"), tr("Letter", "a size of paper")});
    paper_->setCurrentIndex(QLocale::system().measurementSystem() == QLocale::ImperialUSSystem ? 1 : 0);
    connect(format_, &QComboBox::currentIndexChanged, this, [this](int index) { paper_->setEnabled(index == 0); });
    form->addRow(news_);
    form->addRow(buttons_ = new AnswerButtons(tr("Save…"), this));
}

QLayout* WorksheetDialog::makeKinds(std::optional<raft::exercises::Kind> only) {
    QVBoxLayout* column = makeColumn(nullptr, {}, 0);
    for (const char* title : raft::exercises::kKindTitles) {
        auto* box = new QCheckBox(sayText(title));
        box->setChecked(!only || static_cast<qsizetype>(*only) == kinds_.size());
        connect(box, &QCheckBox::toggled, this, [this] { buttons_->yes().setEnabled(!order().kinds.empty()); });
        column->addWidget(kinds_.emplace_back(box));
    }
    return column;
}

raft::exercises::WorksheetOrder WorksheetDialog::order() const {
    const auto valueOf = [](const QSpinBox* box) { return static_cast<std::size_t>(box->value()); };
    raft::exercises::WorksheetOrder order{.level = level_->level(),
                                          .count = valueOf(count_),
                                          .seed = valueOf(seed_),
                                          .variants = valueOf(variants_),
                                          .edition = raft::exercises::kLatestEdition,
                                          .title = title_->text().toStdString(),
                                          .points = valueOf(points_),
                                          .paper = static_cast<raft::exercises::Paper>(paper_->currentIndex())};
    for (qsizetype i = 0; i < kinds_.size(); ++i) {
        if (kinds_[i]->isChecked())
            order.kinds.push_back(static_cast<raft::exercises::Kind>(i));
    }
    return order;
}

void WorksheetDialog::accept() {
    const QString ending = format_->currentData().toString();
    auto* dialog = makeSaveDialog(this, windowTitle(), QStringLiteral("raft-exercises.") + ending,
                                  QStringLiteral("%1 (*.%2)").arg(format_->currentText(), ending), ending,
                                  [this](const QString& path) { confirmKey(path); });
    dialog->open();
}

/// Empty for a format that has the answers in it.
static QString keyPathBeside(const QFileInfo& sheet) {
    if (sheet.suffix().toLower() != u"pdf" && sheet.suffix().toLower() != u"md")
        return {};
    return sheet.dir().filePath(sheet.completeBaseName()) + QStringLiteral("-key.") + sheet.suffix();
}

/// The user has named only the sheet.
void WorksheetDialog::confirmKey(const QString& path) {
    const QFileInfo key(keyPathBeside(QFileInfo(path)));
    if (!key.exists())
        return write(path);
    auto* question = makeMessageBox(
        "replaceKeyQuestion", QMessageBox::Question, windowTitle(),
        tr("The answer key is saved as %1, and that file exists. Replace it?").arg(key.fileName()), this);
    addAnswer(*question, tr("Replace"), QMessageBox::DestructiveRole, [this, path] { write(path); });
    question->setDefaultButton(question->addButton(QMessageBox::Cancel));
    question->open();
}

void WorksheetDialog::write(const QString& path) {
    buttons_->yes().setEnabled(false);
    news_->setText(tr("Writing…"));
    (new BackgroundJob(this))->start([this, order = order(), path](const BackgroundJob::Control& control) {
        const raft::exercises::Worksheet sheet = worksheetOf(order);
        const auto written =
            writeWorksheet(sheet, path, keyPathBeside(QFileInfo(path)), [&control] { return control.keepRunning(); });
        return [this, written] {
            buttons_->yes().setEnabled(true);
            buttons_->button(QDialogButtonBox::Cancel)->setText(tr("Close"));
            news_->setText(written ? tr("Saved: %1").arg(u'\n' + written->join(u'\n')) : errorText(written.error()));
            // Long paths take more lines than the first text.
            resize(width(), std::max(height(), heightForWidth(width())));
        };
    });
}

} // namespace raftarium
