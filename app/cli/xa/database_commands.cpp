// SPDX-License-Identifier: GPL-3.0-or-later
// database add|list|remove|decisions|drill: the PostgreSQL, MySQL and MariaDB servers whose prepared transactions are watched.
#include <signal.h>

#include <algorithm>
#include <memory>

#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/xa/inspection.h"
#include "cli/xa/xa_json.h"
#include "cli/xa/xa_text.h"
#include "xa/databases/address.h"
#include "xa/databases/attaching.h"
#include "xa/databases/decisions.h"
#include "xa/databases/terminal_password.h"
#include "xa/databases/verified_tls.h"
#include "xa/drill/stuck.h"
#include "xa/recovery/copy_time.h"

namespace indoubt::cli {

namespace {

using databases::Attached;
using databases::AttachedServer;

struct DatabaseOptions {
    AttachedServer server;
    std::string service, option_file, group;
};

Json surveyed_json(const databases::Surveyed& one) {
    if (!one.look) return server_json({.attached = one.attached, .error = one.look.error()});
    return server_json(
        {.attached = one.attached, .about = one.server->about(), .replica = one.look->replica, .prepared = one.look->branches.size()});
}

// The address that the options stand for.
base::Result<std::string> uri_given(const DatabaseOptions& options) {
    if (!options.server.uri.empty()) return options.server.uri;
    if (!options.service.empty()) return databases::uri_of_service(options.service);
    if (!options.option_file.empty()) return databases::uri_of_option_file(options.option_file, options.group);
    return base::invalid_argument("no server address given; use a URI, --service or --option-file");
}

void add_database(Context& context, DatabaseOptions options) {
    auto uri = uri_given(options);
    if (!context.take(uri)) return;
    options.server.uri = databases::with_verified_tls(*uri);
    auto attached = Attached::read(Attached::file());
    if (!context.take(attached)) return;
    const auto before = attached->servers();
    if (const auto added = attached->add(options.server); !added) return context.fail(added.error());
    // The server is stored even if it does not answer, because it may be down just when it has to be watched.
    const auto found = databases::try_out(options.server, before, databases::terminal_password);
    if (!found.same_as.empty())
        return context.fail({base::ErrorCode::already_exists,
                             "this server is already attached as " + found.same_as + "; one attachment covers all of its databases"});
    if (const auto written = attached->write(); !written) return context.fail(written.error());
    if (context.json) return context.print(surveyed_json(found.asked));
    const auto& [server, open, look] = found.asked;
    if (!look) {
        context.message(server.name + " is " + failure_word(look.error()) + ": " + look.error().message);
        return say("{} was attached anyway.\n", server.name);
    }
    for (const auto& remark : found.remarks) context.message(server.name + ": " + remark);
    say("{} is attached: {} {}{}, {} prepared. `indoubtctl branches list` shows them.\n", server.name,
        databases::name(open->about().engine), open->about().version, look->replica ? std::string(", a replica") : std::string(),
        count_text(look->branches.size()) + (look->branches.size() == 1 ? " branch" : " branches"));
}

void list_databases(Context& context) {
    const auto list = Attached::read(Attached::file());
    if (!context.take(list)) return;
    if (list->servers().empty()) return context.fail(no_server_attached());
    const auto all = databases::survey(list->servers(), databases::terminal_password);
    if (context.json) return context.print({{"databases", list_of(all, surveyed_json)}});
    Table table({{"NAME", Align::left, 0}, {"SERVER"}, {"ENVIRONMENT"}, {"PREPARED", Align::right}, {"TLS"}, {"ADDRESS", Align::left, 0}});
    for (const auto& [attached, open, look] : all) {
        if (!look) {
            table.row({attached.name, Coloured(failure_word(look.error()), "1;31"), attached.environment, "?", "?", attached.uri});
            context.message(attached.name + ": " + look.error().message);
            continue;
        }
        for (const auto& warning : open->about().warnings) context.message(attached.name + ": " + warning);
        table.row({attached.name,
                   std::string(databases::name(open->about().engine)) + " " + open->about().version + (look->replica ? ", replica" : ""),
                   attached.environment, count_text(look->branches.size()), open->about().tls.empty() ? "none" : open->about().tls,
                   attached.uri});
    }
    table.print();
}

// One short look without a password prompt, because the server may be gone for good.
void warn_of_prepared_branches(const Context& context, const AttachedServer& server) {
    const auto opened = databases::open({.uri = server.uri, .timeout_ms = 2'000});
    const auto look = opened ? (*opened)->look() : base::Result<databases::Look>(opened.error());
    if (!look)
        context.message("warning: " + server.name + " is " + failure_word(look.error()) + ", so it may still have prepared branches");
    else if (const std::size_t count = look->branches.size(); count > 0 && !look->replica)
        context.message("warning: " + server.name + " still has " + count_text(count) +
                        (count == 1 ? " prepared branch" : " prepared branches") +
                        ". Prepared branches keep their locks; attach the server again to resolve them");
}

void remove_database(Context& context, const std::string& name) {
    auto attached = Attached::read(Attached::file());
    if (!context.take(attached)) return;
    const auto before = attached->servers();
    if (const auto removed = attached->remove(name); !removed) return context.fail(removed.error());
    if (const auto written = attached->write(); !written) return context.fail(written.error());
    if (const auto server = std::ranges::find(before, name, &AttachedServer::name); server != before.end())
        warn_of_prepared_branches(context, *server);
    if (context.json) return context.print({{"removed", name}});
    say("{} is detached. Nothing was changed on the server.\n", name);
}

void read_decisions(Context& context, const std::string& directory, const std::string& copied_at, bool forget) {
    auto attached = Attached::read(Attached::file());
    if (!context.take(attached)) return;
    const std::string whole = std::filesystem::absolute(directory).string();
    if (forget) {
        if (const auto gone = attached->remove_decisions(whole); !gone) return context.fail(gone.error());
    } else {
        if (const auto found = databases::Decisions::read(whole); !found) return context.fail(found.error());
        const auto copied_ms =
            copied_at.empty() ? base::Result<std::int64_t>(std::int64_t{0}) : recovery::read_copy_time(copied_at, now_ns() / 1'000'000);
        if (!copied_ms) return context.fail(base::invalid_argument("--copied-at: " + copied_ms.error().message));
        attached->add_decisions(whole, *copied_ms);
    }
    if (const auto written = attached->write(); !written) return context.fail(written.error());
    if (context.json) return context.print({{"decisions", attached->decisions()}});
    if (forget) return say("Decisions in {} are no longer read.\n", whole);
    say("Decisions in {} are read from now on; `indoubtctl branches list` shows the resulting advice.\n", whole);
}

void run_drill(Context& context) {
    // sigwait below handles these, so that the servers shut down cleanly.
    sigset_t ends;
    sigemptyset(&ends);
    for (const int signal : {SIGINT, SIGTERM, SIGHUP}) sigaddset(&ends, signal);
    ::pthread_sigmask(SIG_BLOCK, &ends, nullptr);
    context.message("starting two temporary servers; this takes a few seconds");
    auto stuck = drill::Stuck::start();
    if (!context.take(stuck)) return;
    if (const auto listed = (*stuck)->list(); !listed) return context.fail(listed.error());
    if (context.json)
        context.print({{"databases", {(*stuck)->postgres().name, (*stuck)->mariadb().name}}, {"decisions", (*stuck)->logs().string()}});
    else
        say("Two temporary servers are running, with abandoned transactions. In another terminal, run:\n"
            "\n"
            "  indoubtctl branches list       list the transactions\n"
            "  indoubt --databases            resolve them in the console\n"
            "\n"
            "Press Ctrl+C to end the drill and delete the servers.\n");
    std::fflush(stdout);
    int signal = 0;
    ::sigwait(&ends, &signal);
}

}  // namespace

void add_database_commands(CLI::App& app, Context& context) {
    auto* group = add_group(app, "database", "attach PostgreSQL, MySQL and MariaDB servers to monitor their prepared transactions");
    auto options = std::make_shared<DatabaseOptions>();

    auto* add = group->add_subcommand("add", "attach a server; this changes nothing on the server");
    add->add_option("name", options->server.name, "a name for the server: up to 63 letters, digits, '-', '_' or '.'")
        ->required()
        ->type_name("NAME");
    auto* uri = add->add_option("uri", options->server.uri,
                                "postgresql://USER@HOST/DATABASE, mysql://USER@HOST or mariadb://USER@HOST, without a password")
                    ->type_name("URI");
    auto* service = add->add_option("--service", options->service, "a service name from PostgreSQL's pg_service.conf")
                        ->type_name("NAME")
                        ->excludes(uri);
    auto* file = add->add_option("--option-file", options->option_file, "a MySQL or MariaDB option file")
                     ->type_name("FILE")
                     ->excludes(uri)
                     ->excludes(service);
    add->add_option("--group", options->group, "the option group to read in addition to [client]")->type_name("NAME")->needs(file);
    add->add_option("--environment", options->server.environment, "sandbox, drill, test or production")
        ->type_name("NAME")
        ->capture_default_str();
    add->footer("Passwords are read from the database clients' own files (~/.pgpass, ~/.my.cnf), or prompted for by each command.");
    add->callback([&context, options] { add_database(context, *options); });

    group->add_subcommand("list", "list the attached servers and their numbers of prepared branches")->callback([&context] {
        list_databases(context);
    });

    auto* remove = group->add_subcommand("remove", "detach a server; this changes nothing on the server");
    remove->add_option("name", options->server.name, "the name shown by `database list`")->required()->type_name("NAME");
    remove->callback([&context, options] { remove_database(context, options->server.name); });

    auto* decisions =
        group->add_subcommand("decisions", "read decisions from the log of Narayana, Atomikos or Bitronix, or from a copy of it");
    auto directory = std::make_shared<std::string>();
    auto forget = std::make_shared<bool>(false);
    decisions->add_option("directory", *directory, "a directory that contains the log, at any depth")->required()->type_name("DIR");
    auto copied_at = std::make_shared<std::string>();
    auto* copied = decisions->add_option("--copied-at", *copied_at, "when the log was copied from the transaction manager's machine")
                       ->type_name("TIME");
    decisions->add_flag("--forget", *forget, "stop reading this directory")->excludes(copied);
    decisions->callback([&context, directory, copied_at, forget] { read_decisions(context, *directory, *copied_at, *forget); });

    auto* practise = group->add_subcommand("drill", "start two temporary servers with stuck transactions, for practice");
    practise->footer(
        "Requires the packages postgresql, mariadb-server-core and mariadb-client-core. The servers accept only local connections and stop "
        "when the command exits.");
    practise->callback([&context] { run_drill(context); });
}

}  // namespace indoubt::cli
