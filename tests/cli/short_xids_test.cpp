// SPDX-License-Identifier: GPL-3.0-or-later
// A short XID that matches several payments: a query mentions the other matches, and no action goes to the wrong payment.
#include <grpc/grpc.h>

#include "cli/process.h"
#include "service/alike.h"
#include "service/fake_service.h"
#include "support/test_main.h"

using namespace indoubt;
using tests::Answer;

class ShortXidsTest : public QObject {
    Q_OBJECT

    const std::vector<std::uint64_t> m_alike = tests::alike_when_short(3);  // the last one is the newest
    static QString text(std::uint64_t counter) { return QString::fromStdString(base::Xid{base::NodeId::of("T"), 1, counter}.text()); }
    QString short_text() const { return text(m_alike[0]).first(4) + ".." + text(m_alike[0]).last(4); }
    static Answer ctl(const tests::FakeService& service, const QStringList& arguments) {
        QProcess process;
        process.start(tests::program("indoubtctl"),
                      QStringList{"--connect", QString::fromStdString(service.address), "--token-file", service.token_file} + arguments);
        Answer answer;
        if (process.waitForFinished()) answer.code = process.exitCode();
        answer.out = QString::fromUtf8(process.readAllStandardOutput());
        answer.err = QString::fromUtf8(process.readAllStandardError());
        return answer;
    }

  private slots:
    void initTestCase() { grpc_init(); }

    void a_query_shows_the_newest_and_mentions_the_others() {
        tests::FakeService service;
        service.host.feed(tests::committed(m_alike[0], "OLD"));
        service.host.feed(tests::committed(m_alike[1], "NEW"));
        const Answer shown = ctl(service, {"tx", "show", short_text(), "--json"});
        QVERIFY2(shown.code == 0, shown.text());
        QCOMPARE(shown.json().value("xid").toString(), text(m_alike[1]));
        QVERIFY2(shown.err.contains(short_text()) && shown.err.contains("other payments") && shown.err.contains(text(m_alike[1])),
                 shown.text());
        const Answer only = ctl(service, {"tx", "show", text(m_alike[1]), "--json"});
        QVERIFY2(only.code == 0 && only.err.isEmpty(), only.text());
    }

    // The short XID was read from one payment, which may have finished since.
    void a_dangerous_action_needs_the_full_xid() {
        tests::FakeService service;
        service.host.feed(tests::in_doubt(m_alike[0], "OPEN"));
        service.host.feed(tests::committed(m_alike[1], "OVER"));
        for (const QStringList& order : {QStringList{"tx", "abort", short_text()},
                                         {"tx", "resolve", short_text(), "--rollback", "--branch", "B", "--reason", "T is lost"},
                                         {"tx", "note", short_text(), "the customer called"},
                                         {"tx", "claim", short_text()}}) {
            const Answer refused = ctl(service, order);
            QVERIFY2(refused.code != 0 && refused.err.contains(text(m_alike[0])) && refused.err.contains(text(m_alike[1])), refused.text());
        }
        QCOMPARE(service.host.orders_sent.load(), 0);
    }

    void a_decision_is_delivered_to_the_only_one_that_needs_an_operator_or_to_none() {
        tests::FakeService service;
        service.host.feed(tests::in_doubt(m_alike[0], "OPEN"));
        service.host.feed(tests::committed(m_alike[1], "OVER"));
        const QStringList order{"tx", "retry", short_text(), "--json"};
        const Answer given = ctl(service, order);
        QVERIFY2(given.code == 0, given.text());
        QCOMPARE(given.json().value("xid").toString(), text(m_alike[0]));
        const int sent = service.host.orders_sent;
        QVERIFY(sent > 0);

        service.host.feed(tests::in_doubt(m_alike[2], "OPEN-TOO"));
        const Answer refused = ctl(service, order);
        QVERIFY2(refused.code != 0, refused.text());
        for (const std::uint64_t counter : m_alike) QVERIFY2(refused.err.contains(text(counter)), refused.text());
        QCOMPARE(service.host.orders_sent.load(), sent);
    }
};

INDOUBT_TEST(ShortXidsTest);
#include "short_xids_test.moc"
