// SPDX-License-Identifier: GPL-3.0-or-later
// 9. A hold spans durable prepare to decision, and holds never exceed what is there and the credit line; a heuristic release is marked. Where an account is set
// to one debit at a time, a debit is alone with it.
#include <algorithm>
#include <map>
#include <set>

#include "base/text.h"
#include "verify/checks/account_lines.h"
#include "verify/checks/checkers.h"

namespace indoubt::checks {

namespace {

struct Holders {
    std::map<Xid, std::int64_t> debits;  // and what each has on hold, minor units
    std::int64_t held = 0;               // all together
    std::set<Xid> checks;
    void hold(const Xid& xid, std::int64_t minor) {
        debits[xid] += minor;
        held += minor;
    }
    void leave(const Xid& xid) {
        checks.erase(xid);
        const auto hold = debits.find(xid);
        if (hold == debits.end()) return;
        held -= hold->second;
        debits.erase(hold);
    }
};

struct NodeLocks {
    std::map<std::string, Holders> accounts;
    std::map<Xid, Index> bound;  // prepared, from the append of PREPARED until a decision frees it
};

// Whatever this branch debits or checks is its own.
bool locked(const NodeLocks& locks, const Xid& xid, const events::Record& prepared) {
    if (!prepared.payment) return true;
    std::map<std::string, std::int64_t> debited;
    for (const events::Leg& leg : prepared.payment->legs) {
        if (!events::takes(leg.kind) && leg.kind != events::LegKind::check) continue;
        const auto account = locks.accounts.find(leg.name());
        if (account == locks.accounts.end()) return false;
        if (leg.kind == events::LegKind::check && !account->second.checks.contains(xid)) return false;
        if (events::takes(leg.kind)) debited[leg.name()] += leg.amount.minor;
    }
    return std::all_of(debited.begin(), debited.end(), [&](const auto& one) {
        const auto& holds = locks.accounts.at(one.first).debits;
        const auto hold = holds.find(xid);
        return hold != holds.end() && hold->second == one.second;
    });
}

void rebuild(const Trace& trace, NodeLocks& locks, NodeId node, Index restart) {
    locks = {};
    for (const Story& story : trace.stories()) {
        for (const Written& prepared : story.prepared) {
            if (!story.told || prepared.node != node || prepared.durable == never || prepared.append > restart || prepared.durable > restart || !prepared.record->payment) continue;
            auto settled = [&](const Written& w) { return w.node == node && !w.record->coordinator && w.durable != never && w.durable <= restart && w.append > prepared.append; };
            if (std::any_of(story.decisions.begin(), story.decisions.end(), settled) || std::any_of(story.heuristics.begin(), story.heuristics.end(), settled)) continue;
            for (const events::Leg& leg : prepared.record->payment->legs) {
                if (events::takes(leg.kind)) locks.accounts[leg.name()].hold(story.xid, leg.amount.minor);
                if (leg.kind == events::LegKind::check) locks.accounts[leg.name()].checks.insert(story.xid);
            }
            locks.bound[story.xid] = prepared.append;
        }
    }
}

}  // namespace

void check_locks(const Trace& trace, const CheckContext&, Finding& finding) {
    std::vector<NodeLocks> nodes(trace.nodes().size());
    AccountLines lines;
    for (const Story& story : trace.stories())
        if (!story.told && !story.prepared.empty()) finding.untraced();
    for (Index i = 0; i < trace.size(); ++i) {
        const Event& event = trace[i];
        if (!trace.whole() && !event.xid.empty() && !trace.story(event.xid)->told) continue;
        lines.learn(event);
        NodeLocks& locks = nodes[trace.node_index(event.node)];
        switch (event.kind) {
            case EventKind::crash: locks = {}; break;
            case EventKind::restart: rebuild(trace, locks, event.node, i); break;
            case EventKind::append: {
                const events::Record& record = *event.record();
                if (record.kind == RecordKind::prepared) {
                    locks.bound[event.xid] = i;
                    finding.exercised();
                    if (!locked(locks, event.xid, record)) finding.broken(i, msg("%1 prepares %2 without its locks", event.node.name(), event.xid.short_text()));
                }
                // A forced record frees the locks only once it is durable; a lazy ABORT at once.
                if (record.kind == RecordKind::decision && !record.coordinator && !record.forced) locks.bound.erase(event.xid);
                break;
            }
            case EventKind::durable: {
                const events::Record& record = *event.record();
                if ((record.kind == RecordKind::decision && !record.coordinator) || record.kind == RecordKind::heuristic) locks.bound.erase(event.xid);
                break;
            }
            case EventKind::lock: {
                const events::Note& note = *event.note();
                Holders& holders = locks.accounts[note.account];
                const bool debit = events::takes(note.leg), check = note.leg == events::LegKind::check;
                if (debit) holders.hold(event.xid, note.amount.minor);
                if (check) holders.checks.insert(event.xid);
                const auto others = [&](const auto& list) { return list.size() > (list.contains(event.xid) ? 1u : 0u); };
                const bool excludes = trace.whole() && lines.of(event.node, note.account).alone;  // else a change of it may be missing
                if (excludes && ((debit && (others(holders.debits) || others(holders.checks))) || (check && others(holders.debits))))
                    finding.broken(i, msg("%1 acquires a lock that %2 has already granted to another transaction", event.xid.short_text(), event.node.name()));
                if (debit && trace.whole() && !on_external_account(event) && holders.held > note.balance_minor - lines.floor(event.node, note.account))
                    finding.broken(i, msg("%1 has %2 on hold for %3, but only %4 is available", event.node.name(), base::text({holders.held, note.amount.currency}), note.account, base::text({note.balance_minor, note.amount.currency})));
                break;
            }
            case EventKind::unlock: {
                if (locks.bound.contains(event.xid))
                    finding.broken(i, msg("%1 releases a lock of %2, which is prepared and undecided", event.node.name(), event.xid.short_text()));
                locks.accounts[event.note()->account].leave(event.xid);
                break;
            }
            default: break;
        }
    }
}

}  // namespace indoubt::checks
