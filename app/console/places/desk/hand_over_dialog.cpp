// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/hand_over_dialog.h"

#include <QLineEdit>

#include "feed/text/wording.h"
#include "places/desk/due_field.h"
#include "places/desk/words.h"

namespace indoubt::console::desk {

using feed::qs;
using widgets::Markup;

HandOverDialog::HandOverDialog(const feed::Context& context, const base::Xid& xid, const std::string& from, QWidget* parent)
    : CaseDialog(context, xid, "handOver", from == context.session->actor() ? tr("Release") : tr("Take over"), parent) {
    const bool mine = from == context.session->actor();
    if (mine)
        addWords(
            Markup::of(tr("Release your claim on <b>%1</b>. Your note is shown with it; colleagues you name are notified."), m_reference));
    else
        addWords(
            Markup::of(tr("%1 has claimed <b>%2</b>. If you take it over, %1 is notified and can read your note."), qs(from), m_reference));
    if (mine && m_payment && m_payment->to_tell() && m_payment->informed_hlc != 0)
        addWords(
            Markup::of(tr("The payment has finished and the customer is waiting for the result. Its reminder stays due until the customer "
                          "is informed.")));
    else if (mine && m_payment && m_payment->to_tell())
        addWords(
            Markup::of(tr("The payment has finished, but the customer has not been informed. Releasing it clears the reminder, unless you "
                          "enter a time.")));
    else if (mine && m_payment && m_payment->open())
        addWords(Markup::of(tr("If you leave a note and the payment finishes while unclaimed, a reminder becomes due.")));
    auto* remark = addInput("Remark", tr("Hand-over note"), false);
    remark->setMaxLength(120);  // 500 bytes in any script
    auto* due = new DueField(context, this);
    setButtons(mine ? tr("Keep claim") : tr("Cancel"), mine ? tr("Release") : tr("Take over"), false);
    connect(this, &DialogFrame::acted, this, [this, remark, due] {
        const auto lookAgain = due->read();
        if (!lookAgain) return;
        emit decided(remark->text().trimmed(), *lookAgain);
        accept();
    });
}

}  // namespace indoubt::console::desk
