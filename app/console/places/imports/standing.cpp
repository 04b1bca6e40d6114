// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/imports/standing.h"

#include <QCoreApplication>

#include "feed/text/days.h"
#include "feed/text/wording.h"

namespace indoubt::console::imports {

using theme::Glyph;

namespace {
struct PaymentFile {
    Q_DECLARE_TR_FUNCTIONS(PaymentFile)
};

struct StandingLook {
    Glyph glyph = Glyph::None;
    QString word = {}, group = {};
};

StandingLook lookOf(Standing standing) {
    switch (standing) {
        case Standing::Refused:
            return {Glyph::Aborted, PaymentFile::tr("not paid"), PaymentFile::tr("Not paid: rejected or failed")};
        case Standing::Unclear:
            return {Glyph::Undetermined, PaymentFile::tr("unknown"), PaymentFile::tr("Result unknown")};
        case Standing::Suspected:
            return {Glyph::Copy, PaymentFile::tr("duplicate?"), PaymentFile::tr("Suspected duplicates: paid only if you tick them")};
        case Standing::NotBegun:
            return {Glyph::Pause, PaymentFile::tr("not submitted"), PaymentFile::tr("Not submitted: the import was stopped")};
        case Standing::NeedsReview:
            return {Glyph::Pause, PaymentFile::tr("to review"), PaymentFile::tr("To be held for review by the risk rules")};
        case Standing::Held:
            return {Glyph::Pause, PaymentFile::tr("in review"), PaymentFile::tr("Held for review")};
        case Standing::PaidBefore:
            return {Glyph::Check, PaymentFile::tr("already paid"), PaymentFile::tr("Already paid: skipped")};
        case Standing::Ahead:
            return {Glyph::Clock, PaymentFile::tr("to schedule"), PaymentFile::tr("To be scheduled for their execution date")};
        case Standing::Kept:
            return {Glyph::Clock, PaymentFile::tr("scheduled"), PaymentFile::tr("Scheduled")};
        case Standing::Now:
            return {Glyph::Send, PaymentFile::tr("to pay now"), PaymentFile::tr("To be paid now")};
        case Standing::Paid:
            return {Glyph::Committed, PaymentFile::tr("paid"), PaymentFile::tr("Paid")};
    }
    return {};
}
}  // namespace

Standing standingOf(const workload::PreviewRow& row) {
    switch (row.fate) {
        case workload::Fate::refused:
            return Standing::Refused;
        case workload::Fate::unknown:
            return Standing::Unclear;
        case workload::Fate::suspected:
            return Standing::Suspected;
        case workload::Fate::review:
            return Standing::NeedsReview;
        case workload::Fate::paid_before:
            return Standing::PaidBefore;
        case workload::Fate::ahead:
            return row.held ? Standing::Held : row.waits ? Standing::Kept : Standing::Ahead;
        case workload::Fate::now:
            return Standing::Now;
    }
    return Standing::Unclear;
}

Standing standingOf(const workload::OrderResult& result) {
    switch (result.outcome) {
        case workload::OrderOutcome::committed:
            return result.duplicate ? Standing::PaidBefore : Standing::Paid;
        case workload::OrderOutcome::rejected:
            return result.not_begun ? Standing::NotBegun : result.suspected ? Standing::Suspected : Standing::Refused;
        case workload::OrderOutcome::scheduled:
            return result.held ? Standing::Held : Standing::Kept;
        case workload::OrderOutcome::unknown:
            break;
    }
    return Standing::Unclear;
}

Glyph glyphOf(Standing standing) { return lookOf(standing).glyph; }

QString wordOf(Standing standing) { return lookOf(standing).word; }

QString totalWordOf(Standing standing) {
    return standing == Standing::Suspected ? PaymentFile::tr("suspected duplicates") : wordOf(standing);
}

QString groupWordOf(Standing standing, bool over) {
    return standing == Standing::Suspected && over ? PaymentFile::tr("Suspected duplicates: not paid") : lookOf(standing).group;
}

QString payWords(const Doing& doing) {
    using feed::countText;
    QString words;
    const QString now = countText(doing.now), ahead = countText(doing.ahead),
                  day = doing.day.empty() ? QString() : feed::dayText(doing.day);
    if (doing.now && doing.ahead)
        words = day.isEmpty() ? PaymentFile::tr("Pay %1 now, schedule %2").arg(now, ahead)
                              : PaymentFile::tr("Pay %1 now, schedule %2 for %3").arg(now, ahead, day);
    else if (doing.ahead)
        words = day.isEmpty() ? PaymentFile::tr("Schedule %1").arg(ahead) : PaymentFile::tr("Schedule %1 for %2").arg(ahead, day);
    else if (doing.now)
        words = PaymentFile::tr("Pay %1 now").arg(now);
    if (doing.suspected) {
        const QString suspected =
            feed::counted(doing.suspected, PaymentFile::tr("1 suspected duplicate"), PaymentFile::tr("%1 suspected duplicates"));
        words = words.isEmpty() ? PaymentFile::tr("Pay %1").arg(suspected)
                                : PaymentFile::tr("%1, and %2", "Pay 28 now, and 2 suspected duplicates").arg(words, suspected);
    }
    if (doing.uncertain)
        words = words.isEmpty() ? PaymentFile::tr("Try to pay %1").arg(countText(doing.uncertain))
                                : PaymentFile::tr("%1, try %2 more", "Pay 28 now, try 2 more").arg(words, countText(doing.uncertain));
    if (doing.review)
        words = words.isEmpty() ? PaymentFile::tr("Submit %1 for review").arg(countText(doing.review))
                                : PaymentFile::tr("%1, submit %2 for review").arg(words, countText(doing.review));
    if (words.isEmpty()) return PaymentFile::tr("Nothing to pay");
    if (doing.accounts)
        words = PaymentFile::tr("%1, open %2", "Pay 28 now, open 2 accounts")
                    .arg(words, feed::counted(doing.accounts, PaymentFile::tr("1 account"), PaymentFile::tr("%1 accounts")));
    return doing.where.isEmpty() ? words : PaymentFile::tr("%1: %2", "Pay 28 now: PRODUCTION Rhein").arg(words, doing.where);
}

}  // namespace indoubt::console::imports
