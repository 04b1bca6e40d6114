// SPDX-License-Identifier: GPL-3.0-or-later
// Runs calls on a bounded number of sessions, each with its own thread, and answers every call by its deadline. Prepares have their own
// sessions, so the calls that release locks never queue behind those that wait for them.
//
// Waking a thread for each call would cost more than the call. So one driver thread sends the usual calls of all sessions, and reads their
// answers. It passes a call to the session's own thread as soon as anything may block, such as connecting or the handling of an error.
//
// Two Prepares with a common account never take their locks at the same time. The procedures may lock a further row between two accounts,
// such as a nostro account, which would let them deadlock. It also serves a busy account in order, and with one waiting connection.
#pragma once
#include <chrono>
#include <condition_variable>
#include <deque>
#include <list>
#include <mutex>
#include <set>
#include <thread>

#include "accounts/sql/session.h"
#include "xa/databases/server.h"

namespace indoubt::sql {

// The threads share its ownership, because one that is connecting cannot be interrupted and may outlive stop().
class Pool : public std::enable_shared_from_this<Pool> {
  public:
    Pool(adapter::Settings settings, databases::Engine engine);
    ~Pool();
    void start();
    void submit(ports::AccountsCall call);
    void stop();  // No callback runs after it has returned.

  private:
    using Clock = std::chrono::steady_clock;
    using Lock = std::unique_lock<std::mutex>;

    struct Job {
        ports::AccountsCall call;
        Clock::time_point submitted;
        bool expired = false;           // It has been answered, although its worker is still busy.
        ports::AccountsWait wait = {};  // as last reported
    };
    struct Worker;
    struct Lane {
        std::size_t workers_max, queue_max;
        std::size_t workers = 0;
        std::deque<Job> queue = {};
        std::vector<Worker*> idle = {};  // The last one is used first, so a light load needs few connections.
    };
    struct Worker {
        Lane* lane = nullptr;  // null for a thread that runs no calls
        std::thread thread;
        std::condition_variable wake;
        std::optional<Job> job;
        std::unique_ptr<Session> session;
        std::int64_t session_number = 0;
        std::uint64_t generation = 0;  // of its session
        int socket = -1;               // a duplicate, which other threads can shut down even if the client library has closed its own
        base::Xid attached;            // see Session::keeps_branches()
        bool driven = false;           // The driver has its job, so its own thread must not use the session.
        Clock::time_point used = {};   // when it last became idle
        bool finished = false;
    };

    // These are called with the mutex held. Those that take the lock release it while they block.
    Worker& spawn(Lane* lane, void (Pool::*loop)(Worker&, Lock&));
    Lane& lane_of(ports::AccountsMethod method);
    Worker* free_worker(Lane& lane);
    void dispatch(Lane& lane);
    void assign(Worker& worker, Job job);
    void drive(Worker& self, Lock& lock);
    void end_driving(Worker& worker, bool succeeded, Lock& lock);
    void work(Worker& worker, Lock& lock);
    void await_job(Worker& worker, Lock& lock);
    void await_decision(Worker& worker, Lock& lock);
    void await_detachment(Worker& worker, Lock& lock);
    Result<> connect(Worker& worker, Lock& lock);
    void disconnect(Worker& worker, Lock& lock);
    bool hand_over(Worker& worker, Lock& lock);
    Result<ports::AccountsAnswer> execute(Worker& worker, Lock& lock);
    bool waits_for_own_payment(const Worker& worker, std::uint64_t prepared_before, Clock::time_point began) const;
    void finish(Worker& worker, Result<ports::AccountsAnswer> result, Lock& lock);
    void watch_deadlines(Worker& self, Lock& lock);
    void watch_server(Worker& self, Lock& lock);
    void count_abandoned(Worker& self, Lock& lock);
    void explain_waits(Worker& self, Lock& lock);
    Text abandoned_text() const;
    bool pause(Worker& worker, Clock::duration time, Lock& lock);  // false: the pool is stopping
    template <class Report>
    void deliver(const std::function<void(Report)>& callback, Report report, Lock& lock);

    const adapter::Settings m_settings;
    const databases::Engine m_engine;
    const Clock::time_point m_started = Clock::now();

    std::mutex m_mutex;
    // Together with the connection that monitors locks, this makes 29. PostgreSQL allows 97 by default, which is enough for three
    // participants.
    Lane m_prepares{16, 1024}, m_decisions{12, 65'536};
    std::list<Worker> m_workers;
    std::vector<Worker*> m_to_send;  // for the driver
    int m_driver_signal = -1;        // an eventfd; -1: there is no driver
    bool m_driver_sleeps = false;
    std::map<base::Xid, events::PaymentPtr> m_prepared;
    std::map<base::Xid, Clock::time_point> m_detaching;  // when the connection of a branch was closed
    std::uint64_t m_prepared_count = 0;
    // All sessions use one host. When it changes or falls silent, a new generation of sessions replaces the open ones.
    std::size_t m_host = 0;
    std::uint64_t m_generation = 0;
    Clock::time_point m_last_heard = m_started;
    // A server may keep a session after its client has given up, for example while it waits for a standby. These count as connections.
    struct Abandoned {
        std::map<std::int64_t, Clock::time_point> numbers;  // with the time at which each was given up
        std::size_t sessions = 0;
        bool awaits_standby = false;
    } m_abandoned;
    std::size_t m_connections = 0;  // of the lanes, including those that are being opened
    Text m_harm;                    // Session::harm()
    bool m_installs = m_settings.install, m_stopping = false;
    int m_callbacks = 0;                 // how many are running
    std::condition_variable m_progress;  // for stop()
};

}  // namespace indoubt::sql
