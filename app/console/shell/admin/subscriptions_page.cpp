// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/admin/subscriptions_page.h"

#include <QPushButton>
#include <QVBoxLayout>
#include <algorithm>

#include "client/api/feed_calls.h"
#include "events/alert_names.h"
#include "feed/actions/may_order.h"
#include "feed/text/cause_words.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "messaging/outbox/subscription_text.h"
#include "shell/admin/subscription_dialog.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::watch {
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

SubscriptionsPage::SubscriptionsPage(const feed::Context& context, QWidget* parent) : QWidget(parent), m_context(context) {
    setObjectName(QStringLiteral("subscriptionsPage"));
    m_head = new widgets::PaneHead(tr("Subscriptions"), this);
    m_rows = new widgets::CellsModel({{"name", tr("Subscription"), 120},
                                      {"state", tr("State"), 130},
                                      {"lag", tr("Lag"), 90, Qt::AlignRight},
                                      {"behind", tr("Records behind"), 115, Qt::AlignRight},
                                      {"types", tr("Event types"), 130},
                                      {"data", tr("Data"), 100},
                                      {"webhook", tr("Webhook"), 175},
                                      {"error", tr("Last error"), -1}},
                                     this);
    m_table = new widgets::DataTable("subscriptionsTable", tr("Subscriptions"), m_rows, this);
    m_table->setStretchMinimum(220);
    m_table->setGivingWay({m_table->columnOf("data"), m_table->columnOf("types")});
    m_table->sortByHead();
    m_empty = new widgets::EmptyState(m_table->viewport());
    m_empty->setObjectName(QStringLiteral("subscriptions.empty"));
    m_empty->followParent(8, 130);
    m_empty->hide();
    auto* column = theme::tight<QVBoxLayout>(this);
    column->addWidget(m_head);
    column->addWidget(m_table, 1);
    addButtons();
    connect(context.session, &feed::Session::clusterChanged, this, [this] {
        m_list.clear();
        m_rows->setRows({});
        emit refreshed();
    });
}

void SubscriptionsPage::addButtons() {
    using Action = outbox::SubscriptionAction;
    for (const Action action : {Action::add, Action::set_webhook, Action::pause, Action::resume, Action::rewind, Action::remove}) {
        auto* button = widgets::secondaryButton(SubscriptionDialog::verb(action) + QStringLiteral("..."), m_head, true);
        button->setObjectName(QStringLiteral("subscriptions.action.%1").arg(static_cast<int>(action)));
        m_head->addRight(button);
        m_buttons[action] = button;
        connect(button, &QPushButton::clicked, this, [this, action] {
            auto* dialog = new SubscriptionDialog(m_context, action, m_rows->keyAt(m_table->currentIndex().row()), window());
            connect(dialog, &QDialog::accepted, this, &SubscriptionsPage::refresh);
            dialog->open();
        });
    }
    connect(m_table->selectionModel(), &QItemSelectionModel::currentChanged, this, &SubscriptionsPage::showButtons);
    showButtons();
}

void SubscriptionsPage::showButtons() {
    using Action = outbox::SubscriptionAction;
    const auto selected =
        std::ranges::find(m_list, m_rows->keyAt(m_table->currentIndex().row()).toStdString(), &outbox::Subscription::name);
    const bool paused = selected != m_list.end() && selected->state == outbox::SubscriptionState::paused;
    const QString mayNotAct = feed::whyNoOrder(m_context, &view::Person::act),
                  mayNotAdminister = feed::whyNoOrder(m_context, &view::Person::administer);
    for (const auto& [action, button] : m_buttons) {
        const bool asAdministrator = action == Action::set_webhook || (action == Action::add && mayNotAdminister.isEmpty());
        const QString& off = asAdministrator ? mayNotAdminister : mayNotAct;
        feed::allow(button, !off.isEmpty() || action == Action::add || selected != m_list.end() ? off : tr("Select a subscription first"));
    }
    m_buttons.at(Action::pause)->setVisible(!paused);
    m_buttons.at(Action::resume)->setVisible(paused);
}

QList<QWidget*> SubscriptionsPage::regions() const { return {m_table}; }

void SubscriptionsPage::refresh() { m_poller.request(); }

void SubscriptionsPage::ask() {
    m_context.executor->run(
        this, {}, [](client::OperatorClient& client) { return client.feed().subscriptions(); },
        m_poller.call([this](const base::Result<std::vector<outbox::Subscription>>& list) {
            m_problem = list ? QString() : feed::errorText(list.error());
            if (list) m_list = *list;
            showList();
            emit refreshed();
        }));
}

void SubscriptionsPage::showList() {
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
    m_rows->setRows(rows);
    m_empty->setVisible(rows.isEmpty());
    showButtons();
    if (m_problem.isEmpty()) {
        m_head->setRemark(tr("current state"));
        m_empty->setText(
            tr("No subscriptions."),
            tr("A subscription sends the events to a webhook, or through %1 to a broker.").arg(QStringLiteral("indoubtctl publish")));
    } else {
        m_head->setRemark(rows.isEmpty() ? QString() : tr("last known state; cannot refresh"));
        m_empty->setText(tr("Cannot list the subscriptions."), m_problem);
    }
}

}  // namespace indoubt::console::watch
