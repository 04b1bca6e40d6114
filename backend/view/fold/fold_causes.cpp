// SPDX-License-Identifier: GPL-3.0-or-later
// What the fold remembers of what went wrong, so that a cause is the same one for as long as it lasts, although the payments that tell of
// it come and go.
#include <algorithm>
#include <utility>

#include "events/alert.h"
#include "view/fold/causes.h"
#include "view/fold/obstacles.h"
#include "view/fold/state.h"

namespace indoubt::view {

// Suspended, then crashed: what it left behind is the crash's now.
void View::State::turn(NodeId id, NodeState state, std::int64_t hlc) {
    NodeRow& row = node(id);
    if (row.state == state) return;
    row.state = state;
    row.why_down.clear();
    row.since_hlc = hlc;
    const auto away = [id](const Break& one) { return one.node == id && one.kind != Cause::Kind::cut_link; };
    if (state == NodeState::up) {
        // While the only coordinator was away nobody was asked: who was slow before is slow when it is asked again, and not silent.
        if (shape && shape->managers() == std::vector<NodeId>{id})
            for (const Break& broken : breaks)
                for (Spell& one : spells)
                    if (away(broken) && broken.lasts() && root(one.kind) == Cause::Kind::no_answer && one.node != id && !one.in_time &&
                        broken.since_hlc <= one.fresh_hlc() + quiet_ns)
                        one.asked_hlc = hlc;
        return end_breaks(away, hlc);
    }
    know_all(hlc);
    std::erase_if(breaks, [&](const Break& one) { return away(one) && one.lasts(); });
    if (state == NodeState::unknown) return;
    begin({state == NodeState::down ? Cause::Kind::node_down : Cause::Kind::node_suspended, id, {}, false, 0, {}, hlc});
}

void View::State::begin(Break broken) {
    std::erase_if(breaks, [&](const Break& one) { return !one.lasts() && broken.since_hlc - one.mended_hlc > catch_up_ns; });
    if (broken.kind == Cause::Kind::cut_link)
        know_all(broken.since_hlc);
    else
        know(broken.kind, broken.node, {});
    breaks.push_back(std::move(broken));
}

void View::State::know(Cause::Kind kind, NodeId id, NodeId peer) {
    const CausePlace place{root(kind), id, peer};
    if (std::find(cause_places.begin(), cause_places.end(), place) == cause_places.end()) cause_places.push_back(place);
}

void View::State::know_all(std::int64_t hlc) {
    for (const Slot slot : open_slots())
        if (const auto why = why_open(slot, *transactions.get(slot), hlc))
            know(why->kind, why->node, why->broken == Reason::none ? NodeId{} : breaks[why->broken].peer);
}

void View::State::end_breaks(const std::function<bool(const Break&)>& which, std::int64_t hlc) {
    if (std::none_of(breaks.begin(), breaks.end(), [&](const Break& one) { return one.lasts() && which(one); })) return;
    know_all(hlc);
    for (Break& one : breaks)
        if (one.lasts() && which(one)) one.mended_hlc = hlc;
}

// Told again after a restart, or by another node while one disk stood still, it is still the same alert; and what that disk tells later is
// no news: the time since when it rings says which of a rule's alerts it is.
void View::State::fold_alert(NodeId id, const events::RecordPtr& record, std::int64_t hlc) {
    const auto alert = record->order ? events::alert_of(*record->order) : std::nullopt;
    if (!alert) return;
    const auto known = std::find_if(alerts.begin(), alerts.end(),
                                    [&](const AlertRow& row) { return events::alert_of(*row.record->order)->rule == alert->rule; });
    const auto over = std::find_if(alerts_over.begin(), alerts_over.end(), [&](const auto& one) { return one.first == alert->rule; });
    if (over != alerts_over.end() && alert->since_ns <= over->second) return;
    if (known != alerts.end() && alert->since_ns < events::alert_of(*known->record->order)->since_ns) return;
    if (alert->firing) {
        if (known == alerts.end())
            alerts.push_back({id, hlc, record});
        else if (hlc >= known->hlc)
            *known = {id, hlc, record};
        return;
    }
    if (known != alerts.end()) alerts.erase(known);
    if (over != alerts_over.end()) alerts_over.erase(over);
    if (alerts_over.size() >= alerts_over_max) alerts_over.erase(alerts_over.begin());
    alerts_over.emplace_back(alert->rule, alert->since_ns);
}

const Spell* View::State::spell(Cause::Kind kind, NodeId id, std::int64_t since_hlc) const {
    for (const Spell& one : spells)
        if (root(one.kind) == root(kind) && one.node == id && since_hlc <= one.fresh_hlc() + quiet_ns) return &one;
    return nullptr;
}

// Asked before each event of a payment: until now it stood as it stands, so that is what kept it.
std::optional<View::State::Reason> View::State::remember_why(Slot slot, std::int64_t hlc) {
    const Transaction& tx = *transactions.get(slot);
    const auto remember = [&](const std::optional<Reason>& reason) {
        if (!reason) return;
        if (reason->broken != Reason::none) {
            breaks[reason->broken].hurts = true;
            know(reason->kind, reason->node, breaks[reason->broken].peer);
            return;
        }
        if (const Spell* known = spell(reason->kind, reason->node, reason->since_hlc)) {
            Spell& same = spells[static_cast<std::size_t>(known - spells.data())];
            same.again = same.again || (same.kind != Cause::Kind::lost_records && reason->since_hlc + stuck_after_ns > same.until_hlc);
            same.until_hlc = std::max(same.until_hlc, hlc);
            same.in_time = false;
            if (std::exchange(same.took_ns, 0) != 0) same.kind = reason->kind;  // it is more than slow
            return;
        }
        std::erase_if(spells, [&](const Spell& one) { return hlc - one.fresh_hlc() > 2 * quiet_ns; });
        std::int64_t since = reason->since_hlc;  // of those that wait for the same, the first
        for (const Slot other : open_slots())
            if (const auto same = why_open(other, *transactions.get(other), hlc);
                same && same->broken == Reason::none && root(same->kind) == root(reason->kind) && same->node == reason->node)
                since = std::min(since, same->since_hlc);
        spells.push_back({reason->kind, reason->node, since, hlc});
        know(reason->kind, reason->node, {});
    };
    const auto open_for = tx.open() ? why_open(slot, tx, hlc) : std::nullopt;
    remember(open_for);
    if (tx.heuristic != Heuristic::none || tx.damage)
        if (const auto forced = why_forced(tx)) know(forced->kind, forced->node, {});
    return open_for;
}

// What it was stuck for has come: an answer, a vote, a decision. It does not count where a person's order did that, or where an abort made
// the vote needless.
void View::State::remember_progress(Slot slot, const std::optional<Reason>& before, std::int64_t hlc) {
    if (!before || root(before->kind) != Cause::Kind::no_answer || before->since_hlc < healed_hlc) return;
    const Transaction& tx = *transactions.get(slot);
    const bool for_vote = before->kind == Cause::Kind::no_answer || before->of_vote;
    if (tx.order || (tx.decision == Outcome::abort && for_vote && (before->of_vote || before->node != answer_at(tx)))) return;
    if (const auto still = tx.open() ? why_open(slot, tx, hlc) : std::nullopt; still && still->node == before->node) return;
    for (Spell& one : spells)
        if (&one == spell(before->kind, before->node, before->since_hlc)) one.gets_on = true;
}

// Whoever took part in it answers as it should: all that it was asked came in time.
void View::State::answered(const Transaction& tx) {
    for (Spell& one : spells)
        if (tx.begun_hlc >= one.until_hlc && tx.ended_hlc - tx.begun_hlc <= (one.took_ns != 0 ? slow_ns : stuck_after_ns) &&
            (one.node == tx.xid.coordinator || tx.branch(one.node)))
            one.in_time = true;
}

void View::State::heard_from(NodeId id, const Transaction& tx) {
    std::int64_t& answered = books[node_index(id)].answered_hlc;
    answered = std::max(answered, tx.begun_hlc);
}

bool View::State::answers_since(NodeId id, const Transaction& tx) const {
    const NodeBook* book = find_book(id);
    return book && tx.begun_hlc != 0 && book->answered_hlc > tx.begun_hlc;
}

}  // namespace indoubt::view
