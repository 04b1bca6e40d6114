// SPDX-License-Identifier: GPL-3.0-or-later
// Creates the files of a cluster on several hosts, and renews its certificates.
#pragma once
#include "net/hosts/cluster_file.h"

namespace indoubt::hosts {

inline constexpr int default_certificate_days = 365;

struct ExternalEtcd {
    std::vector<std::string> endpoints = {};
    std::string ca_file = {}, certificate_file = {}, key_file = {};
};

struct Setup {
    std::filesystem::path directory = {};  // must be new or empty
    std::vector<HostEntry> hosts = {};     // without nodes or roles
    bool etcd = false;                     // whether the first hosts run etcd members
    ExternalEtcd external_etcd = {};
    std::optional<int> gateways = {};
    std::optional<int> participants = {};
    Banks banks = {};
    std::optional<bool> demo_accounts = {};     // by default, only outside production
    std::optional<std::string> time_zone = {};  // this machine's by default
    std::optional<std::string> protocol = {};
    std::string environment = "production";
    std::optional<std::string> name = {};      // the directory's name by default
    std::optional<std::string> identity = {};  // random by default
    int prepare_timeout_ms = 10000;
    std::int64_t lock_timeout_ms = base::limits::lock_timeout_ms;
    bool cooperative = false;
    int certificate_days = default_certificate_days;
    std::map<base::NodeId, std::string> accounts = {};
};

// Parses NAME=ADDRESS[:PORT].
base::Result<HostEntry> parse_host(std::string_view text);

// Places the nodes, and writes the cluster file, the CA, the owner token and a folder for each host. A failure leaves no files.
base::Result<ClusterFile> create_cluster(const Setup& setup, std::int64_t now_ns);

// Writes a new key and certificate to each host's folder, and any other file that the folder lacks. Returns the time of expiry.
base::Result<std::int64_t> renew_certificates(const ClusterFile& cluster, int days, std::int64_t now_ns);
base::Result<std::int64_t> renew_certificate(const ClusterFile& cluster, const HostEntry& host, int days, std::int64_t now_ns);
base::Result<> require_authority(const ClusterFile& cluster);  // Its directory has the key of the CA.

}  // namespace indoubt::hosts
