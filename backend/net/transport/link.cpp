// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/transport/link.h"

#include <chrono>
#include <utility>

#include "indoubt/v1/peer_service.grpc.pb.h"
#include "net/security/certificates.h"
#include "net/security/tls_probe.h"
#include "net/transport/channel.h"
#include "wire/checksum.h"

namespace indoubt::transport {
namespace {
constexpr auto redial_after = std::chrono::milliseconds(20);
constexpr auto redial_after_refusal = std::chrono::milliseconds(500);
constexpr auto first_probe_after = std::chrono::seconds(1), probe_interval = std::chrono::seconds(5), probe_timeout = std::chrono::seconds(2);
constexpr std::int64_t unexplained_after_ns = 5'000'000'000;
}  // namespace

// One stream. Lives until gRPC says it is done. The hold keeps OnDone away while the loop thread may still start a write.
class LinkCall : public grpc::ClientBidiReactor<v1::Frame, v1::Frame> {
  public:
    explicit LinkCall(std::shared_ptr<Link> link) : m_link(std::move(link)), m_stub(v1::Peer::NewStub(m_link->m_channel)) {}

    void start() {
        const PeerSettings& settings = m_link->settings();
        auto* hello = m_out.mutable_hello();
        hello->set_node(settings.self.name());
        hello->set_incarnation(settings.incarnation);
        hello->set_cluster(settings.cluster);
        hello->set_version(1);
        hello->set_to(m_link->peer().name());
        m_context.set_wait_for_ready(true);
        m_stub->async()->Link(&m_context, this);
        AddHold();
        StartWrite(&m_out);
        StartRead(&m_in);
        StartCall();
    }

    void write(std::string&& envelopes) {
        m_out.Clear();
        m_out.set_checksum(wire::crc32c(envelopes));
        m_out.set_envelopes(std::move(envelopes));
        StartWrite(&m_out);
    }

    void cancel() { m_context.TryCancel(); }

    void OnReadDone(bool ok) override {
        if (!ok) return m_link->failing(*this);
        if (!m_in.has_hello() || m_in.hello().node() != m_link->peer().name()) {
            m_context.TryCancel();
            return m_link->failing(*this);
        }
        const std::int64_t expires_ns = peer_of(m_context.auth_context().get()).expires_ns;
        if (!m_link->greeted(*this, m_in.hello().incarnation(), expires_ns)) return m_link->failing(*this);  // cancelled meanwhile: let go, or it never ends
        StartRead(&m_in);  // nothing more comes: its end tells that the peer is gone
    }
    void OnWriteDone(bool ok) override {
        if (!ok) return m_link->failing(*this);
        m_link->wrote(*this);
    }
    void OnDone(const grpc::Status& status) override {
        const bool refused = status.error_code() == grpc::StatusCode::UNAUTHENTICATED || status.error_code() == grpc::StatusCode::FAILED_PRECONDITION;
        auto link = std::move(m_link);
        link->done(*this, status.error_message(), refused);
        delete this;
    }

    bool m_released = false;  // guarded by the link's mutex
    int m_starting = 0;       // as well: threads that are starting a write. The last of them lets go of a call that was released

  private:
    std::shared_ptr<Link> m_link;
    std::unique_ptr<v1::Peer::Stub> m_stub;
    grpc::ClientContext m_context;
    v1::Frame m_out, m_in;
};

Link::Link(const PeerSettings& settings, Receiver& receiver, base::NodeId peer, const std::string& address)
    : m_settings(settings), m_receiver(receiver), m_peer(peer), m_address(address) {}

Link::~Link() = default;

void Link::dial() {
    LinkCall* call = nullptr;
    std::shared_ptr<grpc::Channel> previous;  // kept until the new channel shares gRPC's callback queue, which this thread may be serving
    {
        std::lock_guard lock(m_mutex);
        if (m_cancelled || m_call) return;
        // A connection keeps the certificates of its handshake, so each stream gets a new one.
        previous = std::exchange(m_channel, open_channel(m_address, Use::link, tls_target()));
        if (m_down_since_ns == 0) {
            m_down_since_ns = security::system_time_ns();
            m_next_probe = std::chrono::steady_clock::now() + first_probe_after;
        }
        m_call = call = new LinkCall(shared_from_this());
        m_writing = true;  // the handshake
    }
    call->start();
    std::lock_guard lock(m_mutex);
    if (m_cancelled && m_call == call) call->cancel();
}

void Link::queue(const events::Envelope& envelope) {
    std::lock_guard lock(m_mutex);
    if (m_up || m_first) m_outbox.push(envelope);
}

void Link::flush() {
    std::unique_lock lock(m_mutex);
    if (m_up) return write_next(std::move(lock));
    const bool idle = !m_call && !m_waiting;
    lock.unlock();
    if (idle) dial();
}

// The write starts without the lock. It wakes gRPC's thread at once, which would else wait for that lock to say that it is done.
void Link::write_next(std::unique_lock<std::mutex> lock) {
    if (m_writing || m_outbox.empty() || m_call->m_released) return;
    m_writing = true;
    LinkCall& call = *m_call;
    std::string envelopes = m_outbox.pop();
    ++call.m_starting;
    lock.unlock();
    call.write(std::move(envelopes));
    lock.lock();
    const bool last = --call.m_starting == 0 && call.m_released;
    lock.unlock();
    if (last) call.RemoveHold();
}

bool Link::greeted(LinkCall& call, base::Incarnation incarnation, std::int64_t expires_ns) {
    std::unique_lock lock(m_mutex);
    if (m_cancelled || m_call != &call || call.m_released) return false;
    m_up = true;
    m_peer_expires_ns = expires_ns;
    m_down_since_ns = 0;
    m_problem.clear();
    m_first = false;
    write_next(std::move(lock));
    m_receiver.connected(m_peer, incarnation);
    return true;
}

void Link::wrote(LinkCall& call) {
    std::unique_lock lock(m_mutex);
    if (m_call != &call) return;
    m_writing = false;
    if (m_up) write_next(std::move(lock));
}

void Link::failing(LinkCall& call) {
    {
        std::lock_guard lock(m_mutex);
        if (call.m_released) return;
        call.m_released = true;
        m_up = false;
        m_outbox.clear();
        if (call.m_starting > 0) return;
    }
    call.RemoveHold();
}

void Link::done(LinkCall& call, const std::string& why, bool refused) {
    bool again = false, repeated = false;
    const Text rejection = msg("node %1 rejected the connection: %2", m_peer.name(), why);
    {
        std::lock_guard lock(m_mutex);
        if (m_call == &call) m_call = nullptr;
        m_up = m_writing = m_first = false;
        m_outbox.clear();
        again = !m_cancelled;
        if (refused) {
            repeated = std::exchange(m_problem, rejection) == rejection;
            m_next_probe = std::chrono::steady_clock::now() + probe_interval;
        }
        const bool never_greeted = m_down_since_ns != 0;  // TLS handshakes are too expensive to repeat quickly
        if (again) {
            m_waiting = true;
            // The alarm keeps its callback after it ran: the link that owns the alarm must not be kept alive by it.
            m_alarm.Set(std::chrono::system_clock::now() + (refused || never_greeted ? redial_after_refusal : redial_after), [self = shared_from_this()](bool) mutable {
                const std::shared_ptr<Link> link = std::move(self);
                {
                    std::lock_guard guard(link->m_mutex);
                    link->m_waiting = false;
                }
                link->dial();
            });
        }
        m_idle.notify_all();
    }
    if (refused && again && !repeated) m_receiver.rejected(rejection.english());
}

security::TlsTarget Link::tls_target() const { return {m_settings.tls, m_settings.host_names.at(m_peer)}; }

void Link::close_if_expired(std::int64_t now_ns) {
    std::lock_guard lock(m_mutex);
    if (m_up && now_ns >= m_peer_expires_ns) m_call->cancel();
}

std::optional<BrokenLink> Link::broken() const {
    std::lock_guard lock(m_mutex);
    if (m_down_since_ns == 0) return {};
    if (!m_problem.empty()) return BrokenLink{m_peer, m_down_since_ns, m_problem};
    if (security::system_time_ns() - m_down_since_ns < unexplained_after_ns) return {};
    return BrokenLink{m_peer, m_down_since_ns, msg("there is no connection to %1", m_address)};
}

bool Link::diagnose(const std::function<bool()>& cancelled) {
    std::unique_lock lock(m_mutex);
    const std::int64_t outage = m_down_since_ns;
    if (outage == 0 || std::chrono::steady_clock::now() < m_next_probe) return false;
    lock.unlock();
    const Text problem = security::probe_tls(m_address, tls_target(), probe_timeout, cancelled).problem;
    lock.lock();
    if (m_down_since_ns != outage || cancelled()) return true;
    m_next_probe = std::chrono::steady_clock::now() + probe_interval;
    const bool changed = std::exchange(m_problem, problem) != problem;
    lock.unlock();
    if (changed && !problem.empty()) m_receiver.rejected("the link to node " + m_peer.name() + " is down: " + problem.english());
    return true;
}

void Link::cancel() {
    std::lock_guard lock(m_mutex);
    m_cancelled = true;
    m_outbox.clear();
    if (m_call) m_call->cancel();
    if (m_waiting) m_alarm.Cancel();
}

bool Link::wait_idle(std::chrono::steady_clock::time_point until) {
    std::unique_lock lock(m_mutex);
    return m_idle.wait_until(lock, until, [this] { return m_call == nullptr; });
}

}  // namespace indoubt::transport
