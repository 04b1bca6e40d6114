// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/request_notes.h"

#include <algorithm>
#include <utility>

#include "base/reason_code.h"
#include "service/history/past.h"
#include "service/host/operator_notes.h"
#include "storage/read_model/actions.h"
#include "view/filter/order_filter.h"

namespace indoubt::operators {

Result<std::vector<events::Event>> notes_on_request(HistoryReading& reading, const Xid& request) {
    std::vector<events::Event> notes;
    if (!reading.file()) return notes;
    const auto add = [&notes, id = request.text()](const events::Event& event) {
        if (event.record()->order->evidence.english() == id) notes.push_back(event);
        return true;
    };
    const auto read = reading.checked(read_model::scan_actions(*reading.file(), {.topic = read_model::ActionTopic::request_note}, add));
    if (!read) return read.error();
    return notes;
}

Result<std::vector<view::GivenOrder>> support_notes(HistoryReading& reading, std::int64_t from_hlc, const std::string& key) {
    std::vector<view::GivenOrder> notes;
    if (!reading.file()) return notes;
    const auto add = [&](const events::Event& event) {
        if (!key.empty() && event.record()->order->facts.support_request->payment != key) return true;
        if (auto note = view::given_order(event)) notes.push_back(std::move(*note));
        return true;
    };
    const read_model::ActionRange range{.from_hlc = from_hlc, .topic = read_model::ActionTopic::support_request};
    if (const auto read = reading.checked(read_model::scan_actions(*reading.file(), range, add)); !read) return read.error();
    std::ranges::reverse(notes);
    return notes;
}

Result<NodeId> write_note_on_request(Host& host, const Xid& request, events::OperatorNote note) {
    auto reading = host.history().read(PaymentHistory::Needs::actions);
    if (!reading) return reading.error();
    if (!reading->caught_up()) return base::unavailable(view::cause_text(reading->complete_until()));
    const auto row = reading->find(request);
    if (!row) return row.error();
    if (!*row) return unknown_payment(request);
    const auto earlier = notes_on_request(*reading, request);
    if (!earlier) return earlier.error();
    for (const events::Event& event : *earlier) {
        const events::OperatorNote& logged = *event.record()->order;
        if (note.idempotency_key.empty() || logged.idempotency_key != note.idempotency_key) continue;
        if (logged.actor == note.actor && logged.reason == note.reason && logged.ticket == note.ticket) return event.node;
        return base::failed_precondition(msg("this idempotency key was already used for another note"), base::ReasonCode::key_reused);
    }
    note.evidence = base::verbatim(request.text());
    return write_down(host, {}, nullptr, std::move(note));
}

}  // namespace indoubt::operators
