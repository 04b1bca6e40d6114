// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/timeline/follow_dialog.h"

#include <QCompleter>
#include <QLineEdit>
#include <QVBoxLayout>
#include <utility>

#include "base/written_amount.h"
#include "client/api/operator_client.h"
#include "feed/actions/doubts.h"
#include "feed/actions/support_requests.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "payments/types/request_limits.h"
#include "payments/types/words.h"
#include "places/timeline/legs_preview.h"
#include "ui/widgets/labels.h"
#include "view/fold/accounts/account_identity.h"

namespace indoubt::console::timeline {

using feed::qs;

QString doneText(const events::Payment& payment) {
    const QString done = QStringLiteral("%1 %2").arg(feed::localized(types::done_word(payment)), feed::qs(events::amounts_text(payment)));
    return payment.reason_code.empty() ? done : QStringLiteral("%1 (%2)").arg(done, qs(payment.reason_code));
}

QString reasonCodeText(const std::string& code) {
    const Text words = types::reason_words(code);
    return words.empty() ? qs(code) : feed::listed({qs(code), feed::localized(words)});
}

// The only reason code whose description contains the text, or else the text itself. Four characters that form a valid code are taken as a
// code.
static QString codeMeant(const QString& typed) {
    if (types::is_reason_code(typed.toUpper().toStdString())) return typed.toUpper();
    QStringList found;
    for (const std::string_view code : types::usual_reason_codes())
        if (reasonCodeText(std::string(code)).contains(typed, Qt::CaseInsensitive)) found << qs(std::string(code));
    const bool words = typed.size() > 4 || typed.toUtf8().size() > typed.size();  // not a partial code; Chinese words are short
    return found.size() == 1 && words ? found.first() : typed;
}

static std::int64_t leftFor(const types::Type& type, const client::ChainedPayment& before) {
    return types::left_for(type, {before.payment, before.left_minor});
}

FollowDialog::FollowDialog(const feed::Context& context, client::ChainedPayment before, types::Type type, QWidget* parent)
    : DialogFrame(context.session->environment(), context.session->cluster(),
                  QStringLiteral("%1: %2").arg(feed::localized(types::title(type.name)), feed::referenceText(before.payment->refs)),
                  parent),
      m_context(context),
      m_before(std::move(before)),
      m_type(std::move(type)) {
    setObjectName(QStringLiteral("followDialog"));
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(640);
    const events::Payment& first = *m_before.payment;
    addWords(tr("%1, %2. Remaining amount: %3.")
                 .arg(feed::partiesText(first.debtor, first.creditor), doneText(first),
                      feed::amountText(leftFor(m_type, m_before), first.amount.currency)));
    beginRow();
    if (m_type.asks_amount()) {
        m_amount = addField(tr("Amount"));
        m_amount->setObjectName(QStringLiteral("follow.amount"));
        m_amount->setText(qs(base::decimal_text(leftFor(m_type, m_before), first.amount.currency.minor_digits())));
        m_amount->selectAll();
    }
    if (m_type.goes_back()) addCode();
    endRow();
    m_legs = new LegsPreview(context, this);
    m_legs->keepRoomFor(m_type.legs.size());
    body()->addWidget(m_legs);
    m_words = addWords({});
    m_words->setObjectName(QStringLiteral("follow.fees"));
    if (!context.session->whyNot(&view::Person::submit).isEmpty()) {
        m_reason = addField(tr("Reason for the approver"));
        m_reason->setObjectName(QStringLiteral("follow.reason"));
    }
    setActButton(m_reason ? tr("Request approval") : feed::localized(types::title(m_type.name)), !m_reason);
    for (QLineEdit* field : {m_amount, m_code})
        if (field) connect(field, &QLineEdit::textChanged, this, &FollowDialog::review);
    connect(this, &DialogFrame::acted, this, [this] { carryOut(); });
    review();
}

// Reason codes can also be found by their descriptions.
void FollowDialog::addCode() {
    m_code = addField(tr("Reason code"), false);
    m_code->setObjectName(QStringLiteral("follow.code"));
    m_code->setPlaceholderText(tr("a code or keyword, such as AC04 or closed"));
    QStringList usual;
    for (const std::string_view code : types::usual_reason_codes()) usual << reasonCodeText(std::string(code));
    auto* completer = new QCompleter(usual, m_code);
    completer->setFilterMode(Qt::MatchContains);
    completer->setCaseSensitivity(Qt::CaseInsensitive);
    m_code->setCompleter(completer);
}

base::Result<events::Payment> FollowDialog::wanted() const {
    events::Payment payment;
    payment.type = m_type.name;
    payment.follows = m_before.payment->idempotency_key;
    payment.idempotency_key = m_before.next_key;  // a double click or two concurrent operators create one payment
    payment.amount = {leftFor(m_type, m_before), m_before.payment->amount.currency};
    payment.by = m_context.session->actor();
    if (m_amount) {
        const auto typed = base::typed_amount(m_amount->text().trimmed().toStdString(), payment.amount.currency);
        if (!typed) return typed.error();
        payment.amount = *typed;
    }
    if (m_code) payment.reason_code = codeMeant(m_code->text().trimmed()).toStdString();
    return payment;
}

std::optional<types::Account> FollowDialog::accountOf(const events::Party& party) const {
    if (auto known = types::account_in(*m_before.payment, party)) return known;
    const auto chosen = view::find_party(m_context.feed->newest(), party);
    if (chosen.external) return types::Account{chosen.external->node, party};
    if (!chosen.row) return std::nullopt;
    return types::Account{chosen.row->node, party, base::parts_of(chosen.row->account).bank};
}

void FollowDialog::review() {
    m_legs->showLegs({});
    m_words->setText(QStringLiteral(" "));  // a space keeps the line's height
    const auto payment = wanted();
    if (!payment) return setBlockedWhy(feed::localized(payment.error().message), m_amount);
    const base::Currency currency = payment->amount.currency;
    if (payment->amount.minor <= 0) return setBlockedWhy(tr("The amount must be greater than zero."), m_amount);
    if (payment->amount.minor > leftFor(m_type, m_before))
        return setBlockedWhy(
            tr("%1 exceeds the remaining amount of %2.")
                .arg(feed::amountText(payment->amount.minor, currency), feed::amountText(leftFor(m_type, m_before), currency)),
            m_amount);
    const types::Asked asked{*payment, accountOf(m_before.payment->debtor), accountOf(m_before.payment->creditor),
                             types::Remainder{m_before.payment, m_before.left_minor}};
    if (asked.payer && asked.payee) {
        const auto filled = types::fill(m_type, asked);
        if (!filled) return setBlockedWhy(feed::errorText(filled.error()), m_amount);
        m_legs->showLegs(*filled);
        m_words->setText(feesOf(*filled) == 0 ? tr("No fees.") : tr("Total fees: %1.").arg(feed::amountText(feesOf(*filled), currency)));
    } else {
        m_words->setText(tr("Cannot preview the legs: an account is unknown."));
    }
    setBlockedWhy(types::is_reason_code(payment->reason_code) ? QString() : tr("A reason code has four letters or digits, such as AC04."),
                  m_code);
}

void FollowDialog::carryOut(const std::string& answeredKey) {
    const auto payment = wanted();
    if (!payment) return;
    if (m_reason) {
        const events::SupportRequest asked{
            .payment = payment->follows, .type = payment->type, .amount = payment->amount, .reason_code = payment->reason_code};
        feed::requestApproval(m_context, asked, m_reason->text().trimmed().toStdString(), {}, parentWidget());
        return accept();
    }
    setBusy(true, tr("Submitting"));
    m_context.executor->run(
        this, tr("submit the payment"),
        [one = *payment, answeredKey](client::OperatorClient& c) {
            return feed::sendNoted<client::SubmitReply>(
                c, {client::request_text(one), one.idempotency_key, {}, answeredKey},
                [&] { return c.submit(one, std::nullopt, client::Wait::decided); },
                [](const client::SubmitReply& reply) { return reply.outcome != events::Outcome::none || !reply.parked_until.empty(); });
        },
        [this](const base::Result<feed::Noted<client::SubmitReply>>& noted) {
            setBusy(false);
            emit answered();
            if (!noted.ok()) return setBlockedWhy(feed::errorText(noted.error()));
            if (const std::string key = noted->earlier; !key.empty())
                return feed::askDoubt(m_context, client::unfinished_request(key), this, [this, key] { carryOut(key); });
            const client::SubmitReply* answer = &noted->reply;
            if (answer->outcome == events::Outcome::abort) return setBlockedWhy(feed::localized(answer->text));
            if (answer->duplicate) m_context.navigator->say(tr("This payment was already submitted. No duplicate was created."));
            m_context.selection->selectPayment(answer->xid);
            accept();
        });
}

}  // namespace indoubt::console::timeline
