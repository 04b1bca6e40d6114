// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/control/fault_control.h"

#include <algorithm>

#include "base/text.h"
#include "service/history/journal.h"
#include "view/fold/history_gaps.h"

namespace indoubt::cluster {

operators::FaultFacts facts_of(const runtime::FaultRule& rule, const runtime::FaultBox& box) {
    return {.id = rule.id,
            .rule = rule.text,
            .active = rule.active(),
            .hits = rule.hits,
            .held = static_cast<std::uint32_t>(box.held(rule.id))};
}

// Passes the event to the first of these nodes that is up, or else to any other. Returns null if no node is up.
static std::shared_ptr<Life> tell_one(const Members& members, std::vector<base::NodeId> candidates, const runtime::DriverInput& input) {
    for (const auto& node : members) candidates.push_back(node->id());
    for (const auto& candidate : candidates) {
        Node* node = members.find(candidate);
        auto life = node ? node->life() : nullptr;
        if (life && !life->paused() && !life->crashed() && life->post(input)) return life;
    }
    return nullptr;
}

base::Result<runtime::FaultRule> checked_fault(const std::string& text, const Roster& members, bool full) {
    auto rule = runtime::parse_fault(text);
    if (!rule) return rule.error();
    if (full)
        return base::Error{base::ErrorCode::resource_exhausted,
                           msg("the limit of %1 fault rules is reached; remove some, then try again", runtime::fault_rules_max)};
    for (const base::NodeId named : rule->nodes())
        if (auto node = members.known(named); !node) return base::invalid_argument(msg("rule: %1", node.error().message));
    if (!rule->xid.empty() && rule->xid.cluster != members.shape().tag()) return operators::of_another_cluster(rule->xid, members.shape());
    return rule;
}

void release_held(const Members& members, runtime::FaultBox& faults, std::uint64_t rule) {
    for (const auto& envelope : faults.release(rule)) {
        Node* node = members.find(envelope.message->to);
        auto life = node ? node->life() : nullptr;
        // A message for a node that is down is lost, as on any network. The sender reports that, or else another node.
        if (!life || !life->post(runtime::Released{envelope})) tell_one(members, {envelope.message->from}, runtime::Lost{envelope, rule});
    }
}

void apply_to_disk(const Members& members, const runtime::FaultRule& changed) {
    if (Node* node = changed.of_disk() ? members.find(changed.at) : nullptr) node->apply_disk_faults();
}

void FaultControl::tell(const runtime::FaultRule& rule, bool on, const events::OperatorNote& note) const {
    const auto order = std::make_shared<const events::OperatorNote>(note);
    while (const auto life = tell_one(m_members, {rule.at, rule.from, rule.to}, runtime::FaultNotice{on, rule.id, rule.text, order})) {
        life->wait_until_published();
        if (!life->crashed()) return;  // Otherwise the rule may have struck this node before it read the notice.
    }
    const auto kind = on ? events::EventKind::fault_on : events::EventKind::fault_off;
    m_host.journal().add(
        {view::synthetic_event(kind, m_members.all().front()->id(), m_host.now_ns(), base::fault_rule(rule.text), {}, rule.id)});
}

base::Result<operators::FaultFacts> FaultControl::add(const std::string& text, const events::OperatorNote& note) {
    auto rule = checked_fault(text, m_members, m_faults.full());
    if (!rule) return rule.error();
    events::OperatorNote audited = note;
    audited.facts.target = rule->at;
    m_audit.write(msg("add fault: %1", base::fault_rule(rule->text)), audited);
    rule->id = m_faults.add(*rule);
    tell(*rule, true, note);
    apply_to_disk(m_members, *rule);
    return facts_of(*rule, m_faults);
}

std::vector<operators::FaultFacts> FaultControl::list() const {
    std::vector<operators::FaultFacts> result;
    for (const auto& rule : m_faults.list()) result.push_back(facts_of(rule, m_faults));
    return result;
}

base::Result<std::size_t> FaultControl::clear(std::optional<std::uint64_t> id, const events::OperatorNote& note) {
    const auto known_rules = m_faults.list();
    const bool known = std::any_of(known_rules.begin(), known_rules.end(), [&](const auto& rule) { return !id || rule.id == *id; });
    if (id && !known) return base::not_found(msg("fault %1 does not exist", *id));
    m_audit.write(id ? msg("clear fault %1", *id) : msg("clear all faults"), note);
    const auto rules = m_faults.clear(id);
    for (const auto& rule : rules) {
        apply_to_disk(m_members, rule);
        tell(rule, false, note);
        release_held(m_members, m_faults, rule.id);
    }
    return rules.size();
}

}  // namespace indoubt::cluster
