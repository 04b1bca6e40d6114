// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/securities/margin_calls.h"

#include <set>

#include "base/check.h"
#include "base/encoding.h"
#include "base/hash.h"
#include "base/instrument.h"
#include "payments/files/plain_table.h"
#include "payments/files/row_widths.h"
#include "payments/files/text.h"
#include "view/fold/accounts/account_identity.h"

namespace indoubt::securities {
namespace {

using base::Decimal;
using base::Result;

constexpr int plausible_move_percent = 20;
constexpr std::size_t table_bytes_max = 16U << 20;

struct Price {
    std::string written;  // as a plain number
    Decimal value;
};

Result<Decimal> change_of(const Price& from, const Price& to) { return base::sum_of(to.value, {-from.value.digits, from.value.scale}); }

bool is_large_move(const Price& from, const Price& to) {
    const auto times = [](Decimal number, int factor) { return base::product_of(number, {number.digits < 0 ? -factor : factor, 0}); };
    const auto change = change_of(from, to);
    const auto moved = change ? times(*change, 100) : change, allowed = times(from.value, -plausible_move_percent);
    const auto excess = moved && allowed ? base::sum_of(*moved, *allowed) : base::Error{};
    return !excess || excess->digits > 0;
}

Result<Decimal> count_in(workload::TableRow& row, std::string_view column) {
    const auto plain = row.quantity(column);
    return plain ? base::parse_decimal(*plain) : plain.error();
}

base::Error in_margin_file(const workload::TableFile& file, const base::Error& error) {
    return {error.code, msg("%1: %2", file.path, error.message)};
}

class MarginCalculator {
  public:
    MarginCalculator(view::AccountRow house, workload::TableFile& positions, workload::TableFile& prices, const view::FindAccount& find)
        : m_day{{}, std::move(house), {}}, m_positions(positions), m_prices(prices), m_find(find) {}

    Result<MarginDay> run(base::Rounding rounding) {
        using enum workload::CellRole;
        const workload::TableFormat prices{
            {{"date", date}, {"contract"}, {"currency"}, {"multiplier", number}, {"previous_price", price}, {"price", price}},
            positions_max,
            table_bytes_max,
            {},
            false,
            true};
        const workload::TableFormat positions{
            {{"member", account}, {"contract"}, {"quantity", number}, {"trade_price", price, workload::TableColumn::Need::none}},
            positions_max,
            table_bytes_max,
            {},
            false,
            true};
        if (auto read = read_plain_table(m_prices, prices, std::bind_front(&MarginCalculator::add_price, this)); !read)
            return in_margin_file(m_prices, read.error());
        if (auto read = read_plain_table(m_positions, positions, std::bind_front(&MarginCalculator::add_position, this)); !read)
            return in_margin_file(m_positions, read.error());
        // A zero in the place of an empty cell also unbalances its contract, which would hide the cause.
        if (m_zero_trades.size() != 0) {
            const Text evidence =
                msg("%1: %2", m_zero_trades.text(), msg("the trade_price is zero; leave it empty for a position from the previous day"));
            if (auto answered = m_positions.raise({base::DoubtKind::zero_price, evidence}); !answered)
                return in_margin_file(m_positions, answered.error());
        }
        if (auto balanced = check_contracts(); !balanced) return in_margin_file(m_positions, balanced.error());
        if (auto called = add_calls(rounding); !called) return called.error();
        add_doubts();
        digest_prices();
        return m_day;
    }

  private:
    struct Contract {
        std::string currency;
        std::size_t line = 0;
        Price previous, price;
        Decimal multiplier, gain = {};
        std::set<view::AccountId> holders = {};
        workload::LineList positions = {};
    };
    struct Member {
        view::AccountRow account;
        Decimal gain = {};
    };

    // All prices of a contract are percentages, or none is. `other` is one of them, or null.
    static Result<Price> price_in(workload::TableRow& row, std::string_view column, const std::string& currency, const Price* other) {
        const auto plain = row.price(column, base::Currency::of(currency));
        const auto value = plain ? base::parse_price(*plain) : plain.error();
        if (!value) return value.error();
        if (other && other->written.ends_with('%') != plain->ends_with('%'))
            return base::invalid_argument(msg("%1: only one of the prices %2 and %3 is a percentage", column, other->written, *plain));
        return Price{*plain, *value};
    }

    Result<> add_price(workload::TableRow& row) {
        const std::string &date = row.text("date"), currency = base::normal_code(row.text("currency"));
        if (!m_day.date.empty() && date != m_day.date)
            return base::invalid_argument(msg("the file has prices of both %1 and %2", m_day.date, date));
        m_day.date = date;
        const auto multiplier = count_in(row, "multiplier");
        const auto previous = multiplier ? price_in(row, "previous_price", currency, nullptr) : multiplier.error();
        const auto price = previous ? price_in(row, "price", currency, &*previous) : previous;
        if (!price) return price.error();
        if (multiplier->digits <= 0) return base::invalid_argument(msg("the multiplier must be greater than zero"));
        if (!m_contracts.emplace(base::normal_code(row.text("contract")), Contract{currency, row.line(), *previous, *price, *multiplier})
                 .second)
            return base::invalid_argument(msg("%1 is listed twice", row.text("contract")));
        return base::Ok{};
    }

    Result<Price> trade_price(workload::TableRow& row, const Contract& contract) {
        auto price = price_in(row, "trade_price", contract.currency, &contract.price);
        if (price && price->value.digits == 0)
            m_zero_trades.add(row.line());
        else if (price && contract.price.value.digits != 0 && is_large_move(*price, contract.price))
            m_distant_trades.add(row.line());
        return price;
    }

    Result<> add_position(workload::TableRow& row) {
        const auto found = m_contracts.find(base::normal_code(row.text("contract")));
        if (found == m_contracts.end()) return base::invalid_argument(msg("the contract %1 has no price", row.text("contract")));
        Contract& contract = found->second;
        contract.positions.add(row.line());
        const auto account = member_account(row.text("member"), contract);
        const auto quantity = account ? count_in(row, "quantity") : account.error();
        if (!quantity) return quantity.error();
        if (quantity->scale != 0) return base::invalid_argument(msg("the quantity must be a whole number of contracts"));
        const bool carried = row.text("trade_price").empty();
        const view::AccountId id{account->node, account->account};
        if (carried && !contract.holders.insert(id).second)
            return base::invalid_argument(msg("%1 has two positions in %2; list their net quantity once", account->account, found->first));
        const auto start = carried ? contract.previous : trade_price(row, contract);
        auto gain = start ? change_of(*start, contract.price) : start.error();
        for (const Decimal factor : {*quantity, contract.multiplier})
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

    Result<> check_contracts() const {
        for (const auto& [name, contract] : m_contracts)
            if (contract.gain.digits != 0)
                return base::invalid_argument(msg("%1: %2", contract.positions.text(),
                                                  msg("the amounts for %1 sum to %2 %3 instead of zero; a position is missing or wrong",
                                                      name, base::exact_text(contract.gain), contract.currency)));
        return base::Ok{};
    }

    Result<> add_calls(base::Rounding rounding) {
        const base::Currency currency = m_day.house.currency;
        base::WideSum remainder = 0, inexact = 0;
        for (const auto& [id, member] : m_members) {
            const bool is_inexact = member.gain.scale > currency.minor_digits();
            const auto due = base::exact_amount(base::rounded(member.gain, currency.minor_digits(), rounding), currency);
            if (!due && is_inexact && rounding == base::Rounding::none)
                return base::invalid_argument(msg("%1: %2; to round it, choose a rule (--round)", id.name, due.error().message));
            if (!due) return base::invalid_argument(msg("%1: %2", id.name, due.error().message));
            m_day.calls.push_back({member.account, due->minor});
            remainder -= due->minor;
            inexact += is_inexact ? 1 : 0;
        }
        INDOUBT_CHECK(remainder >= -inexact && remainder <= inexact,
                      "the margin of all members sums to zero, within one minor unit for each rounded amount");
        m_day.remainder_minor = static_cast<std::int64_t>(remainder);
        return base::Ok{};
    }

    void add_doubt(base::DoubtKind kind, const workload::TableFile& file, const Text& evidence) {
        m_day.doubts.push_back({kind, msg("%1: %2", file.path, evidence)});
    }

    void digest_prices() {
        base::Hasher hasher;
        for (const auto& [name, contract] : m_contracts) {
            if (contract.previous.written == contract.price.written) continue;
            m_day.prices = base::hex_number(
                hasher.add(name).add(base::exact_text(contract.previous.value)).add(base::exact_text(contract.price.value)).value());
        }
    }

    void add_doubts() {
        using enum base::DoubtKind;
        constexpr std::size_t named_max = 3;
        std::vector<Text> moves;
        workload::LineList at_zero, others;
        for (const auto& [name, contract] : m_contracts) {
            if (contract.positions.size() == 0) continue;
            if (contract.price.value.digits == 0 || (contract.previous.value.digits == 0 && !contract.holders.empty()))
                at_zero.add(contract.line);
            else if (contract.previous.value.digits == 0 || !is_large_move(contract.previous, contract.price))
                continue;
            else if (moves.size() == named_max)
                others.add(contract.line);
            else
                moves.push_back(
                    workload::at_line(contract.line, msg("%1 moves from %2 to %3, which is more than %4 percent", name,
                                                         contract.previous.written, contract.price.written, plausible_move_percent)));
        }
        if (others.size() != 0)
            moves.push_back(msg("%1: further prices move by more than %2 percent", others.text(), plausible_move_percent));
        if (at_zero.size() != 0) add_doubt(zero_price, m_prices, msg("%1: a settlement price is zero", at_zero.text()));
        if (!moves.empty()) add_doubt(large_move, m_prices, base::join(moves));
        if (m_distant_trades.size() != 0)
            add_doubt(large_move, m_positions,
                      msg("%1: the settlement price differs from the trade_price by more than %2 percent", m_distant_trades.text(),
                          plausible_move_percent));
        for (workload::TableFile* file : {&m_prices, &m_positions})
            for (const Text& note : std::exchange(file->notes, {})) m_day.notes.push_back(msg("%1: %2", file->path, note));
    }

    MarginDay m_day;
    workload::TableFile &m_positions, &m_prices;
    const view::FindAccount& m_find;
    std::map<std::string, Contract> m_contracts;
    std::map<view::AccountId, Member> m_members;
    workload::LineList m_zero_trades, m_distant_trades;
};

}  // namespace

Result<MarginDay> calculate_margin(const std::string& house, workload::TableFile& positions, workload::TableFile& prices,
                                   base::Rounding rounding, const view::FindAccount& find) {
    const auto account = find({{}, house, {}});
    if (!account) return account.error();
    if (account->currency.is_instrument() || account->kind != events::AccountKind::current)
        return base::invalid_argument(msg("the clearing house needs a current account in a currency"));
    return MarginCalculator(*account, positions, prices, find).run(rounding);
}

}  // namespace indoubt::securities
