// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/actions/ConfigurationDialog.h"

#include "widgets/controls/AnswerButtons.h"
#include "widgets/controls/Entry.h"
#include "widgets/controls/Setup.h"
#include "widgets/scene/frame/Choices.h"
#include "widgets/text/ActionWords.h"
#include "widgets/text/ConfigurationWords.h"

#include <QButtonGroup>
#include <QCheckBox>
#include <QComboBox>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QRadioButton>
#include <QScreen>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>

#include <algorithm>
#include <tuple>

// One row with three choices for each server, and a sentence that describes the result.

namespace raftarium {

ConfigurationDialog::ConfigurationDialog(Session& session, bool joint, QWidget* parent)
    : QDialog(parent)
    , session_(session)
    , area_(new QScrollArea)
    , newcomer_(named("newcomer", new QComboBox))
    , add_(named("addNewcomer", new QPushButton(tr("Add a row"))))
    , joint_(named("joint", new QRadioButton(tr("Joint consensus (§6)"))))
    , single_(named("oneAtATime", new QRadioButton(tr("One at a time (dissertation 4.1)"))))
    , onRequest_(named("onRequest", new QCheckBox(tr("Leave the joint configuration only when asked to"))))
    , preview_(makeParagraph("configurationPreview")) {
    setObjectName(QStringLiteral("configurationDialog"));
    setWindowTitle(tr("Change configuration"));
    setAttribute(Qt::WA_DeleteOnClose);
    preview_->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    preview_->setMinimumHeight(preview_->fontMetrics().lineSpacing() * 4);
    auto* column = new QVBoxLayout(this);
    column->setSpacing(12);
    column->addWidget(makeRows(), 1);
    column->addWidget(makeNewcomers());
    column->addWidget(makeMethods(joint));
    column->addWidget(preview_);
    column->addWidget(makeButtons());
    connect(&session, &Session::momentChanged, this, &ConfigurationDialog::preview);
    connect(&session, &Session::runReplaced, this, &ConfigurationDialog::reject);
    preview();
    fit();
}

QWidget* ConfigurationDialog::makeRows() {
    auto* table = new QWidget;
    grid_ = new QGridLayout(table);
    grid_->setContentsMargins(0, 0, 8, 0);
    grid_->setHorizontalSpacing(20);
    grid_->setColumnStretch(1, 1);
    const raft::Configuration now = presentConfiguration(session_.cluster());
    for (const raft::ServerId id : session_.cluster().servers())
        addRow(id, now.voters.contains(id) ? kVoter : now.learners.contains(id) ? kLearner : kOut);
    putInto(*area_, table, Qt::ScrollBarAsNeeded);
    return area_;
}

void ConfigurationDialog::addRow(raft::ServerId server, Place place) {
    const raft::Host* host = session_.cluster().findHost(server);
    const QString name = nameOf(session_.cluster(), server);
    const QString state = !host                                   ? tr("new")
                          : server == session_.cluster().leader() ? tr("leads")
                          : host->stopped                         ? tr("stopped")
                          : host->paused                          ? tr("paused")
                                                                  : QString();
    const int line = grid_->rowCount();
    grid_->addWidget(new QLabel(name), line, 0);
    grid_->addWidget(styled("quiet", new QLabel(state)), line, 1);
    auto* choice = new QButtonGroup(this);
    const std::pair<QString, const char*> places[] = {
        {tr("voter"), "voter"}, {tr("learner"), "learner"}, {tr("not in the cluster"), "out"}};
    for (int each = kVoter; each <= kOut; ++each) {
        auto* box = new QRadioButton(places[each].first);
        box->setObjectName(QLatin1String(places[each].second) + QString::number(server));
        box->setAccessibleName(tr("%1: %2").arg(name, places[each].first));
        box->setChecked(each == place);
        choice->addButton(box, each);
        grid_->addWidget(box, line, 2 + each);
    }
    connect(choice, &QButtonGroup::idToggled, this, [this](int, bool chosen) {
        if (!chosen)
            return;
        fillNewcomers();
        preview();
    });
    rows_.push_back({server, choice});
}

QWidget* ConfigurationDialog::makeNewcomers() {
    auto* line = new QWidget;
    auto* row = new QHBoxLayout(line);
    row->setContentsMargins({});
    newcomer_->setMaxVisibleItems(12);
    add_->setAutoDefault(false);
    connect(add_, &QPushButton::clicked, this, &ConfigurationDialog::addNewcomer);
    row->addWidget(new QLabel(tr("Another server")));
    row->addWidget(newcomer_);
    row->addWidget(add_);
    row->addStretch(1);
    fillNewcomers();
    return line;
}

/// Offers the free numbers, as long as another server can be created.
void ConfigurationDialog::fillNewcomers() {
    raft::ServerSet taken;
    std::size_t made = session_.cluster().hosts().size();
    for (const Row& row : rows_) {
        taken.insert(row.server);
        if (!session_.cluster().findHost(row.server) && row.choice->checkedId() != kOut)
            ++made;
    }
    const QVariant before = newcomer_->currentData();
    newcomer_->clear();
    for (raft::ServerId id = 1; id <= raft::kMaximumServerId; ++id) {
        if (!taken.contains(id))
            newcomer_->addItem(nameOf(session_.cluster(), id), id);
    }
    newcomer_->setCurrentIndex(std::max(0, newcomer_->findData(before)));
    const bool isRoom = made < raft::kMaximumServers;
    newcomer_->setEnabled(isRoom);
    enableUnless(*add_, isRoom ? QString() : tr("There can be no more than %1 servers").arg(raft::kMaximumServers));
}

void ConfigurationDialog::addNewcomer() {
    addRow(newcomer_->currentData().toUInt(), kVoter);
    fillNewcomers();
    preview();
    // The new row has a position only after the layout is activated.
    grid_->activate();
    area_->ensureWidgetVisible(rows_.back().choice->button(kVoter));
}

QWidget* ConfigurationDialog::makeMethods(bool joint) {
    const raft::Options& options = session_.cluster().options();
    auto* methods = new QWidget;
    auto* column = new QVBoxLayout(methods);
    column->setContentsMargins({});
    auto* line = new QHBoxLayout;
    line->addWidget(new QLabel(tr("Method")));
    joint_->setChecked(usesJointConsensus(options, joint));
    single_->setChecked(!joint_->isChecked());
    const std::tuple<QRadioButton*, bool, QString> each[] = {
        {joint_, options.jointConsensus,
         tr("Joint consensus is off: “Membership changes by joint consensus” under Timing and options switches it "
            "on.")},
        {single_, options.singleServerChanges,
         tr("One at a time is off: “Membership changes one server at a time” under Timing and options switches it "
            "on.")}};
    column->addLayout(line);
    for (const auto& [box, isOn, why] : each) {
        line->addWidget(box);
        connect(box, &QRadioButton::toggled, this, &ConfigurationDialog::preview);
        if (isOn)
            continue;
        enableUnless(*box, why);
        column->addWidget(styled("quiet", makeParagraph("methodHint", why)));
    }
    line->addStretch(1);
    onRequest_->setToolTip(tr("Then use “Leave the joint configuration” in the Cluster menu"));
    onRequest_->setEnabled(joint_->isChecked());
    connect(joint_, &QRadioButton::toggled, onRequest_, &QCheckBox::setEnabled);
    connect(onRequest_, &QCheckBox::toggled, this, &ConfigurationDialog::preview);
    column->addWidget(onRequest_);
    return methods;
}

QWidget* ConfigurationDialog::makeButtons() {
    auto* buttons = new AnswerButtons(tr("Change"), this);
    button_ = &buttons->yes();
    QPushButton* options = buttons->addButton(tr("Timing and options…"), QDialogButtonBox::HelpRole);
    options->setAutoDefault(false);
    connect(options, &QPushButton::clicked, this, [this] {
        reject();
        emit optionsWanted();
    });
    return buttons;
}

raft::action::ChangeConfiguration ConfigurationDialog::change() const {
    raft::Configuration target;
    for (const Row& row : rows_) {
        if (row.choice->checkedId() == kVoter)
            target.voters.insert(row.server);
        else if (row.choice->checkedId() == kLearner)
            target.learners.insert(row.server);
    }
    raft::action::ChangeConfiguration wanted = scene::changeTo(target, joint_->isChecked());
    wanted.leavesOnRequest = onRequest_->isEnabled() && onRequest_->isChecked();
    return wanted;
}

void ConfigurationDialog::preview() {
    // Adding the first rows calls this before the button exists.
    if (!button_)
        return;
    const QString why = whyNoChange(change(), session_.cluster());
    enableUnless(*button_, why);
    preview_->setText(why.isEmpty() ? changeWords(change(), session_.cluster()) : why);
}

/// Fits all rows and some new ones, up to the size of the screen. Beyond that the rows scroll: the dialog keeps its
/// size, so that “Add a row” can be pressed several times.
void ConfigurationDialog::fit() {
    static constexpr int kNewRows = 3;
    const int each = (area_->widget()->sizeHint().height() + grid_->verticalSpacing()) / grid_->rowCount();
    const QSize rows =
        area_->widget()->sizeHint() + QSize(area_->verticalScrollBar()->sizeHint().width(), 4 + kNewRows * each);
    const QSize rest = layout()->sizeHint() - area_->sizeHint();
    const QSize preferred(std::max(rows.width() + 24, 520), rows.height() + rest.height());
    resize(preferred.boundedTo(screen()->availableSize() * 9 / 10));
}

void ConfigurationDialog::accept() {
    if (!session_.act(change()))
        return;
    if (joint_->isEnabled() && single_->isEnabled())
        emit methodUsed(joint_->isChecked());
    QDialog::accept();
}

} // namespace raftarium
