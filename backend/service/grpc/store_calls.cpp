// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/store_calls.h"

#include <algorithm>
#include <span>
#include "service/convert/convert.h"
#include "service/grpc/coverage.h"
#include "service/host/act_parts.h"
#include "service/host/operator_notes.h"
#include "wire/by_fields.h"

namespace indoubt::operators {
namespace {

Result<NodeId> external_node(Host& host, const std::string& name) {
    auto node = node_named(name, "node");
    if (!node || host.facts().shape.has_external_accounts(*node)) return node;
    return base::failed_precondition(msg("node %1 has no external accounts", name));
}

Result<> review_store(Host& host, NodeId node, events::StoreRequest request, v1::StoreReply& reply) {
    auto first = first_answer();
    if (auto sent = host.review_store(node, std::move(request), std::move(first.callback)); !sent) return sent;
    if (first.future.wait_for(std::chrono::minutes(1)) != std::future_status::ready)
        return base::Error{base::ErrorCode::deadline_exceeded, msg("node %1 is still comparing its store; try again later", node.name())};
    const runtime::OutAnswer answer = first.future.get();
    if (!answer.store) return base::Error{answer.code, answer.text};
    wire::to_generated(*answer.store, reply);
    cover(host, node, *reply.mutable_coverage());
    return base::Ok{};
}

Text repair_action(NodeId node, const events::StoreRequest& repair) {
    if (repair.accept != events::StoreState::unknown) return msg("accept store %1 as it is", node.name());
    // This is logged before the repair, which may stop early.
    constexpr std::size_t named_max = 20;
    std::string skipped;
    for (const std::string& id : std::span(repair.skip).first(std::min(repair.skip.size(), named_max))) {
        const std::size_t begin = id.find('-', id.find('-') + 1) + 1;  // "indoubt-NODE-XID", with a suffix for a compensation
        if (const auto xid = base::Xid::parse(id.substr(begin, id.find('-', begin) - begin))) skipped += " " + xid->short_text();
    }
    return msg("begin the repair of store %1: %2 to book, %3 to skip%4", node.name(), repair.book.size(), repair.skip.size(), skipped);
}

}  // namespace

Result<> compare_store(Host& host, const v1::CompareStoreRequest& request, v1::StoreReply& reply) {
    const auto node = external_node(host, request.node());
    return node ? review_store(host, *node, {.offset = request.offset()}, reply) : node.error();
}

Result<> repair_store(Host& host, const v1::RepairStoreRequest& request, v1::StoreReply& reply) {
    const auto node = external_node(host, request.node());
    if (!node) return node.error();
    events::StoreRequest repair{.book = {request.book().begin(), request.book().end()},
                                .skip = {request.skip().begin(), request.skip().end()},
                                .accept_total = request.accept_total(),
                                .confirmed = {request.confirmed().begin(), request.confirmed().end()}};
    const std::size_t entries = repair.book.size() + repair.skip.size();
    const bool accepts = request.accept() >= v1::STORE_STATE_FOREIGN && request.accept() <= v1::STORE_STATE_AHEAD;
    if (accepts == (entries > 0) || accepts != (request.accept() != v1::STORE_STATE_UNSPECIFIED) || entries > events::store_page_entries)
        return base::invalid_argument(
            msg("book, skip, accept: give either 1 to %1 ids, or a state in which the store differs", events::store_page_entries));
    if (repair.confirmed.size() > repair.book.size()) return base::invalid_argument(msg("confirmed: must list only ids of `book`"));
    repair.accept = static_cast<events::StoreState>(request.accept());
    const Requester by = requester_of(request);
    if (by.reason.empty()) return base::invalid_argument(msg("reason: required to repair a store"));
    auto note = signed_note_of(by, repair_action(*node, repair));
    if (!note) return note.error();
    if (const auto logged = write_down(host, {}, nullptr, std::move(*note)); !logged) return logged.error();
    return review_store(host, *node, std::move(repair), reply);
}

}  // namespace indoubt::operators
