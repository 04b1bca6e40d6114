// SPDX-License-Identifier: GPL-3.0-or-later
#include <deque>
#include <mutex>
#include <optional>

#include "base/text.h"
#include "net/transport/status.h"
#include "service/convert/convert.h"
#include "service/grpc/reactors.h"
#include "wire/codec.h"

namespace indoubt::operators {
namespace {

class Watcher : public grpc::ServerWriteReactor<v1::WatchReply> {
  public:
    Watcher(Hub& hub, const v1::WatchRequest& request) : m_hub(hub), m_packed(request.packed()), m_recent(request.recent()) {
        const bool resumes = request.resume_epoch() == hub.epoch() && request.resume_index() <= hub.next_index();
        m_cursor = resumes ? request.resume_index() : hub.cursor_of_tail(request.tail());
        m_fresh = !resumes;
        m_asked_hlc = hub.ask_for_end();
        m_listener = hub.add_listener([this] { pump(); });
        pump();
    }

    void OnWriteDone(bool ok) override {
        {
            std::lock_guard lock(m_mutex);
            m_writing = false;
            if (!ok) return finish(grpc::Status::CANCELLED);
        }
        pump();
    }
    void OnCancel() override {
        std::lock_guard lock(m_mutex);
        finish(grpc::Status::CANCELLED);
    }
    void OnDone() override {
        m_hub.remove_listener(m_listener);
        delete this;
    }

  private:
    void pump() {
        std::lock_guard lock(m_mutex);
        if (m_writing || m_finished) return;
        if (!m_first_told.empty()) {
            std::string next = std::move(m_first_told.front());
            m_first_told.pop_front();  // before it is sent: with the last one the cursor moves on
            return send(std::move(next));
        }
        Hub::Slice slice = m_hub.read(m_cursor, m_recent);
        if (slice.ended) return finish(transport::to_status(base::unavailable(msg("the cluster has stopped"))));
        if (!m_whole_at && slice.end_hlc >= m_asked_hlc) m_whole_at = slice.end;
        const bool news = !m_whole && m_whole_at && slice.next >= *m_whole_at;  // that there are none is worth saying once
        if (slice.events == 0 && slice.restated.empty() && m_greeted && !news) return;
        std::string encoded;
        if (slice.lost > 0 && !m_fresh) wire::add_event_to_batch(encoded, gap(slice));
        m_first_told.assign(std::make_move_iterator(slice.restated.begin()), std::make_move_iterator(slice.restated.end()));
        encoded += slice.encoded;
        m_live_hlc = slice.live_hlc;
        m_next = slice.next;
        m_fresh = false;
        send(std::move(encoded));
    }

    void send(std::string&& encoded) {  // m_mutex held
        // Whoever breaks off while the state is told has not got what precedes the cursor: it starts over.
        if (m_first_told.empty()) {
            m_cursor = m_next;
            m_whole = m_whole || (m_whole_at && m_cursor >= *m_whole_at);
        }
        m_reply.Clear();
        put_batch(std::move(encoded), m_packed, *m_reply.mutable_batch());
        m_reply.set_epoch(m_hub.epoch());
        m_reply.set_index(m_cursor);
        m_reply.set_live_hlc(m_live_hlc);
        m_reply.set_whole(m_whole);
        m_greeted = true;
        m_writing = true;
        StartWrite(&m_reply);
    }

    static events::Event gap(const Hub::Slice& slice) {
        auto note = std::make_shared<events::Note>();
        note->count = slice.lost;
        note->text = msg("%1 events were dropped because this client fell behind; the state is told anew", slice.lost);
        note->topic = events::NoteTopic::state_resent;
        events::Event event;
        event.kind = events::EventKind::gap;
        event.hlc = event.at_ns = slice.lost_until_hlc;  // no later: what follows would seem to be late
        event.node = base::NodeId::of("hub");
        event.payload = std::shared_ptr<const events::Note>(std::move(note));
        return event;
    }

    void finish(const grpc::Status& status) {  // m_mutex held
        if (m_finished || (m_writing && status.ok())) return;
        m_finished = true;
        Finish(status);
    }

    Hub& m_hub;
    const bool m_packed, m_recent;
    std::mutex m_mutex;
    std::uint64_t m_cursor = 0, m_next = 0, m_listener = 0;
    std::int64_t m_live_hlc = 0, m_asked_hlc = 0;
    std::optional<std::uint64_t> m_whole_at;  // the cursor that has all that was so when the call came, once the hub has it
    std::deque<std::string> m_first_told;  // the state before what is kept, batch by batch
    bool m_writing = false, m_finished = false, m_greeted = false, m_fresh = true, m_whole = false;
    v1::WatchReply m_reply;
};

}  // namespace

grpc::ServerWriteReactor<v1::WatchReply>* make_watcher(Hub& hub, const v1::WatchRequest& request) { return new Watcher(hub, request); }

}  // namespace indoubt::operators
