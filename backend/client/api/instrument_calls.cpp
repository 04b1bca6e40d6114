// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/instrument_calls.h"

#include <limits>

#include "base/instrument.h"
#include "base/plain_text.h"
#include "client/api/operator_client.h"
#include "view/queries/instruments.h"
#include "view/queries/own_accounts.h"

namespace indoubt::client {

Result<std::vector<Instrument>> list_instruments(OperatorClient& client) {
    const auto info = client.info();
    if (!info) return info.error();
    const auto found = client.accounts("kind:outside", std::numeric_limits<std::size_t>::max());
    if (!found) return found.error();
    for (const Coverage& one : found->coverage)
        if (one.node == view::registrar(info->shape) && !one.reached)
            return base::unavailable(msg("%1 keeps the register of instruments, and is not up", one.node.name()));
    std::vector<Instrument> instruments;
    for (const view::AccountRow& row : found->accounts)
        if (view::is_register_entry(info->shape, row)) instruments.push_back({row.currency.code(), row.holder, row.currency});
    return instruments;
}

Result<bool> add_instrument(OperatorClient& client, const std::string& code, const std::string& name, int decimals,
                            const std::string& actor) {
    const auto unit = base::make_instrument(base::normal_code(code), decimals);
    if (!unit) return unit.error();
    const auto info = client.info();
    if (!info) return info.error();
    const NodeId bank = view::registrar(info->shape);
    if (bank.empty()) return base::failed_precondition(msg("securities need a bank with a built-in ledger"));
    events::AccountLine entry = view::own_line(bank, "outside", *unit);
    entry.holder = base::plain_text(name);
    if (entry.holder.empty()) return base::invalid_argument(msg("an instrument needs a name"));
    const auto opened = client.open_accounts(bank, {entry}, actor);
    if (!opened) return opened.error();
    if (*opened > 0) return true;
    const auto known = client.accounts_of({entry.account});
    if (!known) return known.error();
    for (const view::AccountRow& row : known->accounts)
        if (row.holder != entry.holder)
            return base::failed_precondition(msg("%1 is already registered as \"%2\"", unit->code(), row.holder));
    return false;
}

Result<base::Currency> unit_named(OperatorClient& client, const std::string& code) {
    const std::string normal = base::normal_code(code);
    if (!base::make_instrument(normal, 0)) return base::Currency::parse_any(code);
    const auto instruments = list_instruments(client);
    if (!instruments) return instruments.error();
    for (const Instrument& instrument : *instruments)
        if (instrument.code == normal) return instrument.unit;
    return view::unknown_unit(code);
}

}  // namespace indoubt::client
