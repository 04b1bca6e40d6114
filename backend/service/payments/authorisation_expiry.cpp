// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/payments/authorisation_expiry.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <utility>
#include <vector>

#include "payments/types/bank_books.h"
#include "service/history/past.h"
#include "service/host/barrier.h"
#include "service/host/clock_review.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::operators {

namespace {

constexpr auto expiry_tick = std::chrono::seconds(1);
constexpr std::size_t expiry_batch = 256;
constexpr int unknown_key_attempts = 60;  // a submitted authorisation that has not appeared after about an hour was never started

// 2, 4, 8 ... 64 seconds.
std::int64_t expiry_backoff_ns(int attempts) { return std::int64_t{1'000'000'000} << std::min(attempts, 6); }

bool has_reserved_money(const view::View& view) {
    bool found = false;
    for (const view::NodeRow& bank : view.nodes()) {
        const std::string before = bank.node.name() + "/reserve";  // sorts just before "A/reserved" and "A/reserved-USD"
        view.visit_accounts(bank.node, before, [&](const view::AccountRow& row) {
            if (row.node != bank.node || !row.account.starts_with(before)) return false;
            found = found || (types::is_for_authorisations(types::purpose_of(row.node, row.account)) && row.posted_minor != 0);
            return !found;
        });
    }
    return found;
}

}  // namespace

AuthorisationExpiry::AuthorisationExpiry(Host& host, Release release)
    : m_host(host),
      m_release(std::move(release)),
      m_started_ns(host.now_ns()),
      m_task(host.clock(), "operator-expiry", expiry_tick, [this] { run(); }) {
    m_task.start();
}

void AuthorisationExpiry::add(const events::Payment& authorisation) {
    const std::lock_guard lock(m_mutex);
    m_schedule.insert({authorisation.expires_at_ns, authorisation.idempotency_key});
}

// The wall clock is read at every tick, because it may be set and the computer may sleep.
void AuthorisationExpiry::run() {
    if (!m_loaded && m_host.now_ns() >= m_next_load_ns && m_host.hub().with_view(has_reserved_money)) {
        m_loaded = load();
        m_next_load_ns = m_host.now_ns() + expiry_backoff_ns(++m_load_attempts);
    }
    std::unique_lock lock(m_mutex);
    while (!m_task.stopping() && !m_schedule.empty() && m_schedule.begin()->due_ns <= m_host.machine_ns() && trusts_clock(m_host)) {
        Entry entry = std::move(m_schedule.extract(m_schedule.begin()).value());
        lock.unlock();
        const bool done = expire(entry);
        lock.lock();
        if (done) continue;
        entry.due_ns = std::max(entry.due_ns, expiry_time_ns(m_host) + expiry_backoff_ns(++entry.attempts));
        m_schedule.insert(std::move(entry));
    }
}

bool AuthorisationExpiry::load() {
    bool complete = true;
    std::map<std::set<NodeId>, std::vector<view::TransactionPtr>> batches;  // An unreachable bank fails only its own.
    const auto schedule = [&](std::vector<view::TransactionPtr>& batch) {
        const auto open = still_open(m_host, std::exchange(batch, {}), m_started_ns);
        complete = complete && open.ok();
        if (open)
            for (const ChainLink& link : *open) add(*link.transaction->payment);
    };
    const auto take = [&](view::TransactionPtr one) {
        if (!one->payment || one->payment->expires_at_ns == 0) return true;
        auto& batch = batches[chain_banks(*one->payment)];
        batch.push_back(std::move(one));
        if (batch.size() == expiry_batch) schedule(batch);
        return true;
    };
    m_host.hub().refresh();
    const auto stopping = [this] { return m_task.stopping(); };
    const bool searched = search_history(m_host, reserving_filter(), stopping, take).ok();
    for (auto& [banks, batch] : batches) schedule(batch);
    return searched && complete;
}

bool AuthorisationExpiry::expire(const Entry& entry) {
    if (!await_barrier(m_host)) return false;
    const auto found = payment_with_key(m_host, entry.key);
    if (!found) return false;
    if (!*found) return entry.attempts >= unknown_key_attempts;
    const view::Transaction& authorisation = **found;
    // The key may belong to a later attempt with another expiry, which has its own entry.
    if (authorisation.payment->expires_at_ns == 0 || authorisation.payment->expires_at_ns > entry.due_ns) return true;
    if (authorisation.payment->expires_at_ns > expiry_time_ns(m_host)) return false;  // The clock has just jumped.
    const auto open = still_open(m_host, {*found}, m_started_ns);
    if (!open) return false;
    if (open->empty()) return true;
    const auto follow_ups = follow_ups_of(m_host, authorisation, m_started_ns);
    if (!follow_ups || !view::is_paid(authorisation)) return false;
    ChainLink link = with_rest(*found, *follow_ups);
    if (link.left.left_minor <= 0) return false;
    (void)skip_foreign_keys(m_host, link.left);  // If the key is in use after all, the release is rejected and retried.
    m_release(link);
    return false;
}

}  // namespace indoubt::operators
