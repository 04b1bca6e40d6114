// SPDX-License-Identifier: GPL-3.0-or-later
// What a cluster is, whether it runs in one process or on several hosts (resources/docs/reference/cluster-file.md). A data directory stores
// it as configuration.json, and a cluster file extends it with the hosts.
#pragma once
#include <cstdint>
#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "base/ids.h"
#include "base/limits.h"
#include "base/result.h"

namespace indoubt::hosts {

inline constexpr int faults_max = 2;

struct Bank {
    std::string bic = {}, name = {};
    friend bool operator==(const Bank&, const Bank&) = default;
};
using Banks = std::map<base::NodeId, Bank>;

struct Configuration {
    std::string name = {};
    std::string environment = "production";
    std::string time_zone = {};  // of business dates; empty: the local time of each host
    std::string protocol = "2pc-pa";
    bool cooperative = false;
    int participants = 3;    // A, B, C and so on
    int faults = 0;          // there are 2F+1 coordinators: T, T2, T3 and so on
    bool colocated = false;  // the additional coordinators run on the participants' nodes
    std::int64_t prepare_timeout_ms = 10000;
    std::int64_t lock_timeout_ms = base::limits::lock_timeout_ms;
    bool demo_accounts = true;                          // new participants open them
    Banks banks = {};                                   // a participant without an entry is a demo bank
    std::map<base::NodeId, std::string> accounts = {};  // the addresses of external accounts, which accounts/factory checks

    // Reads and validates a configuration.json.
    static base::Result<Configuration> read(const std::filesystem::path& file);
    std::string json() const;
    base::Result<> validate() const;

    std::vector<base::NodeId> participant_ids() const;
    Bank bank(base::NodeId participant) const;
    friend bool operator==(const Configuration&, const Configuration&) = default;
};

inline bool opens_demo_accounts_by_default(std::string_view environment) { return environment != "production"; }
Bank demo_bank(base::NodeId participant);
// Removes spaces and completes a BIC to its 11 upper-case characters. validate() checks the result.
Bank typed_bank(std::string_view bic, std::string_view name);
// Parses options of the form NODE=BIC:NAME.
base::Result<Banks> parse_banks(const std::vector<std::string>& options);
// The default number of participants: three, or up to the last bank that is named.
int participants_for(const Banks& banks);

}  // namespace indoubt::hosts
