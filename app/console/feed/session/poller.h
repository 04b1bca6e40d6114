// SPDX-License-Identifier: GPL-3.0-or-later
// Repeats one query, one call at a time. A slow query is repeated less often, but the pause has a limit, and a single slow answer does not
// lengthen it. GUI thread.
//
//     executor.run(this, {}, query, m_poller.call([this](const auto& answer) { ... }));
#pragma once
#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QTimer>
#include <functional>

namespace indoubt::console::feed {

class Poller {
  public:
    static constexpr qint64 pauseMostMs = 5000, staleAfterMs = 3000;

    // `ask` starts a call(), or does nothing if there is nothing to ask.
    Poller(qint64 pauseLeastMs, std::function<void()> ask);

    void setPauseLeast(qint64 ms) { m_pauseLeastMs = ms; }
    void poll();     // asks, unless a call or its pause is in progress
    void request();  // asks as soon as both are over
    void restart();  // drops the answer of the call in progress, and ends the pause
    void replace();  // the same, and asks as soon as that call is over

    // Marks the start of a call, and returns its callback. The receiver of that callback must own this object.
    template <class Done>
    auto call(Done done) {
        begin();
        return [this, round = m_round, done = std::move(done)](auto&& answer) {
            if (round != m_round) return;
            if (m_replaced) return endReplaced();
            if constexpr (requires { answer.ok(); })
                end(answer.ok());
            else
                end(true);
            done(std::forward<decltype(answer)>(answer));
        };
    }

    static qint64 pauseAfter(qint64 callMs, qint64 previousCallMs, qint64 leastMs);

    bool busy() const { return m_busy; }
    bool pausing() const { return !m_pause.hasExpired(); }
    bool failed() const { return m_failed; }  // the last call has
    // The last answer is out of date: a call has failed since, or a newer answer has been awaited for long.
    bool stale() const { return m_failed || (m_awaited.isValid() && m_awaited.hasExpired(staleAfterMs)); }

  private:
    void begin();
    void end(bool succeeded);
    void endReplaced();
    void askIfDue();

    qint64 m_pauseLeastMs;
    const std::function<void()> m_ask;
    QTimer m_timer;
    QDeadlineTimer m_pause;
    QElapsedTimer m_calling, m_awaited;
    qint64 m_lastCallMs = 0;
    quint64 m_round = 0;
    bool m_busy = false, m_due = false, m_failed = false, m_replaced = false;
};

}  // namespace indoubt::console::feed
