// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/typed_passwords.h"

#include "base/text.h"

namespace indoubt::databases {

namespace {

using Clock = std::chrono::steady_clock;
constexpr auto refused_for = std::chrono::minutes(1);  // a file may have another password by then

}  // namespace

TypedPasswords& TypedPasswords::here() {
    static auto* const passwords = new TypedPasswords;  // never destroyed, because a thread may still be connecting at exit
    return *passwords;
}

std::vector<TypedPasswords::Wanted> TypedPasswords::wanted() const {
    const std::lock_guard lock(m_mutex);
    std::vector<Wanted> all;
    for (const auto& [uri, server] : m_servers)
        if (!server.wanted.uri.empty()) all.push_back(server.wanted);
    return all;
}

void TypedPasswords::give(const std::string& uri, const std::string& password) {
    const std::lock_guard lock(m_mutex);
    m_servers[uri] = {.password = password, .wanted = {}, .why = {}, .again = {}};
}

void TypedPasswords::try_again(const std::string& uri) {
    const std::lock_guard lock(m_mutex);
    if (const auto found = m_servers.find(uri); found != m_servers.end()) found->second.wanted = {}, found->second.again = {};
}

void TypedPasswords::forget(const std::string& uri) {
    const std::lock_guard lock(m_mutex);
    m_servers.erase(uri);
}

std::optional<base::Error> TypedPasswords::waits(const std::string& uri) const {
    const std::lock_guard lock(m_mutex);
    const auto found = m_servers.find(uri);
    if (found == m_servers.end() || found->second.wanted.uri.empty() || Clock::now() >= found->second.again) return std::nullopt;
    return found->second.why;
}

std::string TypedPasswords::of(const std::string& uri) const {
    const std::lock_guard lock(m_mutex);
    const auto found = m_servers.find(uri);
    return found == m_servers.end() ? std::string() : found->second.password;
}

void TypedPasswords::accepted(const std::string& uri, const std::string& password) {
    const std::lock_guard lock(m_mutex);
    if (!m_servers.contains(uri) && password.empty()) return;
    m_servers[uri] = {.password = password, .wanted = {}, .why = {}, .again = {}};
}

base::Error TypedPasswords::refused(const std::string& uri, const Try& last, const base::Error& said) {
    const std::lock_guard lock(m_mutex);
    Server& server = m_servers[uri];
    server.password.clear();
    server.wanted = {uri, last.whose, last.sent ? said.message : Text()};
    server.why =
        last.sent ? said : base::Error{said.code, msg("a password is required, and no password file has an entry for %1", last.whose)};
    server.again = Clock::now() + refused_for;
    return server.why;
}

}  // namespace indoubt::databases
