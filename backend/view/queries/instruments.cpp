// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/queries/instruments.h"

#include "base/instrument.h"
#include "base/utf8.h"
#include "view/fold/view.h"

namespace indoubt::view {

static base::Error other_decimals(Currency known) {
    return base::failed_precondition(msg("the instrument %1 has %2 decimals, which cannot be changed", known.code(), known.minor_digits()));
}

NodeId registrar(const events::ClusterShape& shape) {
    for (const auto& member : shape.members)
        if (shape.participates(member.node) && !shape.has_external_accounts(member.node)) return member.node;
    return {};
}

std::string register_account(NodeId bank, const std::string& code) { return bank.name() + "/outside-" + code; }

bool is_register_entry(const events::ClusterShape& shape, const AccountRow& row) {
    return row.currency.is_instrument() && row.node == registrar(shape) && row.account == register_account(row.node, row.currency.code());
}

base::Error unknown_unit(const std::string& code) {
    return base::invalid_argument(
        msg("\"%1\" is not an ISO 4217 currency code such as EUR, JPY or KWD, nor a registered instrument", base::beginning(code, 16)));
}

base::Result<Currency> unit_named(const View& view, const std::string& code) {
    const std::string normal = base::normal_code(code);
    if (const auto currency = Currency::parse_any(normal)) return *currency;
    const NodeId bank = view.shape() ? registrar(*view.shape()) : NodeId();
    const auto entry = view.account(bank, register_account(bank, normal));
    if (entry && is_register_entry(*view.shape(), *entry)) return entry->currency;
    if (const NodeRow* node = view.node(bank); node && node->state != NodeState::up)
        return base::unavailable(msg("%1 keeps the register of instruments, and is not up", bank.name()));
    return unknown_unit(code);
}

base::Result<> require_registered(const View& view, Currency unit) {
    if (!unit.is_instrument()) return base::Ok{};
    const auto known = unit_named(view, unit.code());
    if (!known) return known.error();
    return *known == unit ? base::Result<>(base::Ok{}) : other_decimals(*known);
}

base::Result<> check_new_holding(const View& view, NodeId node, const events::AccountLine& line) {
    if (!view.shape() || !is_register_entry(*view.shape(), {node, line.name(), line.holder, line.currency}))
        return require_registered(view, line.currency);
    if (line.kind != events::AccountKind::outside || line.holder.empty())
        return base::invalid_argument(
            msg("%1 registers an instrument, so it needs the kind outside, and the instrument's name as its holder", line.account));
    base::Result<> result = base::Ok{};
    const std::string code = line.currency.code();
    view.visit_accounts({}, {}, [&](const AccountRow& row) {
        if (row.currency != line.currency && row.currency.code() == code) result = other_decimals(row.currency);
        return result.ok();
    });
    return result;
}

}  // namespace indoubt::view
