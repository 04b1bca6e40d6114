// SPDX-License-Identifier: GPL-3.0-or-later
// Makes operator notes from typed facts. Stored notes are verified against the sentences rendered here, so these must not change.
#pragma once
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "events/record.h"

namespace indoubt::events {

// Sets the facts of a note and renders its strings from them. NoteKind::action keeps `action`, and without further facts also `reason`.
OperatorNote with_facts(OperatorNote note, NoteFacts facts);
inline OperatorNote note_of(const Alert& alert) { return with_facts({}, {.kind = NoteKind::alert, .alert = alert}); }

Text whole_action(const ApprovalRequest& asked);  // "force ROLLBACK at all branches"
Text wanted_text(const SupportRequest& asked);    // "cancel RENT"
Text text(const Evidence& evidence);              // "A prepared, T down after start 1"

// False if the stored facts contradict the sentences. The hash chain covers only the sentences.
bool facts_match_sentences(const OperatorNote& note);

inline bool is_refused(const OperatorNote& note) { return note.facts.kind == NoteKind::rejection; }
inline const Alert* alert_of(const OperatorNote& note) { return note.facts.kind == NoteKind::alert ? &note.facts.alert : nullptr; }

// The fixed words in notes, shared with the legacy reader. Logs contain them, so they must not change.
namespace phrase {
inline constexpr std::string_view alert_fires = translatable("alert"), alert_resolves = translatable("alert is over");
inline constexpr std::string_view expired = translatable("request lapsed"), the_cluster = translatable("the cluster");
inline constexpr std::string_view withdraws = translatable("withdraw request");
inline constexpr std::string_view withdrawn = "withdrawn";  // it stands in place of the evidence, and is not shown
inline constexpr std::string_view rule = "rule ";
inline constexpr std::string_view between_sentences = "\u00a0";  // operators do not type no-break spaces
}  // namespace phrase

// The reasons that the console gives where it does not ask the operator for one. The API carries them as plain strings.
namespace fixed_reason {
inline constexpr const char* asked_at_desk = translatable("asked again from the Desk");
inline constexpr const char* asked_in_console = translatable("asked again from the console");
inline constexpr const char* asked_for_all = translatable("asked again, all that is stuck");
inline constexpr const char* passed_on = translatable("proved decision passed on");
inline constexpr const char* asked_to_refuse = translatable("asked to refuse before voting");
inline constexpr const char* unmasked = translatable("names and accounts shown in full in the console");
}  // namespace fixed_reason
bool is_fixed_reason(std::string_view reason);

// A note as it is shown. A release is stored as a claim without an actor, and a withdrawal as a decline.
OperatorNote as_given(const OperatorNote& written);
std::shared_ptr<const OperatorNote> as_given(const std::shared_ptr<const OperatorNote>& written);

NoteKind note_kind(OrderKind action);

// The reason of a client's request as it is stored, including the sentences given to the customer.
std::string request_reason(OrderKind action, const std::string& comment, const std::vector<Text>& informed);
// The end of a reason whose facts have `unconfirmed_at`; empty without a server.
Text unconfirmed_suffix(NodeId server);
// The reason of a request or a forced outcome without its approver.
Text requester_words(const NoteFacts& facts);

}  // namespace indoubt::events
