// SPDX-License-Identifier: GPL-3.0-or-later
// A name is found however it is typed or stored: in searches, in filters and among accounts.
#include "support/test_main.h"
#include "view/filter/account_words.h"
#include "view/filter/filter.h"
#include "view/filter/search.h"
#include "view/script.h"

using namespace indoubt;
using namespace indoubt::tests;

class SpellingSearchTest : public QObject {
    Q_OBJECT

    static void rows(const QStringList& typed) {
        QTest::addColumn<QString>("stored");
        QTest::addColumn<QString>("typed");
        for (const char* stored : {"Jörg Müller", "Jo\u0308rg Mu\u0308ller", "Jörg\u00a0 Müller", "Ｊörg Müller"})
            for (const QString& one : typed) QTest::addRow("%s, %s", stored, qPrintable(one)) << QString::fromUtf8(stored) << one;
    }
    static view::View with_payer(const QString& name, base::Xid& xid) {
        Script s;
        const auto payment = std::make_shared<events::Payment>(*s.payment("INV-1", 12000));
        payment->debtor.name = name.toStdString();
        xid = s.xid(1);
        s.commit(xid, payment);
        s.commit(s.xid(2), s.payment("INV-2"));
        return fold(s.log);
    }

  private slots:
    void a_payment_is_found_data() {
        rows({"müller", "mu\u0308ller", "MULLER", "jörg muller", "muller 120", "120.00\u00a0EUR muller", "１２０ muller"});
    }
    void a_payment_is_found() {
        QFETCH(QString, stored);
        QFETCH(QString, typed);
        base::Xid xid;
        const view::View view = with_payer(stored, xid);
        QCOMPARE(view.search(typed.toStdString(), 10), std::vector<base::Xid>{xid});
        const auto filter = view::Filter::parse(view::SearchQuery::as_filter(typed.toStdString()));
        QVERIFY(filter.ok() && filter->matches(*view.find(xid), {&view, 0, 0, "", nullptr}));
    }

    void a_filter_finds_it_data() {
        rows({"party:müller", "party:mu\u0308ller", "party:muller", "party:Jorg*", "party:Jo\u0308rg*", "party:*ÜLLER",
              "party:\"jörg muller\"", "party:\"JÖRG  MÜLLER\"", "party:muller\u00a0state:committed", "muller",
              "party:muller\u3000ref:ＩＮＶ-1"});
    }
    void a_filter_finds_it() {
        QFETCH(QString, stored);
        QFETCH(QString, typed);
        base::Xid xid;
        const view::View view = with_payer(stored, xid);
        const auto filter = view::Filter::parse(typed.toStdString());
        QVERIFY2(filter.ok(), filter.ok() ? "" : filter.error().message.c_str());
        std::vector<base::Xid> found;
        for (std::size_t i = 0; i < view.size(); ++i)
            if (filter->matches(view.at(i), {&view, 0, 0, "", nullptr})) found.push_back(view.at(i).xid);
        QCOMPARE(found, std::vector<base::Xid>{xid});
    }

    // The index stores accounts without spaces and hyphens.
    void an_account_is_found_with_or_without_separators_data() {
        QTest::addColumn<QString>("account");
        QTest::addColumn<QString>("typed");
        for (const char* typed : {"lu28-9990", "LU28", "lu289990", "IBAN LU28-9990", "LU28-9990-0000-0047-1200", "*1200"})
            QTest::addRow("%s", typed) << "LU289990000000471200" << typed;
        for (const char* typed : {"12-3456", "3456-7", "12-3456-7"}) QTest::addRow("%s", typed) << "12-3456-7" << typed;
    }
    void an_account_is_found_with_or_without_separators() {
        QFETCH(QString, account);
        QFETCH(QString, typed);
        Script s;
        const auto payment = std::make_shared<events::Payment>(*s.payment("INV-1", 12000));
        payment->creditor.account = account.toStdString();
        s.commit(s.xid(1), payment);
        const view::View view = fold(s.log);
        const auto filter = view::Filter::parse("account:\"" + typed.toStdString() + "\"");
        QVERIFY(filter.ok() && filter->matches(view.at(0), {&view, 0, 0, "", nullptr}));
    }

    void an_account_is_found_by_its_holder_data() { rows({"müller", "mu\u0308ller", "MULLER", "muller jorg", "mul eur"}); }
    void an_account_is_found_by_its_holder() {
        QFETCH(QString, stored);
        QFETCH(QString, typed);
        view::AccountRow row;
        row.node = base::NodeId::of("B");
        row.account = "LU289990000000471200";
        row.holder = stored.toStdString();
        row.currency = base::Currency::of("EUR");
        QVERIFY(view::AccountWords(typed.toStdString()).fit(row));
        QVERIFY(!view::AccountWords("miller").fit(row));
    }
};

INDOUBT_TEST(SpellingSearchTest);
#include "spelling_search_test.moc"
