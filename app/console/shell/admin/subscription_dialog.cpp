// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/admin/subscription_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDateTime>
#include <QFormLayout>
#include <QLineEdit>
#include <QRandomGenerator>
#include <QRegularExpression>

#include "client/api/feed_calls.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "messaging/outbox/subscription_text.h"
#include "messaging/outbox/webhook_options.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::shell {

using outbox::SubscriptionAction;

QString SubscriptionDialog::verb(SubscriptionAction action) {
    switch (action) {
        case SubscriptionAction::add:
            return tr("Add a subscription");
        case SubscriptionAction::rewind:
            return tr("Move the position");
        case SubscriptionAction::pause:
            return tr("Pause publishing");
        case SubscriptionAction::resume:
            return tr("Resume publishing");
        case SubscriptionAction::set_webhook:
            return tr("Set the webhook");
        case SubscriptionAction::skip:
            return tr("Skip the event");
        default:
            return tr("Remove the subscription");
    }
}

SubscriptionDialog::SubscriptionDialog(const feed::Context& context, SubscriptionAction action, const outbox::Subscription& current,
                                       QWidget* parent)
    : JobDialog(context, "subscription", verb(action), Scope::OpenCluster, parent),
      m_change{action, action == SubscriptionAction::add ? "" : current.name} {
    if (action == SubscriptionAction::add) {
        m_name = addLine("name", tr("Name"));
        m_application = addLine("application", tr("Application"), tr("optional"));
        m_application->setToolTip(tr("The subscription gets only the events of this application's payments."));
        m_types = addLine("types", tr("Event types"), tr("e.g. payment.committed"));
        m_types->setToolTip(tr("Without a type, the subscription gets all of them."));
        putSideBySide({m_name, m_application, m_types});
        m_full = addRow("full", tr("Data"), new QCheckBox(tr("Include names and full account numbers")));
        m_byPayment = addRow("partition", tr("Partitions"), new QCheckBox(tr("Keep a payment and its follow-ups in one partition")));
        connect(m_application, &QLineEdit::textChanged, this, [this] {
            for (QCheckBox* box : {m_full, m_byPayment}) setRowVisible(box, typed(m_application).empty());
        });
    } else {
        addRow("of", tr("Subscription"), new widgets::TextLabel(feed::qs(m_change.name), theme::TextRole::Strong));
    }
    if (action == SubscriptionAction::add || action == SubscriptionAction::rewind) addStart();
    if (action == SubscriptionAction::rewind)
        form()->addRow(addWords(tr("An earlier position publishes events again, and a later one skips events.")));
    if (action == SubscriptionAction::remove) form()->addRow(addWords(tr("Its position is lost, and its publisher stops.")));
    if (action == SubscriptionAction::add || action == SubscriptionAction::set_webhook) addWebhook(current);
    const bool skips = action == SubscriptionAction::skip;
    if (skips) {
        m_change.event_id = current.blocking_event.id;
        form()->addRow(addWords(tr("The destination will not receive %1. Later events are then delivered.")
                                    .arg(feed::localized(outbox::blocking_text(current.blocking_event)))));
    }
    m_reason = addLine("reason", tr("Reason"), skips ? QString() : tr("optional"));
    setActButton(verb(action), skips || action == SubscriptionAction::rewind || action == SubscriptionAction::remove);
    connect(this, &DialogFrame::acted, this, &SubscriptionDialog::save);
}

void SubscriptionDialog::addStart() {
    m_start = addRow("start", tr("Position"), new QComboBox);
    m_start->addItem(tr("at a time"));
    m_start->addItem(tr("at the first event"), QStringLiteral("start"));
    m_start->addItem(tr("after the newest event"), QStringLiteral("now"));
    m_time = addLine("time", tr("Time"), QStringLiteral("2026-11-20 09:15"));
    putSideBySide({m_start, m_time});
    connect(m_start, &QComboBox::currentIndexChanged, this, [this](int index) { setRowVisible(m_time, index == 0); });
    if (m_change.action == SubscriptionAction::add) m_start->setCurrentIndex(2);
}

void SubscriptionDialog::addWebhook(const outbox::Subscription& current) {
    constexpr qsizetype secretBytes = 24;
    m_posts = addRow("webhook", tr("Webhook"), new QCheckBox(tr("The cluster posts each event to a URL")));
    feed::allow(m_posts, feed::whyNoOrder(context(), &view::Person::administer));
    m_url = addLine("url", tr("URL"), QStringLiteral("https://shop.example.com/webhook"));
    m_secret = addLine("secret", tr("Signing secret"));
    QByteArray secret(secretBytes, 0);
    for (char& byte : secret) byte = static_cast<char>(QRandomGenerator::system()->generate());
    m_secret->setText(QString::fromLatin1("whsec_" + secret.toBase64()));
    auto* hint =
        addRow("secretHint", {},
               addWords(tr("Copy this new secret to the receiver, or paste the receiver's secret here. It cannot be shown again.")));
    m_parallel = addLine("parallel", tr("Requests at once"), tr("1, or %1 for an application").arg(outbox::application_parallel));
    m_cloudEvents = addRow("cloudEvents", tr("Content type"), new QCheckBox(tr("Use the type that CloudEvents SDKs expect")));
    putSideBySide({m_parallel, m_cloudEvents});
    m_cloudEvents->setToolTip(feed::qs(std::string(outbox::content_type)));
    if (m_change.action == SubscriptionAction::set_webhook) {
        if (current.parallel != 0) m_parallel->setText(QString::number(current.parallel));
        m_cloudEvents->setChecked(current.content_type == outbox::content_type);
    }
    const auto showFields = [this, hint](bool posts) {
        for (QWidget* field : std::initializer_list<QWidget*>{m_url, m_secret, hint, m_parallel, m_cloudEvents})
            setRowVisible(field, posts);
    };
    connect(m_posts, &QCheckBox::toggled, this, showFields);
    m_posts->setChecked(m_change.action == SubscriptionAction::set_webhook);
    showFields(m_posts->isChecked());
}

void SubscriptionDialog::save() {
    outbox::SubscriptionChange change = m_change;
    if (m_name) {
        change.name = typed(m_name);
        change.application = typed(m_application);
        change.full = change.application.empty() && m_full->isChecked();
        change.partition_by_payment = m_byPayment->isChecked();
        for (const QString& type : m_types->text().split(QRegularExpression(QStringLiteral("[,\\s]+")), Qt::SkipEmptyParts))
            change.types.push_back(type.toStdString());
    }
    if (m_posts && m_posts->isChecked()) {
        change.webhook = {typed(m_url), typed(m_secret)};
        if (change.webhook.url.empty()) return showResult(tr("Enter the URL of the webhook."), true, m_url);
        change.webhook.parallel = m_parallel->text().toUInt();
        if (!typed(m_parallel).empty() && (change.webhook.parallel == 0 || change.webhook.parallel > outbox::parallel_max))
            return showResult(tr("Enter a number of requests from 1 to %1.").arg(outbox::parallel_max), true, m_parallel);
        change.webhook.content_type = m_cloudEvents->isChecked() ? outbox::content_type : outbox::default_content_type;
    }
    if (change.action == SubscriptionAction::skip && typed(m_reason).empty())
        return showResult(tr("Enter a reason for the audit log."), true, m_reason);
    if (m_start) change.position = m_start->currentData().toString().toStdString();
    if (m_start && change.position.empty()) {
        const auto time = view::read_time(typed(m_time));
        if (time && !time->of_day && !time->of_year)
            change.from_ns = time->offset_s ? time->covers.from - *time->offset_s * 1'000'000'000
                                            : view::first_shown(time->covers.from, feed::clockOf(context().session->zone()));
        if (change.from_ns <= 0 || change.from_ns > QDateTime::currentMSecsSinceEpoch() * 1'000'000)
            return showResult(tr("Enter a date and time in the past, such as 2026-11-20 09:15."), true, m_time);
    }
    const client::By by{context().session->actor(), typed(m_reason)};
    call(
        tr("Saving..."), [change, by](client::OperatorClient& client) { return client.feed().change(change, by); },
        [this](const outbox::Subscription&) { accept(); });
}

}  // namespace indoubt::console::shell
