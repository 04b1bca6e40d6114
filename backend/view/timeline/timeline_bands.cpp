// SPDX-License-Identifier: GPL-3.0-or-later
// What each lane was in, and for how long: in doubt, blocked, waiting, down, suspended, forced, damaged.
#include <algorithm>

#include "base/duration_text.h"
#include "base/text.h"
#include "events/compensation.h"
#include "view/fold/accounts/external.h"
#include "view/fold/xa.h"
#include "view/timeline/timeline_parts.h"

namespace indoubt::view {

using events::Event;
using events::EventKind;
using events::RecordKind;

namespace {

// A question that is answered within this time was none that blocked anybody.
constexpr std::int64_t patience_ns = 100'000'000;

// By lane: what is left of the turns without such questions, each at its event.
struct Turn {
    int event = 0;
    bool blocked = false;
};
std::vector<std::vector<Turn>> turns_of(const TimelineModel& model, const BlockedTurns& turns) {
    std::vector<std::vector<Turn>> lanes(model.lanes.size());
    for (const BlockedTurns::Turn& turn : turns.all) {
        const int lane = model.lane_index(turn.node);
        if (lane < 0) continue;
        const auto before = [](const Event& event, const events::Position& at) { return events::position(event) < at; };
        const auto at = std::lower_bound(model.events.begin(), model.events.end(), turn.at, before);
        if (at == model.events.end()) continue;
        auto& own = lanes[static_cast<std::size_t>(lane)];
        if (!turn.blocked && !own.empty() && own.back().blocked && at->hlc - model.events[static_cast<std::size_t>(own.back().event)].hlc < patience_ns)
            own.pop_back();
        else
            own.push_back({static_cast<int>(at - model.events.begin()), turn.blocked});
    }
    return lanes;
}

class LaneBands {
  public:
    LaneBands(TimelineModel& model, int lane, std::vector<Turn> turns) : m_model(model), m_lane(lane), m_turns(std::move(turns)) {}

    void run() {
        const LaneRole role = m_model.lanes[static_cast<std::size_t>(m_lane)].role;
        const bool coordinator = role == LaneRole::coordinator || role == LaneRole::manager;
        auto next = m_turns.begin();
        for (std::size_t i = 0; i < m_model.events.size(); ++i) {
            if (m_model.lane_of[i] == m_lane) {
                node_life(static_cast<int>(i));
                if (!coordinator) branch(static_cast<int>(i));
            }
            for (; next != m_turns.end() && next->event <= static_cast<int>(i); ++next) turn(next->blocked, static_cast<int>(i));
        }
        close(-1);
        close_life(-1);
        close_forced(-1);
    }

  private:
    const Event& event(int i) const { return m_model.events[static_cast<std::size_t>(i)]; }

    Text lasting(BandKind kind, const Text& time) const {
        const std::string node = m_model.lanes[static_cast<std::size_t>(m_lane)].node.name();
        if (kind == BandKind::down) return msg("%1 down %2", node, time);
        if (kind == BandKind::suspended) return msg("%1 suspended %2", node, time);
        return kind == BandKind::in_doubt ? msg("in doubt %1", time) : kind == BandKind::blocked ? msg("blocked %1", time) : msg("waiting %1", time);
    }

    void push(BandKind kind, int begin, int end, Text label = {}) {
        TimelineBand band;
        band.kind = kind;
        band.lane = m_lane;
        band.begin = begin;
        band.end = end;
        band.from_hlc = event(begin).hlc;
        band.to_hlc = end >= 0 ? event(end).hlc : std::max(m_model.end_hlc, event(begin).hlc);
        band.label = label.empty() ? lasting(kind, base::short_duration_text(band.to_hlc - band.from_hlc)) : std::move(label);
        m_model.bands.push_back(std::move(band));
    }

    void open(BandKind kind, int at) {
        close(at);
        m_kind = kind;
        m_begin = at;
    }
    void close(int at) {
        if (m_begin >= 0 && !((m_kind == BandKind::in_doubt || m_kind == BandKind::blocked) && m_begin == at)) push(m_kind, m_begin, at);
        m_begin = -1;
    }
    void close_life(int at) {
        if (m_life_begin >= 0) push(m_life, m_life_begin, at);
        m_life_begin = -1;
    }
    void close_forced(int at) {
        if (m_forced_begin >= 0) push(BandKind::heuristic, m_forced_begin, at, m_forced_label);
        if (m_damage_begin >= 0) push(BandKind::damage, m_damage_begin, at, m_damage_label);
        m_forced_begin = m_damage_begin = -1;
    }

    void node_life(int at) {
        switch (event(at).kind) {
            case EventKind::crash:
                close_life(at);
                close(at);
                m_life = BandKind::down;
                m_life_begin = at;
                m_known = m_known_durable;
                break;
            case EventKind::restart:
                close_life(at);
                if (m_prepared && !m_known) open(m_blocked ? BandKind::blocked : BandKind::in_doubt, at);
                break;
            case EventKind::suspend:
                close_life(at);
                m_life = BandKind::suspended;
                m_life_begin = at;
                break;
            case EventKind::resume: close_life(at); break;
            default: break;
        }
    }

    void turn(bool blocked, int at) {
        m_blocked = blocked;
        if (m_begin >= 0 && m_kind == (blocked ? BandKind::in_doubt : BandKind::blocked)) open(blocked ? BandKind::blocked : BandKind::in_doubt, at);
    }

    void takes_effect(const TimelineWrite& write, int at) {
        const events::Record& record = *event(write.append).record();
        switch (record.kind) {
            case RecordKind::prepared:
                m_prepared = true;
                if (!m_known) open(m_blocked ? BandKind::blocked : BandKind::in_doubt, at);
                break;
            case RecordKind::decision:
                if (events::compensates(record)) {
                    if (m_damage_begin >= 0) push(BandKind::damage, m_damage_begin, at, m_damage_label);
                    m_damage_begin = -1;
                }
                m_known = m_known_durable = true;
                if (!write.forced) close(at);
                break;
            case RecordKind::heuristic:
                m_known = m_known_durable = true;
                close(at);
                m_forced_begin = at;
                m_forced_label = record.outcome == Outcome::commit ? msg("forced COMMIT") : msg("forced ROLLBACK");
                if (events::ended_externally(record) && !is_xa(record.xid))
                    m_forced_label = ended_externally_text(record.outcome == Outcome::commit ? Heuristic::commit : Heuristic::rollback);
                break;
            case RecordKind::damage: {
                if (m_forced_begin >= 0) push(BandKind::heuristic, m_forced_begin, at, m_forced_label);
                m_forced_begin = -1;
                m_damage_begin = at;
                const auto& amount = m_model.lanes[static_cast<std::size_t>(m_lane)].amount;
                m_damage_label = amount.currency.empty() ? msg("damage") : msg("heuristic damage %1", base::text(amount, true));
                break;
            }
            case RecordKind::forget: close_forced(at); break;
            default: break;
        }
    }

    void branch(int at) {
        const Event& now = event(at);
        // One sync may carry several of the payment's records.
        for (const TimelineWrite& write : m_model.writes)
            if (write.lane == m_lane && (write.forced ? write.durable : write.append) == at) takes_effect(write, at);
        if (now.xid != m_model.xid) return;
        switch (now.kind) {
            case EventKind::append:
                // It knows the decision as soon as it writes it; a crash before the disk has it takes that back.
                if (now.record() && now.record()->kind == RecordKind::decision && now.durable) {
                    m_known = true;
                    close(at);
                }
                break;
            case EventKind::wait:
                open(BandKind::waiting, at);
                break;
            case EventKind::note:
                if (now.topic() == events::NoteTopic::accounts_waiting) open(BandKind::waiting, at);
                break;
            case EventKind::lock:
            case EventKind::vote:
                if (m_begin >= 0 && m_kind == BandKind::waiting) close(at);
                break;
            default: break;
        }
    }

    TimelineModel& m_model;
    int m_lane;
    std::vector<Turn> m_turns;
    BandKind m_kind = BandKind::in_doubt, m_life = BandKind::down;
    int m_begin = -1, m_life_begin = -1, m_forced_begin = -1, m_damage_begin = -1;
    Text m_forced_label, m_damage_label;
    bool m_prepared = false, m_known = false, m_known_durable = false, m_blocked = false;
};

}  // namespace

void BlockedTurns::follow(const Transaction& tx, const Event& event) {
    for (const Branch& branch : tx.branches) {
        const auto known = std::find(now.begin(), now.end(), branch.node);
        if (branch.blocked == (known != now.end())) continue;
        if (branch.blocked) now.push_back(branch.node);
        else now.erase(known);
        all.push_back({events::position(event), branch.node, branch.blocked});
    }
}

void build_bands(TimelineModel& model, const BlockedTurns& turns) {
    auto lanes = turns_of(model, turns);
    for (std::size_t lane = 0; lane < model.lanes.size(); ++lane) LaneBands(model, static_cast<int>(lane), std::move(lanes[lane])).run();
}

}  // namespace indoubt::view
