// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/actions/cancel_payment.h"

#include <QComboBox>
#include <QCoreApplication>
#include <QLineEdit>
#include <utility>

#include "client/api/closing_calls.h"
#include "client/api/operator_client.h"
#include "client/batch/cancellation.h"
#include "events/loan.h"
#include "events/series.h"
#include "feed/actions/may_order.h"
#include "feed/actions/support_requests.h"
#include "feed/text/days.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/labels.h"
#include "view/advice/cancellation.h"
#include "view/fold/outcomes/result.h"
#include "view/queries/payment_status.h"

namespace indoubt::console::feed {
namespace {

class CancelDialog : public widgets::DialogFrame {
    Q_DECLARE_TR_FUNCTIONS(CancelDialog)

  public:
    // For a loan that is given by its name.
    CancelDialog(const Context& context, const std::string& loan, QWidget* receiver, std::function<void()> cancelled);
    CancelDialog(const Context& context, view::TransactionPtr row, QWidget* receiver);

  private:
    CancelDialog(const Context& context, const QString& name, QWidget* receiver);
    void describe();
    void addWriteOff(const std::string& loan);
    void addReason();
    void offerFile();
    void showAction();
    bool choosesFile() const { return m_extent && !m_file.keys.empty() && m_extent->currentIndex() == 1; }
    bool choosesSeries() const;
    void cancelPayments();

    Context m_context;
    QWidget* m_receiver;  // It outlives the dialog, and receives the answer.
    QString m_name;
    view::TransactionPtr m_row;
    bool m_requests = false;
    batch::CancelPlan m_file;
    QComboBox* m_extent = nullptr;  // The first item is only this payment, and the second is its series or file.
    QLineEdit *m_reason = nullptr, *m_ticket = nullptr;
};

CancelDialog::CancelDialog(const Context& context, const QString& name, QWidget* receiver)
    : DialogFrame(context.session->environment(), context.session->cluster(), tr("Cancel %1").arg(name), receiver->window()),
      m_context(context),
      m_receiver(receiver),
      m_name(name) {
    setObjectName(QStringLiteral("withdrawDialog"));
    setAttribute(Qt::WA_DeleteOnClose);
    connect(this, &DialogFrame::acted, this, &QDialog::accept);
}

CancelDialog::CancelDialog(const Context& context, const std::string& loan, QWidget* receiver, std::function<void()> cancelled)
    : CancelDialog(context, qs(loan), receiver) {
    addWriteOff(loan);
    addReason();
    setSafeButton(tr("Keep loan"));
    setActButton(tr("Cancel loan"));
    connect(this, &DialogFrame::acted, receiver, [this, loan, cancelled = std::move(cancelled)] {
        client::WithdrawOrder order;
        order.payment = events::loan_key(loan);
        m_context.session->sign(order, m_reason->text().trimmed().toStdString(), m_ticket->text().trimmed().toStdString());
        m_context.executor->run(
            m_receiver, tr("cancel the payment"), [order](client::OperatorClient& client) { return client.withdraw_scheduled(order); },
            [navigator = m_context.navigator, cancelled](const base::Result<client::ParkedPayment>& answer) {
                if (answer) return cancelled();
                navigator->say(tr("The cancellation was not confirmed. %1").arg(errorText(answer.error())), true);
            });
    });
}

CancelDialog::CancelDialog(const Context& context, view::TransactionPtr row, QWidget* receiver)
    : CancelDialog(context, referenceText(*row), receiver) {
    m_row = std::move(row);
    m_requests = mayOnlyRequestCancellation(context, *m_row);
    describe();
    addReason();
    if (m_row->payment->recurrence && advice::why_not_cancellable(*m_row, view::CancelExtent::occurrence).empty() &&
        advice::needs_extent(*m_row->payment))
        m_extent = addChoice(tr("What to cancel"), {tr("Only this payment; the standing order continues"), tr("The whole standing order")});
    else if (advice::needs_extent(*m_row->payment))
        addWords(tr("All later payments of this standing order or loan are cancelled too."));
    else if (!m_requests && !m_row->payment->refs.file.empty())
        offerFile();
    if (m_extent) m_extent->setObjectName(QStringLiteral("cancelExtent"));
    setSafeButton(tr("Keep payment"));
    showAction();
    connect(this, &DialogFrame::acted, receiver, [this] { cancelPayments(); });
}

void CancelDialog::describe() {
    const events::Payment& payment = *m_row->payment;
    const auto name = [this](const events::Party& party) {
        return party.name.empty() ? accountText(party.account, *m_context.session) : qs(party.name);
    };
    const QString amount = qs(events::amounts_text(payment)), payer = name(payment.debtor), payee = name(payment.creditor);
    addWords(m_row->stored && view::is_waiting(view::status_of(*m_row, 0))
                 ? tr("The payment of %1 from %2 to %3 is scheduled for %4. No money is on hold for it.")
                       .arg(amount, payer, payee, dayText(m_row->stored->due))
                 : tr("%1 from %2 to %3.").arg(amount, payer, payee));
    addWords(m_requests ? tr("You may not cancel this payment, so an approver is asked. Until then, it can still be paid.")
                        : tr("A cancellation is permanent. No schedule, repeated request or import pays this payment afterwards."));
    if (m_row->open() && !view::is_paid(*m_row))
        addWords(tr("The open attempt is rolled back if that is safe. Otherwise it may still commit, and you are told so."));
    if (events::is_instalment(payment)) addWriteOff(payment.refs.reference);
}

// The service knows the interest, because it includes that of the instalments that were closed as unpaid.
void CancelDialog::addWriteOff(const std::string& loan) {
    auto* words = addWords(tr("Calculating the interest..."));
    m_context.executor->run(
        this, {}, [loan](client::OperatorClient& client) { return client::quote_payoff(client, {loan}); },
        [this, words](const base::Result<rpcs::Payoff>& quote) {
            words->setText(
                quote ? localized(events::write_off_text({quote->due_interest_minor, quote->accrued_interest_minor}, quote->currency))
                      : tr("Cancelling the loan writes off its interest, whose amount is unknown. %1").arg(errorText(quote.error())));
            fitHeight();
        });
}

void CancelDialog::addReason() {
    beginRow();
    m_reason = addField(tr("Reason"));
    m_reason->setObjectName(QStringLiteral("cancelReason"));
    m_ticket = addField(tr("Ticket"), false);
    endRow();
}

// File names recur every month, so only the payments for the same day are offered.
void CancelDialog::offerFile() {
    m_extent = addChoice(tr("What to cancel"), {tr("Only this payment")});
    m_extent->setCurrentIndex(0);
    connect(m_extent, &QComboBox::currentIndexChanged, this, &CancelDialog::showAction);
    const std::string file = m_row->payment->refs.file, day = batch::day_to_pay(*m_row);
    const auto plan = [filter = filterTerm("file", file, u'=').toStdString(), day,
                       actor = m_context.session->actor()](client::OperatorClient& client) -> base::Result<batch::CancelPlan> {
        auto found = batch::payments_matching(client, filter, actor);
        if (!found) return found.error();
        if (!found->complete_until.exact()) return base::unavailable(view::cause_text(found->complete_until));
        std::erase_if(found->transactions, [&day](const auto& row) { return batch::day_to_pay(*row) != day; });
        return batch::plan_cancellation(found->transactions, view::CancelExtent::occurrence);
    };
    m_context.executor->run(this, {}, plan, [this, file, day](const base::Result<batch::CancelPlan>& found) {
        if (!found) return setHint(tr("The other payments of its file cannot be listed. %1").arg(errorText(found.error())));
        if (found->keys.size() < 2) return;
        m_file = *found;
        m_extent->addItem(tr("All %1 unpaid payments of %2 for %3: %4")
                              .arg(countText(m_file.keys.size()), qs(file), dayText(day), amountsText(m_file.total.money)));
    });
}

void CancelDialog::showAction() {
    setActButton(m_requests      ? tr("Request cancellation")
                 : choosesFile() ? tr("Cancel %1 payments").arg(countText(m_file.keys.size()))
                                 : tr("Cancel payment"));
}

bool CancelDialog::choosesSeries() const { return advice::needs_extent(*m_row->payment) && (!m_extent || m_extent->currentIndex() == 1); }

void CancelDialog::cancelPayments() {
    const std::string key = m_row->payment->idempotency_key;
    const batch::Intent intent{m_context.session->actor(), m_reason->text().trimmed().toStdString(),
                               m_ticket->text().trimmed().toStdString(), newKey()};
    if (m_requests)
        return requestApproval(m_context, {.payment = key, .series = choosesSeries()}, intent.reason, intent.ticket, m_receiver);
    const std::vector<std::string> keys = choosesFile() ? m_file.keys : std::vector{key};
    const auto call = [keys, intent, series = choosesSeries()](client::OperatorClient& client) -> base::Result<batch::Cancelled> {
        return batch::run_cancellation(client, keys, series ? view::CancelExtent::series : view::CancelExtent::occurrence, intent,
                                       [](std::size_t) { return true; });
    };
    const auto report = [context = m_context, name = m_name, all = keys.size()](const base::Result<batch::Cancelled>& done) {
        using enum view::CancelState;
        emit context.selection->storyOutdated();
        if (!done || done->results.empty())
            return context.navigator->say(tr("The cancellation was not confirmed. %1").arg(errorText(done ? *done->error : done.error())),
                                          true);
        const view::CancelResult& first = done->results.front();
        QString text =
            all > 1 ? tr("%1 cancelled, %2 still cancelling, %3 too late.")
                          .arg(countText(done->count(cancelled)), countText(done->count(cancelling)), countText(done->count(too_late)))
            : first.state == cancelled ? tr("%1 was cancelled and will not be paid.").arg(name)
            : first.state == too_late  ? tr("It is too late to cancel %1. %2").arg(name, localized(first.text))
                                       : tr("%1 is not cancelled yet. %2").arg(name, localized(first.text));
        if (done->error) text += u' ' + tr("The others may not be cancelled. %1").arg(errorText(*done->error));
        context.navigator->say(text, done->count(cancelled) < all);
    };
    m_context.executor->run(m_receiver, tr("cancel the payment"), call, report);
}

}  // namespace

bool mayOnlyRequestCancellation(const Context& context, const view::Transaction& row) {
    const auto may = [&context](Right right) { return context.session->whyNot(right).isEmpty(); };
    if (events::is_of_loan(*row.payment)) return !may(&view::Person::submit) || !may(&view::Person::accounts);
    return !may(&view::Person::submit) && (!row.open() || !may(&view::Person::resolve));
}

void askToCancel(const Context& context, const view::TransactionPtr& row, QWidget* parent) {
    (new CancelDialog(context, row, parent))->open();
}

void askToCancelLoan(const Context& context, const std::string& name, QWidget* parent, const std::function<void()>& cancelled) {
    (new CancelDialog(context, name, parent, cancelled))->open();
}

}  // namespace indoubt::console::feed
