// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/history/given_orders.h"

#include <algorithm>
#include <chrono>

#include "base/give_way.h"
#include "events/order_record.h"

namespace indoubt::cluster {
namespace {

using Clock = std::chrono::steady_clock;
constexpr auto orders_after_start = std::chrono::seconds(2);         // the cluster comes up first
constexpr auto orders_pause_behind = std::chrono::milliseconds(20);  // between steps in a log that is long
constexpr auto orders_pause = std::chrono::seconds(2);               // between looks at logs that were read
constexpr std::size_t orders_step = 5000;
constexpr auto orders_question_most = std::chrono::milliseconds(500);  // that a question reads on in one log itself
constexpr int orders_behind_commits = 10;                              // as `nice` has it

bool is_newer_order(const storage::OrderPlace& a, const storage::OrderPlace& b) {
    return a.hlc != b.hlc ? a.hlc > b.hlc : a.node != b.node ? b.node < a.node : a.lsn > b.lsn;
}

}  // namespace

void GivenOrders::start() {
    m_again = orders_pause;
    m_task.wake(orders_after_start);
}

void GivenOrders::run() {
    base::give_way(orders_behind_commits);
    const std::size_t up = m_up;
    const bool more = follow_all();
    if (m_up > up) {
        m_due_at = {};
        m_again = orders_pause;
    }
    if (!more && m_due && Clock::now() >= m_due_at) {
        if (do_what_is_due()) m_due = nullptr;
        m_due_at = Clock::now() + m_again;
        m_again *= 2;  // what cannot be read may never be
    }
    m_task.wake(more ? Clock::duration(orders_pause_behind) : Clock::duration(orders_pause));
}

bool GivenOrders::do_what_is_due() {
    SaidPlaces said;
    {
        std::lock_guard lock(m_mutex);  // whoever asks for orders waits for the index alone
        auto index = this->index();
        if (!index) return false;
        said = said_places(m_members, **index);
    }
    return m_due(said);
}

base::Result<storage::OrderIndex*> GivenOrders::index() {
    if (!m_index) {
        auto opened = storage::OrderIndex::open(m_file);
        if (!opened) return opened.error();
        m_index = std::move(*opened);
    }
    return &*m_index;
}

bool GivenOrders::follow_all() {
    bool more = false;
    m_up = 0;
    for (const auto& node : m_members) {
        const auto life = node->reach();
        if (!life) continue;
        ++m_up;
        std::lock_guard lock(m_mutex);
        const auto known = follow(**life, node->id(), orders_step);
        more = more || (known && !(known->all && known->looked));
    }
    return more;
}

base::Result<storage::OrderIndex::Known> GivenOrders::follow(Life& life, base::NodeId node, std::size_t most) {
    auto index = this->index();
    if (!index) return index.error();
    auto log = storage::LogReader::open(life.log().path(), storage::LogReader::Beside::the_node);
    if (!log) return log.error();
    return (*index)->follow(node, *log, most);
}

operators::Host::Orders GivenOrders::newest(const events::Position& before, std::int64_t from_hlc, std::size_t most) {
    operators::Host::Orders orders;
    std::vector<storage::OrderPlace> places;
    std::vector<std::pair<base::NodeId, std::shared_ptr<Life>>> asked;
    std::lock_guard lock(m_mutex);
    auto index = this->index();
    for (const auto& node : m_members) {
        const base::NodeId id = node->id();
        auto life = node->reach();
        if (!life || !index) {
            orders.unasked.push_back(id);
            continue;
        }
        const auto until = Clock::now() + orders_question_most;
        auto known = follow(**life, id, orders_step);
        while (known && !known->all && Clock::now() < until) known = follow(**life, id, orders_step);
        // One extra place shows whether there are more. Another is needed for the last action of the previous page, which is dropped below.
        auto found = known ? (*index)->newest(id, from_hlc, before.hlc, most + 2) : known.error();
        if (!found) {
            orders.unasked.push_back(id);
            continue;
        }
        if (!known->all) orders.behind.push_back({id, known->hlc});
        if (known->damaged) orders.damaged.push_back(id);
        for (auto& place : *found) {
            // The same order in the logs of a group of managers counts once: as the first of them has it.
            const auto known_there = [&](const auto& other) { return (*index)->has(other.first, place.agreed); };
            const bool delivered = !place.agreed.empty() && std::any_of(asked.begin(), asked.end(), known_there);
            if (!delivered && (place.hlc < before.hlc || id < before.node)) places.push_back(std::move(place));
        }
        asked.emplace_back(id, std::move(*life));
    }
    std::sort(places.begin(), places.end(), is_newer_order);
    orders.more = places.size() > most;
    if (orders.more) places.resize(most);
    std::map<base::NodeId, storage::LogReader> logs;
    for (const auto& place : places) {
        auto log = logs.find(place.node);
        if (log == logs.end()) {
            const auto life = std::find_if(asked.begin(), asked.end(), [&](const auto& one) { return one.first == place.node; });
            auto opened = storage::LogReader::open(life->second->log().path(), storage::LogReader::Beside::the_node);
            if (!opened) {
                if (std::find(orders.unasked.begin(), orders.unasked.end(), place.node) == orders.unasked.end())
                    orders.unasked.push_back(place.node);
                continue;
            }
            log = logs.emplace(place.node, std::move(*opened)).first;
        }
        auto record = log->second.read(place.lsn, 1);
        if (record && record->size() == 1)
            orders.events.push_back(std::move(record->front()));
        else if (std::find(orders.damaged.begin(), orders.damaged.end(), place.node) == orders.damaged.end())
            orders.damaged.push_back(place.node);
    }
    return orders;
}

}  // namespace indoubt::cluster
