// SPDX-License-Identifier: GPL-3.0-or-later
// The address of an accounts service. Internal to remote.
#pragma once
#include "net/transport/service_channel.h"

namespace indoubt::remote {

struct Address {
    security::HostPort server;
    std::optional<transport::ServiceTls> tls = {};  // absent only for a loopback address without parameters

    static base::Result<Address> parse(std::string_view text);
    base::Result<> verify_files() const;
};

}  // namespace indoubt::remote
