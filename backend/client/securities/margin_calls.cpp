// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/securities/margin_calls.h"

#include <set>
#include "base/check.h"
#include "base/decimal.h"
#include "base/instrument.h"
#include "events/likeness.h"
#include "payments/files/plain_table.h"
#include "payments/files/text.h"
#include "view/fold/accounts/account_identity.h"

namespace indoubt::securities {
namespace {

using base::Decimal;
using base::Result;
using MarginCells = std::map<std::string, std::string>;

class MarginCalculator {
  public:
    MarginCalculator(view::AccountRow house, const view::FindAccount& find) : m_day{{}, std::move(house), {}}, m_find(find) {}

    Result<> add_price(const MarginCells& cells) {
        const std::string& date = cells.at("date");
        if (!events::day_of(date))
            return base::invalid_argument(msg("\"%1\" is not a date of the form YYYY-MM-DD", workload::fitted(date, 40)));
        if (!m_day.date.empty() && date != m_day.date)
            return base::invalid_argument(msg("the file has prices of both %1 and %2", m_day.date, date));
        m_day.date = date;
        const Contract contract{base::normal_code(cells.at("currency")), number(cells, "previous_price"), number(cells, "price"),
                                number(cells, "multiplier")};
        if (contract.multiplier.digits <= 0) return base::invalid_argument(msg("the multiplier must be greater than zero"));
        if (!m_contracts.emplace(base::normal_code(cells.at("contract")), contract).second)
            return base::invalid_argument(msg("%1 is listed twice", cells.at("contract")));
        return base::Ok{};
    }

    Result<> add_position(const MarginCells& cells) {
        const auto found = m_contracts.find(base::normal_code(cells.at("contract")));
        if (found == m_contracts.end()) return base::invalid_argument(msg("the contract %1 has no price", cells.at("contract")));
        Contract& contract = found->second;
        const auto account = member_account(cells.at("member"), contract);
        if (!account) return account.error();
        const Decimal quantity = number(cells, "quantity");
        if (quantity.scale != 0) return base::invalid_argument(msg("the quantity must be a whole number of contracts"));
        const bool carried = cells.at("trade_price").empty();
        const view::AccountId id{account->node, account->account};
        if (carried && !contract.holders.insert(id).second)
            return base::invalid_argument(msg("%1 has two positions in %2; list their net quantity once", account->account, found->first));
        const Decimal start = carried ? contract.previous : number(cells, "trade_price");
        auto gain = base::sum_of(contract.price, {-start.digits, start.scale});
        for (const Decimal factor : {quantity, contract.multiplier})
            if (gain) gain = base::product_of(*gain, factor);
        Member& member = m_members.try_emplace(id, Member{*account}).first->second;
        if (m_members.size() > margin_members_max)
            return base::invalid_argument(msg("a margin run can have at most %1 members", margin_members_max));
        for (Decimal* total : {&member.gain, &contract.gain}) {
            const auto sum = gain ? base::sum_of(*total, *gain) : gain;
            if (!sum) return sum.error();
            *total = *sum;
        }
        return base::Ok{};
    }

    Result<MarginDay> finish() {
        for (const auto& [name, contract] : m_contracts)
            if (contract.gain.digits != 0)
                return base::invalid_argument(msg("the amounts for %1 sum to %2 %3 instead of zero; a position is missing or wrong", name,
                                                  base::exact_text(contract.gain), contract.currency));
        base::WideSum total = 0;
        for (const auto& [id, member] : m_members) {
            const auto due = base::exact_amount(member.gain, m_day.house.currency);
            if (!due) return base::invalid_argument(msg("%1: %2", id.name, due.error().message));
            m_day.calls.push_back({member.account, due->minor});
            total += due->minor;
        }
        INDOUBT_CHECK(total == 0, "the variation margin of all members sums to zero");
        return m_day;
    }

  private:
    struct Contract {
        std::string currency;
        Decimal previous, price, multiplier, gain = {};
        std::set<view::AccountId> holders = {};
    };
    struct Member {
        view::AccountRow account;
        Decimal gain = {};
    };

    // The reader of the table has checked the numbers.
    static Decimal number(const MarginCells& cells, const char* column) { return *base::parse_decimal(cells.at(column)); }

    Result<view::AccountRow> member_account(const std::string& name, const Contract& contract) const {
        const auto member = m_find({{}, name, {}});
        if (!member) return member.error();
        if (member->node == m_day.house.node && member->account == m_day.house.account)
            return base::invalid_argument(msg("the clearing house cannot be its own member"));
        for (const view::AccountRow* account : {&m_day.house, &*member})
            if (account->currency.code() != contract.currency)
                return base::invalid_argument(
                    msg("account %1 is in %2, not %3", account->account, account->currency.code(), contract.currency));
        return *member;
    }

    MarginDay m_day;
    const view::FindAccount& m_find;
    std::map<std::string, Contract> m_contracts;
    std::map<view::AccountId, Member> m_members;
};

Result<> read_margin_rows(const std::string& path, const workload::TableFormat& format,
                          const std::function<Result<>(const MarginCells&)>& add) {
    const auto rows = workload::read_plain_table(path, format);
    if (!rows) return base::Error{rows.error().code, msg("%1: %2", path, rows.error().message)};
    for (const auto& [line, cells] : *rows)
        if (const auto added = add(cells); !added)
            return base::Error{added.error().code, msg("%1: %2", path, workload::at_line(line, added.error().message))};
    return base::Ok{};
}

}  // namespace

Result<MarginDay> calculate_margin(const std::string& house, const std::string& positions_path, const std::string& prices_path,
                                   const view::FindAccount& find) {
    const workload::TableFormat prices{{"date", "contract", "currency", "multiplier", "previous_price", "price"},
                                       {},
                                       {"multiplier", "previous_price", "price"},
                                       positions_max};
    const workload::TableFormat positions{{"member", "contract", "quantity"}, {"trade_price"}, {"quantity", "trade_price"}, positions_max};
    const auto account = find({{}, house, {}});
    if (!account) return account.error();
    if (account->currency.is_instrument() || account->kind != events::AccountKind::current)
        return base::invalid_argument(msg("the clearing house needs a current account in a currency"));
    MarginCalculator calculator(*account, find);
    auto read = read_margin_rows(prices_path, prices, [&](const MarginCells& cells) { return calculator.add_price(cells); });
    if (read) read = read_margin_rows(positions_path, positions, [&](const MarginCells& cells) { return calculator.add_position(cells); });
    return read ? calculator.finish() : read.error();
}

}  // namespace indoubt::securities
