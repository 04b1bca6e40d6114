// SPDX-License-Identifier: GPL-3.0-or-later
// account locks: lists the lock holders and the payments that wait for them.
#include <array>
#include <limits>
#include <unordered_map>

#include "base/duration_text.h"
#include "cli/common/context.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "view/queries/lock_waits.h"

namespace indoubt::cli {

namespace {

using Why = view::LockHolder::Why;
using References = std::unordered_map<base::Xid, std::string, base::IdHash>;

std::string why_text(Why why) {
    constexpr std::array words{"voting", "in doubt", "waiting for another lock", "stuck"};
    return words.at(static_cast<std::size_t>(why));
}

Json one_json(const base::Xid& xid, std::int64_t since_hlc, const References& references) {
    const auto known = references.find(xid);
    return {{"xid", xid.text()}, {"reference", known == references.end() ? "" : known->second}, {"since", nullable(since_hlc)}};
}

Json queue_json(const view::LockQueue& queue, const References& references) {
    Json holders = Json::array(), waiters = Json::array();
    for (const auto& one : queue.holders) {
        holders.push_back(one_json(one.xid, one.since_hlc, references));
        holders.back()["why"] = std::string(view::word(one.why));
    }
    for (const auto& one : queue.waiters) waiters.push_back(one_json(one.xid, one.since_hlc, references));
    return {{"node", queue.node.name()},
            {"account", queue.account},
            {"holders", holders},
            {"waiters", waiters},
            {"external", nullable(queue.external.english())}};
}

void print_queues(const std::vector<view::LockQueue>& queues, const References& references, std::int64_t now_hlc) {
    Table table({{"NODE"},
                 {"ACCOUNT"},
                 {"POSITION", Align::right},
                 {"PAYMENT"},
                 {"REFERENCE", Align::left, 24},
                 {"DURATION", Align::right},
                 {"REASON", Align::left, 0}});
    std::size_t waiting = 0;
    for (const auto& queue : queues) {
        const auto row = [&](const base::Xid& xid, const std::string& place, std::int64_t since_hlc, const std::string& why) {
            const auto known = references.find(xid);
            table.row({queue.node.name(), queue.account, place, xid.short_text(), known == references.end() ? "" : known->second,
                       since_hlc == 0 ? "-" : base::duration_text(now_hlc - since_hlc), why});
        };
        for (const auto& one : queue.holders) row(one.xid, "holder", one.since_hlc, why_text(one.why));
        for (std::size_t i = 0; i < queue.waiters.size(); ++i)
            row(queue.waiters[i].xid, std::to_string(i + 1), queue.waiters[i].since_hlc,
                queue.external.empty() ? "waiting" : queue.external.english());
        waiting += queue.waiters.size();
    }
    table.print();
    say("{} waiting for {}\n", counted(waiting, "payment"), counted(queues.size(), "lock"));
}

void show_locks(Context& context, client::OperatorClient& client) {
    // A single query returns the waiters and their blockers as of the same point in time.
    auto found = client.list("is:open (is:waiting or waiting>0)", std::numeric_limits<std::size_t>::max());
    if (!context.take(found)) return;
    const auto queues = view::lock_queues(found->transactions, found->now_hlc);
    References references;
    for (const auto& payment : found->transactions)
        if (payment->payment) references.emplace(payment->xid, events::best_reference(*payment->payment));
    if (context.json)
        return context.print(with_coverage({{"queues", list_of(queues, [&](const auto& queue) { return queue_json(queue, references); })}},
                                           found->coverage));
    if (queues.empty())
        say("No payment is waiting for a lock.\n");
    else
        print_queues(queues, references, found->now_hlc);
    context.message(missing_coverage(found->coverage));
}

}  // namespace

void add_account_locks(CLI::App& account, Context& context) {
    auto* command = account.add_subcommand("locks", "show which payments hold account locks and which are waiting for them");
    command->footer("Lock waits are not logged, so only the current state is available.");
    command->callback([&context] { context.connected(show_locks); });
}

}  // namespace indoubt::cli
