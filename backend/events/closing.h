// SPDX-License-Identifier: GPL-3.0-or-later
// Closing a forced payment as paid or unpaid. The result either follows the decision, and the branches that contradict it are compensated,
// or it keeps an outcome that every branch was forced to. The intent and each of its steps carry the result in their note, so that any one
// log proves it.
#pragma once
#include "events/compensation.h"
#include "events/record.h"

namespace indoubt::events {

constexpr ApprovalRequest closing(Outcome result, bool kept) {
    return {result == Outcome::commit ? OrderKind::force_commit : OrderKind::force_rollback, {}, true, !kept, true};
}

// COMMIT means paid, and ABORT means unpaid. None if the note is not the intent or a step of a closing.
inline Outcome closing_result(const OperatorNote* note) {
    if (!note || !note->facts.request.closes || note->facts.kind == NoteKind::request) return Outcome::none;
    return note->facts.request.kind == OrderKind::force_commit ? Outcome::commit : Outcome::abort;
}

// The same, but only if the result keeps the forced outcome instead of following the decision.
inline Outcome kept_result(const OperatorNote* note) {
    return note && !note->facts.request.safe_only ? closing_result(note) : Outcome::none;
}

// Whether the note proves that this branch keeps its forced outcome. A note that names a branch concerns only that one.
inline bool keeps_branch(const OperatorNote* note, base::NodeId branch) {
    return kept_result(note) != Outcome::none && (note->facts.request.branch.empty() || note->facts.request.branch == branch);
}

inline bool ends_closing(const Record& record) {
    const bool ends_branch = record.kind == RecordKind::forget || compensates(record);
    return ends_branch && closing_result(record.order.get()) != Outcome::none && record.order->facts.request.all_branches;
}

}  // namespace indoubt::events
