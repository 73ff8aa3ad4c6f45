// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/explore/StepPictures.h"

#include "widgets/controls/Handlers.h"
#include "widgets/explore/StepDrawing.h"
#include "widgets/paint/PicturePainter.h"
#include "widgets/scene/frame/FrameMaker.h"
#include "widgets/scene/panels/Sentence.h"
#include "widgets/scene/picture/Sketch.h"
#include "widgets/scene/words/Describe.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/JoinedText.h"

#include <QAbstractListModel>
#include <QPainter>
#include <QScrollBar>
#include <QStyledItemDelegate>

// A list view brings the keys, the scrolling and the screen reader, and asks only for the cards in sight.

namespace raftarium {

/// Half of the gap between two cards, and the margin of their texts.
static constexpr int kStepCardGap = 4;
static constexpr double kStepCardMargin = 11;
static constexpr std::size_t kMostStepLines = 12;

/// The scenes, and after them the closing cell if there is one.
class StepPictures::Cells : public QAbstractListModel {
public:
    using QAbstractListModel::QAbstractListModel;

    struct Contents {
        StepMoments moments{};
        /// By scene: "7" or "6–9", and the caption.
        QStringList numbers{};
        QStringList texts{};
        std::vector<scene::WitnessMark> witnesses{};
        Look look = Look::stage;
        QString closingTitle{};
        QString closingText{};
    };

    [[nodiscard]] const Contents& contents() const { return contents_; }
    [[nodiscard]] int scenes() const { return static_cast<int>(contents_.texts.size()); }
    void change(const std::function<void(Contents&)>& edit) {
        beginResetModel();
        edit(contents_);
        endResetModel();
    }

    [[nodiscard]] int rowCount(const QModelIndex& parent) const override {
        return parent.isValid() ? 0 : scenes() + (contents_.closingTitle.isEmpty() ? 0 : 1);
    }
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override {
        const int cell = index.row();
        if (role == Qt::AccessibleDescriptionRole && cell < scenes())
            return describe(cell);
        if (role != Qt::DisplayRole && role != Qt::AccessibleTextRole)
            return {};
        return cell < scenes() ? labelled(contents_.numbers[cell], contents_.texts[cell])
                               : labelled(contents_.closingTitle, contents_.closingText);
    }

    /// Chooses the size of the cards for a grid of this width; it includes their gaps.
    QSize fit(int width) {
        theme_ = applicationTheme();
        scale_ = applicationTextScale();
        const scene::Size least =
            contents_.look == Look::stage ? smallStageSize(contents_.moments) : smallLogsSize(contents_.moments);
        const int leastWidth = static_cast<int>(least.width * scale_) + 2 * kStepCardGap;
        const int cellWidth = std::max(width / std::max(1, width / leastWidth), leastWidth * 3 / 4);
        size_.width = cellWidth - 2 * kStepCardGap;
        pictureHeight_ = least.height * scale_;
        std::size_t lines = 1;
        for (const QString& text : contents_.texts)
            lines = std::max(lines, linesOf(text, font(scene::Weight::bold)).size());
        const std::size_t closing = linesOf(contents_.closingTitle, titleFont()).size() +
                                    linesOf(contents_.closingText, font(scene::Weight::regular)).size();
        size_.height = std::ceil(std::max(textTop() + lineStep() * static_cast<double>(lines),
                                          lineStep() * static_cast<double>(closing + 2)) +
                                 kStepCardMargin / 2);
        return cellSize();
    }
    [[nodiscard]] QSize cellSize() const {
        return {static_cast<int>(size_.width) + 2 * kStepCardGap, static_cast<int>(size_.height) + 2 * kStepCardGap};
    }
    [[nodiscard]] const scene::Theme& theme() const { return theme_; }

    [[nodiscard]] scene::Picture draw(int cell, bool isCurrent) const {
        scene::Sketch sketch(theme_, pictureMeasure());
        if (cell >= scenes()) {
            const double y = write(sketch, contents_.closingTitle, lineStep(), titleFont(), theme_.ink);
            write(sketch, contents_.closingText, y + lineStep() / 3, font(scene::Weight::regular), theme_.soft);
            return {size_, {}, {std::move(sketch).layer(scene::LayerKind::words, true)}, {}};
        }
        const scene::Stroke edge = isCurrent ? scene::Stroke{theme_.accent, 2, {}}
                                             : scene::Stroke{theme_.line, std::max(1.0, theme_.minimumLine), {}};
        sketch.box(scene::Rect{0, 0, size_.width, size_.height}.grown(-edge.width / 2), 9, theme_.stage, edge);
        scene::Picture picture{size_, {}, {std::move(sketch).layer(scene::LayerKind::ground, true)}, {}};
        picture.layers.push_back(drawServers(cell));
        scene::Sketch words(theme_, pictureMeasure());
        write(words, contents_.numbers[cell], 7, font(scene::Weight::bold), isCurrent ? theme_.accent : theme_.ink);
        write(words, contents_.texts[cell], textTop(), font(isCurrent ? scene::Weight::bold : scene::Weight::medium),
              theme_.ink);
        picture.layers.push_back(std::move(words).layer(scene::LayerKind::words, true));
        return picture;
    }

private:
    [[nodiscard]] scene::Font font(scene::Weight weight) const { return {scene::kSmallestText * scale_, weight}; }
    [[nodiscard]] scene::Font titleFont() const { return {15 * scale_, scene::Weight::bold}; }
    [[nodiscard]] double lineStep() const { return 18 * scale_; }
    /// On a stage, the number stands in the corner beside the first server.
    [[nodiscard]] double pictureTop() const { return contents_.look == Look::stage ? 8 : 6 + lineStep(); }
    [[nodiscard]] double textTop() const { return pictureTop() + pictureHeight_ + 4; }
    [[nodiscard]] std::vector<std::string> linesOf(const QString& text, scene::Font in) const {
        return scene::wrapped(pictureMeasure(), text.toStdString(), in, size_.width - 2 * kStepCardMargin,
                              kMostStepLines);
    }
    double write(scene::Sketch& sketch, const QString& text, double top, scene::Font in, scene::Color color) const {
        return sketch.lines({kStepCardMargin, top}, linesOf(text, in), in, color, lineStep(), lineStep() * 0.75);
    }

    [[nodiscard]] scene::Layer drawServers(int cell) const {
        const auto number = static_cast<std::size_t>(cell);
        const scene::Canvas canvas{{size_.width, pictureHeight_}, theme_, pictureMeasure(), pictureWords()};
        const auto witnesses = cell + 1 == scenes() ? contents_.witnesses : std::vector<scene::WitnessMark>();
        scene::Picture drawn = contents_.look == Look::stage
                                   ? smallStage(contents_.moments, number, witnesses, scale_, canvas)
                                   : smallLogs(contents_.moments, number, scale_, canvas);
        for (scene::Primitive& each : drawn.layers.front().primitives)
            each = scene::moved(std::move(each), {0, pictureTop()});
        return std::move(drawn.layers.front());
    }

    [[nodiscard]] QString describe(int cell) const {
        const raft::Cluster& cluster = contents_.moments.clusters[static_cast<std::size_t>(cell) + 1];
        const scene::Frame frame{cluster, cluster.now()};
        std::optional<scene::StageFacts> facts;
        QStringList servers;
        for (const raft::Host& host : cluster.hosts())
            servers << QString::fromStdString(
                scene::describe(frame, facts, scene::serverId(host.id()), pictureWords()));
        return servers.join(QLatin1Char(' '));
    }

    Contents contents_;
    scene::Theme theme_;
    double scale_ = 1;
    scene::Size size_;
    double pictureHeight_ = 0;
};

class StepPictures::CellPainter : public QStyledItemDelegate {
public:
    explicit CellPainter(StepPictures& view) : QStyledItemDelegate(&view), view_(view) {}

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& /*option*/, const QModelIndex& /*index*/) const override {
        return view_.cells_->cellSize();
    }
    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const scene::Picture picture = view_.pictureOf(index.row());
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        painter->setClipRect(option.rect, Qt::IntersectClip);
        painter->translate(option.rect.topLeft() + QPoint(kStepCardGap, kStepCardGap));
        for (const scene::Layer& layer : picture.layers)
            painter_.paintPrimitives(*painter, layer.primitives);
        if (option.state.testFlag(QStyle::State_HasFocus))
            paintFocus(*painter, view_.cells_->theme(), {2, 2, picture.size.width - 4, picture.size.height - 4}, 7);
        painter->restore();
    }

private:
    StepPictures& view_;
    mutable PicturePainter painter_;
};

StepPictures::StepPictures(QWidget* parent) : QListView(parent), cells_(new Cells(this)) {
    setObjectName(QStringLiteral("stepPictures"));
    setAccessibleName(tr("Steps of the run"));
    setStyleSheet(QStringLiteral("QListView { background: transparent; border: none; padding: 0; }"));
    setModel(cells_);
    setItemDelegate(new CellPainter(*this));
    setFlow(LeftToRight);
    setWrapping(true);
    setResizeMode(Adjust);
    setUniformItemSizes(true);
    setEditTriggers(NoEditTriggers);
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(this, &QListView::clicked, this, [this](const QModelIndex& index) {
        if (index.row() < sceneCount())
            emit chosen(index.row());
    });
    claimKeys(*this, [this](const QKeyEvent& key) {
        // From Home to Page Down, with the arrows.
        const bool moves = key.key() >= Qt::Key_Home && key.key() <= Qt::Key_PageDown;
        return sceneCount() > 0 && (key.modifiers() & ~Qt::KeypadModifier) == Qt::NoModifier &&
               (moves || key.key() == Qt::Key_Return || key.key() == Qt::Key_Enter);
    });
}

/// The steps that each scene covers. A caption for repairs comes before the first step.
static QStringList stepNumbersOf(const raft::explore::Witness& witness,
                                 const std::vector<raft::explore::Caption>& scenes) {
    auto caption = witness.captions.begin() + (witness.captions.size() > witness.steps ? 1 : 0);
    QStringList numbers;
    int steps = 0;
    for (const raft::explore::Caption& each : scenes) {
        const int first = steps + 1;
        for (; caption != witness.captions.end() && caption->events <= each.events; ++caption)
            ++steps;
        numbers << (steps > first ? QStringLiteral("%1–%2").arg(first).arg(steps) : QString::number(steps));
    }
    return numbers;
}

void StepPictures::setRun(const raft::Cluster& start, const raft::explore::Witness& witness,
                          const std::vector<raft::explore::Caption>& scenes, Look look) {
    cells_->change([&](Cells::Contents& contents) {
        contents = {momentsOf(start, witness, scenes), stepNumbersOf(witness, scenes)};
        contents.look = look;
        for (const raft::explore::Caption& each : scenes)
            contents.texts << sayText(each.text);
        if (witness.violation && !scenes.empty() && scenes.back().events > witness.violation->event)
            contents.witnesses = scene::witnessesOf(*witness.violation);
    });
    arrange();
    // A storyboard is read from its beginning.
    setCurrent(sceneCount() - 1);
    scrollToTop();
}

void StepPictures::setClosing(const QString& title, const QString& text) {
    const int marked = current();
    const int scrolled = verticalScrollBar()->value();
    cells_->change([&](Cells::Contents& contents) {
        contents.closingTitle = title;
        contents.closingText = text;
    });
    arrange();
    setCurrent(marked);
    verticalScrollBar()->setValue(scrolled);
}

void StepPictures::clear() {
    cells_->change([](Cells::Contents& contents) { contents = {}; });
}

int StepPictures::sceneCount() const { return cells_->scenes(); }

int StepPictures::current() const { return currentIndex().row() < sceneCount() ? currentIndex().row() : -1; }

void StepPictures::setCurrent(int scene) {
    const QModelIndex index = scene < sceneCount() ? cells_->index(scene) : QModelIndex();
    // Otherwise a hidden view would scroll when it is shown, wherever the user had left it.
    setAutoScroll(false);
    setCurrentIndex(index);
    setAutoScroll(true);
    scrollTo(index);
}

scene::Picture StepPictures::pictureOf(int cell) const { return cells_->draw(cell, cell == current()); }

void StepPictures::arrange() {
    // The room for the scroll bar is always kept, or showing it could change the grid so that it is not needed.
    setGridSize(cells_->fit(width() - verticalScrollBar()->sizeHint().width() - 2));
    doItemsLayout();
    verticalScrollBar()->setSingleStep(fontMetrics().height() * 2);
}

void StepPictures::resizeEvent(QResizeEvent* event) {
    QListView::resizeEvent(event);
    if (event->size().width() != event->oldSize().width())
        arrange();
}

void StepPictures::changeEvent(QEvent* event) {
    QListView::changeEvent(event);
    const QEvent::Type type = event->type();
    if (model() && (type == QEvent::PaletteChange || type == QEvent::FontChange || type == QEvent::StyleChange))
        arrange();
}

void StepPictures::keyPressEvent(QKeyEvent* event) {
    const int step = event->key() == Qt::Key_Right ? 1 : event->key() == Qt::Key_Left ? -1 : 0;
    if (isEnterPress(*event) && current() >= 0)
        emit chosen(current());
    else if (step != 0 && sceneCount() > 0) // Unlike in a grid, the next step may be in the next row.
        setCurrentIndex(cells_->index(std::clamp(currentIndex().row() + step, 0, cells_->rowCount({}) - 1)));
    else
        QListView::keyPressEvent(event);
}

} // namespace raftarium
