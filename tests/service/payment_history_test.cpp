// SPDX-License-Identifier: GPL-3.0-or-later
// The read model follows the logs: its rows equal the live view and a rebuilt file, and a query says how far it is complete.
#include "service/history/payment_history.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <algorithm>
#include <atomic>
#include <cstdlib>
#include <iterator>
#include <map>
#include <mutex>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "engine/commit/machine.h"
#include "service/history/row_follower.h"
#include "service/log_host.h"
#include "support/test_main.h"
#include "verify/simulation/seed.h"
#include "view/queries/same_payer.h"

using namespace indoubt;

namespace payment_history_test {

using base::NodeId;
using events::Event;
using operators::PaymentHistory;
using operators::RowFollower;
using Reason = view::CompleteUntil::Reason;
using Rows = std::map<base::Xid, view::TransactionPtr>;

constexpr std::chrono::minutes patience{2};  // only ends a run that hangs

std::vector<Event> simulated(std::uint64_t seed, const std::string& protocol = "2pc-pa") {
    simulation::SeedOptions options;
    options.keep_trace = true;
    options.protocol = protocol;
    auto trace = simulation::run_seed(seed, options).trace;
    std::ranges::stable_sort(trace, operators::sooner);
    return trace;
}

// False: the file cannot be written.
bool follow(RowFollower& follower, std::uint64_t batch = 6000) {
    for (;;) {
        const RowFollower::Step step = follower.follow(batch);
        if (step == RowFollower::Step::stale) follower.reset();
        if (step == RowFollower::Step::done || step == RowFollower::Step::failed) return step == RowFollower::Step::done;
    }
}

Rows rows_of(const std::string& path) {
    Rows rows;
    const view::View none;
    const auto keep = [&](view::TransactionPtr row) { return rows.emplace(row->xid, row).second; };
    read_model::Snapshot::open(path, {}).value().scan({{}, {&none, 0, nullptr, {}}}, read_model::no_limit, keep).value();
    return rows;
}

Rows rebuilt(tests::LogHost& host) {
    const QTemporaryDir directory;
    const std::string path = directory.filePath("rebuilt").toStdString();
    RowFollower follower(host, path);
    return follow(follower) ? rows_of(path) : Rows();
}

// Whether a branch blocks depends on events that no log has; `with_end` is for comparisons between files.
std::string facts_of(const view::Transaction& payment, std::int64_t begun_hlc, bool with_end) {
    const auto number = [](auto value) { return " " + std::to_string(value); };
    std::string line = payment.xid.short_text() + " " + std::string(payment.open() && !with_end ? "open" : view::word(payment.state));
    line += number(payment.payment ? payment.payment->amount.minor : 0) + number(begun_hlc) + number(static_cast<int>(payment.heuristic));
    line += number(payment.damage) + number(payment.faulted) + " by " + payment.claimed_by + number(payment.look_again_ns);
    line += " " + std::string(events::word(payment.refusal)) + ": " + payment.reason.english();
    if (with_end) line += number(payment.ended_hlc) + number(payment.decided_hlc) + number(payment.branches.size());
    return line;
}

QStringList lines_of(const Rows& rows) {
    QStringList lines;
    for (const auto& [xid, row] : rows) lines << QString::fromStdString(facts_of(*row, row->begun_hlc, true));
    return lines;
}

// A host whose hub keeps two finished payments, and whose logs can be held up.
class Ledger : public tests::FakeHost {
  public:
    Ledger() : FakeHost({.payments = 2}) {}
    ~Ledger() override {
        stall(false);
        history().stop();
    }

    void write(std::vector<Event> records, std::int64_t ago_ns = 0) {
        std::vector<Event> stream;
        for (Event& record : records) {
            const std::lock_guard lock(m_mutex);
            auto& log = m_logs[record.node];
            record.incarnation = 1;
            record.seq = record.lsn = log.size() + 1;
            record.hlc = record.at_ns = now_ns() + std::ssize(stream) + 1;
            log.push_back(record);
            stream.push_back(record);
            record.kind = events::EventKind::sync;
            record.xid = {};
            record.payload = {};
            ++record.hlc;
            stream.push_back(record);
        }
        pass(std::ssize(stream) + 1 + ago_ns);
        tell(std::move(stream));
    }
    void pay(std::uint64_t first, std::uint64_t last) {
        for (std::uint64_t number = first; number <= last; ++number) write(tests::committed(number, "INV-" + std::to_string(number)));
    }
    void claim(std::uint64_t number) {
        auto note = std::make_shared<events::OperatorNote>();
        note->actor = "ana";
        note->facts.kind = events::NoteKind::claim;
        auto record = std::make_shared<events::Record>();
        record->xid = {NodeId::of("T"), 1, number};
        record->order = note;
        Event event;
        event.node = NodeId::of("A");
        event.kind = events::EventKind::append;
        event.xid = record->xid;
        event.payload = events::RecordPtr(record);
        write({event});
    }
    void stall(bool stalled, std::uint64_t from_lsn = 0) {
        m_stalled_from = from_lsn;
        m_stalled = stalled;
        m_stalled.notify_all();
    }

    base::Result<Records> records(NodeId node, std::uint64_t from_lsn, std::size_t most) override {
        if (from_lsn >= m_stalled_from) m_stalled.wait(true);
        const std::lock_guard lock(m_mutex);
        const auto& log = m_logs[node];
        Records read{{}, log.size()};
        for (std::uint64_t lsn = from_lsn; lsn <= log.size() && read.events.size() < most; ++lsn) read.events.push_back(log[lsn - 1]);
        return read;
    }

  private:
    std::mutex m_mutex;
    std::map<NodeId, std::vector<Event>> m_logs;
    std::atomic<bool> m_stalled{false};
    std::atomic<std::uint64_t> m_stalled_from{0};
};

// The numbers of all payments, newest first, each with its claim.
QString listed(operators::HistoryReading& reading) {
    QStringList numbers;
    const auto add = [&](const view::TransactionPtr& payment) {
        numbers << QString::number(payment->xid.counter) + QString::fromStdString(payment->claimed_by);
        return true;
    };
    const view::FilterContext context{&reading.view(), reading.now_hlc(), nullptr, {}};
    reading.scan({{}, context}, read_model::no_limit, add).value();
    return numbers.join(' ') + " = " + QString::number(reading.count({}, context).value());
}

}  // namespace payment_history_test

class PaymentHistoryTest : public QObject {
    Q_OBJECT
  private slots:
    void rows_equal_the_live_view_and_a_rebuilt_file_data() {
        QTest::addColumn<QString>("protocol");
        for (const auto& protocol : commit::protocols())
            if (protocol.payments) QTest::newRow(std::string(protocol.name).c_str()) << QString::fromStdString(std::string(protocol.name));
    }
    void rows_equal_the_live_view_and_a_rebuilt_file() {
        using namespace payment_history_test;
        QFETCH(QString, protocol);
        constexpr std::int64_t same_step_ns = 1'000'000;  // a trace event precedes the record that it announces
        QStringList wrong;
        std::size_t aborted = 0, committed = 0;
        for (std::uint64_t seed = 1; seed <= 6; ++seed) {
            const std::vector<Event> trace = simulated(seed, protocol.toStdString());
            tests::LogHost host(trace);
            const std::int64_t end = trace.back().hlc + 1;
            const QTemporaryDir directory;
            const std::string path = directory.filePath("followed").toStdString();
            // The follower is restarted several times, and commits every few records.
            for (std::size_t part = 0, parts = 4; part < parts; ++part) {
                const std::size_t from = trace.size() * part / parts, to = trace.size() * (part + 1) / parts;
                host.tell({trace.begin() + std::ptrdiff_t(from), trace.begin() + std::ptrdiff_t(to)});
                host.now = to == trace.size() ? end : trace[to].hlc - 1;
                RowFollower follower(host, path);
                QVERIFY(follow(follower, 7));
                QCOMPARE(follower.status().watermark_hlc, host.now.load());
            }
            Rows rows = rows_of(path);
            QCOMPARE(lines_of(rebuilt(host)), lines_of(rows));

            view::View live;
            for (const Event& event : trace) live.fold(event);
            for (std::size_t i = 0; i < live.size(); ++i) {
                const view::Transaction& payment = live.at(i);
                const auto row = rows.extract(payment.xid);
                aborted += payment.state == view::PaymentState::aborted ? 1 : 0;
                committed += payment.state == view::PaymentState::committed ? 1 : 0;
                if (!row && (payment.open() || live.seen_records(payment.xid).first_hlc == 0)) continue;  // it has left nothing on any disk
                const std::string expected = facts_of(payment, live.seen_records(payment.xid).first_hlc, false);
                const std::string stored = row ? facts_of(*row.mapped(), row.mapped()->begun_hlc, false) : "no row";
                const std::int64_t late_ns = row ? row.mapped()->ended_hlc - payment.ended_hlc : 0;
                if (stored != expected || std::abs(late_ns) > same_step_ns)
                    wrong << QString("seed %1, ends %2 ns later\nlive: %3\nrow:  %4")
                                 .arg(seed)
                                 .arg(late_ns)
                                 .arg(expected.c_str(), stored.c_str());
            }
            QCOMPARE(lines_of(rows), QStringList());
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(QString("%1 differ:\n").arg(wrong.size()) + wrong.mid(0, 4).join('\n')));
        QVERIFY(aborted > 0 && committed > 0);
    }

    void the_file_finds_each_repetition_that_a_scan_finds() {
        using namespace payment_history_test;
        std::size_t others = 0;
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            const std::vector<Event> trace = simulated(seed);
            tests::LogHost host(trace);
            host.tell(trace);
            host.now = trace.back().hlc + 1;
            const QTemporaryDir directory;
            const std::string path = directory.filePath("followed").toStdString();
            RowFollower follower(host, path);
            QVERIFY(follow(follower, 7));
            const Rows rows = rows_of(path);
            const auto connections = std::make_shared<read_model::Snapshot::Connections>();
            for (const auto& [xid, row] : rows) {
                if (!row->payment) continue;
                const view::Rows like = read_model::Snapshot::open(path, {}, connections).value().like(*row->payment, 1000).value();
                for (const auto& [other_xid, other] : rows) {
                    QVERIFY(!view::repeats(*row, *other) || std::ranges::contains(like, other_xid, &view::Transaction::xid));
                    others += std::ranges::contains(like, other_xid, &view::Transaction::xid) ? 0 : 1;
                }
            }
        }
        QVERIFY(others > 0);
    }

    void a_look_up_by_key_answers_only_if_nothing_can_be_missing() {
        using namespace payment_history_test;
        Ledger host;
        const auto found = [&](std::uint64_t number) -> QString {
            auto keys = host.history().read_keys();
            const auto rows = keys ? keys->related("INV-" + std::to_string(number)) : base::unavailable({});
            if (!rows) return "no answer";
            return rows->size() == 1 ? QString::fromStdString("found " + rows->front()->claimed_by).trimmed() : "none";
        };
        const auto catch_up = [&] { return host.history().read(PaymentHistory::Needs::actions, {}, patience).value().caught_up(); };
        host.pay(1, 2);
        QCOMPARE(found(1), "no answer");  // It is not started.
        host.history().start();
        host.pay(3, 5);
        QVERIFY(catch_up());
        QCOMPARE(found(1) + ", " + found(5) + ", " + found(6), "found, found, none");

        host.stall(true);
        host.pay(6, 6);
        QCOMPARE(found(1) + ", " + found(6), "found, found");  // from the file, and from the view
        host.claim(1);
        QCOMPARE(found(1), "no answer");  // The view has only a fragment, without a key.
        host.stall(false);
        QVERIFY(catch_up());
        QTRY_COMPARE(found(1), "found ana");

        host.stall(true);
        host.pay(7, 12);
        QCOMPARE(found(7), "no answer");  // It has left the view before the file has it.
        host.stall(false);
        QTRY_COMPARE(found(7), "found");
    }

    void a_deleted_damaged_or_stale_file_is_rebuilt() {
        using namespace payment_history_test;
        tests::LogHost host(simulated(5));
        const QTemporaryDir directory;
        QFile file(directory.filePath("payments"));
        const std::string path = file.fileName().toStdString();
        const QStringList expected = lines_of(rebuilt(host));
        QVERIFY(expected.size() > 10);
        {
            RowFollower follower(host, path);
            QCOMPARE(follower.follow(10), RowFollower::Step::more);
            QVERIFY(follower.status().rebuilding && follower.status().records_read < follower.status().records_written);
            QVERIFY(follow(follower) && !follower.status().rebuilding);
            QVERIFY(file.remove());
            QVERIFY(follow(follower));
            QCOMPARE(lines_of(rows_of(path)), expected);
        }
        QVERIFY(file.open(QFile::ReadWrite) && file.write(QByteArray(5000, 'x')) == 5000);
        file.close();
        RowFollower follower(host, path);
        QVERIFY(follow(follower));
        QCOMPARE(lines_of(rows_of(path)), expected);

        const auto written = std::ranges::count(host.records_of_all, NodeId::of("A"), &Event::node);
        host.lose(NodeId::of("A"), static_cast<std::size_t>(written) / 2);
        QVERIFY(follow(follower));
        QVERIFY(lines_of(rows_of(path)) != expected);
        QCOMPARE(lines_of(rows_of(path)), lines_of(rebuilt(host)));
    }

    void a_damaged_record_is_reported_until_it_is_repaired() {
        using namespace payment_history_test;
        tests::LogHost host(simulated(5));
        const QStringList expected = lines_of(rebuilt(host));
        const Event damaged = host.records_of_all[host.records_of_all.size() / 2];
        host.damage(damaged.node, damaged.lsn);
        const QTemporaryDir directory;
        const std::string path = directory.filePath("payments").toStdString();
        for (const bool repaired : {false, false, true}) {
            if (repaired) host.make_good();
            RowFollower follower(host, path);
            QVERIFY(follow(follower));
            QCOMPARE(follower.status().unreadable.reason, repaired ? Reason::none : Reason::unreadable_log);
            QVERIFY(follower.status().unreadable.hlc < damaged.hlc);
        }
        QCOMPARE(lines_of(rows_of(path)), expected);
    }

    void a_file_that_cannot_be_written_is_retried() {
        using namespace payment_history_test;
        tests::LogHost host(simulated(5));
        const QTemporaryDir directory;
        const std::string path = directory.filePath("later/payments").toStdString();
        RowFollower follower(host, path);
        QVERIFY(!follow(follower) && !follower.status().unwritable.empty());
        QVERIFY(QDir(directory.path()).mkdir("later"));
        QVERIFY(follow(follower) && follower.status().unwritable.empty());
        QCOMPARE(lines_of(rows_of(path)), lines_of(rebuilt(host)));
    }

    // The logs stall partway, so the rebuild has committed some payments and cannot finish.
    void a_rebuild_states_its_progress_and_how_far_the_answer_is_complete() {
        using namespace payment_history_test;
        constexpr std::uint64_t payments = 12'000;
        Ledger host;
        std::vector<Event> records;
        for (std::uint64_t number = 1; number <= payments; ++number) {
            std::ranges::move(tests::committed(number, "INV"), std::back_inserter(records));
            if (number % 100 == 0) host.write(std::exchange(records, {}));
        }
        host.stall(true, payments);
        host.history().start();
        const auto read = [&] { return host.history().read(PaymentHistory::Needs::payments, {}, std::chrono::milliseconds(1)).value(); };
        QTRY_VERIFY_WITH_TIMEOUT(read().complete_until().percent > 0, 120'000);

        auto reading = read();
        const view::CompleteUntil bound = reading.complete_until();
        const view::FilterContext context{&reading.view(), reading.now_hlc(), nullptr, {}};
        const std::uint64_t stored = reading.file()->count({}, context).value();
        QCOMPARE(bound.reason, Reason::rebuilding);
        // The file may be one transaction ahead of the reported progress, but never behind it.
        QVERIFY(bound.percent <= (stored + 1) * 100 / payments && stored < payments);
        const QString text = QString::fromStdString(view::incomplete_text(bound, view::local_zone).english());
        QVERIFY2(text.startsWith("This result is complete only up to ") && text.endsWith(QString("(%1% done).").arg(bound.percent)),
                 qPrintable(text));

        host.stall(false);
        QTRY_VERIFY_WITH_TIMEOUT((reading = read()).complete_until().exact(), 120'000);
        QCOMPARE(reading.count({}, {&reading.view(), reading.now_hlc(), nullptr, {}}).value(), payments);
        const auto begun = [&](std::uint64_t number) { return reading.find({NodeId::of("T"), 1, number}).value()->begun_hlc; };
        QVERIFY(begun(1) < bound.hlc && bound.hlc < begun(stored + 1));
    }

    void only_a_follower_that_works_and_falls_behind_reports_overload() {
        using namespace payment_history_test;
        constexpr std::uint64_t payments = 12'000;
        constexpr std::int64_t late_ns = 10'000'000'000;
        std::vector<Event> records;
        for (std::uint64_t number = 2; number <= payments; ++number)
            std::ranges::move(tests::committed(number, "INV"), std::back_inserter(records));
        Ledger host;
        auto& history = host.history();
        history.start();
        host.pay(1, 1);
        QVERIFY(history.read(PaymentHistory::Needs::actions, {}, patience).value().caught_up());
        QTRY_VERIFY(history.lag_ns() && *history.lag_ns() < late_ns / 10);
        QVERIFY(!history.overloaded());

        host.stall(true, payments * 3 / 2);  // after at least one batch
        const std::jthread load([&] { host.write(std::move(records), late_ns); });
        QVERIFY(QTest::qWaitFor([&] { return history.overloaded(); }, 60'000));
        QTRY_VERIFY_WITH_TIMEOUT(!history.overloaded(), 60'000);  // Slower admission would not help a follower that is stalled.
        QVERIFY(*history.lag_ns() > late_ns / 2);
        host.stall(false);
        QTRY_VERIFY_WITH_TIMEOUT(*history.lag_ns() < late_ns / 10, 60'000);
        QVERIFY(!history.overloaded());
    }

    void a_stalled_follower_matters_only_for_evicted_payments() {
        using namespace payment_history_test;
        Ledger host;
        const auto read = [&](std::chrono::milliseconds wait) {
            return host.history().read(PaymentHistory::Needs::payments, {}, wait).value();
        };
        host.pay(1, 2);
        auto reading = read(patience);  // not started
        QCOMPARE(listed(reading), "2 1 = 2");
        QVERIFY(reading.complete_until().exact());

        host.history().start();
        host.pay(3, 5);
        reading = host.history().read(PaymentHistory::Needs::actions, {}, patience).value();
        QCOMPARE(listed(reading), "5 4 3 2 1 = 5");
        QVERIFY(reading.complete_until().exact());

        host.stall(true);
        host.pay(6, 6);
        host.write(tests::in_doubt(7, "INV-7"));
        reading = read(patience);
        QCOMPARE(listed(reading), "7 6 5 4 3 2 1 = 7");
        QVERIFY(reading.complete_until().exact());

        const std::int64_t before_claim = host.now_ns();
        host.claim(1);  // the hub has only this fragment of it
        reading = read(std::chrono::milliseconds(1));
        QCOMPARE(listed(reading), "7 6 5 4 3 2 1 = 7");
        QCOMPARE(reading.complete_until().reason, Reason::behind);
        QVERIFY(reading.complete_until().hlc < before_claim);

        host.pay(8, 10);
        reading = read(std::chrono::milliseconds(1));
        QCOMPARE(listed(reading), "10 9 7 5 4 3 2 1 = 8");
        QCOMPARE(reading.complete_until().reason, Reason::behind);

        host.stall(false);
        reading = read(patience);
        QCOMPARE(listed(reading), "10 9 8 7 6 5 4 3 2 1ana = 10");
        QVERIFY(reading.complete_until().exact());
    }
};

INDOUBT_TEST(PaymentHistoryTest);
#include "payment_history_test.moc"
