// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/recovery_items.h"

#include <algorithm>

#include "base/time_text.h"
#include "engine/commit/declared.h"
#include "service/accounts/opening_review.h"
#include "service/host/clock_review.h"
#include "service/host/restored_copy.h"
#include "service/host/safeguard_logs.h"
#include "storage/disk/directory_files.h"

namespace indoubt::operators {
namespace {

using events::Hold;
using events::Safeguard;
using ItemKind = rpcs::RecoveryItem::Kind;

// The scheduled payments that wait. Listing them takes a while, so it happens only if an item needs them.
class WaitingRows {
  public:
    WaitingRows(Host& host, std::size_t listed_max) : m_host(host), m_listed_max(listed_max) {}

    const std::vector<view::ScheduledRow>& all() {
        if (!m_rows) {
            m_rows = m_host.hub().snapshot().scheduled();
            std::erase_if(*m_rows, [](const view::ScheduledRow& row) { return row.over != nullptr; });
        }
        return *m_rows;
    }
    bool is_due(const view::ScheduledRow& row) const { return events::day_of(row.due()) <= m_host.today(); }

    void add(const view::ScheduledRow& row, rpcs::RecoveryItem& item) const {
        const events::Amount amount = row.payment()->amount;
        auto sum = std::ranges::find(item.sums, amount.currency, &rpcs::WaitingSum::currency);
        if (sum == item.sums.end()) sum = item.sums.insert(sum, {0, amount.currency});
        if (!base::add_minor(sum->minor, amount.minor)) sum->minor = INT64_MAX;
        if (item.payment_count++ < m_listed_max)
            item.payments.push_back({row.key(), events::best_reference(*row.payment()), row.due(), amount.minor, amount.currency});
    }
    void add_if(const std::function<bool(const view::ScheduledRow&)>& waits, rpcs::RecoveryItem& item) {
        for (const view::ScheduledRow& row : all())
            if (waits(row)) add(row, item);
    }

  private:
    Host& m_host;
    const std::size_t m_listed_max;
    std::optional<std::vector<view::ScheduledRow>> m_rows;
};

std::string minute_text(std::int64_t ns) { return base::utc_text(ns, "%Y-%m-%d %H:%M UTC"); }

OpenItem bank_item(NodeId bank, const Safeguard& loss, WaitingRows& rows) {
    OpenItem item{
        {bank.name(), ItemKind::bank,
         msg("%1 has lost records, and its accounts, freezes and limits may be incomplete, because %2", bank.name(), loss.evidence),
         msg("new payments with %1", bank.name()),
         msg("compare `indoubtctl account list` with your own records, and repeat the changes that are missing")},
        bank};
    if (loss.state == Safeguard::State::restoring) {
        item.shown.evidence = msg("%1 has lost records, and cannot read the copies of its freezes and limits yet", bank.name());
        item.shown.advice = msg("start the nodes that are down; this item then ends by itself");
    }
    rows.add_if([&](const auto& row) { return rows.is_due(row) && std::ranges::count(row.payment()->legs, bank, &events::Leg::node) > 0; },
                item.shown);
    return item;
}

void add_schedule_item(const Host& host, NodeId node, const Safeguard& loss, WaitingRows& rows, std::vector<OpenItem>& items) {
    const events::ClusterShape& shape = host.facts().shape;
    OpenItem item{{node == shape.coordinator ? "schedule" : "schedule-" + node.name(), ItemKind::schedule,
                   msg("%1 may have lost cancellations and scheduled payments: %2", node.name(), loss.evidence),
                   msg("the scheduled payments that %1 still has", node.name()),
                   msg("repeat the cancellations, and submit the missing payments again")},
                  node};
    rows.add_if(
        [&](const auto& row) { return row.node == node && events::hold_of(*row.scheduled, &loss, nullptr, shape, 0) == Hold::loss; },
        item.shown);
    if (item.shown.payment_count > 0 || must_review_schedule(shape, node, loss)) items.push_back(std::move(item));
}

void add_restore_items(const Host& host, const Safeguard& restore, WaitingRows& rows, std::vector<OpenItem>& items) {
    const events::ClusterShape& shape = host.facts().shape;
    const bool has_stores = std::ranges::any_of(shape.members, [](const auto& member) { return !member.accounts.empty(); });
    if (restore.state != Safeguard::State::open && !has_stores) return;
    const std::string made = minute_text(restore.since_ns);
    OpenItem all{{"restore", ItemKind::restore, msg("the cluster was restored from a backup of %1, and lacks all later changes", made),
                  msg("the scheduled payments of the backup"),
                  msg("repeat the cancellations, freezes and changes to users that were made since then")}};
    if (stops_payments(restore)) {
        all.shown.evidence = msg("this cluster is a restored copy as of %1, which lacks all later changes and pays nothing", made);
        all.shown.waits = msg("all payments, expiries and settlement");
        all.shown.advice = msg("stop the original permanently, and %1", all.shown.advice);
        all.shown.consequence =
            msg("this copy makes payments and can be chosen automatically; the scheduled payments of the backup continue, including "
                "any that were cancelled after it");
    }
    std::vector<OpenItem> single;
    for (const view::ScheduledRow& row : rows.all()) {
        const Hold hold = events::hold_of(*row.scheduled, nullptr, &restore, shape, host.today());
        if (hold == Hold::restore) rows.add(row, all.shown);
        if (hold != Hold::store) continue;
        single.push_back(
            {{"payment:" + row.key(), ItemKind::payment, msg("external accounts may have booked this payment after the backup of %1", made),
              msg("this payment"), msg("look for it in those accounts, and cancel it if it is there")},
             row.node});
        rows.add(row, single.back().shown);
    }
    if (all.shown.payment_count > 0 || stops_payments(restore)) items.push_back(std::move(all));
    std::ranges::move(single, std::back_inserter(items));
}

// It lists what an acceptance would start or expire today.
OpenItem clock_item(const events::ClockCheck& clock, events::Day today, WaitingRows& rows) {
    OpenItem item{{"clock", ItemKind::clock, clock.gap_problem(), msg("expiries, scheduled payments, standing orders and instalments"),
                   clock.gap_advice()}};
    item.shown.consequence =
        msg("today counts as %1: due payments start, except those that are held for review, and what is overdue expires",
            events::date_text(today));
    rows.add_if([&rows](const auto& row) { return rows.is_due(row); }, item.shown);
    return item;
}

OpenItem setting_item(const std::string& name, const Text& evidence, WaitingRows& rows) {
    OpenItem item{{name, ItemKind::setting, evidence, msg("nothing"), msg("put the right file back, or repeat the changes that it lacks")}};
    rpcs::RecoveryItem& shown = item.shown;
    if (name == storage::risk_file) {
        shown.waits = msg("payments that the risk rules apply to");
        shown.advice = msg("put the right file back, or load it with `indoubtctl risk load`");
    } else if (name == storage::types_file) {
        shown.waits = msg("payments that have a type");
        shown.advice = msg("put the right file back, or load it with `indoubtctl type load`");
    } else if (name == storage::users_file) {
        shown.waits = msg("every token but the owner's");
    } else if (name == storage::feed_key_file) {
        shown.waits = msg("the event feed");
        shown.advice = msg("put the right file back; with this one, consumers must rebuild their books");
    } else if (name == time_zone_setting || name == environment_setting) {
        if (name == time_zone_setting) shown.waits = msg("scheduled payments");
        shown.advice = msg("restart the cluster with --%1 and the right value", name);
    }
    if (name == storage::risk_file || name == time_zone_setting) rows.add_if([&rows](const auto& row) { return rows.is_due(row); }, shown);
    return item;
}

}  // namespace

bool must_review_schedule(const events::ClusterShape& shape, NodeId node, const Safeguard& loss) {
    const commit::Declared& protocol = commit::declared_of(shape.protocol.name);
    const bool is_only_schedule =
        node == shape.coordinator && (shape.managers().size() == 1 || (!protocol.replicates && !protocol.uses_store));
    return is_only_schedule && loss.accepted_ns == 0;
}

std::vector<OpenItem> recovery_items(Host& host, std::size_t payments_max) {
    const events::ClusterShape& shape = host.facts().shape;
    WaitingRows rows(host, payments_max);
    std::vector<OpenItem> items;
    for (const auto& member : shape.members) {
        const auto table = host.safeguards(member.node);
        if (!table || table->loss_state() == Safeguard::State::settled) continue;
        const Safeguard& loss = *table->find(Safeguard::Kind::loss);
        constexpr std::int64_t usual_restore_ns = 10'000'000'000;
        if (loss.state == Safeguard::State::restoring && host.now_ns() < loss.found_ns + usual_restore_ns) continue;
        if (shape.participates(member.node))
            items.push_back(bank_item(member.node, loss, rows));
        else
            add_schedule_item(host, member.node, loss, rows, items);
    }
    for (const auto& member : shape.members)
        if (has_open_openings_item(host, member.node)) items.push_back({openings_item(host, member.node), member.node});
    for (const auto& [name, evidence] : host.settings().differences()) items.push_back(setting_item(name, evidence, rows));
    if (const auto restore = newest_restore(host)) add_restore_items(host, *restore, rows, items);
    // It comes last, so that accepting all items starts no payment before the others are settled.
    if (const events::ClockCheck clock = check_clock(host); clock.needs_review) items.push_back(clock_item(clock, host.today(), rows));
    return items;
}

Text recovery_summary(Host& host) {
    const auto items = recovery_items(host, 0);
    if (items.empty()) return {};
    const rpcs::RecoveryItem& first = items.front().shown;
    return msg("a recovery needs a review: %1 (open items: %2)", first.evidence, items.size());
}

}  // namespace indoubt::operators
