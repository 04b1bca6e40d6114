// SPDX-License-Identifier: GPL-3.0-or-later
// What the mutating calls have in common: who orders it and why, within the bounds of a log, and the wait for a node's answer. Internal to
// operator.
#pragma once
#include <atomic>
#include <chrono>
#include <future>
#include <iterator>
#include <memory>

#include "base/spelling.h"
#include "base/utf8.h"
#include "events/legacy_notes.h"
#include "service/host/host.h"

namespace indoubt::operators {

inline constexpr auto order_answer_most = std::chrono::seconds(5);

inline Result<> fits(const char* field, const std::string& text, std::size_t most) {
    if (text.size() > most)
        return base::invalid_argument(std::string(field) + ": has " + std::to_string(text.size()) + " bytes, at most " +
                                      std::to_string(most) + " are allowed");
    if (!base::valid_utf8(text)) return base::invalid_argument(std::string(field) + ": is not valid UTF-8");
    return base::Ok{};
}

inline Result<NodeId> node_named(const std::string& name, const char* field) {
    auto node = base::NodeId::parse(name);
    if (!node) return base::invalid_argument(std::string(field) + ": " + node.error().message);
    return *node;
}

// Released clients would take a reason that begins with "approved by" or "taken over from" for an approval or a take-over, and so might a
// reader. Such a reason is marked.
inline std::string as_typed(const std::string& reason) {
    const events::NoteFacts read = events::legacy_facts_of_reason(base::spelled(reason));
    return read.approved_by.empty() && read.previous_owner.empty() ? reason : "typed: " + reason;
}

// Who requests an operator action and why, as the caller typed it.
struct Requester {
    std::string actor = {}, reason = {}, ticket = {}, idempotency_key = {};
};

// The audit record of an action. It stays in the log and every viewer reads it, so text that exceeds a limit is rejected, never truncated.
inline Result<events::OperatorNote> note_of(const Requester& by, std::string action) {
    if (auto actor = fits("actor", by.actor, base::limits::text_bytes_max); !actor) return actor.error();
    if (auto reason = fits("reason", by.reason, base::limits::reason_bytes_max); !reason) return reason.error();
    if (auto ticket = fits("ticket", by.ticket, base::limits::text_bytes_max); !ticket) return ticket.error();
    if (auto key = fits("idempotency_key", by.idempotency_key, base::limits::text_bytes_max); !key) return key.error();
    events::OperatorNote note;
    note.actor = by.actor.empty() ? "somebody" : by.actor;
    note.reason = as_typed(by.reason);
    note.ticket = by.ticket;
    note.action = std::move(action);
    note.idempotency_key = by.idempotency_key;
    note.facts.kind = events::NoteKind::action;
    return note;
}

// The same for an action that must not be anonymous.
inline Result<events::OperatorNote> signed_note_of(const Requester& by, std::string action) {
    if (by.actor.empty()) return base::invalid_argument("actor: an order needs a name that stands for it");
    return note_of(by, std::move(action));
}

inline std::string word_of(NodeAction action) {
    static constexpr const char* words[] = {"none", "start", "stop", "crash", "restart", "pause", "resume", "accept loss"};
    return words[static_cast<std::size_t>(action) < std::size(words) ? static_cast<std::size_t>(action) : 0];
}

// A callback that may come twice (the answer, then the end of the node's life) and the future of its first call.
struct FirstAnswer {
    std::future<runtime::OutAnswer> future;
    AnswerCallback callback;
};
inline FirstAnswer first_answer() {
    auto promise = std::make_shared<std::promise<runtime::OutAnswer>>();
    FirstAnswer made{promise->get_future(), {}};
    made.callback = [promise, delivered = std::make_shared<std::atomic<bool>>(false)](const runtime::OutAnswer& answer) {
        if (!delivered->exchange(true)) promise->set_value(answer);
    };
    return made;
}

// Waits for the answer of a node that has accepted an action.
inline Result<> await_answer(std::future<runtime::OutAnswer>& future, NodeId node, std::chrono::nanoseconds timeout) {
    if (future.wait_for(timeout) != std::future_status::ready)
        return base::Error{base::ErrorCode::deadline_exceeded,
                           "node " + node.name() + " took the order and has not answered; look again before repeating it"};
    const auto answer = future.get();
    if (answer.code != base::ErrorCode::ok) return base::Error{answer.code, answer.text};
    return base::Ok{};
}

}  // namespace indoubt::operators
