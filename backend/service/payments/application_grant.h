// SPDX-License-Identifier: GPL-3.0-or-later
// What an application may pay, and the keys that are reserved for it. daily_totals.h has the one limit that needs state. These functions
// never wait.
#pragma once
#include <chrono>
#include <cstdint>
#include <string_view>

#include "service/access/users.h"
#include "service/host/host.h"

namespace indoubt::operators {

inline constexpr std::chrono::days authorisation_days_default{7};

// Moves the request into the application's namespace, and fills in the default type. An error concerns only the request itself.
Result<> qualify_request(const rpcs::Application& application, events::Payment& payment, std::int64_t machine_ns);

// For everyone but applications. A follow-up of an application's payment must use the numbered key, and no other key may have its prefix.
Result<> check_reserved_keys(const Users& users, const events::Payment& payment);
bool is_reserved_key(const Users& users, std::string_view key);
base::Error reserved_key_error(std::string_view key);

// Whether an application has submitted this payment. Anybody may use such a key while no application has that name.
bool is_of_application(const events::Payment& payment);
// The application whose prefix the key has, as it is now. `users` may be null.
Result<ApplicationPtr> application_of(const Users* users, const events::Payment& payment);

// Checks the type and the application's own side of a new original payment before anything else is looked up, so that the answer says
// nothing about an account that the application does not have.
Result<> check_own_side(Host& host, const rpcs::Application& application, const events::Payment& request);

// Checks the resolved legs, without the clearing legs, because a loaded type can give any legs to a built-in name.
Result<> check_grant(Host& host, const Users& users, const rpcs::Application& application, const events::Payment& payment);

// Whether a resolved leg is on one of its accounts.
bool is_granted(const view::View& view, const rpcs::Application& application, const events::Leg& leg);
// Only such accounts can be given to an application, or be collected from.
constexpr bool is_grantable(events::AccountKind kind) {
    return kind == events::AccountKind::current || kind == events::AccountKind::wallet;
}

}  // namespace indoubt::operators
