// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/codec.h"

namespace indoubt::wire {

void to_message(const rules::Rule& rule, v1::AlertRule& out) {
    out.set_name(rule.name);
    out.set_filter(rule.filter);
    out.set_when(rule.when);
    out.set_within_s(static_cast<std::uint32_t>(rule.within_s));
    for (const rules::Way way : rule.ring) out.add_ring(std::string(rules::word(way)));
}

base::Result<rules::Rule> from_message(const v1::AlertRule& message) {
    rules::Rule rule{message.name(), message.filter(), message.when(), message.within_s(), {}};
    for (const auto& name : message.ring()) {
        const auto way = rules::way_of(name);
        if (!way) return base::invalid_argument("ring: " + way.error().message);
        rule.ring.push_back(*way);
    }
    return rule;
}

void to_message(const rules::WaySettings& ways, v1::AlertWays& out) {
    out.set_webhook(ways.webhook);
    for (const auto& address : ways.mail) out.add_mail(address);
    out.set_off(ways.off);
}

rules::WaySettings from_message(const v1::AlertWays& message) {
    return {message.webhook(), {message.mail().begin(), message.mail().end()}, message.off()};
}

void to_message(const rules::WaysChange& change, v1::SetRuleRequest& out) {
    rules::WaySettings ways;
    rules::change(ways, change);
    to_message(ways, *out.mutable_ways());
    if (change.webhook) out.add_changes("webhook");
    if (change.mail) out.add_changes("mail");
    if (change.off) out.add_changes("off");
}

base::Result<rules::WaysChange> ways_change(const v1::SetRuleRequest& request) {
    const rules::WaySettings ways = from_message(request.ways());
    if (request.changes().empty()) return rules::WaysChange{ways.webhook, ways.mail, {}};  // as earlier versions ask
    rules::WaysChange change;
    for (const auto& field : request.changes()) {
        if (field == "webhook")
            change.webhook = ways.webhook;
        else if (field == "mail")
            change.mail = ways.mail;
        else if (field == "off")
            change.off = ways.off;
        else
            return base::invalid_argument("changes: \"" + field + "\" is none of webhook, mail and off");
    }
    return change;
}

}  // namespace indoubt::wire
