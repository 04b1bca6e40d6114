// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lab/explore_page.h"

#include <QButtonGroup>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QRadioButton>
#include <QScopedValueRollback>
#include <QSpinBox>
#include <QVBoxLayout>

#include "feed/invariants/invariants_badge.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/lab/explore_presets.h"
#include "places/lab/play_lesson.h"
#include "places/lab/protocol_page.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::lab {

using feed::qs;
using simulation::explore::Exploration;
using simulation::explore::ExploreOptions;
using theme::TextRole;
using widgets::CellRow;
using widgets::Ink;

namespace {

constexpr int default_states = 5'000;  // in thousands

QString perSecond(std::uint64_t generated, double seconds) { return feed::countText(static_cast<std::uint64_t>(static_cast<double>(generated) / std::max(seconds, 1e-3))); }
QString mebibytes(std::uint64_t bytes) { return ExplorePage::tr("%1 MiB").arg(feed::countText(bytes >> 20)); }

}  // namespace

ExplorePage::ExplorePage(const feed::Context& context, QWidget* parent) : Page(parent), m_context(context) {
    setObjectName(QStringLiteral("explorePage"));
    auto* outer = theme::tight<QHBoxLayout>(this);
    auto* left = scrolled(makeBudget(), this);
    left->setFixedWidth(400);
    outer->addWidget(left);
    outer->addWidget(new widgets::Rule(Qt::Vertical, false, this));
    outer->addWidget(makeResults(), 1);
    m_tick.setInterval(100);
    connect(&m_tick, &QTimer::timeout, this, &ExplorePage::showProgress);
    connect(m_choice, &QComboBox::currentIndexChanged, this, &ExplorePage::suggest);
    connect(m_start, &QPushButton::clicked, this, &ExplorePage::start);
    connect(m_replay, &QPushButton::clicked, this, &ExplorePage::replay);
    connect(m_copy, &QPushButton::clicked, this, [this] {
        if (const QString text = chosen().scenario; !text.isEmpty()) widgets::copyText(text);
    });
    connect(m_cancel, &QPushButton::clicked, this, &ExplorePage::cancel);
    connect(m_findingsTable, &widgets::DataTable::rowChosen, this, &ExplorePage::showSteps);
    connect(m_presets, &QButtonGroup::idToggled, this, [this](int index, bool on) {
        if (on) applyPreset(index);
    });
    for (auto* box : {m_choice, m_detector}) connect(box, &QComboBox::currentIndexChanged, this, &ExplorePage::leavePreset);
    for (auto* box : {m_participants, m_faults, m_crashes, m_restarts, m_ballots, m_states}) connect(box, &QSpinBox::valueChanged, this, &ExplorePage::leavePreset);
    for (auto* box : {m_cooperative, m_readOnly, m_shortest, m_classify}) connect(box, &QCheckBox::toggled, this, &ExplorePage::leavePreset);
    m_presets->button(0)->setChecked(true);
    showPossible();
}

ExplorePage::~ExplorePage() {
    if (m_run) m_run->cancel = true;
}

QList<QWidget*> ExplorePage::regions() const { return {m_start, m_choice, m_findingsTable, m_stepsTable}; }

QWidget* ExplorePage::makeBudget() {
    auto* box = new QWidget(this);
    auto* lines = theme::padded<QVBoxLayout>(box, {0, 0, 0, 12}, 8);
    auto* head = new widgets::PaneHead(tr("Explore"), box);
    head->setRemark(tr("model checking for one payment"));
    lines->addWidget(head);
    auto* presets = theme::padded<QVBoxLayout>(nullptr, {12, 4, 12, 0}, 6);
    m_presets = new QButtonGroup(this);
    for (const auto& preset : explorePresets()) {
        auto* button = new QRadioButton(preset.title, box);
        button->setObjectName(QStringLiteral("explore.preset.") + QLatin1String(preset.id));
        m_presets->addButton(button, static_cast<int>(m_presets->buttons().size()));
        presets->addWidget(button);
    }
    lines->addLayout(presets);
    m_description = widgets::wrappedLabel("explore.description", TextRole::Body, Ink::Muted, box);
    m_description->setContentsMargins(12, 4, 12, 0);
    m_description->setMinimumHeight(3 * m_description->fontMetrics().lineSpacing() + 4);  // the buttons below it do not move
    m_description->setAlignment(Qt::AlignTop);
    lines->addWidget(m_description);
    auto* buttons = new QHBoxLayout;
    buttons->setContentsMargins(12, 4, 12, 0);
    m_start = widgets::primaryButton(tr("Explore"), box);
    m_start->setObjectName(QStringLiteral("explore.start"));
    m_cancel = widgets::namedButton("explore.cancel", tr("Cancel"), box);
    buttons->addWidget(m_start);
    buttons->addWidget(m_cancel);
    buttons->addStretch();
    auto* disclosure = widgets::linkButton(tr("Show settings"), box);
    disclosure->setObjectName(QStringLiteral("explore.showSettings"));
    buttons->addWidget(disclosure);
    lines->addLayout(buttons);
    m_progress = widgets::wrappedLabel("explore.progress", TextRole::Small, Ink::Muted, box);
    m_progress->setContentsMargins(12, 0, 12, 0);
    m_progress->setMinimumHeight(32);
    m_progress->setAlignment(Qt::AlignTop);
    lines->addWidget(m_progress);
    auto* settings = makeSettings(box);
    settings->hide();
    connect(disclosure, &QPushButton::clicked, this, [settings, disclosure] {
        settings->setVisible(settings->isHidden());
        disclosure->setText(settings->isHidden() ? tr("Show settings") : tr("Hide settings"));
    });
    lines->addWidget(settings);
    lines->addStretch();
    return box;
}

QWidget* ExplorePage::makeSettings(QWidget* parent) {
    auto* box = new QWidget(parent);
    auto* form = new QFormLayout(box);
    form->setContentsMargins(12, 4, 12, 0);
    form->setHorizontalSpacing(16);
    form->setVerticalSpacing(8);
    m_choice = protocolBox(box);
    m_choice->setObjectName(QStringLiteral("explore.choice"));
    m_choice->setMinimumContentsLength(20);
    form->addRow(tr("Pro&tocol"), m_choice);
    const auto number = [&](const char* name, const QString& label, const QString& accessible, int least, int most, int value) {
        auto* made = new QSpinBox(box);
        made->setObjectName(QLatin1String(name));
        made->setAccessibleName(accessible);
        made->setRange(least, most);
        made->setValue(value);
        form->addRow(label, made);
        return made;
    };
    m_participants = number("explore.participants", tr("Pa&rticipants"), tr("Participants"), 1, 6, 2);
    m_faults = number("explore.faults", tr("Fa&ults tolerated, F"), tr("Faults tolerated, with 2F+1 acceptors or replicas"), 0, 2, 0);
    m_crashes = number("explore.crashes", tr("Crashes"), tr("Total crashes across all nodes"), 0, 15, 1);
    m_restarts = number("explore.restarts", tr("Restarts"), tr("Total restarts across all nodes"), 0, 15, 1);
    m_ballots = number("explore.ballots", tr("Ma&x. ballot or term"), tr("Maximum ballot or term"), 1, 9, 3);
    m_detector = widgets::comboBox("explore.detector", tr("Failure detector"), box);
    m_detector->addItems({tr("unreliable, lossy links"), tr("perfect, reliable links")});
    form->addRow(tr("&Detector"), m_detector);
    m_states = number("explore.states", tr("&State limit"), tr("State limit, in thousands"), 1, 400'000, default_states);
    m_states->setGroupSeparatorShown(true);
    m_states->setSuffix(QStringLiteral(" × 1,000"));
    m_memory = number("explore.memory", tr("&Memory limit"), tr("Memory limit, in GiB"), 1, 64, 2);
    m_memory->setSuffix(tr(" GiB"));
    const auto check = [&](const char* name, const QString& label, bool on) {
        auto* made = widgets::checkBox(name, label, box);
        made->setChecked(on);
        form->addRow(QString(), made);
        return made;
    };
    m_cooperative = check("explore.cooperative", tr("Cooper&ative termination"), false);
    m_readOnly = check("explore.readOnly", tr("Last branch is read-&only"), false);
    m_shortest = check("explore.shortest", tr("F&ind the shortest trace"), false);
    m_shortest->setToolTip(tr("Skips the guided search for violations. This can take minutes."));
    m_classify = check("explore.classify", tr("Sho&w blocked nodes"), true);
    m_classify->setToolTip(tr("Makes several more passes over the explored states. This step cannot be cancelled."));
    return box;
}

QWidget* ExplorePage::makeResults() {
    auto* box = new QWidget(this);
    auto* lines = theme::tight<QVBoxLayout>(box);
    lines->addWidget(new widgets::PaneHead(tr("Results"), box));
    const auto text = [&](const char* name, TextRole role, Ink ink) {
        auto* label = widgets::wrappedLabel(name, role, ink, box);
        label->setContentsMargins(12, 8, 12, 0);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
        lines->addWidget(label);
        return label;
    };
    m_verdict = text("explore.verdict", TextRole::Strong, Ink::Text);
    m_remarks = text("explore.remarks", TextRole::Small, Ink::Muted);
    sayNothingYet();
    lines->addSpacing(8);
    m_findings = new widgets::CellsModel({{"finding", tr("type"), 120}, {"what", tr("description"), -1}, {"count", tr("extent"), 110, Qt::AlignRight}}, this);
    m_findingsTable = new widgets::DataTable("explore.findings", tr("Violations and blocked nodes"), m_findings, box);
    m_findingsTable->setFixedHeight(theme::grid::tableHead + 6 * theme::grid::row + 1);
    lines->addWidget(m_findingsTable);
    m_stepsHead = new widgets::PaneHead(tr("Trace"), box);
    m_stepsHead->setRemark(tr("the shortest possible"));
    m_replay = widgets::namedButton("explore.replay", tr("Open in the stepper"), m_stepsHead, true);
    m_copy = widgets::namedButton("explore.copy", tr("Copy scenario"), m_stepsHead, true);
    m_copy->setToolTip(tr("Save it as a *.scenario.textproto file to replay it with indoubtctl simulate"));
    m_stepsHead->addRight(m_copy);
    m_stepsHead->addRight(m_replay);
    lines->addWidget(m_stepsHead);
    m_steps = new widgets::CellsModel({{"number", tr("#"), 40, Qt::AlignRight}, {"step", tr("step", "of a trace"), -1}}, this);
    m_stepsTable = new widgets::DataTable("explore.steps", tr("Steps of the trace"), m_steps, box);
    lines->addWidget(m_stepsTable, 1);
    lines->addStretch();
    return box;
}

ExploreOptions ExplorePage::options() const {
    ExploreOptions asked;
    auto& setup = asked.setup;
    const auto value = [](const QSpinBox* box) { return static_cast<std::uint32_t>(box->value()); };
    setup.protocol = {m_choice->currentData().toString().toStdString(), m_cooperative->isChecked()};
    setup.participants = value(m_participants);
    setup.faults = value(m_faults);
    setup.crashes = value(m_crashes);
    setup.restarts = value(m_restarts);
    setup.max_ballot = value(m_ballots);
    setup.read_only_votes = m_readOnly->isChecked();
    setup.accurate_detector = m_detector->currentIndex() == 1;
    if (m_presets->checkedId() >= 0) asked.saga = explorePresets().at(m_presets->checkedId()).saga;
    asked.shortest = m_shortest->isChecked();
    asked.classify = asked.ways = m_classify->isChecked();
    // What comes before a reduced search is deaf to Cancel: it is kept short, and left out where a way to a failure is wanted anyway.
    asked.closure_steps_max = 4'000'000;
    const auto protocol = commit::find_protocol(setup.protocol.name);
    asked.exact = protocol.ok() && !(*protocol)->payments;
    asked.bounds.states_max = std::uint64_t{value(m_states)} * 1000;
    asked.bounds.memory_bytes_max = std::uint64_t{value(m_memory)} << 30;
    return asked;
}

void ExplorePage::sayNothingYet() {
    m_verdict->setText(tr("No results yet."));
    m_remarks->setText(tr("The explorer runs the production state machines through every ordering of deliveries, losses, duplicates, "
                          "votes, timeouts, crashes and restarts within the budget. Choose a preset and click Explore."));
}

void ExplorePage::clearResults() {
    if (m_run) return;
    m_found = {};
    m_findings->setRows({});
    m_progress->setText({});
    sayNothingYet();
    showSteps();
}

void ExplorePage::applyPreset(int index) {
    const QScopedValueRollback applying(m_applyingPreset, true);
    const ExplorePreset preset = explorePresets().at(index);
    m_choice->setCurrentIndex(m_choice->findData(QString::fromLatin1(preset.protocol)));
    m_participants->setValue(preset.participants);
    m_faults->setValue(preset.faults);
    m_crashes->setValue(preset.crashes);
    m_restarts->setValue(preset.restarts);
    m_ballots->setValue(preset.ballots);
    m_detector->setCurrentIndex(preset.perfectDetector ? 1 : 0);
    m_states->setValue(default_states);
    for (auto* box : {m_cooperative, m_readOnly, m_shortest}) box->setChecked(false);
    m_classify->setChecked(!preset.saga);
    m_description->setText(preset.description);
    clearResults();
}

void ExplorePage::leavePreset() {
    auto* preset = m_presets->checkedButton();
    if (m_applyingPreset || !preset) return;
    m_presets->setExclusive(false);
    preset->setChecked(false);
    m_presets->setExclusive(true);
    m_description->setText(tr("Custom settings. Selecting a deliberately broken protocol sets a budget in which it fails."));
}

void ExplorePage::suggest() {
    clearResults();
    // What several managers are for shows with three of them and one takeover: a search that takes seconds, not minutes.
    if (const auto chosen = commit::find_protocol(m_choice->currentData().toString().toStdString()); chosen.ok()) {
        const bool several = (*chosen)->opens || (*chosen)->make_group;
        m_participants->setValue(2);
        m_faults->setValue(several ? 1 : 0);
        m_crashes->setValue(1);
        m_restarts->setValue(several ? 0 : 1);
        m_ballots->setValue(several && (*chosen)->payments ? 1 : 3);
        m_detector->setCurrentIndex((*chosen)->assumptions.empty() ? 0 : 1);  // first as it is meant; then without, to see what that was for
        if (const auto& fails = (*chosen)->refuted; fails.participants > 0) {
            m_participants->setValue(static_cast<int>(fails.participants));
            m_faults->setValue(static_cast<int>(fails.faults));
            m_crashes->setValue(static_cast<int>(fails.crashes));
            m_restarts->setValue(static_cast<int>(fails.crashes));
            m_detector->setCurrentIndex(0);
        }
    }
}

void ExplorePage::start() {
    if (m_run) return;
    m_run = std::make_shared<Run>();
    m_clock.start();
    m_tick.start();
    m_explored = options().saga ? tr("The saga") : m_choice->currentData().toString();
    m_found = {};
    m_findings->setRows({});
    showSteps();
    m_verdict->setText(tr("Exploring ..."));
    m_remarks->setText({});
    showPossible();
    showProgress();
    m_context.executor->background(this, tr("explore"), [asked = options(), run = m_run] {
        return simulation::explore::explore(asked, [run](const simulation::explore::Progress& progress) {
            run->states = progress.states;
            run->generated = progress.generated;
            run->memory = progress.memory_bytes;
            run->depth = progress.depth;
            run->stage = progress.stage;
            return !run->cancel;
        });
    }, [this, run = m_run](const base::Result<Exploration>& answer) {
        const bool cancelled = run->cancel;
        m_run.reset();
        m_tick.stop();
        showResult(answer, cancelled);
        showPossible();
        emit finished();
    });
}

void ExplorePage::cancel() {
    if (!m_run) return;
    m_run->cancel = true;
    showPossible();
    showProgress();
}

void ExplorePage::showPossible() {
    const bool cancelling = m_run && m_run->cancel;
    for (auto* preset : m_presets->buttons()) preset->setEnabled(!m_run);
    m_start->setEnabled(!m_run);
    m_cancel->setEnabled(m_run && !cancelling);
    m_cancel->setText(cancelling ? tr("Cancelling") : tr("Cancel"));
}

void ExplorePage::showProgress() {
    if (!m_run) return;
    const double seconds = static_cast<double>(m_clock.elapsed()) / 1000;
    const std::uint64_t states = m_run->states, generated = m_run->generated;
    if (m_run->cancel) return m_progress->setText(tr("Stopping after %1 states ...").arg(feed::countText(states)));
    using simulation::explore::Stage;
    switch (m_run->stage) {
        case Stage::nodes: return m_progress->setText(tr("%1 s: enumerating node states: %2 states, %3 steps").arg(seconds, 0, 'f', 1).arg(feed::countText(states), feed::countText(generated)));
        case Stage::likeness: return m_progress->setText(tr("%1 s: merging equivalent states among %2 node states").arg(seconds, 0, 'f', 1).arg(feed::countText(states)));
        case Stage::blocking: return m_progress->setText(tr("%1 s: finding blocked nodes in %2 states").arg(seconds, 0, 'f', 1).arg(feed::countText(states)));
        case Stage::states: break;
    }
    m_progress->setText(tr("%1 s: %2 states, %3 generated, %4/s, depth %5, %6")
                            .arg(seconds, 0, 'f', 1).arg(feed::countText(states), feed::countText(generated), perSecond(generated, seconds)).arg(m_run->depth.load()).arg(mebibytes(m_run->memory)));
}

void ExplorePage::showResult(const base::Result<Exploration>& answer, bool cancelled) {
    if (!answer.ok()) {
        m_verdict->setText(feed::errorText(answer.error()));
        m_progress->setText({});
        return;
    }
    m_found = *answer;
    const auto& report = m_found.report;
    // The depth that was searched is not the length of a violation's trace, so the two are not shown together.
    const QString memory = mebibytes(report.memory_bytes);
    const QString rest = m_found.violations.empty() ? tr("depth %1, %2").arg(report.depth).arg(memory) : memory;
    m_progress->setText(tr("%1 s: %2 states, %3 generated, %4/s, %5")
                            .arg(report.seconds, 0, 'f', 2).arg(feed::countText(report.states), feed::countText(report.generated), perSecond(report.generated, report.seconds), rest));
    const QString counts = tr("%1 states, %2 generated.").arg(feed::countText(report.states), feed::countText(report.generated));
    if (!m_found.violations.empty()) m_verdict->setText(tr("Violated: %1, after %2. %3").arg(violationName(m_found.violations.front().invariant), feed::counted(m_found.violations.front().steps.size(), tr("1 step"), tr("%1 steps")), counts));
    else if (report.complete) m_verdict->setText(tr("No violations. The search is complete within this budget: %1").arg(counts));
    else if (cancelled) m_verdict->setText(tr("Search cancelled and INCOMPLETE. No violations so far. %1").arg(counts));
    else m_verdict->setText(tr("No violations so far. The search is INCOMPLETE: %1. %2").arg(feed::localized(report.stopped), counts));
    QStringList remarks;
    if (!m_found.violations.empty())
        if (const QString rule = feed::invariantRule(m_found.violations.front().invariant.english()); !rule.isEmpty()) remarks << tr("Invariant: %1.").arg(rule);
    if (m_found.likely_states > 0) remarks << tr("Found by a guided search of %1 states. A shorter trace may exist.").arg(feed::countText(m_found.likely_states));
    for (const auto& line : m_found.assumptions) remarks << tr("Assumption: %1").arg(feed::localized(line));
    if (m_found.violations.empty())  // the way to one is always told state by state
        for (const auto& line : m_found.reductions) remarks << tr("State reduction: %1").arg(feed::localized(line));
    if (!m_found.classified && m_classify->isChecked() && m_found.violations.empty()) remarks << tr("Blocked nodes are shown only after a complete search.");
    else if (m_found.classified) remarks << feed::counted(m_found.blocked_states, tr("1 state has a blocked node."), tr("%1 states have a blocked node."));
    if (m_found.beyond_states > 0) remarks << tr("In %1 more states, a decision needs a ballot above the limit, which was not searched.").arg(feed::countText(m_found.beyond_states));
    m_remarks->setText(remarks.join(QStringLiteral("\n")));
    QList<CellRow> rows;
    const auto add = [&](theme::Glyph glyph, const QString& kind, const QString& what, const QString& extent) {
        rows << CellRow{{{kind, widgets::Tone::Text, glyph}, {what}, {extent}}};
    };
    for (const auto& one : m_found.violations) add(theme::Glyph::Damage, tr("violation"), violationName(one.invariant), feed::counted(one.steps.size(), tr("1 step"), tr("%1 steps")));
    for (const auto& one : m_found.blocking) add(theme::Glyph::Blocked, tr("blocked"), tr("%1, unblocked by: %2").arg(qs(one.who), feed::localized(one.freed_by)), feed::counted(one.states, tr("1 state"), tr("%1 states")));
    m_findings->setRows(rows);
    if (!rows.isEmpty()) m_findingsTable->setCurrentIndex(m_findings->index(0, 0));
    showSteps();
}

ExplorePage::Finding ExplorePage::chosen() const {
    const int row = m_findingsTable->currentIndex().row();
    if (row < 0) return {};
    const auto& broken = m_found.violations;
    const auto& blocked = m_found.blocking;
    const auto at = static_cast<std::size_t>(row);
    if (at < broken.size()) return {true, tr("%1 violates %2").arg(m_explored, violationName(broken[at].invariant)), broken[at].steps, QString::fromStdString(broken[at].scenario), broken[at].shortest};
    if (at - broken.size() >= blocked.size()) return {};
    const auto& one = blocked[at - broken.size()];
    return {true, tr("%1: %2 is blocked").arg(m_explored, qs(one.who)), one.steps, QString::fromStdString(one.scenario)};
}

void ExplorePage::replay() {
    const Finding one = chosen();
    if (one.scenario.isEmpty()) return;
    const QString introduction = tr("The following pages show the trace that the explorer found, and then continue the run to its end.");
    // The scenario is part of the explorer's JSON output and keeps its English words there. The stepper shows names that suit any language.
    QString scenario = one.scenario;
    scenario.replace(QStringLiteral("reference: \"explored\""), QStringLiteral("reference: \"P1\""))
        .replace(QStringLiteral("\"Payer\""), QStringLiteral("\"Mara\""))
        .replace(QStringLiteral("\"Payee\""), QStringLiteral("\"Velo Atelier\""))
        .replace(QStringLiteral("\"Guarantor\""), QStringLiteral("\"Noor\""));
    const auto read = [text = scenario.toStdString(), title = one.words.toStdString(), introduction = introduction.toStdString()] {
        auto lesson = lessons::parse_lesson(text, "explored.scenario.textproto");
        if (lesson.ok()) {  // the scenario's own texts are in English
            lesson->title = title;
            lesson->summary = lesson->pages.front().say = introduction;
        }
        return lesson;
    };
    playLesson(m_context, this, read, [this](const base::Error& error) { m_context.navigator->say(feed::errorText(error), true); });
}

void ExplorePage::showSteps() {
    QList<CellRow> rows;
    const Finding one = chosen();
    const bool scenario = !one.scenario.isEmpty();
    m_replay->setEnabled(scenario);
    m_copy->setEnabled(scenario);
    const QString why = one.any && !scenario && one.steps.empty() ? tr("No short trace to this state was found.") : QString();
    m_replay->setToolTip(why);
    m_stepsHead->setRemark(!one.any || !why.isEmpty() ? why : one.shortest ? tr("the shortest possible") : tr("may not be the shortest"));
    for (const auto& step : one.steps) rows << CellRow{{{QString::number(rows.size() + 1)}, {feed::localized(step)}}};
    m_steps->setRows(rows);
    m_stepsHead->setVisible(one.any);
    m_stepsTable->setVisible(!rows.isEmpty());
}

}  // namespace indoubt::console::lab
