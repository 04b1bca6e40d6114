// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// A morning at a payments desk, as the manual shows it: a card that was captured in part, and three banks that settle what they owe each
// other.
#include "client/api/settlement_calls.h"
#include "client/api/type_calls.h"
#include "console/support/story_support.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/dialog_frame.h"

using namespace indoubt;
using client::SettleAction;

class BusinessPicturesTest : public QObject {
    Q_OBJECT
    static constexpr base::Currency eur = base::Currency::of("EUR");

    static bool settle(tests::ConsoleUnderTest& console, SettleAction action, const char* bank = "", std::int64_t minor = 0) {
        client::SettleOrder order;
        order.action = action;
        if (*bank) order.bank = base::NodeId::of(bank);
        if (minor != 0) order.amount = {minor, eur};
        order.actor = "Ana Ruiz";
        const auto done = client::settle(console.client(), order);
        if (!done) qWarning("%s", done.error().message.c_str());
        return done.ok();
    }
    static bool paid(const base::Result<client::SubmitReply>& reply) {
        if (!reply.ok()) qWarning("%s", reply.error().message.c_str());
        return reply.ok() && reply->outcome == events::Outcome::commit;
    }
    static bool send(tests::ConsoleUnderTest& console, const std::string& from, const std::string& to, std::int64_t minor) {
        events::Payment payment;
        payment.idempotency_key = payment.refs.reference = from + "-" + to;
        payment.amount = {minor, eur};
        payment.debtor = {from, from + "-1", {}};
        payment.creditor = {to, to + "-1", {}};
        payment.legs = {{base::NodeId::of(from), events::LegKind::debit, from + "-1", payment.amount},
                        {base::NodeId::of(to), events::LegKind::credit, to + "-1", payment.amount}};
        return paid(console.client().submit(payment, std::nullopt, client::Wait::applied));
    }

  private slots:
    void what_three_banks_owe_each_other_is_netted_and_settled() {
        console::shell::Options options;
        options.participants = 4;
        options.participantsGiven = options.themeGiven = true;
        options.theme = console::theme::ThemeChoice::Light;
        tests::ConsoleUnderTest console(options);
        QTRY_VERIFY_WITH_TIMEOUT(console.window().live() && console.feed().view().nodes().size() == 5, 20'000);
        for (const char* bank : {"A", "B", "C"})
            QVERIFY(
                console.client().open_accounts(base::NodeId::of(bank), {{std::string(bank) + "-1", bank, eur, 200'000, -1}}, "Ana Ruiz"));
        QVERIFY(settle(console, SettleAction::agent, "D"));
        for (const char* bank : {"A", "B", "C"}) QVERIFY(settle(console, SettleAction::fund, bank, 100'000));
        QVERIFY(settle(console, SettleAction::cap, "A", 40'000));
        QVERIFY(send(console, "B", "A", 40'000) && send(console, "C", "A", 50'000) && send(console, "A", "B", 90'000));
        QVERIFY(send(console, "A", "C", 30'000) && send(console, "C", "B", 10'000) && send(console, "B", "C", 70'000));

        console.context().navigator->run(QStringLiteral("money.positions"));
        QTRY_VERIFY(console.find<QWidget>(QStringLiteral("nettingPicture")));
        const auto headline = [&] { return console.find<QWidget>(QStringLiteral("nettingPicture"))->accessibleName(); };
        QTRY_VERIFY2_WITH_TIMEOUT(headline().contains(QStringLiteral("2,900.00")) && headline().contains(QStringLiteral("400.00")),
                                  qPrintable(headline()), 10'000);
        QTRY_COMPARE(tests::cutTexts(console.window()), QStringList());
        console.shoot(QStringLiteral("positions-light"));

        QVERIFY(settle(console, SettleAction::close_window) && settle(console, SettleAction::settle));
        QTRY_VERIFY2_WITH_TIMEOUT(!headline().contains(QStringLiteral("400.00")), qPrintable(headline()), 10'000);
        const auto standing = client::positions(console.client());
        QVERIFY(standing.ok() && standing->currencies.front().state == "settled");
    }

    void a_card_is_captured_in_part_and_refunded() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        events::Payment payment = tests::story_payment("BIKE-7", 12'000);
        payment.type = "card-authorise";
        payment.legs.clear();
        const auto authorised = console.client().submit(payment, std::nullopt, client::Wait::applied);
        QVERIFY(paid(authorised));
        QTRY_VERIFY(console.feed().newest().find(authorised->xid));
        console.context().navigator->openPayment(QStringLiteral("desk"), authorised->xid);

        const auto go_on = [&](const char* type, const char* amount) {
            if (!console.press(QStringLiteral("follow.") + QLatin1String(type))) return false;
            if (!QTest::qWaitFor([&] { return console.find<QDialog>(QStringLiteral("followDialog")) != nullptr; }, tests::wait_limit_ms))
                return false;
            auto* dialog = console.find<indoubt::console::widgets::DialogFrame>(QStringLiteral("followDialog"));
            auto* field = dialog ? dialog->findChild<QLineEdit*>() : nullptr;
            if (!field) return false;
            field->selectAll();
            QTest::keyClicks(field, QLatin1String(amount));
            QTest::mouseClick(dialog->actButton(), Qt::LeftButton);
            const bool closed =
                QTest::qWaitFor([&] { return !console.find<QDialog>(QStringLiteral("followDialog")); }, tests::wait_limit_ms);
            if (!closed)
                for (const auto* label : dialog->findChildren<QLabel*>()) qWarning("%s", qPrintable(label->text()));
            return closed;
        };
        QVERIFY(go_on("card-capture", "80.00"));
        QVERIFY(go_on("refund", "30.00"));
        const auto chain = [&] {
            auto* line = console.find<QWidget>(QStringLiteral("followUps"));
            return line ? line->accessibleName() : QString();
        };
        QTRY_VERIFY2_WITH_TIMEOUT(chain().contains(QStringLiteral("30.00")) && chain().contains(QStringLiteral("50.00")),
                                  qPrintable(chain()), 10'000);
        QTRY_COMPARE(tests::cutTexts(console.window()), QStringList());
        console.shoot(QStringLiteral("card-light"));
    }
};

INDOUBT_TEST(BusinessPicturesTest);
#include "business_pictures_test.moc"
