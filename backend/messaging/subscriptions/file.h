// SPDX-License-Identifier: GPL-3.0-or-later
// The file in the data directory that stores the subscriptions.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "base/result.h"
#include "messaging/outbox/event.h"
#include "messaging/outbox/position.h"
#include "messaging/outbox/subscription.h"

namespace indoubt::subscriptions {

inline constexpr std::string_view file_name = "subscriptions.json";
inline constexpr std::size_t file_bytes_max = 1U << 20, count_max = 32, name_bytes_max = 40, error_bytes_max = 500;

struct Stored {
    outbox::Types types = {};
    bool full = false;
    bool paused = false;
    outbox::Position position = {};
    std::int64_t acknowledged_ns = 0;
    std::string last_error = {};
    bool partition_by_payment = false;
    outbox::Webhook webhook = {};
    // When the webhook was set or resumed: the highest incarnation of any node, and the identity of the data directory.
    base::Incarnation webhook_incarnation = 0;
    std::uint64_t webhook_directory = 0;
    std::string application = {};
    std::int64_t application_added_ns = 0;  // It tells the application from a later one with the same name.
    bool gone = false;                      // An application's receiver has answered 410, so delivery waits for `resume`.
    outbox::BlockingEvent blocking_event = {};
    std::map<std::string, outbox::Position> skipped = {};  // by event id: its records, until the position has passed them
    friend bool operator==(const Stored&, const Stored&) = default;
};
using Table = std::map<std::string, Stored>;  // by name

base::Result<> check_name(std::string_view name);

std::string file_text(const Table& table);
// What the nodes' logs keep a digest of: the settings without positions and states. Its bytes must not change.
std::string digested_text(Table table);
// Errors: DATA_LOSS if it is damaged, FAILED_PRECONDITION if a newer version wrote it.
base::Result<Table> parse_file(std::string_view text);
// Returns an unreadable file unchanged, because no subscription can be read from it.
std::string with_all_paused(const std::string& text);

}  // namespace indoubt::subscriptions
