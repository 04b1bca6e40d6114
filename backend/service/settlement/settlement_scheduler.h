// SPDX-License-Identifier: GPL-3.0-or-later
// Clearing and settlement, on an operator's request and on schedule. Windows close at 10:00, 14:00 and 18:00 and what is due is paid then.
// If a bank cannot pay, settlement is retried every five minutes. Every step is an ordinary payment (payments/clearing/payments.h), so this
// class has no durable state. Calls wait for payments and must run on a worker.
#pragma once
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <utility>

#include "base/periodic_task.h"
#include "payments/clearing/guarantee.h"
#include "payments/clearing/windows.h"
#include "service/payments/admission.h"
#include "service/settlement/uncleared_search.h"
#include "view/fold/view.h"

namespace indoubt::operators {

struct SettlementOrder {
    enum class Action : std::uint8_t {
        set_agent = 1,
        fund,
        set_cap,
        close_window,
        settle,
        set_credit_line,
        pay_guarantee,
        repay_guarantee,
        adjust
    };
    Action action = Action::settle;
    NodeId bank = {};  // only if needs_bank()
    std::optional<std::int64_t> amount_minor = {};
    std::string currency = {};  // not validated yet
    bool cover = false;         // settle: the guarantee fund first pays what the banks lack, up to the amount if there is one
    std::string actor = {};     // the author of the payments; may be empty
    events::OperatorNote note = {};
    std::string account = {};     // adjust: the amount, which may be negative, is added to its balance
    bool needs_approval = false;  // adjust: the amount is above the approval threshold
    bool by_authenticated = false;

    bool needs_bank() const {
        return action != Action::close_window && action != Action::settle && action != Action::pay_guarantee && action != Action::adjust;
    }
};

// A payment that a SettlementOrder has made.
struct SettlementPayment {
    Progress result;
    events::Amount amount;
    std::string window = {};                           // the window that it closes, or the last one that it settles
    std::vector<clearing::BankStanding> lacking = {};  // the banks that cannot pay what is due
    bool covers = false;                               // the guarantee fund pays for them
};
using SettlementPayments = std::vector<SettlementPayment>;

class SettlementScheduler {
  public:
    SettlementScheduler(Host& host, PaymentAdmission& admission, std::chrono::milliseconds payment_timeout = std::chrono::minutes(1));
    void stop() {
        m_task.stop();
        m_uncleared.stop();
    }

    Result<SettlementPayments> execute(const SettlementOrder& order);
    // Books the correction of a review item (stops.h) at each bank that needs it. After a failure it can be repeated.
    Result<> correct(const std::string& item, bool as_paid, const events::OperatorNote& by);
    Result<std::vector<clearing::Backlog>> uncleared() { return m_uncleared.backlogs(); }
    // Answers the review item of one of those backlogs, and returns the item as it was. After a failure it can be repeated.
    Result<rpcs::RecoveryItem> answer_uncleared(const std::string& item, rpcs::UnclearedAnswer answer, const events::OperatorNote& by);

    using Stops = std::map<std::string, Text>;  // by currency code
    // Where settlement is stopped, as of a few seconds ago, or has failed again after a retry. Quick.
    Stops stops() const;

  private:
    using Currency = base::Currency;
    enum class Step : std::uint8_t { close, settle };

    static base::Error not_set_up();
    Result<> dispatch(const SettlementOrder& order, SettlementPayments& made);

    void by_itself();
    void open_missing();
    Result<> make_agent(NodeId agent, const events::OperatorNote& by);
    Result<> open_accounts(NodeId agent, const events::OperatorNote& by);
    Result<> fund(const SettlementOrder& order, SettlementPayments& made);
    Result<> set_bound(const SettlementOrder& order);                                                // a bank's cap or credit line
    Result<> pay_to_guarantee(NodeId bank, const SettlementOrder& order, SettlementPayments& made);  // without a bank: from outside
    Result<clearing::Guarantee> guarantee(NodeId agent, Currency currency, const std::vector<NodeId>& banks);  // opens what is missing
    // Returns false if the fund has not paid; its payment in `made` says why.
    Result<bool> cover_lack(const clearing::Standing& standing, const SettlementOrder& order, SettlementPayments& made);
    // Runs the step for every currency that needs it. A failure in one currency does not stop the others; the first error is returned.
    Result<> carry_out(Step step, const SettlementOrder& order, SettlementPayments& made);
    Result<view::View> view_to_act_on();
    Result<clearing::Standing> checked_standing(Currency currency);
    Result<> carry_out_in(Currency currency, Step step, const SettlementOrder& order, SettlementPayments& made);
    void note_attempt(Currency currency, Step step, const Text& failure);  // empty: it has succeeded
    void close_by_itself(bool first_try);
    Result<> close(const clearing::Standing& standing, const std::string& actor, SettlementPayments& made);
    Result<> settle(const clearing::Standing& standing, const std::string& actor, SettlementPayments& made);
    Result<> adjust(const SettlementOrder& order, SettlementPayments& made);
    Progress pay(events::Payment payment, const std::string& actor);

    Result<std::string> key_of_order(const std::string& kind, const SettlementOrder& order);
    bool has_paid(const std::string& key);  // or may have
    // Whether a new payment can have the key. Fails if the key's payment has changed after `cut_hlc`, the time of the balances in use.
    Result<bool> is_unspent(const std::string& key, std::int64_t cut_hlc);
    Result<std::string> unspent_key(const std::string& key, std::int64_t cut_hlc);  // `key`, or else with "-2", "-3" and so on

    void find_stops();
    Stops firing_stops(const std::string& currency) const;  // empty: all currencies

    Host& m_host;
    PaymentAdmission& m_admission;
    const std::chrono::milliseconds m_payment_timeout;
    std::mutex m_turn;          // serialises clearing payments, because each depends on the previous one
    std::int64_t m_minute = 0;  // the minute of the day at the last run; used by m_task only
    // The currencies whose automatic window close is still pending, and the time of the next attempt. Guarded by m_turn.
    std::set<Currency> m_unclosed;
    std::int64_t m_close_at_ns = 0;
    // When to retry the settlement of amounts that may still be due, also after a start; 0 if there are none. Guarded by m_turn.
    std::int64_t m_again_at_ns;

    struct Failure {
        std::int64_t since_ns = 0;
        Text why = {};
        bool lasts = false;  // It has failed again after the pause between automatic attempts.
    };
    mutable std::mutex m_stops_mutex;  // guards the next two members
    std::optional<Stops> m_stops;      // empty while they are unknown
    std::map<std::pair<Currency, Step>, Failure> m_failures;
    UnclearedSearch m_uncleared{m_host};
    base::PeriodicTask m_task;
};

}  // namespace indoubt::operators
