// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/access/users.h"

#include <algorithm>
#include <mutex>
#include <utility>

#include "base/limits.h"
#include "base/spelling.h"
#include "base/utf8.h"
#include "net/security/token.h"
#include "view/queries/approval_threshold.h"

namespace indoubt::operators {

namespace {

struct NamedRight {
    unsigned right;
    view::Permission flag;
    const char* word;
};

constexpr NamedRight right_words[] = {
    {Right::act, &view::Person::act, translatable("act")},
    {Right::resolve, &view::Person::resolve, translatable("resolve")},
    {Right::submit, &view::Person::submit, translatable("submit")},
    {Right::accounts, &view::Person::accounts, translatable("accounts")},
    {Right::publish, &view::Person::publish, translatable("publish")},
    {Right::approve, &view::Person::approve, translatable("approve")},
    {Right::administer, &view::Person::administer, translatable("administer")},
};

}  // namespace

bool same_person(std::string_view a, std::string_view b) { return base::spelled(a) == base::spelled(b); }

bool has(const view::Person& person, unsigned any_of) {
    const auto suffices = [&](const NamedRight& one) { return (any_of & one.right) != 0 && view::allows(person, one.flag); };
    return any_of == Right::look || std::ranges::any_of(right_words, suffices);
}

Text words_of(unsigned rights) {
    Text words;
    for (const auto& [right, flag, word] : right_words)
        if ((rights & right) != 0) words = words.empty() ? base::term(word) : msg("%1 or %2", words, base::term(word));
    return words.empty() ? msg("look") : words;
}

Text permissions_text(const view::Person& person) {
    std::vector<Text> words;
    for (const auto& [right, flag, word] : right_words)
        if (person.*flag) words.push_back(base::term(word));
    return words.empty() ? msg("look only") : base::join(words);
}

void Users::restore(State state) {
    const std::scoped_lock lock(m_change_mutex, m_mutex);
    m_state = std::move(state);
    m_loaded = true;
}

std::optional<Caller> Users::with_token(std::string_view token) const {
    const std::string hash = security::hash_of_token(token);
    const std::shared_lock lock(m_mutex);
    for (const Known& known : m_state.people)
        if (security::same_token(hash, known.token_hash)) return Caller{known.person, false, known.token_hash};
    return std::nullopt;
}

std::optional<Caller> Users::application_with_token(std::string_view token) const {
    const std::string hash = security::hash_of_token(token);
    const std::shared_lock lock(m_mutex);
    for (const KnownApplication& known : m_state.applications)
        if (security::same_token(hash, known.token_hash))
            return Caller{{known.application->name}, false, known.token_hash, known.application};
    return std::nullopt;
}

ApplicationPtr Users::application(std::string_view name) const {
    const std::shared_lock lock(m_mutex);
    for (const KnownApplication& known : m_state.applications)
        if (known.application->name == name) return known.application;
    return nullptr;
}

std::vector<ApplicationPtr> Users::applications() const {
    std::vector<ApplicationPtr> all;
    const std::shared_lock lock(m_mutex);
    all.reserve(m_state.applications.size());
    for (const KnownApplication& known : m_state.applications) all.push_back(known.application);
    return all;
}

Text Users::why_gone(const Caller& caller) const {
    if (caller.token_hash.empty()) return {};
    const std::shared_lock lock(m_mutex);
    const auto same_token = [&](const auto& known) { return known.token_hash == caller.token_hash; };
    if (caller.application)
        return std::ranges::any_of(m_state.applications, same_token) ? Text() : msg("the token of this application was revoked or rotated");
    if (std::ranges::any_of(m_state.people, same_token)) return {};
    const std::string& name = caller.person.name;
    const auto named = [&](const Known& known) { return same_person(known.person.name, name); };
    if (std::ranges::any_of(m_state.people, named))
        return msg("the token of %1 was rotated and the old one is no longer valid; use the new token file", name);
    return msg("user %1 was removed from this cluster, and the token is revoked", name);
}

view::Users Users::seen_by(const Caller& caller) const {
    view::Users all;
    const std::shared_lock lock(m_mutex);
    for (const Known& known : m_state.people) all.people.push_back(known.person);
    all.second_above = m_state.second_above;
    all.you = caller.person;
    all.owner = caller.owner;
    all.practises = practises();
    return all;
}

base::Result<Users::State> Users::changed(State state, const view::UserChange& order, const std::string& token) {
    using Change = view::UserChange::Change;
    if (order.change == Change::second) {
        if (order.second_above.currency.empty())
            return base::invalid_argument(msg("second_above.currency: specify the currency of the amount, such as EUR"));
        std::erase_if(state.second_above, [&](const events::Amount& one) { return one.currency == order.second_above.currency; });
        if (order.second_above.minor >= 0) state.second_above.push_back(order.second_above);
        std::sort(state.second_above.begin(), state.second_above.end(),
                  [](const auto& a, const auto& b) { return a.currency.code() < b.currency.code(); });
        return state;
    }
    const std::string& name = order.person.name;
    if (name.empty() || name.size() > base::limits::text_bytes_max || !base::valid_utf8(name))
        return base::invalid_argument(msg("person.name: a user name of at most %1 bytes is required", base::limits::text_bytes_max));
    const auto known = std::ranges::find_if(state.people, [&](const Known& one) { return same_person(one.person.name, name); });
    if (order.change == Change::add) {
        if (known != state.people.end())
            return base::Error{
                base::ErrorCode::already_exists,
                msg("user %1 already exists; `indoubtctl user set` changes the permissions, and `user rotate-token` issues a new token",
                    known->person.name)};
        for (const KnownApplication& other : state.applications)
            if (same_person(other.application->name, name))
                return base::Error{base::ErrorCode::already_exists,
                                   msg("%1 is the name of an application; choose another name", other.application->name)};
        if (state.people.size() >= view::users_max)
            return base::Error{base::ErrorCode::resource_exhausted,
                               msg("the limit of %1 users is reached; remove a user first", view::users_max)};
        state.people.push_back({order.person, security::hash_of_token(token)});
        std::sort(state.people.begin(), state.people.end(), [](const Known& a, const Known& b) { return a.person.name < b.person.name; });
        return state;
    }
    if (known == state.people.end()) return base::not_found(msg("user %1 does not exist; `indoubtctl user list` shows all users", name));
    if (order.change == Change::remove) state.people.erase(known);
    if (order.change == Change::token) *known = {known->person, security::hash_of_token(token)};  // This ends an invitation too.
    if (order.change == Change::set) {
        std::string stored_name = std::move(known->person.name);
        known->person = order.person;
        known->person.name = std::move(stored_name);
    }
    return state;
}

base::Result<Users::State> Users::changed(State state, const rpcs::ApplicationChange& order, const std::string& token) {
    using Change = rpcs::ApplicationChange::Change;
    const std::string& name = order.application.name;
    auto& all = state.applications;
    const auto known = std::ranges::lower_bound(all, name, {}, [](const KnownApplication& one) { return one.application->name; });
    const bool exists = known != all.end() && known->application->name == name;
    if (order.change == Change::add) {
        if (exists)
            return base::Error{base::ErrorCode::already_exists,
                               msg("application %1 already exists; `indoubtctl application set` changes it", name)};
        for (const Known& user : state.people)
            if (same_person(user.person.name, name))
                return base::Error{base::ErrorCode::already_exists, msg("%1 is the name of a user; choose another name", user.person.name)};
        if (all.size() >= rpcs::applications_max)
            return base::Error{base::ErrorCode::resource_exhausted,
                               msg("the limit of %1 applications is reached; remove an application first", rpcs::applications_max)};
        all.insert(known, {std::make_shared<const rpcs::Application>(order.application), security::hash_of_token(token)});
        return state;
    }
    if (!exists) return base::not_found(msg("application %1 does not exist; `indoubtctl application list` shows all applications", name));
    if (order.change == Change::set) known->application = std::make_shared<const rpcs::Application>(order.application);
    if (order.change == Change::token) known->token_hash = security::hash_of_token(token);
    if (order.change == Change::remove) all.erase(known);
    return state;
}

base::Result<> Users::check(const rpcs::ApplicationChange& order) const {
    const std::shared_lock lock(m_mutex);
    if (auto next = changed(m_state, order, {}); !next) return next.error();
    return base::Ok{};
}

base::Result<> Users::check(const view::UserChange& order) const {
    const std::shared_lock lock(m_mutex);
    if (auto next = changed(m_state, order, {}); !next) return next.error();
    return base::Ok{};
}

template <class Order>
base::Result<std::string> Users::apply(const Order& order) {
    using Change = typename Order::Change;
    std::string token;
    if (order.change == Change::add || order.change == Change::token) {
        auto made = security::make_token();
        if (!made) return made.error();
        token = std::move(*made);
    }
    const std::lock_guard changing(m_change_mutex);
    auto next = changed(m_state, order, token);
    if (!next) return next.error();
    if (m_save)
        if (auto saved = m_save(*next); !saved) return saved.error();
    const std::unique_lock lock(m_mutex);
    m_state = std::move(*next);
    return token;
}

base::Result<std::string> Users::change(const view::UserChange& order) { return apply(order); }

base::Result<std::string> Users::change(const rpcs::ApplicationChange& order) { return apply(order); }

std::optional<Users::Known> Users::with_invitation(std::string_view secret) const {
    const std::string hash = security::hash_of_token(secret);
    const std::shared_lock lock(m_mutex);
    for (const Known& known : m_state.people)
        if (security::same_token(hash, known.invitation.secret_hash)) return known;
    return std::nullopt;
}

base::Result<> Users::update(const std::string& name, const std::function<base::Result<>(Known&)>& edit) {
    const std::lock_guard changing(m_change_mutex);
    State next = m_state;
    const auto known = std::ranges::find_if(next.people, [&](const Known& one) { return same_person(one.person.name, name); });
    if (known == next.people.end()) return base::not_found(msg("user %1 does not exist; `indoubtctl user list` shows all users", name));
    if (auto edited = edit(*known); !edited) return edited;
    if (m_save)
        if (auto saved = m_save(next); !saved) return saved;
    const std::unique_lock lock(m_mutex);
    m_state = std::move(next);
    return base::Ok{};
}

std::optional<events::Amount> Users::second_above(const view::Transaction& payment) const {
    const std::shared_lock lock(m_mutex);
    return view::second_above(m_state.second_above, payment);
}

Text Users::who_may(unsigned any_of, std::string_view but_for) const {
    constexpr std::size_t named_most = 8;
    std::vector<Text> names;
    {
        const std::shared_lock lock(m_mutex);
        for (const Known& known : m_state.people)
            if (has(known.person, any_of) && !same_person(known.person.name, but_for)) names.push_back(base::verbatim(known.person.name));
    }
    if (names.size() <= named_most) return base::join(names);
    return msg("%1 and %2 more", base::join({names.begin(), names.begin() + named_most}), names.size() - named_most);
}

}  // namespace indoubt::operators
