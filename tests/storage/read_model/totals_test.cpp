// SPDX-License-Identifier: GPL-3.0-or-later
// The stored tallies of minutes and the notable rows add up to a plain list of the same payments, while rows change and some are excluded.
#include "storage/read_model/totals.h"

#include <QTemporaryDir>
#include <map>
#include <random>
#include <string>
#include <vector>

#include "storage/read_model/actions.h"
#include "storage/read_model/writer.h"
#include "storage/tables/sqlite.h"
#include "support/test_main.h"
#include "support/transfer.h"

using namespace indoubt;

class TotalsTest : public QObject {
    Q_OBJECT
    static constexpr std::int64_t a_second = 1'000'000'000, begin_ns = 1'763'640'000 * a_second, length_s = 600;
    struct Figures {
        std::map<events::Outcome, std::pair<std::uint64_t, base::WideSum>> by_outcome;
        std::map<std::string, std::uint64_t> by_user;
        bool operator==(const Figures&) const = default;
    };

    std::mt19937_64 m_random{7};
    std::int64_t below(std::int64_t bound) { return static_cast<std::int64_t>(m_random() % static_cast<std::uint64_t>(bound)); }

    view::TransactionPtr random_payment(std::uint64_t counter) {
        auto content = std::make_shared<events::Payment>();
        content->amount = {below(std::int64_t{1} << 62), base::Currency::of("EUR")};
        content->by = below(3) == 0 ? "" : "user " + std::to_string(below(3));
        auto payment = std::make_shared<view::Transaction>();
        payment->xid = {base::NodeId::of("T"), 1, counter};
        payment->payment = std::move(content);
        payment->state = below(20) == 0  ? view::PaymentState::in_doubt
                         : below(4) == 0 ? view::PaymentState::aborted
                                         : view::PaymentState::committed;
        payment->begun_hlc = begin_ns + below(length_s) * a_second;
        if (!payment->open()) payment->ended_hlc = payment->begun_hlc + below(below(10) == 0 ? 100 * a_second : a_second);
        return payment;
    }
    static void count(Figures& figures, const view::Transaction& payment) {
        const bool committed = payment.state == view::PaymentState::committed;
        auto& [payments, minor] = figures.by_outcome[payment.open() ? events::Outcome::none
                                                     : committed    ? events::Outcome::commit
                                                                    : events::Outcome::abort];
        ++payments;
        minor += payment.payment->amount.minor;
        if (!payment.payment->by.empty()) ++figures.by_user[payment.payment->by];
    }

  private slots:
    void minutes_and_rows_add_up_to_the_list() {
        const QTemporaryDir directory;
        const std::string path = directory.filePath("payments.sqlite").toStdString();
        auto writer = read_model::Writer::open(path, 1);
        QVERIFY(writer.ok());
        std::map<base::Xid, view::TransactionPtr> stored;
        for (int round = 0; round < 60; ++round) {
            read_model::Batch batch;
            batch.progress.watermark_hlc = begin_ns + 2 * length_s * a_second;
            for (int i = 0; i < (round == 0 ? 3000 : round % 3); ++i) {
                const auto payment = random_payment(static_cast<std::uint64_t>(1 + below(2000)));
                stored[payment->xid] = payment;
                batch.payments.push_back({payment, {}});
            }
            QVERIFY(writer->commit(batch).ok());

            auto snapshot = read_model::Snapshot::open(path, {});
            QVERIFY(snapshot.ok());
            if (batch.payments.empty()) QCOMPARE(*snapshot->connection().number("SELECT count(tally) FROM minute"), length_s / 60);
            const std::vector<base::Xid> excluded{std::next(stored.begin(), below(1000))->first};
            QVERIFY(snapshot->exclude(excluded).ok());
            const summary::Span span{begin_ns + below(200) * a_second, begin_ns + (200 + below(round % 2 == 0 ? 400 : 4000)) * a_second};

            Figures expected, found;
            for (const auto& [xid, payment] : stored)
                if (xid != excluded.front() && payment->begun_hlc >= span.from_hlc && payment->begun_hlc <= span.until_hlc)
                    count(expected, *payment);
            const auto add_row = [&](const view::TransactionPtr& payment) { count(found, *payment); };
            const auto add_tally = [&](std::int64_t, const summary::Tally& tally) {
                for (const summary::Total& total : tally.totals) {
                    found.by_outcome[total.outcome].first += total.figure.count;
                    found.by_outcome[total.outcome].second += total.figure.money.at(0).minor;
                }
                for (const summary::Submitter& one : tally.submitters) found.by_user[one.user] += one.payments();
            };
            QVERIFY(read_model::scan_notable(*snapshot, span, 0, add_row).ok());
            QVERIFY(read_model::scan_tallies(*snapshot, span, add_tally).ok());
            QVERIFY2(found == expected, qPrintable(QString::number(round)));
        }
    }

    void submissions_are_counted_but_can_be_skipped() {
        const QTemporaryDir directory;
        const std::string path = directory.filePath("payments.sqlite").toStdString();
        auto writer = read_model::Writer::open(path, 1);
        QVERIFY(writer.ok());
        read_model::Batch batch;
        for (std::uint64_t lsn = 1; lsn <= 6; ++lsn) {
            auto record = std::make_shared<events::Record>();
            record->xid = {base::NodeId::of("T"), 1, lsn};
            if (lsn % 2 == 0) {
                record->kind = events::RecordKind::order;
                record->order = std::make_shared<const events::OperatorNote>(events::OperatorNote{"ben", "called", "", "note", "key"});
            } else {
                auto content = std::make_shared<events::Payment>(*tests::transfer("INV-1", "A", "A-1", "B", "B-1", 100));
                content->by = "ana";
                record->kind = events::RecordKind::begin;
                record->payment = std::move(content);
            }
            events::Event& event = batch.records.emplace_back();
            event.kind = events::EventKind::append;
            event.node = record->xid.coordinator;
            event.xid = record->xid;
            event.incarnation = 1;
            event.seq = event.lsn = lsn;
            event.hlc = begin_ns + static_cast<std::int64_t>(lsn);
            event.payload = events::RecordPtr(std::move(record));
        }
        QVERIFY(writer->commit(batch).ok());
        auto snapshot = read_model::Snapshot::open(path, {});
        QVERIFY(snapshot.ok());
        for (const bool submissions : {true, false}) {
            std::string found;
            const auto add = [&](const events::Event& event) {
                found += std::to_string(event.lsn);
                return true;
            };
            QVERIFY(read_model::scan_actions(*snapshot, {.submissions = submissions}, add).ok());
            QCOMPARE(found, std::string(submissions ? "654321" : "642"));
        }
        QCOMPARE(read_model::count_actions(*snapshot, begin_ns + 2, begin_ns + 5).value(), std::uint64_t{4});
    }
};

INDOUBT_TEST(TotalsTest);
#include "totals_test.moc"
