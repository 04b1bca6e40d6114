// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/queries/own_accounts.h"

#include "view/fold/view.h"

namespace indoubt::view {

// A customer may have chosen such a name before the bank needed it.
static bool is_of_customer(events::AccountKind kind) {
    return kind == events::AccountKind::current || kind == events::AccountKind::wallet || kind == events::AccountKind::loan;
}

events::AccountKind own_kind(std::string_view purpose) {
    if (purpose == "outside") return events::AccountKind::outside;
    if (purpose.starts_with("at-")) return events::AccountKind::mirror;
    if (purpose.starts_with("for-")) return events::AccountKind::settlement;
    return events::AccountKind::own;
}

events::AccountLine own_line(NodeId node, std::string_view purpose, Currency currency, bool further) {
    events::AccountLine line;
    line.account = node.name() + "/" + std::string(purpose) + (further || currency.is_instrument() ? "-" + currency.code() : "");
    line.holder = node.name() + " " + std::string(purpose);
    line.currency = currency;
    line.kind = own_kind(purpose);
    return line;
}

std::string own_account(const View& view, NodeId node, std::string_view purpose, Currency currency,
                        std::optional<events::AccountKind> kind) {
    for (const bool further : {false, true}) {
        std::string name = own_line(node, purpose, currency, further).account;
        const auto row = view.account(node, name);
        if (row && row->currency == currency && (kind ? row->kind == *kind : !is_of_customer(row->kind))) return name;
    }
    return {};
}

}  // namespace indoubt::view
