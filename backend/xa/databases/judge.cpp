// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/judge.h"

#include <algorithm>
#include <array>
#include <map>

#include "base/shell_command.h"
#include "base/text.h"
#include "base/time_text.h"

namespace indoubt::databases {

namespace {

std::string utc_text(std::int64_t time_ms) {
    constexpr std::int64_t ms = 1'000'000;  // A file's time can lie outside the range of nanoseconds.
    return base::utc_text(std::clamp(time_ms, INT64_MIN / ms, INT64_MAX / ms) * ms, base::readable_second);
}

Text why_presumed_abort(const Decisions::Finding& finding) {
    if (finding.copied_ms != 0)
        return msg(
            "its manager's log held no decision when it was copied at %1. The manager may have decided since, unless it was already "
            "stopped: %2",
            utc_text(finding.copied_ms), finding.place);
    return msg("its manager's log holds no decision. That is certain once this manager is stopped, and if this log is its own: %1",
               finding.place);
}

Text why_outdated(const Decisions::Finding& finding) {
    if (finding.copied_ms != 0)
        return msg(
            "the log was copied at %1, and the transaction is not known to have been prepared at least a minute earlier; copy the "
            "log again: %2",
            utc_text(finding.copied_ms), finding.place);
    return msg(
        "the log holds no decision, but it was last written at %1, possibly before the transaction was prepared, so it may be an "
        "outdated copy; add it again with the time of the copy, or with \"now\" if it is current: %2",
        utc_text(finding.written_ms), finding.place);
}

}  // namespace

Keeping keeping(const Maker& maker) {
    switch (maker.manager) {
        case Manager::narayana:
            return {
                msg("in the transaction manager's object store, as the file AtomicAction/%1", maker.record.empty() ? "..." : maker.record),
                msg("a missing file means ROLLBACK only if the store belongs to this transaction manager and the manager is stopped"),
                msg("its recovery runs every two minutes and resolves the transactions of the nodes that it is configured for")};
        case Manager::atomikos:
            return {msg("in the transaction manager's files tmlog*.log, in the line that begins with %1", maker.global),
                    msg("a missing line proves nothing by itself, because Atomikos removes terminated transactions and records older than "
                        "24 hours"),
                    msg("its recovery runs at startup and every few minutes, and resolves the transactions that carry its name")};
        case Manager::bitronix:
            return {msg("in the transaction manager's files btm1.tlog and btm2.tlog"),
                    msg("a prepare record without a decision means ROLLBACK once the manager is stopped; if there is no record at all, it "
                        "may have been overwritten"),
                    msg("its recovery runs at startup and every minute, and resolves the transactions that carry its server id")};
        case Manager::seata:
            return {msg("in the tables global_table and branch_table of the coordinator's store"),
                    msg("a missing row proves nothing, because rows of finished transactions are deleted; ask the coordinator's "
                        "administrator")};
        case Manager::citus:
            return {msg("in the table pg_dist_transaction on the originating node"),
                    msg("a missing row means ROLLBACK once the originating transaction is no longer running"),
                    msg("its recovery runs every minute")};
        case Manager::postgres_fdw_plus:
            return {msg("in the table pgfdw_plus.xact_commits on the originating server"),
                    msg("a missing row proves nothing by itself; check the outcome of the transaction on that server")};
        case Manager::npgsql:
            return {msg("in the MSDTC log on the originating Windows machine"),
                    msg("a missing record proves nothing, because Npgsql reports success to MSDTC even if its commit failed")};
        case Manager::msdtc:
            return {msg("in the MSDTC log on the originating Windows machine"),
                    msg("a missing record means that it never decided to commit: ROLLBACK"),
                    msg("MSDTC resolves it when it can reach this server again")};
        case Manager::websphere:
            return {msg("in the application server's transaction log (the tranlog directory or a database)"),
                    msg("the meaning of a missing record is unknown; ask the application server's administrator")};
        case Manager::weblogic:
            return {msg("in the application server's transaction log"),
                    msg("the meaning of a missing record is unknown; ask the application server's administrator")};
        case Manager::subscription:
            return {msg("on the publisher"), msg("a missing record proves nothing"),
                    msg("the subscription resolves it as soon as the publisher does; resolving it manually stops the subscription "
                        "permanently")};
        case Manager::pgdog:
            return {msg("in PgDog's write-ahead log if two_phase_commit_wal_dir is set, and otherwise only in its memory"),
                    msg("a missing record proves nothing, because other shards may have committed; check their data"),
                    msg("PgDog retries while it runs; after a crash, it can resolve the transaction only from its write-ahead log")};
        case Manager::indoubt:
            return {msg("in the log of the payment's coordinator; run %1", base::command_text("indoubtctl tx show {}", maker.global)),
                    msg("a missing record proves nothing"),
                    msg("the participant resolves it as soon as it learns the decision, and records a manual resolution as a heuristic "
                        "outcome")};
        case Manager::dtm:
            return {msg("in dtm's store, as the status of the global transaction %1: submitted and succeed mean commit, aborting and "
                        "failed mean rollback",
                        maker.global),
                    msg("a missing record proves nothing, because dtm deletes old ones"),
                    msg("dtm calls the application until it has ended the branch")};
        case Manager::flink:
        case Manager::seatunnel:
            return {msg("in the latest completed checkpoint or savepoint of job %1", maker.instance),
                    msg("a transaction that is not in the checkpoint must be rolled back, because the restored job writes its rows again"),
                    msg("a restored job commits the transactions in its checkpoint, and normally rolls back its others if the job id is "
                        "unchanged")};
        case Manager::sqlalchemy:
        case Manager::unknown:
            break;
    }
    return {msg("only in the application that created it"), msg("ask the application's administrator")};
}

std::string session_text(const Held::Session& session) {
    std::string text = session.user;
    if (!session.program.empty()) text += " with " + session.program;
    if (!session.from.empty()) text += " from " + session.from;
    return text;  // without their number, which changes all the time
}

std::string_view word(Judgement::Sure sure) {
    constexpr std::array<std::string_view, 4> words{"certain", "likely", "unknown", "leave alone"};
    return words.at(static_cast<std::size_t>(sure));
}

bool has_log_reader(Manager manager) {
    return manager == Manager::narayana || manager == Manager::atomikos || manager == Manager::bitronix;
}

Judgement judge(const Maker& maker, std::int64_t prepared_by_ms, const std::vector<Decisions>& decisions) {
    using Sure = Judgement::Sure;
    if (maker.leave_alone) return {Sure::leave_alone, {}, keeping(maker).by_itself};
    if (maker.manager == Manager::flink || maker.manager == Manager::seatunnel)
        return {
            Sure::unknown,
            {},
            msg("only the job's checkpoint holds the decision, so restore the job if you can. A rollback loses rows that the checkpoint "
                "covers, and a commit duplicates rows that it does not cover")};
    if (maker.manager == Manager::indoubt)
        return {Sure::unknown, {}, msg("its cluster cannot be asked; start it, or name it with --connect")};
    std::map<Decided, std::string> found;
    std::map<Decided, Decisions::Finding> first;
    for (const Decisions& log : decisions) {
        if (!has_log_reader(maker.manager) || (log.manager() != maker.manager && log.manager() != Manager::unknown)) continue;
        const auto finding = log.of(maker, prepared_by_ms);
        found.try_emplace(finding.decided, finding.place);
        first.try_emplace(finding.decided, finding);
    }
    if (found.contains(Decided::commit) && found.contains(Decided::rollback))
        found.try_emplace(Decided::conflict, found[Decided::commit] + ", " + found[Decided::rollback]);
    if (found.contains(Decided::conflict))
        return {Sure::unknown, {}, msg("the transaction manager's records contradict each other: %1", found[Decided::conflict]), true};
    if (found.contains(Decided::commit))
        return {Sure::certain, Resolution::commit, msg("its manager decided to commit: %1", found[Decided::commit]), false,
                found[Decided::commit]};
    if (found.contains(Decided::rollback))
        return {Sure::certain, Resolution::rollback, msg("its manager decided to roll back: %1", found[Decided::rollback]), false,
                found[Decided::rollback]};
    if (found.contains(Decided::unclear))
        return {Sure::unknown, {}, msg("the transaction manager's record is not a clear decision: %1", found[Decided::unclear])};
    if (found.contains(Decided::unread))
        return {Sure::unknown, {}, msg("the transaction manager's log cannot be read completely: %1", found[Decided::unread])};
    if (found.contains(Decided::purged))
        return {Sure::unknown,
                {},
                msg("the log has no record of it, but the transaction manager may have purged one: %1", found[Decided::purged])};
    if (found.contains(Decided::nothing))
        return {Sure::likely, Resolution::rollback, why_presumed_abort(first[Decided::nothing]), false, found[Decided::nothing]};
    if (found.contains(Decided::outdated)) return {Sure::unknown, {}, why_outdated(first[Decided::outdated])};
    if (found.contains(Decided::unrelated))
        return {Sure::unknown,
                {},
                msg("the log has no record of it, but may belong to another transaction manager: %1", found[Decided::unrelated])};
    return {Sure::unknown, {}, msg("the transaction manager's log has not been read")};
}

}  // namespace indoubt::databases
