// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/fault_menu.h"

#include <QCoreApplication>
#include <QMenu>
#include <algorithm>

#include "client/api/operator_client.h"
#include "engine/runtime/faults.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::watch {

namespace {

struct FaultMenu {
    Q_DECLARE_TR_FUNCTIONS(FaultMenu)
};

template <class Call>
void addFaultEntry(QMenu& menu, const feed::Context& context, const QString& text, const Call& call) {
    QAction* action = menu.addAction(widgets::buttonText(text));
    const QString why = feed::whyNoOrder(context);
    action->setEnabled(why.isEmpty());
    action->setToolTip(why);
    QObject::connect(action, &QAction::triggered, context.navigator, [context, text, call] {
        context.executor->run(
            context.navigator, text,
            [call, actor = context.session->actor()](client::OperatorClient& client) { return call(client, actor); },
            [navigator = context.navigator](const auto& answer) {
                if (!answer) navigator->say(feed::errorText(answer.error()), true);
            });
    });
}

}  // namespace

void addFaultEntries(QMenu& menu, const feed::Context& context, base::NodeId node, base::NodeId coordinator) {
    if (!context.session->faultsAllowed()) return;
    menu.addSeparator();
    const QString name = feed::qs(node.name()), hub = feed::qs(coordinator.name());
    const auto inject = [&](const QString& text, const std::string& rule) {
        addFaultEntry(menu, context, text,
                      [rule](client::OperatorClient& client, const std::string& actor) { return client.add_fault(rule, actor); });
    };
    inject(FaultMenu::tr("Slow down the disk of %1").arg(name), "slow disk 500ms at " + node.name());
    inject(FaultMenu::tr("Fill the disk of %1").arg(name), "full disk at " + node.name());
    if (node != coordinator) {
        inject(FaultMenu::tr("Cut the link between %1 and %2").arg(hub, name), "cut " + coordinator.name() + " and " + node.name());
        inject(FaultMenu::tr("Delay the messages from %1 to %2").arg(name, hub),
               "delay 600ms any from " + node.name() + " to " + coordinator.name());
    }
    menu.addSeparator();
    for (const view::FaultRow& fault : context.feed->newest().faults()) {
        const auto rule = runtime::parse_fault(fault.rule);
        if (!fault.active || !rule || std::ranges::count(rule->nodes(), node) == 0) continue;
        addFaultEntry(menu, context, FaultMenu::tr("Remove the fault: %1").arg(feed::localized(base::fault_rule(fault.rule))),
                      [id = fault.id](client::OperatorClient& client, const std::string& actor) { return client.clear_faults(id, actor); });
    }
}

}  // namespace indoubt::console::watch
