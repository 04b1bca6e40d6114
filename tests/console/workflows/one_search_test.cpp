// SPDX-License-Identifier: GPL-3.0-or-later
// The palette and the Desk share one search: it puts the exact match first, orders near matches by closeness, and finds accounts.
#include <QLineEdit>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>
#include <random>

#include "console/support/barriers.h"
#include "console/support/delivered_history.h"
#include "console/support/painted_text.h"
#include "places/desk/queues_pane.h"
#include "shell/palette.h"
#include "shell/startup/parts.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/labels.h"

using namespace indoubt;

class OneSearchTest : public QObject {
    Q_OBJECT
    static constexpr std::int64_t day = 86'400'000'000'000;

    // Both searches over one history. With `inService`, only the service has the payments; otherwise only the console's view does.
    struct Searches {
        Searches(const tests::Script& script, bool inService) {
            parts.session.setZone(console::feed::Zone::Utc);
            if (inService) {
                service->fold(script.log);
                parts.executor.setClient(service);
            } else {
                parts.feed.setWallClock([now = script.now] { return now; });
                parts.feed.inject(script.log);
                QTRY_COMPARE(parts.feed.totalEvents(), script.log.size());
            }
            desk.resize(264, 648);
            desk.show();
            window.resize(900, 600);
            window.show();
            for (auto* provider : QList<console::widgets::PaletteProvider*>{&accounts, &payments, &near}) palette.addProvider(provider);
            connect(&payments, &console::shell::PaymentProvider::changed, &palette, &console::widgets::CommandPalette::refresh);
        }
        ~Searches() {
            service->slow = false;
            desk.hide();
        }
        // The references that the Desk lists. The palette must list the first twelve of them, in the same order.
        QStringList find(const QString& text) {
            desk.setFilter(text);
            const auto answered = [&] { return !payments.found(text).searching() && desk.model()->settled(); };
            if (!QTest::qWaitFor(answered, tests::wait_limit_ms)) return {"no answer"};
            QStringList references, onDesk, inPalette;
            for (int row = 0; row < desk.model()->rowCount(); ++row) {
                references << desk.model()->index(row, console::desk::QueueModel::Reference).data().toString();
                onDesk << QString::fromStdString(desk.model()->xidAt(row).text());
            }
            for (const auto& item : payments.search(text) + near.search(text).mid(1))
                if (item.enabled) inPalette << item.id;
            return inPalette == onDesk.mid(0, 12) ? references : QStringList{"the palette differs"};
        }
        void enter(bool onDesk, const QString& text) {
            if (onDesk)
                desk.setFilter(text);
            else
                palette.open(text);
            QTest::keyClick(onDesk ? desk.findChild<QLineEdit*>("deskFilter") : palette.findChild<QLineEdit*>(), Qt::Key_Return);
        }
        QString words() const { return desk.findChild<console::widgets::TextLabel*>("deskSearchWords")->text(); }

        std::shared_ptr<tests::DeliveredHistory> service = std::make_shared<tests::DeliveredHistory>(0);
        console::shell::Parts parts;
        console::desk::QueuesPane desk{parts.context, nullptr};
        console::shell::PaymentProvider payments{parts.context};
        console::shell::AccountProvider accounts{parts.context, payments};
        console::shell::NearMatchProvider near{parts.context, payments};
        QWidget window;
        console::widgets::CommandPalette palette{&window};
        QSignalSpy opened{&parts.navigator, &console::feed::Navigator::paymentRequested};
    };

    base::Xid pay(const QString& reference, const QString& payer, std::int64_t minor = 12'000, const char* type = "") {
        const std::string account =
            "ACC" + std::to_string(qHash(payer, 0) % 9) + QString(payer).remove(u' ').toUpper().left(3).toStdString();
        auto payment = std::make_shared<events::Payment>(*m_script.payment(reference.toStdString(), minor, 60, account));
        payment->debtor.name = payer.toStdString();
        payment->type = type;
        payment->idempotency_key = "k" + std::to_string(++m_count) + "k";
        m_script.commit(m_script.xid(m_count), payment);
        return m_script.xid(m_count);
    }
    static void bothFields() {
        QTest::addColumn<bool>("onDesk");
        QTest::newRow("palette") << false;
        QTest::newRow("Desk") << true;
    }
    tests::Script m_script;
    std::uint64_t m_count = 0;

  private slots:
    void initTestCase() { console::theme::Theme::install(*qApp, console::theme::ThemeChoice::Light); }
    void init() {
        QSettings().clear();
        m_script = {};
        m_count = 0;
    }

    void enter_before_the_answer_opens_an_old_exact_match_data() { bothFields(); }
    void enter_before_the_answer_opens_an_old_exact_match() {
        QFETCH(bool, onDesk);
        const base::Xid exact = pay("INV-2041", "Claire Lefevre");
        for (int i = 0; i < 250; ++i) pay(QString("INV-2041-%1A9").arg(i), "Hugo Schmit");
        Searches s(m_script, true);
        s.service->slow = true;
        s.enter(onDesk, "inv-2041");
        QTRY_VERIFY(s.service->asked > 0);
        s.service->slow = false;
        QTRY_COMPARE(s.opened.size(), 1);
        QCOMPARE(s.opened.front(), (QVariantList{"desk", QVariant::fromValue(exact)}));
    }

    void enter_before_the_answer_opens_no_payment_of_another_customer_data() { bothFields(); }
    void enter_before_the_answer_opens_no_payment_of_another_customer() {
        QFETCH(bool, onDesk);
        pay("INV-2041-1A9", "Hugo Schmit");
        pay("RENT-7", "Hugo Schmit");
        pay("RENT-7", "Claire Lefevre");
        Searches s(m_script, true);
        for (const char* typed : {"INV-2041", "RENT-7"}) {
            s.enter(onDesk, typed);
            QVERIFY(s.find(typed).value(0).startsWith(typed));
            QVERIFY(s.opened.isEmpty() && s.parts.selection.xid().empty());
        }
        if (!onDesk) QTest::keyClick(s.palette.findChild<QLineEdit*>(), Qt::Key_Return);  // The operator has now seen the list.
        QCOMPARE(s.opened.size(), onDesk ? 0 : 1);
    }

    void enter_after_the_answer_opens_no_longer_reference() {
        pay("INV-2041-1A9", "Hugo Schmit");
        Searches s(m_script, true);
        QCOMPARE(s.find("INV-2041"), QStringList{"INV-2041-1A9"});
        s.palette.open("INV-2041");
        QTRY_VERIFY(!s.payments.searching() && s.palette.rows() > 0);
        QTest::keyClick(s.palette.findChild<QLineEdit*>(), Qt::Key_Return);
        QVERIFY(s.opened.isEmpty());
        QTest::keyClick(s.palette.findChild<QLineEdit*>(), Qt::Key_Return);
        QCOMPARE(s.opened.size(), 1);
    }

    // The model: the whole reference at any age; then, of the 100 newest matches, a whole last part or word; then the rest, newest first.
    void random_histories_are_ranked_as_the_model_says_data() {
        QTest::addColumn<unsigned>("seed");
        for (unsigned seed = 1; seed <= 4; ++seed) QTest::addRow("seed %u", seed) << seed;
    }
    void random_histories_are_ranked_as_the_model_says() {
        QFETCH(unsigned, seed);
        std::mt19937 random(seed);
        const auto any = [&](const QStringList& all) { return all[static_cast<qsizetype>(random() % all.size())]; };
        const QStringList stems{"PO-7", "PO-71", "PO-712", "Q-7"}, names{"Wu", "Wuttke", "Berg", "Bergmann", "Lindberg"};
        QList<std::pair<QString, QString>> newestFirst;
        for (int i = 0; i < 320; ++i) {
            const QString stem = any(stems), shape = random() % 40 == 0 ? "%1" : any({"%1-%2", "%1%2", "X%2-%1"});
            newestFirst.prepend({QString(shape).replace("%1", stem).replace("%2", QString::number(i)), any(names)});
            pay(newestFirst.front().first, "Ida " + newestFirst.front().second);
        }
        Searches s(m_script, seed % 2 == 0);
        for (const QString& typed : stems + names) {
            QStringList ranks[3];
            int matches = 0;
            for (const auto& [reference, name] : newestFirst) {
                if (!reference.contains(typed) && !name.contains(typed, Qt::CaseInsensitive)) continue;
                const bool whole = ++matches <= 100 && (reference.endsWith(typed) || name == typed);
                ranks[reference == typed ? 0 : whole ? 1 : 2] << reference;
            }
            const QStringList found = s.find(typed);
            QVERIFY2(found.size() >= std::min(matches, 100), qPrintable(typed + ": " + found.join(u' ')));
            QCOMPARE(found, (ranks[0] + ranks[1] + ranks[2]).mid(0, found.size()));
            QCOMPARE(s.desk.model()->matching(), static_cast<std::size_t>(matches));
        }
    }

    void near_matches_are_ordered_by_closeness_and_say_what_was_ignored() {
        pay("A", "Ida Dubois", 31'100);
        pay("B", "Ida Dubois", 33'000);
        pay("C", "Ida Duboys", 31'100);
        pay("D", "Eva Novak", 29'000);
        pay("E", "Ida Dubois", 28'500);
        Searches s(m_script, false);
        QCOMPARE(s.find("Dubois 310"), (QStringList{"A", "C", "B", "E"}));
        QCOMPARE(s.words(), QString("No exact match. Approximate: \"Dubois\", \"310\"."));
        QCOMPARE(s.find("Okafor 290 today"), (QStringList{"D", "E", "C", "A"}));
        QCOMPARE(s.words(), QString("No exact match. Ignored: \"Okafor\". Approximate: \"290\"."));
        QCOMPARE(s.near.search("Okafor 290 today").value(1).text, s.words());
        QTRY_COMPARE(tests::spoiltTexts(s.desk), QStringList());
        QCOMPARE(s.find("Novak 290 USD"), QStringList{"D"});
        QCOMPARE(s.words(), QString("No exact match. Ignored: \"USD\"."));
        for (const bool onDesk : {false, true}) s.enter(onDesk, "Novak 290 USD");
        QVERIFY(tests::drain(s.parts.executor) && s.opened.isEmpty());
    }

    // The script begins on Tuesday, 14 November 2023. The payments of last week are on its Monday and its Sunday.
    void a_type_and_a_period_narrow_the_search() {
        pay("OLDER", "Claire Lefèvre");
        m_script.wait_ns(6 * day);
        pay("BOUGHT", "Claire Lefèvre");
        m_script.wait_ns(6 * day);
        pay("BACK", "Claire Lefèvre", 2'000, "return");
        pay("OTHER", "Hugo Schmit", 2'000, "refund");
        m_script.wait_ns(day);
        pay("NEWER", "Claire Lefèvre");
        pay("RECENT", "Eva Novak");
        Searches s(m_script, false);
        for (const char* typed : {"Lefevre refund", "REFUND, lefèvre.", "Lefevre 退款", "Lefevre\u00a0refunds last  week"})
            QCOMPARE(s.find(QString::fromUtf8(typed)), QStringList{"BACK"});
        QVERIFY(!s.desk.model()->near());
        QCOMPARE(s.find("last week"), (QStringList{"OTHER", "BACK", "BOUGHT"}));
        QCOMPARE(s.words(), QString("\"last week\" means 2023-11-20 to 2023-11-26."));
        QCOMPARE(s.find("Lefevre this week"), QStringList{"NEWER"});
        QCOMPARE(s.find("Lefevre last month"), (QStringList{"NEWER", "BACK", "BOUGHT", "OLDER"}));
        QVERIFY(s.desk.model()->near());
        QCOMPARE(s.find("Novak refund"), QStringList{"RECENT"});
        QCOMPARE(s.words(), QString("No exact match. Ignored: \"refund\"."));
    }

    void both_find_an_account_and_open_its_page() {
        m_script.commit(m_script.xid(1), m_script.payment("INV-1"));
        Searches s(m_script, false);
        const view::AccountRow account = s.parts.feed.view().accounts().front();
        const QString holder = QString::fromStdString(account.holder);
        const QSignalSpy commands(&s.parts.navigator, &console::feed::Navigator::commandRequested);
        const auto filter = view::Filter::parse(view::TypedSearch("Nobody", 0, nullptr).filter({"1001"}));
        for (const auto& [reference, payer, found] : {std::tuple{"A", "1001", true}, {"INV-1001", "7", false}, {"B", "21001", false}}) {
            view::Transaction row;
            row.payment = m_script.payment(reference, 100'100, 60, payer);
            QVERIFY2(filter && filter->matches(row, {}) == found, reference);  // A holder's account number selects only that account.
        }
        QCOMPARE(s.find(holder), QStringList{"INV-1"});
        QCOMPARE(s.accounts.search(holder).value(0).text, holder);
        auto* row = s.desk.findChild<QAbstractButton*>("deskAccount.0");
        QVERIFY(row->isVisible() && row->text() == holder);
        row->click();
        QCOMPARE(commands.size(), 1);
        s.enter(false, holder);  // A name leads to the payment, and a whole number to the account.
        QTRY_COMPARE(s.opened.size(), 1);
        s.enter(false, QString::fromStdString(account.account));
        QTRY_COMPARE(commands.size(), 2);
        QCOMPARE(commands.back().front().toString(), QString("money.customer"));
        s.enter(true, QString::fromStdString(account.account));
        QTRY_COMPARE(commands.size(), 3);
        QCOMPARE(s.opened.size(), 1);
    }
};

INDOUBT_TEST(OneSearchTest);
#include "one_search_test.moc"
