// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/commit/etcd/store_machine.h"

namespace indoubt::commit::etcd {

namespace {

Record record_of(const Message& request) {
    Record record;
    record.kind = events::RecordKind::etcd_write;
    record.forced = record.coordinator = true;
    record.protocol = request.protocol;
    record.low_water = static_cast<std::uint64_t>(request.kind);
    record.enrolled = request.enrolled;
    record.agreement = request.agreement;
    return record;
}

std::optional<Request> logged_request(const Record& record) {
    if (record.kind != events::RecordKind::etcd_write) return std::nullopt;
    Message request;
    request.kind = static_cast<events::MessageKind>(record.low_water);
    request.enrolled = record.enrolled;
    request.agreement = record.agreement;
    return request_in(request);
}

}  // namespace

void StoreMachine::step(const Input& input, Effects& effects) {
    if (const auto* restart = std::get_if<Restart>(&input))
        for (const auto& record : restart->records)
            if (const auto logged = logged_request(*record)) m_store.apply(*logged);
    const auto* message = std::get_if<Message>(&input);
    if (!message) return;
    const auto request = request_in(*message);
    if (!request) return;
    const Store before = m_store;
    const Reply reply = m_store.apply(*request);
    if (m_store != before) effects.emplace_back(Append{record_of(*message)});
    effects.emplace_back(Send{message_of(reply, message->from, message->from_incarnation)});
}

bool StoreMachine::equals(const Machine& other) const {
    const auto* that = dynamic_cast<const StoreMachine*>(&other);
    return that && m_store == that->m_store;
}

}  // namespace indoubt::commit::etcd
