// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/xa/branch_known.h"

#include <limits>
#include <utility>

#include "cli/common/find_payment.h"
#include "cli/common/render.h"
#include "view/fold/damage.h"
#include "view/fold/foreign.h"

namespace indoubt::cli {

// Both are made of the same hash: the xid has 40 bits of it as its counter, and the list writes the lowest digit first.
std::string id_of(const base::Xid& xid) {
    constexpr int digits = 10;
    std::string id;
    std::uint64_t rest = xid.counter;
    for (int at = 0; at < digits; ++at, rest >>= 4) id += "0123456789abcdef"[rest & 15];
    return id;
}

namespace {

constexpr std::size_t every_match = std::numeric_limits<std::size_t>::max();

bool is_short(const std::string& typed) {
    constexpr std::size_t shown = 4, between = 2;
    return typed.size() == shown + between + shown && typed.find("..") == shown &&
           typed.find_first_not_of("0123456789abcdefABCDEF.") == std::string::npos;
}

client::OperatorClient* databases_client(Context& context) {
    const auto client = context.client_if_any();
    const auto info = client ? (*client)->info() : base::Result<client::ClusterInfo>(client.error());
    return info && view::has_databases(info->shape) ? *client : nullptr;
}

}  // namespace

std::multimap<std::string, RecordedDecision> recorded_decisions(Context& context) {
    std::multimap<std::string, RecordedDecision> all;
    auto* const client = databases_client(context);
    if (!client) return all;
    const auto open = client->list("is:open", every_match);
    if (!open) {
        context.message("the recorded decisions could not be read: " + open.error().message);
        context.fail_expectation();
        return all;
    }
    for (const auto& t : open->transactions) {
        if (t->decision == events::Outcome::none) continue;
        RecordedDecision one{t->decision == events::Outcome::commit, t->reason, {}};
        for (const auto& branch : t->branches)
            if (branch.in_doubt()) one.servers.insert(branch.node.name());
        all.emplace(id_of(t->xid), std::move(one));
    }
    return all;
}

base::Result<std::string> listed_id(Context& context, const std::string& typed) {
    if (const auto whole = base::Xid::parse(typed)) return id_of(*whole);
    if (!is_short(typed)) return typed;
    const auto client = context.client_if_any();  // it alone has the rest of the digits
    if (!client) return client.error();
    const auto xid = find_payment(context, **client, typed, For::acting);
    if (!xid) return xid.error();
    return id_of(*xid);
}

std::vector<EndedApart> ended_apart(Context& context) {
    std::vector<EndedApart> all;
    auto* const client = databases_client(context);
    if (!client) return all;
    const auto found = client->list("is:uncorrected", every_match);
    if (!found) {
        context.message("the transactions with heuristic damage could not be read: " + found.error().message);
        context.fail_expectation();
        return all;
    }
    for (const auto& t : found->transactions) {
        EndedApart one{
            id_of(t->xid), t->payment ? t->payment->refs.reference : std::string(), t->xid, t->decision == events::Outcome::commit, {}};
        for (const auto& branch : t->branches)
            if (view::damage_open(*t, branch)) one.against.push_back(branch.node.name());
        if (!one.against.empty()) all.push_back(std::move(one));
    }
    return all;
}

Json apart_json(const EndedApart& one) {
    return {{"id", one.id},
            {"xid", one.xid.text()},
            {"name", one.name},
            {"decision", one.commits ? "COMMIT" : "ROLLBACK"},
            {"ended_otherwise_at", one.against}};
}

void say_apart(const EndedApart& one) {
    say("\n"
        "Mixed outcome: {}  {}\n"
        "  The decision is {}, but {} {}. The server cannot undo this; correct the data there manually.\n"
        "  Then see `indoubtctl tx advise {}` to remove it from this list.\n",
        one.id, one.name, one.commits ? "COMMIT" : "ROLLBACK", join(one.against, " and "),
        std::string(one.against.size() == 1 ? "has " : "have ") + (one.commits ? "rolled back" : "committed"), one.xid.text());
}

}  // namespace indoubt::cli
