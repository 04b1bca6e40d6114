// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/fault_menu.h"

#include <QCoreApplication>
#include <QMenu>
#include <algorithm>

#include "client/api/operator_client.h"
#include "engine/commit/declared.h"
#include "engine/runtime/faults.h"
#include "engine/runtime/impossible_faults.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/watch/fault_dialog.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::watch {

namespace {

struct FaultMenu {
    Q_DECLARE_TR_FUNCTIONS(FaultMenu)
};

struct FaultPreset {
    QString title, effect, rule;
};

QString whyNeverFires(const feed::Context& context, const std::string& rule) {
    const auto* shape = context.feed->newest().shape();
    const QString why = shape ? feed::localized(runtime::why_never_fires(rule, *shape)) : QString();
    return why.isEmpty() ? why : feed::ended(FaultMenu::tr("Cannot trigger: %1").arg(why));
}

void injectFault(const feed::Context& context, const std::string& rule) {
    context.executor->run(
        context.navigator, FaultMenu::tr("inject a fault"),
        [rule, actor = context.session->actor()](client::OperatorClient& client) { return client.add_fault(rule, actor); },
        [context, rule](const base::Result<client::Fault>& answer) {
            if (!answer) return context.navigator->say(feed::errorText(answer.error()), true);
            warnIfNeverFires(context, rule);
        });
}

QAction* addFaultAction(QMenu& menu, const feed::Context& context, const QString& text, const std::function<void()>& run) {
    QAction* action = menu.addAction(widgets::buttonText(text));
    const QString why = feed::whyNoOrder(context);
    action->setEnabled(why.isEmpty());
    action->setToolTip(why);
    QObject::connect(action, &QAction::triggered, context.navigator, run);
    return action;
}

// The entry is checked while its fault is armed, and then removes it.
void addFaultSwitch(QMenu& menu, const feed::Context& context, const Faults& armed, const FaultPreset& preset) {
    const std::string rule = preset.rule.toStdString();
    const auto found = std::ranges::find(armed, rule, &view::FaultRow::rule);
    const std::uint64_t id = found == armed.end() ? 0 : found->id;
    QAction* action = addFaultAction(menu, context, preset.title, [=] { id == 0 ? injectFault(context, rule) : removeFault(context, id); });
    action->setData(preset.rule);
    action->setCheckable(true);
    action->setChecked(id != 0);
    const QString never = whyNeverFires(context, rule);
    if (action->isEnabled()) action->setToolTip(((never.isEmpty() ? preset.effect : never) + u'\n' + preset.rule).trimmed());
}

// For the faults that have no entry of their own in this menu. An empty `node` stands for all.
void addRemovals(QMenu& menu, const feed::Context& context, const Faults& armed, base::NodeId node) {
    const QList<QAction*> switches = menu.findChildren<QAction*>();
    menu.addSeparator();
    for (const view::FaultRow& fault : armed) {
        const auto rule = runtime::parse_fault(fault.rule);
        const bool listed = std::ranges::any_of(switches, [&](const QAction* action) { return action->data() == feed::qs(fault.rule); });
        if (listed || !rule || (!node.empty() && std::ranges::count(rule->nodes(), node) == 0)) continue;
        addFaultAction(menu, context, FaultMenu::tr("Remove the fault: %1").arg(feed::localized(base::fault_rule(fault.rule))),
                       [context, id = fault.id] { removeFault(context, id); });
    }
}

// The delay exceeds the time that a coordinator waits by default.
FaultPreset lateVotes(const QString& bank, const QString& leader) {
    return {FaultMenu::tr("Delay the votes of %1").arg(bank), FaultMenu::tr("Each vote takes 12 s, until you remove the fault."),
            QStringLiteral("delay 12s YES from %1 to %2").arg(bank, leader)};
}

// Each of these triggers once, on the next matching payment.
QList<FaultPreset> faultPresets(const view::View& view, const QString& t, const QString& a, const QString& b) {
    // Where other nodes keep the decision, the coordinator forces no COMMIT, so the same points have other names.
    const commit::Declared& declared = commit::declared_of(view.shape()->protocol.name);
    const bool fast = declared.delays == 3 && view.shape()->managers().size() > 1;
    const QString after = !declared.decides_elsewhere ? "crash after force COMMIT"
                          : fast                      ? "crash before send 2B-ALL"
                                                      : "crash before send COMMIT";
    const QString before = declared.decides_elsewhere ? "crash after receive YES" : "crash before force COMMIT";
    QList<FaultPreset> presets{
        {FaultMenu::tr("Crash %1 after it decides").arg(t),
         FaultMenu::tr("The branches are in doubt, with funds on hold. All commit when %1 restarts.").arg(t), after + " at " + t},
        {FaultMenu::tr("Crash %1 before it decides").arg(t),
         FaultMenu::tr("The branches are in doubt. %1 restarts without a decision, so the payment fails.").arg(t), before + " at " + t},
        {FaultMenu::tr("Hold back one vote of %1").arg(b),
         FaultMenu::tr("%1 is still collecting votes, so an abort at the coordinator is safe.").arg(t),
         QStringLiteral("hold YES from %1 to %2").arg(b, t)},
        {FaultMenu::tr("Lose one COMMIT to %1").arg(b),
         FaultMenu::tr("%1 stays in doubt until %2, having received no ACK, resends it.").arg(b, t),
         QStringLiteral("drop COMMIT from %1 to %2").arg(t, b)},
        {FaultMenu::tr("Crash %1 after it votes YES").arg(a),
         FaultMenu::tr("%1 restarts with a prepared branch and asks for the outcome.").arg(a), "crash after send YES at " + a}};
    if (const QString own = feed::otherProtocol(view); !own.isEmpty())
        for (FaultPreset& preset : presets)
            preset.effect += u'\n' + FaultMenu::tr("This describes two-phase commit, but the cluster uses %1.").arg(own);
    return presets;
}

QString faultTagText(const runtime::FaultRule& rule) {
    using enum runtime::FaultAct;
    const QString what = rule.what.empty() || QString::compare(feed::qs(rule.what), "any", Qt::CaseInsensitive) == 0
                             ? FaultMenu::tr("messages")
                             : feed::qs(rule.what);
    switch (rule.act) {
        case crash:
            return (rule.after ? FaultMenu::tr("crash after %1") : FaultMenu::tr("crash before %1")).arg(what);
        case drop:
            return FaultMenu::tr("%1 dropped").arg(what);
        case delay:
            return FaultMenu::tr("%1 delayed %2").arg(what, feed::ageText(rule.delay_ms * 1'000'000));
        case hold:
            return FaultMenu::tr("%1 held").arg(what);
        case duplicate:
            return FaultMenu::tr("%1 duplicated").arg(what);
        case cut:
            return rule.side.empty() ? cutName(feed::qs(rule.from.name()), feed::qs(rule.to.name()), rule.both_ways)
                                     : FaultMenu::tr("partition");
        case slow_disk:
            return FaultMenu::tr("slow disk");
        case full_disk:
            break;
    }
    return FaultMenu::tr("full disk");
}

}  // namespace

base::NodeId leaderOf(const view::View& view) {
    if (!view.shape()) return {};
    const commit::Declared& declared = commit::declared_of(view.shape()->protocol.name);
    base::NodeId up;
    for (const auto& row : view.nodes()) {
        if (!row.coordinator) continue;
        if (row.leads_term > 0) return row.node;
        if (up.empty() && (declared.acceptors || declared.uses_store) && row.state != view::NodeState::down) up = row.node;
    }
    return up.empty() ? view.shape()->coordinator : up;
}

void addCommandEntry(QMenu& menu, const feed::Context& context, const QString& id) {
    const auto command = context.commands->find(id);
    if (!command) return;
    QAction* action = menu.addAction(theme::glyphIcon(command->glyph), widgets::buttonText(command->text));
    const QString why = command->whyNot ? command->whyNot() : QString();
    action->setData(id);
    action->setEnabled(why.isEmpty());
    action->setToolTip(why);
    QObject::connect(action, &QAction::triggered, context.navigator, [context, id] { context.navigator->run(id); });
}

void removeFault(const feed::Context& context, std::uint64_t id) {
    context.executor->run(
        context.navigator, FaultMenu::tr("remove a fault"),
        [id, actor = context.session->actor()](client::OperatorClient& client) { return client.clear_faults(id, actor); },
        [navigator = context.navigator](const base::Result<std::size_t>& answer) {
            if (!answer) navigator->say(feed::errorText(answer.error()), true);
        });
}

void warnIfNeverFires(const feed::Context& context, const std::string& rule) {
    if (const QString never = whyNeverFires(context, rule); !never.isEmpty()) context.navigator->say(never, true);
}

void addClusterFaults(QMenu& menu, const feed::Context& context, const Faults& armed) {
    menu.setToolTipsVisible(true);
    const view::View& view = context.feed->newest();
    QStringList banks;
    for (const view::NodeRow& node : view.nodes())
        if (!node.coordinator) banks << feed::qs(node.node.name());
    if (view.shape() && !banks.isEmpty()) {
        const QString leader = feed::qs(leaderOf(view).name()), second = banks.value(1, banks.first());
        addFaultSwitch(menu, context, armed, lateVotes(second, leader));
        for (const FaultPreset& preset : faultPresets(view, leader, banks.first(), second)) addFaultSwitch(menu, context, armed, preset);
    }
    addFaultAction(menu, context, FaultMenu::tr("Custom fault..."),
                   [context, window = menu.parentWidget()->window()] { (new FaultDialog(context, window))->open(); });
    addRemovals(menu, context, armed, {});
    for (const char* id : {"fault.clear", "sandbox.protocol"}) addCommandEntry(menu, context, QLatin1String(id));
}

void addNodeActions(QMenu& menu, const feed::Context& context, base::NodeId node, const Faults& armed) {
    menu.setToolTipsVisible(true);
    const QString name = feed::qs(node.name());
    for (const feed::Command& command : context.commands->list())
        if (command.id.startsWith(QLatin1String("node.")) && command.id.endsWith(u'.' + name)) addCommandEntry(menu, context, command.id);
    const view::View& view = context.feed->newest();
    if (!context.session->faultsAllowed() || view.node(node) == nullptr) return;
    menu.addSeparator();
    if (!view.node(node)->coordinator) addFaultSwitch(menu, context, armed, lateVotes(name, feed::qs(leaderOf(view).name())));
    addFaultSwitch(menu, context, armed, {FaultMenu::tr("Slow down the disk of %1").arg(name), {}, "slow disk 500ms at " + name});
    addFaultSwitch(menu, context, armed,
                   {FaultMenu::tr("Fill the disk of %1").arg(name), FaultMenu::tr("The node stops, and then needs a restart."),
                    "full disk at " + name});
    QMenu* links = menu.addMenu(FaultMenu::tr("Links"));
    links->setToolTipsVisible(true);
    for (const view::NodeRow& other : view.nodes()) {
        if (other.node == node) continue;
        const QString peer = feed::qs(other.node.name());
        const bool first = other.coordinator == view.node(node)->coordinator
                               ? peer < name
                               : other.coordinator;  // The menus of both ends have the same rule.
        const QString a = first ? peer : name, b = first ? name : peer;
        links->addSeparator();
        addFaultSwitch(*links, context, armed,
                       {FaultMenu::tr("Cut the link between %1 and %2").arg(a, b), {}, QStringLiteral("cut %1 and %2").arg(a, b)});
        addFaultSwitch(*links, context, armed,
                       {FaultMenu::tr("Cut only %1 → %2").arg(name, peer), {}, QStringLiteral("cut %1 to %2").arg(name, peer)});
        addFaultSwitch(*links, context, armed,
                       {FaultMenu::tr("Delay the messages from %1 to %2").arg(name, peer),
                        {},
                        QStringLiteral("delay 600ms any from %1 to %2").arg(name, peer)});
    }
    addRemovals(menu, context, armed, node);
}

QList<MapFault> faultTags(const feed::Context& context, const Faults& armed) {
    const view::View& view = context.feed->view();
    const bool past = context.feed->isPast();
    const QString whyNot = feed::whyNoOrder(context);
    QList<MapFault> tags;
    for (const view::FaultRow& fault : past ? view.faults() : armed) {
        const auto rule = runtime::parse_fault(fault.rule);
        if (!fault.active || !rule || (past && rule->times != 0)) continue;  // No event tells when such a rule was used up.
        const std::vector<base::NodeId> nodes = rule->nodes();
        const auto bank =
            std::ranges::find_if(nodes, [&view](base::NodeId node) { return view.node(node) && !view.node(node)->coordinator; });
        const base::NodeId target = nodes.empty() ? base::NodeId() : bank == nodes.end() || !rule->side.empty() ? nodes.front() : *bank;
        const QString never = whyNeverFires(context, fault.rule);
        QStringList lines{feed::localized(base::fault_rule(fault.rule)), never,
                          whyNot.isEmpty() ? FaultMenu::tr("Click to remove the fault.") : whyNot};
        lines.removeAll(QString());
        tags << MapFault{fault.id, target, never.isEmpty() ? faultTagText(*rule) : FaultMenu::tr("cannot trigger"), lines.join(u'\n'),
                         whyNot.isEmpty()};
    }
    return tags;
}

}  // namespace indoubt::console::watch
