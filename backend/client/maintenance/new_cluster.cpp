// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/maintenance/new_cluster.h"

#include <chrono>
#include <future>

#include "accounts/factory/factory.h"
#include "client/api/contexts.h"
#include "net/security/files.h"
#include "net/security/token.h"
#include "storage/backup/backup.h"
#include "storage/disk/directory_files.h"
#include "xa/databases/address.h"

namespace indoubt::maintenance {
namespace {

base::Result<> test_address(base::NodeId node, const std::string& address, const std::stop_token& stop) {
    std::promise<ports::AccountsAnswer> promise;
    auto answer = promise.get_future();
    const auto accounts = factory::open({.address = address,
                                         .ids = {0, node},
                                         .answered = [&promise](ports::AccountsAnswer one) { promise.set_value(std::move(one)); },
                                         .waiting = [](const ports::AccountsWait&) {},
                                         .install = false});
    if (!accounts) return accounts.error();
    (*accounts)->call({.method = ports::AccountsMethod::recover});
    while (answer.wait_for(std::chrono::milliseconds(50)) != std::future_status::ready)
        if (stop.stop_requested()) return base::unavailable(msg("the request was cancelled"));
    // A database that lacks the tables reports a mismatch. The first start creates them.
    const ports::AccountsAnswer result = answer.get();
    return result.failed && !result.mismatch ? base::unavailable(result.text) : base::Result<>(base::Ok{});
}

std::string with_backslashes(const std::string& password, char special) {
    std::string escaped;
    for (const char letter : password) escaped += letter == special || letter == '\\' ? std::string{'\\', letter} : std::string{letter};
    return escaped;
}

// Writes passwords in the databases' own file formats, and deletes the files again unless they are kept.
class PasswordFiles {
  public:
    PasswordFiles() = default;
    PasswordFiles(const PasswordFiles&) = delete;
    PasswordFiles& operator=(const PasswordFiles&) = delete;
    ~PasswordFiles() {
        for (std::error_code ignored; const auto& file : m_files) std::filesystem::remove(file, ignored);
    }
    void keep() { m_files.clear(); }

    // Adds the file to the address.
    base::Result<> add(std::string& address, const std::string& password) {
        const bool postgres = address.starts_with("postgres");
        if (!postgres && !address.starts_with("mysql://") && !address.starts_with("mariadb://"))
            return base::invalid_argument(msg("a password needs a postgresql://, mysql:// or mariadb:// address"));
        const std::string parameter = postgres ? "passfile=" : "defaults-file=";
        if (address.find(parameter) != std::string::npos) return base::invalid_argument(msg("the address already names a password file"));
        if (password.find_first_of("\r\n") != std::string::npos) return base::invalid_argument(msg("the password contains a line break"));
        const auto name = security::make_identity();
        if (!name) return name.error();
        const auto folder = client::contexts_file().parent_path() / "passwords";
        if (auto made = security::make_private_directory(folder); !made) return made;
        const auto& file = m_files.emplace_back(folder / std::to_string(*name));
        address += (address.find('?') == std::string::npos ? "?" : "&") + parameter + databases::escaped(file);
        return security::write_private_file(file, postgres ? "*:*:*:*:" + with_backslashes(password, ':') + "\n"
                                                           : "[client]\npassword=\"" + with_backslashes(password, '"') + "\"\n");
    }

  private:
    std::vector<std::filesystem::path> m_files;
};

// Returns the configuration with the password files in its addresses.
base::Result<hosts::Configuration> connected(hosts::Configuration configuration, const Passwords& passwords, PasswordFiles& files,
                                             const std::stop_token& stop) {
    const auto of_bank = [](base::NodeId node, const base::Error& error) {
        return base::Error{error.code, msg("accounts of %1: %2", node.name(), error.message)};
    };
    for (const auto& [node, password] : passwords)
        if (const auto added = files.add(configuration.accounts[node], password); !added) return of_bank(node, added.error());
    configuration.accounts = factory::with_verified_tls(configuration.accounts);
    if (auto usable = factory::check_cluster(configuration.accounts, configuration.participants, configuration.protocol); !usable)
        return usable.error();
    for (const auto& [node, address] : configuration.accounts)
        if (const auto works = test_address(node, address, stop); !works) return of_bank(node, works.error());
    return configuration;
}

}  // namespace

base::Result<> test_accounts(const hosts::Configuration& configuration, const std::stop_token& stop, const Passwords& passwords) {
    PasswordFiles files;
    const auto tested = connected(configuration, passwords, files, stop);
    return tested ? base::Result<>(base::Ok{}) : tested.error();
}

base::Result<> create_cluster(const hosts::Configuration& configuration, const std::filesystem::path& directory,
                              const std::stop_token& stop, const Passwords& passwords) {
    if (auto valid = configuration.validate(); !valid) return valid;
    PasswordFiles files;
    const auto tested = connected(configuration, passwords, files, stop);
    if (!tested) return tested.error();
    if (auto made = backup::make_empty(directory); !made) return made;
    auto stored = store_change(*tested, directory);
    if (stored) files.keep();
    return stored;
}

base::Result<hosts::Plan<hosts::Configuration>> plan_change(const std::filesystem::path& directory, const hosts::Change& change) {
    const auto has = [&](const std::filesystem::path& name) {
        std::error_code error;
        return std::filesystem::exists(directory / name, error);
    };
    if (has(storage::manifest_file)) return base::failed_precondition(msg("%1 is a backup, which cannot be changed", directory.string()));
    if (has(storage::host_marker) || (directory.filename() == "gateway" && has(std::filesystem::path("..") / storage::host_marker)))
        return base::failed_precondition(
            msg("%1 belongs to one host; use the directory that `indoubtctl cluster init` created", directory.string()));
    if (!has(storage::configuration_file))
        return base::not_found(
            msg("%1 is not the directory of a cluster, or the cluster has not been started since its upgrade", directory.string()));
    const auto before = hosts::Configuration::read(directory / storage::configuration_file);
    if (!before) return before.error();
    return hosts::plan_change(*before, change);
}

base::Result<> store_change(const hosts::Configuration& after, const std::filesystem::path& directory) {
    return security::write_private_file(directory / storage::configuration_file, after.json());
}

}  // namespace indoubt::maintenance
