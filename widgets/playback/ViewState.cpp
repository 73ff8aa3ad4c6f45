// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/playback/ViewState.h"

#include "widgets/paint/PictureFont.h"
#include "widgets/playback/Session.h"
#include "widgets/scene/stage/Stage.h"
#include "widgets/text/Catalogue.h"

#include <QWidget>

#include <algorithm>

// Setters that emit a signal when something changed.

namespace raftarium {

ViewState::ViewState(QObject* parent) : QObject(parent), theme_(scene::makeTheme(scene::ThemeKind::light)) {}

scene::Canvas ViewState::canvasFor(const QWidget& widget) const {
    return {{static_cast<double>(widget.width()), static_cast<double>(widget.height())},
            theme_,
            pictureMeasure(),
            pictureWords()};
}

raft::ServerId ViewState::selectedServer() const {
    return selected_ && (selected_->subject == scene::Subject::server || selected_->subject == scene::Subject::entry)
               ? selected_->server
               : 0;
}

/// Sets a value and emits the signal, unless the value is the same already.
template <typename Value>
void ViewState::set(Value& value, const Value& wanted, void (ViewState::*changed)()) {
    if (wanted == value)
        return;
    value = wanted;
    (this->*changed)();
}

void ViewState::select(const std::optional<scene::Id>& id) { set(selected_, id, &ViewState::selectionChanged); }

void ViewState::setTheme(const scene::Theme& theme) { set(theme_, theme, &ViewState::themeChanged); }

void ViewState::setZoom(const std::optional<scene::Stretch>& zoom) { set(zoom_, zoom, &ViewState::stretchesChanged); }

void ViewState::setCloseUp(const std::optional<scene::Stretch>& closeUp) {
    set(closeUp_, closeUp, &ViewState::stretchesChanged);
}

void ViewState::setCaptionsUntil(const std::optional<raft::EventIndex>& events) {
    set(captionsUntil_, events, &ViewState::optionsChanged);
}

void ViewState::setSteps(const std::vector<raft::Bookmark>& steps) { set(steps_, steps, &ViewState::optionsChanged); }

void ViewState::setTextScale(double scale) {
    wantedScale_ = std::clamp(scale, kSmallestScale, kLargestScale);
    set(options_.textScale, std::min(wantedScale_, textLimit_), &ViewState::optionsChanged);
}

void ViewState::setTextLimit(double limit) {
    textLimit_ = std::max(limit, kSmallestScale);
    setTextScale(wantedScale_);
}

void ViewState::setLayout(scene::Layout layout) { set(options_.layout, layout, &ViewState::optionsChanged); }

void ViewState::setAnswers(const scene::StageAnswers& answers) {
    set(options_.answers, answers, &ViewState::optionsChanged);
}

void ViewState::setHideHeartbeats(bool hide) { set(options_.hideHeartbeats, hide, &ViewState::optionsChanged); }

void ViewState::setShowKeys(bool show) { set(options_.showKeys, show, &ViewState::optionsChanged); }

void ViewState::setEvenTime(bool even) { set(options_.evenTime, even, &ViewState::optionsChanged); }

void ViewState::setReducedMotion(bool reduced) { set(options_.reducedMotion, reduced, &ViewState::optionsChanged); }

void ViewState::setPresentation(bool presentation) {
    set(options_.presentation, presentation, &ViewState::optionsChanged);
}

void ViewState::setPlaces(const std::map<raft::ServerId, scene::Point>& places) {
    set(options_.places, places, &ViewState::optionsChanged);
}

void ViewState::place(raft::ServerId server, scene::Point share) {
    options_.places[server] = share;
    emit optionsChanged();
}

void ViewState::resetPlaces() {
    options_.places.clear();
    emit optionsChanged();
}

void ViewState::noteMove(Session& session, const std::map<raft::ServerId, scene::Point>& before) {
    const std::map<raft::ServerId, scene::Point> now = options_.places;
    if (now == before)
        return;
    session.note({QT_TRANSLATE_NOOP("text", "move servers"), [this, before] { setPlaces(before); },
                  [this, now] { setPlaces(now); }});
}

void ViewState::addPartingLine(const std::vector<scene::Point>& line) {
    // More lines than anybody draws in one lesson.
    constexpr std::size_t kMostLines = 12;
    options_.partingLines.push_back(line);
    if (options_.partingLines.size() > kMostLines)
        options_.partingLines.erase(options_.partingLines.begin());
    emit optionsChanged();
}

void ViewState::setRoom(const scene::StageRoom& room) { set(options_.room, room, &ViewState::optionsChanged); }

void ViewState::setLesson(const scene::LessonView& lesson) { set(options_.lesson, lesson, &ViewState::optionsChanged); }

void ViewState::setPartingLines(const std::vector<std::vector<scene::Point>>& lines) {
    set(options_.partingLines, lines, &ViewState::optionsChanged);
}

} // namespace raftarium
