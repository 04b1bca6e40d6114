// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/rules_pane.h"

#include <QBoxLayout>
#include <algorithm>

#include "alerts/rules/built_in.h"
#include "alerts/rules/suggested.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/sentences.h"
#include "feed/text/wording.h"
#include "places/watch/rule_words.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/rest_focus.h"

namespace indoubt::console::watch {

using widgets::Tone;

RulesPane::RulesPane(const feed::Context& context, const feed::RequestReader& requests, AlertDialogs& dialogs, QWidget* parent)
    : TablePane("rulesTable", tr("Rules"),
                {{"rule", tr("rule"), -1},
                 {"severity", tr("severity"), 100},
                 {"when", tr("condition"), 220},
                 {"rings", tr("firing"), 130},
                 {"now", tr("current value"), 240},
                 {"of", tr("payments"), 110},
                 {"ways", tr("notify by"), 130}},
                parent),
      m_context(context),
      m_requests(requests) {
    setObjectName(QStringLiteral("rulesPage"));
    table()->setStretchMinimum(380);
    table()->setGivingWay({table()->columnOf("ways"), table()->columnOf("of"), table()->columnOf("now")});
    table()->sortByHead();
    addButton("rules.channels", tr("Notification channels"), [context] { context.navigator->run(QStringLiteral("watch.subscriptions")); });
    m_threshold = addButton("rules.threshold.change", tr("Failed-request threshold..."), [&requests, &dialogs] {
        if (const auto* known = requests.requests()) dialogs.changeThreshold(known->threshold_percent);
    });
    m_remove = addButton("rules.remove", tr("Remove..."), [this, &dialogs] { dialogs.removeRule(*chosen()); });
    m_edit = addButton("rules.edit", tr("Edit"), [this] { emit editWanted(chosen()->rule, true); });
    m_new = addButton("rules.new", tr("New rule"), [this] { emit newWanted(); });
    m_note = widgets::wrappedLabel("rules.note", theme::TextRole::Small, widgets::Ink::Muted, this);
    m_note->setContentsMargins(theme::grid::pad, 4, theme::grid::pad, 4);
    auto* column = qobject_cast<QBoxLayout*>(layout());
    column->insertWidget(1, makeSuggestions());
    column->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    column->addWidget(m_note);
    connect(table(), &widgets::DataTable::rowChosen, this, &RulesPane::showActions);
    connect(table(), &widgets::DataTable::rowActivated, m_edit, &QPushButton::click);
}

QWidget* RulesPane::makeSuggestions() {
    auto* row = new QWidget(this);
    row->setObjectName(QStringLiteral("rules.suggested"));
    auto* line = theme::padded<QHBoxLayout>(row, {theme::grid::pad, 6, theme::grid::pad, 6}, 8);
    line->addWidget(new widgets::TextLabel(tr("Suggested rules:"), theme::TextRole::Small, widgets::Ink::Muted, row));
    for (rules::Rule rule : rules::suggested()) {
        QPushButton* button = m_suggestions.emplace_back(widgets::secondaryButton(limitText(rule), row, true));
        button->setObjectName(QStringLiteral("suggested.") + feed::exact(rule.when).section(u'>', 0, 0));
        line->addWidget(button);
        rule.name = feed::localized(base::term(rule.name)).toStdString();
        connect(button, &QPushButton::clicked, this, [this, rule] { emit editWanted(rule, false); });
    }
    line->addStretch();
    return row;
}

widgets::CellRow RulesPane::rowOf(const client::RuleState& state, bool builtIn) const {
    const rules::Rule& rule = state.rule;
    const rules::BuiltInRule* known = builtIn ? rules::built_in_name(rule.name).rule : nullptr;
    std::int64_t since = state.since_hlc;
    if (known)
        for (const view::Cause& cause : m_context.feed->newestCauses())
            if (!cause.over() && rules::built_in_name(rules::alert_name(cause)).rule == known) since = cause.since_hlc;
    widgets::Cell firing{tr("no", "the alert is not firing"), Tone::Muted};
    if (since != 0)
        firing = {tr("since %1").arg(feed::momentText(since, m_context.feed->liveHlc(), m_context.session->zone())), Tone::Strong};
    firing.number = since;
    widgets::Cell condition{builtIn ? feed::localized(state.says) : limitText(rule)};
    if (known)
        condition = {known->delay.count() == 0 ? tr("built-in") : tr("built-in, after %1").arg(spanText(known->delay.count())),
                     Tone::Muted};
    widgets::Cell severity = severityCell(rule.severity);
    if (since == 0) severity.glyph = theme::Glyph::None;  // A quiet rule must not look like an alarm.
    QStringList channels{channelName(rules::ChannelKind::window)};
    for (const rules::ChannelKind channel : rule.notify_via) channels << channelName(channel);
    const widgets::Cell filter{rule.filter.empty() ? tr("all", "payments") : feed::qs(rule.filter),
                               rule.filter.empty() ? Tone::Muted : Tone::Mono};
    return {{{alertTitle(rule.name), builtIn ? Tone::Text : Tone::Strong},
             severity,
             condition,
             firing,
             {builtIn ? QString() : feed::localized(state.says)},
             builtIn ? widgets::Cell() : filter,
             {feed::listed(channels)}},
            since != 0 ? widgets::RowTint::Blocked : widgets::RowTint::None,
            feed::exact(rule.name)};
}

void RulesPane::setList(const std::optional<client::RuleList>& list, const QString& problem) {
    const client::RuleList known = list.value_or(client::RuleList());
    m_own = known.rules;
    QList<widgets::CellRow> all;
    std::vector<rules::Rule> kept;
    for (const client::RuleState& state : m_own) {
        all << rowOf(state, false);
        kept.push_back(state.rule);
    }
    for (const client::RuleState& state : known.built_in) all << rowOf(state, true);
    rows()->setRows(all);
    for (const char* id : {"now", "of"}) table()->setColumnHidden(table()->columnOf(id), m_own.empty());
    if (m_wanted.empty() && selected().isEmpty() && !m_own.empty()) m_wanted = m_own.front().rule.name;
    if (const int row = m_wanted.empty() ? -1 : rows()->rowWith(feed::exact(m_wanted)); row >= 0) {
        table()->selectRow(row);
        m_wanted.clear();
    }
    head()->setRemark(list && !problem.isEmpty() ? tr("out of date") : QString());

    const std::vector<rules::Rule> missing = list ? rules::suggested_beside(kept) : std::vector<rules::Rule>();
    for (qsizetype i = 0; const rules::Rule& rule : rules::suggested()) {
        const bool offered = std::ranges::count(missing, rule) > 0;
        if (!offered) widgets::restFocus(m_suggestions[i]);
        m_suggestions[i++]->setVisible(offered);
    }
    m_suggestions.front()->parentWidget()->setVisible(!missing.empty());
    QStringList notes{list ? whoWatches(m_context) : problem.isEmpty() ? tr("Loading...") : tr("Cannot load the rules."), problem};
    if (const auto* requests = m_requests.requests())
        notes.prepend(tr("A built-in alert fires when %1 % of the requests of a minute fail.").arg(requests->threshold_percent));
    m_note->setText(feed::withSentenceSpacing(notes.join(u' ').trimmed()));
    showActions();
}

const client::RuleState* RulesPane::chosen() const {
    const auto place = static_cast<std::size_t>(rows()->given(table()->currentIndex().row()));
    return place < m_own.size() ? &m_own[place] : nullptr;
}

void RulesPane::showActions() {
    const QString whyNot = feed::whyNoOrder(m_context);
    const QString notOwn =
        selected().isEmpty() ? tr("No rule is selected") : tr("A built-in rule cannot be changed, but it can be silenced");
    feed::allow(m_new, whyNot);
    for (QPushButton* button : {m_edit, m_remove}) feed::allow(button, chosen() ? whyNot : notOwn);
    for (QPushButton* button : std::as_const(m_suggestions))
        feed::allow(button, whyNot, tr("Open this rule and test it on the last seven days"));
    feed::allow(m_threshold, m_requests.requests() || !whyNot.isEmpty() ? whyNot : tr("The threshold for failed requests is unknown."));
}

}  // namespace indoubt::console::watch
