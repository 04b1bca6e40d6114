// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/examine/setting_findings.h"

#include "alerts/rules/book.h"
#include "base/reason_code.h"
#include "base/shell_command.h"
#include "messaging/subscriptions/file.h"
#include "net/security/files.h"
#include "net/security/token.h"
#include "payments/risk/rule_set.h"
#include "payments/types/file.h"
#include "service/convert/users_file.h"
#include "service/host/setting_check.h"
#include "storage/disk/directory_files.h"

namespace indoubt::cluster {
namespace {

using backup::Commands;
using backup::operator+;  // NOLINT(misc-unused-using-decls): Commands is a standard type, so lookup by arguments does not find it.

// Reads an existing file with the function that loads it.
base::Result<> check_setting_loads(const std::filesystem::path& path) {
    const auto outcome = [](const auto& read) { return read ? base::Result<>(base::Ok{}) : read.error(); };
    const std::string name = path.filename();
    if (name == storage::users_file) return outcome(operators::read_users_file(path.parent_path()));
    if (name == storage::feed_key_file) return outcome(security::read_token_file(path));
    constexpr std::size_t bytes_max = 64 << 20;
    const auto text = security::read_private_file(path, bytes_max, security::Holds::settings);
    if (!text) return text.error();
    if (name == storage::risk_file) return outcome(risk::read_rules(*text));
    if (name == storage::types_file) return outcome(types::read_types(*text, types::built_in()));
    return name == rules::book_file ? outcome(rules::read_book(*text)) : outcome(subscriptions::parse_file(*text));
}

rpcs::Remedy put_back_setting(const std::filesystem::path& path) {
    return {"put-back",
            msg("If you have the latest version in the directory COPY, which may be a backup, put it back."),
            {base::command_text("install -m 600 COPY/{} {} --backup=numbered", path.filename(), path)}};
}

Text loss_of_setting(const std::string& name) {
    if (name == storage::feed_key_file) return msg("the accounts' ids in the event feed, so consumers must rebuild their books");
    if (name == storage::users_file) return msg("the later changes to users, including removals, until you repeat them");
    return msg("the changes that this version of %1 lacks, until you repeat them", name);
}

std::vector<rpcs::Remedy> remedies_for_difference(const Site& site, const std::filesystem::path& path, bool is_in_review) {
    const std::string name = path.filename();
    std::vector remedies{put_back_setting(path)};
    if (site.running && (name == storage::risk_file || name == storage::types_file))
        remedies.push_back({"load",
                            msg("If you have the file that was loaded, load it again."),
                            {std::string("indoubtctl ") + (name == storage::risk_file ? "risk" : "type") + " load FILE --reason TEXT"}});
    if (is_in_review)
        remedies.push_back({"accept",
                            msg("Otherwise, accept the setting as it is."),
                            {base::command_text("indoubtctl recovery accept {} --reason TEXT", name)},
                            loss_of_setting(name)});
    else
        remedies.push_back({"start",
                            msg("Otherwise, start the cluster again, and then accept the setting. What depends on it waits until then."),
                            site.stop() + site.start(), loss_of_setting(name)});
    return remedies;
}

}  // namespace

void examine_setting_files(const Site& site, const std::filesystem::path& folder, const LoggedSettings& logged, rpcs::Findings& findings) {
    for (const std::string_view file : operators::guarded_files) {
        const std::string name(file), path = folder / file;
        std::error_code code;
        const auto loads = std::filesystem::exists(path, code) ? check_setting_loads(path) : base::Ok{};
        if (loads) {
            const auto known = logged.newest(name);
            if (const std::string digest = operators::setting_file_digest(name, path); known && !operators::matches_log(digest, *known))
                backup::add_finding(findings, FindingKind::setting, name, operators::difference_text(digest, *known, path),
                                    remedies_for_difference(site, path, logged.is_in_review(name)));
            else if (logged.is_in_review(name))
                backup::add_finding(findings, FindingKind::setting, name,
                                    msg("%1 has changed, and the cluster has not loaded it yet", name),
                                    {{"wait", msg("The cluster loads it within a few seconds."), {"sleep 1"}}});
        } else if (loads.error().code == base::ErrorCode::permission_denied) {
            backup::add_finding(findings, FindingKind::permission, name, loads.error().message, {permit_file(path)});
        } else {
            // A parser's message may quote a secret.
            const Text problem = loads.error().reason == base::ReasonCode::data_too_new ? loads.error().message
                                                                                        : msg("%1 is damaged, and cannot be loaded", path);
            backup::add_finding(
                findings, FindingKind::setting_damaged, name, problem,
                {put_back_setting(path),
                 {"discard", msg("Otherwise, move the file away."), Site{folder}.set_aside({name}), loss_of_setting(name)}});
        }
    }
}

void add_value_finding(const Site& site, const events::Safeguard& logged, const Text& problem, rpcs::Findings& findings) {
    backup::add_finding(
        findings, FindingKind::setting, logged.name, problem,
        {{"start", msg("Start the cluster with its earlier value. To change the value on purpose, give the new one instead."),
          site.stop() + site.start(base::ShellCommand(" --{} {}", logged.name, logged.value))}});
}

void add_configuration_finding(const Site& site, FindingKind kind, const Text& problem, rpcs::Findings& findings) {
    const auto path = site.data / storage::configuration_file;
    std::vector remedies{put_back_setting(path)};
    if (std::error_code code; std::filesystem::exists(path, code))
        remedies.push_back({"discard",
                            msg("Otherwise, move the file away. A start then takes the name, the environment and the banks from the logs."),
                            site.set_aside({storage::configuration_file}),
                            msg("the other stored options, such as the protocol and the timeouts, until you give them again")});
    else
        remedies.push_back({"start", msg("Otherwise, start the cluster with the options that the message names."),
                            site.start(base::ShellCommand(" OPTIONS"))});
    backup::add_finding(findings, kind, storage::configuration_file, problem, std::move(remedies));
}

}  // namespace indoubt::cluster
