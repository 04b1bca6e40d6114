// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/securities/trades.h"

#include <array>
#include <cctype>
#include <set>

#include "base/decimal.h"
#include "base/instrument.h"
#include "base/limits.h"
#include "base/plain_text.h"
#include "base/reason_code.h"
#include "client/api/operator_client.h"
#include "client/api/payment_calls.h"
#include "client/securities/stored_payments.h"
#include "events/likeness.h"
#include "payments/files/plain_table.h"
#include "payments/files/text.h"
#include "view/fold/accounts/account_identity.h"
#include "view/fold/causes/why.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::securities {
namespace {

std::string trade_key(const TradeOrder& order) { return "trade/" + order.id; }

// The payment or stored request with the key of this trade, or null.
Result<view::TransactionPtr> earlier_with_key(client::OperatorClient& client, const std::string& key) {
    const auto story = client::story_of(client, {.exact_key = key});
    if (!story && story.error().code != base::ErrorCode::not_found) return story.error();
    const view::TransactionPtr found = story ? story->payment : nullptr;
    return found && found->payment ? found : nullptr;
}

// The date is one of the terms, so a command without one keeps that of its first run. If that cannot be read, the key still guards the
// trade.
std::string default_date(client::OperatorClient& client, const TradeOrder& order, const std::string& today) {
    const auto earlier = order.date.empty() ? earlier_with_key(client, trade_key(order)) : view::TransactionPtr();
    return earlier && *earlier && (*earlier)->payment->trade ? (*earlier)->payment->execution_date : today;
}

// `holder` has the key of the trade, or is null if it is unknown.
Text why_id_is_used(const events::Payment* holder) {
    if (holder && !holder->trade)
        return msg("a payment that is not a trade has used the key %1, so this trade has not settled; give it another ID",
                   holder->idempotency_key);
    return msg("this ID is already settled or scheduled with other terms or another date; check that trade first");
}

// A custodian may hold the securities for either side, but another holder can also mean a mistyped account.
Text holders_doubt(const events::Payment& trade, const view::FindAccount& find) {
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
    return Trade{*payment, TradeState::planned, {}, {}, holders_doubt(*payment, find)};
}

bool has_same_terms(const events::Payment& earlier, const events::Payment& trade) {
    return earlier.trade && earlier.execution_date == trade.execution_date &&
           std::ranges::all_of(trade.legs, [&](const events::Leg& leg) { return std::ranges::contains(earlier.legs, leg); });
}

// Notes what will keep the trade from settling. `earlier` has used its key, or is null.
void forecast_trade(const events::Payment* earlier, const view::FindAccount& find, const std::string& today, Trade& trade) {
    events::Payment& payment = trade.payment;
    if (earlier) {
        const events::Payment& used = *earlier;
        trade.other_holder = {};
        if (!has_same_terms(used, payment)) return client::add_clause(trade.detail, why_id_is_used(&used));
        payment.trade = used.trade;  // A workbook has 12.05 for 12.050, but the cluster compares the texts.
        return client::add_clause(trade.detail, msg("this ID is already settled or scheduled, and will not settle again"));
    }
    if (payment.execution_date < today)
        client::add_clause(trade.detail, msg("the settlement date %1 is in the past", payment.execution_date));
    for (const events::Leg& leg : payment.legs) {
        const auto account = find({{}, leg.account, leg.bank});
        const events::AccountState state = account ? account->state : events::AccountState::open;
        if (state != events::AccountState::open && (state != events::AccountState::no_payments_out || leg.kind == events::LegKind::debit))
            client::add_clause(trade.detail, msg("account %1 is marked \"%2\"", account->account, base::term(events::word(state))));
    }
}

// One search finds all earlier payments, because their keys begin alike. The cluster checks everything again.
void forecast_trades(client::OperatorClient& client, const view::FindAccount& find, const std::string& today, Trades& trades) {
    std::map<std::string, events::PaymentPtr> earlier;
    std::string prefix = trades.front().payment.idempotency_key;
    for (const Trade& trade : trades) {
        earlier[trade.payment.idempotency_key];
        prefix.erase(std::ranges::mismatch(prefix, trade.payment.idempotency_key).in1, prefix.end());
    }
    prefix.erase(std::ranges::find_if(prefix, [](unsigned char c) { return std::isalnum(c) == 0 && c != '/' && c != '-'; }), prefix.end());
    const auto read = client.export_payments({.filter = "ref:" + prefix + "*", .scope = view::Scope::payments}, [&](const auto& rows) {
        for (const view::TransactionPtr& row : rows)
            if (row->payment && earlier.contains(row->payment->idempotency_key) && view::may_have_paid(*row))
                earlier[row->payment->idempotency_key] = row->payment;
        return true;
    });
    const Text unknown = !read ? read.error().message : read->complete_until.exact() ? Text() : view::cause_text(read->complete_until);
    for (Trade& trade : trades) {
        const events::PaymentPtr& used = earlier[trade.payment.idempotency_key];
        if (!used && !unknown.empty()) client::add_clause(trade.detail, msg("it is unknown whether this ID was used: %1", unknown));
        forecast_trade(used.get(), find, today, trade);
    }
}

// A percentage of a percentage is wrong by a factor of 100.
bool is_far_from_par(const std::string& price) {
    constexpr int least = 20, most = 200;
    const long whole = std::strtol(price.c_str(), nullptr, 10);
    return price.ends_with('%') && (whole < least || whole >= most);
}

// One answer covers all trades, so the evidence names several.
Result<> raise_doubts(const Trades& trades, workload::TableFile& file) {
    constexpr std::size_t named_max = 5;
    std::map<base::DoubtKind, std::vector<Text>> evidence;
    for (const Trade& trade : trades) {
        const std::string &id = trade.payment.refs.reference, &price = trade.payment.trade->price;
        if (!trade.other_holder.empty()) evidence[base::DoubtKind::other_holder].push_back(msg("%1: %2", id, trade.other_holder));
        if (is_far_from_par(price))
            evidence[base::DoubtKind::large_move].push_back(msg("%1: the price is far from 100 percent of the face value", id));
    }
    for (auto& [kind, texts] : evidence) {
        if (const std::size_t all = texts.size(); all > named_max) {
            texts.resize(named_max);
            texts.push_back(msg("and %1 more", all - named_max));
        }
        if (auto answered = file.raise({kind, base::join(texts)}); !answered) return answered;
    }
    return base::Ok{};
}

// A bond's price without its percent sign is wrong by a factor of 100.
class PercentPrices {
  public:
    Result<> add(const events::TradeTerms& terms) {
        const bool percent = terms.price.ends_with('%');
        if (terms.price.empty()) return base::Ok{};
        if (m_in_percent.try_emplace(base::normal_code(terms.instrument), percent).first->second != percent)
            return base::invalid_argument(msg("only some prices of %1 are percentages", terms.instrument));
        return base::Ok{};
    }

  private:
    std::map<std::string, bool> m_in_percent;  // by instrument
};

Result<TradeOrder> trade_in_row(workload::TableRow& row, const view::FindAccount& find) {
    TradeOrder order{row.text("id"),
                     row.text("buyer"),
                     row.text("seller"),
                     {row.text("instrument"), {}, {}, row.text("buyer_securities"), row.text("seller_securities")},
                     {},
                     row.text("date")};
    const auto cash = find({{}, order.buyer, {}}), holding = find({{}, order.terms.buyer_securities, {}});
    if (!cash || !holding) return cash ? holding.error() : cash.error();
    const auto quantity = row.quantity("quantity", holding->currency.minor_digits());
    const auto price = quantity ? row.price("price", cash->currency) : quantity;
    const auto amount = price ? row.amount("amount", cash->currency) : price.error();
    if (!amount) return amount.error();
    order.terms.quantity = *quantity;
    order.terms.price = *price;
    if (!row.text("amount").empty()) order.amount = base::decimal_text(amount->minor, cash->currency.minor_digits());
    return order;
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

// The order of trades matters only at an account that cannot cover all its debits, or that has a ceiling or a daily limit. A trade must
// wait if it uses such an account, and so does one of those that were sent since the last wait.
std::vector<bool> dependent_trades(const Trades& trades, const view::FindAccount& find) {
    std::map<view::AccountId, base::WideSum> debits;
    for (const Trade& trade : trades)
        for (const events::Leg& leg : trade.payment.legs)
            if (events::takes(leg.kind)) debits[view::identity_of(leg)] += leg.amount.minor;
    const auto is_scarce = [&](const events::Leg& leg) {
        const auto account = find({{}, leg.account, leg.bank});
        return !account || debits[view::identity_of(leg)] > account->available_minor() || account->ceiling_minor != 0 ||
               account->day_limit_minor != 0;
    };
    std::vector<bool> must_wait;
    std::set<view::AccountId> in_use;
    for (const Trade& trade : trades) {
        const auto& legs = trade.payment.legs;
        must_wait.push_back(std::ranges::any_of(legs, [&](const events::Leg& leg) { return in_use.contains(view::identity_of(leg)); }));
        if (must_wait.back()) in_use.clear();
        for (const events::Leg& leg : legs)
            if (is_scarce(leg)) in_use.insert(view::identity_of(leg));
    }
    return must_wait;
}

void take_reply(client::OperatorClient& client, const Result<client::SubmitReply>& reply, Trade& trade) {
    trade.detail = {};
    if (!reply) {
        using enum base::ErrorCode;
        const base::ErrorCode code = reply.error().code;
        const bool refused = code == invalid_argument || code == not_found || code == permission_denied;
        trade.state = refused ? TradeState::rejected : TradeState::unknown;
        trade.detail = reply.error().message;
        if (reply.error().reason == base::ReasonCode::key_reused) {
            const auto holder = earlier_with_key(client, trade.payment.idempotency_key);
            trade.detail = why_id_is_used(holder && *holder ? (*holder)->payment.get() : nullptr);
        }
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

Result<Trades> plan_trade(client::OperatorClient& client, TradeOrder order, workload::TableFile& form) {
    form.notes.clear();
    form.choices.clear();
    order.id = base::plain_text(order.id);
    for (std::string* number : {&order.terms.quantity, &order.terms.price, &order.amount}) {
        if (number->empty()) continue;
        const auto plain = base::plain_number(*number);
        if (!plain) return plain.error();
        *number = *plain;
    }
    const auto calendar = client.scheduled("", 1);
    if (!calendar) return calendar.error();
    if (order.date.empty() || order.date == "today") order.date = default_date(client, order, calendar->today);
    const view::FindAccount find = account_finder(client);
    auto trade = planned_trade(order, find);
    if (!trade) return trade.error();
    Trades trades{*trade};
    forecast_trades(client, find, calendar->today, trades);
    if (auto answered = raise_doubts(trades, form); !answered) return answered.error();
    return trades;
}

Result<Trades> plan_trade_file(client::OperatorClient& client, workload::TableFile& file) {
    using enum workload::CellRole;
    constexpr auto optional = workload::TableColumn::Need::none;
    const workload::TableFormat format{{{"id"},
                                        {"date", date},
                                        {"instrument"},
                                        {"quantity", number},
                                        {"price", price, optional},
                                        {"amount", number, optional},
                                        {"buyer", account},
                                        {"buyer_securities", account},
                                        {"seller", account},
                                        {"seller_securities", account}},
                                       listed_trades_max};
    const view::FindAccount find = account_finder(client);
    std::set<std::string> ids;
    PercentPrices prices;
    Trades trades;
    const auto read = workload::read_plain_table(file, format, [&](workload::TableRow& row) -> Result<> {
        if (!ids.insert(row.text("id")).second) return base::invalid_argument(msg("%1 is listed twice", row.text("id")));
        const auto order = trade_in_row(row, find);
        auto trade = order ? planned_trade(*order, find) : order.error();
        if (!trade) return trade.error();
        trades.push_back(std::move(*trade));
        return prices.add(order->terms);
    });
    const auto calendar = read ? client.scheduled("", 1) : read.error();
    if (!calendar) return calendar.error();
    forecast_trades(client, find, calendar->today, trades);
    if (auto answered = raise_doubts(trades, file); !answered) return answered.error();
    return trades;
}

Result<Trades> settle_trades(client::OperatorClient& client, Trades trades, const std::string& actor) {
    std::vector<events::Payment> requests;
    for (const Trade& trade : trades) {
        events::Payment& request = requests.emplace_back(trade.payment);
        request.legs.clear();
        request.by = workload::fitted(actor, base::limits::text_bytes_max);
    }
    const auto replies = submit_all(client, requests, dependent_trades(trades, account_finder(client)));
    for (std::size_t i = 0; i < trades.size(); ++i) take_reply(client, replies[i], trades[i]);
    const auto followed = await_progress([&] { return update_trades(client, trades); });
    for (Trade& trade : trades)
        if (!followed && trade.state == TradeState::waiting) {
            trade.state = TradeState::unknown;
            trade.detail = followed.error().message;
        }
    return trades;
}

}  // namespace indoubt::securities
