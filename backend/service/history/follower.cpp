// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/follower.h"

#include <pthread.h>

#include <algorithm>
#include <utility>

#include "base/give_way.h"

namespace indoubt::operators {
namespace {

constexpr std::chrono::milliseconds commit_interval{500};
constexpr std::chrono::milliseconds awaited_interval{5};  // a query waits for records that are not synced yet
constexpr std::chrono::milliseconds unwritable_interval{1000};
constexpr std::chrono::milliseconds hurry_after_query{1000};  // a query that found the file behind is likely to be repeated
// Resuming the keyframes of long logs takes a core for seconds, and no answer depends on it. A console that starts with the cluster goes
// first.
constexpr std::chrono::seconds keyframes_delay_at_start{3};
constexpr std::uint64_t long_logs_records = 200'000;
constexpr std::uint64_t row_batch_records = 18'000, keyframe_batch_records = 6000;  // 2,000 payments among three banks make one commit
// Without events, it still looks for a deleted file or a repaired log. Keyframes trail the last event by two seconds.
constexpr std::chrono::seconds idle_after{3}, idle_interval{2};
constexpr std::int64_t current_lag_ns = 1'000'000'000, overload_lag_ns = 2'000'000'000;
constexpr std::chrono::seconds overload_lasts{1}, stalled_after{5};

}  // namespace

Follower::Follower(Host& host, Keyframes& keyframes, const std::string& path)
    : m_host(host), m_keyframes(keyframes), m_last_events(Clock::now()) {
    m_listener = host.hub().add_listener([this] { events_arrived(); });
    if (!path.empty()) m_rows.emplace(host, path);
    m_thread = std::thread([this] {
        pthread_setname_np(pthread_self(), "history");
        base::give_way();  // A lower priority would starve it on a machine that other programs keep busy.
        run();
    });
}

void Follower::stop() {
    {
        const std::lock_guard lock(m_mutex);
        m_stopping = true;
    }
    m_wanted.notify_all();
    m_progressed.notify_all();
    if (m_thread.joinable()) {
        m_host.hub().remove_listener(m_listener);
        m_thread.join();
    }
    m_rows.reset();
}

FollowerStatus Follower::status() const {
    const std::lock_guard lock(m_mutex);
    return m_status;
}

FollowerStatus Follower::wait(const std::function<bool(const FollowerStatus&)>& enough, std::chrono::steady_clock::time_point deadline) {
    constexpr std::chrono::milliseconds poll{20};
    std::unique_lock lock(m_mutex);
    m_hurried_until = std::chrono::steady_clock::now() + hurry_after_query;
    m_woken = true;
    ++m_waiters;
    m_wanted.notify_all();
    while (!m_stopping && !enough(m_status) && std::chrono::steady_clock::now() < deadline) m_progressed.wait_for(lock, poll);
    --m_waiters;
    return m_status;
}

// With m_mutex. Readers learn of the new generation before the file is replaced.
void Follower::invalidate() {
    const std::uint64_t generation = m_status.generation + 1;
    m_status = {};
    m_status.generation = generation;
    m_status.rebuilding = m_damaged = m_woken = true;
}

void Follower::rebuild(std::uint64_t generation) {
    const std::lock_guard lock(m_mutex);
    if (generation == m_status.generation) invalidate();
    m_wanted.notify_all();
}

RowFollower::Step Follower::follow_rows(std::uint64_t most, bool yields) {
    if (!m_rows) return RowFollower::Step::done;
    std::unique_lock lock(m_mutex);
    if (std::exchange(m_damaged, false)) m_rows->reset();
    lock.unlock();
    const RowFollower::Step step = m_rows->follow(most, yields);
    lock.lock();
    if (step == RowFollower::Step::stale) invalidate();
    if (m_damaged) return RowFollower::Step::stale;
    const std::uint64_t generation = m_status.generation;
    m_status = m_rows->status();
    m_status.generation = generation;
    m_progressed.notify_all();
    return step;
}

void Follower::events_arrived() {
    const std::lock_guard lock(m_mutex);
    m_last_events = Clock::now();
    if (!std::exchange(m_idle, false)) return;
    m_active_since_hlc = m_host.now_ns();
    m_woken = true;
    m_wanted.notify_all();
}

std::optional<std::int64_t> Follower::lag_ns() const {
    const std::lock_guard lock(m_mutex);
    if (m_status.read_hlc == 0) return std::nullopt;
    return m_idle ? 0
                  : std::max<std::int64_t>(m_host.now_ns() - std::max(m_status.read_hlc, m_excused_lag_ns > 0 ? 0 : m_active_since_hlc), 0);
}

void Follower::judge_load(RowFollower::Step step, std::int64_t read_before_hlc, Clock::time_point began) {
    const auto lag = lag_ns();
    const std::lock_guard lock(m_mutex);
    const bool disturbed = !lag || m_status.rebuilding || !m_status.unwritable.empty() || Clock::now() - began > stalled_after;
    m_excused_lag_ns =
        disturbed ? std::numeric_limits<std::int64_t>::max() : std::clamp<std::int64_t>(*lag - current_lag_ns, 0, m_excused_lag_ns);
    const bool backlog = !disturbed && step == RowFollower::Step::more && m_status.read_hlc > read_before_hlc;
    // Under overload the next step can take seconds, so the limit may be reached before it ends.
    const std::chrono::nanoseconds left(backlog ? std::max<std::int64_t>(overload_lag_ns - (*lag - m_excused_lag_ns), 0) : 0);
    m_overloaded_from = backlog ? Clock::now() + left : Clock::time_point();
}

bool Follower::overloaded() const {
    if (m_host.hub().is_behind()) return true;
    const auto since = Clock::now() - m_overloaded_from.load();
    return since >= Clock::duration::zero() && since < overload_lasts;
}

void Follower::run() {
    using Step = RowFollower::Step;
    bool yields = false;
    const auto started = Clock::now();
    for (Clock::time_point keyframes_due;;) {
        const auto began = Clock::now();
        const std::int64_t read_before_hlc = status().read_hlc;
        const Step step = follow_rows(row_batch_records, yields);
        const bool rows_left = step == Step::more || step == Step::stale;
        judge_load(step, read_before_hlc, began);

        // Queries depend on the rows, so the keyframes wait for a rebuild and for a query.
        std::unique_lock lock(m_mutex);
        const bool urgent = rows_left && (m_status.rebuilding || Clock::now() < m_hurried_until);
        if (m_status.records_written > long_logs_records) keyframes_due = std::max(keyframes_due, started + keyframes_delay_at_start);
        lock.unlock();
        bool keyframes_left = false;
        if (!urgent && Clock::now() >= keyframes_due) {
            keyframes_left = !m_keyframes.follow(rows_left ? row_batch_records : keyframe_batch_records, yields);
            if (!keyframes_left && m_rows) keyframes_due = Clock::now() + commit_interval;
        }

        lock.lock();
        const bool left = rows_left || keyframes_left;
        m_idle = !left && step == Step::done && m_waiters == 0 && !m_host.hub().is_behind() && Clock::now() > m_last_events + idle_after;
        auto next = m_idle ? Clock::now() + idle_interval : began + commit_interval;
        if (m_waiters > 0) next = Clock::now() + awaited_interval;
        if (step == Step::failed) next = Clock::now() + unwritable_interval;
        if (!left) m_wanted.wait_until(lock, next, [this] { return m_stopping || m_woken; });
        m_woken = false;
        yields = m_waiters == 0 && !left;  // not while it catches up
        if (m_stopping) return;
    }
}

}  // namespace indoubt::operators
