// SPDX-License-Identifier: GPL-3.0-or-later
// How a host reaches etcd, and where it keeps what it has learned from it.
#pragma once
#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "net/security/tls.h"

namespace indoubt::etcd {

struct Settings {
    std::vector<std::string> endpoints = {};  // HOST:PORT of each member
    std::optional<security::TlsTarget> tls = {};
    std::uint64_t identity = 0;                        // of the Indoubt cluster; it selects the key prefix
    std::filesystem::path state_directory = {};        // must exist and survive restarts
    std::function<void(const std::string&)> log = {};  // receives a line when a problem begins or ends
};

}  // namespace indoubt::etcd
