// SPDX-License-Identifier: GPL-3.0-or-later
#include "find_payment.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>

#include "events/references.h"
#include "render.h"

namespace indoubt::cli {

namespace {

constexpr std::size_t looked_at_most = 1000, named_most = 5;

// "7f3a..91c2": every payment of a cluster begins alike, and among many thousands some end alike.
bool is_short_xid(const std::string& reference) {
    const std::size_t dots = reference.find("..");
    const auto digits = [](std::string_view text) {
        return !text.empty() && std::all_of(text.begin(), text.end(), [](unsigned char c) { return std::isxdigit(c) != 0; });
    };
    return dots != std::string::npos && digits(std::string_view(reference).substr(0, dots)) && digits(std::string_view(reference).substr(dots + 2));
}

}  // namespace

std::string quoted(const std::string& text) {
    std::string line = "\"";
    for (char c : text) line += c == '"' || c == '\\' ? std::string("\\") + c : std::string(1, c);
    return line + '"';
}

std::vector<base::NodeId> ordered_before(client::OperatorClient& client, const base::Xid& xid, const std::string& key) {
    std::vector<base::NodeId> nodes;
    const auto events = client.timeline(xid);
    if (key.empty() || !events) return nodes;
    for (const auto& event : *events) {
        const auto* record = event.record();
        if (event.kind != events::EventKind::append || !record || record->kind != events::RecordKind::order || !record->order) continue;
        const std::string& known = record->order->idempotency_key;
        if ((known == key || known == key + "-" + event.node.name()) && std::find(nodes.begin(), nodes.end(), event.node) == nodes.end()) nodes.push_back(event.node);
    }
    return nodes;
}

base::Result<base::Xid> find_payment(const Context& context, client::OperatorClient& client, const std::string& reference, For purpose, const std::string& key) {
    if (reference.empty()) return base::invalid_argument("name the payment: by its XID, whole or short (7f3a..91c2), or by a reference");
    auto only = client.resolve_reference(reference);
    if (only || only.error().code != base::ErrorCode::failed_precondition) return only;
    const bool by_xid = is_short_xid(reference);
    // Whoever looks needs to know that a short XID fits others, and not how many among millions.
    const std::size_t most = by_xid && purpose == For::looking ? 2 : looked_at_most;
    auto all = client.list(by_xid ? "xid:" + reference : "ref:" + quoted(reference), most);
    if (!all) return only;
    auto& called = all->transactions;  // newest first
    if (!by_xid) std::erase_if(called, [&](const auto& tx) { return !tx->payment || !events::is_named(tx->payment->refs, reference) || tx->repeats_another(); });
    if (called.empty()) return only;
    const std::string several = by_xid && purpose == For::looking ? "the XID " + reference + " fits other payments, too"
                                                                  : fmt::format("{} payments {} {}", count_text(called.size()), by_xid ? "have the XID" : "are called", reference);
    const auto needs_somebody = [](const auto& tx) { return tx->open() || tx->forced_open(); };
    const bool one = std::count_if(called.begin(), called.end(), needs_somebody) == 1;
    if (purpose == For::advising && one && called.size() > 1) {
        const auto& tx = *std::find_if(called.begin(), called.end(), needs_somebody);
        context.message(fmt::format("{}; this is the one that still needs somebody, {}", several, tx->xid.text()));
        return tx->xid;
    }
    if (purpose == For::looking || purpose == For::advising) {
        if (called.size() > 1) context.message(fmt::format("{}; this is the newest, {}", several, called.front()->xid.text()));
        return called.front()->xid;
    }
    if (!key.empty())  // an order that is repeated is for the payment that it was for
        for (const auto& tx : called)
            if (!ordered_before(client, tx->xid, key).empty()) return tx->xid;
    if (one && !(by_xid && purpose == For::acting)) return (*std::find_if(called.begin(), called.end(), needs_somebody))->xid;
    if (called.size() == 1) return only;  // the service knows of another, and names both
    std::string list;
    for (std::size_t i = 0; i < std::min(called.size(), named_most); ++i)
        list += fmt::format("{}{} ({}, begun {})", i == 0 ? "" : ", ", called[i]->xid.text(), view::word(called[i]->state), local_time(called[i]->begun_hlc));
    return base::failed_precondition(fmt::format("{}: {}{}; name the one you mean by its {}", several, list, called.size() > named_most ? " ..." : "", by_xid ? "whole xid" : "xid"));
}

}  // namespace indoubt::cli
