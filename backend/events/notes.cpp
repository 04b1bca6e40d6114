// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/notes.h"

#include <utility>

#include "base/limits.h"
#include "base/utf8.h"
#include "events/legacy_notes.h"
#include "events/note_phrases.h"

namespace indoubt::events {

namespace {

std::string named_reason(std::string_view lead, const std::string& name, const std::string& why) {
    return std::string(lead) + name + (why.empty() ? "" : std::string(phrase::name_ends) + why);
}

std::string request_action(const ApprovalRequest& asked) {  // translated: without a node it is short, and taken for another sentence
    const std::string wanted(word(asked.kind));
    return asked.branch.empty() ? "ask to " + wanted : "ask to " + wanted + " at " + asked.branch.name();
}

std::string rejection_reason(const Rejection& rejection, const std::string& why) {
    if (rejection.number == 0) return why;
    const std::string number = std::to_string(rejection.number);
    if (rejection.bulk) return "number " + number + " of one order for many payments, of which not all are written down: " + why;
    return "number " + number + " within an hour, of which not all are written down: " + why;
}

void render_sentences(const NoteFacts& facts, OperatorNote& note) {
    const auto say = [&note](std::string_view action, std::string_view reason) {
        note.action = action;
        note.reason = reason;
    };
    switch (facts.kind) {
        case NoteKind::none:
            return;
        case NoteKind::action:
            if (!facts.approved_by.empty())
                note.reason = named_reason(phrase::approved_by, facts.approved_by, requester_words(facts));
            else if (!facts.comment.empty() || !facts.informed.empty())
                note.reason = requester_words(facts);
            return;
        case NoteKind::remark:
            return say(word(OrderKind::note), facts.informed.empty() ? facts.comment : informed_note(facts.informed));
        case NoteKind::claim:
            return say(word(OrderKind::claim), facts.previous_owner.empty()
                                                   ? facts.comment
                                                   : named_reason(phrase::taken_from, facts.previous_owner, facts.comment));
        case NoteKind::release:
            note.actor.clear();
            return say(word(OrderKind::claim), named_reason(phrase::released_by, facts.previous_owner, facts.comment));
        case NoteKind::request:
            return say(request_action(facts.request), requester_words(facts));
        case NoteKind::approval:
            return say(word(OrderKind::approve_request), facts.comment);
        case NoteKind::withdrawal:
            note.evidence = phrase::withdrawn;
            [[fallthrough]];
        case NoteKind::decline:
            return say(word(OrderKind::decline_request), facts.comment);
        case NoteKind::expiry:
            note.actor = phrase::the_cluster;
            note.idempotency_key = std::to_string(facts.expiry.asked_hlc);
            return say(phrase::expired, facts.expiry.changed);
        case NoteKind::rejection: {
            const std::string action = std::string(phrase::refused) + facts.rejection.action;
            const std::string reason = rejection_reason(facts.rejection, facts.comment);
            return say(base::beginning(action, base::limits::text_bytes_max), base::beginning(reason, base::limits::reason_bytes_max));
        }
        case NoteKind::alert:
            note.actor = std::string(phrase::rule) + facts.alert.rule;
            note.idempotency_key = std::to_string(facts.alert.since_ns);
            return say(facts.alert.firing ? phrase::alert_fires : phrase::alert_resolves,
                       facts.alert.text + (facts.alert.filter.empty() ? "" : std::string(phrase::counts) + facts.alert.filter));
    }
}

}  // namespace

OperatorNote with_facts(OperatorNote note, NoteFacts facts) {
    if (!facts.evidence.empty()) note.evidence = text(facts.evidence);
    render_sentences(facts, note);
    note.facts = std::move(facts);
    note.facts.inferred = false;
    return note;
}

std::string text(const Evidence& evidence) {
    std::string all;
    for (const EvidenceFact& fact : evidence) all.append(all.empty() ? "" : phrase::between_facts).append(fact.text);
    return all;
}

bool facts_match_sentences(const OperatorNote& note) {
    if (note.facts.inferred) return true;
    const ManagerLog& finding = note.facts.manager_log;  // no sentence is rendered from it, so it is compared with the reason
    return with_facts(note, note.facts) == note && (finding == ManagerLog{} || finding == legacy_manager_log(note.reason));
}

OperatorNote as_given(const OperatorNote& written) {
    OperatorNote given = written;
    if (written.facts.kind == NoteKind::withdrawal) given.action = phrase::withdraws;
    if (written.facts.kind == NoteKind::release) {
        given.action = word(OrderKind::release_claim);
        given.actor = written.facts.previous_owner;
        given.reason = written.facts.comment;
    }
    return given;
}

std::shared_ptr<const OperatorNote> as_given(const std::shared_ptr<const OperatorNote>& written) {
    const bool differs = written && (written->facts.kind == NoteKind::release || written->facts.kind == NoteKind::withdrawal);
    return differs ? std::make_shared<const OperatorNote>(as_given(*written)) : written;
}

std::string informed_note(const std::vector<std::string>& sentences) {
    std::string words;
    for (std::size_t i = 0; i < sentences.size(); ++i) words.append(i == 0 ? "" : phrase::between_sentences).append(sentences[i]);
    return named_reason(phrase::informed, {}, words);
}

std::string forced_and_informed(const std::string& reason, const std::string& words) {
    return words.empty() ? reason : reason + std::string(phrase::informed_suffix) + words;
}

std::string requester_words(const NoteFacts& facts) {
    return facts.informed.empty() ? facts.comment : facts.comment + std::string(phrase::informed_suffix) + facts.informed.front();
}

}  // namespace indoubt::events
