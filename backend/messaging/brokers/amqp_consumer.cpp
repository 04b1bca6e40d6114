// SPDX-License-Identifier: GPL-3.0-or-later
#include "messaging/brokers/amqp_consumer.h"

#include <algorithm>
#include <span>
#include <utility>

#include "messaging/brokers/amqp_connection.h"

namespace indoubt::brokers {
namespace {

constexpr std::string_view stream_offset = "x-stream-offset";

bool rejects_argument(const amqp_rpc_reply_t& reply) {
    return reply.reply_type == AMQP_RESPONSE_SERVER_EXCEPTION && reply.reply.id == AMQP_CHANNEL_CLOSE_METHOD &&
           static_cast<const amqp_channel_close_t*>(reply.reply.decoded)->reply_code == AMQP_PRECONDITION_FAILED;
}

// Null if the frame has no such header.
const amqp_field_value_t* header_of(const amqp_frame_t& frame, std::string_view name) {
    if (frame.frame_type != AMQP_FRAME_HEADER || frame.payload.properties.class_id != AMQP_BASIC_CLASS) return nullptr;
    const auto* properties = static_cast<const amqp_basic_properties_t*>(frame.payload.properties.decoded);
    if ((properties->_flags & AMQP_BASIC_HEADERS_FLAG) == 0) return nullptr;
    for (const amqp_table_entry_t& entry :
         std::span(properties->headers.entries, static_cast<std::size_t>(properties->headers.num_entries)))
        if (to_view(entry.key) == name) return &entry.value;
    return nullptr;
}

std::string_view traceparent_of(const amqp_frame_t& frame) {
    constexpr std::size_t bytes_max = 128;  // A longer one is invalid, or has fields of a later version that are not kept.
    const auto* header = header_of(frame, "traceparent");
    const bool is_text = header && (header->kind == AMQP_FIELD_KIND_UTF8 || header->kind == AMQP_FIELD_KIND_BYTES);
    return is_text ? to_view(header->value.bytes).substr(0, bytes_max) : std::string_view();
}

// Assembles messages from frames, because amqp_consume_message() has neither a size limit nor a timeout for the body.
class AmqpConsumer final : public QueueConsumer {
  public:
    AmqpConsumer(std::unique_ptr<AmqpConnection> connection, std::size_t body_bytes, bool may_be_stream)
        : m_connection(std::move(connection)), m_body_bytes(body_bytes), m_may_be_stream(may_be_stream) {}

    base::Result<std::vector<Delivery>> receive(std::chrono::milliseconds timeout) override {
        std::vector<Delivery> complete;
        for (;;) {
            const auto next = m_connection->next_frame(complete.empty() ? timeout : std::chrono::milliseconds(1));
            if (!next) return next.error();
            const std::optional<amqp_frame_t>& frame = *next;
            if (!frame) return complete;
            if (frame->frame_type == AMQP_FRAME_METHOD && frame->payload.method.id == AMQP_BASIC_CANCEL_METHOD)
                return base::unavailable(msg("RabbitMQ has cancelled the consumer; the queue was deleted or is unavailable"));
            if (m_may_be_stream && header_of(*frame, stream_offset))
                return base::invalid_argument(msg("the queue is a stream, which does not remember what was consumed; use a quorum queue"));
            if (add(*frame)) complete.push_back(std::exchange(m_partial, {}));
        }
    }
    base::Result<> acknowledge(const Delivery& delivery) override {
        return m_connection->check(amqp_basic_ack(m_connection->state(), AmqpConnection::channel, delivery.tag, /*multiple=*/0));
    }
    base::Result<> reject(const Delivery& delivery) override {
        return m_connection->check(amqp_basic_reject(m_connection->state(), AmqpConnection::channel, delivery.tag, /*requeue=*/0));
    }

  private:
    // Returns true if the frame completes a message.
    bool add(const amqp_frame_t& frame) {
        switch (frame.frame_type) {
            case AMQP_FRAME_METHOD:
                if (frame.payload.method.id == AMQP_BASIC_DELIVER_METHOD)
                    m_partial.tag = static_cast<const amqp_basic_deliver_t*>(frame.payload.method.decoded)->delivery_tag;
                return false;
            case AMQP_FRAME_HEADER: {
                const auto* properties = static_cast<const amqp_basic_properties_t*>(frame.payload.properties.decoded);
                if (frame.payload.properties.class_id == AMQP_BASIC_CLASS && (properties->_flags & AMQP_BASIC_MESSAGE_ID_FLAG) != 0)
                    m_partial.id = to_view(properties->message_id);
                m_partial.traceparent = traceparent_of(frame);
                m_missing_bytes = frame.payload.properties.body_size;
                return m_missing_bytes == 0;
            }
            case AMQP_FRAME_BODY: {
                const std::string_view part = to_view(frame.payload.body_fragment);
                m_partial.body += part.substr(0, m_body_bytes - m_partial.body.size());
                m_missing_bytes -= std::min<std::uint64_t>(m_missing_bytes, part.size());
                return m_missing_bytes == 0;
            }
            default:
                return false;
        }
    }

    std::unique_ptr<AmqpConnection> m_connection;
    std::size_t m_body_bytes;
    bool m_may_be_stream;
    Delivery m_partial;
    std::uint64_t m_missing_bytes = 0;
};

}  // namespace

// A stream would silently start after its newest message, and forgets what was acknowledged. AMQP cannot ask for the type of a queue, but a
// stream adds an offset to each delivery. So the consumer asks for the first offset, unless the queue rejects that argument.
base::Result<std::unique_ptr<QueueConsumer>> open_amqp_consumer(const Address& address, const Credentials& credentials,
                                                                ConsumerLimits limits) {
    amqp_table_entry_t from_start{to_bytes(stream_offset), {AMQP_FIELD_KIND_UTF8, {.bytes = to_bytes("first")}}};
    for (bool may_be_stream = true;; may_be_stream = false) {
        auto opened = AmqpConnection::open(address, credentials);
        if (!opened) return opened.error();
        AmqpConnection& connection = **opened;
        amqp_basic_qos(connection.state(), AmqpConnection::channel, /*prefetch_size=*/0, limits.unacknowledged, /*global=*/0);
        if (auto limited = connection.check_reply(); !limited) return limited.error();
        amqp_basic_consume(connection.state(), AmqpConnection::channel, to_bytes(address.queue), amqp_empty_bytes, /*no_local=*/0,
                           /*no_ack=*/0, /*exclusive=*/0, may_be_stream ? amqp_table_t{1, &from_start} : amqp_empty_table);
        const amqp_rpc_reply_t reply = amqp_get_rpc_reply(connection.state());
        if (may_be_stream && rejects_argument(reply)) continue;
        if (auto consuming = connection.check(reply); !consuming) return consuming.error();
        return {std::make_unique<AmqpConsumer>(std::move(opened).value(), limits.body_bytes, may_be_stream)};
    }
}

}  // namespace indoubt::brokers
