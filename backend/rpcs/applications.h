// SPDX-License-Identifier: GPL-3.0-or-later
// The requests and replies for managing applications (people.proto).
#pragma once
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/money.h"
#include "rpcs/common.h"

namespace indoubt::rpcs {

inline constexpr std::size_t applications_max = 32, application_accounts_max = 64;
inline constexpr std::uint32_t application_rate_default = 100, application_rate_max = 100'000;  // calls a second

struct ApplicationAccount {
    NodeId node;
    std::string account;
    friend bool operator==(const ApplicationAccount&, const ApplicationAccount&) = default;
};

template <class V>
constexpr void visit_fields(V& v, In<V, ApplicationAccount>& x) {
    v.node(1, "node", x.node);
    v.text(2, "account", x.account);
}

struct Application {
    enum class Role : std::uint8_t { none, pay, collect };
    std::string name;
    Role role = Role::none;
    std::vector<ApplicationAccount> accounts = {};
    base::Amount limit = {}, daily = {};  // without a currency: there is none
    std::uint32_t rate = 0;
    std::int64_t added_ns = 0;
    friend bool operator==(const Application&, const Application&) = default;
};

template <class V>
constexpr void visit_fields(V& v, In<V, Application>& x) {
    v.text(1, "name", x.name);
    v.word(2, "role", x.role, 2);
    v.list(3, "accounts", x.accounts, application_accounts_max);
    v.part(4, "limit", x.limit);
    v.part(5, "daily", x.daily);
    v.number(6, "rate", x.rate);
    v.fixed(7, "added_ns", x.added_ns);
}

struct ApplicationList {
    std::vector<Application> applications;
};

template <class V>
constexpr void visit_fields(V& v, In<V, ApplicationList>& x) {
    v.list(1, "applications", x.applications, rows_max);
}

struct ApplicationQuery {
    static constexpr std::string_view method = "ListApplications";
    using Reply = ApplicationList;
};

template <class V>
constexpr void visit_fields(V&, In<V, ApplicationQuery>&) {}

struct ChangedApplication {
    std::string token;
    Application application = {};
};

template <class V>
constexpr void visit_fields(V& v, In<V, ChangedApplication>& x) {
    v.text(1, "token", x.token);
    v.part(2, "application", x.application);
}

struct ApplicationChange {
    static constexpr std::string_view method = "ChangeApplication";
    using Reply = ChangedApplication;
    enum class Change : std::uint8_t { none, add, set, remove, token };
    Change change = Change::none;
    Application application = {};
    bool adopt = false;
    std::string actor = {}, reason = {}, idempotency_key = {};
};

template <class V>
constexpr void visit_fields(V& v, In<V, ApplicationChange>& x) {
    v.word(1, "change", x.change, 4);
    v.part(2, "application", x.application);
    v.flag(3, "adopt", x.adopt);
    v.text(4, "actor", x.actor);
    v.text(5, "reason", x.reason);
    v.text(6, "idempotency_key", x.idempotency_key);
}

}  // namespace indoubt::rpcs
