// SPDX-License-Identifier: GPL-3.0-or-later
// The users of a cluster, each with a token and permissions. Every user may read. Shared by the service and its clients.
#pragma once
#include <string>
#include <vector>

#include "events/payment.h"

namespace indoubt::view {

inline constexpr std::size_t users_max = 1000;

struct Person {
    std::string name;
    bool act = false, approve = false, administer = false;
    bool resolve = false, submit = false, accounts = false, publish = false;  // as granted; `act` includes them, so use allows()
    friend bool operator==(const Person&, const Person&) = default;
};

using Permission = bool Person::*;

inline bool is_part_of_act(Permission permission) {
    return permission == &Person::resolve || permission == &Person::submit || permission == &Person::accounts ||
           permission == &Person::publish;
}
inline bool allows(const Person& person, Permission permission) { return person.*permission || (person.act && is_part_of_act(permission)); }

struct Users {
    std::vector<Person> people;                // by name
    std::vector<events::Amount> second_above;  // forcing an outcome above this amount needs four-eyes approval; one per currency
    Person you;                                // the caller; the cluster's own token has no name and all permissions
    bool owner = false;                        // the caller has the cluster's own token, so an action may name any actor
    bool practises = false;                    // ...and each name counts as a separate user, as in a sandbox or a drill
    friend bool operator==(const Users&, const Users&) = default;
};

// A request to change the users or an approval threshold.
struct UserChange {
    enum class Change : std::uint8_t { add = 1, set, remove, token, second } change = Change::add;
    Person person;
    events::Amount second_above;  // for `second`; negative: this currency needs no approval
    std::string actor, reason, idempotency_key;
};

}  // namespace indoubt::view
