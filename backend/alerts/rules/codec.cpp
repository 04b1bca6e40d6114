// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/codec.h"

#include "alerts/rules/smtp_server.h"
#include "base/text.h"

namespace indoubt::rules {

void to_message(const Rule& rule, v1::AlertRule& out) {
    out.set_name(rule.name);
    out.set_filter(rule.filter);
    out.set_when(rule.when);
    out.set_severity(std::string(word(rule.severity)));
    out.set_within_s(static_cast<std::uint32_t>(rule.within_s));
    for (const ChannelKind channel : rule.notify_via) out.add_ring(std::string(word(channel)));
}

base::Result<Rule> from_message(const v1::AlertRule& message) {
    Rule rule{message.name(), message.filter(), message.when(), message.within_s(), {}};
    for (const auto& name : message.ring()) {
        const auto channel = channel_of(name);
        if (!channel) return base::invalid_argument(msg("notify: %1", channel.error().message));
        rule.notify_via.push_back(*channel);
    }
    const auto severity = severity_of(message.severity());
    if (!severity) return severity.error();
    rule.severity = *severity;
    return rule;
}

void to_message(const Silence& silence, v1::AlertSilence& out) {
    out.set_alert(silence.alert);
    out.set_since_ns(silence.since_ns);
    out.set_until_ns(silence.until_ns);
    out.set_actor(silence.actor);
    out.set_reason(silence.reason);
}

Silence from_message(const v1::AlertSilence& message) {
    return {message.alert(), message.since_ns(), message.until_ns(), message.actor(), message.reason()};
}

void to_message(const Acknowledgement& acknowledgement, v1::AlertAcknowledgement& out) {
    out.set_cause(acknowledgement.cause);
    out.set_at_ns(acknowledgement.at_ns);
    out.set_actor(acknowledgement.actor);
    out.set_reason(acknowledgement.reason);
}

Acknowledgement from_message(const v1::AlertAcknowledgement& message) {
    return {message.cause(), message.at_ns(), message.actor(), message.reason()};
}

void to_message(const ChannelSettings& channels, v1::AlertWays& out) {
    out.set_webhook(channels.webhook);
    for (const auto& address : channels.mail) out.add_mail(address);
    out.set_off(channels.off);
    out.set_webhook_format(std::string(word(channels.webhook_format)));
    out.set_smtp(masked_smtp_url(channels.smtp));
    out.set_mail_from(channels.mail_from);
}

ChannelSettings from_message(const v1::AlertWays& message) {
    const auto format = webhook_format_of(message.webhook_format());
    return {message.webhook(), {message.mail().begin(), message.mail().end()},
            message.off(),     format ? *format : WebhookFormat::json,
            message.smtp(),    message.mail_from()};
}

void to_message(const ChannelsChange& change, v1::SetRuleRequest& out) {
    ChannelSettings channels;
    rules::change(channels, change);
    to_message(channels, *out.mutable_ways());
    out.mutable_ways()->set_smtp(channels.smtp);  // Only a request carries the password.
    if (change.webhook) out.add_changes("webhook");
    if (change.mail) out.add_changes("mail");
    if (change.off) out.add_changes("off");
    if (change.webhook_format) out.add_changes("webhook_format");
    if (change.smtp) out.add_changes("smtp");
    if (change.mail_from) out.add_changes("mail_from");
}

base::Result<ChannelsChange> channels_change(const v1::SetRuleRequest& request) {
    const ChannelSettings channels = from_message(request.ways());
    if (request.changes().empty()) return ChannelsChange{channels.webhook, channels.mail, {}};  // as rules.proto documents
    if (const auto format = webhook_format_of(request.ways().webhook_format()); !format) return format.error();
    ChannelsChange change;
    for (const auto& field : request.changes()) {
        if (field == "webhook")
            change.webhook = channels.webhook;
        else if (field == "mail")
            change.mail = channels.mail;
        else if (field == "off")
            change.off = channels.off;
        else if (field == "webhook_format")
            change.webhook_format = channels.webhook_format;
        else if (field == "smtp")
            change.smtp = channels.smtp;
        else if (field == "mail_from")
            change.mail_from = channels.mail_from;
        else
            return base::invalid_argument(
                msg("changes: \"%1\" is not one of webhook, webhook_format, mail, mail_from, smtp and off", field));
    }
    return change;
}

}  // namespace indoubt::rules
