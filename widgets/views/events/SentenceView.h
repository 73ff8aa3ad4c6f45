// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/paint/PicturePainter.h"
#include "widgets/playback/Player.h"
#include "widgets/playback/ViewState.h"
#include "widgets/scene/frame/EventBook.h"
#include "widgets/scene/panels/Sentence.h"

#include <QLabel>
#include <QTimer>

#include <optional>

/// What just happened, in words under the stage.
namespace raftarium {

class ThrottledUpdate;

/// Shows the story while a run plays, and otherwise the sentence for the last event; the caption while it is true; and
/// between them the program's messages to the user. For screen readers it is a label with that text, and announces each
/// step.
class SentenceView : public QLabel {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    SentenceView(const Session& session, const Player& player, scene::EventBook& book, const ViewState& view,
                 QWidget* parent = nullptr);

    /// Describes another branch at the same logical time; none means the present branch.
    void setBranch(std::optional<raft::BranchId> branch);
    /// Whether to name the rule that was followed, where there is room.
    void setShowsRule(bool shows);
    /// Whether to say only what happened, not why: the reason can give away the answer to a question.
    void setBrief(bool isBrief);
    /// Whether to show only messages, because something covers the stage.
    void setSilent(bool isSilent);
    /// Makes this the text of a slide, with letters of this size.
    void setLetters(double pixels);
    /// Shows a message for some seconds or until the next one; an empty text removes it.
    void setNews(const QString& news);
    /// The message that is shown; empty if there is none.
    [[nodiscard]] QString news() const { return news_; }
    /// Sets the text that is shown whenever there is no message.
    void setNote(const QString& note);
    /// The last picture on the screen.
    [[nodiscard]] const scene::Picture& drawn() const { return picture_; }

signals:
    void ruleWanted();
    void newsChanged(const QString& news);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;

private:
    void refresh();
    [[nodiscard]] scene::Narration narration();
    void announce();
    [[nodiscard]] scene::FootStyle style() const;

    const Session& session_;
    const Player& player_;
    scene::EventBook& book_;
    const ViewState& view_;
    std::optional<raft::BranchVersion> version_;
    /// The story of that other branch.
    scene::StoryLine otherLine_;
    QString announced_;
    QTimer announcing_;
    bool showsRule_ = false;
    bool isBrief_ = false;
    bool isSilent_ = false;
    double letters_ = 0;
    QString news_;
    QString note_;
    QTimer newsTimer_;
    scene::Narration texts_;
    scene::Picture picture_;
    PicturePainter painter_;
    ThrottledUpdate* updater_;
};

} // namespace raftarium
