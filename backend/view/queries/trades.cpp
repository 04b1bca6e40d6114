// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/queries/trades.h"

#include "base/account_number.h"
#include "base/decimal.h"
#include "base/instrument.h"

namespace indoubt::view {
namespace {

struct TradeSide {
    AccountRow cash, securities;
};

base::Result<TradeSide> trade_side(const FindAccount& find, const events::Party& cash, const std::string& securities,
                                   const std::string& code) {
    if (cash.account.empty() || securities.empty())
        return base::invalid_argument(msg("the buyer and the seller each need a cash account and a securities account"));
    const auto money = find(cash), holding = find({{}, securities, {}});
    if (!money || !holding) return money ? holding.error() : money.error();
    if (money->currency.is_instrument())
        return base::invalid_argument(msg("account %1 holds %2, so it is not a cash account", money->account, money->currency.code()));
    if (!holding->currency.is_instrument() || holding->currency.code() != code)
        return base::invalid_argument(
            msg("account %1 is in %2, so it is not a securities account for \"%3\"", holding->account, holding->currency.code(), code));
    return TradeSide{*money, *holding};
}

base::Result<> check_trade_sides(const TradeSide& buyer, const TradeSide& seller) {
    if (buyer.cash.currency != seller.cash.currency)
        return base::invalid_argument(msg("account %1 is in %2, but %3 is in %4", buyer.cash.account, buyer.cash.currency.code(),
                                          seller.cash.account, seller.cash.currency.code()));
    const auto same = [](const AccountRow& a, const AccountRow& b) { return a.node == b.node && a.account == b.account; };
    if (same(buyer.cash, seller.cash) || same(buyer.securities, seller.securities))
        return base::invalid_argument(msg("the buyer and the seller must have different accounts"));
    const bool swapped = buyer.cash.holder != seller.cash.holder && buyer.securities.holder == seller.cash.holder &&
                         seller.securities.holder == buyer.cash.holder;
    if (swapped)
        return base::invalid_argument(msg("the securities accounts are swapped: %1 would both pay and deliver", buyer.cash.holder));
    return base::Ok{};
}

base::Result<base::Decimal> positive_term(base::Result<base::Decimal> number) {
    if (number && number->digits <= 0) return base::invalid_argument(msg("the quantity and the price must be greater than zero"));
    return number;
}

base::Result<base::Amount> trade_cash(const events::Payment& request, base::Decimal quantity, const AccountRow& account) {
    const base::Amount given = request.amount;
    const bool has_amount = given != base::Amount{};
    if (has_amount && given.currency != account.currency)
        return base::invalid_argument(msg("account %1 is in %2, not %3", account.account, account.currency.code(), given.currency.code()));
    if (request.trade->price.empty()) {
        if (given.minor <= 0) return base::invalid_argument(msg("a trade needs a price or an amount that is greater than zero"));
        return given;
    }
    const auto price = positive_term(base::parse_price(request.trade->price));
    const auto product = price ? base::product_of(quantity, *price) : price;
    if (!product) return product.error();
    const auto cash = base::exact_amount(*product, account.currency);
    if (!cash && has_amount) {  // The parties have agreed on the rounding.
        const auto lower =
            base::exact_amount(base::rounded(*product, account.currency.minor_digits(), base::Rounding::down), account.currency);
        if (lower && given.minor > 0 && (given.minor == lower->minor || given.minor - 1 == lower->minor)) return given;
        return base::invalid_argument(
            msg("quantity times price is %1, but the amount is %2", base::exact_text(*product), base::text(given, true)));
    }
    if (!cash) return base::invalid_argument(msg("quantity times price: %1; specify the agreed amount too", cash.error().message));
    if (has_amount && given != *cash)
        return base::invalid_argument(
            msg("quantity times price is %1, but the amount is %2", base::text(*cash, true), base::text(given, true)));
    return *cash;
}

}  // namespace

events::Leg leg_on(const AccountRow& account, events::LegKind kind, std::int64_t minor) {
    const base::AccountName name = base::parts_of(account.account);
    return {account.node, kind, name.number, {minor, account.currency}, name.bank};
}

events::Party party_of(const AccountRow& account) {
    const base::AccountName name = base::parts_of(account.account);
    return {account.holder, name.number, name.bank};
}

base::Result<events::Payment> expand_trade(events::Payment request, const FindAccount& find) {
    const events::TradeTerms& terms = *request.trade;
    const std::string code = base::normal_code(terms.instrument);
    const auto buyer = trade_side(find, request.debtor, terms.buyer_securities, code);
    const auto seller = trade_side(find, request.creditor, terms.seller_securities, code);
    if (!buyer || !seller) return buyer ? seller.error() : buyer.error();
    if (const auto valid = check_trade_sides(*buyer, *seller); !valid) return valid.error();
    const auto number = positive_term(base::parse_decimal(terms.quantity));
    const auto quantity = number ? base::exact_amount(*number, seller->securities.currency) : number.error();
    const auto cash = quantity ? trade_cash(request, *number, buyer->cash) : quantity;
    if (!cash) return cash.error();

    using enum events::LegKind;
    request.type = events::trade_type;
    request.amount = *cash;
    request.debtor = party_of(buyer->cash);
    request.creditor = party_of(seller->cash);
    request.legs = {leg_on(buyer->cash, debit, cash->minor), leg_on(seller->cash, credit, cash->minor),
                    leg_on(seller->securities, debit, quantity->minor), leg_on(buyer->securities, credit, quantity->minor)};
    if (const auto balanced = events::validate(request); !balanced) return balanced.error();
    return request;
}

}  // namespace indoubt::view
