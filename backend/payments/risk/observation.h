// SPDX-License-Identifier: GPL-3.0-or-later
// What risk control knows about one payment. Names are hashed, so that a million payments fit in memory.
#pragma once
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "events/likeness.h"
#include "view/fold/rows.h"

namespace indoubt::risk {

inline constexpr std::int64_t hour_ns = 3'600'000'000'000, day_ns = 24 * hour_ns;

// The hash of an account number or a payment type. Case and spaces do not count.
std::uint64_t name_hash(std::string_view name);
inline std::uint64_t key_hash(std::string_view idempotency_key) { return base::Hasher().add(idempotency_key).value(); }

struct Account {
    std::uint64_t id = 0;
    std::uint64_t number = 0, number_at_bank = 0;  // the names in its leg
    std::vector<std::uint64_t> other_names = {};   // see add_names()
    base::NodeId bank = {};
};

// What a payment moves in one currency.
struct CurrencyPart {
    Account payer = {}, payee = {};
    base::Amount amount = {};
};

struct Observation {
    std::uint64_t key = 0;
    Account payer = {}, payee = {};    // zero if it is a bank's own account, which has no history
    std::vector<Account> others = {};  // the accounts in its remaining legs
    base::Amount amount = {};
    std::uint64_t type = 0;
    std::int64_t at_ns = 0;
    std::optional<std::int64_t> committed_ns = {};
    events::FraudLabel label = events::FraudLabel::none;
    std::int64_t labelled_ns = 0;  // when the label became known
    bool label_only = false;       // it only labels another observation, as a return for fraud does
    bool counted = true;           // false: a backtest uses it only as history
    std::vector<CurrencyPart> other_currencies = {};
    std::optional<std::int64_t> aborted_ns = {};
    bool started = false;     // it became a transaction at `at_ns`, without waiting for a review
    events::Day due = 0;      // its execution date; 0: it was not in the future at `at_ns`
    bool repetition = false;  // It is a later payment of a standing order, whose sums cover calendar days.
};

// The same payment as the rules see it in one of its other currencies.
Observation in_currency(Observation payment, const CurrencyPart& part);

// Returns nothing if rules do not apply: to follow-ups, loans, transfers of securities, and payments between the banks' own accounts.
std::optional<Observation> observe(const events::Payment& payment, std::int64_t at_ns);
// `committed`: the caller knows that it has committed, although its state may not show that yet.
std::optional<Observation> observe(const view::Transaction& transaction, bool committed);
// A payment that was held or rejected by the rules, and has not started.
std::optional<Observation> observe(const view::ScheduledRow& row);

// What the block lists see of a payment: the accounts that can stop it, in `others`. Returns nothing if it is never blocked.
std::optional<Observation> observe_for_block_lists(const events::Payment& payment, std::int64_t at_ns);

// Gives the accounts of an observed payment every name that reaches them, such as their aliases and the BIC of their participant.
void add_names(Observation& seen, const events::Payment& payment, const view::View& view, const events::ClusterShape& shape);

// Whether this is one of a bank's standard internal accounts, which is never the payer or the payee.
bool is_internal(base::NodeId node, std::string_view account);

}  // namespace indoubt::risk
