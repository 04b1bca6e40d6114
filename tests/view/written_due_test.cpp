// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/written_due.h"

#include "events/record.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

constexpr std::int64_t noon = 1'766'318'400'000'000'000;  // 2025-12-21 12:00 UTC
std::int64_t an_hour_ahead(std::int64_t) { return 3600; }

}  // namespace

class WrittenDueTest : public QObject {
    Q_OBJECT
  private slots:
    void a_future_time_is_parsed_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("utc");
        const auto row = [](const char* text, const char* utc) { QTest::newRow(text) << QString::fromUtf8(text) << QString(utc); };
        row("14:00", "2025-12-21T13:00");  // in the user's zone, UTC+1
        row(" 14:00 ", "2025-12-21T13:00");
        row("tomorrow 9:00", "2025-12-22T08:00");
        row("Tomorrow 09:00", "2025-12-22T08:00");
        row("明天 9:00", "2025-12-22T08:00");
        row("2025-12-24T09:30", "2025-12-24T08:30");
        row("2025-12-24T09:30Z", "2025-12-24T09:30");
        row("2 Jan, 09:00", "2026-01-02T08:00");
        row("21 Dec, 17:00", "2025-12-21T16:00");
        row("21 Dec, 11:00", "2026-12-21T10:00");
        row("29 Feb, 09:00", "2028-02-29T08:00");
        for (const char* text : {"in 10 min", "10 min", "10m", "In 10 minutes", "10 minutes later", "10分钟后", "10 分钟", "10分钟之后"})
            row(text, "2025-12-21T12:10");
        row("1 h 30 min", "2025-12-21T13:30");
        row("2小时后", "2025-12-21T14:00");
    }
    void a_future_time_is_parsed() {
        QFETCH(QString, text);
        QFETCH(QString, utc);
        const auto due = view::read_due(text.toStdString(), noon, an_hour_ahead);
        QVERIFY2(due.ok(), due ? "" : due.error().message.c_str());
        QCOMPARE(QString::fromStdString(view::utc_text(*due)).left(16), utc);
    }
    void a_past_or_invalid_time_is_rejected_data() {
        QTest::addColumn<QString>("why");
        QTest::newRow("11:00") << "is in the past";
        QTest::newRow("2025-12-20T09:00") << "is in the past";
        QTest::newRow("tomorrow") << "invalid reminder time";
        QTest::newRow("tomorrow 2025-12-24") << "invalid reminder time";
        QTest::newRow("soon") << "invalid reminder time";
        QTest::newRow("in 10") << "invalid reminder time";
        QTest::newRow("0 min") << "invalid reminder time";
        QTest::newRow("") << "invalid reminder time";
    }
    void a_past_or_invalid_time_is_rejected() {
        QFETCH(QString, why);
        const auto due = view::read_due(QTest::currentDataTag(), noon, an_hour_ahead);
        QVERIFY(!due.ok());
        QVERIFY2(due.error().message.find(why.toStdString()) != std::string::npos, due.error().message.c_str());
    }
    void none_clears_the_reminder() { QCOMPARE(*view::read_due("None", noon, nullptr), events::OperatorNote::look_no_more); }
};

INDOUBT_TEST(WrittenDueTest);
#include "written_due_test.moc"
