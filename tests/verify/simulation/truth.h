// SPDX-License-Identifier: GPL-3.0-or-later
// The ground truth of a simulated run, which the checkers derive from its whole trace. Everything reported about a payment is compared with
// it.
#pragma once
#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "verify/checks/trace.h"

namespace indoubt::tests {

// The checkers' interpretation of a run.
class Truth {
  public:
    explicit Truth(const std::vector<events::Event>& events) : trace(events) {}

    // Whether the record is written and binds its node at this time.
    bool binds(const checks::Written& w, std::int64_t hlc) const {
        const checks::Index since = checks::in_force(w);
        if (since == checks::never || trace[since].hlc > hlc) return false;
        if (w.gone != checks::never && trace[w.gone].hlc <= hlc) return false;
        const auto& restarts = trace.restarts(w.node);
        return w.durable != checks::never ||
               std::none_of(restarts.begin(), restarts.end(), [&](auto r) { return r > w.append && trace[r].hlc <= hlc; });
    }
    static bool of_branch(const checks::Written& w, base::NodeId node) { return w.node == node && !w.record->coordinator; }
    bool any(const std::vector<checks::Written>& list, base::NodeId node, std::int64_t hlc) const {
        return std::any_of(list.begin(), list.end(), [&](const checks::Written& w) { return of_branch(w, node) && binds(w, hlc); });
    }
    bool in_doubt(const checks::Story& story, base::NodeId node, std::int64_t hlc) const {
        return any(story.prepared, node, hlc) && !any(story.decisions, node, hlc) && !any(story.heuristics, node, hlc);
    }
    std::string stand(const checks::Story& story, base::NodeId node, std::int64_t hlc) const {
        std::string last = "prepared";
        for (const checks::Written& w : story.stands)
            if (of_branch(w, node) && w.record->kind != events::RecordKind::elected && binds(w, hlc))
                last = w.record->kind == events::RecordKind::pre_committed ? "pre-committed" : "pre-aborted";
        return last;
    }
    bool said_no(const checks::Story& story, base::NodeId node, std::int64_t hlc) const {
        return std::any_of(story.events.begin(), story.events.end(), [&](checks::Index i) {
            const events::Event& event = trace[i];
            if (event.hlc > hlc || event.node != node) return false;
            if (event.kind == events::EventKind::vote) return event.note() && event.note()->vote == events::Vote::no;
            if (event.kind == events::EventKind::append) return event.record()->kind == events::RecordKind::refused;
            return event.kind == events::EventKind::send && event.message() && event.message()->kind == events::MessageKind::vote_no;
        });
    }
    // The real outcome, regardless of forced outcomes.
    static events::Outcome end_of(const checks::Story& story) {
        events::Outcome end = events::Outcome::none;
        for (const checks::Written& w : story.decisions) {
            if (checks::in_force(w) == checks::never) continue;
            if (w.record->outcome == events::Outcome::commit) return events::Outcome::commit;
            end = events::Outcome::abort;
        }
        for (const checks::Written& w : story.refused)
            if (end == events::Outcome::none && w.durable != checks::never) end = events::Outcome::abort;
        return end;
    }
    bool in_etcd(const base::Xid& xid, std::int64_t hlc) const {
        for (checks::Index i = 0; i < trace.size(); ++i) {
            if (!checks::appends(trace[i], events::RecordKind::etcd_write) || trace.durable_at(i) == checks::never) continue;
            if (std::ranges::count(trace[i].record()->agreement->entries, xid, &events::LogEntry::xid) > 0)
                return trace[trace.durable_at(i)].hlc <= hlc;
        }
        return false;
    }
    bool committed(const checks::Story& story, std::int64_t hlc) const {
        return std::any_of(story.decisions.begin(), story.decisions.end(),
                           [&](const checks::Written& w) { return w.record->outcome == events::Outcome::commit && binds(w, hlc); }) ||
               (story.protocol == "etcd-2pc" && in_etcd(story.xid, hlc));
    }
    // When the last branch logged the record that ended its in-doubt state.
    std::int64_t last_doubt(const checks::Story& story) const {
        std::int64_t last = 0;
        for (const checks::Written& prepared : story.prepared) {
            std::int64_t left = INT64_MAX;
            for (const auto* list : {&story.decisions, &story.heuristics})
                for (const checks::Written& w : *list)
                    if (of_branch(w, prepared.node) && w.durable != checks::never) left = std::min(left, trace[w.append].hlc);
            if (left != INT64_MAX && prepared.durable != checks::never && prepared.gone == checks::never) last = std::max(last, left);
        }
        return last;
    }

    const checks::Trace trace;
};

// Each kind of contradiction, with its number of occurrences.
class Findings {
  public:
    void add(const std::string& kind, const std::string& where) {
        auto& [count, first] = m_found[kind];
        if (count++ == 0) first = where;
    }
    std::string text() const {
        std::string text;
        for (const auto& [kind, found] : m_found) text += "\n" + std::to_string(found.first) + " x " + kind + ": " + found.second;
        return text;
    }

  private:
    std::map<std::string, std::pair<std::uint64_t, std::string>> m_found;
};

}  // namespace indoubt::tests
