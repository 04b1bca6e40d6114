// SPDX-License-Identifier: GPL-3.0-or-later
// The one line on stdout that tells scripts where the cluster is. Stable keys; more may be added.
#pragma once
#include <string>

#include "events/record.h"

namespace indoubt {

// {"ready":true,"name":..,"environment":..,"address":..,"uri":..,"token_file":..,"data":..,"protocol":..,"nodes":["T","A",..],"pid":..}
// and "metrics":"http://127.0.0.1:9464/metrics" where Prometheus may ask, and "http":"http://127.0.0.1:8080" with --http.
// `address` is for --connect, `uri` the same for gRPC libraries.
std::string daemon_ready_line(const events::ClusterShape& shape, const std::string& address, const std::string& token_file, const std::string& data,
                              const std::string& page, const std::string& http, bool json);

std::string metrics_page(const std::string& address, bool tls);  // its URL; empty without an address

}  // namespace indoubt
