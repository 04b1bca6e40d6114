// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/xa/details.h"

#include <QCoreApplication>
#include <algorithm>
#include <ranges>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/xa/wording.h"

namespace indoubt::console::xa {

using feed::counted;
using feed::countText;
using feed::qs;
using recovery::BranchState;
using recovery::Resolution;
using theme::Glyph;

namespace {

struct XaDetails {
    Q_DECLARE_TR_FUNCTIONS(XaDetails)
};

// One fact with an item on each line. A long list is cut, and says by how much.
void addItems(QList<Line>& lines, const QString& label, QStringList items) {
    constexpr qsizetype max_items = 10;
    if (const auto count = items.size(); count > max_items) {
        items.resize(max_items);
        items << XaDetails::tr("and %1 more").arg(count - max_items);
    }
    if (!items.isEmpty()) lines << Line::fact(label, items.join(u'\n'));
}

QString waiterText(const databases::Held::Waiter& waiter) {
    QStringList parts{XaDetails::tr("session %1 of %2").arg(qs(waiter.session), qs(waiter.user))};
    if (waiter.waits_ms) parts << XaDetails::tr("for %1").arg(durationText(*waiter.waits_ms));
    if (!waiter.behind.empty()) parts << XaDetails::tr("behind session %1").arg(qs(waiter.behind));
    return waiter.query.empty() ? feed::listed(parts) : XaDetails::tr("%1: %2").arg(feed::listed(parts), qs(waiter.query));
}

QString sessionText(const databases::Held::Session& session) {
    QStringList parts{qs(session.user)};
    if (!session.program.empty()) parts << qs(session.program);
    if (!session.from.empty()) parts << XaDetails::tr("from %1").arg(qs(session.from));
    parts << counted(session.count, XaDetails::tr("1 session"), XaDetails::tr("%1 sessions"));
    return feed::listed(parts);
}

void addHeld(QList<Line>& lines, const databases::Held& held, databases::Engine engine) {
    const auto rows = [](std::uint64_t count) { return counted(count, XaDetails::tr("1 row"), XaDetails::tr("%1 rows")); };
    QStringList locks, waiters, sessions, missing;
    for (const auto& table : held.tables) locks << (table.rows ? feed::listed({qs(table.name), rows(*table.rows)}) : qs(table.name));
    for (const auto& key : held.advisory_locks) locks << XaDetails::tr("advisory lock %1").arg(qs(key));
    for (const auto& waiter : held.waiters) waiters << waiterText(waiter);
    for (const auto& session : held.connected) sessions << sessionText(session);
    for (const auto& text : held.missing) missing << sentence(text);
    if (waiters.isEmpty()) waiters << (held.known ? XaDetails::tr("none") : XaDetails::tr("unknown"));
    addItems(lines, XaDetails::tr("locks"), locks);
    if (held.changed_rows) lines << Line::fact(XaDetails::tr("changes"), rows(*held.changed_rows));
    // MariaDB and MySQL report the changed rows exactly when they can tell this branch from the other prepared ones.
    const bool certain = engine == databases::Engine::postgresql || held.changed_rows || held.waiters.empty();
    addItems(lines, certain ? XaDetails::tr("waiting sessions") : XaDetails::tr("may block"), waiters);
    addItems(lines, XaDetails::tr("still connected"), sessions);
    addItems(lines, XaDetails::tr("not reported"), missing);
}

// A statement is shown only if it agrees with everything that is known.
bool showsStatement(const recovery::Transaction& transaction, Resolution resolution) {
    return transaction.advice.offers(resolution) && transaction.advice.resolution.value_or(resolution) == resolution &&
           (!transaction.decision || transaction.decision->resolution == resolution);
}

QString decisionText(const recovery::Decision& decision, feed::Zone zone) {
    const QString resolution = resolutionText(decision.resolution), time = clockText(decision.at_ms, zone);
    switch (decision.source) {
        case recovery::Decision::Source::person:
            return XaDetails::tr("%1, by %2 at %3: %4").arg(resolution, qs(decision.by.actor), time, reasonText(decision.by));
        case recovery::Decision::Source::manager_log:
            return XaDetails::tr("%1, read from the manager's log at %2").arg(resolution, time);
        case recovery::Decision::Source::server:
            return XaDetails::tr("%1, because a branch had ended that way by %2").arg(resolution, time);
    }
    return {};
}

}  // namespace

QList<Line> adviceLines(const recovery::Transaction& transaction, feed::Zone zone) {
    const Status status = statusOf(transaction);
    QList<Line> lines{Line::heading(transaction.open() ? XaDetails::tr("Advice") : XaDetails::tr("Outcome")),
                      Line::title(status.glyph, status.text)};
    if (const auto against = transaction.against(); !against.empty() && !transaction.repaired)
        lines << Line::sentence(
            XaDetails::tr("The branch at %1 ended against the decision. Correct the data, and then mark the transaction as repaired.")
                .arg(namesText(against)));
    if (transaction.open() && !transaction.advice.why.empty()) lines << Line::sentence(sentence(transaction.advice.why));
    lines << Line::fact(XaDetails::tr("recorded decision"),
                        transaction.decision ? decisionText(*transaction.decision, zone) : XaDetails::tr("none"));
    if (!transaction.claimed_by.empty()) lines << Line::fact(XaDetails::tr("claimed by"), qs(transaction.claimed_by));
    QStringList namesakes;
    for (const auto& namesake : transaction.namesakes)
        namesakes << feed::listed({XaDetails::tr("%1 at %2").arg(qs(namesake.id), qs(namesake.server)),
                                   namesake.resolution ? resolutionText(*namesake.resolution) : XaDetails::tr("undecided")});
    addItems(lines, XaDetails::tr("same name"), namesakes);
    if (!namesakes.isEmpty())
        lines << Line::remark(
            XaDetails::tr("Transactions with the same name may be parts of the same work, and then need the same outcome."));
    return lines;
}

QList<Line> branchLines(const recovery::Transaction& transaction, const Locks& locks, const recovery::Recovery& recovery, feed::Zone zone) {
    QList<Line> lines{Line::heading(XaDetails::tr("Branches"))};
    for (const recovery::Branch& branch : transaction.branches) {
        const Status status = statusOf(branch);
        const databases::Branch& listed = branch.listed;
        lines << Line::title(status.glyph, qs(branch.server), feed::listed({qs(databases::name(branch.engine)), status.text}));
        if (!listed.database.empty())
            lines << Line::fact(XaDetails::tr("database"), XaDetails::tr("%1, owner %2").arg(qs(listed.database), qs(listed.owner)));
        if (branch.state != BranchState::prepared && branch.state != BranchState::unchecked) {
            if (branch.ended_ms != 0) lines << Line::fact(XaDetails::tr("ended"), clockText(branch.ended_ms, zone));
            continue;
        }
        for (const Resolution resolution : {Resolution::commit, Resolution::rollback})
            if (showsStatement(transaction, resolution))
                lines << Line::code(resolution == Resolution::commit ? XaDetails::tr("to commit") : XaDetails::tr("to roll back"),
                                    recovery.command(branch, resolution));
        if (branch.state == BranchState::unchecked) continue;
        if (listed.horizon_age > 0)
            lines << Line::fact(XaDetails::tr("impact"),
                                counted(listed.horizon_age, XaDetails::tr("VACUUM cannot remove the dead rows of 1 later transaction"),
                                        XaDetails::tr("VACUUM cannot remove the dead rows of %1 later transactions")));
        const auto held = locks.find({branch.server, listed.listed});
        if (held != locks.end() && held->second)
            addHeld(lines, *held->second, branch.engine);
        else
            lines << Line::fact(XaDetails::tr("locks"),
                                held == locks.end() ? XaDetails::tr("reading...")
                                                    : XaDetails::tr("unknown: %1").arg(feed::localized(held->second.error().message)));
    }
    return lines;
}

QList<Line> managerLines(const recovery::Transaction& transaction) {
    const auto kept = databases::keeping(transaction.maker);
    QList<Line> lines{Line::heading(XaDetails::tr("Transaction manager"))};
    if (!transaction.maker.global.empty()) lines << Line::code(XaDetails::tr("global id"), transaction.maker.global);
    lines << Line::fact(XaDetails::tr("keeps decisions"), feed::localized(kept.where));
    lines << Line::fact(XaDetails::tr("without a record"), feed::localized(kept.absent));
    if (!kept.by_itself.empty()) lines << Line::fact(XaDetails::tr("own recovery"), feed::localized(kept.by_itself));
    return lines;
}

QList<Line> historyLines(const base::Result<std::vector<recovery::Entry>>& history, std::uint32_t use, feed::Zone zone) {
    constexpr qsizetype max_entries = 100;
    QList<Line> lines{Line::heading(XaDetails::tr("History"))};
    if (!history) return lines << Line::sentence(feed::errorText(history.error()), Glyph::Undetermined);
    qsizetype count = 0;
    for (const recovery::Entry& entry : *history | std::views::reverse) {
        if (entry.use != use || ++count > max_entries) continue;
        QStringList parts{statusOf(entry).text, qs(entry.server), actorText(entry)};
        parts.removeAll(QString());
        const QString what = feed::listed(parts), why = reasonText(entry.by);
        lines << Line::fact(clockText(entry.at_ms, zone), why.isEmpty() ? what : XaDetails::tr("%1: %2").arg(what, why));
    }
    if (count == 0) lines << Line::remark(XaDetails::tr("Nothing is recorded yet."));
    if (count > max_entries)
        lines << Line::remark(
            XaDetails::tr("%1 earlier entries are not shown.").arg(countText(static_cast<std::uint64_t>(count - max_entries))));
    return lines;
}

}  // namespace indoubt::console::xa
