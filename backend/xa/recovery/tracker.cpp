// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/recovery/tracker.h"

#include <algorithm>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "xa/databases/global.h"

namespace indoubt::recovery {

namespace {

class Tracker {
  public:
    Tracker(TrackedSet& transactions, const Tracking& tracking) : m_transactions(transactions), m_tracking(tracking) {
        for (const Listing& listing : tracking.listings)
            if (listing.primary() && first_name(tracking.listings, listing) == &listing)
                for (const databases::Branch& branch : listing.look.branches) m_unclaimed.emplace(branch.listed, Listed{&listing, &branch});
    }

    Sightings run() {
        // Branches are first matched at their own servers, so that another record cannot mistake one for a branch that has moved.
        for (auto& [key, tracked] : m_transactions) claim_in_place(tracked);
        for (auto& [key, tracked] : m_transactions)
            if (!m_tracking.frozen.contains(tracked.id)) follow_missing(tracked);
        add_unclaimed();
        return std::move(m_sightings);
    }

  private:
    struct Listed {
        const Listing* at;
        const databases::Branch* branch;
    };

    template <class Accept>
    std::optional<Listed> claim(const TrackedBranch& branch, const Accept& accept) {
        for (auto [one, end] = m_unclaimed.equal_range(branch.listed.listed); one != end; ++one) {
            const Listed listed = one->second;
            const bool copy = branch.engine == databases::Engine::postgresql && is_other_server(branch, *listed.at->about);
            if (copy || !same_branch(branch.listed, *listed.branch) || !accept(listed)) continue;
            m_unclaimed.erase(one);
            return listed;
        }
        return std::nullopt;
    }

    bool has_aged(const Listed& listed, std::int64_t first_seen_ms) const {
        constexpr std::int64_t clocks_differ_ms = 60'000;
        const databases::Branch& branch = *listed.branch;
        const auto is_past = [&](std::int64_t ms) { return listed.at->at_ms - ms >= manager_grace_ms; };
        if (is_past(first_seen_ms)) return true;
        if (branch.prepared_ms != 0) return is_past(listed.at->by_our_clock(branch.prepared_ms));
        return (branch.prepared_by_ms != 0 && is_past(listed.at->by_our_clock(branch.prepared_by_ms))) ||
               (branch.maker.made_ms != 0 && is_past(branch.maker.made_ms + clocks_differ_ms));
    }

    // Returns whether a field has changed that must be stored.
    bool update(TrackedBranch& branch, const Listed& listed) const {
        const databases::About& about = *listed.at->about;
        const databases::AttachedServer& server = listed.at->attached;
        const bool changed = !branch.listed_last() || branch.server != server.name || branch.uri != server.uri ||
                             branch.identity != about.identity || branch.running != about.running ||
                             branch.listed.transaction != listed.branch->transaction;
        const std::int64_t earlier_bound = branch.listed.prepared_by_ms;
        branch.server = server.name;
        branch.uri = server.uri;
        branch.engine = about.engine;
        branch.identity = about.identity;
        branch.running = about.running;
        branch.listed = *listed.branch;
        if (earlier_bound != 0 && (branch.listed.prepared_by_ms == 0 || earlier_bound < branch.listed.prepared_by_ms))
            branch.listed.prepared_by_ms = earlier_bound;
        branch.state = BranchState::prepared;
        branch.attached = true;
        branch.aged = branch.aged || has_aged(listed, branch.first_seen_ms);
        return changed;
    }

    void take(Tracked& tracked, TrackedBranch& branch, const Listed& listed) const {
        const bool returned = !branch.listed_last();
        tracked.changed = update(branch, listed) || tracked.changed;
        if (returned)
            tracked.log(Entry::Kind::found, m_tracking.now_ms, {branch.server, msg("the server lists the branch again")}, branch.server);
    }

    void claim_in_place(Tracked& tracked) {
        mark_unchecked(tracked, m_tracking.listings);
        const bool frozen = m_tracking.frozen.contains(tracked.id);
        for (TrackedBranch& branch : tracked.branches) {
            // Without a transaction number, a name that returns after it had vanished may belong to another transaction.
            const bool recognisable = branch.listed.transaction != 0 || databases::has_unique_ids(branch.listed.maker.manager);
            if (!frozen && (branch.ended() || (branch.state == BranchState::vanished && !recognisable))) continue;
            const Listing* const holder = holder_of(m_tracking.listings, branch, tracked.environment);
            const auto listed = claim(branch, [&](const Listed& one) { return one.at == holder; });
            if (frozen) continue;
            if (listed)
                take(tracked, branch, *listed);
            else if (branch.listed_last())
                branch.state = BranchState::unchecked;
        }
    }

    // After a failover or a change of the address, another attached server lists the very same branch.
    static bool has_moved(const TrackedBranch& branch, const Listing* holder, const Listed& listed) {
        if (holder && holder->primary()) return false;
        if (branch.engine == databases::Engine::postgresql)
            return !branch.identity.empty() && branch.listed.transaction != 0 && branch.listed.prepared_ms == listed.branch->prepared_ms;
        // An unreachable primary of the other engines keeps its own copy of the branch.
        return listed.at->about->engine == branch.engine && (holder ? !holder->error : branch.identity == listed.at->about->identity);
    }

    void follow_missing(Tracked& tracked) {
        std::set<std::string> environments;
        for (TrackedBranch& branch : tracked.branches) {
            if (branch.ended()) continue;
            const Listing* holder = holder_of(m_tracking.listings, branch, tracked.environment);
            if (branch.state == BranchState::unchecked && (holder || tracked.environment != "drill")) {
                const auto moved = claim(branch, [&](const Listed& one) {
                    return one.at->attached.environment == tracked.environment && has_moved(branch, holder, one);
                });
                if (moved) {
                    holder = moved->at;
                    take(tracked, branch, *moved);
                } else if (holder && holder->primary()) {
                    conclude(tracked, branch, *holder);
                }
            }
            if (!holder) continue;
            environments.insert(holder->attached.environment);
            if (branch.server != holder->attached.name && holder->primary()) {
                branch.server = holder->attached.name;
                tracked.changed = true;
            }
        }
        if (environments.size() == 1 && *environments.begin() != tracked.environment) {  // its servers were attached to another environment
            tracked.environment = *environments.begin();
            tracked.changed = true;
        }
        drop_replicated(tracked);
        if (!tracked.changed) return;
        tracked.reconcile(m_tracking.now_ms);
        tracked.sort_branches();
    }

    // A former primary has returned as a replica, and its branch is already known at the new primary.
    void drop_replicated(Tracked& tracked) const {
        for (auto branch = tracked.branches.begin(); branch != tracked.branches.end(); ++branch) {
            if (branch->state != BranchState::unchecked) continue;
            const Listing* const holder = holder_of(m_tracking.listings, *branch, tracked.environment);
            if (!holder || holder->error || !holder->look.replica) continue;
            const auto twin = std::ranges::find_if(tracked.branches, [&](const TrackedBranch& other) {
                return other.state != BranchState::unchecked && other.engine == branch->engine && same_branch(other.listed, branch->listed);
            });
            if (twin == tracked.branches.end()) continue;
            twin->sent = twin->sent || branch->sent;
            tracked.branches.erase(branch);
            tracked.changed = true;
            return;
        }
    }

    // The server is reachable and no longer lists the branch. The branch stays unchecked until the server reports its outcome.
    void conclude(Tracked& tracked, TrackedBranch& branch, const Listing& holder) const {
        const std::int64_t now_ms = m_tracking.now_ms;
        if (is_other_server(branch, *holder.about))
            return tracked.vanish(branch, msg("another server answers at this address now"), now_ms);
        const auto end = holder.ends.find(branch_key(branch.listed));
        if (end == holder.ends.end() || end->second.end != databases::Settled::End::before) return;
        branch.server = holder.attached.name;
        if (!end->second.resolution) return tracked.vanish(branch, end->second.text, now_ms);
        tracked.end(branch, *end->second.resolution, Decision::Source::server,
                    {branch.server, msg("it was resolved at the server: %1", end->second.text)}, now_ms);
    }

    static std::string id_of(const Listing& listing, const databases::Branch& branch) {
        return databases::together({{listing.attached.name, listing.about->engine, branch}}).front().id;
    }

    void add_unclaimed() {
        std::unordered_set<const databases::Branch*> unclaimed;
        for (const auto& [name, listed] : m_unclaimed) unclaimed.insert(listed.branch);
        std::map<std::string, std::vector<Listed>> by_id;
        for (const Listing& listing : m_tracking.listings)
            for (const databases::Branch& branch : listing.look.branches)
                if (unclaimed.contains(&branch)) by_id[id_of(listing, branch)].push_back({&listing, &branch});
        for (const auto& [id, all] : by_id)
            if (!m_tracking.frozen.contains(id)) add(id, all);
    }

    void add(const std::string& id, const std::vector<Listed>& all) {
        std::vector<Tracked> finished = m_tracking.recorded_uses(id);
        std::vector<Tracked*> uses;
        for (Tracked& one : finished) {
            const auto active = m_transactions.find(one.key());
            uses.push_back(active == m_transactions.end() ? &one : &active->second);
        }
        std::uint32_t next_use = uses.empty() ? 1 : uses.back()->use + 1;
        std::erase_if(uses, [&](const Tracked* one) { return is_of_past_drill(m_tracking.listings, *one); });
        std::vector<Tracked*> created;
        for (const Listed& listed : all) {
            const TrackedBranch branch = sighted(listed);
            const std::string& environment = listed.at->attached.environment;
            const Placement placed = place(uses, branch, *listed.at);
            Tracked* tracked = placed.home;
            if (!tracked) {
                // Its siblings in these listings have started the new use already.
                const auto sibling = std::ranges::find_if(created, [&](const Tracked* one) {
                    return one->environment == environment && one->decision.has_value() == placed.inherits;
                });
                tracked = sibling != created.end() ? *sibling : nullptr;
            }
            if (!tracked) {
                const TransactionKey key{id, next_use++};
                tracked = &m_transactions
                               .insert_or_assign(key, Tracked{.id = id, .use = key.second, .environment = environment, .lasting = false})
                               .first->second;
                created.push_back(tracked);
            }
            tracked->branches.push_back(branch);
            if (placed.home) {
                tracked->log(Entry::Kind::found, m_tracking.now_ms, {branch.server}, branch.server);
                tracked->sort_branches();
                tracked->changed = true;
            } else if (placed.earlier && placed.earlier->decision) {
                tracked->earlier = placed.earlier->decision->resolution;
                if (placed.inherits) tracked->decision = inherited(*placed.earlier);
            }
        }
        for (Tracked* tracked : created) admit(*tracked);
    }

    TrackedBranch sighted(const Listed& listed) {
        const std::string& server = listed.at->attached.name;
        const std::string key = listed.at->attached.uri + '\0' + branch_key(*listed.branch);
        const auto before = m_tracking.sightings.find(key);
        TrackedBranch branch;
        branch.first_seen_ms = before == m_tracking.sightings.end() ? listed.at->at_ms : before->second.at_ms;
        update(branch, listed);
        if (branch.listed.prepared_ms == 0) m_sightings[key] = {server, branch.first_seen_ms, branch.aged};
        return branch;
    }

    struct Placement {
        Tracked* home = nullptr;           // the open transaction that the branch joins
        const Tracked* earlier = nullptr;  // otherwise, a previous use of its id
        bool inherits = false;             // it is a late branch of that one
    };

    Placement place(const std::vector<Tracked*>& uses, const TrackedBranch& branch, const Listing& at) const {
        Placement placement;
        for (auto use = uses.rbegin(); use != uses.rend(); ++use) {
            Tracked& tracked = **use;
            if (tracked.environment != at.attached.environment) continue;
            const auto gone_here = std::ranges::find_if(tracked.branches, [&](const TrackedBranch& one) {
                return one.state != BranchState::prepared && holder_of(m_tracking.listings, one, tracked.environment) == &at;
            });
            const bool had_branch = gone_here != tracked.branches.end();
            if (branch.listed.maker.alone && !had_branch) continue;
            const bool late = is_late_branch(tracked, branch, at, had_branch);
            if (late && tracked.open() && !(had_branch && gone_here->ended())) return {.home = &tracked};
            if (late && tracked.decision) return {.earlier = &tracked, .inherits = true};
            if (!placement.earlier) placement.earlier = &tracked;
        }
        return placement;
    }

    // Whether the branch belongs to this use of its id. `had_branch`: a branch of that use is already gone from the same server.
    static bool is_late_branch(const Tracked& tracked, const TrackedBranch& branch, const Listing& at, bool had_branch) {
        const databases::Branch& found = branch.listed;
        for (const TrackedBranch& one : tracked.branches)
            if (one.listed.listed == found.listed && one.identity == branch.identity && one.server == branch.server &&
                one.listed.transaction != 0 && found.transaction != 0)
                return one.listed.transaction == found.transaction && one.listed.prepared_ms == found.prepared_ms;
        if (databases::has_unique_ids(found.maker.manager)) return true;
        const bool continues = tracked.open() && !had_branch;
        if (found.prepared_ms == 0) return continues;
        if (continues && !tracked.decision) return true;
        // A transaction is known to have been open until an operator decided it, and for the grace period after its first branch was
        // prepared.
        const bool watched = tracked.decision && (continues || (!had_branch && tracked.decision->source == Decision::Source::person));
        if (watched && at.by_our_clock(found.prepared_ms) <= tracked.decision->at_ms) return true;
        return found.prepared_ms <= published(tracked).since_ms + manager_grace_ms;
    }

    Decision inherited(const Tracked& earlier) const {
        const Resolution resolution = earlier.decision->resolution;
        const Text why = resolution == Resolution::commit
                             ? msg("the other branches of this transaction were committed before this one was found")
                             : msg("the other branches of this transaction were rolled back before this one was found");
        return {resolution, Decision::Source::server, {earlier.branches.front().server, why}, m_tracking.now_ms};
    }

    void admit(Tracked& tracked) const {
        tracked.sort_branches();
        if (tracked.decision) tracked.earlier.reset();
        tracked.may_be_late =
            tracked.earlier && std::ranges::all_of(tracked.branches, [](const Branch& one) { return one.listed.prepared_ms == 0; });
        tracked.lasting =
            tracked.decision || tracked.id == m_tracking.wanted || std::ranges::any_of(tracked.branches, &TrackedBranch::aged);
        if (!tracked.lasting) return;
        tracked.changed = true;
        for (const TrackedBranch& branch : tracked.branches)
            tracked.log(Entry::Kind::found, m_tracking.now_ms, {branch.server}, branch.server);
        if (tracked.decision) tracked.decide(*tracked.decision);
        if (tracked.earlier)
            tracked.log(Entry::Kind::note, m_tracking.now_ms, {tracked.branches.front().server, earlier_use_text(*tracked.earlier)});
    }

    TrackedSet& m_transactions;
    const Tracking& m_tracking;
    std::unordered_multimap<std::string_view, Listed> m_unclaimed;  // listed branches that no recorded one has been matched to, by name
    Sightings m_sightings;
};

}  // namespace

Sightings track(TrackedSet& transactions, const Tracking& tracking) { return Tracker(transactions, tracking).run(); }

void mark_unchecked(Tracked& tracked, const Listings& listings) {
    for (TrackedBranch& branch : tracked.branches) {
        const Listing* const holder = holder_of(listings, branch, tracked.environment);
        branch.attached = holder != nullptr;
        if (branch.state == BranchState::prepared && !(holder && holder->primary())) branch.state = BranchState::unchecked;
    }
}

}  // namespace indoubt::recovery
