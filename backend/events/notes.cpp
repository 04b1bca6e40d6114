// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/notes.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/limits.h"
#include "base/utf8.h"
#include "events/legacy_notes.h"
#include "events/reconciliation.h"

namespace indoubt::events {

namespace {

// Operators do not type no-break spaces, so one separates a name from the reason.
Text with_reason(const Text& lead, const Text& why) { return why.empty() ? lead : msg("%1:\u00a0%2", lead, why); }

Text request_action(const ApprovalRequest& asked) {
    const Text wanted = asked.all_branches ? whole_action(asked) : base::term(word(asked.kind));
    return asked.branch.empty() ? msg("ask to %1", wanted) : msg("ask to %1 at %2", wanted, asked.branch.name());
}

Text rejection_reason(const Rejection& rejection, const Text& why) {
    if (rejection.number == 0) return why;
    if (rejection.bulk)
        return msg("number %1 of one order for many payments, of which not all are written down: %2", rejection.number, why);
    return msg("number %1 within an hour, of which not all are written down: %2", rejection.number, why);
}

Text informed_reason(const std::vector<Text>& sentences) {
    Text words;
    for (std::size_t i = 0; i < sentences.size(); ++i) (words += i == 0 ? "" : phrase::between_sentences) += sentences[i];
    return with_reason(msg("told the customer"), words);
}

Text shortened(const Text& sentence, std::size_t bytes_max) {
    return sentence.substr(0, base::beginning(sentence.english(), bytes_max).size());
}

Text support_action(const SupportRequest& asked) {
    using enum SupportRequest::Answer;
    const Text wanted = wanted_text(asked);
    return shortened(asked.answer == none       ? msg("ask to %1", wanted)
                     : asked.answer == approved ? msg("approve the request to %1", wanted)
                     : asked.answer == declined ? msg("decline the request to %1", wanted)
                                                : msg("withdraw the request to %1", wanted),
                     base::limits::text_bytes_max);
}

void render_sentences(const NoteFacts& facts, OperatorNote& note) {
    const auto say = [&note](Text action, Text reason) {
        note.action = std::move(action);
        note.reason = std::move(reason);
    };
    switch (facts.kind) {
        case NoteKind::none:
            return;
        case NoteKind::intent:
            note.action = whole_action(facts.request);
            [[fallthrough]];
        case NoteKind::action:
            if (!facts.approved_by.empty())
                note.reason = with_reason(msg("approved by %1", facts.approved_by), requester_words(facts));
            else if (Text words = requester_words(facts); !words.empty())
                note.reason = std::move(words);
            return;
        case NoteKind::cancellation:
            note.reason = facts.comment;
            return;
        case NoteKind::support_request:
            return facts.support_request ? say(support_action(*facts.support_request), facts.comment) : void();
        case NoteKind::remark:
            return say(base::term(word(OrderKind::note)), facts.informed.empty() ? facts.comment : informed_reason(facts.informed));
        case NoteKind::claim:
            return say(
                base::term(word(OrderKind::claim)),
                facts.previous_owner.empty() ? facts.comment : with_reason(msg("taken over from %1", facts.previous_owner), facts.comment));
        case NoteKind::release:
            note.actor.clear();
            return say(base::term(word(OrderKind::claim)), with_reason(msg("released by %1", facts.previous_owner), facts.comment));
        case NoteKind::request:
            return say(request_action(facts.request), requester_words(facts));
        case NoteKind::approval:
            return say(base::term(word(OrderKind::approve_request)), facts.comment);
        case NoteKind::withdrawal:
            note.evidence = base::verbatim(phrase::withdrawn);
            [[fallthrough]];
        case NoteKind::decline:
            return say(base::term(word(OrderKind::decline_request)), facts.comment);
        case NoteKind::expiry:
            note.actor = phrase::the_cluster;
            note.idempotency_key = std::to_string(facts.expiry.asked_hlc);
            return say(base::term(phrase::expired), facts.expiry.changed);
        case NoteKind::rejection:
            return say(shortened(msg("refused: %1", facts.rejection.action), base::limits::text_bytes_max),
                       shortened(rejection_reason(facts.rejection, facts.comment), base::limits::reason_bytes_max));
        case NoteKind::label:
            return say(facts.label == FraudLabel::fraud ? msg("mark as fraud") : msg("mark as good"), facts.comment);
        case NoteKind::alert:
            note.actor = std::string(phrase::rule) + facts.alert.rule;
            note.idempotency_key = std::to_string(facts.alert.since_ns);
            return say(base::term(facts.alert.firing ? phrase::alert_fires : phrase::alert_resolves),
                       facts.alert.filter.empty() ? facts.alert.text : msg("%1; it counts\u00a0%2", facts.alert.text, facts.alert.filter));
    }
}

}  // namespace

OperatorNote with_facts(OperatorNote note, NoteFacts facts) {
    if (!facts.evidence.empty()) note.evidence = text(facts.evidence);
    if (facts.reconciliation) note.evidence = base::verbatim(digest_of(*facts.reconciliation));
    render_sentences(facts, note);
    note.facts = std::move(facts);
    note.facts.inferred = note.facts.restored_ids = false;
    return note;
}

Text whole_action(const ApprovalRequest& asked) {
    const bool commit = asked.kind == OrderKind::force_commit;
    if (asked.closes) return commit ? msg("close as paid") : msg("close as unpaid");
    if (asked.safe_only) return commit ? msg("commit all branches") : msg("roll back all branches");
    return commit ? msg("force COMMIT at all branches") : msg("force ROLLBACK at all branches");
}

Text wanted_text(const SupportRequest& asked) {
    if (asked.cancels()) return asked.series ? msg("cancel the series of %1", asked.payment) : msg("cancel %1", asked.payment);
    return msg("pay back %1 of %2 (%3)", base::text(asked.amount), asked.payment, asked.type);
}

Text text(const Evidence& evidence) {
    Text all;
    for (const EvidenceFact& fact : evidence) (all += all.empty() ? Text() : msg(", ")) += fact.text;
    return all;
}

bool facts_match_sentences(const OperatorNote& note) {
    if (note.facts.inferred) return true;
    const ManagerLog& finding = note.facts.manager_log;  // no sentence is rendered from it, so it is compared with the reason
    return with_facts(note, note.facts) == note && (finding == ManagerLog{} || finding == legacy_manager_log(note.reason.english()));
}

bool is_fixed_reason(std::string_view reason) {
    using namespace fixed_reason;
    return std::ranges::any_of(std::array{asked_at_desk, asked_in_console, asked_for_all, passed_on, asked_to_refuse, unmasked},
                               [reason](const char* fixed) { return reason == fixed; });
}

static bool has_fixed_reason(const OperatorNote& note) {
    return note.facts.kind <= NoteKind::action && is_fixed_reason(note.reason.english());
}

// The service stores the reason of such a note as the client sent it, without message ids.
static bool lacks_informed_ids(const OperatorNote& note) {
    return note.facts.kind == NoteKind::remark && !note.facts.informed.empty() && note.reason.ids().empty() &&
           note.reason == informed_reason(note.facts.informed);
}

OperatorNote as_given(const OperatorNote& written) {
    OperatorNote given = written;
    if (has_fixed_reason(written)) given.reason = base::term(written.reason.english());
    if (lacks_informed_ids(written)) given.reason = informed_reason(written.facts.informed);
    if (written.facts.kind == NoteKind::withdrawal) given.action = base::term(phrase::withdraws);
    if (written.facts.kind == NoteKind::release) {
        given.action = base::term(word(OrderKind::release_claim));
        given.actor = written.facts.previous_owner;
        given.reason = written.facts.comment;
    }
    return given;
}

std::shared_ptr<const OperatorNote> as_given(const std::shared_ptr<const OperatorNote>& written) {
    const bool differs = written && (written->facts.kind == NoteKind::release || written->facts.kind == NoteKind::withdrawal ||
                                     has_fixed_reason(*written) || lacks_informed_ids(*written));
    return differs ? std::make_shared<const OperatorNote>(as_given(*written)) : written;
}

NoteKind note_kind(OrderKind action) {
    switch (action) {
        case OrderKind::note:
            return NoteKind::remark;
        case OrderKind::claim:
            return NoteKind::claim;
        case OrderKind::release_claim:
            return NoteKind::release;
        case OrderKind::approve_request:
            return NoteKind::approval;
        case OrderKind::decline_request:
            return NoteKind::decline;
        default:
            return NoteKind::action;
    }
}

std::string request_reason(OrderKind action, const std::string& comment, const std::vector<Text>& informed) {
    if (action == OrderKind::note && !informed.empty()) return informed_reason(informed).english();
    return requester_words({.comment = base::verbatim(comment), .informed = informed}).english();
}

Text unconfirmed_suffix(NodeId server) { return server.empty() ? Text() : msg(" (%1 does not remember how it ended)", server.name()); }

Text requester_words(const NoteFacts& facts) {
    const Text words = facts.informed.empty() ? facts.comment : msg("%1 / customer was told: %2", facts.comment, facts.informed.front());
    return words + unconfirmed_suffix(facts.unconfirmed_at);
}

}  // namespace indoubt::events
