// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/csv_lists.h"

#include <algorithm>
#include <unordered_map>
#include <unordered_set>

#include "cli/common/render.h"
#include "client/api/find_events.h"
#include "client/api/read_state.h"
#include "view/export/csv_tables.h"

namespace indoubt::cli {

namespace {

constexpr view::CsvLook local_times{view::local_zone, false, nullptr};

}  // namespace

void print_payments_csv(Context& context, client::OperatorClient& client, const std::string& filter, std::size_t most) {
    constexpr std::size_t page_most = 1000;
    client::PageRequest request;
    request.filter = filter;
    std::unordered_set<base::Xid, base::IdHash>
        listed;  // between two pages a payment may leave the service's memory, and its log tells it again
    std::string missing, unindexed;
    do {
        request.limit = most == 0 ? page_most : std::min(page_most, most - listed.size());
        auto page = client.page(request);
        if (!context.take(page)) return;
        if (request.from.empty()) say("{}\n", view::csv_row(view::payment_heads()));
        for (const auto& payment : page->transactions)
            if (listed.insert(payment->xid).second) say("{}\n", view::csv_row(view::payment_cells(*payment, local_times)));
        request.from = page->next;
        if (!page->missing.empty()) missing = page->missing;
        if (unindexed.empty()) unindexed = still_indexed(page->indexed_hlc, page->now_hlc);
    } while (!request.from.empty() && (most == 0 || listed.size() < most));
    context.message(missing);
    context.message(unindexed);
    if (!request.from.empty()) context.message("The export stopped at --limit; more payments may match.");
}

std::string still_indexed(std::int64_t indexed_hlc, std::int64_t now_hlc) {
    constexpr std::int64_t in_memory_ns = 1'000'000'000;  // under load the index is always a little behind, and the service has those
    if (indexed_hlc == 0 || indexed_hlc + in_memory_ns > now_hlc) return "";
    return "What began after " + local_time(indexed_hlc) + " is still being indexed, and may be missing.";
}

void print_accounts_csv(const std::vector<view::AccountRow>& accounts) {
    say("{}\n", view::csv_row(view::account_heads()));
    for (const auto& account : accounts) say("{}\n", view::csv_row(view::account_cells(account, local_times)));
}

void print_events_csv(client::OperatorClient& client, const std::vector<events::Event>& events) {
    std::unordered_map<base::Xid, view::PaymentPtr, base::IdHash> payments;  // each is asked for once
    say("{}\n", view::csv_row(view::event_heads()));
    for (const auto& event : events) {
        const auto [known, is_new] = payments.try_emplace(event.xid);
        if (is_new && !event.xid.empty())
            if (const auto payment = client.show(event.xid); payment && *payment) known->second = (*payment)->payment;
        say("{}\n", view::csv_row(view::event_cells(event, known->second, local_times)));
    }
}

void print_all_events_csv(Context& context, client::OperatorClient& client, const std::string& filter) {
    client::EventQuestion question;
    auto read = view::Filter::parse(filter);
    if (!read) return context.fail(base::invalid_argument("--filter: " + read.error().message));
    question.filter = std::move(*read);
    question.actor = context.actor;
    question.zone = view::local_zone;
    // Messages are in no log: what the cluster still has of them comes from its memory.
    auto listed = client::recent_events(client, 0, [](const events::Event& event) { return event.kind != events::EventKind::balance; });
    std::sort(listed.begin(), listed.end(), [](const auto& a, const auto& b) { return events::position(a) < events::position(b); });
    std::size_t next = 0;
    say("{}\n", view::csv_row(view::event_heads()));
    auto missing = client::find_events(
        client, question, [&] { return next < listed.size() ? std::optional(std::move(listed[next++])) : std::nullopt; },
        [](const events::Event& event, const view::PaymentPtr& payment) {
            say("{}\n", view::csv_row(view::event_cells(event, payment, local_times)));
            return true;
        });
    if (!context.take(missing)) return;
    for (const std::string& sentence : *missing) context.message(sentence);
}

}  // namespace indoubt::cli
