// SPDX-License-Identifier: GPL-3.0-or-later
// Names and accounts in full.
#include <QCheckBox>

#include "feed/text/reasons.h"
#include "feed/text/wording.h"
#include "places/money/money_place.h"

namespace indoubt::console::money {

// In the sandbox nobody is there to be protected. Elsewhere it is written down first, and only then shown.
void MoneyPlace::setUnmasked(bool on) {
    const auto apply = [this](bool shown) {
        context().session->setUnmasked(shown);
        m_unmask->setChecked(context().session->unmasked());
        m_unmask->setEnabled(true);
        context().navigator->say(shown ? tr("Names and accounts are shown in full for %1.").arg(context().session->person())
                                       : tr("Names and accounts are masked."));
    };
    if (!on || context().session->environment() == theme::Environment::Sandbox) return apply(on);
    m_unmask->setEnabled(false);
    m_unmask->setChecked(false);
    client::OrderRequest request;
    request.action = client::Action::unmask;
    context().session->sign(request, feed::reason::unmasked);
    executor().run(
        this, tr("show names and accounts in full"), [request](client::OperatorClient& c) { return c.order(request); },
        [this, apply](const base::Result<client::OrderReply>& answer) {
            if (answer.ok()) return apply(true);
            m_unmask->setEnabled(true);
            context().navigator->say(tr("Still masked: it could not be recorded. %1").arg(feed::errorText(answer.error())), true);
        });
}

}  // namespace indoubt::console::money
