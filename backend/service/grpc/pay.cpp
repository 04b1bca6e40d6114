// SPDX-License-Identifier: GPL-3.0-or-later
// Payments in: one call, or many in flight on one stream. Answers are put into the reply that goes out when the last write is
// done, so a busy stream sends few large replies and an idle one answers at once.
#include <chrono>
#include <functional>
#include <memory>
#include <mutex>
#include <utility>

#include "base/reason_code.h"
#include "base/turn.h"
#include "service/convert/application_fields.h"
#include "service/convert/convert.h"
#include "service/grpc/forwarder.h"
#include "service/grpc/reactors.h"
#include "service/grpc/rejected_calls.h"
#include "service/host/request_counter.h"
#include "wire/codec.h"

namespace indoubt::operators {
namespace {

constexpr std::size_t results_bytes_max = 1u << 20;  // far from the 4 MiB that a caller takes
constexpr std::size_t request_block_bytes = 128u << 10;  // some hundred payments; a larger request gets more

using Clock = std::chrono::steady_clock;

std::int64_t micros_since(Clock::time_point start) { return std::chrono::duration_cast<std::chrono::microseconds>(Clock::now() - start).count(); }

void fill(const events::EarlierPayment& earlier, v1::EarlierPayment& out) {
    to_message(earlier.xid, *out.mutable_xid());
    if (earlier.over) {
        out.set_withdrawn_on(events::date_text(events::day_of_ns(earlier.over->at_ns)));
        out.set_withdrawn_by(earlier.over->order ? earlier.over->order->actor : std::string());
        to_fields(earlier.over->text, out.mutable_withdrawn_reason(), out.mutable_withdrawn_reason_ids());
    } else {
        out.set_paid_on(events::date_text(earlier.paid));
    }
    if (earlier.like.date) out.set_execution_date(events::date_text(*earlier.like.date));
    out.set_end_to_end_id(earlier.like.end_to_end_id);
    out.set_reference(earlier.like.reference);
    out.set_file(earlier.file);
    if (earlier.scheduled) out.set_parked_until(events::date_text(earlier.paid));
}

void fill(const Progress& progress, v1::SubmitReply& reply) {
    if (!progress.xid.empty()) to_message(progress.xid, *reply.mutable_xid());
    reply.set_outcome(static_cast<v1::Outcome>(progress.outcome));
    reply.set_refusal(static_cast<v1::Refusal>(progress.refusal));
    if (!progress.text.empty()) to_fields(progress.text, reply.mutable_text(), reply.mutable_text_ids());
    reply.set_duplicate(progress.duplicate);
    reply.set_applied(progress.stage == Progress::Stage::applied);
    reply.set_parked_until(progress.parked_until);
    reply.set_held(progress.held);
    if (progress.risk != events::RiskForecast{}) {
        reply.mutable_risk()->set_verdict(static_cast<v1::RiskVerdict>(progress.risk.verdict));
        reply.mutable_risk()->set_depends_on_timing(progress.risk.depends_on_timing);
        reply.mutable_risk()->set_depends_on_rows(progress.risk.depends_on_rows);
    }
    if (!progress.earlier) return;
    v1::EarlierPayment& earlier = *reply.mutable_earlier();
    fill(*progress.earlier, earlier);
    to_fields(progress.suspicion, earlier.mutable_suspicion(), earlier.mutable_suspicion_ids());
}

void fill(const ReplyStatus& found, v1::SubmitReply& reply) {
    reply.set_status(static_cast<v1::PaymentStatus>(found.status));
    if (!found.id.empty()) reply.set_id(found.id.text());
}

bool last_answer(const Progress& progress, v1::Wait wait) {
    if (progress.stage == Progress::Stage::accepted) return wait == v1::WAIT_NONE;
    return progress.stage != Progress::Stage::decided || wait != v1::WAIT_APPLIED;
}

// Whether the client gets an answer for this stage.
bool wanted(const Progress& progress, v1::Wait wait) {
    if (progress.stage == Progress::Stage::accepted) return wait == v1::WAIT_NONE;
    return progress.stage != Progress::Stage::decided || wait != v1::WAIT_NONE;
}

// `item` is a SubmitRequest or a PayItem.
template <class Item>
Result<PaymentRequest> payment_request(const Item& item, const Caller& caller, bool allow_duplicate, bool allow_cancelled) {
    if (!v1::Wait_IsValid(item.wait())) return base::invalid_argument(msg("wait: %1 is not a known value", static_cast<int>(item.wait())));
    auto payment = wire::decode_payment(item.payment().SerializeAsString());
    if (!payment) return payment.error();
    Result<PaymentRequest> request = PaymentRequest{.payment = std::move(payment).value(), .has_amount = item.payment().has_amount(), .allow_duplicate = allow_duplicate, .allow_cancelled = allow_cancelled};
    if (!caller.owner) request->user = caller.person.name;
    if (!item.protocol().name().empty()) request->protocol = events::ProtocolChoice{item.protocol().name(), item.protocol().cooperative()};
    return request;
}

// Counts a request once, before its client can see the answer. One that does not wait for its outcome is counted when that is known.
class CountedRequest {
  public:
    CountedRequest() = default;
    CountedRequest(RequestCounter& counter, base::Amount amount) : m_counter(&counter), m_amount(amount) {}
    void progress(const Progress& progress, v1::Wait wait, Clock::time_point start) {
        m_has_row = m_has_row || !progress.xid.empty();
        if (!m_counter || progress.stage == Progress::Stage::accepted || !last_answer(progress, wait)) return;
        std::exchange(m_counter, nullptr)->answered(progress, m_amount, micros_since(start) * 1000);
    }
    void abandoned(Clock::time_point start) {
        if (!m_counter) return;
        std::exchange(m_counter, nullptr)->failed({rejected_request(base::ErrorCode::deadline_exceeded).why, m_amount, micros_since(start) * 1000, m_has_row});
    }

  private:
    RequestCounter* m_counter = nullptr;  // null: counted, or not to be counted
    base::Amount m_amount;
    bool m_has_row = false;
};

// A follow-up takes its accounts from its original, so only a new payment can name an unknown one.
base::Error submit_error_for_application(const base::Error& error, bool is_follow_up) {
    base::Error shown = error_for_application(error);
    if (error.code == base::ErrorCode::not_found && !is_follow_up) shown.message = msg("an account of the payment does not exist");
    return shown;
}

// One call of Submit. It may be cancelled before the coordinator answers.
class SubmitCall : public std::enable_shared_from_this<SubmitCall> {
  public:
    SubmitCall(UnaryCallPtr call, std::shared_ptr<ReplyStatuses> statuses) : m_statuses(std::move(statuses)), m_call(std::move(call)) {}

    void start(Host& host, PaymentAdmission& payments, const v1::SubmitRequest& request, Admission admitted) {
        m_wait = request.wait();
        m_counted = {host.requests(), requested_amount(request.payment())};
        m_slot = std::move(admitted.slot);
        auto asked = payment_request(request, admitted.caller, request.allow_duplicate(), request.allow_cancelled());
        if (asked && admitted.caller.application)
            if (auto valid = sign_for_application(*asked, *admitted.caller.application, host.machine_ns()); !valid) asked = valid.error();
        m_for_application = asked && asked->by_application;
        m_is_follow_up = !request.payment().follows().empty();
        if (!asked) return progress(rejected_with(asked.error()));
        m_key = asked->payment.idempotency_key;
        asked->is_call = true;
        if (m_slot) asked->on_bank_wait = std::bind_front(&SubmitCall::release_slot, shared_from_this());
        if (asked->payment.traceparent.empty()) asked->payment.traceparent = events::parse_traceparent(m_call->headers().traceparent);
        PaymentAdmission::Session session(payments);
        session.submit(std::move(asked).value(), std::bind_front(&SubmitCall::progress, shared_from_this()));
        session.flush();
    }
    void cancel() {
        if (const std::lock_guard lock(m_mutex); !m_answered) m_counted.abandoned(m_start);
        finish({grpc::StatusCode::CANCELLED, "the call was cancelled; the payment continues"});
    }

  private:
    v1::SubmitReply& reply() { return static_cast<v1::SubmitReply&>(m_call->reply()); }
    void release_slot() {
        const std::lock_guard lock(m_mutex);
        m_slot.reset();
    }

    void progress(const Progress& progress) {
        {
            const std::lock_guard lock(m_mutex);
            if (progress.reason == base::ReasonCode::no_primary && m_call && m_call->hand_back()) {  // The service is being replaced.
                m_call.reset();
                m_counted = {};
            }
            m_counted.progress(progress, m_wait, m_start);
            m_has_progress = true;
            if (!m_call) m_slot.reset();
            if (!m_call || m_answered) return;
            if (progress.stage == Progress::Stage::decided) m_decided_us = micros_since(m_start);
            m_answered = last_answer(progress, m_wait);
            if (!m_answered) return;
            if (progress.stage != Progress::Stage::failed || !progress.xid.empty()) {
                fill(progress, reply());
                if (m_for_application) to_fields(refusal_for_application(progress.refusal), reply().mutable_text(), reply().mutable_text_ids());
                reply().set_decided_us(m_decided_us);
                if (progress.stage == Progress::Stage::applied) reply().set_applied_us(micros_since(m_start));
            }
        }
        // An interrupted payment that has an XID is an answer (outcome unknown as yet), not an error.
        const bool failed = progress.stage == Progress::Stage::failed && progress.xid.empty();
        if (failed) return finish(to_status(m_for_application ? submit_error_for_application(progress.error(), m_is_follow_up) : progress.error()));
        if (!needs_history(progress)) return finish_with(status_by_itself(progress));
        m_statuses->look_up(m_key, progress, std::bind_front(&SubmitCall::finish_with, shared_from_this()));
    }
    void finish_with(const ReplyStatus& found) {
        if (const std::lock_guard lock(m_mutex); m_call) fill(found, reply());
        finish(grpc::Status::OK);
    }
    void finish(const grpc::Status& status) {
        std::unique_lock lock(m_mutex);
        if (m_has_progress) m_slot.reset();
        const UnaryCallPtr call = std::exchange(m_call, nullptr);
        lock.unlock();
        if (!call) return;
        if (m_for_application) keep_application_fields(call->reply());
        call->finish(is_inconclusive(*call, status) ? transport::to_status(lost_attempt()) : status);
    }

    const std::shared_ptr<ReplyStatuses> m_statuses;
    const Clock::time_point m_start = Clock::now();
    std::string m_key;
    v1::Wait m_wait = v1::WAIT_DECIDED;
    bool m_for_application = false;  // It is not set for an error about the request itself, which reveals nothing.
    bool m_is_follow_up = false;

    std::mutex m_mutex;   // guards what follows, once the payment is submitted
    UnaryCallPtr m_call;  // null: finished
    CallSlot m_slot;      // A cancelled call keeps it until the payment has left admission, or waits for a bank.
    CountedRequest m_counted;
    bool m_answered = false, m_has_progress = false;
    std::int64_t m_decided_us = 0;
};

class PayStream : public grpc::ServerBidiReactor<v1::PayRequest, v1::PayReply> {
  public:
    PayStream(PaymentAdmission& payments, RequestCounter& counter, std::shared_ptr<ReplyStatuses> statuses, std::function<Admission(const v1::PayRequest&)> admit)
        : m_session(payments), m_counter(counter), m_admit(std::move(admit)), m_shared(std::make_shared<Shared>()) {
        m_shared->reactor = this;
        m_shared->statuses = std::move(statuses);
        read_next();
    }
    void OnReadDone(bool ok) override {
        if (!ok) return m_shared->half_closed();
        Admission admitted = m_admit(*m_request);
        if (!admitted.status.ok()) return m_shared->finish(admitted.status);
        m_caller = std::move(admitted.caller);
        for (const auto& item : m_request->compare()) take(item, &PaymentAdmission::Session::preview);
        if (m_request->compare_ends()) m_session.end_preview();
        base::Turn turn;
        for (const auto& item : m_request->items()) take(item, &PaymentAdmission::Session::submit);
        turn.end();
        m_session.flush();
        read_next();
    }
    void OnWriteDone(bool ok) override { m_shared->written(ok); }
    void OnCancel() override { m_shared->finish(grpc::Status::CANCELLED); }
    void OnDone() override {
        m_session.cancel();
        delete this;
    }

  private:
    struct Shared : std::enable_shared_from_this<Shared> {
        std::mutex mutex;
        std::shared_ptr<ReplyStatuses> statuses;
        PayStream* reactor = nullptr;  // null: finished
        v1::PayReply queued, writing;
        bool busy = false, closing = false;
        std::size_t open = 0;
        int starting = 0;              // threads that are starting a write
        std::function<void()> finishes;  // by the last of them, if the stream has ended meanwhile

        void answer(v1::PayResult&& result, bool last) {
            {
                std::lock_guard lock(mutex);
                if (last) --open;
                if (!reactor) return;
                *queued.add_results() = std::move(result);
            }
            base::Turn::at_end(this, [self = shared_from_this()] {  // the answers of one turn of the node leave in one reply
                std::unique_lock lock(self->mutex);
                if (self->reactor) self->write(lock);
            });
        }
        void written(bool ok) {
            std::unique_lock lock(mutex);
            busy = false;
            if (!reactor) return;
            if (!ok) return finish_locked(grpc::Status::CANCELLED);
            write(lock);
        }
        void half_closed() {
            std::unique_lock lock(mutex);
            closing = true;
            if (reactor) write(lock);
        }
        void write(std::unique_lock<std::mutex>& lock) {
            if (busy) return;
            if (queued.results_size() == 0) {
                if (closing && open == 0) finish_locked(grpc::Status::OK);
                return;
            }
            // A caller who reads slowly lets them pile up: in parts, or a message would pass the cap of what he can receive.
            int count = 0;
            for (std::size_t bytes = 0; count < queued.results_size() && bytes < results_bytes_max; ++count) bytes += queued.results(count).ByteSizeLong();
            writing.Clear();
            if (count == queued.results_size()) {
                writing.Swap(&queued);
            } else {
                for (int i = 0; i < count; ++i) writing.add_results()->Swap(queued.mutable_results(i));
                queued.mutable_results()->DeleteSubrange(0, count);
            }
            busy = true;
            PayStream* stream = reactor;
            ++starting;
            lock.unlock();  // else gRPC's thread, which this wakes at once, would wait for it to say that the write is done
            stream->StartWrite(&writing);
            lock.lock();
            if (--starting == 0 && finishes) std::exchange(finishes, nullptr)();
        }
        void finish(const grpc::Status& status) {
            std::lock_guard lock(mutex);
            finish_locked(status);
        }
        void finish_locked(const grpc::Status& status) {
            PayStream* stream = nullptr;
            std::swap(stream, reactor);
            if (stream && starting > 0) finishes = [stream, status] { stream->Finish(status); };
            else if (stream) stream->Finish(status);
        }
    };

    // A payment has a dozen parts in a request. On an arena they take far fewer allocations, and go all at once.
    void read_next() {
        m_arena.Reset();
        m_request = google::protobuf::Arena::CreateMessage<v1::PayRequest>(&m_arena);
        StartRead(m_request);
    }
    void take(const v1::PayItem& item, void (PaymentAdmission::Session::*admit)(PaymentRequest&&, ProgressCallback)) {
        {
            std::lock_guard lock(m_shared->mutex);
            ++m_shared->open;
        }
        const bool submits = admit == &PaymentAdmission::Session::submit, with_status = submits && !m_request->omit_status();
        const Clock::time_point start = Clock::now();
        CountedRequest counted = submits ? CountedRequest(m_counter, requested_amount(item.payment())) : CountedRequest();
        auto asked = payment_request(item, m_caller, m_request->allow_duplicates(), m_request->allow_cancelled());
        ProgressCallback answer = answer_to(item, with_status, counted, start);
        asked ? (m_session.*admit)(std::move(asked).value(), std::move(answer)) : answer(rejected_with(asked.error()));
    }
    static void set_failure(v1::PayResult& result, const base::Error& error) {
        result.set_code(static_cast<std::uint32_t>(error.code));
        to_fields(error.message, result.mutable_error(), result.mutable_error_ids());
        result.set_reason(std::string(base::reason_name(error)));
        result.set_cause(std::string(base::cause_name(error)));
    }
    ProgressCallback answer_to(const v1::PayItem& item, bool with_status, CountedRequest counted, Clock::time_point start) {
        return [shared = m_shared, with_status, key = with_status ? item.payment().idempotency_key() : std::string(),
                id = item.id(), wait = item.wait(), counted, start, decided_us = std::int64_t{0}, done = false](const Progress& progress) mutable {
            counted.progress(progress, wait, start);
            if (done || !wanted(progress, wait)) return;
            if (progress.stage == Progress::Stage::decided) decided_us = micros_since(start);
            done = last_answer(progress, wait);
            v1::PayResult result;
            result.set_id(id);
            fill(progress, *result.mutable_reply());
            result.mutable_reply()->set_decided_us(decided_us);
            if (progress.stage == Progress::Stage::applied) result.mutable_reply()->set_applied_us(micros_since(start));
            if (progress.stage == Progress::Stage::failed) set_failure(result, progress.error());
            if (with_status && done && needs_history(progress))
                return shared->statuses->look_up(key, progress, [shared, result](const ReplyStatus& found) mutable {
                    fill(found, *result.mutable_reply());
                    shared->answer(std::move(result), true);
                });
            if (with_status) fill(status_by_itself(progress), *result.mutable_reply());
            shared->answer(std::move(result), done);
        };
    }

    PaymentAdmission::Session m_session;
    RequestCounter& m_counter;
    const std::function<Admission(const v1::PayRequest&)> m_admit;
    Caller m_caller;  // of the message at hand
    std::shared_ptr<Shared> m_shared;
    std::vector<char> m_first_block = std::vector<char>(request_block_bytes);
    google::protobuf::Arena m_arena{m_first_block.data(), m_first_block.size()};
    v1::PayRequest* m_request = nullptr;  // on the arena
};

}  // namespace

grpc::ServerBidiReactor<v1::PayRequest, v1::PayReply>* make_pay_stream(PaymentAdmission& payments, RequestCounter& counter, std::shared_ptr<ReplyStatuses> statuses, std::function<Admission(const v1::PayRequest&)> admit) {
    return new PayStream(payments, counter, std::move(statuses), std::move(admit));
}

void submit_payment(Host& host, PaymentAdmission& payments, std::shared_ptr<ReplyStatuses> statuses, const UnaryCallPtr& call, Admission admitted) {
    const auto submit = std::make_shared<SubmitCall>(call, std::move(statuses));
    submit->start(host, payments, static_cast<const v1::SubmitRequest&>(call->request()), std::move(admitted));
    call->on_cancel(std::bind_front(&SubmitCall::cancel, submit));
}

}  // namespace indoubt::operators
