// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/gateway/host_link.h"

#include "base/turn.h"
#include "cluster/distributed/host/clock_guard.h"
#include "cluster/distributed/host/peer_probe.h"
#include "net/security/tls_probe.h"

namespace indoubt::cluster {

using namespace std::chrono_literals;

HostLink::HostLink(LinkContext& context, const hosts::HostEntry& host, Listener& listener)
    : m_context(context), m_host(host), m_tls{context.file.host_tls(), context.file.host_name(host.name)}, m_listener(listener) {}

void HostLink::start() {
    m_thread = std::thread([this] {
        pthread_setname_np(pthread_self(), "host-follow");
        run();
    });
    m_watchdog.start();
}

void HostLink::stop() {
    m_watchdog.stop();
    m_stopping = true;
    watch();
    m_work.notify_all();
    if (m_thread.joinable()) m_thread.join();
}

void HostLink::watch() {
    const std::lock_guard lock(m_mutex);
    const std::int64_t since = m_waiting_since_ns;
    if (m_client && (m_stopping || (since != 0 && uptime_ns() - since > silence_max_ns))) m_client->cancel();
}

void HostLink::run() {
    for (;;) {
        auto client = transport::HostClient::make(m_host.service_address(), m_tls);
        std::unique_lock lock(m_mutex);
        if (m_stopping) return;
        m_client.swap(client);
        m_waiting_since_ns = uptime_ns();
        m_open = true;
        lock.unlock();
        client.reset();

        const Text why = follow();
        if (!m_stopping) m_listener.lost(why);  // before a barrier can pass without this host
        lock.lock();
        const bool worked = std::exchange(m_caught_up, false);
        const auto pending = std::exchange(m_pending, {});
        m_next = {};
        lock.unlock();
        m_answered.notify_all();
        runtime::OutAnswer unknown;
        unknown.reject(base::unavailable(msg("host %1 became unreachable before it responded, so the result is unknown", m_host.name)));
        for (const auto& [id, reply] : pending) reply(unknown);

        if (worked) continue;
        if (why.empty()) {
            const Text cause = security::probe_tls(m_host.service_address(), m_tls, 1s, [this] { return m_stopping.load(); }).problem;
            if (!m_stopping) m_listener.lost(cause);
        }
        lock.lock();
        m_work.wait_for(lock, 300ms, [this] { return m_stopping.load(); });
    }
}

Text HostLink::follow() {
    m_client->follow();
    m_client->write(encode_message(m_listener.request()));
    std::thread writer([this] { write(); });
    base::Result<> taken = base::Ok{};
    for (std::string bytes; taken && m_client->read(bytes); m_waiting_since_ns = uptime_ns()) {
        m_waiting_since_ns = 0;
        taken = take(bytes);
    }
    if (!taken) m_client->cancel();
    {
        const std::lock_guard lock(m_mutex);
        m_open = false;
    }
    m_work.notify_all();
    writer.join();
    const Text refusal = m_client->finish();
    return taken ? refusal : taken.error().message;
}

base::Result<> HostLink::take(std::string_view bytes) {
    auto message = decode_message<HostMessage>(bytes);
    if (!message) return message.error();
    m_context.clock.start_after(message->hlc);
    for (std::int64_t latest = m_context.latest_hlc; latest < message->hlc;)
        m_context.latest_hlc.compare_exchange_weak(latest, message->hlc);
    if (message->status) m_context.terms.observe(message->status->primacy);
    if (message->watermark != 0) {
        const std::lock_guard lock(m_mutex);
        m_caught_up = true;
    }
    {
        const base::Turn turn;
        for (const HostReply& reply : message->replies) deliver(reply);
    }
    if (auto received = m_listener.received(*message); !received) return received;
    const std::lock_guard lock(m_mutex);
    if (message->barrier > m_answered_barrier) {
        m_answered_barrier = message->barrier;
        m_host_hlc = message->hlc;
        m_answered.notify_all();
    }
    return base::Ok{};
}

void HostLink::deliver(const HostReply& reply) {
    using Stage = operators::Progress::Stage;
    const auto* progress = std::get_if<operators::Progress>(&reply.body);
    std::unique_lock lock(m_mutex);
    const auto found = m_pending.find(reply.id);
    if (found == m_pending.end()) return;
    const Reply& callback = found->second;
    decltype(m_pending)::node_type last;  // keeps the callback alive
    if (!progress || progress->stage == Stage::applied || progress->stage == Stage::failed) last = m_pending.extract(found);
    lock.unlock();
    (last ? last.mapped() : callback)(reply.body);
}

// It also writes when idle, so that a host whose clock is behind does not delay the view.
void HostLink::write() {
    for (std::uint64_t sent = 0;;) {
        std::unique_lock lock(m_mutex);
        m_work.wait_for(lock, 100ms, [&] { return !m_open || !m_next.calls.empty() || (m_caught_up && m_barrier != sent); });
        if (!m_open) return;
        if (!m_caught_up) continue;
        GatewayMessage message = std::exchange(m_next, {});
        message.barrier = sent = m_barrier;
        lock.unlock();
        message.primacy = m_context.terms.current();
        message.hlc = m_context.latest_hlc;
        if (!m_client->write(encode_message(message))) return;
    }
}

bool HostLink::call(base::NodeId node, HostCall::Body body, Reply reply) {
    {
        const std::lock_guard lock(m_mutex);
        if (!m_open || !m_caught_up) return false;
        const std::uint64_t id = reply ? ++m_calls : 0;
        if (reply) m_pending.emplace(id, std::move(reply));
        if (m_next.calls.empty()) m_next.wall_ns = m_context.clock.now_ns();
        m_next.calls.push_back({id, node, std::move(body)});
    }
    base::Turn::at_end(this, [this] { m_work.notify_all(); });
    return true;
}

std::uint64_t HostLink::send_barrier() {
    const std::lock_guard lock(m_mutex);
    m_work.notify_all();
    return ++m_barrier;
}

std::optional<std::int64_t> HostLink::await_barrier(std::uint64_t number, std::chrono::steady_clock::time_point deadline) {
    std::unique_lock lock(m_mutex);
    if (!m_answered.wait_until(lock, deadline, [&] { return !m_caught_up || m_answered_barrier >= number; })) return std::nullopt;
    return m_caught_up ? m_host_hlc : 0;
}

}  // namespace indoubt::cluster
