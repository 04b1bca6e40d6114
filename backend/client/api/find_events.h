// SPDX-License-Identifier: GPL-3.0-or-later
// Finds every matching event in the whole history: log records, node events and the events that the caller already has, in global order. It
// reads every log from its start, so call it from a worker thread.
#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <unordered_set>
#include <vector>

#include "base/text.h"
#include "client/api/replies.h"
#include "view/filter/filter.h"

namespace indoubt::client {

struct EventQuestion {
    view::Filter filter;
    std::string actor;
    view::Zone zone = nullptr;                                       // the user's time zone, for terms such as at:09:00
    const std::unordered_set<Xid, base::IdHash>* watched = nullptr;  // for is:watched
    std::int64_t until_hlc = 0;  // search only earlier events, with payments in their state at that time; 0: up to now
};

// Returns the caller's next event in global order, or nothing at the end. This supplies messages, which logs do not store.
using NextEvent = std::function<std::optional<events::Event>()>;
// Receives a matching event and its payment, which is null if there is none or it is unknown. Return false to stop.
using EventFound = std::function<bool(const events::Event& event, const view::PaymentPtr& payment)>;

// Payments are matched by their later state, as far as the next 10,000 events show it. Returns a message for each log that could not be
// read to its end.
Result<std::vector<Text>> find_events(OperatorClient& client, const EventQuestion& question, const NextEvent& on_event,
                                      const EventFound& found);

}  // namespace indoubt::client
