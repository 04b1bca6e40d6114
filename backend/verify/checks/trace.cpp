// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/checks/trace.h"

#include <algorithm>

#include "verify/checks/rules.h"

namespace indoubt::checks {

bool Story::enrolled_as_updater(NodeId node) const {
    return std::any_of(enrolled.begin(), enrolled.end(), [&](const Enrolled& e) { return e.node == node && e.updater; });
}

bool Story::decided(Outcome outcome) const {
    return std::any_of(decisions.begin(), decisions.end(), [&](const Written& w) { return w.record->outcome == outcome; });
}

Index committed_at(const Story& story) {
    Index first = never;
    for (const Written& decision : story.decisions)
        if (decision.record->outcome == Outcome::commit) first = std::min(first, in_force(decision));
    return first;
}

bool commit_announced(const Trace& trace, const Story& story) {
    return std::any_of(story.events.begin(), story.events.end(), [&](Index i) { return announces(trace[i], Outcome::commit); });
}

const Written* Story::heuristic_at(NodeId node) const {
    for (const Written& written : heuristics)
        if (written.node == node && written.durable != never) return &written;
    return nullptr;
}

// The ranges of the trace in which a node was unreachable. Its messages of that time may never be delivered.
static std::vector<std::pair<Index, Index>> unreachable_spans(const std::vector<const Event*>& events) {
    std::vector<std::pair<Index, Index>> spans;
    std::map<NodeId, Index> open;
    for (Index i = 0; i < events.size(); ++i) {
        if (events[i]->topic() == events::NoteTopic::unreachable) open.emplace(events[i]->node, i);
        if (events[i]->topic() != events::NoteTopic::reachable) continue;
        const auto start = open.extract(events[i]->node);
        spans.emplace_back(start ? start.mapped() : 0, i);
    }
    for (const auto& [node, start] : open) spans.emplace_back(start, never);
    return spans;
}

Trace::Trace(const std::vector<Event>& events, Holds holds) {
    m_events.reserve(events.size());
    for (const Event& event : events) m_events.push_back(&event);
    const auto earlier = [](const Event* a, const Event* b) { return events::position(*a) < events::position(*b); };
    if (!std::is_sorted(m_events.begin(), m_events.end(), earlier)) std::sort(m_events.begin(), m_events.end(), earlier);
    index_nodes();
    clock();
    settle_durability();
    tell_stories();
    if (holds == Holds::everything) return;
    m_whole = nothing_missing();
    if (m_whole) return;
    const auto outages = unreachable_spans(m_events);
    for (Story& story : m_stories) {
        const auto overlaps = [&](const auto& outage) { return outage.first <= story.events.back() && story.events.front() <= outage.second; };
        story.told = std::ranges::none_of(outages, overlaps) && fully_told(story);
    }
}

std::size_t Trace::node_index(NodeId node) const {
    return static_cast<std::size_t>(std::find(m_nodes.begin(), m_nodes.end(), node) - m_nodes.begin());
}

void Trace::index_nodes() {
    m_node_of.resize(m_events.size());
    for (Index i = 0; i < size(); ++i) {
        const Event& event = *m_events[i];
        const std::size_t node = node_index(event.node);
        if (node == m_nodes.size()) {
            m_nodes.push_back(event.node);
            m_lives.emplace_back();
            m_restarts.emplace_back();
        }
        m_node_of[i] = static_cast<std::uint8_t>(node);
        if (event.seq == 0) continue;  // told by no node of itself: a gap, or an old state told anew
        auto& lives = m_lives[node];
        // The service reports the payments that it rejected for a node as incarnation 0, with sequence numbers of its own.
        if (!lives.empty() && event.incarnation < lives.back().incarnation) continue;
        if (lives.empty() || lives.back().incarnation < event.incarnation) lives.push_back({event.incarnation, {}});
        auto& life = lives.back().events;
        if (!life.empty() && life.back().first >= event.seq) life.clear();  // it died before its number was on disk: the next life bears it too
        life.emplace_back(event.seq, i);
        if (event.kind == EventKind::restart) m_restarts[node].push_back(i);
    }
}

Index Trace::find(const EventRef& ref) const {
    const std::size_t node = node_index(ref.node);
    if (node >= m_lives.size() || ref.seq == 0) return never;
    const auto& lives = m_lives[node];
    const auto life = std::find_if(lives.rbegin(), lives.rend(), [&](const Life& one) { return one.incarnation <= ref.incarnation; });
    if (life == lives.rend() || life->incarnation != ref.incarnation || ref.seq < life->events.front().first) return never;
    const auto& events = life->events;
    const std::uint64_t guess = ref.seq - events.front().first;  // right wherever none is missing before it
    if (guess < events.size() && events[guess].first == ref.seq) return events[guess].second;
    const auto at = std::lower_bound(events.begin(), events.end(), ref.seq, [](const auto& event, std::uint64_t seq) { return event.first < seq; });
    return at == events.end() || at->first != ref.seq ? never : at->second;
}

void Trace::clock() {
    const std::size_t width = m_nodes.size();
    m_clock.assign(m_events.size() * width, 0);
    m_rank.resize(m_events.size());
    std::vector<Index> last(width, never), count(width, 0);
    for (Index i = 0; i < size(); ++i) {
        const std::size_t node = m_node_of[i];
        Index* own = &m_clock[i * width];
        if (last[node] != never) std::copy_n(&m_clock[last[node] * width], width, own);
        for (const EventRef& cause : m_events[i]->causes) {
            const Index at = find(cause);
            if (at == never || at >= i) continue;
            for (std::size_t k = 0; k < width; ++k) own[k] = std::max(own[k], m_clock[at * width + k]);
        }
        m_rank[i] = own[node] = ++count[node];
        last[node] = i;
    }
}

bool Trace::before(Index a, Index b) const {
    return a != never && b != never && m_clock[b * m_nodes.size() + m_node_of[a]] >= m_rank[a];
}

void Trace::settle_durability() {
    m_durable.assign(m_events.size(), never);
    std::vector<std::vector<Index>> open(m_nodes.size()), kept(m_nodes.size());
    for (Index i = 0; i < size(); ++i) {
        const Event& event = *m_events[i];
        auto& list = open[m_node_of[i]];
        auto& log = kept[m_node_of[i]];
        // In a part of a trace the restart may be missing that says what of a former life was kept.
        if (!list.empty() && event.kind != EventKind::restart && m_events[list.front()]->incarnation < event.incarnation) list.clear();
        const bool from_the_log = event.kind == EventKind::append && !event.durable && event.record() && event.record()->forced;
        if (from_the_log) m_durable[i] = i;  // told again by a later process: it is there
        else if (event.kind == EventKind::append) list.push_back(i);
        // A DURABLE follows its sync at once; where syncs are not told it stands for it.
        if (event.kind != EventKind::sync && event.kind != EventKind::restart && event.kind != EventKind::durable) continue;
        std::size_t done = 0;
        for (; done < list.size() && m_events[list[done]]->lsn <= event.lsn; ++done) {
            m_durable[list[done]] = i;
            log.push_back(list[done]);
        }
        for (; event.kind == EventKind::restart && !log.empty() && m_events[log.back()]->lsn > event.lsn; log.pop_back()) m_gone[log.back()] = i;
        list.erase(list.begin(), list.begin() + static_cast<std::ptrdiff_t>(done));
        if (event.kind == EventKind::restart) list.clear();  // what the log did not keep never happened
    }
}

void Trace::tell_stories() {
    for (Index i = 0; i < size(); ++i) {
        const Event& event = *m_events[i];
        if (event.xid.empty()) continue;
        const auto [at, is_new] = m_story_of.try_emplace(event.xid, m_stories.size());
        if (is_new) m_stories.emplace_back().xid = event.xid;
        Story& story = m_stories[at->second];
        story.events.push_back(i);
        if (event.kind == EventKind::submit && event.note()) {
            story.submit = i;
            story.payment = event.note()->payment;
            story.enrolled = event.note()->enrolled;
            story.protocol = event.note()->protocol.name;
        }
        if (story.protocol.empty() && event.message()) story.protocol = event.message()->protocol.name;
        if (event.kind != EventKind::append || !event.record()) continue;
        const auto gone = m_gone.find(i);
        const Written written{i, m_durable[i], gone == m_gone.end() ? never : gone->second, event.node, event.record()};
        if (event.record()->kind == RecordKind::prepared) {  // where the submit was not traced
            if (story.protocol.empty()) story.protocol = event.record()->protocol.name;
            if (story.enrolled.empty()) story.enrolled = event.record()->enrolled;
        }
        switch (event.record()->kind) {
            case RecordKind::begin:
                if (!story.payment) story.payment = event.record()->payment;
                if (story.enrolled.empty()) story.enrolled = event.record()->enrolled;
                story.begins.push_back(written);
                break;
            case RecordKind::prepared: story.prepared.push_back(written); break;
            case RecordKind::refused: story.refused.push_back(written); break;
            case RecordKind::decision: story.decisions.push_back(written); break;
            case RecordKind::heuristic: story.heuristics.push_back(written); break;
            case RecordKind::damage: story.damages.push_back(written); break;
            case RecordKind::end: story.ends.push_back(written); break;
            case RecordKind::pre_committed:
            case RecordKind::pre_aborted:
            case RecordKind::elected: story.stands.push_back(written); break;
            case RecordKind::accepted:
            case RecordKind::promised: story.accepted.push_back(written); break;
            default: break;
        }
    }
}

// Every node numbers the events of each of its lives from 1, and its first life begins with an empty log.
bool Trace::nothing_missing() const {
    if (m_events.empty()) return false;
    for (const auto& lives : m_lives) {
        if (lives.empty()) return false;
        const Event& start = *m_events[lives.front().events.front().second];
        if (start.kind != EventKind::restart || start.lsn != 0) return false;
        for (const Life& life : lives)
            if (life.events.back().first != life.events.size()) return false;
    }
    // The numbers do not show that the newest events of an unreachable node are missing.
    const auto missing = [this](const EventRef& cause) { return cause.seq != 0 && find(cause) == never; };
    return std::none_of(m_events.begin(), m_events.end(), [&](const Event* event) {
        return event->kind == EventKind::gap || event->topic() == events::NoteTopic::unreachable || std::ranges::any_of(event->causes, missing);
    });
}

// Nodes keep the messages of a payment from some moment on or not at all, so a part that is missing leaves a mark: an event whose cause is not
// here, or a node that begins in the middle. Causes that belong to others may be missing: of whoever let go of a lock, and of a Raft group.
bool Trace::fully_told(const Story& story) const {
    if (story.submit == never) return false;
    std::vector<NodeId> begun, waited;
    const auto in = [](const std::vector<NodeId>& list, NodeId node) { return std::find(list.begin(), list.end(), node) != list.end(); };
    for (const Index i : story.events) {
        const Event& event = *m_events[i];
        if (event.kind == EventKind::gap) return false;
        const bool passed_on = event.kind == EventKind::receive || event.kind == EventKind::drop || event.kind == EventKind::hold || event.kind == EventKind::release;
        const bool own = passed_on || event.kind == EventKind::durable;  // its cause is of this payment too
        const bool manages = std::none_of(story.enrolled.begin(), story.enrolled.end(), [&](const Enrolled& e) { return e.node == event.node; });
        const bool of_others = !own && (in(waited, event.node) || (manages && (rules_of(story.protocol).replicates || rules_of(story.protocol).uses_store)));
        for (const EventRef& cause : event.causes)
            if (find(cause) == never && !of_others) return false;
        const bool rootless = event.causes.empty() && event.kind != EventKind::submit && event.kind != EventKind::order;
        if (!in(begun, event.node)) {
            if (rootless) return false;
            begun.push_back(event.node);
        }
        if (event.kind == EventKind::wait) waited.push_back(event.node);
    }
    const Event& last = *m_events[story.events.back()];
    // Who fell behind and left out messages of everybody says so, and when.
    return std::none_of(m_events.begin(), m_events.end(), [&](const Event* event) {
        return event->kind == EventKind::gap && event->xid.empty() && event->hlc >= m_events[story.submit]->hlc && event->hlc <= last.hlc;
    });
}

const Story* Trace::story(const Xid& xid) const {
    const auto at = m_story_of.find(xid);
    return at == m_story_of.end() ? nullptr : &m_stories[at->second];
}

}  // namespace indoubt::checks
