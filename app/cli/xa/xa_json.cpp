// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/xa/xa_json.h"

#include <cstdint>
#include <optional>
#include <utility>

#include "cli/common/json.h"
#include "cli/xa/inspection.h"
#include "cli/xa/xa_text.h"

namespace indoubt::cli {

namespace {

using databases::Resolution;

Json instant_json(std::int64_t ms) { return nullable(ms * 1'000'000); }
Json resolution_json(std::optional<Resolution> resolution) { return resolution ? Json(word(*resolution)) : Json(); }

Json held_json(const base::Result<databases::Held>& held) {
    if (!held) return {{"error", held.error().message}};
    const auto table = [](const auto& one) {
        return Json{{"name", one.name}, {"mode", one.mode}, {"rows", one.rows ? Json(*one.rows) : Json()}};
    };
    const auto waiter = [](const auto& one) {
        return Json{{"session", one.session},
                    {"user", one.user},
                    {"query", one.query},
                    {"waits_ns", one.waits_ms ? Json(*one.waits_ms * 1'000'000) : Json()},
                    {"behind", nullable(one.behind)}};
    };
    const auto session = [](const auto& one) {
        return Json{{"user", one.user}, {"program", one.program}, {"from", one.from}, {"count", one.count}};
    };
    return {{"known", held->known},
            {"tables", list_of(held->tables, table)},
            {"waiters", list_of(held->waiters, waiter)},
            {"connected", list_of(held->connected, session)},
            {"missing", held->missing},
            {"advisory_locks", held->advisory_locks},
            {"changed_rows", held->changed_rows ? Json(*held->changed_rows) : Json()}};
}

Json prepared_branch_json(const recovery::Branch& branch, const databases::Judgement& advice, const recovery::Recovery& recovery) {
    Json json{{"server", branch.server},
              {"engine", databases::name(branch.engine)},
              {"id", branch.listed.listed},
              {"database", branch.listed.database},
              {"owner", branch.listed.owner},
              {"prepared_at", instant_json(branch.listed.prepared_ms)},
              {"transactions_since", branch.listed.horizon_age}};
    const auto command = [&](Resolution resolution) {
        return advice.offers(resolution) ? Json(recovery.command(branch, resolution)) : Json();
    };
    if (!branch.listed.maker.leave_alone)
        json["commands"] = {{"commit", command(Resolution::commit)}, {"rollback", command(Resolution::rollback)}};
    return json;
}

Json recorded_decision_json(const std::optional<recovery::Decision>& decision) {
    if (!decision) return {};
    return {{"resolution", word(decision->resolution)},
            {"source", source_word(decision->source)},
            {"at", instant_json(decision->at_ms)},
            {"actor", decision->by.actor},
            {"reason", decision->by.reason},
            {"ticket", decision->by.ticket},
            {"log", nullable(decision->log)}};
}

}  // namespace

Json server_json(const recovery::ServerStatus& server) {
    const auto& [name, uri, environment] = server.attached;
    Json json{{"name", name}, {"uri", uri}, {"environment", environment}, {"reached", !server.error}};
    if (server.error) json["error"] = server.error->message;
    if (server.error || !server.about) return json;
    json["engine"] = databases::name(server.about->engine);
    json["version"] = server.about->version;
    json["replica"] = server.replica;
    json["prepared"] = server.prepared;
    json["warnings"] = server.about->warnings;
    json["tls"] = nullable(server.about->tls);
    return json;
}

Json transaction_json(const recovery::Transaction& transaction, recovery::Recovery& recovery, bool with_locks) {
    Json prepared = Json::array(), others = Json::array();
    for (const recovery::Branch& branch : transaction.branches) {
        if (!is_prepared(branch)) {
            others.push_back({{"server", branch.server},
                              {"id", branch.listed.listed},
                              {"state", state_word(branch.state)},
                              {"ended_at", instant_json(branch.ended_ms)}});
            continue;
        }
        prepared.push_back(prepared_branch_json(branch, transaction.advice, recovery));
        if (with_locks) prepared.back()["held"] = held_json(recovery.held(branch));
    }
    const auto namesake = [](const recovery::Namesake& one) {
        return Json{{"id", one.id}, {"server", one.server}, {"resolution", resolution_json(one.resolution)}};
    };
    const auto kept = databases::keeping(transaction.maker);
    return {{"id", transaction.id},
            {"manager", databases::word(transaction.maker.manager)},
            {"instance", transaction.maker.instance},
            {"global_id", transaction.maker.global},
            {"since", instant_json(transaction.since_is_bound ? transaction.maker.made_ms : transaction.since_ms)},
            {"prepared_by", instant_json(transaction.since_ms)},
            {"branches", std::move(prepared)},
            {"other_branches", std::move(others)},
            {"advice", resolution_json(transaction.advice.resolution)},
            {"sure", word(transaction.advice.sure)},
            {"why", transaction.advice.why},
            {"decision", {{"kept", kept.where}, {"absent_means", kept.absent}, {"settles_itself", kept.by_itself}}},
            {"recorded_decision", recorded_decision_json(transaction.decision)},
            {"namesakes", list_of(transaction.namesakes, namesake)}};
}

Json history_json(const std::vector<recovery::Entry>& entries) {
    return list_of(entries, [](const recovery::Entry& entry) {
        return Json{{"at", instant_json(entry.at_ms)},
                    {"id", entry.id},
                    {"use", entry.use},
                    {"event", kind_word(entry.kind)},
                    {"server", nullable(entry.server)},
                    {"resolution", resolution_json(entry.resolution)},
                    {"stated", entry.stated},
                    {"actor", entry.by.actor},
                    {"reason", entry.by.reason},
                    {"ticket", entry.by.ticket}};
    });
}

}  // namespace indoubt::cli
