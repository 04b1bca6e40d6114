// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/payments_columns.h"

#include "feed/text/cause_words.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "payments/types/type.h"
#include "payments/types/words.h"
#include "places/watch/votes_cell.h"

namespace indoubt::console::watch {

using feed::qs;
using widgets::Tone;

namespace {

using Cell = PaymentCell;

QString votesText(const Cell& cell) { return votesInWords(cell.context.feed->view(), cell.payment, QStringLiteral("; ")); }

QString dueText(const Cell& cell) {
    const std::int64_t due = cell.payment.next_due_ns();
    const auto zone = cell.context.session->zone();
    if (due == 0) return {};
    // The remaining time matters only in a work list, and only for open payments.
    if (cell.byCause) return feed::dueText(due, cell.now, zone);
    const bool overdue = cell.payment.open() && due < cell.now;
    return overdue ? feed::dueText(due, cell.now, zone) : feed::dueShort(due, cell.now, zone);
}

// A text from the submitted payment; empty if only its events are known.
auto ordered(QString (*text)(const events::Payment&, const Cell&)) {
    return [text](const Cell& cell) { return cell.payment.payment ? text(*cell.payment.payment, cell) : QString(); };
}

// All but the one that has a column of its own.
PaymentsModel::Columns referenceColumns() {
    using R = events::References;
    PaymentsModel::Columns columns;
    for (const events::ReferenceKind& kind : events::reference_kinds) {
        if (kind.text == &R::reference) continue;
        const bool isUetr = kind.text == &R::uetr;
        const int width = isUetr ? 276 : kind.text == &R::end_to_end_id ? 208 : kind.text == &R::payment_information_id ? 172 : 148;
        const auto text = [member = kind.text](const Cell& cell) {
            return cell.payment.payment ? qs(cell.payment.payment->refs.*member) : QString();
        };
        // NOLINTNEXTLINE(bugprone-suspicious-stringview-data-usage): each id views a whole string literal.
        const char* id = kind.id.data();
        columns << widgets::TextColumn<Cell>{
            {id, feed::localized(base::term(kind.title)), width, Qt::AlignLeft, isUetr ? Tone::MonoMuted : Tone::Text, true}, text};
    }
    return columns;
}

}  // namespace

PaymentsModel::Columns PaymentsModel::describe() {
    using P = events::Payment;
    constexpr auto left = Qt::AlignLeft, right = Qt::AlignRight;
    const auto time = [](const Cell& cell) {
        return cell.payment.begun_hlc ? feed::timeText(cell.payment.begun_hlc, cell.context.session->zone(), feed::Precision::Seconds)
                                      : QString();
    };
    const auto state = [](const Cell& cell) { return feed::statusWord(cell.payment, cell.now); };
    const auto decision = [](const Cell& cell) { return decisionWord(cell.payment); };
    const auto age = [](const Cell& cell) {
        return cell.payment.begun_hlc && !cell.payment.stored ? feed::ageText(cell.payment.age_ns(cell.now)) : QString();
    };
    const auto reference = [](const Cell& cell) { return feed::referenceText(cell.payment); };
    const auto parties = [](const Cell& cell) {  // the payments of a chain share their reference
        const auto& payment = cell.payment.payment;
        if (!payment || types::type_of(*payment) == types::transfer) return feed::partiesText(cell.payment);
        return tr("%1: %2").arg(feed::localized(types::title(payment->type)), feed::partiesText(cell.payment));
    };
    const auto last = [](const Cell& cell) {
        return cell.byCause ? feed::adviceWord(cell.context.feed->view(), cell.payment, cell.context.session->actor())
                            : feed::localized(cell.payment.stored ? cell.payment.reason : cell.payment.last_event);
    };
    const auto amount = ordered([](const P& p, const Cell&) { return feed::amountText(p.amount.minor, p.amount.currency); });
    const auto held = ordered([](const P& p, const Cell& cell) {
        if (cell.payment.held_minor() != 0) return feed::amountText(cell.payment.held_minor(), p.amount.currency);
        const events::Sums others = cell.payment.held();
        return others.empty() ? QStringLiteral("–") : feed::amountsText(others);
    });
    const auto waiting = [](const Cell& cell) {
        const auto waits = cell.context.feed->view().waiting_behind(cell.payment.xid).size();
        // The distant past is rebuilt from the logs, which do not record lock waits. A payment that was open then may have blocked others.
        if (waits > 0) return QString::number(waits);
        return cell.payment.open() && cell.context.feed->isFar() ? QStringLiteral("?") : QStringLiteral("–");
    };
    const auto behind = [](const Cell& cell) {
        return cell.payment.open() && !cell.waits.canBeKnown() ? QStringLiteral("?") : cell.waits.behind(cell.payment);
    };
    const auto debtor = ordered([](const P& p, const Cell& cell) { return feed::accountText(p.debtor.account, *cell.context.session); });
    const auto creditor =
        ordered([](const P& p, const Cell& cell) { return feed::accountText(p.creditor.account, *cell.context.session); });
    const auto remark = ordered([](const P& p, const Cell&) { return feed::localized(p.remark); });
    const auto xid = [](const Cell& cell) { return cell.payment.stored ? QString() : qs(cell.payment.xid.short_text()); };
    const auto protocol = [](const Cell& cell) { return qs(cell.payment.protocol.name); };
    const auto claimed = [](const Cell& cell) { return qs(cell.payment.claimed_by); };
    return Columns{{{"started", tr("started"), 76, left, Tone::MonoMuted}, time},
                   {{"state", tr("status"), 132}, state},
                   {{"votes", tr("votes"), 0}, votesText},  // as wide as there are participants
                   {{"decision", tr("decision"), 72, left, Tone::Small}, decision},
                   {{"age", tr("duration"), 100, right}, age},
                   {{"reference", tr("reference"), 112, left, Tone::Reference}, reference},
                   {{"xid", tr("XID"), 92, left, Tone::MonoMuted}, xid},
                   {{"parties", tr("payer → payee"), -1}, parties},
                   {{"amount", tr("amount"), 112, right}, amount},
                   {{"held", tr("on hold"), 112, right}, held},
                   {{"due", tr("due"), 64, right, Tone::Muted}, dueText},
                   {{"waiting", tr("waiting"), 60, right, Tone::Muted}, waiting},
                   {{"waits_behind", tr("lock holder"), 108, left, Tone::Reference}, behind},
                   {{"last_event", tr("last event"), 164, left, Tone::Muted}, last}} +
           referenceColumns() +
           Columns{{{"debtor_account", tr("debtor's account"), 188, left, Tone::MonoMuted, true}, debtor},
                   {{"creditor_account", tr("creditor's account"), 188, left, Tone::MonoMuted, true}, creditor},
                   {{"remark", tr("remark"), 180, left, Tone::Text, true}, remark},
                   {{"protocol", tr("protocol"), 84, left, Tone::Text, true}, protocol},
                   {{"claimed_by", tr("claimed by"), 104, left, Tone::Text, true}, claimed}};
}

QStringList countedPaymentColumns() {
    return QStringLiteral(
               "started state age reference xid parties amount votes held due waiting last_event end_to_end_id instruction_id uetr "
               "message_id payment_information_id file debtor_account creditor_account remark protocol claimed_by")
        .split(u' ');
}

}  // namespace indoubt::console::watch
