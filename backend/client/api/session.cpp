// SPDX-License-Identifier: GPL-3.0-or-later
// Many payments in flight on one Pay stream: what is submitted while a write runs goes in the next request.
#include <grpcpp/support/client_callback.h>

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <thread>
#include <unordered_map>

#include "base/reason_code.h"
#include "client/api/channel.h"
#include "client/api/convert.h"
#include "client/api/sources.h"
#include "wire/codec.h"

namespace indoubt::client {
namespace {

constexpr int items_per_request_max = 256;
constexpr int compare_queued_max = 16 * items_per_request_max;  // a file of 200,000 rows is not held twice
constexpr auto compare_most = std::chrono::minutes(3);          // without any answer; after an upgrade a node first reads its whole log

class Session;

// One stream; the session opens another when this one broke.
class PayCall : public grpc::ClientBidiReactor<v1::PayRequest, v1::PayReply> {
  public:
    explicit PayCall(Session& session) : m_session(session) {}
    bool start(Endpoint& endpoint);
    void write(v1::PayRequest&& request) {
        m_request.Swap(&request);
        StartWrite(&m_request);
    }
    void half_close() { StartWritesDone(); }
    void cancel() { m_context.TryCancel(); }
    void OnReadDone(bool ok) override;
    void OnWriteDone(bool ok) override;
    void OnDone(const grpc::Status& status) override;

    bool m_released = false;  // guarded by the session

  private:
    Session& m_session;
    grpc::ClientContext m_context;
    v1::PayRequest m_request;
    v1::PayReply m_reply;
};

class Session : public SingleStream {
  public:
    // Without `ended`, the next payment after a broken stream opens another one.
    Session(std::shared_ptr<Target> target, Endpoint& endpoint, std::function<void(const grpc::Status&)> ended)
        : m_target(std::move(target)), m_endpoint(endpoint), m_ended(std::move(ended)) {}

    ~Session() override { Session::close(); }

    void close() override {
        m_stop.request_stop();  // A check of the API level holds the lock.
        std::unique_lock lock(m_mutex);
        if (m_call) m_call->cancel();
        m_idle.wait(lock, [this] { return m_call == nullptr && m_ending == 0; });
    }

    void submit(const events::Payment& payment, Wait wait, Done done) override {
        std::unique_lock lock(m_mutex);
        if (auto opened = open(); !opened) {
            lock.unlock();
            return done(opened.error());
        }
        add(payment, wait, std::move(done), *m_queued.add_items());
        if (m_reading != std::this_thread::get_id()) write_next();
    }

    void allow(base::DoubtKind kind) override {
        std::lock_guard lock(m_mutex);
        m_allowed.insert(kind);
    }

    Result<std::vector<Result<SubmitReply>>> compare(const std::vector<events::Payment>& file) override {
        // Shared: an answer may still come after patience ran out.
        struct Answers {
            std::mutex mutex;
            std::condition_variable came;
            std::vector<Result<SubmitReply>> list;
            std::size_t count = 0;
        };
        auto answers = std::make_shared<Answers>();
        answers->list.assign(file.size(), base::unavailable(msg("no response")));
        const PayCall* stream = nullptr;
        for (std::size_t i = 0; i < file.size(); ++i) {
            std::unique_lock lock(m_mutex);
            m_room.wait(lock, [&] { return m_queued.compare_size() < compare_queued_max; });
            if (i > 0 && m_call != stream) return base::unavailable(msg("the connection to %1 was lost", m_target->name()));
            if (auto opened = open(); !opened) return opened.error();
            stream = m_call;
            add(file[i], Wait::decided, [answers, i](const Result<SubmitReply>& reply) {
                std::lock_guard answers_lock(answers->mutex);
                answers->list[i] = reply;
                ++answers->count;
                answers->came.notify_all();
            }, *m_queued.add_compare());
            m_queued.set_compare_ends(i + 1 == file.size());
            write_next();
        }
        std::unique_lock lock(answers->mutex);
        for (std::size_t before = 0; answers->count < file.size(); before = answers->count)
            if (!answers->came.wait_for(lock, compare_most, [&] { return answers->count > before; }))
                return base::unavailable(msg("the check for earlier payments timed out at %1", m_target->name()));
        return std::move(answers->list);
    }

    // Only the stream's reads take entries out while it lives, and a map's nodes do not move when others are added: callbacks run
    // without the lock, and may submit.
    //
    // What is submitted from those callbacks leaves in one request when the last of them has run: clients that answer an answer
    // with their next payment would each cost a message of their own.
    void read(const v1::PayReply& reply) {
        const auto here = std::this_thread::get_id();
        if (reply.results_size() > 1) {
            std::lock_guard lock(m_mutex);
            m_reading = here;
        }
        for (const auto& result : reply.results()) {
            const bool failed = result.code() != 0;
            Waiting* waiting = nullptr;
            std::unordered_map<std::uint64_t, Waiting>::node_type last;
            {
                std::lock_guard lock(m_mutex);
                auto found = m_waiting.find(result.id());
                if (found == m_waiting.end()) continue;
                waiting = &found->second;
                if (failed || result.reply().applied() || waiting->wait != Wait::applied) {
                    last = m_waiting.extract(found);
                    waiting = &last.mapped();
                }
            }
            if (failed) waiting->done(base::Error{static_cast<base::ErrorCode>(result.code()), Text::decoded(result.error(), result.error_ids()), base::reason_named(result.cause().empty() ? result.reason() : result.cause())});
            else waiting->done(from_message(result.reply()));
        }
        std::lock_guard lock(m_mutex);
        m_reading = {};
        write_next();
    }

    void wrote(PayCall& call) {
        std::lock_guard lock(m_mutex);
        if (m_call != &call) return;
        m_writing = false;
        write_next();
    }

    void failing(PayCall& call) {
        {
            std::lock_guard lock(m_mutex);
            if (call.m_released) return;
            call.m_released = true;
        }
        call.RemoveHold();
    }

    void done(PayCall& call, const grpc::Status& status) {
        if (status.error_code() == grpc::StatusCode::UNAUTHENTICATED) m_endpoint.credentials->forget_token();
        if (m_ended) m_ended(status);
        const base::Error error = from_status(status, m_endpoint.address);
        std::unordered_map<std::uint64_t, Waiting> lost;
        {
            // From here on nobody finds this call: whoever submits next, also from an answer below, opens another.
            std::lock_guard lock(m_mutex);
            m_call = nullptr;
            ++m_ending;
            if (m_ended) m_final_error = error;
            lost.swap(m_waiting);
            m_queued.Clear();
            m_writing = false;
            m_room.notify_all();
        }
        for (auto& [id, waiting] : lost) waiting.done(error);
        // The call holds its channel. It goes while the session's target still holds it too: a channel whose last owner lets go on
        // gRPC's own callback thread takes down the completion queue under that thread.
        delete &call;
        std::lock_guard lock(m_mutex);
        --m_ending;
        m_idle.notify_all();
    }

  private:
    struct Waiting {
        Wait wait;
        Done done;
    };
    // m_mutex. The stream that is open, or a new one.
    Result<> open() {
        if (m_stop.stop_requested()) return base::unavailable(msg("the session is being closed"));
        if (m_final_error) return *m_final_error;
        if (m_call) return base::Ok{};
        // With `m_ended`, the owner has checked, because it must tell a failed gateway from a failed payment.
        if (auto checked = m_ended ? Result<>(base::Ok{}) : check_api_level(); !checked) return checked;
        auto* call = new PayCall(*this);
        if (!call->start(m_endpoint)) {
            delete call;
            grpc::ClientContext context;  // for its message
            auto reason = m_endpoint.credentials->sign(context);
            return reason ? base::unavailable(msg("cannot open a stream to %1", m_target->name())) : reason.error();
        }
        m_call = call;
        return base::Ok{};
    }
    // m_mutex. A timeout is reused for a moment, or each remaining row of an import would wait for its own.
    Result<> check_api_level() {
        if (std::chrono::steady_clock::now() < m_check_expires) return m_check_error;
        const auto checked = m_target->check_api_level(m_endpoint, m_stop.get_token());
        if (checked && checked->ok()) return base::Ok{};
        m_check_error = error_of_check(checked, m_endpoint);
        if (m_check_error.code == base::ErrorCode::deadline_exceeded) m_check_expires = std::chrono::steady_clock::now() + std::chrono::seconds(2);
        return m_check_error;
    }
    void add(const events::Payment& payment, Wait wait, Done done, v1::PayItem& item) {
        const std::uint64_t id = m_next++;
        m_waiting.emplace(id, Waiting{wait, std::move(done)});
        item.set_id(id);
        item.set_wait(static_cast<v1::Wait>(wait));
        // The server reads this as the field `payment`. Filling that in would take the encoded bytes apart, only to put them together again.
        wire::append_payment(*v1::PayItem::GetReflection()->MutableUnknownFields(&item)->AddLengthDelimited(v1::PayItem::kPaymentFieldNumber), payment);
    }
    // At most so many of them; the rest waits.
    static void take(google::protobuf::RepeatedPtrField<v1::PayItem>& from, google::protobuf::RepeatedPtrField<v1::PayItem>& to) {
        if (from.size() <= items_per_request_max) return to.Swap(&from);
        for (int i = 0; i < items_per_request_max; ++i) to.Add()->Swap(from.Mutable(i));
        from.DeleteSubrange(0, items_per_request_max);
    }
    void write_next() {
        if (m_writing || (m_queued.items_size() == 0 && m_queued.compare_size() == 0) || !m_call || m_call->m_released) return;
        m_writing = true;
        v1::PayRequest request;
        request.set_allow_duplicates(m_allowed.contains(base::DoubtKind::duplicate));
        request.set_allow_cancelled(m_allowed.contains(base::DoubtKind::cancelled));
        request.set_omit_status(true);
        if (m_queued.compare_size() > 0) {
            take(*m_queued.mutable_compare(), *request.mutable_compare());
            request.set_compare_ends(m_queued.compare_ends() && m_queued.compare_size() == 0);
            m_room.notify_all();
        } else {
            take(*m_queued.mutable_items(), *request.mutable_items());
        }
        m_call->write(std::move(request));
    }

    std::shared_ptr<Target> m_target;
    Endpoint& m_endpoint;
    const std::function<void(const grpc::Status&)> m_ended;
    std::mutex m_mutex;
    std::stop_source m_stop;
    std::optional<base::Error> m_final_error;
    base::Error m_check_error;
    std::chrono::steady_clock::time_point m_check_expires;
    std::condition_variable m_idle;
    PayCall* m_call = nullptr;   // the stream that is open
    std::thread::id m_reading;   // the thread in read(), while what it submits is held together
    int m_ending = 0;            // streams that are over and not yet gone
    bool m_writing = false;
    base::Answered m_allowed;
    std::condition_variable m_room;  // of what is to be compared, a part has left
    std::uint64_t m_next = 1;
    v1::PayRequest m_queued;
    std::unordered_map<std::uint64_t, Waiting> m_waiting;
};

bool PayCall::start(Endpoint& endpoint) {
    if (!endpoint.credentials->sign(m_context)) return false;
    endpoint.stub->async()->Pay(&m_context, this);
    AddHold();
    StartRead(&m_reply);
    StartCall();
    return true;
}

void PayCall::OnReadDone(bool ok) {
    if (!ok) return m_session.failing(*this);
    m_session.read(m_reply);
    StartRead(&m_reply);
}

void PayCall::OnWriteDone(bool ok) {
    if (!ok) return m_session.failing(*this);
    m_session.wrote(*this);
}

void PayCall::OnDone(const grpc::Status& status) {
    m_session.done(*this, status);  // deletes this
}

}  // namespace

std::unique_ptr<SubmitSession> make_session(std::shared_ptr<Target> target) {
    if (target->fails_over()) return make_failover_session(std::move(target));
    Endpoint& daemon = **target->choose(0, [] { return false; });
    return std::make_unique<Session>(std::move(target), daemon, nullptr);
}

std::unique_ptr<SingleStream> make_single_stream(std::shared_ptr<Target> target, Endpoint& endpoint,
                                                 std::function<void(const grpc::Status&)> ended) {
    return std::make_unique<Session>(std::move(target), endpoint, std::move(ended));
}

}  // namespace indoubt::client
