// SPDX-License-Identifier: GPL-3.0-or-later
// The console shows no balance for external accounts, and offers only actions that work there.
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QtTest>

#include "console/places/timeline/timeline_scenes.h"
#include "places/desk/advice_words.h"
#include "places/desk/case_facts.h"
#include "places/log/facts.h"
#include "places/money/money_place.h"
#include "shell/dialogs/new_payment_dialog.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/data_table.h"
#include "view/advice/evidence.h"
#include "view/external/external_script.h"

namespace indoubt::tests {

class ExternalAccountsConsoleTest : public QObject {
    Q_OBJECT

    static console::desk::AdviceWords adviceFor(const ExternalScript& s) {
        const auto view = fold(s.log);
        return console::desk::wordsOf(view, *view.find(s.id), advice::advise(view, *view.find(s.id)), true);
    }
    static QStringList actions(const ExternalScript& s) {
        QStringList labels;
        for (const auto& action : adviceFor(s).actions) labels << action.label;
        return labels;
    }

  private slots:
    void initTestCase() { console::theme::Theme::install(*qApp, console::theme::ThemeChoice::Light); }

    void a_failed_booking_shows_its_error_as_text_and_offers_no_delivery() {
        ExternalScript s;
        s.fail_booking("<b>disk</b> full");
        QCOMPARE(actions(s), QStringList({"Notify me when resolved", "Show log record"}));
        QVERIFY(adviceFor(s).reason.html().contains("&lt;b&gt;disk"));
    }

    void damage_is_compensated_or_forgotten() {
        ExternalScript s;
        s.roll_back_by_hand();
        s.commit_with_damage();
        QCOMPARE(actions(s), QStringList({"Close as paid...", "Compensate at A...", "Forget the branch at A"}));
    }

    void the_preview_shows_changes_instead_of_balances() {
        ExternalScript s;
        s.wait_for_lock("locked");
        const auto view = fold(s.log);
        const auto what = console::desk::whatIf(view, *view.find(s.id), std::nullopt);
        QVERIFY(what.unable.empty());
        const auto cells = console::desk::whatIfRows(what).first().cells;
        QCOMPARE(QStringList({cells[1].text, cells[2].text, cells[3].text}), QStringList({"external", "falls by 120.00", "unchanged"}));
    }

    void the_log_shows_no_balance() {
        ExternalScript s;
        events::Note note;
        note.topic = events::NoteTopic::external_account;
        note.amount = s.pay->amount;
        s.note(EventKind::apply, s.A, s.id, note);
        QVERIFY(!console::log::detailText(s.log.back(), nullptr).contains("balance"));
    }

    void money_from_an_external_account_is_not_a_difference() {
        ExternalScript s;
        s.commit(s.id, s.pay);
        Surroundings all;
        all.show({s.log, s.id, 0});
        console::money::MoneyPlace place(all.context());
        place.show();
        place.activate();
        const auto* sums = place.findChild<console::widgets::DataTable*>("sumsTable")->model();
        QTRY_COMPARE_WITH_TIMEOUT(sums->index(0, 5).data().toString(), "not checked", 60'000);
        QCOMPARE(sums->index(0, 4).data().toString(), "unknown");
        QVERIFY(place.findChild<QLabel*>("externalAccounts")->text().contains(ExternalScript::address));
    }

    void a_new_payment_names_an_external_account() {
        ExternalScript s;
        Surroundings all;
        all.show({s.log, {}, 0});
        console::shell::NewPaymentDialog dialog(all.context(), {"2pc-pa"}, nullptr);
        const auto box = [&](const QString& name) { return dialog.findChild<QComboBox*>("newPayment." + name); };
        const auto write = [&](const QString& name, const char* text) {
            dialog.findChild<QLineEdit*>("newPayment." + name)->setText(text);
        };
        const auto problem = [&] { return dialog.findChild<QLabel*>("newPayment.problem")->text(); };
        const auto payment = [&] {
            return dialog.findChild<QPushButton*>("newPayment.pay")->property("payment").value<std::shared_ptr<events::Payment>>();
        };
        const int external = box("from")->findText("external account", Qt::MatchContains);
        box("from")->setCurrentIndex(external);
        box("to")->setCurrentIndex(box("to")->findText("Sakura", Qt::MatchContains));
        write("amount", "5");
        write("reference", "EXT-1");
        QCOMPARE(problem(), "Enter the name of the account at A.");
        write("from.external", " alice ");
        QCOMPARE(problem(), "");
        QVERIFY((payment()->legs.front() == events::Leg{s.A, events::LegKind::debit, "alice", {5, base::Currency::of("JPY")}}));

        box("to")->setCurrentIndex(external);
        write("to.external", "bob");
        write("currency", "x");
        QVERIFY(!payment());
        write("currency", "usd");
        QVERIFY((payment()->legs.back() == events::Leg{s.A, events::LegKind::credit, "bob", {500, base::Currency::of("USD")}}));

        box("protocol")->setCurrentIndex(box("protocol")->findData("2pc-pc"));
        QVERIFY2(!payment() && problem().contains("does not acknowledge commits"), qPrintable(problem()));
    }
};

INDOUBT_TEST(ExternalAccountsConsoleTest);

}  // namespace indoubt::tests

#include "external_accounts_console_test.moc"
