// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/etcd/decision_keys.h"
#include "base/strings.h"

#include <fmt/core.h>

#include <algorithm>
#include <charconv>
#include <sstream>

namespace indoubt::etcd {
namespace {

struct IncarnationKeys {
    explicit IncarnationKeys(const store::HeadId& id) : all(fmt::format("incarnations/{}.{}/", id.coordinator.name(), id.incarnation)) {}
    std::string batch(std::uint64_t number) const { return fmt::format("{}{:020}", batches, number); }  // sorts by number

    std::string all;
    std::string head = all + "head/", batches = all + "batches/";
    std::string last_batch = head + "batch", mark = head + "mark", closed = head + "closed";
};

bool parse_number(const std::string& text, std::uint64_t& number) {
    const char* const end = text.data() + text.size();
    const auto parsed = std::from_chars(text.data(), end, number);
    return parsed.ec == std::errc() && parsed.ptr == end;
}

bool parse_commit(std::string line, events::LogEntry& commit) {
    std::ranges::replace(line, ':', ' ');
    std::istringstream words(line);
    std::string word;
    words >> word;
    const auto xid = base::Xid::parse(word);
    if (!xid) return false;
    commit.xid = *xid;
    commit.outcome = events::Outcome::commit;
    while (words >> word) {
        events::Enrolled& branch = commit.enrolled.emplace_back();
        branch.node = base::NodeId::of(word);
        if (!(words >> branch.incarnation >> branch.updater)) return false;
    }
    return true;
}

bool parse_incarnation(const IncarnationKeys& keys, const Reply& result, store::Reply& reply) {
    store::Head& head = reply.head.emplace();
    head.closed = result.entries.contains(keys.closed);
    if (!parse_number(result[keys.last_batch].value, head.batch) || !parse_number(result[keys.mark].value, head.mark)) return false;
    for (const auto& [number, entry] : result.below(keys.batches)) {
        if (!entry.value.ends_with('\n')) return false;
        for (const std::string& line : base::owned(base::split_terminated(entry.value, '\n'))) {
            events::LogEntry& commit = reply.commits.emplace_back();
            if (!parse_number(number, commit.term) || !parse_commit(line, commit)) return false;
        }
    }
    return true;
}

}  // namespace

std::vector<Operation> put_head(const store::HeadId& id, const store::Head& head) {
    const IncarnationKeys keys(id);
    std::vector<Operation> puts{put(keys.last_batch, std::to_string(head.batch)), put(keys.mark, std::to_string(head.mark))};
    if (head.closed) puts.push_back(put(keys.closed, {}));
    return puts;
}

Operation put_batch(const store::HeadId& id, std::uint64_t batch, const std::vector<events::LogEntry>& commits) {
    std::string lines;
    for (const events::LogEntry& commit : commits) {
        lines += commit.xid.text();
        for (const events::Enrolled& branch : commit.enrolled)
            lines += fmt::format(" {}:{}:{:d}", branch.node.name(), branch.incarnation, branch.updater);
        lines += '\n';
    }
    return put(IncarnationKeys(id).batch(batch), std::move(lines));
}

Transaction transaction_for(const store::Request& request) {
    const IncarnationKeys keys(request.id);
    Transaction transaction;
    switch (request.operation) {
        case store::Operation::open:
            return {{absent(keys.last_batch)}, put_head(request.id, {}), {get(keys.head)}};
        case store::Operation::append:
            transaction.conditions = {absent(keys.closed), value_is(keys.last_batch, std::to_string(request.batch - 1))};
            transaction.then = put_head(request.id, {false, request.batch, request.mark});
            if (!request.commits.empty()) transaction.then.push_back(put_batch(request.id, request.batch, request.commits));
            transaction.otherwise = {get(keys.head)};
            break;
        case store::Operation::read:
            return {.then = {get(keys.all)}};
        case store::Operation::close:
            return {{revision_above(keys.last_batch, 0), absent(keys.closed)}, {put(keys.closed, {}), get(keys.all)}, {get(keys.all)}};
        case store::Operation::remove:
            for (const std::uint64_t batch : request.removed) transaction.then.push_back(erase(keys.batch(batch)));
            break;
    }
    return transaction;
}

store::Reply reply_for(const store::Request& request, const Reply& result) {
    store::Reply reply = store::reply_to(request);
    if (result.succeeded && request.operation == store::Operation::open) {
        reply.head.emplace();
    } else if (result.succeeded && request.operation == store::Operation::append) {
        reply.head = {false, request.batch, request.mark};
    } else if (const IncarnationKeys keys(request.id);
               result.entries.contains(keys.last_batch) && !parse_incarnation(keys, result, reply)) {
        reply = store::reply_to(request);
        reply.failure = msg("the keys under %1 in etcd are damaged", keys.all);
    }
    return reply;
}

}  // namespace indoubt::etcd
