// SPDX-License-Identifier: GPL-3.0-or-later
// The requests and replies of GetPositions and Settle (settlement.proto). Amounts are in minor units.
#pragma once
#include <optional>

#include "base/money.h"
#include "events/event.h"
#include "rpcs/common.h"

namespace indoubt::rpcs {

struct BankPosition {
    NodeId bank;
    std::string title;
    std::int64_t owes_minor = 0;                        // negative if the bank is owed money
    std::int64_t due_minor = 0;                         // the part of that in closed windows
    std::int64_t may_owe_minor = 0, may_get_minor = 0;  // what payments in progress would add or subtract
    std::optional<std::int64_t> money_minor;            // its balance at the agent, if that is known
    std::int64_t cap_minor = 0;                         // the most that it may owe; 0 means any amount
    std::int64_t credit_minor = 0;                      // its credit line at the agent
    std::int64_t lacks_minor = 0;                       // what is due beyond its balance and its credit line
    std::int64_t owes_fund_minor = 0;                   // what the guarantee fund has paid for it
};

template <class V>
constexpr void visit_fields(V& v, In<V, BankPosition>& x) {
    v.node(1, "bank", x.bank);
    v.text(2, "title", x.title);
    v.zigzag(3, "owes_minor", x.owes_minor);
    v.zigzag(4, "due_minor", x.due_minor);
    v.zigzag(5, "may_owe_minor", x.may_owe_minor);
    v.zigzag(6, "may_get_minor", x.may_get_minor);
    v.optional_zigzag(7, "money_minor", x.money_minor);
    v.zigzag(8, "cap_minor", x.cap_minor);
    v.zigzag(9, "credit_minor", x.credit_minor);
    v.zigzag(10, "lacks_minor", x.lacks_minor);
    v.zigzag(11, "owes_fund_minor", x.owes_fund_minor);
}

struct BankFlow {
    NodeId from, to;
    std::int64_t minor = 0;
};

template <class V>
constexpr void visit_fields(V& v, In<V, BankFlow>& x) {
    v.node(1, "from", x.from);
    v.node(2, "to", x.to);
    v.zigzag(3, "minor", x.minor);
}

struct ClearingWindow {
    std::string number;
    std::int64_t due_minor = 0, closed_hlc = 0;
    std::int64_t settled_hlc = 0;  // 0 until it is settled
};

template <class V>
constexpr void visit_fields(V& v, In<V, ClearingWindow>& x) {
    v.text(1, "number", x.number);
    v.zigzag(2, "due_minor", x.due_minor);
    v.fixed(3, "closed_hlc", x.closed_hlc);
    v.fixed(4, "settled_hlc", x.settled_hlc);
}

struct CurrencyPositions {
    base::Currency currency;
    std::string state;  // "settled", "open", "due", or "short" if a bank cannot pay what is due
    std::int64_t guarantee_minor = 0;
    std::vector<BankPosition> banks = {};      // those that match the filter
    std::vector<BankFlow> flows = {};          // from and to those banks, before netting; empty if they are not known
    std::vector<ClearingWindow> windows = {};  // the most recent closed ones, newest first
    Text stop = {};                            // why no window can be closed or settled now; empty if one can
    bool awaits_correction = false;            // a dismissed payment in this currency has a review item
};

template <class V>
constexpr void visit_fields(V& v, In<V, CurrencyPositions>& x) {
    v.currency(1, "currency", x.currency);
    v.text(2, "state", x.state);
    v.list(3, "banks", x.banks, rows_max);
    v.list(4, "flows", x.flows, rows_max);
    v.list(5, "windows", x.windows, rows_max);
    v.zigzag(6, "guarantee_minor", x.guarantee_minor);
    v.text(7, "stop", x.stop);
    v.ids(8, "stop_ids", x.stop);
    v.flag(9, "awaits_correction", x.awaits_correction);
}

struct PositionList {
    NodeId agent;                                    // empty if settlement is not set up
    std::vector<CurrencyPositions> currencies = {};  // only those in which a bank matches the filter
    Coverages coverage = {};
};

template <class V>
constexpr void visit_fields(V& v, In<V, PositionList>& x) {
    v.node(1, "agent", x.agent);
    v.list(2, "currencies", x.currencies, rows_max);
    v.list(3, "coverage", x.coverage, rows_max);
}

struct PositionQuery {
    static constexpr std::string_view method = "GetPositions";
    using Reply = PositionList;
    std::string filter;
};

template <class V>
constexpr void visit_fields(V& v, In<V, PositionQuery>& x) {
    v.text(1, "filter", x.filter);
}

struct SettlementPayment {
    base::Xid xid;
    std::string window;
    base::Amount amount;
    events::Outcome outcome = events::Outcome::none;
    Text text;                               // why it was aborted
    bool covers = false;                     // with it, the guarantee fund pays for the banks in `lacking`
    std::vector<BankPosition> lacking = {};  // the banks that cannot pay what is due
};

template <class V>
constexpr void visit_fields(V& v, In<V, SettlementPayment>& x) {
    v.part(1, "xid", x.xid, [] { return true; });
    v.text(2, "window", x.window);
    v.part(3, "amount", x.amount, [] { return true; });
    v.word(4, "outcome", x.outcome, 2);
    v.text(5, "text", x.text);
    v.list(6, "lacking", x.lacking, rows_max);
    v.flag(7, "covers", x.covers);
    v.ids(8, "text_ids", x.text);
}

struct SettleResult {
    std::vector<SettlementPayment> payments;  // empty if there was nothing to do
    Coverages coverage;
};

template <class V>
constexpr void visit_fields(V& v, In<V, SettleResult>& x) {
    v.list(1, "payments", x.payments, rows_max);
    v.list(2, "coverage", x.coverage, rows_max);
}

// It has the numbers of v1::SettlementAction, which describes the actions.
enum class SettleAction : std::uint8_t { agent = 1, fund, cap, close_window, settle, credit, guarantee, repay, adjust };

struct SettleOrder {
    static constexpr std::string_view method = "Settle";
    using Reply = SettleResult;
    SettleAction action = SettleAction::settle;
    NodeId bank;          // for agent, fund, cap, credit and repay
    base::Amount amount;  // for fund, cap, credit, guarantee and repay; with `cover`, the most that the guarantee fund pays
    std::string actor, reason = {}, idempotency_key = {};
    bool cover = false;        // for settle: the guarantee fund first pays what banks lack
    std::string account = {};  // for adjust: `amount`, which may be negative, is added to its balance
};

template <class V>
constexpr void visit_fields(V& v, In<V, SettleOrder>& x) {
    v.kind(1, "action", x.action, static_cast<int>(SettleAction::adjust));
    v.node(2, "bank", x.bank);
    if (V::fills || !x.amount.currency.empty()) v.part(3, "amount", x.amount);
    v.text(4, "actor", x.actor);
    v.text(5, "reason", x.reason);
    v.text(6, "idempotency_key", x.idempotency_key);
    v.flag(7, "cover", x.cover);
    v.text(8, "account", x.account);
}

}  // namespace indoubt::rpcs
