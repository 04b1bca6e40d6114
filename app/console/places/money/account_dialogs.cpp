// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/account_dialogs.h"

#include <QLineEdit>
#include <QVBoxLayout>
#include <algorithm>
#include <ranges>

#include "base/written_amount.h"
#include "client/api/closing_calls.h"
#include "client/api/operator_client.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/money/account_changes.h"
#include "ui/widgets/controls.h"
#include "view/fold/accounts/account_choice.h"

namespace indoubt::console::money {

using events::AccountState;
using feed::qs;

namespace {

constexpr int reason_letters = 120;  // 500 bytes in any script

QString who(const view::AccountRow& row, const feed::Context& context) {
    return row.holder.empty() ? feed::accountText(view::full_name(row), *context.session) : qs(row.holder);
}

QString listedReferences(const std::vector<std::string>& references) {
    constexpr std::size_t most = 4;
    QStringList named;
    for (std::size_t i = 0; i < std::min(most, references.size()); ++i) named << qs(references[i]);
    if (references.size() > most) named << ChangeAccountDialog::tr("%1 more").arg(references.size() - most);
    return feed::listed(named);
}

}  // namespace

base::Result<std::int64_t> typedMinor(const QLineEdit* field, base::Currency currency, bool isLimit) {
    const std::string text = field->text().trimmed().toStdString();
    if (text.empty()) return std::int64_t{0};
    const auto amount = isLimit ? base::typed_limit(text, currency) : base::typed_amount(text, currency);
    return amount ? base::Result<std::int64_t>(amount->minor) : amount.error();
}

AccountDialog::AccountDialog(const feed::Context& context, const view::AccountRow& row, const char* name, const QString& title,
                             QWidget* parent)
    : DialogFrame(context.session->environment(), context.session->cluster(), title.arg(who(row, context)), parent),
      m_context(context),
      m_row(row) {
    setObjectName(QLatin1String(name));
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(640);
}

void AccountDialog::addReasonAndAction(const QString& action) {
    beginRow();
    m_reason = addField(tr("Reason"));
    m_reason->setObjectName(QStringLiteral("account.reason"));
    m_reason->setMaxLength(reason_letters);
    m_ticket = addField(tr("Ticket"), false);
    m_ticket->setMaximumWidth(220);
    endRow();
    setActButton(action);
    actButton()->setObjectName(QStringLiteral("account.confirm"));
}

void AccountDialog::save(const events::AccountSettings& settings) {
    client::AccountOrder order;
    order.node = m_row.node;
    order.account = m_row.account;
    order.settings = settings;
    m_context.session->sign(order, m_reason->text().trimmed().toStdString(), m_ticket->text().trimmed().toStdString());
    setBusy(true, tr("Saving..."));
    const auto set = [order](client::OperatorClient& c) { return c.set_account(order); };
    m_context.executor->run(this, windowTitle(), set, [this](const base::Result<view::AccountRow>& answer) {
        setBusy(false);
        if (!answer.ok()) return setBlockedWhy(feed::errorText(answer.error()));
        m_context.navigator->say(tr("The account of %1 was updated.").arg(who(*answer, m_context)));
        accept();
    });
}

ChangeAccountDialog::ChangeAccountDialog(const feed::Context& context, const view::AccountRow& row, QWidget* parent)
    : AccountDialog(context, row, "changeAccountDialog", tr("Change the account of %1"), parent) {
    addWords(tr("The balance is %1, of which %2 is on hold.")
                 .arg(feed::amountText(row.posted_minor, row.currency), feed::amountText(row.held_minor, row.currency)));
    m_state = widgets::segments("account.state", tr("Account status"), {tr("Open"), tr("Credits only"), tr("Frozen")}, this);
    m_state->setCurrentIndex(row.state == AccountState::no_payments_out ? 1 : row.state == AccountState::frozen ? 2 : 0);
    body()->addWidget(m_state, 0, Qt::AlignLeft);
    m_consequence = addWords({});
    m_consequence->setObjectName(QStringLiteral("account.consequence"));
    beginRow();
    m_credit = addBound(tr("Overdraft limit"), "account.credit", -std::min<std::int64_t>(row.floor_minor, 0));
    m_ceiling = addBound(tr("Maximum balance"), "account.ceiling", row.ceiling_minor);
    m_dayLimit = addBound(tr("Daily limit"), "account.dayLimit", row.day_limit_minor);
    m_paymentLimit = addBound(tr("Payment limit"), "account.paymentLimit", std::max<std::int64_t>(row.limit_minor, 0));
    if (row.limit_minor == 0) m_paymentLimit->setText(QStringLiteral("0"));
    endRow();
    m_alone = widgets::checkBox("alone", tr("One debit at a time"), this);
    m_alone->setChecked(row.alone);
    m_alone->setToolTip(
        tr("Each debit waits for the decision on the previous one. If this is off, a debit waits only when its result depends on "
           "money that is on hold."));
    body()->addWidget(m_alone);
    m_aliases = addField(tr("Aliases, such as a phone number"), false);
    m_aliases->setObjectName(QStringLiteral("account.aliases"));
    m_aliases->setText(qs(row.aliases));
    addReasonAndAction(tr("Change account"));
    connect(m_state, &widgets::SegmentedControl::currentChanged, this, &ChangeAccountDialog::review);
    connect(m_alone, &QCheckBox::toggled, this, &ChangeAccountDialog::review);
    for (auto* field : {m_credit, m_ceiling, m_dayLimit, m_paymentLimit, m_aliases})
        connect(field, &QLineEdit::textChanged, this, &ChangeAccountDialog::review);
    connect(this, &DialogFrame::acted, this, [this] {
        if (const auto settings = wanted()) save(*settings);
    });
    review();
}

QLineEdit* ChangeAccountDialog::addBound(const QString& label, const char* name, std::int64_t minor) {
    auto* field = addField(label + QStringLiteral(" (") + qs(m_row.currency.code()) + u')', false);
    field->setObjectName(QString::fromLatin1(name));
    field->setPlaceholderText(tr("none"));
    if (minor != 0) field->setText(qs(base::decimal_text(minor, m_row.currency.minor_digits(), true)));
    return field;
}

base::Result<events::AccountSettings> ChangeAccountDialog::wanted() const {
    events::AccountSettings settings;
    const auto state = std::array{AccountState::open, AccountState::no_payments_out,
                                  AccountState::frozen}[static_cast<std::size_t>(m_state->currentIndex())];
    if (state != m_row.state) settings.state = state;
    const auto credit = typedMinor(m_credit, m_row.currency), ceiling = typedMinor(m_ceiling, m_row.currency, true),
               dayLimit = typedMinor(m_dayLimit, m_row.currency, true);
    const auto limit = m_paymentLimit->text().trimmed().isEmpty() ? std::int64_t{-1} : typedMinor(m_paymentLimit, m_row.currency);
    for (const auto* one : {&credit, &ceiling, &dayLimit, &limit})
        if (!*one) return one->error();
    if (*credit != -std::min<std::int64_t>(m_row.floor_minor, 0)) settings.floor_minor = -*credit;
    if (*ceiling != m_row.ceiling_minor) settings.ceiling_minor = *ceiling;
    if (*dayLimit != m_row.day_limit_minor) settings.day_limit_minor = *dayLimit;
    if (*limit != m_row.limit_minor) settings.limit_minor = *limit;
    if (m_alone->isChecked() != m_row.alone) settings.alone = m_alone->isChecked();
    if (const std::string aliases = m_aliases->text().simplified().toStdString(); aliases != m_row.aliases) settings.aliases = aliases;
    return settings;
}

void ChangeAccountDialog::review() {
    const auto settings = wanted();
    if (!settings) {
        m_consequence->setText({});
        return setBlockedWhy(feed::localized(settings.error().message));
    }
    const auto amount = [this](std::int64_t minor) { return feed::amountText(minor, m_row.currency); };
    view::AccountRow after = m_row;
    after.state = settings->state.value_or(after.state);
    after.floor_minor = settings->floor_minor.value_or(after.floor_minor);
    after.ceiling_minor = settings->ceiling_minor.value_or(after.ceiling_minor);
    QStringList words;
    if (after.state == AccountState::frozen) words << tr("The account can neither send nor receive payments.");
    if (after.state == AccountState::no_payments_out) words << tr("The account can receive payments, but cannot send any.");
    if (after.state != AccountState::open && m_row.held_minor != 0) words << tr("Payments with money on hold will still finish.");
    if (settings->limit_minor.value_or(m_row.limit_minor) == 0) {
        words << tr("With a payment limit of zero, the account cannot pay. Clear the field to remove the limit.");
    } else if (after.state == AccountState::open && events::has_floor(after.kind)) {
        const std::int64_t can = after.available_minor();
        words << (can >= 0 ? tr("%1 is available.").arg(amount(can))
                           : tr("The overdraft exceeds this limit. Debits are blocked until %1 is repaid.").arg(amount(-can)));
    }
    if (after.ceiling_minor != 0 && after.state != AccountState::frozen)
        words << (after.ceiling_minor >= after.posted_minor
                      ? tr("The account can receive another %1.").arg(amount(after.ceiling_minor - after.posted_minor))
                      : tr("The balance already exceeds this maximum, so credits are blocked."));
    if (m_alone->isChecked()) words << tr("Each debit waits for the decision on the previous one.");
    m_consequence->setText(words.join(u' '));
    setBlockedWhy(*settings == events::AccountSettings{} ? tr("There are no changes to save.") : QString());
}

FreezeAccountDialog::FreezeAccountDialog(const feed::Context& context, const view::AccountRow& row, QWidget* parent)
    : AccountDialog(context, row, "freezeAccountDialog",
                    row.state == AccountState::frozen ? tr("Unfreeze the account of %1") : tr("Freeze the account of %1"), parent) {
    const bool frozen = row.state == AccountState::frozen;
    addWords(frozen ? tr("The account will be able to send and receive payments again.")
                    : tr("The account will neither send nor receive payments until it is unfrozen. Payments in progress will still "
                         "finish, but later card captures may fail."));
    if (frozen) {
        auto* changes = new AccountChanges(context, this);
        connect(changes, &AccountChanges::changed, this, [this, changes, context, words = addWords(tr("It is not known who froze it."))] {
            QStringList lines{tr("Latest changes to the account:")};
            for (const view::GivenOrder& change : changes->all() | std::views::take(3))
                lines << tr("%1, %2, by %3: %4")
                                 .arg(feed::datedText(change.hlc, context.session->zone(), feed::Precision::Minutes),
                                      feed::localized(change.action), feed::qs(change.actor), feed::localized(change.reason)) +
                             (change.ticket.empty() ? QString() : QStringLiteral(" (%1)").arg(feed::qs(change.ticket)));
            if (!changes->all().empty()) words->setText(lines.join(u'\n'));
            fitHeight();
        });
        changes->show(row);
    }
    addReasonAndAction(frozen ? tr("Unfreeze account") : tr("Freeze account"));
    events::AccountSettings settings;
    settings.state = frozen ? AccountState::open : AccountState::frozen;
    connect(this, &DialogFrame::acted, this, [this, settings] { save(settings); });
    connect(m_reason, &QLineEdit::textEdited, this, [this] { setBlockedWhy({}); });  // A failed attempt may be repeated.
}

CloseAccountDialog::CloseAccountDialog(const feed::Context& context, const view::AccountRow& row, QWidget* parent)
    : AccountDialog(context, row, "closeAccountDialog", tr("Close the account of %1"), parent) {
    const QString left = feed::amountText(row.posted_minor, row.currency);
    addWords(row.posted_minor == 0 ? tr("The balance is zero. A closed account cannot be reopened, and its number is not reused.")
                                   : tr("The balance of %1 will be transferred to the account that you select. A closed account cannot be "
                                        "reopened, and its number is not reused.")
                                         .arg(left));
    m_underWay = addWords({});
    m_underWay->setObjectName(QStringLiteral("account.underWay"));
    if (row.posted_minor != 0 || row.held_minor != 0) {
        for (const auto& other : context.feed->view().accounts()) {
            const bool takes = other.state == AccountState::open || other.state == AccountState::no_payments_out;
            if (other.currency == row.currency && takes && other.kind <= events::AccountKind::loan &&
                (other.node != row.node || other.account != row.account))
                m_others.push_back(other);
        }
        m_to = new imports::AccountBox(tr("Transfer the balance to"), this);
        m_to->setObjectName(QStringLiteral("account.to"));
        m_to->addItem(QString(), -1);
        m_to->addAccounts(context, m_others);
        addControl(tr("Transfer the balance to"), m_to);
        connect(m_to, &QComboBox::currentTextChanged, this, &CloseAccountDialog::review);
        connect(m_to, &QComboBox::currentIndexChanged, this, &CloseAccountDialog::review);  // its text has changed before
        connect(m_to->lineEdit(), &QLineEdit::editingFinished, this, &CloseAccountDialog::review);
    }
    addReasonAndAction(tr("Close account"));
    connect(this, &DialogFrame::acted, this, &CloseAccountDialog::carryOut);
    review();
    foresee();
}

void CloseAccountDialog::foresee() {
    const rpcs::ClosingQuery query{m_row.account, m_row.node.name(), receiver()};
    const auto look = [query](client::OperatorClient& c) { return client::preview_closing(c, query); };
    m_context.executor->run(this, {}, look, [this, query](const base::Result<rpcs::AccountClosing>& plan) {
        if (query.to != receiver()) return;
        if (!plan.ok()) return setBlockedWhy(feed::errorText(plan.error()));
        QStringList words;
        if (!plan->in_progress.empty())
            words << tr("These payments in progress will finish first: %1.").arg(listedReferences(plan->in_progress));
        if (!plan->scheduled.empty())
            words << tr("These scheduled payments will be rejected on their execution date: %1.").arg(listedReferences(plan->scheduled));
        m_underWay->setText(words.join(u' '));
    });
}

void CloseAccountDialog::review() {
    const bool named = !m_to || (!m_to->unfinished() && m_to->currentData().toInt() >= 0);
    setBlockedWhy(named ? QString() : tr("Select the account that receives the balance"), named ? nullptr : m_to);
    if (m_to && named) foresee();
}

std::string CloseAccountDialog::receiver() const {
    const int chosen = m_to && !m_to->unfinished() ? m_to->currentData().toInt() : -1;
    return chosen < 0 ? std::string() : m_others[static_cast<std::size_t>(chosen)].account;
}

void CloseAccountDialog::carryOut() {
    rpcs::ClosingRequest order{m_row.account, m_row.node.name(), receiver()};
    m_context.session->sign(order, m_reason->text().trimmed().toStdString(), m_ticket->text().trimmed().toStdString());
    setBusy(true, tr("Closing..."));
    const auto close = [order](client::OperatorClient& c) { return client::close_account(c, order); };
    m_context.executor->run(this, windowTitle(), close, [this](const base::Result<rpcs::AccountClosing>& closed) {
        setBusy(false);
        if (!closed.ok()) return setBlockedWhy(feed::errorText(closed.error()));
        m_context.navigator->say(closed->moved_minor == 0
                                     ? tr("The account of %1 was closed.").arg(who(m_row, m_context))
                                     : tr("The account of %1 was closed, and %2 was transferred.")
                                           .arg(who(m_row, m_context), feed::amountText(closed->moved_minor, m_row.currency)));
        accept();
    });
}

}  // namespace indoubt::console::money
