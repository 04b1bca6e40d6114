// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/dialogs/users_dialog.h"

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>
#include <algorithm>

#include "base/written_amount.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "shell/dialogs/user_dialog.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::shell {

using feed::qs;

namespace {

constexpr int users_at_once = 6;

QString permissionsText(const view::Person& person) {
    QStringList may;
    if (person.act) may << UsersDialog::tr("act");
    if (person.resolve) may << UsersDialog::tr("resolve");
    if (person.submit) may << UsersDialog::tr("submit");
    if (person.accounts) may << UsersDialog::tr("accounts");
    if (person.publish) may << UsersDialog::tr("publish");
    if (person.approve) may << UsersDialog::tr("approve");
    if (person.administer) may << UsersDialog::tr("administer");
    return may.isEmpty() ? UsersDialog::tr("view") : feed::listed(may);
}

QString limitText(const events::Amount& limit) { return feed::amountText(limit.minor, limit.currency); }

}  // namespace

UsersDialog::UsersDialog(const feed::Context& context, QWidget* parent)
    : DialogFrame(context.session->environment(), context.session->cluster(), tr("Users and permissions"), parent), m_context(context) {
    setObjectName(QStringLiteral("peopleDialog"));
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(680);
    m_users = new widgets::CellsModel({{"person", tr("user"), -1}, {"may", tr("permissions"), 240}}, this);
    m_table = new widgets::DataTable("peopleTable", tr("Users and their permissions"), m_users, this);
    body()->addWidget(m_table);
    addUserButtons();
    m_limits = addWords({});
    m_limits->setObjectName(QStringLiteral("peopleLimits"));
    beginRow();
    m_amount = addField(tr("Approval above"), false);
    m_amount->setObjectName(QStringLiteral("secondAbove"));
    m_amount->setPlaceholderText(tr("empty: no approval required"));
    m_currency = addField(tr("Currency"), false);
    m_currency->setObjectName(QStringLiteral("secondCurrency"));
    m_currency->setMaximumWidth(90);
    m_currency->setMaxLength(3);
    m_reason = addField(tr("Reason"), false);
    m_reason->setObjectName(QStringLiteral("secondReason"));
    m_reason->setMaxLength(120);  // 500 bytes in any script
    endRow();
    const auto& limits = context.session->people().second_above;
    const events::Amount now = limits.empty() ? events::Amount{-1, base::Currency::of("EUR")} : limits.front();
    m_currency->setText(qs(now.currency.code()));
    if (now.minor >= 0) m_amount->setText(qs(base::decimal_text(now.minor, now.currency.minor_digits())));
    setSafeButton(tr("Close"));
    setActButton(tr("Set threshold"));
    actButton()->setObjectName(QStringLiteral("secondSet"));
    showPeople();
    connect(m_amount, &QLineEdit::textChanged, this, &UsersDialog::review);
    connect(m_currency, &QLineEdit::textChanged, this, &UsersDialog::review);
    connect(context.session, &feed::Session::personChanged, this, &UsersDialog::showPeople);
    connect(context.feed, &feed::Feed::timeChanged, this, &UsersDialog::review);
    connect(this, &DialogFrame::acted, this, &UsersDialog::carryOut);
}

void UsersDialog::addUserButtons() {
    using Change = UserDialog::Change;
    auto* row = new QHBoxLayout;
    const std::initializer_list<std::tuple<Change, const char*, QString>> buttons{
        {Change::add, "users.add", tr("Add a user...")},
        {Change::set, "users.set", tr("Change permissions...")},
        {Change::token, "users.token", tr("Replace the token...")},
        {Change::remove, "users.remove", tr("Remove the user...")}};
    for (const auto& [change, name, text] : buttons) {
        auto* button = widgets::secondaryButton(text, this, true);
        button->setObjectName(QLatin1String(name));
        button->setAutoDefault(false);
        row->addWidget(button);
        m_buttons << button;
        connect(button, &QPushButton::clicked, this, [this, wanted = change] {
            const view::Person* user = selectedUser();
            if (wanted == Change::add || user)
                (new UserDialog(m_context, wanted, wanted == Change::add ? view::Person{} : *user, this))->open();
        });
    }
    row->addStretch();
    body()->addLayout(row);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentChanged, this, &UsersDialog::review);
}

const view::Person* UsersDialog::selectedUser() const {
    const auto& users = m_context.session->people().people;
    const auto found = std::ranges::find(users, m_users->keyAt(m_table->currentIndex().row()).toStdString(), &view::Person::name);
    return found == users.end() ? nullptr : &*found;
}

// Another user may change them meanwhile. Unsaved input is kept.
void UsersDialog::showPeople() {
    const view::Users& people = m_context.session->people();
    QList<widgets::CellRow> rows{{{{tr("cluster owner")}, {tr("all")}}}};
    for (const auto& person : people.people)
        rows << widgets::CellRow{{{qs(person.name)}, {permissionsText(person)}}, {}, feed::exact(person.name)};
    m_users->setRows(rows);
    m_table->setFixedHeight(theme::grid::tableHead + users_at_once * theme::grid::row + 1);
    QStringList limits;
    for (const auto& limit : people.second_above) limits << limitText(limit);
    m_limits->setText(
        limits.isEmpty()
            ? tr("Four-eyes approval is off: any user with the resolve or act permission can force an outcome of any amount.")
            : tr("Forced outcomes above %1 require four-eyes approval. Other currencies require none.").arg(feed::listed(limits)));
    review();
}

base::Result<events::Amount> UsersDialog::typed() const {
    const auto currency = base::Currency::parse(m_currency->text().trimmed().toUpper().toStdString());
    if (!currency) return currency.error();
    const std::string amount = m_amount->text().trimmed().toStdString();
    return amount.empty() ? base::Result<events::Amount>(events::Amount{-1, *currency}) : base::typed_amount(amount, *currency);
}

void UsersDialog::review() {
    const QString off = feed::whyNoOrder(m_context, &view::Person::administer);
    for (auto* field : {m_amount, m_currency, m_reason}) feed::allow(field, off);
    for (auto* button : std::as_const(m_buttons))
        feed::allow(button, !off.isEmpty() || button == m_buttons.first() || selectedUser() ? off : tr("Select a user first"));
    if (!off.isEmpty()) return setBlockedWhy(off);
    const auto wanted = typed();
    const bool known = base::Currency::parse(m_currency->text().trimmed().toUpper().toStdString()).ok();
    if (!wanted) return setBlockedWhy(feed::localized(wanted.error().message), known ? m_amount : m_currency);
    const auto& limits = m_context.session->people().second_above;
    const bool holds = wanted->minor < 0
                           ? std::none_of(limits.begin(), limits.end(), [&](const auto& one) { return one.currency == wanted->currency; })
                           : std::find(limits.begin(), limits.end(), *wanted) != limits.end();
    setBlockedWhy(holds ? tr("This is the current setting.") : QString());
}

void UsersDialog::carryOut() {
    const auto wanted = typed();
    if (!wanted) return;
    const view::UserChange order{view::UserChange::Change::second,
                                 {},
                                 *wanted,
                                 m_context.session->actor(),
                                 m_reason->text().trimmed().toStdString(),
                                 feed::newKey()};
    setBusy(true, tr("Saving..."));
    const auto change = [order](client::OperatorClient& c) -> base::Result<view::Users> {
        if (auto done = c.change_users(order); !done) return done.error();
        return c.people();
    };
    m_context.executor->run(this, windowTitle(), change, [this, limit = *wanted](const base::Result<view::Users>& people) {
        setBusy(false);
        if (!people.ok()) return setBlockedWhy(feed::errorText(people.error()));
        m_context.navigator->say(limit.minor < 0 ? tr("Forced outcomes in %1 no longer require approval.").arg(qs(limit.currency.code()))
                                                 : tr("Forced outcomes above %1 now require approval.").arg(limitText(limit)));
        m_context.session->setUsers(*people);
        accept();
    });
}

}  // namespace indoubt::console::shell
