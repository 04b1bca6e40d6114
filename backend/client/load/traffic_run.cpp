// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/load/traffic_run.h"

#include <algorithm>
#include <pthread.h>

#include <chrono>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>
#include <utility>

#include "base/demo_accounts.h"
#include "client/load/generator.h"
#include "client/api/retrying_session.h"
#include "client/api/risk_calls.h"

namespace indoubt::workload {

using Clock = std::chrono::steady_clock;

// Others move money too, and payments fail for their own reasons: after so many the accounts are looked at again.
constexpr std::uint64_t look_every = 5000;
// So long the next payment waits for money that is still on its way; a node may be down for hours, and the others go on.
constexpr auto settle_most = std::chrono::seconds(1);
// No payment that ends takes its place for so long, at any rate.
constexpr auto held_up_after = std::chrono::seconds(2);
// A fraud is labelled after so many further payments.
constexpr std::uint64_t label_after = 100;

struct TrafficRun::Shared {
    client::OperatorClient* client = nullptr;
    Options options;
    std::thread thread;
    mutable std::mutex mutex;
    std::condition_variable changed;
    TrafficCounts counts;
    double per_second = 0;
    std::uint64_t unsettled = 0;  // sent, and not booked everywhere yet: their money is on its way
    bool stop = false, finished = false, enough = false;
    Clock::time_point room = Clock::now();  // when there was a place for one more payment the last time
    std::deque<std::pair<std::uint64_t, base::Xid>> frauds;  // committed and not yet labelled, with counts.sent at that time

    struct Sent {
        bool answered = false, settled = false, fraud = false;
    };

    // First what was decided, then that it is booked.
    void reported(Sent& sent, const base::Result<client::SubmitReply>& reply) {
        const std::lock_guard lock(mutex);
        if (!std::exchange(sent.answered, true)) answered(reply);
        if (reply && reply->outcome == events::Outcome::commit && std::exchange(sent.fraud, false)) frauds.emplace_back(counts.sent, reply->xid);
        const bool books = reply && reply->outcome == events::Outcome::commit && !reply->applied;
        if (!books && !std::exchange(sent.settled, true)) --unsettled;
        if (!full()) room = Clock::now();
        changed.notify_all();
    }

    std::shared_ptr<Sent> sending(bool fraud) {
        const std::lock_guard lock(mutex);
        counts.planted += fraud ? 1 : 0;
        return std::make_shared<Sent>(Sent{.fraud = fraud});
    }

    // Labels the frauds that at least `delay` payments have followed.
    void label_frauds(std::uint64_t delay) {
        std::unique_lock lock(mutex);
        for (; !stop && !frauds.empty() && frauds.front().first + delay <= counts.sent; frauds.pop_front()) {
            const base::Xid xid = frauds.front().second;
            lock.unlock();
            const auto marked = client->risk().mark(xid, events::FraudLabel::fraud, {"morning traffic", "planted for practice", {}});
            lock.lock();
            if (marked) ++counts.marked;
            else counts.problem = marked.error().message;
        }
    }

    bool full() const { return counts.in_flight >= options.in_flight_max || unsettled >= options.in_flight_max; }  // mutex

    Text held_up() const {  // mutex
        if (!full() || finished || Clock::now() - room < held_up_after) return {};
        if (counts.in_flight >= options.in_flight_max)
            return msg("paused: %1 payments are undecided; traffic resumes when one of them is decided", counts.in_flight);
        return msg("limited to one payment a second: %1 payments are decided but not yet posted at every participant", unsettled);
    }

    void answered(const base::Result<client::SubmitReply>& reply) {  // mutex
        --counts.in_flight;
        if (!reply) {
            ++counts.failed;
            counts.problem = reply.error().message;
        } else {
            counts.problem.clear();
            ++(reply->outcome == events::Outcome::commit  ? counts.committed
               : reply->outcome == events::Outcome::abort ? counts.aborted
               : !reply->parked_until.empty()             ? counts.in_review
                                                          : counts.failed);
        }
    }

    base::Result<MorningTraffic> prepare() const {
        auto info = client->info();
        if (!info) return info.error();
        const std::string run =
            options.run.empty() ? std::to_string(std::chrono::system_clock::now().time_since_epoch().count() / 1'000'000'000) : options.run;
        std::erase_if(info->shape.members, [](const auto& member) { return !member.accounts.empty(); });
        if (std::ranges::none_of(info->shape.members, [&](const auto& member) { return info->shape.participates(member.node); }))
            return base::failed_precondition(msg("generated traffic needs the built-in ledger, but every participant has external accounts"));
        MorningTraffic traffic(info->shape, options.seed, run);
        if (options.fraud) traffic.plant_fraud();
        for (const auto& [node, lines] : traffic.accounts())
            if (auto opened = client->open_accounts(node, lines, base::traffic_actor); !opened) return opened.error();
        look_at_accounts(traffic);
        return traffic;
    }

    // An earlier run has left its accounts as they are. Where nobody tells, it goes on with what it knows.
    void look_at_accounts(MorningTraffic& traffic) const {
        std::vector<std::string> numbers;
        for (const auto& [node, lines] : traffic.accounts())
            for (const auto& line : lines) numbers.push_back(line.account);
        const auto reported = client->accounts_of(numbers);
        if (!reported) return;
        for (const auto& row : reported->accounts) traffic.found(row.node, row.account, row.posted_minor - row.held_minor);
    }

    // Waits until the next payment is due and there is room for it; false: stop.
    bool wait_for_turn(Clock::time_point& due) {
        std::unique_lock lock(mutex);
        const auto rested = Clock::now() + settle_most;
        for (;;) {
            if (stop || enough || (options.payments_max > 0 && counts.sent >= options.payments_max)) return false;
            const auto now = Clock::now();
            if (counts.in_flight >= options.in_flight_max) {
                changed.wait(lock);
                due = std::max(due, Clock::now());  // what could not be sent is not made up for in a burst
            } else if (unsettled >= options.in_flight_max && now < rested) {
                changed.wait_until(lock, rested);
                due = std::max(due, Clock::now());
            } else if (now < due) {
                changed.wait_until(lock, due);
            } else {
                due = std::max(due, now - std::chrono::milliseconds(200)) +
                      std::chrono::duration_cast<Clock::duration>(std::chrono::duration<double>(1.0 / std::max(per_second, 0.01)));
                if (!full()) room = now;
                ++counts.sent;
                ++counts.in_flight;
                ++unsettled;
                return true;
            }
        }
    }
};

TrafficRun::TrafficRun(client::OperatorClient& client, Options options) : m_shared(std::make_shared<Shared>()) {
    m_shared->client = &client;
    m_shared->per_second = options.per_second;
    m_shared->options = std::move(options);
    m_shared->thread = std::thread([shared = m_shared] {
        pthread_setname_np(pthread_self(), "traffic");
        auto traffic = shared->prepare();
        if (traffic) {
            const auto session = client::patient(shared->client->submit_session());
            std::uint64_t made = 0;
            for (auto due = Clock::now(); shared->wait_for_turn(due);) {
                if (made > 0 && made % look_every == 0) shared->look_at_accounts(*traffic);
                ++made;
                const std::int64_t now_ns =
                    std::chrono::duration_cast<std::chrono::nanoseconds>(std::chrono::system_clock::now().time_since_epoch()).count();
                const events::Payment payment = traffic->next(now_ns);
                session->submit(payment, client::Wait::applied,
                                [shared, sent = shared->sending(traffic->last_was_fraud())](const auto& reply) { shared->reported(*sent, reply); });
                shared->label_frauds(label_after);
            }
            std::unique_lock lock(shared->mutex);
            shared->changed.wait(lock, [&] { return shared->stop || shared->counts.in_flight == 0; });
            lock.unlock();
            shared->label_frauds(0);
        }
        const std::lock_guard lock(shared->mutex);
        if (!traffic) shared->counts.problem = traffic.error().message;
        shared->finished = true;
    });
}

TrafficRun::~TrafficRun() {
    {
        const std::lock_guard lock(m_shared->mutex);
        m_shared->stop = true;
        m_shared->changed.notify_all();
    }
    m_shared->thread.join();
}

void TrafficRun::set_rate(double per_second) {
    const std::lock_guard lock(m_shared->mutex);
    m_shared->per_second = per_second;
    m_shared->changed.notify_all();
}

void TrafficRun::send_no_more() {
    const std::lock_guard lock(m_shared->mutex);
    m_shared->enough = true;
    m_shared->changed.notify_all();
}

TrafficCounts TrafficRun::counts() const {
    const std::lock_guard lock(m_shared->mutex);
    TrafficCounts counts = m_shared->counts;
    counts.held_up = m_shared->held_up();
    return counts;
}

bool TrafficRun::finished() const {
    const std::lock_guard lock(m_shared->mutex);
    return m_shared->finished;
}

}  // namespace indoubt::workload
