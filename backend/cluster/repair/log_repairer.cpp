// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/repair/log_repairer.h"

#include <algorithm>
#include <chrono>
#include <future>
#include <thread>

#include "engine/runtime/repair_records.h"

namespace indoubt::cluster {

namespace {

using namespace std::chrono_literals;
constexpr auto between_looks = 200ms, between_syncs = 10ms;
constexpr int settled_looks = 50;
constexpr std::chrono::milliseconds answer_most = 60s;
constexpr std::size_t page_records = 2000, records_per_repair = 500;
constexpr std::int64_t index_most_ms = 5000;
// A branch may have been ready that long before another that was asked at the same time.
constexpr std::int64_t apart_most_ns = 60'000'000'000;

std::shared_ptr<const events::OperatorNote> note_of() {
    return std::make_shared<const events::OperatorNote>(
        events::OperatorNote{"indoubt", "its records were lost; the coordinator's prove it", {}, "book again", {}, 0});
}

// The first record of this log that is not before `hlc`. Logs are in the order of time.
std::uint64_t first_from(const Life& life, std::int64_t hlc) {
    std::uint64_t low = 1, high = life.log().stats().synced_lsn + 1;
    while (low < high) {
        const std::uint64_t middle = low + (high - low) / 2;
        const auto read = life.read(middle, 1);
        if (read && !read->empty() && read->front().hlc < hlc)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

// What it has written down lazily may be what proves a payment: it is on the disk soon.
bool settled(const storage::SqliteLog& log) {
    const std::uint64_t wanted = log.stats().appended_lsn;
    for (int looks = 0; log.stats().synced_lsn < wanted; ++looks) {
        if (looks == settled_looks) return false;
        std::this_thread::sleep_for(between_syncs);
    }
    return true;
}

}  // namespace

LogRepairer::LogRepairer(Cluster cluster)
    : m_cluster(std::move(cluster)), m_task(base::real_clock(), "log-repair", between_looks, [this] { run(); }) {
    m_task.start();
}

void LogRepairer::run() {
    for (Node* node : m_cluster.nodes) {
        const auto life = node->reach();
        if (!life) continue;
        Care& care = m_cares[node];
        if (care.incarnation != (*life)->incarnation()) care = {(*life)->incarnation(), (*life)->losses().unread(), {}, {}, 0, {}};
        look_after(*node, **life, care);
    }
}

void LogRepairer::look_after(Node& node, Life& life, Care& care) {
    const std::uint64_t unbooked = life.figures().unbooked;  // payments that it was told to commit, and has lost
    const auto known = m_cluster.witnesses_of(node);
    bool asked = false;
    for (Node* witness : m_cluster.nodes) {
        const bool tells = std::find(known.begin(), known.end(), witness) != known.end();
        if (!care.unread.contains(witness->id()) && !(tells && unbooked > care.unbooked[witness->id()])) continue;
        if (!ask(*witness, node, life, care)) continue;
        care.unbooked[witness->id()] = unbooked;  // what it cannot prove now it will not prove at the next retry
        asked = true;
    }
    if (!asked || !care.unread.empty()) return;
    std::string what = "node " + node.id().name() + " has read in the others' logs what it had lost";
    if (care.written > 0)
        what += ", and settled " + std::to_string(care.written) + (care.written == 1 ? " payment" : " payments") + " again";
    if (const std::uint64_t supposed = suppose(node, life, care); supposed > 0)
        what += "; " + std::to_string(supposed) + (supposed == 1 ? " payment is" : " payments are") +
                " damage now, for no record proves on which account it had booked: indoubtctl tx list --filter is:damaged";
    if (!care.unproved.empty())
        what += "; " + std::to_string(care.unproved.size()) +
                " were committed on its vote, and nobody knows what they were to book there, the first is " +
                care.unproved.begin()->short_text();
    care.unproved.clear();
    m_cluster.log(what);
}

bool LogRepairer::ask(Node& witness, Node& node, Life& life, Care& care) {
    const auto there = witness.reach();
    if (!there || !settled((*there)->log())) return false;
    for (std::uint64_t news = 1; news > 0;) {  // a branch in doubt ends behind records of its own, and is asked for once more
        const auto reported = read_through(**there, life, node.id(), care.unproved);
        if (!reported) return false;
        care.written += news = *reported;
    }
    if (!care.unread.contains(witness.id())) return true;
    const auto ask_too = others_to_ask(**there, node, life, care);
    auto read = runtime::was_read(witness.id(), !(*there)->losses().any(), ask_too);
    if (!tell(life, read)) return false;
    care.unread.erase(witness.id());
    care.read.insert(witness.id());
    care.unread.insert(ask_too.begin(), ask_too.end());
    return true;
}

std::vector<base::NodeId> LogRepairer::others_to_ask(const Life& witness, const Node& node, const Life& life, const Care& care) const {
    std::vector<base::NodeId> others;
    if (!witness.losses().any()) return others;
    for (const Node* other : m_cluster.nodes)
        if (other != &node && !life.losses().asked(other->id()) && !care.read.contains(other->id()) && !care.unread.contains(other->id()))
            others.push_back(other->id());
    return others;
}

std::optional<std::uint64_t> LogRepairer::read_through(Life& witness, Life& life, base::NodeId lost, std::set<base::Xid>& unproved) {
    witness.log().catch_up(index_most_ms);
    runtime::Proofs proofs(
        lost, note_of(),
        [&](const base::Xid& xid) {
            auto found = witness.log().payment(xid);
            return found ? std::move(found->events) : std::vector<events::Event>{};
        },
        [this](base::NodeId id) {
            const auto node =
                std::find_if(m_cluster.nodes.begin(), m_cluster.nodes.end(), [&](const Node* one) { return one->id() == id; });
            const auto other = node == m_cluster.nodes.end() ? nullptr : (*node)->life();
            return other && !other->losses().any() && m_cluster.knows_all(id);
        });
    std::uint64_t news = 0;
    std::vector<events::RecordPtr> records;
    for (std::uint64_t lsn = first_from(witness, life.whole_until() - apart_most_ns);;) {
        const auto page = witness.read(lsn, page_records);
        if (!page || m_task.stopping()) return std::nullopt;
        for (const auto& event : *page) proofs.read(event, records);
        const bool over = page->size() < page_records;
        if (over) proofs.end(records);
        if (records.size() >= records_per_repair || (over && !records.empty())) {
            const auto reported = tell(life, records);
            if (!reported) return std::nullopt;
            news += *reported;
        }
        if (over) break;
        lsn += page->size();
    }
    unproved.insert(proofs.unproved().begin(), proofs.unproved().end());
    return news;
}

std::uint64_t LogRepairer::suppose(const Node& node, Life& life, Care& care) {
    std::uint64_t all = 0;
    for (auto xid = care.unproved.begin(); xid != care.unproved.end();) {
        std::vector<events::Event> records;
        for (const Node* other : m_cluster.nodes) {
            const auto there = other == &node ? nullptr : other->life();
            if (!there) continue;
            if (auto found = there->log().payment(*xid)) std::move(found->events.begin(), found->events.end(), std::back_inserter(records));
        }
        const auto decision = runtime::supposed(node.id(), records, note_of());
        std::vector<events::RecordPtr> one{decision};
        const auto reported = decision ? tell(life, one) : std::nullopt;
        all += reported.value_or(0);
        xid = reported ? care.unproved.erase(xid) : std::next(xid);
    }
    return all;
}

std::optional<std::uint64_t> LogRepairer::tell(Life& life, std::vector<events::RecordPtr>& records) {
    auto promise = std::make_shared<std::promise<runtime::OutAnswer>>();
    auto answer = promise->get_future();
    if (!life.amend(std::exchange(records, {}), [promise](const runtime::OutAnswer& said) { promise->set_value(said); }))
        return std::nullopt;
    for (auto left = answer_most; answer.wait_for(between_looks) != std::future_status::ready; left -= between_looks)
        if (m_task.stopping() || left < between_looks) return std::nullopt;
    const auto said = answer.get();
    if (said.code != base::ErrorCode::ok) return std::nullopt;
    return std::strtoull(said.text.c_str(), nullptr, 10);
}

}  // namespace indoubt::cluster
