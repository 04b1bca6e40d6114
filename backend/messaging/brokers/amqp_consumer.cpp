// SPDX-License-Identifier: GPL-3.0-or-later
#include "messaging/brokers/amqp_consumer.h"

#include <algorithm>
#include <utility>

#include "messaging/brokers/amqp_connection.h"

namespace indoubt::brokers {
namespace {

// Assembles messages from frames, because amqp_consume_message() has neither a size limit nor a timeout for the body.
class AmqpConsumer final : public QueueConsumer {
  public:
    AmqpConsumer(std::unique_ptr<AmqpConnection> connection, std::size_t body_bytes)
        : m_connection(std::move(connection)), m_body_bytes(body_bytes) {}

    base::Result<std::vector<Delivery>> receive(std::chrono::milliseconds timeout) override {
        std::vector<Delivery> complete;
        for (;;) {
            const auto next = m_connection->next_frame(complete.empty() ? timeout : std::chrono::milliseconds(1));
            if (!next) return next.error();
            const std::optional<amqp_frame_t>& frame = *next;
            if (!frame) return complete;
            if (frame->frame_type == AMQP_FRAME_METHOD && frame->payload.method.id == AMQP_BASIC_CANCEL_METHOD)
                return base::unavailable(msg("RabbitMQ has cancelled the consumer; the queue was deleted or is unavailable"));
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
    Delivery m_partial;
    std::uint64_t m_missing_bytes = 0;
};

}  // namespace

base::Result<std::unique_ptr<QueueConsumer>> open_amqp_consumer(const Address& address, const Credentials& credentials,
                                                                ConsumerLimits limits) {
    auto opened = AmqpConnection::open(address, credentials);
    if (!opened) return opened.error();
    AmqpConnection& connection = **opened;
    amqp_basic_qos(connection.state(), AmqpConnection::channel, /*prefetch_size=*/0, limits.unacknowledged, /*global=*/0);
    if (auto limited = connection.check_reply(); !limited) return limited.error();
    amqp_basic_consume(connection.state(), AmqpConnection::channel, to_bytes(address.queue), amqp_empty_bytes, /*no_local=*/0, /*no_ack=*/0,
                       /*exclusive=*/0, amqp_empty_table);
    if (auto consuming = connection.check_reply(); !consuming) return consuming.error();
    return {std::make_unique<AmqpConsumer>(std::move(opened).value(), limits.body_bytes)};
}

}  // namespace indoubt::brokers
