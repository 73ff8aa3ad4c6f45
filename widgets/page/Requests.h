// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/logs/mapping/LogExplainer.h"
#include "widgets/page/LessonPage.h"
#include "widgets/page/Page.h"
#include "widgets/page/Questions.h"

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

/// The JSON interface to a page, as used by its script in the browser.
namespace scene {

class PageLibrary;

/// Settings as the JSON object that a page carries.
std::string settingsJson(const PageSettings& settings);

/// Words from a catalogue embedded in a page: templates and their translations.
class CarriedWords final : public Words {
public:
    std::string translated(const std::string& source) const override;
    /// Replaces the catalogue, which is keyed by the English texts.
    void carry(std::map<std::string, std::string> texts) { texts_ = std::move(texts); }
    /// From now on, texts say "tap" instead of "click".
    void setTouch(bool isTouch) { isTouch_ = isTouch; }

private:
    std::map<std::string, std::string> texts_;
    bool isTouch_ = false;
};

/// Answers requests. A request is an object whose field `do` names one of the functions in Requests.cpp; the answer
/// describes the current moment and, if the request failed, gives the reason in `error`.
class Requests {
public:
    /// The measure and the questions must outlive it. Without `questions`, there is no search.
    explicit Requests(const TextMeasure& measure, Questions* questions = nullptr)
        : measure_(measure)
        , questions_(questions) {}

    std::string answer(std::string_view request);
    /// The page; null until one is opened. A lesson can replace it.
    [[nodiscard]] Page* page() const { return lesson_ ? &lesson_->page() : page_.get(); }

private:
    friend struct Answering;
    friend struct SiteAnswering;

    /// Answers the requests of SiteRequests.cpp; false for all others.
    bool answerForSite(const std::string& name, const nlohmann::ordered_json& said, nlohmann::ordered_json& answer);

    const TextMeasure& measure_;
    Questions* questions_;
    CarriedWords words_;
    std::shared_ptr<PageLibrary> library_;
    /// Only one of these two is set.
    std::unique_ptr<Page> page_;
    std::unique_ptr<LessonPage> lesson_;
    /// How the run's source log was read, and the meanings that the reader gives its lines.
    raft::LogReading how_;
    std::shared_ptr<raft::LogExplainer> explainer_;
    /// What that log contains and lacks.
    std::string summary_;
    /// The latest offers to the reader, and the objects that were named last.
    std::vector<Offer> offers_;
    std::vector<SpokenItem> spoken_;
};

} // namespace scene
