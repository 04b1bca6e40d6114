// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/explore/heard_model.h"

#include <algorithm>

#include "base/check.h"

namespace indoubt::simulation::explore {
namespace {

using Set = std::vector<std::uint32_t>;

std::uint64_t pair_of(std::uint32_t a, std::uint32_t b) { return std::uint64_t{a} << 32 | b; }

void unite(Set& into, const Set& other) {
    Set joined;
    joined.reserve(into.size() + other.size());
    std::set_union(into.begin(), into.end(), other.begin(), other.end(), std::back_inserter(joined));
    into = std::move(joined);
}

}  // namespace

HeardModel::HeardModel(ClusterModel& model, Quotient&& quotient, const Reductions& reductions)
    : m_model(model), m_reductions(reductions), m_q(std::move(quotient)), m_symmetry(reductions.symmetry ? symmetry_of(model, m_q) : Symmetry{}),
      m_budget{model.setup().crashes, model.setup().restarts}, m_in(m_q.messages, 0), m_open(m_q.messages, 0) {
    INDOUBT_CHECK(!model.setup().accurate_detector, "a cluster whose messages are a set");
    INDOUBT_CHECK(!model.setup().watched, "a budget of crashes and restarts, and no orders");
    INDOUBT_CHECK(m_q.nodes <= 16 && m_q.node_of.size() < 1u << 24, "states that fit their packing");
    intern(m_sets, {});
    member_set({});
    for (std::uint32_t it = 0; it < m_q.node_of.size(); ++it) m_doings.push_back({m_q.deeds[it], m_q.up[it]});
    std::sort(m_doings.begin(), m_doings.end());
    m_doings.erase(std::unique(m_doings.begin(), m_doings.end()), m_doings.end());
    for (std::uint32_t it = 0; it < m_q.node_of.size(); ++it)
        m_doing_of.push_back(static_cast<std::uint32_t>(std::lower_bound(m_doings.begin(), m_doings.end(), Doing{m_q.deeds[it], m_q.up[it]}) - m_doings.begin()));
    for (std::uint32_t left = 0; left < std::size(m_live); ++left) m_live[left] = live_messages(m_q, left);
    m_may_say.assign(m_q.nodes, std::vector<bool>(m_q.messages, false));
    for (std::uint32_t it = 0; it < m_q.node_of.size(); ++it)
        for (const auto* edges : {&m_q.deliveries[it], &m_q.own[it]})
            for (const ClassEdge& edge : *edges)
                for (const std::uint32_t message : m_q.sets[edge.sends]) m_may_say[m_q.node_of[it]][message] = true;
    m_renamed_sets.resize(m_symmetry.renamings.size());
    m_renamed_members.resize(m_symmetry.renamings.size());
}

// Of two ways to one state the one that has spent no more stands for both.
std::uint32_t HeardModel::member_set(Members&& members) {
    std::sort(members.begin(), members.end());
    Members kept;
    std::size_t first = 0;
    for (const Member& member : members) {
        if (!kept.empty() && kept.back().what != member.what) first = kept.size();
        const auto cheaper = [&](const Member& other) { return other.spent().within(member.spent()); };
        if (std::none_of(kept.begin() + static_cast<std::ptrdiff_t>(first), kept.end(), cheaper)) kept.push_back(member);
    }
    base::Hasher hasher;
    for (const Member& member : kept) hasher.add(member.packed());
    const std::uint32_t number = m_members.number(std::move(kept), hasher.value());
    if (number == m_least.size()) {
        Spent least{15, 15};
        for (const Member& member : m_members[number]) least = {std::min(least.crashes, member.spent().crashes), std::min(least.restarts, member.spent().restarts)};
        m_least.push_back(least);
    }
    return number;
}

std::uint32_t HeardModel::live(std::uint32_t members, const Spent& spare) {
    const auto [at, fresh] = m_lives.try_emplace(pair_of(members, spare.packed()));
    if (!fresh) return at->second;
    Mask all((m_q.messages + 31) / 32, 0);
    for (const Member& member : m_members[members]) {
        const std::uint32_t left = (member.crashes < spare.crashes ? may_crash : 0) | (member.restarts < spare.restarts ? may_restart : 0);
        for (std::size_t word = 0; word < all.size(); ++word) all[word] |= m_live[left][member.what][word];
    }
    Set set;
    for (std::uint32_t message = 0; message < m_q.messages; ++message)
        if ((all[message / 32] >> (message % 32) & 1) != 0) set.push_back(message);
    return at->second = message_set(std::move(set));
}

// What a node could say to another that would be new to it, and that it could still heed.
std::uint32_t HeardModel::unsaid(std::uint32_t node, std::uint32_t live, std::uint32_t heard) {
    const auto [at, fresh] = m_unsaid.try_emplace(pair_of(live, heard) * 16 + node);
    if (!fresh) return at->second;
    Set set;
    std::set_difference(m_sets[live].begin(), m_sets[live].end(), m_sets[heard].begin(), m_sets[heard].end(), std::back_inserter(set));
    std::erase_if(set, [&](std::uint32_t message) { return !m_may_say[node][message]; });
    return at->second = message_set(std::move(set));
}

std::uint32_t HeardModel::common(std::uint32_t a, std::uint32_t b) {
    const auto [at, fresh] = m_common.try_emplace(pair_of(a, b));
    if (!fresh) return at->second;
    Set set;
    std::set_intersection(m_sets[a].begin(), m_sets[a].end(), m_sets[b].begin(), m_sets[b].end(), std::back_inserter(set));
    return at->second = message_set(std::move(set));
}

std::uint32_t HeardModel::affordable(std::uint32_t members, const Spent& spare) {
    const auto [at, fresh] = m_affordable.try_emplace(pair_of(members, spare.packed()));
    if (!fresh) return at->second;
    Members left = m_members[members];
    std::erase_if(left, [&](const Member& member) { return !member.spent().within(spare); });
    return at->second = member_set(std::move(left));
}

// What each node may have spent at most, and the sets without those that have spent more. False: a node is left with nothing.
bool HeardModel::afford(Row& row, Spent* spare) {
    for (bool shrinks = true; shrinks;) {
        shrinks = false;
        Spent all;
        for (std::uint32_t node = 0; node < m_q.nodes; ++node) {
            if (m_members[row.doing(node)].empty()) return false;
            all.crashes += m_least[row.doing(node)].crashes;
            all.restarts += m_least[row.doing(node)].restarts;
        }
        if (!all.within(m_budget)) return false;
        for (std::uint32_t node = 0; node < m_q.nodes; ++node) {
            const Spent least = m_least[row.doing(node)];
            spare[node] = {m_budget.crashes - (all.crashes - least.crashes), m_budget.restarts - (all.restarts - least.restarts)};
            const std::uint32_t left = affordable(row.doing(node), spare[node]);
            shrinks = shrinks || left != row.doing(node);
            row.doing(node) = left;
        }
    }
    return true;
}

HeardModel::View HeardModel::look(std::uint32_t members, std::uint32_t heard, const Spent& spare, const Set& unsaid) {
    for (const std::uint32_t message : m_sets[heard]) m_in[message] = 1;
    for (const std::uint32_t set : unsaid)
        for (const std::uint32_t message : m_sets[set]) m_open[message] = 1;
    std::vector<Members> waiting(32);  // by how much was spent, so that the cheapest way to a state comes first
    std::unordered_map<std::uint32_t, std::vector<Spent>> seen;
    Members quiet;
    std::map<Set, Members> events, at_once;
    const auto reach = [&](const Member& member) {
        std::vector<Spent>& alternatives = seen[member.what];
        if (std::any_of(alternatives.begin(), alternatives.end(), [&](const Spent& other) { return other.within(member.spent()); })) return;
        alternatives.push_back(member.spent());
        waiting[member.crashes + member.restarts].push_back(member);
    };
    const auto fresh_of = [&](std::uint32_t sends) {
        Set says;
        for (const std::uint32_t message : m_q.sets[sends])
            if (m_open[message] != 0) says.push_back(message);
        return says;
    };
    const auto each = [&](const Member& member, const auto& visit) {
        for (const ClassEdge& edge : m_q.deliveries[member.what])
            if (m_in[edge.message] != 0) visit(edge, member.spent());
        for (const ClassEdge& edge : m_q.own[member.what]) {
            Spent spent = member.spent();
            if (edge.kind == EdgeKind::sync_lazy && spent.crashes == spare.crashes) continue;
            if (edge.kind == EdgeKind::crash) ++spent.crashes;
            if (edge.kind == EdgeKind::restart) ++spent.restarts;
            if (spent.within(spare)) visit(edge, spent);
        }
    };
    const auto has_to_say = [&](const Member& member) {
        Set says;
        if (m_reductions.said)
            each(member, [&](const ClassEdge& edge, const Spent&) {
                if (edge.next == member.what) unite(says, fresh_of(edge.sends));
            });
        return says;
    };
    for (const Member& member : m_members[members]) {
        if (Set says = has_to_say(member); !says.empty()) at_once[std::move(says)].push_back(member);
        else reach(member);
    }
    for (auto& list : waiting)
        for (std::size_t i = 0; i < list.size(); ++i) {
            const Member member = list[i];  // the list may grow
            quiet.push_back(member);
            each(member, [&](const ClassEdge& edge, const Spent& spent) {
                const Member next(edge.next, spent);
                Set says = fresh_of(edge.sends);
                if (says.empty() && edge.next == member.what) return;
                if (says.empty()) says = has_to_say(next);
                if (says.empty()) reach(next);
                else events[std::move(says)].push_back(next);
            });
        }
    View view;
    view.quiet = member_set(std::move(quiet));
    for (auto& [says, then] : events) view.events.push_back({message_set(Set(says)), member_set(std::move(then))});
    for (auto& [says, then] : at_once) view.at_once.push_back({message_set(Set(says)), member_set(std::move(then))});
    for (const std::uint32_t message : m_sets[heard]) m_in[message] = 0;
    for (const std::uint32_t set : unsaid)
        for (const std::uint32_t message : m_sets[set]) m_open[message] = 0;
    return view;
}

const HeardModel::View& HeardModel::view(std::uint32_t node, Row& row, const Spent* spare, const std::uint32_t* live) {
    Set key{row.doing(node), row.heard(node), spare[node].packed()};
    for (std::uint32_t other = 0; other < m_q.nodes; ++other)
        if (other != node) key.push_back(unsaid(node, live[other], row.heard(other)));
    const std::uint32_t number = intern(m_view_keys, Set(key));
    if (number == m_views.size()) m_views.push_back(std::make_unique<const View>(look(row.doing(node), row.heard(node), spare[node], Set(key.begin() + 3, key.end()))));
    return *m_views[number];
}

void HeardModel::say(Row& row, std::uint32_t says) {
    Set to[16];
    for (const std::uint32_t message : m_sets[says]) to[m_q.addressee[message]].push_back(message);
    for (std::uint32_t node = 0; node < m_q.nodes; ++node) {
        if (to[node].empty()) continue;
        unite(to[node], m_sets[row.heard(node)]);
        row.heard(node) = message_set(std::move(to[node]));
    }
}

void HeardModel::survey(Row& row, const Spent* spare, std::uint32_t* lives) {
    for (std::uint32_t node = 0; node < m_q.nodes; ++node) {
        lives[node] = live(row.doing(node), m_reductions.dead_messages ? spare[node] : Spent{15, 15});
        if (m_reductions.dead_messages) row.heard(node) = common(row.heard(node), lives[node]);
    }
}

// Everything that follows in silence is done; whoever has something to say as it is says it.
void HeardModel::settle(Row row, std::uint32_t action, Successors& out) {
    for (Row before;;) {  // until nothing more follows: what is left of a set may heed less than all of it did
        before = row;
        Spent spare[16];
        std::uint32_t lives[16];
        if (!afford(row, spare)) return;
        survey(row, spare, lives);
        for (std::uint32_t node = 0; node < m_q.nodes; ++node) {
            const View& now = view(node, row, spare, lives);
            for (const Event& event : now.at_once) {
                Row other = row;
                other.doing(node) = event.then;
                say(other, event.says);
                settle(other, action, out);
            }
            row.doing(node) = now.quiet;
            if (m_members[now.quiet].empty()) return;
        }
        if (row.words == before.words) break;
    }
    arrange(row);
    std::copy(row.words.begin(), row.words.begin() + static_cast<std::ptrdiff_t>(words()), out.add(action));
}

void HeardModel::arrange(Row& row) {
    const Row given = row;
    for (std::size_t i = 1; i < m_symmetry.renamings.size(); ++i) {
        const Renaming& renaming = m_symmetry.renamings[i];
        Row other;
        for (std::uint32_t node = 0; node < m_q.nodes; ++node) {
            Row from = given;
            const auto [set, new_set] = m_renamed_sets[i].try_emplace(from.heard(node));
            if (new_set) {
                Set renamed;
                for (const std::uint32_t message : m_sets[from.heard(node)]) renamed.push_back(renaming.message[message]);
                std::sort(renamed.begin(), renamed.end());
                set->second = message_set(std::move(renamed));
            }
            const auto [members, new_members] = m_renamed_members[i].try_emplace(from.doing(node));
            if (new_members) {
                Members renamed;
                for (const Member& member : m_members[from.doing(node)]) renamed.emplace_back(renaming.klass[member.what], member.spent());
                members->second = member_set(std::move(renamed));
            }
            other.heard(renaming.node[node]) = set->second;
            other.doing(renaming.node[node]) = members->second;
        }
        if (other.words < row.words) row = other;
    }
}

void HeardModel::initial(Successors& out) {
    Row row;
    for (std::uint32_t node = 0; node < m_q.nodes; ++node) row.doing(node) = member_set({Member(m_q.initial[node], {})});
    say(row, message_set(Set(m_q.initially_sent)));
    settle(row, 0, out);
}

void HeardModel::successors(const std::uint32_t* state, Successors& out) {
    Row row;
    std::copy(state, state + words(), row.words.begin());
    Spent spare[16];
    std::uint32_t lives[16];
    if (!afford(row, spare)) return;
    survey(row, spare, lives);
    for (std::uint32_t node = 0; node < m_q.nodes; ++node) {
        std::uint32_t number = 0;
        for (const Event& event : view(node, row, spare, lives).events) {
            Row next = row;
            next.doing(node) = event.then;
            say(next, event.says);
            settle(next, pack_action({Move::deliver, node, number++}), out);
        }
    }
}

std::uint32_t HeardModel::doings(std::uint32_t members) {
    const auto [at, fresh] = m_doings_of.try_emplace(members);
    if (!fresh) return at->second;
    Members doing;
    for (const Member& member : m_members[members]) doing.emplace_back(m_doing_of[member.what], member.spent());
    return at->second = member_set(std::move(doing));  // here, too, whoever has spent no more stands for both
}

void HeardModel::combinations(const std::uint32_t* state, const std::function<void(const std::vector<Doing>&)>& visit) {
    std::vector<Doing> doing(m_q.nodes);
    const std::function<void(std::uint32_t, const Spent&)> go = [&](std::uint32_t node, const Spent& spent) {
        if (!spent.within(m_budget)) return;
        if (node == m_q.nodes) return visit(doing);
        for (const Member& one : Members(m_members[doings(state[2 * node + 1])])) {
            doing[node] = m_doings[one.what];
            go(node + 1, {spent.crashes + one.crashes, spent.restarts + one.restarts});
        }
    };
    go(0, {});
}

std::string HeardModel::violated(const std::uint32_t* state) {
    Set key;
    for (std::uint32_t node = 0; node < m_q.nodes; ++node) key.push_back(doings(state[2 * node + 1]));
    const std::uint32_t number = intern(m_judged, std::move(key));
    if (number < m_verdicts.size()) return m_verdicts[number];
    std::string broken;
    combinations(state, [&](const std::vector<Doing>& doing) {
        std::uint32_t deeds[16];
        for (std::uint32_t node = 0; node < m_q.nodes; ++node) deeds[node] = doing[node].deeds;
        if (broken.empty()) broken = m_model.broken_by(deeds);
    });
    m_verdicts.push_back(broken);
    return broken;
}

std::uint64_t HeardModel::memory_bytes() const {
    return m_model.memory_bytes() + std::uint64_t{m_sets.size()} * 200 + std::uint64_t{m_members.size()} * 400 + std::uint64_t{m_views.size()} * 600 +
           (m_affordable.size() + m_lives.size() + m_unsaid.size() + m_common.size()) * 40;
}

}  // namespace indoubt::simulation::explore
