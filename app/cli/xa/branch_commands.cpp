// SPDX-License-Identifier: GPL-3.0-or-later
// branches list|show|resolve: what is prepared at the attached databases, whose it is, and what to do with it.
#include <algorithm>
#include <iterator>
#include <limits>
#include <map>
#include <memory>
#include <set>

#include "base/duration_text.h"
#include "cli/common/find_payment.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/xa/branch_filter.h"
#include "cli/xa/branch_known.h"
#include "cli/xa/databases.h"
#include "view/fold/foreign.h"
#include "xa/databases/judge.h"

namespace indoubt::cli {

namespace {

using databases::Global;
using databases::Judgement;
using databases::Resolution;

struct BranchOptions {
    std::string id, server, reason, ticket, filter;
    bool commit = false, rollback = false;
    std::vector<std::string> decisions;
};

struct AllPrepared {
    std::vector<databases::Surveyed> servers;
    std::vector<databases::Decisions> decisions;
    std::multimap<std::string, RecordedDecision> recorded;
    std::vector<Global> transactions;
    std::vector<std::string> unchecked;  // servers whose branches are not known
};

// A replica's branches are those of its primary. MariaDB has no identifier that the two share, so any primary is taken for it.
bool is_checked(const databases::Surveyed& one, const std::vector<databases::Surveyed>& servers) {
    if (!one.look || !one.look->replica) return one.look.ok();
    const auto& about = one.server->about();
    return std::any_of(servers.begin(), servers.end(), [&](const databases::Surveyed& other) {
        return other.look && !other.look->replica && other.server->about().engine == about.engine &&
               (about.engine == databases::Engine::mariadb || other.server->about().identity == about.identity);
    });
}

// The manager's log, together with the decision that `indoubtd --databases` has recorded.
Judgement judged(const Global& global, const AllPrepared& all) {
    using Sure = Judgement::Sure;
    Judgement judgement = judge(global, all.decisions);
    if (judgement.sure == Sure::leave_alone || judgement.conflict) return judgement;
    for (auto [entry, end] = all.recorded.equal_range(global.id); entry != end; ++entry) {
        const RecordedDecision& recorded = entry->second;
        const auto covered = [&](const databases::Place& place) { return recorded.servers.contains(place.server); };
        if (std::none_of(global.places.begin(), global.places.end(), covered)) continue;
        const Resolution resolution = recorded.commits ? Resolution::commit : Resolution::rollback;
        const std::string why = std::string(word(resolution)) + " is the recorded decision (" + recorded.reason + ")";
        if (judgement.sure == Sure::certain && judgement.resolution != resolution)
            return {Sure::unknown, {}, why + ", but " + judgement.why, true};
        if (judgement.sure == Sure::certain) continue;
        if (!std::all_of(global.places.begin(), global.places.end(), covered))
            return {Sure::unknown, {}, why + " for only some of these branches; the others may belong to a later use of the id", true};
        judgement = {Sure::certain, resolution, why};
    }
    return judgement;
}

std::optional<AllPrepared> all_prepared(Context& context, const BranchOptions& options) {
    AllPrepared all;
    for (const std::string& directory : options.decisions) {
        auto read = databases::Decisions::read(directory);
        if (!context.take(read)) return std::nullopt;
        std::move(read->begin(), read->end(), std::back_inserter(all.decisions));
    }
    auto servers = surveyed(context);
    if (!servers) return std::nullopt;
    const auto attached = databases::Attached::read(databases::Attached::file());
    for (const std::string& directory : attached ? attached->decisions() : std::vector<std::string>{}) {
        auto read = databases::Decisions::read(directory);
        if (read) {
            std::move(read->begin(), read->end(), std::back_inserter(all.decisions));
            continue;
        }
        all.decisions.push_back(databases::Decisions::unreadable(directory));
        context.message(read.error().message + ". `indoubtctl database decisions --forget " + directory + "` silences this warning");
    }
    all.servers = std::move(*servers);
    all.transactions = databases::together(all.servers);
    if (!all.transactions.empty()) all.recorded = recorded_decisions(context);
    for (const auto& one : all.servers) {
        if (!is_checked(one, all.servers)) all.unchecked.push_back(one.attached.name);
        if (!one.look)
            context.message("the result is incomplete: " + one.attached.name + " is unreachable: " + one.look.error().message);
        else if (one.look->replica)
            context.message(one.attached.name + " is a replica; prepared transactions are listed and resolved at its primary");
    }
    return all;
}

std::string whose(const databases::Maker& maker) {
    const std::string name(databases::name(maker.manager));
    if (name.empty()) return "unknown";
    return maker.instance.empty() ? name : name + ", " + maker.instance;
}

std::string advice(const Judgement& judgement) {
    return (judgement.resolution ? std::string(word(*judgement.resolution)) + ", " : std::string()) + std::string(word(judgement.sure));
}

const databases::Surveyed& server_of(const AllPrepared& all, const databases::Place& place) {
    return *std::find_if(all.servers.begin(), all.servers.end(), [&](const auto& one) { return one.attached.name == place.server; });
}

Json branch_json(const databases::Place& place, const databases::Server& server, const Judgement& judgement) {
    const auto& branch = place.branch;
    Json json{{"server", place.server},
              {"engine", databases::name(place.engine)},
              {"id", branch.listed},
              {"database", branch.database},
              {"owner", branch.owner},
              {"prepared_at", nullable(branch.prepared_ms * 1'000'000)},
              {"transactions_since", branch.horizon_age}};
    const auto command = [&](Resolution resolution) {
        return judgement.offers(resolution) ? Json(server.command(branch, resolution)) : Json();
    };
    if (!branch.maker.leave_alone)
        json["commands"] = {{"commit", command(Resolution::commit)}, {"rollback", command(Resolution::rollback)}};
    return json;
}

// What it holds, in place of a look at each branch of a long list.
Json held_json(const databases::Place& place, databases::Server& server) {
    const auto held = server.held(place.branch);
    if (!held) return {{"error", held.error().message}};
    const auto table = [](const auto& one) {
        return Json{{"name", one.name}, {"mode", one.mode}, {"rows", one.rows ? Json(*one.rows) : Json()}};
    };
    const auto waiter = [](const auto& one) {
        return Json{{"session", one.session},
                    {"user", one.user},
                    {"query", one.query},
                    {"waits_ns", one.waits_ms ? Json(*one.waits_ms * 1'000'000) : Json()}};
    };
    const auto session = [](const auto& one) {
        return Json{{"user", one.user}, {"program", one.program}, {"from", one.from}, {"count", one.count}};
    };
    return {{"known", held->known},
            {"tables", list_of(held->tables, table)},
            {"waiters", list_of(held->waiters, waiter)},
            {"connected", list_of(held->connected, session)},
            {"missing", held->missing}};
}

Json transaction_json(const Global& global, const AllPrepared& all, bool whole) {
    const Judgement judgement = judged(global, all);
    const auto kept = databases::keeping(global.maker());
    const auto branch = [&](const databases::Place& place) {
        auto& server = *server_of(all, place).server;
        Json json = branch_json(place, server, judgement);
        if (whole) json["held"] = held_json(place, server);
        return json;
    };
    return {{"id", global.id},
            {"manager", databases::word(global.maker().manager)},
            {"instance", global.maker().instance},
            {"global_id", global.maker().global},
            {"since", nullable(global.since_ms * 1'000'000)},
            {"branches", list_of(global.places, branch)},
            {"advice", judgement.resolution ? Json(word(*judgement.resolution)) : Json()},
            {"sure", word(judgement.sure)},
            {"why", judgement.why},
            {"decision", {{"kept", kept.where}, {"absent_means", kept.absent}, {"settles_itself", kept.by_itself}}}};
}

void show_prepared(const AllPrepared& all, bool none, const std::string& filter) {
    if (all.transactions.empty() && !all.unchecked.empty()) return;
    if (none) return say("No prepared transactions at {}.\n", counted(all.servers.size(), "server"));
    if (all.transactions.empty()) return say("No prepared transaction matches {}.\n", filter);
    Table table({{"ID"}, {"MANAGER", Align::left, 44}, {"AGE", Align::right}, {"PREPARED AT", Align::left, 40}, {"ADVICE"}});
    const std::int64_t now = now_ns();
    for (const Global& global : all.transactions) {
        std::vector<std::string> places;
        for (const auto& place : global.places)
            if (places.empty() || places.back() != place.server) places.push_back(place.server);
        const Judgement judgement = judged(global, all);
        table.row({global.id, whose(global.maker()),
                   global.since_ms == 0 ? "unknown" : base::duration_text(now - global.since_ms * 1'000'000), join(places, ", "),
                   advice(judgement)});
    }
    table.print();
    say("\nFor details: indoubtctl branches show ID\n");
}

void say_unchecked(const AllPrepared& all) {
    if (!all.unchecked.empty()) say("Incomplete: the prepared transactions at {} are unknown.\n", join(all.unchecked, ", "));
}

void list_branches(Context& context, const BranchOptions& options) {
    auto all = all_prepared(context, options);
    if (!all) return;
    const bool none = all->transactions.empty();
    if (const auto fit = keep_fitting(all->transactions, options.filter, now_ns()); !fit) return context.fail(fit.error());
    const auto apart = ended_apart(context);
    if (!all->unchecked.empty()) context.fail_expectation();
    if (context.json)
        return context.print(
            {{"transactions", list_of(all->transactions, [&](const Global& global) { return transaction_json(global, *all, false); })},
             {"ended_both_ways", list_of(apart, apart_json)},
             {"databases", list_of(all->servers, server_json)},
             {"unchecked", all->unchecked}});
    show_prepared(*all, none, options.filter);
    say_unchecked(*all);
    std::for_each(apart.begin(), apart.end(), say_apart);
}

void show_place(const databases::Place& place, const databases::Surveyed& at, const Judgement& judgement) {
    const auto& branch = place.branch;
    say("\n{}  {} {}{}\n", place.server, databases::name(place.engine), at.server->about().version,
        branch.database.empty() ? std::string() : ", database " + branch.database + ", owner " + branch.owner);
    if (branch.horizon_age > 0)
        say("  VACUUM cannot remove the dead rows of {} started since then\n", counted(branch.horizon_age, "transaction"));
    const auto held = at.server->held(branch);
    if (!held)
        say("  cannot read its locks: {}\n", held.error().message);
    else {
        for (const auto& table : held->tables)
            say("  locked: {}{}\n", table.name, table.rows ? ", " + counted(*table.rows, "row") : std::string());
        for (const auto& waiter : held->waiters)
            say("  blocks session {} of {} for {}: {}\n", waiter.session, waiter.user,
                waiter.waits_ms ? base::duration_text(*waiter.waits_ms * 1'000'000) : "an unknown time", waiter.query);
        if (held->waiters.empty()) say("  {}\n", held->known ? "no session is waiting for it" : "waiting sessions are unknown");
        for (const auto& session : held->connected) say("  still connected: {}\n", databases::session_text(session));
        for (const auto& missing : held->missing) say("  ({})\n", missing);
    }
    for (const Resolution resolution : {Resolution::commit, Resolution::rollback})
        if (judgement.offers(resolution) && judgement.resolution.value_or(resolution) == resolution)
            say("  {}\n", at.server->command(branch, resolution));
}

// The one that the options name.
base::Result<const Global*> find(Context& context, const AllPrepared& all, const std::string& typed) {
    const auto meant = listed_id(context, typed);
    if (!meant) return meant.error();
    const std::string& id = *meant;
    const auto fits = [&](const Global& global) {
        return global.id.starts_with(id) || global.maker().global == id ||
               std::any_of(global.places.begin(), global.places.end(), [&](const auto& place) { return place.branch.listed == id; });
    };
    const auto count = std::ranges::count_if(all.transactions, fits);
    if (count == 1) return &*std::ranges::find_if(all.transactions, fits);
    if (count > 1) return base::invalid_argument("several transaction ids begin with " + typed + "; give more digits");
    if (!all.unchecked.empty())
        return base::failed_precondition(typed + " was not found, but it may be prepared at " + join(all.unchecked, ", "));
    const bool known = std::ranges::any_of(ended_apart(context), [&](const EndedApart& one) { return one.id == id || one.name == id; });
    return base::not_found("no prepared transaction has the id " + typed +
                           (known ? ": it finished with a mixed outcome; see `indoubtctl branches list`" : ""));
}

void show_branch(Context& context, const BranchOptions& options) {
    const auto all = all_prepared(context, options);
    if (!all) return;
    const auto meant = find(context, *all, options.id);
    if (!context.take(meant)) return;
    const Global* const found = *meant;
    const bool complete = all->unchecked.empty() || found->maker().alone;
    if (!complete) context.fail_expectation();
    if (context.json) {
        Json json = transaction_json(*found, *all, true);
        json["unchecked"] = all->unchecked;
        return context.print(json);
    }

    const Judgement judgement = judged(*found, *all);
    const auto kept = databases::keeping(found->maker());
    say("Transaction {}  {}\n  global id: {}\n", found->id, whose(found->maker()), found->maker().global);
    if (found->since_ms != 0)
        say("  since {}, {} ago\n", local_time(found->since_ms * 1'000'000), base::duration_text(now_ns() - found->since_ms * 1'000'000));
    say("\nAdvice: {}\n  {}\n", advice(judgement), judgement.why);
    if (judgement.sure != Judgement::Sure::leave_alone) {
        say("  The decision is kept {}; {}.\n", kept.where, kept.absent);
        if (!kept.by_itself.empty()) say("  The transaction manager may resolve it automatically: {}.\n", kept.by_itself);
        say("  Indoubt cannot tell whether the transaction manager is still running. Make sure that it is stopped or has abandoned this "
            "transaction.\n");
    }
    for (const auto& place : found->places) show_place(place, server_of(*all, place), judgement);
    if (!complete) say_unchecked(*all);
    for (const EndedApart& one : ended_apart(context))
        if (one.id == found->id) say_apart(one);
}

// As the program that stands for the servers names it. Another manager may have given the same id, and a plain name is one server's own.
base::Result<view::TransactionPtr> named_there(client::OperatorClient& client, const Global& found) {
    const std::string& name = found.maker().global;
    const auto manager = base::NodeId::of(databases::node_name(found.maker().manager));
    // The second filter finds a Narayana transaction that an earlier version recorded under its unsigned name.
    for (const std::string& filter : {name.empty() ? "is:open" : "is:open ref:" + quoted(name), std::string("is:open")}) {
        const auto all = client.list(filter, std::numeric_limits<std::size_t>::max());
        if (!all) return all.error();
        for (const auto& transaction : all->transactions) {
            if (transaction->xid.coordinator != manager || id_of(transaction->xid) != found.id) continue;
            for (const auto& place : found.places)
                // One that has ended there and is listed again is another transaction, though the first may still be open elsewhere.
                if (const auto* branch = transaction->branch(base::NodeId::of(place.server)); branch && branch->in_doubt())
                    return transaction;
        }
    }
    return base::unavailable(
        "the service does not list this transaction yet: it allows the transaction manager 5 seconds to finish. Try again");
}

// The service checks the servers that it watches. This covers those that it does not: they were attached later or to another environment.
base::Result<> covers_all_servers(const view::Transaction& transaction, const Global& found, const AllPrepared& all) {
    const std::string& environment = server_of(all, found.places.front()).attached.environment;
    for (const auto& one : all.servers)
        if (!one.look && !found.maker().alone && one.attached.environment == environment)
            return base::failed_precondition("no branch was resolved: " + one.attached.name +
                                             " is unreachable and may hold one. Use --server to resolve a single server regardless");
    for (const auto& place : found.places)
        if (const auto* branch = transaction.branch(base::NodeId::of(place.server)); !branch || !branch->in_doubt())
            return base::failed_precondition("no branch was resolved: the service does not list the branch at " + place.server +
                                             ". Try again in a few seconds, or restart the service if it does not watch that server");
    return base::Ok{};
}

// Asks the server again. If it does not answer, the service's own read-back counts.
bool is_still_prepared(const databases::Place& place, const AllPrepared& all) {
    const auto look = server_of(all, place).server->look();
    return look && std::any_of(look->branches.begin(), look->branches.end(), [&](const databases::Branch& branch) {
               return branch.listed == place.branch.listed && branch.transaction == place.branch.transaction;
           });
}

// By the program that stands for the servers: it writes down who settles what and why, and reads back what came of it.
void resolve_branch(Context& context, const BranchOptions& options) {
    if (!options.commit && !options.rollback) return context.fail(base::invalid_argument("--commit or --rollback is required"));
    const auto all = all_prepared(context, options);
    if (!all) return;
    const auto meant = find(context, *all, options.id);
    if (!context.take(meant)) return;
    const Global* const found = *meant;
    auto* client = context.client();
    if (!client) return;
    const auto info = client->info();
    if (info && !view::has_databases(info->shape))
        return context.fail(base::failed_precondition(
            "the cluster " + info->shape.name +
            " has no databases. Start `indoubt --databases` or `indoubtd --databases`, and select it with --connect"));
    auto named = named_there(*client, *found);
    if (!context.take(named)) return;
    const view::Transaction& transaction = **named;
    // The service may read another list of log directories than this command does.
    const Judgement logged = judge(*found, all->decisions);
    if (transaction.decision == events::Outcome::none && logged.sure == Judgement::Sure::certain &&
        !logged.offers(options.commit ? Resolution::commit : Resolution::rollback))
        return context.fail(base::failed_precondition("no branch was resolved: " + logged.why));
    if (options.server.empty())
        if (const auto covered = covers_all_servers(transaction, *found, *all); !covered) return context.fail(covered.error());
    const auto action = options.commit ? client::Action::force_commit : client::Action::force_rollback;
    client::OrderRequest request{transaction.xid, action, {}, context.actor, options.reason, options.ticket, Context::new_key()};
    if (!context.take_node(options.server, request.branch)) return;
    auto reply = client->order(request);
    if (!context.take(reply)) return;
    std::set<std::string> unresolved;
    for (const auto& server : reply->missed) unresolved.insert(server.name());
    for (const auto& place : found->places)
        if (is_still_prepared(place, *all)) unresolved.insert(place.server);
    if (options.server.empty() ? !unresolved.empty() : unresolved.contains(options.server)) context.fail_expectation();
    const std::vector<std::string> left(unresolved.begin(), unresolved.end());
    if (context.json)
        return context.print(with_coverage({{"xid", transaction.xid.text()}, {"text", reply->text}, {"left", left}}, reply->coverage));
    // The reply calls the outcome forced, although the operator acts for the transaction manager. It is shown only for its errors.
    std::vector<std::string> resolved;
    for (const auto& place : found->places)
        if (!unresolved.contains(place.server) && (resolved.empty() || resolved.back() != place.server)) resolved.push_back(place.server);
    if (!reply->missed.empty() || resolved.empty())
        say("{}  {}\n", found->id, reply->text);
    else
        say("{}  done: {} at {}\n", found->id, options.commit ? "COMMIT" : "ROLLBACK", join(resolved, ", "));
    if (!left.empty()) context.message("Not resolved at " + join(left, ", ") + ". Repeat the command for the remaining branches.");
}

}  // namespace

void add_branch_commands(CLI::App& app, Context& context) {
    constexpr const char* named_by = "the id from `branches list`, the id listed by a server, or the XID shown in the console";
    auto* group = add_group(app, "branches", "inspect and resolve the prepared transactions in your databases");
    auto options = std::make_shared<BranchOptions>();
    const auto decisions = [&](CLI::App* command) {
        command
            ->add_option("--decisions", options->decisions,
                         "a directory with Narayana's object store or Atomikos' tmlog*.log; may be repeated")
            ->type_name("DIR")
            ->allow_extra_args(false);
    };
    auto* list = group->add_subcommand("list", "list the prepared transactions on all attached servers");
    decisions(list);
    list->add_option("--filter", options->filter, "a filter such as 'manager:narayana age>1h server:orders database:shop owner:app'")
        ->type_name("EXPR");
    list->callback([&context, options] { list_branches(context, *options); });
    auto* show =
        group->add_subcommand("show", "show one transaction: its decision, locks, blocked sessions, and the command for each server");
    show->add_option("id", options->id, named_by)->required()->type_name("ID");
    decisions(show);
    show->callback([&context, options] { show_branch(context, *options); });

    auto* resolve = group->add_subcommand("resolve", "commit or roll back one transaction on all servers, and verify the result");
    resolve->add_option("id", options->id, named_by)->required()->type_name("ID");
    auto* commit = resolve->add_flag("--commit", options->commit, "commit the transaction");
    resolve->add_flag("--rollback", options->rollback, "roll back the transaction")->excludes(commit);
    resolve->add_option("--server", options->server, "resolve it only on this server; use `tx deliver` for the others")->type_name("NAME");
    resolve->add_option("--reason", options->reason, "the evidence for this outcome, to record in the audit log")
        ->required()
        ->type_name("TEXT");
    resolve->add_option("--ticket", options->ticket, "a ticket number to record in the audit log")->type_name("TEXT");
    resolve->footer("Requires a running `indoubt --databases` or `indoubtd --databases`, which records the action in the audit log.");
    resolve->callback([&context, options] { resolve_branch(context, *options); });
}

}  // namespace indoubt::cli
