// SPDX-License-Identifier: GPL-3.0-or-later
#include "daemon/xa_start.h"

#include <algorithm>

#include "base/text.h"
#include "client/report/own_decisions.h"
#include "xa/databases/survey.h"
#include "xa/databases/terminal_password.h"
#include "xa/takeover/takeover.h"

namespace indoubt {

namespace {

bool wants_password(const base::Error& error) { return error.code == base::ErrorCode::unauthenticated; }

base::Result<> require_server(const std::string& environment) {
    const auto attached = databases::Attached::read(databases::Attached::file());
    if (!attached) return attached.error();
    if (std::ranges::count(attached->servers(), environment, &databases::AttachedServer::environment) > 0) return base::Ok{};
    return base::not_found(
        msg("no database is attached in the environment %1. Attach one with `indoubtctl database add NAME URI`, or start two practice "
            "databases with `indoubtctl database drill`",
            environment));
}

}  // namespace

base::Result<> open_xa_recovery(cluster::ClusterOptions& options) {
    if (auto attached = require_server(options.environment); !attached) return attached;
    auto opened = recovery::open_with_takeover({.environment = options.environment, .ask_clusters = report::own_decisions()},
                                               {options.data_directory});
    if (!opened) return opened.error();
    options.xa = std::move(*opened);
    const auto snapshot = options.xa->refresh();
    if (!snapshot) return snapshot.error();
    for (const Text& warning : (*snapshot)->warnings) options.log_line(cluster::Remark::trouble, warning.english());
    std::vector<databases::AttachedServer> locked;
    for (const recovery::ServerStatus& server : (*snapshot)->servers)
        if (server.error && wants_password(*server.error)) locked.push_back(server.attached);
    if (locked.empty()) return base::Ok{};
    // The process remembers a typed password, so that the recovery never has to ask.
    for (const auto& one : databases::survey(locked, databases::terminal_password))
        if (!one.look && wants_password(one.look.error()))
            options.log_line(
                cluster::Remark::trouble,
                one.attached.name + ": " + one.look.error().message.english() +
                    ". Add the password to ~/.pgpass or a MariaDB or MySQL option file, or start this program in a terminal to "
                    "enter it");
    if (const auto again = options.xa->refresh(); !again) return again.error();
    return base::Ok{};
}

}  // namespace indoubt
