// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/tour/drill.h"

#include "feed/actions/may_order.h"
#include "feed/text/wording.h"
#include "shell/tour/story.h"

namespace indoubt::console::shell {

Drill::Drill(const feed::Context& context, QObject* parent) : QObject(parent), m_context(context) {
    context.commands->add(this, {QStringLiteral("drill.stuck"), tr("Drill: settle a stuck payment"), tr("T crashes with its decision untold"), {}, theme::Glyph::Desk, [this] { begin(); },
                                 [this] {
                                     if (!m_context.session->faultsAllowed()) return tr("not in production");
                                     if (const QString why = feed::whyNotNow(m_context); !why.isEmpty()) return why;
                                     return storyAccounts(m_context.feed->newest()) ? QString() : tr("it needs the accounts of the story");
                                 }});
}

void Drill::begin() {
    const auto accounts = storyAccounts(m_context.feed->newest());
    if (!accounts) return;
    QString reference;  // that nobody has quoted yet: the number begins anew with the console, the payments stay
    do reference = QStringLiteral("DRILL-%1").arg(++m_number, 2, 10, QLatin1Char('0'));
    while (!m_context.feed->newest().search(reference.toStdString(), 1).empty());
    auto payment = storyPayment(*accounts, m_context.feed->newest(), reference, "drill-" + feed::newKey());
    payment.remark = base::verbatim("drill");
    payment.by = m_context.session->actor();
    auto work = [payment, protocol = storyProtocol(m_context.feed->newest()), actor = m_context.session->actor()](client::OperatorClient& c) -> base::Result<base::Xid> {
        const auto fault = c.add_fault("crash after force COMMIT at T", actor);
        if (!fault.ok()) return fault.error();
        const auto reply = c.submit(payment, protocol, client::Wait::none);
        if (!reply.ok()) return reply.error();
        return reply->xid;
    };
    m_context.executor->run(this, tr("drill"), work, [this, reference](const base::Result<base::Xid>& xid) {
        if (!xid.ok()) {
            m_context.navigator->say(feed::errorText(xid.error()), true);
            return;
        }
        m_context.navigator->openPayment(QStringLiteral("desk"), *xid);  // where it is settled
        m_context.navigator->say(tr("%1 is on its way into trouble: T crashes with its decision on disk.").arg(reference));
    });
}

}  // namespace indoubt::console::shell
