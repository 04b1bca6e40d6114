// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/settlement_acts.h"

#include <QLineEdit>
#include <QVBoxLayout>
#include <algorithm>

#include "base/written_amount.h"
#include "client/api/operator_client.h"
#include "events/clearing_leg.h"
#include "feed/actions/doubts.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/money/account_dialogs.h"
#include "ui/widgets/controls.h"

namespace indoubt::console::money {

using client::SettleAction;
using feed::qs;

SettlementActs::SettlementActs(const feed::Context& context, QWidget* parent) : QObject(parent), m_context(context), m_parent(parent) {}

QString SettlementActs::title(base::NodeId bank) const { return feed::nodeTitle(m_context.feed->view(), bank); }

QString SettlementActs::stateText(const clearing::Standing& standing) const {
    const auto amount = [&](std::int64_t minor) { return feed::amountText(minor, standing.currency); };
    QStringList lacking, words;
    for (const auto& [bank, minor] : standing.lacking()) lacking << tr("%1 is short of %2").arg(title(bank), amount(minor));
    const QString due = amount(clearing::to_pay(standing.due()));
    if (!lacking.empty())
        words << tr("%1 is due, but %2. No bank is paid until the shortfall is covered. Add funds, grant a credit line, or use the "
                    "guarantee fund.")
                     .arg(due, feed::listed(lacking));
    else if (!standing.due().empty())
        words << tr("%1 is due, and every bank can pay.").arg(due);
    else if (!standing.not_yet_due().empty())
        words << tr("The window is open. Windows close automatically at 10:00, 14:00 and 18:00, and are then settled.");
    else
        words << tr("Everything is settled.");
    for (const auto& bank : standing.banks)
        if (bank.money_minor && bank.owes_minor > std::max(bank.due_minor, bank.can_pay_minor()))
            words << tr("If the window closed now, %1 would be short of %2.")
                         .arg(title(bank.bank), amount(bank.owes_minor - bank.can_pay_minor()));
    for (const auto& bank : standing.banks)
        if (bank.owes_fund_minor > 0) words << tr("%1 owes the guarantee fund %2.").arg(title(bank.bank), amount(bank.owes_fund_minor));
    if (standing.guarantee_minor != 0 || !lacking.empty())
        words << tr("The guarantee fund holds %1.").arg(amount(standing.guarantee_minor));
    return words.join(u' ');
}

QString SettlementActs::capText(base::NodeId bank, std::int64_t cap_minor, base::Currency currency) const {
    const QString most = feed::amountText(cap_minor, currency);
    if (cap_minor == 0) return tr("%1 has no cap.").arg(title(bank));
    if (cap_minor == client::least_cap_minor)
        return tr("%1 has the minimum cap of %2. It can receive payments, but can send only as much as it is owed.").arg(title(bank), most);
    return tr("%1 may owe the other banks at most %2.").arg(title(bank), most);
}

QString SettlementActs::bankText(const clearing::Standing& standing, const clearing::BankStanding& bank, std::int64_t cap_minor) const {
    const auto amount = [&](std::int64_t minor) { return feed::amountText(minor, standing.currency); };
    QStringList words;
    if (bank.money_minor) words << tr("Its settlement account has a balance of %1.").arg(amount(*bank.money_minor));
    if (bank.credit_minor > 0) words << tr("It has a credit line of %1.").arg(amount(bank.credit_minor));
    if (bank.owes_fund_minor > 0) words << tr("It owes the guarantee fund %1.").arg(amount(bank.owes_fund_minor));
    words << capText(bank.bank, cap_minor, standing.currency);
    if (cap_minor > std::max(bank.can_pay_minor(), client::least_cap_minor)) words << tr("The cap exceeds its available funds.");
    return words.join(u' ');
}

widgets::DialogFrame* SettlementActs::dialog(const QString& heading, const char* name) {
    auto* made = new widgets::DialogFrame(m_context.session->environment(), m_context.session->cluster(), heading, m_parent->window());
    made->setObjectName(QLatin1String(name));
    made->setAttribute(Qt::WA_DeleteOnClose);
    return made;
}

void SettlementActs::setUp() {
    auto* box = dialog(tr("Set up settlement"), "settlementSetUp");
    box->addWords(
        tr("Select the settlement agent: the bank that keeps a settlement account for each of the others. It cannot be changed later. From "
           "then on, each interbank payment updates the banks' positions. This step moves no customer money."));
    auto* agent = box->addControl(tr("Settlement agent"), widgets::comboBox("settlementAgent", tr("Settlement agent"), box));
    for (const auto& node : m_context.feed->view().nodes())
        if (!node.coordinator) agent->addItem(qs(node.node.name()) + u' ' + qs(node.title), feed::exact(node.node.name()));
    agent->setCurrentIndex(agent->count() - 1);
    box->setActButton(tr("Set up"));
    connect(box, &widgets::DialogFrame::acted, this, [this, box, agent] {
        client::SettleOrder wanted;
        wanted.action = SettleAction::agent;
        wanted.bank = base::NodeId::of(agent->currentData().toString().toStdString());
        order(wanted);
        box->accept();
    });
    box->open();
}

// A cap and a credit line are limits, and an empty field removes them. All other actions move money and require an amount.
void SettlementActs::askAmount(widgets::DialogFrame* box, const Question& question) {
    const bool cap = question.action == SettleAction::cap, credit = question.action == SettleAction::credit, bound = cap || credit;
    box->beginRow();
    auto* field = box->addField(tr("Amount in %1").arg(qs(question.currency.code())), !bound);
    field->setObjectName(QStringLiteral("settlementAmount"));
    if (bound) field->setPlaceholderText(tr("none"));
    QLineEdit* reason = bound ? box->addField(credit ? tr("Collateral") : tr("Reason"), credit) : nullptr;
    if (reason) reason->setObjectName(QStringLiteral("settlementReason"));
    box->endRow();
    auto* consequence = question.consequence ? box->addWords({}) : nullptr;
    if (consequence) {  // a second line must not shrink the fields
        consequence->setMinimumHeight(2 * consequence->fontMetrics().lineSpacing() + 4);
        consequence->setAlignment(Qt::AlignTop);
    }
    const auto typed = [field, question, cap]() -> base::Result<std::int64_t> {
        const auto minor = typedMinor(field, question.currency);
        const bool stopsBank = cap && minor && *minor == 0 && !field->text().trimmed().isEmpty();
        return stopsBank ? base::Result<std::int64_t>(client::least_cap_minor) : minor;
    };
    const auto review = [box, field, consequence, typed, question, bound] {
        const auto minor = typed();
        QString why;
        if (!minor)
            why = feed::localized(minor.error().message);
        else if (*minor < 0 || (*minor == 0 && !bound && !field->text().isEmpty()))
            why = tr("Enter an amount, such as 50000.00");
        else if (question.most_minor != 0 && *minor > question.most_minor)
            why = tr("At most %1").arg(feed::amountText(question.most_minor, question.currency));
        if (consequence) consequence->setText(why.isEmpty() ? question.consequence(*minor) : QStringLiteral(" "));
        box->setBlockedWhy(why, field);
    };
    if (question.proposed_minor != 0) field->setText(qs(base::decimal_text(question.proposed_minor, question.currency.minor_digits())));
    field->selectAll();
    connect(field, &QLineEdit::textChanged, box, review);
    review();
    connect(box, &widgets::DialogFrame::acted, this, [this, box, reason, typed, question] {
        const auto minor = typed();
        if (!minor) return;
        client::SettleOrder wanted;
        wanted.action = question.action;
        wanted.bank = question.bank;
        wanted.amount = {*minor, question.currency};
        if (reason) wanted.reason = reason->text().trimmed().toStdString();
        order(wanted);
        box->accept();
    });
    box->open();
}

void SettlementActs::fund(const clearing::Standing& standing, base::NodeId bank) {
    auto* box = dialog(tr("Add funds for %1").arg(title(bank)), "settlementFund");
    box->addWords(tr("External funds are credited to the settlement account of %1 at %2.").arg(title(bank), title(standing.agent)));
    box->setActButton(tr("Add funds"));
    const clearing::BankStanding& one = *standing.bank(bank);
    const std::int64_t lacks = one.due_minor - one.money_minor.value_or(0) - one.credit_minor;
    askAmount(box, {SettleAction::fund, bank, standing.currency, std::max<std::int64_t>(lacks, 0)});
}

void SettlementActs::credit(const clearing::Standing& standing, base::NodeId bank) {
    auto* box = dialog(tr("Credit line of %1").arg(title(bank)), "settlementCredit");
    box->addWords(tr("%2 allows the settlement account of %1 to be overdrawn by this amount. Enter the collateral that %1 has pledged. It "
                     "is recorded in the audit trail.")
                      .arg(title(bank), title(standing.agent)));
    box->setActButton(tr("Set credit line"));
    const clearing::BankStanding one = *standing.bank(bank);
    const std::int64_t proposed = one.lacks_minor() > 0 ? one.due_minor - one.money_minor.value_or(0) : one.credit_minor;
    const auto consequence = [one, currency = standing.currency](std::int64_t minor) {
        clearing::BankStanding then = one;
        then.credit_minor = minor;
        return then.lacks_minor() > 0 ? tr("The remaining shortfall will be %1.").arg(feed::amountText(then.lacks_minor(), currency))
                                      : tr("The bank will be able to pay %1.").arg(feed::amountText(then.can_pay_minor(), currency));
    };
    askAmount(box, {SettleAction::credit, bank, standing.currency, std::max<std::int64_t>(proposed, 0), 0, consequence});
}

void SettlementActs::guarantee(const clearing::Standing& standing) {
    auto* box = dialog(tr("Add to the guarantee fund"), "settlementGuarantee");
    box->addWords(tr("At settlement, you can use the fund to cover a bank's shortfall. The bank then owes that amount to the fund. The "
                     "fund holds %1 at %2. The amount that you add is external money.")
                      .arg(feed::amountText(standing.guarantee_minor, standing.currency), title(standing.agent)));
    box->setActButton(tr("Add funds"));
    const std::int64_t lacks = clearing::to_pay(standing.lacking()) - standing.guarantee_minor;
    askAmount(box, {SettleAction::guarantee, {}, standing.currency, std::max<std::int64_t>(lacks, 0)});
}

void SettlementActs::repay(const clearing::Standing& standing, base::NodeId bank) {
    const clearing::BankStanding& one = *standing.bank(bank);
    auto* box = dialog(tr("Repay the guarantee fund"), "settlementRepay");
    box->addWords(tr("%1 owes the fund %2. It repays from its settlement account, where %3 is available.")
                      .arg(title(bank), feed::amountText(one.owes_fund_minor, standing.currency),
                           feed::amountText(one.can_pay_minor(), standing.currency)));
    box->setActButton(tr("Repay"));
    askAmount(box, {SettleAction::repay, bank, standing.currency, std::min(one.owes_fund_minor, one.can_pay_minor()), one.owes_fund_minor});
}

void SettlementActs::cap(const clearing::Standing& standing, base::NodeId bank, std::int64_t cap_minor) {
    auto* box = dialog(tr("Cap of %1").arg(title(bank)), "settlementCap");
    box->addWords(tr("A payment fails if it would make %1 owe the other banks more than this amount. Existing debts are not affected. "
                     "Enter 0 to allow no further debt, or leave the field empty to remove the cap.")
                      .arg(title(bank)));
    box->setActButton(tr("Set cap"));
    const auto consequence = [this, bank, currency = standing.currency](std::int64_t minor) { return capText(bank, minor, currency); };
    askAmount(box, {SettleAction::cap, bank, standing.currency, cap_minor, 0, consequence});
}

void SettlementActs::adjust(const clearing::Standing& standing) {
    const base::Currency currency = standing.currency;
    auto* box = dialog(tr("Book an adjustment"), "settlementAdjust");
    box->addWords(feed::ended(feed::localized(standing.imbalance)));
    box->addWords(
        tr("The amount is added to the account that is wrong, against that bank's suspense account. It may be negative. Above "
           "the approval threshold, another user must release it."));
    auto* account = box->addControl(tr("Account"), widgets::comboBox("adjustedAccount", tr("Account"), box));
    account->setPlaceholderText(tr("Choose the account that is wrong"));
    for (const std::string& name : standing.imbalanced_accounts) account->addItem(qs(name));
    box->beginRow();
    auto* amount = box->addField(tr("Amount in %1").arg(qs(currency.code())));
    auto* reason = box->addField(tr("Reason"));
    box->endRow();
    amount->setObjectName(QStringLiteral("adjustedAmount"));
    reason->setObjectName(QStringLiteral("adjustmentReason"));
    box->setActButton(tr("Book"));
    const auto check = [box, account, amount, currency] {
        const auto change = base::typed_change(amount->text().toStdString(), currency);
        if (!change && !amount->text().isEmpty()) return box->setBlockedWhy(feed::localized(change.error().message), amount);
        box->setBlockedWhy(account->currentIndex() < 0 ? account->placeholderText() : QString());
    };
    connect(amount, &QLineEdit::textChanged, box, check);
    connect(account, &QComboBox::currentIndexChanged, box, check);
    check();
    connect(box, &widgets::DialogFrame::acted, this, [this, box, account, amount, reason, currency] {
        const auto change = base::typed_change(amount->text().toStdString(), currency);
        if (!change) return;
        order({SettleAction::adjust,
               {},
               *change,
               {},
               reason->text().trimmed().toStdString(),
               {},
               false,
               account->currentText().toStdString()});
        box->accept();
    });
    box->open();
}

void SettlementActs::closeWindow(const clearing::Standing& standing) {
    auto* box = dialog(tr("Close the window"), "settlementClose");
    box->addWords(tr("The current interbank debts of %1 become due. Later payments belong to the next window. This step moves no money.")
                      .arg(feed::amountText(clearing::to_pay(standing.not_yet_due()), standing.currency)));
    box->setActButton(tr("Close the window"));
    connect(box, &widgets::DialogFrame::acted, this, [this, box] {
        client::SettleOrder wanted;
        wanted.action = SettleAction::close_window;
        order(wanted);
        box->accept();
    });
    box->open();
}

void SettlementActs::settle(const clearing::Standing& standing) {
    auto* box = dialog(tr("Settle"), "settlementRun");
    box->addWords(tr("Settlement is one atomic payment between the banks' accounts at %1.").arg(title(standing.agent)));
    for (const auto& [bank, minor] : standing.due()) {
        const std::int64_t lacks = standing.bank(bank)->lacks_minor();
        const QString amount = feed::amountText(std::abs(minor), standing.currency);
        const QString what = minor < 0   ? tr("receives %1").arg(amount)
                             : lacks > 0 ? tr("pays %1, shortfall %2").arg(amount, feed::amountText(lacks, standing.currency))
                                         : tr("pays %1").arg(amount);
        box->addConsequence(minor > 0 && lacks > 0 ? theme::Glyph::Damage : theme::Glyph::Check, title(bank), what);
    }
    const base::Amount lacks{clearing::to_pay(standing.lacking()), standing.currency};
    const QString holds = feed::amountText(standing.guarantee_minor, standing.currency);
    QCheckBox* cover = nullptr;
    if (lacks.minor > 0) {
        const QString refused = tr("With this shortfall, the settlement will fail and no money will move.");
        if (standing.guarantee_minor >= lacks.minor) {
            cover = widgets::checkBox(
                "settlementCover",
                tr("Cover %1 from the guarantee fund, which holds %2").arg(feed::amountText(lacks.minor, lacks.currency), holds), box);
            box->body()->addWidget(cover);
            connect(cover, &QCheckBox::toggled, box, [words = box->addWords(refused), refused](bool on) {
                words->setText(on ? tr("Every bank is paid. A bank with a shortfall will owe it to the fund.") : refused);
            });
        } else {
            box->addWords(refused + u' ' + tr("The guarantee fund holds only %1.").arg(holds));
        }
    }
    box->setActButton(tr("Settle"));
    connect(box, &widgets::DialogFrame::acted, this, [this, box, cover, lacks] {
        client::SettleOrder wanted;
        wanted.action = SettleAction::settle;
        wanted.cover = cover && cover->isChecked();
        if (wanted.cover) wanted.amount = lacks;  // no more than was shown
        order(wanted);
        box->accept();
    });
    box->open();
}

void SettlementActs::order(client::SettleOrder wanted, const std::string& answeredKey) {
    using Answer = feed::Noted<client::SettleResult>;
    wanted.actor = m_context.session->actor();
    const std::string prefix = client::key_prefix_of(wanted.action);
    if (!prefix.empty() && wanted.idempotency_key.empty()) wanted.idempotency_key = feed::newKey();
    const auto work = [wanted, prefix, answeredKey](client::OperatorClient& client) -> base::Result<Answer> {
        const auto send = [&] { return client::settle(client, wanted); };
        const auto isDecided = [](const client::SettleResult& result) {
            return !std::ranges::contains(result.payments, events::Outcome::none, &client::SettlementPayment::outcome);
        };
        if (!prefix.empty())
            return feed::sendNoted<client::SettleResult>(
                client, {client::request_text(wanted), wanted.idempotency_key, prefix, answeredKey}, send, isDecided);
        const auto result = send();
        return result ? base::Result<Answer>(Answer{{}, *result}) : result.error();
    };
    m_context.executor->run(this, tr("settle"), work, [this, wanted](const base::Result<Answer>& answer) {
        if (const std::string key = answer ? answer->earlier : ""; !key.empty())
            return feed::askDoubt(m_context, client::unfinished_request(key), m_parent, [this, wanted, key] { order(wanted, key); });
        if (answer.ok())
            tell(wanted, answer->reply);
        else
            m_context.navigator->say(feed::errorText(answer.error()), true);
        emit done();
    });
}

void SettlementActs::tell(const client::SettleOrder& wanted, const client::SettleResult& result) {
    for (const auto& payment : result.payments) {
        const QString amount = feed::amountText(payment.amount.minor, payment.amount.currency);
        if (payment.outcome == events::Outcome::none) {
            m_context.navigator->say(tr("The payment of %1 is not decided yet. Open it on the Desk to see its state.").arg(amount), true);
        } else if (payment.outcome == events::Outcome::abort) {
            QStringList who;
            for (const auto& bank : payment.lacking) who << title(bank.bank);
            m_context.navigator->say(who.isEmpty() || payment.covers
                                         ? tr("No money was moved: %1").arg(feed::ended(feed::localized(payment.text)))
                                         : tr("No money was moved, because %1 cannot pay.").arg(feed::listed(who)),
                                     true);
        } else if (payment.covers) {
            continue;  // the settlement follows, and the page says who owes the fund
        } else if (wanted.action == SettleAction::adjust) {
            m_context.navigator->say(tr("The adjustment of %1 is booked.").arg(amount));
        } else if (wanted.action == SettleAction::repay) {
            m_context.navigator->say(tr("%1 was repaid to the guarantee fund.").arg(amount));
        } else if (wanted.action == SettleAction::close_window) {
            m_context.navigator->say(tr("Window %1 is closed, and %2 is due.").arg(qs(payment.window), amount));
        } else if (wanted.action == SettleAction::settle) {
            m_context.navigator->say(tr("Settled: %1 was paid.").arg(amount));
        } else {
            m_context.navigator->say(tr("%1 was added.").arg(amount));
        }
        m_context.selection->selectPayment(payment.xid);
    }
    if (wanted.action == SettleAction::agent) m_context.navigator->say(tr("Interbank settlement is set up."));
    if (wanted.action == SettleAction::cap) m_context.navigator->say(tr("The cap is set."));
    if (wanted.action == SettleAction::credit) m_context.navigator->say(tr("The credit line is set."));
}

}  // namespace indoubt::console::money
