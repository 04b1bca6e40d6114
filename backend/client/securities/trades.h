// SPDX-License-Identifier: GPL-3.0-or-later
// Previews and settles trades, for the command line and the console. The functions block.
#pragma once
#include "client/api/replies.h"
#include "payments/files/table_file.h"

namespace indoubt::securities {

inline constexpr std::size_t listed_trades_max = 5000;

struct TradeOrder {
    std::string id;             // The same ID never settles twice.
    std::string buyer, seller;  // their cash accounts
    events::TradeTerms terms;
    std::string amount, date;  // An empty date is that of the earlier trade with this ID, or else today.
};

enum class TradeState : std::uint8_t { planned, settled, settled_before, scheduled, waiting, held, rejected, unknown };
std::string_view word(TradeState state);

struct Trade {
    events::Payment payment;  // with the legs that the service will derive
    TradeState state = TradeState::planned;
    Text detail = {};  // For a planned trade, these are its notes.
    base::Xid xid = {};
    Text other_holder = {};  // the evidence of that doubt; empty if there is none, or if the trade will not settle again

    bool needs_attention() const { return state >= TradeState::waiting || !detail.empty(); }
    base::Amount quantity() const { return payment.legs.back().amount; }
};
using Trades = std::vector<Trade>;

// The numbers of the order may have a regional format. `form` has no path, and only takes the doubts and their answers.
base::Result<Trades> plan_trade(client::OperatorClient& client, TradeOrder order, workload::TableFile& form);
// One invalid row refuses the whole file.
base::Result<Trades> plan_trade_file(client::OperatorClient& client, workload::TableFile& file);
// Submits the trades in their order, and waits briefly for those that are due.
base::Result<Trades> settle_trades(client::OperatorClient& client, Trades trades, const std::string& actor);

}  // namespace indoubt::securities
