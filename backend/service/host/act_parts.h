// SPDX-License-Identifier: GPL-3.0-or-later
// Helpers for the calls that change state: the requester and the reason, checked against the log's size limits, and the wait for a node's
// answer. Internal to operator.
#pragma once
#include <atomic>
#include <chrono>
#include <future>
#include <iterator>
#include <memory>

#include "base/spelling.h"
#include "base/text.h"
#include "base/utf8.h"
#include "events/legacy_notes.h"
#include "service/host/host.h"

namespace indoubt::operators {

inline constexpr auto order_answer_most = std::chrono::seconds(5);

// Names the field of the request that an error concerns.
inline base::Error in_field(const std::string& field, const base::Error& error) {
    return base::invalid_argument(field + ": " + error.message);
}

// At most `bytes_max` bytes of the English text.
inline Text cut_to(const Text& text, std::size_t bytes_max) { return text.substr(0, base::beginning(text.english(), bytes_max).size()); }

inline Result<> fits(const char* field, const std::string& text, std::size_t most) {
    if (text.size() > most) return base::invalid_argument(msg("%1: has %2 bytes; the limit is %3", field, text.size(), most));
    if (!base::valid_utf8(text)) return base::invalid_argument(msg("%1: is not valid UTF-8", field));
    return base::Ok{};
}

inline Result<NodeId> node_named(const std::string& name, const char* field) {
    auto node = base::NodeId::parse(name);
    if (!node) return in_field(field, node.error());
    return *node;
}

// A reader of the audit log might take a reason that begins with "approved by" or "taken over from" for an approval or a take-over. Such a
// reason is marked.
inline std::string as_typed(const std::string& reason) {
    return events::legacy_names_user(base::spelled(reason)) ? "typed: " + reason : reason;
}

// Who requests an operator action and why, as the caller typed it.
struct Requester {
    std::string actor = {}, reason = {}, ticket = {}, idempotency_key = {};
};

// The audit record of an action. It stays in the log and every viewer reads it, so text that exceeds a limit is rejected, never truncated.
inline Result<events::OperatorNote> note_of(const Requester& by, Text action) {
    if (auto actor = fits("actor", by.actor, base::limits::text_bytes_max); !actor) return actor.error();
    if (auto reason = fits("reason", by.reason, base::limits::reason_bytes_max); !reason) return reason.error();
    if (auto ticket = fits("ticket", by.ticket, base::limits::text_bytes_max); !ticket) return ticket.error();
    if (auto key = fits("idempotency_key", by.idempotency_key, base::limits::text_bytes_max); !key) return key.error();
    events::OperatorNote note;
    note.actor = by.actor.empty() ? "somebody" : by.actor;
    note.reason = base::verbatim(as_typed(by.reason));
    note.ticket = by.ticket;
    note.action = std::move(action);
    note.idempotency_key = by.idempotency_key;
    note.facts.kind = events::NoteKind::action;
    return note;
}

inline base::Error actor_missing() { return base::invalid_argument(msg("actor: an operator name is required")); }

// The same as note_of(), for an action that must not be anonymous.
inline Result<events::OperatorNote> signed_note_of(const Requester& by, Text action) {
    if (by.actor.empty()) return actor_missing();
    return note_of(by, std::move(action));
}

inline constexpr const char* daemon_actor = "indoubtd";
// The audit record of an action that the daemon takes by itself.
inline events::OperatorNote daemon_note(Text action, Text reason) { return {daemon_actor, std::move(reason), {}, std::move(action), {}}; }

inline Text word_of(NodeAction action) {
    static constexpr const char* words[] = {
        translatable("none"),  translatable("start"),  translatable("stop"),        translatable("crash"),     translatable("restart"),
        translatable("pause"), translatable("resume"), translatable("accept loss"), translatable("kill host"), translatable("drain")};
    return base::term(words[static_cast<std::size_t>(action) < std::size(words) ? static_cast<std::size_t>(action) : 0]);
}

// A callback that may be called twice (with the answer, then when the node's incarnation ends), and the future of its first call.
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

// Waits for the answer of a node that has accepted an action, and returns its text. `late` is the error if none comes in time.
inline Result<Text> await_answer(std::future<runtime::OutAnswer>& future, std::chrono::nanoseconds timeout, const base::Error& late) {
    if (future.wait_for(timeout) != std::future_status::ready) return late;
    const auto answer = future.get();
    if (answer.code != base::ErrorCode::ok) return base::Error{answer.code, answer.text};
    return answer.text;
}

inline Result<> await_answer(std::future<runtime::OutAnswer>& future, NodeId node, std::chrono::nanoseconds timeout) {
    const auto answer =
        await_answer(future, timeout,
                     {base::ErrorCode::deadline_exceeded,
                      msg("node %1 accepted the action but has not responded; check the result before retrying", node.name())});
    return answer ? Result<>(base::Ok{}) : answer.error();
}

}  // namespace indoubt::operators
