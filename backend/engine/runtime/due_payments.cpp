// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/due_payments.h"

#include <algorithm>
#include <iterator>
#include <tuple>

#include "events/clearing_leg.h"

namespace indoubt::runtime {

namespace {

// Every payment between two banks has legs on their clearing accounts. Counting those would make all payments depend on each other.
bool affects_funds(const events::Leg& leg) { return leg.moves_money() && !events::keeps_position(leg); }

}  // namespace

DuePayments::Tracked& DuePayments::track(const Place& place, const events::Payment& payment) {
    const auto [at, is_new] = m_payments.try_emplace(std::get<Key>(place));
    Tracked& tracked = at->second;
    if (!is_new) return tracked;
    tracked.place = place;
    for (const events::Leg& leg : payment.legs) {
        if (!affects_funds(leg)) continue;
        auto& accounts = events::takes(leg.kind) ? tracked.debits : tracked.credits;
        ++m_accounts[accounts.emplace_back(leg.node, leg.name())].users;
    }
    return tracked;
}

// The latest of the earlier payments that this one has to wait for.
std::optional<DuePayments::Place> DuePayments::blocker_of(const Tracked& payment) const {
    std::optional<Place> latest;
    for (const AccountId& id : payment.debits) {
        const Account& account = m_accounts.at(id);
        for (const std::set<Place>* places : {&account.incoming, &account.held}) {
            const auto after = places->lower_bound(payment.place);
            if (after != places->begin() && (!latest || *latest < *std::prev(after))) latest = *std::prev(after);
        }
    }
    return latest;
}

void DuePayments::unlink(const Tracked& payment) {
    m_deadlines.erase({payment.started_ns + hold_most_ns, std::get<Key>(payment.place)});
    for (const AccountId& id : payment.credits) m_accounts.at(id).incoming.erase(payment.place);
    for (const AccountId& id : payment.debits) {
        Account& account = m_accounts.at(id);
        account.held.erase(payment.place);
        account.unfunded.erase(payment.place);
    }
}

void DuePayments::release_followers(Tracked& payment) {
    for (const Key& key : std::exchange(payment.followers, {}))
        if (const auto follower = m_payments.find(key); follower != m_payments.end() && follower->second.state == State::held)
            m_ready.push_back(key);
}

bool DuePayments::try_start(const Place& place, const events::Payment& payment, std::int64_t now_ns) {
    Tracked& tracked = track(place, payment);
    if (tracked.state == State::started) return true;  // An attempt that failed for a transient reason is repeated.
    const auto blocker = blocker_of(tracked);
    if (!blocker) {
        start(place, payment, now_ns);
        return true;
    }
    unlink(tracked);
    tracked.state = State::held;
    for (const AccountId& id : tracked.credits) m_accounts.at(id).incoming.insert(place);
    for (const AccountId& id : tracked.debits) m_accounts.at(id).held.insert(place);
    Tracked& earlier = m_payments.at(std::get<Key>(*blocker));
    earlier.followers.push_back(std::get<Key>(place));
    if (earlier.state == State::started) m_deadlines.emplace(earlier.started_ns + hold_most_ns, std::get<Key>(*blocker));
    return false;
}

void DuePayments::start(const Place& place, const events::Payment& payment, std::int64_t now_ns) {
    Tracked& tracked = track(place, payment);
    if (tracked.state == State::started) return;
    unlink(tracked);
    tracked.state = State::started;
    tracked.started_ns = now_ns;
    for (const AccountId& id : tracked.credits) m_accounts.at(id).incoming.insert(place);
    release_followers(tracked);  // Those that need its credit are held again, now with a deadline.
}

void DuePayments::lacks_funds(const Key& key, std::int64_t now_ns) {
    const auto found = m_payments.find(key);
    if (found == m_payments.end()) return;
    Tracked& tracked = found->second;
    unlink(tracked);
    tracked.state = State::unfunded;
    release_followers(tracked);
    for (const AccountId& id : tracked.debits) {
        Account& account = m_accounts.at(id);
        account.unfunded.insert(tracked.place);
        const bool credited_meanwhile = account.changed_ns >= tracked.started_ns;
        plan_retry(id, account, now_ns + (credited_meanwhile ? account.pause_ns : retry_anyway_ns));
    }
}

void DuePayments::forget(const Key& key) {
    auto found = m_payments.extract(key);
    if (!found) return;
    Tracked& tracked = found.mapped();
    unlink(tracked);
    release_followers(tracked);
    for (const std::vector<AccountId>* ids : {&tracked.debits, &tracked.credits})
        for (const AccountId& id : *ids) {
            Account& account = m_accounts.at(id);
            if (--account.users > 0) continue;
            m_retries.erase({account.retry_ns, id});
            m_accounts.erase(id);
        }
}

void DuePayments::booked(const events::Payment* payment, std::int64_t now_ns) {
    if (!payment) {
        for (const auto& [id, account] : m_accounts) funds_changed(id, now_ns);
        return;
    }
    for (const events::Leg& leg : payment->legs)
        if (events::gives(leg.kind) && affects_funds(leg)) funds_changed({leg.node, leg.name()}, now_ns);
}

void DuePayments::funds_changed(const AccountId& id, std::int64_t now_ns) {
    const auto found = m_accounts.find(id);
    if (found == m_accounts.end()) return;
    Account& account = found->second;
    account.changed_ns = now_ns;
    if (!account.unfunded.empty()) plan_retry(id, account, now_ns + account.pause_ns);
}

// An earlier retry that is already planned stays.
void DuePayments::plan_retry(const AccountId& id, Account& account, std::int64_t at_ns) {
    if (account.retry_ns != 0 && account.retry_ns <= at_ns) return;
    m_retries.erase({account.retry_ns, id});
    account.retry_ns = at_ns;
    m_retries.emplace(at_ns, id);
}

void DuePayments::retry(const AccountId& id, Account& account) {
    m_retries.erase({std::exchange(account.retry_ns, 0), id});
    for (const Place& place : std::exchange(account.unfunded, {})) m_ready.push_back(std::get<Key>(place));
}

void DuePayments::retry_all() {
    for (auto& [id, account] : m_accounts) {
        retry(id, account);
        account.pause_ns = pause_first_ns;
    }
}

std::optional<std::int64_t> DuePayments::next_ns() const {
    std::optional<std::int64_t> next;
    if (!m_deadlines.empty()) next = m_deadlines.begin()->first;
    if (!m_retries.empty() && (!next || m_retries.begin()->first < *next)) next = m_retries.begin()->first;
    return next;
}

void DuePayments::advance(std::int64_t now_ns) {
    while (!m_deadlines.empty() && m_deadlines.begin()->first <= now_ns) {
        Tracked& stuck = m_payments.at(m_deadlines.begin()->second);
        unlink(stuck);
        release_followers(stuck);
    }
    while (!m_retries.empty() && m_retries.begin()->first <= now_ns) {
        const AccountId id = m_retries.begin()->second;
        Account& account = m_accounts.at(id);
        account.pause_ns = std::min(2 * account.pause_ns, pause_most_ns);
        retry(id, account);
    }
}

}  // namespace indoubt::runtime
