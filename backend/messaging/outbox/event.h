// SPDX-License-Identifier: GPL-3.0-or-later
// The types of business events, and an event as it leaves the cluster.
#pragma once
#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace indoubt::outbox {

enum class Type : std::uint8_t {
    payment_committed,
    payment_aborted,
    branch_booked,
    branch_forced,
    branch_damaged,
    request_refused,
    account_changed,
    log_lost,
    log_restored,
    payment_closed,
};
std::string_view short_name(Type type);  // "payment.committed"
std::string full_name(Type type);        // "indoubt.payment.committed.v1"

using Types = std::set<Type>;  // An empty set selects all types.
// Accepts short and full names.
base::Result<Types> parse_types(const std::vector<std::string>& names);
std::vector<std::string> short_names(const Types& types);
// An application sees only the outcomes of its payments, and the announcements that can make them void.
bool is_application_type(Type type);
base::Result<> check_application_types(const Types& types);

inline constexpr std::size_t batch_events_max = 500;
inline constexpr std::string_view content_type = "application/cloudevents+json";

struct Event {
    std::string id, type, partition_key;  // as in `json`
    std::string json;                     // a CloudEvent on one line, without a line break
    std::int64_t time_ns = 0;
    std::string subject = {};  // as in `json`
    std::string chain = {};    // A payment shares it with its follow-ups. It is empty if the event concerns no payment.
};

// ReadFeedReply in feed.proto describes the fields.
struct Batch {
    std::vector<Event> events;
    std::string position;
    bool caught_up = false;
    std::vector<std::string> unread_nodes;
    std::uint64_t reader = 0;
};
using TakeBatch = std::function<base::Result<>(const Batch&)>;

}  // namespace indoubt::outbox
