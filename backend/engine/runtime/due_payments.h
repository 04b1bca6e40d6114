// SPDX-License-Identifier: GPL-3.0-or-later
// Orders and paces the scheduled payments that are due. The state is volatile: a new incarnation or leader starts over.
//
// Payments start in their order of entry, and those that do not depend on each other run concurrently. A payment is held while an earlier
// one that credits its debit account is not booked yet, and so are later debits of that account. A payment that is stuck stops holding
// others after `hold_most_ns`.
//
// Every attempt leaves an aborted transaction in the logs and lists, so a payment that lacked funds is not polled. It is retried when its
// debit account has been credited or changed, with a pause that doubles for each account, and otherwise only every `retry_anyway_ns`.
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/ids.h"
#include "engine/runtime/scheduled.h"
#include "events/payment.h"

namespace indoubt::runtime {

class DuePayments {
  public:
    using Key = ScheduledPayments::Key;
    using Place = ScheduledPayments::Place;
    using AccountId = std::pair<base::NodeId, std::string>;  // the name is that of events::account_name

    static constexpr std::int64_t second_ns = 1'000'000'000;
    static constexpr std::int64_t hold_most_ns = 30 * second_ns;
    static constexpr std::int64_t pause_first_ns = second_ns, pause_most_ns = 900 * second_ns;
    static constexpr std::int64_t retry_anyway_ns = 3 * 3600 * second_ns;  // for funds that arrive without this coordinator

    bool empty() const { return m_payments.empty(); }

    // Starts an attempt, or holds the payment and returns false. take_ready() reports when a held payment should be offered again.
    bool try_start(const Place& place, const events::Payment& payment, std::int64_t now_ns);
    // Starts an attempt regardless of the order.
    void start(const Place& place, const events::Payment& payment, std::int64_t now_ns);
    // The attempt was aborted for lack of funds. take_ready() reports when to retry.
    void lacks_funds(const Key& key, std::int64_t now_ns);
    // The payment is booked, or will not be attempted again.
    void forget(const Key& key);

    // Reports that a payment has been booked. Null means that its legs are unknown here, so it may have credited any account.
    void booked(const events::Payment* payment, std::int64_t now_ns);
    void funds_changed(const AccountId& id, std::int64_t now_ns);
    void retry_all();

    // When advance() next has something to do.
    std::optional<std::int64_t> next_ns() const;
    void advance(std::int64_t now_ns);
    std::vector<Key> take_ready() { return std::exchange(m_ready, {}); }

  private:
    enum class State : std::uint8_t { held, started, unfunded };
    struct Tracked {
        Place place;
        std::vector<AccountId> debits, credits;
        State state = State::held;
        std::int64_t started_ns = 0;
        std::vector<Key> followers;  // the payments that are held behind this one
    };
    struct Account {
        std::size_t users = 0;        // legs of tracked payments
        std::set<Place> incoming;     // held or started payments that credit it
        std::set<Place> held;         // held payments that debit it
        std::set<Place> unfunded;     // payments that debit it and wait for funds
        std::int64_t changed_ns = 0;  // when it was last credited or changed
        std::int64_t retry_ns = 0;    // when `unfunded` are retried; 0: no retry is planned
        std::int64_t pause_ns = pause_first_ns;
    };

    Tracked& track(const Place& place, const events::Payment& payment);
    std::optional<Place> blocker_of(const Tracked& payment) const;
    void unlink(const Tracked& payment);
    void release_followers(Tracked& payment);
    void plan_retry(const AccountId& id, Account& account, std::int64_t at_ns);
    void retry(const AccountId& id, Account& account);

    std::map<Key, Tracked> m_payments;
    std::map<AccountId, Account> m_accounts;
    std::set<std::pair<std::int64_t, Key>> m_deadlines;  // of started payments that hold others
    std::set<std::pair<std::int64_t, AccountId>> m_retries;
    std::vector<Key> m_ready;
};

}  // namespace indoubt::runtime
