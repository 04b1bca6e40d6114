// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/repair/log_repairer.h"

#include <algorithm>
#include <chrono>
#include <future>
#include <thread>

#include "base/text.h"
#include "cluster/repair/control_copies.h"
#include "cluster/repair/log_reading.h"
#include "engine/runtime/repair_records.h"
#include "events/closing.h"

namespace indoubt::cluster {

namespace {

using namespace std::chrono_literals;
constexpr auto between_idle_looks = 1000ms, between_looks = 200ms, between_syncs = 10ms;
constexpr std::chrono::milliseconds answer_most = 60s;
constexpr std::size_t page_records = 2000, records_per_repair = 500;
constexpr std::int64_t index_most_ms = 5000;

std::shared_ptr<const events::OperatorNote> note_of() {
    return std::make_shared<const events::OperatorNote>(
        events::OperatorNote{"indoubt", msg("its records were lost; the coordinator's prove it"), {}, msg("book again"), {}, 0});
}

// One witness may lack the legs of a payment that another has proved, or that the node had never lost.
void drop_booked(const storage::SqliteLog& log, std::set<base::Xid>& unproved) {
    if (unproved.empty()) return;
    await_synced(log);
    log.catch_up(index_most_ms);
    std::erase_if(unproved, [&](const base::Xid& xid) {
        const auto found = log.payment(xid);
        return found && std::ranges::any_of(found->events, [](const events::Event& event) { return event.record()->payment != nullptr; });
    });
}

}  // namespace

LogRepairer::LogRepairer(const Roster& members, ProgramLog log)
    : m_members(members), m_log(std::move(log)), m_task(base::real_clock(), "log-repair", between_idle_looks, [this] { run(); }) {
    m_task.wake(between_looks);
}

void LogRepairer::run() {
    for (Member* node : m_members.all()) {
        const auto life = node->reach();
        if (!life || (*life)->losses().any()) m_task.wake(between_looks);
        if (!life) continue;
        RepairState& state = m_states[node];
        if (state.incarnation != (*life)->incarnation()) state = {(*life)->incarnation(), (*life)->losses().unread(), {}, {}, 0, {}, {}};
        repair(*node, **life, state);
    }
}

bool LogRepairer::restore_controls(const Member& node, Endpoint& life) {
    const auto own = node.safeguards().get().table;
    if (!own || own->loss_state() != events::Safeguard::State::restoring) return true;
    events::Safeguard loss = *own->find(events::Safeguard::Kind::loss);
    const auto copied = read_copies(m_members, node, loss, [this] { return m_task.stopping(); });
    if (!copied) return false;
    for (const auto& record : copy_records(node.id(), copied->accounts))
        if (std::vector<events::RecordPtr> one{record}; !write_records(life, one)) return false;
    ++loss.at_ns;
    loss.state = copied->unproved.empty() || loss.accepted_ns != 0 ? events::Safeguard::State::settled : events::Safeguard::State::open;
    loss.evidence = copied->unproved;
    if (std::vector<events::RecordPtr> one{events::safeguard_record(loss)}; !write_records(life, one)) return false;
    if (!copied->unproved.empty())
        m_log(Remark::trouble,
              "node " + node.id().name() + " may lack accounts, freezes and limits, because " + copied->unproved.english());
    return true;
}

void LogRepairer::repair(Member& node, Endpoint& life, RepairState& state) {
    state.has_controls = state.has_controls || restore_controls(node, life);
    if (!state.has_controls) return;
    const std::uint64_t unbooked = life.unbooked();  // lost payments that it was asked to commit
    const auto known = m_members.witnesses_of(node.id());
    bool asked = false;
    for (Member* witness : m_members.all()) {
        const bool is_witness = std::find(known.begin(), known.end(), witness->id()) != known.end();
        if (!state.unread.contains(witness->id()) && !(is_witness && unbooked > state.unbooked[witness->id()])) continue;
        if (!ask(*witness, node, life, state)) continue;
        state.unbooked[witness->id()] = unbooked;  // do not read this log again for the same payments
        asked = true;
    }
    if (!asked || !state.unread.empty()) return;
    std::string what = "node " + node.id().name() + " has read the other nodes' logs to recover its lost records";
    if (state.written > 0)
        what += ", and resolved " + std::to_string(state.written) + (state.written == 1 ? " payment" : " payments") + " again";
    if (const std::uint64_t supposed = suppose(node, life, state); supposed > 0)
        what += "; " + std::to_string(supposed) + (supposed == 1 ? " payment is" : " payments are") +
                " marked as damaged, because no record shows which account was booked: indoubtctl tx list --filter is:damaged";
    drop_booked(life.log(), state.unproved);
    if (!state.unproved.empty())
        what += "; " + std::to_string(state.unproved.size()) +
                " committed with its vote, but their legs at this node are unknown; the first is " + state.unproved.begin()->short_text();
    state.unproved.clear();
    m_log(Remark::trouble, what);
}

bool LogRepairer::ask(Member& witness, Member& node, Endpoint& life, RepairState& state) {
    const auto there = witness.reach();
    if (!there || !await_synced((*there)->log()) || !restore_kept(node, life, state)) return false;
    for (std::uint64_t added = 1; added > 0;) {  // Repeat, because a restored in-doubt branch can end only in the next pass.
        const auto reported =
            read_through(**there, first_record_from(witness, life.whole_until() - prepared_apart_ns), life, node.id(), state.unproved);
        if (!reported) return false;
        // External accounts confirm later, or may be down. Until then every pass reports the same payments.
        if (*reported > 0 && m_members.shape().has_external_accounts(node.id())) {
            state.written = std::max(state.written, *reported);
            return false;
        }
        state.written += added = *reported;
    }
    if (!state.unread.contains(witness.id())) return true;
    const auto ask_too = others_to_ask(**there, node, life, state);
    auto read = runtime::was_read(witness.id(), !(*there)->losses().any(), ask_too);
    if (!write_records(life, read)) return false;
    state.unread.erase(witness.id());
    state.read.insert(witness.id());
    state.unread.insert(ask_too.begin(), ask_too.end());
    return true;
}

bool LogRepairer::restore_kept(const Member& node, Endpoint& life, RepairState& state) {
    if (!m_members.shape().participates(node.id())) return true;
    for (Member* other : m_members.all()) {
        const auto there = other->reach();
        if (other == &node || !there || state.searched.contains(other->id())) continue;
        std::map<base::Xid, events::ApprovalRequest> kept;
        for (std::uint64_t lsn = first_record_from(*other, life.whole_until() - prepared_apart_ns), read = page_records;
             read == page_records;) {
            const auto page = (*there)->read(lsn, page_records);
            if (!page || m_task.stopping()) return false;
            for (const events::Event& event : *page)
                if (events::keeps_branch(event.record()->order.get(), node.id()))
                    kept[event.record()->xid] = event.record()->order->facts.request;
            lsn += read = page->size();
        }
        for (const auto& [xid, request] : kept) {
            events::OperatorNote note{"indoubt", msg("its records were lost; an operator had kept this outcome"), {}, {}, {}, 0};
            note.facts.request = request;
            note.facts.request.all_branches = request.branch.empty();
            const auto forget = runtime::kept_branch(node.id(), records_elsewhere(node, xid), note);
            for (bool first = true; forget; first = false) {
                std::vector<events::RecordPtr> one{forget};
                const auto steps = write_records(life, one);
                if (!steps || (*steps > 0 && m_members.shape().has_external_accounts(node.id()))) return false;  // They confirm later.
                if (*steps == 0) break;
                state.written += first ? 1 : 0;
                std::this_thread::sleep_for(between_syncs);
            }
        }
        state.searched.insert(other->id());
    }
    return true;
}

std::vector<events::Event> LogRepairer::records_elsewhere(const Member& node, const base::Xid& xid) const {
    std::vector<events::Event> records;
    for (const Member* other : m_members.all()) {
        const auto there = other == &node ? nullptr : other->endpoint();
        if (!there) continue;
        there->log().catch_up(index_most_ms);
        if (auto found = there->log().payment(xid)) std::ranges::move(found->events, std::back_inserter(records));
    }
    return records;
}

std::vector<base::NodeId> LogRepairer::others_to_ask(const Endpoint& witness, const Member& node, const Endpoint& life,
                                                     const RepairState& state) const {
    std::vector<base::NodeId> others;
    if (!witness.losses().any()) return others;
    for (const Member* other : m_members.all())
        if (other != &node && !life.losses().asked(other->id()) && !state.read.contains(other->id()) && !state.unread.contains(other->id()))
            others.push_back(other->id());
    return others;
}

std::optional<std::uint64_t> LogRepairer::read_through(Endpoint& witness, std::uint64_t first_lsn, Endpoint& life, base::NodeId lost,
                                                       std::set<base::Xid>& unproved) {
    witness.log().catch_up(index_most_ms);
    runtime::Proofs proofs(
        lost, note_of(),
        [&](const base::Xid& xid) {
            auto found = witness.log().payment(xid);
            return found ? std::move(found->events) : std::vector<events::Event>{};
        },
        [this](base::NodeId id) {
            const Member* node = m_members.find(id);
            const auto other = node ? node->endpoint() : nullptr;
            // One of several managers does not know all decisions.
            return other && !other->losses().any() && (m_members.shape().managers().size() == 1 || !m_members.shape().manages(id));
        });
    std::uint64_t added = 0;
    std::vector<events::RecordPtr> records;
    for (std::uint64_t lsn = first_lsn;;) {
        const auto page = witness.read(lsn, page_records);
        if (!page || m_task.stopping()) return std::nullopt;
        for (const auto& event : *page) proofs.read(event, records);
        const bool over = page->size() < page_records;
        if (over) proofs.end(records);
        if (records.size() >= records_per_repair || (over && !records.empty())) {
            const auto reported = write_records(life, records);
            if (!reported) return std::nullopt;
            added += *reported;
        }
        if (over) break;
        lsn += page->size();
    }
    unproved.insert(proofs.unproved().begin(), proofs.unproved().end());
    return added;
}

std::uint64_t LogRepairer::suppose(const Member& node, Endpoint& life, RepairState& state) {
    std::uint64_t all = 0;
    for (auto xid = state.unproved.begin(); xid != state.unproved.end();) {
        const auto decision = runtime::supposed(node.id(), records_elsewhere(node, *xid), note_of());
        std::vector<events::RecordPtr> one{decision};
        const auto reported = decision ? write_records(life, one) : std::nullopt;
        all += reported.value_or(0);
        xid = reported ? state.unproved.erase(xid) : std::next(xid);
    }
    return all;
}

std::optional<std::uint64_t> LogRepairer::write_records(Endpoint& life, std::vector<events::RecordPtr>& records) {
    auto answer = life.ask(runtime::RepairRecords{0, std::exchange(records, {})});
    if (!answer) return std::nullopt;
    for (auto left = answer_most; answer->wait_for(between_looks) != std::future_status::ready; left -= between_looks)
        if (m_task.stopping() || left < between_looks) return std::nullopt;
    const auto said = answer->get();
    if (said.code != base::ErrorCode::ok) return std::nullopt;
    return std::strtoull(said.text.english().c_str(), nullptr, 10);
}

}  // namespace indoubt::cluster
