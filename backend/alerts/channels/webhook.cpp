// SPDX-License-Identifier: GPL-3.0-or-later
#include <curl/curl.h>

#include <memory>
#include <mutex>

#include "alerts/channels/send.h"
#include "base/text.h"

namespace indoubt::channels {

namespace {

std::size_t read_nothing(char*, std::size_t size, std::size_t count, void*) { return size * count; }

int ask_stop(void* stop, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
    return static_cast<const std::atomic<bool>*>(stop)->load() ? 1 : 0;  // 1 ends the transfer
}

// Loopback addresses must bypass a proxy that is set in the environment.
bool is_local(const std::string& address) {
    const std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> url(curl_url(), &curl_url_cleanup);
    char* host = nullptr;
    if (!url || curl_url_set(url.get(), CURLUPART_URL, address.c_str(), 0) != CURLUE_OK ||
        curl_url_get(url.get(), CURLUPART_HOST, &host, 0) != CURLUE_OK)
        return false;
    const std::string name(host);
    curl_free(host);
    return name == "localhost" || name == "[::1]" || name.starts_with("127.");
}

}  // namespace

base::Result<> post(const std::string& address, const Message& message, const std::atomic<bool>& stop) {
    static std::once_flag once;
    std::call_once(once, [] { curl_global_init(CURL_GLOBAL_DEFAULT); });
    const std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> curl(curl_easy_init(), &curl_easy_cleanup);
    if (!curl) return base::Error{base::ErrorCode::internal, msg("webhook: cannot initialise the HTTP library")};
    const std::string json = as_json(message);
    const std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> headers(curl_slist_append(nullptr, "Content-Type: application/json"),
                                                                              &curl_slist_free_all);
    const auto set = [&](CURLoption option, auto value) { curl_easy_setopt(curl.get(), option, value); };
    set(CURLOPT_URL, address.c_str());
    set(CURLOPT_PROTOCOLS_STR, "http,https");
    if (is_local(address)) set(CURLOPT_PROXY, "");
    set(CURLOPT_HTTPHEADER, headers.get());
    set(CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(json.size()));
    set(CURLOPT_POSTFIELDS, json.c_str());
    set(CURLOPT_USERAGENT, "indoubt");
    set(CURLOPT_TIMEOUT, static_cast<long>(answer_most_s));
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_WRITEFUNCTION, &read_nothing);
    set(CURLOPT_NOPROGRESS, 0L);
    set(CURLOPT_XFERINFOFUNCTION, &ask_stop);
    set(CURLOPT_XFERINFODATA, const_cast<std::atomic<bool>*>(&stop));
    const CURLcode done = curl_easy_perform(curl.get());
    if (done == CURLE_ABORTED_BY_CALLBACK) return base::unavailable(msg("webhook: the cluster is stopping"));
    if (done != CURLE_OK)
        return base::unavailable(msg("webhook: %1", curl_easy_strerror(done)));  // without the address: it may hold a secret
    long status = 0;
    curl_easy_getinfo(curl.get(), CURLINFO_RESPONSE_CODE, &status);
    if (status < 200 || status > 299) return base::unavailable(msg("webhook: the server returned HTTP status %1", status));
    return base::Ok{};
}

}  // namespace indoubt::channels
