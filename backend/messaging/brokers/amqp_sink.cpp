// SPDX-License-Identifier: GPL-3.0-or-later
// Publishes persistent, mandatory messages to RabbitMQ, and waits for its publisher confirms.
#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "messaging/brokers/amqp_connection.h"
#include "messaging/brokers/sink.h"

namespace indoubt::brokers {
namespace {

// Events that share a key must arrive in order. There is a key for each account in each log. Masked numbers can coincide, which is safe.
std::vector<std::string> order_keys(const outbox::Event& event) {
    auto json = nlohmann::json::parse(event.json, nullptr, /*allow_exceptions=*/false);
    if (!json.is_object()) return {event.partition_key};
    const std::string position = json["position"].dump(), log = position.substr(0, position.find(':'));
    std::vector<std::string> keys;
    const auto add = [&](nlohmann::json& item) {
        if (item.contains("account")) keys.push_back(log + item["node"].dump() + item["account"].dump());
    };
    add(json["data"]);
    std::ranges::for_each(json["data"]["legs"], add);
    if (keys.empty()) keys.push_back(event.partition_key);
    return keys;
}

class AmqpSink final : public Sink {
  public:
    AmqpSink(std::unique_ptr<AmqpConnection> connection, Address address)
        : m_connection(std::move(connection)), m_address(std::move(address)) {}

    base::Result<> send(std::span<const outbox::Event>& messages, const WhileWaiting& while_waiting) override {
        const std::uint64_t first_tag = m_next_tag;
        auto sent = publish_and_wait(messages, while_waiting);
        const std::uint64_t first_unanswered = m_unanswered.empty() ? m_next_tag : *m_unanswered.begin();
        messages = messages.subspan(std::min(first_unanswered, m_first_rejected) - first_tag);
        if (!sent || messages.empty()) return sent;
        return base::unavailable(msg("RabbitMQ at %1 rejected an event; a queue is full or unavailable", m_address.hosts_text()));
    }

    base::Result<> keep_alive() override { return read_frames({}); }

  private:
    static constexpr std::uint64_t no_tag = UINT64_MAX;

    // RabbitMQ can reject one message and accept the next, so an event waits until the previous one of each of its accounts is confirmed.
    base::Result<> publish_and_wait(std::span<const outbox::Event> unsent, const WhileWaiting& while_waiting) {
        std::map<std::string, std::uint64_t> last_tags;
        const auto in_flight = [&](const std::string& key) { return m_unanswered.contains(last_tags[key]); };
        std::vector<std::string> keys;  // of the first unsent event
        while (!unsent.empty() || !m_unanswered.empty()) {
            if (keys.empty() && !unsent.empty()) keys = order_keys(unsent.front());
            std::chrono::milliseconds timeout{0};
            const std::string& alarm = m_connection->blocked();
            if (!unsent.empty() && alarm.empty() && std::ranges::none_of(keys, in_flight) && m_connection->writable()) {
                for (const std::string& key : keys) last_tags[key] = m_next_tag;
                keys.clear();
                if (auto published = publish(unsent.front()); !published) return published;
                unsent = unsent.subspan(1);
            } else {
                const Text cause = alarm.empty() ? Text() : msg("RabbitMQ at %1 blocks publishers: %2", m_address.hosts_text(), alarm);
                if (auto waiting = while_waiting(cause); !waiting) return waiting;
                timeout = std::chrono::milliseconds(100);
            }
            if (auto read = read_frames(timeout); !read) return read;
            if (m_first_rejected != no_tag) unsent = {};
        }
        return base::Ok{};
    }

    base::Result<> publish(const outbox::Event& message) {
        amqp_basic_properties_t properties{};
        properties._flags =
            AMQP_BASIC_CONTENT_TYPE_FLAG | AMQP_BASIC_DELIVERY_MODE_FLAG | AMQP_BASIC_MESSAGE_ID_FLAG | AMQP_BASIC_TYPE_FLAG;
        properties.content_type = to_bytes(outbox::content_type);
        properties.delivery_mode = AMQP_DELIVERY_PERSISTENT;
        properties.message_id = to_bytes(message.id);
        properties.type = to_bytes(message.type);
        const amqp_bytes_t routing_key = m_address.queue.empty() ? properties.type : to_bytes(m_address.queue);
        m_unanswered.insert(m_next_tag++);
        return m_connection->check(amqp_basic_publish(m_connection->state(), AmqpConnection::channel, to_bytes(m_address.exchange),
                                                      routing_key,
                                                      /*mandatory=*/1, /*immediate=*/0, &properties, to_bytes(message.json)));
    }

    // Waits for the first frame only.
    base::Result<> read_frames(std::chrono::milliseconds timeout) {
        for (;; timeout = {}) {
            const auto frame = m_connection->next_frame(timeout);
            if (!frame) return frame.error();
            if (!*frame) return base::Ok{};
            if ((*frame)->frame_type != AMQP_FRAME_METHOD) continue;
            const amqp_method_t& method = (*frame)->payload.method;
            if (method.id == AMQP_BASIC_ACK_METHOD) mark_answered(*static_cast<amqp_basic_ack_t*>(method.decoded));
            if (method.id == AMQP_BASIC_NACK_METHOD)
                m_first_rejected = std::min(m_first_rejected, mark_answered(*static_cast<amqp_basic_nack_t*>(method.decoded)));
            // The broker goes on to acknowledge a message that it has returned, so no later answer may be read.
            if (method.id == AMQP_BASIC_RETURN_METHOD)
                return base::unavailable(msg("RabbitMQ at %1 has no queue for the routing key %2; bind one to the exchange",
                                             m_address.hosts_text(),
                                             to_view(static_cast<amqp_basic_return_t*>(method.decoded)->routing_key)));
        }
    }

    // Returns the lowest tag that the answer covers. Answers can arrive in any order.
    template <class Answer>
    std::uint64_t mark_answered(const Answer& answer) {
        const auto begin = answer.multiple ? m_unanswered.begin() : m_unanswered.lower_bound(answer.delivery_tag);
        const auto end = m_unanswered.upper_bound(answer.delivery_tag);
        const std::uint64_t lowest = begin == end ? no_tag : *begin;
        m_unanswered.erase(begin, end);
        return lowest;
    }

    std::unique_ptr<AmqpConnection> m_connection;
    Address m_address;
    std::set<std::uint64_t> m_unanswered;
    std::uint64_t m_next_tag = 1, m_first_rejected = no_tag;
};

}  // namespace

OpenedSink open_amqp_sink(const Address& address, const Credentials& credentials) {
    auto opened = AmqpConnection::open(address, credentials);
    if (!opened) return opened.error();
    AmqpConnection& connection = **opened;
    // A passive declaration only checks that the name exists.
    if (address.queue.empty())
        amqp_exchange_declare(connection.state(), AmqpConnection::channel, to_bytes(address.exchange), to_bytes("topic"), /*passive=*/1, 0,
                              0, 0, amqp_empty_table);
    else
        amqp_queue_declare(connection.state(), AmqpConnection::channel, to_bytes(address.queue), /*passive=*/1, 0, 0, 0, amqp_empty_table);
    if (auto found = connection.check_reply(); !found) {
        // RabbitMQ 4.2.6 and 4.3.0 require the configure permission for it. The first event reveals a missing name too.
        if (found.error().code != base::ErrorCode::permission_denied) return found.error();
        opened = AmqpConnection::open(address, credentials);
        if (!opened) return opened.error();
    }
    amqp_confirm_select((*opened)->state(), AmqpConnection::channel);
    if (auto selected = (*opened)->check_reply(); !selected) return selected.error();
    return {std::make_unique<AmqpSink>(std::move(*opened), address)};
}

}  // namespace indoubt::brokers
