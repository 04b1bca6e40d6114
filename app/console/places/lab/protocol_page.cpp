// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lab/protocol_page.h"

#include <QAbstractItemView>
#include <QHBoxLayout>
#include <QScrollArea>
#include <QScrollBar>
#include <QSpinBox>
#include <QStylePainter>
#include <QVBoxLayout>

#include "feed/invariants/invariants_badge.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/data_table.h"

namespace indoubt::console::lab {

using commit::Phase;
using feed::qs;
using simulation::explore::PhaseDiagram;
using theme::TextRole;
using widgets::Cell;
using widgets::CellRow;
using widgets::Ink;
using widgets::TextLabel;

namespace {

constexpr int words_width = 400, words_least = 280;

const commit::Protocol* protocolOf(const QString& name) {
    const auto found = commit::find_protocol(name.toStdString());
    return found.ok() ? *found : nullptr;
}

QSpinBox* number(int least, int most, int value, const QString& name, QWidget* parent) {
    auto* box = new QSpinBox(parent);
    box->setRange(least, most);
    box->setValue(value);
    box->setAccessibleName(name);
    return box;
}

QString figures(const commit::CostFigures& cost) {
    return QStringLiteral("%1 / %2 / %3").arg(cost.messages).arg(cost.delays ? QString::number(*cost.delays) : QStringLiteral("–")).arg(cost.forced_writes);
}

// Its list is as wide as the longest name, whatever room the box has; measured when it opens, in the font of that moment.
class WideListBox : public QComboBox {
  public:
    using QComboBox::QComboBox;
    void showPopup() override {
        view()->setTextElideMode(Qt::ElideNone);
        view()->setMinimumWidth(view()->sizeHintForColumn(0) + 2 * theme::grid::cellPad + view()->verticalScrollBar()->sizeHint().width());
        QComboBox::showPopup();
    }

  protected:
    void paintEvent(QPaintEvent*) override {  // a name that is too long for the box says so
        QStylePainter painter(this);
        QStyleOptionComboBox option;
        initStyleOption(&option);
        const QRect room = style()->subControlRect(QStyle::CC_ComboBox, &option, QStyle::SC_ComboBoxEditField, this);
        option.currentText = option.fontMetrics.elidedText(option.currentText, Qt::ElideRight, room.width() - 4);
        painter.drawComplexControl(QStyle::CC_ComboBox, option);
        painter.drawControl(QStyle::CE_ComboBoxLabel, option);
    }
};

}  // namespace

QWidget* scrolled(QWidget* inner, QWidget* parent) {
    auto* scroll = widgets::bareScrollArea(parent);
    scroll->setWidget(inner);
    inner->setAutoFillBackground(false);
    return scroll;
}

QComboBox* protocolBox(QWidget* parent) {
    auto* box = new WideListBox(parent);
    box->setAccessibleName(ProtocolPage::tr("Commit protocol"));
    box->setMaxVisibleItems(20);
    box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    for (const auto& one : commit::protocols()) box->addItem(QStringLiteral("%1  %2").arg(qs(one.name), feed::localized(base::term(one.title))), qs(one.name));
    const auto tell = [box] { box->setToolTip(box->currentText()); };
    QObject::connect(box, &QComboBox::currentIndexChanged, box, tell);
    tell();
    return box;
}

QString violationName(const Text& invariant) {
    return feed::invariantRule(invariant.english()).isEmpty() ? feed::localized(invariant) : feed::invariantName(invariant.english());
}

ProtocolPage::ProtocolPage(const feed::Context& context, QWidget* parent) : Page(parent), m_context(context) {
    setObjectName(QStringLiteral("protocolPage"));
    auto* outer = theme::tight<QHBoxLayout>(this);
    m_words = new QWidget(this);
    m_words->setFixedWidth(words_width);
    theme::tight<QVBoxLayout>(m_words)->addWidget(scrolled(makeWords(), m_words));
    outer->addWidget(m_words);
    outer->addWidget(new widgets::Rule(Qt::Vertical, false, this));
    outer->addWidget(scrolled(makeMachines(), this), 1);
    connect(m_choice, &QComboBox::currentIndexChanged, this, &ProtocolPage::showProtocol);
    for (auto* box : {m_participants, m_faults}) connect(box, &QSpinBox::valueChanged, this, &ProtocolPage::measure);
    connect(m_faults, &QSpinBox::valueChanged, this, [this] {
        if (m_stop) lookForBlocking();
    });
    connect(context.selection, &feed::Selection::paymentChanged, this, &ProtocolPage::light);
    connect(context.feed, &feed::Feed::advanced, this, [this] {
        if (isVisible()) light();
    });
    connect(context.feed, &feed::Feed::timeChanged, this, &ProtocolPage::light);
}

ProtocolPage::~ProtocolPage() {
    if (m_search) *m_search = true;
    if (m_stop) *m_stop = true;
}

// The machines are drawn: they need their width, and words do with less.
void ProtocolPage::resizeEvent(QResizeEvent* event) {
    Surface::resizeEvent(event);
    constexpr int drawn_width = 660;
    m_words->setFixedWidth(std::clamp(width() - drawn_width, words_least, words_width));
}

QString ProtocolPage::protocol() const { return m_choice->currentData().toString(); }

void ProtocolPage::setProtocol(const QString& name) {
    m_chosen = true;
    if (const int at = m_choice->findData(name); at >= 0) m_choice->setCurrentIndex(at);
}

// Runs nothing before somebody looks.
void ProtocolPage::activate() {
    if (!m_stop) {
        const auto* shape = m_context.feed->view().shape();
        if (shape && !m_chosen) setProtocol(qs(shape->protocol.name));  // what this cluster does is asked about first
        if (!m_stop) showProtocol();
    }
    light();
}

QList<QWidget*> ProtocolPage::regions() const { return {m_choice, m_arrowsTable, m_costsTable}; }

QWidget* ProtocolPage::makeWords() {
    auto* box = new QWidget(this);
    auto* lines = theme::padded<QVBoxLayout>(box, {12, 12, 12, 12}, 8);
    m_choice = protocolBox(box);
    m_choice->setObjectName(QStringLiteral("protocol.choice"));
    m_choice->setMinimumContentsLength(24);
    lines->addWidget(m_choice);
    const auto text = [&](const char* name, TextRole role, Ink ink) {
        auto* label = widgets::wrappedLabel(name, role, ink, box);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
        lines->addWidget(label);
        return label;
    };
    const auto head = [&](const QString& words) { lines->addWidget(new TextLabel(words, TextRole::Strong, Ink::Text, box)); };
    m_title = text("protocol.title", TextRole::Title, Ink::Text);
    m_follow = text("protocol.payment", TextRole::Small, Ink::Muted);
    head(tr("How it works"));
    m_rules = text("protocol.rules", TextRole::Body, Ink::Text);
    head(tr("When it blocks"));
    m_blocks = text("protocol.blocks", TextRole::Body, Ink::Text);
    m_found = text("protocol.found", TextRole::Small, Ink::Muted);
    head(tr("What breaks atomicity"));
    m_breaks = text("protocol.breaks", TextRole::Body, Ink::Text);
    lines->addStretch();
    return box;
}

QWidget* ProtocolPage::makeMachines() {
    auto* box = new QWidget(this);
    auto* lines = theme::tight<QVBoxLayout>(box);
    const auto head = [&](const QString& title) {
        auto* made = new widgets::PaneHead(title, box);
        lines->addWidget(made);
        return made;
    };
    const auto canvas = [&](const char* name, const QString& title) {
        auto* made = new PhaseCanvas(title, box);
        made->setObjectName(QLatin1String(name));
        lines->addWidget(made);
        return made;
    };
    m_coordinatorHead = head(tr("Coordinator"));
    m_coordinator = canvas("protocol.coordinator", tr("coordinator"));
    m_participantHead = head(tr("Participant"));
    m_participant = canvas("protocol.participant", tr("participant"));
    const auto table = [&](const char* name, const QString& accessible, widgets::CellsModel* model) {
        auto* made = new widgets::DataTable(name, accessible, model, box);
        lines->addWidget(made);
        return made;
    };
    m_costsHead = head(tr("Costs"));
    m_costsHead->setRemark(tr("messages / delays / forced writes, measured and by formula"));
    auto* sizes = new QWidget(m_costsHead);
    auto* row = theme::tight<QHBoxLayout>(sizes, 6);
    m_participants = number(1, 8, 3, tr("Participants"), sizes);
    m_participants->setObjectName(QStringLiteral("protocol.participants"));
    m_faults = number(0, 2, 0, tr("Faults tolerated"), sizes);
    m_faults->setObjectName(QStringLiteral("protocol.faults"));
    row->addWidget(new TextLabel(tr("N"), TextRole::Small, Ink::Muted, sizes));
    row->addWidget(m_participants);
    row->addWidget(new TextLabel(tr("F"), TextRole::Small, Ink::Muted, sizes));
    row->addWidget(m_faults);
    m_costsHead->addRight(sizes);
    m_costs = new widgets::CellsModel({{"case", tr("case"), -1}, {"measured", tr("measured"), 120, Qt::AlignRight}, {"formula", tr("formula"), 120, Qt::AlignRight}, {"equal", tr("match"), 220}}, this);
    m_costsTable = table("protocol.costs", tr("Costs, measured and by formula"), m_costs);
    head(tr("Comparison"))->setRemark(tr("a commit without faults: messages / delays / forced writes"));
    m_others = new widgets::CellsModel({{"protocol", tr("protocol"), -1},
                                        {"formula", tr("formula"), 170, Qt::AlignRight},
                                        {"for_these", tr("cost"), 110, Qt::AlignRight},
                                        {"ends_alone", tr("survives coordinator failure"), 260}},
                                       this);
    m_othersTable = table("protocol.others", tr("Costs of all protocols"), m_others);
    head(tr("Transitions"))->setRemark(tr("every observed state change and the inputs that cause it"));
    m_arrows = new widgets::CellsModel({{"number", tr("#"), 40, Qt::AlignRight},
                                        {"machine", tr("role"), 96},
                                        {"from", tr("from", "a state"), 140},
                                        {"to", tr("to", "a state"), 140},
                                        {"by", tr("input"), -1}},
                                       this);
    m_arrowsTable = table("protocol.arrows", tr("Transitions of the state diagrams"), m_arrows);
    lines->addStretch();
    return box;
}

void ProtocolPage::showProtocol() {
    if (m_stop) *m_stop = true;
    m_stop = std::make_shared<std::atomic<bool>>(false);
    const auto* row = protocolOf(protocol());
    if (!row) return;
    const auto said = [](const std::vector<Text>& sentences) {
        QStringList list;
        for (const Text& one : sentences) list << feed::localized(one);
        return list;
    };
    m_title->setText(feed::localized(base::term(row->title)));
    {  // what several managers are for shows with three of them
        const QSignalBlocker quiet(m_faults);
        m_faults->setValue(row->opens || row->make_group ? 1 : 0);
    }
    widgets::Markup rules;
    for (const QString& rule : said(row->explained.rules)) rules += widgets::Markup::of(QStringLiteral("<p style='margin:0 0 6px 0'>%1</p>"), rule);
    m_rules->setMarkup(rules);
    m_blocks->setText(said(row->explained.blocks).join(u' '));
    m_found->setText(tr("Exploring two branches, one crash, one restart ..."));
    const QString breaks = said(row->explained.breaks).join(u' ');
    m_breaks->setText(row->assumptions.empty() ? breaks : tr("Assumptions: %1. %2").arg(feed::localized(base::term(row->assumptions)), breaks));
    derive();
    measure();
    lookForBlocking();
    light();
}

void ProtocolPage::derive() {
    const QString name = protocol();
    if (const auto known = m_diagrams.constFind(name); known != m_diagrams.constEnd()) return showDiagram(*known);
    showDiagram({});
    m_coordinatorHead->setRemark(tr("running the state machine ..."));
    m_participantHead->setRemark({});
    m_context.executor->background(this, {}, [name = name.toStdString(), stop = m_stop] { return simulation::explore::phase_diagram({{name, false}}, [stop] { return !*stop; }); },
                                   [this, name, stop = m_stop](const base::Result<PhaseDiagram>& answer) {
                                       if (*stop || !answer.ok()) return;
                                       m_diagrams[name] = *answer;
                                       showDiagram(*answer);
                                   });
}

void ProtocolPage::showDiagram(const PhaseDiagram& diagram) {
    m_coordinator->setSteps(diagram.coordinator);
    m_participant->setSteps(diagram.participant, 1 + static_cast<int>(diagram.coordinator.size()));
    const QString remark = diagram.complete ? tr("generated from all %1 states of small clusters") : tr("generated from the first %1 states of small clusters");
    for (auto* head : {m_coordinatorHead, m_participantHead}) head->setRemark(remark.arg(feed::countText(diagram.states)));
    QList<CellRow> rows;
    for (const bool coordinator : {true, false})
        for (const auto& step : coordinator ? diagram.coordinator : diagram.participant) {
            rows << CellRow{{{QString::number(rows.size() + 1)},  // as on the arrow
                             {coordinator ? tr("coordinator") : tr("participant")},
                             {phaseWord(step.from), widgets::Tone::Text, phaseGlyph(step.from)},
                             {phaseWord(step.to), widgets::Tone::Text, phaseGlyph(step.to)},
                             {inputsText(step)}}};
        }
    m_arrows->setRows(rows);
    m_arrowsTable->setFixedHeight(theme::grid::tableHead + std::max<int>(1, static_cast<int>(rows.size())) * theme::grid::row + 1);
}

// All that may carry a payment, side by side.
void ProtocolPage::compare() {
    const auto* shown = protocolOf(protocol());
    const bool asked = shown && (shown->opens || shown->make_group);  // else F says nothing of it, and the others are told for one failure
    const auto n = static_cast<std::uint32_t>(m_participants->value()), f = asked ? static_cast<std::uint32_t>(m_faults->value()) : 1;
    QList<CellRow> rows;
    for (const auto& one : commit::protocols()) {
        if (!one.payments) continue;
        const bool several = one.opens || one.make_group;
        Cell name, formula, here, alone;
        name.text = feed::localized(base::term(one.title));
        if (qs(one.name) == protocol()) name.glyph = theme::Glyph::Check;
        formula.text = qs(one.declared.formula);
        if (const auto due = commit::cost_due(std::string(one.name), n, several ? f : 0, 0, 0)) here.text = figures(*due);
        switch (one.declared.keepers) {
            case commit::Keepers::coordinator: alone.text = tr("no, the branches block"); break;
            case commit::Keepers::managers: alone.text = f > 0 ? tr("yes, with %1 of %2 nodes down").arg(one.declared.uses_store ? 2 * f : f).arg(2 * f + 1) : tr("no, not with F = 0"); break;
            case commit::Keepers::branches: alone.text = tr("yes, with a majority of the branches"); break;
            case commit::Keepers::operational_branches: alone.text = tr("yes, if there is no partition"); break;
        }
        rows << CellRow{{name, formula, here, alone}};
    }
    m_others->setRows(rows);
    m_othersTable->setFixedHeight(theme::grid::tableHead + static_cast<int>(rows.size()) * theme::grid::row + 1);
}

void ProtocolPage::measure() {
    if (!m_stop) return;
    compare();
    const int asked = ++m_costsAsked;
    m_context.executor->background(this, {}, [name = protocol().toStdString(), n = m_participants->value(), f = m_faults->value()] {
        return simulation::measure_costs(name, static_cast<std::uint32_t>(n), static_cast<std::uint32_t>(f), false);
    }, [this, asked](const base::Result<std::vector<simulation::MeasuredCost>>& rows) {
        if (asked == m_costsAsked) showCosts(rows);
    });
}

void ProtocolPage::showCosts(const base::Result<std::vector<simulation::MeasuredCost>>& measured) {
    QList<CellRow> rows;
    const auto remark = [&](const QString& text) { rows << CellRow{{{text, widgets::Tone::Muted}, {}, {}, {}}}; };
    if (!measured.ok()) remark(feed::errorText(measured.error()));
    else if (measured->empty()) remark(tr("No cost formula for this protocol."));
    else
        for (const auto& one : *measured) {
            const QString equal = one.equal ? tr("yes") : one.remark.empty() ? tr("NO") : tr("NO: %1").arg(feed::localized(one.remark));
            rows << CellRow{{{feed::localized(one.asked.name)},
                             {figures(one.measured)},
                             {figures(one.asked.formula)},
                             {equal, widgets::Tone::Text, one.equal ? theme::Glyph::Check : theme::Glyph::Blocked}}};
        }
    m_costs->setRows(rows);
    m_costsTable->setFixedHeight(theme::grid::tableHead + std::max<int>(1, static_cast<int>(rows.size())) * theme::grid::row + 1);
}

// A small exploration, bounded so that it stays small: what it says is true of what it saw, and it says how much that was.
void ProtocolPage::lookForBlocking() {
    if (m_search) *m_search = true;  // it would answer for what is no longer asked
    m_search = std::make_shared<std::atomic<bool>>(false);
    simulation::explore::ExploreOptions options;
    options.setup.protocol.name = protocol().toStdString();
    options.setup.participants = 2;
    options.setup.crashes = options.setup.restarts = 1;
    const auto* row = protocolOf(protocol());
    const bool several = row && (row->opens || row->make_group) && m_faults->value() > 0;
    options.setup.accurate_detector = row && !row->assumptions.empty();
    options.exact = row && !row->payments;  // it will break, and then the way there is wanted
    options.closure_steps_max = 500'000;
    options.bounds.states_max = 200'000;
    options.bounds.memory_bytes_max = 512ull << 20;
    if (several) {  // one takeover; nobody has to come back for it
        options.setup.faults = static_cast<std::uint32_t>(m_faults->value());
        options.setup.max_ballot = 1;
        options.setup.restarts = 0;
        options.closure_steps_max = 10'000'000;
        options.bounds.states_max = 2'000'000;
    }
    m_context.executor->background(this, {}, [options, stop = m_search] { return simulation::explore::explore(options, [stop](const auto&) { return !*stop; }); },
                                   [this, stop = m_search, faults = options.setup.faults](const base::Result<simulation::explore::Exploration>& answer) {
                                       if (!*stop && answer.ok()) showBlocking(*answer, faults);
                                   });
}

void ProtocolPage::showBlocking(const simulation::explore::Exploration& found, std::uint32_t faults) {
    const QString what = faults > 0 ? tr("Explored: two branches, %1 acceptors or replicas, one crash, %2 states%3.").arg(2 * faults + 1) : tr("Explored: two branches, one crash, one restart, %1 states%2.");
    const QString seen = what.arg(feed::countText(found.report.states), found.report.complete ? tr(" (complete)") : tr(" (incomplete)"));
    if (!found.violations.empty()) return m_found->setText(seen + u' ' + tr("It violates %1; see Explore.").arg(violationName(found.violations.front().invariant)));
    if (!found.classified) return m_found->setText(seen + u' ' + tr("Too many states to list blocked nodes here; see Explore."));
    if (found.blocking.empty() && found.beyond_states > 0) return m_found->setText(seen + u' ' + tr("No node blocks within the ballots that were searched."));
    if (found.blocking.empty()) return m_found->setText(seen + u' ' + tr("No node blocks."));
    QStringList who;
    for (const auto& one : found.blocking) who << tr("%1 in %2, unblocked by %3").arg(qs(one.who), feed::counted(one.states, tr("1 state"), tr("%1 states")), feed::localized(one.freed_by));
    m_found->setText(seen + u' ' + tr("Blocked: %1.").arg(who.join(QStringLiteral("; "))));
}

// Where the selected payment stands, at the moment that the whole console shows.
void ProtocolPage::light() {
    const auto& view = m_context.feed->view();
    const auto t = m_context.selection->xid() == base::Xid{} ? nullptr : view.find(m_context.selection->xid());
    QMap<Phase, QStringList> coordinator, participant;
    QStringList silent;
    if (!t) {
        m_follow->setText(tr("Select a payment that uses this protocol to highlight its state in the diagrams."));
    } else if (qs(t->protocol.name) != protocol()) {
        m_follow->setText(tr("%1 uses %2, so nothing is highlighted.").arg(feed::referenceText(*t), qs(t->protocol.name)));
    } else {
        m_follow->setText(tr("Highlighted: the state of %1.").arg(feed::referenceText(*t)));
        const QString leader = qs(t->xid.coordinator.name());
        const auto drawn = [this](Phase phase) { return !m_coordinator->box(phase).isEmpty(); };
        Phase stands = t->pre_committed ? Phase::pre_committed : Phase::preparing;
        if (t->decision == events::Outcome::commit) stands = t->ended || !drawn(Phase::committing) ? Phase::committed : Phase::committing;
        else if (t->decision == events::Outcome::abort) stands = t->ended || !drawn(Phase::aborting) ? Phase::aborted : Phase::aborting;
        coordinator[stands] << leader;
        for (const auto& branch : t->branches) {
            Phase phase = Phase::none;
            for (const Phase one : {Phase::active, Phase::prepared, Phase::pre_committed, Phase::pre_aborted, Phase::committed, Phase::aborted})
                if (branch.state() == commit::word(one)) phase = one;
            if (branch.phase == view::BranchPhase::read_only) phase = Phase::read_only;
            participant[phase] << qs(branch.node.name());
        }
        // Where a node that does not answer stands now, nobody knows: it may have gone on, and forgotten.
        for (const auto& node : view.nodes())
            if (node.state != view::NodeState::up && (node.node == t->xid.coordinator || t->branch(node.node))) silent << qs(node.node.name());
        if (!silent.isEmpty()) m_follow->setText(tr("Highlighted: the state of %1. The last known state is shown for %2 (not responding).").arg(feed::referenceText(*t), feed::listed(silent)));
    }
    m_coordinator->setLit(coordinator, silent);
    m_participant->setLit(participant, silent);
}

}  // namespace indoubt::console::lab
