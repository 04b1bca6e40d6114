// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/channels/transfer.h"

#include <cstdlib>
#include <mutex>

#include "alerts/channels/send.h"

namespace indoubt::channels {

namespace {

std::size_t read_nothing(char*, std::size_t size, std::size_t count, void*) { return size * count; }

int ask_stop(void* stop, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
    return static_cast<const std::atomic<bool>*>(stop)->load() ? 1 : 0;  // 1 ends the transfer
}

}  // namespace

bool exposes_login(const std::string& address) {
    constexpr std::string_view scheme = "http://";
    return address.starts_with(scheme) && address.find('@') < address.find_first_of("/?#", scheme.size()) &&
           !address.ends_with("#cleartext") && !is_loopback_url(address);
}

bool is_loopback_url(const std::string& address) {
    const std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> url(curl_url(), &curl_url_cleanup);
    char* host = nullptr;
    if (!url || curl_url_set(url.get(), CURLUPART_URL, address.c_str(), 0) != CURLUE_OK ||
        curl_url_get(url.get(), CURLUPART_HOST, &host, 0) != CURLUE_OK)
        return false;
    const std::string name(host);
    curl_free(host);
    return name == "localhost" || name == "[::1]" || (name.starts_with("127.") && name.find_first_not_of("0123456789.") == name.npos);
}

Transfer::Transfer(const std::string& url, const char* protocols, const std::atomic<bool>& stop) {
    static std::once_flag once;
    std::call_once(once, [] { curl_global_init(CURL_GLOBAL_DEFAULT); });
    m_curl.reset(curl_easy_init());
    if (!m_curl) m_setup = CURLE_FAILED_INIT;
    set(CURLOPT_URL, url.c_str());
    set(CURLOPT_PROTOCOLS_STR, protocols);
    if (is_loopback_url(url)) set(CURLOPT_PROXY, "");  // Bypass a proxy that is set in the environment.
    if (const char* authorities = std::getenv("SSL_CERT_FILE"); authorities && *authorities) set(CURLOPT_CAINFO, authorities);
    set(CURLOPT_TIMEOUT, static_cast<long>(answer_most_s));
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_WRITEFUNCTION, &read_nothing);
    set(CURLOPT_NOPROGRESS, 0L);
    set(CURLOPT_XFERINFOFUNCTION, &ask_stop);
    set(CURLOPT_XFERINFODATA, &stop);
}

void Transfer::append(CURLoption option, const std::string& item) {
    curl_slist* head = curl_slist_append(m_list.get(), item.c_str());
    if (!head) m_setup = CURLE_OUT_OF_MEMORY;
    if (!m_list) m_list.reset(head);
    set(option, head);
}

}  // namespace indoubt::channels
