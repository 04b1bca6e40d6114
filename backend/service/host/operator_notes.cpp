// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/host/operator_notes.h"

#include <algorithm>

#include "base/text.h"
#include "service/host/act_parts.h"

namespace indoubt::operators {

std::optional<NodeId> writer_of(const Host& host, const view::Transaction* payment) {
    const auto facts = host.nodes();
    const auto fits = [&](const NodeFacts& node) {
        return node.state == "up" && (!payment || node.coordinator || (payment->branch(node.node) && payment->branch(node.node)->enrolled));
    };
    auto node = std::ranges::find_if(facts, [&](const NodeFacts& one) { return one.coordinator && fits(one); });
    if (node == facts.end()) node = std::ranges::find_if(facts, fits);
    return node == facts.end() ? std::nullopt : std::optional(node->node);
}

base::Error not_written_yet(NodeId node) {
    return {base::ErrorCode::deadline_exceeded,
            msg("node %1 has not logged the action yet; check the result before retrying", node.name())};
}

Result<NodeId> write_down(Host& host, const Xid& xid, const view::Transaction* payment, events::OperatorNote note) {
    const auto node = writer_of(host, payment);
    if (!node) return base::unavailable(msg("no node is up to log this action; start one first"));
    return write_down_at(host, *node, xid, std::move(note));
}

Result<NodeId> write_down_at(Host& host, NodeId node, const Xid& xid, events::OperatorNote note) {
    auto first = first_answer();
    auto sent = host.remark(node, xid, std::make_shared<events::OperatorNote>(std::move(note)), std::move(first.callback));
    if (!sent) return sent.error();
    if (const auto answer = await_answer(first.future, order_answer_most, not_written_yet(node)); !answer) return answer.error();
    return node;
}

}  // namespace indoubt::operators
