// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/recovery_consequences.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/limits.h"
#include "base/spelling.h"
#include "base/utf8.h"
#include "events/token_changes.h"
#include "service/actions/application_actions.h"
#include "service/history/payment_history.h"
#include "storage/disk/directory_files.h"
#include "storage/read_model/actions.h"

namespace indoubt::operators {
namespace {

using TokenStanding = rpcs::ReadmittedUser::Standing;
using events::TokenChange;

// The log cuts long actions, so only the beginning of a name is compared.
std::string audited_name_key(const std::string& name) {
    constexpr std::size_t bytes_max = base::limits::text_bytes_max - 40;
    return base::spelled(base::beginning(name, bytes_max));
}

struct UsersOfFile {
    std::vector<rpcs::ReadmittedUser> readmitted;
    std::vector<rpcs::ReadmittedUser> absent;  // They have a token according to the audit log, but the file lacks them.
    std::vector<Text> outdated;                // what the file grants, beside what was set last
};

// Whoever was removed and added again has had an earlier token, which an outdated file may hold.
UsersOfFile compare_users_with_audit(Host& host, const Users& users) {
    std::vector<rpcs::ReadmittedUser> all;
    std::map<std::string, Text> grants;  // of the file
    const auto in_file = users.seen_by(Users::owner());
    for (const view::Person& person : in_file.people) {
        all.push_back({person.name});
        grants[person.name] = permissions_text(person);
    }
    for (const ApplicationPtr& application : users.applications()) {
        all.push_back({application->name});
        grants[application->name] = grant_summary(*application);
    }
    std::map<std::string, TokenChange> last_grants;
    std::map<std::string, std::string> last_thresholds;  // by currency
    std::map<std::string, TokenStanding> found;
    std::map<std::string, std::string> with_token;       // the names, by their keys
    const auto take = [&](const events::Event& event) {  // newest first
        const auto& note = event.record()->order;
        if (!note || note->facts.kind == events::NoteKind::rejection) return true;
        if (const auto set = events::threshold_change_of(note->action.english())) last_thresholds.try_emplace(set->currency, set->amount);
        const auto change = events::token_change_of(note->action.english());
        if (!change) return true;
        if (!change->grant.empty()) last_grants.try_emplace(audited_name_key(change->name), *change);
        if (change->kind == TokenChange::Kind::regranted) return true;
        const auto own = change->kind == TokenChange::Kind::added     ? TokenStanding::unchanged
                         : change->kind == TokenChange::Kind::removed ? TokenStanding::removed
                                                                      : TokenStanding::replaced;
        const auto [entry, is_newest] = found.try_emplace(audited_name_key(change->name), own);
        if (is_newest && own != TokenStanding::removed) with_token[entry->first] = change->name;
        if (!is_newest && entry->second == TokenStanding::unchanged && own != TokenStanding::unchanged)
            entry->second = TokenStanding::replaced;
        return true;
    };
    auto reading = host.history().read(PaymentHistory::Needs::actions);
    const bool complete = reading && reading->file() &&
                          reading->checked(read_model::scan_actions(*reading->file(), {.submissions = false}, take)).ok() &&
                          reading->complete_until().exact();
    std::vector<Text> outdated;
    for (const auto& [currency, amount] : last_thresholds) {
        const auto own = std::ranges::find(in_file.second_above, currency, [](const base::Amount& one) { return one.currency.code(); });
        const std::string present = own == in_file.second_above.end() ? "" : base::text(*own, true);
        const auto shown = [](const std::string& threshold) { return threshold.empty() ? msg("none") : base::verbatim(threshold); };
        if (present != amount) outdated.push_back(msg("the approval threshold is %1 instead of %2", shown(present), shown(amount)));
    }
    for (rpcs::ReadmittedUser& user : all) {
        const auto entry = found.find(audited_name_key(user.name));
        user.standing = entry == found.end() ? TokenStanding::unchanged : entry->second;
        const auto last = last_grants.find(audited_name_key(user.name));
        if (user.standing != TokenStanding::removed && last != last_grants.end()) {
            const TokenChange& logged = last->second;
            const bool differs = !logged.may_grant(grants[user.name]),
                       may_differ = logged.is_cut && logged.kind == TokenChange::Kind::regranted;
            if (differs)
                outdated.push_back(msg("%1 has \"%2\" instead of \"%3\"", user.name,
                                       cut_to(grants[user.name], base::limits::text_bytes_max), logged.grant));
            if (user.standing == TokenStanding::unchanged && (differs || may_differ))
                user.standing = differs ? TokenStanding::changed : TokenStanding::unknown;
        }
        if (!complete && user.standing == TokenStanding::unchanged) user.standing = TokenStanding::unknown;
        with_token.erase(audited_name_key(user.name));
    }
    UsersOfFile result{std::move(all), {}, std::move(outdated)};
    for (const auto& [key, name] : with_token) result.absent.push_back({name});
    return result;
}

Text first_few(const std::vector<Text>& all) {
    constexpr std::size_t named_max = 5;
    if (all.size() <= named_max) return base::join(all);
    return msg("%1 and %2 more", base::join({all.begin(), all.begin() + named_max}), all.size() - named_max);
}

Text readmitted_names(const std::vector<rpcs::ReadmittedUser>& users, std::optional<TokenStanding> only = {}) {
    std::vector<Text> names;
    for (const rpcs::ReadmittedUser& user : users)
        if (!only || user.standing == *only) names.push_back(base::verbatim(user.name));
    return first_few(names);
}

Text users_consequence(const std::vector<rpcs::ReadmittedUser>& users) {
    if (users.empty()) return msg("only the owner's token works until users are added again");
    Text text = msg("the tokens of %1 work again", readmitted_names(users));
    if (const Text names = readmitted_names(users, TokenStanding::removed); !names.empty())
        text = msg("%1; the audit log shows the removal of %2, which you must repeat", text, names);
    if (const Text names = readmitted_names(users, TokenStanding::replaced); !names.empty())
        text = msg("%1; the file may have a revoked token for %2, which you must rotate", text, names);
    if (const Text names = readmitted_names(users, TokenStanding::unknown); !names.empty())
        text = msg("%1; the audit log is incomplete, so it may lack a change or the removal of %2", text, names);
    return text;
}

Text setting_consequence(const std::string& name) {
    if (name == storage::risk_file) return msg("payments continue without the risk rules and block lists that this file lacks");
    if (name == storage::types_file) return msg("payments continue without the types and fees that this file lacks");
    if (name == storage::feed_key_file) return msg("the event feed continues with this key, and consumers must rebuild their books");
    if (name == time_zone_setting) return msg("scheduled payments continue, and their days begin in this time zone");
    return msg("%1 stays as it is, without the changes that it lacks", name);
}

Text item_consequence(const rpcs::RecoveryItem& item) {
    using Kind = rpcs::RecoveryItem::Kind;
    switch (item.kind) {
        case Kind::bank:
            return msg("%1 takes new payments again, without the freezes and limits that it may lack", item.id);
        case Kind::schedule:
            return msg("the scheduled payments continue, including any whose cancellation was lost");
        case Kind::restore:
            return msg("the scheduled payments of the backup continue, including any that were cancelled after it");
        case Kind::payment:
            return msg("this payment continues, even if external accounts have already booked it");
        case Kind::setting:
            return item.id == storage::users_file ? users_consequence(item.users) : setting_consequence(item.id);
        case Kind::correction:
            return msg("the correction is booked, and the dismissed payment no longer stops settlement");
        case Kind::clock:
            return msg("the machine's date counts as right, so whatever is due by then is paid or expires");
        case Kind::openings:
            return msg("the balances stay as they are, and `indoubtctl log verify` no longer fails because of them");
        case Kind::uncleared:
            return msg("the payments are added to the positions or count as settled elsewhere, as you choose; the choice is final");
        case Kind::unknown:
            break;
    }
    return {};
}

}  // namespace

void describe_consequences(Host& host, const Users& users, std::vector<rpcs::RecoveryItem>& items) {
    for (rpcs::RecoveryItem& item : items) {
        const bool is_users_file = item.kind == rpcs::RecoveryItem::Kind::setting && item.id == storage::users_file;
        auto [readmitted, absent, outdated] = is_users_file ? compare_users_with_audit(host, users) : UsersOfFile{};
        item.users = std::move(readmitted);
        if (item.consequence.empty()) item.consequence = item_consequence(item);
        if (!outdated.empty())
            item.consequence = msg("%1; the file lacks changes that you must repeat: %2", item.consequence, first_few(outdated));
        if (!absent.empty())
            item.consequence = msg("%1; the file lacks %2, whom you must add again", item.consequence, readmitted_names(absent));
    }
}

}  // namespace indoubt::operators
