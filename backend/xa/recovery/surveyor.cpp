// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/recovery/surveyor.h"

#include <algorithm>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "xa/recovery/advice.h"
#include "xa/recovery/resolution_lock.h"
#include "xa/recovery/tracker.h"

namespace indoubt::recovery {

void Survey::index_names() {
    for (const auto& [key, tracked] : transactions)
        if (const std::string_view name = databases::plain_name(tracked.maker()); !name.empty()) by_name.emplace(name, key);
}

std::vector<Namesake> Survey::namesakes(const Tracked& tracked, Record& record) const {
    const std::string name(databases::plain_name(tracked.maker()));
    if (name.empty()) return {};
    const std::vector<Tracked> recorded = record.named(name, tracked.id);
    std::map<std::string, const Tracked*> latest;  // by id
    const auto consider = [&](const Tracked& other) {
        if (other.id == tracked.id || other.environment != tracked.environment || is_of_past_drill(listings, other)) return;
        const Tracked*& known = latest[other.id];
        if (!known || known->use < other.use) known = &other;
    };
    std::ranges::for_each(recorded, consider);
    for (auto [one, end] = by_name.equal_range(name); one != end; ++one) consider(transactions.at(one->second));
    std::vector<Namesake> found;
    for (const auto& [id, other] : latest)
        found.push_back({id, other->branches.front().server, other->decision ? std::optional(other->decision->resolution) : std::nullopt});
    return found;
}

databases::Judgement Survey::logged(const Tracked& tracked) const {
    const auto asked =
        tracked.maker().manager == databases::Manager::indoubt ? by_clusters.find(tracked.maker().global) : by_clusters.end();
    return asked != by_clusters.end() ? asked->second : logged_for(tracked, logs->read.logs);
}

Transaction Survey::describe(const Tracked& tracked, Record& record) const {
    Transaction transaction = published(tracked);
    transaction.advice = advice_for(tracked, logged(tracked));
    transaction.namesakes = namesakes(tracked, record);
    return transaction;
}

void Survey::catch_up(Tracked& tracked, Record& record) const {
    const auto active = record.active().find(tracked.key());
    if (!tracked.lasting || (active != record.active().end() && active->second.revision == tracked.revision)) return;
    for (Tracked& stored : record.uses(tracked.id)) {
        if (stored.use != tracked.use) continue;
        for (TrackedBranch& branch : stored.branches)
            for (const TrackedBranch& seen : tracked.branches) {
                if (seen.server != branch.server || !same_branch(seen.listed, branch.listed)) continue;
                branch.listed = seen.listed;
                branch.aged = branch.aged || seen.aged;
                if (branch.state == BranchState::prepared && seen.state == BranchState::unchecked) branch.state = seen.state;
            }
        if (!listings.empty()) mark_unchecked(stored, listings);
        tracked = std::move(stored);
        return;
    }
}

base::Result<> Surveyor::transact(Record::Access access, const std::function<void(Record&)>& work) {
    const std::lock_guard lock(m_record_mutex);
    return m_record.transact(access, [&] { work(m_record); });
}

std::shared_ptr<const ManagerLogs> Surveyor::read_logs(const databases::Attached& attached) const {
    const auto started = std::chrono::steady_clock::now();
    auto logs = databases::read_logs(attached, m_options.logs, m_options.logs_copied_ms);
    const auto now = std::chrono::steady_clock::now();
    return std::make_shared<const ManagerLogs>(ManagerLogs{std::move(logs), now, now - started > std::chrono::milliseconds(200)});
}

base::Result<Survey> Surveyor::survey(const Purpose& purpose) {
    const std::lock_guard one_at_a_time(m_surveying);
    Survey result{std::chrono::steady_clock::now()};
    auto attached = databases::Attached::read(m_options.attached);
    if (!attached) return attached.error();
    result.attached = std::move(*attached);
    std::vector<databases::AttachedServer> servers = result.attached.servers();
    std::erase_if(servers, [&](const databases::AttachedServer& server) { return !covers(server.environment); });

    std::int64_t revision = 0;  // changes after this revision may be newer than the listings
    static_cast<void>(read([&](Record& record) { revision = record.revision(); }));
    result.listings = m_connections.list(servers);
    ask_ends(result.listings);
    const bool fresh_logs = purpose.acting || !m_logs || !m_logs->slow || result.started - m_logs->at > std::chrono::seconds(5);
    if (fresh_logs) m_logs = read_logs(result.attached);
    result.logs = m_logs;
    result.at_ms = m_options.now_ms();
    if (const auto saved = write([&](Record& record) { apply(result, record, revision, purpose, fresh_logs); }); !saved)
        result.unsaved = saved.error();
    result.index_names();
    std::vector<std::string> own;
    for (const auto& [key, tracked] : result.transactions)
        if (tracked.maker().manager == databases::Manager::indoubt && tracked.open()) own.push_back(tracked.maker().global);
    if (!own.empty() && m_options.ask_clusters) result.by_clusters = m_options.ask_clusters(own);
    m_first = false;
    return result;
}

void Surveyor::ask_ends(Listings& listings) {
    std::unordered_multimap<std::string_view, std::pair<const Listing*, const databases::Branch*>> listed;
    for (const Listing& listing : listings)
        for (const databases::Branch& branch : listing.look.branches) listed.emplace(branch.listed, std::pair(&listing, &branch));
    std::map<std::string, std::vector<Branch>> gone;
    const auto collect = [&](const Tracked& tracked, const TrackedBranch& branch) {
        const Listing* const holder = branch.listed_last() ? holder_of(listings, branch, tracked.environment) : nullptr;
        if (!holder || !holder->primary() || is_other_server(branch, *holder->about)) return;
        const auto [first, end] = listed.equal_range(branch.listed.listed);
        const auto is_it = [&](const auto& one) { return one.second.first == holder && same_branch(*one.second.second, branch.listed); };
        if (std::none_of(first, end, is_it)) gone[holder->attached.name].push_back(branch);
    };
    static_cast<void>(read([&](Record& record) {
        for (const auto& [key, tracked] : record.active())
            for (const TrackedBranch& branch : tracked.branches) collect(tracked, branch);
    }));
    m_connections.ask_ends(listings, gone);
}

void Surveyor::apply(Survey& survey, Record& record, std::int64_t revision, const Purpose& purpose, bool fresh_logs) {
    survey.transactions = record.active();
    if (record.revision() > revision) survey.frozen = record.changed_since(revision);
    // A branch that another request is resolving right now would look as if it had vanished.
    if (!purpose.locked && ResolutionLock::is_taken(m_file))
        for (const auto& [key, tracked] : survey.transactions)
            if (std::ranges::any_of(tracked.branches, [](const TrackedBranch& branch) { return branch.sent && branch.listed_last(); }))
                survey.frozen.insert(tracked.id);
    const Sightings stored = record.sightings();
    Tracking tracking{survey.listings, survey.at_ms,   [&](const std::string& id) { return record.uses(id); },
                      survey.frozen,   purpose.wanted, stored};
    tracking.sightings.merge(m_sightings);
    m_sightings = track(survey.transactions, tracking);
    // Without stored sightings, a one-shot command could never learn that a branch has aged. A long-running program does not need them.
    store_sightings(record, stored, survey, m_first || purpose.acting);
    for (auto& [key, tracked] : survey.transactions) {
        if (!tracked.lasting || survey.frozen.contains(tracked.id)) continue;
        // A log directory given for a single command provides advice, but its decisions are not recorded for other programs.
        const bool attached = std::ranges::any_of(tracked.branches, &TrackedBranch::attached);
        if (fresh_logs && m_options.logs.empty() && attached) adopt_log(tracked, logged_for(tracked, survey.logs->read.logs), survey.at_ms);
        record.save(tracked);
    }
}

void Surveyor::store_sightings(Record& record, const Sightings& stored, const Survey& survey, bool add) const {
    const auto& servers = survey.attached.servers();
    for (const auto& [key, sighting] : stored) {
        const std::string& name = sighting.server;
        const auto answered = [&](const Listing& listing) { return listing.attached.name == name && !listing.error; };
        const bool removed = std::ranges::find(servers, name, &databases::AttachedServer::name) == servers.end();
        const auto now = m_sightings.find(key);
        if (now == m_sightings.end() ? removed || std::ranges::any_of(survey.listings, answered) : now->second.aged)
            record.set_sighting(key, {});
    }
    for (const auto& [key, sighting] : m_sightings)
        if (add && !sighting.aged && !stored.contains(key)) record.set_sighting(key, sighting);
}

}  // namespace indoubt::recovery
