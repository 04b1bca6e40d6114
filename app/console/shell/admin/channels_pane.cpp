// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/admin/channels_pane.h"

#include <QComboBox>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QVBoxLayout>

#include "client/api/operator_client.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/watch/rule_words.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::shell {

namespace {

constexpr int address_most = 360;

QString mailText(const std::vector<std::string>& addresses) {
    QStringList all;
    for (const auto& one : addresses) all << feed::exact(one);
    return all.join(QStringLiteral(", "));
}

// Adds a setting of the channel above it.
void addChannelOption(QGridLayout* lines, QWidget* field, const QString& id, const QString& name) {
    auto* label = new widgets::TextLabel(name, theme::TextRole::Body, widgets::Ink::Muted, field->parentWidget());
    label->setBuddy(field);
    label->setIndent(theme::grid::pad);
    field->setObjectName(id);
    field->setAccessibleName(name);
    field->setMaximumWidth(address_most);
    const int row = lines->rowCount();
    lines->addWidget(label, row, 0);
    lines->addWidget(field, row, 1);
}

// Shows the stored value unless the user has changed the field from `before`.
void showStoredSetting(QLineEdit* field, const std::string& before, const std::string& stored) {
    if (before != stored && field->text().trimmed() == feed::exact(before)) field->setText(feed::exact(stored));
}

}  // namespace

ChannelsPane::ChannelsPane(const feed::Context& context, QWidget* parent) : QWidget(parent), m_context(context) {
    setObjectName(QStringLiteral("channelsPane"));
    m_trouble = widgets::wrappedLabel("ways.trouble", theme::TextRole::Body, widgets::Ink::Text, this);
    m_trouble->setContentsMargins(theme::grid::pad, 8, theme::grid::pad, 0);
    m_trouble->hide();
    m_off = new QWidget(this);
    m_whyOff = new widgets::TextLabel(
        tr("Notifications are disabled: this cluster was restored from a backup, and the original may still be running."),
        theme::TextRole::Body, widgets::Ink::Text, m_off);
    m_whyOff->setObjectName(QStringLiteral("ways.off"));
    m_whyOff->setWordWrap(true);
    m_turnOn = widgets::secondaryButton(tr("Enable notifications"), m_off, true);
    m_turnOn->setObjectName(QStringLiteral("ways.on"));
    connect(m_turnOn, &QPushButton::clicked, this, &ChannelsPane::turnOn);
    auto* off = new QHBoxLayout(m_off);
    off->setContentsMargins(theme::grid::pad, 8, theme::grid::pad, 0);
    off->addWidget(m_whyOff, 1);
    off->addWidget(m_turnOn, 0, Qt::AlignTop);
    m_off->hide();
    auto* lines = new QGridLayout;
    lines->setContentsMargins(theme::grid::pad, 8, theme::grid::pad, theme::grid::pad);
    lines->setHorizontalSpacing(8);
    lines->setVerticalSpacing(4);
    addLine(lines, rules::ChannelKind::window, tr("always, in every console"));
    addLine(lines, rules::ChannelKind::desktop, tr("on the cluster's host"));
    addLine(lines, rules::ChannelKind::webhook, {});
    addFormat(lines);
    addLine(lines, rules::ChannelKind::mail, {});
    m_smtp = addMailField(lines, QStringLiteral("channels.smtp"), tr("SMTP server"));
    m_smtp->setPlaceholderText(QStringLiteral("smtp://mail.example.org"));
    m_smtp->setToolTip(tr("Enter smtp[s]://[USER:PASSWORD@]HOST[:PORT], or leave this empty to use sendmail."));
    m_sender = addMailField(lines, QStringLiteral("channels.sender"), tr("Sender address"));
    m_sender->setPlaceholderText(QStringLiteral("indoubt@example.org"));
    lines->setColumnStretch(1, 2);
    lines->setColumnStretch(4, 3);
    m_lines[2].address->setPlaceholderText(QStringLiteral("https://example.org/alerts"));
    m_lines[3].address->setPlaceholderText(QStringLiteral("ops@example.org, ana@example.org"));
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(m_off);
    outer->addWidget(m_trouble);
    outer->addLayout(lines);
    showActions();
}

void ChannelsPane::refresh() {
    m_poller.request();
    showActions();
}

void ChannelsPane::ask() {
    const auto list = [](client::OperatorClient& client) { return client.rules().list(); };
    m_context.executor->run(this, {}, list, m_poller.call([this](const base::Result<client::RuleList>& answer) {
        if (answer) return setChannels(answer->channels, feed::localized(answer->trouble));
        m_trouble->setText(feed::errorText(answer.error()));
        m_trouble->show();
    }));
}

// `words` is the text shown for a channel that needs no address.
void ChannelsPane::addLine(QGridLayout* lines, rules::ChannelKind channel, const QString& words) {
    const qsizetype place = m_lines.size();
    const int row = place == 0 ? 0 : lines->rowCount();
    const QString name = watch::channelName(channel), id = QString::fromLatin1(rules::word(channel).data());
    auto* label = new widgets::TextLabel(name, theme::TextRole::Body, widgets::Ink::Text, this);
    lines->addWidget(label, row, 0);
    Line line{channel, nullptr, nullptr, nullptr, nullptr};
    if (words.isEmpty()) {
        line.address = new QLineEdit(this);
        line.address->setObjectName(QStringLiteral("ways.address.") + id);
        line.address->setAccessibleName(channel == rules::ChannelKind::mail ? tr("Mail recipients") : tr("Webhook URL"));
        line.address->setMaximumWidth(address_most);
        label->setBuddy(line.address);
        line.keep = widgets::secondaryButton(tr("Save"), this, true);
        line.keep->setObjectName(QStringLiteral("ways.keep.") + id);
        line.keep->setAccessibleName(tr("Save: %1").arg(line.address->accessibleName()));
        lines->addWidget(line.address, row, 1);
        lines->addWidget(line.keep, row, 2);
        connect(line.address, &QLineEdit::textChanged, this, &ChannelsPane::showActions);
        connect(line.address, &QLineEdit::returnPressed, line.keep, &QPushButton::click);
        connect(line.keep, &QPushButton::clicked, this, [this, place] { keep(place); });
    } else {
        lines->addWidget(new widgets::ElidedLabel(words, theme::TextRole::Body, widgets::Ink::Muted, this), row, 1);
    }
    line.test = widgets::secondaryButton(tr("Send test"), this, true);
    line.test->setObjectName(QStringLiteral("ways.test.") + id);
    line.test->setAccessibleName(tr("Send test: %1").arg(name));
    line.outcome = new widgets::ElidedLabel({}, theme::TextRole::Body, widgets::Ink::Muted, this);
    line.outcome->setObjectName(QStringLiteral("ways.outcome.") + id);
    lines->addWidget(line.test, row, 3);
    lines->addWidget(line.outcome, row, 4);
    lines->setRowMinimumHeight(row, theme::grid::field);
    connect(line.test, &QPushButton::clicked, this, [this, place] { test(place); });
    m_lines << line;
}

void ChannelsPane::addFormat(QGridLayout* lines) {
    m_format = new QComboBox(this);
    m_format->addItems({QStringLiteral("JSON"), QStringLiteral("Slack"), QStringLiteral("Alertmanager")});  // as in rules::WebhookFormat
    addChannelOption(lines, m_format, QStringLiteral("channels.format"), tr("Payload format"));
    connect(m_format, &QComboBox::currentIndexChanged, this, &ChannelsPane::showActions);
}

QLineEdit* ChannelsPane::addMailField(QGridLayout* lines, const QString& id, const QString& name) {
    auto* field = new QLineEdit(this);
    addChannelOption(lines, field, id, name);
    connect(field, &QLineEdit::textChanged, this, &ChannelsPane::showActions);
    connect(field, &QLineEdit::returnPressed, m_lines.back().keep, &QPushButton::click);
    return field;
}

// Unchanged fields are left out, because they may show a masked secret.
rules::ChannelsChange ChannelsPane::unsaved(const Line& line) const {
    rules::ChannelsChange change;
    if (!line.address) return change;
    const QString typed = line.address->text().trimmed();
    if (line.channel == rules::ChannelKind::webhook) {
        if (typed != kept(line.channel)) change.webhook = typed.toStdString();
        const auto format = static_cast<rules::WebhookFormat>(m_format->currentIndex());
        if (format != m_channels.webhook_format) change.webhook_format = format;
        return change;
    }
    if (typed != kept(line.channel)) {
        change.mail.emplace();
        static const QRegularExpression between(QStringLiteral("[,;\\s]+"));
        for (const QString& one : typed.split(between, Qt::SkipEmptyParts)) change.mail->push_back(one.toStdString());
    }
    if (const auto smtp = m_smtp->text().trimmed().toStdString(); smtp != m_channels.smtp) change.smtp = smtp;
    if (const auto sender = m_sender->text().trimmed().toStdString(); sender != m_channels.mail_from) change.mail_from = sender;
    return change;
}

QString ChannelsPane::kept(rules::ChannelKind channel) const {
    return channel == rules::ChannelKind::webhook ? feed::exact(m_channels.webhook)
           : channel == rules::ChannelKind::mail  ? mailText(m_channels.mail)
                                                  : QString();
}

void ChannelsPane::setChannels(const rules::ChannelSettings& channels, const QString& trouble) {
    QStringList before;
    for (const Line& line : m_lines) before << kept(line.channel);
    showStoredSetting(m_smtp, m_channels.smtp, channels.smtp);
    showStoredSetting(m_sender, m_channels.mail_from, channels.mail_from);
    if (m_format->currentIndex() == static_cast<int>(m_channels.webhook_format))
        m_format->setCurrentIndex(static_cast<int>(channels.webhook_format));
    m_channels = channels;
    for (qsizetype i = 0; i < m_lines.size(); ++i)
        if (auto* field = m_lines[i].address; field && field->text() == before[i] && field->text() != kept(m_lines[i].channel))
            field->setText(kept(m_lines[i].channel));
    m_trouble->setText(trouble.isEmpty() ? QString() : tr("Notification failed. %1").arg(trouble));
    m_trouble->setVisible(!trouble.isEmpty());
    m_off->setVisible(channels.off);
    showActions();
}

void ChannelsPane::showActions() {
    const QString whyNot = feed::whyNoOrder(m_context);
    feed::allow(m_turnOn, whyNot);
    feed::allow(m_format, whyNot);
    for (QLineEdit* field : {m_smtp, m_sender}) field->setReadOnly(!whyNot.isEmpty());
    for (const Line& line : m_lines) {
        const bool typed = unsaved(line) != rules::ChannelsChange();
        if (line.address) {
            line.address->setReadOnly(!whyNot.isEmpty());
            feed::allow(line.keep, !whyNot.isEmpty() ? whyNot : typed ? QString() : tr("No unsaved changes"));
        }
        feed::allow(line.test, !whyNot.isEmpty()                                              ? whyNot
                               : line.busy                                                    ? tr("Sending")
                               : typed                                                        ? tr("Save the changes first")
                               : line.address && kept(line.channel).isEmpty()                 ? tr("No address is configured")
                               : m_channels.off && line.channel != rules::ChannelKind::window ? tr("Enable notifications first")
                                                                                              : QString());
    }
}

void ChannelsPane::say(qsizetype line, const QString& text) {
    m_lines[line].outcome->setText(text);
    m_lines[line].outcome->setAccessibleName(text);
}

void ChannelsPane::keep(qsizetype place) {
    const QString typed = m_lines[place].address->text().trimmed();
    const rules::ChannelsChange channels = unsaved(m_lines[place]);
    if (channels == rules::ChannelsChange()) return;
    const client::By by{m_context.session->actor(), {}, feed::newKey()};
    m_context.executor->run(
        this, tr("save notification channels"), [channels, by](client::OperatorClient& c) { return c.rules().set(channels, by); },
        [this, place, typed, smtp = channels.smtp](const base::Result<rules::ChannelSettings>& answer) {
            if (!answer.ok()) return say(place, feed::errorText(answer.error()));
            auto* field = m_lines[place].address;
            const bool typesOn = field->text().trimmed() != typed;
            setChannels(*answer, {});
            if (smtp) showStoredSetting(m_smtp, *smtp, answer->smtp);
            if (!typesOn) field->setText(kept(m_lines[place].channel));
            say(place, typed.isEmpty() ? tr("Saved. This channel sends no notifications.") : tr("Saved. Send a test to check delivery."));
            m_poller.replace();
        });
}

void ChannelsPane::turnOn() {
    const client::By by{m_context.session->actor(), {}, feed::newKey()};
    m_context.executor->run(
        this, tr("enable notifications"),
        [by](client::OperatorClient& c) {
            return c.rules().set(rules::ChannelsChange{{}, {}, false}, by);
        },
        [this](const base::Result<rules::ChannelSettings>& answer) {
            if (!answer.ok()) return m_whyOff->setText(feed::errorText(answer.error()));
            setChannels(*answer, {});
            m_poller.replace();
        });
}

void ChannelsPane::test(qsizetype place) {
    m_lines[place].busy = true;
    say(place, tr("Sending..."));
    showActions();
    const client::By by{m_context.session->actor(), {}, feed::newKey()};
    m_context.executor->run(
        this, tr("send a test notification"),
        [channel = m_lines[place].channel, by](client::OperatorClient& c) { return c.rules().test(channel, by); },
        [this, place](const base::Result<Text>& answer) {
            m_lines[place].busy = false;
            const QString at = feed::timeText(m_context.feed->liveHlc(), m_context.session->zone(), feed::Precision::Seconds);
            say(place, answer.ok() ? tr("%1: %2", "when a test was sent, and what came of it").arg(at, feed::localized(*answer))
                                   : tr("%1: delivery failed. %2").arg(at, feed::errorText(answer.error())));
            showActions();
        });
}

}  // namespace indoubt::console::shell
