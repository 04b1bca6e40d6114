// SPDX-License-Identifier: GPL-3.0-or-later
// Resolves branches at MariaDB or MySQL, and verifies that the server has really done it.
#include <mysqld_error.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <thread>

#include "base/text.h"
#include "xa/databases/mariadb_server.h"
#include "xa/databases/xa_id.h"

namespace indoubt::databases {

namespace {

using base::Error;
using base::ErrorCode;

constexpr auto between_phases = std::chrono::milliseconds(500);    // a working application has sent its decision by then
constexpr auto log_is_written = std::chrono::milliseconds(1'300);  // by default, the log is written every second

bool lists(const std::vector<std::string>& listed, const Branch& branch) {
    return std::find(listed.begin(), listed.end(), branch.listed) != listed.end();
}

}  // namespace

Result<> MariadbServer::check_writable_primary() {
    auto replica = replicates();
    const bool denied = !replica && replica.error().code == ErrorCode::permission_denied;
    if (denied && is_mysql()) return Error{ErrorCode::permission_denied, needs_replication_client()};
    if (denied) replica = looks_like_replica();
    if (!replica) return replica.error();
    if (*replica)
        return base::failed_precondition(msg("this server is a replica: resolve the branch on its primary, otherwise replication stops"));
    if (is_mysql()) {  // super_read_only implies read_only, and the secondaries of a replication group have no replica status
        const auto read_only = ask_value("SELECT @@read_only");
        if (!read_only) return read_only.error();
        if (*read_only != "0")
            return base::failed_precondition(
                msg("this server is read-only: resolve the branch on the primary, or turn off read_only if this is the primary"));
    } else if (denied) {  // a server that has never been a replica has applied nothing from another one
        const auto applied = ask_value("SELECT @@gtid_slave_pos");
        if (!applied) return applied.error();
        if (!applied->empty())
            return Error{ErrorCode::permission_denied,
                         msg("this server has been a replica, and a privilege is required to check whether it "
                             "still is: GRANT REPLICA MONITOR ON *.* TO %1",
                             m_account)};
    }
    return base::Ok{};
}

// Waits until the transactions that are attached now have ended or are detached, and returns those that remain. `status` is renewed.
Result<std::vector<MariadbServer::Holder>> MariadbServer::lasting_holders(InnodbStatus& status) {
    std::set<std::uint64_t> attached;
    for (const auto& [id, transaction] : status.prepared)
        if (transaction.connection != 0) attached.insert(id);
    const auto until = std::chrono::steady_clock::now() + between_phases;
    std::int64_t read_after_ms = 0;
    while (!attached.empty() && std::chrono::steady_clock::now() < until) {
        std::this_thread::sleep_for(between_phases / 10);
        const auto now = clock_ms();
        auto renewed = now ? transactions() : Result<InnodbStatus>(now.error());
        if (!renewed) return renewed.error();
        read_after_ms = *now;
        status = std::move(*renewed);
        std::erase_if(attached, [&](std::uint64_t id) { return !status.prepared.contains(id) || status.prepared[id].connection == 0; });
    }
    std::vector<Holder> holders;
    if (attached.empty()) return holders;
    const auto known = preparers();
    if (!known) return known.error();
    const auto sessions = ask("SELECT id, user, host FROM information_schema.processlist");
    if (!sessions) return sessions.error();
    for (const std::uint64_t id : attached) {
        const InnodbTransaction& transaction = status.prepared[id];
        Holder& holder = holders.emplace_back();
        holder.transaction = id;
        holder.connection = transaction.connection;
        holder.began_after_ms = read_after_ms - (transaction.seconds + 1) * 1000;
        for (const Row& row : *sessions)
            if (number<std::uint64_t>(row, 0) == holder.connection) holder.user = text(row, 1), holder.host = text(row, 2);
        for (const Preparer& preparer : *known)
            if (preparer.connection == holder.connection) holder.preparer = preparer;
    }
    return holders;
}

// MariaDB counts every reset of a connection as an administrative command. It counts pings too, so only a count of zero is evidence.
Result<bool> MariadbServer::nothing_was_reset(std::int64_t seconds) {
    if (is_mysql()) return false;
    const auto rows = ask("SHOW GLOBAL STATUS WHERE variable_name IN ('Com_admin_commands', 'Uptime', 'Uptime_since_flush_status')");
    if (!rows) return rows.error();
    std::map<std::string, std::int64_t> counters;
    for (const Row& row : *rows) counters[text(row, 0)] = number<std::int64_t>(row, 1);
    return counters.size() == 3 && counters["Com_admin_commands"] == 0 &&
           counters["Uptime_since_flush_status"] >= std::min(counters["Uptime"], seconds + 2);
}

Result<MariadbServer::Before> MariadbServer::look_before() {
    m_connection.reset();  // a failover may have put another server behind an old connection
    Before before;
    before.identity = m_about.identity;
    if (const auto connected = connect(); !connected) return connected.error();
    if (m_about.identity != before.identity) return base::failed_precondition(msg("a different server now responds at this address"));
    if (const auto primary = check_writable_primary(); !primary) return primary.error();
    const auto first = recover();
    if (!first) return first.error();
    if (first->empty()) return before;
    auto status = transactions(first->size());
    if (!status) return status.error().code == ErrorCode::permission_denied ? base::failed_precondition(needs_process()) : status.error();
    before.status = std::move(*status);
    auto holders = lasting_holders(before.status);
    if (!holders) return holders.error();
    before.holders = std::move(*holders);
    std::int64_t oldest_seconds = 0;
    for (const auto& [id, transaction] : before.status.prepared) {
        if (transaction.connection == 0)
            ++before.detached;
        else
            oldest_seconds = std::max(oldest_seconds, transaction.seconds);
    }
    const auto never_reset = before.holders.empty() ? Result<bool>(false) : nothing_was_reset(oldest_seconds);
    if (!never_reset) return never_reset.error();
    before.never_reset = *never_reset;
    const auto second = recover();
    if (!second) return second.error();
    before.listed = {second->begin(), second->end()};
    for (const std::string& xid : *first)
        if (before.listed.contains(xid)) before.steady.insert(xid);
    return before;
}

// A connection that holds a prepared transaction is no obstacle if the server shows that this is another branch, or that the connection
// was not reset: the server then refuses by itself should it be this branch after all.
std::optional<Text> MariadbServer::obstacle(const Branch& branch, const Before& before) const {
    if (!before.steady.contains(branch.listed)) return msg("it was prepared again just now, so its application may still resolve it");
    if (!is_mysql() && !xa_of_sql(branch.listed)) return msg("cannot parse its XID: %1", branch.listed);
    for (const Holder& holder : before.holders) {
        if (holder.preparer && holder.preparer->prepared(branch))
            return msg(
                "connection %1 (%2 at %3) is still open and holds this branch, so its application may still resolve it. If the application "
                "has given up, end the connection with KILL %1. The branch stays prepared",
                std::to_string(holder.connection), holder.user, holder.host);
        const bool began_later = branch.prepared_by_ms != 0 && holder.began_after_ms > branch.prepared_by_ms;
        if (holder.preparer || began_later || (before.never_reset && before.detached > 0)) continue;
        return msg(
            "connection %1 (%2 at %3) is still open and holds a prepared branch, possibly this one, so its application may still "
            "resolve it. If the application has given up, end the connection with KILL %1. The branch stays prepared",
            std::to_string(holder.connection), holder.user, holder.host);
    }
    return std::nullopt;
}

std::vector<std::optional<Text>> MariadbServer::refuses_each(const std::vector<Branch>& branches) {
    std::vector<std::optional<Text>> reasons(branches.size());
    if (branches.empty()) return reasons;
    const auto before = look_before();
    for (std::size_t at = 0; at < branches.size(); ++at) {
        if (!before)
            reasons[at] = before.error().message;
        else if (before->listed.contains(branches[at].listed))
            reasons[at] = obstacle(branches[at], *before);
    }
    return reasons;
}

std::vector<Settled> MariadbServer::settle_each(const std::vector<Order>& orders) {
    using End = Settled::End;
    if (orders.empty()) return {};
    const auto before = look_before();
    if (!before) return std::vector<Settled>(orders.size(), {End::refused, {}, before.error().message});
    const auto session = ask_value("SELECT connection_id()");
    std::vector<Settled> results(orders.size(), {End::refused, {}, msg("the connection was lost before anything was sent")});
    if (!session) return results;
    std::vector<std::size_t> accepted, not_found;
    std::set<std::string> discarded;
    for (std::size_t at = 0; at < orders.size(); ++at) {
        const Branch& branch = orders[at].branch;
        if (!before->listed.contains(branch.listed)) {
            results[at] = ended(branch);
            continue;
        }
        if (const auto why = obstacle(branch, *before)) {
            results[at] = {End::refused, {}, *why, true};
            continue;
        }
        const auto id = xa_of_sql(branch.listed);  // MySQL also allows an empty global id; its list is spelled by recover()
        const auto answer = ask("XA " + std::string(word(orders[at].resolution)) + " " + (id ? sql_of(*id) : branch.listed));
        if (!m_connection) {
            results[at] = read_back(branch, answer.error().message, *session);
            break;
        }
        if (answer) {
            accepted.push_back(at);
        } else if (m_connection->error_number() == ER_XA_RBROLLBACK) {
            discarded.insert(branch.listed);
            results[at] = {End::done, orders[at].resolution, msg("the branch had made no changes, and the server has discarded it")};
        } else if (m_connection->error_number() == ER_XAER_NOTA) {
            not_found.push_back(at);
        } else {
            results[at].text = answer.error().message;
        }
    }
    if (!accepted.empty()) verify(orders, accepted, discarded, *before, results);
    if (not_found.empty()) return results;
    // The answer is the same for an id that is gone, and for one whose connection is still open.
    const auto listed = recover();
    for (const std::size_t at : not_found) {
        if (listed && !lists(*listed, orders[at].branch))
            results[at] = ended(orders[at].branch);
        else
            results[at] = {
                End::refused, {}, msg("the connection that prepared it is still open, so its application may still resolve it"), true};
    }
    return results;
}

// An OK can be false only for a transaction that was attached to a connection. If one of those still exists, the number of ended
// transactions must equal the number of branches that left the list, including those that another session has resolved meanwhile.
void MariadbServer::verify(const std::vector<Order>& orders, const std::vector<std::size_t>& accepted,
                           const std::set<std::string>& discarded, const Before& before, std::vector<Settled>& results) {
    using End = Settled::End;
    const auto conclude = [&](End end, const Text& why) {
        for (const std::size_t at : accepted)
            results[at] = {end, end == End::done ? std::optional(orders[at].resolution) : std::nullopt, why};
    };
    const auto unverified = [&](const Text& why) {
        conclude(End::unknown, msg("the server returned OK, but the end of the transaction could not be verified: %1", why));
    };
    const auto recovered = recover();
    if (!recovered) return unverified(recovered.error().message);
    if (m_about.identity != before.identity) return unverified(msg("a different server now responds at this address"));
    const std::set<std::string> listed(recovered->begin(), recovered->end());
    const auto now = before.holders.empty() ? Result<InnodbStatus>(InnodbStatus{}) : transactions();
    if (!now) return unverified(now.error().message);
    const bool suspect = std::any_of(before.holders.begin(), before.holders.end(),
                                     [&](const Holder& holder) { return now->prepared.contains(holder.transaction); });
    std::size_t finished = 0, finished_detached = 0, left = 0;
    for (const auto& [id, transaction] : before.status.prepared)
        if (!now->prepared.contains(id)) ++finished, finished_detached += transaction.connection == 0 ? 1 : 0;
    for (const std::string& xid : before.steady) left += listed.contains(xid) || discarded.contains(xid) ? 0 : 1;

    if (suspect && finished == 0 && !is_mysql())
        conclude(End::hidden,
                 msg("the server returned OK but did nothing, because the connection that prepared the branch was reset. The branch keeps "
                     "its locks and will reappear as prepared after the next server restart. End that connection or restart the server, "
                     "then resolve the branch"));
    else if (suspect && (left > finished || accepted.size() > finished_detached))
        conclude(End::unknown, msg("the server returned OK, but fewer transactions finished than branches disappeared; this branch may "
                                   "reappear as prepared after the next server restart"));
    else if (const auto why = not_durable())
        conclude(End::unknown, *why);
    else
        conclude(End::done, msg("the server returned OK, and the transaction has finished"));
    for (const std::size_t at : accepted)
        if (listed.contains(orders[at].branch.listed))
            results[at] = {End::refused, {}, msg("the server returned OK, but the branch is still prepared")};
}

// InnoDB says OK to a rollback, and under some settings to a commit, before its log is on disk: a crash would prepare the branch again. The
// log is written every second in any case, and at once if the account has the privilege to flush it.
std::optional<Text> MariadbServer::not_durable() {
    const auto place = [this](const char* variable) -> Result<std::optional<std::uint64_t>> {
        const auto rows = ask(std::string("SHOW GLOBAL STATUS LIKE '") + variable + "'");
        if (!rows) return rows.error();
        return rows->empty() ? std::nullopt : std::optional(number<std::uint64_t>(rows->front(), 1));
    };
    Text lost =
        msg("the server returned OK, but the connection was lost before the result was durable; the branch may reappear as prepared");
    const auto made = place(is_mysql() ? "Innodb_redo_log_current_lsn" : "Innodb_lsn_current");
    if (!made) return lost;
    if (m_may_flush) {
        const auto flushed = ask("FLUSH NO_WRITE_TO_BINLOG ENGINE LOGS");
        if (!flushed && flushed.error().code == ErrorCode::unavailable) return lost;
        m_may_flush = flushed.ok();
    }
    bool sure = m_may_flush;
    const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(5);
    while (*made) {  // MariaDB before 10.6 and MySQL before 8.0.30 do not report this
        const auto written = place(is_mysql() ? "Innodb_redo_log_flushed_to_disk_lsn" : "Innodb_lsn_flushed");
        if (!written) return lost;
        sure = sure || *written;
        if (!*written || **written >= **made) break;
        if (std::chrono::steady_clock::now() > until)
            return msg("the server returned OK but does not flush its log; after a crash the branch would reappear as prepared");
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
    }
    if (!sure) std::this_thread::sleep_for(log_is_written);
    return std::nullopt;
}

Settled MariadbServer::read_back(const Branch& branch, const Text& lost, const std::string& session) {
    using End = Settled::End;
    const auto listed = recover();
    if (!listed) return {End::unknown, {}, msg("the response was lost (%1), and the server could not be queried again", lost)};
    if (!lists(*listed, branch))
        return {End::unknown,
                {},
                msg("the response was lost (%1). The branch is no longer prepared, and %2 does not record the outcome; check the data",
                    lost, name(m_about.engine))};
    const auto running = ask("SELECT 1 FROM information_schema.processlist WHERE id = " + session);
    if (running && running->empty()) return {End::refused, {}, msg("it is still prepared: %1", lost)};
    return {End::unknown, {}, msg("the response was lost (%1), and the statement may still be running", lost)};
}

}  // namespace indoubt::databases
