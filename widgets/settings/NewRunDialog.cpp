// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/settings/NewRunDialog.h"

#include "widgets/controls/AnswerButtons.h"
#include "widgets/controls/Setup.h"
#include "widgets/settings/LoadFields.h"
#include "widgets/settings/PresetBox.h"
#include "widgets/settings/ProtocolFields.h"
#include "widgets/settings/TimingFields.h"
#include "widgets/settings/WeatherFields.h"
#include "widgets/text/ActionWords.h"

#include <QDoubleSpinBox>
#include <QFormLayout>
#include <QScreen>
#include <QScrollArea>
#include <QScrollBar>
#include <QSpinBox>
#include <QTabWidget>
#include <QVBoxLayout>

#include <QPushButton>
#include <algorithm>

// A form with pages that accepts only valid values.

namespace raftarium {

static QSpinBox* makeNumber(const char* name, int low, int high, std::size_t value) {
    auto* box = named(name, new QSpinBox);
    box->setRange(low, high);
    box->setValue(static_cast<int>(value));
    return box;
}

static std::size_t learnersOf(const raft::ClusterConfiguration& configuration) {
    return static_cast<std::size_t>(std::count_if(configuration.servers.begin(), configuration.servers.end(),
                                                  [](const raft::StartingServer& each) { return !each.voting; }));
}

/// A page that scrolls if the screen is too small for it.
static QScrollArea* makePage(QWidget* fields) {
    auto* area = new QScrollArea;
    putInto(*area, fields, Qt::ScrollBarAsNeeded);
    return area;
}

/// A page with the fields at the top.
static QWidget* atTop(QWidget* fields) {
    auto* page = new QWidget;
    auto* column = new QVBoxLayout(page);
    column->addWidget(fields);
    column->addStretch();
    return page;
}

NewRunDialog::NewRunDialog(const raft::ClusterConfiguration& proposal, QWidget* parent)
    : QDialog(parent)
    , servers_(makeNumber("servers", 1, raft::kMaximumServers, proposal.servers.size()))
    , learners_(makeNumber("learners", 0, servers_->value() - 1, learnersOf(proposal)))
    , seed_(named("seed", new QDoubleSpinBox))
    , load_(new LoadFields)
    , timing_(new TimingFields)
    , weather_(new WeatherFields)
    , options_(new ProtocolFields)
    , preset_(new PresetBox)
    , summary_(makeParagraph("summary")) {
    setObjectName(QStringLiteral("newRunDialog"));
    setWindowTitle(tr("New run"));
    setAttribute(Qt::WA_DeleteOnClose);
    load_->setLoad(proposal.load);
    weather_->setWeather(proposal.weather);
    options_->setOptions(proposal.options);
    auto* pages = named("pages", new QTabWidget);
    pages->addTab(makePage(makeServersPage(proposal)), tr("Servers"));
    pages->addTab(makePage(atTop(load_)), tr("Clients"));
    pages->addTab(makePage(atTop(timing_)), tr("Timing"));
    pages->addTab(makePage(atTop(weather_)), tr("Random faults"));
    pages->addTab(makePage(makeProtocolPage()), tr("Protocol"));
    // Needs its parent from the start; otherwise the default button is lost when another button gets the focus.
    auto* buttons = new AnswerButtons(tr("Start"), this);
    auto* column = new QVBoxLayout(this);
    addWidgets(*column, {pages, summary_, buttons});
    connect(load_, &LoadFields::changed, this, &NewRunDialog::updateSummary);
    connect(timing_, &TimingFields::changed, this, &NewRunDialog::updateSummary);
    connect(weather_, &WeatherFields::changed, this, &NewRunDialog::updateSummary);
    connect(options_, &ProtocolFields::changed, this, &NewRunDialog::updateSummary);
    updateSummary();
    fit(*pages);
}

// A field that is being edited emits one more signal when it is destroyed, after the dialog's own members are gone.
NewRunDialog::~NewRunDialog() {
    for (const QObject* field : findChildren<QObject*>())
        disconnect(field, nullptr, this, nullptr);
}

QWidget* NewRunDialog::makeServersPage(const raft::ClusterConfiguration& proposal) {
    // Integers up to 2^53 − 1, which a double holds exactly and an int does not.
    seed_->setDecimals(0);
    seed_->setRange(0, static_cast<double>(raft::kMaximumSeed));
    seed_->setValue(static_cast<double>(proposal.seed));
    seed_->setToolTip(tr("The same seed gives the same run, as long as you do not intervene."));
    learners_->setSpecialValueText(tr("none"));
    learners_->setToolTip(tr("The last servers: they receive the log, but do not count towards a majority."));
    connect(servers_, &QSpinBox::valueChanged, this, [this](int servers) {
        learners_->setMaximum(servers - 1);
        updateSummary();
    });
    connect(learners_, &QSpinBox::valueChanged, this, &NewRunDialog::updateSummary);
    auto* page = new QWidget;
    auto* form = new QFormLayout(page);
    form->addRow(tr("Servers"), servers_);
    form->addRow(tr("Learners among them"), learners_);
    form->addRow(tr("Seed"), seed_);
    auto* fromLogs = named("startFromLogs", new QPushButton(tr("Start from logs…")));
    fromLogs->setAutoDefault(false);
    connect(fromLogs, &QPushButton::clicked, this, [this] {
        reject();
        emit logsWanted();
    });
    form->addRow(QString(), fromLogs);
    return page;
}

QWidget* NewRunDialog::makeProtocolPage() {
    connect(preset_, &PresetBox::chosen, this, [this](std::size_t position) {
        options_->setOptions(raft::presetAt(position));
        updateSummary();
    });
    auto* page = new QWidget;
    auto* form = new QFormLayout(page);
    form->addRow(tr("Preset"), preset_);
    form->addRow(options_);
    return page;
}

raft::ClusterConfiguration NewRunDialog::configuration() const {
    auto configuration = raft::ClusterConfiguration::ofSize(static_cast<std::size_t>(servers_->value()),
                                                            static_cast<std::uint64_t>(seed_->value()));
    const auto voters = configuration.servers.end() - learners_->value();
    std::for_each(voters, configuration.servers.end(), [](raft::StartingServer& each) { each.voting = false; });
    configuration.load = load_->load();
    configuration.timing = timing_->timing();
    configuration.weather = weather_->weather();
    configuration.options = options_->options();
    return configuration;
}

/// Makes room for every page but the longest, which scrolls. The size stays when another page is opened, so that
/// nothing moves under the pointer.
void NewRunDialog::fit(const QTabWidget& pages) {
    static constexpr QSize kFrameAndMargins(48, 40);
    int width = 0;
    int longest = 0;
    int height = 0;
    for (int i = 0; i < pages.count(); ++i) {
        const auto* page = static_cast<const QScrollArea*>(pages.widget(i));
        const QSize wanted = page->widget()->sizeHint();
        width = std::max(width, wanted.width() + page->verticalScrollBar()->sizeHint().width());
        height = std::max(height, std::min(longest, wanted.height()));
        longest = std::max(longest, wanted.height());
    }
    const int rest = sizeHint().height() - pages.sizeHint().height() + pages.tabBar()->sizeHint().height();
    setMinimumWidth(width + kFrameAndMargins.width());
    resize(minimumWidth(),
           std::min(height + rest + kFrameAndMargins.height(), screen()->availableSize().height() * 9 / 10));
}

/// Summarizes on one line what will start, so that nothing on another page comes as a surprise.
void NewRunDialog::updateSummary() {
    const raft::ClusterConfiguration wanted = configuration();
    const int servers = servers_->value();
    const int learners = learners_->value();
    QStringList parts{tr("%n servers", nullptr, servers)};
    if (learners > 0)
        parts += tr("%n of them learners", nullptr, learners);
    parts += loadWords(wanted.load);
    parts += wanted.timing == raft::Timing() ? tr("default timing") : tr("custom timing");
    const auto weather = raft::positionOf(wanted.weather);
    parts += weather ? tr("random faults: %1").arg(weatherWords(*weather)) : tr("custom random faults");
    preset_->setOptions(wanted.options);
    parts += preset_->currentIndex() > 0 ? preset_->currentText() : tr("custom options");
    summary_->setText(parts.join(QStringLiteral(" · ")));
}

void NewRunDialog::fill(const raft::ClusterConfiguration& configuration) {
    servers_->setValue(static_cast<int>(configuration.servers.size()));
    learners_->setValue(static_cast<int>(learnersOf(configuration)));
    seed_->setValue(static_cast<double>(configuration.seed));
    load_->setLoad(configuration.load);
    timing_->setTiming(configuration.timing);
    weather_->setWeather(configuration.weather);
    options_->setOptions(configuration.options);
    updateSummary();
}

void NewRunDialog::reject() {
    emit putAside(configuration());
    QDialog::reject();
}

void NewRunDialog::accept() {
    emit chosen(configuration());
    QDialog::accept();
}

} // namespace raftarium
