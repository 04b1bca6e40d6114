// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/user_actions.h"

#include "base/text.h"
#include "service/host/operator_notes.h"

namespace indoubt::operators {

namespace {

using Change = view::UserChange::Change;

// The name of the change in the audit log.
Text action_of(const view::UserChange& order) {
    const std::string& name = order.person.name;
    switch (order.change) {
        case Change::add:
            return msg("add person %1: %2", name, permissions_text(order.person));
        case Change::set:
            return msg("set person %1: %2", name, permissions_text(order.person));
        case Change::remove:
            return msg("remove person %1", name);
        case Change::token:
            return msg("new token for %1", name);
        case Change::second:
            break;
    }
    const std::string currency = order.second_above.currency.code();
    return order.second_above.minor < 0 ? msg("no second person for %1", currency)
                                        : msg("second person above %1", base::text(order.second_above, true));
}

}  // namespace

Result<> log_access_change(Host& host, const Requester& by, const Text& action) {
    auto note = signed_note_of(by, cut_to(action, base::limits::text_bytes_max));
    if (!note) return note.error();
    if (auto possible = host.check_settings(); !possible) return possible;
    if (auto written = write_down(host, {}, nullptr, std::move(*note)); !written) return written.error();
    return base::Ok{};
}

Result<std::string> change_users(Host& host, Users& users, const Requester& by, const view::UserChange& change) {
    if (by.actor.empty()) return actor_missing();
    if (auto valid = users.check(change); !valid) return valid.error();
    if (auto logged = log_access_change(host, by, action_of(change)); !logged) return logged.error();
    return users.change(change);
}

}  // namespace indoubt::operators
