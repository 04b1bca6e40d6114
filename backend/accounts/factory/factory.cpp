// SPDX-License-Identifier: GPL-3.0-or-later
#include "accounts/factory/factory.h"

#include <algorithm>

#include "accounts/remote/remote_accounts.h"
#include "accounts/sql/sql_accounts.h"
#include "base/utf8.h"
#include "engine/runtime/external_accounts.h"
#include "xa/databases/verified_tls.h"

namespace indoubt::factory {
namespace {

constexpr std::size_t address_bytes_max = 1000;  // The addresses of all participants are stored in one log record.

bool is_service(std::string_view address) { return address.starts_with("grpc://"); }

bool is_database(std::string_view address) {
    const auto schemes = {"postgresql://", "postgres://", "mariadb://", "mysql://"};
    return std::ranges::any_of(schemes, [&](const char* scheme) { return address.starts_with(scheme); });
}

base::Result<> check_address_of(base::NodeId node, const std::string& address) {
    const auto checked = check_address(address);
    return checked ? checked : base::invalid_argument(msg("accounts of %1: %2", node.name(), checked.error().message));
}

bool may_contain_password(std::string_view argument) {
    const std::size_t at = argument.rfind('@');
    return argument.find("://") != argument.npos || argument.find("password=") != argument.npos ||
           (at != argument.npos && argument.find(':') < at);
}

}  // namespace

base::Result<> check_address(const std::string& address) {
    if (address.size() > address_bytes_max) return base::invalid_argument(msg("the address is longer than %1 bytes", address_bytes_max));
    if (!base::valid_utf8(address)) return base::invalid_argument(msg("the address is not valid UTF-8"));
    if (is_service(address)) return remote::check_address(address);
    if (is_database(address)) return sql::check_address(address);
    return base::invalid_argument(msg("the address must begin with grpc://, postgresql://, mariadb:// or mysql://"));
}

base::Result<std::unique_ptr<ports::Accounts>> open(adapter::Settings settings) {
    if (const auto checked = check_address(settings.address); !checked) return checked.error();
    return is_service(settings.address) ? remote::open(std::move(settings)) : sql::open(std::move(settings));
}

base::Result<Addresses> parse_options(const std::vector<std::string>& options) {
    Addresses addresses;
    for (const std::string& option : options) {
        const std::size_t equals = option.find('=');
        const auto node = base::NodeId::parse(option.substr(0, equals));
        if (!node || equals == option.npos)
            return base::invalid_argument(msg("accounts: expected NODE=URI, such as B=grpc://127.0.0.1:50051"));
        const auto [entry, added] = addresses.emplace(*node, option.substr(equals + 1));
        if (!added) return base::invalid_argument(msg("accounts: node %1 is given twice", node->name()));
        if (const auto checked = check_address_of(*node, entry->second); !checked) return checked.error();
    }
    return addresses;
}

Addresses with_verified_tls(Addresses addresses, Addresses present) {
    for (auto& [node, address] : addresses) address = databases::with_verified_tls(address, present[node]);
    return addresses;
}

base::Result<> check_cluster(const Addresses& addresses, int participants, std::string_view protocol) {
    const std::string last(1, static_cast<char>('A' + std::clamp(participants, 1, base::limits::participants_max) - 1));
    for (const auto& [node, address] : addresses) {
        if (const std::string name = node.name(); name.size() != 1 || name < "A" || name > last)
            return base::invalid_argument(msg("accounts: %1 is not a participant; the participants are A to %2", name, last));
        if (auto checked = check_address_of(node, address); !checked) return checked;
        if (auto works = runtime::check_external_protocol(protocol, node); !works) return works;
    }
    return base::Ok{};
}

std::string hide_addresses(std::string message, const std::vector<std::string>& arguments) {
    for (std::string_view argument : arguments) {
        if (!may_contain_password(argument)) continue;
        if (argument.starts_with("--")) argument.remove_prefix(argument.find('=') + 1);
        constexpr std::string_view hidden = "(hidden)";
        for (auto at = message.find(argument); !argument.empty() && at != message.npos; at = message.find(argument, at + hidden.size()))
            message.replace(at, argument.size(), hidden);
    }
    return message;
}

}  // namespace indoubt::factory
