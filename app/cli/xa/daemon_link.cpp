// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/xa/daemon_link.h"

#include <algorithm>
#include <cstdlib>
#include <limits>
#include <map>
#include <utility>

#include "base/encoding.h"
#include "base/reason_code.h"
#include "base/shell_command.h"
#include "cli/common/find_payment.h"
#include "client/api/running.h"
#include "view/fold/xa.h"

namespace indoubt::cli {

namespace {

// An XID's counter holds the 40 bits of the transaction id, which is written with its lowest digit first.
constexpr std::size_t transaction_id_digits = 10;

std::string transaction_id_of(const base::Xid& xid) { return base::hex_lowest_first(xid.counter, transaction_id_digits); }

bool is_short_xid(const std::string& typed) {
    constexpr std::size_t digits_min = 4, between = 2;
    const std::size_t dots = typed.find("..");
    return dots != std::string::npos && dots >= digits_min && typed.size() >= dots + between + digits_min &&
           typed.find_first_not_of("0123456789abcdefABCDEF.") == std::string::npos;
}

bool is_payment_cluster(const client::Connection& connection) {
    const auto connected = client::connect({connection});
    if (!connected) return false;
    const auto info = (*connected)->info();
    return info && !view::has_databases(info->shape);
}

}  // namespace

DaemonLink::DaemonLink(Context& context, const std::string& environment) : m_context(context) {
    if (const auto targets = context.targets(false); !targets || !targets->empty()) {
        if (const auto named = context.client_if_any()) consider(**named, environment);
    } else {
        const char* const variable = std::getenv(client::token_variable);
        const std::string token = context.token_file.empty() && variable ? variable : context.token_file;
        for (auto& cluster : client::running()) {
            if (!token.empty() && is_payment_cluster(cluster.connection)) continue;  // it might reject the token
            if (!token.empty()) cluster.connection.token_file = token;
            auto connected = client::connect({cluster.connection});
            if (!connected) continue;
            const auto earlier_error = m_error;
            consider(**connected, environment);
            // A payment cluster that has not been upgraded yet must not block a recovery. Only its name tells it from an XA daemon.
            if (m_error && m_error->reason == base::ReasonCode::api_level_differs && cluster.name != "Databases") m_error = earlier_error;
            if (m_client == connected->get()) m_discovered = std::move(*connected);
        }
    }
    if (!m_client) return;
    if (const auto users = m_client->people()) m_users = *users;
    if (m_users && !m_users->owner) context.actor = m_users->you.name;
}

void DaemonLink::consider(client::OperatorClient& candidate, const std::string& environment) {
    const auto info = candidate.info();
    if (!info) {
        if (info.error().code != base::ErrorCode::unavailable || !m_context.connect.empty()) m_error = info.error();
        return;
    }
    if (!view::has_databases(info->shape) || (m_client && (m_environment == environment || info->shape.environment != environment))) return;
    m_client = &candidate;
    m_environment = info->shape.environment;
    m_tag = info->shape.tag();
}

base::Xid DaemonLink::xid(const recovery::Transaction& transaction) const {
    std::optional<base::Xid> latest;
    if (m_client)
        if (const auto listed = m_client->list("ref:" + quoted(transaction.maker.global), std::numeric_limits<std::size_t>::max()))
            for (const auto& one : listed->transactions)
                if (transaction_id_of(one->xid) == transaction.id && (!latest || one->xid.incarnation > latest->incarnation))
                    latest = one->xid;
    if (latest) return *latest;
    const std::string digits(transaction.id.rbegin(), transaction.id.rend());
    return {base::NodeId::of(databases::node_name(transaction.maker.manager)), static_cast<base::Incarnation>(transaction.use),
            std::strtoull(digits.c_str(), nullptr, 16), m_tag};
}

base::Result<> DaemonLink::authorise(const recovery::Transaction& transaction, client::Action action) const {
    if (!m_client && m_error) return *m_error;
    if (!m_users || m_users->owner || view::allows(m_users->you, &view::Person::resolve)) return base::Ok{};
    // The daemon words the rejection and adds it to its audit log. Without a reason, it cannot accept the request.
    const auto reply = m_client->order({xid(transaction), action, {}, m_context.actor, {}, {}, Context::new_key()});
    return reply ? base::Result<>(base::Ok{}) : base::Result<>(reply.error());
}

base::Result<> DaemonLink::check_decisions(recovery::Recovery& recovery, const std::vector<recovery::Outcome>& planned) const {
    using databases::Resolution;
    if (!m_client) return base::Ok{};
    const auto open = m_client->list("is:open", std::numeric_limits<std::size_t>::max());
    if (!open) return open.error();
    std::map<std::string, Resolution> wanted;
    for (const recovery::Outcome& one : planned)
        if (!one.error && one.resolution) wanted.emplace(one.transaction.id, *one.resolution);
    for (const auto& theirs : open->transactions) {
        const auto ours = wanted.find(transaction_id_of(theirs->xid));
        const Resolution decided = theirs->decision == events::Outcome::commit ? Resolution::commit : Resolution::rollback;
        if (theirs->decision == events::Outcome::none || ours == wanted.end() || ours->second == decided) continue;
        const auto history = recovery.history(ours->first);
        if (!history) return history.error();
        const auto is_that_decision = [&](const recovery::Entry& entry) {
            return entry.kind == recovery::Entry::Kind::decided && entry.resolution == decided;
        };
        if (std::ranges::none_of(*history, is_that_decision))
            return base::failed_precondition("no branch was resolved: the daemon has its own decision record, which says " +
                                             std::string(word(decided)) + " for " + ours->first + ". To finish it, use `" +
                                             base::command_text("indoubtctl tx deliver {}", theirs->xid.text()) + "`");
    }
    return base::Ok{};
}

base::Result<std::string> id_for_xid(Context& context, const std::string& typed) {
    if (const auto whole = base::Xid::parse(typed)) return transaction_id_of(*whole);
    if (!is_short_xid(typed)) return typed;
    const DaemonLink daemon(context, {});  // only it has the rest of the digits
    if (!daemon.client()) return base::not_found("a short XID needs a running `indoubtd --databases`; use the id from `branches list`");
    const auto xid = find_payment(context, *daemon.client(), typed, For::acting);
    if (!xid) return xid.error();
    return transaction_id_of(*xid);
}

}  // namespace indoubt::cli
