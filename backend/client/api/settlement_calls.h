// SPDX-License-Identifier: GPL-3.0-or-later
// What banks owe each other, and settling it, as the client interface has it (operator_client.h). Calls block up to their deadline.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/text.h"
#include "client/api/operator_client.h"

namespace indoubt::client {

struct BankPosition {  // minor units
    NodeId bank;
    std::string title;
    std::int64_t owes_minor = 0;                        // below zero it is owed
    std::int64_t due_minor = 0;                         // of that, in closed windows
    std::int64_t may_owe_minor = 0, may_get_minor = 0;  // more, or less, by payments under way
    std::optional<std::int64_t> money_minor;            // at the agent; nothing: not known
    std::int64_t cap_minor = 0;                         // the most that it may owe; 0: any amount
    std::int64_t credit_minor = 0;                      // so far its account at the agent may go below zero
    std::int64_t lacks_minor = 0;                       // of what is due, with its money and that credit line
    std::int64_t owes_fund_minor = 0;                   // the guarantee fund has paid this for it
};
struct BankFlow {
    NodeId from, to;
    std::int64_t minor = 0;
};
struct ClearingWindow {
    std::string number;
    std::int64_t due_minor = 0, closed_hlc = 0, settled_hlc = 0;  // settled: 0, it is not
};
struct CurrencyPositions {
    base::Currency currency;
    std::string state;  // settled, open, due, short
    std::vector<BankPosition> banks;
    std::vector<BankFlow> flows;          // before netting; empty too if they are not known
    std::vector<ClearingWindow> windows;  // newest first
    std::int64_t guarantee_minor = 0;     // the guarantee fund can pay so much
};
struct PositionList {
    NodeId agent;  // empty: nobody has set up settlement
    std::vector<CurrencyPositions> currencies;
    Coverages coverage;
};

// A cap of 0 is none. With this one a bank can be paid, and sends only what it is owed.
inline constexpr std::int64_t least_cap_minor = 1;

// Numbered as v1::SettlementAction, which says what each does.
enum class SettleAction : std::uint8_t { agent = 1, fund, cap, close_window, settle, credit, guarantee, repay };
struct SettleOrder {
    SettleAction action = SettleAction::settle;
    NodeId bank;                                           // agent, fund, cap, credit, repay
    base::Amount amount;                                   // fund, cap, credit, guarantee, repay; with `cover` the most for that
    std::string actor, reason = {}, idempotency_key = {};  // without a key each call is an intent of its own
    bool cover = false;                                    // settle: the guarantee fund first pays what banks lack
};
struct SettlementPayment {
    Xid xid;
    std::string window;
    base::Amount amount;
    events::Outcome outcome = events::Outcome::none;
    Text text;                          // why it was aborted
    std::vector<BankPosition> lacking;  // who cannot pay what is due
    bool covers = false;                // the guarantee fund pays for them with it
};
struct SettleResult {
    std::vector<SettlementPayment> payments;  // empty: there was nothing to do
    Coverages coverage;
};

class SettlementCalls {
  public:
    virtual ~SettlementCalls() = default;
    Result<PositionList> positions() { return positions_of({}); }
    virtual Result<PositionList> positions_of(const std::string& /*filter*/) { return none(); }  // of the banks that fit
    virtual Result<SettleResult> settle(const SettleOrder& /*order*/) { return none(); }

  private:
    static base::Error none() { return {base::ErrorCode::unimplemented, msg("settlement requires a running cluster")}; }
};

}  // namespace indoubt::client
