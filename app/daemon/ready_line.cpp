// SPDX-License-Identifier: GPL-3.0-or-later
#include "daemon/ready_line.h"

#include <unistd.h>

#include <nlohmann/json.hpp>

#include "net/security/address.h"

namespace indoubt {

std::string metrics_page(const std::string& address, bool tls) { return address.empty() ? "" : (tls ? "https://" : "http://") + address + "/metrics"; }

std::string daemon_ready_line(const events::ClusterShape& shape, const std::string& address, const std::string& token_file, const std::string& data, const std::string& page, const std::string& http, bool json) {
    if (!json)
        return "ready: " + shape.name + " (" + shape.environment + ", " + std::to_string(shape.members.size()) + (shape.members.size() == 1 ? " node, " : " nodes, ") + shape.protocol.name + ") at " + address +
               ", token in " + token_file + (page.empty() ? "" : ", metrics at " + page) + (http.empty() ? "" : ", HTTP at " + http);
    nlohmann::ordered_json line;
    line["ready"] = true;
    line["name"] = shape.name;
    line["environment"] = shape.environment;
    line["address"] = address;
    line["uri"] = security::uri_of(address);
    line["token_file"] = token_file;
    line["data"] = data;
    line["protocol"] = shape.protocol.name;
    auto& nodes = line["nodes"] = nlohmann::ordered_json::array();
    for (const auto& member : shape.members) nodes.push_back(member.node.name());
    line["pid"] = ::getpid();
    if (!page.empty()) line["metrics"] = page;
    if (!http.empty()) line["http"] = http;
    return line.dump();
}

}  // namespace indoubt
