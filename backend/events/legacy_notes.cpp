// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/legacy_notes.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <utility>

#include "base/limits.h"
#include "events/likeness.h"
#include "events/note_phrases.h"

namespace indoubt::events {

namespace {

bool consume(std::string_view& text, std::string_view prefix) {
    if (!text.starts_with(prefix)) return false;
    text.remove_prefix(prefix.size());
    return true;
}

// Removes the text up to and including the next separator, and returns what preceded the separator.
std::string_view cut(std::string_view& rest, std::string_view separator) {
    const std::string_view piece = rest.substr(0, rest.find(separator));
    rest.remove_prefix(std::min(rest.size(), piece.size() + separator.size()));
    return piece;
}

// Removes "<lead><name>: " from a reason and returns the name. Without a name, the reason stays as it is. Text of more than
// `most` bytes is no name: in the first release, operators could type a reason that begins with `lead`.
std::string cut_name(std::string_view& reason, std::string_view lead, std::size_t most = base::limits::text_bytes_max) {
    std::string_view rest = reason;
    const std::string_view name = consume(rest, lead) ? cut(rest, phrase::name_ends) : std::string_view();
    if (name.empty() || name.size() > most) return {};
    reason = rest;
    return std::string(name);
}

std::optional<std::int64_t> time_in(std::string_view key) {
    std::int64_t time = 0;
    const auto read = std::from_chars(key.data(), key.data() + key.size(), time);
    return read.ec == std::errc() && read.ptr == key.data() + key.size() ? std::optional(time) : std::nullopt;
}

std::optional<ApprovalRequest> request_in(std::string_view action) {
    if (!consume(action, phrase::ask_to)) return std::nullopt;
    for (const auto kind : {OrderKind::force_commit, OrderKind::force_rollback}) {
        if (!consume(action, word(kind))) continue;
        if (action.empty()) return ApprovalRequest{kind, {}};
        if (!consume(action, phrase::at_node)) break;
        if (const auto node = NodeId::parse(action)) return ApprovalRequest{kind, *node};
        break;
    }
    return std::nullopt;
}

NoteFacts remark_facts(std::string_view reason) {
    NoteFacts facts{.kind = NoteKind::remark};
    std::string_view words = reason;
    if (!consume(words, phrase::informed) || !consume(words, phrase::name_ends) || words.empty()) {
        facts.comment = reason;
        return facts;
    }
    const bool last_is_empty = words.ends_with(phrase::between_sentences);
    while (!words.empty()) facts.informed.emplace_back(cut(words, phrase::between_sentences));
    if (last_is_empty) facts.informed.emplace_back();
    return facts;
}

NoteFacts forced_facts(std::string_view reason) {
    const auto at = reason.rfind(phrase::informed_suffix);
    NoteFacts facts{.kind = NoteKind::action, .comment = std::string(reason.substr(0, at))};
    if (at != reason.npos) facts.informed.emplace_back(reason.substr(at + phrase::informed_suffix.size()));
    return facts;
}

NoteFacts rejection_facts(std::string_view action, std::string_view reason) {  // untranslated: the phrases are only compared
    NoteFacts facts{.kind = NoteKind::rejection, .comment = std::string(reason), .rejection = {.action = std::string(action)}};
    std::uint64_t number = 0;
    if (!consume(reason, "number ")) return facts;
    const auto read = std::from_chars(reason.data(), reason.data() + reason.size(), number);
    reason.remove_prefix(static_cast<std::size_t>(read.ptr - reason.data()));
    const bool bulk = consume(reason, " of one order for many payments, ");
    if (number == 0 || (!bulk && !consume(reason, " within an hour, "))) return facts;
    consume(reason, "of which not all are written down: ");
    facts.comment = reason;
    facts.rejection.number = number;
    facts.rejection.bulk = bulk;
    return facts;
}

// untranslated: the phrases are only compared. The first of each pair is an earlier wording.
constexpr std::pair<std::string_view, std::string_view> reach_changes[] = {
    {" is up again", " came back"}, {" is down", " went down"}, {" is suspended", " was suspended"}};

std::string as_it_happened(const std::string& changed) {
    for (const auto& [lasting, happened] : reach_changes)
        if (changed.ends_with(lasting)) return changed.substr(0, changed.size() - lasting.size()) + std::string(happened);
    return changed;
}

Evidence evidence_in(std::string_view text) {  // untranslated: the phrases are only compared
    using Kind = EvidenceFact::Kind;
    constexpr std::pair<std::string_view, Kind> endings[] = {{" forced COMMIT", Kind::forced_commit},
                                                             {" forced ROLLBACK", Kind::forced_rollback},
                                                             {" forgotten", Kind::forgotten},
                                                             {phrase::after_start, Kind::down},
                                                             {phrase::suspended, Kind::suspended}};
    Evidence evidence;
    while (!text.empty()) {
        EvidenceFact& fact = evidence.emplace_back();
        const std::string_view words = cut(text, phrase::between_facts), name = words.substr(0, words.find(' '));
        fact.text = words;
        const auto node = NodeId::parse(name);
        for (const auto& [ending, kind] : endings) {
            std::string_view rest = words.substr(name.size());
            if (!node || !consume(rest, ending)) continue;
            fact.kind = kind;
            fact.node = *node;
            std::from_chars(rest.data(), rest.data() + rest.size(), fact.incarnation);
        }
    }
    return evidence;
}

NoteFacts facts_in_sentences(const OperatorNote& note) {
    std::string_view actor = note.actor, action = note.action, reason = note.reason;
    const auto time = time_in(note.idempotency_key);
    if (consume(action, phrase::refused)) return rejection_facts(action, reason);
    if (time && action == phrase::expired) return {.kind = NoteKind::expiry, .expiry = {*time, as_it_happened(note.reason)}};
    if (time && (action == phrase::alert_fires || action == phrase::alert_resolves) && consume(actor, phrase::rule)) {
        const std::string_view text = cut(reason, phrase::counts);
        return {.kind = NoteKind::alert,
                .alert = {std::string(actor), *time, action == phrase::alert_fires, std::string(text), std::string(reason)}};
    }
    if (const auto request = request_in(action)) {
        NoteFacts facts = forced_facts(reason);
        facts.kind = NoteKind::request;
        facts.request = *request;
        return facts;
    }
    if (action == word(OrderKind::note)) return remark_facts(reason);
    if (action == word(OrderKind::release_claim)) return {.kind = NoteKind::release, .comment = note.reason, .previous_owner = note.actor};
    if (action == word(OrderKind::claim)) {
        std::string owner = cut_name(reason, actor.empty() ? phrase::released_by : phrase::taken_from);
        const NoteKind kind = actor.empty() ? NoteKind::release : NoteKind::claim;
        return {.kind = kind, .comment = std::string(reason), .previous_owner = std::move(owner)};
    }
    if (action == word(OrderKind::approve_request)) return {.kind = NoteKind::approval, .comment = note.reason};
    if (action == phrase::withdraws) return {.kind = NoteKind::withdrawal, .comment = note.reason};
    if (action == word(OrderKind::decline_request))
        return {.kind = note.evidence == phrase::withdrawn ? NoteKind::withdrawal : NoteKind::decline, .comment = note.reason};
    std::string approver = cut_name(reason, phrase::approved_by);
    const bool forces = action == word(OrderKind::force_commit) || action == word(OrderKind::force_rollback);
    NoteFacts facts = forces ? forced_facts(reason) : NoteFacts{.kind = NoteKind::action, .comment = std::string(reason)};
    facts.approved_by = std::move(approver);
    return facts;
}

std::string field_of(std::string_view& line) {
    const std::string_view written = cut(line, "\t");
    std::string field;
    for (std::size_t i = 0; i < written.size(); ++i) {
        if (written[i] != '\\' || i + 1 == written.size()) {
            field += written[i];
            continue;
        }
        const char c = written[++i];
        field += c == 't' ? '\t' : c == 'n' ? '\n' : c;
    }
    return field;
}

template <class Number>
Number number_of(std::string_view& line) {
    const std::string field = field_of(line);
    Number number = 0;
    std::from_chars(field.data(), field.data() + field.size(), number);
    return number;
}

void read_line(std::string_view line, std::vector<AtServer>& branches) {
    const std::string_view key = cut(line, "\t");
    if (key == "branch") {
        AtServer& one = branches.emplace_back();
        one.database = field_of(line);
        one.owner = field_of(line);
        return;
    }
    if (branches.empty()) return;
    AtServer& one = branches.back();
    if (key == "age") one.age_ms = number_of<std::int64_t>(line);
    if (key == "vacuum") one.dead_rows_of = number_of<std::uint64_t>(line);
    if (key == "undo") one.keeps_undo = true;
    if (key == "unknown") one.looked = false;
    if (key == "locked") {
        AtServer::Table& table = one.tables.emplace_back(AtServer::Table{field_of(line), {}});
        if (!line.empty()) table.rows = number_of<std::uint64_t>(line);
    }
    if (key == "waits") {
        AtServer::Waiter& waiter = one.waiters.emplace_back();
        waiter.session = field_of(line);
        waiter.user = field_of(line);
        if (line.starts_with('\t'))
            cut(line, "\t");
        else
            waiter.waits_ms = number_of<std::int64_t>(line);
        waiter.query = field_of(line);
    }
    if (key == "more") one.more_wait = number_of<std::uint64_t>(line);
    if (key == "connected") one.connected.push_back(field_of(line));
    if (key == "missing") one.missing.push_back(field_of(line));
    if (key == "commit") one.commit = field_of(line);
    if (key == "rollback") one.rollback = field_of(line);
}

}  // namespace

NoteFacts legacy_facts(const OperatorNote& note) {
    NoteFacts facts = facts_in_sentences(note);
    if (facts.kind != NoteKind::withdrawal) facts.evidence = evidence_in(note.evidence);
    facts.manager_log = legacy_manager_log(note.reason);
    facts.inferred = true;
    return facts;
}

NoteFacts legacy_facts_of_reason(std::string_view reason) {
    NoteFacts facts = remark_facts(reason);
    if (facts.informed.empty()) {
        facts.previous_owner = cut_name(reason, phrase::taken_from, reason.size());
        if (facts.previous_owner.empty()) facts.approved_by = cut_name(reason, phrase::approved_by, reason.size());
        facts.kind = facts.previous_owner.empty() ? NoteKind::action : NoteKind::claim;
        facts.comment = reason;
    }
    facts.inferred = true;
    return facts;
}

bool legacy_changed_reach(std::string_view changed) {
    return std::any_of(std::begin(reach_changes), std::end(reach_changes),
                       [&](const auto& one) { return changed.ends_with(one.first) || changed.ends_with(one.second); });
}

std::shared_ptr<const ServerReport> legacy_server_report(std::string_view text) {
    if (!text.starts_with(phrase::asked_server)) return nullptr;
    ServerReport report{{}, true};
    cut(text, "\n");
    while (!text.empty()) read_line(cut(text, "\n"), report.branches);
    return std::make_shared<const ServerReport>(std::move(report));
}

NoteTopic legacy_topic(std::string_view text) {  // untranslated: the phrases are only compared
    constexpr std::pair<std::string_view, NoteTopic> prefixes[] = {
        {"it did not start", NoteTopic::start_failed},
        {"fault: ", NoteTopic::injected_crash},
        {"older events are folded", NoteTopic::folded},
        {"of trying again: ", NoteTopic::retries},
        {"this event cannot be read: ", NoteTopic::unreadable},
        {"payments before: ", NoteTopic::flow_summary},
        {"applied", NoteTopic::applied},
    };
    for (const auto& [prefix, topic] : prefixes)
        if (text.starts_with(prefix)) return topic;
    if (text.ends_with("the state is told anew")) return NoteTopic::state_resent;
    return consume(text, "it is ") && day_of(text) ? NoteTopic::day_began : NoteTopic::none;
}

ManagerLog legacy_manager_log(std::string_view reason) {  // untranslated: the phrases are only compared
    constexpr std::pair<std::string_view, Outcome> prefixes[] = {
        {"its manager decided to commit", Outcome::commit},
        {"its manager decided to roll back", Outcome::abort},
        {"its manager's log holds no decision", Outcome::none},
    };
    for (const auto& [prefix, decision] : prefixes) {
        if (!reason.starts_with(prefix)) continue;
        cut(reason, ": ");
        return {decision, std::string(reason)};
    }
    return {};
}

NoteFacts facts_of_request(OrderKind action, std::string_view reason) {
    if (action == OrderKind::note) return remark_facts(reason);
    if (action == OrderKind::force_commit || action == OrderKind::force_rollback) return forced_facts(reason);
    NoteFacts facts{.kind = NoteKind::action, .comment = std::string(reason)};
    if (action == OrderKind::claim) facts.kind = NoteKind::claim;
    if (action == OrderKind::release_claim) facts.kind = NoteKind::release;
    if (action == OrderKind::approve_request) facts.kind = NoteKind::approval;
    if (action == OrderKind::decline_request) facts.kind = NoteKind::decline;
    return facts;
}

}  // namespace indoubt::events
