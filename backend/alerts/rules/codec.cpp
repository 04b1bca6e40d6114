// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/codec.h"

#include "base/text.h"

namespace indoubt::rules {

void to_message(const Rule& rule, v1::AlertRule& out) {
    out.set_name(rule.name);
    out.set_filter(rule.filter);
    out.set_when(rule.when);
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
    return rule;
}

void to_message(const ChannelSettings& channels, v1::AlertWays& out) {
    out.set_webhook(channels.webhook);
    for (const auto& address : channels.mail) out.add_mail(address);
    out.set_off(channels.off);
}

ChannelSettings from_message(const v1::AlertWays& message) {
    return {message.webhook(), {message.mail().begin(), message.mail().end()}, message.off()};
}

void to_message(const ChannelsChange& change, v1::SetRuleRequest& out) {
    ChannelSettings channels;
    rules::change(channels, change);
    to_message(channels, *out.mutable_ways());
    if (change.webhook) out.add_changes("webhook");
    if (change.mail) out.add_changes("mail");
    if (change.off) out.add_changes("off");
}

base::Result<ChannelsChange> channels_change(const v1::SetRuleRequest& request) {
    const ChannelSettings channels = from_message(request.ways());
    if (request.changes().empty()) return ChannelsChange{channels.webhook, channels.mail, {}};  // as earlier versions ask
    ChannelsChange change;
    for (const auto& field : request.changes()) {
        if (field == "webhook")
            change.webhook = channels.webhook;
        else if (field == "mail")
            change.mail = channels.mail;
        else if (field == "off")
            change.off = channels.off;
        else
            return base::invalid_argument(msg("changes: \"%1\" is not one of webhook, mail and off", field));
    }
    return change;
}

}  // namespace indoubt::rules
