// SPDX-License-Identifier: GPL-3.0-or-later
// The credential options of the commands that connect to a broker.
#pragma once
#include <CLI/CLI.hpp>

#include "messaging/brokers/address.h"

namespace indoubt::cli {

inline void add_broker_options(CLI::App& command, brokers::CredentialFiles& files) {
    command.add_option("--password-file", files.password, "a file with the password for the broker")->type_name("FILE");
    command.add_option("--ca-file", files.ca, "the CA certificates that verify the broker (default: the system's)")->type_name("FILE");
    command.add_option("--cert-file", files.certificate, "a client certificate for the broker, in PEM format")->type_name("FILE");
    command.add_option("--key-file", files.key, "the private key of the client certificate")->type_name("FILE");
}

}  // namespace indoubt::cli
