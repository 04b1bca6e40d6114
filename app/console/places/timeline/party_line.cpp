// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/timeline/party_line.h"

#include <QCoreApplication>
#include <algorithm>

#include "feed/actions/customer_links.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "payments/types/type.h"
#include "payments/types/words.h"
#include "places/timeline/follow_dialog.h"
#include "view/advice/evidence.h"
#include "view/fold/outcomes/booked_result.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::console::timeline {
namespace {

struct PartyWords {
    Q_DECLARE_TR_FUNCTIONS(PartyWords)
};

QString bookingText(const view::View& view, const view::Transaction& payment, feed::Side side) {
    const bool pays = side == feed::Side::Payer;
    const events::Leg* leg = feed::legOf(*payment.payment, side);
    if (payment.stored || !leg || leg->kind != (pays ? events::LegKind::debit : events::LegKind::credit)) return {};
    const auto sameAccount = [leg](const events::Leg& other) { return other.node == leg->node && other.account == leg->account; };
    if (std::ranges::count_if(payment.payment->legs, sameAccount) != 1) return {};
    const view::Branch* branch = payment.branch(leg->node);
    const auto words = [&] {
        if (branch && view::is_booked(payment, *branch)) {
            if (payment.payment->type == "card-authorise") return PartyWords::tr("%1 reserved at %2");
            return pays ? PartyWords::tr("%1 debited at %2") : PartyWords::tr("%1 credited at %2");
        }
        const bool inDoubt = branch && branch->in_doubt();
        if (inDoubt && !advice::reached(view, leg->node)) return PartyWords::tr("%1, state unknown at %2");
        if (inDoubt && pays) return PartyWords::tr("%1 on hold at %2");
        if (passedOver(payment, *leg)) return pays ? PartyWords::tr("%1 not debited at %2") : PartyWords::tr("%1 not credited at %2");
        return pays ? PartyWords::tr("%1 not yet debited at %2") : PartyWords::tr("%1 not yet credited at %2");
    };
    return words().arg(feed::amountText(leg->amount.minor, leg->amount.currency), feed::nodeTitle(view, leg->node));
}

}  // namespace

bool passedOver(const view::Transaction& payment, const events::Leg& leg) {
    const view::Branch* branch = payment.branch(leg.node);
    if (branch && view::is_booked(payment, *branch)) return false;
    const bool over = branch && (branch->vote == events::Vote::no || branch->phase == view::BranchPhase::aborted ||
                                 branch->phase == view::BranchPhase::forgotten);
    return over || !view::may_have_paid(payment);
}

PartyLine partyLineOf(const view::View& view, const view::Transaction& payment) {
    if (!payment.payment) return {};
    const events::Payment& content = *payment.payment;
    events::Sums fees;
    for (const events::Leg& leg : content.legs)
        if (leg.kind == events::LegKind::fee && leg.amount.minor != 0) events::add(fees, leg.amount.currency, leg.amount.minor);
    QStringList rest;
    if (types::type_of(content) != types::transfer) rest << feed::localized(types::title(content.type));
    if (!fees.empty()) rest << PartyWords::tr("fee %1").arg(feed::amountsText(fees));
    rest << reasonCodeText(content.reason_code) << feed::localized(content.remark);
    rest.removeAll(QString());
    return {bookingText(view, payment, feed::Side::Payer), bookingText(view, payment, feed::Side::Payee), rest.join(QStringLiteral(" · "))};
}

}  // namespace indoubt::console::timeline
