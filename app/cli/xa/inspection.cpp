// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/xa/inspection.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "cli/common/render.h"
#include "cli/xa/daemon_link.h"
#include "cli/xa/xa_text.h"
#include "client/api/running.h"
#include "client/report/own_decisions.h"
#include "xa/databases/terminal_password.h"
#include "xa/recovery/copy_time.h"
#include "xa/recovery/filter.h"
#include "xa/takeover/takeover.h"

namespace indoubt::cli {

base::Error no_server_attached() {
    return base::not_found(
        "no database is attached. Attach one with `indoubtctl database add NAME URI`, or start two practice servers with `indoubtctl "
        "database drill`");
}

base::Result<std::shared_ptr<recovery::Recovery>> open_recovery(const BranchOptions& options, const databases::Password& password) {
    recovery::Options wanted;
    wanted.password = password;
    wanted.ask_clusters = report::own_decisions(options.clusters);
    for (const std::string& directory : options.decisions) {
        if (const auto logs = databases::Decisions::read(directory); !logs) return logs.error();
        wanted.logs.push_back(directory);
    }
    if (!options.copied_at.empty()) {
        const auto copied = recovery::read_copy_time(options.copied_at, now_ns() / 1'000'000);
        if (!copied) return base::invalid_argument("--copied-at: " + copied.error().message);
        wanted.logs_copied_ms = *copied;
    }
    // A daemon of an earlier version may still be running, with decisions in a data directory that is not the default one.
    std::vector<std::filesystem::path> directories;
    for (const auto& cluster : client::running())
        if (cluster.name == "Databases") directories.emplace_back(cluster.data_directory);
    return recovery::open_with_takeover(std::move(wanted), directories);
}

base::Result<Inspection> inspect(const BranchOptions& options, const databases::Password& password) {
    const auto attached = databases::Attached::read(databases::Attached::file());
    if (!attached) return attached.error();
    if (attached->servers().empty()) return no_server_attached();
    const auto opened = open_recovery(options, password);
    if (!opened) return opened.error();
    const auto snapshot = (*opened)->refresh();
    if (!snapshot) return snapshot.error();
    Inspection inspection{*opened, *snapshot};
    for (const auto& server : inspection.snapshot->servers)
        if (!server.checked) inspection.unchecked.push_back(server.attached.name);
    return inspection;
}

std::optional<Inspection> inspect(Context& context, const BranchOptions& options) {
    BranchOptions named = options;
    const auto clusters = context.targets(false);
    if (!context.take(clusters)) return std::nullopt;
    named.clusters = *clusters;
    auto inspection = inspect(named, databases::terminal_password);
    if (!context.take(inspection)) return std::nullopt;
    for (const Text& warning : inspection->snapshot->warnings) context.message(warning);
    for (const auto& server : inspection->snapshot->servers) {
        if (server.error)
            context.message("the result is incomplete: " + server.attached.name + " is " + failure_word(*server.error) + ": " +
                            server.error->message);
        else if (server.replica)
            context.message(server.attached.name + " is a replica; prepared transactions are listed and resolved at its primary");
    }
    return std::move(*inspection);
}

bool is_prepared(const recovery::Branch& branch) { return branch.state == recovery::BranchState::prepared; }

bool is_prepared(const recovery::Transaction& transaction) {
    return std::ranges::any_of(transaction.branches, [](const auto& branch) { return is_prepared(branch); });
}

bool is_mixed(const recovery::Transaction& transaction) { return !transaction.repaired && !transaction.against().empty(); }

base::Result<const recovery::Transaction*> find_transaction(Context& context, const Inspection& inspection, const BranchOptions& options,
                                                            bool (*wanted)(const recovery::Transaction&)) {
    const std::string& typed = options.id;
    const auto id = id_for_xid(context, typed);
    if (!id) return id.error();
    auto found = recovery::named(inspection.snapshot->transactions, *id);
    const bool mixed = std::ranges::any_of(found, [](const auto* one) { return is_mixed(*one); });
    std::erase_if(found, [&](const auto* one) { return !wanted(*one); });
    const auto is_elsewhere = [&](const auto* one) {
        return std::ranges::count(one->branches, options.server, &recovery::Branch::server) == 0;
    };
    if (!std::ranges::all_of(found, is_elsewhere)) std::erase_if(found, is_elsewhere);
    if (found.size() == 1) return found.front();
    if (found.size() > 1) {
        constexpr std::size_t shown_max = 10;
        std::vector<std::string> ids;
        for (const auto* one : found)
            if (ids.size() < shown_max) ids.push_back(one->id + " at " + one->branches.front().server);
        return base::invalid_argument("several transactions match " + typed + "; give one of their ids, or --server: " + join(ids, ", ") +
                                      (found.size() > shown_max ? ", ..." : ""));
    }
    if (!inspection.unchecked.empty())
        return base::failed_precondition(typed + " was not found, but it may be prepared at " + join(inspection.unchecked, ", "));
    return base::not_found("no prepared transaction has the id " + typed +
                           (mixed ? ": it finished with a mixed outcome; see `indoubtctl branches list`"
                                  : "; `indoubtctl branches history` shows finished transactions"));
}

}  // namespace indoubt::cli
