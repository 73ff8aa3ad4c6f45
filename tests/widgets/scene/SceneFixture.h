// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "widgets/scene/picture/InterMeasure.h"
#include "widgets/scene/stage/Stage.h"

#include <gtest/gtest.h>

/// A real cluster whose election timers expire only on request, and pictures of it.
namespace scene {

class SceneTest : public testing::Test {
protected:
    SceneTest() : frame{raft::Cluster(configuration(3)), 0} {}

    /// This many servers with manual timers and heartbeats, and a latency of 10 ms.
    static raft::ClusterConfiguration configuration(std::size_t servers) {
        raft::ClusterConfiguration configuration = raft::ClusterConfiguration::ofSize(servers, 1);
        configuration.timing.electionTimers = raft::TimerMode::manual;
        configuration.timing.heartbeats = raft::TimerMode::manual;
        configuration.timing.link.latency = {10'000, 10'000};
        return configuration;
    }
    void begin(const raft::ClusterConfiguration& configuration) {
        frame.cluster = raft::Cluster(configuration);
        frame.time = 0;
    }
    void act(const raft::Action& action) {
        ASSERT_TRUE(frame.cluster.act(action).has_value());
        frame.time = frame.cluster.now();
    }
    /// Runs all due events until nothing is in flight.
    void settle() {
        while (frame.cluster.nextEventTime() != raft::kNever)
            frame.cluster.step();
        frame.time = frame.cluster.now();
    }
    /// Makes a server the leader and lets its messages arrive.
    void elect(raft::ServerId id) {
        act(raft::action::Timeout{id});
        settle();
        ASSERT_EQ(frame.cluster.leader(), id);
    }
    void submit(const std::string& line) { act(raft::action::Submit{*raft::Command::parse(line), 0}); }

    Canvas canvas(Size size = {968, 480}) const { return {size, theme, measure, words}; }
    Picture draw(Size size = {968, 480}) const { return stage(frame, canvas(size)); }
    /// A window that shrinks can leave a view any size. The sanitizers check the bounds that are computed from it.
    static void expectDrawnAtAnySize(const auto& drawAt) {
        const std::vector<double> lengths{640, 160, 60, 25, 7, 2, 0};
        for (const double width : lengths) {
            for (const double height : lengths)
                EXPECT_FALSE(drawAt(Size{width, height}).layers.empty()) << width << " by " << height;
        }
    }
    const Layer& layerOf(const Picture& picture, LayerKind kind) const {
        for (const Layer& layer : picture.layers) {
            if (layer.kind == kind)
                return layer;
        }
        throw std::out_of_range("no such layer");
    }
    /// The primitives in a layer that show an object.
    std::vector<Primitive> shown(const Picture& picture, LayerKind kind, const Id& id) const {
        std::vector<Primitive> found;
        for (const Primitive& primitive : layerOf(picture, kind).primitives) {
            if (primitive.id == id)
                found.push_back(primitive);
        }
        return found;
    }
    static std::size_t countPrimitives(const Picture& picture) {
        std::size_t sum = 0;
        for (const Layer& layer : picture.layers)
            sum += layer.primitives.size();
        return sum;
    }
    /// All texts of a picture, separated by bars.
    static std::string allTexts(const Picture& picture) {
        std::string all = "|";
        for (const Layer& layer : picture.layers) {
            for (const Primitive& primitive : layer.primitives) {
                if (const auto* text = std::get_if<Text>(&primitive.shape))
                    all += text->text + "|";
            }
        }
        return all;
    }

    Frame frame;
    Theme theme = makeTheme(ThemeKind::light);
    InterMeasure measure;
    Words words;
};

} // namespace scene
