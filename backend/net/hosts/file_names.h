// SPDX-License-Identifier: GPL-3.0-or-later
// The files that `indoubtctl cluster init` writes.
#pragma once

namespace indoubt::hosts::file_names {

inline constexpr const char* cluster = "cluster.json";
inline constexpr const char* ca = "ca.pem";
inline constexpr const char* ca_key = "ca.key";
inline constexpr const char* owner_token = "owner.token";
inline constexpr const char* identity = "host.pem";
inline constexpr const char* etcd_config = "etcd.yaml";
inline constexpr const char* etcd_ca = "etcd-ca.pem";
inline constexpr const char* etcd_identity = "etcd-client.pem";

}  // namespace indoubt::hosts::file_names
