// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/together.h"

#include <QApplication>
#include <QPushButton>
#include <algorithm>
#include <array>

#include "feed/actions/may_order.h"
#include "feed/actions/reports.h"
#include "feed/text/wording.h"
#include "places/desk/many_pane.h"
#include "places/timeline/timeline_pane.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::desk {

namespace {

constexpr QLatin1String ticketsOfAll("many.ticket");
constexpr std::size_t tickets_most = 100;  // each payment is evaluated again

bool isInFront(const QWidget* pane) {
    const QWidget* front = QApplication::activeWindow();
    if (!pane->isVisible() || !front) return pane->isVisible();
    while (front && front != pane->window()) front = front->parentWidget();  // the palette, or a dialog
    return front != nullptr;
}

}  // namespace

bool areTogether(const feed::Context& context) {
    const auto tickets = context.commands->find(ticketsOfAll);
    return tickets && tickets->whyNot().isEmpty();
}

QString whyNotOne(const feed::Context& context) {
    if (areTogether(context)) return ManyPane::tr("several payments are selected");
    const QWidget* front = QApplication::activeWindow();
    const auto* expanded = front ? front->findChild<timeline::TimelinePane*>() : nullptr;
    const base::Xid& selected = context.selection->xid();
    const bool showsOther = expanded && expanded->isVisible() && !selected.empty() && expanded->panel()->xid() != selected;
    return showsOther ? ManyPane::tr("the timeline is pinned to another payment") : QString();
}

void ManyPane::addCommands() {
    const auto none = [this] { return isInFront(this) ? QString() : tr("only one payment is selected"); };
    // While this pane is in front, the command that the payment page has registered presses the button here instead.
    const auto extend = [this](const char* id, QPushButton* button) {
        auto command = m_context.commands->find(QLatin1String(id));
        if (!command) return;
        command->run = [this, button, forOne = command->run] { isInFront(this) ? button->click() : forOne(); };
        command->whyNot = [this, button, forOne = command->whyNot] {
            if (!isInFront(this)) return forOne();
            if (const QString off = whyOff(); !off.isEmpty()) return feed::insideSentence(off);
            if (busy()) return tr("a bulk action is in progress");
            if (!button->isEnabled()) return tr("it applies to none of the selected payments");
            return button->isHidden() ? tr("you have claimed none of them") : QString();
        };
        m_context.commands->add(this, *command);
    };
    extend("payment.claim", m_claim);
    extend("payment.release", m_release);
    extend("payment.note", m_note);
    const std::array resolving{"payment.rollback", "payment.commit", "payment.closeUnpaid", "payment.closePaid"};
    for (std::size_t i = 0; i < resolving.size(); ++i) extend(resolving.at(i), m_force->button(i));
    const auto copy = [this] {
        const std::size_t count = std::min(m_payments->size(), tickets_most);
        QStringList tickets;
        for (std::size_t i = 0; i < count; ++i) tickets << feed::ticketText(m_context, (*m_payments)[i]);
        widgets::copyText(tickets.join(QStringLiteral("\n\n")));
        m_context.navigator->say(count < m_payments->size() ? tr("Copied the ticket text of the first %1 of %2 payments.")
                                                                  .arg(feed::countText(count), feed::countText(m_payments->size()))
                                                            : tr("Copied the ticket text of %1 payments.").arg(feed::countText(count)));
    };
    m_context.commands->add(this, {ticketsOfAll,
                                   tr("Copy ticket text of the selected payments"),
                                   {},
                                   QStringLiteral("Ctrl+Shift+C"),
                                   theme::Glyph::Copy,
                                   copy,
                                   none});
}

}  // namespace indoubt::console::desk
