// SPDX-License-Identifier: GPL-3.0-or-later
// The index of paid keys: it never loses a key, answers either with certainty or "not yet", and is durable before a snapshot omits the
// keys.
#include <sqlite3.h>

#include <QTemporaryDir>
#include <condition_variable>
#include <map>
#include <mutex>

#include "base/prng.h"
#include "storage/log_support.h"
#include "storage/tables/key_filter.h"
#include "storage/tables/log_reader.h"
#include "support/test_main.h"

namespace indoubt {

namespace {

base::Digest128 digest(std::uint64_t n) { return {base::mix64(n), base::mix64(~n)}; }

ports::Paid paid(std::uint64_t n, std::uint64_t payment = 7) {
    return {digest(n), {base::NodeId::of("T"), 1, n}, 1000, {payment, payment}};
}

ports::PaidList list_of(std::uint64_t first, std::uint64_t last) {
    std::vector<ports::Paid> list;
    for (std::uint64_t n = first; n <= last; ++n) list.push_back(paid(n));
    return std::make_shared<const std::vector<ports::Paid>>(std::move(list));
}

// Its answers, and what it reports.
class PaidLog {
  public:
    explicit PaidLog(const QString& path, storage::LogOptions options = {}) {
        options.node = "T";
        storage::LogCallbacks callbacks;
        callbacks.answered = [this](const ports::PaidAnswer& answer) {
            std::lock_guard lock(m_mutex);
            m_answers[answer.number] = answer.found;
            m_changed.notify_all();
        };
        callbacks.kept = [this](const ports::PaidList&) {
            std::lock_guard lock(m_mutex);
            ++m_kept;
            m_changed.notify_all();
        };
        auto opened = storage::SqliteLog::open(path.toStdString(), std::move(options), std::move(callbacks));
        if (opened.ok()) log = std::move(opened->log);
    }
    std::optional<std::vector<ports::Paid>> ask(const ports::PaidQuestion& asked, int most_ms = 20'000) {
        ports::PaidQuestion question = asked;
        question.number = ++m_asked;
        log->ask(question);
        std::unique_lock lock(m_mutex);
        if (!m_changed.wait_for(lock, std::chrono::milliseconds(most_ms), [&] { return m_answers.contains(question.number); }))
            return std::nullopt;
        return m_answers[question.number];
    }
    bool knows(std::uint64_t n) {
        const auto found = ask({0, digest(n)});
        return found && found->size() == 1 && found->front() == paid(n);
    }
    bool wait_kept(int lists) {
        std::unique_lock lock(m_mutex);
        return m_changed.wait_for(lock, std::chrono::seconds(20), [&] { return m_kept >= lists; });
    }

  private:
    std::mutex m_mutex;
    std::condition_variable m_changed;
    std::map<std::uint64_t, std::vector<ports::Paid>> m_answers;
    std::uint64_t m_asked = 0;
    int m_kept = 0;

  public:
    std::unique_ptr<storage::SqliteLog> log;  // last: its callbacks use the rest
};

void sql(const QString& path, const char* statements) {
    sqlite3* db = nullptr;
    QCOMPARE(sqlite3_open(path.toUtf8().constData(), &db), SQLITE_OK);
    char* error = nullptr;
    QVERIFY2(sqlite3_exec(db, statements, nullptr, nullptr, &error) == SQLITE_OK, error);
    sqlite3_close(db);
}

}  // namespace

class PaidIndexTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_directory;
    int m_count = 0;
    QString fresh() { return m_directory.filePath(QString("node%1.db").arg(++m_count)); }

  private slots:
    void a_filter_misses_no_key_and_few_others_pass() {
        storage::KeyFilter filter(1000);
        constexpr std::uint64_t keys = 100'000;
        std::uint64_t passed = 0;
        for (std::uint64_t n = 0; n < keys; ++n) filter.add(digest(n));
        for (std::uint64_t n = 0; n < keys; ++n) QVERIFY(filter.may_hold(digest(n)));
        for (std::uint64_t n = keys; n < 3 * keys; ++n) passed += filter.may_hold(digest(n)) ? 1 : 0;
        QVERIFY2(passed < 2 * keys / 50, qPrintable(QString::number(passed)));
        QVERIFY(filter.bytes() < keys * 4);
    }

    void a_key_that_was_added_is_kept_permanently() {
        const QString path = fresh();
        {
            PaidLog log(path);
            QVERIFY(log.log);
            log.log->keep(list_of(1, 3000));
            log.log->keep(list_of(3001, 5000));
            QVERIFY(log.wait_kept(2));
            QVERIFY(log.knows(1) && log.knows(4321));
            QVERIFY(log.log->may_know(digest(1)));
            QCOMPARE(log.ask({0, digest(5001)})->size(), std::size_t{0});
        }  // a crash
        PaidLog log(path);
        QVERIFY(log.log->knows_all());
        QVERIFY(log.log->may_know(digest(4321)));  // whether or not its filter is filled
        QVERIFY(log.knows(1) && log.knows(5000));
        QTRY_VERIFY(!log.log->may_know(digest(5001)) || !log.log->may_know(digest(5002)));
        // For another replica: all of them, in order.
        ports::PaidQuestion page{0, {}, 700};
        std::size_t read = 0;
        for (auto found = *log.ask(page); !found.empty(); found = *log.ask(page)) {
            QVERIFY(page.key < found.front().key);
            read += found.size();
            page.key = found.back().key;
        }
        QCOMPARE(read, std::size_t{5000});
    }

    void the_details_of_a_key_may_be_added_later_and_its_payment_stays() {
        PaidLog log(fresh());
        const auto one = [](ports::Paid entry) { return std::make_shared<const std::vector<ports::Paid>>(1, entry); };
        ports::Paid other = paid(1, 9);
        other.xid.counter = 99;
        log.log->keep(one(paid(1, 0)));
        QVERIFY(log.wait_kept(1));
        log.log->keep(one(other));
        QVERIFY(log.wait_kept(2));
        QCOMPARE(log.ask({0, digest(1)})->front().payment, base::Digest128{});
        log.log->keep(one(paid(1)));
        QVERIFY(log.wait_kept(3));
        QVERIFY(log.knows(1));
    }

    void a_snapshot_counts_only_once_the_keys_that_it_leaves_out_are_on_disk() {
        const QString path = fresh();
        base::Prng random(7);
        for (int round = 0; round < 8; ++round) {
            const std::uint64_t first = 1 + static_cast<std::uint64_t>(round) * 5000;
            PaidLog log(path);
            QVERIFY(log.log);
            const std::uint64_t lsn = log.log->stats().synced_lsn + 1;
            log.log->append(tests::sample_record(lsn), true);
            log.log->keep(list_of(first, first + 4999));
            log.log->snapshot(lsn, ports::Snapshot(std::vector<events::RecordPtr>()));
            QTest::qSleep(static_cast<int>(random.below(40)));
            log.log->abandon();
            PaidLog again(path);
            QVERIFY(again.log);
            if (again.log->stats().snapshot_lsn == lsn) QVERIFY(again.knows(first) && again.knows(first + 4999));
        }
    }

    // Its records are indexed in the background. Until that is done, an unknown key is not reported as new.
    void an_older_file_is_read_for_what_it_has_paid_before_a_key_is_reported_as_new() {
        const QString path = fresh();
        {
            tests::WaitedLog older(path.toStdString());
            older.append_samples(9000);
            QVERIFY(older.wait_synced(9000));
            older.log().close();
        }
        sql(path, "DROP TABLE paid; DROP TABLE paid_unread; PRAGMA user_version=3");
        {
            PaidLog unread(path);
            QVERIFY(!unread.log->knows_all() && unread.log->may_know(digest(9001)));
            QVERIFY(!unread.ask({0, digest(9001)}, 200));
        }
        storage::LogOptions options;
        options.paid_reader = [] {
            return [](const events::Event& event, std::vector<ports::Paid>& found) {
                if (event.lsn % 9 == 0) found.push_back(paid(event.lsn));
            };
        };
        for (int start = 0; start < 2; ++start) {
            PaidLog log(path, options);
            QVERIFY(log.knows(9) && log.knows(9000));
            const auto none = log.ask({0, digest(9001)});
            QVERIFY(none && none->empty() && log.log->knows_all());
        }
    }

    void a_changed_or_missing_row_is_found_and_rebuilt_from_the_log_data() {
        QTest::addColumn<QString>("damage");
        const QString one = " WHERE key = (SELECT key FROM paid LIMIT 1 OFFSET 70)";
        QTest::newRow("key") << "UPDATE paid SET key = CAST(substr(key, 1, 15) || x'00' AS BLOB)" + one;
        QTest::newRow("key in another bucket") << "UPDATE paid SET key = CAST(x'ffff' || substr(key, 3) AS BLOB)" + one;
        QTest::newRow("xid") << "UPDATE paid SET xid = (SELECT xid FROM paid LIMIT 1)" + one;
        QTest::newRow("payment") << "UPDATE paid SET payment = zeroblob(16)" + one;
        QTest::newRow("time") << "UPDATE paid SET ended = ended + 1" + one;
        QTest::newRow("row") << "DELETE FROM paid" + one;
        QTest::newRow("all rows") << "DELETE FROM paid";
        QTest::newRow("checksum") << "UPDATE paid_sums SET sum = sum + 1 WHERE bucket = (SELECT max(bucket) FROM paid_sums)";
    }
    void a_changed_or_missing_row_is_found_and_rebuilt_from_the_log() {
        QFETCH(QString, damage);
        constexpr std::uint64_t keys = 200;
        storage::LogOptions options;
        options.paid_reader = [] {
            return [](const events::Event& event, std::vector<ports::Paid>& found) { found.push_back(paid(event.lsn)); };
        };
        for (const bool running : {false, true}) {
            const QString path = fresh();
            const auto is_intact = [&] {
                return storage::LogReader::open(path.toStdString(), storage::LogReader::Beside::the_node)->has_intact_paid_keys().value();
            };
            {
                tests::WaitedLog first(path.toStdString());
                first.append_samples(keys);
                QVERIFY(first.wait_synced(keys));
                first.log().close();
            }
            auto log = std::make_unique<PaidLog>(path, options);
            log->log->keep(list_of(1, keys));
            QVERIFY(log->wait_kept(1) && is_intact());
            if (!running) log.reset();
            sql(path, qPrintable(damage));
            QVERIFY(!is_intact());
            if (!running) log = std::make_unique<PaidLog>(path, options);
            for (std::uint64_t n = 1; n <= keys; ++n) QVERIFY(log->log->may_know(digest(n)) && log->knows(n));
            const auto none = log->ask({0, digest(keys + 1)});
            QVERIFY(none && none->empty() && is_intact());
        }
    }
};

INDOUBT_TEST(PaidIndexTest);

}  // namespace indoubt

#include "paid_index_test.moc"
