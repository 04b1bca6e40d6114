// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/commit/etcd/store.h"

#include <algorithm>

namespace indoubt::commit::etcd {

using events::MessageKind;

namespace {

constexpr auto first_request = static_cast<std::uint64_t>(MessageKind::etcd_open);
static_assert(first_request + static_cast<std::uint64_t>(Operation::remove) == static_cast<std::uint64_t>(MessageKind::etcd_delete));

events::Message pack(const HeadId& id, events::Agreement body, const std::vector<std::uint64_t>& removed) {
    for (const std::uint64_t batch : removed) body.entries.emplace_back().term = batch;
    events::Message message;
    message.protocol.name = "etcd-2pc";
    if (!id.coordinator.empty()) message.enrolled = {{id.coordinator, true, id.incarnation}};
    message.agreement = std::make_shared<const events::Agreement>(std::move(body));
    return message;
}

template <class Body>
Body unpack(const events::Message& message, std::uint64_t kind) {
    Body body;
    body.operation = static_cast<Operation>(kind - first_request);
    if (!message.enrolled.empty()) body.id = {message.enrolled.front().node, message.enrolled.front().incarnation};
    body.batch = message.agreement->index;
    for (const events::LogEntry& entry : message.agreement->entries) {
        if (body.operation == Operation::remove)
            body.removed.push_back(entry.term);
        else
            body.commits.push_back(entry);
    }
    return body;
}

}  // namespace

Reply reply_to(const Request& request) { return {request.operation, request.id, request.batch, request.removed}; }

events::Message message_of(const Request& request, base::NodeId from, base::Incarnation incarnation) {
    events::Agreement body;
    body.index = request.batch;
    body.committed = request.mark;
    body.entries = request.commits;
    events::Message message = pack(request.id, std::move(body), request.removed);
    message.kind = static_cast<MessageKind>(first_request + static_cast<std::uint64_t>(request.operation));
    message.from = from;
    message.from_incarnation = incarnation;
    message.to = store_node();
    return message;
}

events::Message message_of(const Reply& reply, base::NodeId to, base::Incarnation incarnation) {
    events::Agreement body;
    body.attempt = first_request + static_cast<std::uint64_t>(reply.operation);
    body.index = reply.batch;
    body.entries = reply.commits;
    if (reply.head) {
        body.granted = !reply.head->closed;
        body.everywhere = reply.head->batch;
        body.committed = reply.head->mark;
    }
    events::Message message = pack(reply.id, std::move(body), reply.removed);
    message.kind = MessageKind::etcd_reply;
    message.knowledge = reply.head ? events::Knowledge::committed : events::Knowledge::unknown;
    message.text = reply.failure;
    message.from = store_node();
    message.to = to;
    message.to_incarnation = incarnation;
    return message;
}

std::optional<Request> request_in(const events::Message& message) {
    if (message.kind < MessageKind::etcd_open || message.kind > MessageKind::etcd_delete || !message.agreement) return std::nullopt;
    auto request = unpack<Request>(message, static_cast<std::uint64_t>(message.kind));
    request.mark = message.agreement->committed;
    return request;
}

std::optional<Reply> reply_in(const events::Message& message) {
    if (message.kind != MessageKind::etcd_reply || message.from != store_node() || !message.agreement) return std::nullopt;
    const events::Agreement& body = *message.agreement;
    auto reply = unpack<Reply>(message, body.attempt);
    if (message.knowledge != events::Knowledge::unknown) reply.head = Head{!body.granted, body.everywhere, body.committed};
    reply.failure = message.text;
    return reply;
}

Reply Store::apply(const Request& request) {
    Reply reply = reply_to(request);
    if (request.operation == Operation::open) m_incarnations.try_emplace(request.id);
    const auto found = m_incarnations.find(request.id);
    if (found == m_incarnations.end()) return reply;
    Stored& stored = found->second;
    switch (request.operation) {
        case Operation::open:
            break;
        case Operation::append:
            if (stored.head.closed || stored.head.batch + 1 != request.batch) break;
            stored.head = {false, request.batch, request.mark};
            stored.commits.insert(stored.commits.end(), request.commits.begin(), request.commits.end());
            break;
        case Operation::close:
            stored.head.closed = true;
            [[fallthrough]];
        case Operation::read:
            reply.commits = stored.commits;
            break;
        case Operation::remove:
            std::erase_if(stored.commits, [&](const auto& commit) { return std::ranges::count(request.removed, commit.term) > 0; });
            return reply;
    }
    reply.head = stored.head;
    return reply;
}

std::uint64_t Store::hash() const {
    base::Hasher hasher;
    for (const auto& [id, stored] : m_incarnations) {
        hasher.add(id.coordinator.packed()).add(id.incarnation).add(stored.commits.size());
        hasher.add(stored.head.closed ? 1U : 0U).add(stored.head.batch).add(stored.head.mark);
    }
    return hasher.value();
}

std::size_t Store::commits() const {
    std::size_t count = 0;
    for (const auto& [id, stored] : m_incarnations) count += stored.commits.size();
    return count;
}

}  // namespace indoubt::commit::etcd
