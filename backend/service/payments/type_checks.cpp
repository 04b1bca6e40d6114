// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/type_checks.h"

#include <algorithm>
#include <string>
#include <vector>

#include "base/nearest.h"
#include "base/shell_command.h"
#include "base/text.h"
#include "payments/types/bank_books.h"
#include "service/accounts/client_legs.h"

namespace indoubt::operators {

namespace {

// The standard purposes, and those of the own accounts that these banks have.
std::vector<std::string> known_purposes(const view::View& view, const std::vector<base::NodeId>& banks) {
    std::vector<std::string> purposes{"fees", "interest", "outside", "reserved", "unapplied"};
    for (const base::NodeId bank : banks)
        view.visit_accounts(bank, bank.name() + "/", [&](const view::AccountRow& row) {
            const std::string purpose(row.node == bank ? types::purpose_of(bank, row.account) : "");
            if (purpose.empty()) return false;
            if (is_of_bank(row.kind) && !types::is_for_settlement(purpose)) purposes.push_back(purpose);
            return true;
        });
    return purposes;
}

base::Result<> check_place(const types::Place& place, const std::vector<base::NodeId>& banks, const view::View& view) {
    if (place.own.empty()) return base::Ok{};
    const bool named = place.of == types::Place::Of::named;
    if (named && std::find(banks.begin(), banks.end(), place.node) == banks.end()) {
        std::vector<Text> names;
        for (const base::NodeId bank : banks) names.push_back(base::verbatim(bank.name()));
        return base::invalid_argument(msg("there is no bank %1; the banks are %2", place.node.name(), base::join(names)));
    }
    const auto purposes = known_purposes(view, named ? std::vector{place.node} : banks);
    if (std::find(purposes.begin(), purposes.end(), place.own) != purposes.end()) return base::Ok{};
    const std::string owner = named ? place.node.name() : place.of == types::Place::Of::payer_bank ? "payer.bank" : "payee.bank";
    const std::string near = base::nearest(types::type_name(place.own), purposes), example = named ? owner : "BANK";
    const Text advice = msg("To use a new account, open it first: %1",
                            base::command_text("indoubtctl account open {}/{} --at {} --kind own", example, place.own, example));
    return base::invalid_argument(near.empty() ? msg("there is no account %1/%2. %3", owner, place.own, advice)
                                               : msg("there is no account %1/%2; did you mean %1/%3? %4", owner, place.own, near, advice));
}

}  // namespace

base::Result<> check_type_accounts(const types::Book& book, const events::ClusterShape& shape, const view::View& view) {
    std::vector<base::NodeId> banks;
    for (const auto& member : shape.members)
        if (shape.participates(member.node)) banks.push_back(member.node);
    for (const types::Type& type : book.types)
        for (const types::LegRule& leg : type.legs) {
            if (leg.place.of == types::Place::Of::named && shape.has_external_accounts(leg.place.node)) continue;
            if (auto checked = check_place(leg.place, banks, view); !checked)
                return base::invalid_argument(msg("type %1: %2", type.name, checked.error().message));
        }
    return base::Ok{};
}

}  // namespace indoubt::operators
