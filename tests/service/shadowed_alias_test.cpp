// SPDX-License-Identifier: GPL-3.0-or-later
// Earlier versions could open an account under another account's alias. Payments to that name must not reach it silently.
#include "service/fake_host.h"
#include "service/payments/account_resolver.h"
#include "support/test_main.h"

using namespace indoubt;

class ShadowedAliasTest : public QObject {
    Q_OBJECT
    // Where a payment to the alias of WALLET-7 at B goes while `node` has an account of that name.
    static QString destination(const char* node, events::AccountState state, const std::string& follows = "") {
        const std::string alias = "mail:noor@example.org";
        const base::Amount amount{500, base::Currency::of("EUR")};
        const auto delivered = [](const char* at, const std::string& account, const std::string& aliases, events::AccountState now) {
            events::Event event = tests::opened(at, account.c_str());
            auto record = std::make_shared<events::Record>(*event.record());
            record->accounts.front().aliases = aliases;
            record->accounts.front().state = now;
            event.payload = events::RecordPtr(std::move(record));
            return event;
        };
        view::View view;
        view.fold(delivered("A", "PAYER-1", "", events::AccountState::open));
        view.fold(delivered("B", "WALLET-7", alias, events::AccountState::open));
        view.fold(delivered(node, alias, "", state));
        auto payment = std::make_shared<events::Payment>();
        payment->follows = follows;
        payment->legs = {{base::NodeId::of("A"), events::LegKind::debit, "PAYER-1", amount},
                         {base::NodeId::of(node), events::LegKind::credit, alias, amount}};
        const auto named = operators::name_accounts(view, {}, payment);
        if (!named) return QString::fromStdString(named.error().message);
        const events::Leg& credit = named->payment->legs.back();
        return QString::fromStdString(credit.node.name() + " " + credit.account);
    }

  private slots:
    void the_name_is_rejected_until_the_account_is_closed() {
        for (const char* node : {"B", "C"}) {
            const QString error = destination(node, events::AccountState::open);
            QVERIFY2(error.contains("account close mail:noor@example.org --to WALLET-7"), qPrintable(error));
            QCOMPARE(destination(node, events::AccountState::closed), QString("B WALLET-7"));
        }
    }

    void its_money_can_be_moved_by_closing_it_or_by_a_follow_up() {
        QCOMPARE(destination("C", events::AccountState::closing), QString("C mail:noor@example.org"));
        QCOMPARE(destination("C", events::AccountState::open, "GIFT-2"), QString("C mail:noor@example.org"));
    }
};

INDOUBT_TEST(ShadowedAliasTest);
#include "shadowed_alias_test.moc"
