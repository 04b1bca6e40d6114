// SPDX-License-Identifier: GPL-3.0-or-later
// Broker addresses and credentials, as described in resources/docs/guides/publish-events.md.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "net/security/host_port.h"

namespace indoubt::brokers {

enum class Kind { json_lines, kafka, amqp, redis };

struct Address {
    Kind kind = Kind::json_lines;
    bool tls = false;
    std::string user;
    std::vector<security::HostPort> hosts;  // Redis accepts only one.
    std::string path;                       // the topic, virtual host or stream
    std::string exchange, queue;            // AMQP; the caller checks for the one that it needs
    std::string sasl = "PLAIN";             // Kafka
    int database = 0, replicas = 0;         // Redis; so many replicas must confirm each batch
    bool may_lose_events = false;           // Redis; its settings are not checked
    bool allows_cleartext = false;          // A password may leave this machine without TLS.

    std::string hosts_text() const;  // "HOST:PORT,HOST:PORT"
};

// Parses "-" or SCHEME://[USER@]HOST[:PORT][/PATH][?NAME=VALUE&...]. An address with a password is rejected without being quoted.
base::Result<Address> parse_address(std::string_view text);

// An empty path means that the option was not given.
struct CredentialFiles {
    std::string password, ca, certificate, key;
};

struct Credentials {
    std::string password;
    CredentialFiles files;
};

base::Result<> check_certificate_files(const CredentialFiles& files, bool uses_tls);
// Reads the password, and checks that the files are readable and apply to the address.
base::Result<Credentials> load_credentials(const Address& address, const CredentialFiles& files);

}  // namespace indoubt::brokers
