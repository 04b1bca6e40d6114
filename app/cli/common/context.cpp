// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/context.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <random>

#include "base/reason_code.h"
#include "base/time_zone.h"
#include "cli/common/server_names.h"
#include "client/api/contexts.h"
#include "client/api/running.h"

namespace indoubt::cli {

namespace {

// What the person can do about it where the message cannot know: it comes from the other end.
const char* hint(base::ErrorCode code, bool gateways) {
    if (code == base::ErrorCode::unavailable && gateways) return "To test the hosts and their certificates, run `indoubtctl --cluster FILE cluster check`.";
    if (code == base::ErrorCode::unavailable)
        return "Is the cluster running? Start one with `indoubtd`, or give its address with --connect HOST:PORT, --connect unix:PATH or "
               "INDOUBT_CONNECT.";
    if (code == base::ErrorCode::unauthenticated)
        return "A token is required. Pass the owner token, or your user token, with --token-file.";
    return nullptr;
}

}  // namespace

client::OperatorClient* Context::client() {
    const auto found = client_if_any();
    return take(found) ? *found : nullptr;
}

base::Result<std::vector<client::Connection>> Context::targets(bool with_current_context) const {
    std::vector<client::Connection> named;
    if (saved_name.empty()) {
        if (!cluster_file.empty()) return named = {{fmt::format("{}", fmt::join(connect, ",")), token_file, cluster_file}};
        for (const std::string& target : connect) named.push_back({target, token_file});
        if (!named.empty()) return named;
        if (auto shell = client::named_by_shell()) named.push_back(std::move(*shell));
    }
    if (named.empty()) {
        if (saved_name.empty() && !with_current_context) return named;
        const auto contexts = client::read_contexts();
        if (!contexts) return contexts.error();
        const std::string& name = saved_name.empty() ? contexts->current : saved_name;
        if (name.empty()) return named;
        const client::SavedContext* saved = contexts->find(name);
        if (!saved) return base::not_found("no context is named " + name + "; `indoubtctl context list` shows them");
        auto connection = client::connection_of(*saved);
        if (!connection) return base::not_found(connection.error().message);  // The general advice would start another cluster.
        named.push_back(std::move(*connection));
        if (const char* own = std::getenv(client::token_variable); own && *own && saved->connection.token_file.empty()) named.front().token_file = own;
    }
    if (!token_file.empty()) named.front().token_file = token_file;
    return named;
}

bool Context::use_cluster_time_zone(bool works_offline) {
    if (m_has_time_zone) return true;
    const auto found = client_if_any();
    const auto info = found ? (*found)->info() : found.error();
    m_has_time_zone = info.ok();
    if (!info) return !found || works_offline || take(info);
    return take(base::set_business_zone(info->time_zone));
}

base::Result<client::OperatorClient*> Context::client_if_any() {
    if (m_client) return m_client.get();
    auto chosen = targets();
    if (!chosen) return chosen.error();
    auto& named = *chosen;
    const bool local = named.empty();
    const char* own = std::getenv(client::token_variable);
    if (const std::string token = !token_file.empty() ? token_file : own ? own : ""; local && !token.empty()) named.push_back({{}, token});
    auto connected = client::connect(named);
    if (!connected) return connected.error();
    if (local) tell_of_others();
    m_client = std::move(*connected);
    look_up_server_names_at(m_client.get());
    // With a token of one's own one is that person, whatever --as says: "claimed:me" and the like mean them.
    const bool named_token = std::any_of(named.begin(), named.end(), [](const client::Connection& one) { return !one.token_file.empty() || !one.cluster_file.empty(); });
    if (named_token)
        if (const auto people = m_client->people(); people && !people->owner) actor = people->you.name;
    return m_client.get();
}

// Two that nobody can tell apart are refused (client::connect). One here and others elsewhere: scripts go on with the one they know.
void Context::tell_of_others() const {
    std::string here, elsewhere;
    for (const auto& cluster : client::running()) (cluster.here ? here : elsewhere) += "\n  " + cluster.to_choose;
    if (!here.empty() && !elsewhere.empty())
        message("indoubtctl: using this session's cluster:" + here + "\nOther clusters of yours are running; select one with "
                                                                             "--connect ADDRESS or INDOUBT_CONNECT:" + elsewhere);
}

Json error_json(const base::Error& error) {
    Json json{{"code", base::status_name(error.code)}, {"reason", base::reason_name(error)}, {"message", error.message}};
    if (!base::cause_name(error).empty()) json["cause"] = base::cause_name(error);
    return json;
}

void Context::fail(const base::Error& error, const Json& details) {
    using base::ErrorCode;
    const bool state = error.reason != base::ReasonCode::api_level_differs &&
        (error.code == ErrorCode::failed_precondition || error.code == ErrorCode::aborted || error.code == ErrorCode::already_exists);
    // A node that is down is the state of the cluster; a cluster that is not there is not.
    const bool node_down = error.code == ErrorCode::unavailable && m_client && m_client->info();
    exit_code = state || node_down ? exit_failed : exit_bad_input;
    list_file.reset();
    message("indoubtctl: " + events::display_text(error.message));
    const auto chosen = targets();
    const bool invited = (chosen && !chosen->empty() && !chosen->front().ca_file.empty()) || accepts_invitation;  // The hints are for owners.
    if (const char* what_to_do = node_down || invited ? nullptr : hint(error.code, !cluster_file.empty())) message(what_to_do);
    Json object = error_json(error);
    object.update(details);
    if (json) print({{"error", object}});
}

bool Context::take_node(const std::string& name, std::optional<base::NodeId>& node) {
    if (name.empty()) return true;
    const auto parsed = node_by_name(name);
    if (take(parsed)) node = *parsed;
    return parsed.ok();
}

void Context::note_gap(const std::string& text) {
    message(text);
    if (!text.empty()) fail_expectation();
}

void Context::message(const std::string& text) const {
    if (!text.empty()) tell("{}\n", Lines{text});
}

void Context::print(const Json& document) const {
    // Names from files may hold anything: what is not UTF-8 becomes a replacement character, never an exception.
    say_json(document.dump(2, ' ', false, Json::error_handler_t::replace));
    std::fflush(stdout);
}

void Context::print_long(const Json& document, const std::string& list, const Each& each) const {
    const auto dumped = [](const Json& one) { return one.dump(2, ' ', false, Json::error_handler_t::replace); };
    const std::string head = dumped(document), empty = "\"" + list + "\": [";  // quotes within a text are escaped: it stands there once
    const std::size_t end = head.find(empty) + empty.size();
    std::string last;
    const bool finished = each([&](const Json& one) {
        say_json(last.empty() ? head.substr(0, end) : last + ",");
        last = "    ";
        for (const char c : dumped(one)) (last += c) += c == '\n' ? "    " : "";
    });
    if (!finished) return;
    if (last.empty()) return print(document);
    say_json(last);
    say_json("  " + dumped(document).substr(end));
    std::fflush(stdout);
}

std::string Context::new_key() {
    std::random_device device;
    return fmt::format("ctl-{:08x}{:08x}{:08x}{:08x}", device(), device(), device(), device());
}

CLI::App* add_group(CLI::App& parent, const std::string& name, const std::string& help) { return parent.add_subcommand(name, help)->require_subcommand(1); }

std::int64_t now_ns() {
    return std::chrono::duration_cast<std::chrono::nanoseconds>(std::chrono::system_clock::now().time_since_epoch()).count();
}

std::int64_t now_ns_of(client::OperatorClient& client) {
    if (const auto clock = client.clock(); clock && clock->watermark_hlc != 0) return clock->watermark_hlc;
    return now_ns();
}

}  // namespace indoubt::cli
