// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/mapping/MappingDialog.h"

#include "widgets/controls/AnswerButtons.h"
#include "widgets/controls/ElidedLabel.h"
#include "widgets/controls/FlowLayout.h"
#include "widgets/controls/Setup.h"
#include "widgets/mapping/LineAnswers.h"
#include "widgets/mapping/LineKindsView.h"
#include "widgets/paint/PictureFont.h"
#include "widgets/paint/PicturePainter.h"
#include "widgets/paint/SheetPainter.h"
#include "widgets/scene/sheet/SheetMaker.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/JoinedText.h"

#include <QPainter>
#include <QPainterPath>
#include <QPushButton>
#include <QToolButton>

// Shows how the core interprets each answer.

namespace raftarium {

namespace {

/// The stage and the timeline strip of the resulting run.
class ExplainedRunView : public QWidget {
public:
    ExplainedRunView(const raft::LogExplainer& log, const ViewState& view) : log_(log), view_(view) {
        setObjectName(QStringLiteral("runPicture"));
        setMinimumHeight(100);
    }

protected:
    void paintEvent(QPaintEvent*) override {
        constexpr double kLeastSide = 400;
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        QPainterPath card;
        card.addRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 9, 9);
        painter.setPen(toQColor(view_.theme().line));
        painter.setBrush(toQColor(view_.theme().stage));
        painter.drawPath(card);
        if (!log_.timeline())
            return;
        // A small stage is drawn as a large one, scaled down.
        const QRect place = rect().adjusted(4, 4, -4, -4);
        const double zoom = std::max(1.0, kLeastSide / std::min(place.width(), place.height()));
        const scene::Pace pace;
        scene::SheetMaker maker(*log_.timeline(), pace, pictureMeasure(), pictureWords());
        const scene::SheetLook look{
            {place.width() * zoom, place.height() * zoom}, view_.theme(), {}, {scene::Part::stage, scene::Part::strip}};
        painter.drawImage(place, toImage(maker.sheet(look, {}), place.size() * devicePixelRatioF()));
    }

private:
    const raft::LogExplainer& log_;
    const ViewState& view_;
};

/// A sample of a mark, with its meaning.
class MarkSample : public QWidget {
public:
    MarkSample(const raft::LinePiece& mark, const scene::Theme& theme)
        : pieces_{mark, {" " + mark.meaning + " ", {}, {}, {}}}
        , theme_(theme) {}

    [[nodiscard]] QSize sizeHint() const override { return line().bounds().size(); }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        line().paint(painter, theme_);
    }

private:
    [[nodiscard]] MarkedLine line() const {
        return {pieces_, font(), {0, 0, QWIDGETSIZE_MAX, fontMetrics().height() + 6}, 1};
    }

    std::vector<raft::LinePiece> pieces_;
    const scene::Theme& theme_;
};

/// A label for text from a log, which is never treated as markup.
template <typename Label = QLabel>
QLabel* plainLabel(const char* name, const char* look, bool wraps = false) {
    QLabel* label = styled(look, named(name, new Label));
    label->setWordWrap(wraps);
    return label;
}

} // namespace

MappingDialog::MappingDialog(std::vector<raft::LogFile> files, const raft::LogReading& how, const ViewState& view,
                             QWidget* parent)
    : QDialog(parent)
    , log_(std::move(files), how)
    , view_(view)
    , kinds_(new LineKindsView(view.theme()))
    , summary_(plainLabel<ElidedLabel>("outcome", "heading"))
    , runTitle_(plainLabel("runTitle", "heading"))
    , runPlace_(plainLabel<ElidedLabel>("runPlace", "quiet"))
    , previous_(named("previousRun", new QToolButton))
    , next_(named("nextRun", new QToolButton))
    , wrong_(plainLabel("firstWrongStep", "trouble", true))
    , unsure_(plainLabel("firstUnsureStep", "quiet", true))
    , missing_(withMarkup(makeParagraph("stillMissing")))
    , hint_(plainLabel("mappingHint", "quiet", true)) {
    setObjectName(QStringLiteral("mappingDialog"));
    setWindowTitle(tr("What lines mean"));
    setAttribute(Qt::WA_DeleteOnClose);
    auto* legend = new QWidget;
    auto* samples = new QHBoxLayout(legend);
    samples->setContentsMargins({});
    for (const raft::LinePiece& each : log_.table(logWording()).legend)
        samples->addWidget(new MarkSample(each, view.theme()));
    auto* head = new FlowLayout(6);
    head->setLastAtEnd(true);
    summary_->setMinimumHeight(legend->sizeHint().height());
    head->addWidget(summary_);
    head->addWidget(legend);
    auto* sides = makeRow(nullptr, {}, 12);
    sides->addWidget(kinds_, 7);
    sides->addLayout(makeSide(), 3);
    auto* column = makeColumn(this, {16, 12, 16, 12}, 10);
    column->addLayout(head);
    column->addLayout(sides, 1);
    column->addLayout(makeFoot());
    connect(kinds_, &LineKindsView::chosen, this, [this](std::size_t kind, std::optional<std::size_t> word) {
        log_.choose(kind, word);
        refresh();
    });
    connect(kinds_, &LineKindsView::moreWanted, this, [this] {
        log_.showMore();
        refresh();
    });
    connect(&kinds_->answers(), &LineAnswers::answered, this, [this](const std::string& choice) {
        log_.take(choice);
        refresh();
    });
    connect(&kinds_->answers(), &LineAnswers::expressionTyped, this, [this](const QString& expression) {
        const auto taken = log_.setExpression(expression.toStdString());
        if (taken)
            refresh();
        else
            kinds_->answers().setProblem(errorText(taken.error()));
    });
    resize((QSize(1300, 810) * view.options().textScale).boundedTo(parent->size() - QSize(24, 24)));
    refresh();
}

/// The resulting run, and what it lacks.
QLayout* MappingDialog::makeSide() {
    auto* head = makeRow(nullptr, {}, 6);
    head->addWidget(runTitle_);
    head->addWidget(runPlace_, 1);
    for (QToolButton* button : {previous_, next_}) {
        const bool isNext = button == next_;
        button->setText(isNext ? QStringLiteral("›") : QStringLiteral("‹"));
        button->setToolTip(isNext ? tr("Next run") : tr("Previous run"));
        button->setAccessibleName(button->toolTip());
        connect(button, &QToolButton::clicked, this, [this, isNext] {
            const raft::LineTable& table = kinds_->table();
            log_.showRun((table.run + (isNext ? 1 : table.runs - 1)) % table.runs);
            refresh();
        });
        head->addWidget(button);
    }
    picture_ = new ExplainedRunView(log_, view_);
    auto* side = makeColumn(nullptr, {}, 6);
    side->addLayout(head);
    side->addWidget(picture_, 1);
    addWidgets(*side, {wrong_, unsure_, missing_});
    return side;
}

QLayout* MappingDialog::makeFoot() {
    auto* buttons = new AnswerButtons(tr("Show the run"), this);
    show_ = &buttons->yes();
    QPushButton* save = named("saveMapping", buttons->addButton(tr("Save mapping…"), QDialogButtonBox::ActionRole));
    connect(save, &QPushButton::clicked, this, &MappingDialog::saveWanted);
    auto* foot = new QHBoxLayout;
    foot->addWidget(hint_, 1);
    foot->addWidget(buttons);
    return foot;
}

void MappingDialog::refresh() {
    raft::LineTable table = log_.table(logWording());
    summary_->setText(QString::fromStdString(table.summary));
    hint_->setText(QString::fromStdString(table.hint));
    runTitle_->setText(QString::fromStdString(table.runTitle));
    runPlace_->setText(QString::fromStdString(table.runPlace));
    previous_->setVisible(table.runs > 1);
    next_->setVisible(table.runs > 1);
    picture_->setAccessibleName(sentences({runTitle_->text(), runPlace_->text()}));
    picture_->update();
    wrong_->setText(QStringLiteral("× ") + QString::fromStdString(table.wrong));
    wrong_->setVisible(!table.wrong.empty());
    unsure_->setText(QString::fromStdString(table.unsure));
    unsure_->setVisible(!table.unsure.empty());
    missing_->setText(
        QStringLiteral("<b>%1</b><br>%2")
            .arg(tr("Still missing"), QString::fromStdString(raft::listOf(table.missing, " · ")).toHtmlEscaped()));
    missing_->setVisible(!table.missing.empty());
    show_->setEnabled(table.runs > 0);
    kinds_->setTable(std::move(table));
}

void MappingDialog::accept() {
    kinds_->answers().finishTyping();
    if (log_.timeline())
        QDialog::accept();
}

} // namespace raftarium
