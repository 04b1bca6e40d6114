// SPDX-License-Identifier: GPL-3.0-or-later
// One libcurl transfer with the timeout, cancellation and trust store that webhooks and SMTP share.
#pragma once
#include <curl/curl.h>

#include <atomic>
#include <memory>
#include <string>

#include "alerts/channels/send.h"

namespace indoubt::channels {

class Transfer {
  public:
    // perform() returns CURLE_ABORTED_BY_CALLBACK soon after `stop` is set.
    Transfer(const std::string& url, const char* protocols, const std::atomic<bool>& stop);

    template <typename Value>
    void set(CURLoption option, Value value) {
        if (m_setup == CURLE_OK) m_setup = curl_easy_setopt(m_curl.get(), option, value);
    }
    // Adds an item to a list option. A transfer has only one list.
    void append(CURLoption option, const std::string& item);
    void clear_list() { m_list.reset(); }  // Call append() before the next transfer.
    // Sends nothing if an option could not be set.
    CURLcode perform() { return m_setup == CURLE_OK ? curl_easy_perform(m_curl.get()) : m_setup; }
    // Instead of perform(): lets `multi` run the transfer. False: an option could not be set, and nothing is sent.
    bool start_in(CURLM* multi) { return m_setup == CURLE_OK && curl_multi_add_handle(multi, m_curl.get()) == CURLM_OK; }
    const CURL* handle() const { return m_curl.get(); }
    template <typename Value>
    Value info(CURLINFO what) const {
        Value value{};
        curl_easy_getinfo(m_curl.get(), what, &value);
        return value;
    }

  private:
    std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> m_list{nullptr, &curl_slist_free_all};
    std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> m_curl{nullptr, &curl_easy_cleanup};
    CURLcode m_setup = CURLE_OK;
};

// The steps of post() before and after the transfer. `json` and `answer` must outlive it.
void prepare_post(Transfer& transfer, const std::string& json, const std::string& content_type, std::string& answer);
Attempt result_of_post(const Transfer& transfer, CURLcode done, const std::string& address, const std::string& answer);

bool is_loopback_url(const std::string& address);
// An http:// URL of another machine has a login, and does not end in #cleartext.
bool exposes_login(const std::string& address);

}  // namespace indoubt::channels
