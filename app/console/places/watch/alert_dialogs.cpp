// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/alert_dialogs.h"

#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>

#include "alerts/rules/book.h"
#include "alerts/rules/built_in.h"
#include "client/api/call.h"
#include "feed/text/wording.h"
#include "places/watch/rule_words.h"
#include "rpcs/request_health.h"

namespace indoubt::console::watch {

using client::By;
using client::OperatorClient;

widgets::DialogFrame* AlertDialogs::make(const char* name, const QString& title, const QString& words, const QString& action) {
    auto* dialog = new widgets::DialogFrame(m_context.session->environment(), m_context.session->cluster(), title, m_page->window());
    dialog->setObjectName(QLatin1String(name));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->addWords(words);
    dialog->setSafeButton(tr("Cancel"));
    dialog->setActButton(action, false);
    return dialog;
}

template <typename Prepare>
void AlertDialogs::open(widgets::DialogFrame* dialog, bool needsReason, const Prepare& prepare) {
    const QLineEdit* reason = dialog->addField(tr("Reason (for the audit log)"), needsReason);
    connect(dialog, &widgets::DialogFrame::acted, this, [this, dialog, reason, prepare] {
        const By by{m_context.session->actor(), reason->text().trimmed().toStdString(), feed::newKey()};
        m_context.executor->run(this, dialog->actButton()->text(), prepare(by), [this](const auto& answer) {
            if (!answer.ok()) m_context.navigator->say(feed::errorText(answer.error()), true);
            emit changed();
        });
        dialog->accept();
    });
    dialog->open();
}

void AlertDialogs::acknowledge(const std::string& alert) {
    auto* dialog = make("alertDialog", tr("Acknowledge \"%1\"").arg(alertTitle(alert)),
                        tr("Every console and the audit log will show that you are handling this alert."), tr("Acknowledge"));
    open(dialog, false, [alert](const By& by) { return [=](OperatorClient& c) { return c.rules().acknowledge(alert, by); }; });
}

void AlertDialogs::addSilence(const QString& proposed, const client::RuleList& list) {
    auto* dialog = make("alertDialog", tr("Add silence"), tr("The alert stays visible, but sends no notifications until the silence ends."),
                        tr("Add silence"));
    auto* target = dialog->addControl(tr("Alert"), new QComboBox(dialog));
    target->setObjectName(QStringLiteral("silence.alert"));
    target->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    const auto offer = [target](const std::string& name) {
        if (!name.empty() && target->findData(feed::exact(name)) < 0) target->addItem(alertTitle(name), feed::exact(name));
    };
    for (const client::RuleState& state : list.rules) offer(state.rule.name);
    for (const rules::BuiltInRule& rule : rules::built_in_rules()) {
        offer(rule.name());
        if (rule.effect != rules::Effect::outage && rule.word != rules::checks::flapping) continue;  // Planned work causes these.
        for (const view::NodeRow& row : m_context.feed->newest().nodes()) offer(rule.name() + "." + row.node.name());
    }
    for (const std::string& name : {events::schedule_alert_rule, events::arrears_alert_rule}) offer(name);
    for (const view::Cause& cause : m_context.feed->newestCauses()) offer(rules::alert_name(cause));
    offer(std::string(rules::all_alerts));
    target->setCurrentIndex(target->findData(proposed));

    auto* duration = dialog->addControl(tr("Duration"), new QComboBox(dialog));
    for (const int minutes : {15, 60, 2 * 60, 4 * 60, 12 * 60, 24 * 60, 72 * 60}) duration->addItem(spanText(minutes * 60), minutes * 60);
    duration->setCurrentIndex(1);
    if (target->currentIndex() < 0) dialog->setBlockedWhy(tr("No alert is selected"), target);
    connect(target, &QComboBox::currentIndexChanged, dialog, [dialog] { dialog->setBlockedWhy({}); });
    open(dialog, true, [target, duration](const By& by) {
        const std::string alert = target->currentData().toString().toStdString();
        return [=, seconds = duration->currentData().toInt()](OperatorClient& c) { return c.rules().add_silence(alert, seconds, by); };
    });
}

void AlertDialogs::endSilence(const std::string& alert) {
    auto* dialog = make("alertDialog", tr("End the silence of \"%1\"").arg(alertTitle(alert)),
                        tr("If the alert is still firing, a notification will be sent."), tr("End silence"));
    open(dialog, false, [alert](const By& by) { return [=](OperatorClient& c) { return c.rules().remove_silence(alert, by); }; });
}

void AlertDialogs::removeRule(const client::RuleState& state) {
    const std::string name = state.rule.name;
    const QString words = state.since_hlc == 0 ? tr("No more alerts will fire for this condition: %1.")
                                               : tr("The firing alert will be resolved. No more alerts will fire for this condition: %1.");
    auto* dialog = make("removeRule", tr("Remove the rule \"%1\"").arg(feed::qs(name)), words.arg(limitText(state.rule)), tr("Remove"));
    open(dialog, false, [name](const By& by) { return [=](OperatorClient& c) { return c.rules().remove(name, by); }; });
}

void AlertDialogs::changeThreshold(std::uint32_t percent) {
    const QString words =
        tr("A built-in alert fires when this share of a minute's requests fails, if there were at least %1. "
           "It is only a warning if a lack of funds causes it.");
    auto* dialog = make("changeThreshold", tr("Change the threshold for failed requests"), words.arg(rpcs::RequestHealth::requests_min),
                        tr("Change the threshold"));
    QLineEdit* field = dialog->addField(tr("Threshold in percent"));
    field->setObjectName(QStringLiteral("threshold.percent"));
    const auto typed = [field] { return field->text().remove(u'%').trimmed().toUInt(); };
    connect(field, &QLineEdit::textChanged, dialog, [dialog, field, typed] {
        const auto allowed = rules::check_failed_requests_percent(typed());
        dialog->setBlockedWhy(allowed ? QString() : feed::errorText(allowed.error()), field);
    });
    field->setText(QString::number(percent));
    field->selectAll();
    open(dialog, false, [typed](const By& by) {
        const rpcs::RequestThresholdChange request{typed(), by.actor, by.reason, by.idempotency_key};
        return [request](OperatorClient& c) { return client::call(c, request); };
    });
}

}  // namespace indoubt::console::watch
