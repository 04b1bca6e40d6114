// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/host/cancellation_logs.h"

#include <algorithm>
#include <map>
#include <ranges>

#include "base/encoding.h"
#include "base/hash.h"
#include "base/reason_code.h"
#include "service/host/safeguard_logs.h"

namespace indoubt::operators {

events::SafeguardPtr cancellation_of(const Host& host, std::string_view key) {
    for (const auto& member : host.facts().shape.members)
        if (const auto table = host.safeguards(member.node))
            if (events::SafeguardPtr batch = table->cancelled().find(key)) return batch;
    return nullptr;
}

bool is_series_cancelled(const Host& host, std::string_view key) {
    return std::ranges::any_of(host.facts().shape.members, [&](const auto& member) {
        const auto table = host.safeguards(member.node);
        return table && table->cancelled().find_series(key);
    });
}

// The logs that this process has read, by the digest of their cancellations. Usually all have the same.
static std::map<std::uint64_t, std::shared_ptr<const events::Safeguards>> distinct_cancellations(const Host& host) {
    std::map<std::uint64_t, std::shared_ptr<const events::Safeguards>> tables;
    for (const auto& member : host.facts().shape.members)
        if (auto table = host.safeguards(member.node)) tables.emplace(table->cancelled().digest(), table);
    return tables;
}

std::vector<events::SafeguardPtr> all_cancellations(const Host& host) {
    std::map<std::string_view, events::SafeguardPtr> by_name;
    for (const auto& [digest, table] : distinct_cancellations(host))
        for (const events::SafeguardPtr& batch : table->cancelled().batches()) by_name.emplace(batch->name, batch);
    return {std::from_range, std::views::values(by_name)};
}

std::uint64_t cancellations_version(const Host& host) {
    std::uint64_t version = 0;
    for (const auto& [digest, table] : distinct_cancellations(host)) version += digest;
    return version;
}

view::Transaction with_cancellation(const Host& host, view::Transaction row) {
    if (const auto batch = row.payment && !row.whole ? cancellation_of(host, row.payment->idempotency_key) : nullptr)
        row.whole = std::make_shared<const view::PaymentFacts>(
            view::PaymentFacts{.cancellation = batch->cancellation, .cancel_state = view::CancelState::cancelling});
    return row;
}

events::RecordPtr withdrawal_by(const events::Cancellation& by) {
    auto note = std::make_shared<events::OperatorNote>(events::OperatorNote{by.actor, by.reason, by.ticket, msg("withdraw parked"), {}});
    note->facts.kind = events::NoteKind::action;
    auto over = std::make_shared<events::Record>();
    over->kind = events::RecordKind::scheduled_over;
    over->parking = std::make_shared<const events::Parking>(events::Parking{{}, {}, events::ParkedEnd::withdrawn, {}});
    over->order = std::move(note);
    over->text = by.reason;
    over->at_ns = by.at_ns;
    return over;
}

// The answer may reach a customer, so it names neither the user nor the reason.
base::Error cancelled_error(const events::Cancellation& by) {
    return base::failed_precondition(msg("the payment with this idempotency key was cancelled on %1, and nothing was paid",
                                         events::date_text(events::day_of_ns(by.at_ns))),
                                     base::ReasonCode::payment_cancelled);
}

Result<> log_cancellation(Host& host, events::Cancellation by, std::vector<std::string> keys, std::vector<std::string> series) {
    const std::int64_t now_ns = by.at_ns = host.now_ns();
    base::Hasher content;
    for (const auto* list : {&keys, &series}) {
        content.add(std::uint64_t{list->size()});
        for (const std::string& key : *list) content.add(key);
    }
    const events::Safeguard batch{.kind = events::Safeguard::Kind::cancellation,
                                  .name = base::hex_number(static_cast<std::uint64_t>(now_ns)) + base::hex_number(content.value()),
                                  .at_ns = now_ns,
                                  .keys = std::move(keys),
                                  .series = std::move(series),
                                  .cancellation = std::move(by)};
    std::vector<NodeId> nodes;
    for (const auto& member : host.facts().shape.members) nodes.push_back(member.node);
    return write_safeguards(host, nodes, {batch}, nodes.size());
}

void spread_cancellations(Host& host) {
    constexpr std::size_t keys_at_once = 5000;  // The rest follows with the next call.
    if (distinct_cancellations(host).size() < 2) return;
    const std::vector<events::SafeguardPtr> all = all_cancellations(host);
    for (const NodeFacts& node : host.nodes()) {
        const auto table = node.state == "up" ? host.safeguards(node.node) : nullptr;
        if (!table) continue;
        std::vector<events::Safeguard> missing;
        std::size_t keys = 0;
        for (const events::SafeguardPtr& batch : std::views::reverse(all)) {
            if (keys >= keys_at_once || table->cancelled().has_batch(batch->name)) continue;
            keys += batch->keys.size() + batch->series.size();
            missing.push_back(*batch);
        }
        if (!missing.empty()) (void)write_safeguards(host, {node.node}, missing, 1);
    }
}

}  // namespace indoubt::operators
