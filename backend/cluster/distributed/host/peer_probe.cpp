// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/host/peer_probe.h"

#include "cluster/distributed/host/clock_guard.h"

namespace indoubt::cluster {

PeerProbe::PeerProbe(const hosts::ClusterFile& file, const hosts::HostEntry& host, Terms& terms, WriteHistory& writes)
    : m_host(host), m_tls{file.host_tls(), file.host_name(host.name)}, m_terms(terms), m_writes(writes) {}

void PeerProbe::start() {
    ask();
    m_task.start();
}

void PeerProbe::ask() {
    constexpr std::int64_t round_trip_max_ns = 1'000'000'000;  // after a longer one, this process was frozen and the time is useless
    if (!m_client) m_client = transport::HostClient::make(m_host.service_address(), m_tls);
    const std::int64_t sent = uptime_ns();
    const auto bytes = m_client->probe();
    const std::int64_t received = uptime_ns();
    auto reply = bytes ? decode_message<ProbeReply>(*bytes) : bytes.error();
    if (!reply) return m_client.reset();
    m_terms.observe(reply->primacy);
    m_writes.merge(reply->writes);  // before the answer can let this host start a node or use etcd
    const std::lock_guard lock(m_mutex);
    if (received - sent <= round_trip_max_ns)
        m_answer = Answer{
            received,     reply->wall_ns - (sent + received) / 2, std::move(reply->nodes), reply->generation, reply->hosts, reply->joining,
            reply->steady};
}

std::optional<PeerProbe::Answer> PeerProbe::answer() const {
    const std::lock_guard lock(m_mutex);
    return m_answer && uptime_ns() - m_answer->received_ns < silence_max_ns ? m_answer : std::nullopt;
}

}  // namespace indoubt::cluster
