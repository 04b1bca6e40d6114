// SPDX-License-Identifier: GPL-3.0-or-later
// ReadMoment: folded on a worker, then sent batch by batch.

#include "service/convert/convert.h"
#include "service/grpc/answer_stream.h"
#include "service/grpc/coverage.h"
#include "service/grpc/reactors.h"
#include "service/history/point_in_time.h"
#include "service/host/page_token.h"
#include "wire/codec.h"

namespace indoubt::operators {
namespace {

constexpr std::size_t events_most = 200'000;

class PointInTimeStream : public AnswerStream<v1::ReadMomentReply> {
  public:
    PointInTimeStream(Host& host, const Keyframes& keyframes, LastFold& last, Worker& worker, const v1::ReadMomentRequest& request)
        : m_host(host),
          m_keyframes(keyframes),
          m_last(last),
          m_at(request.at_hlc()),
          m_most(page_rows(request.most(), events_most)),
          m_packed(request.packed()) {
        answer_on(worker, [this] { answer(); });
    }

  private:
    void answer() {
        if (m_gone) return Finish(grpc::Status::CANCELLED);
        auto moment = moment_at(m_host, m_keyframes, m_at, m_most, m_gone, &m_last);
        if (!moment) return Finish(to_status(moment.error()));
        for (std::string& batch : encoded_batches(moment->state))
            put_batch(std::move(batch), m_packed, *m_replies.emplace_back().mutable_state());
        for (std::string& batch : encoded_batches(moment->events))
            put_batch(std::move(batch), m_packed, *m_replies.emplace_back().mutable_events());
        auto& last = m_replies.emplace_back();
        last.set_complete(true);
        last.set_from_hlc(moment->from_hlc);
        last.set_until_hlc(moment->until_hlc);
        last.set_first(moment->first);
        last.set_last(moment->last);
        to_fields(moment->missing, last.mutable_missing(), last.mutable_missing_ids());
        cover(m_host, *last.mutable_coverage());
        send();
    }

    Host& m_host;
    const Keyframes& m_keyframes;
    LastFold& m_last;
    const std::int64_t m_at;
    const std::size_t m_most;
    const bool m_packed;
};

}  // namespace

grpc::ServerWriteReactor<v1::ReadMomentReply>* make_point_in_time_stream(Host& host, const Keyframes& keyframes, LastFold& last,
                                                                         Worker& worker, const v1::ReadMomentRequest& request) {
    return new PointInTimeStream(host, keyframes, last, worker, request);
}

grpc::Status get_history_span(Host& host, const Keyframes& keyframes, const v1::GetHistorySpanRequest& request,
                              v1::GetHistorySpanReply& reply) {
    const PastSpan span = span_of_history(host, keyframes);
    reply.set_first_hlc(span.first_hlc);
    reply.set_last_hlc(span.last_hlc);
    reply.set_indexed_hlc(span.indexed_hlc);
    reply.set_told_hlc(host.hub().delivered_from());
    reply.set_recent_hlc(host.hub().recent_from());
    std::int64_t before = 0;
    for (const auto& [minute, records] : span.activity) {
        reply.add_minutes(static_cast<std::uint64_t>(minute - before));
        reply.add_records(records);
        before = minute;
    }
    std::string marks;
    for (const auto& mark : span.marks) wire::add_event_to_batch(marks, mark);
    put_batch(std::move(marks), request.packed(), *reply.mutable_marks());
    return covered(host, reply);
}

}  // namespace indoubt::operators
