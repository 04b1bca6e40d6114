// SPDX-License-Identifier: GPL-3.0-or-later
// Produces events to a Kafka topic. librdkafka reconnects and retries by itself, and stops at an error that would leave a gap.
#include <librdkafka/rdkafka.h>

#include <algorithm>
#include <map>

#include "messaging/brokers/sink.h"

namespace indoubt::brokers {
namespace {

constexpr int scram_nonce_fixed_version = 0x02060100;
constexpr int kafka_metadata_attempts = 10;
constexpr int kafka_metadata_timeout_ms = 2000;

std::map<std::string, std::string> producer_settings(const Address& address, const Credentials& credentials) {
    std::map<std::string, std::string> settings{
        {"bootstrap.servers", address.hosts_text()},
        {"client.id", "indoubtctl"},
        {"allow.auto.create.topics", "false"},  // A producer's default would create a mistyped topic.
        {"enable.idempotence", "true"},         // This implies acks=all.
        {"enable.gapless.guarantee", "true"},
        {"message.timeout.ms", "0"},
        {"partitioner", "murmur2_random"},  // Java clients use the same one.
        {"socket.keepalive.enable", "true"},
        {"socket.nagle.disable", "true"},
        {"security.protocol", std::string(address.user.empty() ? "" : "sasl_") + (address.tls ? "ssl" : "plaintext")},
        {"sasl.mechanism", address.user.empty() ? "" : address.sasl},
        {"sasl.username", address.user},
        {"sasl.password", credentials.password},
        {"ssl.endpoint.identification.algorithm", "https"},
        {"ssl.ca.location", credentials.files.ca},
        {"ssl.certificate.location", credentials.files.certificate},
        {"ssl.key.location", credentials.files.key}};
    std::erase_if(settings, [](const auto& setting) { return setting.second.empty(); });
    return settings;
}

// librdkafka uses the same codes when a connection merely breaks during the TLS or SASL handshake, so only its text shows a refusal.
bool is_refusal(rd_kafka_resp_err_t code, std::string_view text) {
    const auto has = [&](std::string_view part) { return text.find(part) != std::string_view::npos; };
    if (code == RD_KAFKA_RESP_ERR__SSL) return has("certificate") || (has(" alert ") && !has("internal error"));
    if (code == RD_KAFKA_RESP_ERR__AUTHENTICATION) return !has("failed: Local: ") && !has("Disconnected");
    return code == RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED;
}

class KafkaSink final : public Sink {
  public:
    explicit KafkaSink(const Address& address) : m_peer(address.hosts_text()), m_scram(address.sasl.starts_with("SCRAM")) {}

    base::Result<> connect(const Address& address, const Credentials& credentials) {
        char reason[512] = "";
        rd_kafka_conf_t* configuration = rd_kafka_conf_new();
        rd_kafka_conf_set_opaque(configuration, this);
        rd_kafka_conf_set_log_cb(configuration, nullptr);
        rd_kafka_conf_set_error_cb(configuration, on_error);
        rd_kafka_conf_set_dr_msg_cb(configuration, on_delivery);
        const bool valid = std::ranges::all_of(producer_settings(address, credentials), [&](const auto& setting) {
            return rd_kafka_conf_set(configuration, setting.first.c_str(), setting.second.c_str(), reason, sizeof reason) ==
                   RD_KAFKA_CONF_OK;
        });
        if (valid) m_producer.reset(rd_kafka_new(RD_KAFKA_PRODUCER, configuration, reason, sizeof reason));
        if (!m_producer) {
            rd_kafka_conf_destroy(configuration);  // A producer would have taken it over.
            return base::invalid_argument(msg("cannot configure the Kafka client: %1", reason));
        }
        m_topic.reset(rd_kafka_topic_new(m_producer.get(), address.path.c_str(), nullptr));
        if (!m_topic) return error_of(rd_kafka_last_error());
        return check_topic();
    }

    base::Result<> send(std::span<const outbox::Event>& messages, const WhileWaiting& while_waiting) override {
        m_reports.assign(messages.size(), {});
        for (std::size_t i = 0; i < messages.size(); ++i) {
            if (const auto code = produce(messages[i], m_reports[i])) {
                m_reports[i] = code;
                break;
            }
        }
        for (const Report& report : m_reports) {
            while (!report) {
                rd_kafka_poll(m_producer.get(), 100);
                if (auto healthy = check_fatal_error(); !healthy) return healthy;
                if (report) break;
                if (auto waiting = while_waiting(m_problem ? m_problem->message : Text()); !waiting) return waiting;
            }
            if (*report != RD_KAFKA_RESP_ERR_NO_ERROR) return error_of(*report);
            messages = messages.subspan(1);
        }
        m_problem.reset();
        return base::Ok{};
    }

    base::Result<> keep_alive() override {
        rd_kafka_poll(m_producer.get(), 0);
        return check_fatal_error();
    }

  private:
    using Report = std::optional<rd_kafka_resp_err_t>;

    // librdkafka calls these two from rd_kafka_poll.
    static void on_delivery(rd_kafka_t*, const rd_kafka_message_t* message, void*) {
        *static_cast<Report*>(message->_private) = message->err;
    }
    static void on_error(rd_kafka_t*, int code, const char* reason, void* opaque) {
        auto& sink = *static_cast<KafkaSink*>(opaque);
        const bool all_down = code == RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN;
        sink.m_all_down |= all_down;
        if (!all_down || !sink.m_problem) sink.m_problem = sink.error_of(static_cast<rd_kafka_resp_err_t>(code), reason);
    }

    rd_kafka_resp_err_t produce(const outbox::Event& message, Report& report) {
        return rd_kafka_producev(m_producer.get(), RD_KAFKA_V_RKT(m_topic.get()), RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY),
                                 RD_KAFKA_V_KEY(message.partition_key.data(), message.partition_key.size()),
                                 RD_KAFKA_V_VALUE(const_cast<char*>(message.json.data()), message.json.size()),
                                 RD_KAFKA_V_HEADER("content-type", outbox::content_type.data(), std::ssize(outbox::content_type)),
                                 RD_KAFKA_V_OPAQUE(&report), RD_KAFKA_V_END);
    }

    base::Result<> check_topic() {
        for (int attempt = 1;; ++attempt) {
            const rd_kafka_metadata_t* metadata = nullptr;
            auto code = rd_kafka_metadata(m_producer.get(), 0, m_topic.get(), &metadata, kafka_metadata_timeout_ms);
            rd_kafka_poll(m_producer.get(), 0);
            if (code == RD_KAFKA_RESP_ERR_NO_ERROR) {
                if (metadata->topic_cnt > 0) code = metadata->topics[0].err;
                rd_kafka_metadata_destroy(metadata);
                if (code != RD_KAFKA_RESP_ERR_NO_ERROR) return error_of(code);
                m_problem.reset();
                return base::Ok{};
            }
            if (m_all_down || attempt == kafka_metadata_attempts) return m_problem.value_or(error_of(code));
        }
    }

    base::Result<> check_fatal_error() const {
        char reason[512] = "";
        if (const auto code = rd_kafka_fatal_error(m_producer.get(), reason, sizeof reason)) return error_of(code, reason);
        return base::Ok{};
    }

    // An unknown topic is retried, because a broker gives the same answer shortly after the topic was created.
    base::Error error_of(rd_kafka_resp_err_t code, const char* reason = nullptr) const {
        std::string_view text = reason ? reason : rd_kafka_err2str(code);
        text = text.substr(0, text.rfind(" (after "));  // The timing would make each repetition look like a new error.
        const bool denied = is_refusal(code, text);
        Text message = msg("cannot publish to Kafka at %1: %2", m_peer, text);
        if (code == RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART)
            message = msg("%1. Create the topic %2, or correct its name", message, rd_kafka_topic_name(m_topic.get()));
        if (denied && code == RD_KAFKA_RESP_ERR__AUTHENTICATION && m_scram && rd_kafka_version() < scram_nonce_fixed_version)
            message =
                msg("%1. If the password is right, the cause is librdkafka %2, whose SCRAM nonce newer Kafka brokers reject; use "
                    "librdkafka 2.6.1 or later, or sasl=plain with kafkas://",
                    message, rd_kafka_version_str());
        return {denied ? base::ErrorCode::permission_denied : base::ErrorCode::unavailable, std::move(message)};
    }

    std::string m_peer;
    bool m_scram;
    std::vector<Report> m_reports;
    std::optional<base::Error> m_problem;
    bool m_all_down = false;
    std::unique_ptr<rd_kafka_t, decltype(&rd_kafka_destroy)> m_producer{nullptr, rd_kafka_destroy};
    std::unique_ptr<rd_kafka_topic_t, decltype(&rd_kafka_topic_destroy)> m_topic{nullptr, rd_kafka_topic_destroy};
};

}  // namespace

OpenedSink open_kafka_sink(const Address& address, const Credentials& credentials) {
    auto sink = std::make_unique<KafkaSink>(address);
    if (auto connected = sink->connect(address, credentials); !connected) return connected.error();
    return {std::move(sink)};
}

}  // namespace indoubt::brokers
