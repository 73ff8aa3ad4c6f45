// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/PageFile.h"

#include "raftcore/files/ScenarioFile.h"
#include "raftcore/files/lessons/LectureFile.h"
#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/history/scenario/Recording.h"
#include "raftcore/loading/Unpacking.h"
#include "raftcore/values/Letters.h"
#include "raftcore/values/Typesetting.h"
#include "widgets/export/BrowserProgram.h"
#include "widgets/export/ExportSteps.h"
#include "widgets/export/PageWords.h"
#include "widgets/export/PictureFile.h"
#include "widgets/export/VideoPlanning.h"
#include "widgets/page/Requests.h"
#include "widgets/page/RunView.h"
#include "widgets/paint/TextSlidePainter.h"
#include "widgets/scene/sheet/Svg.h"
#include "widgets/text/Languages.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <array>

// Fills the templates of resources/page.

namespace raftarium {

namespace {

constexpr std::size_t kMostBoards = 12;

using Values = std::map<QByteArray, QByteArray>;

/// Replaces each `{{name}}` of a template with its value. Does not search the values themselves.
QByteArray filled(const QByteArray& pattern, const Values& values) {
    QByteArray result;
    qsizetype done = 0;
    for (qsizetype at = pattern.indexOf("{{"); at >= 0; at = pattern.indexOf("{{", done)) {
        const qsizetype end = pattern.indexOf("}}", at);
        result += pattern.mid(done, at - done);
        result += values.at(pattern.mid(at + 2, end - at - 2));
        done = end + 2;
    }
    return result + pattern.mid(done);
}

/// The text with every non-ASCII character replaced by what `escape` returns for it.
template <class Escape>
QByteArray inAscii(const QByteArray& text, const Escape& escape) {
    QByteArray result;
    result.reserve(text.size());
    const auto isAscii = [](char byte) { return static_cast<unsigned char>(byte) < 0x80; };
    for (auto at = text.begin(); at != text.end();) {
        const auto other = std::find_if_not(at, text.end(), isAscii);
        result.append(at, other - at);
        at = std::find_if(other, text.end(), isAscii);
        for (const char32_t character : QString::fromUtf8(other, at - other).toUcs4())
            result += escape(character);
    }
    return result;
}

/// Escapes non-ASCII characters for JavaScript and JSON strings.
QByteArray asStrings(const QByteArray& script) {
    const auto unit = [](char16_t number) { return "\\u" + QByteArray::number(number, 16).rightJustified(4, '0'); };
    return inAscii(script, [&unit](char32_t character) {
        return QChar::requiresSurrogates(character)
                   ? unit(QChar::highSurrogate(character)) + unit(QChar::lowSurrogate(character))
                   : unit(static_cast<char16_t>(character));
    });
}

/// Escapes JSON for a script element, which a "<" could end.
QByteArray asData(const std::string& json) {
    return asStrings(QByteArray::fromStdString(json)).replace('<', "\\u003c");
}

/// Escapes non-ASCII characters for HTML text and attributes.
QByteArray asMarkup(const QByteArray& html) {
    return inAscii(html, [](char32_t character) { return "&#" + QByteArray::number(uint{character}) + ";"; });
}

/// How a content security policy names a script or a style.
QByteArray hashOf(const QByteArray& text) {
    return "'sha256-" + QCryptographicHash::hash(text, QCryptographicHash::Sha256).toBase64() + "'";
}

QByteArray translatedHtml(const char* text) {
    return asMarkup(QCoreApplication::translate("text", text).toHtmlEscaped().toUtf8());
}

QByteArray figure(const std::string& picture, const QByteArray& caption) {
    return "<figure>" + QByteArray::fromStdString(picture) + "<figcaption>" + caption + "</figcaption></figure>\n";
}

/// The run in pictures: at each caption, or at each step of its story.
QByteArray storyboard(ExportSource& source) {
    QByteArray html = "<h1>" + htmlText(source.title()) + "</h1>\n";
    for (std::string_view rest = source.scenario().description; !rest.empty();)
        html += "<p>" + htmlText(std::string(raft::takeUntil(rest, '\n'))) + "</p>\n";
    const auto always = [](double /*share*/) { return true; };
    const auto moments = exportedSteps(source, always).value_or(ExportedSteps());
    scene::SheetLook look = source.look({960, 540}, {});
    look.parts = {scene::Part::stage};
    const std::size_t step = std::max<std::size_t>(1, (moments.size() + kMostBoards - 1) / kMostBoards);
    for (std::size_t i = 0; i < moments.size(); i += step) {
        const std::string picture = scene::svg(source.sheet(moments[i].moment, look), {});
        const scene::Narration narration = source.maker().narration(false);
        const QByteArray caption =
            narration.caption.empty() ? QByteArray() : "<strong>" + htmlText(narration.caption) + "</strong> ";
        html +=
            figure(picture, moments[i].isCaption ? caption + htmlText(narration.sentence) : htmlText(moments[i].text));
    }
    return html;
}

} // namespace

QByteArray pageResource(const char* name) {
    QFile file(QStringLiteral(":/page/") + QLatin1String(name));
    // A checkout can have CRLF, which browsers turn into LF before they compare a style with its hash.
    const bool isThere = file.open(QIODevice::ReadOnly | QIODevice::Text);
    RAFT_ASSERT(isThere);
    return file.readAll();
}

QByteArray htmlText(const std::string& text) { return QByteArray::fromStdString(scene::escaped(text)); }

raft::Expected<scene::PageSettings> pageSettings(ExportSource& source, const ExportSettings& settings,
                                                 const ExportProgress& progress) {
    scene::PageSettings page;
    const auto steps = stepsOfPage(source, settings, progress);
    if (!steps)
        return std::unexpected(steps.error());
    for (const ExportedStep& step : *steps) {
        // An author who sets a speed wants the run as it was.
        if (step.isShown() && !settings.speed)
            page.steps.emplace(step.moment.events, step.text);
    }
    page.branch = settings.wholeRun ? settings.branch : std::string();
    page.from = source.from();
    page.to = source.to();
    page.preview = source.preview();
    page.speed = source.speed();
    // Otherwise the page has that of the run, unless its frame is too small for it.
    if (settings.layout || settings.parts)
        page.layout = source.layout();
    page.watchOnly = settings.watchOnly;
    if (settings.parts) {
        page.parts = *settings.parts;
        page.parts.insert(scene::Part::controls);
    }
    return page;
}

raft::Expected<std::string> runText(ExportSource& source, bool whole) {
    raft::Timeline& timeline = source.timeline();
    raft::Scenario run = whole ? raft::recordingOf(timeline) : raft::presentBranchOf(timeline);
    const raft::Scenario& original = source.scenario();
    if (whole && !original.ends.empty())
        run = raft::withEnds(std::move(run), timeline);
    run.title = source.title();
    run.description = original.description;
    run.author = original.author;
    run.license = original.license;
    run.view = original.view;
    run = raft::withStory(std::move(run), original.story);
    if (whole)
        return raft::writeRecording(run);
    // Leave out what comes after the end.
    std::erase_if(run.branches.front().steps, [&source](const raft::ScenarioStep& step) {
        return std::get<raft::placement::AtEvent>(step.placement).event >= source.to();
    });
    std::erase_if(run.bookmarks,
                  [&source](const raft::ScenarioBookmark& bookmark) { return bookmark.event > source.to(); });
    return raft::writeRecording(run);
}

/// The content of a page that differs between a run and a lesson.
struct PageContent {
    std::string title;
    std::string description;
    QByteArray storyboard;
    /// A run as JSON, or a lesson's Markdown as a JSON string.
    QByteArray run;
    std::string settings;
    /// The packed library of the whole program; empty for a page with a single run.
    QByteArray library{};
    bool isLesson = false;
    bool isInstallable = false;
    /// The text slides of a lecture, as templates.
    QByteArray slides{};
};

/// What a reader sees in place of the cluster. The page with the whole program says it in each of its languages.
static QByteArray needsOf(bool isSite) {
    static constexpr std::array kNeeds{
        QT_TRANSLATE_NOOP("text", "The cluster cannot run here. It needs JavaScript, WebAssembly and at least Safari "
                                  "16.4, Firefox 113 or Chrome 103."),
        QT_TRANSLATE_NOOP("text",
                          "A file preview, as on an iPad, runs no JavaScript: ask the sender for a link to "
                          "this page, and open that. In a browser, turn JavaScript on, or update the browser.")};
    QByteArray html;
    for (const char* text : kNeeds)
        html += "<p>" + (isSite ? htmlText(text) : translatedHtml(text)) + "</p>";
    if (!isSite)
        return html;
    for (const QString& language : languages()) {
        const QJsonObject words = translationsFor(language, false);
        for (const char* text : kNeeds) {
            if (const QJsonValue said = words[QLatin1String(text)]; said.isString())
                html += "<p lang=\"" + languageTag(language).toUtf8() + "\">" +
                        asMarkup(htmlText(said.toString().toStdString())) + "</p>";
        }
    }
    return html;
}

static QByteArray allowedBy(const PageContent& content) {
    if (content.isInstallable)
        return "; worker-src 'self' blob:; manifest-src 'self'; img-src 'self'";
    if (!content.slides.isEmpty())
        return "; img-src data:";
    return content.library.isEmpty() ? "" : "; worker-src blob:";
}

/// A little style and script come first, so that the page shows that it is loading while the rest arrives.
static QByteArray assembled(const BrowserProgram& program, const PageContent& content,
                            const std::optional<scene::ThemeKind>& theme) {
    const bool isSite = !content.library.isEmpty();
    const QByteArray firstScript = pageResource("start.js");
    const QByteArray firstStyle = pageResource("start.css");
    const QByteArray script = asStrings(program.script);
    const QByteArray style = filled(pageResource("page.css"), {{"fonts", QByteArray::fromStdString(embeddedFonts())}}) +
                             (isSite || content.isLesson ? pageResource("lesson.css") : QByteArray()) +
                             (isSite ? pageResource("site.css") : QByteArray());
    const bool isDark = theme == scene::ThemeKind::dark || theme == scene::ThemeKind::highContrastDark;
    std::string settings = content.settings;
    settings.insert(1, std::string("\"theme\":\"") + (theme ? (isDark ? "dark" : "light") : "system") + "\",");
    const QString language = spokenLanguage();
    const QJsonDocument words(isSite ? QJsonObject() : translationsFor(language, false));
    // The page is pure ASCII, so it reads the same even if a web server declares a different encoding.
    const Values values{
        {"language", languageTag(language).toUtf8()},
        {"version", QCoreApplication::applicationVersion().toUtf8()},
        {"title", asMarkup(htmlText(content.title))},
        {"description", asMarkup(htmlText(content.description))},
        {"scriptHashes", hashOf(firstScript) + " " + hashOf(script)},
        {"styleHashes", hashOf(firstStyle) + " " + hashOf(style)},
        {"alsoAllowed", allowedBy(content)},
        {"links", content.isInstallable ? pageResource("install.html") : QByteArray()},
        {"firstScript", firstScript},
        {"firstStyle", firstStyle},
        {"script", script},
        {"style", style},
        {"storyboard", asMarkup(content.storyboard)},
        {"needs", needsOf(isSite)},
        {"loading", translatedHtml(QT_TRANSLATE_NOOP("text", "Loading…"))},
        {"things", translatedHtml(QT_TRANSLATE_NOOP("text", "What is shown"))},
        {"lesson", translatedHtml(QT_TRANSLATE_NOOP("text", "Lesson"))},
        {"command", translatedHtml(QT_TRANSLATE_NOOP("text", "A command for the key-value store"))},
        {"submit", translatedHtml(QT_TRANSLATE_NOOP("text", "Submit"))},
        {"unsaved",
         translatedHtml(QT_TRANSLATE_NOOP("text", "If no file appears, the page around this one does not allow it. "
                                                  "Open this page by itself, or let the frame have "
                                                  "sandbox=\"allow-scripts allow-downloads\"."))},
        {"settings", asData(settings)},
        {"words", asData(words.toJson(QJsonDocument::Compact).toStdString())},
        {"home", isSite ? pageResource("site.html") : QByteArray()},
        {"tools", isSite ? asMarkup(pageResource("tools.html")) : QByteArray()},
        {"panels", isSite ? pageResource("panels.html") : asMarkup(content.slides)},
        {"library", content.library},
        {"run", content.run},
        {"program", program.code.toBase64()},
    };
    return filled(pageResource("page.html"), values);
}

QByteArray sitePage(const BrowserProgram& program, const QByteArray& library, SiteHome home) {
    const std::string title = "Raftarium";
    const std::string about =
        QT_TRANSLATE_NOOP("text", "See and understand the Raft consensus protocol: a whole cluster, "
                                  "lessons and scenarios, in your browser.");
    return assembled(program,
                     {title,
                      about,
                      "<h1>Raftarium</h1><p>" + htmlText(about) + "</p>",
                      {},
                      "{\"all\":true}",
                      QByteArray::fromStdString(raft::packed(library.toStdString())).toBase64(),
                      false,
                      home == SiteHome::server},
                     std::nullopt);
}

raft::Expected<QByteArray> pageFile(ExportSource& source, const ExportSettings& settings,
                                    const ExportProgress& progress) {
    const auto program = browserProgram("run", progress);
    if (!program)
        return std::unexpected(program.error());
    const auto run = runText(source, settings.wholeRun);
    if (!run)
        return std::unexpected(run.error());
    const auto page = pageSettings(source, settings, progress);
    if (!page)
        return std::unexpected(page.error());
    if (!progress(0.2))
        return cancelled();
    return assembled(
        *program,
        {source.title(), source.scenario().description, storyboard(source), asData(*run), scene::settingsJson(*page)},
        settings.theme);
}

/// The lesson with its runs inside, so that it needs no other file.
static raft::Lesson wholeLesson(const raft::PlayedLesson& played) {
    raft::Lesson lesson = played.lesson;
    for (std::size_t i = 0; i < lesson.parts.size(); ++i)
        lesson.parts[i].run = raft::writeScenario(*played.parts[i].scenario);
    return lesson;
}

/// The lesson as a storyboard: each step with its picture, and its questions without the answers. With `hasHeadings`,
/// each part begins with its title in bold.
static raft::Expected<QByteArray> lessonBoard(const raft::PlayedLesson& played, bool hasHeadings,
                                              const ExportSettings& settings, const ExportProgress& progress) {
    const auto paragraph = [](const std::string& text) { return "<p>" + htmlText(text) + "</p>\n"; };
    const raft::Lesson& lesson = played.lesson;
    QByteArray html = "<h1>" + htmlText(lesson.title) + "</h1>\n" + paragraph(lesson.aim);
    for (std::size_t part = 0; part < lesson.parts.size(); ++part) {
        if (!progress(static_cast<double>(part) / static_cast<double>(lesson.parts.size())))
            return cancelled();
        const auto source = ExportSource::make(*played.parts[part].scenario, settings, progress);
        if (!source)
            return std::unexpected(source.error());
        scene::SheetLook look = (*source)->look({960, 540}, {});
        look.parts = {scene::Part::stage};
        look.options.layout =
            settings.layout.value_or(scene::layoutOf(lesson.parts[part], played.parts[part].scenario->view));
        const auto& steps = lesson.parts[part].steps;
        for (std::size_t i = 0; i < steps.size(); ++i) {
            const std::string picture = scene::svg((*source)->sheet(played.parts[part].steps[i].at, look), {});
            const raft::StepText text = raft::partsOf(steps[i]);
            // The text after a goal is only for learners who have reached the goal.
            const std::string after = steps[i].goal ? std::string() : raft::withoutMarkup(text.after);
            std::string before = raft::sideBySide(raft::withoutMarkup(text.before), raft::withoutMarkup(text.request));
            QByteArray words;
            if (const auto runs = raft::runsOf(text.before); hasHeadings && i == 0 && !runs.empty() && runs[0].isBold) {
                words = "<h2>" + htmlText(runs[0].text) + "</h2>\n";
                before.erase(0, runs[0].text.size());
            }
            words += paragraph(raft::sideBySide(before, after));
            for (const raft::Question& question : steps[i].questions) {
                words += paragraph(raft::withoutMarkup(question.text));
                for (const raft::Choice& choice : question.choices)
                    words += choice.label.empty() ? QByteArray() : paragraph("– " + choice.label);
            }
            html += figure(picture, words);
        }
    }
    return html;
}

static QByteArray markedHtml(const std::string& text) {
    QByteArray html;
    for (const raft::TextRun& run : raft::runsOf(text))
        html += run.isBold ? "<b>" + htmlText(run.text) + "</b>" : htmlText(run.text);
    return html;
}

static QByteArray blockMarkup(const raft::SlideBlock& block) {
    if (block.kind == raft::SlideBlock::Kind::code)
        return "<pre>" + htmlText(block.text) + "</pre>";
    if (block.marker == "-")
        return "<p class=\"point\">" + markedHtml(block.text) + "</p>";
    if (block.isText())
        return "<p>" + markedHtml(block.marker + (block.marker.empty() ? "" : " ") + block.text) + "</p>";
    QByteArray html;
    for (const std::vector<std::string>& row : block.rows) {
        const QByteArray cell = html.isEmpty() ? "th" : "td";
        html += "<tr>";
        for (std::size_t i = 0; i < row.size(); ++i)
            html += "<" + cell + " class=\"" +
                    std::array{"left", "center", "right"}[static_cast<std::size_t>(block.columns[i])] + "\">" +
                    markedHtml(row[i]) + "</" + cell + ">";
        html += "</tr>";
    }
    return "<table>" + html + "</table>";
}

static QByteArray slideMarkup(const TextSlidePainter& slide) {
    QByteArray html = "<h2>" + htmlText(slide.title()) + "</h2><div>";
    for (const std::string& paragraph : slide.slide().paragraphs) {
        const raft::SlideBlock block = raft::slideBlockOf(paragraph);
        html += QByteArray("<div class=\"below\">").repeated(block.depth) + blockMarkup(block) +
                QByteArray("</div>").repeated(block.depth);
    }
    html += "</div>";
    for (const QImage& picture : slide.pictures())
        html += "<img alt=\"" + htmlText(slide.title()) + "\" src=\"data:image/png;base64," +
                pngFile(picture).toBase64() + "\">";
    return html;
}

/// Tells the page's script, by the numbers of the handout's steps, where a text slide covers the stage, and where an
/// example begins.
static QByteArray lectureTemplates(const raft::Lecture& lecture) {
    QByteArray html;
    std::size_t step = 0;
    const auto add = [&](const QByteArray& kind, const QByteArray& content, std::size_t steps) {
        html += "<template id=\"" + kind + "-" + QByteArray::number(step) + "\">" + content + "</template>";
        step += steps;
    };
    for (const raft::Example& example : raft::examplesForHandout(lecture)) {
        if (example.slide)
            add("slide", slideMarkup({example.title, *example.slide, lecture.folder, false}), 1);
        else
            add("example", {}, example.part().steps.size());
    }
    return html;
}

/// Only a lecture has `templates`.
static raft::Expected<QByteArray> pageOfSteps(const raft::PlayedLesson& played, const QByteArray& templates,
                                              const ExportSettings& settings, const ExportProgress& progress) {
    const auto program = browserProgram("lesson", progress);
    if (!program)
        return std::unexpected(program.error());
    const auto board = lessonBoard(played, !templates.isEmpty(), settings, progress);
    if (!board)
        return std::unexpected(board.error());
    const std::string text = raft::jsonText(raft::writeLesson(wholeLesson(played)));
    const std::string layout =
        settings.layout
            ? ",\"layout\":" + raft::jsonText(scene::kLayoutNames[static_cast<std::size_t>(*settings.layout)])
            : "";
    return assembled(*program,
                     {played.lesson.title,
                      played.lesson.aim,
                      *board,
                      asData(text),
                      "{\"lesson\":true" + layout + "}",
                      {},
                      true,
                      false,
                      templates},
                     settings.theme);
}

raft::Expected<QByteArray> lessonPageFile(const raft::PlayedLesson& played, const ExportSettings& settings,
                                          const ExportProgress& progress) {
    return pageOfSteps(played, {}, settings, progress);
}

raft::Expected<QByteArray> lecturePageFile(const raft::Lecture& lecture, const ExportSettings& settings,
                                           const ExportProgress& progress) {
    return raft::handoutOf(lecture).and_then([&](const raft::PlayedLesson& played) {
        return pageOfSteps(played, lectureTemplates(lecture), settings, progress);
    });
}

} // namespace raftarium
