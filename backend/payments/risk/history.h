// SPDX-License-Identifier: GPL-3.0-or-later
// The recent payments and labels of each account, and the features that rules ask for. Payments may be added in any order and more than
// once. Not thread-safe.
#pragma once
#include <cstdint>
#include <limits>
#include <map>
#include <set>
#include <span>
#include <unordered_map>
#include <vector>

#include "base/wide_sum.h"
#include "payments/risk/observation.h"
#include "payments/risk/window_sums.h"

namespace indoubt::risk {

inline constexpr std::int64_t history_ns = 90 * day_ns;
inline constexpr std::size_t history_payments_max = 1'000'000;
inline constexpr std::size_t account_payments_max = 1000;  // as the payer, and as many as the payee
inline constexpr std::size_t account_labels_max = 100;
inline constexpr std::size_t median_payments_min = 5, median_payments_max = 200;
inline constexpr std::int64_t before_all_ns = std::numeric_limits<std::int64_t>::min();
inline constexpr std::int64_t after_all_ns = std::numeric_limits<std::int64_t>::max();

// resources/docs/reference/risk-rules.md defines them.
enum class Feature : std::uint8_t {
    attempts_1h,
    attempts_24h,
    payments_90d,
    times_median,
    idle,
    pass_through,
    payer_frauds,
    paid_before,
    payers_7d,
    payee_frauds,
    sent_1h,
    sent_24h,
    sent_7d,
    sent_30d,
    received_1h,
    received_24h,
    received_7d,
    received_30d,
};
inline constexpr std::size_t feature_count = 18;
constexpr bool is_sum(Feature feature) { return feature >= Feature::sent_1h; }

struct Measure {
    enum class Kind : std::uint8_t {
        exact,
        at_least,  // a part of the history is missing
        unknown,
        undefined,  // the history is known and gives no value, such as the median of a new customer
    };
    Kind kind = Kind::undefined;
    base::WideSum value = 0, divisor = 1;
    bool hidden = false;  // Unlike a limit, an outage hides a part of the history only for a while.
};

class History {
  public:
    explicit History(std::size_t payments_max = history_payments_max) : m_entries_max(2 * payments_max) {}

    // Every payment after this time has been added. With after_all_ns, labels may be missing too.
    void set_complete_after(std::int64_t at_ns) { m_complete_after_ns = at_ns; }
    // The same, allowing for the payments that were dropped to bound the memory.
    std::int64_t complete_after() const { return std::max(m_complete_after_ns, m_dropped_ns); }

    // Payments at these banks may be missing, because of an outage.
    void set_hidden_banks(std::set<base::NodeId> banks) { m_hidden_banks = std::move(banks); }
    const std::set<base::NodeId>& hidden_banks() const { return m_hidden_banks; }
    bool hides(const Account& account) const { return m_hidden_banks.contains(account.bank); }

    // Adds the payment, with its outcome and its label if these were known at `known_ns`.
    void add(const Observation& payment, std::int64_t known_ns = after_all_ns);
    // Earlier attempts at the same payment do not count.
    Measure measure(Feature feature, const Observation& payment) const;

    // A payment is in flight from start() until finish(), or until it is added as committed. Of concurrent submissions with one key,
    // only the largest counts.
    void start(const Observation& payment);
    // Ends the submissions of the key whose times are in this range, inclusive.
    void finish(std::uint64_t key, std::int64_t from_ns, std::int64_t until_ns);
    bool is_in_flight(std::uint64_t key) const { return m_flights.contains(key); }

    // A copy of all that the features of these payments can depend on.
    History excerpt(std::span<const Observation> payments) const;

  private:
    using Sums = std::map<base::Currency, WindowSums>;
    struct Entry {
        std::int64_t at_ns;
        std::uint64_t key, other;
        std::int64_t minor;
        base::Currency currency;
        bool committed;
    };
    struct Label {
        std::int64_t at_ns;
        std::uint64_t key;
        std::int64_t labelled_ns;
        bool fraud;
    };
    // An account in one role. Both lists are in the order of the payments' times.
    struct Side {
        std::vector<Entry> entries;
        std::vector<Label> labels;
        std::int64_t dropped_ns = before_all_ns;
        Sums displaced;             // the committed payments for which `entries` has no room, so that many small ones cannot hide a sum
        Sums in_flight, scheduled;  // A payment in flight is in the second if it waits for its execution date.
        std::map<std::pair<base::Currency, events::Day>, base::WideSum> due;  // the scheduled amounts by their execution dates
    };
    using Sides = std::unordered_map<std::uint64_t, Side>;

    Measure measure_known(Feature feature, const Side& side, const Observation& payment) const;
    static const Side& side_of(const Sides& sides, const Account& account);
    void add_entry(Side& side, Entry entry);
    static void add_label(Side& side, const Observation& payment);
    void drop_oldest();
    void count_in_flight(const Observation& payment, bool counts);
    // What the account's other payments, committed or in flight, move in the payment's currency. It omits the scheduled ones.
    base::WideSum turnover(const Side& side, const Observation& payment, std::int64_t window_ns) const;
    base::WideSum other_flights(const Sums& flights, const Observation& payment, std::int64_t window_ns) const;
    // The earlier submission of the same payment among these flights, and its amount; null if there is none.
    std::pair<const Observation*, std::int64_t> own_flight(const Sums& flights, const Observation& payment) const;
    Measure sum(const Side& side, const Observation& payment, std::int64_t window_ns) const;
    // Visits the side's other payments within the window, newest first, until `visit` returns false. Returns false if some may be missing.
    template <class Visit>
    bool scan(const Side& side, const Observation& payment, std::int64_t window_ns, const Visit& visit) const;
    template <class Counts>
    Measure count(const Side& side, const Observation& payment, std::int64_t window_ns, const Counts& counts) const;
    Measure times_median(const Side& sent, const Observation& payment) const;
    Measure idle(const Side& sent, const Observation& payment) const;
    Measure pass_through(const Side& sent, const Observation& payment) const;
    Measure distinct_payers(const Side& received, const Observation& payment) const;
    Measure latest_frauds(const Side& side, const Observation& payment) const;

    Sides m_sent, m_received;
    std::set<base::NodeId> m_hidden_banks;
    std::unordered_map<std::uint64_t, std::vector<Observation>> m_flights;  // by key, the largest first
    std::size_t m_entries = 0, m_entries_max;
    std::int64_t m_complete_after_ns = before_all_ns, m_dropped_ns = before_all_ns;
};

}  // namespace indoubt::risk
