// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/store_calls.h"

#include <algorithm>
#include <span>

#include "client/api/call.h"
#include "rpcs/store.h"
#include "view/filter/lookups.h"
#include "view/fold/accounts/account_identity.h"

namespace indoubt::client {
namespace {

constexpr std::chrono::seconds store_timeout{70};

}  // namespace

Result<events::StoreReport> compare_store(OperatorClient& client, NodeId node, std::size_t limit) {
    auto report = call(client, rpcs::StoreQuery{node.name()}, store_timeout);
    while (report && report->entries.size() < std::min<std::uint64_t>(limit, report->total)) {
        auto page = call(client, rpcs::StoreQuery{node.name(), report->entries.size()}, store_timeout);
        if (!page) return page;
        if (page->state != report->state || page->total != report->total || page->entries.empty())
            return base::unavailable(msg("the store has changed while it was being listed; try again"));
        std::ranges::move(page->entries, std::back_inserter(report->entries));
    }
    if (report && report->entries.size() > limit) report->entries.resize(limit);
    return report;
}

Result<> StoreRepair::check_choices() const {
    const auto open = std::ranges::count_if(preview.entries, [this](const events::StoreEntry& entry) { return needs_choice(entry); });
    return open == 0 ? Result<>(base::Ok{}) : events::unconfirmed_bookings(open);
}

Result<events::StoreReport> rebook(OperatorClient& client, const StoreRepair& repair) {
    if (const auto chosen = repair.check_choices(); !chosen) return chosen.error();
    Result<events::StoreReport> report = repair.preview;
    for (std::span rest(repair.preview.entries); !rest.empty();) {
        rpcs::StoreRepair request{repair.node.name(), repair.actor, repair.reason};
        const auto page = rest.first(std::min(rest.size(), events::store_page_entries));
        for (const events::StoreEntry& entry : page) {
            const bool skips = repair.skipped.contains(entry.id);
            (skips ? request.repair.skip : request.repair.book).push_back(entry.id);
            if (!skips && repair.confirmed.contains(entry.id)) request.repair.confirmed.push_back(entry.id);
        }
        report = call(client, request, store_timeout);
        if (!report || report->state != events::StoreState::behind || report->entries.empty()) break;
        const auto next = std::ranges::find(rest, report->entries.front().id, &events::StoreEntry::id);
        if (next == rest.begin()) return base::unavailable(msg("nothing was booked; try again"));
        rest = {next, rest.end()};
    }
    return report;
}

Result<events::StoreReport> accept_store(OperatorClient& client, const StoreRepair& repair) {
    const events::StoreRequest accept{.accept = repair.preview.state, .accept_total = repair.preview.total};
    return call(client, rpcs::StoreRepair{repair.node.name(), repair.actor, repair.reason, accept}, store_timeout);
}

Result<std::optional<ExternalHistory>> external_history(OperatorClient& client, const std::string& account, std::size_t limit) {
    if (account.find('@') == std::string::npos) return std::optional<ExternalHistory>();
    const auto info = client.info();
    if (!info) return info.error();
    const base::AccountName name = view::meant_name(info->shape, [](const std::string&) { return false; }, {account});
    const auto* bank = view::external_bank(info->shape, name.bank);
    if (!bank) return std::optional<ExternalHistory>();
    ExternalHistory history{bank->node, name.number + "@" + name.bank};
    const auto take = [&](const std::vector<view::TransactionPtr>& payments) {
        for (const auto& payment : payments)
            std::ranges::move(view::postings_to(*payment, history.node, name.number), std::back_inserter(history.postings));
        return history.postings.size() <= limit;
    };
    const auto listed = client.export_payments({.filter = view::with_account(history.account).to_text()}, take);
    history.more = history.postings.size() > limit;
    if (!listed && !history.more) return listed.error();
    if (listed) history.complete_until = listed->complete_until;
    std::ranges::stable_sort(history.postings, {}, &view::ExternalPosting::hlc);
    if (history.more) history.postings.erase(history.postings.begin(), history.postings.end() - static_cast<std::ptrdiff_t>(limit));
    return std::optional(std::move(history));
}

}  // namespace indoubt::client
