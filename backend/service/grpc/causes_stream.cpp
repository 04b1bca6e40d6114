// SPDX-License-Identifier: GPL-3.0-or-later
// ListCauses: the current problems, for a client that does not fold the whole history itself.
#include <algorithm>
#include <chrono>
#include <map>
#include <memory>
#include <span>
#include <string_view>
#include <unordered_set>

#include "base/text.h"
#include "service/convert/convert.h"
#include "service/grpc/answer_stream.h"
#include "service/grpc/coverage.h"
#include "service/grpc/handlers.h"
#include "service/hub/hub.h"
#include "view/fold/causes/rejections.h"
#include "wire/codec.h"

namespace indoubt::operators {
namespace {

constexpr std::size_t evidence_bytes = 1u << 20;  // of one reply: gRPC's receive cap is 4 MiB
constexpr int payments_in_part = 20'000;
constexpr auto delivery_timeout = std::chrono::seconds(30);

// The state of nodes and faults, and the replicated log of a group of managers, which the advice needs.
bool tells_of_nodes(const events::Event& event) {
    if (is_node_state(event)) return true;
    const events::Record* record = event.kind == events::EventKind::append ? event.record() : nullptr;
    return record && (record->kind == events::RecordKind::raft_entries || record->kind == events::RecordKind::raft_snapshot);
}

void describe(const view::View& view, const view::Cause& cause, v1::Cause& out) {
    out.set_id(cause.id());
    out.set_kind(std::string(view::word(cause.kind)));
    to_fields(view::text_at_the_door(view, cause), out.mutable_text(), out.mutable_text_ids());
    out.set_node(cause.node.name());
    out.set_peer(cause.peer.name());
    out.set_both_ways(cause.bidirectional);
    out.set_late(cause.late);
    out.set_since_hlc(cause.since_hlc);
    out.set_mended_hlc(cause.repaired_hlc);
    out.set_leaves_hlc(cause.leaves_hlc);
    out.set_in_time(cause.in_time);
    for (const auto& [currency, minor] : cause.held_minor) to_message(events::Amount{minor, currency}, *out.add_held());
    out.set_first_due_ns(cause.first_due_ns);
    out.set_rule(cause.rule);
    to_fields(cause.said, out.mutable_said(), out.mutable_said_ids());
    out.set_filter(cause.filter);
}

class CausesStream : public AnswerStream<v1::ListCausesReply> {
  public:
    CausesStream(Host& host, Worker& worker, const v1::ListCausesRequest& request) : m_host(host), m_evidence(request.evidence()) {
        answer_on(worker, [this] { answer(); });
    }

  private:
    void answer() {
        Hub& hub = m_host.hub();
        // Wait for the hub, which lags on a busy cluster. With only some of the events, finished payments would look stuck.
        const auto until = std::chrono::steady_clock::now() + delivery_timeout;
        while (!m_gone && !hub.catch_up() && hub.watermark() < m_asked_hlc)
            if (std::chrono::steady_clock::now() >= until)
                return Finish(to_status(base::unavailable(msg("the cluster's state has not been received completely"))));
        if (m_gone) return Finish(grpc::Status::CANCELLED);
        const std::int64_t watermark = hub.watermark();  // read before the view, which is therefore at least this recent
        const view::View view = hub.snapshot();
        const auto causes = view.causes(std::max(watermark, view.last_hlc()));
        for (const view::Cause& cause : causes) {
            v1::Cause* part = nullptr;
            for (const base::Xid& xid : cause.payments) {
                if (part && part->payments_size() >= payments_in_part) part = nullptr;
                if (!part) describe(view, cause, *(part = m_replies.emplace_back().add_causes()));
                to_message(xid, *part->add_payments());
            }
            if (!part) describe(view, cause, *m_replies.emplace_back().add_causes());
        }
        if (m_evidence) hub.refresh();  // events reach the history after the view
        if (m_evidence)
            tell_evidence(hub.history(), view, causes,
                          [this](std::string&& batch) { m_replies.emplace_back().mutable_events()->set_packed(std::move(batch)); });
        v1::ListCausesReply& last = m_replies.emplace_back();
        last.set_complete(true);
        cover(m_host, *last.mutable_coverage());
        send();
    }

    Host& m_host;
    const std::int64_t m_asked_hlc = m_host.now_ns();
    const bool m_evidence;
};

}  // namespace

void tell_evidence(const History& history, const view::View& view, const std::vector<view::Cause>& causes,
                   const std::function<void(std::string&&)>& take) {
    Xids payments;
    for (const view::Cause& cause : causes) payments.insert(cause.payments.begin(), cause.payments.end());
    std::unordered_set<std::uint64_t> tags;
    for (const base::Xid& xid : payments) tags.insert(base::hash_value(xid));
    std::string batch;
    const auto delivered = [&] {
        if (batch.size() >= evidence_bytes) take(std::exchange(batch, {}));
    };
    history.first_state()->restate(payments, [&](events::Event&& event) {
        wire::add_event_to_batch(batch, event);
        delivered();
    });
    // Most events are skipped without decoding. A record takes effect at the sync that covers it, so only each node's first sync after a
    // selected event is needed.
    const std::uint64_t nobody = base::hash_value(base::Xid{});
    std::uint64_t chosen = 0;
    std::map<base::NodeId, std::uint64_t> synced;
    for (BatchPtr part = history.at(history.first()); part; part = history.at(part->last())) {
        for (std::size_t i = 0; i < part->size(); ++i) {
            const bool of_payment = tags.contains(part->xid_tags[i]);
            if (!of_payment && part->xid_tags[i] != nobody) continue;
            const std::size_t begin = i == 0 ? 0 : part->ends[i - 1];
            const std::string_view encoded = std::string_view(part->encoded).substr(begin, part->ends[i] - begin);
            bool sync = false;
            if (!of_payment) {
                const auto events = wire::decode_events(encoded, wire::Origin::own);
                if (!events || events->size() != 1) continue;
                const events::Event& event = events->front();
                sync = event.kind == events::EventKind::sync || event.kind == events::EventKind::durable;
                if (sync ? std::exchange(synced[event.node], chosen) == chosen : !tells_of_nodes(event)) continue;
            }
            if (!sync) ++chosen;
            batch += encoded;
            delivered();
        }
    }
    for (const view::NodeRow& node : view.nodes()) {
        if (node.synced_lsn == 0) continue;
        events::Event sync;
        sync.node = node.node;
        sync.incarnation = node.incarnation;
        sync.seq = 1;
        sync.lsn = node.synced_lsn;
        sync.hlc = sync.at_ns = node.last_hlc;
        sync.kind = events::EventKind::sync;
        wire::add_event_to_batch(batch, sync);
        // The client finds a slow disk by the median of the last durations (NodeRow::sync_ns).
        constexpr std::size_t durations = 9;
        for (const std::int64_t ns : std::span(node.recent_sync_ns).last(std::min(durations, node.recent_sync_ns.size()))) {
            events::Note note;
            note.duration_ns = ns;
            sync.payload = std::make_shared<const events::Note>(std::move(note));
            wire::add_event_to_batch(batch, sync);
        }
    }
    if (!batch.empty()) take(std::move(batch));
}

grpc::ServerWriteReactor<v1::ListCausesReply>* make_causes_stream(Host& host, Worker& worker, const v1::ListCausesRequest& request) {
    return new CausesStream(host, worker, request);
}

}  // namespace indoubt::operators
