// SPDX-License-Identifier: GPL-3.0-or-later
// A row whose execution time is still ahead is not paid at once.
#include <ctime>

#include "client/fake_cluster.h"
#include "client/import/preview.h"
#include "payments/files/pain001_sample.h"
#include "support/test_main.h"

using namespace indoubt;

class EarlyPaymentTest : public QObject {
    Q_OBJECT
    // The outcome of the file's only row at 2026-11-20T09:30:47Z, if the preview agrees with it.
    static QString outcome_of(const base::Result<workload::PaymentFile>& file) {
        if (!file) return QString::fromStdString(file.error().message);
        tests::FakeCluster cluster;
        cluster.today = "2026-11-20";
        workload::ImportOptions options;
        options.now_ns = 1'795'167'047'000'000'000;
        options.open_accounts = "1000000";
        const workload::Mapping mapping(tests::FakeCluster::shape());
        const auto preview = workload::preview_file(cluster, *file, mapping, options);
        const workload::OrderResult result = workload::import_payments(cluster, *file, mapping, options)->results.at(0);
        if (preview->rows.at(0).code != result.code) return "the preview differs";
        return QString::fromStdString(std::string(word(result.outcome)) + " " + result.code + result.remark).trimmed();
    }
    static QString csv_outcome(const std::string& cells, const std::string& columns = "execution_date") {
        return outcome_of(workload::read_csv("debtor_account;creditor_account;amount;currency;" + columns +
                                                 "\nDE37900000010000471108;LU289990000000471200;5.00;EUR;" + cells + "\n",
                                             "list.csv"));
    }
    static QString pain001_outcome(const std::string& time) {
        const std::string element = "<DtTm>" + time + "</DtTm></ReqdExctnDt>";
        return outcome_of(workload::read_pain001(tests::replaced_in(tests::sample_pain001(), "2026-11-20</ReqdExctnDt>", element), "a"));
    }

  private slots:
    void initTestCase() {
        qputenv("TZ", "UTC");
        ::tzset();
    }

    void a_time_later_today_is_rejected() {
        for (const char* time : {"2026-11-20 18:00", "20.11.2026 09:31 Uhr", "11/20/2026 6:00:00 PM", "46346.75", "2026-11-20T09:00-01:00",
                                 "2026-11-19T23:00:00-11:00", "2026-11-20T1800", "2026-11-20 08:00 EST"})
            QVERIFY2(csv_outcome(time).startsWith("rejected DT01"), qPrintable(time + (": " + csv_outcome(time))));
        QCOMPARE(csv_outcome("2026-11-20;18:00", "Date;Time"), QString("rejected DT01"));
        QCOMPARE(pain001_outcome("2026-11-20T18:00:00Z"), QString("rejected DT01"));
    }

    void a_time_that_has_passed_is_paid() {
        for (const char* time : {"2026-11-20", "2026-11-20+01:00", "2026-11-20 09:30", "11/20/2026 12:00:00 AM", "46346.25",
                                 "2026-11-20T10:00:00.000+01:00", "2026-11-20T00:00:00-11:00"})
            QVERIFY2(csv_outcome(time) == "committed", qPrintable(time + (": " + csv_outcome(time))));
        QCOMPARE(pain001_outcome("2026-11-20T10:00:00+01:00"), QString("committed"));
    }

    void a_time_on_a_later_day_gets_a_remark() {
        QCOMPARE(csv_outcome("2026-11-23 18:00"), QString("parked paid when its day begins, not at 18:00"));
        QCOMPARE(csv_outcome("2026-11-23 00:00:00"), QString("parked"));
    }
};

INDOUBT_TEST(EarlyPaymentTest);
#include "early_payment_test.moc"
