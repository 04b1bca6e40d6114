// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/settle_dialog.h"

#include <QLineEdit>
#include <QPushButton>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/desk/words.h"

namespace indoubt::console::desk {

using feed::qs;
using widgets::Markup;

SettleDialog::SettleDialog(const feed::Context& context, const base::Xid& xid, events::Outcome outcome, QWidget* parent)
    : DialogFrame(context.session->environment(), context.session->cluster(),
                  outcome == events::Outcome::commit ? tr("Commit it at every server") : tr("Roll it back at every server"), parent) {
    setObjectName(QStringLiteral("settleDialog"));
    setAttribute(Qt::WA_DeleteOnClose);
    const bool commits = outcome == events::Outcome::commit;
    const auto transaction = context.feed->view().find(xid);
    addWords(Markup::of(QStringLiteral("<b>%1</b><br>%2"), referenceOf(transaction, xid),
                        tr("The servers carry it out at once, and it cannot be undone. If its manager decided otherwise, the data of its "
                           "other databases will "
                           "contradict these.")));
    if (transaction)
        for (const auto& branch : transaction->branches)
            if (branch.in_doubt())
                addConsequence(commits ? theme::Glyph::Check : theme::Glyph::Aborted, qs(branch.node.name()),
                               commits ? tr("will keep its changes, and free its locks") : tr("will undo its changes, and free its locks"));
    if (commits && transaction && transaction->manager_log && transaction->decision != outcome)
        addConsequence(theme::Glyph::Damage, tr("Its manager says otherwise"), feed::localized(transaction->reason));
    beginRow();
    auto* reason = addField(tr("Reason: how you know"));
    reason->setObjectName(QStringLiteral("settleReason"));
    auto* ticket = addField(tr("Ticket"), false);
    ticket->setMaximumWidth(220);
    endRow();
    setSafeButton(tr("Keep waiting"));
    setActButton(commits ? tr("Commit") : tr("Roll back"));
    actButton()->setObjectName(QStringLiteral("settleConfirm"));
    connect(this, &DialogFrame::acted, this, [this, reason, ticket] {
        emit confirmed(reason->text().trimmed(), ticket->text().trimmed());
        accept();
    });
}

}  // namespace indoubt::console::desk
