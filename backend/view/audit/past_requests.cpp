// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/audit/past_requests.h"

#include <algorithm>

#include "events/notes.h"
#include "view/fold/text_match.h"
#include "view/fold/transaction.h"

namespace indoubt::view {

std::vector<ForceRequest> requests_in(std::vector<events::Event> events) {
    std::erase_if(events, [](const events::Event& event) {
        const events::Record* record = event.kind == events::EventKind::append ? event.record() : nullptr;
        return !record || record->kind != events::RecordKind::order || !record->order || events::is_refused(*record->order);
    });
    std::stable_sort(events.begin(), events.end(), [](const auto& a, const auto& b) { return events::position(a) < events::position(b); });
    std::vector<ForceRequest> requests;
    Transaction alone;
    for (const auto& event : events) {
        if (!take_request(alone, *event.record()->order, event.hlc) || !alone.request) continue;
        if (requests.empty() || requests.back().asked_hlc != alone.request->asked_hlc) requests.emplace_back();
        requests.back() = *alone.request;
    }
    return requests;
}

bool is_withdrawn(const ForceRequest& request) {
    return request.end == ForceRequest::End::declined && lower(request.ended_by) == lower(request.asked_by);
}

}  // namespace indoubt::view
