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
        addWords(Markup::of(tr("You have claimed <b>%1</b>. Once it is released nobody works on it, and whoever opens it next reads your "
                               "remark. A colleague whom that names is told at once."),
                            m_reference));
    else
        addWords(Markup::of(tr("%1 has claimed <b>%2</b>. Once you have taken it over it is yours, and %1 reads your remark there."),
                            qs(from), m_reference));
    if (mine && m_payment && m_payment->to_tell() && m_payment->informed_hlc != 0)
        addWords(
            Markup::of(tr("It is over, and its customer still waits for word. Once it is released everybody's Desk lists it, until "
                          "somebody has told them.")));
    else if (mine && m_payment && m_payment->to_tell())
        addWords(
            Markup::of(tr("It is over, and its customer does not know yet. Once it is released nobody's list says so, unless you say "
                          "when to look at it again.")));
    else if (mine && m_payment && m_payment->open())
        addWords(
            Markup::of(tr("With a remark it is handed over: if it ends before somebody has claimed it, the Desk lists it under \"to "
                          "look at again\".")));
    auto* remark = addInput("Remark", tr("Remark"), false);
    remark->setMaxLength(120);  // 500 bytes in any script
    auto* due = new DueField(context, this);
    setButtons(mine ? tr("Keep it") : tr("Cancel"), mine ? tr("Release") : tr("Take over"), false);
    connect(this, &DialogFrame::acted, this, [this, remark, due] {
        const auto lookAgain = due->read();
        if (!lookAgain) return;
        emit decided(remark->text().trimmed(), *lookAgain);
        accept();
    });
}

}  // namespace indoubt::console::desk
