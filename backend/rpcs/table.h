// SPDX-License-Identifier: GPL-3.0-or-later
// The policy of every RPC of OperatorService. The service and the client both read it.
#pragma once
#include <cstdint>
#include <span>
#include <string_view>

namespace indoubt::rpcs {

// Bits of a set of permissions. The empty set, `look`, is what every user has. No user can be given `owner`.
struct Right {
    enum : unsigned { look = 0, act = 1, approve = 2, administer = 4, resolve = 8, submit = 16, accounts = 32, publish = 64, owner = 128 };
};

// Whether a client may send the request again after an attempt whose outcome is unknown. That is safe for queries, and for changes that
// the nodes recognise as retries. The keys of other changes are known only to the gateway that executed them.
enum class Retry : std::uint8_t { safe, unsafe };

// A standby gateway forwards what only the primary serves: all changes, and queries about state that is not mirrored.
enum class ServedBy : std::uint8_t { any_gateway, primary };

struct Policy {
    std::string_view method;
    unsigned permission;
    ServedBy served_by;
    Retry retry;
    std::string_view audit_name = {};   // how the audit log names a rejected call
    std::string_view audit_field = {};  // a string field of the request, whose value follows that name
    bool for_applications = false;      // an application may call it, within its grant
};

std::span<const Policy> policies();
// Null if there is no such method.
const Policy* policy_of(std::string_view method);
// The same for the name of a request message, which is its method's name followed by "Request".
const Policy* policy_of_request(std::string_view message);

}  // namespace indoubt::rpcs
