// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/dialogs/new_payment_dialog.h"

#include <QComboBox>
#include <QDateTime>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include "base/account_number.h"
#include "base/written_amount.h"
#include "client/api/operator_client.h"
#include "engine/commit/machine.h"
#include "engine/runtime/external_accounts.h"
#include "engine/runtime/faults.h"
#include "engine/runtime/impossible_faults.h"
#include "feed/actions/doubts.h"
#include "feed/text/days.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "payments/statements/counterparty.h"
#include "places/imports/account_box.h"
#include "shell/dialogs/day_field.h"
#include "places/timeline/legs_preview.h"
#include "payments/types/words.h"
#include "shell/dialogs/repeat_field.h"
#include "view/filter/written_due.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/typed_text.h"
#include "view/fold/accounts/external.h"

namespace indoubt::console::shell {

using feed::qs;

static events::Party partyOf(const view::AccountRow& account, const view::View& view) {
    const auto [number, bank] = base::parts_of(account.account);
    const auto* node = view.node(account.node);
    return {account.holder, number, !bank.empty() || !node ? bank : node->bic};
}

base::Result<events::Payment> paymentOf(const PaymentDraft& draft, const view::View& view, const std::string& key) {
    if (draft.from.account.empty() || draft.to.account.empty()) return base::invalid_argument(msg("select both accounts"));
    if (draft.from.node == draft.to.node && draft.from.account == draft.to.account) return base::invalid_argument(msg("the accounts must differ"));
    if (draft.from.currency != draft.to.currency) return base::invalid_argument(msg("both accounts must have the same currency"));
    if (draft.amountMinor <= 0) return base::invalid_argument(msg("the amount must be greater than zero"));
    if (draft.feeMinor < 0 || draft.feeMinor >= draft.amountMinor) return base::invalid_argument(msg("the fee must be less than the amount"));
    if (draft.feeMinor > 0 && draft.fee.account.empty()) return base::invalid_argument(msg("select the account that receives the fee"));
    if (draft.feeMinor > 0 && draft.fee.node == draft.from.node && draft.fee.account == draft.from.account) return base::invalid_argument(msg("the fee account must differ from the debtor's account"));
    if (draft.feeMinor > 0 && draft.fee.currency != draft.from.currency) return base::invalid_argument(msg("the fee account must have the same currency"));
    events::Payment payment;
    payment.idempotency_key = key;
    payment.refs.reference = draft.reference;
    payment.refs.end_to_end_id = draft.reference;
    const auto leg = [](const view::AccountRow& account, events::LegKind kind, events::Amount amount) {
        const auto [number, bank] = base::parts_of(account.account);
        return events::Leg{account.node, kind, number, amount, bank};
    };
    payment.execution_date = draft.day;
    payment.debtor = partyOf(draft.from, view);
    payment.creditor = partyOf(draft.to, view);
    payment.amount = {draft.amountMinor, draft.from.currency};
    payment.legs.push_back(leg(draft.from, events::LegKind::debit, payment.amount));
    payment.legs.push_back(leg(draft.to, events::LegKind::credit, {draft.amountMinor - draft.feeMinor, draft.from.currency}));
    if (draft.feeMinor > 0) payment.legs.push_back(leg(draft.fee, events::LegKind::fee, {draft.feeMinor, draft.from.currency}));
    if (auto valid = events::validate(payment); !valid.ok()) return valid.error();
    return payment;
}

base::Result<events::Payment> paymentOf(const PaymentDraft& draft, const client::PaymentType& type, const view::View& view, const std::string& key) {
    if ((type.asks_payer && draft.from.account.empty()) || (type.asks_payee && draft.to.account.empty())) return base::invalid_argument(msg("select both accounts"));
    if (draft.amountMinor <= 0) return base::invalid_argument(msg("the amount must be greater than zero"));
    const bool both = type.asks_payer && type.asks_payee;
    if (both && draft.from.node == draft.to.node && draft.from.account == draft.to.account) return base::invalid_argument(msg("the accounts must differ"));
    if (both && draft.from.currency != draft.to.currency) return base::invalid_argument(msg("both accounts must have the same currency"));
    events::Payment payment;
    payment.type = type.name;
    payment.idempotency_key = key;
    payment.refs.reference = payment.refs.end_to_end_id = draft.reference;
    payment.execution_date = draft.day;
    if (type.asks_payer) payment.debtor = partyOf(draft.from, view);
    if (type.asks_payee) payment.creditor = partyOf(draft.to, view);
    payment.amount = {draft.amountMinor, type.asks_payer ? draft.from.currency : draft.to.currency};
    return payment;
}

// With the legs that the service will give it.
static base::Result<events::Payment> filledIn(events::Payment payment, const PaymentDraft& draft, const client::PaymentType& type) {
    const auto read = timeline::readType(type);
    if (!read) return read.error();
    types::Asked asked;
    if (type.asks_payer) asked.payer = types::Account{draft.from.node, payment.debtor, base::parts_of(draft.from.account).bank};
    if (type.asks_payee) asked.payee = types::Account{draft.to.node, payment.creditor, base::parts_of(draft.to.account).bank};
    asked.payment = std::move(payment);
    return types::fill(*read, std::move(asked));
}

constexpr std::size_t transfer_legs = 3;  // with a fee

void NewPaymentDialog::addFields() {
    const auto add = [this](const QString& name, const QString& label, auto* field) {
        field->setObjectName(QStringLiteral("newPayment.") + name);
        return addControl(label, field);
    };
    const auto addLine = [&](const QString& name, const QString& label, const QString& hint) {
        auto* line = add(name, label, new QLineEdit);
        line->setPlaceholderText(hint);
        return line;
    };
    const auto addAccount = [&](const QString& name, const QString& label, const QString& spoken) {
        auto* box = add(name, label, new imports::AccountBox(spoken, this));
        m_externalNames[box] = addLine(name + QStringLiteral(".external"), tr("Account"), tr("its name in the service or database"));
        m_externalNames[box]->setAccessibleName(spoken);
        return box;
    };
    beginRow();
    m_type = add("type", tr("T&ype"), new QComboBox);
    m_type->setAccessibleName(tr("Payment type"));
    m_type->addItem(feed::localized(types::title("transfer")));
    m_protocol = add("protocol", tr("&Protocol"), new QComboBox);
    m_protocol->setAccessibleName(tr("Commit protocol"));
    beginRow();
    m_from = addAccount("from", tr("&From"), tr("From account"));
    beginRow();
    m_to = addAccount("to", tr("&To"), tr("To account"));
    beginRow();
    m_amount = addLine("amount", tr("&Amount"), tr("e.g. 120.00"));
    m_currency = add("currency", tr("&Currency"), new QLineEdit(QStringLiteral("EUR")));
    m_fee = addLine("fee", tr("F&ee"), tr("none"));
    m_feeTo = addAccount("feeTo", tr("Fee t&o"), tr("Fee account"));
    beginRow();
    m_reference = addLine("reference", tr("&Reference"), tr("e.g. INV-2043"));
    m_reference->setMaxLength(35);
    m_payeeName = addLine("payeeName", tr("Payee's na&me"), tr("optional; compared with the holder"));
    m_nameCheck = addControl({}, widgets::wrappedLabel("newPayment.nameCheck", theme::TextRole::Small, widgets::Ink::Text, this));
    beginRow();
    m_day = add("day", tr("Executio&n date"), new DayField(this));
    m_repeat = addControl(tr("Repeat"), new RepeatField(this));
    m_expires = addLine("expires", tr("E&xpires"), tr("optional, e.g. 7d or tomorrow 9:00"));
    m_expires->hide();
    auto* legs = new timeline::LegsPreview(m_context, this);
    legs->keepRoomFor(transfer_legs);
    body()->addWidget(legs);
    body()->addWidget(m_sum = widgets::wrappedLabel("newPayment.sum", theme::TextRole::Reference, widgets::Ink::Text, this));
}

NewPaymentDialog::NewPaymentDialog(const feed::Context& context, const events::ProtocolChoice& usual, QWidget* parent, const Accounts& last)
    : DialogFrame(context.session->environment(), context.session->cluster(), tr("New payment"), parent), m_context(context), m_usual(usual) {
    setObjectName(QStringLiteral("newPayment"));
    setMinimumWidth(780);
    const auto* session = context.session;
    addFields();
    noteLabel()->setObjectName(QStringLiteral("newPayment.problem"));
    actButton()->setObjectName(QStringLiteral("newPayment.pay"));
    setEnterActs(session->isPractice());
    auto* file = widgets::secondaryButton(tr("Import a file..."), this);
    file->setObjectName(QStringLiteral("newPayment.file"));
    file->setToolTip(tr("Import payments from a pain.001, CSV or Excel file. A preview is shown first"));
    connect(file, &QPushButton::clicked, this, [this] {
        reject();
        emit fileWanted();
    });
    addButton(file);

    fillAccounts(last);
    addExternalBanks(last);
    if (!session->isPractice()) {
        for (auto* box : {m_from, m_to}) {
            box->setCurrentIndex(-1);
            m_externalNames.at(box)->clear();
        }
    }
    fillProtocols();
    askTypes();
    connect(m_type, &QComboBox::currentIndexChanged, this, &NewPaymentDialog::showType);
    for (auto* box : {m_from, m_to, m_feeTo}) {
        connect(box, &QComboBox::currentIndexChanged, this, &NewPaymentDialog::review);
        connect(m_externalNames.at(box), &QLineEdit::textChanged, this, &NewPaymentDialog::review);
        connect(box, &QComboBox::editTextChanged, this, &NewPaymentDialog::review);
        connect(box->lineEdit(), &QLineEdit::editingFinished, this, &NewPaymentDialog::review);
    }
    for (auto* edit : {m_amount, m_currency, m_fee, m_reference, m_payeeName, m_expires}) connect(edit, &QLineEdit::textChanged, this, &NewPaymentDialog::review);
    // The armed fault may not act on a later day or under another protocol.
    const auto dropProposedFee = [this] {
        if (m_fee->text() == m_fee->property("proposed").toString()) m_fee->clear();
    };
    connect(m_protocol, &QComboBox::currentIndexChanged, this, dropProposedFee);
    connect(m_day, &QDateEdit::dateChanged, this, dropProposedFee);
    connect(m_fee, &QLineEdit::textEdited, this, [this] { m_fee->setProperty("proposed", QVariant()); });
    connect(m_protocol, &QComboBox::currentIndexChanged, this, &NewPaymentDialog::review);
    connect(m_day, &QDateEdit::dateChanged, this, &NewPaymentDialog::review);
    connect(m_repeat, &RepeatField::changed, this, &NewPaymentDialog::review);
    connect(this, &DialogFrame::acted, this, &NewPaymentDialog::submit);
    m_key = "console-" + feed::newKey();
    setFirstFocus(session->isPractice() ? static_cast<QWidget*>(m_amount) : m_from);
    review();
}

// A fault that waits for the next payment teaches most with several banks: whom it is proposed to pay, and who takes a fee, are two others.
// Those that the fault names come first. `payee`: stays if it is at another bank.
static std::vector<view::AccountRow> accountsForFault(const view::View& view, const view::AccountRow& payer, const view::AccountRow& payee) {
    QStringList rules;
    for (const auto& fault : view.faults())
        if (fault.active) rules << qs(fault.rule).split(u' ');
    if (rules.isEmpty()) return {};
    std::vector<view::AccountRow> found;
    if (!payee.account.empty() && payee.node != payer.node && payee.currency == payer.currency) found.push_back(payee);
    std::vector<base::NodeId> banks;
    for (const auto& node : view.nodes()) banks.push_back(node.node);
    std::stable_partition(banks.begin(), banks.end(), [&](base::NodeId bank) { return rules.contains(qs(bank.name())); });
    for (const auto bank : banks) {
        if (found.size() == 2) break;
        if (bank == payer.node || (!found.empty() && bank == found.front().node)) continue;
        view.visit_accounts(bank, {}, [&](const view::AccountRow& row) {
            if (row.node == bank && (row.currency != payer.currency || row.kind >= events::AccountKind::loan)) return true;
            if (row.node == bank) found.push_back(row);
            return false;
        });
    }
    return found;
}

static bool isUsableWallet(const view::AccountRow& row) { return row.kind == events::AccountKind::wallet && row.state != events::AccountState::closed; }

void NewPaymentDialog::fillAccounts(const Accounts& last) {
    constexpr std::size_t most = 500;  // more than a person scrolls; the field finds by typing among these
    const auto& view = m_context.feed->newest();
    std::vector<view::AccountRow> loans;  // They come last, so that none is proposed as the debtor or the creditor.
    view.visit_accounts({}, {}, [this, &loans](const view::AccountRow& row) {  // those of people: a bank's own are for payment types
        auto& rows = row.kind == events::AccountKind::loan ? loans : m_accounts;
        if (row.kind <= events::AccountKind::loan && row.state != events::AccountState::closed && rows.size() < most) rows.push_back(row);
        return m_accounts.size() < most;
    });
    m_accounts.insert(m_accounts.end(), loans.begin(), loans.end());
    const auto placeOf = [this](const auto& wanted) {
        const auto at = std::find_if(m_accounts.begin(), m_accounts.end(), [&](const auto& row) { return row.node == wanted.first && row.account == wanted.second; });
        return static_cast<int>(at - m_accounts.begin());
    };
    for (const auto& one : last)
        if (placeOf(one) == static_cast<int>(m_accounts.size()))
            if (auto row = view.account(one.first, one.second)) m_accounts.push_back(std::move(*row));
    if (auto row = view.account(m_context.selection->node(), m_context.selection->account().toStdString()); row && isUsableWallet(*row))
        if (placeOf(std::pair{row->node, row->account}) == static_cast<int>(m_accounts.size())) m_accounts.push_back(std::move(*row));
    const auto known = [&](const auto& one) {
        const auto at = static_cast<std::size_t>(placeOf(one));
        return at < m_accounts.size() ? m_accounts[at] : view::AccountRow{};
    };
    const auto payer = known(last[0]);
    const auto others = m_accounts.empty() ? std::vector<view::AccountRow>() : accountsForFault(view, payer.account.empty() ? m_accounts.front() : payer, known(last[1]));
    for (const auto& other : others)
        if (placeOf(std::pair{other.node, other.account}) == static_cast<int>(m_accounts.size())) m_accounts.push_back(other);
    m_feeTo->addItem(tr("no fee"), -1);
    for (auto* box : {m_from, m_to, m_feeTo}) box->addAccounts(m_context, m_accounts);
    if (m_accounts.size() > 1) m_to->setCurrentIndex(1);
    for (const auto& [box, one] : {std::pair{m_from, last[0]}, std::pair{m_to, last[1]}})
        if (const int item = box->findData(placeOf(one)); item >= 0) box->setCurrentIndex(item);
    std::vector<int> items;
    items.reserve(others.size());
    for (const auto& other : others) items.push_back(placeOf(std::pair{other.node, other.account}));
    if (!items.empty() && m_context.session->isPractice()) proposeForFault(items);
}

// Whether the fault can still act on a new payment between these banks.
static bool actsOnNewPayment(const client::Fault& fault, const view::View& view, const std::vector<base::NodeId>& banks) {
    const auto rule = runtime::parse_fault(fault.rule);
    if (!fault.active || !rule || !rule->xid.empty()) return false;
    if (view.shape() && !runtime::why_never_fires(fault.rule, *view.shape()).empty()) return false;
    return std::ranges::all_of(rule->nodes(), [&](base::NodeId name) {
        const auto* node = view.node(name);
        return !node || node->coordinator || std::ranges::find(banks, name) != banks.end();
    });
}

// `items`: the creditor and the fee account. The view lists a fault until it is removed, so only the cluster knows whether it is spent.
void NewPaymentDialog::proposeForFault(const std::vector<int>& items) {
    const auto propose = [this, items, from = m_from->currentText(), to = m_to->currentText()](const base::Result<std::vector<client::Fault>>& faults) {
        const bool untouched = m_from->currentText() == from && m_to->currentText() == to && m_feeTo->currentIndex() == 0 && !type() &&
                               m_amount->text().isEmpty() && m_fee->text().isEmpty() && m_day->later().empty() && m_protocol->currentIndex() == 0;
        if (!faults || !untouched) return;
        std::vector<base::NodeId> banks{chosen(m_from).node};
        for (const int item : items) banks.push_back(m_accounts[static_cast<std::size_t>(item)].node);
        if (std::ranges::none_of(*faults, [&](const auto& fault) { return actsOnNewPayment(fault, m_context.feed->newest(), banks); })) return;
        m_to->setCurrentIndex(m_to->findData(items[0]));
        if (items.size() < 2) return;
        m_feeTo->setCurrentIndex(m_feeTo->findData(items[1]));
        m_fee->setProperty("proposed", QStringLiteral("1"));
        m_fee->setText(QStringLiteral("1"));  // without one its bank takes no part
    };
    m_context.executor->run(this, {}, [](client::OperatorClient& c) { return c.faults(); }, propose);
}

// Each participant with external accounts gets one item, whose row has only a node.
void NewPaymentDialog::addExternalBanks(const Accounts& last) {
    const auto& view = m_context.feed->newest();
    for (const auto& bank : view.nodes()) {
        if (!view::is_external(view, bank.node)) continue;
        for (auto* box : {m_from, m_to, m_feeTo})
            box->addItem(tr("%1  %2  external account").arg(qs(bank.node.name()), feed::nodeTitle(view, bank.node)), static_cast<int>(m_accounts.size()));
        m_accounts.emplace_back().node = bank.node;
        for (const auto& [box, one] : {std::pair{m_from, last[0]}, std::pair{m_to, last[1]}}) {
            if (one.first != bank.node) continue;
            box->setCurrentIndex(box->count() - 1);
            m_externalNames.at(box)->setText(feed::exact(one.second));
        }
    }
}

static view::AccountRow listedAccount(const std::vector<view::AccountRow>& accounts, const QComboBox* box) {
    const int i = box->currentIndex() < 0 ? -1 : box->currentData().toInt();
    return i >= 0 && static_cast<std::size_t>(i) < accounts.size() ? accounts[static_cast<std::size_t>(i)] : view::AccountRow{};
}

static base::Result<base::Currency> typedCurrency(const QLineEdit* field) { return base::Currency::parse(field->text().trimmed().toUpper().toStdString()); }

bool NewPaymentDialog::isExternal(const QComboBox* box) const {
    return !box->isHidden() && view::is_external(m_context.feed->newest(), listedAccount(m_accounts, box).node);
}

view::AccountRow NewPaymentDialog::chosen(const QComboBox* box) const {
    view::AccountRow row = listedAccount(m_accounts, box);
    if (!isExternal(box)) return row;
    row.account = m_externalNames.at(box)->text().trimmed().toStdString();
    for (const auto* other : {m_from, m_to})
        if (!other->isHidden() && row.currency.empty()) row.currency = listedAccount(m_accounts, other).currency;
    if (const auto typed = typedCurrency(m_currency); typed && row.currency.empty()) row.currency = *typed;
    return row;
}

void NewPaymentDialog::showExternalFields() {
    for (const auto& [box, name] : m_externalNames) name->setVisible(isExternal(box));
    const auto inLedger = [this](const QComboBox* box) { return !box->isHidden() && !isExternal(box); };
    m_currency->setVisible((isExternal(m_from) || isExternal(m_to)) && !inLedger(m_from) && !inLedger(m_to));
}

QString NewPaymentDialog::externalProblem() const {
    const std::string protocol = m_protocol->currentData().toString().toStdString();
    for (const auto* box : {m_from, m_to, m_feeTo}) {
        if (!isExternal(box)) continue;
        const view::AccountRow row = chosen(box);
        if (const auto usable = runtime::check_external_protocol(protocol.empty() ? m_usual.name : protocol, row.node); !usable) return feed::errorText(usable.error());
        if (row.account.empty()) return tr("Enter the name of the account at %1.").arg(qs(row.node.name()));
        if (const auto typed = typedCurrency(m_currency); !typed && row.currency.empty()) return feed::errorText(typed.error());
    }
    return {};
}

NewPaymentDialog::Accounts NewPaymentDialog::accounts() const {
    const auto from = chosen(m_from), to = chosen(m_to);
    return {std::pair{from.node, from.account}, std::pair{to.node, to.account}};
}

// First the cluster's own, which the payment then does not name. A Raft group is there from the start of a cluster or not at all, and
// counter-examples carry no payments: neither is offered.
void NewPaymentDialog::fillProtocols() {
    QString own = qs(m_usual.name);
    for (const auto& one : commit::protocols())
        if (one.name == m_usual.name) own = feed::localized(base::term(one.title));
    if (m_usual.cooperative) own += tr(", cooperative termination");
    m_protocol->addItem(tr("cluster default: %1").arg(own), QString());
    for (const auto& one : commit::protocols()) {
        if (!one.payments || one.make_group || one.name == m_usual.name) continue;
        m_protocol->addItem(QStringLiteral("%1  (%2)").arg(feed::localized(base::term(one.title)), qs(one.name)), qs(one.name));
    }
}

// Follow-ups begin at the payment that they continue.
void NewPaymentDialog::askTypes() {
    m_context.executor->run(this, {}, [](client::OperatorClient& c) { return client::list_types(c); }, [this](const base::Result<std::vector<client::PaymentType>>& known) {
        if (!known.ok()) return;
        for (const auto& type : *known) {
            if (!type.after.empty() || (type.name == "transfer" && !type.loaded)) continue;
            m_types.push_back(type);
            m_type->addItem(feed::localized(types::title(type.name)), qs(type.name));
            m_type->setItemData(m_type->count() - 1, qs(type.line), Qt::ToolTipRole);
            if (m_depositOnly && type.name == "deposit") m_type->setCurrentIndex(m_type->count() - 1);
        }
    });
}

void NewPaymentDialog::shorten(bool deposit) {
    m_depositOnly = deposit;
    m_fee->clear();
    for (QWidget* field : std::initializer_list<QWidget*>{m_type, m_fee, m_feeTo, m_payeeName, m_day, m_repeat, m_protocol}) field->setVisible(false);
    findChild<QWidget*>(QStringLiteral("newPayment.file"))->hide();
    setHeading(deposit ? tr("Fund an account") : tr("Make the first payment"));
    m_reference->setText(QLatin1String(deposit ? "FIRST-DEPOSIT" : "FIRST-PAYMENT"));
    // Among more than two accounts, the user must choose. Without a payer, a deposit cannot be sent as a transfer before its type is loaded.
    const bool obvious = m_accounts.size() == 2;
    const int richer = obvious && m_accounts[1].available_minor() > m_accounts[0].available_minor() ? 1 : 0;
    m_from->setCurrentIndex(obvious && !deposit ? richer : -1);
    m_to->setCurrentIndex(!obvious ? -1 : deposit ? 0 : 1 - richer);
    m_from->setVisible(!deposit);
    if (obvious) m_amount->setFocus();
    review();
    const QPoint centre = geometry().center();
    fitHeight();
    move(pos() + centre - geometry().center());
}

const client::PaymentType* NewPaymentDialog::type() const {
    const int i = m_type->currentIndex() - 1;
    return i >= 0 && static_cast<std::size_t>(i) < m_types.size() ? &m_types[static_cast<std::size_t>(i)] : nullptr;
}

// A withdrawal comes from a wallet, a top-up goes to one. What fits already stays.
void NewPaymentDialog::proposeWallet() {
    if (!m_context.session->isPractice()) return;
    if (!type() || (type()->name != "withdraw" && type()->name != "top-up")) return;
    QComboBox *walletBox = m_to, *otherBox = m_from;
    if (type()->name == "withdraw") std::swap(walletBox, otherBox);
    const view::AccountRow here = chosen(walletBox), there = chosen(otherBox);
    const auto same = [](const view::AccountRow& a, const view::AccountRow& b) { return a.node == b.node && a.account == b.account; };
    const auto chooseBest = [this](QComboBox* box, const auto& worth) {  // 0: it does not fit
        const auto best = std::max_element(m_accounts.begin(), m_accounts.end(), [&](const auto& a, const auto& b) { return worth(a) < worth(b); });
        if (best == m_accounts.end() || worth(*best) == 0) return false;
        box->setCurrentIndex(box->findData(static_cast<int>(best - m_accounts.begin())));
        return true;
    };
    const auto selected = [this](const view::AccountRow& row) { return row.node == m_context.selection->node() && row.account == m_context.selection->account().toStdString(); };
    if (!chooseBest(walletBox, [&](const view::AccountRow& row) {
            return !isUsableWallet(row) ? 0 : selected(row) ? 5 : same(row, here) ? 4 : same(row, there) ? 3 : row.state == events::AccountState::open ? 2 : 1;
        }))
        return;
    const view::AccountRow wallet = chosen(walletBox);
    chooseBest(otherBox, [&](const view::AccountRow& row) {
        if (row.kind != events::AccountKind::current || row.currency != wallet.currency || row.state != events::AccountState::open) return 0;
        return row.holder == wallet.holder ? 5 : same(row, there) && same(wallet, here) ? 4 : same(row, here) && same(wallet, there) ? 3 : row.node == wallet.node ? 2 : 1;
    });
}

// Refusing is for the participant: what is known here may be a moment old.
QString NewPaymentDialog::warning(const PaymentDraft& draft) const {
    using State = events::AccountState;
    const auto* other = type();
    const auto stopped = [](const view::AccountRow& row) {
        return tr("The account of %1 is marked \"%2\": the bank will probably vote NO.").arg(qs(row.holder), feed::localized(base::term(events::word(row.state))));
    };
    const auto takesNothing = [](const view::AccountRow& row) { return row.state != State::open && row.state != State::no_payments_out; };
    if (!m_from->isHidden() && draft.from.state != State::open) return stopped(draft.from);
    if (!m_to->isHidden() && takesNothing(draft.to)) return stopped(draft.to);
    if (draft.feeMinor > 0 && takesNothing(draft.fee)) return stopped(draft.fee);
    if (other && other->name == "withdraw" && draft.from.kind != events::AccountKind::wallet) return tr("A withdrawal must come from a wallet account.");
    if (other && other->name == "top-up" && draft.to.kind != events::AccountKind::wallet) return tr("A top-up must go to a wallet account.");
    return {};
}

void NewPaymentDialog::showType() {
    proposeWallet();
    const auto* chosen = type();
    m_from->setVisible(!chosen || chosen->asks_payer);
    m_to->setVisible(!chosen || chosen->asks_payee);
    m_payeeName->setVisible(!m_to->isHidden() && !m_type->isHidden());
    m_fee->setVisible(!chosen);  // the type says what it costs
    m_feeTo->setVisible(!chosen);
    std::size_t legs = transfer_legs;
    bool reserves = false;
    if (chosen)
        if (const auto read = timeline::readType(*chosen)) {
            legs = read->legs.size();
            reserves = read->reserves();
        }
    m_expires->setVisible(reserves);
    findChild<timeline::LegsPreview*>()->keepRoomFor(legs);
    review();
    fitHeight();
}

void NewPaymentDialog::showNameCheck() {
    const view::AccountRow payee = chosen(m_to);
    const std::string name = m_payeeName->text().trimmed().toStdString();
    const QString results[] = {tr("Not checked: the account's holder is unknown."), tr("Match."),
                               tr("Close match: the account belongs to %1.").arg(qs(payee.holder)),
                               tr("No match: the account belongs to %1.").arg(qs(payee.holder))};
    const auto result = statements::check_name(name, isExternal(m_to) ? std::string() : payee.holder);
    m_nameCheck->setText(name.empty() || payee.account.empty() ? QString() : results[static_cast<std::size_t>(result)]);
    m_nameCheck->setVisible(!m_payeeName->isHidden());
}

void NewPaymentDialog::review() {
    showNameCheck();
    QString problem;
    for (auto* box : {m_from, m_to, m_feeTo})
        if (problem.isEmpty() && !box->isHidden() && box->unfinished()) problem = tr("%1: no account matches \"%2\". Select one from "
                                                                                     "the list.").arg(box->accessibleName(), box->currentText());
    for (const auto* box : {m_from, m_to})
        if (problem.isEmpty() && !m_accounts.empty() && !box->isHidden() && box->currentIndex() < 0) problem = tr("%1: select an account.").arg(box->accessibleName());
    showExternalFields();
    if (problem.isEmpty()) problem = externalProblem();
    const auto* other = type();
    PaymentDraft draft{chosen(m_from), chosen(m_to), chosen(m_feeTo), 0, 0, m_reference->text().trimmed().toStdString(), m_day->later()};
    const auto read = [&](QLineEdit* edit, std::int64_t& minor, const QString& what) {
        const std::string text = edit->text().trimmed().toStdString();
        if (text.empty()) return;
        const auto amount = base::typed_amount(text, draft.from.currency);
        if (amount.ok()) minor = amount->minor;
        else if (problem.isEmpty()) problem = tr("%1: %2").arg(what, feed::localized(amount.error().message));
    };
    if (other && !other->asks_payer) draft.from.currency = draft.to.currency;
    read(m_amount, draft.amountMinor, tr("Amount"));
    if (!other) read(m_fee, draft.feeMinor, tr("Fee"));
    std::int64_t expiresNs = 0;
    if (const QString typed = m_expires->text().trimmed(); !m_expires->isHidden() && !typed.isEmpty()) {
        const auto expiry = view::read_due(typed.toStdString(), QDateTime::currentMSecsSinceEpoch() * 1'000'000, feed::clockOf(m_context.session->zone()));
        if (expiry.ok() && *expiry > 0) expiresNs = *expiry;
        else if (problem.isEmpty()) problem = tr("Expires: enter a time in the future, such as 7d or tomorrow 9:00.");
    }
    base::Result<events::Payment> payment = base::invalid_argument({});
    events::Payment withLegs;
    if (problem.isEmpty()) {
        if (m_accounts.empty()) problem = tr("No accounts yet. Open or import some in Money.");
        else if (m_amount->text().trimmed().isEmpty()) problem = tr("Enter an amount.");
        else {
            payment = other ? paymentOf(draft, *other, m_context.feed->newest(), m_key) : paymentOf(draft, m_context.feed->newest(), m_key);
            if (payment.ok()) payment->expires_at_ns = expiresNs;
            if (payment.ok() && (payment->recurrence = m_repeat->series())) payment->execution_date = m_day->date().toString(Qt::ISODate).toStdString();
            const auto filled = payment.ok() && other ? filledIn(*payment, draft, *other) : payment;
            if (filled.ok()) withLegs = *filled;
            if (!filled.ok()) problem = feed::errorText(filled.error());
            else if (draft.reference.empty()) problem = tr("Enter a reference.");
        }
    }
    findChild<timeline::LegsPreview*>()->showLegs(withLegs);
    const auto& currency = draft.from.currency;
    QString sum;  // as it was understood
    if (draft.amountMinor > 0 && !currency.empty()) {
        sum = feed::amountText(draft.amountMinor, currency);
        if (draft.feeMinor > 0) sum = tr("%1 = %2 to the creditor + %3 fee").arg(sum, feed::amountText(draft.amountMinor - draft.feeMinor, currency), feed::amountText(draft.feeMinor, currency));
    }
    if (other && !withLegs.legs.empty()) {
        const std::int64_t fees = timeline::feesOf(withLegs);
        sum = fees == 0 ? tr("No fees.") : tr("Total fees: %1.").arg(feed::amountText(fees, withLegs.amount.currency));
    }
    m_sum->setText(sum);
    QString warned = warning(draft);
    // Refused for want of money is for the participant to say: the balance here may be a moment old.
    if (warned.isEmpty() && problem.isEmpty() && !isExternal(m_from) && draft.day.empty() && (!other || other->asks_payer) && events::has_floor(draft.from.kind) && draft.amountMinor > draft.from.available_minor())
        warned = tr("%1 has %2 available: the bank will probably vote NO.").arg(qs(draft.from.holder), feed::amountText(draft.from.available_minor(), currency));
    if (warned.isEmpty() && !other && !m_fee->text().isEmpty() && m_fee->text() == m_fee->property("proposed").toString())
        warned = tr("A fee is proposed so that the armed fault is shown with three banks.");
    const bool real = !m_context.session->isPractice();
    setActButton(m_repeat->series() ? tr("Create the standing order") : !draft.day.empty() ? tr("Schedule for %1").arg(feed::dayText(draft.day)) : other ? feed::localized(types::title(other->name)) : tr("Pay"), real);
    showResult({});
    setHint(real ? (warned + u' ' + tr("To pay, press Ctrl+Enter or click the button. Enter does not pay.")).trimmed() : warned);
    setBlockedWhy(problem.isEmpty() ? problem : (warned + u' ' + problem).trimmed());
    if (!warned.isEmpty()) noteLabel()->setInk(widgets::Ink::Text);
    actButton()->setProperty("payment", payment.ok() && problem.isEmpty() ? QVariant::fromValue(std::make_shared<events::Payment>(*payment)) : QVariant());
}

void NewPaymentDialog::submit() {
    const auto payment = actButton()->property("payment").value<std::shared_ptr<events::Payment>>();
    if (!payment) return;
    payment->by = m_context.session->actor();
    const std::string name = m_payeeName->text().trimmed().toStdString(), holder = chosen(m_to).holder;
    if (m_payeeName->isHidden() || isExternal(m_to) || statements::check_name(name, holder) != statements::NameCheck::no_match) return send(payment, {});
    feed::askDoubt(m_context, {base::DoubtKind::other_name, statements::other_name_text(name, holder)}, this, [this, payment] { send(payment, {}); });
}

void NewPaymentDialog::send(const std::shared_ptr<events::Payment>& payment, const std::string& answered) {
    showResult({});
    setBusy(true, tr("Paying"));
    std::optional<events::ProtocolChoice> protocol;
    if (const QString chosen = m_protocol->currentData().toString(); !chosen.isEmpty()) protocol = events::ProtocolChoice{chosen.toStdString(), m_usual.cooperative};
    m_context.executor->run(this, tr("pay"), [payment, protocol, answered](client::OperatorClient& c) {
                                return feed::sendNoted<client::SubmitReply>(c, {client::request_text(*payment), payment->idempotency_key, {}, answered},
                                    [&] { return c.submit(*payment, protocol, client::Wait::none); }, [](const auto&) { return true; });
                            },
                            [this, payment](const base::Result<feed::Noted<client::SubmitReply>>& noted) {
                                setBusy(false);
                                if (!noted.ok()) return showResult(feed::errorText(noted.error()), true);
                                if (const std::string key = noted->earlier; !key.empty())
                                    return feed::askDoubt(m_context, client::unfinished_request(key), this, [this, payment, key] { send(payment, key); });
                                const client::SubmitReply* answer = &noted->reply;
                                if (answer->xid.empty() && answer->outcome == events::Outcome::abort)
                                    return showResult(feed::errorText(base::failed_precondition(answer->text)), true);
                                if (answer->held) {
                                    emit heldForReview(qs(events::best_reference(*payment)));
                                } else if (answer->parked_until.empty()) {
                                    m_context.selection->selectPayment(answer->xid);
                                    emit submitted(answer->xid);
                                } else {
                                    emit scheduled(qs(payment->refs.reference), feed::dayText(answer->parked_until));
                                }
                                accept();
                            });
}

}  // namespace indoubt::console::shell
