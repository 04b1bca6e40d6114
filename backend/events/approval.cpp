// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/approval.h"

#include "events/named_reason.h"

namespace indoubt::events {

namespace {

constexpr std::string_view ask_to = "ask to ", at_node = " at ", approved_by = "approved by ", refused_lead = "refused: ";

}  // namespace

std::string text(const Asked& asked) {  // translated: without a node it is short, and taken for another sentence
    const std::string wanted(word(asked.kind));
    return asked.branch.empty() ? "ask to " + wanted : "ask to " + wanted + " at " + asked.branch.name();
}

std::optional<Asked> asked_of(std::string_view action) {
    if (!action.starts_with(ask_to)) return std::nullopt;
    action.remove_prefix(ask_to.size());
    for (const auto kind : {OrderKind::force_commit, OrderKind::force_rollback}) {
        if (!action.starts_with(word(kind))) continue;
        const std::string_view rest = action.substr(word(kind).size());
        if (rest.empty()) return Asked{kind, {}};
        if (!rest.starts_with(at_node)) continue;
        if (const auto node = NodeId::parse(rest.substr(at_node.size()))) return Asked{kind, *node};
    }
    return std::nullopt;
}

std::string text(const Approved& approved) {
    return approved.by.empty() ? approved.why : named_reason(approved_by, approved.by, approved.why);
}

Approved approved_of(std::string_view reason) {
    auto parts = parts_of_reason(approved_by, reason);
    return parts ? Approved{std::move(parts->first), std::move(parts->second)} : Approved{{}, std::string(reason)};
}

std::string refused_action(std::string_view action) { return std::string(refused_lead) + std::string(action); }
bool is_refused(const OperatorNote& note) { return note.action.starts_with(refused_lead); }

}  // namespace indoubt::events
