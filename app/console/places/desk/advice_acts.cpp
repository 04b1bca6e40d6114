// SPDX-License-Identifier: GPL-3.0-or-later
// What the buttons of the advice do. Each order is for the payment that it was pressed for, whichever is shown when its answer comes.
#include <QMenu>
#include <QPushButton>

#include "feed/actions/may_order.h"
#include "feed/text/reasons.h"
#include "feed/text/said.h"
#include "places/desk/advice_pane.h"
#include "places/desk/compensate_dialog.h"
#include "places/desk/force_dialog.h"
#include "places/desk/log_reading.h"
#include "places/desk/request_box.h"
#include "places/desk/settle_dialog.h"
#include "places/desk/together.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::desk {

using feed::qs;

void AdvicePane::act(const AdviceAction& action) {
    switch (action.act) {
        case Act::AskCoordinator:
            send(m_xid, client::Action::retry, std::nullopt, qs(feed::reason::asked_at_desk), action.label);
            break;
        case Act::Deliver:
            send(m_xid, client::Action::deliver, std::nullopt, qs(feed::reason::passed_on), action.label);
            break;
        case Act::AskToRefuse:
            send(m_xid, client::Action::refuse, action.node, qs(feed::reason::asked_to_refuse), action.label);
            break;
        case Act::AbortAtCoordinator:
            abortAtCoordinator();
            break;
        case Act::SettleCommit:
            settle(events::Outcome::commit);
            break;
        case Act::SettleRollback:
            settle(events::Outcome::abort);
            break;
        case Act::ReadDecisions:
            m_context.navigator->run(QStringLiteral("databases.decisions"));
            break;
        case Act::Restart:
            m_context.navigator->run(
                (isSuspended(m_context.feed->view(), action.node) ? QStringLiteral("node.resume.") : QStringLiteral("node.restart.")) +
                qs(action.node.name()));
            break;
        case Act::TellMe:
            emit tellMe(m_xid);
            break;
        case Act::ShowRecord:
            showRecord(action);
            break;
        case Act::Forget:
            forget(action);
            break;
        case Act::Compensate:
            compensate(action);
            break;
        case Act::ReadLog:
            readLog(action);
            break;
        case Act::None:
            break;
    }
}

void AdvicePane::send(const base::Xid& xid, client::Action action, std::optional<base::NodeId> branch, const QString& reason,
                      const QString& what, const QString& ticket) {
    client::OrderRequest request;
    request.xid = xid;
    request.action = action;
    request.branch = branch;
    m_context.session->sign(request, reason.toStdString(), ticket.toStdString());
    if (xid == m_xid) {
        m_order = Order{action, branch, false, {}};
        showResult(theme::Glyph::Clock, tr("%1 ...").arg(what));
    }
    m_context.executor->run(
        this, what, [request](client::OperatorClient& c) { return c.order(request); },
        [this, what, request](const base::Result<client::OrderReply>& reply) {
            if (reply.ok() && !reply->missed.empty() && m_context.session->databases()) {
                QStringList left;
                for (const base::NodeId server : reply->missed) left << qs(server.name());
                const QString text = tr("Not resolved at %1 (%2).").arg(left.join(QStringLiteral(", ")), feed::said(reply->text));
                if (request.xid != m_xid) return sayOf(request.xid, text, true);
                m_order.reset();
                showResult(theme::Glyph::Crash, text);
                m_resultStays = true;
                return;
            }
            if (request.xid != m_xid) {
                return sayOf(request.xid, reply.ok() ? feed::said(reply->text) : feed::errorText(reply.error()), !reply.ok());
            }
            if (reply.ok()) return follow(request.action, request.branch);
            m_order.reset();
            showResult(theme::Glyph::Crash, notCarriedOut(reply.error()));
            m_resultStays = reply.error().code == base::ErrorCode::failed_precondition;
        });
}

// An answer about a payment that is no longer shown.
void AdvicePane::sayOf(const base::Xid& xid, const QString& text, bool problem) {
    const auto t = m_context.feed->newest().find(xid);
    m_context.navigator->say(tr("%1: %2").arg(t ? feed::referenceText(*t) : qs(xid.short_text()), text), problem);
}

// "Done" is what the service says; what came of it is read from the events that follow.
void AdvicePane::follow(client::Action action, std::optional<base::NodeId> branch) {
    m_order = Order{action, branch, true, {}};
    m_order->since.start();
    refresh();
}

// A dialog is bound to the payment it was opened for: what is confirmed there is carried out, even if another one is selected meanwhile.
void AdvicePane::abortAtCoordinator() {
    auto* dialog = new AbortDialog(m_context, m_xid, this);
    connect(dialog, &AbortDialog::confirmed, this, [this, xid = m_xid](const QString& reason) {
        send(xid, client::Action::abort, std::nullopt, reason, tr("Abort at the coordinator"));
    });
    dialog->open();
}

void AdvicePane::settle(events::Outcome outcome) {
    auto* dialog = new SettleDialog(m_context, m_xid, outcome, this);
    const bool commits = outcome == events::Outcome::commit;
    connect(dialog, &SettleDialog::confirmed, this, [this, xid = m_xid, commits](const QString& reason, const QString& ticket) {
        send(xid, commits ? client::Action::force_commit : client::Action::force_rollback, std::nullopt, reason,
             commits ? tr("Commit it") : tr("Roll it back"), ticket);
    });
    dialog->open();
}

void AdvicePane::forget(const AdviceAction& action) {
    auto* dialog = new ForgetDialog(m_context, m_xid, action.node, this);
    connect(dialog, &ForgetDialog::confirmed, this,
            [this, xid = m_xid, action](const QString& reason) { send(xid, client::Action::forget, action.node, reason, action.label); });
    dialog->open();
}

void AdvicePane::compensate(const AdviceAction& action) {
    auto* dialog = new CompensateDialog(m_context, m_xid, action.node, this);
    connect(dialog, &CompensateDialog::confirmed, this,
            [this, xid = m_xid, node = action.node](const QString& reason, const QString& ticket) {
                send(xid, client::Action::compensate, node, reason, tr("Compensate at %1").arg(qs(node.name())), ticket);
            });
    dialog->open();
}

// What somebody else has asked for is carried out in their name, or not at all. `askedHlc`: the request that was read.
void AdvicePane::answerRequest(const base::Xid& xid, std::int64_t askedHlc, client::Action action, const QString& reason) {
    const QString what = action == events::OrderKind::approve_request ? tr("Approve") : tr("Decline");
    client::OrderRequest request;
    request.xid = xid;
    request.action = action;
    request.asked_hlc = askedHlc;
    m_context.session->sign(request, reason.toStdString());
    if (xid == m_xid) showResult(theme::Glyph::Clock, tr("%1 ...").arg(what));
    m_context.executor->run(
        this, what, [request](client::OperatorClient& c) { return c.order(request); },
        [this, xid, action](const base::Result<client::OrderReply>& reply) {
            const QString text = reply.ok() ? feed::said(reply->text) : feed::errorText(reply.error());
            if (xid != m_xid) return sayOf(xid, text, !reply.ok());
            showResult(reply.ok() ? theme::Glyph::Check : theme::Glyph::Crash, text);
            m_resultForces = action == events::OrderKind::approve_request;
            refresh();
        });
}

// A proved outcome is delivered, never forced: forcing could only repeat it or contradict it.
QString AdvicePane::whyNotForce(const view::Transaction& transaction, commit::Verdict verdict) const {
    if (verdict == commit::Verdict::safe_to_commit || verdict == commit::Verdict::safe_to_roll_back)
        return tr("The outcome is proved: deliver it");
    return forceable(m_context.feed->view(), transaction).empty() ? tr("No branch within reach is prepared") : QString();
}

// From any place, for the selected payment. They open what the buttons open: nothing is decided here.
void AdvicePane::addCommands() {
    const auto add = [this](const char* id, const QString& text, theme::Glyph glyph, auto&& run, auto&& whyNot) {
        const auto here = [this, run] {
            m_context.navigator->openPayment(QStringLiteral("desk"), m_context.selection->xid());
            refresh();
            run();
        };
        m_context.commands->add(this, {QLatin1String(id), text, {}, {}, glyph, here, whyNot});
    };
    add(
        "request.approve", tr("Approve the request to force an outcome"), theme::Glyph::Check, [this] { m_request->answer(true); },
        [this] { return m_request->whyNotAnswer(true); });
    add(
        "request.decline", tr("Decline or withdraw the request to force an outcome"), theme::Glyph::None,
        [this] { m_request->answer(false); }, [this] { return m_request->whyNotAnswer(false); });
    add(
        "payment.force", tr("Force an outcome..."), theme::Glyph::Heuristic, [this] { chooseForce(); },
        [this] {
            const auto& view = m_context.feed->view();
            const auto transaction = view.find(m_context.selection->xid());
            if (!transaction) return tr("no payment is selected");
            if (QString several = whyNotOne(m_context); !several.isEmpty()) return several;
            if (!transaction->open()) return tr("its outcome is known");
            if (QString off = feed::whyNotNow(m_context); !off.isEmpty()) return off;
            return feed::insideSentence(whyNotForce(*transaction, feed::advise(view, *transaction).verdict));
        });
}

void AdvicePane::chooseForce() {
    const auto transaction = m_context.feed->view().find(m_xid);
    if (!transaction) return;
    QMenu menu(this);
    menu.setObjectName(QStringLiteral("forceMenu"));
    for (const auto& node : forceable(m_context.feed->view(), *transaction)) {
        const QString name = feed::nodeTitle(m_context.feed->view(), node);
        for (const auto outcome : {events::Outcome::abort, events::Outcome::commit}) {
            auto* entry = menu.addAction(widgets::buttonText(
                (outcome == events::Outcome::abort ? tr("Force ROLLBACK at %1...") : tr("Force COMMIT at %1...")).arg(name)));
            entry->setObjectName(
                QStringLiteral("force.%1.%2")
                    .arg(outcome == events::Outcome::abort ? QStringLiteral("rollback") : QStringLiteral("commit"), qs(node.name())));
            connect(entry, &QAction::triggered, this, [this, xid = m_xid, node, outcome] { openForce(xid, {node, outcome}); });
        }
        menu.addSeparator();
    }
    menu.exec(m_force->mapToGlobal(QPoint(0, 0)));
}

void AdvicePane::openForce(const base::Xid& xid, const Force& force) {
    if (xid == m_xid) emit forceChosen(force);
    auto* dialog = new ForceDialog(m_context, xid, force, this);
    connect(dialog, &ForceDialog::carriedOut, this, [this, xid, force] {
        if (xid != m_xid) return;
        m_fromTop = true;  // the link to force one stands at the foot
        follow(force.outcome == events::Outcome::commit ? client::Action::force_commit : client::Action::force_rollback, force.branch);
    });
    dialog->open();
}

// In the Log, with nothing hidden and the record chosen. Events of long ago are folded away: then its node's log is read.
void AdvicePane::showRecord(const AdviceAction& action) {
    const auto& rows = m_context.feed->rows();
    for (const view::RowId id : rows.rows_of(m_xid)) {
        const auto event = rows.event(id);
        if (event.kind != events::EventKind::append || event.node != action.node || event.lsn != action.lsn) continue;
        m_context.selection->selectEvent(event.ref(), m_xid);
        return m_context.navigator->openFiltered(QStringLiteral("log"), {});
    }
    readLog(action);
}

// The coordinator's durable log itself, by the service: where it can be read it settles the matter, where not the reason is said.
void AdvicePane::readLog(const AdviceAction& action) {
    const QString T = qs(action.node.name());
    std::uint64_t from = 1;
    for (const auto& event : m_context.feed->eventsOf(m_xid))
        if (event.node == action.node && event.kind == events::EventKind::append && from == 1) from = event.lsn;
    m_order.reset();
    showResult(theme::Glyph::Clock, tr("Reading %1's log ...").arg(T));
    m_context.executor->run(
        this, tr("read the log of %1").arg(T),
        [xid = m_xid, node = action.node, from](client::OperatorClient& c) { return findDecision(c, node, xid, from); },
        [this, xid = m_xid, T](const base::Result<FoundDecision>& found) {
            const auto showResult = [this, xid](theme::Glyph glyph, const QString& text, const QString& logFilter) {
                if (xid == m_xid)
                    this->showResult(glyph, text, logFilter);
                else
                    sayOf(xid, text);
            };
            const QString filter = QStringLiteral("node:%1 xid:%2").arg(T, qs(xid.text()));
            if (!found.ok())
                return showResult(theme::Glyph::Crash,
                                  tr("%1's log cannot be read now: %2. What is on its disk nobody can tell until then.")
                                      .arg(T, feed::said(found.error().message)),
                                  filter);
            const QString read = tr("%1's log, read up to record %2: ").arg(T, feed::countText(found->last));
            if (found->outcome == events::Outcome::none)
                return showResult(theme::Glyph::Undetermined, read + tr("it holds no decision about this payment."), filter);
            showResult(theme::Glyph::Check,
                       read + tr("record %1 is %2.")
                                  .arg(feed::countText(found->lsn), found->outcome == events::Outcome::commit ? tr("COMMIT") : tr("ABORT")),
                       filter);
        });
}

}  // namespace indoubt::console::desk
