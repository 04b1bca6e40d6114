// SPDX-License-Identifier: GPL-3.0-or-later
// Executes the calls of gateways.
#include "cluster/distributed/host/hosted_nodes.h"

#include <csignal>
#include <thread>

#include "base/overloaded.h"
#include "cluster/control/fault_control.h"

namespace indoubt::cluster {

static runtime::OutAnswer answer_of(const base::Result<>& result) {
    runtime::OutAnswer answer;
    if (!result) answer.reject(result.error());
    return answer;
}

void HostedNodes::execute(const std::string& gateway, HostCall call, const Reply& reply) {
    using Result = base::Result<>;
    const auto later = [&](operators::Worker& worker, std::function<Result()> job) -> Result {
        if (worker.run([reply, job = std::move(job)] { reply(answer_of(job())); })) return base::Ok{};
        return base::unavailable(msg("the host is stopping"));
    };
    const auto at_node = [&](const auto& use) -> Result {
        const auto life = m_members.reach(call.node);
        return life ? use(**life) : Result(life.error());
    };
    const auto post = [&](runtime::DriverInput input) {
        return at_node([&](Endpoint& node) -> Result {
            if (node.post(std::move(input))) return base::Ok{};
            return base::unavailable(msg("node %1 is down; start it first", call.node.name()));
        });
    };
    const base::Overloaded cases{
        [&](runtime::Submit& submit) {
            return at_node([&](Endpoint& node) { return node.submit(submit.payment, submit.protocol, reply, submit.paid); });
        },
        [&](NodeRequest& request) { return at_node([&](Endpoint& node) { return node.request(std::move(request), reply); }); },
        [&](runtime::AccountChanged& changed) { return post(changed); },
        [&](KeyQuestion& question) {
            return post(runtime::KeyQuery{question.key, reply});
        },
        [&](NodeCommand& command) { return later(m_worker, [this, node = call.node, command] { return control(node, command); }); },
        [&](FaultChange& change) { return later(m_worker, [this, change] { return change_fault(change); }); },
        [&](runtime::KeepTrace& trace) -> Result {
            if (call.id != 0) return later(m_tracer, [this, trace] { return m_control.keep_trace(trace.xid), base::Ok{}; });
            m_control.announce(trace.xid);
            return base::Ok{};
        },
        [&](operators::ScreeningAnswer& answer) -> Result {
            m_screening.answer(answer);
            return base::Ok{};
        },
        [&](LogVerdict& verdict) -> Result {
            if (Node* node = m_members.find(call.node)) hear(gateway, *node, std::move(verdict));
            return base::Ok{};
        },
    };
    if (const Result accepted = std::visit(cases, call.body); !accepted) reply(answer_of(accepted));
}

base::Result<> HostedNodes::control(base::NodeId node, const NodeCommand& command) {
    const bool faults_allowed = allows_faults(m_options);
    if (command.action == view::NodeAction::kill_host) {
        if (!faults_allowed) return base::failed_precondition(msg("a host can be killed only in a sandbox or a drill"));
        m_log(Remark::trouble, "this host is killed by " + command.note.actor);
        m_worker.run([] {
            std::this_thread::sleep_for(std::chrono::milliseconds(300));  // lets the answer reach the client
            (void)std::raise(SIGKILL);
        });
        return base::Ok{};
    }
    if (command.action == view::NodeAction::accept_loss)
        return base::failed_precondition(
            msg("to accept lost records, restart the node's host with --accept-loss %1 --reason TEXT", node.name()));
    {
        const std::lock_guard lock(m_mutex);
        if (const auto held = m_held.find(node); held != m_held.end())
            return base::failed_precondition(msg("node %1 is down: %2", node.name(), held->second));
    }
    const auto done = m_control.control(node, command.action, command.note, !faults_allowed, command.seen);
    return done ? base::Result<>(base::Ok{}) : done.error();
}

base::Result<> HostedNodes::change_fault(const FaultChange& change) {
    auto rules = m_faults.clear(change.id);
    switch (change.kind) {
        case FaultChange::Kind::clear:
            for (const auto& rule : rules) apply_to_disk(m_members, rule);
            release_held(m_members, m_faults, change.id);
            break;
        case FaultChange::Kind::spend:
            for (auto& rule : rules) {
                rule.times = rule.hits;
                if (rule.hits > 0) m_faults.add(rule);
            }
            break;
        case FaultChange::Kind::add: {
            auto rule = runtime::parse_fault(change.rule);
            if (!rule) return rule.error();
            m_last_fault = rule->id = change.id;
            m_faults.add(*rule);
            apply_to_disk(m_members, *rule);
        }
    }
    return base::Ok{};
}

}  // namespace indoubt::cluster
