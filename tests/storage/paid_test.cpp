// SPDX-License-Identifier: GPL-3.0-or-later
// The index of paid payments is complete and exact, and never contains a payment that was not paid.
#include <QTemporaryDir>

#include "storage/log/sqlite_log.h"
#include "storage/log_support.h"
#include "storage/stored_records.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::tests;
using events::Outcome;
using events::RecordKind;

namespace {

constexpr std::int64_t day_ns = 86'400'000'000'000;
const events::Day today = *events::day_of("2026-12-20");
const std::string payer = "DE24900000010000990001", payee = "LU479990000000990002";

events::Payment invoice(const std::string& id, const std::string& date = "2026-12-18", std::int64_t minor = 10000) {
    const base::Currency euro = base::Currency::of("EUR");
    events::Payment payment;
    payment.refs.end_to_end_id = id;
    payment.refs.file = "batch.csv";
    payment.idempotency_key = "import-" + std::string(32, 'a') + "-" + id;
    payment.debtor.account = payer;
    payment.creditor.account = payee;
    payment.amount = {minor, euro};
    payment.legs = {{base::NodeId::of("A"), events::LegKind::debit, payer, payment.amount}};
    payment.execution_date = date;
    return payment;
}

// The log of the payer's bank.
class Books {
  public:
    explicit Books(const std::string& path, storage::LogOptions options = {})
        : m_log(path, std::move(options)), m_lsn(m_log.recovered().last_lsn) {}
    WaitedLog& log() { return m_log; }

    base::Xid prepare(const events::Payment& payment, events::Day day = today) {
        auto record = std::make_shared<events::Record>();
        record->kind = RecordKind::prepared;
        record->payment = std::make_shared<const events::Payment>(payment);
        record->xid = {base::NodeId::of("T"), 1, ++m_counter + m_lsn};
        write(record, day);
        return record->xid;
    }
    void write(const base::Xid& xid, RecordKind kind, Outcome outcome) {
        auto record = std::make_shared<events::Record>();
        record->kind = kind;
        record->xid = xid;
        record->outcome = outcome;
        write(std::move(record), today);
    }
    void book_again(const events::Payment& payment, events::Day day, const base::Xid& xid = {base::NodeId::of("T"), 1, 1'000'000}) {
        auto record = std::make_shared<events::Record>();
        record->kind = RecordKind::decision;
        record->outcome = Outcome::commit;
        record->payment = std::make_shared<const events::Payment>(payment);
        record->order =
            std::make_shared<const events::OperatorNote>(events::OperatorNote{"Ana", "its records were lost", {}, "book again", {}, 0});
        record->xid = xid;
        record->at_ns = day * day_ns + day_ns / 2;
        write(std::move(record), today);
    }
    void pay(const events::Payment& payment, events::Day day = today) {
        write(prepare(payment, day), RecordKind::decision, Outcome::commit);
    }

    // The end-to-end ids of the payments that the row could duplicate. Undecided ones are in brackets.
    QString like(const events::Payment& row) {
        if (m_log.log().stats().synced_lsn < m_lsn && !m_log.wait_synced(m_lsn)) return "not synced";
        if (!m_log.log().catch_up(20'000)) return "not indexed";
        const auto found = m_log.log().paid_like(std::vector{events::likeness_of(row)}, today);
        if (!found) return QString::fromStdString(found.error().message);
        QStringList ids;
        for (const auto& one : *found)
            ids << QString::fromStdString(one.decided ? one.like.end_to_end_id : "(" + one.like.end_to_end_id + ")");
        ids.sort();
        return ids.join(' ');
    }

  private:
    void write(std::shared_ptr<events::Record> record, events::Day day) {
        record->forced = true;
        auto event = std::make_shared<events::Event>();
        event->node = base::NodeId::of("A");
        event->incarnation = 1;
        event->seq = event->lsn = ++m_lsn;
        event->at_ns = event->hlc = day * day_ns + day_ns / 2;
        event->kind = events::EventKind::append;
        event->durable = true;
        event->xid = record->xid;
        event->payload = events::RecordPtr(std::move(record));
        m_log.log().append(event, true);
    }

    WaitedLog m_log;
    std::uint64_t m_lsn, m_counter = 0;
};

}  // namespace

class PaidTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_directory;
    std::string path(const char* name) const { return (m_directory.path() + "/" + name).toStdString(); }

  private slots:
    void only_payments_with_the_same_accounts_and_amount_are_found() {
        Books books(path("paid.db"));
        books.pay(invoice("PAID"));
        books.pay(invoice("LESS", "2026-12-18", 9999));
        books.write(books.prepare(invoice("ABORTED")), RecordKind::decision, Outcome::abort);
        books.prepare(invoice("OPEN"));
        QCOMPARE(books.like(invoice("ROW")), QString("(OPEN) PAID"));
        QCOMPARE(books.like(invoice("ROW", "2026-12-18", 9999)), QString("LESS"));
        QCOMPARE(books.like(invoice("ROW", "2026-12-18", 1)), QString());
    }

    void a_payment_months_apart_is_found_if_no_date_distinguishes_it() {
        Books books(path("dates.db"));
        books.pay(invoice("WAGES", "2026-10-20"), today - 61);
        books.pay(invoice("RENT", ""), today - 61);
        QCOMPARE(books.like(invoice("WAGES", "2026-12-20")), QString());
        QCOMPARE(books.like(invoice("WAGES", "2026-10-25")), QString("RENT WAGES"));
        QCOMPARE(books.like(invoice("WAGES", "")), QString("WAGES"));
        QCOMPARE(books.like(invoice("RENT", "2026-12-20")), QString("RENT"));
        QCOMPARE(books.like(invoice("OTHER", "")), QString());
    }

    void a_row_without_ids_is_found_by_its_key_and_by_that_of_an_older_importer() {
        Books books(path("keys.db"));
        const std::string row = "import-0123456789abcdef0123456789abcdef";
        events::Payment nameless = invoice("NOTPROVIDED", ""), older = invoice("OLD", "");
        nameless.idempotency_key = events::dated_key(row, "");
        older.idempotency_key = "import-ffffffffffffffffffffffffffffffff";
        books.pay(nameless, today - 61);
        books.pay(older, today - 61);
        QCOMPARE(books.like(nameless), QString(""));  // it has no id, so it is listed as empty
        QCOMPARE(books.like(invoice("ROW", "")), QString());
        events::Payment again = invoice("NOTPROVIDED", "2010-11-25");
        again.idempotency_key = events::dated_key(older.idempotency_key, again.execution_date);
        QCOMPARE(books.like(again), QString("OLD"));
    }

    void a_forced_commit_counts_against_the_decision_too() {
        Books books(path("forced.db"));
        const auto forced = [&](const char* id, Outcome outcome) {
            base::Xid xid = books.prepare(invoice(id));
            books.write(xid, RecordKind::heuristic, outcome);
            return xid;
        };
        const base::Xid paid = forced("PAID", Outcome::commit), kept = forced("KEPT", Outcome::abort);
        QCOMPARE(books.like(invoice("ROW")), QString("(KEPT) PAID"));
        books.write(paid, RecordKind::damage, Outcome::abort);
        books.write(kept, RecordKind::damage, Outcome::commit);
        QCOMPARE(books.like(invoice("ROW")), QString("KEPT PAID"));
        books.write(forced("GIVEN-UP", Outcome::abort), RecordKind::forget, Outcome::none);
        QCOMPARE(books.like(invoice("ROW")), QString("KEPT PAID"));
    }

    void an_undecided_payment_stays_undecided_after_a_restart() {
        base::Xid xid;
        {
            Books books(path("restart.db"));
            xid = books.prepare(invoice("OPEN"));
            books.pay(invoice("PAID"));
            QCOMPARE(books.like(invoice("ROW")), QString("(OPEN) PAID"));
        }
        Books books(path("restart.db"));
        QCOMPARE(books.like(invoice("ROW")), QString("(OPEN) PAID"));
        books.write(xid, RecordKind::decision, Outcome::commit);
        QCOMPARE(books.like(invoice("ROW")), QString("OPEN PAID"));
    }

    // A payment lost with part of the log is booked again on the evidence of other nodes (events/losses.h), and has no other record.
    void a_payment_rebooked_after_a_loss_keeps_its_own_date() {
        Books books(path("lost.db"));
        books.book_again(invoice("LOST", ""), today - 61);
        QCOMPARE(books.like(invoice("LOST", "")), QString("LOST"));
        QCOMPARE(books.like(invoice("OTHER", "")), QString());
        const base::Xid forced = books.prepare(invoice("FORCED"));
        books.write(forced, RecordKind::heuristic, Outcome::abort);
        books.write(forced, RecordKind::damage, Outcome::commit);
        books.book_again(invoice("FORCED"), today, forced);
        QCOMPARE(books.like(invoice("ROW")), QString("FORCED"));
    }

    void a_log_without_an_index_is_indexed_from_its_first_record() {
        {
            Books books(path("older.db"));
            for (int i = 0; i < 3; ++i) books.pay(invoice("PAID"));
            QCOMPARE(books.like(invoice("ROW")), QString("PAID PAID PAID"));
        }
        QVERIFY(tests::remove_index(path("older.db")));
        Books books(path("older.db"));
        QVERIFY(books.log().ok());
        QCOMPARE(books.like(invoice("ROW")), QString("PAID PAID PAID"));
    }

    void the_commit_of_an_unreadable_branch_stops_the_index_until_the_loss_is_accepted() {
        const std::string file = path("unreadable.db");
        base::Xid lost;
        {
            Books books(file);
            lost = books.prepare(invoice("LOST"));
            books.pay(invoice("PAID"));
            QCOMPARE(books.like(invoice("ROW")), QString("(LOST) PAID"));
            books.log().log().snapshot(3, ports::Snapshot(std::vector<events::RecordPtr>()));
            QTRY_COMPARE_WITH_TIMEOUT(books.log().log().stats().snapshot_lsn, 3U, 20'000);
            books.log().log().close();
        }
        QVERIFY(tests::damage_record(file, 1));
        for (int start = 0; start < 3; ++start) {
            storage::LogOptions options;
            options.accept_loss = start == 2;
            Books books(file, options);
            if (start == 0) books.write(lost, RecordKind::decision, Outcome::commit);
            QCOMPARE(books.like(invoice("ROW")), QString(options.accept_loss ? "PAID" : "not indexed"));
            QVERIFY(books.log().log().stats().index_problem.empty());
            books.log().log().close();
        }
    }

    void ten_thousand_equal_rows_find_as_many_payments() {
        Books books(path("many.db"));
        constexpr std::size_t count = 10'000;
        for (std::size_t i = 0; i < count; ++i) books.pay(invoice("WAGE", "", 500), today - 40);
        QVERIFY(!books.like(invoice("ROW")).startsWith("not"));
        const std::vector<events::Likeness> rows(count, events::likeness_of(invoice("WAGE", "", 500)));
        QElapsedTimer timer;
        timer.start();
        const auto found = books.log().log().paid_like(rows, today);
        qInfo("%lld ms for %zu equal rows and payments", static_cast<long long>(timer.elapsed()), count);
        QVERIFY(found.ok());
        QCOMPARE(found->size(), count);
    }
};

INDOUBT_TEST(PaidTest);
#include "paid_test.moc"
