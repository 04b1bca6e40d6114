// SPDX-License-Identifier: GPL-3.0-or-later
// events [--filter EXPR] [--since SEQ|TIME --node N] [--csv] [--follow].
#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <csignal>

#include "cli/common/csv_lists.h"
#include "cli/common/event_queue.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/common/server_names.h"
#include "cli/common/table_options.h"
#include "cli/common/time_given.h"
#include "view/filter/event_filter.h"

namespace indoubt::cli {

namespace {

using view::EventFilter;

struct EventOptions {
    std::string filter, node, from;
    std::size_t limit = 200;
    bool follow = false, csv = false;
};

std::sig_atomic_t g_interrupted = 0;

// A document of its own per line while following: a stream has no end to close an array at.
void print_one(Context& context, const events::Event& event) {
    if (context.json)
        say_json(to_json(event).dump(-1, ' ', false, Json::error_handler_t::replace));
    else
        say("{}\n", event_line(event));
}

void print_all(Context& context, const EventOptions& options, const std::vector<events::Event>& events, const client::Coverages& coverage) {
    if (options.csv) {
        print_events_csv(context, *context.client(), events);
        return context.note_gap(missing_coverage(coverage));
    }
    if (!context.json) {
        for (const auto& event : events) print_one(context, event);
        context.message(missing_coverage(coverage));
        return;
    }
    context.print(with_coverage({{"events", list_of(events)}}, coverage));
}

// How many older events are asked for; 0: all that the cluster still has, since only some of them may match.
std::uint64_t tail_of(const EventOptions& options) { return options.filter.empty() ? options.limit : 0; }

// What the list leaves out. Whether a later event matches is not looked for: that can take as long as the whole history.
enum class Left : std::uint8_t { nothing, perhaps, more };

void tell_left(Context& context, const EventOptions& options, const char* which, Left left) {
    if (left == Left::nothing) return;
    const char* words = left == Left::more ? "--limit shows more" : "a higher --limit may show more";
    context.message(fmt::format("Showing the {} {}; {}.", which, counted(options.limit, "event"), words));
}

// What has left the cluster's memory is in the logs.
void tell_older(Context& context, client::OperatorClient& client) {
    const auto span = client.history_span();
    if (span && span->delivered_from_hlc != 0 && span->first_hlc != 0 && span->first_hlc < span->delivered_from_hlc)
        context.message("Events before " + local_time(span->delivered_from_hlc) + " may be missing. Use --since TIME to start "
                                                                                         "earlier, or --csv to export all events.");
}

// Those that the cluster still has, to the last one: a pause is not their end.
void newest(Context& context, client::OperatorClient& client, const EventOptions& options, EventFilter& filter, const client::Coverages& coverage) {
    std::vector<events::Event> kept, unreadable;
    const std::uint64_t tail = tail_of(options);
    const auto read = read_state(client, tail == 0 ? 0 : tail + 1, [&](events::Event&& event) {
        if (event.topic() == events::NoteTopic::unreadable) unreadable.push_back(event);
        std::vector<events::Event> one;
        one.push_back(std::move(event));
        for (auto& wanted : filter.select(std::move(one))) kept.push_back(std::move(wanted));
    });
    tell_unreadable(context, unreadable);
    // They come as they are known: of a payment that is traced after the fact some come late.
    std::stable_sort(kept.begin(), kept.end(), [](const auto& a, const auto& b) { return events::position(a) < events::position(b); });
    const bool cut = kept.size() > options.limit;
    if (cut) kept.erase(kept.begin(), kept.end() - static_cast<std::ptrdiff_t>(options.limit));
    print_all(context, options, kept, coverage);
    if (cut) tell_left(context, options, "newest", Left::more);
    else tell_older(context, client);
    if (!read) context.fail(read.error());
}

void follow(Context& context, client::OperatorClient& client, const EventOptions& options, EventFilter& filter) {
    using namespace std::chrono_literals;
    std::signal(SIGINT, [](int) { g_interrupted = 1; });
    std::signal(SIGTERM, [](int) { g_interrupted = 1; });
    EventQueue queue;
    const auto subscription = client.watch(queue, tail_of(options));
    std::string told;
    while (!g_interrupted) {
        std::string trouble;
        std::uint64_t lost = 0;
        auto batch = queue.take(300ms, trouble, lost);
        if (lost > 0) context.message(fmt::format("skipped {}, which arrived faster than they could be printed", counted(lost, "event")));
        if (trouble != told) {
            // Who is no longer let in will not be later; everything else may pass.
            if (!trouble.empty())
                if (const auto clock = client.clock(); !clock && clock.error().code == base::ErrorCode::unauthenticated)
                    return context.fail({clock.error().code, trouble});
            context.message(trouble);
            told = trouble;
        }
        tell_unreadable(context, batch);
        for (const auto& event : filter.select(std::move(batch))) print_one(context, event);
        if (std::fflush(stdout) != 0) return;  // nobody reads it
    }
}

void watch(Context& context, client::OperatorClient& client, const EventOptions& options, EventFilter& filter) {
    auto info = client.info();  // an unreachable cluster is an error now, not a silence
    if (!context.take(info)) return;
    if (options.follow)
        follow(context, client, options, filter);
    else
        newest(context, client, options, filter, info->coverage);
}

// All logs in the one order, from a time on.
void from_time(Context& context, client::OperatorClient& client, const EventOptions& options, EventFilter& filter, std::int64_t from) {
    constexpr std::size_t most_at_once = 20'000;
    std::vector<events::Event> kept;
    client::Coverages coverage;
    events::Position last{from - 1, {}, 0, 0};
    bool more = true;
    // Where few match, the pages grow.
    for (std::size_t at_once = 2 * options.limit + 2; more && kept.size() < options.limit; at_once *= 2) {
        at_once = std::min(at_once, most_at_once);
        auto moment = client.moment(last.hlc, at_once);
        if (!context.take(moment)) return;
        std::erase_if(moment->events, [&](const auto& event) {
            return events::position(event) <= last || (!options.node.empty() && !is_named(event.node, options.node));
        });
        more = !moment->last && moment->until_hlc > last.hlc;
        if (!moment->events.empty()) last = events::position(moment->events.back());
        else last.hlc = std::max(last.hlc, moment->until_hlc);
        for (auto& event : filter.select(std::move(moment->events))) kept.push_back(std::move(event));
        if (!more) context.message(moment->missing);
        coverage = std::move(moment->coverage);
    }
    const bool all_match = options.filter.empty() && options.node.empty();
    Left left = kept.size() < options.limit || !more ? Left::nothing : all_match ? Left::more : Left::perhaps;
    if (kept.size() > options.limit) {
        kept.resize(options.limit);
        left = Left::more;
    }
    if (kept.empty()) context.message("No events since " + options.from + (options.filter.empty() ? "." : " match the filter."));
    print_all(context, options, kept, coverage);
    tell_left(context, options, "first", left);
}

// The durable log of each node, or of one, from a record number on.
void from_log(Context& context, client::OperatorClient& client, const EventOptions& options, EventFilter& filter, std::uint64_t from) {
    auto info = client.info();
    if (!context.take(info)) return;
    std::vector<events::Event> kept;
    client::Coverages coverage;
    bool found = options.node.empty();
    Left left = Left::nothing;
    for (const auto& node : info->nodes) {
        if (!options.node.empty() && !is_named(node.node, options.node)) continue;
        found = true;
        client::Coverages told{{node.node, false, 0}};  // unless it answers
        for (const auto& entry : info->coverage)
            if (entry.node == node.node) told = {{node.node, false, entry.as_of_ns}};
        std::uint64_t next = from;
        std::size_t taken = 0;
        while (taken < options.limit) {
            constexpr std::size_t at_once = 1000;
            auto page = client.records(node.node, next, options.filter.empty() ? std::min(at_once, options.limit - taken) : at_once, &told);
            if (!page) {
                if (!options.node.empty()) return context.fail(page.error());
                context.message(node.node.name() + ": " + page.error().message);
                break;
            }
            if (page->empty()) break;
            next = page->back().lsn + 1;
            tell_unreadable(context, *page);
            for (auto& event : filter.select(std::move(*page)))
                if (++taken <= options.limit) kept.push_back(std::move(event));
        }
        if (taken > options.limit) left = Left::more;
        else if (const auto later = taken == options.limit ? client.records(node.node, next, 1) : std::vector<events::Event>(); later && !later->empty())
            left = std::max(left, options.filter.empty() ? Left::more : Left::perhaps);
        coverage.insert(coverage.end(), told.begin(), told.end());
    }
    if (!found)
        return context.fail(base::invalid_argument("--node: unknown node \"" + options.node + "\"; see `indoubtctl node list`"));
    std::sort(kept.begin(), kept.end(), [](const auto& a, const auto& b) { return events::position(a) < events::position(b); });
    if (kept.empty()) context.message("No records from number " + count_text(from) + " onwards" + (options.filter.empty() ? "." : " match the filter."));
    print_all(context, options, kept, coverage);
    tell_left(context, options, "first", left);
}

}  // namespace

void add_event_commands(CLI::App& app, Context& context) {
    auto* command = app.add_subcommand("events", "show the event log: the messages, log writes and decisions of all nodes");
    auto options = std::make_shared<EventOptions>();
    command->add_option("--filter", options->filter, "a filter such as 'node:A kind:vote'")->type_name("EXPR");
    auto* from = command->add_option("--since", options->from, "read the logs on disk, starting at this log sequence number or time")
                     ->type_name("SEQ|TIME");
    command->add_option("--node", options->node, "with --since, read only this node's log")->type_name("NODE")->needs(from);
    auto* limit = command->add_option("--limit", options->limit, "the maximum number of events: the newest, or with --since the first "
                                                                 "(per node if --since is a number)")
        ->capture_default_str()
        ->check(CLI::Range(1, 10'000'000));
    auto* csv = command->add_flag("--csv", options->csv, "print CSV; without --limit and --since, exports all matches in the whole "
                                                         "history");
    command->add_flag("--follow", options->follow, "print new events as they happen, one line or JSON document each, until Ctrl+C")
        ->excludes(from)
        ->excludes(csv);
    add_spreadsheet_options(*command, context, &options->csv);
    command->callback([&context, options, from, limit] {
        auto filter = EventFilter::parse(options->filter, context.actor);
        if (!filter) return context.fail(base::invalid_argument("--filter: " + filter.error().message));
        if (options->csv && from->count() == 0 && limit->count() == 0) {
            if (auto* client = context.client()) print_all_events_csv(context, *client, options->filter);
            return;
        }
        if (!options->filter.empty()) {
            auto* client = context.client();
            if (!client) return;
            filter->set_present(now_ns_of(*client));
        }
        if (from->count() == 0) return context.connected(watch, *options, *filter);
        std::uint64_t lsn = 0;
        const char* end = options->from.data() + options->from.size();
        constexpr std::size_t time_digits = 16;  // as JSON has them, in nanoseconds
        if (const auto read = std::from_chars(options->from.data(), end, lsn);
            read.ec == std::errc() && read.ptr == end && options->from.size() < time_digits)
            return context.connected(from_log, *options, *filter, lsn);
        auto at = time_given("--since", options->from, Meant::begin);
        if (context.take(at)) context.connected(from_time, *options, *filter, *at);
    });
}

}  // namespace indoubt::cli
