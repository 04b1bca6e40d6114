// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/node/store_check.h"

#include <algorithm>
#include <set>
#include <utility>

#include "net/security/files.h"
#include "storage/disk/directory_files.h"

namespace indoubt::cluster {

using events::StoreState;
using ports::AccountsMethod;

namespace {

constexpr std::string_view new_store = "new", claimed_store = "claimed", unchecked_store = "unchecked";

std::filesystem::path claim_file(std::filesystem::path log) { return log.replace_extension(".store"); }
std::string claim_of(const std::filesystem::path& log) { return storage::first_line(claim_file(log)); }

base::Result<> set_claim(const std::filesystem::path& log, std::string_view claim) {
    return claim_of(log) == claim ? base::Ok{} : security::write_private_file(claim_file(log), std::string(claim) + "\n");
}

}  // namespace

base::Result<> StoreCheck::expect_new_store(const std::filesystem::path& log) {
    return claim_of(log).empty() ? set_claim(log, new_store) : base::Ok{};
}

bool StoreCheck::expects_new_store(const std::filesystem::path& log) { return claim_of(log) == new_store; }

void StoreCheck::compare(bool is_copy, bool now) {
    constexpr int rest_factor = 10;
    const auto began = Clock::now();
    if (!now && began < m_next_comparison) return;
    const auto judged = judge(is_copy);
    m_state = judged ? *judged : StoreState::unknown;
    m_text = judged ? describe() : judged.error().message;
    const bool differs = m_state == StoreState::foreign || m_state == StoreState::behind || m_state == StoreState::ahead;
    m_next_comparison = differs ? Clock::now() + rest_factor * (Clock::now() - began) : began;
}

base::Result<StoreState> StoreCheck::judge(bool is_copy) {
    const std::string before = claim_of(m_log.path());
    m_identity.clear();
    m_found = {};
    m_unknown.clear();
    const auto own = m_ask({.method = AccountsMethod::look_up, .ids = {m_ids.store()}});
    if (own.mismatch || (own.unsupported && before == claimed_store)) return StoreState::foreign;
    // A service from before the upgrade may permit only the methods that existed then.
    if (own.unsupported || (own.denied && (before.empty() || before == unchecked_store))) {
        const auto noted = set_claim(m_log.path(), unchecked_store);
        return noted ? base::Result<StoreState>(StoreState::unchecked) : noted.error();
    }
    if (own.failed) return base::unavailable(own.text);
    const auto listed = m_ask({AccountsMethod::recover});
    if (listed.failed) return base::unavailable(listed.text);

    const LookUp look_up = [this](ports::AccountsCall call) -> base::Result<StoreIds> {
        auto answer = m_ask(std::move(call));
        if (answer.failed) return base::unavailable(answer.text);
        return std::move(answer.committed);
    };
    auto found = find_lost_commits(m_log, m_ids, look_up, listed.branches);
    if (!found) return found.error();
    m_found = std::move(*found);
    if (std::ranges::count(own.committed, m_ids.store()) > 0) {
        if (auto noted = set_claim(m_log.path(), claimed_store); !noted) return noted.error();
        m_identity = {m_ids.store()};
    } else {
        const bool shows_a_branch = !m_found.newest.empty() || !listed.branches.empty();
        const bool is_unused = before != claimed_store && m_found.last_id.empty() && !m_found.in_doubt;
        if (!shows_a_branch && !is_unused && before != new_store) return StoreState::foreign;
        // A server that may not begin new branches must still end its old ones.
        if (auto claimed = claim(); !claimed && listed.branches.empty()) return claimed.error();
    }
    if (is_copy && !m_ahead_accepted) {
        auto unknown = find_unknown_commits(m_log, m_ids, look_up);
        if (!unknown) return unknown.error();
        m_unknown = std::move(*unknown);
    }
    // A store that is ahead may have pruned the last commits of this log.
    if (!m_unknown.empty()) return StoreState::ahead;
    return m_found.lost.empty() ? StoreState::in_step : StoreState::behind;
}

base::Result<> StoreCheck::claim() {
    if (auto recorded = record(m_ids.store(), {}); !recorded) return recorded;
    m_identity = {m_ids.store()};
    return set_claim(m_log.path(), claimed_store);
}

std::size_t StoreCheck::total() const {
    return m_state == StoreState::ahead ? m_unknown.size() : m_state == StoreState::behind ? m_found.lost.size() : 0;
}

Text StoreCheck::describe() const {
    switch (m_state) {
        case StoreState::in_step:
            return msg("the store has every commit of the log");
        case StoreState::unchecked:
            return msg("the service does not implement ListCommitted, so a wrong store and lost commits are not noticed");
        case StoreState::foreign:
            return msg("this is not the store that the participant has used, so nothing is changed in it; check the address");
        case StoreState::behind:
            if (m_found.newest.empty())
                return msg(
                    "the journal has none of the commits of the log (%1), so the store has either lost them or was pruned completely",
                    total());
            return total() == 1 ? msg("the store has lost 1 committed payment") : msg("the store has lost %1 committed payments", total());
        case StoreState::ahead:
            return total() == 1 ? msg("the store has 1 payment that this copy of the cluster does not know")
                                : msg("the store has %1 payments that this copy of the cluster does not know", total());
        case StoreState::unknown:
            break;
    }
    return {};
}

base::Result<events::StoreReport> StoreCheck::report(std::uint64_t offset) const {
    events::StoreReport report{m_state, m_text, total()};
    for (std::uint64_t at = offset; at < total() && report.entries.size() < events::store_page_entries; ++at) {
        auto entry = m_state == StoreState::ahead ? events::StoreEntry{m_ids.id(m_unknown[at]), m_unknown[at]}
                                                  : entry_of(m_log, m_ids, m_found.lost[at]);
        if (!entry) return entry.error();
        report.entries.push_back(std::move(*entry));
    }
    return report;
}

base::Result<> StoreCheck::book(const events::StoreEntry& entry, StoreIds required) {
    const auto payment = entry.payment ? entry.payment : std::make_shared<const events::Payment>();
    const auto answer = m_ask({.method = AccountsMethod::book, .payment = payment, .required = std::move(required), .id = entry.id});
    if (answer.failed) return base::unavailable(answer.text);
    if (answer.refusal != events::Refusal::none) return base::failed_precondition(answer.text);
    return base::Ok{};
}

base::Result<> StoreCheck::record(const std::string& id, StoreIds required) { return book({id}, std::move(required)); }

base::Result<> StoreCheck::accept() {
    if (m_state == StoreState::foreign) {
        if (auto noted = set_claim(m_log.path(), new_store); !noted) return noted;
        const auto own = m_ask({.method = AccountsMethod::look_up, .ids = {m_ids.store()}});
        if (!own.mismatch) return base::Ok{};
        return base::failed_precondition(
            msg("the store is accepted, but has no journal; restart node %1 to create its tables", m_ids.node.name()));
    }
    if (!m_found.last_id.empty())
        if (auto marked = record(mark_of(m_found.last_id), m_identity); !marked) return marked;
    m_ahead_accepted = m_ahead_accepted || m_state == StoreState::ahead;
    return base::Ok{};
}

// A booking proves that the store has all earlier ones, so they are booked in order, and none may be left out.
base::Result<> StoreCheck::repair(const events::StoreRequest& request) {
    if (request.accept != StoreState::unknown) {
        if (request.accept == m_state && request.accept_total == total()) return accept();
        return base::failed_precondition(msg("the store has changed since the preview: %1", m_text));
    }
    if (m_state != StoreState::behind)
        return m_state == StoreState::in_step ? base::Result<>(base::Ok{}) : base::failed_precondition(m_text);
    const std::set<std::string> booked(request.book.begin(), request.book.end()), skipped(request.skip.begin(), request.skip.end());
    const auto until = Clock::now() + std::chrono::seconds(3);
    base::Result<> result = base::Ok{};
    auto next = m_found.lost.begin();
    for (; next != m_found.lost.end() && Clock::now() < until; ++next) {
        const std::string id = booking_id(m_ids, next->xid, next->reversal);
        if (!booked.contains(id) && !skipped.contains(id)) break;
        const auto entry = skipped.contains(id) ? events::StoreEntry{id} : entry_of(m_log, m_ids, *next);
        StoreIds required = m_identity;
        required.insert(required.end(), m_found.newest.begin(), m_found.newest.end());
        if (result = entry ? book(*entry, std::move(required)) : entry.error(); !result) {
            result = base::Error{result.error().code, msg("cannot book %1 again: %2", next->xid.short_text(), result.error().message)};
            break;
        }
        m_found.newest = {id};
    }
    m_found.lost.erase(m_found.lost.begin(), next);
    m_text = describe();
    if (m_found.lost.empty()) m_next_comparison = {};
    return result;
}

}  // namespace indoubt::cluster
