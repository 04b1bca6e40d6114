// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/queries/payment_rows.h"

#include <algorithm>
#include <map>
#include <memory>
#include <tuple>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "payments/types/follow_ups.h"
#include "view/fold/outcomes/result.h"
#include "view/fold/view.h"
#include "view/queries/payment_status.h"
#include "view/queries/request_rows.h"

namespace indoubt::view {
namespace {

const std::string& payment_key(const Transaction& row) {
    static const std::string none;
    return row.payment ? row.payment->idempotency_key : none;
}

// Its own status, whatever facts it has.
PaymentStatus own_status(const Transaction& row) {
    if (!row.whole) return status_of(row, 0);
    Transaction by_itself = row;
    by_itself.whole = nullptr;
    return status_of(by_itself, 0);
}

bool can_be_superseded(const Transaction& row) {
    if (row.stored) return true;
    if (may_have_paid(row) || row.state == PaymentState::blocked) return false;
    const PaymentStatus status = own_status(row);
    return status != PaymentStatus::forced && status != PaymentStatus::damaged && !was_kept(row);
}

bool still_waits(const TransactionPtr& row) { return row->stored && is_waiting(own_status(*row)); }

// Of rows that moved no money, a waiting request leads. Otherwise the last one to end does, but a request that its attempt ended does not.
// A rejection during an outage says nothing about the payment, so it leads only if there is nothing else.
TransactionPtr lead_of_unpaid(const Rows& rows) {
    const auto rank = [](const TransactionPtr& row) {
        const StoredRequest* request = row->stored.get();
        const bool by_attempt = request && request->end == events::ParkedEnd::refused && !request->ended_by && !request->outage &&
                                request->reason != events::ParkingReason::risk;
        const bool started = request && request->end == events::ParkedEnd::started;
        return std::tuple(started, still_waits(row), !request || !request->outage, !row->duplicates_another(),
                          request && !by_attempt ? row->last_hlc : row->begun_hlc, row->xid);
    };
    return *std::ranges::max_element(rows, {}, rank);
}

// `rows` have the same content, and are sorted by time. A key is forgotten after some time, so they can be several payments.
void split_into_payments(const Rows& rows, std::vector<PaymentGroup>& groups) {
    const std::size_t first = groups.size();
    Rows unpaid;
    for (const TransactionPtr& row : rows) {
        unpaid.push_back(row);
        if (!can_be_superseded(*row)) groups.push_back({row, std::exchange(unpaid, {})});
    }
    if (unpaid.empty()) return;
    if (groups.size() == first || std::ranges::any_of(unpaid, still_waits))
        groups.push_back({lead_of_unpaid(unpaid), unpaid});
    else
        groups.back().rows.insert(groups.back().rows.end(), unpaid.begin(), unpaid.end());
}

// A bank that has logged the cancellation votes NO from then on, and its log has every earlier YES (engine/runtime/core_keys.cpp). A second
// log keeps the cancellation if that one is lost. A request that its coordinator has ended needs no bank, because it has no attempt.
bool is_confirmed(const LoggedCancellation& logged, const Transaction& lead) {
    const auto& legs = lead.payment->legs;
    const auto has_it = [&](const events::Leg& leg) { return leg.moves_money() && logged.nodes.contains(leg.node); };
    const bool has_ended = lead.stored && lead.stored->end != events::ParkedEnd::none && !lead.stored->outage;
    return logged.nodes.size() >= 2 &&
           (has_ended || std::ranges::any_of(legs, has_it) || std::ranges::none_of(legs, &events::Leg::moves_money));
}

CancelState state_of_cancellation(const LoggedCancellation& logged, const Transaction& lead) {
    if (is_paid(lead) || is_dismissed(lead)) return CancelState::too_late;
    return (lead.stored || !may_have_paid(lead)) && is_confirmed(logged, lead) ? CancelState::cancelled : CancelState::cancelling;
}

class Regrouping {
  public:
    Regrouping(std::span<const TransactionPtr> changed, const StoredRows& stored) : m_stored(stored) {
        for (const TransactionPtr& row : changed) {
            m_changed_ids.insert(row->xid);
            if (payment_key(*row).empty()) continue;
            m_changed.emplace(payment_key(*row), row);
            if (!row->payment->follows.empty()) m_changed.emplace(row->payment->follows, row);
        }
    }

    // Adds the keys of the payments that these follow, because a follow-up changes their facts too.
    base::Result<> run(std::set<std::string>& keys) {
        for (std::vector<std::string> open(keys.begin(), keys.end()); !open.empty();) {
            const std::string key = std::move(open.back());
            open.pop_back();
            const auto rows = related(key);
            if (!rows) return rows.error();
            const auto cancellation = m_stored.cancellation(key);
            if (!cancellation) return cancellation.error();
            for (const TransactionPtr& row : **rows) {
                if (payment_key(*row) != key) continue;
                m_facts[row->xid] = {row, {.superseded = true}};
                const std::string& follows = row->payment->follows;
                if (!follows.empty() && keys.insert(follows).second) open.push_back(follows);
            }
            for (const PaymentGroup& group : payments_with_key(**rows, key)) {
                if (auto described = describe(group, **rows); !described) return described;
                if (!cancellation->nodes.empty()) add_cancellation(group, *cancellation);
            }
        }
        return base::Ok{};
    }

    Rows rows(std::span<const TransactionPtr> changed) const {
        Rows all;
        for (const TransactionPtr& row : changed) all.push_back(with_new_facts(row));
        for (const auto& [xid, known] : m_facts)
            if (!m_changed_ids.contains(xid))
                if (TransactionPtr row = with_new_facts(known.first); row != known.first) all.push_back(std::move(row));
        return all;
    }

  private:
    base::Result<const Rows*> related(const std::string& key) {
        const auto [entry, added] = m_related.try_emplace(key);
        Rows& rows = entry->second;
        if (!added) return &rows;
        auto stored = m_stored.related(key);
        if (!stored) return stored.error();
        for (TransactionPtr& row : *stored)
            if (row->payment && !m_changed_ids.contains(row->xid)) rows.push_back(std::move(row));
        for (auto [one, end] = m_changed.equal_range(key); one != end; ++one) rows.push_back(one->second);
        return &rows;
    }

    base::Result<> describe(const PaymentGroup& group, const Rows& rows) {
        PaymentFacts& facts = m_facts.at(group.lead->xid).second;
        const PaymentStatus status = own_status(*group.lead);
        // A release is told as part of its authorisation.
        if (status == PaymentStatus::released) return base::Ok{};
        facts.superseded = false;
        facts.attempts = static_cast<std::uint32_t>(std::ranges::count_if(group.rows, [](const auto& row) { return !row->stored; }));
        facts.submitted_hlc = group.rows.front()->begun_hlc;
        if (group.lead->stored || (status != PaymentStatus::authorised && status != PaymentStatus::paid)) return base::Ok{};
        return add_follow_ups(*group.lead, status == PaymentStatus::authorised, rows, facts);
    }

    void add_cancellation(const PaymentGroup& group, const LoggedCancellation& logged) {
        Transaction lead = *group.lead;
        lead.whole = nullptr;
        const CancelState state = state_of_cancellation(logged, lead);
        for (const TransactionPtr& row : group.rows) {
            PaymentFacts& facts = m_facts.at(row->xid).second;
            facts.cancellation = logged.first;
            facts.cancel_state = state;
        }
        if (state == CancelState::cancelled && !lead.open()) m_facts.at(lead.xid).second.status = PaymentStatus::cancelled;
    }

    base::Result<> add_follow_ups(const Transaction& lead, bool authorised, const Rows& rows, PaymentFacts& facts) {
        const auto booked_after = [](const Transaction& row, const std::string& key) {
            return row.payment->follows == key && !row.stored && ended_paid(row);
        };
        std::vector<types::FollowUp> booked;
        for (const TransactionPtr& row : rows) {
            if (!booked_after(*row, payment_key(lead)) || (!authorised && !types::reverses(*row->payment, *lead.payment))) continue;
            booked.push_back({row->xid, row->payment, Outcome::commit});
            if (authorised && own_status(*row) != PaymentStatus::released) facts.captured_minor += row->payment->amount.minor;
            if (authorised) continue;
            const auto later = related(payment_key(*row));
            if (!later) return later.error();
            for (const TransactionPtr& reversal : **later)
                if (booked_after(*reversal, payment_key(*row))) booked.push_back({reversal->xid, reversal->payment, Outcome::commit});
        }
        if (booked.empty()) return base::Ok{};
        const std::int64_t left = types::remainder_of(lead.payment, booked).left_minor;
        if (authorised && left <= 0) facts.status = facts.captured_minor > 0 ? PaymentStatus::captured : PaymentStatus::released;
        if (!authorised) facts.refunded_minor = lead.payment->amount.minor - left;
        if (facts.refunded_minor > 0) facts.status = left > 0 ? PaymentStatus::partly_refunded : PaymentStatus::refunded;
        return base::Ok{};
    }

    TransactionPtr with_new_facts(const TransactionPtr& row) const {
        const auto known = m_facts.find(row->xid);
        if (known == m_facts.end()) return row;
        const PaymentFacts by_itself{.attempts = row->stored ? 0U : 1U, .submitted_hlc = row->begun_hlc};
        const PaymentFacts& facts = known->second.second;
        if (facts == (row->whole ? *row->whole : by_itself)) return row;
        auto copy = std::make_shared<Transaction>(*row);
        copy->whole = facts == by_itself ? nullptr : std::make_shared<const PaymentFacts>(facts);
        return copy;
    }

    const StoredRows& m_stored;
    std::unordered_set<Xid, base::IdHash> m_changed_ids;
    std::unordered_multimap<std::string_view, TransactionPtr> m_changed;  // by their key, and by the key that they follow
    std::map<std::string, Rows> m_related;
    std::map<Xid, std::pair<TransactionPtr, PaymentFacts>> m_facts;
};

}  // namespace

std::vector<PaymentGroup> payments_with_key(const Rows& rows, const std::string& key) {
    std::map<std::tuple<std::string_view, std::string_view, Currency, std::int64_t>, Rows> alike;
    for (const TransactionPtr& row : rows) {
        if (key.empty() || payment_key(*row) != key || (row->stored && is_redundant(*row->stored))) continue;
        const events::Payment& content = *row->payment;
        alike[{content.debtor.account, content.creditor.account, content.amount.currency, content.amount.minor}].push_back(row);
    }
    const auto time_of = [](const TransactionPtr& row) { return std::pair(row->begun_hlc, row->xid); };
    std::vector<PaymentGroup> groups;
    for (auto& [content, same] : alike) {
        std::ranges::sort(same, {}, time_of);
        split_into_payments(same, groups);
    }
    std::ranges::sort(groups, {}, [&](const PaymentGroup& group) { return time_of(group.lead); });
    return groups;
}

TransactionPtr meant_payment(const std::vector<PaymentGroup>& payments) {
    TransactionPtr meant;
    for (const PaymentGroup& payment : payments)
        if (!meant || is_unpaid(status_of(*meant, 0)) || !is_unpaid(status_of(*payment.lead, 0))) meant = payment.lead;
    return meant;
}

base::Result<Regrouped> regroup(std::span<const TransactionPtr> changed, const StoredRows& stored, std::set<std::string> cancelled) {
    Regrouped result{{}, std::move(cancelled)};
    for (const TransactionPtr& row : changed) {
        const std::string& key = payment_key(*row);
        if (key.empty()) continue;
        const auto grouped = can_be_superseded(*row) || !row->payment->follows.empty() ? base::Result<bool>(true) : stored.is_grouped(key);
        if (!grouped) return grouped.error();
        if (*grouped) result.keys.insert(key);
    }
    if (result.keys.empty()) return Regrouped{{changed.begin(), changed.end()}, {}};
    Regrouping regrouping(changed, stored);
    if (const auto done = regrouping.run(result.keys); !done) return done.error();
    result.rows = regrouping.rows(changed);
    return result;
}

Rows rows_of_payments(const View& view) {
    Rows rows;
    rows.reserve(view.size());
    for (std::size_t i = 0; i < view.size(); ++i) rows.push_back(view.find(view.at(i).xid));
    for (const ScheduledRow& row : view.scheduled())
        if (TransactionPtr request = request_row(row)) rows.push_back(std::move(request));
    return regroup(rows, {}).value().rows;
}

}  // namespace indoubt::view
