// SPDX-License-Identifier: GPL-3.0-or-later
// Makes operator notes from typed facts. Released versions parse the strings of a note, so the sentences rendered here must not change.
#pragma once
#include <memory>
#include <string>
#include <vector>

#include "events/record.h"

namespace indoubt::events {

// Sets the facts of a note and renders its strings from them. NoteKind::action keeps `action`, and without further facts also `reason`.
OperatorNote with_facts(OperatorNote note, NoteFacts facts);
inline OperatorNote note_of(const Alert& alert) { return with_facts({}, {.kind = NoteKind::alert, .alert = alert}); }

Text text(const Evidence& evidence);  // "A prepared, T down after start 1"

// False if the stored facts contradict the sentences. The hash chain covers only the sentences, because released versions verify it too.
bool facts_match_sentences(const OperatorNote& note);

inline bool is_refused(const OperatorNote& note) { return note.facts.kind == NoteKind::rejection; }
inline const Alert* alert_of(const OperatorNote& note) { return note.facts.kind == NoteKind::alert ? &note.facts.alert : nullptr; }

// A note as it is shown. For older versions, a release is stored as a claim without an actor, and a withdrawal as a decline.
OperatorNote as_given(const OperatorNote& written);
std::shared_ptr<const OperatorNote> as_given(const std::shared_ptr<const OperatorNote>& written);

// The reason of a request that reports what the customer was told: of a remark, and of a forced outcome (`words` may be empty).
std::string informed_note(const std::vector<std::string>& sentences);
std::string forced_and_informed(const std::string& reason, const std::string& words);
// The reason of a request or a forced outcome without its approver.
Text requester_words(const NoteFacts& facts);

}  // namespace indoubt::events
