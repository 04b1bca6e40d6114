// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/rules_page.h"

#include <QLineEdit>
#include <QPushButton>
#include <QStackedWidget>
#include <QVBoxLayout>

#include "alerts/rules/suggested.h"
#include "client/api/operator_client.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/watch/alerts_page.h"
#include "places/watch/rule_editor.h"
#include "places/watch/rule_words.h"
#include "places/watch/suggested_rules.h"
#include "places/watch/threshold_row.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::watch {

RulesPage::RulesPage(const feed::Context& context, QWidget* parent) : QWidget(parent), m_context(context) {
    setObjectName(QStringLiteral("rulesPage"));
    m_stack = new QStackedWidget(this);
    m_stack->addWidget(makeList());
    m_editor = new RuleEditor(context, this);
    m_stack->addWidget(m_editor);
    m_alerts = new AlertsPage(context, this);
    m_stack->addWidget(m_alerts);
    theme::tight<QVBoxLayout>(this)->addWidget(m_stack);

    connect(m_editor, &RuleEditor::closed, this, [this] {
        m_stack->setCurrentIndex(0);
        m_table->setFocus();
    });
    connect(m_editor, &RuleEditor::kept, this, [this](const rules::Rule& rule) {
        m_stack->setCurrentIndex(0);
        m_table->setFocus();
        m_context.navigator->say(tr("Saved the rule \"%1\": %2.").arg(feed::qs(rule.name), limitText(rule)));
        choose(rule.name);
    });
    connect(m_alerts, &AlertsPage::changed, this, &RulesPage::refresh);
    connect(context.feed, &feed::Feed::secondPassed, this, [this] {
        if (isVisible()) refresh();
    });
    for (const auto signal : {&feed::Feed::timeChanged, &feed::Feed::secondPassed})
        connect(context.feed, signal, this, &RulesPage::showActions);
    connect(context.feed, &feed::Feed::connectionChanged, this, &RulesPage::showActions);
    connect(context.session, &feed::Session::clusterChanged, this, [this] {
        m_list.reset();  // another cluster has rules of its own
        m_problem.clear();
        showList();
        if (isVisible()) refresh();
    });
    showList();
}

QWidget* RulesPage::makeList() {
    auto* page = new QWidget(this);
    m_head = new widgets::PaneHead(tr("Rules"), page);
    m_remove = widgets::secondaryButton(tr("Remove..."), page, true);
    m_remove->setObjectName(QStringLiteral("rules.remove"));
    m_edit = widgets::secondaryButton(tr("Edit"), page, true);
    m_edit->setObjectName(QStringLiteral("rules.edit"));
    m_new = widgets::secondaryButton(tr("New rule"), page, true);
    m_new->setObjectName(QStringLiteral("rules.new"));
    for (auto* button : {m_remove, m_edit, m_new}) m_head->addRight(button);
    makeTable();
    m_suggested = new SuggestedRules(page);
    m_threshold = new ThresholdRow(m_context, page);
    auto* outer = theme::tight<QVBoxLayout>(page);
    outer->addWidget(m_head);
    outer->addWidget(m_suggested);
    outer->addWidget(m_table, 1);
    outer->addWidget(new widgets::Rule(Qt::Horizontal, false, page));
    outer->addWidget(m_threshold);
    outer->addWidget(new widgets::Rule(Qt::Horizontal, false, page));
    connect(m_suggested, &SuggestedRules::chosen, this, [this](const rules::Rule& rule) {
        write(rule);
        m_editor->attempt();
    });
    connect(m_new, &QPushButton::clicked, this, &RulesPage::writeNew);
    connect(m_edit, &QPushButton::clicked, this, &RulesPage::edit);
    connect(m_remove, &QPushButton::clicked, this, &RulesPage::askRemove);
    return page;
}

void RulesPage::makeTable() {
    m_rows = new widgets::CellsModel({{"rule", tr("Rule"), 170, Qt::AlignLeft},
                                      {"rings", tr("Firing"), 130, Qt::AlignLeft},
                                      {"now", tr("Current value"), -1, Qt::AlignLeft},
                                      {"when", tr("Condition"), 240, Qt::AlignLeft},
                                      {"severity", tr("Severity"), 80, Qt::AlignLeft},
                                      {"of", tr("Payments"), 110, Qt::AlignLeft},
                                      {"ways", tr("Notify by"), 130, Qt::AlignLeft}},
                                     this);
    m_table = new widgets::DataTable("rulesTable", tr("Rules"), m_rows, this);
    m_table->setStretchMinimum(220);
    m_table->setGivingWay({m_table->columnOf("ways"), m_table->columnOf("of"), m_table->columnOf("severity")});
    m_table->sortByHead();
    m_table->setMinimumHeight(130);
    m_empty = new widgets::EmptyState(m_table->viewport());
    m_empty->setObjectName(QStringLiteral("rules.empty"));
    m_empty->followParent(8, 130);
    connect(m_table, &widgets::DataTable::rowChosen, this, [this](const QModelIndex& index) {
        const int place = m_rows->given(index.row());
        if (!m_list || place < 0 || place >= static_cast<int>(m_list->rules.size())) return;
        m_chosen = m_list->rules[static_cast<std::size_t>(place)].rule.name;
        showActions();
    });
    connect(m_table, &widgets::DataTable::rowActivated, this, &RulesPage::edit);
}

void RulesPage::refresh() {
    m_poller.request();
    m_threshold->refresh();
}

void RulesPage::ask() {
    m_context.executor->run(
        this, {}, [](client::OperatorClient& c) { return c.rules().list(); },
        m_poller.call([this](const base::Result<client::RuleList>& answer) { take(answer); }));
}

void RulesPage::take(const base::Result<client::RuleList>& answer) {
    m_problem = answer.ok() ? QString() : feed::errorText(answer.error());
    if (answer.ok()) {
        m_list = *answer;
        if (m_chosen.empty() && !m_list->rules.empty()) m_chosen = m_list->rules.front().rule.name;
        m_editor->setKept(*m_list);
    }
    showList();
}

void RulesPage::showList() {
    const std::int64_t now = m_context.feed->liveHlc();
    QList<widgets::CellRow> rows;
    std::vector<rules::Rule> kept;
    int current = -1, firingCount = 0;
    if (m_list)
        for (const auto& [rule, since, says] : m_list->rules) {
            kept.push_back(rule);
            QStringList channels;
            for (const rules::ChannelKind channel : rule.notify_via) channels << channelName(channel);
            const bool firing = since != 0;
            firingCount += firing ? 1 : 0;
            if (rule.name == m_chosen) current = static_cast<int>(rows.size());
            const QString when =
                firing ? tr("since %1").arg(feed::momentText(since, now, m_context.session->zone())) : tr("no", "the alert is not firing");
            rows << widgets::CellRow{{{feed::qs(rule.name), widgets::Tone::Strong},
                                      {.text = when,
                                       .tone = firing ? widgets::Tone::Strong : widgets::Tone::Muted,
                                       .glyph = firing ? theme::Glyph::Bell : theme::Glyph::None,
                                       .number = since},
                                      {feed::localized(says)},
                                      {limitText(rule)},
                                      {.text = severityName(rule.severity), .number = static_cast<qint64>(rule.severity)},
                                      {rule.filter.empty() ? tr("all", "payments") : feed::qs(rule.filter),
                                       rule.filter.empty() ? widgets::Tone::Muted : widgets::Tone::Mono},
                                      {feed::listed(channels)}},
                                     firing ? widgets::RowTint::Blocked : widgets::RowTint::None,
                                     feed::qs(rule.name)};
        }
    m_rows->setRows(rows);
    m_alerts->setList(m_list, m_problem);
    current = m_rows->shown(current);
    if (current >= 0 && m_table->currentIndex().row() != current)
        m_table->selectionModel()->setCurrentIndex(m_rows->index(current, 0),
                                                   QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    const bool stale = m_list && !m_problem.isEmpty();
    m_head->setRemark(stale ? tr("last known state; cannot refresh") : tr("current state"));
    m_head->setRight(firingCount == 0 ? QString()
                                      : feed::counted(static_cast<std::uint64_t>(firingCount), tr("1 firing"), tr("%1 firing")));
    m_empty->setVisible(rows.isEmpty());
    m_suggested->offer(m_list ? rules::suggested_beside(kept) : std::vector<rules::Rule>());
    if (m_list)
        m_empty->setText(
            tr("No alert rules of your own."),
            tr("Stuck payments are always shown on Watch. Add a rule to alert on abort rate, latency, payment age, amount or count.") +
                u' ' + whoWatches(m_context));
    else
        m_empty->setText(m_problem.isEmpty() ? tr("Loading...") : tr("Cannot load the rules."), m_problem, theme::Glyph::Undetermined);
    showActions();
}

const client::RuleState* RulesPage::chosen() const {
    if (m_list)
        for (const auto& one : m_list->rules)
            if (one.rule.name == m_chosen) return &one;
    return nullptr;
}

void RulesPage::showActions() {
    const QString whyNot = feed::whyNoOrder(m_context), none = chosen() ? whyNot : tr("No rule is selected");
    feed::allow(m_new, whyNot);
    m_suggested->allow(whyNot);
    feed::allow(m_edit, none);
    feed::allow(m_remove, none);
    m_threshold->showActions();
    m_editor->showActions();
    m_alerts->showActions();
}

void RulesPage::choose(const std::string& rule) {
    m_chosen = rule;
    showList();
    refresh();
}

void RulesPage::write(const rules::Rule& rule, bool isKept) {
    m_stack->setCurrentWidget(m_editor);
    m_editor->begin(rule, isKept);
}

void RulesPage::showAlerts(bool shown) {
    if (shown == (m_stack->currentWidget() == m_alerts)) return;
    if (shown) m_beforeAlerts = m_stack->currentIndex();
    m_stack->setCurrentIndex(shown ? m_stack->indexOf(m_alerts) : m_beforeAlerts);
    showList();
}

void RulesPage::writeNew() {
    rules::Rule rule = rules::suggested().front();
    rule.name.clear();
    write(rule);
}

void RulesPage::edit() {
    if (const auto* one = chosen(); one && m_edit->isEnabled()) write(one->rule, true);
}

void RulesPage::askRemove() {
    const auto* one = chosen();
    if (!one) return;
    auto* dialog = new widgets::DialogFrame(m_context.session->environment(), m_context.session->cluster(),
                                            tr("Remove the rule \"%1\"").arg(feed::qs(one->rule.name)), window());
    dialog->setObjectName(QStringLiteral("removeRule"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->addWords(
        one->since_hlc == 0
            ? tr("No more alerts will fire for this condition: %1.").arg(limitText(one->rule))
            : tr("The firing alert will be resolved. No more alerts will fire for this condition: %1.").arg(limitText(one->rule)));
    auto* reason = dialog->addField(tr("Reason (for the audit log)"), false);
    dialog->setSafeButton(tr("Cancel"));
    dialog->setActButton(tr("Remove"), false);
    connect(dialog, &widgets::DialogFrame::acted, this, [this, dialog, reason, name = one->rule.name] {
        remove(name, reason->text().trimmed());
        dialog->accept();
    });
    dialog->open();
}

void RulesPage::remove(const std::string& name, const QString& reason) {
    const client::By by{m_context.session->actor(), reason.toStdString(), feed::newKey()};
    m_context.executor->run(
        this, tr("remove an alert rule"), [name, by](client::OperatorClient& c) { return c.rules().remove(name, by); },
        [this, name](const base::Result<>& answer) {
            if (!answer.ok())
                m_context.navigator->say(tr("Cannot remove the rule. %1").arg(feed::errorText(answer.error())), true);
            else
                m_context.navigator->say(tr("Removed the rule \"%1\".").arg(feed::qs(name)));
            if (answer.ok()) m_chosen.clear();
            refresh();
        });
}

bool RulesPage::focusFilter() {
    if (m_stack->currentWidget() != m_editor) return false;
    m_editor->focusFilter();
    return true;
}

QList<QWidget*> RulesPage::regions() const {
    if (m_stack->currentWidget() == m_editor) return m_editor->regions();
    if (m_stack->currentWidget() == m_alerts) return m_alerts->regions();
    return {m_table, m_new};
}

}  // namespace indoubt::console::watch
