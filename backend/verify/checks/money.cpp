// SPDX-License-Identifier: GPL-3.0-or-later
// Where the money is. Balances are taken from what the nodes report after each posting, so that a ledger that posts
// something else than the legs is found out.
#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "base/text.h"
#include "base/wide_sum.h"
#include "verify/checks/account_lines.h"
#include "verify/checks/checkers.h"
#include "verify/checks/rules.h"
#include "events/compensation.h"

namespace indoubt::checks {

using base::Currency;
using events::Leg;

namespace {

using AccountKey = std::pair<NodeId, std::string>;

// What this branch posts from here on, all legs of the payment included: its own, or, once its damage is being made good, what that takes.
const events::Payment* due_at(const Story& story, NodeId node, Index at) {
    for (const Written& w : story.decisions)
        if (events::compensates(*w.record) && w.node == node && w.append < at && w.durable != never) return w.record->payment.get();
    return story.payment.get();
}

struct Silent {
    const Story* story = nullptr;
    const Leg* leg = nullptr;
    bool makes_good = false;
};

// A COMMIT (or a forced one, or a compensation) that a crash kept from being posted while its record survived: the restart's replay
// posts it without an event of its own. By the restart event.
std::map<Index, std::vector<Silent>> silent_postings(const Trace& trace) {
    std::map<Index, std::vector<Silent>> silent;
    for (const Story& story : trace.stories()) {
        if (!story.told) continue;
        std::vector<Written> commits;
        for (const auto* list : {&story.decisions, &story.heuristics})
            for (const Written& w : *list) {
                if (w.record->coordinator || w.record->outcome != Outcome::commit || w.durable == never) continue;
                if (list == &story.decisions && story.heuristic_at(w.node)) continue;
                commits.push_back(w);
            }
        for (const Written& w : story.decisions)
            if (events::compensates(*w.record) && w.durable != never) commits.push_back(w);
        for (const Written& commit : commits) {
            const auto& list = trace.restarts(commit.node);
            const auto restart = std::lower_bound(list.begin(), list.end(), commit.durable);
            if (restart == list.end() || !story.payment) continue;
            const Index applied = trace.find_between(story, commit.node, commit.append, *restart, [](const Event& e) { return e.kind == EventKind::apply; });
            if (applied != never) continue;
            const bool makes_good = events::compensates(*commit.record);
            for (const Leg& leg : (makes_good ? *commit.record->payment : *story.payment).legs)
                if (leg.node == commit.node && leg.moves_money()) silent[*restart].push_back({&story, &leg, makes_good});
        }
    }
    return silent;
}

// Postings that a crash took back: their COMMIT was lazy (presumed commit) and did not reach the disk. The branch is in doubt again, and
// posts once more when it is told once more. By the restart event: the apply events.
std::map<Index, std::vector<Index>> taken_back(const Trace& trace) {
    std::map<Index, std::vector<Index>> lost;
    for (const Story& story : trace.stories()) {
        for (const Written& w : story.decisions) {
            if (!story.told || w.record->coordinator || w.record->forced || w.record->outcome != Outcome::commit || w.durable != never) continue;
            const auto& restarts = trace.restarts(w.node);
            const auto restart = std::upper_bound(restarts.begin(), restarts.end(), w.append);
            if (restart == restarts.end()) continue;
            for (Index i : story.events)
                if (i > w.append && i < *restart && trace[i].node == w.node && trace[i].kind == EventKind::apply) lost[*restart].push_back(i);
        }
    }
    return lost;
}

std::map<std::string, int> moving_legs(const events::Payment* payment, NodeId node) {
    std::map<std::string, int> legs;
    if (payment)
        for (const Leg& leg : payment->legs)
            if (leg.node == node && leg.moves_money()) ++legs[leg.name()];
    return legs;
}

}  // namespace

// A booking stands from a commit, by decision or by force, until it is compensated. A coordinator's COMMIT promises bookings, so it counts
// as one. Bookings of two transactions must never stand under one key, except that operators can force different attempts at different
// banks. No leg is then booked twice, and both attempts are damaged.
static void check_bookings_per_key(const Trace& trace, Finding& finding) {
    struct Change {
        const Story* story;
        const Written* written;
    };
    std::multimap<Index, Change> changes;
    for (const Story& story : trace.stories()) {
        if (!story.payment || story.payment->idempotency_key.empty()) continue;
        // Where every leg only checks, nothing is made, however often it is asked.
        if (std::ranges::none_of(story.payment->legs, &Leg::moves_money)) continue;
        for (const auto* list : {&story.decisions, &story.heuristics})
            for (const Written& w : *list)
                if (in_force(w) != never && (w.record->coordinator || w.gone == never)) changes.emplace(in_force(w), Change{&story, &w});
    }
    std::map<std::string, std::set<std::pair<Xid, NodeId>>> standing;  // by idempotency key; without a node, the decision is COMMIT
    for (const auto& [at, change] : changes) {
        const events::Record& record = *change.written->record;
        const std::string& key = change.story->payment->idempotency_key;
        const bool stands_alone = record.kind == RecordKind::heuristic || events::compensates(record);
        const std::pair booking(change.story->xid, stands_alone ? change.written->node : NodeId());
        if (events::compensates(record) && record.outcome == Outcome::abort) standing[key].erase(booking);
        if (record.outcome != Outcome::commit) continue;
        finding.exercised();
        const auto other = std::ranges::find_if(standing[key], [&](const auto& one) {
            return one.first != booking.first && (one.second.empty() || booking.second.empty() || one.second == booking.second);
        });
        if (other != standing[key].end())
            finding.broken(change.written->append, msg("the payment with the key %1 is booked twice: %2 and %3", key, other->first.short_text(), booking.first.short_text()));
        standing[key].insert(booking);
    }
}

// 10. At most one ledger effect per (XID, participant) under duplication, reordering and restart: no leg is posted twice, and
// the balances that a restart recovers are those that the postings made.
void check_exactly_once(const Trace& trace, const CheckContext&, Finding& finding) {
    const auto silent = silent_postings(trace);
    const auto lost = taken_back(trace);
    std::vector<bool> undone(trace.size(), false);
    for (const auto& [restart, list] : lost)
        for (Index i : list) undone[i] = true;
    std::map<std::tuple<Xid, AccountKey, bool>, Index> replayed;
    for (const auto& [restart, list] : silent)
        for (const auto& [story, leg, makes_good] : list) replayed.try_emplace({story->xid, {leg->node, leg->account}, makes_good}, restart);
    for (const Story& story : trace.stories()) {
        if (!finding.can_judge(story, story.decided(Outcome::commit))) continue;
        std::map<std::pair<AccountKey, bool>, int> posted;
        for (Index i : story.events) {
            const Event& event = trace[i];
            if (event.kind != EventKind::apply || undone[i]) continue;
            finding.exercised();
            const events::Payment* due = due_at(story, event.node, i);
            const bool makes_good = due != story.payment.get();
            const auto legs = moving_legs(due, event.node);
            const auto leg = legs.find(event.note()->account);
            const int most = leg == legs.end() ? 0 : leg->second;
            const auto again = replayed.find({story.xid, {event.node, event.note()->account}, makes_good});
            if (++posted[{{event.node, event.note()->account}, makes_good}] > most || (again != replayed.end() && again->second < i)) {
                finding.broken(i, most == 0 ? msg("%1 is posted at %2 to an account for which it has no leg", story.xid.short_text(), event.node.name())
                                            : msg("%1 is posted twice at %2", story.xid.short_text(), event.node.name()));
            }
        }
    }
    check_bookings_per_key(trace, finding);
    if (!trace.whole()) return;  // what others posted between is not here
    std::map<AccountKey, std::int64_t> balances;
    for (Index i = 0; i < trace.size(); ++i) {
        const Event& event = trace[i];
        if (event.kind == EventKind::apply) balances[{event.node, event.note()->account}] = event.note()->balance_minor;
        if (const auto at = lost.find(i); at != lost.end())
            for (Index k : at->second) balances[{trace[k].node, trace[k].note()->account}] -= trace[k].note()->amount.minor;
        if (const auto at = silent.find(i); at != silent.end())
            for (const auto& [story, leg, makes_good] : at->second) balances[{leg->node, leg->account}] += leg->signed_minor();
        if (appends(event, RecordKind::account) && trace.durable_at(i) != never)
            for (const auto& line : event.record()->accounts) balances.try_emplace({event.node, line.name()}, line.posted_minor);
        if (event.kind != EventKind::balance) continue;
        for (const auto& line : event.record()->accounts) {
            const auto known = balances.try_emplace({event.node, line.name()}, line.posted_minor).first;
            finding.exercised();
            if (known->second != line.posted_minor)
                finding.broken(i, msg("%1 recovers %2 for %3, but its postings add up to %4", event.node.name(), base::text({line.posted_minor, line.currency}), line.name(), base::text({known->second, line.currency})));
        }
    }
}

namespace {

// What the payment's own leg says of this posting, whatever the node claims.
std::int64_t due_minor(const events::Payment* payment, NodeId node, const events::Note& note) {
    std::int64_t due = 0;
    if (!payment) return due;
    for (const Leg& leg : payment->legs) {
        if (leg.node != node || leg.name() != note.account || leg.kind != note.leg) continue;
        due = leg.signed_minor();
        if (due == note.amount.minor) break;  // one account may have several legs of a kind
    }
    return due;
}

// Whether this branch has left the decision's hands through an operator before `until`.
bool forced_before(const Story& story, NodeId node, Index until) {
    const Written* heuristic = story.heuristic_at(node);
    return heuristic && heuristic->append <= until;
}

// Every leg sum of every payment, and what the nodes say happened to their accounts. Of a part of a trace: of the payments that it tells
// whole, which balance among themselves; what others did to their accounts between is not here.
class Books {
  public:
    Books(const Trace& trace, Finding& finding) : m_trace(trace), m_finding(finding), m_silent(silent_postings(trace)), m_lost(taken_back(trace)) {
        for (const Story& story : trace.stories()) {
            if (!story.told) continue;
            const Index first = committed_at(story);  // the coordinator's; in a termination that of the branch that led it
            if (first != never) m_commits_at[first_commit(story, first)].push_back(&story);
        }
        for (Index i = 0; i < trace.size(); ++i)
            if (appends(trace[i], RecordKind::lost)) m_repaired.insert(trace[i].node);
        for (const auto& [append, restart] : trace.gone())
            for (Index i = restart; i < trace.size() && !m_noticed.contains(restart); ++i)
                if (trace[i].node == trace[restart].node && appends(trace[i], RecordKind::lost)) m_noticed.insert(restart);
    }

    // Where others hold the decision, a branch may learn it before the coordinator writes it down.
    static Index first_commit(const Story& story, Index at) {
        if (!rules_of(story.protocol).decides_elsewhere) return at;
        for (const Written& decision : story.decisions)
            if (decision.record->outcome == Outcome::commit && in_force(decision) != never) at = std::min(at, decision.append);
        return at;
    }

    void take(Index i) {
        const Event& event = m_trace[i];
        if (!m_trace.whole() && !event.xid.empty() && !m_trace.story(event.xid)->told) return;
        m_lines.learn(event);
        bool changed = commits(i);
        changed = rolls_back(i) || changed;
        if (appends(event, RecordKind::account) && m_trace.durable_at(i) != never) open(event);
        if (event.kind == EventKind::balance) open(event);  // told before it was seen to be opened
        changed = takes_back(i) || changed;
        changed = replays(i) || changed;
        changed = recovers(i) || changed;
        if (appends(event, RecordKind::heuristic) && m_committed[event.xid]) forced_late(i);
        if (event.kind == EventKind::apply) {
            posts(i);
            changed = true;
        }
        if (event.kind == EventKind::lock || event.kind == EventKind::apply) {
            const events::Note& note = *event.note();
            m_finding.exercised();
            if (note.held_minor < 0 || (m_trace.whole() && note.held_minor > note.balance_minor - m_lines.lowest_floor(event.node, note.account)))
                m_finding.broken(i, msg("the holds on %1 exceed its balance plus its overdraft limit", note.account));
        }
        if (!changed) return;
        m_finding.exercised();
        Currency currency;
        if (!balanced(currency)) m_finding.broken(i, msg("the books in %1 do not balance after this event", currency.code()));
    }

    // What is wrong in the accounts since an outcome was forced against the decision, and nobody has made good yet. Empty: nothing. Where
    // nobody knows the decision yet, it may have been right.
    std::string forced_apart() const {
        Sums all;
        for (const Story& story : m_trace.stories())
            if (const auto apart = m_apart.find(story.xid); apart != m_apart.end() && !story.damages.empty())
                for (const auto& [currency, minor] : apart->second) all[currency] += minor < 0 ? -minor : minor;
        std::string sums;
        for (const auto& [currency, minor] : all)
            if (minor != 0) sums += (sums.empty() ? "" : ", ") + base::wide_sum_text(minor, currency);
        return sums;
    }

  private:
    struct Line {
        Currency currency;
        std::int64_t balance = 0;
        bool opened = false;
    };
    using Sums = std::map<Currency, base::WideSum>;

    bool balanced(Currency& which) const {
        for (const auto& [currency, sum] : m_posted) {
            auto of = [c = currency](const Sums& m) {
                const auto at = m.find(c);
                return at == m.end() ? base::WideSum{0} : at->second;
            };
            which = currency;
            if (sum + of(m_pending) != of(m_openings) + of(m_forced)) return false;
        }
        return true;
    }

    void open(const Event& event) {
        for (const events::AccountLine& line : event.record()->accounts) {
            Line& account = m_accounts[{event.node, line.name()}];
            if (account.opened) continue;
            account = {line.currency, line.posted_minor, true};
            m_openings[line.currency] += line.posted_minor;
            m_posted[line.currency] += line.posted_minor;
        }
    }

    // The first COMMIT is durable here: its legs are under way. They sum to zero: what a branch was forced to do before
    // stands against the rest.
    bool commits(Index i) {
        const auto decided = m_commits_at.find(i);
        if (decided == m_commits_at.end()) return false;
        for (const Story* story : decided->second) {
            if (!story->payment) continue;
            m_committed[story->xid] = true;
            for (const Leg& leg : story->payment->legs) {
                if (forgotten(*story, leg.node, i) || rolled_back(*story, leg.node, i)) continue;
                const bool forced = forced_before(*story, leg.node, i);
                if (forced) force(*story, leg.amount.currency, -leg.signed_minor());
                else m_pending[leg.amount.currency] += leg.signed_minor();
            }
        }
        return true;
    }

    // This branch had prepared, and its disk has lost that: it will never post its legs. A node that knows of its loss books them again.
    bool forgotten(const Story& story, NodeId node, Index at) const {
        const auto of = [&](const Written& w) { return w.node == node && w.append < at; };
        const auto kept = [&](const Written& w) { return of(w) && (w.gone == never || w.gone > at || m_noticed.contains(w.gone)); };
        return std::any_of(story.prepared.begin(), story.prepared.end(), of) && std::none_of(story.prepared.begin(), story.prepared.end(), kept);
    }

    // This branch had refused, or was told ABORT, before `until`: whatever the others do, it will never post its legs. One that knows of a
    // loss is no such branch, for it books later what the other logs prove.
    bool rolled_back(const Story& story, NodeId node, Index until) const {
        const auto here = [&](const Written& w) {
            return w.node == node && w.append < until && w.durable != never && !w.record->coordinator && w.record->outcome != Outcome::commit;
        };
        return !m_repaired.contains(node) && (std::any_of(story.decisions.begin(), story.decisions.end(), here) || std::any_of(story.refused.begin(), story.refused.end(), here));
    }

    // It learns ABORT of a payment that others have committed.
    bool rolls_back(Index i) {
        const Event& event = m_trace[i];
        if (event.kind != EventKind::append || !m_committed[event.xid]) return false;
        const Story& story = *m_trace.story(event.xid);
        if (!story.payment || rolled_back(story, event.node, i) || !rolled_back(story, event.node, i + 1) || forced_before(story, event.node, i) || forgotten(story, event.node, i)) return false;
        for (const Leg& leg : story.payment->legs)
            if (leg.node == event.node) m_pending[leg.amount.currency] -= leg.signed_minor();
        return true;
    }

    // What a restart finds. A disk that lost what it had reported as written takes postings with it, and legs that were still to come.
    bool recovers(Index i) {
        const Event& event = m_trace[i];
        if (event.kind == EventKind::restart) {
            bool missing = false;
            for (const auto& [append, restart] : m_trace.gone()) {
                const Story* story = restart == i && m_trace[append].record()->kind == RecordKind::prepared ? m_trace.story(m_trace[append].xid) : nullptr;
                if (!story || !story->payment || !m_committed[story->xid]) continue;
                const bool posted = m_trace.find_between(*story, event.node, append, i, [](const Event& e) { return e.kind == EventKind::apply; }) != never;
                const bool lost = forgotten(*story, event.node, i);
                if (posted == lost) continue;  // the balances tell, or it is still to come
                for (const Leg& leg : story->payment->legs)
                    if (leg.node == event.node) m_pending[leg.amount.currency] += (posted ? 1 : -1) * leg.signed_minor(), missing = missing || lost;
            }
            return missing;
        }
        if (event.kind != EventKind::balance || !m_trace.whole()) return false;
        bool moved = false;
        for (const events::AccountLine& line : event.record()->accounts) {
            Line& account = m_accounts[{event.node, line.name()}];
            m_posted[line.currency] += line.posted_minor - account.balance;
            moved = moved || line.posted_minor != account.balance;
            account.balance = line.posted_minor;
        }
        return moved;
    }

    bool takes_back(Index i) {
        const auto at = m_lost.find(i);
        if (at == m_lost.end()) return false;
        for (Index k : at->second) {
            const Event& event = m_trace[k];
            const base::Amount amount = event.note()->amount;
            m_accounts[{event.node, event.note()->account}].balance -= amount.minor;
            m_posted[amount.currency] -= amount.minor;
            if (m_committed[event.xid]) m_pending[amount.currency] += amount.minor;
        }
        return true;
    }

    bool replays(Index i) {
        const auto at = m_silent.find(i);
        if (at == m_silent.end()) return false;
        for (const auto& [story, leg, makes_good] : at->second) {
            m_accounts[{leg->node, leg->account}].balance += leg->signed_minor();
            m_posted[leg->amount.currency] += leg->signed_minor();
            settle(*story, leg->node, leg->amount.currency, leg->signed_minor(), i);
        }
        return true;
    }

    // Forced after the decision: from here on this branch no longer waits for it.
    void forced_late(Index i) {
        const Event& event = m_trace[i];
        const Story* story = m_trace.story(event.xid);
        if (!story->payment || m_trace.durable_at(i) == never || story->heuristic_at(event.node)->append != i) return;
        for (const Leg& leg : story->payment->legs) {
            if (leg.node != event.node) continue;
            m_pending[leg.amount.currency] -= leg.signed_minor();
            force(*story, leg.amount.currency, -leg.signed_minor());
        }
    }

    void posts(Index i) {
        const Event& event = m_trace[i];
        const events::Note& note = *event.note();
        const Currency currency = note.amount.currency;
        Line& account = m_accounts[{event.node, note.account}];
        const std::int64_t moved = m_trace.whole() && !on_external_account(event) ? note.balance_minor - account.balance : note.amount.minor;
        account.balance = note.balance_minor;
        m_posted[currency] += moved;
        const Story* story = m_trace.story(event.xid);
        const std::int64_t due = story ? due_minor(due_at(*story, event.node, i), event.node, note) : 0;
        if (story) settle(*story, event.node, currency, due, i);
        if (moved != due) m_finding.broken(i, msg("%1 changes by %2, but the leg is %3", note.account, base::text({moved, currency}), base::text({due, currency})));
    }

    void force(const Story& story, Currency currency, std::int64_t minor) {
        m_forced[currency] += minor;
        m_apart[story.xid][currency] += minor;
    }

    void settle(const Story& story, NodeId node, Currency currency, std::int64_t minor, Index at) {
        if (forced_before(story, node, at)) force(story, currency, minor);
        else if (m_committed[story.xid]) m_pending[currency] -= minor;
    }

    const Trace& m_trace;
    Finding& m_finding;
    AccountLines m_lines;
    const std::map<Index, std::vector<Silent>> m_silent;
    const std::map<Index, std::vector<Index>> m_lost;
    std::map<Index, std::vector<const Story*>> m_commits_at;  // the event that puts the first COMMIT in force
    std::map<Xid, bool> m_committed;
    std::set<Index> m_noticed;  // restarts of a node that found out what its disk had lost
    std::set<NodeId> m_repaired;   // nodes that have found out what their disks had lost, and read it in the other logs
    std::map<AccountKey, Line> m_accounts;
    Sums m_posted, m_pending, m_openings, m_forced;  // forced: what heuristics moved against the decision
    std::map<Xid, Sums> m_apart;                     // the same of each payment
};

}  // namespace

// 11. At any consistent cut, per currency: posted balances + signed legs of transactions durably committed in the cut but not
// yet applied at their branch = openings. Holds lie inside balances. Legs sum to zero; a heuristic shows as its own legs, until it
// is compensated.
void check_conservation(const Trace& trace, const CheckContext&, Finding& finding) {
    for (const Story& story : trace.stories()) {
        if (!story.told && story.decided(Outcome::commit)) finding.untraced();
        if (!story.payment) continue;
        std::map<Currency, std::int64_t> sums;
        for (const Leg& leg : story.payment->legs) sums[leg.amount.currency] += leg.signed_minor();
        finding.exercised();
        for (const auto& [currency, sum] : sums)
            if (sum != 0) finding.broken(story.submit, msg("the legs of %1 sum to %2, not zero", story.xid.short_text(), base::text({sum, currency})));
    }
    Books books(trace, finding);
    for (Index i = 0; i < trace.size(); ++i) books.take(i);
    if (const std::string apart = books.forced_apart(); !apart.empty()) finding.except(msg("a forced outcome contradicts the decision, "
                                                                                           "so the accounts are out of balance by %1", apart));
}

}  // namespace indoubt::checks
