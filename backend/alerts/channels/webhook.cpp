// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>

#include "alerts/channels/send.h"
#include "alerts/channels/transfer.h"
#include "base/text.h"

namespace indoubt::channels {

Attempt post(const std::string& address, const std::string& json, const std::atomic<bool>& stop) {
    Transfer transfer(address, "http,https", stop);
    transfer.append(CURLOPT_HTTPHEADER, "Content-Type: application/json");
    transfer.set(CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(json.size()));
    transfer.set(CURLOPT_POSTFIELDS, json.c_str());
    transfer.set(CURLOPT_USERAGENT, "indoubt");
    const CURLcode done = transfer.perform();
    if (done == CURLE_ABORTED_BY_CALLBACK) return {base::unavailable(msg("webhook: the cluster is stopping"))};
    if (done != CURLE_OK) return {base::unavailable(msg("webhook: %1", curl_easy_strerror(done)))};  // The URL may hold a secret.
    const auto status = transfer.info<long>(CURLINFO_RESPONSE_CODE);
    if (status >= 200 && status <= 299) return {base::Ok{}};
    const std::chrono::seconds delay(transfer.info<curl_off_t>(CURLINFO_RETRY_AFTER));  // libcurl converts a date to seconds.
    if (delay.count() <= 0) return {base::unavailable(msg("webhook: the server returned HTTP status %1", status))};
    return {base::unavailable(msg("webhook: the server returned HTTP status %1 and asked for a retry after %2 s", status, delay.count())),
            std::min(delay, retry_after_max)};
}

std::string alertmanager_url(const std::string& address) {
    const auto path = std::min(address.find_first_of("/?#", address.find("://") + 3), address.size());
    return path + 1 < address.size() ? address : address.substr(0, path) + "/api/v2/alerts";
}

}  // namespace indoubt::channels
