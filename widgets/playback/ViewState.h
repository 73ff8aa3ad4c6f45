// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"
#include "widgets/scene/frame/Frame.h"
#include "widgets/scene/overtime/TimeAxis.h"
#include "widgets/scene/picture/Theme.h"

#include <QObject>

#include <optional>

namespace scene {
struct Canvas;
} // namespace scene

/// The selection and display options, shared by all views of a window.
namespace raftarium {

class Session;

/// Selection, options and theme. Views follow its signals.
class ViewState : public QObject {
    Q_OBJECT

public:
    explicit ViewState(QObject* parent = nullptr);

    [[nodiscard]] const std::optional<scene::Id>& selected() const { return selected_; }
    /// The selected server, or the server whose entry is selected; 0 if neither.
    [[nodiscard]] raft::ServerId selectedServer() const;
    [[nodiscard]] const scene::ViewOptions& options() const { return options_; }
    [[nodiscard]] const scene::Theme& theme() const { return theme_; }
    /// The last event of the first branch whose caption is shown; none while all are.
    [[nodiscard]] const std::optional<raft::EventIndex>& captionsUntil() const { return captionsUntil_; }
    /// Whether a bookmark's caption may be shown.
    [[nodiscard]] bool shows(const raft::Bookmark& bookmark) const {
        return !captionsUntil_ || bookmark.branch != raft::kMainBranch || bookmark.events <= *captionsUntil_;
    }
    /// The steps of a lecture's example. If there are any, they stand in for the first branch's bookmarks.
    [[nodiscard]] const std::vector<raft::Bookmark>& steps() const { return steps_; }
    /// The time span that the strip and the charts show; none while they show the whole run.
    [[nodiscard]] const std::optional<scene::Stretch>& zoom() const { return zoom_; }
    /// The time span that the space-time diagram and the client history show; none while neither is visible.
    [[nodiscard]] const std::optional<scene::Stretch>& closeUp() const { return closeUp_; }

    /// The canvas for a picture that fills a widget.
    [[nodiscard]] scene::Canvas canvasFor(const QWidget& widget) const;

public slots:
    void select(const std::optional<scene::Id>& id);
    void setTheme(const scene::Theme& theme);
    void setZoom(const std::optional<scene::Stretch>& zoom);
    void setCloseUp(const std::optional<scene::Stretch>& closeUp);
    /// Scale factor for all text, from kSmallestScale to kLargestScale. It applies as far as the limit allows.
    void setTextScale(double scale);
    /// The largest scale factor that the window has room for.
    void setTextLimit(double limit);
    void setLayout(scene::Layout layout);
    /// Writes answers about the present moment into the rows.
    void setAnswers(const scene::StageAnswers& answers);
    void setHideHeartbeats(bool hide);
    void setShowKeys(bool show);
    /// Makes the strip linear in time even for a log; otherwise the log's lines are evenly spaced.
    void setEvenTime(bool even);
    void setReducedMotion(bool reduced);
    /// Large text, for a projector.
    void setPresentation(bool presentation);
    void setRoom(const scene::StageRoom& room);
    /// Places servers where another view has them, and returns all others to the ellipse.
    void setPlaces(const std::map<raft::ServerId, scene::Point>& places);
    /// Places a server: its centre as a share (0 to 1) of the stage's width and height.
    void place(raft::ServerId server, scene::Point share);
    /// Returns all servers to the ellipse.
    void resetPlaces();
    /// Records in the session that servers were moved from these places to their current ones, so that it can be
    /// undone.
    void noteMove(Session& session, const std::map<raft::ServerId, scene::Point>& before);
    /// Stores a line drawn to partition the servers, as shares of the stage's size.
    void addPartingLine(const std::vector<scene::Point>& line);
    /// Changes the stage as a lesson requires.
    void setLesson(const scene::LessonView& lesson);
    /// Hides the first branch's captions after this many events: in a lesson, they could give away the answer.
    void setCaptionsUntil(const std::optional<raft::EventIndex>& events);
    void setSteps(const std::vector<raft::Bookmark>& steps);
    /// Copies the lines of another view.
    void setPartingLines(const std::vector<std::vector<scene::Point>>& lines);

public:
    /// The scale factor that the user chose; the one in `options` can be smaller.
    [[nodiscard]] double wantedTextScale() const { return wantedScale_; }
    static constexpr double kSmallestScale = 1;
    static constexpr double kLargestScale = 3;

signals:
    void selectionChanged();
    void optionsChanged();
    void themeChanged();
    void stretchesChanged();
    /// The user wants to see the run behind an answer on the stage.
    void proofWanted(const scene::Id& answer);

private:
    template <typename Value>
    void set(Value& value, const Value& wanted, void (ViewState::*changed)());

    double wantedScale_ = 1;
    double textLimit_ = kLargestScale;
    std::optional<scene::Id> selected_;
    scene::ViewOptions options_;
    scene::Theme theme_;
    std::optional<raft::EventIndex> captionsUntil_;
    std::vector<raft::Bookmark> steps_;
    std::optional<scene::Stretch> zoom_;
    std::optional<scene::Stretch> closeUp_;
};

} // namespace raftarium
