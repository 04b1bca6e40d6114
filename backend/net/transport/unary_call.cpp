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

void UnaryEntry::enter(const UnaryCallPtr& call) noexcept {
    const std::shared_lock serving(m_serve_mutex);
    if (!m_serve) return call->finish(to_status(base::unavailable(msg("the service is starting or stopping; try again"))));
    call->m_entry = this;
    {
        const std::lock_guard lock(m_running_mutex);
        m_running.emplace(call.get(), call);
    }
    m_serve(call);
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
    for (const auto& [address, running] : late)
        if (const UnaryCallPtr call = running.lock()) call->cancel();
    lock.lock();
    m_drained.wait(lock, is_drained);
}

}  // namespace indoubt::transport
