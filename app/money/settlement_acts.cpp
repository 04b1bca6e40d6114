// SPDX-License-Identifier: GPL-3.0-or-later
#include "money/settlement_acts.h"

#include <QComboBox>
#include <QLineEdit>
#include <QVBoxLayout>
#include <algorithm>

#include "feed/wording.h"
#include "widgets/dialog_frame.h"
#include "widgets/labels.h"

namespace indoubt::console::money {

using client::SettleAction;
using feed::qs;

namespace {

// "50,000.00" as people write it.
std::optional<std::int64_t> minorOf(const QString& text, base::Currency currency) {
    std::string typed = text.trimmed().toStdString();
    std::erase(typed, ',');
    const auto amount = base::parse_amount(typed, currency);
    return amount ? std::optional(amount->minor) : std::nullopt;
}

}  // namespace

SettlementActs::SettlementActs(const feed::Context& context, QWidget* parent) : QObject(parent), m_context(context), m_parent(parent) {}

QString SettlementActs::title(base::NodeId bank) const { return feed::nodeTitle(m_context.feed->view(), bank); }

QString SettlementActs::stateText(const clearing::Standing& standing) const {
    const auto amount = [&](std::int64_t minor) { return feed::amountText(minor, standing.currency); };
    if (const auto lacking = standing.short_of_money(); !standing.due().empty() && !lacking.empty()) {
        QStringList who;
        for (const base::NodeId bank : lacking) {
            const auto* one = standing.bank(bank);
            who << tr("%1 lacks %2").arg(title(bank), amount(one->due_minor - one->money_minor.value_or(0)));
        }
        return tr("%1 are due, and %2. Until that is there nobody is paid: bring in money for it, then settle.")
            .arg(amount(clearing::to_pay(standing.due())), who.join(QStringLiteral(", ")));
    }
    if (!standing.due().empty()) return tr("%1 are due, and everybody can pay.").arg(amount(clearing::to_pay(standing.due())));
    if (!standing.not_yet_due().empty())
        return tr("The window is open. It closes by itself at 10:00, 14:00 and 18:00; then what is owed is paid.");
    return tr("All is settled.");
}

widgets::DialogFrame* SettlementActs::dialog(const QString& heading, const char* name) {
    auto* made = new widgets::DialogFrame(m_context.session->environment(), m_context.session->cluster(), heading, m_parent->window());
    made->setObjectName(QLatin1String(name));
    made->setAttribute(Qt::WA_DeleteOnClose);
    made->setSafeButton(tr("Leave it"));
    return made;
}

void SettlementActs::setUp() {
    auto* box = dialog(tr("Set up settlement"), "settlementSetUp");
    box->addWords(
        tr("One bank keeps an account for each of the others, from which they pay what they owe. It stays that bank. From now on each "
           "payment between banks also counts what they owe each other; no customer's money moves by this."));
    auto* agent = new QComboBox(box);
    agent->setObjectName(QStringLiteral("settlementAgent"));
    agent->setAccessibleName(tr("The bank that keeps the accounts"));
    for (const auto& node : m_context.feed->view().nodes())
        if (!node.coordinator) agent->addItem(qs(node.node.name()) + u' ' + qs(node.title), feed::exact(node.node.name()));
    agent->setCurrentIndex(agent->count() - 1);
    box->body()->addWidget(agent);
    box->setActButton(tr("Set it up"), false);
    connect(box, &widgets::DialogFrame::acted, this, [this, box, agent] {
        client::SettleOrder wanted;
        wanted.action = SettleAction::agent;
        wanted.bank = base::NodeId::of(agent->currentData().toString().toStdString());
        order(wanted);
        box->accept();
    });
    box->open();
}

void SettlementActs::askAmount(widgets::DialogFrame* box, const QString& label, const QString& proposed, client::SettleOrder wanted,
                               base::Currency currency) {
    box->beginRow();
    auto* field = box->addField(label);
    field->setObjectName(QStringLiteral("settlementAmount"));
    auto* reason = box->addField(tr("Reason"), false);
    box->endRow();
    const auto review = [box, field, currency] {
        box->setBlockedWhy(
            minorOf(field->text(), currency) || field->text().isEmpty() ? QString() : tr("Write an amount, such as 50000.00"), field);
    };
    connect(field, &QLineEdit::textChanged, box, review);
    field->setText(proposed);
    connect(box, &widgets::DialogFrame::acted, this, [this, box, field, reason, wanted, currency]() mutable {
        const auto minor = minorOf(field->text(), currency);
        if (!minor) return;
        wanted.amount = {*minor, currency};
        wanted.reason = reason->text().trimmed().toStdString();
        order(wanted);
        box->accept();
    });
    box->open();
}

void SettlementActs::fund(const clearing::Standing& standing, base::NodeId bank) {
    const auto* one = standing.bank(bank);
    auto* box = dialog(tr("Bring in money for %1").arg(title(bank)), "settlementFund");
    box->addWords(tr("It comes from outside to the account that %1 has at %2, and %1 can pay with it what it owes.")
                      .arg(title(bank), title(standing.agent)));
    box->setActButton(tr("Bring it in"), false);
    const std::int64_t lacks = std::max<std::int64_t>(one->due_minor - one->money_minor.value_or(0), 0);
    client::SettleOrder wanted;
    wanted.action = SettleAction::fund;
    wanted.bank = bank;
    askAmount(box, tr("Amount in %1").arg(qs(standing.currency.code())),
              lacks == 0 ? QString() : qs(base::decimal_text(lacks, standing.currency.minor_digits())), wanted, standing.currency);
}

void SettlementActs::cap(const clearing::Standing& standing, base::NodeId bank, std::int64_t cap_minor) {
    auto* box = dialog(tr("Cap of %1").arg(title(bank)), "settlementCap");
    box->addWords(
        tr("A payment by which %1 would owe the others more than this is refused. What it already owes stays. 0 takes the cap away.")
            .arg(title(bank)));
    box->setActButton(tr("Set the cap"), false);
    client::SettleOrder wanted;
    wanted.action = SettleAction::cap;
    wanted.bank = bank;
    askAmount(box, tr("Amount in %1").arg(qs(standing.currency.code())),
              qs(base::decimal_text(cap_minor, standing.currency.minor_digits())), wanted, standing.currency);
}

void SettlementActs::closeWindow(const clearing::Standing& standing) {
    auto* box = dialog(tr("Close the window"), "settlementClose");
    box->addWords(
        tr("What the banks owe each other now falls due: %1. What customers pay later belongs to the next window. No money moves by this.")
            .arg(feed::amountText(clearing::to_pay(standing.not_yet_due()), standing.currency)));
    box->setActButton(tr("Close the window"), false);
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
    box->addWords(
        tr("One payment over all banks, from and to their accounts at %1: all of it happens, or nothing.").arg(title(standing.agent)));
    for (const auto& [bank, minor] : standing.due()) {
        const auto* one = standing.bank(bank);
        const std::int64_t lacks = minor - one->money_minor.value_or(0);
        const QString amount = feed::amountText(std::abs(minor), standing.currency);
        const QString what = minor < 0   ? tr("gets %1").arg(amount)
                             : lacks > 0 ? tr("pays %1, and lacks %2").arg(amount, feed::amountText(lacks, standing.currency))
                                         : tr("pays %1").arg(amount);
        box->addConsequence(minor > 0 && lacks > 0 ? theme::Glyph::Damage : theme::Glyph::Check, title(bank), what);
    }
    if (!standing.short_of_money().empty()) box->addWords(tr("As it stands the payment will be refused, and nothing moves."));
    box->setActButton(tr("Settle"), false);
    connect(box, &widgets::DialogFrame::acted, this, [this, box] {
        client::SettleOrder wanted;
        wanted.action = SettleAction::settle;
        order(wanted);
        box->accept();
    });
    box->open();
}

void SettlementActs::order(client::SettleOrder wanted) {
    wanted.actor = m_context.session->actor();
    m_context.executor->run(
        this, tr("settle"), [wanted](client::OperatorClient& client) { return client::settlement(client).settle(wanted); },
        [this, wanted](const base::Result<client::SettleResult>& answer) {
            if (answer.ok())
                tell(wanted, *answer);
            else
                m_context.navigator->say(feed::errorText(answer.error()), true);
            emit done();
        });
}

void SettlementActs::tell(const client::SettleOrder& wanted, const client::SettleResult& result) {
    for (const auto& payment : result.payments) {
        const QString amount = feed::amountText(payment.amount.minor, payment.amount.currency);
        if (payment.outcome == events::Outcome::none) {
            m_context.navigator->say(tr("%1 are not decided yet. The Timeline shows where the payment stands.").arg(amount), true);
        } else if (payment.outcome == events::Outcome::abort) {
            QStringList who;
            for (const auto& bank : payment.lacking) who << title(bank.bank);
            m_context.navigator->say(who.isEmpty() ? tr("Nothing moved: %1").arg(feed::ended(qs(payment.text)))
                                                   : tr("Nothing moved, for %1 cannot pay.").arg(who.join(QStringLiteral(", "))),
                                     true);
        } else if (wanted.action == SettleAction::close_window) {
            m_context.navigator->say(tr("Window %1 is closed: %2 are due.").arg(qs(payment.window), amount));
        } else if (wanted.action == SettleAction::settle) {
            m_context.navigator->say(tr("Settled: %1 are paid.").arg(amount));
        } else {
            m_context.navigator->say(tr("%1 are there.").arg(amount));
        }
        m_context.selection->selectPayment(payment.xid);
    }
    if (wanted.action == SettleAction::agent) m_context.navigator->say(tr("From now on it is counted what the banks owe each other."));
    if (wanted.action == SettleAction::cap) m_context.navigator->say(tr("The cap is set."));
}

}  // namespace indoubt::console::money
