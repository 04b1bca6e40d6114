// SPDX-License-Identifier: GPL-3.0-or-later
#include "messaging/delivery/webhook_sink.h"

#include <algorithm>
#include <cctype>
#include <thread>

#include "alerts/channels/send.h"
#include "alerts/channels/transfer.h"
#include "base/bounded_read.h"
#include "base/utf8.h"
#include "net/security/webhook_signer.h"

namespace indoubt::delivery {
namespace {

using security::WebhookSigner;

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
    WebhookSink(std::string url, WebhookSigner signer, const TlsFiles& files) : m_url(std::move(url)), m_signer(std::move(signer)) {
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

    void set_headers(const outbox::Event& event) {
        const std::string timestamp = std::to_string(std::time(nullptr)), signatures = m_signer.sign(event.id, timestamp, event.json);
        m_transfer.clear_list();
        for (const std::string& header : {"webhook-id: " + event.id, "webhook-timestamp: " + timestamp, "webhook-signature: " + signatures})
            m_transfer.append(CURLOPT_HTTPHEADER, header);
    }

    const std::string m_url;
    const WebhookSigner m_signer;
    WhileWaiting m_while_waiting;
    const std::atomic<bool> m_never = false;  // gives_up() replaces this flag.
    channels::Transfer m_transfer{m_url, "http,https", m_never};
};

}  // namespace

bool is_webhook_url(std::string_view text) {
    std::string scheme(text.substr(0, text.find("://")));
    std::ranges::transform(scheme, scheme.begin(), [](unsigned char c) { return std::tolower(c); });
    return scheme.size() < text.size() && (scheme == "https" || scheme == "http");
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
    const auto signer = WebhookSigner::parse(webhook.secret);
    return signer ? base::Result<>(base::Ok{}) : signer.error();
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
    const auto signer = WebhookSigner::parse(*secret);
    return signer ? secret : base::invalid_argument(msg("%1: %2", path, signer.error().message));
}

OpenedSink open_webhook_sink(const outbox::Webhook& webhook, const TlsFiles& files) {
    if (const auto valid = check_webhook(webhook); !valid) return valid.error();
    return {std::make_unique<WebhookSink>(webhook.url, WebhookSigner::parse(webhook.secret).value(), files)};
}

}  // namespace indoubt::delivery
