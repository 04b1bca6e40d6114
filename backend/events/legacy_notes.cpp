// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/legacy_notes.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>
#include <utility>

#include "base/limits.h"
#include "events/display_text.h"
#include "events/likeness.h"
#include "events/notes.h"
#include "events/token_changes.h"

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
    const std::string_view name = consume(rest, lead) ? cut(rest, ":\u00a0") : std::string_view();
    if (name.empty() || name.size() > most) return {};
    reason = rest;
    return std::string(name);
}

// The text as a message of this pattern, if it fits. The pattern has up to five arguments, in ascending order, which are data.
std::optional<Text> restored_as(std::string_view english, std::string_view pattern) {
    std::array<std::string_view, 5> found;
    std::string_view rest = pattern, unread = english;
    if (!consume(unread, cut(rest, "%"))) return std::nullopt;
    for (std::string_view& argument : found) {
        if (rest.empty()) break;
        const std::string_view next = cut(rest, "%").substr(1);
        argument = unread.substr(0, rest.empty() ? unread.rfind(next) : unread.find(next));
        unread.remove_prefix(std::min(unread.size(), argument.size() + next.size()));
    }
    using Argument = base::MessageArgument;
    Text restored =
        base::format_message(pattern, {Argument(found[0]), Argument(found[1]), Argument(found[2]), Argument(found[3]), Argument(found[4])});
    return restored == english ? std::optional(std::move(restored)) : std::nullopt;
}

Text restored_by(std::string_view english, std::initializer_list<std::string_view> patterns) {
    for (const std::string_view pattern : patterns)
        if (auto restored = restored_as(english, pattern)) return *restored;
    return base::verbatim(english);
}

Text restored_action(std::string_view action) {
    for (int number = 1; number <= static_cast<int>(OrderKind::deliver_abort); ++number)
        if (action == word(static_cast<OrderKind>(number))) return base::term(action);
    if (consume(action, "add fault: ")) return msg("add fault: %1", base::fault_rule(action));
    if (action == "open accounts") return msg("open accounts");
    for (const DisplayWording& wording : action_wordings())
        if (auto restored = restored_as(action, wording.stored)) return *restored;
    return restored_by(action,
                       {translatable("start node %1 although records are lost"), translatable("restart node %1 although records are lost"),
                        translatable("start node %1"), translatable("stop node %1"), translatable("crash node %1"),
                        translatable("restart node %1"), translatable("pause node %1"), translatable("resume node %1")});
}

Text restored_fact(std::string_view fact) {
    return restored_by(fact, {translatable("%1 prepared"), translatable("%1 committed"), translatable("%1 aborted"),
                              translatable("%1 pre-committed"), translatable("%1 forgotten"), translatable("%1 decided"),
                              translatable("%1 forced COMMIT"), translatable("%1 forced ROLLBACK"), translatable("%1 came back"),
                              translatable("%1 went down"), translatable("%1 was suspended"), translatable("%1 suspended")});
}

std::optional<std::int64_t> time_in(std::string_view key) {
    std::int64_t time = 0;
    const auto read = std::from_chars(key.data(), key.data() + key.size(), time);
    return read.ec == std::errc() && read.ptr == key.data() + key.size() ? std::optional(time) : std::nullopt;
}

std::optional<ApprovalRequest> request_in(std::string_view action) {
    if (!consume(action, "ask to ")) return std::nullopt;
    const bool names_branch = action.find(" at ") != std::string_view::npos;
    const std::string_view wanted = cut(action, " at ");
    const base::Result<NodeId> node = names_branch ? NodeId::parse(action) : NodeId();
    for (const auto kind : {OrderKind::force_commit, OrderKind::force_rollback})
        if (node && wanted == word(kind)) return ApprovalRequest{kind, *node};
    return std::nullopt;
}

NoteFacts remark_facts(std::string_view reason) {
    NoteFacts facts{.kind = NoteKind::remark};
    std::string_view words = reason;
    if (!consume(words, "told the customer:\u00a0") || words.empty()) {
        facts.comment = base::verbatim(reason);
        return facts;
    }
    const bool last_is_empty = words.ends_with(phrase::between_sentences);
    // A suggested sentence without arguments is its own pattern. The catalog knows no other, so the others stay as they are.
    while (!words.empty()) facts.informed.push_back(base::term(cut(words, phrase::between_sentences)));
    if (last_is_empty) facts.informed.emplace_back();
    return facts;
}

NoteFacts forced_facts(std::string_view reason) {
    constexpr std::string_view informed = " / customer was told: ";
    const auto at = reason.rfind(informed);
    NoteFacts facts{.kind = NoteKind::action, .comment = base::verbatim(reason.substr(0, at))};
    if (at != reason.npos) facts.informed.push_back(base::verbatim(reason.substr(at + informed.size())));
    return facts;
}

// Removes unconfirmed_suffix() from a reason and returns its server.
NodeId cut_unconfirmed(std::string_view& reason) {
    const std::size_t open = reason.rfind(" (");
    if (open == std::string_view::npos) return {};
    std::string_view rest = reason.substr(open + 2);
    const auto server = NodeId::parse(cut(rest, " "));
    if (!server || rest != "does not remember how it ended)") return {};
    reason = reason.substr(0, open);
    return *server;
}

// "restart node B", after which more words may follow, or "add fault: crash after force COMMIT at B".
NodeId target_in(std::string_view action) {
    constexpr std::string_view verbs[] = {"start", "stop", "crash", "restart", "pause", "resume", "accept loss"};
    consume(action, "refused: ");
    if (consume(action, "add fault: "))
        cut(action, " at ");
    else if (std::find(std::begin(verbs), std::end(verbs), cut(action, " node ")) == std::end(verbs))
        return {};
    const auto node = NodeId::parse(cut(action, " "));
    return node ? *node : NodeId();
}

NoteFacts rejection_facts(std::string_view action, std::string_view reason) {
    NoteFacts facts{.kind = NoteKind::rejection, .comment = base::verbatim(reason), .rejection = {.action = restored_action(action)}};
    std::uint64_t number = 0;
    if (!consume(reason, "number ")) return facts;
    const auto read = std::from_chars(reason.data(), reason.data() + reason.size(), number);
    reason.remove_prefix(static_cast<std::size_t>(read.ptr - reason.data()));
    const bool bulk = consume(reason, " of one order for many payments, ");
    if (number == 0 || (!bulk && !consume(reason, " within an hour, "))) return facts;
    consume(reason, "of which not all are written down: ");
    facts.comment = base::verbatim(reason);
    facts.rejection.number = number;
    facts.rejection.bulk = bulk;
    return facts;
}

// The first of each pair is an earlier wording.
constexpr std::pair<std::string_view, std::string_view> reach_changes[] = {
    {" is up again", " came back"}, {" is down", " went down"}, {" is suspended", " was suspended"}};

std::string as_it_happened(const std::string& changed) {
    for (const auto& [lasting, happened] : reach_changes)
        if (changed.ends_with(lasting)) return changed.substr(0, changed.size() - lasting.size()) + std::string(happened);
    return changed;
}

Evidence evidence_in(std::string_view text) {
    using Kind = EvidenceFact::Kind;
    constexpr std::pair<std::string_view, Kind> endings[] = {{" forced COMMIT", Kind::forced_commit},
                                                             {" forced ROLLBACK", Kind::forced_rollback},
                                                             {" forgotten", Kind::forgotten},
                                                             {" down after start ", Kind::down},
                                                             {" suspended", Kind::suspended}};
    Evidence evidence;
    while (!text.empty()) {
        EvidenceFact& fact = evidence.emplace_back();
        const std::string_view words = cut(text, ", "), name = words.substr(0, words.find(' '));
        fact.text = restored_fact(words);
        const auto node = NodeId::parse(name);
        for (const auto& [ending, kind] : endings) {
            std::string_view rest = words.substr(name.size());
            if (!node || !consume(rest, ending)) continue;
            fact.kind = kind;
            fact.node = *node;
            std::from_chars(rest.data(), rest.data() + rest.size(), fact.incarnation);
            if (kind == Kind::down) fact.text = msg("%1 down after start %2", name, rest);
        }
    }
    return evidence;
}

NoteFacts facts_in_sentences(const OperatorNote& note) {
    std::string_view actor = note.actor, action = note.action.english(), reason = note.reason.english();
    const auto time = time_in(note.idempotency_key);
    if (consume(action, "refused: ")) return rejection_facts(action, reason);
    if (time && action == phrase::expired)
        return {.kind = NoteKind::expiry, .expiry = {*time, restored_fact(as_it_happened(note.reason.english()))}};
    if (time && (action == phrase::alert_fires || action == phrase::alert_resolves) && consume(actor, phrase::rule)) {
        const std::string_view text = cut(reason, "; it counts\u00a0");
        return {.kind = NoteKind::alert,
                .alert = {std::string(actor), *time, action == phrase::alert_fires, base::verbatim(text), std::string(reason)}};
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
        std::string owner = cut_name(reason, actor.empty() ? "released by " : "taken over from ");
        const NoteKind kind = actor.empty() ? NoteKind::release : NoteKind::claim;
        return {.kind = kind, .comment = base::verbatim(reason), .previous_owner = std::move(owner)};
    }
    if (action == word(OrderKind::approve_request)) return {.kind = NoteKind::approval, .comment = note.reason};
    if (action == phrase::withdraws) return {.kind = NoteKind::withdrawal, .comment = note.reason};
    if (action == word(OrderKind::decline_request))
        return {.kind = note.evidence == phrase::withdrawn ? NoteKind::withdrawal : NoteKind::decline, .comment = note.reason};
    const NodeId unconfirmed_at = cut_unconfirmed(reason);
    std::string approver = cut_name(reason, "approved by ");
    const bool forces = action == word(OrderKind::force_commit) || action == word(OrderKind::force_rollback);
    NoteFacts facts = forces ? forced_facts(reason) : NoteFacts{.kind = NoteKind::action, .comment = base::verbatim(reason)};
    facts.approved_by = std::move(approver);
    facts.unconfirmed_at = unconfirmed_at;
    if (action == "open accounts") facts.action_kind = ActionKind::open_accounts;
    if (action == "pay") facts.action_kind = ActionKind::pay;
    if (action == "pay file") facts.action_kind = ActionKind::pay_file;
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
    if (key == "missing") one.missing.push_back(base::verbatim(field_of(line)));
    if (key == "commit") one.commit = field_of(line);
    if (key == "rollback") one.rollback = field_of(line);
}

}  // namespace

NoteFacts legacy_facts(const OperatorNote& note) {
    NoteFacts facts = facts_in_sentences(note);
    if (facts.kind != NoteKind::withdrawal) facts.evidence = evidence_in(note.evidence.english());
    if (facts.comment == note.reason) facts.comment = note.reason;  // with its ids
    facts.target = target_in(note.action.english());
    facts.manager_log = legacy_manager_log(note.reason.english());
    facts.inferred = true;
    return facts;
}

void infer_facts(OperatorNote& note) {
    note.facts = legacy_facts(note);
    if (!note.action.ids().empty() || !note.reason.ids().empty() || !note.evidence.ids().empty()) return;
    note.action = restored_action(note.action.english());
    const OperatorNote rendered = with_facts(note, note.facts);
    for (const auto sentence : {&OperatorNote::action, &OperatorNote::reason, &OperatorNote::evidence})
        if (rendered.*sentence == note.*sentence) note.*sentence = rendered.*sentence;
    note.facts.restored_ids = true;
}

bool legacy_names_user(std::string_view reason) {
    return !cut_name(reason, "taken over from ", reason.size()).empty() || !cut_name(reason, "approved by ", reason.size()).empty();
}

std::shared_ptr<const ServerReport> legacy_server_report(std::string_view text) {
    if (!text.starts_with("asked the server: ")) return nullptr;
    ServerReport report{{}, true};
    cut(text, "\n");
    while (!text.empty()) read_line(cut(text, "\n"), report.branches);
    return std::make_shared<const ServerReport>(std::move(report));
}

NoteTopic legacy_topic(std::string_view text) {
    constexpr std::pair<std::string_view, NoteTopic> prefixes[] = {
        {"it did not start", NoteTopic::start_failed},
        {"fault: ", NoteTopic::injected_crash},
        {"older events are folded", NoteTopic::folded},
        {"of trying again: ", NoteTopic::retries},
        {"this event cannot be read: ", NoteTopic::unreadable},
        {"payments before: ", NoteTopic::flow_summary},
        {"applied", NoteTopic::applied},
        {"not known from here on: ", NoteTopic::unrecorded},
        {"the cluster stops", NoteTopic::shutdown},
    };
    for (const auto& [prefix, topic] : prefixes)
        if (text.starts_with(prefix)) return topic;
    if (text.ends_with("the state is told anew")) return NoteTopic::state_resent;
    return consume(text, "it is ") && day_of(text) ? NoteTopic::day_began : NoteTopic::none;
}

// The released format has no field for the detail. It follows the prefix that legacy_topic() reads.
Text Note::detail() const {
    const std::size_t colon = text.english().find(": ");
    return colon == std::string::npos ? Text() : text.substr(colon + 2);
}

ManagerLog legacy_manager_log(std::string_view reason) {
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

std::vector<std::string_view> missing_voters(Refusal refusal, std::string_view text) {
    constexpr std::string_view before = "no vote from ", after = " within ", between = ", ";
    std::vector<std::string_view> names;
    if (refusal != Refusal::timeout || !text.starts_with(before)) return names;
    text.remove_prefix(before.size());
    for (text = text.substr(0, text.find(after)); !text.empty();) {
        names.push_back(text.substr(0, text.find(between)));
        text.remove_prefix(std::min(names.back().size() + between.size(), text.size()));
    }
    return names;
}

bool refused_for_operator(Refusal refusal, std::string_view text) {
    return refusal == Refusal::asked_to_refuse && text.find("asked to refuse by ") != text.npos;
}

NoteFacts facts_of_request(OrderKind action, std::string_view reason) {
    if (action == OrderKind::note) return remark_facts(reason);
    if (action == OrderKind::force_commit || action == OrderKind::force_rollback) return forced_facts(reason);
    return {.kind = note_kind(action), .comment = base::verbatim(reason)};
}

bool TokenChange::may_grant(const Text& summary) const { return is_cut ? summary.english().starts_with(grant) : summary == grant; }

std::optional<ThresholdChange> threshold_change_of(std::string_view action) {
    constexpr std::string_view set = "second person above ";
    if (!action.starts_with(set) && !action.starts_with("no second person for ")) return std::nullopt;
    return ThresholdChange{std::string(action.substr(action.rfind(' ') + 1)),
                           std::string(action.starts_with(set) ? action.substr(set.size()) : "")};
}

std::optional<TokenChange> token_change_of(std::string_view action) {
    using enum TokenChange::Kind;
    const auto begins = [&action](std::string_view words) {
        if (!action.starts_with(words)) return false;
        action.remove_prefix(words.size());
        return true;
    };
    const bool is_cut = action.size() + 3 >= base::limits::text_bytes_max;  // It is cut between characters.
    const auto granted = [&action, is_cut](TokenChange::Kind kind, std::size_t name_end, std::size_t colon) {
        return TokenChange{kind, std::string(action.substr(0, name_end)), std::string(colon == action.npos ? "" : action.substr(colon + 2)),
                           is_cut};
    };
    const auto kind = action.starts_with("add ") ? added : regranted;
    if (begins("add person ") || begins("set person ")) return granted(kind, action.rfind(": "), action.rfind(": "));
    if (begins("add application ") || begins("set application ")) return granted(kind, action.find_first_of(" :"), action.find(": "));
    if (begins("remove person ") || begins("remove application ")) return TokenChange{removed, std::string(action)};
    if (begins("new token for application ") || begins("new token for ")) return TokenChange{replaced, std::string(action)};
    return std::nullopt;
}

}  // namespace indoubt::events
