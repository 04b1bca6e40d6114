// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/cluster_commands.h"

#include <unordered_set>

#include "alerts/rules/built_in.h"
#include "client/api/operator_client.h"
#include "places/desk/force_dialog.h"
#include "places/desk/together.h"
#include "feed/text/cause_words.h"
#include "feed/actions/may_order.h"
#include "feed/text/reasons.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "shell/dialogs/postings_dialog.h"
#include "shell/dialogs/store_dialog.h"
#include "ui/widgets/dialog_frame.h"
#include "view/fold/accounts/external.h"
#include "view/fold/causes/obstacles.h"
#include "view/fold/xa.h"

namespace indoubt::console::shell {

using client::NodeAction;
using feed::qs;

static QString whyNotResolve(const feed::Context& context) { return feed::whyNotNow(context, &view::Person::resolve); }

ClusterCommands::ClusterCommands(const feed::Context& context, QObject* parent) : QObject(parent), m_context(context), m_many(context) {
    connect(context.feed, &feed::Feed::arrived, this, &ClusterCommands::follow);
    connect(context.feed, &feed::Feed::secondPassed, this, &ClusterCommands::follow);
    connect(&m_many, &feed::ManyOrders::finished, this, &ClusterCommands::sayOrdered);
    connect(context.navigator, &feed::Navigator::remedyRequested, this, &ClusterCommands::remedy);
    auto* commands = context.commands;
    commands->add(this, {QStringLiteral("fault.clear"), tr("Remove all faults"), tr("also releases held messages"), QStringLiteral("Ctrl+Shift+H"), theme::Glyph::FaultTag,
                         [this] { removeFaults({}); },
                         [this] { return past(); }});
    commands->add(this, {QStringLiteral("cause.retry"), tr("Retry stuck payments"), tr("does not force an outcome"), {}, theme::Glyph::Send, [this] { orderStuck(client::Action::retry); }, [this] { return whyNotResolve(m_context); }});
    commands->add(this, {QStringLiteral("cause.deliver"), tr("Deliver known decisions"), tr("does not force an outcome"), {}, theme::Glyph::Send, [this] { orderStuck(client::Action::deliver); }, [this] { return whyNotResolve(m_context); }});
    const auto selected = [this] {
        if (const QString several = desk::whyNotOne(m_context); !several.isEmpty()) return several;
        return m_context.selection->xid().empty() ? tr("no payment is selected") : whyNotResolve(m_context);
    };
    commands->add(this, {QStringLiteral("payment.retry"), tr("Ask the coordinator"), tr("about the selected payment"), {}, theme::Glyph::Send,
                         [this] { order(m_context.selection->xid(), client::Action::retry, qs(feed::reason::asked_in_console)); }, selected});
}

QString ClusterCommands::past() const {
    return feed::whyNotNow(m_context);
}

void ClusterCommands::follow() {
    std::vector<base::NodeId> nodes;
    for (const auto& row : m_context.feed->newest().nodes()) nodes.push_back(row.node);
    const bool hasHosts = !m_context.feed->hosts().empty();
    if (nodes == m_nodes && hasHosts == m_hasHosts) return;
    m_hasHosts = hasHosts;
    m_nodes = nodes;
    delete m_nodeCommands;
    m_nodeCommands = new QObject(this);
    for (const auto& row : m_context.feed->newest().nodes()) addNode(row);
}

void ClusterCommands::addNode(const view::NodeRow& row) {
    const base::NodeId node = row.node;
    const QString id = qs(node.name()), title = row.title.empty() ? id : qs(row.title);
    const auto state = [this, node] {
        const auto* now = m_context.feed->newest().node(node);
        return now ? now->state : view::NodeState::unknown;
    };
    const auto add = [&](const char* word, const QString& text, theme::Glyph glyph, NodeAction action, const QString& done, std::function<QString()> whyNot) {
        m_context.commands->add(m_nodeCommands, {QStringLiteral("node.%1.%2").arg(QLatin1String(word), id), text.arg(id), title, {}, glyph,
                                       [this, node, action, done, id, state] {
                                           if (action == NodeAction::restart && isProduction() && state() != view::NodeState::down) return confirmRestart(node, done.arg(id));
                                           actOnNode(node, action, done.arg(id));
                                       },
                                       [this, whyNot, state] {
                                           const QString gone = past();
                                           if (gone.isEmpty() && state() == view::NodeState::unreachable) return tr("its host is unreachable");
                                           return gone.isEmpty() ? whyNot() : gone;
                                       }});
    };
    using view::NodeState;
    const auto isDrained = [this, node] {
        const view::View& view = m_context.feed->newest();
        const auto isItsAlert = [node](const view::Cause& cause) { return rules::drained_node(cause.rule) == node; };
        return m_drained.contains(node) || std::ranges::any_of(view.causes(view.last_hlc()), isItsAlert);
    };
    const auto sandbox = [this] { return m_context.session->faultsAllowed() ? QString() : tr("this cluster does not allow faults"); };
    add("crash", tr("Crash %1"), theme::Glyph::Crash, NodeAction::crash, tr("%1 crashed. Writes that were not on disk are lost."),
        [=, this] { return !sandbox().isEmpty() ? sandbox() : state() == NodeState::down ? tr("the node is down") : QString(); });
    add("restart", tr("Restart %1"), theme::Glyph::Restart, NodeAction::restart, tr("%1 restarted and recovered from its log."), [=, this] { return state() == NodeState::up && !isProduction() ? tr("the node is running") : QString(); });
    add("pause", tr("Suspend %1"), theme::Glyph::Suspended, NodeAction::pause, tr("%1 is suspended."),
        [=, this] { return !sandbox().isEmpty() ? sandbox() : state() != NodeState::up ? tr("the node is not running") : QString(); });
    add("resume", tr("Resume %1"), theme::Glyph::Play, NodeAction::resume, tr("%1 resumed."), [=] { return state() != NodeState::suspended && !isDrained() ? tr("the node is neither suspended nor drained") : QString(); });
    if (const auto* shape = m_context.feed->newest().shape(); shape && shape->participates(node) && !view::has_databases(*shape))
        add("drain", tr("Drain %1"), theme::Glyph::Pause, NodeAction::drain, tr("%1 is drained. Its new payments are held for up to 10 s, until you resume it."),
            [=] { return state() != NodeState::up ? tr("the node is not running") : QString(); });
    if (view::is_external(m_context.feed->newest(), node)) {
        auto* window = qobject_cast<QWidget*>(parent());
        m_context.commands->add(m_nodeCommands, {"node.store." + id, tr("Compare the store of %1 with its log...").arg(id), tr("finds lost payments and books them again"), {}, theme::Glyph::Check,
                                                 [=, this] { (new StoreDialog(m_context, node, window))->open(); }, {}});
        m_context.commands->add(m_nodeCommands, {"node.postings." + id, tr("Show the postings to an account of %1...").arg(id), title, {}, theme::Glyph::None,
                                                 [=, this] { (new PostingsDialog(m_context, node, window))->open(); }, {}});
    }
    if (m_hasHosts)
        add("kill-host", tr("Kill the host of %1"), theme::Glyph::Crash, NodeAction::kill_host,
            tr("The host of %1 was killed. Its nodes return when indoubtd is started there again."), sandbox);
}

bool ClusterCommands::isProduction() const { return m_context.session->environment() == theme::Environment::Production; }

void ClusterCommands::confirmRestart(base::NodeId node, const QString& done) {
    const QString id = qs(node.name());
    auto* dialog = new widgets::DialogFrame(m_context.session->environment(), m_context.session->cluster(), tr("Restart %1").arg(id), qobject_cast<QWidget*>(parent()));
    dialog->setObjectName(QStringLiteral("confirmRestart"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->addWords(widgets::Markup::of(QStringLiteral("%1"), tr("%1 is running. A restart delays its payments.").arg(id)));
    dialog->setActButton(tr("Restart %1").arg(id), true);
    connect(dialog, &widgets::DialogFrame::acted, this, [this, dialog, node, done] {
        actOnNode(node, NodeAction::restart, done);
        dialog->accept();
    });
    dialog->open();
}

void ClusterCommands::actOnNode(base::NodeId node, NodeAction action, const QString& done) {
    if (action == NodeAction::drain) m_drained.insert(node);
    if (action == NodeAction::resume) m_drained.erase(node);
    const auto* row = m_context.feed->newest().node(node);
    const base::Incarnation seen = row ? row->incarnation : 0;  // somebody else may press at the same time: it is restarted once
    m_context.executor->run(this, done,
                            [node, action, seen, actor = m_context.session->actor()](client::OperatorClient& c) {
                                return action == NodeAction::restart ? c.restart(node, seen, actor) : c.node(node, action, actor);
                            },
                            [this, done](const base::Result<client::NodeStatus>& answer) {
                                if (answer.ok()) m_context.navigator->say(done);
                                else m_context.navigator->say(feed::errorText(answer.error()), true);
                            });
}

void ClusterCommands::order(const base::Xid& xid, client::Action action, const QString& reason) {
    client::OrderRequest request;
    request.xid = xid;
    request.action = action;
    m_context.session->sign(request, reason.toStdString());
    m_context.executor->run(this, feed::reasonText(request.reason), [request](client::OperatorClient& c) { return c.order(request); },
                            [this](const base::Result<client::OrderReply>& answer) {
                                if (answer.ok()) m_context.navigator->say(feed::localized(answer->text));
                                else m_context.navigator->say(feed::errorText(answer.error()), true);
                            });
}

// Removes the faults behind a cause. If there is no such cause, or none is known for it, it removes all.
void ClusterCommands::removeFaults(const QString& ofCause) {
    std::vector<std::optional<std::uint64_t>> ids;
    for (const auto& cause : m_context.feed->newestCauses())
        if (feed::keyOf(cause) == ofCause)
            for (const auto& fault : view::faults_behind(m_context.feed->newest(), cause)) ids.emplace_back(fault.id);
    if (ids.empty()) ids.emplace_back();
    const auto remove = [ids, actor = m_context.session->actor()](client::OperatorClient& client) -> base::Result<std::size_t> {
        std::size_t removed = 0;
        for (const auto& id : ids) {
            const auto cleared = client.clear_faults(id, actor);
            if (!cleared) return cleared.error();
            removed += *cleared;
        }
        return removed;
    };
    m_context.executor->run(this, tr("remove faults"), remove, [this](const base::Result<std::size_t>& answer) {
        if (!answer.ok()) m_context.navigator->say(feed::errorText(answer.error()), true);
        else m_context.navigator->say(*answer == 0 ? tr("No faults to remove.") : feed::counted(*answer, tr("1 fault removed."), tr("%1 faults removed.")));
    });
}

// What a cause's card offers is meant for the payments of that cause. The other steps are about its node, or about faults.
void ClusterCommands::remedy(const QString& command, const QString& cause) {
    if (command == QLatin1String("fault.clear") && past().isEmpty()) return removeFaults(cause);
    const bool asks = command == QLatin1String("cause.retry");
    if (!asks && command != QLatin1String("cause.deliver")) return m_context.navigator->run(command);
    if (const QString why = whyNotResolve(m_context); !why.isEmpty()) return m_context.navigator->say(tr("Not available: %1.").arg(why), true);
    orderStuck(asks ? client::Action::retry : client::Action::deliver, cause);
}

void ClusterCommands::orderStuck(client::Action action, const QString& ofCause) {
    const auto busy = [this] {
        if (m_many.running()) m_context.navigator->say(tr("In progress: %1 of %2 payments.").arg(feed::countText(m_many.over()), feed::countText(m_many.all())));
        return m_many.running();
    };
    if (busy()) return;
    std::vector<base::Xid> stuck;
    std::unordered_set<base::Xid, base::IdHash> known;  // several causes may hold up one payment
    for (const auto& cause : m_context.feed->newestCauses()) {
        if (!ofCause.isEmpty() && feed::keyOf(cause) != ofCause) continue;
        for (const auto& xid : cause.payments)
            if (known.insert(xid).second) stuck.push_back(xid);
    }
    if (stuck.empty()) {
        const QString notKnown = m_context.feed->notKnown();
        m_context.navigator->say(notKnown.isEmpty() ? (ofCause.isEmpty() ? tr("Nothing is stuck.") : tr("This cause no longer affects any payments.")) : notKnown, !notKnown.isEmpty());
        return;
    }
    const batch::Wanted wanted{action, m_context.session->actor()};
    m_context.executor->background(this, {}, [view = m_context.feed->newest(), stuck = std::move(stuck), wanted] { return feed::summaryOf(view, stuck, wanted); },
                                   [this, wanted, busy](const batch::Summary& summary) {
                                       if (busy()) return;  // asked for twice at once
                                       m_ordered = *wanted.order;
                                       const bool asks = m_ordered == client::Action::retry;
                                       m_many.start(asks ? tr("retry") : tr("deliver decisions"), wanted, summary.groups(),
                                                    {wanted.actor, asks ? feed::reason::asked_for_all : feed::reason::passed_on, {}, feed::newKey()});
                                   });
}

// Who was left out counts too: nobody is to take it for done.
void ClusterCommands::sayOrdered() {
    std::size_t done = 0;
    feed::ManyOrders::LeftOut left = m_many.leftOut();
    for (const auto& [payment, outcome] : m_many.results()) {
        if (outcome.end == batch::End::done) ++done;
        else left.add(outcome.text.empty() ? batch::label(outcome.end) : outcome.text, 1);
    }
    const bool asks = m_ordered == client::Action::retry;
    if (left.payments > 0)
        m_context.navigator->say((asks ? tr("Retried %1; %2 not possible: %3") : tr("Delivered %1; %2 not possible: %3")).arg(feed::countText(done), feed::countText(left.payments), left.why()), true);
    else if (asks)
        m_context.navigator->say(feed::counted(done, tr("Retried 1 payment."), tr("Retried %1 payments.")));
    else
        m_context.navigator->say(feed::counted(done, tr("Delivered the decision for 1 payment."), tr("Delivered the decisions for %1 payments.")));
}

}  // namespace indoubt::console::shell
