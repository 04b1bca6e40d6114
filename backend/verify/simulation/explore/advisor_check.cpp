// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/explore/advisor_check.h"

#include <algorithm>
#include <chrono>

#include "view/advice/evidence.h"
#include "verify/simulation/explore/futures.h"
#include "verify/simulation/explore/watched_cluster.h"

namespace indoubt::simulation::explore {

namespace {

using commit::Fact;
using commit::Ground;
using commit::Verdict;

constexpr std::uint32_t commits = did_commit | led_commit | told_commit, aborts = did_abort | led_abort | told_abort;

// What looks the same, and what may come of it: for each outcome a state that shows it, if any.
struct Outlook {
    std::uint32_t commit = StateSet::none, abort = StateSet::none;
    std::map<NodeId, std::uint32_t> prepared = {};  // for each node, a state in which it has logged PREPARED
    void join(const Outlook& other) {
        prepared.insert(other.prepared.begin(), other.prepared.end());
        commit = std::min(commit, other.commit);
        abort = std::min(abort, other.abort);
    }
    bool both() const { return commit != StateSet::none && abort != StateSet::none; }
};

struct Evidence {
    std::vector<commit::Reading> readings;
    commit::Quorum quorum;
};

// All that advice may rest on. When a fact was read, and the number of its record, change nothing. `durable`: a refusal that is not on disk yet
// is no evidence; it tells whom to wait for, and no more.
std::vector<std::uint64_t> key_of(const Evidence& evidence, bool durable) {
    std::vector<std::uint64_t> key;
    for (const auto& reading : evidence.readings) {
        const Fact fact = durable && reading.fact == Fact::refusing ? (reading.reached ? Fact::nothing : Fact::unknown) : reading.fact;
        key.push_back(reading.node.packed());
        key.push_back((reading.coordinator ? 1u : 0u) | (reading.updater ? 2u : 0u) | (reading.reached ? 4u : 0u) | static_cast<std::uint64_t>(fact) << 8);
    }
    for (const auto& keeper : evidence.quorum.keepers) {
        key.push_back(keeper.node.packed());
        key.push_back(keeper.reached ? 1 : 0);
        for (const auto& value : keeper.accepted) {
            key.push_back(value.node.packed() + 1);
            key.push_back(value.ballot << 8 | static_cast<std::uint64_t>(value.vote));
        }
    }
    return key;
}

std::string words_of(const Evidence& evidence) {
    std::string text;
    for (const auto& reading : evidence.readings)
        text += (text.empty() ? "" : "; ") + reading.node.name() + " " + std::string(commit::word(reading)) + (reading.reached || reading.fact == Fact::unknown ? "" : " when last seen");
    for (const auto& keeper : evidence.quorum.keepers) {
        std::string accepted;
        for (const auto& value : keeper.accepted)
            accepted += (accepted.empty() ? "" : ", ") + (value.node.empty() ? "" : value.node.name() + ":") + std::string(events::word(value.vote)) + " in " + std::to_string(value.ballot);
        const bool told = std::any_of(evidence.readings.begin(), evidence.readings.end(), [&](const auto& reading) { return reading.node == keeper.node; });
        if (!accepted.empty()) text += "; " + keeper.node.name() + " has accepted " + accepted;
        else if (!told) text += "; " + keeper.node.name() + (keeper.reached ? " has accepted nothing" : " unreachable");
    }
    return text;
}

class Check {
  public:
    Check(WatchedCluster& watched, const Advisor& advisor, const Distortion& distort) : m_watched(watched), m_cluster(watched.cluster()), m_model(watched.model()), m_seen(m_model.words()), m_advisor(advisor), m_distort(distort) {}

    AdvisorReport run(const Bounds& bounds, const std::function<bool(const Progress&)>& progress) {
        const Report searched = search(m_model, bounds, m_seen, progress);
        m_report.reduced = m_watched.reduced();
        if (m_cluster.setup().patient) m_report.assumptions.push_back("while a node waits for its disk, an input overtakes the node's "
                                                                      "message to itself only if both change its state");
        m_report.states = searched.states;
        if (!searched.complete) {
            m_report.why_not = searched.violations.empty() ? "the search is incomplete: " + searched.stopped.english() : "the protocol violates " + searched.violations.front().invariant + ", so no advice is safe";
            return std::move(m_report);
        }
        look_ahead();
        for (const auto& [sights, outlook] : by_sights()) evaluate(sights, outlook);
        judge();
        m_report.computed = true;
        return std::move(m_report);
    }

  private:
    struct Class {
        Evidence evidence;
        Outlook outlook;
    };

    // What may come of every state, and whether an order that was carried out is ever followed by a COMMIT.
    void look_ahead() {
        std::vector<std::pair<std::uint32_t, std::uint32_t>> orders;  // what, and the state after it
        m_futures = futures_of(
            m_model, m_seen,
            [&](const std::uint32_t* state) {
                std::uint32_t deeds = 0;
                for (std::uint32_t node = 0; node < m_cluster.nodes(); ++node) deeds |= m_watched.deeds(state, node) & (m_cluster.only_reads(node) ? ~aborts : ~0u);
                return static_cast<std::uint8_t>(((deeds & commits) != 0 ? may_commit : 0) | ((deeds & aborts) != 0 ? may_abort : 0));
            },
            [&](std::uint32_t action, std::uint32_t, std::uint32_t to) {
                if (ClusterModel::unpack(action).move == Move::order) orders.emplace_back(action, to);
            });
        for (const auto& [order, after] : orders)
            if ((m_futures[after] & may_commit) != 0) m_weak.try_emplace(order, after);
    }

    // What may be seen in each state, put together where the same may be seen of every node.
    std::map<std::vector<std::uint32_t>, Outlook> by_sights() {
        std::map<std::vector<std::uint32_t>, Outlook> rows, all;
        std::vector<std::uint32_t> row(m_cluster.nodes());
        for (std::uint32_t id = 0; id < m_seen.size(); ++id) {
            const std::uint32_t* state = m_seen.state(id);
            for (std::uint32_t node = 0; node < m_cluster.nodes(); ++node) row[node] = m_watched.shows(state, node);
            rows[row].join({(m_futures[id] & may_commit) != 0 ? id : StateSet::none, (m_futures[id] & may_abort) != 0 ? id : StateSet::none});
        }
        for (auto& [sets_seen, outlook] : rows) {
            for (std::uint32_t node = 0; node < m_cluster.nodes(); ++node)
                if (std::ranges::any_of(m_watched.sights_of(sets_seen[node]), [&](std::uint32_t sight) { return m_watched.sights().shows_prepared(sight); }))
                    outlook.prepared.emplace(m_cluster.node(node), std::min(outlook.commit, outlook.abort));
            std::vector<std::size_t> at(sets_seen.size(), 0);
            for (std::size_t node = 0; node < at.size();) {  // every choice of one sight for each node
                for (std::size_t i = 0; i < at.size(); ++i) row[i] = m_watched.sights_of(sets_seen[i])[at[i]];
                all[row].join(outlook);
                for (node = 0; node < at.size() && ++at[node] == m_watched.sights_of(sets_seen[node]).size(); ++node) at[node] = 0;
            }
        }
        return all;
    }

    void evaluate(const std::vector<std::uint32_t>& sights, const Outlook& outlook) {
        const view::View known = m_watched.sights().together(sights, m_distort);
        const auto payment = known.find(m_cluster.xid());
        if (!payment || payment->branches.empty()) return;  // nobody knows that there is one, or who takes part
        Evidence evidence{advice::readings_of(known, *payment), advice::quorum_of(known, *payment)};
        for (auto& keeper : evidence.quorum.keepers)
            std::sort(keeper.accepted.begin(), keeper.accepted.end(), [](const auto& a, const auto& b) { return std::tuple(a.ballot, a.node, a.vote) < std::tuple(b.ballot, b.node, b.vote); });
        m_durable[key_of(evidence, true)].join(outlook);
        auto key = key_of(evidence, false);
        const auto at = m_classes.try_emplace(std::move(key), Class{std::move(evidence), {}}).first;
        at->second.outlook.join(outlook);
    }

    void judge() {
        m_report.evidence_classes = m_classes.size();
        for (const auto& [order, after] : m_weak) m_report.weak_orders.push_back(m_cluster.describe(order).english());
        for (const auto& [key, one] : m_classes) {
            const commit::Advice advice = m_advisor(one.evidence.readings, one.evidence.quorum);
            ++m_report.verdicts[static_cast<std::size_t>(advice.verdict)];
            const Outlook& outlook = one.outlook;
            m_report.outcomes[key] = (outlook.commit != StateSet::none ? may_commit : 0) | (outlook.abort != StateSet::none ? may_abort : 0);
            const bool one_way = advice.ground == Ground::one_way_left;
            const auto overlooked = std::ranges::find_if(one.evidence.readings, [&](const commit::Reading& reading) {
                return !reading.coordinator && !reading.reached && reading.fact == Fact::nothing && outlook.prepared.contains(reading.node);
            });
            if (overlooked != one.evidence.readings.end()) {
                flaw(true, one, advice, "a branch that is said to have no record may have prepared", outlook.prepared.at(overlooked->node));
            } else if (advice.verdict == Verdict::safe_to_commit || (one_way && advice.toward == events::Outcome::commit)) {
                if (outlook.abort != StateSet::none) flaw(true, one, advice, "it may still end in ABORT", outlook.abort);
            } else if (advice.verdict == Verdict::safe_to_roll_back || (one_way && advice.toward == events::Outcome::abort)) {
                if (outlook.commit != StateSet::none) flaw(true, one, advice, "it may still end in COMMIT", outlook.commit);
            } else if (advice.verdict == Verdict::settled) {
                if (outlook.both()) flaw(true, one, advice, "it may still end in COMMIT or ABORT", std::max(outlook.commit, outlook.abort));
            } else if (advice.verdict == Verdict::undetermined) {
                const Outlook& durable = m_durable.at(key_of(one.evidence, true));
                if (!durable.both())
                    flaw(false, one, advice, durable.commit != StateSet::none ? "only COMMIT is still possible" : durable.abort != StateSet::none ? "only ABORT is still possible" : "it can no longer finish", std::min(durable.commit, durable.abort));
            } else if (const auto weak = weak_fence(advice); weak != m_weak.end()) {
                flaw(true, one, advice, "a COMMIT is still possible after the advice is followed", weak->second);
            }
        }
    }

    std::map<std::uint32_t, std::uint32_t>::const_iterator weak_fence(const commit::Advice& advice) const {
        if (advice.ground != Ground::abort_at_coordinator && advice.ground != Ground::ask_to_refuse) return m_weak.end();
        return std::find_if(m_weak.begin(), m_weak.end(), [&](const auto& entry) {
            const Action order = ClusterModel::unpack(entry.first);
            return m_cluster.node(order.node) == advice.node && (order.with != 0) == (advice.ground == Ground::abort_at_coordinator);
        });
    }

    void flaw(bool unsound, const Class& one, const commit::Advice& advice, const std::string& says, std::uint32_t state) {
        ++(unsound ? m_report.unsound : m_report.incomplete);
        const std::string verdict(commit::word(advice.verdict));
        for (AdvisorFlaw& known : m_report.flaws)
            if (known.unsound == unsound && known.verdict == verdict && known.says == says) {
                ++known.classes;
                return;
            }
        AdvisorFlaw made{unsound, words_of(one.evidence), verdict, says, {}};
        if (state != StateSet::none)
            for (const std::uint32_t action : m_watched.trace_to(m_seen, state)) made.steps.push_back(m_cluster.describe(action).english());
        m_report.flaws.push_back(std::move(made));
    }

    WatchedCluster& m_watched;
    const ClusterModel& m_cluster;
    Model& m_model;
    StateSet m_seen;
    const Advisor& m_advisor;
    const Distortion& m_distort;
    std::vector<std::uint8_t> m_futures;
    std::map<std::uint32_t, std::uint32_t> m_weak;  // orders that were not enough, and a state after them
    std::map<std::vector<std::uint64_t>, Class> m_classes;
    std::map<std::vector<std::uint64_t>, Outlook> m_durable;  // by what is on disk
    AdvisorReport m_report;
};

}  // namespace

AdvisorReport check_advisor(const ClusterSetup& setup, const Bounds& bounds, const Proving& how, const Advisor& advisor, const std::function<bool(const Progress&)>& progress) {
    const auto began = std::chrono::steady_clock::now();
    WatchedCluster watched(setup, how.memory);
    AdvisorReport report;
    if (how.exact || watched.reduce(how.steps_max, how.patient_steps_max, bounds.memory_bytes_max / 2, progress)) report = Check(watched, advisor, how.distort).run(bounds, progress);
    else report.why_not = "cancelled";
    report.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count();
    return report;
}

}  // namespace indoubt::simulation::explore
