// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/ScenarioFile.h"
#include "widgets/export/ExportSteps.h"
#include "widgets/export/FigureSheet.h"
#include "widgets/export/PageFile.h"
#include "widgets/export/VideoPlanning.h"

#include <gtest/gtest.h>

namespace raftarium {

/// Opens a run, and gives what its exports would tell with every default.
class StepsOfExports : public testing::Test {
protected:
    using Texts = std::vector<std::string>;

    static bool always(double /*share*/) { return true; }

    static raft::Scenario staleLeader() {
        return raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 5, "seed": 7},
            "actions": [{"do": "timeout", "server": 2}, {"at": 300, "do": "partition", "groups": [[1, 2], [3, 4, 5]]},
                        {"at": 320, "do": "submit", "server": 2, "command": "set x 2"},
                        {"at": 1500, "do": "submit", "server": "leader", "command": "set x 3"}, {"at": 2000, "do": "healAll"}],
            "ends": {"main": 700}})")
            .value();
    }

    void open(raft::Scenario scenario) {
        run_ = std::move(scenario);
        source_ = ExportSource::make(run_, settings_, always).value();
    }
    ExportedSteps steps(StepsFor use = StepsFor::slides) { return exportedSteps(*source_, always, use).value(); }
    Texts texts(StepsFor use = StepsFor::slides) {
        Texts all;
        for (const ExportedStep& step : steps(use))
            all.push_back(step.text);
        return all;
    }
    scene::VideoScript gif() { return videoOf(*source_, settings_, *formatOf("a.gif"), always).value(); }
    Texts textsOfGif() {
        Texts all;
        for (const scene::ScriptStep& step : gif().steps)
            all.push_back(step.text.whole());
        return all;
    }
    /// The texts of the GIF's frames in which the cluster is like this.
    std::set<std::string> textsWhile(const std::function<bool(const raft::Cluster&)>& holds) {
        const scene::VideoScript video = gif();
        std::set<std::string> all;
        for (const scene::VideoFrame& frame : video.frames) {
            if (holds(source_->timeline().history().stateAfter(frame.events)))
                all.insert(video.texts.at(frame.text - 1).main);
        }
        return all;
    }
    Texts textsOfPage() {
        Texts all;
        for (const scene::PageSettings page = pageSettings(*source_, settings_, always).value();
             const auto& [events, text] : page.steps)
            all.push_back(text);
        return all;
    }
    /// All that is written in a sheet.
    static Texts wordsOn(const scene::Sheet& sheet) {
        Texts written;
        for (const scene::PlacedPicture& part : sheet.parts) {
            for (const scene::Layer& layer : part.picture.layers) {
                for (const scene::Primitive& each : layer.primitives) {
                    if (const auto* text = std::get_if<scene::Text>(&each.shape))
                        written.push_back(text->text);
                }
            }
        }
        return written;
    }
    Texts wordsOfFigure() {
        const PictureLayout layout = layoutOf(*source_, settings_, *formatOf("a.svg"), {source_->moment(1)}, false);
        const scene::Sheet figure = panelsOf(*source_, settings_, layout, always).value();
        Texts written;
        for (const auto& part : figure.parts) {
            for (const scene::Primitive& each : part.picture.layers.front().primitives) {
                if (const auto* text = std::get_if<scene::Text>(&each.shape))
                    written.push_back(text->text);
            }
        }
        return written;
    }
    ExportedStep stepWith(const char* words) {
        const ExportedSteps all = steps();
        const auto found = std::ranges::find_if(
            all, [words](const ExportedStep& each) { return each.text.find(words) != std::string::npos; });
        EXPECT_NE(found, all.end()) << words;
        return found == all.end() ? all.front() : *found;
    }
    std::vector<scene::FigureArrow> arrowsOfStep(const char* words) {
        static_cast<void>(
            source_->picture(stepWith(words).moment, source_->look({960, 540}, {scene::Part::stage}), true));
        return source_->maker().frame().arrows.value();
    }
    static bool has(const Texts& all, const std::string& words) {
        return std::ranges::any_of(all, [&](const std::string& each) { return each.find(words) != std::string::npos; });
    }

    raft::Scenario run_;
    ExportSettings settings_;
    std::unique_ptr<ExportSource> source_;
};

} // namespace raftarium
