// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/log_cursor.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "view/fold/causes/reachability.h"

namespace indoubt::operators {
namespace {

constexpr std::size_t records_at_a_time = 2000;
std::size_t fewer(std::size_t records) { return std::max<std::size_t>(records / 8, 1); }

}  // namespace

std::uint64_t lsn_at(const LogPlaces& places, NodeId node) {
    const auto found = std::ranges::find(places, node, &LogPlace::node);
    return found == places.end() ? 1 : found->lsn;
}

Result<Host::Records> LogCursor::records(NodeId node, std::uint64_t lsn, std::size_t most) {
    return m_nodes == Nodes::all ? m_host.stored_records(node, lsn, most) : m_host.records(node, lsn, most);
}

// Reads no record: the first one may be damaged.
std::optional<std::uint64_t> LogCursor::last_of(NodeId node) {
    const auto none = records(node, 1, 0);
    return none ? std::optional(none->last_lsn) : std::nullopt;
}

LogCursor::LogCursor(Host& host, Nodes nodes) : m_host(host), m_nodes(nodes) {
    for (const auto& node : host.logs()) {
        const auto last = last_of(node.node);
        if (last)
            m_logs.push_back({node.node, 1, *last, {}, {}});
        else
            m_unread.push_back(node.node);
    }
}

void LogCursor::fail(Log& log) {
    log.failed = true;
    log.ahead.clear();
    log.behind.clear();
    if (std::find(m_unread.begin(), m_unread.end(), log.node) == m_unread.end()) m_unread.push_back(log.node);
}

void LogCursor::go_to(const LogPlaces& places) {
    for (Log& log : m_logs) {
        log.place = lsn_at(places, log.node);
        log.ahead.clear();
        log.behind.clear();
        log.at_once = first_records;
    }
}

void LogCursor::go_behind(std::int64_t hlc) {
    go_to({});
    skip_to(hlc);
}

void LogCursor::skip_to(std::int64_t hlc) {
    for (Log& log : m_logs) {
        log.ahead.clear();
        log.behind.clear();
        log.at_once = first_records;
        if (!log.failed) log.place = first_behind(log, hlc);
    }
}

std::uint64_t LogCursor::first_behind(Log& log, std::int64_t hlc) {
    std::uint64_t from = log.place, to = log.last + 1;
    while (from < to) {
        const std::uint64_t middle = from + (to - from) / 2;
        auto found = read(log, middle, 1);
        if (found.empty())
            if (const std::uint64_t beside = readable_beside(log, middle, true); beside != 0 && beside < to) found = read(log, beside, 1);
        if (log.failed) return 1;
        if (!found.empty() && found.front().hlc <= hlc)
            from = found.front().lsn + 1;
        else
            to = middle;
    }
    return from;
}

bool LogCursor::look_again() {
    for (const auto& node : m_host.logs()) {
        const auto log = std::ranges::find(m_logs, node.node, &Log::node);
        const auto last = last_of(node.node);
        if (!last && log == m_logs.end()) continue;
        if (!last || log == m_logs.end() || *last < log->last || log->failed) return false;
        log->last = *last;
    }
    return std::ranges::none_of(m_damaged, [this](const Damage& one) { return records(one.node, one.first, 1).ok(); });
}

std::uint64_t LogCursor::written() const {
    std::uint64_t sum = 0;
    for (const Log& log : m_logs) sum += log.last;
    return sum;
}

LogPlaces LogCursor::places() const {
    LogPlaces places;
    for (const Log& log : m_logs)
        if (!log.failed) places.push_back({log.node, log.place});
    return places;
}

std::uint64_t LogCursor::last_lsn(NodeId node) const {
    const auto log = std::ranges::find(m_logs, node, &Log::node);
    return log == m_logs.end() || log->failed ? 0 : log->last;
}

std::vector<events::Event> LogCursor::read(Log& log, std::uint64_t lsn, std::size_t most) {
    auto read = records(log.node, lsn, most);
    const bool damaged = !read && read.error().code == base::ErrorCode::data_loss;
    if (!damaged && (!read || read->events.empty())) fail(log);  // the node is down, or its log was truncated
    if (!read) return {};
    log.last = std::max(log.last, read->last_lsn);
    for (auto& event : read->events) event.durable = false;  // it is on disk, so no sync will follow
    return std::move(read->events);
}

// The nearest readable record in that direction from a damaged one, or 0. Disk damage is assumed to be contiguous.
std::uint64_t LogCursor::readable_beside(Log& log, std::uint64_t damaged, bool ahead) {
    const auto at = [&](std::uint64_t distance) { return ahead ? damaged + distance : damaged - distance; };
    const auto readable = [&](std::uint64_t distance) { return !read(log, at(distance), 1).empty(); };
    const std::uint64_t most = ahead ? log.last - std::min(log.last, damaged) : damaged - 1;
    std::uint64_t bad = 0, good = 1;
    while (good < most && !readable(good)) bad = std::exchange(good, std::min(good * 2, most));
    if (most == 0 || (good == most && !readable(good))) return 0;
    while (good - bad > 1) {
        const std::uint64_t middle = bad + (good - bad) / 2;
        (readable(middle) ? good : bad) = middle;
    }
    return at(good);
}

// Skips the next record in that direction, which is damaged.
void LogCursor::leave_out(Log& log, bool ahead) {
    if (log.failed) return;
    const std::uint64_t damaged = ahead ? log.place : log.place - 1;
    const std::uint64_t beside = readable_beside(log, damaged, ahead);
    if (log.failed) return;
    Damage damage{log.node, damaged, damaged};
    if (ahead) {
        log.place = beside == 0 ? log.last + 1 : beside;
        damage.last = log.place - 1;
    } else {
        log.place = beside + 1;
        damage.first = log.place;
    }
    const auto same = [&](const Damage& one) { return one.node == damage.node && one.first <= damage.last && damage.first <= one.last; };
    if (std::ranges::none_of(m_damaged, same)) m_damaged.push_back(damage);
}

bool LogCursor::fill_ahead(Log& log) {
    if (!log.ahead.empty()) return true;
    log.at_once = std::min(log.at_once * 2, records_at_a_time);
    for (std::size_t most = log.at_once; !log.failed && log.place <= log.last;) {
        auto events = read(log, log.place, most);
        log.ahead.assign(std::make_move_iterator(events.begin()), std::make_move_iterator(events.end()));
        if (!log.ahead.empty()) return true;
        if (most == 1) leave_out(log, true);
        most = fewer(most);
    }
    return false;
}

bool LogCursor::fill_behind(Log& log) {
    if (!log.behind.empty()) return true;
    log.at_once = std::min(log.at_once * 2, records_at_a_time);
    for (std::size_t most = log.at_once; !log.failed && log.place > 1;) {
        most = std::min<std::uint64_t>(most, log.place - 1);
        auto events = read(log, log.place - most, most);
        if (events.size() == most) {
            log.behind.assign(std::make_move_iterator(events.begin()), std::make_move_iterator(events.end()));
            return true;
        }
        if (most == 1) leave_out(log, false);
        most = fewer(most);
    }
    return false;
}

Text LogCursor::missing() const {
    Text words;
    const auto say = [&words](const Text& what) { words = words.empty() ? what : msg("%1; %2", words, what); };
    for (const Damage& one : m_damaged)
        say(one.first == one.last ? msg("record %1 of node %2 is damaged and was skipped", one.first, one.node.name())
                                  : msg("records %1 to %2 of node %3 are damaged and were skipped", one.first, one.last, one.node.name()));
    std::vector<Text> names;
    for (const NodeId node : m_unread) {
        if (m_host.hub().with_view([node](const view::View& view) { return view::is_unreachable(view, node); }))
            say(msg("records are missing from node %1, which is unreachable", node.name()));
        else
            names.push_back(base::verbatim(node.name()));
    }
    if (!names.empty()) say(msg("records are missing from nodes that are not up: %1", base::join(names)));
    return words;
}

const events::Event* LogCursor::peek() {
    const events::Event* first = nullptr;
    for (Log& log : m_logs)
        if (fill_ahead(log) && (!first || sooner(log.ahead.front(), *first))) first = &log.ahead.front();
    return first;
}

std::optional<events::Event> LogCursor::next() {
    Log* first = nullptr;
    for (Log& log : m_logs)
        if (fill_ahead(log) && (!first || sooner(log.ahead.front(), first->ahead.front()))) first = &log;
    if (!first) return std::nullopt;
    events::Event event = std::move(first->ahead.front());
    first->ahead.pop_front();
    first->behind.clear();
    ++first->place;
    return event;
}

std::optional<events::Event> LogCursor::previous() {
    Log* last = nullptr;
    for (Log& log : m_logs)
        if (fill_behind(log) && (!last || sooner(last->behind.back(), log.behind.back()))) last = &log;
    if (!last) return std::nullopt;
    events::Event event = std::move(last->behind.back());
    last->behind.pop_back();
    last->ahead.clear();
    --last->place;
    return event;
}

}  // namespace indoubt::operators
