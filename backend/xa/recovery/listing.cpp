// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/recovery/listing.h"

#include <algorithm>

namespace indoubt::recovery {

namespace {

template <class Predicate>
const Listing* listing_where(const Listings& listings, const Predicate& predicate) {
    const auto found = std::ranges::find_if(listings, predicate);
    return found == listings.end() ? nullptr : &*found;
}

const Listing* running_as(const Listings& listings, const std::string& running) {
    if (running.empty()) return nullptr;
    return listing_where(listings, [&](const Listing& one) { return one.primary() && one.about->running == running; });
}

// A PostgreSQL replica has its primary's identity. The other engines have no such identifier, so any primary counts.
bool may_replicate(const Listing& replica, const Listing& other) {
    return other.primary() && other.about->engine == replica.about->engine &&
           (replica.about->engine != databases::Engine::postgresql || other.about->identity == replica.about->identity);
}

bool is_still_named(const Listing& listing, const TrackedBranch& branch, const std::string& environment) {
    if (listing.attached.name != branch.server || listing.attached.environment != environment) return false;
    const bool other_server = listing.about && is_other_server(branch, *listing.about);
    const bool same_address = listing.attached.uri == branch.uri || branch.uri.empty();  // earlier versions did not store it
    return environment == "drill" ? same_address && !other_server : same_address || !other_server;
}

bool is_renamed(const Listing& listing, const TrackedBranch& branch, const std::string& environment) {
    if (listing.attached.uri != branch.uri) return false;
    return listing.about ? !is_other_server(branch, *listing.about) : listing.attached.environment == environment;
}

}  // namespace

std::string branch_key(const databases::Branch& branch) {
    return std::to_string(branch.transaction) + ' ' + branch.database + '\0' + branch.listed;
}

bool is_other_server(const Branch& branch, const databases::About& about) {
    return !branch.identity.empty() && !about.identity.empty() && branch.identity != about.identity;
}

const Listing* first_name(const Listings& listings, const Listing& listing) {
    const Listing* const first = listing.primary() ? running_as(listings, listing.about->running) : nullptr;
    return first ? first : &listing;
}

const Listing* holder_of(const Listings& listings, const TrackedBranch& branch, const std::string& environment) {
    // The identity alone is not enough, because copies of a PostgreSQL server share it and reuse each other's transaction numbers.
    const Listing* const running = running_as(listings, branch.running);
    if (running && (environment != "drill" || branch.engine == databases::Engine::postgresql)) return running;
    const Listing* named = listing_where(listings, [&](const Listing& one) { return is_still_named(one, branch, environment); });
    if (!named) named = listing_where(listings, [&](const Listing& one) { return is_renamed(one, branch, environment); });
    if (!named) return nullptr;
    if (named->error || !named->look.replica || branch.engine != databases::Engine::postgresql) return first_name(listings, *named);
    const Listing* primary = nullptr;
    for (const Listing& other : listings) {
        if (other.attached.environment != named->attached.environment || !may_replicate(*named, other)) continue;
        if (primary && primary != first_name(listings, other)) return named;  // several copies match, so its primary is unknown
        primary = first_name(listings, other);
    }
    return primary ? primary : named;
}

bool is_of_past_drill(const Listings& listings, const Tracked& tracked) {
    return tracked.environment == "drill" && std::ranges::none_of(tracked.branches, [&](const TrackedBranch& branch) {
               return holder_of(listings, branch, tracked.environment) != nullptr;
           });
}

std::vector<ServerStatus> statuses(const Listings& listings) {
    std::vector<ServerStatus> all;
    for (const Listing& one : listings) {
        const bool checked =
            one.primary() || (!one.error && listing_where(listings, [&](const Listing& other) { return may_replicate(one, other); }));
        all.push_back({one.attached, one.about, one.error, one.look.replica, checked, one.look.branches.size()});
    }
    return all;
}

}  // namespace indoubt::recovery
