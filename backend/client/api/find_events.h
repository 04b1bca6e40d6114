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
#include "client/api/operator_client.h"
#include "view/filter/filter.h"

namespace indoubt::client {

struct EventQuestion {
    view::Filter filter;
    std::string actor;
    view::Zone zone = nullptr;                                       // of whoever wrote at:09:00
    const std::unordered_set<Xid, base::IdHash>* watched = nullptr;  // for is:watched
    std::int64_t until_hlc = 0;  // only what happened before, and payments as they were then; 0: up to now
};

// The next of those events that the caller has, in the one order; nothing: that was the last. Logs do not keep messages.
using NextEvent = std::function<std::optional<events::Event>()>;
// With the payment that it is about: null: of none, or not known. False: enough.
using EventFound = std::function<bool(const events::Event& event, const view::PaymentPtr& payment)>;

// Payments are judged by what became of them, as far as the next ten thousand events tell. Returns a sentence for each log that could not
// be read to its end.
Result<std::vector<Text>> find_events(OperatorClient& client, const EventQuestion& question, const NextEvent& on_event,
                                      const EventFound& found);

}  // namespace indoubt::client
