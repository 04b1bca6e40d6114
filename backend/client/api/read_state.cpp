// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/read_state.h"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <utility>

#include "client/api/operator_client.h"

namespace indoubt::client {

namespace {

constexpr std::chrono::milliseconds long_read(500);

class StateReader final : public EventSink {
  public:
    explicit StateReader(const std::function<void(events::Event&&)>& take) : m_take(take) {}
    void events(std::vector<events::Event>&& batch) override {
        const std::lock_guard lock(m_mutex);
        for (auto& event : batch) {
            m_newest_hlc = std::max(m_newest_hlc, event.hlc);
            m_take(std::move(event));
        }
        m_seen += batch.size();
        // Avoid needless wake-ups, which take processor time from the reader on a busy machine.
        if (!std::exchange(m_answers, true) || m_whole) m_came.notify_one();
    }
    void connection(const Text& text) override {
        const std::lock_guard lock(m_mutex);
        m_trouble = text;
        m_answers = m_answers || text.empty();
        m_came.notify_one();
    }
    void whole(bool all) override {
        const std::lock_guard lock(m_mutex);
        m_answers = true;
        m_whole = all;
        m_came.notify_one();
    }

    base::Result<> wait() {
        using namespace std::chrono_literals;
        std::unique_lock lock(m_mutex);
        // A broken stream may resume, also at another address.
        const auto comes = [&](const bool& what) {
            const auto news = [&] { return what || !m_trouble.empty(); };
            // keep waiting while events arrive
            for (auto seen = m_seen; !m_came.wait_for(lock, 60s, news) && m_seen > seen;) seen = m_seen;
            return m_came.wait_for(lock, 3s, [&] { return what; });
        };
        if (!comes(m_answers) || !comes(m_whole))
            return base::unavailable(m_trouble.empty() ? msg("the cluster has not sent its complete state")
                                                       : msg("the cluster has not sent its complete state: %1", m_trouble));
        return base::Ok{};
    }

    // Also waits for the events up to `hlc`. Gives up if events stop arriving.
    void go_on_until(std::int64_t hlc) {
        std::unique_lock lock(m_mutex);
        while (m_newest_hlc < hlc)
            if (!m_came.wait_for(lock, std::chrono::seconds(1), [this, known = m_seen] { return m_seen > known; })) return;
    }

  private:
    const std::function<void(events::Event&&)>& m_take;
    std::mutex m_mutex;
    std::condition_variable m_came;
    std::uint64_t m_seen = 0;
    std::int64_t m_newest_hlc = 0;
    Text m_trouble;
    bool m_answers = false, m_whole = false;
};

}  // namespace

base::Result<> read_state(OperatorClient& client, std::uint64_t tail, const std::function<void(events::Event&&)>& take) {
    StateReader reader(take);
    const auto began = std::chrono::steady_clock::now();
    const auto subscription = client.watch(reader, tail);
    auto read = reader.wait();
    // After a long read the state is stale, and users would mistake it for the current state.
    if (read && std::chrono::steady_clock::now() - began > long_read)
        if (const auto clock = client.clock()) reader.go_on_until(clock->newest_hlc);
    return read;
}

view::View view_at(const PointInTime& moment, std::int64_t at_hlc) {
    view::View then;
    for (const auto& event : moment.state) then.fold(event);
    for (const auto& event : moment.events)
        if (event.hlc <= at_hlc) then.fold(event);
    return then;
}

std::vector<events::Event> recent_events(OperatorClient& client, std::uint64_t tail,
                                         const std::function<bool(const events::Event&)>& wanted) {
    std::vector<events::Event> kept;
    const auto read = read_state(client, tail, [&](events::Event&& event) {
        if (wanted(event)) kept.push_back(std::move(event));
    });
    static_cast<void>(read);  // events received before a failure are still valid
    return kept;
}

}  // namespace indoubt::client
