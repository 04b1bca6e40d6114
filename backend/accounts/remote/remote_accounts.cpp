// SPDX-License-Identifier: GPL-3.0-or-later
#include "accounts/remote/remote_accounts.h"

#include <grpcpp/channel.h>
#include <grpcpp/generic/generic_stub.h>

#include <list>
#include <mutex>
#include <thread>
#include <utility>

#include "accounts/remote/address.h"
#include "accounts/remote/codec.h"
#include "base/duration_text.h"

namespace indoubt::remote {
namespace {

using std::chrono::milliseconds;
using Steady = std::chrono::steady_clock;

constexpr milliseconds tick_interval{100};
constexpr milliseconds slow_prepare{200};

gpr_timespec deadline_in(Steady::duration time) {
    return gpr_time_add(gpr_now(GPR_CLOCK_MONOTONIC), gpr_time_from_nanos(std::chrono::nanoseconds(time).count(), GPR_TIMESPAN));
}

// One thread completes the calls and runs the callbacks, so a wait is never reported after its answer.
class RemoteAccounts final : public ports::Accounts {
  public:
    RemoteAccounts(const Address& address, adapter::Settings settings)
        : m_settings(std::move(settings)),
          m_server(address.server.text()),
          m_uses_tls(address.tls.has_value()),
          m_channel(transport::open_service_channel(address.server, address.tls)),
          m_thread([this] { run(); }) {}

    ~RemoteAccounts() override {
        const std::lock_guard lock(m_mutex);
        m_stopping = true;
        for (Lane* lane : {&m_prepares, &m_endings, &m_recoveries})
            for (Rpc& rpc : lane->in_flight) rpc.context.TryCancel();
        m_completions.Shutdown();
    }

    void call(ports::AccountsCall call) override {
        const std::lock_guard lock(m_mutex);
        Lane& lane = lane_of(call.method);
        lane.queued.emplace_back().call = std::move(call);
        start_queued(lane);
    }

  private:
    struct Rpc {
        ports::AccountsCall call;
        Steady::time_point received = Steady::now();
        bool wait_reported = false;
        grpc::ClientContext context;
        std::unique_ptr<grpc::GenericClientAsyncResponseReader> reader;
        grpc::ByteBuffer reply;
        grpc::Status status;
    };
    // Calls start in order and have the same timeout, so a queued call starts by its deadline.
    struct Lane {
        std::list<Rpc> queued, in_flight;
    };

    Lane& lane_of(ports::AccountsMethod method) {
        if (method == ports::AccountsMethod::prepare) return m_prepares;
        return method == ports::AccountsMethod::recover ? m_recoveries : m_endings;
    }

    void start_queued(Lane& lane) {
        while (!m_stopping && !lane.queued.empty() && lane.in_flight.size() < calls_in_flight_max) {
            lane.in_flight.splice(lane.in_flight.end(), lane.queued, lane.queued.begin());
            Rpc& rpc = lane.in_flight.back();
            rpc.context.set_deadline(deadline_in(rpc.received + milliseconds(m_settings.call_timeout_ms) - Steady::now()));
            if (const auto& payment = rpc.call.payment)
                if (const std::string trace = events::parse_traceparent(payment->traceparent); !trace.empty())
                    rpc.context.AddMetadata(events::traceparent_header, trace);
            const grpc::Slice request(encode_request(rpc.call, m_settings));
            rpc.reader = grpc::GenericStub(m_channel).PrepareUnaryCall(&rpc.context, "/indoubt.v1.Accounts/" + method_name(rpc.call.method),
                                                                       grpc::ByteBuffer(&request, 1), &m_completions);
            rpc.reader->StartCall();
            rpc.reader->Finish(&rpc.reply, &rpc.status, &rpc);
        }
    }

    void run() {
        void* tag = this;
        bool ok = false;
        do {
            if (tag == this)
                tick();
            else
                finish(*static_cast<Rpc*>(tag));
        } while (m_completions.Next(&tag, &ok));
    }

    void tick() {
        std::unique_lock lock(m_mutex);
        if (m_stopping) return;
        // The watch is the timer. It also makes this thread poll the channel, which otherwise takes seconds to reconnect.
        const auto state = m_channel->GetState(true);
        if (!std::exchange(m_connected, state == GRPC_CHANNEL_READY) && m_connected) ++m_connections;
        m_channel->NotifyOnStateChange(state, deadline_in(tick_interval), &m_completions, this);

        const auto now = Steady::now();
        std::vector<base::Xid> unsent, slow;
        auto& queued = m_prepares.queued;
        for (; !queued.empty() && now - queued.front().received > milliseconds(m_settings.lock_timeout_ms); queued.pop_front())
            unsent.push_back(queued.front().call.xid);
        for (auto* calls : {&m_prepares.in_flight, &queued})
            for (Rpc& rpc : *calls)
                if (now - rpc.received > slow_prepare && !std::exchange(rpc.wait_reported, true)) slow.push_back(rpc.call.xid);
        lock.unlock();

        for (const base::Xid& xid : unsent)
            m_settings.answered({.method = ports::AccountsMethod::prepare,
                                 .xid = xid,
                                 .refusal = events::Refusal::too_many_waiters,
                                 .text = msg("the service at %1 is busy with %2 other Prepare calls", m_server, calls_in_flight_max)});
        for (const base::Xid& xid : slow)
            if (m_settings.waiting) m_settings.waiting({xid, msg("the service at %1 has not voted yet", m_server)});
    }

    void finish(Rpc& rpc) {
        std::unique_lock lock(m_mutex);
        if (m_stopping) return;
        ports::AccountsAnswer answer = answer_of(rpc);
        Lane& lane = lane_of(rpc.call.method);
        lane.in_flight.remove_if([finished = &rpc](const Rpc& other) { return &other == finished; });
        start_queued(lane);
        lock.unlock();
        m_settings.answered(std::move(answer));
    }

    ports::AccountsAnswer answer_of(const Rpc& rpc) const {
        const auto failure = [&rpc](Text text) {
            return ports::AccountsAnswer{.method = rpc.call.method,
                                         .xid = rpc.call.xid,
                                         .failed = true,
                                         .text = std::move(text),
                                         .mismatch = rpc.status.error_code() == grpc::DATA_LOSS && !rpc.call.required.empty(),
                                         .unsupported = rpc.status.error_code() == grpc::UNIMPLEMENTED,
                                         .denied = rpc.status.error_code() == grpc::PERMISSION_DENIED};
        };
        const std::string method = method_name(rpc.call.method);
        if (!rpc.status.ok()) return failure(describe(method, rpc.status));
        grpc::Slice bytes;
        if (!rpc.reply.DumpToSingleSlice(&bytes).ok()) return failure(msg("the service at %1 ended %2 without a reply", m_server, method));
        auto answer = decode_reply(rpc.call, {bytes.begin(), bytes.end()}, m_settings.ids);
        if (!answer) return failure(msg("the service at %1 sent an invalid reply to %2: %3", m_server, method, answer.error().message));
        if (rpc.call.xid.empty())
            answer->server =
                std::make_shared<const ports::AccountsServer>(ports::AccountsServer{.name = m_server, .connections = m_connections});
        return std::move(answer).value();
    }

    Text describe(const std::string& method, const grpc::Status& status) const {
        const std::string detail = sanitized(status.error_message());
        switch (status.error_code()) {
            case grpc::DEADLINE_EXCEEDED:
                return msg("the service at %1 did not answer %2 within %3", m_server, method,
                           base::exact_duration_text(m_settings.call_timeout_ms * 1'000'000));
            case grpc::UNIMPLEMENTED:
                return msg("the service at %1 does not implement indoubt.v1.Accounts/%2", m_server, method);
            case grpc::UNAVAILABLE:
                if (!m_uses_tls) return msg("the service at %1 is unavailable: %2", m_server, detail);
                return msg("the service at %1 is unavailable over TLS (if it is running, check both certificates): %2", m_server, detail);
            default:
                return msg("%1 failed at %2 with gRPC status %3: %4", method, m_server, static_cast<int>(status.error_code()), detail);
        }
    }

    const adapter::Settings m_settings;
    const std::string m_server;
    const bool m_uses_tls;
    const std::shared_ptr<grpc::Channel> m_channel;
    grpc::CompletionQueue m_completions;
    std::mutex m_mutex;
    // A Prepare may wait for a lock that only a Commit or an Abort releases, so they must not share a limit.
    Lane m_prepares, m_endings, m_recoveries;
    bool m_stopping = false, m_connected = false;
    std::uint64_t m_connections = 0;
    std::jthread m_thread;  // last, so that it is joined first
};

}  // namespace

base::Result<> check_address(const std::string& address) {
    if (const auto parsed = Address::parse(address); !parsed) return parsed.error();
    return base::Ok{};
}

base::Result<std::unique_ptr<ports::Accounts>> open(adapter::Settings settings) {
    const auto address = Address::parse(settings.address);
    if (!address) return address.error();
    if (const auto verified = address->verify_files(); !verified) return verified.error();
    return std::unique_ptr<ports::Accounts>(std::make_unique<RemoteAccounts>(*address, std::move(settings)));
}

}  // namespace indoubt::remote
