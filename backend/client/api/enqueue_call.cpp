// SPDX-License-Identifier: GPL-3.0-or-later
#include <chrono>

#include "client/api/channel.h"
#include "client/api/sources.h"

namespace indoubt::client {

Result<std::vector<EnqueueResult>> enqueue_messages(Target& target, const std::vector<QueueMessage>& messages,
                                                    const std::stop_token& stop) {
    v1::EnqueueRequest request;
    for (const QueueMessage& message : messages) {
        v1::QueueMessage& added = *request.add_messages();
        added.set_id(message.id);
        added.set_body(message.body);
        added.set_traceparent(message.traceparent);
    }
    const auto reply = target.ask(&Stub::Enqueue, request, std::chrono::seconds(60), nullptr, stop);
    if (!reply) return reply.error();
    if (reply->results_size() != request.messages_size())
        return base::data_loss(msg("the daemon returned %1 results for %2 messages", reply->results_size(), messages.size()));
    std::vector<EnqueueResult> results;
    for (const v1::EnqueueResult& one : reply->results()) {
        EnqueueResult& result = results.emplace_back();
        if (one.disposition() == v1::DISPOSITION_ACKNOWLEDGE) result.disposition = EnqueueResult::Disposition::acknowledge;
        if (one.disposition() == v1::DISPOSITION_DEAD_LETTER) result.disposition = EnqueueResult::Disposition::dead_letter;
        result.duplicate = one.duplicate();
        result.reason = Text::decoded(one.reason(), one.reason_ids());
    }
    return results;
}

}  // namespace indoubt::client
