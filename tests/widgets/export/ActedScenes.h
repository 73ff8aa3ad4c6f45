// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/widgets/export/StepsOfExports.h"
#include "widgets/export/Slideshow.h"

namespace raftarium {

/// Exports of a scene that is given by its actions.
class ActedScenes : public StepsOfExports {
protected:
    /// S3 leads from 184 ms on.
    void act(const std::string& actions, int events, int servers = 3, const std::string& options = "{}") {
        open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"seed": 0, "servers": )" +
                                std::to_string(servers) + R"(, "options": )" + options + R"(}, "actions": [)" +
                                actions + R"(], "ends": {"main": )" + std::to_string(events) + "}}")
                 .value());
    }
    static std::string write(int time, const std::string& command) {
        return R"({"do": "submit", "server": "leader", "at": )" + std::to_string(time) + R"(, "command": ")" + command +
               "\"}";
    }
    /// Expects these words on a slide, in the figure and in the GIF.
    void expectEverywhere(const std::string& words) {
        for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
            EXPECT_TRUE(has(told, words)) << raft::listOf(told, "\n");
    }
    Texts wordsOfSlides() {
        Slideshow show(settings_, {1920, 1080});
        EXPECT_TRUE(show.add(run_, TitleSlide::never, always));
        Texts written;
        for (std::size_t i = 0; i < show.slides().size(); ++i)
            written.append_range(wordsOn(show.still(i).sheet));
        return written;
    }
    void actDeafLeader() {
        act(R"({"at": 300, "do": "block", "message": "AppendEntriesReply", "to": 3}, )" + write(400, "x=1"), 70);
    }
    void actRestartedVoter() {
        act(R"({"at": 173.026, "do": "timeout", "server": 1}, {"at": 177.8, "do": "stop", "server": 2},
               {"do": "restart", "server": 2})",
            30);
    }
    [[nodiscard]] const raft::BranchHistory& history() const { return source_->timeline().history(); }
    /// What a frame of the video draws.
    scene::StageFacts factsOf(const scene::VideoScript& video, std::size_t frame) {
        static_cast<void>(source_->frame(video, frame, source_->look({960, 540}, {scene::Part::stage})));
        return scene::factsOf(source_->maker().frame());
    }
};

/// The same with what the dialog chooses by itself: the steps go on to the outcome, and a figure has a legend.
class DialogScenes : public ActedScenes {
protected:
    DialogScenes() {
        settings_.endsOnOutcome = true;
        settings_.hasLegend = true;
    }

    static std::string writeTo(int server, int time, const std::string& command) {
        return R"({"do": "submit", "server": )" + std::to_string(server) + R"(, "at": )" + std::to_string(time) +
               R"(, "command": ")" + command + "\"}";
    }
};

} // namespace raftarium
