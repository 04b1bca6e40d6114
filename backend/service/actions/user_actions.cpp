// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/user_actions.h"

#include "base/utf8.h"
#include "service/host/operator_notes.h"

namespace indoubt::operators {

namespace {

using Change = view::UserChange::Change;

std::string permissions_text(const view::Person& person) {
    std::string words;
    for (const auto& [may, word] :
         {std::pair(person.act, "act"), std::pair(person.approve, "approve"), std::pair(person.administer, "administer")})
        if (may) words += (words.empty() ? "" : ", ") + std::string(word);
    return words.empty() ? "look only" : words;
}

// The name of the change in the audit log.
std::string action_of(const view::UserChange& order) {
    const std::string& name = order.person.name;
    switch (order.change) {
        case Change::add:
            return "add person " + name + ": " + permissions_text(order.person);
        case Change::set:
            return "set person " + name + ": " + permissions_text(order.person);
        case Change::remove:
            return "remove person " + name;
        case Change::token:
            return "new token for " + name;
        case Change::second:
            break;
    }
    const std::string currency = order.second_above.currency.code();
    return order.second_above.minor < 0 ? "no second person for " + currency
                                        : "second person above " + base::text(order.second_above, true);
}

}  // namespace

Result<std::string> change_users(Host& host, Users& users, const Requester& by, const view::UserChange& change) {
    if (by.actor.empty()) return base::invalid_argument("actor: an order needs a name that stands for it");
    if (auto valid = users.check(change); !valid) return valid.error();
    auto note = note_of(by, std::string(base::beginning(action_of(change), base::limits::text_bytes_max)));
    if (!note) return note.error();
    if (auto written = write_down(host, {}, nullptr, std::move(*note)); !written) return written.error();
    return users.change(change);
}

}  // namespace indoubt::operators
