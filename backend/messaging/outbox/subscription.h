// SPDX-License-Identifier: GPL-3.0-or-later
// Subscriptions as the service and its clients exchange them. feed.proto describes the fields, and has the same enum values.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "base/text.h"

namespace indoubt::outbox {

enum class SubscriptionState : std::uint8_t { unknown, disconnected, connected, failing, paused, blocked };
enum class SubscriptionAction : std::uint8_t { unknown, add, rewind, remove, pause, resume, set_webhook };

struct Webhook {
    std::string url, secret;  // Both are confidential. An empty URL means that there is no webhook.
    bool operator==(const Webhook&) const = default;
};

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
};

struct Acknowledgement {
    std::string subscription;
    std::uint64_t reader = 0;
    std::string position = {};
    std::string error = {};
};

}  // namespace indoubt::outbox
