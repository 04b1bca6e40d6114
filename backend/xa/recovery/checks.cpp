// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/recovery/checks.h"

#include <algorithm>
#include <set>
#include <utility>

#include "xa/recovery/advice.h"

namespace indoubt::recovery {

namespace {

using base::failed_precondition;

Text server_failure(const std::string& server, const base::Error& error) {
    const bool denied = error.code == base::ErrorCode::unauthenticated || error.code == base::ErrorCode::permission_denied;
    return denied ? msg("%1 is inaccessible: %2", server, error.message) : msg("%1 is not responding: %2", server, error.message);
}

class Checks {
  public:
    Checks(const Tracked& tracked, const Request& request, const Evidence& evidence)
        : m_tracked(tracked), m_request(request), m_evidence(evidence) {}

    Plan run() {
        choose_resolution();
        if (m_plan.error) return std::move(m_plan);
        if (m_tracked.open()) check_branches();
        if (m_plan.decides && m_tracked.open()) check_other_servers();
        if (!m_plan.error) check_decision();
        if (!m_plan.error) check_log();
        check_namesakes();
        return std::move(m_plan);
    }

  private:
    void choose_resolution() {
        using Sure = databases::Judgement::Sure;
        const databases::Judgement advice = advice_for(m_tracked, m_evidence.logged);
        m_plan.resolution = m_request.resolution || advice.sure != Sure::certain ? m_request.resolution : advice.resolution;
        if (advice.sure == Sure::leave_alone && m_tracked.maker().manager == databases::Manager::subscription)
            return reject(
                msg("do not resolve this branch: its subscription resolves it automatically, and stops permanently if it is resolved "
                    "manually"));
        if (advice.sure == Sure::leave_alone) return reject(msg("do not resolve this branch: %1", advice.why));
        if (!m_plan.resolution) return reject(msg("its outcome is not certain: %1", advice.why));
        const bool bulk = m_request.by_filter || m_request.transactions.size() > 1;
        if (bulk && m_tracked.maker().manager == databases::Manager::indoubt && m_tracked.open() && m_evidence.logged.sure != Sure::certain)
            return reject(msg("it is a payment of Indoubt, and %1", m_evidence.logged.why));
        m_plan.decides = !m_tracked.decision || m_tracked.decision->resolution != m_plan.resolution || m_tracked.disputed;
        m_plan.by_log = m_evidence.logged.sure == Sure::certain && m_evidence.logged.resolution == m_plan.resolution;
        if (advice.conflict) m_plan.warnings.push_back(advice.why);
        if (m_plan.decides && !m_plan.by_log && !advice.conflict && m_tracked.open())
            m_plan.warnings.push_back(
                msg("no transaction manager's log confirms this outcome. Make sure that the manager is stopped or has abandoned the "
                    "transaction"));
    }

    void check_branches() {
        bool in_scope = false;
        for (std::size_t at = 0; at < m_tracked.branches.size(); ++at) {
            const TrackedBranch& branch = m_tracked.branches[at];
            const Listing* const holder = holder_of(m_evidence.listings, branch, m_tracked.environment);
            const bool chosen = holder && (m_request.server.empty() || is_chosen(*holder));
            in_scope = in_scope || chosen;
            if (branch.ended()) continue;
            if (chosen)
                check_branch(at, *holder);
            else if (!holder)
                m_plan.warnings.push_back(msg("%1 is no longer attached, so its branch is not resolved", branch.server));
            else if (branch.state == BranchState::vanished)
                m_plan.warnings.push_back(msg("%1 no longer has its branch, and that outcome is unknown", branch.server));
        }
        if (!in_scope && !m_request.server.empty())
            m_plan.object(base::not_found(msg("the transaction has no branch at %1", m_request.server)));
        else if (!m_plan.error && m_plan.decides && m_plan.send.empty() && m_plan.state.empty() && !m_tracked.decision)
            reject(msg("none of its branches is at an attached server"));
    }

    bool is_chosen(const Listing& holder) const {
        return std::ranges::any_of(m_evidence.listings, [&](const Listing& one) {
            return one.attached.name == m_request.server && first_name(m_evidence.listings, one) == &holder;
        });
    }

    void check_branch(std::size_t at, const Listing& holder) {
        const TrackedBranch& branch = m_tracked.branches[at];
        const std::string& server = holder.attached.name;
        const bool first_here = m_holders.insert(&holder).second;
        if (!holder.primary()) {
            const base::Error why = holder.error ? base::unavailable(server_failure(server, *holder.error))
                                                 : failed_precondition(msg("%1 is now a replica: the branches are on its primary", server));
            if (first_here) m_plan.object({why.code, msg("%1. No command was sent to it", why.message)});
        } else if (branch.state == BranchState::unchecked) {
            m_plan.object(
                base::unavailable(msg("%1 no longer lists this branch, and has not yet reported how it ended. Try again", server)));
        } else if (branch.state == BranchState::hidden) {
            reject(
                msg("%1 reported success but did nothing: the branch keeps its locks and will be listed again after the server restarts. "
                    "Resolve it then",
                    server));
        } else if (branch.state == BranchState::vanished) {
            check_vanished(at, server);
        } else if (!branch.aged) {
            m_plan.object({m_tracked.lasting ? base::ErrorCode::failed_precondition : base::ErrorCode::unavailable,
                           msg("%1 has a branch that was only just found, so its transaction manager may still be running. Try again in a "
                               "few seconds",
                               server)});
        } else {
            m_plan.send.push_back(at);
        }
    }

    // Advice does not establish what happened to the data. A request for many transactions may confirm a recorded decision, or state an
    // outcome that binds no prepared branch.
    void check_vanished(std::size_t at, const std::string& server) {
        const TrackedBranch& branch = m_tracked.branches[at];
        const bool harmless =
            !m_plan.decides || (m_request.previewed && std::ranges::none_of(m_tracked.branches, &TrackedBranch::listed_last));
        const bool states = m_request.resolution && (m_request.transactions.size() == 1 || harmless);
        if (states && (branch.asked || m_request.previewed)) {
            m_plan.state.push_back(at);
            return m_plan.warnings.push_back(
                msg("%1 does not remember how its branch ended. This request is recorded as its outcome, so check the data on that server "
                    "first",
                    server));
        }
        if (states) m_plan.ask.push_back(at);
        const Text why =
            msg("%1 no longer has this branch, and its outcome is unknown. Check the data on that server, then commit or roll back to "
                "record what you found",
                server);
        reject(m_request.transactions.size() == 1 || states ? why : msg("%1. Use a separate request for this transaction", why));
    }

    // A new decision also binds branches that have not been found yet, so it needs an answer from every server that could have one.
    void check_other_servers() {
        if (!m_plan.by_log)
            for (const base::Error& unread : m_evidence.unread) m_plan.object(failed_precondition(unread.message));
        if (m_tracked.maker().alone) return;
        for (const ServerStatus& status : statuses(m_evidence.listings)) {
            const auto is_holder = [&](const Listing* holder) { return holder->attached.name == status.attached.name; };
            if (status.checked || status.attached.environment != m_tracked.environment || std::ranges::any_of(m_holders, is_holder))
                continue;
            if (status.error && m_request.server.empty())
                m_plan.object(base::unavailable(
                    msg("%1. It may hold a branch of this transaction", server_failure(status.attached.name, *status.error))));
            else
                m_plan.warnings.push_back(msg("%1 could not be checked, and may hold a branch of this transaction", status.attached.name));
        }
    }

    void check_decision() {
        const auto& decision = m_tracked.decision;
        if (!decision || decision->resolution == m_plan.resolution) return;
        if (m_plan.send.empty() && !m_plan.state.empty()) return;  // what the data shows is recorded, even against the decision
        Tracked others = m_tracked;
        for (auto at = m_plan.state.rbegin(); at != m_plan.state.rend(); ++at)
            others.branches.erase(others.branches.begin() + static_cast<std::ptrdiff_t>(*at));
        const bool changeable = decision->source == Decision::Source::person || m_tracked.disputed;
        if (changeable && others.untouched() && !m_plan.send.empty())
            return m_plan.warnings.push_back(msg("this replaces the decision %1 by %2, which no server has received",
                                                 databases::word(decision->resolution), decision->by.actor));
        reject(msg("the opposite decision is already logged: %1 (%2: %3)", databases::word(decision->resolution), decision->by.actor,
                   decision->by.reason));
    }

    // Once a branch has ended against the log, the others follow that branch, because a mixed outcome would be worse.
    void check_log() {
        const databases::Judgement& logged = m_evidence.logged;
        if (logged.sure != databases::Judgement::Sure::certain || m_plan.by_log || m_plan.send.empty()) return;
        if (m_plan.decides) return reject(logged.why);
        if (m_tracked.carried_out(*m_plan.resolution) || m_tracked.decision->source == Decision::Source::server) return;
        reject(logged.resolution == Resolution::commit
                   ? msg("its transaction manager decided to commit it, but an operator chose to roll it back, and no server is known to "
                         "have done so. Check its data on every server that is not responding")
                   : msg("its transaction manager decided to roll it back, and no server is known to have committed it. Check its data on "
                         "every server that is not responding"));
    }

    void check_namesakes() {
        std::optional<Text> conflict;
        if (m_plan.decides && m_tracked.earlier) {
            m_plan.warnings.push_back(earlier_use_text(*m_tracked.earlier));
            if (m_tracked.may_be_late && m_tracked.earlier != m_plan.resolution) conflict = m_plan.warnings.back();
        }
        for (const Namesake& namesake : m_evidence.namesakes) {
            const bool differs = namesake.resolution && namesake.resolution != m_plan.resolution;
            m_plan.warnings.push_back(
                differs ? msg("transaction %1 at %2 has the same name and the opposite outcome, %3. They may belong together", namesake.id,
                              namesake.server, databases::word(*namesake.resolution))
                        : msg("transaction %1 at %2 has the same name. If they belong together, they need the same outcome", namesake.id,
                              namesake.server));
            if (differs && !conflict) conflict = m_plan.warnings.back();
        }
        if (!conflict || m_plan.error || m_plan.send.empty() || m_request.despite_namesakes) return;
        m_plan.namesake_conflict = true;
        reject(*conflict);
    }

    void reject(const Text& why) { m_plan.object(failed_precondition(why)); }

    const Tracked& m_tracked;
    const Request& m_request;
    const Evidence& m_evidence;
    Plan m_plan;
    std::set<const Listing*> m_holders;  // of the branches that the request is for
};

}  // namespace

void Plan::object(const base::Error& objection) {
    if (!error)
        error = objection;
    else if (error->message != objection.message)
        error->message = msg("%1; %2", error->message, objection.message);
}

Plan plan_for(const Tracked& tracked, const Request& request, const Evidence& evidence) { return Checks(tracked, request, evidence).run(); }

}  // namespace indoubt::recovery
