// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/judge.h"

#include <map>

namespace indoubt::databases {

Keeping keeping(const Maker& maker) {
    const std::string id = maker.global;
    switch (maker.manager) {
        case Manager::narayana:
            return {"in its object store, as the file AtomicAction/" + (maker.record.empty() ? std::string("...") : maker.record),
                    "a missing file means ROLLBACK only if the store is this manager's own and the manager is stopped",
                    "it looks every two minutes, and settles what the nodes have made that it is set up for"};
        case Manager::atomikos:
            return {
                "in its files tmlog*.log, in the line that begins with " + id,
                "a missing line proves nothing by itself, because Atomikos removes terminated transactions and records older than 24 hours",
                "it looks at its start and every few minutes, and settles what bears its name"};
        case Manager::bitronix:
            return {"in its files btm1.tlog and btm2.tlog",
                    "without a record there it has not decided to commit: ROLLBACK, once it is stopped or has given up",
                    "it looks at its start and every minute, and settles what bears its own server id"};
        case Manager::seata:
            return {"in the tables global_table and branch_table of its store",
                    "that says nothing: rows of finished transactions are deleted, so ask whoever runs the coordinator", ""};
        case Manager::citus:
            return {"in the table pg_dist_transaction of the node that began it",
                    "without a row there, and once that transaction no longer runs: ROLLBACK", "it looks every minute"};
        case Manager::postgres_fdw_plus:
            return {"in the table pgfdw_plus.xact_commits of the server that began it",
                    "that alone says nothing: look there how the transaction ended", ""};
        case Manager::npgsql:
            return {"in the log of MSDTC on the Windows machine that began it",
                    "a missing record proves nothing, because Npgsql reports success to MSDTC even if its commit failed", ""};
        case Manager::msdtc:
            return {"in the log of MSDTC on the Windows machine that began it",
                    "without a record there it never decided to commit: ROLLBACK", "MSDTC settles it once it reaches this server again"};
        case Manager::websphere:
            return {"in its transaction log (the directory tranlog, or a database)",
                    "that is not known: ask whoever runs the application server", ""};
        case Manager::weblogic:
            return {"in its transaction log", "that is not known: ask whoever runs the application server", ""};
        case Manager::subscription:
            return {"at the server that it was copied from", "that says nothing",
                    "the subscription settles it as soon as the publisher has, and stops for good if somebody else does"};
        case Manager::sqlalchemy:
        case Manager::unknown:
            break;
    }
    return {"nowhere but in the application that made it", "ask whoever runs the application", ""};
}

std::string session_text(const Held::Session& session) {
    std::string text = session.user;
    if (!session.program.empty()) text += " with " + session.program;
    if (!session.from.empty()) text += " from " + session.from;
    return text;  // without their number, which changes all the time
}

std::string_view word(Judgement::Sure sure) {
    switch (sure) {
        case Judgement::Sure::certain:
            return "certain";
        case Judgement::Sure::likely:
            return "likely";
        case Judgement::Sure::unknown:
            return "unknown";
        case Judgement::Sure::leave_alone:
            return "leave alone";
    }
    return {};
}

Judgement judge(const Maker& maker, const std::vector<Decisions>& decisions) {
    using Sure = Judgement::Sure;
    if (maker.leave_alone) return {Sure::leave_alone, {}, keeping(maker).by_itself};
    const bool has_reader = maker.manager == Manager::narayana || maker.manager == Manager::atomikos;
    std::map<Decided, std::string> found;
    for (const Decisions& log : decisions) {
        if (!has_reader || (log.manager() != maker.manager && log.manager() != Manager::unknown)) continue;
        const auto finding = log.of(maker);
        found.try_emplace(finding.decided, finding.place);
    }
    if (found.contains(Decided::commit) && found.contains(Decided::rollback))
        found.try_emplace(Decided::conflict, found[Decided::commit] + ", " + found[Decided::rollback]);
    if (found.contains(Decided::conflict))
        return {Sure::unknown, {}, "its manager's records contradict each other: " + found[Decided::conflict], true};
    if (found.contains(Decided::commit))
        return {Sure::certain, Resolution::commit, "its manager decided to commit: " + found[Decided::commit], false,
                found[Decided::commit]};
    if (found.contains(Decided::rollback))
        return {Sure::certain, Resolution::rollback, "its manager decided to roll back: " + found[Decided::rollback], false,
                found[Decided::rollback]};
    if (found.contains(Decided::unclear))
        return {Sure::unknown, {}, "its manager has written something that is no plain decision: " + found[Decided::unclear]};
    if (found.contains(Decided::unread)) return {Sure::unknown, {}, "its manager's log cannot be read whole: " + found[Decided::unread]};
    if (found.contains(Decided::purged))
        return {Sure::unknown, {}, "the log has no record of it, but its manager may have purged one: " + found[Decided::purged]};
    if (found.contains(Decided::nothing))
        return {Sure::likely, Resolution::rollback,
                "its manager's log holds no decision. That is certain once this manager is stopped, and if this log is its own: " +
                    found[Decided::nothing],
                false, found[Decided::nothing]};
    if (found.contains(Decided::unrelated))
        return {Sure::unknown, {}, "the log has no record of it, but may belong to another manager: " + found[Decided::unrelated]};
    return {Sure::unknown, {}, "nobody has read its manager's decision yet"};
}

}  // namespace indoubt::databases
