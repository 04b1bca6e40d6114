// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/explore/local_states.h"

#include <algorithm>

#include "base/check.h"
#include "engine/commit/raft/raft.h"

namespace indoubt::simulation::explore {
namespace {

using events::Outcome;
using events::RecordKind;
using events::RecordPtr;

// What a record means once it takes effect: a lazy one at its append (what follows it leaves at once), a forced one once durable.
std::uint32_t deed_of(const events::Record& record) {
    switch (record.kind) {
        case RecordKind::decision:
            if (record.coordinator) return record.outcome == Outcome::commit ? led_commit : led_abort;
            return record.outcome == Outcome::commit ? did_commit : did_abort;
        case RecordKind::refused: return did_abort;
        case RecordKind::prepared: return said_yes;
        default: return 0;
    }
}

class Stepping {
  public:
    explicit Stepping(const LocalState& from) : m_step{from, {}, 0} {}
    LocalState& state() { return m_step.next; }
    runtime::Core& core() { return *m_step.next.core; }
    runtime::Outputs outputs;

    LocalStep done() {
        absorb();
        return std::move(m_step);
    }

    void absorb() {
        for (runtime::Output& output : outputs) std::visit([this](auto& out) { take(out); }, output.body);
        outputs.clear();
    }

  private:
    void take(runtime::OutAppend& out) {
        INDOUBT_CHECK(out.lsn == state().voided + state().log.size() + state().unsynced.size() + 1, "records are dense");
        if (!out.record->forced) state().deeds |= deed_of(*out.record);
        const bool ends = !out.record->coordinator && (out.record->kind == RecordKind::decision || out.record->kind == RecordKind::heuristic);
        if (ends && state().accounts && state().accounts->model.outcome(out.record->xid) != out.record->outcome) state().deeds |= misbooked;
        state().unsynced.push_back(std::move(out.record));
    }
    void take(runtime::OutSend& out) { m_step.sent.push_back(*out.message); }
    void take(runtime::OutTimer& out) {
        const ArmedTimer timer{out.xid, out.coordinator, out.kind};
        const auto at = std::lower_bound(state().armed.begin(), state().armed.end(), timer);
        if (at == state().armed.end() || *at != timer) state().armed.insert(at, timer);
    }
    void take(runtime::OutCancelTimer& out) { std::erase(state().armed, ArmedTimer{out.xid, out.coordinator, out.kind}); }
    void take(runtime::OutAskVote& out) { state().asked.push_back(out.xid); }
    void take(runtime::OutObserve& out) {
        if (out.kind == events::EventKind::vote && out.note->vote == events::Vote::read_only) state().deeds |= said_read_only;
        if (out.kind == events::EventKind::elect) m_step.elected = std::max<std::uint64_t>(m_step.elected, out.note->count);
    }
    void take(runtime::OutAnswer& out) {
        if (out.outcome != Outcome::none) state().deeds |= out.outcome == Outcome::commit ? told_commit : told_abort;
    }
    void take(ports::AccountsCall& call) { state().accounts->add(std::move(call)); }
    void take(runtime::OutBegin&) { INDOUBT_CHECK(false, "no day begins in a search, so nothing waits for one"); }
    void take(runtime::OutFinished& out) {
        std::erase_if(state().armed, [&](const ArmedTimer& timer) { return timer.xid == out.xid && timer.coordinator == out.coordinator; });
        if (!out.coordinator) std::erase(state().asked, out.xid);
    }

    LocalStep m_step;
};

bool is_over(commit::Phase phase) { return phase == commit::Phase::committed || phase == commit::Phase::aborted || phase == commit::Phase::read_only; }

// Does `later` say all that a restart takes from `record`?
bool makes_void(const events::Record& later, const events::Record& record) {
    if (later.xid != record.xid || later.coordinator != record.coordinator) return false;
    const auto stands = [](const events::Record& one) { return !one.coordinator && (one.kind == RecordKind::pre_committed || one.kind == RecordKind::pre_aborted); };
    switch (record.kind) {
        case RecordKind::incarnation:
        case RecordKind::shape:
        case RecordKind::raft_term: return later.kind == record.kind;
        case RecordKind::promised:
        case RecordKind::accepted: return later.kind == RecordKind::promised || later.kind == RecordKind::accepted;
        case RecordKind::elected: return later.agreement && (later.kind == RecordKind::elected || stands(later));
        case RecordKind::pre_committed:
        case RecordKind::pre_aborted: return stands(record) && stands(later);
        default: return false;
    }
}

}  // namespace

bool LocalState::awaited() const {
    return std::any_of(unsynced.begin(), unsynced.end(), [](const RecordPtr& record) { return record->forced || record->kind == RecordKind::refused; });
}

bool operator==(const LocalState& a, const LocalState& b) {
    return a.self == b.self && a.deeds == b.deeds && a.core.has_value() == b.core.has_value() && a.armed == b.armed && a.asked == b.asked && a.log == b.log &&
           a.unsynced == b.unsynced && a.accounts == b.accounts && (!a.core || *a.core == *b.core);
}

std::uint64_t LocalState::hash() const {
    base::Hasher hasher;
    hasher.add(self.packed()).add(deeds).add(core ? core->hash() : 0).add(log.size()).add(unsynced.size()).add(asked.size());
    if (accounts) hasher.add(accounts->hash());
    for (const auto* records : {&log, &unsynced})
        for (const RecordPtr& record : *records) hasher.add(reinterpret_cast<std::uintptr_t>(record.get()));
    for (const ArmedTimer& timer : armed) hasher.add(base::hash_value(timer.xid)).add(static_cast<std::uint64_t>(timer.kind) * 2 + (timer.coordinator ? 1 : 0));
    return hasher.value();
}

bool same_machines(const LocalState& before, const LocalState& after, const Xid& xid) {
    if (!after.core) return false;
    for (const Xid& of : {xid, Xid{}})
        for (const bool coordinator : {false, true}) {
            const commit::Machine *old = before.core->instance(of, coordinator), *now = after.core->instance(of, coordinator);
            if (now && !(old && old->equals(*now))) return false;
            if (old && !now && !is_over(old->phase())) return false;
        }
    return true;
}

LocalStep first_start(const runtime::CoreConfig& config, const std::vector<events::AccountLine>& accounts) {
    LocalState nothing;
    nothing.self = config.self;
    if (config.shape->has_external_accounts(config.self)) nothing.accounts.emplace();
    LocalStep started = on_restart(nothing, config);
    started = on_sync(started.next);
    if (accounts.empty() || nothing.accounts) return started;
    started = on_input(started.next, runtime::OpenAccounts{0, accounts});
    return on_sync(started.next);
}

LocalStep on_input(const LocalState& from, const runtime::CoreInput& input) {
    Stepping step(from);
    step.core().step(input, 1, step.outputs);
    return step.done();
}

LocalStep on_message(const LocalState& from, const events::Message& message) {
    const commit::Machine* group = message.xid.empty() ? from.core->instance(Xid{}, true) : nullptr;
    if (!group || !commit::raft::contradicts(*group, message)) return on_input(from, message);
    LocalState apart;
    apart.self = from.self;
    apart.deeds = fell_apart;
    return {std::move(apart), {}, 0};
}

LocalStep on_timer(const LocalState& from, const ArmedTimer& timer) {
    Stepping step(from);
    std::erase(step.state().armed, timer);
    step.core().step(runtime::TimerFired{timer.xid, timer.coordinator, timer.kind}, 1, step.outputs);
    return step.done();
}

LocalStep on_suspect(const LocalState& from, NodeId down) { return on_input(from, runtime::PeerDown{down}); }

LocalStep on_vote(const LocalState& from, const Xid& xid, events::Vote vote) {
    Stepping step(from);
    std::erase(step.state().asked, xid);
    commit::LocalVote local{vote};
    if (vote == events::Vote::no) local.refusal = events::Refusal::injected;
    step.core().step(runtime::ExternalVote{xid, local}, 1, step.outputs);
    return step.done();
}

LocalStep on_sync(const LocalState& from) {
    Stepping step(from);
    LocalState& state = step.state();
    for (RecordPtr& record : state.unsynced) {
        if (record->forced) state.deeds |= deed_of(*record);
        state.log.push_back(std::move(record));
    }
    state.unsynced.clear();
    step.core().synced(state.voided + state.log.size(), step.outputs);
    return step.done();
}

LocalStep on_crash(const LocalState& from, std::size_t kept) {
    LocalState down;
    down.self = from.self;
    down.log = from.log;
    down.log.insert(down.log.end(), from.unsynced.begin(), from.unsynced.begin() + static_cast<std::ptrdiff_t>(kept));
    down.deeds = from.deeds;
    down.accounts = from.accounts;
    if (down.accounts) down.accounts->node_crashed();
    for (std::size_t i = 0; i < kept; ++i)
        if (from.unsynced[i]->forced) down.deeds |= deed_of(*from.unsynced[i]);
    return {std::move(down), {}, 0};
}

LocalStep on_lossy_crash(const LocalState& from, std::size_t lost) {
    LocalStep down = on_crash(from, 0);
    down.next.log.resize(down.next.log.size() - std::min(lost, down.next.log.size()));
    return down;
}

LocalStep on_restart(const LocalState& from, const runtime::CoreConfig& config) {
    ports::Recovered recovered;
    recovered.last_lsn = from.log.size();
    for (std::size_t i = 0; i < from.log.size(); ++i) {
        auto event = std::make_shared<events::Event>();
        event->node = config.self;
        event->lsn = i + 1;
        event->kind = events::EventKind::append;
        event->durable = from.log[i]->forced;
        event->xid = from.log[i]->xid;
        event->payload = from.log[i];
        recovered.tail.push_back(std::move(event));
    }
    Stepping step(from);
    step.state().voided = 0;
    auto core = runtime::Core::recover(config, recovered, 1, step.outputs);
    INDOUBT_CHECK(core.ok(), "a core replays what a core wrote");
    step.state().core.emplace(std::move(core).value());
    return step.done();
}

void drop_void(LocalState& state, bool keeps_evidence) {
    auto& log = state.log;
    const std::size_t before = log.size();
    for (std::size_t i = log.size(); i-- > 0;)
        if ((!keeps_evidence || log[i]->kind == RecordKind::elected) &&
            std::any_of(log.begin() + static_cast<std::ptrdiff_t>(i) + 1, log.end(), [&](const RecordPtr& later) { return makes_void(*later, *log[i]); }))
            log.erase(log.begin() + static_cast<std::ptrdiff_t>(i));
    state.voided += before - log.size();
}

}  // namespace indoubt::simulation::explore
