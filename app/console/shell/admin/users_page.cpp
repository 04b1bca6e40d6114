// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/admin/users_page.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QFormLayout>
#include <QLineEdit>
#include <algorithm>

#include "base/written_amount.h"
#include "client/api/application_calls.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "shell/admin/application_dialog.h"
#include "shell/admin/user_dialog.h"

namespace indoubt::console::shell {

using feed::qs;

namespace {

QString permissionsText(const view::Person& person) {
    QStringList may;
    if (person.act) may << UsersPage::tr("act");
    if (person.resolve) may << UsersPage::tr("resolve");
    if (person.submit) may << UsersPage::tr("submit");
    if (person.accounts) may << UsersPage::tr("accounts");
    if (person.publish) may << UsersPage::tr("publish");
    if (person.approve) may << UsersPage::tr("approve");
    if (person.administer) may << UsersPage::tr("administer");
    return may.isEmpty() ? UsersPage::tr("view") : feed::listed(may);
}

QString limitText(const events::Amount& limit) { return feed::amountText(limit.minor, limit.currency); }

class ThresholdDialog : public feed::JobDialog {
    Q_DECLARE_TR_FUNCTIONS(ThresholdDialog)
  public:
    ThresholdDialog(const feed::Context& context, QWidget* parent)
        : JobDialog(context, "thresholdDialog", tr("Set the approval threshold"), Scope::OpenCluster, parent) {
        form()->addRow(addWords(tr("A second user must approve a forced outcome above this amount. Each currency has its own threshold.")));
        m_amount = addLine("", tr("Approval above"), tr("empty: no approval required"));
        m_amount->setObjectName(QStringLiteral("secondAbove"));
        m_currency = addLine("", tr("Currency"));
        m_currency->setObjectName(QStringLiteral("secondCurrency"));
        m_currency->setMaxLength(3);
        putSideBySide({m_amount, m_currency});
        m_reason = addLine("", tr("Reason"), tr("optional"));
        m_reason->setObjectName(QStringLiteral("secondReason"));
        m_reason->setMaxLength(120);  // 500 bytes in any script
        const auto& limits = context.session->people().second_above;
        const events::Amount now = limits.empty() ? events::Amount{-1, base::Currency::of("EUR")} : limits.front();
        m_currency->setText(qs(now.currency.code()));
        if (now.minor >= 0) m_amount->setText(qs(base::decimal_text(now.minor, now.currency.minor_digits())));
        setActButton(tr("Set threshold"));
        actButton()->setObjectName(QStringLiteral("secondSet"));
        for (const QLineEdit* field : {m_amount, m_currency}) connect(field, &QLineEdit::textChanged, this, [this] { checkInput(); });
        connect(this, &DialogFrame::acted, this, [this] { save(); });
        checkInput();
    }

  private:
    void checkInput() {
        const auto currency = base::Currency::parse(m_currency->text().trimmed().toUpper().toStdString());
        if (!currency) return setBlockedWhy(feed::localized(currency.error().message), m_currency);
        const std::string amount = typed(m_amount);
        const auto wanted =
            amount.empty() ? base::Result<events::Amount>(events::Amount{-1, *currency}) : base::typed_amount(amount, *currency);
        if (!wanted) return setBlockedWhy(feed::localized(wanted.error().message), m_amount);
        m_wanted = *wanted;
        const auto& limits = context().session->people().second_above;
        const auto now = std::ranges::find(limits, *currency, &events::Amount::currency);
        const bool holds = now == limits.end() ? m_wanted.minor < 0 : *now == m_wanted;
        setBlockedWhy(holds ? tr("This is the current setting.") : QString());
    }
    void save() {
        const view::UserChange order{
            view::UserChange::Change::second, {}, m_wanted, context().session->actor(), typed(m_reason), feed::newKey()};
        const auto change = [order](client::OperatorClient& client) -> base::Result<view::Users> {
            if (auto done = client.change_users(order); !done) return done.error();
            return client.people();
        };
        call(tr("Saving..."), change, [this](const view::Users& users) {
            context().session->setUsers(users);
            accept();
        });
    }

    QLineEdit *m_amount, *m_currency, *m_reason;
    events::Amount m_wanted;  // A negative amount disables approval for its currency.
};

}  // namespace

UsersPage::UsersPage(const feed::Context& context, QWidget* parent) : AdminPage(context, "usersPage", parent) {
    addHead(tr("Users"));
    addUserButton(UserDialog::Change::add, "users.add", tr("Add a user..."));
    addUserButton(UserDialog::Change::set, "users.set", tr("Change permissions..."));
    addUserButton(UserDialog::Change::token, "users.token", tr("Replace the token..."));
    addUserButton(UserDialog::Change::remove, "users.remove", tr("Remove the user..."));
    m_users = addList("peopleTable", tr("Users and their permissions"),
                      {{"person", tr("user"), 220}, {"may", tr("permissions"), 380}, {"state", tr("state"), -1}});
    addApplications();
    addHead(tr("Four-eyes approval"));
    const auto set = [this] { (new ThresholdDialog(this->context(), window()))->open(); };
    addButton(QStringLiteral("users.threshold"), tr("Set threshold..."), set, [this] { return whyNotAdminister(); });
    m_limits = addWords("peopleLimits");
}

void UsersPage::addUserButton(view::UserChange::Change change, const char* name, const QString& text) {
    const bool adds = change == UserDialog::Change::add;
    const auto open = [this, change, adds] {
        auto* dialog = new UserDialog(context(), change, adds ? view::Person{} : *selectedUser(), window());
        connect(dialog, &UserDialog::saved, this, [this] { m_poller.replace(); });
        dialog->open();
    };
    addButton(QLatin1String(name), text, open, [this, adds] {
        const QString why = whyNotAdminister();
        return !why.isEmpty() || adds || selectedUser() ? why : tr("Select a user first");
    });
}

const view::Person* UsersPage::selectedUser() const {
    const auto& users = context().session->people().people;
    const auto found = std::ranges::find(users, m_users.selected().toStdString(), &view::Person::name);
    return found == users.end() ? nullptr : &*found;
}

void UsersPage::refresh() {
    if (!context().session->people().people.empty()) m_poller.poll();
    m_applicationPoller.poll();
    showUsers();
}

void UsersPage::readInvitations() {
    context().executor->run(this, {}, &client::open_invitations, m_poller.call([this](const base::Result<client::OpenInvitations>& open) {
        m_invitations = open ? std::optional(*open) : std::nullopt;
        showUsers();
    }));
}

widgets::Cell UsersPage::stateOf(const view::Person& user) const {
    if (!m_invitations) return {tr("unknown"), widgets::Tone::Muted};
    const auto open = m_invitations->find(user.name);
    if (open == m_invitations->end()) return {tr("has access")};
    const QDateTime end = QDateTime::fromMSecsSinceEpoch(open->second / 1'000'000);
    if (end <= QDateTime::currentDateTime()) return {tr("invitation expired"), widgets::Tone::Text, theme::Glyph::Lost};
    return {.text = tr("invited"), .glyph = theme::Glyph::Clock, .tail = tr("expires %1").arg(end.date().toString(Qt::ISODate))};
}

void UsersPage::showUsers() {
    const view::Users& people = context().session->people();
    QList<widgets::CellRow> rows{{{{tr("cluster owner")}, {tr("all")}, {tr("has access")}}}};
    for (const auto& person : people.people)
        rows << widgets::CellRow{{{qs(person.name)}, {permissionsText(person)}, stateOf(person)}, {}, feed::exact(person.name)};
    m_users.rows->setRows(rows);
    QStringList limits;
    for (const auto& limit : people.second_above) limits << limitText(limit);
    m_limits->setText(
        limits.isEmpty()
            ? tr("Four-eyes approval is off: any user with the resolve or act permission can force an outcome of any amount.")
            : tr("Forced outcomes above %1 require four-eyes approval. Other currencies require none.").arg(feed::listed(limits)));
}

void UsersPage::addApplications() {
    using Change = ApplicationDialog::Change;
    m_applicationsHead = addHead(tr("Applications"));
    const auto addChange = [this](Change change, const char* name, const QString& text) {
        const bool adds = change == Change::add;
        const auto open = [this, change, adds] {
            auto* dialog = new ApplicationDialog(context(), change, adds ? rpcs::Application{} : *selectedApplication(), window());
            connect(dialog, &ApplicationDialog::saved, this, [this] { m_applicationPoller.replace(); });
            dialog->open();
        };
        addButton(QLatin1String(name), text, open, [this, adds] {
            const QString why = whyNotAdminister();
            return !why.isEmpty() || adds || selectedApplication() ? why : tr("Select an application first");
        });
    };
    addChange(Change::add, "applications.add", tr("Add an application..."));
    addChange(Change::set, "applications.set", tr("Change the application..."));
    addChange(Change::token, "applications.token", tr("Replace the token..."));
    addChange(Change::remove, "applications.remove", tr("Remove the application..."));
    m_applications = addList("applicationsTable", tr("Applications"),
                             {{"name", tr("application"), 220},
                              {"role", tr("role"), 110},
                              {"limit", tr("per payment"), 135, Qt::AlignRight},
                              {"daily", tr("per day"), 135, Qt::AlignRight},
                              {"rate", tr("calls a second"), 120, Qt::AlignRight},
                              {"accounts", tr("accounts"), -1}});
    m_noApplications = new widgets::EmptyState(m_applications.table->viewport());
    m_noApplications->setObjectName(QStringLiteral("applications.empty"));
    m_noApplications->followParent(8, 90);
    m_noApplications->hide();
}

const rpcs::Application* UsersPage::selectedApplication() const {
    const auto found = std::ranges::find(m_knownApplications, m_applications.selected().toStdString(), &rpcs::Application::name);
    return found == m_knownApplications.end() ? nullptr : &*found;
}

void UsersPage::readApplications() {
    context().executor->run(this, {}, &client::list_applications,
                            m_applicationPoller.call([this](const base::Result<std::vector<rpcs::Application>>& answer) {
                                if (answer) m_knownApplications = *answer;
                                showApplications(answer ? QString() : feed::errorText(answer.error()));
                            }));
}

void UsersPage::showApplications(const QString& problem) {
    const auto limitCell = [](const events::Amount& limit) {
        return limit.currency.empty() ? widgets::Cell{tr("no limit"), widgets::Tone::Muted} : widgets::Cell{limitText(limit)};
    };
    QList<widgets::CellRow> rows;
    for (const rpcs::Application& each : m_knownApplications) {
        QStringList accounts;
        for (const std::string& name : client::account_names(each)) accounts << qs(name);
        const QString role = each.role == rpcs::Application::Role::pay ? tr("pays") : tr("collects");
        rows << widgets::CellRow{
            {{qs(each.name)}, {role}, limitCell(each.limit), limitCell(each.daily), {feed::countText(each.rate)}, {feed::listed(accounts)}},
            {},
            feed::exact(each.name)};
    }
    m_applications.rows->setRows(rows);
    m_applicationsHead->setRemark(problem.isEmpty() || rows.isEmpty() ? QString() : tr("last known state; cannot refresh"));
    m_noApplications->setVisible(rows.isEmpty());
    if (problem.isEmpty())
        m_noApplications->setText(tr("No applications."),
                                  tr("An application's token opens only its own accounts, such as those of a shop."));
    else
        m_noApplications->setText(tr("Cannot list the applications."), problem);
    showButtons();
}

}  // namespace indoubt::console::shell
