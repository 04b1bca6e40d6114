// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/timeline/folding.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <tuple>

#include "feed/text/wording.h"
#include "view/fold/retries.h"

namespace indoubt::console::timeline {
namespace {

bool isInquiry(events::MessageKind kind) {
    using enum events::MessageKind;
    return kind == inquiry || kind == peer_inquiry || kind == state_request;
}

// Paxos and Raft send several messages of one kind over one link with different contents. Those are not retries.
bool isRetry(const view::TimelineMessage& message) {
    return message.repeat || isInquiry(message.kind) || message.kind == events::MessageKind::undecided ||
           message.kind == events::MessageKind::ack || message.fate == view::MessageFate::lost;
}

void flagEvents(const view::TimelineMessage& message, std::vector<bool>& flags) {
    for (const int event : {message.sent, message.received, message.dropped})
        if (event >= 0) flags[static_cast<std::size_t>(event)] = true;
}

// The times at which the payment made progress, followed by the end of the diagram.
std::vector<std::int64_t> progressTimes(const view::TimelineModel& model, const Retries& retries) {
    std::vector<bool> idle = retries.hidden;
    for (const view::TimelineMessage& message : model.messages)
        if (isInquiry(message.kind) && message.fate == view::MessageFate::lost) flagEvents(message, idle);
    std::vector<std::int64_t> times;
    for (std::size_t i = 0; i < model.events.size(); ++i) {
        const events::EventKind kind = model.events[i].kind;
        if (i == 0 || !(idle[i] || kind == events::EventKind::timer || kind == events::EventKind::ask))
            times.push_back(model.events[i].hlc);
    }
    times.push_back(model.end_hlc);
    return times;
}

}  // namespace

Retries findRetries(const view::TimelineModel& model) {
    Retries retries{std::vector<int>(model.messages.size(), 1), std::vector<bool>(model.events.size())};
    std::vector<int> restarts;
    for (std::size_t i = 0; i < model.events.size(); ++i) {
        const events::Event& event = model.events[i];
        if (event.kind == events::EventKind::restart) restarts.push_back(static_cast<int>(i));
        // The message numbers include the retries that the store has replaced with a gap.
        retries.hidden[i] = !model.messages.empty() &&
                            (view::message_tried_again(event) || view::tried_again(event) == events::word(events::EventKind::ask));
    }
    const auto continues = [&](const view::TimelineMessage& first, const view::TimelineMessage& next) {
        if (!isRetry(next) || first.held >= 0 || next.held >= 0) return false;
        if (next.fate != first.fate && next.fate != view::MessageFate::under_way) return false;
        return std::ranges::none_of(restarts, [&](int restart) {
            const int lane = model.lane_of[static_cast<std::size_t>(restart)];
            return first.sent < restart && restart < next.sent && (lane == next.from || lane == next.to);
        });
    };
    std::map<std::tuple<events::MessageKind, int, int>, std::size_t> series;
    for (std::size_t i = 0; i < model.messages.size(); ++i) {
        const view::TimelineMessage& message = model.messages[i];
        if (message.sent < 0) continue;
        std::size_t& first = series.try_emplace({message.kind, message.from, message.to}, i).first->second;
        if (first == i || !continues(model.messages[first], message)) {
            first = i;
            continue;
        }
        retries.count[first] = message.number - model.messages[first].number + 1;
        retries.count[i] = 0;
        flagEvents(message, retries.hidden);
    }
    return retries;
}

std::vector<Stretch> longWaits(const view::TimelineModel& model, const Retries& retries) {
    if (model.events.empty()) return {};
    const std::vector<std::int64_t> times = progressTimes(model, retries);
    const auto length = [&](std::size_t step) { return times[step + 1] - times[step]; };
    std::int64_t busy = 0;
    for (std::size_t step = 0; step + 1 < times.size(); ++step)
        if (length(step) < model.pause_ns) busy += length(step);

    // A wait is long if, drawn to scale, it would take twice the room of all the activity.
    struct Range {
        std::size_t from, to;  // indices into `times`
    };
    std::vector<Range> waits;
    for (std::size_t step = 0; step + 1 < times.size(); ++step)
        if (length(step) >= model.pause_ns && length(step) > 2 * busy) waits.push_back({step, step + 1});

    // An unfolded long wait would squeeze the whole diagram, so surplus waits are merged across the fewest events.
    std::vector<std::size_t> starts;
    for (std::size_t i = 1; i < waits.size(); ++i) starts.push_back(i);
    std::ranges::stable_sort(
        starts, [&](std::size_t a, std::size_t b) { return waits[a].from - waits[a - 1].to > waits[b].from - waits[b - 1].to; });
    starts.resize(std::min(starts.size(), maxFolds - 1));
    std::vector<Stretch> stretches;
    for (std::size_t i = 0; i < waits.size(); ++i) {
        if (i == 0 || std::ranges::find(starts, i) != starts.end()) stretches.push_back({times[waits[i].from], 0, {}});
        stretches.back().toNs = times[waits[i].to];
    }
    for (Stretch& stretch : stretches) stretch.text = feed::ageText(stretch.toNs - stretch.fromNs);
    return stretches;
}

}  // namespace indoubt::console::timeline
