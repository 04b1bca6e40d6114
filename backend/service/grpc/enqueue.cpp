// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/enqueue.h"

#include <google/protobuf/util/time_util.h>

#include <algorithm>

#include "base/limits.h"
#include "base/utf8.h"
#include "net/http/json_request.h"
#include "service/convert/attempts.h"
#include "service/convert/convert.h"
#include "service/payments/queued_requests.h"
#include "view/fold/xa.h"
#include "wire/codec.h"

namespace indoubt::operators {
namespace {

Result<std::int64_t> parse_request_expiry(const std::string& text) {
    if (text.empty()) return std::int64_t{0};
    google::protobuf::Timestamp time;
    if (!google::protobuf::util::TimeUtil::FromString(text, &time))
        return base::invalid_argument(msg("expires_at: must be an RFC 3339 time, such as 2026-12-31T18:00:00Z"));
    constexpr std::int64_t last_second = 9'000'000'000;  // in 2255, shortly before nanoseconds overflow
    return std::clamp<std::int64_t>(time.seconds(), 1, last_second) * 1'000'000'000 + time.nanos();
}

Result<QueuedPayment> parse_queue_message(const v1::QueueMessage& message, const Caller& caller) {
    const std::string_view json = message.body();
    if (json.size() > base::limits::queue_message_bytes_max)
        return base::invalid_argument(msg("the message is larger than %1 bytes", base::limits::queue_message_bytes_max));
    if (!base::valid_utf8(json)) return base::invalid_argument(msg("the message is not UTF-8 text"));
    v1::QueueMessageBody body;
    if (auto parsed = http::parse_json_request(json, body); !parsed) return parsed.error();
    if (body.payment().idempotency_key().empty()) return base::invalid_argument(msg("the message has no payment.idempotency_key"));
    auto payment = wire::decode_payment(body.payment().SerializeAsString());
    if (!payment) return base::invalid_argument(payment.error().message);
    if (payment->traceparent.empty()) payment->traceparent = events::parse_traceparent(message.traceparent());
    const auto expiry = parse_request_expiry(body.expires_at());
    if (!expiry) return expiry.error();
    QueuedPayment queued{{.payment = std::move(payment).value(), .has_amount = body.payment().has_amount()}, *expiry};
    if (!caller.owner) queued.request.user = caller.person.name;
    if (!body.protocol().name().empty())
        queued.request.protocol = events::ProtocolChoice{body.protocol().name(), body.protocol().cooperative()};
    return queued;
}

Text dead_letter_text(const std::string& id, const Text& why) {
    if (id.empty() || !base::valid_utf8(id)) return msg("dead letter without a message id: %1", why);
    return msg("dead letter \"%1\": %2", base::beginning(id, base::limits::text_bytes_max), why);
}

}  // namespace

grpc::Status enqueue(Host& host, PaymentAdmission& admission, Refusals& refusals, const Caller& caller, const v1::EnqueueRequest& request,
                     v1::EnqueueReply& reply) {
    // The whole call fails, because an error for each message would turn the entire queue into dead letters.
    if (view::has_databases(host.facts().shape))
        return to_status(base::failed_precondition(msg("payments cannot be submitted to attached databases")));
    if (static_cast<std::size_t>(request.messages_size()) > base::limits::queue_batch_messages_max)
        return to_status(base::invalid_argument(msg("messages: send at most %1 in one call", base::limits::queue_batch_messages_max)));
    std::vector<Result<QueuedPayment>> requests;
    for (const v1::QueueMessage& message : request.messages()) requests.push_back(parse_queue_message(message, caller));
    for (const auto& stored : store_queued(host, admission, requests)) {
        const std::string& id = request.messages(reply.results_size()).id();
        v1::EnqueueResult& result = *reply.add_results();
        if (stored) {
            result.set_disposition(v1::DISPOSITION_ACKNOWLEDGE);
            result.set_duplicate(stored->duplicate);
            continue;
        }
        Text reason = stored.error().message;
        // Invalid UTF-8 would make the whole reply unreadable, and this message would then block the queue.
        if (!base::valid_utf8(reason.english())) reason = msg("the request is invalid");
        if (is_permanent(stored.error())) {
            result.set_disposition(v1::DISPOSITION_DEAD_LETTER);
            reason = dead_letter_text(id, reason);
            refusals.write(attempt_of(request), caller.owner ? "queue" : caller.person.name, caller.owner, reason);
        }
        to_fields(reason, result.mutable_reason(), result.mutable_reason_ids());
    }
    return grpc::Status::OK;
}

}  // namespace indoubt::operators
