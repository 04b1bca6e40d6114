// SPDX-License-Identifier: GPL-3.0-or-later
#include "accounts/sql/pool.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <utility>

#include "base/duration_text.h"
#include "base/give_way.h"
#include "base/utf8.h"

namespace indoubt::sql {

using events::Refusal;
using ports::AccountsAnswer;
using ports::AccountsMethod;
using namespace std::chrono_literals;

namespace {

constexpr auto idle_time_max = 30s;
constexpr auto attached_time_max = 1s;  // After that, an administrator can end the branch.
constexpr auto batch_delay_max = 20ms;
constexpr auto detach_time = 250ms;
constexpr auto deadline_interval = 100ms;
constexpr auto lock_interval = 200ms;  // InnoDB refreshes its list of transactions only if the list has not been read for 100 ms.

template <class Function>
auto unlocked(std::unique_lock<std::mutex>& lock, const Function& function) {
    lock.unlock();
    auto result = function();
    lock.lock();
    return result;
}

// A server sends nothing on an idle connection, unless it closes it.
bool is_closed(int socket) {
    pollfd state{socket, POLLIN, 0};
    return ::poll(&state, 1, 0) > 0;
}

// A server's message can have any length and, before the session is set up, any encoding.
Text storable(Text text) {
    constexpr std::size_t bytes_max = 600;
    if (!base::valid_utf8(text.english())) {
        std::string ascii = text.english();
        std::ranges::replace_if(
            ascii, [](unsigned char byte) { return byte >= 0x80; }, '?');
        text = base::verbatim(ascii);
    }
    if (text.size() > bytes_max) return text.substr(0, base::beginning(text.english(), bytes_max).size()) + "...";
    return text;
}

AccountsAnswer failure(const ports::AccountsCall& call, Text text) {
    return {.method = call.method, .xid = call.xid, .failed = true, .text = std::move(text)};
}

}  // namespace

Pool::Pool(adapter::Settings settings, databases::Engine engine) : m_settings(std::move(settings)), m_engine(engine) {}

void Pool::start() {
    const Lock lock(m_mutex);
    spawn(nullptr, &Pool::watch_deadlines);
    spawn(nullptr, &Pool::watch_locks);
    m_batcher = &spawn(nullptr, &Pool::deliver_batches);
}

void Pool::stop() {
    Lock lock(m_mutex);
    m_stopping = true;
    for (Worker& worker : m_workers) {
        if (worker.socket >= 0 && (worker.job || !worker.lane)) ::shutdown(worker.socket, SHUT_RDWR);
        worker.wake.notify_one();
    }
    m_progress.wait(lock, [&] { return m_callbacks == 0; });
    m_progress.wait_for(lock, 500ms, [&] { return std::ranges::all_of(m_workers, &Worker::finished); });
    for (Worker& worker : m_workers) worker.finished ? worker.thread.join() : worker.thread.detach();
}

template <class Report>
void Pool::deliver(const std::function<void(Report)>& callback, Report report, Lock& lock) {
    if (m_stopping || !callback) return;
    ++m_callbacks;
    lock.unlock();
    report.text = storable(std::move(report.text));
    callback(std::move(report));
    lock.lock();
    --m_callbacks;
    if (m_stopping) m_progress.notify_one();
}

bool Pool::pause(Worker& worker, Clock::duration time, Lock& lock) {
    return !worker.wake.wait_for(lock, time, [&] { return m_stopping; });
}

Pool::Worker& Pool::spawn(Lane* lane, void (Pool::*loop)(Worker&, Lock&)) {
    Worker& worker = m_workers.emplace_back();
    worker.lane = lane;
    worker.thread = std::thread([this, owner = shared_from_this(), &worker, loop] {
        sigset_t signals;  // A TLS library can raise SIGPIPE when it writes to a closed connection.
        sigemptyset(&signals);
        sigaddset(&signals, SIGPIPE);
        pthread_sigmask(SIG_BLOCK, &signals, nullptr);
        Lock lock(m_mutex);
        (this->*loop)(worker, lock);
        disconnect(worker, lock);
        worker.finished = true;
        m_progress.notify_one();
    });
    return worker;
}

void Pool::submit(ports::AccountsCall call) {
    Lock lock(m_mutex);
    if (m_stopping) return;
    Lane& lane = call.method == AccountsMethod::prepare ? m_prepares : m_decisions;
    Job job{std::move(call), Clock::now()};
    if (Worker* worker = free_worker(lane, job.call.xid)) {
        worker->job = std::move(job);
        lock.unlock();
        worker->wake.notify_one();
    } else if (job.call.method == AccountsMethod::recover) {
        lane.queue.push_front(std::move(job));
    } else if (lane.queue.size() < lane.queue_max) {
        lane.queue.push_back(std::move(job));
    } else {
        AccountsAnswer answer = failure(job.call, msg("%1 calls are already waiting for a database connection", lane.queue_max));
        if (&lane == &m_prepares) answer.failed = false, answer.refusal = Refusal::too_many_waiters;
        deliver(m_settings.answered, std::move(answer), lock);
    }
}

Pool::Worker* Pool::free_worker(Lane& lane, const base::Xid& xid) {
    if (m_engine != databases::Engine::postgresql && &lane == &m_decisions && !xid.empty())
        for (Worker& worker : m_workers)
            if (worker.attached == xid && !worker.job) return &worker;
    if (!lane.idle.empty()) {
        Worker* const worker = lane.idle.back();
        lane.idle.pop_back();
        return worker;
    }
    if (lane.workers == lane.workers_max) return nullptr;
    ++lane.workers;
    return &spawn(&lane, &Pool::work);
}

void Pool::work(Worker& worker, Lock& lock) {
    base::give_way();  // The node hands out all its calls before the first one runs.
    while (!m_stopping) {
        if (!worker.job) {
            worker.attached.empty() ? await_job(worker, lock) : await_decision(worker, lock);
            continue;
        }
        const auto connected = connect(worker, lock);
        if (connected)
            finish(worker, execute(worker, lock), lock);
        else if (!hand_over(worker, lock))
            finish(worker, connected.error(), lock);
    }
}

void Pool::await_job(Worker& worker, Lock& lock) {
    Lane& lane = *worker.lane;
    if (!lane.queue.empty()) {
        worker.job = std::move(lane.queue.front());
        return lane.queue.pop_front();
    }
    lane.idle.insert(worker.session ? lane.idle.end() : lane.idle.begin(), &worker);
    while (!worker.wake.wait_for(lock, idle_time_max, [&] { return m_stopping || worker.job; })) disconnect(worker, lock);
}

void Pool::await_decision(Worker& worker, Lock& lock) {
    const auto until = Clock::now() + attached_time_max;
    while (!worker.wake.wait_for(lock, 100ms, [&] { return m_stopping || worker.job; }))
        if (!worker.lane->queue.empty() || Clock::now() >= until) return disconnect(worker, lock);
}

// While MariaDB closes a connection, it offers the branch to others before InnoDB has released it. Ending it in that moment does nothing
// and hides it until the server restarts. The session would detect that, and this delay avoids it.
void Pool::await_detachment(Worker& worker, Lock& lock) {
    const AccountsMethod method = worker.job->call.method;
    if (!worker.session->keeps_branches() || !worker.attached.empty() || method == AccountsMethod::prepare ||
        method == AccountsMethod::recover)
        return;
    const auto closed = m_detaching.find(worker.job->call.xid);
    pause(worker, (closed == m_detaching.end() ? m_started : closed->second) + detach_time - Clock::now(), lock);
}

Result<> Pool::connect(Worker& worker, Lock& lock) {
    if (worker.session && !is_closed(worker.socket)) return base::Ok{};
    disconnect(worker, lock);
    // Objects are created only at first contact. Later, a missing procedure may be one that an administrator is replacing.
    const bool install = !m_installed;
    auto session =
        unlocked(lock, [&] { return (m_engine == databases::Engine::postgresql ? connect_postgres : connect_mysql)(m_settings, install); });
    if (!session) return session.error();
    m_installed = true;
    worker.socket = ::fcntl((*session)->socket(), F_DUPFD_CLOEXEC, 0);
    if (worker.socket < 0) return base::unavailable(msg("cannot connect to the database: too many open files"));
    worker.session = std::move(*session);
    worker.session_number = worker.session->number();
    return base::Ok{};
}

void Pool::disconnect(Worker& worker, Lock& lock) {
    if (!worker.session) return;
    if (!worker.attached.empty()) m_detaching[std::exchange(worker.attached, {})] = Clock::now();
    ::close(std::exchange(worker.socket, -1));
    worker.session_number = 0;
    auto session = std::move(worker.session);
    lock.unlock();
    session.reset();
    lock.lock();
}

// A server that accepts no more connections can still serve the call on an existing one.
bool Pool::hand_over(Worker& worker, Lock& lock) {
    Lane& lane = worker.job->call.method == AccountsMethod::prepare ? m_prepares : m_decisions;
    const auto usable = [&](const Worker& other) {
        return other.lane == &lane && other.session && (other.job || !is_closed(other.socket));
    };
    if (worker.job->expired || std::ranges::none_of(m_workers, usable)) return false;
    if (const auto idle = std::ranges::find_if(lane.idle, [&](const Worker* other) { return usable(*other); }); idle != lane.idle.end()) {
        (*idle)->job = std::move(worker.job);
        (*idle)->wake.notify_one();
        lane.idle.erase(idle);
    } else {
        lane.queue.push_front(std::move(*worker.job));
    }
    worker.job.reset();
    pause(worker, 1s, lock);
    return true;
}

// A connection can be dead without showing it, so a call that loses its connection is repeated once. The journal's primary key ensures
// that at most one attempt of a Prepare commits.
Result<AccountsAnswer> Pool::execute(Worker& worker, Lock& lock) {
    const Job& job = *worker.job;
    const auto attempt = [&]() -> Result<AccountsAnswer> {
        await_detachment(worker, lock);
        if (job.expired || m_stopping) return base::failed_precondition({});
        auto result = unlocked(lock, [&] { return worker.session->run(job.call, m_settings.ids); });
        if (!result) m_detaching[job.call.xid] = Clock::now();
        return result;
    };
    auto first = attempt();
    if (first || first.error().code != base::ErrorCode::unavailable || job.expired || m_stopping) return first;
    disconnect(worker, lock);
    if (!connect(worker, lock)) return first;
    auto second = attempt();
    if (second && second->refusal != Refusal::none) return first;  // A NO would promise that the first attempt has prepared nothing.
    return second;
}

void Pool::finish(Worker& worker, Result<AccountsAnswer> result, Lock& lock) {
    const Job job = *std::exchange(worker.job, std::nullopt);
    AccountsAnswer answer = result ? std::move(*result) : failure(job.call, result.error().message);
    // After a database error, a new session picks up corrected settings, privileges and procedures.
    if (job.expired || answer.failed || answer.refusal == Refusal::accounts_error) disconnect(worker, lock);
    if (job.expired) return;
    worker.attached = {};
    if (answer.method == AccountsMethod::prepare && !answer.failed && answer.refusal == Refusal::none) {
        m_prepared[answer.xid] = job.call.payment;
        if (worker.session->keeps_branches()) worker.attached = answer.xid;
    } else {
        m_prepared.erase(answer.xid);
    }
    for (const ports::AccountsBranch& branch : answer.branches)
        if (branch.outcome != events::Outcome::none) m_prepared.erase(branch.xid);
    if (answer.refusal == Refusal::lock_timeout && !job.wait.empty()) answer.text = msg("%1 (%2)", answer.text, job.wait);
    answer_in_batch(std::move(answer), job, lock);
}

// Answers that reach the node together share one forced write and one network message. Under load, an answer therefore waits briefly for
// the other running calls. The delay is proportional to the duration of its own call, so it stays short on a fast server.
void Pool::answer_in_batch(AccountsAnswer answer, const Job& job, Lock& lock) {
    constexpr int running_min = 3, delay_factor = 8;
    const auto running = std::ranges::count_if(m_workers, [&](const Worker& worker) {
        if (!worker.job || !worker.job->wait.empty()) return false;
        const auto& other = worker.job->call.payment;  // If it needs the same account, it is waiting for this answer.
        return !other || !job.call.payment || shared_account(*other, *job.call.payment).empty();
    });
    if (m_batch.empty() && running < running_min) return deliver(m_settings.answered, std::move(answer), lock);
    m_batch.push_back(std::move(answer));
    if (m_batch.size() > 1 && running > 0) return;
    const auto now = Clock::now();
    m_batch_due = running == 0 ? now : now + std::min<Clock::duration>(delay_factor * (now - job.submitted), batch_delay_max);
    m_batcher->wake.notify_one();
}

void Pool::deliver_batches(Worker& self, Lock& lock) {
    while (!m_stopping) {
        if (m_batch.empty())
            self.wake.wait(lock);
        else if (const auto due = m_batch_due; Clock::now() < due)
            self.wake.wait_until(lock, due);
        else
            for (AccountsAnswer& answer : std::exchange(m_batch, {})) deliver(m_settings.answered, std::move(answer), lock);
    }
}

void Pool::watch_deadlines(Worker& self, Lock& lock) {
    const Text late = msg("the database did not answer within %1", base::exact_duration_text(m_settings.call_timeout_ms * 1'000'000));
    const Clock::duration timeout = std::chrono::milliseconds(m_settings.call_timeout_ms);
    const Clock::duration interval = std::clamp<Clock::duration>(timeout / 10, 1ms, deadline_interval);
    while (pause(self, interval, lock)) {
        const auto now = Clock::now();
        std::vector<AccountsAnswer> answers;
        const auto expire = [&](Job& job) {
            if (job.expired || now + interval < job.submitted + timeout) return false;
            answers.push_back(failure(job.call, job.wait.empty() ? late : msg("%1 (%2)", late, job.wait)));
            m_prepared.erase(job.call.xid);
            return job.expired = true;
        };
        for (Lane* lane : {&m_prepares, &m_decisions}) {
            for (Job& job : lane->queue) expire(job);
            std::erase_if(lane->queue, [](const Job& job) { return job.expired; });
        }
        for (Worker& worker : m_workers) {
            if (!worker.job || !expire(*worker.job) || worker.socket < 0) continue;
            ::shutdown(worker.socket, SHUT_RDWR);
            m_detaching[worker.job->call.xid] = now;
        }
        std::erase_if(m_detaching, [&](const auto& entry) { return entry.second + detach_time < now; });
        for (AccountsAnswer& answer : answers) deliver(m_settings.answered, std::move(answer), lock);
    }
}

void Pool::watch_locks(Worker& self, Lock& lock) {
    for (auto used = Clock::now(); pause(self, lock_interval, lock);) {
        const auto now = Clock::now();
        OwnBranches own{{}, m_prepared};
        std::vector<std::pair<Worker*, base::Xid>> slow;
        for (Worker& worker : m_workers) {
            if (!worker.attached.empty()) own.by_session[worker.session_number] = worker.attached;
            if (!worker.session || !worker.job || worker.job->call.method != AccountsMethod::prepare) continue;
            own.by_session[worker.session_number] = worker.job->call.xid;
            if (now - worker.job->submitted > lock_interval / 2) slow.emplace_back(&worker, worker.job->call.xid);
        }
        if (now - used > idle_time_max) disconnect(self, lock);
        if (slow.empty() || !connect(self, lock) || m_stopping) continue;
        used = now;
        const auto waits = unlocked(lock, [&] { return self.session->lock_waits(); });
        if (!waits) disconnect(self, lock);
        for (const auto& [worker, xid] : slow) {
            auto& job = worker->job;
            if (!job || job->expired || job->call.xid != xid || job->call.method != AccountsMethod::prepare) continue;
            if (waits && !waits->contains(worker->session_number)) continue;
            auto wait = waits ? explain_wait(job->call, worker->session_number, *waits, own, m_settings.ids)
                              : ports::AccountsWait{xid, msg("the database's locks cannot be read: %1", waits.error().message)};
            if (std::exchange(job->wait, wait.text) != wait.text) deliver(m_settings.waiting, std::move(wait), lock);
        }
    }
}

}  // namespace indoubt::sql
