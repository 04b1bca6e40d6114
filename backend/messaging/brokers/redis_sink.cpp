// SPDX-License-Identifier: GPL-3.0-or-later
// Appends events to a Redis stream. A batch is one transaction, so a server that runs out of memory takes all of it or nothing.
#include <hiredis/hiredis.h>

#include <cerrno>
#include <chrono>

#include "messaging/brokers/sink.h"

namespace indoubt::brokers {
namespace {

constexpr timeval redis_timeout{30, 0};
constexpr int replica_timeout_ms = 3000;
constexpr std::chrono::seconds redis_ping_interval{5};

using RedisReply = std::unique_ptr<redisReply, decltype(&freeReplyObject)>;

class RedisSink final : public Sink {
  public:
    explicit RedisSink(Address address) : m_address(std::move(address)) {}

    base::Result<> connect(const std::string& password) {
        m_context.reset(redisConnectWithTimeout(m_address.hosts.front().host.c_str(), m_address.hosts.front().port, redis_timeout));
        INDOUBT_CHECK(m_context != nullptr, "out of memory");
        if (m_context->err != 0 || redisSetTimeout(m_context.get(), redis_timeout) != REDIS_OK) return connection_error();
        if (!m_address.user.empty())
            append({"AUTH", m_address.user, password});
        else if (!password.empty())
            append({"AUTH", password});
        if (m_address.database != 0) append({"SELECT", std::to_string(m_address.database)});
        append({"PING"});
        auto connected = check_replies();
        if (connected && !m_address.may_lose_events) connected = check_durability();
        // Without this check, every new run would add its events again while a replica is missing.
        return connected && m_address.replicas > 0 ? wait_for_replicas([](const Text& cause) { return base::unavailable(cause); })
                                                   : connected;
    }

    base::Result<> send(std::span<const outbox::Event>& messages, const WhileWaiting& while_waiting) override {
        append({"MULTI"});
        if (auto begun = check_replies(); !begun) return begun;  // Otherwise the commands would run outside a transaction.
        for (const outbox::Event& message : messages)
            append({"XADD", m_address.path, "*", "id", message.id, "type", message.type, "event", message.json});
        append({"EXEC"});
        auto added = check_replies();
        if (added && m_address.replicas > 0 && !messages.empty()) added = wait_for_replicas(while_waiting);
        if (added) messages = {};
        return added;
    }

    base::Result<> keep_alive() override {
        if (std::chrono::steady_clock::now() - m_last_use < redis_ping_interval) return base::Ok{};
        append({"PING"});
        return check_replies();
    }

    std::vector<Text> warnings() override {
        std::vector<Text> found;
        append({"ROLE"});
        if (const RedisReply role = next_reply(); role && role->elements == 3 && role->element[2]->elements > 0 && m_address.replicas == 0)
            found.push_back(msg("a failover to a Redis replica can lose confirmed events; add replicas=1 to the address"));
        return found;
    }

  private:
    base::Result<> check_durability() {
        for (const auto& [name, safe] : {std::pair{"appendonly", "yes"}, {"appendfsync", "always"}, {"maxmemory-policy", "noeviction"}}) {
            append({"CONFIG", "GET", name});
            const RedisReply reply = next_reply();
            if (!reply) return connection_error();
            if (reply->type != REDIS_REPLY_ARRAY || reply->elements != 2)
                return base::failed_precondition(
                    msg("it is unknown whether Redis keeps confirmed events; permit CONFIG GET, or add durable=no to the address"));
            if (const std::string_view value(reply->element[1]->str, reply->element[1]->len); value != safe)
                return base::failed_precondition(
                    msg("Redis can lose confirmed events because %1 is '%2'; set it to '%3', or add durable=no to the address", name, value,
                        safe));
        }
        return base::Ok{};
    }

    // Redis replicates asynchronously, so its own reply does not survive a failover.
    // WAIT covers only the writes of its own connection, so it is repeated here. A new connection would have to add the events again.
    base::Result<> wait_for_replicas(const WhileWaiting& while_waiting) {
        for (;;) {
            append({"WAIT", std::to_string(m_address.replicas), std::to_string(replica_timeout_ms)});
            const RedisReply reply = next_reply();
            if (!reply) return connection_error();
            if (reply->type == REDIS_REPLY_ERROR) return server_error(*reply);
            if (reply->integer >= m_address.replicas) return base::Ok{};
            const Text cause = msg("only %1 of %2 replicas of Redis at %3 have confirmed the events", reply->integer, m_address.replicas,
                                   m_address.hosts_text());
            if (auto waits = while_waiting(cause); !waits) return waits;
        }
    }

    void append(std::initializer_list<std::string_view> command) {
        std::vector<const char*> words;
        std::vector<std::size_t> sizes;
        for (const std::string_view word : command) {
            words.push_back(word.data());
            sizes.push_back(word.size());
        }
        const int status = redisAppendCommandArgv(m_context.get(), static_cast<int>(words.size()), words.data(), sizes.data());
        INDOUBT_CHECK(status == REDIS_OK, "out of memory");
        ++m_awaited;
    }

    RedisReply next_reply() {
        --m_awaited;
        void* reply = nullptr;
        redisGetReply(m_context.get(), &reply);
        return {static_cast<redisReply*>(reply), freeReplyObject};
    }

    base::Result<> check_replies() {
        m_last_use = std::chrono::steady_clock::now();
        while (m_awaited > 0) {
            const RedisReply reply = next_reply();
            if (!reply) return connection_error();
            if (reply->type == REDIS_REPLY_ERROR) return server_error(*reply);
            for (const redisReply* part : std::span(reply->element, reply->elements))
                if (part->type == REDIS_REPLY_ERROR) return server_error(*part);
        }
        return base::Ok{};
    }

    base::Error connection_error() const {
        if (m_context->err == REDIS_ERR_IO && errno == EAGAIN)
            return base::unavailable(msg("Redis at %1 did not respond within %2 seconds", m_address.hosts_text(), redis_timeout.tv_sec));
        return base::unavailable(msg("the connection to Redis at %1 failed: %2", m_address.hosts_text(), m_context->errstr));
    }

    // The first word of an error is its code. ERR is the general code, which a server with too many clients also sends.
    base::Error server_error(const redisReply& reply) const {
        const std::string_view text(reply.str, reply.len), code = text.substr(0, text.find(' '));
        const bool denied = code == "WRONGPASS" || code == "NOAUTH" || code == "NOPERM" || code == "DENIED";
        // The error for an unknown command quotes its arguments, which can be the password.
        const std::string_view without_arguments = text.substr(0, text.find(", with args"));
        return {denied ? base::ErrorCode::permission_denied : base::ErrorCode::unavailable,
                msg("Redis at %1 reports: %2", m_address.hosts_text(), without_arguments)};
    }

    Address m_address;
    std::unique_ptr<redisContext, decltype(&redisFree)> m_context{nullptr, redisFree};
    std::size_t m_awaited = 0;
    std::chrono::steady_clock::time_point m_last_use;
};

}  // namespace

OpenedSink open_redis_sink(const Address& address, const Credentials& credentials) {
    auto sink = std::make_unique<RedisSink>(address);
    if (auto connected = sink->connect(credentials.password); !connected) return connected.error();
    return {std::move(sink)};
}

}  // namespace indoubt::brokers
