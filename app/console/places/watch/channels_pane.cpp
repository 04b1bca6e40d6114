// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/channels_pane.h"

#include <QGridLayout>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QVBoxLayout>

#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/watch/rule_words.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::watch {

namespace {

constexpr int address_most = 360;

QString mailText(const std::vector<std::string>& addresses) {
    QStringList all;
    for (const auto& one : addresses) all << feed::exact(one);
    return all.join(QStringLiteral(", "));
}

}  // namespace

ChannelsPane::ChannelsPane(const feed::Context& context, QWidget* parent) : QWidget(parent), m_context(context) {
    setObjectName(QStringLiteral("channelsPane"));
    auto* head = new widgets::PaneHead(tr("Notification channels"), this);
    head->setRemark(tr("selected per rule"));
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
    addLine(lines, rules::ChannelKind::mail, {});
    lines->setColumnStretch(1, 2);
    lines->setColumnStretch(4, 3);
    m_lines[2].address->setPlaceholderText(QStringLiteral("https://example.org/alerts"));
    m_lines[3].address->setPlaceholderText(QStringLiteral("ops@example.org, ana@example.org"));
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(head);
    outer->addWidget(m_off);
    outer->addWidget(m_trouble);
    outer->addLayout(lines);
    showActions();
}

// `words`: what stands there of a way that needs no address.
void ChannelsPane::addLine(QGridLayout* lines, rules::ChannelKind channel, const QString& words) {
    const qsizetype place = m_lines.size();
    const int row = static_cast<int>(place);
    const QString name = channelName(channel), id = QString::fromLatin1(rules::word(channel).data());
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

QString ChannelsPane::kept(rules::ChannelKind channel) const {
    return channel == rules::ChannelKind::webhook ? feed::exact(m_channels.webhook)
           : channel == rules::ChannelKind::mail  ? mailText(m_channels.mail)
                                                  : QString();
}

void ChannelsPane::setChannels(const rules::ChannelSettings& channels, const QString& trouble) {
    QStringList before;
    for (const Line& line : m_lines) before << kept(line.channel);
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
    for (const Line& line : m_lines) {
        const bool typed = line.address && line.address->text().trimmed() != kept(line.channel);
        if (line.address) {
            line.address->setReadOnly(!whyNot.isEmpty());
            feed::allow(line.keep, !whyNot.isEmpty() ? whyNot : typed ? QString() : tr("No unsaved changes"));
        }
        feed::allow(line.test, !whyNot.isEmpty()                                              ? whyNot
                               : line.busy                                                    ? tr("Sending")
                               : typed                                                        ? tr("Save the address first")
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
    rules::ChannelsChange channels;
    if (m_lines[place].channel == rules::ChannelKind::webhook) {
        channels.webhook = typed.toStdString();
    } else {
        channels.mail.emplace();
        static const QRegularExpression between(QStringLiteral("[,;\\s]+"));
        for (const QString& one : typed.split(between, Qt::SkipEmptyParts)) channels.mail->push_back(one.toStdString());
    }
    const client::By by{m_context.session->actor(), {}, feed::newKey()};
    m_context.executor->run(
        this, tr("save notification channels"), [channels, by](client::OperatorClient& c) { return c.rules().set(channels, by); },
        [this, place, typed](const base::Result<rules::ChannelSettings>& answer) {
            if (!answer.ok()) return say(place, feed::errorText(answer.error()));
            auto* field = m_lines[place].address;
            const bool typesOn = field->text().trimmed() != typed;
            setChannels(*answer, {});
            if (!typesOn) field->setText(kept(m_lines[place].channel));
            say(place, typed.isEmpty() ? tr("Saved. This channel sends no notifications.") : tr("Saved. Send a test to check delivery."));
            emit changed(*answer);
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
            emit changed(*answer);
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

}  // namespace indoubt::console::watch
