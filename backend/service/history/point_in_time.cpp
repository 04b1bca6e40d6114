// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/point_in_time.h"

#include <algorithm>
#include <iterator>
#include <set>

#include "service/history/journal.h"
#include "view/fold/causes/rejections.h"
#include "view/fold/history_gaps.h"
#include "view/summary/breaks.h"

namespace indoubt::operators {
namespace {

constexpr std::ptrdiff_t marks_max = 10'000;             // the newest
constexpr std::size_t rejected_max = 5'000;              // events about rejected submissions
constexpr std::size_t kept_accounts_max = 20'000;        // a fold with more accounts is too large to cache
constexpr std::uint64_t folded_records_max = 2'000'000;  // do not wait for a longer fold: its keyframes will exist soon

// The LSN of each node's last record before its first restart among these events. The restart itself says what was on disk by then.
FoldedLogs::Lsns first_incarnations(const std::vector<events::Event>& list) {
    FoldedLogs::Lsns until;
    std::set<base::NodeId> over;
    for (const auto& event : list) {
        if (event.kind == events::EventKind::restart || (event.record() && event.record()->kind == events::RecordKind::incarnation))
            over.insert(event.node);
        if (event.kind == events::EventKind::append && !over.contains(event.node)) until[event.node] = event.lsn;
    }
    return until;
}

void add_gap_markers(std::vector<events::Event>& list, DeliveredIncarnations lives) {
    std::vector<events::Event> unreported;
    for (const auto& event : list)
        if (auto behind = lives.gap_behind(event)) unreported.push_back(std::move(*behind));
    const auto delivered = static_cast<std::ptrdiff_t>(list.size());
    list.insert(list.end(), std::make_move_iterator(unreported.begin()), std::make_move_iterator(unreported.end()));
    std::inplace_merge(list.begin(), list.begin() + delivered, list.end(), sooner);
}

}  // namespace

Result<PastState> moment_at(Host& host, const Keyframes& keyframes, std::int64_t at_hlc, std::size_t most, const std::atomic<bool>& gone,
                            LastFold* last) {
    LogCursor cursor(host);
    cursor.go_behind(at_hlc);
    const LogPlaces middle = cursor.places();

    PastState moment;
    std::vector<events::Event> before;
    const auto go_back = [&](std::size_t count) {
        while (before.size() < count) {
            auto event = cursor.previous();
            if (!event) return;
            before.push_back(std::move(*event));
        }
    };
    go_back(most / 2);
    LogPlaces begin = cursor.places();
    cursor.go_to(middle);
    while (before.size() + moment.events.size() < most) {
        auto event = cursor.next();
        if (!event) break;
        moment.events.push_back(std::move(*event));
    }
    moment.last = cursor.peek() == nullptr;
    cursor.go_to(begin);
    go_back(most - moment.events.size());  // near the end there is more room before it
    begin = cursor.places();
    moment.first = std::ranges::all_of(begin, [](const LogPlace& place) { return place.lsn <= 1; });
    std::reverse(before.begin(), before.end());
    moment.events.insert(moment.events.begin(), std::make_move_iterator(before.begin()), std::make_move_iterator(before.end()));
    moment.from_hlc = moment.events.empty() ? at_hlc : std::min(at_hlc, moment.events.front().hlc);
    moment.until_hlc = moment.events.empty() ? at_hlc : std::max(at_hlc, moment.events.back().hlc);

    auto keyframe = keyframes.before(moment.from_hlc, begin);
    host.journal().flush();
    auto recorded = host.journal().node_events(keyframe ? keyframe->hlc + 1 : 0, moment.last ? Journal::end_of_time : moment.until_hlc);
    if (!recorded) return recorded.error();
    auto marks = std::move(recorded).value();
    std::erase_if(marks, [](const auto& mark) { return !only_delivered_once(mark); });  // the others are records and outages
    if (!moment.last) std::erase_if(marks, [&](const auto& mark) { return sooner(moment.events.back(), mark); });
    const auto inside =
        std::ranges::find_if(marks, [&](const auto& mark) { return !moment.events.empty() && !sooner(mark, moment.events.front()); });
    std::vector<events::Event> earlier(std::make_move_iterator(marks.begin()), std::make_move_iterator(inside));
    const events::Position behind = moment.events.empty() ? events::Position{} : events::position(moment.events.front());
    const auto middle_of_all = static_cast<std::ptrdiff_t>(moment.events.size());
    moment.events.insert(moment.events.end(), std::make_move_iterator(inside), std::make_move_iterator(marks.end()));
    std::inplace_merge(moment.events.begin(), moment.events.begin() + middle_of_all, moment.events.end(), sooner);

    LogPlaces from;
    if (keyframe)
        for (const auto& place : keyframe->places) from.push_back({place.node, place.lsn});
    LastFold own;
    LastFold& fold = last ? *last : own;
    const bool goes_on = fold.leads_to(begin, from, earlier, keyframe ? keyframe->hlc + 1 : 0, cursor, host);
    if (goes_on) from = fold.places();
    DeliveredIncarnations lives;
    std::uint64_t between = 0;
    for (const auto& place : begin) between += place.lsn - std::min(place.lsn, lsn_at(from, place.node));
    if (between > folded_records_max) {
        moment.missing =
            msg("the state before these events is not yet known: the history is still being read (%1 records remaining)", between);
    } else {
        if (goes_on)
            fold.go_on(earlier);
        else if (auto begun = fold.begin(keyframe); !begun)
            return begun.error();
        cursor.go_to(from);
        if (auto folded = fold.fold(begin, std::move(earlier), behind, cursor, host, gone); !folded) return folded.error();
        moment.state = fold.state().restate(first_incarnations(moment.events));
        lives = fold.state().lives();
        if (fold.state().view().account_count() > kept_accounts_max || moment.events.empty() || !cursor.missing().empty()) fold.forget();
    }
    add_gap_markers(moment.events, std::move(lives));
    if (const Text unread = cursor.missing(); !unread.empty())
        moment.missing = moment.missing.empty() ? unread : msg("%1. %2", moment.missing, unread);
    return moment;
}

// Rejections are merged while they are read, so that a long outage does not fill the memory.
static std::vector<events::Event> merged_rejections(const Journal& journal) {
    std::vector<events::Event> merged, recent;
    std::size_t together = 1;  // recorded events in each merged one
    const auto merge_recent = [&] {
        view::join_rejected(recent, std::max<std::size_t>(recent.size() / together, 1));
        std::ranges::move(recent, std::back_inserter(merged));
        recent.clear();
    };
    (void)journal.rejections(0, Journal::end_of_time, [&](events::Event&& event) {
        recent.push_back(std::move(event));
        if (recent.size() < rejected_max) return;
        merge_recent();
        if (merged.size() <= rejected_max) return;
        view::join_rejected(merged, (merged.size() + 1) / 2);
        together *= 2;
    });
    merge_recent();
    view::join_rejected(merged, rejected_max);
    return merged;
}

static std::vector<events::Event> marks_of(Journal& journal) {
    std::vector<events::Event> marks;
    journal.sync();
    if (auto recorded = journal.node_events()) marks = summary::marks_in(std::move(recorded).value());
    std::ranges::move(merged_rejections(journal), std::back_inserter(marks));
    std::ranges::stable_sort(marks, sooner);
    if (std::ssize(marks) > marks_max) marks.erase(marks.begin(), marks.end() - marks_max);
    return marks;
}

PastSpan span_of_history(Host& host, const Keyframes& keyframes) {
    PastSpan span;
    auto known = keyframes.known();
    span.indexed_hlc = known.hlc;
    span.activity.assign(known.minutes.begin(), known.minutes.end());
    span.marks = marks_of(host.journal());
    LogCursor cursor(host);
    if (const auto* first = cursor.peek()) span.first_hlc = first->hlc;
    LogPlaces ends;
    for (const auto& place : cursor.places()) ends.push_back({place.node, cursor.last_lsn(place.node) + 1});
    cursor.go_to(ends);
    if (const auto last = cursor.previous()) span.last_hlc = last->hlc;
    return span;
}

}  // namespace indoubt::operators
