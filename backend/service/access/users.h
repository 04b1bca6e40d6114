// SPDX-License-Identifier: GPL-3.0-or-later
// The users who have a token of their own, their permissions, and the amounts above which a forced outcome needs approval. Thread-safe.
//
// The cluster's own token, which is written anew at each start, is its owner's: it has all rights, and no name but the one that a request
// gives. In a sandbox or a drill each such name counts as a person, so that one can practise alone; elsewhere the owner is one person.
#pragma once
#include <functional>
#include <optional>
#include <shared_mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/result.h"
#include "base/text.h"
#include "view/fold/transaction.h"
#include "view/fold/users.h"

namespace indoubt::operators {

// One of them, or several together. Everybody may look, and `act` includes the last three.
struct Right {
    enum : unsigned { look = 0, act = 1, approve = 2, administer = 4, resolve = 8, submit = 16, accounts = 32 };
};
bool has(const view::Person& person, unsigned any_of);
Text words_of(unsigned rights);                     // "act or approve"
Text permissions_text(const view::Person& person);  // "act, approve"

// Who makes a call.
struct Caller {
    view::Person person;
    bool owner = false;
    std::string token_hash = {};  // empty: the owner's
};

class Users {
  public:
    struct Known {
        view::Person person;
        std::string token_hash;
    };
    struct State {
        std::vector<Known> people;  // by name
        std::vector<events::Amount> second_above;
    };
    // Makes a changed state durable before it takes effect (service/convert/users_file.h).
    using Save = std::function<base::Result<>(const State&)>;

    explicit Users(std::string environment, Save save = {}) : m_environment(std::move(environment)), m_save(std::move(save)) {}
    void restore(State state);

    static Caller owner() { return {{{}, true, true, true}, true}; }
    std::optional<Caller> with_token(std::string_view token) const;
    // Why that token is worth nothing any more; empty: it is as good as it was.
    Text why_gone(const Caller& caller) const;
    view::Users seen_by(const Caller& caller) const;

    // Whether this can be done; what it would change stays as it is.
    base::Result<> check(const view::UserChange& order) const;
    // The new token, where there is one. On an error nothing has changed.
    base::Result<std::string> change(const view::UserChange& order);

    // The amount above which this payment needs a second person; nothing: it needs none.
    std::optional<events::Amount> second_above(const view::Transaction& payment) const;
    // Who has one of these rights, but for one of them: "Ben Roth, Chen Li".
    Text who_may(unsigned any_of, std::string_view but_for = {}) const;
    // An owner who practises is whom each request names.
    bool practises() const { return m_environment == "sandbox" || m_environment == "drill"; }

  private:
    static base::Result<State> changed(State state, const view::UserChange& order, const std::string& token);

    const std::string m_environment;
    const Save m_save;
    mutable std::shared_mutex m_mutex;
    State m_state;  // m_mutex
};

// Names that people would take for one.
bool same_person(std::string_view a, std::string_view b);

}  // namespace indoubt::operators
