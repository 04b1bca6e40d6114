// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/recovery/resolver.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <set>
#include <utility>

#include "xa/recovery/advice.h"
#include "xa/recovery/resolution_lock.h"
#include "xa/recovery/tracker.h"

namespace indoubt::recovery {

namespace {

constexpr std::size_t batch_size_max = 512;
constexpr std::chrono::seconds batch_duration(2), listings_valid(15), logs_valid(1);

void add_once(std::vector<std::string>& names, const std::string& name) {
    if (std::ranges::find(names, name) == names.end()) names.push_back(name);
}

}  // namespace

base::Result<std::vector<Outcome>> Resolver::run(const std::function<bool(std::size_t)>& progress) {
    using Clock = std::chrono::steady_clock;
    if (const auto usable = m_surveyor.write([](Record& record) { record.verify(); }); !usable) return usable.error();
    std::optional<ResolutionLock> lock;
    if (m_mode == Mode::resolve) {
        auto taken = ResolutionLock::take(m_surveyor.file());
        if (!taken) return taken.error();
        lock.emplace(std::move(*taken));
    }
    if (const auto surveyed = survey(); !surveyed) return surveyed.error();
    const auto is_chosen = [&](const Listing& listing) { return listing.attached.name == m_request.server; };
    if (!m_request.server.empty() && std::ranges::none_of(m_survey.listings, is_chosen))
        return base::not_found(msg("no server named %1 is attached", m_request.server));

    std::vector<Outcome> outcomes;
    std::optional<base::Error> stopped;
    auto quickest = Clock::duration::max();
    // Batches start small, so that a request that is cancelled immediately changes little.
    for (std::size_t size = m_mode == Mode::preview ? batch_size_max : 1; outcomes.size() < m_request.transactions.size();) {
        if (!stopped && !outcomes.empty() && Clock::now() - m_survey.started > listings_valid)
            if (const auto surveyed = survey(); !surveyed) stopped = surveyed.error();
        const auto started = Clock::now();
        const std::size_t done = outcomes.size();
        Batch batch = take_batch(done, stopped ? batch_size_max : size);
        if (stopped)
            for (Job& job : batch) job.plan.error = stopped;
        else
            process(batch);
        report(batch, outcomes);
        for (std::size_t count = done + 1; progress && !stopped && count <= outcomes.size(); ++count)
            if (!progress(count)) stopped = {base::ErrorCode::aborted, msg("the request was stopped before this transaction")};
        // Every batch lists all branches again. Where that alone is slow, a smaller batch would not be quicker.
        const auto took = Clock::now() - started;
        quickest = std::min(quickest, took);
        size = took < batch_duration + 2 * quickest ? std::min(size * 2, batch_size_max) : std::max<std::size_t>(size / 2, 1);
    }
    return outcomes;
}

base::Result<> Resolver::survey() {
    for (int attempts_left = 3;; --attempts_left) {
        auto surveyed = m_surveyor.survey({.acting = true, .locked = m_mode == Mode::resolve});
        if (!surveyed) return surveyed.error();
        if (surveyed->unsaved) return *surveyed->unsaved;
        m_survey = std::move(*surveyed);
        const auto is_frozen = [&](const Request::Target& target) { return m_survey.frozen.contains(target.id); };
        if (attempts_left == 0 || m_mode == Mode::preview || std::ranges::none_of(m_request.transactions, is_frozen)) return base::Ok{};
    }
}

// A transaction that the request names twice is not sent twice in one batch.
Resolver::Batch Resolver::take_batch(std::size_t from, std::size_t size) const {
    Batch batch;
    std::set<std::string> ids;
    for (std::size_t at = from; at < m_request.transactions.size() && batch.size() < size; ++at) {
        if (!ids.insert(m_request.transactions[at].id).second) break;
        batch.push_back({m_request.transactions[at]});
    }
    return batch;
}

void Resolver::process(Batch& batch) {
    const auto fail_all = [&](const base::Result<>& result) {
        if (!result)
            for (Job& job : batch) job.plan.error = result.error();
        return !result;
    };
    const auto planned = m_surveyor.read([&](Record& record) {
        for (Job& job : batch) {
            locate(job, record);
            if (job.tracked) plan(job, record);
        }
    });
    if (fail_all(planned)) return;
    ask_servers(batch);
    if (m_mode == Mode::preview) return;

    if (!m_survey.logs->slow || std::chrono::steady_clock::now() - m_survey.logs->at > logs_valid)
        m_survey.logs = m_surveyor.read_logs(m_survey.attached);
    std::vector<std::pair<Tracked*, Tracked>> before;
    const auto decided = m_surveyor.write([&](Record& record) {
        for (Job& job : batch) {
            if (!job.tracked) continue;
            before.emplace_back(job.tracked, *job.tracked);
            decide(job, record);
        }
    });
    if (fail_all(decided)) {
        for (auto& [tracked, unchanged] : before) *tracked = std::move(unchanged);
        for (Job& job : batch) job.resolved.clear();
        return;
    }
    // PostgreSQL comes last, because MariaDB may reveal only in its answer that the application still holds a branch.
    std::set<std::pair<bool, std::string>> servers;
    for (const Job& job : batch)
        for (const Delivery& delivery : job.deliveries)
            servers.emplace(delivery.branch.engine == databases::Engine::postgresql, delivery.server);
    for (const auto& [last, server] : servers) send(batch, server);
}

void Resolver::locate(Job& job, Record& record) {
    const TransactionKey key{job.target.id, job.target.use};
    if (!m_survey.transactions.contains(key))
        for (Tracked& stored : record.uses(key.first)) {
            if (stored.use != key.second) continue;
            if (stored.open()) m_survey.frozen.insert(key.first);  // another process has found it since the survey
            mark_unchecked(stored, m_survey.listings);
            m_survey.transactions.emplace(key, std::move(stored));
        }
    const auto found = m_survey.transactions.find(key);
    if (found != m_survey.transactions.end() && m_surveyor.covers(found->second.environment))
        job.tracked = &found->second;
    else if (!job.plan.error)
        job.plan.error = base::not_found(msg("no prepared transaction has the id %1", key.first));
}

void Resolver::plan(Job& job, Record& record) const {
    Tracked& tracked = *job.tracked;
    m_survey.catch_up(tracked, record);
    job.plan = plan_for(tracked, m_request, {m_survey.listings, m_survey.logged(tracked), m_survey.namesakes(tracked, record), m_unread});
    if (m_mode == Mode::resolve && !job.plan.error && m_survey.frozen.contains(tracked.id))
        job.plan.object(base::unavailable(msg("another process has just changed this transaction. Try again")));
    job.deliveries.clear();
    if (job.plan.error) return;
    for (const std::size_t at : job.plan.send)
        job.deliveries.push_back(
            {holder_of(m_survey.listings, tracked.branches[at], tracked.environment)->attached.name, tracked.branches[at]});
}

// This runs before the decision is stored, so that a request that a server would reject leaves no binding decision.
void Resolver::ask_servers(Batch& batch) {
    std::map<std::string, std::pair<std::vector<Job*>, std::vector<Branch>>> by_server;
    for (Job& job : batch)
        for (const Delivery& delivery : job.deliveries) {
            by_server[delivery.server].first.push_back(&job);
            by_server[delivery.server].second.push_back(delivery.branch);
        }
    for (const auto& [server, asked] : by_server) {
        const auto objections = m_surveyor.connections().refuses(server, asked.second);
        for (std::size_t at = 0; at < objections.size(); ++at)
            if (objections[at]) asked.first[at]->plan.object(base::failed_precondition(msg("%1: %2", server, *objections[at])));
    }
}

void Resolver::decide(Job& job, Record& record) {
    Tracked& tracked = *job.tracked;
    const std::int64_t now_ms = m_surveyor.options().now_ms(), revision = tracked.revision;
    // The record and the logs may have changed while the servers were asked.
    if (!job.plan.error) plan(job, record);
    m_survey.catch_up(tracked, record);
    const Plan& planned = job.plan;
    if (planned.error) {
        job.deliveries.clear();
        job.plan.error->message = msg("no branch was resolved: %1", planned.error->message);
        if (!tracked.lasting) return;
        if (tracked.revision == revision)
            for (const std::size_t at : planned.ask) tracked.changed = tracked.branches[at].asked = true;
        tracked.log(Entry::Kind::refused, now_ms, {m_request.by.actor, planned.error->message, m_request.by.ticket}, m_request.server)
            .resolution = planned.resolution;
        return record.save(tracked);
    }
    if (planned.decides && !planned.send.empty()) {
        const std::string log = planned.by_log ? m_survey.logged(tracked).place : std::string();
        tracked.decide(
            {*planned.resolution, planned.by_log ? Decision::Source::manager_log : Decision::Source::person, m_request.by, now_ms, log});
    }
    for (const std::size_t at : planned.state) {
        tracked.end(tracked.branches[at], *planned.resolution, Decision::Source::person, m_request.by, now_ms);
        add_once(job.resolved, tracked.branches[at].server);
    }
    if (!planned.state.empty()) tracked.reconcile(now_ms, m_request.by);
    for (const std::size_t at : planned.send) tracked.changed = tracked.branches[at].sent = true;
    record.save(tracked);
}

void Resolver::send(Batch& batch, const std::string& server) {
    std::vector<Branch> branches;
    std::vector<Resolution> resolutions;
    std::vector<std::pair<Job*, const Delivery*>> sent, withheld;
    for (Job& job : batch)
        for (const Delivery& delivery : job.deliveries) {
            if (delivery.server != server) continue;
            (job.halted ? withheld : sent).emplace_back(&job, &delivery);
            if (job.halted) continue;
            branches.push_back(delivery.branch);
            resolutions.push_back(*job.plan.resolution);
        }
    auto answers = sent.empty() ? std::vector<databases::Settled>() : m_surveyor.connections().settle(server, branches, resolutions);
    sent.insert(sent.end(), withheld.begin(), withheld.end());
    answers.resize(sent.size(), {databases::Settled::End::refused, {}, msg("no command was sent to it")});
    const auto saved = m_surveyor.write([&](Record& record) {
        for (std::size_t at = 0; at < sent.size(); ++at) {
            Job& job = *sent[at].first;
            if (at == 0 || sent[at - 1].first != &job) m_survey.catch_up(*job.tracked, record);
            note_answer(job, *sent[at].second, answers[at]);
            if (at + 1 < sent.size() && sent[at + 1].first == &job) continue;
            job.tracked->reconcile(m_surveyor.options().now_ms());
            record.save(*job.tracked);
        }
    });
    if (!saved)
        for (const auto& [job, delivery] : sent) job->plan.object(saved.error());
}

void Resolver::note_answer(Job& job, const Delivery& delivery, const databases::Settled& answer) {
    using End = databases::Settled::End;
    Tracked& tracked = *job.tracked;
    const auto branch = std::ranges::find_if(tracked.branches, [&](const TrackedBranch& one) {
        return one.server == delivery.branch.server && same_branch(one.listed, delivery.branch.listed);
    });
    if (branch == tracked.branches.end() || branch->ended()) return;
    const std::int64_t now_ms = m_surveyor.options().now_ms();
    const Resolution wanted = *job.plan.resolution;
    const std::string& server = delivery.server;
    const auto fail = [&](base::ErrorCode code, const Text& why) {
        job.plan.object({code, why});
        tracked.log(Entry::Kind::refused, now_ms, {m_request.by.actor, why, m_request.by.ticket}, server).resolution = wanted;
    };
    const Text said = msg("%1: %2", server, answer.text);
    tracked.changed = true;
    if (answer.end == End::unknown) {
        branch->state = BranchState::unchecked;
        return fail(base::ErrorCode::unavailable, said);
    }
    if (answer.end == End::refused || answer.end == End::hidden) {
        job.halted = job.halted || (answer.in_use && !tracked.carried_out(wanted));
        if (answer.end == End::hidden)
            branch->state = BranchState::hidden;
        else
            branch->sent = delivery.branch.sent;
        return fail(base::ErrorCode::failed_precondition, said);
    }
    job.halted = job.halted || answer.resolution != wanted;
    if (!answer.resolution) {
        tracked.vanish(*branch, answer.text, now_ms);
        branch->asked = m_request.transactions.size() == 1;
        branch->sent = delivery.branch.sent;
        return fail(base::ErrorCode::failed_precondition,
                    msg("%1. Check the data on that server, then commit or roll back to record what you found", said));
    }
    if (answer.end == End::done)
        tracked.end(*branch, *answer.resolution, Decision::Source::person, m_request.by, now_ms);
    else
        tracked.end(*branch, *answer.resolution, Decision::Source::server, {server, msg("it was resolved at the server: %1", answer.text)},
                    now_ms);
    if (answer.resolution == wanted) return add_once(job.resolved, server);
    fail(base::ErrorCode::failed_precondition, msg("%1 had already resolved it with the opposite outcome: %2", server, answer.text));
}

void Resolver::report(const Batch& batch, std::vector<Outcome>& outcomes) {
    static_cast<void>(m_surveyor.read([&](Record& record) {
        for (const Job& job : batch) {
            Outcome& outcome = outcomes.emplace_back(Outcome{{job.target.id, job.target.use, {}, {}, {}},
                                                             job.plan.resolution,
                                                             job.plan.error,
                                                             job.plan.namesake_conflict,
                                                             job.plan.warnings,
                                                             job.resolved});
            const auto found = m_survey.transactions.find({job.target.id, job.target.use});
            if (found == m_survey.transactions.end() || !m_surveyor.covers(found->second.environment)) continue;
            const Tracked& tracked = found->second;
            outcome.transaction = m_survey.describe(tracked, record);
            const auto is_planned = [&](std::size_t at) {
                return m_mode == Mode::preview && !job.plan.error &&
                       (std::ranges::count(job.plan.send, at) + std::ranges::count(job.plan.state, at) > 0);
            };
            for (std::size_t at = 0; at < tracked.branches.size(); ++at) {
                const TrackedBranch& branch = tracked.branches[at];
                if (!branch.ended() && branch.attached) add_once(is_planned(at) ? outcome.resolved : outcome.left, branch.server);
            }
            std::erase_if(outcome.resolved, [&](const std::string& server) { return std::ranges::count(outcome.left, server) > 0; });
        }
    }));
}

}  // namespace indoubt::recovery
