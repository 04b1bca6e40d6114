// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/gateway/remote_faults.h"

#include "cluster/control/fault_control.h"
#include "service/host/act_parts.h"
#include "view/fold/history_gaps.h"

namespace indoubt::cluster {

static base::Result<> change_at(RemoteHost& host, FaultChange change) {
    return host.ask(host.entry().nodes.front(), std::move(change), operators::order_answer_most);
}

base::Result<view::FaultFacts> RemoteFaults::add(const std::string& text, const events::OperatorNote& note) {
    const std::lock_guard lock(m_change_mutex);
    const auto rule = checked_fault(text, m_roster, list().size() >= runtime::fault_rules_max);
    if (!rule) return rule.error();
    // Where it acts, if that is a single node. A hold acts at the recipient, and other faults of messages at the sender.
    const base::NodeId at = !rule->at.empty()                      ? rule->at
                            : rule->act == runtime::FaultAct::hold ? rule->to
                            : rule->act == runtime::FaultAct::cut  ? base::NodeId()
                                                                   : rule->from;
    std::vector<RemoteHost*> targets;
    for (const auto& host : m_hosts) {
        const auto& nodes = host->entry().nodes;
        m_last_id = std::max(m_last_id, host->status()->last_fault);
        if (nodes.empty() || (!at.empty() && std::ranges::count(nodes, at) == 0)) continue;
        if (!host->reachable()) return host->unreachable_error(at.empty() ? nodes.front() : at);
        targets.push_back(host.get());
    }
    events::OperatorNote audited = note;
    audited.facts.target = rule->at;
    m_audit.write(msg("add fault: %1", base::fault_rule(rule->text)), audited);
    const std::uint64_t id = ++m_last_id;
    for (RemoteHost* host : targets)
        if (auto added = change_at(*host, {FaultChange::Kind::add, id, rule->text}); !added) return added.error();
    m_hub.refresh();
    refresh();
    return view::FaultFacts{.id = id, .rule = rule->text};
}

base::Result<std::size_t> RemoteFaults::clear(std::optional<std::uint64_t> id, const events::OperatorNote& note) {
    const std::lock_guard lock(m_change_mutex);
    m_hub.refresh();
    const auto is_meant = [&](const view::FaultFacts& fault) { return !id || fault.id == *id; };
    base::Result<std::size_t> result = static_cast<std::size_t>(std::ranges::count_if(list(), is_meant));
    if (id && *result == 0) return base::not_found(msg("fault %1 does not exist", *id));
    for (const auto& host : m_hosts)
        if (const auto status = host->status(); !host->reachable())
            if (const auto fault = std::ranges::find_if(status->faults, is_meant); fault != status->faults.end())
                return base::unavailable(
                    msg("nothing was cleared, because fault %1 is on the unreachable host %2", fault->id, host->entry().name));
    m_audit.write(id ? msg("clear fault %1", *id) : msg("clear all faults"), note);
    for (const auto& host : m_hosts)
        for (const auto status = host->status(); const view::FaultFacts& fault : status->faults) {
            if (!is_meant(fault)) continue;
            if (auto cleared = change_at(*host, {FaultChange::Kind::clear, fault.id}); !cleared)
                result = base::Error{cleared.error().code, msg("fault %1 may still be active: %2", fault.id, cleared.error().message)};
        }
    m_hub.refresh();
    refresh();
    return result;
}

std::vector<view::FaultFacts> RemoteFaults::list() const {
    std::map<std::uint64_t, view::FaultFacts> merged;
    for (const auto& host : m_hosts)
        for (const auto status = host->status(); const view::FaultFacts& fault : status->faults) {
            const auto [known, is_first] = merged.emplace(fault.id, fault);
            if (is_first) continue;
            known->second.hits += fault.hits;
            known->second.held += fault.held;
        }
    std::vector<view::FaultFacts> faults;
    for (auto& [id, fault] : merged) {
        if (const auto rule = runtime::parse_fault(fault.rule)) fault.active = rule->times == 0 || fault.hits < rule->times;
        faults.push_back(std::move(fault));
    }
    return faults;
}

void RemoteFaults::refresh() {
    const std::lock_guard lock(m_publish_mutex);
    const auto publish = [this](events::EventKind kind, std::uint64_t id, const std::string& rule) {
        m_source.busy();
        m_source.push({view::synthetic_event(kind, m_roster.coordinator().id(), m_clock.host_ns(), base::fault_rule(rule), {}, id)});
        m_source.idle();
    };
    auto gone = std::exchange(m_published, {});
    std::set<std::uint64_t> spent;
    for (const view::FaultFacts& fault : list()) {
        m_published[fault.id] = fault.rule;
        if (gone.erase(fault.id) == 0) publish(events::EventKind::fault_on, fault.id, fault.rule);
        if (!fault.active) spent.insert(fault.id);
    }
    for (const auto& [id, rule] : gone) publish(events::EventKind::fault_off, id, rule);
    for (const auto& host : m_hosts)
        for (const auto status = host->status(); const view::FaultFacts& fault : status->faults)
            if (fault.active && spent.contains(fault.id)) host->link().call({}, FaultChange{FaultChange::Kind::spend, fault.id});
}

}  // namespace indoubt::cluster
