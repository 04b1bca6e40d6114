// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/request_box.h"

#include <QLineEdit>
#include <QPainter>
#include <QVBoxLayout>
#include <algorithm>

#include "events/notes.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/desk/advice_words.h"
#include "places/desk/case_facts.h"
#include "places/desk/together.h"
#include "places/desk/words.h"
#include "ui/theme/metrics.h"
#include "ui/theme/theme.h"
#include "ui/widgets/controls.h"
#include "view/advice/whole_outcome.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/outcomes/force_request.h"
#include "view/queries/approval_threshold.h"

namespace indoubt::console::desk {

using RequestEnd = view::ForceRequest::End;
using feed::qs;
using theme::TextRole;
using widgets::Ink;
using widgets::Markup;

namespace {

// What a closing does, or the damage if the decision was the opposite one, worded as in the preview.
QString riskText(const view::View& view, const view::Transaction& payment, const view::ForceRequest& request) {
    if (request.facts.request.closes) return feed::localized(advice::plan_intent(view, payment, request.facts.request).report.way);
    if (request.kind() == events::OrderKind::forget) {
        const events::Sums damage = view::known_damage_sums(payment);
        return RequestBox::tr("Forgetting books nothing, and the branch can then no longer be compensated.") +
               (damage.empty() ? QString() : u' ' + RequestBox::tr("Heuristic damage: %1.").arg(feed::amountsText(damage)));
    }
    if (!payment.payment) return {};
    advice::Forcing forcing{request.commit ? events::Outcome::commit : events::Outcome::abort, {}};
    for (const auto& branch : payment.branches)
        if (request.branch.empty() ? branch.in_doubt() : branch.node == request.branch) forcing.at.push_back(branch.node);
    const auto other = request.commit ? events::Outcome::abort : events::Outcome::commit;
    const advice::Wrong damage = advice::wrong_after(payment, other, forcing);
    const QString wrong = damage.exposed.empty() ? wrongText(damage, payment.payment->amount.currency) : feed::localized(damage.exposed);
    return (request.commit ? RequestBox::tr("If %1 decided ABORT: %2.") : RequestBox::tr("If %1 decided COMMIT: %2."))
        .arg(qs(payment.xid.coordinator.name()), wrong);
}

// Whether a step that forces nothing may resolve the payment. Reading a log and waiting for a notification do not, and neither does asking
// when no reachable node knows the decision.
bool canSettleSafely(const view::View& view, const view::Transaction& payment, bool faultsAllowed) {
    const commit::Advice advice = advice::advise(view, payment);
    const bool asking = advice.verdict != commit::Verdict::undetermined || advice::reached(view, payment.xid.coordinator);
    const auto steps = wordsOf(view, payment, advice, faultsAllowed).actions;
    return std::ranges::any_of(steps, [asking](const AdviceAction& step) {
        const bool settles = step.act == Act::Restart || step.act == Act::Deliver || step.act == Act::AbortAtCoordinator ||
                             step.act == Act::AskToRefuse || (step.act == Act::AskCoordinator && asking);
        return settles && step.whyNot.isEmpty();
    });
}

// "Ana, Ben or Cem": one of them is enough.
QString anyOneOf(QStringList names) {
    if (names.size() < 2) return names.join(QString());
    const QString last = names.takeLast();
    return RequestBox::tr("%1 or %2").arg(feed::listed(names), last);
}

}  // namespace

QString wantedText(const view::View& view, const view::ForceRequest& request) {
    if (request.facts.request.all_branches) return feed::localized(events::whole_action(request.facts.request));
    if (request.kind() == events::OrderKind::forget)
        return request.branch.empty() ? RequestBox::tr("forget the forced outcome")
                                      : RequestBox::tr("forget the forced outcome at %1").arg(feed::nodeTitle(view, request.branch));
    if (request.branch.empty()) return request.commit ? RequestBox::tr("force COMMIT") : RequestBox::tr("force ROLLBACK");
    const QString where = feed::nodeTitle(view, request.branch);
    return (request.commit ? RequestBox::tr("force COMMIT at %1") : RequestBox::tr("force ROLLBACK at %1")).arg(where);
}

bool askedMyself(const feed::Session& session, const view::ForceRequest& request) {
    const view::Users& people = session.people();
    if (people.owner && request.owner && !people.practises) return true;
    return qs(request.asked_by).compare(session.person(), Qt::CaseInsensitive) == 0;
}

QString approversText(const view::Users& people, const std::string& asker, bool by_owner) {
    QStringList names;
    for (const auto& person : people.people)
        if (person.approve && qs(person.name).compare(qs(asker), Qt::CaseInsensitive) != 0) names << qs(person.name);
    if (!by_owner) names << RequestBox::tr("the cluster owner");
    if (by_owner && people.practises)  // only the cluster's own token can act as another user
        names << (people.owner ? RequestBox::tr("you, after switching user in the top bar")
                               : RequestBox::tr("the cluster owner, acting as another user"));
    return names.isEmpty() ? RequestBox::tr("none (no user has the approve permission)") : anyOneOf(names);
}

RequestBox::RequestBox(const feed::Context& context, QWidget* parent) : FramedBox(parent), m_context(context) {
    setObjectName(QStringLiteral("requestBox"));
    auto* columns = theme::padded<QHBoxLayout>(this, {14, 8, 10, 8}, 12);
    auto* lines = theme::tight<QVBoxLayout>(nullptr, 4);
    columns->addLayout(lines, 1);
    const auto label = [&](TextRole role, Ink ink, const char* name) {
        auto* made = widgets::wrappedLabel(name, role, ink, this);
        lines->addWidget(made);
        return made;
    };
    m_title = label(TextRole::Strong, Ink::Text, "requestTitle");
    m_words = label(TextRole::Small, Ink::Text, "requestWords");
    m_words->setTextInteractionFlags(Qt::TextSelectableByMouse);
    // it forces an outcome, so it asks for confirmation and is not the primary button
    m_approve = widgets::namedButton("approve", tr("Approve..."), this);
    m_decline = widgets::namedButton("decline", tr("Decline..."), this);
    auto* answers = theme::tight<QVBoxLayout>(nullptr, 6);
    answers->addWidget(m_approve);
    answers->addWidget(m_decline);
    answers->addStretch();
    columns->addLayout(answers);
    m_note = label(TextRole::Small, Ink::Muted, "requestNote");
    connect(m_approve, &QPushButton::clicked, this, [this] { ask(events::OrderKind::approve_request); });
    connect(m_decline, &QPushButton::clicked, this, [this] { ask(events::OrderKind::decline_request); });
    hide();
}

void FramedBox::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const auto& tokens = theme::tokensOf(this);
    painter.setPen(tokens.border);
    painter.setBrush(tokens.panel);
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), theme::grid::radius, theme::grid::radius);
}

QString RequestBox::words(const view::Transaction& payment) const {
    const view::ForceRequest& request = *payment.request;
    const auto above = request.stands() ? view::second_above(m_context.session->people().second_above, payment) : std::nullopt;
    QStringList lines{
        tr("Reason: %1").arg(qs(request.reason)), request.ticket.empty() ? QString() : tr("Ticket: %1").arg(qs(request.ticket)),
        above ? tr("Amounts above %1 require four-eyes approval.").arg(feed::amountText(above->minor, above->currency)) : QString(),
        (request.stands() ? tr("Expires if this evidence changes: %1") : tr("Evidence at the time: %1"))
            .arg(feed::branchesText(request.evidence))};
    if (request.stands()) lines << riskText(m_context.feed->view(), payment, request);
    lines.removeAll(QString());
    return lines.join(u'\n');
}

void RequestBox::show(const view::Transaction& payment, const QString& off) {
    m_xid = payment.xid;
    const auto& request = payment.request;
    // An invalidated request is also shown for a finished payment, because finishing is the usual reason.
    setVisible(request && (request->end == RequestEnd::none || (payment.open() && request->end != RequestEnd::approved)));
    if (!isVisibleTo(parentWidget())) return;
    const QString wanted = wantedText(m_context.feed->view(), *request), who = qs(request->asked_by);
    const auto time = [this](std::int64_t hlc) { return feed::timeText(hlc, m_context.session->zone(), feed::Precision::Seconds); };
    const bool open = request->stands();
    m_saferStep = canSettleSafely(m_context.feed->view(), payment, m_context.session->faultsAllowed());
    m_askedHlc = request->asked_hlc;
    m_own = askedMyself(*m_context.session, *request);
    m_title->setText(
        open ? (m_own ? tr("You requested approval to %1.").arg(wanted) : tr("%1 requests approval to %2.").arg(who, wanted))
        : view::is_withdrawn(*request) ? tr("%1 withdrew the request to %2.").arg(qs(request->ended_by), wanted)
        : request->end == RequestEnd::declined
            ? tr("%1 declined the request to %2: %3").arg(qs(request->ended_by), wanted, feed::localized(request->ended_reason))
            : tr("%1's request to %2 expired and was not carried out. Changed at %3: %4")
                  .arg(who, wanted, time(request->changed_hlc), feed::localized(request->changed)));
    m_words->setText(words(payment));
    const QString may = m_context.session->whyNot(&view::Person::approve);
    m_approve->setVisible(open && !m_own);
    m_approve->setEnabled(off.isEmpty() && may.isEmpty());
    m_decline->setVisible(open);
    m_decline->setText(m_own ? tr("Withdraw...") : tr("Decline..."));
    m_decline->setEnabled(off.isEmpty() && (m_own || may.isEmpty()));
    const QString note = !open   ? QString()
                         : m_own ? tr("You cannot approve your own request. Approvers: %1.")
                                       .arg(approversText(m_context.session->people(), request->asked_by, request->owner))
                                 : may;
    m_note->setText(note);
    m_note->setVisible(!note.isEmpty());
    m_approve->setToolTip(may);
    layout()->activate();  // lay out the new text at once, because its last line states the risk
    updateGeometry();
}

QPushButton* RequestBox::nextStep() const { return !isHidden() && !m_approve->isHidden() && m_approve->isEnabled() ? m_approve : nullptr; }

QString RequestBox::whyNotAnswer(bool approves) const {
    const auto payment = m_context.feed->view().find(m_context.selection->xid());
    if (!payment) return tr("no payment is selected");
    if (const QString several = whyNotOne(m_context); !several.isEmpty()) return several;
    if (!payment->request || !payment->request->stands()) return tr("it has no pending approval request");
    const bool own = askedMyself(*m_context.session, *payment->request);
    if (own && approves) return tr("you cannot approve your own request");
    return feed::whyNotNow(m_context, own ? &view::Person::resolve : &view::Person::approve);
}

void RequestBox::answer(bool approves) { (approves ? m_approve : m_decline)->click(); }

void RequestBox::ask(events::OrderKind action) {
    const AnswerDialog::Request request{m_xid, m_askedHlc, m_title->text() + u'\n' + m_words->text(), m_own};
    auto* dialog = new AnswerDialog(m_context, request, action == events::OrderKind::approve_request, this);
    connect(dialog, &AnswerDialog::confirmed, this,
            [this, xid = m_xid, asked = m_askedHlc, action](const QString& reason) { emit answered(xid, asked, action, reason); });
    dialog->open();
}

AnswerDialog::AnswerDialog(const feed::Context& context, const Request& request, bool approves, QWidget* parent)
    : CaseDialog(context, request.xid, "answer",
                 approves      ? tr("Approve")
                 : request.own ? tr("Withdraw")
                               : tr("Decline"),
                 parent),
      m_request(request),
      m_approves(approves) {
    const bool own = request.own;
    addWords(Markup::of(QStringLiteral("<b>%1</b>"), m_reference));
    if (m_payment && m_payment->payment)
        addWords(feed::amountText(m_payment->payment->amount.minor, m_payment->payment->amount.currency) + QStringLiteral("  ·  ") +
                 feed::partiesText(*m_payment));
    addWords(request.about);
    if (approves)
        addWords(tr("The evidence is checked again before the request is carried out. Both names are recorded in the audit log."));
    auto* reason = addInput("Reason", tr("Reason"), !approves && !own);
    reason->setMaxLength(120);  // 500 bytes in any script
    setButtons(tr("Cancel"), approves ? tr("Approve") : own ? tr("Withdraw") : tr("Decline"), approves);
    confirmWith(reason);
    connect(context.feed, &feed::Feed::advanced, this, &AnswerDialog::review);
    review();
}

void AnswerDialog::review() {
    const auto payment = m_context.feed->newest().find(m_request.xid);
    if (!payment || !payment->request) return;
    const view::ForceRequest& now = *payment->request;
    const QString by = qs(now.ended_by);
    QString why;
    if (now.asked_hlc != m_request.askedHlc)
        why = tr("This request was replaced by a newer one. Close this dialog and review it.");
    else if (now.end == RequestEnd::approved)
        why = tr("%1 has already approved this request.").arg(by);
    else if (view::is_withdrawn(now))
        why = tr("%1 has withdrawn this request.").arg(by);
    else if (now.end == RequestEnd::declined)
        why = tr("%1 has already declined this request.").arg(by);
    else if (m_approves && !now.changed.empty())
        why = tr("The request expired because the evidence changed: %1.").arg(feed::branchesText(now.changed));
    setBlockedWhy(why);
}

}  // namespace indoubt::console::desk
