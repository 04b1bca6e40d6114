// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/accounts/chain.h"

#include <algorithm>
#include <chrono>
#include <functional>
#include <limits>
#include <map>
#include <optional>
#include <ranges>
#include <set>

#include "base/account_number.h"
#include "base/text.h"
#include "payments/types/bank_books.h"
#include "payments/types/contradictions.h"
#include "service/accounts/client_legs.h"
#include "service/history/forced_attempts.h"
#include "service/history/past.h"
#include "service/host/barrier.h"
#include "service/host/cancellation_logs.h"
#include "service/host/clock_review.h"
#include "view/filter/lookups.h"
#include "view/fold/accounts/account_identity.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/outcomes/result.h"
#include "view/queries/own_accounts.h"
#include "view/queries/request_rows.h"

namespace indoubt::operators {

namespace {

constexpr auto chain_most = std::chrono::seconds(5);
constexpr std::size_t chained_at_once = 256, links_most = 1000;

bool aborted(const view::Transaction& payment) { return !view::may_have_paid(payment); }

using PaymentFits = std::function<bool(const events::Payment&)>;

// The matching payments, oldest first. The filter must select at least those, and each of them moves money at one of `banks`. Without
// `banks`, the search is for the one payment that is not aborted, so the banks of that payment suffice once it is found.
Result<std::vector<view::TransactionPtr>> in_the_history(Host& host, const view::Filter& filter, const PaymentFits& fits,
                                                         std::set<NodeId> banks) {
    std::vector<view::TransactionPtr> found;
    const auto until = host.clock().now() + chain_most;
    const auto too_late = [&] { return host.clock().now() >= until; };
    const auto take = [&](view::TransactionPtr one) {
        if (!one->payment || one->duplicates_another() || !fits(*one->payment)) return true;
        if (banks.empty() && !aborted(*one)) banks = chain_banks(*one->payment);
        found.push_back(std::move(one));
        return true;
    };
    const auto searched = search_history(host, filter, too_late, take, banks);
    if (!searched) return searched.error();
    std::ranges::reverse(found);
    return found;
}

// The attempts among `rows` that fit, in the same order.
view::Rows attempts_among(view::Rows rows, const PaymentFits& fits) {
    std::erase_if(rows, [&](const auto& one) { return one->stored || !one->payment || one->duplicates_another() || !fits(*one->payment); });
    return rows;
}

// As in_the_history(), for payments that have one of these keys or follow it.
Result<view::Rows> by_keys(Host& host, const std::set<std::string>& keys, const view::Filter& filter, const PaymentFits& fits,
                           const std::set<NodeId>& banks) {
    view::Rows found;
    auto reading = host.history().read_keys();
    for (const std::string& key : keys) {
        const auto rows = reading ? reading->related(key) : base::unavailable({});
        if (!rows) {
            reading.reset();
            return in_the_history(host, filter, fits, banks);
        }
        found.append_range(attempts_among(*rows, fits));
    }
    std::ranges::sort(found, {}, [](const view::TransactionPtr& one) { return std::pair(one->begun_hlc, one->xid); });
    found.erase(std::ranges::unique(found, {}, &view::Transaction::xid).begin(), found.end());
    return found;
}

// A time before which no follow-up of the payment began. 0: there may be some from before this process.
std::int64_t follow_ups_since(const view::Transaction& payment, std::int64_t from_ns) {
    const bool paid_here = payment.whole_payment && payment.begun_hlc >= from_ns && view::is_paid(payment);
    return paid_here ? payment.begun_hlc : 0;
}

// The follow-ups of the payments with these keys, oldest first. The hub answers if it has every payment from `since_hlc` on.
Result<std::vector<view::TransactionPtr>> continuing(Host& host, const std::set<std::string>& keys, const std::set<NodeId>& banks,
                                                     std::int64_t since_hlc) {
    if (keys.empty()) return std::vector<view::TransactionPtr>();
    const auto follows = [&](const events::Payment& payment) { return !payment.follows.empty() && keys.contains(payment.follows); };
    const auto in_view = host.hub().with_view([&](const view::View& view) -> std::optional<view::Rows> {
        if (view.omitted_hlc() >= since_hlc || view.gaps() != 0) return std::nullopt;
        std::map<std::size_t, view::TransactionPtr> by_place;
        for (const std::string& key : keys)
            for (const view::TransactionPtr& one : attempts_among(view.with_key(key), follows)) by_place[view.index_of(one->xid)] = one;
        return by_place | std::views::values | std::ranges::to<view::Rows>();
    });
    return in_view ? *in_view : by_keys(host, keys, view::following(keys), follows, banks);
}

Result<view::TransactionPtr> payment_by_xid(Host& host, const Xid& xid) {
    const auto found = find_payment(host, xid);
    if (found.transaction && found.transaction->payment) return found.transaction;
    return found.complete ? unknown_payment(xid) : not_all_asked(host);
}

}  // namespace

std::set<NodeId> chain_banks(const events::Payment& payment) {
    std::set<NodeId> all, of_parties;
    for (const events::Leg& leg : payment.legs) {
        if (!leg.moves_money()) continue;
        all.insert(leg.node);
        if (leg.account == payment.debtor.account || leg.account == payment.creditor.account || types::is_reserved(leg))
            of_parties.insert(leg.node);
    }
    return of_parties.empty() ? all : of_parties;
}

bool is_account_of(Host& host, const events::Party& party, const events::Leg& leg) {
    const auto number = [](const std::string& name) { return base::account_number(base::parts_of(name).number); };
    const bool same_number = party.account == leg.account || number(party.account) == number(leg.account);
    if (same_number && base::parts_of(party.account).bank.empty()) return true;
    return host.hub().with_view([&](const view::View& view) {
        const auto named = view::find_party(view, party).row;
        if (!named) return same_number;
        const auto booked = view::choose_account(view::accounts_of(view, leg.node, leg.account), leg.bank).row;
        return named->node == leg.node && named->account == (booked ? booked->account : leg.name());
    });
}

Result<> may_continue(Host& host, const types::Type& type, const view::Transaction& before) {
    const events::Payment& continued = *before.payment;
    if (!types::continues(type, continued))
        return base::failed_precondition(msg("%1 is not a valid follow-up of a payment of type %2", type.name, types::type_of(continued)));
    switch (view::result_of(before)) {
        case view::PaymentResult::paid:
            break;
        case view::PaymentResult::undecided:
            return base::failed_precondition(msg("the original payment is not decided yet"));
        case view::PaymentResult::unpaid:
            return base::failed_precondition(msg("the original payment was not committed"));
        case view::PaymentResult::pending:
            return open_case_error(before);
        case view::PaymentResult::dismissed:
            return base::failed_precondition(msg(
                "a branch of payment %1 was forgotten without compensation, so it was not paid in full; make a separate payment instead",
                before.xid.short_text()));
    }
    const Text why = types::why_not_reversible(type, continued, std::bind_front(is_account_of, std::ref(host)),
                                               std::bind_front(is_internal, std::ref(host)));
    if (!why.empty())
        return base::failed_precondition(
            msg("%1 cannot undo payment %2, because %3; make a separate payment instead", type.name, before.xid.short_text(), why));
    if (continued.expires_at_ns != 0 && continued.expires_at_ns <= expiry_time_ns(host) && !type.releases())
        return base::failed_precondition(msg("the authorisation has expired and can only be released"));
    return base::Ok{};
}

view::Filter reserving_filter() { return view::with_account("/reserved"); }

Result<view::TransactionPtr> payment_with_key(Host& host, const std::string& key) {
    const auto has_key = [&](const events::Payment& payment) { return payment.idempotency_key == key; };
    view::Rows found;
    const bool is_in_view = host.hub().with_view([&](const view::View& view) {
        found = attempts_among(view.with_key(key), has_key);
        return std::ranges::any_of(found, [&](const auto& one) { return !aborted(*one) && view.seen_records(one->xid).begin; });
    });
    if (!is_in_view) {
        auto all = by_keys(host, {key}, view::with_reference(key), has_key, {});
        if (!all) return all.error();
        found = std::move(all).value();
    }
    if (found.empty()) return view::TransactionPtr();
    const auto paid = std::ranges::find_if(found, [](const auto& one) { return !aborted(*one); });
    return paid == found.end() ? found.back() : *paid;
}

Result<view::TransactionPtr> holder_of_key(Host& host, const std::string& key) {
    if (auto forced = forced_holder(host, key); !forced || *forced) return forced;
    const auto stored = host.hub().with_view([&](const view::View& view) { return view.scheduled(key); });
    // A held or queued request keeps its key after it was cancelled or rejected.
    if (stored && stored->end() != events::ParkedEnd::started && (!stored->over || stored->in_review() || stored->payment()->queued))
        return view::request_row(*stored);
    if (host.key_is_unused(key)) return view::TransactionPtr();
    auto found = payment_with_key(host, key);
    return found && *found && aborted(**found) && !view::was_kept(**found) ? view::TransactionPtr() : found;
}

Result<> skip_foreign_keys(Host& host, types::Remainder& left) {
    for (;; ++left.next) {
        if (cancellation_of(host, left.next_key())) continue;
        const auto holder = holder_of_key(host, left.next_key());
        if (!holder) return holder.error();
        if (!*holder || (*holder)->payment->follows == left.payment->idempotency_key) return base::Ok{};
    }
}

Result<std::vector<view::TransactionPtr>> follow_ups_of(Host& host, const view::Transaction& payment, std::int64_t from_ns) {
    const std::int64_t since_hlc = follow_ups_since(payment, from_ns);
    const std::set<NodeId> banks = chain_banks(*payment.payment);
    auto found = continuing(host, {payment.payment->idempotency_key}, banks, since_hlc);
    if (!found) return found;
    std::set<std::string> returnable;
    for (const auto& one : *found)
        if (!aborted(*one) && one->payment->type != types::return_type && std::ranges::none_of(one->payment->legs, types::is_reserved))
            returnable.insert(one->payment->idempotency_key);
    const auto returns = continuing(host, returnable, banks, since_hlc);
    if (!returns) return returns.error();
    found->insert(found->end(), returns->begin(), returns->end());
    return found;
}

ChainLink with_rest(view::TransactionPtr payment, const std::vector<view::TransactionPtr>& follow_ups) {
    std::vector<types::FollowUp> all;
    // A partly booked follow-up counts as undecided: it uses up its amount, but gives nothing back yet.
    for (const auto& one : follow_ups) all.push_back({one->xid, one->payment, view::as_outcome(view::result_of(*one))});
    auto left = types::remainder_of(payment->payment, all);
    return {std::move(payment), std::move(left)};
}

// With `only_bank`, the history of the other banks may be incomplete. An authorisation whose end is missing there then counts as open.
static Result<std::vector<ChainLink>> open_among(Host& host, std::vector<view::TransactionPtr> authorisations, std::int64_t from_ns,
                                                 NodeId only_bank) {
    std::erase_if(authorisations, [](const auto& one) { return aborted(*one); });
    std::vector<ChainLink> open;
    for (std::size_t first = 0; first < authorisations.size(); first += chained_at_once) {
        const auto some = std::span(authorisations).subspan(first, std::min(chained_at_once, authorisations.size() - first));
        std::set<std::string> keys;
        std::set<NodeId> banks;
        std::int64_t since_hlc = std::numeric_limits<std::int64_t>::max();
        for (const auto& one : some) {
            keys.insert(one->payment->idempotency_key);
            banks.merge(only_bank.empty() ? chain_banks(*one->payment) : std::set{only_bank});
            since_hlc = std::min(since_hlc, follow_ups_since(*one, from_ns));
        }
        auto follow_ups = continuing(host, keys, banks, since_hlc);
        if (!follow_ups) return follow_ups.error();
        std::erase_if(*follow_ups, [](const auto& next) { return !view::is_paid(*next); });
        for (const auto& one : some)
            if (ChainLink link = with_rest(one, *follow_ups); link.left.left_minor > 0) open.push_back(std::move(link));
    }
    return open;
}

Result<std::vector<ChainLink>> still_open(Host& host, std::vector<view::TransactionPtr> authorisations, std::int64_t from_ns) {
    return open_among(host, std::move(authorisations), from_ns, {});
}

Result<std::vector<ChainLink>> open_authorisations(Host& host, const view::AccountRow& account, std::int64_t from_ns) {
    const view::View seen = host.hub().snapshot();
    const auto reserved_at = [&](NodeId bank) { return view::own_account(seen, bank, "reserved", account.currency); };
    const auto authorises = [&](const events::Payment& payment) {
        bool takes_part = false, reserves = false;
        for (const events::Leg& leg : payment.legs) {
            takes_part = takes_part || (leg.node == account.node && leg.name() == account.account);
            reserves = reserves || (events::gives(leg.kind) && types::is_reserved(leg) && leg.account == reserved_at(leg.node));
        }
        return takes_part && reserves;
    };
    const bool any_reserved = std::ranges::any_of(seen.nodes(), [&](const view::NodeRow& bank) {
        const auto reserved = seen.account(bank.node, reserved_at(bank.node));
        return reserved && reserved->posted_minor != 0;
    });
    // Without reserved money, only an authorisation that is not booked yet can be open, and the hub has it.
    if (!any_reserved) {
        view::Rows unfinished;
        for (const auto& xids : {seen.open_transactions(), seen.forced_transactions()})
            for (const Xid& xid : xids) unfinished.push_back(seen.find(xid));
        std::ranges::sort(unfinished, {}, [&](const view::TransactionPtr& one) { return seen.index_of(one->xid); });
        unfinished.erase(std::ranges::unique(unfinished).begin(), unfinished.end());
        return open_among(host, attempts_among(std::move(unfinished), authorises), from_ns, account.node);
    }
    auto found = in_the_history(host, view::with_account(base::parts_of(account.account).number).with(reserving_filter()), authorises,
                                {account.node});
    if (!found) return found.error();
    return open_among(host, std::move(found).value(), from_ns, account.node);
}

Result<std::vector<ChainLink>> chain_of(Host& host, const Xid& xid, std::int64_t from_ns) {
    host.hub().refresh();
    auto first = payment_by_xid(host, xid);
    if (!first) return first.error();
    for (std::size_t i = 0; i < links_most && !(*first)->payment->follows.empty(); ++i) {
        auto before = payment_with_key(host, (*first)->payment->follows);
        if (!before) return before.error();
        if (!*before) break;  // its records are lost
        first = std::move(before);
    }
    std::vector<ChainLink> chain;
    std::vector<view::TransactionPtr> next{*first};
    while (!next.empty() && chain.size() < links_most) {
        const auto payment = std::move(next.back());
        next.pop_back();
        auto follow_ups = follow_ups_of(host, *payment, from_ns);
        if (!follow_ups) return follow_ups.error();
        chain.push_back(with_rest(payment, *follow_ups));
        // If this fails, the key is only a proposal, which the coordinator rejects if it is in use.
        if (view::is_paid(*payment) && chain.back().left.left_minor > 0) (void)skip_foreign_keys(host, chain.back().left);
        std::erase_if(*follow_ups, [&](const auto& one) { return one->payment->follows != payment->payment->idempotency_key; });
        if (!aborted(*payment)) next.insert(next.end(), follow_ups->rbegin(), follow_ups->rend());
    }
    return chain;
}

}  // namespace indoubt::operators
