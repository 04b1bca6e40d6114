// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/judge.h"

#include <array>
#include <map>

#include "base/text.h"

namespace indoubt::databases {

Keeping keeping(const Maker& maker) {
    switch (maker.manager) {
        case Manager::narayana:
            return {msg("in its object store, as the file AtomicAction/%1", maker.record.empty() ? "..." : maker.record),
                    msg("a missing file means ROLLBACK only if the store is this manager's own and the manager is stopped"),
                    msg("it looks every two minutes, and settles what the nodes have made that it is set up for")};
        case Manager::atomikos:
            return {msg("in its files tmlog*.log, in the line that begins with %1", maker.global),
                    msg("a missing line proves nothing by itself, because Atomikos removes terminated transactions and records older than "
                        "24 hours"),
                    msg("it looks at its start and every few minutes, and settles what bears its name")};
        case Manager::bitronix:
            return {msg("in its files btm1.tlog and btm2.tlog"),
                    msg("without a record there it has not decided to commit: ROLLBACK, once it is stopped or has given up"),
                    msg("it looks at its start and every minute, and settles what bears its own server id")};
        case Manager::seata:
            return {msg("in the tables global_table and branch_table of its store"),
                    msg("that says nothing: rows of finished transactions are deleted, so ask whoever runs the coordinator")};
        case Manager::citus:
            return {msg("in the table pg_dist_transaction of the node that began it"),
                    msg("without a row there, and once that transaction no longer runs: ROLLBACK"), msg("it looks every minute")};
        case Manager::postgres_fdw_plus:
            return {msg("in the table pgfdw_plus.xact_commits of the server that began it"),
                    msg("that alone says nothing: look there how the transaction ended")};
        case Manager::npgsql:
            return {msg("in the log of MSDTC on the Windows machine that began it"),
                    msg("a missing record proves nothing, because Npgsql reports success to MSDTC even if its commit failed")};
        case Manager::msdtc:
            return {msg("in the log of MSDTC on the Windows machine that began it"),
                    msg("without a record there it never decided to commit: ROLLBACK"),
                    msg("MSDTC settles it once it reaches this server again")};
        case Manager::websphere:
            return {msg("in its transaction log (the directory tranlog, or a database)"),
                    msg("that is not known: ask whoever runs the application server")};
        case Manager::weblogic:
            return {msg("in its transaction log"), msg("that is not known: ask whoever runs the application server")};
        case Manager::subscription:
            return {msg("at the server that it was copied from"), msg("that says nothing"),
                    msg("the subscription settles it as soon as the publisher has, and stops for good if somebody else does")};
        case Manager::sqlalchemy:
        case Manager::unknown:
            break;
    }
    return {msg("nowhere but in the application that made it"), msg("ask whoever runs the application")};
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
        return {Sure::unknown, {}, msg("its manager's records contradict each other: %1", found[Decided::conflict]), true};
    if (found.contains(Decided::commit))
        return {Sure::certain, Resolution::commit, msg("its manager decided to commit: %1", found[Decided::commit]), false,
                found[Decided::commit]};
    if (found.contains(Decided::rollback))
        return {Sure::certain, Resolution::rollback, msg("its manager decided to roll back: %1", found[Decided::rollback]), false,
                found[Decided::rollback]};
    if (found.contains(Decided::unclear))
        return {Sure::unknown, {}, msg("its manager has written something that is no plain decision: %1", found[Decided::unclear])};
    if (found.contains(Decided::unread))
        return {Sure::unknown, {}, msg("its manager's log cannot be read whole: %1", found[Decided::unread])};
    if (found.contains(Decided::purged))
        return {Sure::unknown, {}, msg("the log has no record of it, but its manager may have purged one: %1", found[Decided::purged])};
    if (found.contains(Decided::nothing))
        return {Sure::likely, Resolution::rollback,
                msg("its manager's log holds no decision. That is certain once this manager is stopped, and if this log is its own: %1",
                    found[Decided::nothing]),
                false, found[Decided::nothing]};
    if (found.contains(Decided::unrelated))
        return {Sure::unknown, {}, msg("the log has no record of it, but may belong to another manager: %1", found[Decided::unrelated])};
    return {Sure::unknown, {}, msg("nobody has read its manager's decision yet")};
}

}  // namespace indoubt::databases
