// SPDX-License-Identifier: GPL-3.0-or-later
// How a host reaches etcd, and where it keeps what it has learned from it.
#pragma once
#include <compare>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "net/etcd/transaction.h"
#include "net/security/tls.h"

namespace indoubt::etcd {

// A write that etcd has confirmed.
struct Position {
    std::uint64_t epoch = 0;  // 0 before the first contact
    Revision revision = 0;
    friend auto operator<=>(const Position&, const Position&) = default;
};
using Positions = std::map<std::string, Position>;  // by host

struct Settings {
    std::vector<std::string> endpoints = {};  // HOST:PORT of each member
    std::optional<security::TlsTarget> tls = {};
    std::uint64_t identity = 0;                        // of the Indoubt cluster; it selects the key prefix
    std::filesystem::path state_directory = {};        // must exist and survive restarts
    std::function<void(const std::string&)> log = {};  // receives a line when a problem begins or ends
    std::function<Positions()> known_writes = {};      // what the hosts have reported as their last_write(); any thread
};

}  // namespace indoubt::etcd
