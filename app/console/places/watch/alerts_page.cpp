// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/alerts_page.h"

#include <QStackedLayout>
#include <QVBoxLayout>
#include <algorithm>

#include "alerts/rules/built_in.h"
#include "alerts/rules/suggested.h"
#include "client/api/operator_client.h"
#include "feed/actions/may_order.h"
#include "feed/text/cause_words.h"
#include "feed/text/wording.h"
#include "places/watch/rule_editor.h"
#include "places/watch/rule_words.h"
#include "places/watch/rules_pane.h"
#include "ui/theme/metrics.h"

namespace indoubt::console::watch {

AlertsPage::AlertsPage(const feed::Context& context, const feed::RequestReader& requests, QWidget* parent)
    : Page(parent),
      m_context(context),
      m_dialogs(context, this),
      m_stack(new QStackedLayout(this)),
      m_editor(new RuleEditor(context, this)) {
    setObjectName(QStringLiteral("alertsPage"));
    m_stack->addWidget(makeLists(requests));
    m_stack->addWidget(m_editor);
    connect(m_rules, &RulesPane::newWanted, this, &AlertsPage::writeNew);
    connect(m_rules, &RulesPane::editWanted, this, [this](const rules::Rule& rule, bool isKept) {
        write(rule, isKept);
        if (!isKept) m_editor->attempt();
    });
    connect(m_editor, &RuleEditor::closed, this, &AlertsPage::closeEditor);
    connect(m_editor, &RuleEditor::kept, this, [this](const rules::Rule& rule) {
        m_context.navigator->say(tr("Saved the rule \"%1\": %2.").arg(feed::qs(rule.name), limitText(rule)));
        m_rules->choose(rule.name);
        closeEditor();
    });
    connect(context.navigator, &feed::Navigator::remedyRequested, this, [this](const QString& command, const QString& key) {
        for (const view::Cause& cause : m_context.feed->newestCauses())
            if (command == QLatin1String("watch.rules") && feed::keyOf(cause) == key) m_rules->choose(cause.rule);
    });
    connect(&m_dialogs, &AlertDialogs::changed, this, &AlertsPage::activate);
    connect(context.feed, &feed::Feed::secondPassed, this, &AlertsPage::activate);
    connect(context.feed, &feed::Feed::timeChanged, this, &AlertsPage::showLists);
    connect(context.session, &feed::Session::clusterChanged, this, [this] {
        m_list.reset();  // Another cluster has rules of its own.
        m_problem.clear();
    });
}

QWidget* AlertsPage::makeLists(const feed::RequestReader& requests) {
    auto* lists = new QWidget(this);
    m_alerts = new TablePane("alertsTable", tr("Firing alerts"),
                             {{"cause", tr("alert"), -1},
                              {"severity", tr("severity"), 100},
                              {"acknowledged", tr("acknowledged by"), 220},
                              {"silenced", tr("silenced until"), 130},
                              {"alert", tr("name"), 170, Qt::AlignLeft, widgets::Tone::MonoMuted}},
                             lists);
    m_alerts->table()->setStretchMinimum(420);
    m_alerts->table()->setGivingWay({m_alerts->table()->columnOf("alert")});
    m_alerts->table()->setFixedHeight(theme::grid::tableHead + 4 * theme::grid::row);  // The rules must not move when an alert fires.
    m_silences = new TablePane(
        "silencesTable", tr("Silences"),
        {{"alert", tr("alert"), 360}, {"until", tr("silenced until"), 130}, {"author", tr("added by"), 160}, {"reason", tr("reason"), -1}},
        lists);
    m_rules = new RulesPane(m_context, requests, m_dialogs, lists);
    m_acknowledge = m_alerts->addButton("alerts.acknowledge", tr("Acknowledge..."),
                                        [this] { m_dialogs.acknowledge(m_alerts->selected().toStdString()); });
    m_endSilence = m_silences->addButton("alerts.endSilence", tr("End silence..."),
                                         [this] { m_dialogs.endSilence(m_silences->selected().toStdString()); });
    m_silence = m_silences->addButton("alerts.silence", tr("Add silence..."),
                                      [this] { m_dialogs.addSilence(m_alerts->selected(), m_list.value_or(client::RuleList())); });
    auto* column = theme::tight<QVBoxLayout>(lists);
    for (TablePane* pane : {m_alerts, m_silences}) {
        pane->table()->sortByHead();
        pane->table()->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);  // It would cover a row.
        pane->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
        column->addWidget(pane);
        column->addWidget(new widgets::Rule(Qt::Horizontal, false, lists));
    }
    column->addWidget(m_rules, 1);
    return lists;
}

void AlertsPage::activate() {
    showLists();
    if (isVisible()) m_poller.request();
}

void AlertsPage::ask() {
    const auto take = [this](const base::Result<client::RuleList>& answer) {
        m_problem = answer ? QString() : feed::errorText(answer.error());
        if (answer) m_editor->setKept(*(m_list = *answer));
        showLists();
    };
    m_context.executor->run(
        this, {}, [](client::OperatorClient& c) { return c.rules().list(); }, m_poller.call(take));
}

QString AlertsPage::moment(std::int64_t ns) const { return feed::momentText(ns, m_context.feed->liveHlc(), m_context.session->zone()); }

void AlertsPage::showLists() {
    if (!isVisible()) return;
    const client::RuleList list = m_list.value_or(client::RuleList());
    const bool known = m_list && m_problem.isEmpty();
    showFiring(list, known);
    QList<widgets::CellRow> rows;
    for (const rules::Silence& silence : list.silences) {
        const widgets::Cell until{.text = moment(silence.until_ns), .number = silence.until_ns};
        rows << widgets::CellRow{.cells = {{alertTitle(silence.alert)}, until, {feed::qs(silence.actor)}, {feed::qs(silence.reason)}},
                                 .key = feed::exact(silence.alert)};
    }
    m_silences->rows()->setRows(rows);
    m_silences->head()->setRemark(!known           ? tr("unknown")
                                  : rows.isEmpty() ? tr("none; a silence pauses an alert's notifications")
                                                   : QString());
    m_silences->table()->setFixedHeight(theme::grid::tableHead + std::min(m_silences->rows()->rowCount(), 3) * theme::grid::row + 2);
    m_silences->table()->setVisible(!rows.isEmpty());
    for (const TablePane* pane : {m_alerts, m_silences})
        if (pane->selected().isEmpty() && pane->rows()->rowCount() > 0) pane->table()->selectRow(0);
    const QString whyNot = feed::whyNoOrder(m_context), whyNotAcknowledge = feed::whyNoOrder(m_context, &view::Person::resolve);
    feed::allow(m_acknowledge, m_alerts->selected().isEmpty() ? tr("No alert is selected") : whyNotAcknowledge);
    feed::allow(m_silence, whyNot);
    feed::allow(m_endSilence, m_silences->selected().isEmpty() ? tr("No silence is selected") : whyNot);
    m_rules->setList(m_list, m_problem);
    m_editor->showActions();
}

void AlertsPage::showFiring(const client::RuleList& list, bool known) {
    const feed::Feed& feed = *m_context.feed;
    QList<widgets::CellRow> rows;
    for (const view::Cause& cause : feed.newestCauses()) {
        if (cause.over()) continue;
        const widgets::Cell blank{known ? QString() : tr("unknown")};
        widgets::Cell acknowledged = blank, silenced = blank;
        const auto* seen = list.acknowledgement_of(cause);
        if (seen) acknowledged = {.text = feed::qs(seen->actor), .tail = moment(seen->at_ns) + u' ' + feed::qs(seen->reason)};
        if (const auto* silence = list.silence_of(cause)) silenced = {.text = moment(silence->until_ns), .number = silence->until_ns};
        const rules::Severity severity = list.severity_of(cause);
        const std::string name = rules::alert_name(cause);
        const widgets::Cell what{feed::headOf(feed.newest(), cause, feed.liveHlc(), *m_context.session).sentence, widgets::Tone::Strong};
        rows << widgets::CellRow{{what,
                                  known || cause.rule.empty() ? severityCell(severity) : blank,
                                  acknowledged,
                                  silenced,
                                  {feed::qs(name), widgets::Tone::MonoMuted}},
                                 severity == rules::Severity::critical && !seen ? widgets::RowTint::Blocked : widgets::RowTint::None,
                                 feed::exact(name)};
    }
    m_alerts->rows()->setRows(rows);
    const QString count = rows.isEmpty() ? tr("none") : feed::countText(static_cast<std::uint64_t>(rows.size()));
    m_alerts->head()->setRemark(feed.outOfTouch() || feed.reading() ? tr("unknown") : count);
}

void AlertsPage::write(const rules::Rule& rule, bool isKept) {
    m_stack->setCurrentWidget(m_editor);
    m_editor->begin(rule, isKept);
}

void AlertsPage::writeNew() {
    rules::Rule rule = rules::suggested().front();
    rule.name.clear();
    write(rule, false);
}

void AlertsPage::closeEditor() {
    m_stack->setCurrentIndex(0);
    focusRules();
    activate();
}

void AlertsPage::focusRules() {
    if (m_editor->isHidden()) m_rules->table()->setFocus();
}

bool AlertsPage::focusFilter() {
    if (!m_editor->isHidden()) m_editor->focusFilter();
    return !m_editor->isHidden();
}

QList<QWidget*> AlertsPage::regions() const {
    return m_editor->isHidden() ? QList<QWidget*>{m_alerts->table(), m_silence, m_silences->table(), m_rules->table()}
                                : m_editor->regions();
}

}  // namespace indoubt::console::watch
