// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/node_actions.h"

#include "base/text.h"
#include "engine/runtime/faults.h"
#include "service/host/operator_notes.h"

namespace indoubt::operators {
namespace {

base::Error no_faults(const Host& host) {
    return {base::ErrorCode::permission_denied,
            msg("faults cannot be injected in the environment '%1'; use a sandbox or drill environment", host.facts().shape.environment)};
}

}  // namespace

Result<> apply_configuration(Host& host, const Requester& by, const std::string& cluster_file) {
    auto note = signed_note_of(by, msg("apply the changed configuration"));
    if (!note) return note.error();
    return host.apply_configuration(cluster_file, [&]() -> Result<> {
        const auto logged = write_down(host, {}, nullptr, std::move(*note));
        return logged ? Result<>(base::Ok{}) : logged.error();
    });
}

Result<NodeFacts> control_node(Host& host, const Requester& by, const std::string& name, NodeAction action,
                               std::optional<base::Incarnation> seen) {
    if (action == NodeAction{}) return base::invalid_argument(msg("action: must be start, stop, crash, restart, pause, drain or resume"));
    const auto node = node_named(name, "node");
    if (!node) return node.error();
    const auto note = note_of(by, word_of(action));
    if (!note) return note.error();
    if (action == NodeAction::accept_loss && note->reason.empty())
        return base::invalid_argument(msg("reason: required, because %1 cannot recover the lost records afterwards", node->name()));
    const bool injects_fault = action == NodeAction::crash || action == NodeAction::pause || action == NodeAction::kill_host;
    if (injects_fault && !host.facts().faults_allowed) return no_faults(host);
    if (action == NodeAction::kill_host && host.hosts().empty())
        return base::failed_precondition(msg("this cluster runs in one process, so it has no host to kill; crash the node instead"));
    if (action == NodeAction::drain && host.facts().shape.manages(*node) && !host.facts().shape.participates(*node))
        return base::invalid_argument(msg("node: %1 is a coordinator; only a bank can be drained", node->name()));
    auto facts = host.control(*node, action, *note, seen);
    if (facts && action != NodeAction::kill_host) host.hub().refresh();
    return facts;
}

Result<FaultFacts> add_fault(Host& host, const Requester& by, const std::string& rule) {
    if (!host.facts().faults_allowed) return no_faults(host);
    const auto note = note_of(by, msg("add fault"));
    if (!note) return note.error();
    if (auto valid = fits("rule", rule, runtime::fault_rule_bytes_max); !valid) return valid.error();
    return host.add_fault(rule, *note);
}

Result<std::size_t> clear_faults(Host& host, const Requester& by, std::optional<std::uint64_t> id) {
    if (!host.facts().faults_allowed) return no_faults(host);
    const auto note = note_of(by, msg("clear faults"));
    if (!note) return note.error();
    return host.clear_faults(id, *note);
}

}  // namespace indoubt::operators
