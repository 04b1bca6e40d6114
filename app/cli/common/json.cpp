// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/json.h"

#include <string>

#include "base/account_number.h"
#include "cli/common/server_names.h"
#include "engine/commit/declared.h"
#include "cli/common/json_fields.h"
#include "cli/common/render.h"
#include "events/series.h"
#include "view/fold/accounts/account_choice.h"
#include "view/fold/outcomes/damage.h"
#include "view/export/fields.h"
#include "view/fold/outcomes/booked_result.h"
#include "view/fold/outcomes/result.h"
#include "view/queries/iso_status.h"

namespace indoubt::cli {

Json to_json(const std::vector<checks::CheckResult>& invariants) {
    Json list = Json::array();
    for (const auto& one : invariants) {
        Json json{{"name", one.name}, {"checked", one.checked}, {"holds", one.checked == 0 ? Json() : Json(one.holds)}, {"event", nullptr}};
        if (one.event) json["event"] = fields_of(*one.event, true);
        if (!one.why.empty()) json["why"] = one.why;
        if (one.untraced > 0) json["untraced"] = one.untraced;
        list.push_back(json);
    }
    return list;
}

Json nullable(std::int64_t value) { return value == 0 ? Json() : Json(value); }
Json nullable(const std::string& value) { return value.empty() ? Json() : Json(value); }
Json nullable(const base::Xid& xid) { return xid.empty() ? Json() : Json(xid.text()); }
Json nullable(events::Outcome outcome) { return outcome == events::Outcome::none ? Json() : Json(events::word(outcome)); }

Json total_json(std::int64_t total) { return base::is_saturated(total) ? Json() : Json(total); }
Json wide_sum_json(base::WideSum sum) {
    const auto minor = base::narrowed(sum);
    return minor ? Json(*minor) : Json();
}

Json with_coverage(Json document, const client::Coverages& coverage) {
    document["coverage"] = to_json(coverage);
    return document;
}

Json to_json(const client::Coverages& coverage) {
    return list_of(coverage, [](const client::Coverage& one) {
        Json json{{"node", full_name(one.node)}, {"reached", one.reached}, {"as_of", nullable(one.as_of_ns)}};
        if (!one.unreachable_host.empty()) json["unreachable_host"] = one.unreachable_host;
        return json;
    });
}

Json to_json(const events::References& refs) { return fields_of(refs, true); }
Json to_json(const events::Party& party) { return fields_of(party, true); }

static void add_other_amounts(Json& json, const events::Payment& payment) {
    for (const auto& [minor, currency] : events::other_amounts(payment)) json["other_amounts"].push_back({{"amount_minor", minor}, {"currency", currency.code()}});
}

Json to_json(const client::ParkedPayment& scheduled) {
    const events::Payment& payment = *scheduled.payment;
    Json json{{"key", payment.idempotency_key},
              {"refs", to_json(payment.refs)},
              {"debtor", to_json(payment.debtor)},
              {"creditor", to_json(payment.creditor)},
              {"amount_minor", payment.amount.minor},
              {"currency", payment.amount.currency.code()},
              {"why", scheduled.why},
              {"due", scheduled.due},
              {"state", scheduled.state},
              {"xid", nullable(scheduled.xid)},
              {"parked_at", nullable(scheduled.parked_ns)},
              {"over_at", nullable(scheduled.over_ns)},
              {"actor", scheduled.actor},
              {"reason", scheduled.reason}};
    if (const auto& series = payment.recurrence)
        json["series"] = {{"key", events::series_key(payment.idempotency_key)}, {"every", events::word(series->every)}, {"number", series->number}, {"count", series->count}};
    if (!payment.by.empty()) json["by"] = payment.by;
    add_fields(json, scheduled, false, {"payment", "parked_ns", "over_ns"});
    add_other_amounts(json, payment);
    return json;
}

Json to_json(const view::Transaction& tx, std::int64_t now_hlc, const view::Broken& broken) {
    Json json;
    json["xid"] = tx.xid.text();
    const events::Payment none;
    const events::Payment& payment = tx.payment ? *tx.payment : none;
    json["refs"] = to_json(payment.refs);
    json["debtor"] = to_json(payment.debtor);
    json["creditor"] = to_json(payment.creditor);
    json["protocol"] = tx.protocol.name;
    json["cooperative"] = tx.protocol.cooperative;
    json["state"] = view::word(tx.state);
    json["decision"] = nullable(tx.decision);
    json["heuristic"] = events::word(tx.heuristic);
    json["damage"] = tx.damage;
    json["damage_minor"] = tx.damage_minor;
    json["compensated"] = view::compensated(tx);
    json["result"] = view::word(view::result_of(tx));
    json["booked_result"] = view::word(view::booked_result(tx));
    json["cause"] = view::why(tx, broken);
    json["age_ms"] = tx.begun_hlc == 0 ? Json() : Json(tx.age_ns(now_hlc) / 1'000'000);
    json["due_at"] = nullable(payment.due_at_ns);
    json["look_again_at"] = nullable(tx.look_again_ns);
    json["to_tell"] = tx.to_tell();
    json["claimed_by"] = tx.claimed_by;
    json["waiting"] = tx.waiting();
    json["held_minor"] = tx.held_minor();
    Json votes = Json::object();
    for (const auto& branch : tx.branches) votes[full_name(branch.node)] = events::word(branch.vote);
    json["votes"] = votes;
    json["amount_minor"] = payment.amount.minor;
    json["currency"] = payment.amount.currency.code();
    add_other_amounts(json, payment);
    json["reason"] = tx.reason;
    json["iso_status"] = view::iso_text(tx);
    json["remark"] = payment.remark;
    if (!payment.by.empty()) json["by"] = payment.by;
    if (tx.label != events::FraudLabel::none) json["label"] = events::word(tx.label);
    if (tx.request) {
        const view::ForceRequest& request = *tx.request;
        using RequestEnd = view::ForceRequest::End;
        json["request"] = {{"force", request.kind() == events::OrderKind::forget ? Json() : Json(request.commit ? "COMMIT" : "ROLLBACK")},
                           {"branch", request.branch.empty() ? Json() : Json(request.branch.name())},
                           {"asked_by", request.asked_by},
                           {"asked_at", request.asked_hlc},
                           {"reason", request.reason},
                           {"ticket", request.ticket},
                           {"evidence", request.evidence},
                           {"stands", request.stands()},
                           {"changed", request.changed},
                           {"end", request.end == RequestEnd::none ? Json() : Json(request.end == RequestEnd::approved ? "approved" : "declined")},
                           {"ended_by", request.ended_by},
                           {"ended_reason", request.ended_reason}};
        add_fields(json["request"], request, false, {"commit", "asked_hlc"});
    }
    return json;
}

bool acknowledged(const view::Transaction& tx, const view::Branch& branch) {
    const bool none_is_sent = !commit::declared_of(tx.protocol.name).acks_commit && tx.decision == events::Outcome::commit;
    return branch.acked && !none_is_sent;
}

Json detail_json(const view::Transaction& tx, std::int64_t now_hlc, const view::Broken& broken) {
    Json json = to_json(tx, now_hlc, broken);
    const events::Payment payment = tx.payment ? *tx.payment : events::Payment();
    add_fields(json, payment, true);
    json.erase("due_at_ns");                   // it is "due_at"
    if (payment.by.empty()) json.erase("by");  // as in a list
    json["branches"] = Json::array();
    for (const auto& branch : tx.branches) {
        Json shown{{"node", full_name(branch.node)},
                                    {"updater", branch.updater},
                                    {"state", branch.state()},
                                    {"vote", events::word(branch.vote)},
                                    {"refusal", events::word(branch.refusal)},
                                    {"reason", branch.reason},
                                    {"heuristic", events::word(branch.heuristic)},
                                    {"damage", branch.damage},
                                    {"compensated", view::compensated(tx, branch)},
                                    {"acked", acknowledged(tx, branch)},
                                    {"blocked", view::blocked(tx, branch)},
                                    {"why", view::why(tx, branch, broken)},
                                    {"waiting", branch.waiting},
                                    {"waits_for", list_of(branch.waits_for.xids, [](const base::Xid& xid) { return xid.text(); })},
                                    {"held_minor", branch.held_minor},
                                    {"prepared_lsn", nullable(static_cast<std::int64_t>(branch.prepared_lsn))},
                                    {"decided_lsn", nullable(static_cast<std::int64_t>(branch.decided_lsn))}};
        add_fields(shown, branch);
        json["branches"].push_back(std::move(shown));
    }
    json["begun_at"] = nullable(tx.begun_hlc);
    json["decided_at"] = nullable(tx.decided_hlc);
    json["ended_at"] = nullable(tx.ended_hlc);
    json["counts"] = {{"events", tx.events},
                      {"messages", tx.messages},
                      {"forced_writes", tx.forced_writes},
                      {"repeats", tx.repeats},
                      {"traced", tx.traced}};
    add_fields(json, tx, false, {"payment", "begun_hlc", "decided_hlc", "ended_hlc", "look_again_ns", "events", "messages", "forced_writes", "repeats", "traced"});
    return json;
}

Json to_json(const events::Event& event) {
    Json json{{"node", full_name(event.node)}, {"incarnation", event.incarnation}, {"seq", event.seq}};
    if (event.lsn > 0) json["lsn"] = event.lsn;
    json["at_ns"] = event.at_ns;
    json["hlc"] = event.hlc;
    json["kind"] = events::word(event.kind);
    json["title"] = events::title(event);
    if (event.durable) json["forced"] = true;
    if (!event.xid.empty()) json["xid"] = event.xid.text();
    if (!event.peer.empty()) json["peer"] = event.peer.name();
    json["causes"] = list_of(event.causes, [](const auto& cause) { return fields_of(cause, true); });
    add_fields(json, event);
    return json;
}

Json to_json(const client::NodeStatus& node) {
    Json json = fields_of(node, true);
    json["node"] = full_name(node.node);
    json["role"] = node.coordinator ? "coordinator" : "participant";
    json["leads_term"] = nullable(static_cast<std::int64_t>(node.leads_term));
    return json;
}

Json to_json(const view::HostFacts& host) { return fields_of(host, true); }

Json to_json(const view::AccountRow& row) {
    const auto banks = view::banks_of(row);
    Json json{{"node", row.node.name()},
            {"account", base::parts_of(row.account).number},
            {"name", row.account},
            {"bank", banks.size() == 1 ? Json(banks.front()) : Json()},
            {"banks", banks},
            {"holder", row.holder},
            {"currency", row.currency.code()},
            {"opening_minor", row.opening_minor},
            {"posted_minor", row.posted_minor},
            {"held_minor", row.held_minor},
            {"available_minor", events::has_floor(row.kind) ? Json(row.available_minor()) : Json()},
            {"limit_minor", row.limit_minor < 0 ? Json() : Json(row.limit_minor)},
            {"kind", std::string(events::word(row.kind))},
            {"state", std::string(events::word(row.state))},
            {"floor_minor", events::has_floor(row.kind) ? Json(row.floor_minor) : Json()},
            {"ceiling_minor", nullable(row.ceiling_minor)},
            {"day_limit_minor", nullable(row.day_limit_minor)},
            {"alone", row.alone},
            {"known_since", nullable(row.known_hlc)},
            {"known_from_opening", row.opened},
            {"opening_lost", row.unopened},
            {"changed_at", nullable(row.changed_hlc)}};
    add_fields(json, row, false, {"known_hlc", "changed_hlc", "opened", "unopened"});
    return json;
}

Json to_json(const client::Fault& fault) { return fields_of(fault, true); }

}  // namespace indoubt::cli
