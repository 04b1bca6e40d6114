// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/alerts_page.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include "alerts/rules/built_in.h"
#include "client/api/operator_client.h"
#include "events/alert_names.h"
#include "feed/actions/may_order.h"
#include "feed/text/cause_words.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/watch/rule_words.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::watch {

QString AlertsPage::Section::selected() const {
    return table->currentIndex().isValid() ? rows->keyAt(table->currentIndex().row()) : QString();
}

AlertsPage::AlertsPage(const feed::Context& context, QWidget* parent) : QWidget(parent), m_context(context) {
    setObjectName(QStringLiteral("alertsPage"));
    theme::tight<QVBoxLayout>(this);
    m_alerts = addSection("alertsTable", tr("Alerts"),
                          {{"alert", tr("Alert"), 170},
                           {"severity", tr("Severity"), 90},
                           {"cause", tr("Cause"), -1},
                           {"acknowledged", tr("Acknowledged by"), 260},
                           {"silenced", tr("Silenced until"), 160}},
                          3);
    m_silences = addSection(
        "silencesTable", tr("Silences"),
        {{"alert", tr("Alert"), 170}, {"until", tr("Silenced until"), 160}, {"author", tr("Added by"), 160}, {"reason", tr("Reason"), -1}},
        2);
    m_builtIn = addSection("builtInRulesTable", tr("Built-in rules"),
                           {{"rule", tr("Rule"), 170},
                            {"severity", tr("Severity"), 90},
                            {"condition", tr("Condition"), -1},
                            {"channels", tr("Notify by"), 220}},
                           2);
    m_acknowledge = addButton(m_alerts, "alerts.acknowledge", tr("Acknowledge..."), &AlertsPage::askAcknowledge);
    m_silence = addButton(m_alerts, "alerts.silence", tr("Add silence..."), &AlertsPage::askSilence);
    m_endSilence = addButton(m_silences, "alerts.endSilence", tr("End silence..."), &AlertsPage::askEndSilence);
}

AlertsPage::Section AlertsPage::addSection(const char* name, const QString& title, const QList<widgets::Column>& columns, int stretch) {
    Section section{new widgets::PaneHead(title, this), new widgets::CellsModel(columns, this)};
    section.table = new widgets::DataTable(name, title, section.rows, this);
    section.table->setStretchMinimum(180);
    section.table->sortByHead();
    auto* column = qobject_cast<QVBoxLayout*>(layout());
    if (column->count() > 0) column->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    column->addWidget(section.head);
    column->addWidget(section.table, stretch);
    connect(section.table, &widgets::DataTable::rowChosen, this, &AlertsPage::showActions);
    return section;
}

QPushButton* AlertsPage::addButton(const Section& section, const char* name, const QString& text, void (AlertsPage::*action)()) {
    auto* button = widgets::secondaryButton(text, this, true);
    button->setObjectName(QLatin1String(name));
    section.head->addRight(button);
    connect(button, &QPushButton::clicked, this, action);
    return button;
}

QString AlertsPage::moment(std::int64_t ns) const { return feed::momentText(ns, m_context.feed->liveHlc(), m_context.session->zone()); }

void AlertsPage::setList(const std::optional<client::RuleList>& list, const QString& problem) {
    if (isHidden()) return;
    m_list = list.value_or(client::RuleList());
    const bool known = list && problem.isEmpty();
    showCauses(known);
    QList<widgets::CellRow> silences, builtIn;
    for (const rules::Silence& silence : m_list.silences)
        silences << widgets::CellRow{{{feed::qs(silence.alert), widgets::Tone::Strong},
                                      {.text = moment(silence.until_ns), .number = silence.until_ns},
                                      {feed::qs(silence.actor)},
                                      {feed::qs(silence.reason)}},
                                     widgets::RowTint::None,
                                     feed::exact(silence.alert)};
    m_silences.rows->setRows(silences);
    m_silences.head->setRemark(known && silences.isEmpty() ? tr("none") : problem);
    for (const client::RuleState& state : m_list.built_in) {
        QStringList channels{channelName(rules::ChannelKind::window)};
        for (const rules::ChannelKind channel : state.rule.notify_via) channels << channelName(channel);
        builtIn << widgets::CellRow{{{feed::qs(state.rule.name), widgets::Tone::Strong},
                                     {severityName(state.rule.severity)},
                                     {feed::localized(state.says)},
                                     {feed::listed(channels)}}};
    }
    m_builtIn.rows->setRows(builtIn);
    for (const Section& section : {m_alerts, m_silences})
        if (section.selected().isEmpty() && section.rows->rowCount() > 0) section.table->selectRow(0);
}

void AlertsPage::showCauses(bool known) {
    QList<widgets::CellRow> rows;
    for (const view::Cause& cause : m_context.feed->newestCauses()) {
        if (cause.over()) continue;
        widgets::Cell acknowledged{known ? QString() : tr("unknown")}, silenced = acknowledged;
        const auto* acknowledgement = m_list.acknowledgement_of(cause);
        if (acknowledgement)
            acknowledged = {.text = feed::qs(acknowledgement->actor),
                            .tail = moment(acknowledgement->at_ns) + u' ' + feed::qs(acknowledgement->reason)};
        if (const auto* silence = m_list.silence_of(cause)) silenced = {.text = moment(silence->until_ns), .number = silence->until_ns};
        const rules::Severity severity = m_list.severity_of(cause);
        const std::string name = rules::alert_name(cause);
        rows << widgets::CellRow{
            {{feed::qs(name), widgets::Tone::Strong},
             {.text = known || cause.rule.empty() ? severityName(severity) : tr("unknown"), .number = static_cast<qint64>(severity)},
             {feed::headOf(m_context.feed->newest(), cause, m_context.feed->liveHlc(), *m_context.session).sentence},
             acknowledged,
             silenced},
            severity == rules::Severity::critical && !acknowledgement ? widgets::RowTint::Blocked : widgets::RowTint::None,
            feed::exact(name)};
    }
    m_alerts.rows->setRows(rows);
    m_alerts.head->setRemark(m_context.feed->outOfTouch() || m_context.feed->reading() ? tr("unknown")
                             : rows.isEmpty()                                          ? tr("none")
                                                                                       : tr("current state"));
}

void AlertsPage::showActions() {
    const QString whyNot = feed::whyNoOrder(m_context);
    feed::allow(m_acknowledge,
                m_alerts.selected().isEmpty() ? tr("No alert is selected") : feed::whyNoOrder(m_context, &view::Person::resolve));
    feed::allow(m_silence, whyNot);
    feed::allow(m_endSilence, m_silences.selected().isEmpty() ? tr("No silence is selected") : whyNot);
}

widgets::DialogFrame* AlertsPage::makeDialog(const QString& title, const QString& words, const QString& action) {
    auto* dialog = new widgets::DialogFrame(m_context.session->environment(), m_context.session->cluster(), title, window());
    dialog->setObjectName(QStringLiteral("alertDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->addWords(words);
    dialog->setSafeButton(tr("Cancel"));
    dialog->setActButton(action, false);
    return dialog;
}

void AlertsPage::submit(widgets::DialogFrame* dialog, const QLineEdit* reason, const Call& call) {
    const client::By by{m_context.session->actor(), reason->text().trimmed().toStdString(), feed::newKey()};
    m_context.executor->run(
        this, dialog->actButton()->text(), [call, by](client::OperatorClient& c) { return call(c.rules(), by); },
        [this](const base::Result<>& answer) {
            if (!answer.ok()) m_context.navigator->say(feed::errorText(answer.error()), true);
            emit changed();
        });
    dialog->accept();
}

void AlertsPage::askAcknowledge() {
    const std::string alert = m_alerts.selected().toStdString();
    auto* dialog = makeDialog(tr("Acknowledge \"%1\"").arg(feed::qs(alert)),
                              tr("Every console and the audit log will show that you are handling this alert."), tr("Acknowledge"));
    const auto* reason = dialog->addField(tr("Reason (for the audit log)"), false);
    connect(dialog, &widgets::DialogFrame::acted, this, [this, dialog, reason, alert] {
        submit(dialog, reason, [alert](client::RuleCalls& calls, const client::By& by) {
            const auto done = calls.acknowledge(alert, by);
            return done ? base::Result<>(base::Ok{}) : done.error();
        });
    });
    dialog->open();
}

void AlertsPage::askSilence() {
    auto* dialog =
        makeDialog(tr("Add silence"), tr("The alert stays visible, but sends no notifications until the silence ends."), tr("Add silence"));
    auto* target = new QComboBox(dialog);
    target->setObjectName(QStringLiteral("silence.alert"));
    target->setAccessibleName(tr("Alert"));
    const auto offer = [target](const std::string& name) {
        if (!name.empty() && target->findData(feed::exact(name)) < 0) target->addItem(feed::qs(name), feed::exact(name));
    };
    for (const client::RuleState& state : m_list.rules) offer(state.rule.name);
    for (const rules::BuiltInRule& rule : rules::built_in_rules()) {
        offer(rule.name());
        if (rule.effect != rules::Effect::outage && rule.word != rules::checks::flapping) continue;  // Planned work causes these.
        for (const view::NodeRow& row : m_context.feed->newest().nodes()) offer(rule.name() + "." + row.node.name());
    }
    offer(events::schedule_alert_rule);
    offer(events::arrears_alert_rule);
    for (const view::Cause& cause : m_context.feed->newestCauses()) offer(rules::alert_name(cause));
    target->addItem(tr("All alerts"), feed::exact(rules::all_alerts));
    target->setCurrentIndex(target->findData(m_alerts.selected()));

    auto* duration = new QComboBox(dialog);
    duration->setAccessibleName(tr("Duration"));
    for (const int minutes : {15, 60, 2 * 60, 4 * 60, 12 * 60, 24 * 60, 72 * 60}) duration->addItem(spanText(minutes * 60), minutes * 60);
    duration->setCurrentIndex(1);
    auto* form = new QFormLayout;
    form->addRow(tr("Alert"), target);
    form->addRow(tr("Duration"), duration);
    dialog->body()->addLayout(form);
    const auto* reason = dialog->addField(tr("Reason (for the audit log)"));
    if (target->currentIndex() < 0) dialog->setBlockedWhy(tr("No alert is selected"), target);
    connect(target, &QComboBox::currentIndexChanged, dialog, [dialog] { dialog->setBlockedWhy({}); });
    connect(dialog, &widgets::DialogFrame::acted, this, [this, dialog, reason, target, duration] {
        const std::string alert = target->currentData().toString().toStdString();
        const int seconds = duration->currentData().toInt();
        submit(dialog, reason, [alert, seconds](client::RuleCalls& calls, const client::By& by) {
            const auto done = calls.add_silence(alert, seconds, by);
            return done ? base::Result<>(base::Ok{}) : done.error();
        });
    });
    dialog->open();
}

void AlertsPage::askEndSilence() {
    const std::string alert = m_silences.selected().toStdString();
    auto* dialog = makeDialog(tr("End the silence of \"%1\"").arg(feed::qs(alert)),
                              tr("If the alert is still firing, a notification will be sent."), tr("End silence"));
    const auto* reason = dialog->addField(tr("Reason (for the audit log)"), false);
    connect(dialog, &widgets::DialogFrame::acted, this, [this, dialog, reason, alert] {
        submit(dialog, reason, [alert](client::RuleCalls& calls, const client::By& by) { return calls.remove_silence(alert, by); });
    });
    dialog->open();
}

QList<QWidget*> AlertsPage::regions() const { return {m_alerts.table, m_silence, m_silences.table, m_builtIn.table}; }

}  // namespace indoubt::console::watch
