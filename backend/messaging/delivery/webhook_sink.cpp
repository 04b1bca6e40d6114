// SPDX-License-Identifier: GPL-3.0-or-later
#include "messaging/delivery/webhook_sink.h"

#include <algorithm>
#include <ctime>
#include <deque>
#include <optional>
#include <utility>

#include "alerts/channels/send.h"
#include "alerts/channels/transfer.h"
#include "base/bounded_read.h"
#include "base/strings.h"
#include "base/utf8.h"
#include "messaging/delivery/chain_order.h"
#include "messaging/outbox/webhook_options.h"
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

// One request at a time, with its own headers and answer.
struct WebhookRequest {
    WebhookRequest(const std::string& url, const TlsFiles& files) : transfer(url, "http,https", never) {
        constexpr long timeout_s = 20;
        transfer.set(CURLOPT_TIMEOUT, timeout_s);
        for (const auto& [option, path] :
             {std::pair(CURLOPT_CAINFO, &files.ca), {CURLOPT_SSLCERT, &files.certificate}, {CURLOPT_SSLKEY, &files.key}})
            if (!path->empty()) transfer.set(option, path->c_str());
        if (!files.ca.empty()) transfer.set(CURLOPT_CAPATH, nullptr);
    }

    const std::atomic<bool> never = false;  // Discarding the sink cancels its requests.
    std::string answer;
    channels::Transfer transfer;
    std::optional<std::size_t> event;  // the index of the event that it is sending
};

class WebhookSink final : public Sink {
  public:
    WebhookSink(const outbox::Webhook& webhook, const TlsFiles& files)
        : m_url(webhook.url),
          m_content_type(webhook.content_type.empty() ? outbox::default_content_type : webhook.content_type),
          m_signer(WebhookSigner::parse(webhook.secret).value()) {
        while (m_requests.size() < std::max(webhook.parallel, 1U)) m_requests.emplace_back(m_url, files);
        m_multi.reset(curl_multi_init());  // The first transfer has initialised libcurl.
        if (m_multi) curl_multi_setopt(m_multi.get(), CURLMOPT_MAXCONNECTS, static_cast<long>(m_requests.size()));
    }

    // After a failure, it starts no request, but waits for those that are under way, so that their events need not be repeated.
    base::Result<> send(std::span<const outbox::Event>& events, const WhileWaiting& while_waiting) override {
        constexpr int poll_ms = 100;
        const auto all = events;
        ChainOrder order(all);
        while (!events.empty()) {
            for (WebhookRequest& request : m_requests) {
                if (request.event || !m_result) continue;
                request.event = order.start_next();
                if (!request.event) break;
                if (!start(request, all[*request.event])) finish(request, CURLE_FAILED_INIT, order);
            }
            if (std::ranges::none_of(m_requests, [](const WebhookRequest& request) { return request.event.has_value(); })) break;
            base::Result<> waiting = base::Ok{};
            int running = 0;
            CURLMcode code = curl_multi_perform(m_multi.get(), &running);
            if (code == CURLM_OK && !finish_completed(order)) code = curl_multi_poll(m_multi.get(), nullptr, 0, poll_ms, nullptr);
            events = all.subspan(order.confirmed_prefix());
            if (code != CURLM_OK)
                waiting = base::unavailable(msg("webhook: %1", curl_multi_strerror(code)));
            else if (!events.empty())
                waiting = while_waiting({});
            if (waiting) continue;
            if (m_result) fail(order.confirmed_prefix(), 0, {waiting});
            break;
        }
        INDOUBT_CHECK(events.empty() == m_result.ok(), "an event is confirmed, or an error is reported");
        m_failure.index = m_result ? 0 : m_failure.index - order.confirmed_prefix();
        m_failure.confirmed = order.confirmed_after_prefix();
        return m_result;
    }

    SendFailure last_failure() const override { return m_failure; }

  private:
    bool start(WebhookRequest& request, const outbox::Event& event) {
        const std::string timestamp = std::to_string(std::time(nullptr)), signatures = m_signer.sign(event.id, timestamp, event.json);
        request.transfer.clear_list();
        for (const std::string& header : {"webhook-id: " + event.id, "webhook-timestamp: " + timestamp, "webhook-signature: " + signatures})
            request.transfer.append(CURLOPT_HTTPHEADER, header);
        channels::prepare_post(request.transfer, event.json, m_content_type, request.answer);
        return m_multi && request.transfer.start_in(m_multi.get());
    }

    // Returns whether any request has completed.
    bool finish_completed(ChainOrder& order) {
        bool any = false;
        int queued = 0;
        while (const CURLMsg* message = curl_multi_info_read(m_multi.get(), &queued)) {
            if (message->msg != CURLMSG_DONE) continue;
            CURL* const handle = message->easy_handle;
            const CURLcode done = message->data.result;
            curl_multi_remove_handle(m_multi.get(), handle);  // It frees the message.
            for (WebhookRequest& request : m_requests)
                if (request.transfer.handle() == handle) finish(request, done, order);
            any = true;
        }
        return any;
    }

    void finish(WebhookRequest& request, CURLcode done, ChainOrder& order) {
        const std::size_t index = std::exchange(request.event, std::nullopt).value_or(0);
        const channels::Attempt attempt = channels::result_of_post(request.transfer, done, m_url, request.answer);
        if (attempt.result) return order.confirm(index);
        fail(index, done == CURLE_OK ? static_cast<std::uint32_t>(request.transfer.info<long>(CURLINFO_RESPONSE_CODE)) : 0, attempt);
    }

    // Of several failures, it keeps a 410, which can end the delivery, and otherwise that of the oldest event.
    void fail(std::size_t index, std::uint32_t status, const channels::Attempt& attempt) {
        m_failure.retry_after = std::max(m_failure.retry_after, attempt.retry_after);
        if (!m_result && std::pair(status != http_gone, index) > std::pair(m_failure.http_status != http_gone, m_failure.index)) return;
        m_result = attempt.result;
        m_failure.index = index;
        m_failure.http_status = status;
    }

    const std::string m_url, m_content_type;
    const WebhookSigner m_signer;
    std::unique_ptr<CURLM, decltype(&curl_multi_cleanup)> m_multi{nullptr, &curl_multi_cleanup};
    std::deque<WebhookRequest> m_requests;  // They are destroyed first, which removes them from m_multi.
    base::Result<> m_result = base::Ok{};
    SendFailure m_failure;
};

}  // namespace

std::size_t webhook_batch_events(const outbox::Webhook& webhook) {
    constexpr std::size_t events_min = 50, events_per_request = 16;
    return std::clamp(events_per_request * webhook.parallel, events_min, outbox::batch_events_max);
}

bool is_webhook_url(std::string_view text) {
    const std::string scheme = base::lower(text.substr(0, text.find("://")));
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
    if (webhook.parallel > outbox::parallel_max)
        return base::invalid_argument(msg("a webhook takes 1 to %1 parallel requests", outbox::parallel_max));
    if (const std::string& type = webhook.content_type;
        !type.empty() && type != outbox::default_content_type && type != outbox::content_type)
        return base::invalid_argument(
            msg("the content type of a webhook is %1 or %2", std::string(outbox::default_content_type), std::string(outbox::content_type)));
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
    return {std::make_unique<WebhookSink>(webhook, files)};
}

}  // namespace indoubt::delivery
