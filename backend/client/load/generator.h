// SPDX-License-Identifier: GPL-3.0-or-later
// Payments that nobody wrote by hand. Both generators are values, deterministic: the same shape, seed and run give the same payments on
// every machine. `run` tells two runs against the same cluster apart: it is part of every idempotency key, and no reference comes twice.
// Not thread-safe.
#pragma once
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/account_number.h"
#include "base/prng.h"
#include "events/payment.h"
#include "events/record.h"

namespace indoubt::workload {

using AccountsAt = std::pair<base::NodeId, std::vector<events::AccountLine>>;

// A morning in a small payment system: named customers buy, pay rent and settle invoices at named shops, which pay wages, refunds and
// deposits back; most are euro, some yen and dinar. Where there are three participants or more, a third one takes a fee, and pays its own
// invoices of that. So money goes in circles, and a run can last for days: nobody pays more than it has, but for about two payments in a
// hundred, of customers who never have enough or pass their limit. Refusals belong to a morning.
class MorningTraffic {
  public:
    MorningTraffic(const events::ClusterShape& shape, std::uint64_t seed, std::string run);
    std::vector<AccountsAt> accounts() const;   // open these first
    // What an account really has, in a cluster where earlier runs or other people have moved money. Untold: what it was opened with, and
    // what this run has moved since.
    void found(base::NodeId node, const std::string& account, std::int64_t available_minor);
    events::Payment next(std::int64_t now_ns);  // now: for due times only
    // Adds mule accounts, to which about two payments in a hundred then go by fraud. Call it before accounts().
    void plant_fraud();
    bool last_was_fraud() const { return m_last_was_fraud; }

  private:
    enum class Part : std::uint8_t { customer, shop, fee_taker, mule };
    struct Actor {
        base::NodeId node;
        std::string name, account, bic;
        events::Currency currency;
        std::int64_t opening_minor = 0, limit_minor = -1;
        Part part = Part::customer;
        bool short_of_money = false;  // never gets any, and always tries to pay more than it has
        std::int64_t has_minor = 0;
        std::int64_t arriving_minor = 0;  // part of it that is perhaps still on its way
    };
    struct Arriving {
        std::size_t actor = 0;
        std::int64_t minor = 0;
    };
    struct Plan {
        const char* word = "";
        std::size_t payer = 0, payee = 0;
        std::int64_t minor = 0;
    };
    void add_actor(std::size_t member, const std::string& name, const char* currency, std::int64_t opening_minor, Part part,
                   std::int64_t limit_minor = -1, bool short_of_money = false);
    template <class Fits>
    std::optional<std::size_t> choose(const Fits& fits);
    std::optional<std::size_t> payee_of(std::size_t payer, Part part);
    std::optional<Plan> plan_in_means(events::Currency currency);
    std::optional<Plan> plan_refused();
    std::optional<Plan> plan_with_mule();
    Plan plan_of_the_richest();
    void move(std::size_t actor, std::int64_t minor);
    std::string uetr();

    std::vector<events::ClusterShape::Member> m_members;  // participants
    std::vector<Actor> m_actors;  // customers, shops, a fee taker per participant, and then any mules
    std::deque<Arriving> m_arriving;
    base::Prng m_prng;
    std::string m_run, m_mark;  // the mark stands for the run in references
    std::uint64_t m_count = 0;
    bool m_last_was_fraud = false;
};

// Uniform random transfers for measuring: each takes from one account and gives to one account at every other participant (with one
// participant: to another account there), so that all N take part and all update.
class BenchTransfers {
  public:
    // `payers`: so many accounts pay it all, 0: any.
    BenchTransfers(std::vector<base::NodeId> participants, std::uint32_t accounts_each, std::uint64_t seed, std::string run, std::uint32_t payers = 0);
    // Accounts [first, first + count) of a participant.
    std::vector<events::AccountLine> accounts(base::NodeId node, std::uint32_t first, std::uint32_t count) const;
    std::uint32_t accounts_each() const { return m_accounts_each; }
    std::int64_t opening_minor() const;
    events::Payment next();

  private:
    std::string account(base::NodeId node, std::uint32_t number) const;
    std::vector<base::NodeId> m_participants;
    std::uint32_t m_accounts_each, m_payers;
    base::Prng m_prng;
    std::string m_run;
    std::uint64_t m_count = 0;
};

using base::make_iban;

}  // namespace indoubt::workload
