// SPDX-License-Identifier: GPL-3.0-or-later
// The users who have a token of their own, their permissions, the applications, and the amounts above which a forced outcome needs
// approval. Thread-safe.
//
// The cluster's own token is regenerated at each start and belongs to the owner. It has all permissions, and no name except the one that a
// request gives. In a sandbox or a drill each such name counts as a separate user, so that one person can practise alone. Elsewhere the
// owner is one user.
#pragma once
#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <shared_mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/result.h"
#include "base/text.h"
#include "rpcs/applications.h"
#include "rpcs/table.h"
#include "view/fold/transaction.h"
#include "view/fold/users.h"

namespace indoubt::operators {

// A permission or a set of them. Every user has `look`, and `act` includes `resolve`, `submit`, `accounts` and `publish`.
using rpcs::Right;
bool has(const view::Person& person, unsigned any_of);
Text words_of(unsigned rights);                     // "act or approve"
Text permissions_text(const view::Person& person);  // "act, approve"

using ApplicationPtr = std::shared_ptr<const rpcs::Application>;

struct Caller {
    view::Person person;
    bool owner = false;
    std::string token_hash = {};           // empty for the owner, and for a caller who presents an invitation
    ApplicationPtr application = nullptr;  // set if the token is an application's; `person` then has only its name
};

class Users {
  public:
    struct Invitation {
        std::string secret_hash;  // empty: there is none
        std::int64_t expires_ns = 0;
        bool used = false;
    };
    struct Known {
        view::Person person;
        std::string token_hash;
        Invitation invitation = {};
    };
    struct KnownApplication {
        ApplicationPtr application;
        std::string token_hash;
    };
    struct State {
        std::vector<Known> people;  // by name
        std::vector<events::Amount> second_above;
        std::vector<KnownApplication> applications = {};  // by name
    };
    // Makes a changed state durable before it takes effect (service/convert/users_file.h).
    using Save = std::function<base::Result<>(const State&)>;

    explicit Users(std::string environment, Save save = {}) : m_environment(std::move(environment)), m_save(std::move(save)) {}
    void restore(State state);
    // The background work starts before the users are read, and must not take an application for removed meanwhile.
    bool is_loaded() const { return m_loaded; }

    static Caller owner() { return {{{}, true, true, true}, true}; }
    std::optional<Caller> with_token(std::string_view token) const;  // never an application
    std::optional<Caller> application_with_token(std::string_view token) const;
    ApplicationPtr application(std::string_view name) const;  // null if there is none
    std::vector<ApplicationPtr> applications() const;
    // Why the caller's token is no longer valid; empty if it still is.
    Text why_gone(const Caller& caller) const;
    view::Users seen_by(const Caller& caller) const;

    // Validates the change without applying it.
    base::Result<> check(const view::UserChange& order) const;
    // Returns the new token, if one is issued. On an error nothing has changed.
    base::Result<std::string> change(const view::UserChange& order);

    // The same for an application, whose grant must be valid and have resolved accounts.
    base::Result<> check(const rpcs::ApplicationChange& order) const;
    base::Result<std::string> change(const rpcs::ApplicationChange& order);

    std::optional<Known> with_invitation(std::string_view secret) const;  // also if it is used or has expired
    // Saves a change to one user's credentials, unless `edit` refuses it. No other change can come between the two.
    base::Result<> update(const std::string& name, const std::function<base::Result<>(Known&)>& edit);

    // The amount above which this payment needs four-eyes approval; empty if it needs none.
    std::optional<events::Amount> second_above(const view::Transaction& payment) const;
    // The users who have any of these permissions, except `but_for`: "Ben Roth, Chen Li".
    Text who_may(unsigned any_of, std::string_view but_for = {}) const;
    // Whether the owner counts as the user that each request names.
    bool practises() const { return m_environment == "sandbox" || m_environment == "drill"; }

  private:
    static base::Result<State> changed(State state, const view::UserChange& order, const std::string& token);
    static base::Result<State> changed(State state, const rpcs::ApplicationChange& order, const std::string& token);
    template <class Order>
    base::Result<std::string> apply(const Order& order);

    const std::string m_environment;
    const Save m_save;
    std::mutex m_change_mutex;  // It is held while a change is saved, so that readers need not wait for the disk.
    mutable std::shared_mutex m_mutex;
    std::atomic<bool> m_loaded = false;
    State m_state;  // written with both mutexes, and read with either
};

// Whether a reader would take the two names for the same person.
bool same_person(std::string_view a, std::string_view b);

}  // namespace indoubt::operators
