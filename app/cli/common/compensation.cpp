// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/compensation.h"

#include "base/shell_command.h"
#include "cli/common/render.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/accounts/external.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::cli {

std::vector<Owed> owed_of(client::OperatorClient& client, const view::Transaction& tx) {
    std::vector<Owed> owed;
    for (const auto& leg : view::owed(tx)) {
        Owed one{leg, {}};
        if (auto found = client.accounts(leg.name(), 100))
            for (const auto& row : found->accounts)
                if (row.node == leg.node && row.account == leg.name()) one.account = row;
        owed.push_back(std::move(one));
    }
    return owed;
}

// A debit that is owed: the account has too much.
void print_owed_table(const std::vector<Owed>& owed) {
    Table table({{"NODE"}, {"ACCOUNT"}, {"HOLDER"}, {"BALANCE", Align::right}, {"DIFFERENCE", Align::right}, {"TO POST", Align::right}, {"NEW BALANCE", Align::right}});
    for (const auto& [leg, account] : owed) {
        const std::int64_t due = leg.signed_minor();
        const auto currency = leg.amount.currency;
        table.row({leg.node.name(), leg.name(), account ? account->holder : "", account ? money(account->posted_minor, currency) : "unknown",
                   view::off_by(money(leg.amount.minor, currency), due < 0), money(due, currency), account ? money(account->posted_minor + due, currency) : "-"});
    }
    table.print();
}

Json to_json(const std::vector<Owed>& owed) {
    Json list = Json::array();
    for (const auto& [leg, account] : owed)
        list.push_back({{"node", leg.node.name()},
                        {"account", leg.name()},
                        {"holder", account ? Json(account->holder) : Json()},
                        {"amount_minor", leg.signed_minor()},
                        {"currency", leg.amount.currency.code()},
                        {"posted_minor", account ? Json(account->posted_minor) : Json()}});
    return list;
}

bool print_corrections(const events::ClusterShape* shape, const view::Transaction& tx) {
    for (const base::NodeId node : view::correctable(shape, tx))
        say("{}\nAfter such a correction: {}\n",
            view::correction_text(node), base::command_text("indoubtctl tx forget {} --branch {} --reason TEXT", tx.xid.text(), node.name()));
    return std::ranges::any_of(tx.branches, [&](const view::Branch& branch) { return view::damage_open(tx, branch); });
}

bool print_corrections(client::OperatorClient& client, const view::Transaction& tx) {
    const auto info = client.info();
    return print_corrections(info ? &info->shape : nullptr, tx);
}

void print_owed(client::OperatorClient& client, const view::Transaction& tx) {
    const auto owed = owed_of(client, tx);
    if (owed.empty()) return;
    say("\n");
    print_owed_table(owed);
    if (!print_corrections(client, tx)) return;
    say("To close the case and post the decided outcome: {}\n",
        base::command_text("indoubtctl tx close {} --as {} --reason TEXT", tx.xid.text(), tx.decision == events::Outcome::commit ? "paid" : "unpaid"));
}

std::string damage_word(const view::Transaction& tx) {
    if (view::was_kept(tx)) return view::is_paid(tx) ? "  closed as paid" : "  closed as unpaid";
    return view::compensated(tx) ? "  damage compensated" : tx.damage ? "  HEURISTIC DAMAGE" : "";
}

}  // namespace indoubt::cli
