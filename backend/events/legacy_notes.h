// SPDX-License-Identifier: GPL-3.0-or-later
// The only parser of the sentences in notes. Older logs have no typed facts, so the decoder infers them here (after_decoding in
// events/fields.h). Everything behind the decoder reads the typed fields.
#pragma once
#include <memory>
#include <string_view>
#include <vector>

#include "events/at_server.h"
#include "events/event.h"
#include "events/record.h"

namespace indoubt::events {

// The facts that the strings of a note express, whether it is in its stored form or as_given(). The result is marked as inferred.
NoteFacts legacy_facts(const OperatorNote& note);
// Sets those facts in a note without any, and restores the message ids of the sentences that were rendered from them.
void infer_facts(OperatorNote& note);
// Whether legacy_facts() would read the name of an approver or of a previous owner from this reason.
bool legacy_names_user(std::string_view reason);
// Null: the text is not a report about a database server.
std::shared_ptr<const ServerReport> legacy_server_report(std::string_view text);
NoteTopic legacy_topic(std::string_view text);
// The finding that the reason of a note or of a transaction reports, if any.
ManagerLog legacy_manager_log(std::string_view reason);

// The protocols record these details of a refusal only in its text, which is fixed by the log format and the protocol transcripts.
// The names of the branches whose votes the coordinator gave up waiting for. Empty for any other refusal.
std::vector<std::string_view> missing_voters(Refusal refusal, std::string_view text);
// Whether a branch refused because an operator asked it to, and not because a peer asked for the outcome.
bool refused_for_operator(Refusal refusal, std::string_view text);

// The facts of a request without `comment`. Only the sentences given to the customer are read, which it carries inside the reason.
NoteFacts facts_of_request(OrderKind action, std::string_view reason);

}  // namespace indoubt::events
