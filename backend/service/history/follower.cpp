// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/follower.h"

#include <pthread.h>

#include <algorithm>
#include <cmath>
#include <ctime>
#include <utility>

#include "base/give_way.h"

namespace indoubt::operators {
namespace {

constexpr std::chrono::milliseconds commit_interval{250};
constexpr std::chrono::milliseconds awaited_interval{5};  // a query waits for records that are not synced yet
constexpr std::chrono::milliseconds unwritable_interval{1000};
constexpr std::chrono::milliseconds hurry_after_query{1000};  // a query that found the file behind is likely to be repeated
// Resuming the keyframes of long logs takes a core for seconds, and no answer depends on it. A console that starts with the cluster goes
// first.
constexpr std::chrono::seconds keyframes_delay_at_start{3};
constexpr std::uint64_t long_logs_records = 200'000;
constexpr std::uint64_t batch_records = 6000, busy_batch_records = 2000;
// While payments are being made, the thread rests this many times as long as it has worked. A moderate load leaves it enough to keep up.
// It could not keep up with a peak, so it leaves the processor to the nodes and catches up afterwards.
constexpr int rest_at_moderate_load = 2, rest_at_peak_load = 24;
constexpr std::chrono::seconds longest_rest{2};  // the load may have ended meanwhile
constexpr double idle_records_per_second = 1000, peak_records_per_second = 9000;

std::chrono::nanoseconds thread_cpu_time() {
    timespec time{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

// Estimates the cluster's load from the growth of its logs. A peak is judged by a moving average over about one second, so that a burst
// does not start one and a slow disk sync does not end one.
class LogGrowth {
  public:
    int rest_factor(std::uint64_t written) {
        const auto now = std::chrono::steady_clock::now();
        if (now - m_since < commit_interval) return m_factor;
        const double seconds = std::chrono::duration<double>(now - m_since).count();
        const double rate = static_cast<double>(written - std::min(written, m_written.value_or(written))) / seconds;
        m_since = now;
        m_written = written;
        m_average = std::lerp(rate, m_average, std::exp(-seconds));
        m_factor = rate < idle_records_per_second ? 0 : rest_at_moderate_load;
        if (m_average >= peak_records_per_second) m_factor = rest_at_peak_load;
        return m_factor;
    }

  private:
    std::chrono::steady_clock::time_point m_since;
    std::optional<std::uint64_t> m_written;
    double m_average = 0;
    int m_factor = 0;
};

}  // namespace

Follower::Follower(Host& host, Keyframes& keyframes, const std::string& path) : m_keyframes(keyframes) {
    if (!path.empty()) m_rows.emplace(host, path);
    m_thread = std::thread([this] {
        pthread_setname_np(pthread_self(), "history");
        base::give_way();  // Its rests limit its share. A lower priority would starve it on a machine that other programs keep busy.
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
    if (m_thread.joinable()) m_thread.join();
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

void Follower::run() {
    using Step = RowFollower::Step;
    LogGrowth growth;
    int rest_factor = 0;
    bool yields = false;
    const auto started = std::chrono::steady_clock::now();
    for (std::chrono::steady_clock::time_point keyframes_due;;) {
        const auto began = std::chrono::steady_clock::now();
        const auto cpu_before = thread_cpu_time();
        const std::uint64_t most = rest_factor > 0 ? busy_batch_records : batch_records;
        const Step step = follow_rows(most, yields);
        const bool rows_left = step == Step::more || step == Step::stale;

        // Queries depend on the rows, so the keyframes wait for a rebuild and for a query.
        std::unique_lock lock(m_mutex);
        const bool urgent = rows_left && (m_status.rebuilding || std::chrono::steady_clock::now() < m_hurried_until);
        if (m_status.records_written > long_logs_records) keyframes_due = std::max(keyframes_due, started + keyframes_delay_at_start);
        lock.unlock();
        bool keyframes_left = false;
        if (!urgent && std::chrono::steady_clock::now() >= keyframes_due) {
            keyframes_left = !m_keyframes.follow(busy_batch_records, yields);
            if (!keyframes_left && m_rows) keyframes_due = std::chrono::steady_clock::now() + commit_interval;
        }

        lock.lock();
        rest_factor = growth.rest_factor(m_status.records_written);
        const bool hurried = m_waiters > 0 || std::chrono::steady_clock::now() < m_hurried_until;
        if (hurried && rows_left) rest_factor = 0;
        // Time that it has spent waiting for the disk or for a processor counts as rest.
        const auto worked = thread_cpu_time() - cpu_before;
        const auto waited = std::chrono::steady_clock::now() - began - worked;
        auto rest = std::clamp<std::chrono::nanoseconds>(worked * rest_factor - waited, std::chrono::nanoseconds::zero(), longest_rest);
        if (!rows_left && !keyframes_left) rest = std::max<std::chrono::nanoseconds>(rest, commit_interval);
        if (m_waiters > 0) rest = std::min<std::chrono::nanoseconds>(rest, awaited_interval);
        if (step == Step::failed && !keyframes_left) rest = unwritable_interval;
        m_wanted.wait_for(lock, rest, [this] { return m_stopping || m_woken; });
        m_woken = false;
        yields = m_waiters == 0 && (rest_factor > 0 || (!rows_left && !keyframes_left));  // not while it catches up at full speed
        if (m_stopping) return;
    }
}

}  // namespace indoubt::operators
