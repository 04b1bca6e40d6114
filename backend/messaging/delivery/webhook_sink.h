// SPDX-License-Identifier: GPL-3.0-or-later
// Posts events to a URL, signed as the Standard Webhooks specification says.
#pragma once
#include <cstdint>
#include <string>

#include "messaging/delivery/sink.h"
#include "messaging/outbox/subscription.h"

namespace indoubt::delivery {

inline constexpr std::size_t webhook_text_bytes_max = 2048;

inline constexpr std::uint32_t http_gone = 410;

// A crash repeats the current batch, but its last requests run with less parallelism, so the size grows with the parallelism.
std::size_t webhook_batch_events(const outbox::Webhook& webhook);

struct TlsFiles {
    std::string ca, certificate, key;  // Each may be empty.
};

bool is_webhook_url(std::string_view text);  // by its scheme
// The errors quote neither the URL nor the secret.
base::Result<> check_webhook(const outbox::Webhook& webhook);
std::string webhook_origin(const std::string& url);  // the scheme, the host and the port; empty if the URL is invalid
base::Result<std::string> read_webhook_secret(const std::string& path);
OpenedSink open_webhook_sink(const outbox::Webhook& webhook, const TlsFiles& files = {});

}  // namespace indoubt::delivery
