// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/csv_lists.h"

#include <algorithm>
#include <unordered_map>

#include "cli/common/render.h"
#include "cli/common/table_options.h"
#include "client/api/find_events.h"
#include "client/api/read_state.h"
#include "view/export/csv_tables.h"

namespace indoubt::cli {

namespace {

constexpr view::CsvLook local_times{view::local_zone, false, nullptr};

}  // namespace

void print_payments_csv(Context& context, client::OperatorClient& client, const std::string& filter, std::size_t most, view::Scope scope) {
    const bool whole = scope == view::Scope::payments;
    client::PageRequest request;
    request.scope = scope;
    request.filter = filter;
    request.actor = context.actor;
    request.limit = most == 0 ? 0 : most + 1;  // the extra row shows whether the limit cuts the export short
    // This gives the cluster's time.
    const auto first = whole ? client.page({.filter = {}, .limit = 1, .wanted = client::PageRequest::Wanted::rows, .scope = scope}, {})
                             : client::TransactionList();
    if (!context.take(first)) return;
    std::size_t received = 0;
    const auto print_heads = [&context, whole] {
        print_csv(context, whole ? view::whole_payment_heads() : view::payment_heads(), true);
    };  // not before the filter is accepted
    const auto exported = client.export_payments(request, [&](const std::vector<view::TransactionPtr>& payments) {
        for (const auto& payment : payments) {
            if (++received == 1) print_heads();
            if (most == 0 || received <= most)
                print_csv(context, whole ? view::whole_payment_cells(*payment, first->now_hlc, local_times)
                                         : view::payment_cells(*payment, local_times));
        }
        return true;
    });
    if (!exported && received > 0) context.message("The export is incomplete: it stopped after " + counted(received, "payment") + ".");
    if (!context.take(exported)) return;
    if (received == 0) print_heads();
    context.note_gap(view::incomplete_text(exported->complete_until, view::local_zone).english());
    if (most != 0 && received > most) context.message("The export stopped at --limit; more payments match.");
}

void print_accounts_csv(Context& context, const std::vector<view::AccountRow>& accounts) {
    print_csv(context, view::account_heads(), true);
    for (const auto& account : accounts) print_csv(context, view::account_cells(account, local_times));
}

void print_events_csv(Context& context, client::OperatorClient& client, const std::vector<events::Event>& events) {
    std::unordered_map<base::Xid, view::PaymentPtr, base::IdHash> payments;  // each payment is fetched once
    print_csv(context, view::event_heads(), true);
    for (const auto& event : events) {
        const auto [known, is_new] = payments.try_emplace(event.xid);
        if (is_new && !event.xid.empty())
            if (const auto payment = client.show(event.xid); payment && *payment) known->second = (*payment)->payment;
        print_csv(context, view::event_cells(event, known->second, local_times));
    }
}

void print_all_events_csv(Context& context, client::OperatorClient& client, const std::string& filter) {
    client::EventQuestion question;
    auto read = view::Filter::parse(filter);
    if (!read) return context.fail(base::invalid_argument("--filter: " + read.error().message));
    question.filter = std::move(*read);
    question.actor = context.actor;
    question.zone = view::local_zone;
    // Messages are not logged, so only those still in the cluster's memory are available.
    auto listed = client::recent_events(client, 0, [](const events::Event& event) { return event.kind != events::EventKind::balance; });
    std::sort(listed.begin(), listed.end(), [](const auto& a, const auto& b) { return events::position(a) < events::position(b); });
    std::size_t next = 0;
    print_csv(context, view::event_heads(), true);
    auto missing = client::find_events(
        client, question, [&] { return next < listed.size() ? std::optional(std::move(listed[next++])) : std::nullopt; },
        [&context](const events::Event& event, const view::PaymentPtr& payment) {
            print_csv(context, view::event_cells(event, payment, local_times));
            return true;
        });
    if (!context.take(missing)) return;
    for (const std::string& sentence : *missing) context.note_gap(sentence);
}

}  // namespace indoubt::cli
