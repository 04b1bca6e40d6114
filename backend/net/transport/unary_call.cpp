// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/transport/unary_call.h"

#include <utility>
#include <vector>

#include "base/check.h"
#include "base/text.h"
#include "net/transport/status.h"

namespace indoubt::transport {

static google::protobuf::Message* empty_message(const google::protobuf::Descriptor* type) {
    return google::protobuf::MessageFactory::generated_factory()->GetPrototype(type)->New();
}

UnaryCall::UnaryCall(const google::protobuf::MethodDescriptor& method, CallHeaders headers, Deadline deadline)
    : m_method(method),
      m_headers(std::move(headers)),
      m_deadline(deadline),
      m_request(empty_message(method.input_type())),
      m_reply(empty_message(method.output_type())) {}

void UnaryCall::finish(const grpc::Status& status) {
    if (m_interrupted && !status.ok()) {
        note_lost_attempt();
        if (hand_back()) return;
    }
    std::unique_lock lock(m_mutex);
    const bool finished_before = std::exchange(m_finished, true);
    INDOUBT_CHECK(!finished_before, "a call is answered once");
    const auto dropped = std::exchange(m_react, nullptr);
    lock.unlock();
    answer(status);
    if (m_entry) m_entry->leave(*this);
}

void UnaryCall::cancel() {
    std::unique_lock lock(m_mutex);
    if (m_finished) return;
    m_cancelled = true;
    const auto react = std::exchange(m_react, nullptr);
    lock.unlock();
    if (react) react();
}

void UnaryCall::on_cancel(std::function<void()> react) {
    if (const std::lock_guard lock(m_mutex); !m_finished) m_react = std::move(react);
    if (m_cancelled) cancel();
}

bool UnaryCall::hand_back() {
    if (!m_entry) return false;
    std::unique_lock lock(m_mutex);
    const auto dropped = std::exchange(m_react, nullptr);
    lock.unlock();
    return m_entry->take_back(*this);
}

void UnaryEntry::enter(const UnaryCallPtr& call) noexcept {
    const std::shared_lock serving(m_serve_mutex);
    std::unique_lock lock(m_running_mutex);
    if (m_holds > 0) return m_held.push_back(call);
    if (m_serve) m_running.emplace(call.get(), call);
    lock.unlock();
    call->m_entry = this;
    m_serve ? m_serve(call) : call->finish(to_status(base::unavailable(msg("the service is starting or stopping; try again"))));
}

std::shared_ptr<void> UnaryEntry::hold() {
    const std::lock_guard lock(m_running_mutex);
    ++m_holds;
    return std::shared_ptr<UnaryEntry>(this, std::mem_fn(&UnaryEntry::release));
}

bool UnaryEntry::take_back(UnaryCall& call) {
    const std::lock_guard lock(m_running_mutex);
    if (m_holds == 0) return false;
    if (call.m_interrupted.exchange(false)) call.m_cancelled = false;
    call.reply().Clear();
    m_held.push_back(m_running.extract(&call).mapped().lock());
    if (m_running.empty()) m_drained.notify_all();
    return true;
}

void UnaryEntry::release() {
    std::unique_lock lock(m_running_mutex);
    if (--m_holds > 0) return;
    const auto held = std::exchange(m_held, {});
    lock.unlock();
    for (const UnaryCallPtr& call : held) {
        call->note_delay();
        call->cancelled() ? call->finish(grpc::Status::CANCELLED) : enter(call);
    }
}

void UnaryEntry::leave(const UnaryCall& call) {
    const std::lock_guard lock(m_running_mutex);
    m_running.erase(&call);
    if (m_running.empty()) m_drained.notify_all();
}

void UnaryEntry::attach(Serve serve) {
    const std::lock_guard lock(m_serve_mutex);
    m_serve = std::move(serve);
}

void UnaryEntry::detach(UnaryCall::Deadline deadline) {
    attach(nullptr);
    const auto is_drained = [this] { return m_running.empty(); };
    std::unique_lock lock(m_running_mutex);
    m_drained.wait_until(lock, deadline, is_drained);
    const std::vector<decltype(m_running)::value_type> late(m_running.begin(), m_running.end());
    lock.unlock();
    for (const auto& [address, running] : late) {
        const UnaryCallPtr call = running.lock();
        if (!call) continue;
        call->m_interrupted = call->method().name() == "Submit" && !call->cancelled();  // Its key makes it safe to repeat.
        call->cancel();
    }
    lock.lock();
    m_drained.wait(lock, is_drained);
}

}  // namespace indoubt::transport
