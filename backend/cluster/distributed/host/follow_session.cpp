// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/host/follow_session.h"

#include <condition_variable>
#include <thread>

#include "events/notes.h"
#include "wire/codec.h"

namespace indoubt::cluster {
namespace {

using namespace std::chrono_literals;
constexpr std::size_t catch_up_records = 2000;

// Nodes may answer after the session has ended, so they share this with it.
struct SessionOutbox {
    std::mutex mutex;
    std::condition_variable changed;
    std::vector<HostReply> replies;
    std::uint64_t barrier = 0;
    bool closed = false;
};

// The records of one node that the gateway lacks.
struct Backlog {
    Node* node;
    NodePosition* position;
    std::uint64_t next, last;
    std::deque<events::Event> page = {};

    base::Result<> fill() {
        if (!page.empty() || next > last) return base::Ok{};
        auto read = node->read_log(next, std::min<std::uint64_t>(catch_up_records, last - next + 1));
        if (!read) return read.error();
        if (read->events.empty()) return base::data_loss(msg("node %1 cannot read its record %2", node->id().name(), next));
        next += read->events.size();
        std::ranges::move(read->events, std::back_inserter(page));
        return base::Ok{};
    }
};

// An unreadable log affects only its own node. False: the error is temporary, so the gateway should try again.
bool mark_unreadable(NodePosition& position, const base::Error& error) {
    position.unreadable = msg("its log cannot be copied: %1", error.message);
    return error.code != base::ErrorCode::unavailable;
}

// Sends the durable records that the mirrors lack, merged by time, and returns the cursor of the events that follow them.
base::Result<std::uint64_t> send_records(const SessionContext& context, const FollowRequest& request, transport::HostStream& stream) {
    HostMessage end;
    end.positions = context.nodes.feed().positions(end.cursor);
    // While a bank is being added, the stream covers the nodes that both sides know.
    std::erase_if(end.positions, [&](const NodePosition& one) { return std::ranges::count(request.nodes, one.node.name()) == 0; });
    std::vector<MirrorEnd> mirrors = request.mirrors;
    std::erase_if(mirrors, [&](const MirrorEnd& one) {
        return !context.nodes.members().shape().participates(one.node) && !context.nodes.members().shape().manages(one.node);
    });
    if (!std::ranges::is_permutation(end.positions, mirrors, {}, &NodePosition::node, &MirrorEnd::node))
        return base::failed_precondition(msg("its cluster file assigns other nodes to it than the gateway's does"));
    std::vector<Backlog> logs;
    for (NodePosition& position : end.positions) {
        const MirrorEnd& mirror = *std::ranges::find(request.mirrors, position.node, &MirrorEnd::node);
        Node* node = context.nodes.members().find(position.node);
        position.summary = context.nodes.summary(position.node);
        position.diverged = mirror.lsn > position.synced_lsn;
        if (!position.diverged && mirror.lsn > 0) {
            const auto same = node->read_log(mirror.lsn, 1);
            if (!same && !mark_unreadable(position, same.error())) return same.error();
            if (!same) continue;
            position.diverged = same->events.empty() || checksum_of(same->events.front()) != mirror.checksum;
        }
        if (!position.diverged) logs.push_back({node, &position, mirror.lsn + 1, position.synced_lsn});
    }
    for (std::size_t count = 1;; ++count) {
        for (Backlog& log : logs)
            if (auto filled = log.fill(); !filled && !mark_unreadable(*log.position, filled.error())) return filled.error();
        std::erase_if(logs, [](const Backlog& log) { return log.page.empty(); });
        if (logs.empty()) break;
        auto& oldest = std::ranges::min_element(logs, {}, [](const Backlog& log) { return log.page.front().hlc; })->page;
        wire::add_event_to_batch(end.records, oldest.front());
        oldest.pop_front();
        if (count % catch_up_records == 0 && !stream.write(encode_message(HostMessage{.records = std::exchange(end.records, {})}))) break;
    }
    if (request.rejected_hlc != 0)
        for (Rejection& rejection : context.nodes.feed().rejections(request.rejected_hlc, end.cursor)) {
            constexpr std::size_t per_message = 32;  // A payment can have 64 kB.
            end.rejections.push_back(std::move(rejection));
            if (end.rejections.size() == per_message)
                stream.write(encode_message(HostMessage{.rejections = std::exchange(end.rejections, {})}));
        }
    stream.write(encode_message(end));  // a failure shows at the next read
    return end.cursor;
}

// Selects the screening requests to send. A gateway that is not ready ignores them, so the unanswered ones are repeated.
class ScreeningCursor {
  public:
    std::vector<operators::ScreeningRequest> next(const SessionContext& context) {
        if (context.terms.current().host != context.gateway) return {};
        if (const auto now = std::chrono::steady_clock::now(); now >= m_repeat_at) {
            m_sent = 0;
            m_repeat_at = now + 1s;
        }
        auto requests = context.nodes.screening().waiting_after(m_sent);
        if (!requests.empty()) m_sent = requests.back().number;
        return requests;
    }

  private:
    std::uint64_t m_sent = 0;
    std::chrono::steady_clock::time_point m_repeat_at;
};

// Replies and barriers go at once. Events wait a few milliseconds for company.
void send_events(const SessionContext& context, std::uint64_t cursor, SessionOutbox& outbox, transport::HostStream& stream) {
    std::uint64_t answered = 0;
    std::int64_t wanted = 0;  // the watermark that the last barrier waits for
    std::chrono::steady_clock::time_point status_due;
    ScreeningCursor screening;
    for (auto pause = 0ms;;) {
        HostMessage message;
        {
            std::unique_lock lock(outbox.mutex);
            outbox.changed.wait_for(lock, pause, [&] { return outbox.closed || !outbox.replies.empty() || outbox.barrier != answered; });
            if (outbox.closed) return;
            message.replies.swap(outbox.replies);
            message.barrier = outbox.barrier;
        }
        const bool asked = std::exchange(answered, message.barrier) != message.barrier;
        if (const auto now = std::chrono::steady_clock::now(); asked || now >= status_due) {
            message.status = context.status();
            status_due = now + 100ms;
        }
        if (!context.nodes.feed().read(cursor, message)) return;
        const bool awaited = asked || wanted != 0, has_news = std::exchange(cursor, message.cursor) != message.cursor;
        if (asked) wanted = message.hlc;
        if (message.watermark >= wanted) wanted = 0;
        pause = message.watermark == 0 || wanted != 0 ? 1ms : 20ms;
        message.screening = screening.next(context);
        if (!awaited && !has_news && !message.status && message.replies.empty() && message.screening.empty()) continue;
        if (!stream.write(encode_message(message))) return;
    }
}

// This alert is the only record that a standby may write.
bool reports_no_primary(const HostCall& call) {
    const auto* order = std::get_if<runtime::AuditOrder>(std::get_if<NodeRequest>(&call.body));
    const auto* alert = order && order->note ? events::alert_of(*order->note) : nullptr;
    return alert && alert->rule == "no-primary.cluster";
}

void execute_calls(const SessionContext& context, GatewayMessage message, const std::shared_ptr<SessionOutbox>& outbox) {
    context.nodes.clock().start_after(message.hlc);
    const Primacy primacy = context.terms.observe(message.primacy);
    const bool is_primary = primacy == message.primacy && primacy.host == context.gateway;
    // A call that has waited in a frozen process or a cut connection must not take effect long after its caller has given up.
    const bool is_recent = context.nodes.clock().now_ns() - message.wall_ns < operators::call_age_max_ns;
    const base::Turn turn;
    for (HostCall& call : message.calls) {
        const HostedNodes::Reply reply = [outbox, id = call.id](HostReply::Body body) {
            if (id == 0) return;
            {
                const std::lock_guard lock(outbox->mutex);
                outbox->replies.push_back({id, std::move(body)});
            }
            base::Turn::at_end(outbox.get(), [outbox] { outbox->changed.notify_one(); });
        };
        if (((is_primary || reports_no_primary(call)) && is_recent) || std::holds_alternative<runtime::KeepTrace>(call.body) ||
            std::holds_alternative<LogVerdict>(call.body)) {
            context.nodes.execute(context.gateway, std::move(call), reply);
            continue;
        }
        runtime::OutAnswer refusal;
        refusal.reject(base::unavailable(
            is_primary ? msg("the request reached its host too late and was not executed; try again")
                       : msg("gateway %1 is no longer the primary, so the request was not executed; try again", context.gateway)));
        reply(std::move(refusal));
    }
    const std::lock_guard lock(outbox->mutex);
    if (std::exchange(outbox->barrier, message.barrier) != message.barrier) outbox->changed.notify_one();
}

// A bank that only one side knows must not have started. An older gateway would omit it from backups and from the checks of keys, and an
// older coordinator could take over its payments without a link to it.
bool knows_same_banks(const SessionContext& context, const FollowRequest& request) {
    const auto& members = context.nodes.members().shape().members;
    return std::ranges::all_of(context.writes.latest().logs, [&](const KnownWrite& log) {
        const bool is_member = std::ranges::count(members, log.writer, [](const auto& member) { return member.node.name(); }) > 0;
        return is_member == (std::ranges::count(request.nodes, log.writer) > 0);
    });
}

}  // namespace

base::Result<> serve_gateway(const SessionContext& context, transport::HostStream& stream) {
    std::string bytes;
    if (!stream.read(bytes)) return base::Ok{};
    const auto request = decode_message<FollowRequest>(bytes);
    if (!request || request->version != host_protocol_version)
        return base::failed_precondition(msg("it runs an incompatible version of Indoubt"));
    if (!knows_same_banks(context, *request))
        return base::failed_precondition(
            msg("its cluster file has other banks than the gateway's; copy the current file to all hosts, and restart them"));
    const auto cursor =
        context.nodes.feed().can_resume(request->epoch, request->cursor) ? request->cursor : send_records(context, *request, stream);
    if (!cursor) return cursor.error();

    const auto outbox = std::make_shared<SessionOutbox>();
    const std::jthread sender([&] {
        pthread_setname_np(pthread_self(), "host-feed");
        send_events(context, *cursor, *outbox, stream);
        stream.cancel();
    });
    while (stream.read(bytes)) {
        auto message = decode_message<GatewayMessage>(bytes);
        if (!message) break;
        execute_calls(context, std::move(message).value(), outbox);
    }
    stream.cancel();
    const std::lock_guard lock(outbox->mutex);
    outbox->closed = true;
    outbox->changed.notify_one();
    return base::Ok{};
}

}  // namespace indoubt::cluster
