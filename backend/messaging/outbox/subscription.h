// SPDX-License-Identifier: GPL-3.0-or-later
// Subscriptions as the service and its clients exchange them. feed.proto describes the fields, and has the same enum values.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "base/text.h"

namespace indoubt::outbox {

enum class SubscriptionState : std::uint8_t { unknown, disconnected, connected, failing, paused, blocked };
enum class SubscriptionAction : std::uint8_t { unknown, add, rewind, remove, pause, resume, set_webhook, skip };

struct Webhook {
    std::string url, secret;        // Both are confidential. An empty URL means that there is no webhook.
    std::uint32_t parallel = 0;     // In a change, 0 keeps the current value or selects the default.
    std::string content_type = {};  // So does an empty text.
    bool operator==(const Webhook&) const = default;
};

struct BlockingEvent {
    std::string id = {}, subject = {};  // An empty id means that there is none.
    std::uint32_t http_status = 0, attempts = 0;
    bool operator==(const BlockingEvent&) const = default;
};

// Why a subscription is blocked. Only the service knows it, and clients show `last_error`.
enum class BlockedBy : std::uint8_t { position, gone_receiver, removed_application };

struct Subscription {
    std::string name;
    std::vector<std::string> types;
    bool full = false;
    std::string position;
    SubscriptionState state = SubscriptionState::unknown;
    Text last_error;
    std::int64_t lag_ns = 0;
    std::uint64_t records_behind = 0;
    std::int64_t acknowledged_ns = 0;
    std::vector<std::string> unread_nodes;
    bool partition_by_payment = false;
    std::string webhook = {};
    std::string application = {};
    std::uint32_t parallel = 0;
    BlockedBy blocked_by = BlockedBy::position;
    std::string content_type = {};
    BlockingEvent blocking_event = {};
};

struct SubscriptionChange {
    SubscriptionAction action = SubscriptionAction::unknown;
    std::string name;
    std::vector<std::string> types = {};
    bool full = false;
    std::string position = {};
    std::int64_t from_ns = 0;
    bool partition_by_payment = false;
    Webhook webhook = {};
    std::string application = {};  // With it, `add` is sent as ADD_FOR_APPLICATION.
    std::string event_id = {};
};

struct Acknowledgement {
    std::string subscription;
    std::uint64_t reader = 0;
    std::string position = {};
    std::string error = {};
    BlockingEvent blocking_event = {};
};

}  // namespace indoubt::outbox
