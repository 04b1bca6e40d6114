// SPDX-License-Identifier: GPL-3.0-or-later
// An account's special settings: in its description, in the fold and in searches.
#include "view/fold/accounts/account_line.h"
#include "support/test_main.h"
#include "view/filter/account_words.h"
#include "view/fold/accounts/account_choice.h"
#include "view/script.h"

using namespace indoubt;
using base::Currency;
using events::AccountKind;
using events::AccountState;

class AccountLineTest : public QObject {
    Q_OBJECT
    static events::AccountLine wallet() {
        events::AccountLine line{"W-1", "Mara Lindholm", Currency::of("EUR"), 10'000, -1};
        line.kind = AccountKind::wallet;
        line.ceiling_minor = 100'000;
        line.aliases = "phone:+4940123 card:4471";
        return line;
    }
    static void append(tests::Script& script, events::RecordKind kind, const events::AccountLine& line, const std::string& text = {}) {
        events::Record record;
        record.kind = kind;
        record.text = text;
        record.accounts = {line};
        script.append(script.A, record);
        script.sync(script.A);
    }

  private slots:
    void the_description_lists_only_special_settings() {
        events::AccountLine line{"A-1", "Mara", Currency::of("EUR"), 0, -1};
        QCOMPARE(view::settings_words(line), std::string("debits wait only where money is short"));
        line.state = AccountState::frozen;
        line.floor_minor = -50'000;
        line.day_limit_minor = 20'000;
        QCOMPARE(view::settings_words(line), std::string("frozen; credit line 500.00 EUR; pays at most 200.00 EUR a day"));
    }
    void a_row_round_trips_all_fields_of_its_records() {
        tests::Script script;
        append(script, events::RecordKind::account, wallet());
        events::AccountLine changed = wallet();
        changed.state = AccountState::no_payments_out;
        changed.floor_minor = -700;
        append(script, events::RecordKind::account_set, changed, "W-1");
        const view::View view = tests::fold(script.log);
        const auto row = view.account(script.A, "W-1");
        QVERIFY(row && view::line_of(*row) == changed);
        QCOMPARE(row->available_minor(), std::int64_t{10'700});
    }
    void an_alias_finds_the_account_that_has_it_now() {
        tests::Script script;
        append(script, events::RecordKind::account, wallet());
        QCOMPARE(view::accounts_of(tests::fold(script.log), {}, "card:4471").size(), std::size_t{1});
        QVERIFY(view::accounts_of(tests::fold(script.log), script.B, "card:4471").empty());
        events::AccountLine changed = wallet();
        changed.aliases = "phone:+4940123";
        append(script, events::RecordKind::account_set, changed, "W-1");
        QVERIFY(view::accounts_of(tests::fold(script.log), {}, "card:4471").empty());
        QCOMPARE(view::accounts_of(tests::fold(script.log), {}, "phone:+4940123").size(), std::size_t{1});
    }
    void lists_can_be_filtered_by_state_and_kind() {
        view::AccountRow row;
        row.node = base::NodeId::of("A");
        row.account = "W-1";
        row.holder = "Mara";
        row.kind = AccountKind::wallet;
        row.state = AccountState::no_payments_out;
        const auto fits = [&](const char* words) { return view::AccountWords(words).fit(row); };
        QVERIFY(fits("kind:wallet") && fits("Kind:Wallet mara") && fits("state:frozen,no-payments-out") && fits("-state:open"));
        QVERIFY(!fits("kind:loan") && !fits("state:open") && !fits("kind:wallet velo") && !fits("state:nonsense"));
    }
};

INDOUBT_TEST(AccountLineTest);
#include "account_line_test.moc"
