// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/dialog/ExportChoices.h"

#include "widgets/controls/FlowLayout.h"
#include "widgets/controls/Setup.h"
#include "widgets/export/Export.h"
#include "widgets/scene/frame/EventBook.h"
#include "widgets/text/Catalogue.h"

#include <QCheckBox>
#include <QComboBox>
#include <QCoreApplication>
#include <QDoubleSpinBox>
#include <QLabel>
#include <QLocale>
#include <QSignalBlocker>
#include <QVBoxLayout>

#include <algorithm>
#include <array>

// The fields only show the state: the user's choices, and for all else what the presets propose.

namespace raftarium {

namespace {

constexpr std::array kPurposeNames{"page", "slides", "readme", "video", "paper", "handout", "data"};
const QString kFlagIsSet = QStringLiteral("yes");

QString labelText(const char* label) { return QCoreApplication::translate("text", label); }

bool isNamed(const ExportOption& option, std::string_view name) { return option.name == name; }

bool takesMoment(const ExportOption& option) { return option.allowed == kMomentForms; }

/// Puts a field into the row, with its label above it.
void addLabelled(QLayout& row, const QString& label, QWidget* field) {
    auto* box = new QWidget;
    auto* words = new QLabel(label);
    field->setMinimumWidth(90);
    words->setBuddy(field);
    addWidgets(*makeColumn(box, {}, 3), {words, field});
    row.addWidget(box);
}

/// Leaves the items alone if they are the same, since this also runs while the user goes through them.
void showValues(QComboBox& box, const std::vector<std::pair<QString, QString>>& values, const QString& current) {
    const QSignalBlocker silence(box);
    std::vector<std::pair<QString, QString>> shown;
    shown.reserve(values.size());
    for (int row = 0; row < box.count(); ++row)
        shown.emplace_back(box.itemData(row).toString(), box.itemText(row));
    if (shown != values) {
        box.clear();
        for (const auto& [name, label] : values)
            box.addItem(label, name);
    }
    box.setCurrentIndex(std::max(0, box.findData(current)));
}

void showPresets(QComboBox& box, const std::vector<ExportPreset>& presets, const char* current) {
    std::vector<std::pair<QString, QString>> values;
    values.reserve(presets.size());
    for (const ExportPreset& each : presets)
        values.emplace_back(QLatin1String(each.name), labelText(each.label));
    showValues(box, values, QLatin1String(current));
}

} // namespace

ExportChoices::ExportChoices(const Session& session, const ViewState& view, QWidget* parent)
    : QWidget(parent)
    , session_(session)
    , view_(view) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    auto* row = new FlowLayout(12);
    auto* checks = new FlowLayout(18);
    column->addLayout(row);
    column->addLayout(checks);
    format_ = addChoice(*row, "format", tr("Format"));
    each_ = addChoice(*row, "each", tr("Which moment"));
    for (const ExportOption& option : exportOptionTable()) {
        if (option.label)
            fields_.push_back({&option, addField(*row, *checks, option)});
    }
    listMoments();
    refresh();
}

QComboBox* ExportChoices::addChoice(QLayout& row, const char* name, const QString& label) {
    auto* choice = named(name, new QComboBox);
    choice->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    addLabelled(row, label, choice);
    connect(choice, &QComboBox::currentIndexChanged, this,
            [this, name, choice] { take(name, choice->currentData().toString()); });
    return choice;
}

QWidget* ExportChoices::addField(QLayout& row, QLayout& checks, const ExportOption& option) {
    if (option.isFlag()) {
        auto* check = named(option.name, new QCheckBox(labelText(option.label)));
        checks.addWidget(check);
        connect(check, &QCheckBox::toggled, this,
                [this, &option](bool isSet) { take(option.name, isSet ? kFlagIsSet : QString()); });
        return check;
    }
    if (!isNamed(option, "length"))
        return addChoice(row, option.name, labelText(option.label));
    length_ = named(option.name, new QDoubleSpinBox);
    length_->setRange(0, 4 * 3'600);
    length_->setDecimals(1);
    //: Seconds
    length_->setSuffix(tr(" s"));
    length_->setSpecialValueText(QStringLiteral("…"));
    length_->setKeyboardTracking(false);
    addLabelled(row, labelText(option.label), length_);
    connect(length_, &QDoubleSpinBox::valueChanged, this,
            [this](double seconds) { take("length", seconds > 0 ? QString::number(seconds) : QString()); });
    return length_;
}

/// Lists the beginning, the captions, the latest actions, elections and leaders, the present moment and the end.
void ExportChoices::listMoments() {
    constexpr std::size_t kMostEvents = 40;
    constexpr qsizetype kLongestLabel = 20;
    constexpr raft::Time kJustBefore = 2'000;
    const raft::BranchHistory& history = session_.timeline().history();
    const auto add = [&](const QString& name, const QString& words, raft::EventIndex events) {
        const double seconds = static_cast<double>(history.timeAfter(events)) / 1e6;
        //: A moment of the run, and its time in seconds
        const QString label = tr("%1 · %2 s").arg(words, QLocale().toString(seconds, 'f', 3));
        moments_.push_back({name, label, {events}, {events}});
    };
    add(QStringLiteral("beginning"), tr("Beginning"), 0);
    const raft::EventFilter filter{raft::mark::kAction | raft::mark::kElection | raft::mark::kLeader};
    scene::EventBook book(session_.timeline());
    for (auto event = history.previous(session_.shown(), filter); event && moments_.size() <= kMostEvents;
         event = history.previous(*event, filter)) {
        const QString words = QString::fromStdString(pictureWords().headline(book.at(*event).headline));
        add(QStringLiteral("event %1 %2").arg(QString::number(*event), words), words, *event + 1);
        moments_.back().beginning = {*event, history.timeAfter(*event + 1) - kJustBefore};
    }
    for (const raft::Bookmark* bookmark : session_.timeline().tree().captions()) {
        const QString caption = QString::fromStdString(bookmark->caption);
        const QString shown = caption.size() > kLongestLabel ? caption.left(kLongestLabel - 1) + QChar(u'…') : caption;
        if (bookmark->events <= session_.shown())
            add(QStringLiteral("caption ") + caption, shown, bookmark->events);
    }
    std::ranges::stable_sort(moments_, {}, [](const ListedMoment& each) { return each.place.events; });
    add(QStringLiteral("present"), tr("This moment"), session_.events());
    // It has no time, because a story goes on to its outcome.
    moments_.push_back({QStringLiteral("end"), tr("End"), {session_.shown()}, {session_.shown()}});
}

// ---- The state.

/// A layout that suits one run must not be forced on all examples of a lecture, so lessons have their own choices.
QString ExportChoices::keyOf(const char* name) const {
    return QLatin1String(kPurposeNames.at(static_cast<std::size_t>(purpose_))) +
           QLatin1String(isRun_ ? "/" : "/lessons/") + QLatin1String(name);
}

void ExportChoices::take(const char* name, const QString& value) {
    chosen_[keyOf(name)] = value;
    // Another preset brings its own size and rate.
    if (name == std::string_view("format")) {
        for (const char* option : {"size", "fps", "text"})
            chosen_.remove(keyOf(option));
    }
    refresh();
}

QVariantMap ExportChoices::chosen() const {
    QVariantMap all = chosen_;
    all[QStringLiteral("purpose")] = QLatin1String(kPurposeNames.at(static_cast<std::size_t>(purpose_)));
    return all;
}

ExportPurpose ExportChoices::purposeIn(const QVariantMap& before) {
    const auto found =
        std::ranges::find(kPurposeNames, before.value(QStringLiteral("purpose")).toString().toStdString());
    return found == kPurposeNames.end() ? ExportPurpose::page
                                        : static_cast<ExportPurpose>(found - kPurposeNames.begin());
}

void ExportChoices::choose(const QVariantMap& before) {
    chosen_ = before;
    chosen_.removeIf([](const QVariantMap::iterator& each) { return !each.key().contains(u'/'); });
    refresh();
}

void ExportChoices::setPurpose(ExportPurpose purpose, bool isRun) {
    purpose_ = purpose;
    isRun_ = isRun;
    refresh();
}

ExportPreset ExportChoices::formatPreset() const {
    const std::vector<ExportPreset> all = formatsFor(purpose_);
    const auto found =
        std::ranges::find(all, chosen_.value(keyOf("format")).toString().toStdString(), &ExportPreset::name);
    return found == all.end() ? all.front() : *found;
}

/// Null unless the export is a picture. A user who has gone back to a moment wants that one; otherwise a run is shown
/// whole.
const ExportPreset* ExportChoices::momentsPreset() const {
    constexpr std::size_t kMostCaptions = 12;
    if (purpose_ != ExportPurpose::paper)
        return nullptr;
    const std::vector<ExportPreset>& all = momentsOfPictures();
    const auto found =
        std::ranges::find(all, chosen_.value(keyOf("each")).toString().toStdString(), &ExportPreset::name);
    if (found != all.end())
        return &*found;
    const QString panels = chosen_.value(keyOf("panels")).toString();
    const bool isAtEdge = session_.events() == session_.shown() || session_.events() == 0;
    const bool suitsPanels = session_.shown() > 0 && session_.timeline().tree().captions().size() <= kMostCaptions &&
                             panels != u"charts" && panels != u"spaceTime";
    return isAtEdge && suitsPanels ? &all.back() : &all.front();
}

bool ExportChoices::showsOneMoment() const { return momentsPreset() == &momentsOfPictures().front(); }

QString ExportChoices::ending() const { return QString::fromLatin1(formatPreset().ending).section(u'.', -1); }

const ExportFormat& ExportChoices::format() const { return *formatOf(QStringLiteral("a.") + ending()); }

bool ExportChoices::isSeries() const {
    return namesSeries(QLatin1String(momentsPreset() ? momentsPreset()->ending : formatPreset().ending));
}

bool ExportChoices::hasSteps() const {
    const ExportSettings all = settings();
    return isRun_ && !showsOneMoment() &&
           (kind() == ExportKind::page || tellsStory(all, QLatin1String(isSeries() ? "%d." : "a.") + ending()));
}

ExportChoices::Values ExportChoices::valuesOf(const ExportOption& option) const {
    Values values;
    if (isNamed(option, "preview"))
        values.emplace_back(QString(), kind() == ExportKind::page ? tr("The turning point") : tr("Automatic"));
    for (std::size_t i = 0; takesMoment(option) && i < moments_.size(); ++i)
        values.emplace_back(moments_[i].name, moments_[i].label);
    for (const ExportValue& each : option.values) {
        if (each.label && (each.kinds & bitOf(kind())) != 0 && (!each.ending || ending() == QLatin1String(each.ending)))
            values.emplace_back(QLatin1String(each.name), labelText(each.label));
    }
    return values;
}

QString ExportChoices::proposalFor(const ExportOption& option) const {
    if (isNamed(option, "to"))
        return moments_.back().name;
    QString value = momentsPreset() ? proposalOf(*momentsPreset(), option.name) : QString();
    return value.isEmpty() ? proposalOf(formatPreset(), option.name) : value;
}

QString ExportChoices::valueOf(const ExportOption& option) const {
    const QVariant chosen = chosen_.value(keyOf(option.name));
    const Values values = valuesOf(option);
    const bool exists = option.isFlag() || values.empty() ||
                        std::ranges::count(values, chosen.toString(), &Values::value_type::first) > 0;
    return chosen.isValid() && exists ? chosen.toString() : proposalFor(option);
}

/// Whether an option suits the purpose and the format, whatever else is chosen.
bool ExportChoices::suits(const ExportOption& option) const {
    const bool isRefused =
        (option.limit.isNotForLessons && !isRun_) || (option.limit.isNotForSlides && kind() == ExportKind::deck);
    return option.label && !isRefused && (option.kinds & bitOf(kind())) != 0 && hasEffect(option, {}, format()) &&
           (option.values.empty() || !valuesOf(option).empty());
}

bool ExportChoices::isOffered(const ExportOption& option) const {
    if (!suits(option))
        return false;
    const ExportSettings all = settingsFrom(&ExportChoices::suits);
    if (option.isOffered && !option.isOffered(all, format()))
        return false;
    const bool hasBranches = session_.branches().size() > 1 && !showsOneMoment();
    if (isNamed(option, "branch"))
        return hasBranches;
    // The moments are those of the shown branch. Even as one picture, a space-time diagram has a beginning and an end.
    return !takesMoment(option) || ((!hasBranches || all.branch != kAllBranches) &&
                                    (!showsOneMoment() || all.parts == scene::Parts{scene::Part::spaceTime}));
}

/// The options that do not count keep the values of the presets.
ExportSettings ExportChoices::settingsFrom(bool (ExportChoices::*counts)(const ExportOption&) const) const {
    ExportSettings settings;
    for (const ExportOption& option : exportOptionTable()) {
        const QString value = (this->*counts)(option) ? valueOf(option) : proposalFor(option);
        if (!value.isEmpty() && !takesMoment(option))
            option.take(value.toStdString(), settings);
    }
    return settings;
}

void ExportChoices::fillStretch(ExportSettings& settings) const {
    const raft::Timeline& timeline = session_.timeline();
    if (settings.branch == kAllBranches) {
        return;
    }
    settings.branch = timeline.tree().nameOf(timeline.branch());
    const auto chosenIn = [this](const char* name) -> const ListedMoment* {
        const ExportOption& option = exportOption(name);
        const auto found = std::ranges::find(moments_, valueOf(option), &ListedMoment::name);
        return isOffered(option) && found != moments_.end() ? &*found : nullptr;
    };
    // A video that starts at the beginning of the run may skip the first election.
    if (const ListedMoment* from = chosenIn("from"); from && from != &moments_.front())
        settings.from = from->beginning;
    if (const ListedMoment* preview = chosenIn("preview"))
        settings.preview = preview->place;
    // A story finds its own end, as it does on the command line.
    const bool findsEnd =
        !session_.hidesFuture() && tellsStory(settings, QLatin1String(isSeries() ? "%d." : "a.") + ending());
    if (const ListedMoment* to = chosenIn("to"); !to)
        settings.from = settings.to = ExportPlace{session_.events(), session_.cluster().now()};
    else if (to != &moments_.back() || !findsEnd)
        settings.to = to->place;
}

ExportSettings ExportChoices::settings() const {
    ExportSettings settings = settingsFrom(&ExportChoices::isOffered);
    if (!settings.theme && (kind() == ExportKind::video || kind() == ExportKind::picture || kind() == ExportKind::deck))
        settings.theme = view_.theme().kind;
    // On the command line, a length alone means every event.
    if (settings.length && !settings.videoContent)
        settings.videoContent = VideoContent::story;
    if (isRun_)
        fillStretch(settings);
    return settings;
}

// ---- The fields.

void ExportChoices::refresh() {
    const std::vector<ExportPreset> formats = formatsFor(purpose_);
    showPresets(*format_, formats, formatPreset().name);
    format_->parentWidget()->setVisible(formats.size() > 1);
    showPresets(*each_, momentsOfPictures(), momentsPreset() ? momentsPreset()->name : "");
    each_->parentWidget()->setVisible(momentsPreset() != nullptr);
    for (const auto& [option, input] : fields_) {
        const QSignalBlocker silence(input);
        (option->isFlag() ? input : input->parentWidget())->setVisible(isOffered(*option));
        if (auto* box = qobject_cast<QComboBox*>(input))
            showValues(*box, valuesOf(*option), valueOf(*option));
        else if (auto* check = qobject_cast<QCheckBox*>(input))
            check->setChecked(valueOf(*option) == kFlagIsSet);
        else
            length_->setValue(valueOf(*option).toDouble());
        // The row must know the new width before it is painted.
        input->parentWidget()->layout()->activate();
    }
    emit changed();
}

void ExportChoices::showLength(double seconds) {
    const QSignalBlocker silence(length_);
    if (valueOf(exportOption("length")).isEmpty())
        length_->setValue(seconds);
}

} // namespace raftarium
