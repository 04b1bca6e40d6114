// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/tour/story.h"

#include <QCoreApplication>

#include "base/demo_accounts.h"
#include "feed/text/wording.h"
#include "view/fold/view.h"

namespace indoubt::console::shell {

namespace {
struct Story {
    Q_DECLARE_TR_FUNCTIONS(Story)
};
}  // namespace

std::optional<StoryAccounts> storyAccounts(const view::View& view) {
    const auto find = [&view](const base::DemoAccount& demo) { return view.account(base::NodeId::of(demo.node), demo.account); };
    const auto mara = find(base::demo_payer), velo = find(base::demo_payee), fees = find(base::demo_fees);
    if (!mara || !velo || !fees) return std::nullopt;
    return StoryAccounts{*mara, *velo, *fees};
}

events::Payment storyPayment(const StoryAccounts& accounts, const view::View& view, const QString& reference, const std::string& key) {
    const auto euro = base::Currency::of("EUR");
    const auto bic = [&view](base::NodeId node) {
        const auto* row = view.node(node);
        return row ? row->bic : std::string();
    };
    events::Payment payment;
    payment.idempotency_key = key;
    payment.refs.reference = reference.toStdString();
    payment.refs.end_to_end_id = "REPAIR-" + reference.right(2).toStdString();
    payment.debtor = {accounts.mara.holder, accounts.mara.account, bic(accounts.mara.node)};
    payment.creditor = {accounts.velo.holder, accounts.velo.account, bic(accounts.velo.node)};
    payment.amount = {12'000, euro};
    payment.legs = {{accounts.mara.node, events::LegKind::debit, accounts.mara.account, {12'000, euro}},
                    {accounts.velo.node, events::LegKind::credit, accounts.velo.account, {11'940, euro}},
                    {accounts.fees.node, events::LegKind::fee, accounts.fees.account, {60, euro}}};
    payment.remark = base::verbatim(Story::tr("bicycle repair").toStdString());
    return payment;
}

std::optional<events::ProtocolChoice> storyProtocol(const view::View& view) {
    if (feed::otherProtocol(view).isEmpty()) return std::nullopt;
    return events::ProtocolChoice{"2pc-pa", false};
}

QString storyProtocolRemark(const view::View& view) {
    const QString own = feed::otherProtocol(view);
    if (own.isEmpty()) return {};
    return Story::tr("This payment uses two-phase commit to show how it can block. The cluster's default protocol is %1.").arg(own);
}

StoryStep storyStep(int number) {
    switch (number) {
        case 1:
            return {Story::tr("Make a payment"),
                    Story::tr("Mara pays 120.00 EUR for a bicycle repair: 119.40 to the shop and a fee of 0.60. Each of the three "
                              "accounts is at a different bank."),
                    Story::tr("Pay")};
        case 2:
            return {Story::tr("The payment is committed"),
                    Story::tr("The coordinator, T, sent PREPARE to ask each bank for its vote. All three banks logged YES, so T sent COMMIT. "
                              "Each bank then posted its part and answered with ACK."), Story::tr("Next")};
        case 3:
            return {Story::tr("Crash the coordinator"),
                    Story::tr("Mara pays a second invoice. This time, T crashes after it logs COMMIT and before it notifies the banks."),
                    Story::tr("Pay and crash T")};
        case 4:
            return {Story::tr("The payment is in doubt"),
                    Story::tr("The banks voted YES and cannot decide without T, so they are blocked until it restarts. Mara calls to "
                              "ask about her payment. What do you tell her?"),
                    Story::tr("Next")};
        case 5:
            return {Story::tr("Restart the coordinator"), Story::tr("T will read its log and deliver the decision to the banks."),
                    Story::tr("Restart T")};
        default:
            return {Story::tr("The payment is resolved"),
                    Story::tr("T found COMMIT in its log and delivered it. All three banks committed, and Mara paid the invoice exactly once."),
                    Story::tr("Finish")};
    }
}

QStringList storyAnswers(const QString& customerWords) {
    return {Story::tr("\"Your payment is complete.\""), Story::tr("\"Your payment failed. Please pay again.\""), Story::tr("\"%1\"").arg(customerWords)};
}

QString storyVerdict(int answer, bool decided) {
    if (answer == 0) return decided ? Story::tr("Not yet. T has decided, but no bank has received the decision or posted the payment.") : Story::tr("That is not known yet. All banks voted YES, but only T knows whether it decided to commit.");
    if (answer == 1) return decided ? Story::tr("No. T has logged COMMIT, so the payment will commit when T restarts. Mara would pay "
                                                "twice.") : Story::tr("No. If T decided to commit, Mara would pay twice. A long wait does not mean that the payment was aborted.");
    if (decided)
        return Story::tr("Correct. No bank has posted the payment yet, but T has logged COMMIT, so the outcome cannot change. Mara "
                         "only has to wait. The Desk suggests this reply for you.");
    return Story::tr("Correct. No bank has posted the payment yet, but Mara's money is on hold and the payment can still commit. If she "
                     "paid again, she could be charged twice. The Desk suggests this reply for you.");
}

}  // namespace indoubt::console::shell
