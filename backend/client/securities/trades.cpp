// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/securities/trades.h"

#include <array>
#include <set>

#include "base/decimal.h"
#include "base/limits.h"
#include "base/plain_text.h"
#include "base/reason_code.h"
#include "client/api/operator_client.h"
#include "client/api/payment_calls.h"
#include "client/securities/stored_payments.h"
#include "events/likeness.h"
#include "payments/files/plain_table.h"
#include "payments/files/text.h"
#include "view/fold/causes/why.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::securities {
namespace {

std::string trade_key(const TradeOrder& order) { return "trade/" + order.id; }

// The date is one of the terms, so a command without one keeps that of its first run. If that cannot be read, the key still guards the
// trade.
Result<std::string> default_date(client::OperatorClient& client, const TradeOrder& order) {
    const auto story = order.date.empty() ? client::story_of(client, {.text = trade_key(order)}) : view::PaymentStory{};
    const events::PaymentPtr earlier = story && story->payment ? story->payment->payment : nullptr;
    if (earlier && earlier->trade && earlier->idempotency_key == trade_key(order)) return earlier->execution_date;
    const auto calendar = client.scheduled("", 1);
    if (!calendar) return calendar.error();
    return calendar->today;
}

// A custodian may hold the securities for either side, but another holder can also mean a mistyped account.
Text holders_warning(const events::Payment& trade, const view::FindAccount& find) {
    const std::string from = find({{}, trade.trade->seller_securities, {}})->holder,
                      to = find({{}, trade.trade->buyer_securities, {}})->holder;
    if (from == trade.creditor.name && to == trade.debtor.name) return {};
    return msg("the holders differ: \"%1\" pays \"%2\", but \"%3\" delivers to \"%4\"", trade.debtor.name, trade.creditor.name, from, to);
}

Result<Trade> planned_trade(const TradeOrder& order, const view::FindAccount& find) {
    if (order.id.empty()) return base::invalid_argument(msg("a trade needs an ID, so that it cannot settle twice"));
    if (!events::day_of(order.date))
        return base::invalid_argument(msg("\"%1\" is not a date of the form YYYY-MM-DD", workload::fitted(order.date, 40)));
    events::Payment request;
    request.idempotency_key = trade_key(order);
    request.refs.reference = order.id;
    request.debtor.account = order.buyer;
    request.creditor.account = order.seller;
    request.execution_date = order.date;
    request.trade = std::make_shared<const events::TradeTerms>(order.terms);
    if (!order.amount.empty()) {
        const auto account = find(request.debtor);
        const auto number = account ? base::parse_decimal(order.amount) : account.error();
        const auto amount = number ? base::exact_amount(*number, account->currency) : number.error();
        if (!amount) return amount.error();
        request.amount = *amount;
    }
    auto payment = view::expand_trade(std::move(request), find);
    if (!payment) return payment.error();
    return Trade{*payment, TradeState::planned, holders_warning(*payment, find)};
}

// What the buyer and the seller lack. The banks' answer would name only the first of the two.
Text shortfalls_of(const events::Payment& trade, const view::FindAccount& find) {
    Text text;
    for (const events::Leg& leg : trade.legs) {
        if (leg.kind != events::LegKind::debit) continue;
        const auto account = find({{}, leg.account, leg.bank});
        if (!account || account->available_minor() >= leg.amount.minor) continue;
        const std::string missing = base::wide_sum_text(base::WideSum{leg.amount.minor} - account->available_minor(), leg.amount.currency);
        client::add_clause(text,
                           leg.amount.currency.is_instrument() ? msg("the seller lacks %1", missing) : msg("the buyer lacks %1", missing));
    }
    return text;
}

Text why_id_is_used(client::OperatorClient& client, const std::string& key) {
    const auto story = client::story_of(client, {.text = key});
    const events::PaymentPtr holder = story && story->payment ? story->payment->payment : nullptr;
    if (holder && holder->idempotency_key == key && !holder->trade)
        return msg("a payment that is not a trade has used the key %1, so this trade has not settled; give it another ID", key);
    return msg("this ID is already settled or scheduled with other terms or another date; check that trade first");
}

void submit_trade(client::OperatorClient& client, Trade& trade, const std::string& actor) {
    events::Payment request = trade.payment;
    request.legs.clear();
    trade.detail = {};
    request.by = workload::fitted(actor, base::limits::text_bytes_max);
    const auto reply = client.submit(request, std::nullopt, client::Wait::decided);
    if (!reply) {
        using enum base::ErrorCode;
        const base::ErrorCode code = reply.error().code;
        const bool refused = code == invalid_argument || code == not_found || code == permission_denied;
        trade.state = refused ? TradeState::rejected : TradeState::unknown;
        trade.detail =
            reply.error().reason == base::ReasonCode::key_reused ? why_id_is_used(client, request.idempotency_key) : reply.error().message;
        return;
    }
    trade.xid = reply->xid;
    if (reply->outcome == events::Outcome::commit) {
        trade.state = reply->duplicate ? TradeState::settled_before : TradeState::settled;
    } else if (!reply->parked_until.empty()) {
        trade.state = reply->held ? TradeState::held : TradeState::waiting;
    } else {
        trade.state = reply->outcome == events::Outcome::abort ? TradeState::rejected : TradeState::unknown;
        trade.detail = reply->text;
    }
}

// Returns false while an attempt is under way or about to start. `attempt` is its newest one, or null.
bool update_trade(Trade& trade, const Schedule& schedule, const view::TransactionPtr& attempt, const view::FindAccount& find) {
    const auto stored = schedule.by_key.find(trade.payment.idempotency_key);
    trade.xid = attempt ? attempt->xid : base::Xid{};
    trade.detail = {};
    if (attempt && view::ended_paid(*attempt)) {
        trade.state = TradeState::settled;
    } else if (attempt && (view::is_pending(*attempt) || view::is_dismissed(*attempt) || view::was_kept(*attempt))) {
        trade.state = view::may_have_paid(*attempt) ? TradeState::unknown : TradeState::rejected;
        trade.detail = msg("%1: %2", attempt->xid.short_text(), view::why(*attempt, {}));
    } else if (trade.payment.execution_date > schedule.today) {
        trade.state = TradeState::scheduled;
    } else if (stored != schedule.by_key.end() && stored->second.state != "waiting" && stored->second.state != "started") {
        trade.state = TradeState::rejected;
        trade.detail = stored->second.reason;
    } else if (const Text lacking = attempt && view::ended_unpaid(*attempt) ? shortfalls_of(trade.payment, find) : Text();
               !lacking.empty()) {
        trade.detail = msg("%1; it is retried until the end of the day", lacking);
    } else {
        trade.detail = msg("it is accepted, but has not finished");
        return false;
    }
    return true;
}

Result<std::size_t> update_trades(client::OperatorClient& client, Trades& trades) {
    const auto schedule = read_schedule(client, "type:trade");
    if (!schedule) return schedule.error();
    std::map<std::string, view::TransactionPtr> attempts;
    const auto read = client.export_payments({.filter = "type:trade since:1d"}, [&](const auto& rows) {
        for (const view::TransactionPtr& row : rows) {
            if (!row->payment->trade) continue;  // A client may give any payment this type and key.
            view::TransactionPtr& newest = attempts[row->payment->idempotency_key];
            if (!row->duplicates_another() && (!newest || newest->begun_hlc < row->begun_hlc)) newest = row;
        }
        return true;
    });
    if (!read) return read.error();
    const view::FindAccount find = account_finder(client);
    std::size_t unfinished = 0;
    for (Trade& trade : trades)
        if (trade.state == TradeState::waiting && !update_trade(trade, *schedule, attempts[trade.payment.idempotency_key], find))
            ++unfinished;
    return unfinished;
}

}  // namespace

std::string_view word(TradeState state) {
    static constexpr std::array words{translatable("planned"),   translatable("settled"), translatable("already settled"),
                                      translatable("scheduled"), translatable("waiting"), translatable("held for review"),
                                      translatable("rejected"),  translatable("unknown")};
    return words.at(static_cast<std::size_t>(state));
}

Result<Trades> plan_trade(client::OperatorClient& client, TradeOrder order) {
    order.id = base::plain_text(order.id);
    for (std::string* number : {&order.terms.quantity, &order.terms.price, &order.amount}) {
        if (number->empty()) continue;
        const auto plain = base::plain_number(*number);
        if (!plain) return plain.error();
        *number = *plain;
    }
    if (order.date.empty() || order.date == "today") {
        const auto date = default_date(client, order);
        if (!date) return date.error();
        order.date = *date;
    }
    const auto trade = planned_trade(order, account_finder(client));
    if (!trade) return trade.error();
    return Trades{*trade};
}

Result<Trades> plan_trade_file(client::OperatorClient& client, const std::string& path) {
    auto rows = workload::read_plain_table(
        path, {{"id", "date", "instrument", "quantity", "buyer", "buyer_securities", "seller", "seller_securities"},
               {"price", "amount"},
               {"quantity", "price", "amount"},
               listed_trades_max});
    if (!rows) return rows.error();
    const view::FindAccount find = account_finder(client);
    std::set<std::string> ids;
    Trades trades;
    for (auto& [line, cells] : *rows) {
        if (!ids.insert(cells["id"]).second) return workload::error_at(line, msg("%1 is listed twice", cells["id"]));
        const events::TradeTerms terms{cells["instrument"], cells["quantity"], cells["price"], cells["buyer_securities"],
                                       cells["seller_securities"]};
        auto trade = planned_trade({cells["id"], cells["buyer"], cells["seller"], terms, cells["amount"], cells["date"]}, find);
        if (!trade) return workload::error_at(line, trade.error().message);
        trades.push_back(std::move(*trade));
    }
    return trades;
}

Result<Trades> settle_trades(client::OperatorClient& client, Trades trades, const std::string& actor) {
    for (Trade& trade : trades) submit_trade(client, trade, actor);
    const auto followed = await_progress([&] { return update_trades(client, trades); });
    for (Trade& trade : trades)
        if (!followed && trade.state == TradeState::waiting) {
            trade.state = TradeState::unknown;
            trade.detail = followed.error().message;
        }
    return trades;
}

}  // namespace indoubt::securities
