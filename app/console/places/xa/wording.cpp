// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/xa/wording.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QRegularExpression>
#include <algorithm>
#include <array>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "xa/recovery/wording.h"

namespace indoubt::console::xa {

using feed::qs;
using recovery::BranchState;
using recovery::Resolution;
using theme::Glyph;

namespace {

struct XaWording {
    Q_DECLARE_TR_FUNCTIONS(XaWording)
};

constexpr std::int64_t ns_per_ms = 1'000'000;

Glyph entryGlyph(const recovery::Entry& entry) {
    using Kind = recovery::Entry::Kind;
    switch (entry.kind) {
        case Kind::found:
            return Glyph::InDoubt;
        case Kind::advised:
            return Glyph::Undetermined;
        case Kind::decided:
            return entry.resolution == Resolution::commit ? Glyph::Committing : Glyph::Aborting;
        case Kind::ended:
            return entry.resolution ? glyphOf(*entry.resolution) : Glyph::Undetermined;
        case Kind::refused:
            return Glyph::Blocked;
        case Kind::note:
            return Glyph::Dot;
        case Kind::claimed:
        case Kind::released:
            return Glyph::Person;
        case Kind::repaired:
            return Glyph::Check;
    }
    return Glyph::None;
}

Status stateStatus(BranchState state) {
    // In the order of BranchState.
    constexpr std::array glyphs{Glyph::InDoubt, Glyph::Undetermined, Glyph::Committed, Glyph::Aborted, Glyph::Undetermined, Glyph::Blocked};
    return {glyphs.at(static_cast<std::size_t>(state)), feed::localized(recovery::state_text(state))};
}

}  // namespace

Glyph glyphOf(Resolution resolution) { return resolution == Resolution::commit ? Glyph::Committed : Glyph::Aborted; }

Status statusOf(const recovery::Transaction& transaction) {
    using Sure = databases::Judgement::Sure;
    const auto has = [&](BranchState state) {
        return std::ranges::any_of(transaction.branches, [state](const auto& branch) { return branch.state == state; });
    };
    if (!transaction.against().empty() || (has(BranchState::committed) && has(BranchState::rolled_back))) {
        if (!transaction.repaired) return {Glyph::Damage, XaWording::tr("mixed outcome")};
        if (!transaction.open()) return {Glyph::Check, XaWording::tr("mixed outcome, repaired")};
    }
    if (!transaction.open()) return stateStatus(has(BranchState::committed) ? BranchState::committed : BranchState::rolled_back);
    const auto& advice = transaction.advice;
    if (advice.conflict) return {Glyph::Blocked, XaWording::tr("conflicting decisions")};
    if (has(BranchState::vanished) && !has(BranchState::prepared) && !has(BranchState::unchecked) && !has(BranchState::hidden))
        return {Glyph::Undetermined, XaWording::tr("outcome unknown")};
    const QString text = feed::localized(recovery::advice_text(advice));
    if (advice.sure == Sure::leave_alone) return {Glyph::Clock, text};
    if (!advice.resolution || advice.sure == Sure::unknown) return {Glyph::InDoubt, text};
    if (advice.sure == Sure::likely) return {Glyph::Undetermined, text};
    return {advice.resolution == Resolution::commit ? Glyph::Committing : Glyph::Aborting, text};
}

Status statusOf(const recovery::Branch& branch) { return stateStatus(branch.state); }

Status statusOf(const recovery::ServerStatus& server) {
    if (server.error && server.error->code == base::ErrorCode::permission_denied) return {Glyph::Lock, XaWording::tr("privilege required")};
    if (server.error)
        return server.error->code == base::ErrorCode::unauthenticated ? Status{Glyph::Lock, XaWording::tr("password required")}
                                                                      : Status{Glyph::Blocked, XaWording::tr("unreachable")};
    if (!server.checked)
        return {Glyph::Undetermined, server.replica ? XaWording::tr("replica without primary") : XaWording::tr("not checked")};
    return {Glyph::Check, server.replica ? XaWording::tr("replica") : XaWording::tr("reachable")};
}

Status statusOf(const recovery::Entry& entry) { return {entryGlyph(entry), feed::localized(recovery::event_text(entry))}; }

QString resolutionText(Resolution resolution) { return qs(databases::word(resolution)); }

QString managerText(const databases::Maker& maker) { return feed::localized(recovery::manager_text(maker)); }

QString globalIdText(const recovery::Transaction& transaction) {
    const bool unnamed = transaction.maker.global.empty() && !transaction.branches.empty();
    return qs(unnamed ? transaction.branches.front().listed.listed : transaction.maker.global);
}

QString namesText(const std::vector<std::string>& names) {
    QStringList shown;
    for (const auto& name : names) shown << qs(name);
    shown.removeDuplicates();
    return feed::listed(shown);
}

QString serversText(const recovery::Transaction& transaction) {
    std::vector<std::string> names;
    for (const auto& branch : transaction.branches) names.push_back(branch.server);
    return namesText(names);
}

QString durationText(std::int64_t ms) {
    constexpr std::int64_t second = 1000;
    return ms < second        ? XaWording::tr("0 s")
           : ms < 10 * second ? feed::exactDurationText(ms / second * second * ns_per_ms)
                              : feed::ageText(ms * ns_per_ms);
}

QString ageText(const recovery::Transaction& transaction, std::int64_t nowMs) {
    if (transaction.since_ms == 0) return XaWording::tr("unknown");
    const QString age = durationText(nowMs - transaction.since_ms);
    return transaction.since_is_bound ? XaWording::tr("at least %1").arg(age) : age;
}

QString clockText(std::int64_t ms, feed::Zone zone) {
    return feed::momentText(ms * ns_per_ms, QDateTime::currentMSecsSinceEpoch() * ns_per_ms, zone);
}

// A message can begin with the name of a server, which keeps its spelling, and can end with a server's question.
QString sentence(const Text& text) {
    static const QRegularExpression word(QStringLiteral("^[a-z]+[ ,]"));
    QString shown = feed::localized(text);
    if (shown.contains(word)) shown[0] = shown[0].toUpper();
    return shown.isEmpty() || shown.endsWith(u'?') ? shown : feed::ended(shown);
}

QString actorText(const recovery::Entry& entry) { return entry.by.actor == entry.server ? QString() : qs(entry.by.actor); }

QString reasonText(const recovery::Author& author) {
    const QString reason = feed::localized(author.reason);
    return author.ticket.empty() ? reason : XaWording::tr("%1 (ticket %2)").arg(reason, qs(author.ticket));
}

}  // namespace indoubt::console::xa
