// SPDX-License-Identifier: GPL-3.0-or-later
#include "accounts/sql/pool.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <utility>

#include "accounts/sql/host_list.h"
#include "base/duration_text.h"
#include "base/give_way.h"
#include "base/turn.h"
#include "base/utf8.h"

namespace indoubt::sql {

using events::Refusal;
using ports::AccountsAnswer;
using ports::AccountsMethod;
using namespace std::chrono_literals;

namespace {

constexpr auto idle_time_max = 30s;
constexpr auto attached_time_max = 1s;  // After that, an administrator can end the branch.
constexpr auto detach_time = 250ms;
// Under load, the driver looks at its sockets only at intervals. Answers then reach the node together, and share its syncs and messages.
// The intervals of all pools end at the same moments, so the votes reach the coordinator together too.
// Load shows in simultaneous decisions. Many Prepares may only be waiting for one row, whose turns the intervals would slow down.
constexpr std::ptrdiff_t gathered_decisions_min = 3;
constexpr auto gather_time = 2500us;
constexpr auto load_lasts = 50ms;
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

AccountsAnswer refusal(const ports::AccountsCall& call, Refusal reason, Text text) {
    return {.method = call.method, .xid = call.xid, .refusal = reason, .text = std::move(text)};
}

}  // namespace

Pool::Pool(adapter::Settings settings, databases::Engine engine) : m_settings(std::move(settings)), m_engine(engine) {}

Pool::~Pool() {
    if (m_driver_signal >= 0) ::close(m_driver_signal);
}

void Pool::start() {
    const Lock lock(m_mutex);
    if (m_engine == databases::Engine::postgresql) m_driver_signal = ::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    if (m_driver_signal >= 0) spawn(nullptr, &Pool::drive);
    spawn(nullptr, &Pool::watch_deadlines);
    spawn(nullptr, &Pool::watch_server);
}

void Pool::stop() {
    Lock lock(m_mutex);
    m_stopping = true;
    if (m_driver_signal >= 0) ::eventfd_write(m_driver_signal, 1);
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

Pool::Lane& Pool::lane_of(AccountsMethod method) {
    return method == AccountsMethod::prepare || method == AccountsMethod::book ? m_prepares : m_decisions;
}

void Pool::submit(ports::AccountsCall call) {
    Lock lock(m_mutex);
    if (m_stopping) return;
    Lane& lane = lane_of(call.method);
    const bool ends = call.method == AccountsMethod::commit || call.method == AccountsMethod::abort;
    const auto owner =
        std::ranges::find_if(m_workers, [&](const Worker& worker) { return ends && worker.attached == call.xid && !worker.job; });
    if (owner != m_workers.end()) {
        owner->job = {std::move(call), Clock::now()};
        return owner->wake.notify_one();
    }
    if (&lane == &m_prepares && !m_harm.empty()) return deliver(m_settings.answered, refusal(call, Refusal::accounts_error, m_harm), lock);
    if (lane.queue.size() >= lane.queue_max && call.method != AccountsMethod::recover) {
        const Text full = msg("%1 calls are already waiting for a database connection", lane.queue_max);
        return deliver(m_settings.answered, &lane == &m_prepares ? refusal(call, Refusal::too_many_waiters, full) : failure(call, full),
                       lock);
    }
    const auto place = call.method == AccountsMethod::recover ? lane.queue.begin() : lane.queue.end();
    lane.queue.insert(place, {std::move(call), Clock::now()});
    dispatch(lane);
}

void Pool::dispatch(Lane& lane) {
    std::set<std::string> taken;  // by running jobs, and by earlier ones in the queue
    const auto take = [&taken](const Job& job) {
        if (!job.call.payment) return true;
        const auto& legs = job.call.payment->legs;
        const bool free = std::ranges::none_of(legs, [&](const events::Leg& leg) { return taken.contains(leg.name()); });
        for (const events::Leg& leg : legs) taken.insert(leg.name());
        return free;
    };
    if (&lane == &m_prepares && !lane.queue.empty())
        for (const Worker& worker : m_workers)
            if (worker.job) take(*worker.job);
    for (auto job = lane.queue.begin(); job != lane.queue.end();) {
        if (!take(*job)) {
            ++job;
            continue;
        }
        Worker* const worker = free_worker(lane);
        if (!worker) return;
        assign(*worker, std::move(*job));
        job = lane.queue.erase(job);
    }
}

void Pool::assign(Worker& worker, Job job) {
    worker.job = std::move(job);
    worker.driven = m_driver_signal >= 0 && worker.session && worker.generation == m_generation && !m_stopping;
    if (!worker.driven) return worker.wake.notify_one();
    m_to_send.push_back(&worker);
    if (std::exchange(m_driver_sleeps, false)) ::eventfd_write(m_driver_signal, 1);
}

void Pool::drive(Worker& /*self*/, Lock& lock) {
    base::give_way();  // The node hands out all its calls before the first one is sent.
    std::vector<Worker*> sending, awaited, succeeded, given_up;
    std::vector<pollfd> sockets;
    for (Clock::time_point loaded_until; !m_stopping;) {
        sending.swap(m_to_send);
        const auto now = Clock::now();
        if (std::ranges::count(awaited, &m_decisions, &Worker::lane) >= gathered_decisions_min) loaded_until = now + load_lasts;
        const bool gathers = now < loaded_until;
        const bool sleeps = m_driver_sleeps = sending.empty() && !gathers;
        lock.unlock();
        for (Worker* worker : std::exchange(sending, {}))
            (!is_closed(worker->socket) && worker->session->send_ahead(worker->job->call, m_settings.ids) ? awaited : given_up)
                .push_back(worker);
        if (gathers) std::this_thread::sleep_for(gather_time - Clock::now().time_since_epoch() % gather_time);
        sockets.clear();
        for (const Worker* worker : awaited) sockets.push_back({worker->socket, POLLIN, 0});
        sockets.push_back({m_driver_signal, POLLIN, 0});
        ::poll(sockets.data(), sockets.size(), sleeps ? -1 : 0);
        if (eventfd_t count = 0; sockets.back().revents != 0) ::eventfd_read(m_driver_signal, &count);
        for (std::size_t i = 0; i < awaited.size(); ++i) {
            const Session::Arrival arrival = sockets[i].revents == 0 ? Session::Arrival::waiting : awaited[i]->session->receive();
            if (arrival != Session::Arrival::waiting)
                (arrival == Session::Arrival::succeeded ? succeeded : given_up).push_back(std::exchange(awaited[i], nullptr));
        }
        std::erase(awaited, nullptr);
        lock.lock();
        m_driver_sleeps = false;
        for (Worker* worker : std::exchange(given_up, {})) end_driving(*worker, false, lock);
        if (succeeded.empty()) continue;
        base::Turn turn;  // The node wakes once for all these answers. That counts as a callback.
        ++m_callbacks;
        for (Worker* worker : std::exchange(succeeded, {})) end_driving(*worker, true, lock);
        unlocked(lock, [&] { return turn.end(), true; });
        --m_callbacks;
        if (m_stopping) m_progress.notify_one();
    }
    awaited.append_range(m_to_send);
    for (Worker* worker : awaited) end_driving(*worker, false, lock);
}

void Pool::end_driving(Worker& worker, bool succeeded, Lock& lock) {
    if (succeeded) finish(worker, execute(worker, lock), lock);
    worker.driven = false;
    if (!succeeded || m_stopping) return worker.wake.notify_one();
    worker.used = Clock::now();
    Lane& lane = *worker.lane;
    lane.idle.insert(worker.session ? lane.idle.end() : lane.idle.begin(), &worker);
    dispatch(lane);
}

Pool::Worker* Pool::free_worker(Lane& lane) {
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
        if (worker.session && worker.session->has_sent_ahead()) {
            finish(worker, execute(worker, lock), lock);
            continue;
        }
        const auto connected = connect(worker, lock);
        if (connected && worker.job->expired)
            worker.job.reset();  // The connection serves the next call.
        else if (connected)
            finish(worker, execute(worker, lock), lock);
        else if (!hand_over(worker, lock))
            finish(worker, connected.error(), lock);
    }
}

void Pool::await_job(Worker& worker, Lock& lock) {
    Lane& lane = *worker.lane;
    lane.idle.insert(worker.session ? lane.idle.end() : lane.idle.begin(), &worker);
    dispatch(lane);
    const auto is_wanted = [&] { return !worker.driven && (m_stopping || worker.job); };
    for (worker.used = Clock::now(); !worker.wake.wait_until(lock, worker.used + idle_time_max, is_wanted);) {
        if (Clock::now() - worker.used < idle_time_max) continue;
        worker.used = Clock::now();
        if (!worker.driven) disconnect(worker, lock);
    }
}

void Pool::await_decision(Worker& worker, Lock& lock) {
    Lane& lane = *worker.lane;
    dispatch(lane);
    const auto until = Clock::now() + attached_time_max;
    const auto is_needed = [&] { return !lane.queue.empty() && lane.idle.empty() && lane.workers == lane.workers_max; };
    while (!worker.wake.wait_for(lock, 100ms, [&] { return m_stopping || worker.job; }))
        if (is_needed() || Clock::now() >= until) return disconnect(worker, lock);
}

// While MariaDB closes a connection, it offers the branch to others before InnoDB has released it. Ending it in that moment does nothing
// and hides it until the server restarts. The session would detect that, and this delay avoids it.
void Pool::await_detachment(Worker& worker, Lock& lock) {
    const AccountsMethod method = worker.job->call.method;
    if (!worker.session->keeps_branches() || !worker.attached.empty() ||
        (method != AccountsMethod::commit && method != AccountsMethod::abort))
        return;
    const auto closed = m_detaching.find(worker.job->call.xid);
    pause(worker, (closed == m_detaching.end() ? m_started : closed->second) + detach_time - Clock::now(), lock);
}

Result<> Pool::connect(Worker& worker, Lock& lock) {
    const bool current = worker.generation == m_generation || !worker.attached.empty();
    if (worker.session && current && !is_closed(worker.socket)) return base::Ok{};
    disconnect(worker, lock);
    // Objects are created only at first contact. Later, a missing procedure may be one that an administrator is replacing.
    const bool install = m_installs;
    if (worker.lane && m_connections + m_abandoned.sessions >= m_prepares.workers_max + m_decisions.workers_max)
        return base::unavailable(abandoned_text());
    const std::size_t counted = worker.lane ? 1 : 0;
    m_connections += counted;
    std::size_t host = m_host;
    auto session = unlocked(lock, [&] { return connect_to_primary(m_settings, m_engine, install, host); });
    m_connections -= counted;
    if (!session) return session.error();
    m_installs = false;
    if (std::exchange(m_host, host) != host) ++m_generation;
    worker.generation = m_generation;
    m_last_heard = Clock::now();
    worker.socket = ::fcntl((*session)->socket(), F_DUPFD_CLOEXEC, 0);
    if (worker.socket < 0) return base::unavailable(msg("cannot connect to the database: too many open files"));
    m_connections += counted;
    worker.session = std::move(*session);
    worker.session_number = worker.session->number();
    return base::Ok{};
}

void Pool::disconnect(Worker& worker, Lock& lock) {
    if (!worker.session) return;
    if (!worker.attached.empty()) m_detaching[std::exchange(worker.attached, {})] = Clock::now();
    ::close(std::exchange(worker.socket, -1));
    worker.session_number = 0;
    if (worker.lane) --m_connections;
    auto session = std::move(worker.session);
    lock.unlock();
    session.reset();
    lock.lock();
}

// A server that accepts no more connections can still serve the call on an existing one.
bool Pool::hand_over(Worker& worker, Lock& lock) {
    Lane& lane = lane_of(worker.job->call.method);
    const auto usable = [&](const Worker& other) {
        return other.lane == &lane && other.session && other.generation == m_generation && (other.job || !is_closed(other.socket));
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
    if (job.call.method == AccountsMethod::recover && m_abandoned.awaits_standby) return failure(job.call, abandoned_text());
    const auto attempt = [&]() -> Result<AccountsAnswer> {
        await_detachment(worker, lock);
        if (job.expired || m_stopping) return base::failed_precondition({});
        auto result = unlocked(lock, [&] { return worker.session->run(job.call, m_settings.ids); });
        if (!result) m_detaching[job.call.xid] = Clock::now();
        return result;
    };
    const auto attempt_in_line = [&] {
        for (;;) {
            const auto began = Clock::now();
            const std::uint64_t prepared_before = m_prepared_count;
            auto result = attempt();
            if (!result || result->refusal != Refusal::lock_timeout || !waits_for_own_payment(worker, prepared_before, began))
                return result;
            pause(worker, 2ms, lock);
        }
    };
    auto first = attempt_in_line();
    if (first || first.error().code != base::ErrorCode::unavailable || job.expired || m_stopping) return first;
    disconnect(worker, lock);
    if (!connect(worker, lock)) return first;
    auto second = attempt();
    if (second && second->refusal != Refusal::none) return first;  // A NO would promise that the first attempt has prepared nothing.
    return second;
}

// The server's lock timeout is meant for other applications. Behind our own payments a branch tries again, until its call would time out.
bool Pool::waits_for_own_payment(const Worker& worker, std::uint64_t prepared_before, Clock::time_point began) const {
    const Job& job = *worker.job;
    const auto now = Clock::now();
    const std::chrono::milliseconds lock_timeout(m_settings.lock_timeout_ms), call_timeout(m_settings.call_timeout_ms);
    if (job.wait.foreign || now + lock_timeout + 2 * deadline_interval > job.submitted + call_timeout) return false;
    if (!job.wait.blocker.empty() || !m_prepared.empty() || m_prepared_count != prepared_before) return true;
    const auto prepares = [&](const Worker& other) { return &other != &worker && other.job && other.job->call.payment; };
    return now - began < lock_timeout / 2 && std::ranges::any_of(m_workers, prepares);  // The server has ended a deadlock.
}

void Pool::finish(Worker& worker, Result<AccountsAnswer> result, Lock& lock) {
    const Job job = *std::exchange(worker.job, std::nullopt);
    AccountsAnswer answer = result ? std::move(*result) : failure(job.call, result.error().message);
    answer.mismatch = !result && result.error().code == base::ErrorCode::data_loss;
    if (worker.session && m_harm.empty()) m_harm = worker.session->harm();
    if (answer.method == AccountsMethod::recover && !answer.failed && answer.branches.empty() && !m_harm.empty())
        answer = failure(job.call, m_harm);
    if (result) m_last_heard = Clock::now();
    // A Recover that accepts any server searches for the one with its required ids.
    if (answer.mismatch && answer.method == AccountsMethod::recover && !job.call.server) ++m_host, ++m_generation;
    if (job.expired || answer.failed || worker.session->is_spent()) disconnect(worker, lock);
    if (job.expired) return;
    worker.attached = {};
    if (answer.method == AccountsMethod::prepare && !answer.failed && answer.refusal == Refusal::none) {
        m_prepared[answer.xid] = job.call.payment;
        ++m_prepared_count;
        if (worker.session->keeps_branches()) worker.attached = answer.xid;
    } else {
        m_prepared.erase(answer.xid);
    }
    for (const ports::AccountsBranch& branch : answer.branches)
        if (branch.outcome != events::Outcome::none) m_prepared.erase(branch.xid);
    if (answer.refusal == Refusal::lock_timeout && !job.wait.text.empty()) answer.text = msg("%1 (%2)", answer.text, job.wait.text);
    std::vector<AccountsAnswer> answers{answer};
    // The jobs behind it have waited for the same lock, and a harmful procedure must not run again.
    const auto refused_too = [&](const Job& other) {
        const bool same_wait = answer.refusal == Refusal::lock_timeout && !other.wait.text.empty() && other.wait.text == job.wait.text &&
                               Clock::now() - other.submitted >= std::chrono::milliseconds(m_settings.lock_timeout_ms) / 2;
        if (!same_wait && m_harm.empty()) return false;
        answers.push_back(same_wait ? refusal(other.call, answer.refusal, answer.text)
                                    : refusal(other.call, Refusal::accounts_error, m_harm));
        return true;
    };
    if (answer.refusal != Refusal::none) std::erase_if(m_prepares.queue, refused_too);
    for (AccountsAnswer& one : answers) deliver(m_settings.answered, std::move(one), lock);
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
            answers.push_back(failure(job.call, job.wait.text.empty() ? late : msg("%1 (%2)", late, job.wait.text)));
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
            if (worker.generation == m_generation && now - m_last_heard > timeout / 2) ++m_generation;
            m_detaching[worker.job->call.xid] = now;
            m_abandoned.numbers[worker.session_number] = now;
            ++m_abandoned.sessions;
        }
        std::erase_if(m_detaching, [&](const auto& entry) { return entry.second + detach_time < now; });
        for (AccountsAnswer& answer : answers) deliver(m_settings.answered, std::move(answer), lock);
    }
}

void Pool::watch_server(Worker& self, Lock& lock) {
    for (auto used = Clock::now(); pause(self, lock_interval, lock);) {
        const auto now = Clock::now();
        const bool slow = std::ranges::any_of(m_workers, [now](const Worker& worker) {
            return worker.session && worker.job && worker.job->call.payment && now - worker.job->submitted > lock_interval / 2;
        });
        if (now - used > idle_time_max) disconnect(self, lock);
        if ((!slow && m_abandoned.sessions == 0) || !connect(self, lock) || m_stopping) continue;
        used = now;
        if (m_abandoned.sessions > 0) count_abandoned(self, lock);
        if (slow && self.session) explain_waits(self, lock);
    }
}

void Pool::count_abandoned(Worker& self, Lock& lock) {
    constexpr auto start_time_max = 1s;  // A loaded server may not have started the last statement of a session yet.
    const auto asked = Clock::now();
    const Abandoned before = m_abandoned;
    auto busy = unlocked(lock, [&] { return self.session->busy_sessions(m_settings.ids); });
    if (!busy) return disconnect(self, lock);
    std::erase_if(*busy, [&](const BusySession& session) {
        const bool in_use = std::ranges::count(m_workers, session.number, &Worker::session_number) > 0;
        return !before.numbers.contains(session.number) && (in_use || !session.names_branch);
    });
    std::size_t sessions = busy->size();
    for (const auto& [number, since] : before.numbers) {
        if (std::ranges::count(*busy, number, &BusySession::number) > 0) continue;
        if (asked < since + start_time_max)
            ++sessions;
        else
            m_abandoned.numbers.erase(number);
    }
    m_abandoned.sessions += sessions - before.sessions;
    m_abandoned.awaits_standby = std::ranges::any_of(*busy, &BusySession::awaits_standby);
}

Text Pool::abandoned_text() const {
    return m_abandoned.awaits_standby
               ? msg("the database is waiting for its synchronous standby")
               : msg("the database has not finished %1 earlier calls, so no further connection is opened", m_abandoned.sessions);
}

void Pool::explain_waits(Worker& self, Lock& lock) {
    OwnBranches own{{}, m_prepared};
    std::vector<std::pair<Worker*, base::Xid>> running;
    for (Worker& worker : m_workers) {
        if (!worker.attached.empty()) own.by_session[worker.session_number] = worker.attached;
        if (!worker.session || !worker.job || !worker.job->call.payment) continue;
        own.by_session[worker.session_number] = worker.job->call.xid;
        if (Clock::now() - worker.job->submitted > lock_interval / 2) running.emplace_back(&worker, worker.job->call.xid);
    }
    const auto waits = unlocked(lock, [&] { return self.session->lock_waits(); });
    std::vector<ports::AccountsWait> changed;
    const auto report = [&changed](Job& job, ports::AccountsWait wait) {
        wait.xid = job.call.xid;
        // A queue that moves has another holder each time, which is not worth an event.
        const bool is_new = wait.text != job.wait.text && (wait.blocker.empty() || job.wait.blocker.empty());
        job.wait = wait;
        if (is_new) changed.push_back(std::move(wait));
    };
    for (const auto& [worker, xid] : running) {
        auto& job = worker->job;
        if (!job || job->expired || job->call.xid != xid || !job->call.payment) continue;
        if (waits && !waits->contains(worker->session_number)) continue;
        report(*job, waits ? explain_wait(job->call, worker->session_number, *waits, own, m_settings.ids)
                           : ports::AccountsWait{xid, msg("the database's locks cannot be read: %1", waits.error().message)});
        for (Job& queued : m_prepares.queue)
            if (queued.call.payment && !shared_account(*queued.call.payment, *job->call.payment).empty()) report(queued, job->wait);
    }
    if (!waits) disconnect(self, lock);
    for (ports::AccountsWait& wait : changed) deliver(m_settings.waiting, std::move(wait), lock);
}

}  // namespace indoubt::sql
