// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/tour/drill.h"

#include <algorithm>

#include "client/api/operator_client.h"
#include "feed/actions/may_order.h"
#include "feed/actions/traffic.h"
#include "feed/text/wording.h"
#include "shell/tour/story.h"

namespace indoubt::console::shell {

Drill::Drill(const feed::Context& context, QObject* parent) : QObject(parent), m_context(context) {
    context.commands->add(this, {QStringLiteral("drill.stuck"), tr("Drill: resolve a stuck payment"), tr("the coordinator crashes before it delivers its decision"), {}, theme::Glyph::Desk, [this] { begin(); },
                                 [this] {
                                     if (!m_context.session->faultsAllowed()) return tr("this cluster does not allow faults");
                                     if (const QString why = feed::whyNotNow(m_context); !why.isEmpty()) return why;
                                     return storyAccounts(m_context.feed->newest()) ? QString() : tr("the demo accounts are required");
                                 }});
}

void Drill::begin() {
    const auto accounts = storyAccounts(m_context.feed->newest());
    if (!accounts) return;
    m_context.traffic->setRate(0);  // Its payments would trigger the fault.
    struct Begun {
        base::Xid xid;
        int number;
    };
    const auto referenceOf = [](int number) { return QStringLiteral("DRILL-%1").arg(number, 2, 10, QLatin1Char('0')); };
    auto work = [accounts, referenceOf, first = ++m_number, view = m_context.feed->newest(), key = "drill-" + feed::newKey(),
                 actor = m_context.session->actor()](client::OperatorClient& c) -> base::Result<Begun> {
        int number = first;
        for (;; ++number) {  // the number begins anew with the console, and earlier drills stay in the history
            const auto used = c.list("ref:" + referenceOf(number).toStdString(), 1);
            if (!used || used->transactions.empty()) break;
        }
        auto payment = storyPayment(*accounts, view, referenceOf(number), key);
        payment.remark = base::verbatim("drill");
        payment.by = actor;
        const auto fault = c.add_fault("crash after force COMMIT at T", actor);
        if (!fault.ok()) return fault.error();
        const auto reply = c.submit(payment, storyProtocol(view), client::Wait::none);
        if (!reply.ok()) return reply.error();
        return Begun{reply->xid, number};
    };
    m_context.executor->run(this, tr("drill"), work, [this, referenceOf](const base::Result<Begun>& begun) {
        if (!begun.ok()) {
            m_context.navigator->say(feed::errorText(begun.error()), true);
            return;
        }
        m_number = std::max(m_number, begun->number);
        m_context.navigator->openPayment(QStringLiteral("desk"), begun->xid);  // where it is settled
        m_context.navigator->say(tr("%1 submitted. T will crash after it logs its decision.").arg(referenceOf(begun->number)));
    });
}

}  // namespace indoubt::console::shell
