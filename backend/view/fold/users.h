// SPDX-License-Identifier: GPL-3.0-or-later
// People who have a token of their own at a cluster, and what they may do; everybody may look. What the service and its clients share.
#pragma once
#include <string>
#include <vector>

#include "events/payment.h"

namespace indoubt::view {

inline constexpr std::size_t users_max = 1000;

struct Person {
    std::string name;
    bool act = false, approve = false, administer = false;
    bool resolve = false, submit = false, accounts = false;  // as granted; `act` includes them, so check them with allows()
    friend bool operator==(const Person&, const Person&) = default;
};

using Permission = bool Person::*;

inline bool is_part_of_act(Permission permission) {
    return permission == &Person::resolve || permission == &Person::submit || permission == &Person::accounts;
}
inline bool allows(const Person& person, Permission permission) { return person.*permission || (person.act && is_part_of_act(permission)); }

struct Users {
    std::vector<Person> people;                // by name
    std::vector<events::Amount> second_above;  // a forced outcome of a payment of more needs a second person; one a currency
    Person you;                                // whose token the caller has; the cluster's own has no name, and all rights
    bool owner = false;                        // it is the cluster's own: an order's actor is whom it names
    bool practises = false;                    // ...and each name counts as a person of its own: in a sandbox or a drill
    friend bool operator==(const Users&, const Users&) = default;
};

// As the service is asked to change them.
struct UserChange {
    enum class Change : std::uint8_t { add = 1, set, remove, token, second } change = Change::add;
    Person person;
    events::Amount second_above;  // of `second`; below 0: none is needed in this currency
    std::string actor, reason, idempotency_key;
};

}  // namespace indoubt::view
