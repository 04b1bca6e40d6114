// SPDX-License-Identifier: GPL-3.0-or-later
// Checks the addresses of external accounts, and opens the adapter for an address's scheme. No error repeats an address, because a
// malformed one may contain a password.
#pragma once
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "accounts/adapter/adapter.h"
#include "base/result.h"

namespace indoubt::factory {

using Addresses = std::map<base::NodeId, std::string>;

base::Result<> check_address(const std::string& address);  // without I/O
base::Result<std::unique_ptr<ports::Accounts>> open(adapter::Settings settings);

// Parses options of the form NODE=URI, and checks their addresses.
base::Result<Addresses> parse_options(const std::vector<std::string>& options);
// Gives verified TLS to those that are not among the `present` ones (xa/databases/verified_tls.h).
Addresses with_verified_tls(Addresses addresses, Addresses present = {});
// Checks that these participants can use the addresses with the cluster's default protocol.
base::Result<> check_cluster(const Addresses& addresses, int participants, std::string_view protocol);
// Removes the arguments that may contain a password from an error message of a command-line parser.
std::string hide_addresses(std::string message, const std::vector<std::string>& arguments);

}  // namespace indoubt::factory
