// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/admin/integrations_page.h"

#include <algorithm>

#include "client/api/feed_calls.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "messaging/outbox/subscription_text.h"
#include "shell/admin/channels_pane.h"
#include "shell/admin/subscription_dialog.h"
#include "ui/widgets/cards.h"

namespace indoubt::console::shell {
namespace {

theme::Glyph subscriptionGlyph(outbox::SubscriptionState state) {
    switch (state) {
        case outbox::SubscriptionState::connected:
            return theme::Glyph::Check;
        case outbox::SubscriptionState::disconnected:
            return theme::Glyph::Partition;
        case outbox::SubscriptionState::failing:
            return theme::Glyph::Crash;
        case outbox::SubscriptionState::paused:
            return theme::Glyph::Suspended;
        case outbox::SubscriptionState::blocked:
            return theme::Glyph::Blocked;
        case outbox::SubscriptionState::unknown:
            break;
    }
    return theme::Glyph::Undetermined;
}

bool needsAttention(const outbox::Subscription& subscription) {
    return subscription.state == outbox::SubscriptionState::blocked ||
           (subscription.state != outbox::SubscriptionState::paused && subscription.lag_ns > outbox::lag_alert_ns);
}

}  // namespace

IntegrationsPage::IntegrationsPage(const feed::Context& context, QWidget* parent)
    : AdminPage(context, "subscriptionsPage", parent), m_channels(new ChannelsPane(context, this)) {
    using Action = outbox::SubscriptionAction;
    addHead(tr("Notification channels"))->setRemark(tr("selected per rule"));
    addPart(m_channels);
    m_head = addHead(tr("Subscriptions"));
    m_add = addSubscriptionButton(Action::add);
    addSubscriptionButton(Action::set_webhook);
    m_pause = addSubscriptionButton(Action::pause);
    m_resume = addSubscriptionButton(Action::resume);
    m_skip = addSubscriptionButton(Action::skip);
    addSubscriptionButton(Action::rewind);
    addSubscriptionButton(Action::remove);
    m_subscriptions = addList("subscriptionsTable", tr("Subscriptions"),
                              {{"name", tr("subscription"), 120},
                               {"state", tr("state"), 130},
                               {"lag", tr("lag"), 90, Qt::AlignRight},
                               {"behind", tr("records behind"), 115, Qt::AlignRight},
                               {"types", tr("event types"), 130},
                               {"data", tr("data"), 100},
                               {"webhook", tr("webhook"), 175},
                               {"error", tr("last error"), -1}});
    m_blocking = addWords("subscriptions.blocking");
    widgets::DataTable* table = m_subscriptions.table;
    table->setStretchMinimum(220);
    table->setGivingWay({table->columnOf("data"), table->columnOf("types")});
    table->sortByHead();
    connect(table->selectionModel(), &QItemSelectionModel::currentChanged, this, &IntegrationsPage::showSelection);
    m_empty = new widgets::EmptyState(table->viewport());
    m_empty->setObjectName(QStringLiteral("subscriptions.empty"));
    m_empty->followParent(8, 130);
    m_empty->hide();
    connect(m_empty->setAction({}), &QPushButton::clicked, m_add, &QPushButton::click);
    showSelection();
}

QPushButton* IntegrationsPage::addSubscriptionButton(outbox::SubscriptionAction action) {
    const auto open = [this, action] {
        auto* dialog = new SubscriptionDialog(context(), action, selected() ? *selected() : outbox::Subscription(), window());
        connect(dialog, &QDialog::accepted, this, &IntegrationsPage::refresh);
        dialog->open();
    };
    const auto whyNot = [this, action] {
        const bool adds = action == outbox::SubscriptionAction::add;
        const bool asAdministrator = action == outbox::SubscriptionAction::set_webhook || (adds && whyNotAdminister().isEmpty());
        const QString why = asAdministrator ? whyNotAdminister() : feed::whyNoOrder(context());
        return !why.isEmpty() || adds || selected() ? why : tr("Select a subscription first");
    };
    return addButton(QStringLiteral("subscriptions.action.%1").arg(static_cast<int>(action)),
                     SubscriptionDialog::verb(action) + QStringLiteral("..."), open, whyNot);
}

const outbox::Subscription* IntegrationsPage::selected() const {
    const auto found = std::ranges::find(m_list, m_subscriptions.selected().toStdString(), &outbox::Subscription::name);
    return found == m_list.end() ? nullptr : &*found;
}

void IntegrationsPage::showSelection() {
    const outbox::Subscription* current = selected();
    const bool paused = current && current->state == outbox::SubscriptionState::paused;
    const bool resumes = paused || (current && current->state == outbox::SubscriptionState::blocked && !current->application.empty());
    m_pause->setVisible(!paused);
    m_resume->setVisible(resumes);

    const auto waits = [](const outbox::Subscription& one) { return !one.blocking_event.id.empty(); };
    const bool skips = current && waits(*current);
    m_skip->setVisible(skips && !resumes);
    const auto first = std::ranges::find_if(m_list, waits);
    m_blocking->setVisible(first != m_list.end());
    if (first == m_list.end()) return;
    const outbox::Subscription& named = skips ? *current : *first;
    m_blocking->setText(
        tr("Subscription %1 waits for %2.").arg(feed::qs(named.name), feed::localized(outbox::blocking_text(named.blocking_event))));
}

void IntegrationsPage::refresh() {
    m_channels->refresh();
    m_poller.request();
}

void IntegrationsPage::ask() {
    const auto list = [](client::OperatorClient& client) { return client.feed().subscriptions(); };
    context().executor->run(this, {}, list, m_poller.call([this](const base::Result<std::vector<outbox::Subscription>>& answer) {
        if (answer) m_list = *answer;
        showList(answer ? QString() : feed::errorText(answer.error()));
    }));
}

void IntegrationsPage::showList(const QString& problem) {
    QList<widgets::CellRow> rows;
    for (const outbox::Subscription& one : m_list) {
        QStringList types;
        for (const std::string& type : one.types) types << feed::qs(type);
        rows << widgets::CellRow{
            {{feed::qs(one.name), widgets::Tone::Strong},
             {.text = feed::localized(base::term(outbox::state_name(one.state))), .glyph = subscriptionGlyph(one.state)},
             {.text = feed::localized(outbox::lag_text(one)), .number = one.lag_ns},
             {.text = outbox::lag_unknown(one) ? QString() : feed::countText(one.records_behind),
              .number = static_cast<qint64>(one.records_behind)},
             {types.isEmpty() ? tr("all") : feed::listed(types), widgets::Tone::Muted},
             {feed::localized(outbox::data_text(one)), widgets::Tone::Muted},
             {feed::qs(one.webhook), widgets::Tone::Muted},
             {feed::localized(one.last_error)}},
            needsAttention(one) ? widgets::RowTint::Blocked : widgets::RowTint::None,
            feed::qs(one.name)};
    }
    m_subscriptions.rows->setRows(rows);
    if (const auto first = std::ranges::find_if(m_list, needsAttention); first != m_list.end() && !selected())
        m_subscriptions.table->selectRow(m_subscriptions.rows->rowWith(feed::qs(first->name)));
    showButtons();
    showSelection();
    m_head->setRemark(problem.isEmpty() || rows.isEmpty() ? QString() : tr("last known state; cannot refresh"));
    m_empty->setVisible(rows.isEmpty());
    feed::allow(m_empty->setAction(problem.isEmpty() ? m_add->text() : QString()), m_add->accessibleDescription());
    if (problem.isEmpty())
        m_empty->setText(tr("No subscriptions."), tr("A subscription sends the cluster's events to a webhook or a message broker."));
    else
        m_empty->setText(tr("Cannot list the subscriptions."), problem);
}

}  // namespace indoubt::console::shell
