// SPDX-License-Identifier: GPL-3.0-or-later
// Ctrl+K: what is said on the phone finds the payment, here or in the cluster's logs.
#include <QLineEdit>
#include <QSignalSpy>

#include "console/feed/feed_support.h"
#include "console/support/delivered_history.h"
#include "feed/text/wording.h"
#include "service/alike.h"
#include "service/fake_service.h"
#include "shell/palette.h"
#include "shell/startup/parts.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"

using namespace indoubt;
using console::shell::PaymentProvider;

class ShellPaletteTest : public QObject {
    Q_OBJECT
    static QStringList found(PaymentProvider& payments, const QString& query) {
        QStringList texts;
        for (const auto& item : payments.search(query)) texts << (item.enabled ? item.text : u'(' + item.text + u')');
        return texts;
    }

  private slots:
    void initTestCase() {
        console::theme::Theme::install(*qApp, console::theme::ThemeChoice::Light);
        QVERIFY(m_fed.start());
        const auto xid = m_fed.pay("INV-2042", 12000);
        QVERIFY(m_fed.untilKnown(xid));
    }

    void what_is_said_on_the_phone_finds_the_payment_data() {
        QTest::addColumn<QString>("said");
        for (const char* said : {"Mara 120", "120 EUR", "eur 120 velo", "471108", "4711 08", "0047 1200", "2042", "inv 20", "LINDHOLM", "lïndholm", "mara 1108"})
            QTest::newRow(said) << QString::fromUtf8(said);
    }
    void what_is_said_on_the_phone_finds_the_payment() {
        QFETCH(QString, said);
        PaymentProvider payments(m_fed.context());
        QTRY_COMPARE(found(payments, said).value(0), QStringLiteral("INV-2042"));
    }

    void what_only_the_logs_know_is_found_a_moment_later() {
        // A console whose own view holds nothing of it.
        console::shell::Parts parts;
        parts.executor.setClient(std::shared_ptr<client::OperatorClient>(std::shared_ptr<void>(), &m_fed.cluster().client()));
        PaymentProvider payments(parts.context);
        QCOMPARE(found(payments, QStringLiteral("mara 120")), QStringList{QStringLiteral("(Searching...)")});
        QTRY_COMPARE(found(payments, QStringLiteral("mara 120")), QStringList{QStringLiteral("INV-2042")});
        // Another question is not answered with what was found for the last one.
        QCOMPARE(found(payments, QStringLiteral("mara 121")), QStringList{QStringLiteral("(Searching...)")});
        QTRY_COMPARE(found(payments, QStringLiteral("mara 121")), QStringList());
        parts.executor.setClient(nullptr);
    }

    void an_incomplete_answer_does_not_pass_for_no_result() {
        const auto service = std::make_shared<tests::DeliveredHistory>(3);
        service->rebuilt_percent = 40;
        console::shell::Parts parts;
        parts.executor.setClient(service);
        PaymentProvider payments(parts.context);
        QTRY_COMPARE(found(payments, QStringLiteral("ABSENT")),
                     QStringList{QStringLiteral("(This result is incomplete: the history is being rebuilt from the logs (40% done).)")});
    }

    void an_error_is_capitalised_unless_it_begins_with_an_address() {
        const auto text = [](const char* message) { return console::feed::errorText(base::unavailable(base::verbatim(message))); };
        QCOMPARE(text("no cluster answers"), QStringLiteral("No cluster answers."));
        QCOMPARE(text("unix:/run/operator.sock does not answer"), QStringLiteral("unix:/run/operator.sock does not answer."));
    }

    void a_payment_of_the_typed_amount_precedes_a_newer_one_with_that_fee() {
        tests::Script s;
        s.commit(s.xid(1), s.payment("EXACT", 3169));
        s.commit(s.xid(2), s.payment("FEE", 633'975, 3169));
        const auto service = std::make_shared<tests::DeliveredHistory>(0);
        service->fold(s.log);
        console::shell::Parts parts;
        parts.executor.setClient(service);
        PaymentProvider payments(parts.context);
        for (const char* typed : {"31.69", "mara 31,69"}) QTRY_COMPARE(found(payments, typed), (QStringList{"EXACT", "FEE"}));
        QTRY_COMPARE(found(payments, "mara"), (QStringList{"FEE", "EXACT"}));
    }

    void enter_before_the_answer_opens_the_payment() {
        const auto service = std::make_shared<tests::DeliveredHistory>(3);
        console::shell::Parts parts;
        parts.executor.setClient(service);
        PaymentProvider payments(parts.context);
        QWidget window;
        window.show();
        console::widgets::CommandPalette palette(&window);
        palette.addProvider(&payments);
        connect(&payments, &PaymentProvider::changed, &palette, &console::widgets::CommandPalette::refresh);
        const QSignalSpy opened(&parts.navigator, &console::feed::Navigator::paymentRequested);
        palette.open(QStringLiteral("OLD-2"));
        QTest::keyClick(palette.findChild<QLineEdit*>(QStringLiteral("palette.query")), Qt::Key_Return);
        QTRY_COMPARE(opened.size(), 1);
        QCOMPARE(opened.front().at(1).value<base::Xid>().counter, std::uint64_t{2});
    }

    // Among many thousands some share it: a person chooses.
    void a_short_xid_lists_every_payment_that_has_it() {
        const auto alike = tests::alike_when_short(2);
        const base::Xid older{base::NodeId::of("T"), 1, alike[0]};
        const auto service = std::make_shared<tests::DeliveredHistory>(0);
        auto old = tests::committed(alike[0], "OLD"), recent = tests::committed(alike[1], "NEW");
        for (auto& event : old) event.hlc = event.at_ns = 1'600'000'000'000'000'000;
        for (auto& event : recent) event.hlc = event.at_ns = 1'700'000'000'000'000'000;
        service->fold(old);
        service->fold(recent);
        console::shell::Parts parts;
        parts.executor.setClient(service);
        PaymentProvider payments(parts.context);
        QTRY_COMPARE(found(payments, QString::fromStdString(tests::released_short_text(older))), (QStringList{"NEW", "OLD"}));
        parts.executor.setClient(nullptr);
    }

  private:
    tests::FedCluster m_fed;
};

INDOUBT_TEST(ShellPaletteTest);
#include "shell_palette_test.moc"
