// SPDX-License-Identifier: GPL-3.0-or-later
#include "messaging/delivery/webhook_sink.h"

#include <absl/strings/escaping.h>
#include <absl/strings/match.h>
#include <absl/strings/str_split.h>
#include <openssl/hmac.h>

#include <array>
#include <thread>

#include "alerts/channels/send.h"
#include "alerts/channels/transfer.h"
#include "base/bounded_read.h"
#include "base/utf8.h"

namespace indoubt::delivery {
namespace {

using SigningKeys = std::vector<std::string>;

base::Result<SigningKeys> signing_keys(const std::string& secrets) {
    constexpr std::size_t key_bytes_min = 24, key_bytes_max = 64, keys_max = 2;
    const base::Error invalid = base::invalid_argument(
        msg("a webhook needs a secret: whsec_ and 24 to 64 random bytes in base64. Two are allowed while you replace one"));
    if (secrets.size() > webhook_text_bytes_max) return invalid;
    SigningKeys keys;
    for (auto secret : absl::StrSplit(secrets, absl::ByAnyChar(" \t\r\n"), absl::SkipEmpty())) {
        std::string& key = keys.emplace_back();
        if (!absl::ConsumePrefix(&secret, "whsec_") || !absl::Base64Unescape(secret, &key) || key.size() < key_bytes_min ||
            key.size() > key_bytes_max)
            return invalid;
    }
    if (keys.empty() || keys.size() > keys_max) return invalid;
    return keys;
}

std::string signature(const std::string& key, const std::string& content) {
    std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
    unsigned size = 0;
    const std::vector<unsigned char> bytes(content.begin(), content.end());
    const auto* done = HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()), bytes.data(), bytes.size(), digest.data(), &size);
    INDOUBT_CHECK(done != nullptr, "out of memory");
    return "v1," + absl::Base64Escape(std::string(digest.begin(), digest.begin() + size));
}

// Empty if the URL is invalid or lacks that part.
std::string url_part(const std::string& text, CURLUPart part) {
    const std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> url(curl_url(), &curl_url_cleanup);
    char* found = nullptr;
    if (!url || curl_url_set(url.get(), CURLUPART_URL, text.c_str(), 0) != CURLUE_OK ||
        curl_url_get(url.get(), part, &found, 0) != CURLUE_OK)
        return {};
    return std::unique_ptr<char, decltype(&curl_free)>(found, &curl_free).get();
}

class WebhookSink final : public Sink {
  public:
    WebhookSink(std::string url, SigningKeys keys, const TlsFiles& files) : m_url(std::move(url)), m_keys(std::move(keys)) {
        constexpr long timeout_s = 20;
        m_transfer.set(CURLOPT_TIMEOUT, timeout_s);
        m_transfer.set(CURLOPT_XFERINFOFUNCTION, &WebhookSink::gives_up);
        m_transfer.set(CURLOPT_XFERINFODATA, this);
        for (const auto& [option, path] :
             {std::pair(CURLOPT_CAINFO, &files.ca), {CURLOPT_SSLCERT, &files.certificate}, {CURLOPT_SSLKEY, &files.key}})
            if (!path->empty()) m_transfer.set(option, path->c_str());
        if (!files.ca.empty()) m_transfer.set(CURLOPT_CAPATH, nullptr);
    }

    std::size_t events_per_send() const override { return 1; }

    base::Result<> send(std::span<const outbox::Event>& events, const WhileWaiting& while_waiting) override {
        m_while_waiting = while_waiting;
        for (; !events.empty(); events = events.subspan(1)) {
            set_headers(events.front());
            const channels::Attempt attempt = channels::post_with(m_transfer, m_url, events.front().json);
            if (attempt.result) continue;
            const auto retry_at = std::chrono::steady_clock::now() + attempt.retry_after;
            while (std::chrono::steady_clock::now() < retry_at && while_waiting(attempt.result.error().message))
                std::this_thread::sleep_for(std::chrono::milliseconds(100));
            return attempt.result;
        }
        return base::Ok{};
    }

  private:
    static int gives_up(void* self, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
        return static_cast<WebhookSink*>(self)->m_while_waiting({}) ? 0 : 1;
    }

    // An event's id has no full stop, which separates the signed parts.
    void set_headers(const outbox::Event& event) {
        const std::string timestamp = std::to_string(std::time(nullptr)), content = event.id + "." + timestamp + "." + event.json;
        std::string signatures;
        for (const std::string& key : m_keys) signatures += " " + signature(key, content);
        m_transfer.clear_list();
        for (const std::string& header : {"webhook-id: " + event.id, "webhook-timestamp: " + timestamp, "webhook-signature:" + signatures})
            m_transfer.append(CURLOPT_HTTPHEADER, header);
    }

    const std::string m_url;
    const SigningKeys m_keys;
    WhileWaiting m_while_waiting;
    const std::atomic<bool> m_never = false;  // gives_up() replaces this flag.
    channels::Transfer m_transfer{m_url, "http,https", m_never};
};

}  // namespace

bool is_webhook_url(std::string_view text) {
    return absl::StartsWithIgnoreCase({text.data(), text.size()}, "https://") ||
           absl::StartsWithIgnoreCase({text.data(), text.size()}, "http://");
}

base::Result<> check_webhook(const outbox::Webhook& webhook) {
    const std::string& url = webhook.url;
    if (url.size() > webhook_text_bytes_max || url.find('\0') != std::string::npos || !is_webhook_url(url) || webhook_origin(url).empty())
        return base::invalid_argument(
            msg("a webhook needs a URL such as https://shop.example.com/webhook, of at most %1 bytes", webhook_text_bytes_max));
    if (url_part(url, CURLUPART_SCHEME) != "https" && !channels::is_loopback_url(url))
        return base::invalid_argument(msg("a webhook on another machine needs https://"));
    if (!url_part(url, CURLUPART_PASSWORD).empty())
        return base::invalid_argument(msg("a webhook URL must not contain a password; the signature authenticates each request"));
    const auto keys = signing_keys(webhook.secret);
    return keys ? base::Result<>(base::Ok{}) : keys.error();
}

std::string webhook_origin(const std::string& url) {
    const std::string host = url_part(url, CURLUPART_HOST), port = url_part(url, CURLUPART_PORT);
    return host.empty() || !base::valid_utf8(host) ? "" : url_part(url, CURLUPART_SCHEME) + "://" + host + (port.empty() ? "" : ":" + port);
}

base::Result<std::string> read_webhook_secret(const std::string& path) {
    auto secret = base::read_file(path, webhook_text_bytes_max);
    if (!secret) return secret;
    if (secret->starts_with("\xEF\xBB\xBF")) secret->erase(0, 3);
    if (secret->find('\0') != std::string::npos) return base::invalid_argument(msg("%1 must be saved as UTF-8", path));
    const auto keys = signing_keys(*secret);
    return keys ? secret : base::invalid_argument(msg("%1: %2", path, keys.error().message));
}

OpenedSink open_webhook_sink(const outbox::Webhook& webhook, const TlsFiles& files) {
    if (const auto valid = check_webhook(webhook); !valid) return valid.error();
    return {std::make_unique<WebhookSink>(webhook.url, signing_keys(webhook.secret).value(), files)};
}

}  // namespace indoubt::delivery
