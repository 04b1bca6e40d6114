// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster at any past time: the state that is returned with a range of events, together with those events, equals the fold of all
// earlier events. Checked in random runs with crashes, faults and operator actions, with and without keyframes, and after any loss of the
// keyframe file.
#include "service/history/point_in_time.h"

#include <QFile>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <limits>
#include <map>
#include <random>
#include <ranges>
#include <set>

#include "service/followed_keyframes.h"
#include "service/log_host.h"
#include "support/test_main.h"
#include "verify/simulation/seed.h"
#include "view/fold/causes/rejections.h"

using namespace indoubt;
using base::NodeId;
using events::Event;
using Keyframes = tests::FollowedKeyframes;
using tests::LogHost;

namespace {

constexpr std::uint64_t random_lives = 12;
constexpr int moments_each = 12;  // per run

std::vector<Event> random_life(std::uint64_t seed, const std::string& protocol = "2pc-pa") {
    simulation::SeedOptions options;
    options.keep_trace = true;
    options.protocol = protocol;
    return simulation::run_seed(seed, options).trace;
}

// Sequential payments of 1.00 EUR from A to B, more than the number of finished payments that a fold keeps.
std::vector<Event> quiet_life(std::uint64_t many) {
    std::vector<Event> trace;
    std::map<NodeId, std::uint64_t> written;
    const auto write = [&](Event event) {
        event.kind = events::EventKind::append;
        event.incarnation = 1;
        event.seq = event.lsn = ++written[event.node];
        event.hlc = event.at_ns = 1'700'000'000'000'000'000 + std::ssize(trace) * 1'000'000;
        trace.push_back(std::move(event));
    };
    write(tests::opened("A", "A-1"));
    write(tests::opened("B", "B-1"));
    for (std::uint64_t number = 1; number <= many; ++number)
        for (Event& event : tests::committed(number, "INV-" + std::to_string(number))) write(std::move(event));
    return trace;
}

// Its hub receives the trace as the time advances.
class ViewingHost : public LogHost {
  public:
    ViewingHost(const std::vector<Event>& trace, bool copies) : LogHost(trace), m_trace(trace), m_copies(copies) {}

    bool advance() {
        if (m_next == m_trace.size()) return false;
        std::vector<Event> part;
        const auto is_near = [&] { return part.size() < 25 || m_trace[m_next].hlc - part.back().hlc < 100; };
        while (m_next < m_trace.size() && is_near()) part.push_back(m_trace[m_next++]);
        for (const Event& event : part) {
            if (event.kind == events::EventKind::crash) m_started[event.node] = 0;
            if (event.kind == events::EventKind::restart) m_started[event.node] = event.hlc;
        }
        pass(part.back().hlc - hub_ns());
        tell(std::move(part));
        now = hub_ns();
        return true;
    }
    operators::LogPlaces everything() const {
        operators::LogPlaces places;
        for (const auto& facts : node_facts) places.push_back({facts.node, std::numeric_limits<std::int64_t>::max()});
        return places;
    }
    std::int64_t view_complete_since() const override {
        const auto started = m_started | std::views::values;
        return m_copies && !m_started.empty() && std::ranges::min(started) != 0 ? std::ranges::max(started) : 0;
    }

  private:
    const std::vector<Event>& m_trace;
    const bool m_copies;
    std::size_t m_next = 0;
    std::map<NodeId, std::int64_t> m_started;
};

// Keyframes are frequent enough for a run of a few seconds to have several, and nothing waits for a disk.
operators::KeyframeSettings dense() { return {40, 80, 1'000'000, 0}; }

void fold_one(view::View& view, const Event& event) {
    Event on_disk = event;
    on_disk.durable = false;
    view.fold(on_disk);
    if (event.kind != events::EventKind::append) return;
    Event sync;
    sync.node = event.node;
    sync.incarnation = event.incarnation;
    sync.hlc = event.hlc;
    sync.lsn = event.lsn;
    sync.kind = events::EventKind::sync;
    view.fold(sync);
}

// The whole state, one line each: nodes, accounts, open payments, scheduled payments and commits per second.
std::vector<std::string> lines_of(const view::View& view) {
    std::vector<std::string> lines;
    const auto number = [](auto value) { return " " + std::to_string(value); };
    for (const auto& node : view.nodes())
        lines.push_back("node " + node.node.name() + " " + std::string(view::word(node.state)) + number(node.incarnation) +
                        number(node.leads_term) + " " + node.title);
    for (const auto& row : view.accounts())
        lines.push_back("account " + row.node.name() + " " + row.account + " " + row.holder + number(row.posted_minor) +
                        number(row.held_minor) + number(row.limit_minor) + " " + row.bank + number(row.alone) + number(row.unopened));
    for (const auto& xid : view.open_transactions()) {
        const auto payment = view.find(xid);
        const bool in_doubt =
            std::any_of(payment->branches.begin(), payment->branches.end(), [](const auto& branch) { return branch.in_doubt(); });
        if (!payment->whole_payment && !in_doubt) continue;  // the last events of a finished payment
        std::string line = "payment " + xid.text() + number(static_cast<int>(payment->state)) +
                           number(static_cast<int>(payment->decision)) + number(payment->held_minor());
        for (const auto& branch : payment->branches)  // without its BEGIN, a branch that voted NO is folded away with the finished payments
            if (payment->whole_payment || branch.in_doubt()) line += " " + branch.node.name() + " " + std::string(branch.state());
        lines.push_back(line);
    }
    for (const auto& row : view.scheduled()) lines.push_back("parked " + row.key() + " " + row.due() + number(static_cast<int>(row.end())));
    for (const auto& fault : view.faults())
        if (fault.active) lines.push_back("fault " + fault.rule);
    lines.push_back("begun" + number(view.begun()));
    for (const auto& bucket : view.flow())  // an abort is counted again if a vote arrives after it
        if (bucket.committed > 0) lines.push_back("second" + number(bucket.second) + number(bucket.committed));
    std::sort(lines.begin(), lines.end());
    return lines;
}

// The fold of all events up to that position in the global order.
std::vector<std::string> fold_of_all(const LogHost& host, const events::Position& until, bool with_it) {
    view::View view;
    const auto take = [&](const Event& event) {
        const auto place = events::position(event);
        if (place < until || (with_it && place == until)) fold_one(view, event);
    };
    auto mark = host.node_events.begin();
    for (const auto& record : host.records_of_all) {
        for (; mark != host.node_events.end() && operators::sooner(*mark, record); ++mark) take(*mark);
        take(record);
    }
    for (; mark != host.node_events.end(); ++mark) take(*mark);
    return lines_of(view);
}

// Removes the commits per second, and returns their sum.
int take_commits(std::vector<std::string>& lines) {
    int sum = 0;
    std::erase_if(lines, [&](const std::string& line) {
        if (line.starts_with("second ")) sum += std::stoi(line.substr(line.rfind(' ')));
        return line.starts_with("second ");
    });
    return sum;
}

// The hub counts a commit in the second of its sync, and a fold of the logs in that of its record. Where a keyframe changes from one to the
// other, the commits of one sync can count in both seconds.
enum class Flow : std::uint8_t { exact, by_sync };

QString difference(std::vector<std::string> a, std::vector<std::string> b, Flow flow = Flow::exact) {
    if (flow == Flow::by_sync)
        if (const int more = take_commits(a) - take_commits(b); more < 0 || more > 2) return QString("%1 more commits").arg(more);
    std::vector<std::string> lines;
    std::set_symmetric_difference(a.begin(), a.end(), b.begin(), b.end(), std::back_inserter(lines));
    QString text;
    for (const auto& line : lines)
        text += QString::fromStdString("\n" + std::string(std::binary_search(a.begin(), a.end(), line) ? "told:  " : "whole: ") + line);
    return text;
}

// Empty if, at random times, the fold of the reply equals the fold of all events.
QString wrong_somewhere(LogHost& host, const operators::Keyframes& keyframes, std::uint64_t seed, Flow flow = Flow::exact) {
    std::mt19937_64 random(seed);
    const auto& all = host.records_of_all;
    std::vector<std::size_t> places;
    places.reserve(moments_each);
    for (int i = 0; i < moments_each; ++i) places.push_back(random() % all.size());
    std::sort(places.begin(), places.begin() + 2 * moments_each / 3);  // a report requests them in order
    operators::LastFold last;
    for (int i = 0; i < moments_each; ++i) {
        const std::int64_t at = all[places[static_cast<std::size_t>(i)]].hlc + static_cast<std::int64_t>(random() % 3) - 1;
        const std::size_t most = 2 + random() % 60;
        const auto moment = operators::moment_at(host, keyframes, at, most, std::atomic<bool>(false), &last);
        if (!moment) return QString::fromStdString(moment.error().message);
        const QString where = QString("seed %1, moment %2 of %3 events: ").arg(seed).arg(i).arg(most);
        if (!moment->missing.empty()) return where + QString::fromStdString(moment->missing);
        view::View view;
        for (const auto& event : moment->state) view.fold(event);
        // At the start, the middle and the end of the range.
        const auto& delivered = moment->events;
        if (delivered.empty()) return where + "no events";
        if (const auto lines = difference(lines_of(view), fold_of_all(host, events::position(delivered.front()), false), flow);
            !lines.isEmpty())
            return where + "at its begin" + lines;
        for (std::size_t k = 0; k < delivered.size(); ++k) {
            fold_one(view, delivered[k]);
            if (k != delivered.size() / 2 && k + 1 != delivered.size()) continue;
            const auto lines = difference(lines_of(view), fold_of_all(host, events::position(delivered[k]), true), flow);
            if (!lines.isEmpty()) return where + QString("after %1").arg(k + 1) + lines;
        }
        const auto records =
            std::count_if(delivered.begin(), delivered.end(), [](const auto& event) { return event.kind == events::EventKind::append; });
        const auto before = std::count_if(delivered.begin(), delivered.end(),
                                          [at](const auto& event) { return event.kind == events::EventKind::append && event.hlc <= at; });
        if (!moment->first && !moment->last && std::abs(2 * before - records) > 1)
            return where + QString("%1 records before it").arg(before);
    }
    return {};
}

}  // namespace

class PointInTimeTest : public QObject {
    Q_OBJECT
  private slots:
    void any_point_in_time_is_the_fold_of_all_earlier_events() {
        std::size_t keyframes_made = 0;
        for (std::uint64_t seed = 1; seed <= random_lives; ++seed) {
            QTemporaryDir directory;
            const std::string path = directory.filePath("history").toStdString();
            LogHost host(random_life(seed));
            host.tell(host.node_events);
            Keyframes keyframes(host, path, dense());
            QVERIFY(keyframes.catch_up(20'000));
            const QString wrong = wrong_somewhere(host, keyframes, seed);
            QVERIFY2(wrong.isEmpty(), qPrintable(wrong));
            keyframes.stop();
            keyframes_made += storage::HistoryFile::open(path, 0).value()->keyframes();
        }
        QVERIFY(keyframes_made > 2 * random_lives);
    }

    // A report requests a dozen points in time within the same minutes.
    void consecutive_points_in_time_read_each_record_once() {
        constexpr int looks = 12;
        LogHost host(quiet_life(1500));
        operators::KeyframeSettings none = dense();
        none.every_records = none.records_max = host.records_of_all.size() + 1;
        Keyframes keyframes(host, {}, none);
        QVERIFY(keyframes.catch_up(20'000));
        keyframes.stop();
        host.reads = 0;
        operators::LastFold last;
        const std::size_t all = host.records_of_all.size();
        for (std::size_t i = 1; i <= looks; ++i)
            QVERIFY(
                operators::moment_at(host, keyframes, host.records_of_all[i * (all - 1) / looks].hlc, 2, std::atomic<bool>(false), &last)
                    .ok());
        QVERIFY2(host.reads < 3 * all, qPrintable(QString("%1 reads of %2 records").arg(host.reads).arg(all)));
    }

    void other_protocols_are_folded_the_same_way() {
        for (const char* protocol : {"2pc", "2pc-pc", "paxos-commit", "raft-2pc", "3pc-e3pc"}) {
            LogHost host(random_life(7, protocol));
            host.tell(host.node_events);
            Keyframes keyframes(host, {}, dense());
            QVERIFY(keyframes.catch_up(20'000));
            const QString wrong = wrong_somewhere(host, keyframes, 7);
            QVERIFY2(wrong.isEmpty(), qPrintable(protocol + (": " + wrong)));
        }
    }

    // The simulator heals all faults at the end of a run, so no funds are on hold.
    void nothing_is_open_at_the_end_of_a_run() {
        for (std::uint64_t seed = 1; seed <= random_lives; ++seed) {
            LogHost host(random_life(seed));
            host.tell(host.node_events);
            Keyframes keyframes(host, {}, dense());
            const auto moment = operators::moment_at(host, keyframes, host.now, 2, std::atomic<bool>(false));
            QVERIFY(moment.ok() && moment->last);
            view::View view;
            for (const auto& event : moment->state) view.fold(event);
            for (const auto& event : moment->events) fold_one(view, event);
            for (const auto& row : view.accounts()) QCOMPARE(row.held_minor, std::int64_t{0});
            for (const auto& xid : view.open_transactions())
                for (const auto& branch : view.find(xid)->branches)
                    QVERIFY2(!branch.in_doubt(), (std::to_string(seed) + ": " + xid.text()).c_str());
        }
    }

    // The hub's view has folded the trace, with records that were not durable yet and records that a crash lost.
    void keyframes_that_copy_the_view_equal_the_fold_of_the_logs() {
        int copied = 0;
        for (std::uint64_t seed = 1; seed <= 2 * random_lives; ++seed) {
            auto trace = random_life(seed);
            std::ranges::stable_sort(trace, operators::sooner);
            std::map<bool, std::set<std::int64_t>> times;
            for (const bool copies : {false, true}) {
                ViewingHost host(trace, copies);
                const QTemporaryDir directory;
                operators::Keyframes keyframes(host, directory.filePath("history").toStdString(), {10, 20, 1'000'000, 0});
                while (host.advance()) {
                    while (!keyframes.follow(1000, false)) {
                    }
                    if (const auto last = keyframes.before(host.now, host.everything())) times[copies].insert(last->hlc);
                }
                for (std::uint64_t round = 0; copies && round < 3; ++round) {
                    const QString wrong = wrong_somewhere(host, keyframes, seed + 100 * round, Flow::by_sync);
                    QVERIFY2(wrong.isEmpty(), qPrintable(wrong));
                }
            }
            copied += times[false] != times[true] ? 1 : 0;  // A copy is taken at the view's time, and not after a count of records.
        }
        QVERIFY2(copied >= 5, qPrintable(QString::number(copied)));
    }

    void a_missing_truncated_or_damaged_file_is_rebuilt() {
        QTemporaryDir directory;
        const QString path = directory.filePath("history");
        LogHost host(random_life(3));
        host.tell(host.node_events);
        const auto follow = [&] {
            Keyframes keyframes(host, path.toStdString(), dense());
            if (!keyframes.catch_up(20'000)) return QString("it does not catch up");
            return wrong_somewhere(host, keyframes, 3);
        };
        QCOMPARE(follow(), QString());
        const std::uint64_t all = host.reads.exchange(0);
        QCOMPARE(follow(), QString());
        QVERIFY(host.reads > 0 && all > 0);
        const std::size_t made = storage::HistoryFile::open(path.toStdString(), 0).value()->keyframes();
        QVERIFY(made > 2);
        QFile file(path);
        QVERIFY(file.resize(file.size() / 2));
        QCOMPARE(follow(), QString());
        QVERIFY(file.open(QFile::ReadWrite) && file.seek(file.size() / 3) && file.write(QByteArray(5000, 'x')) == 5000);
        file.close();
        QCOMPARE(follow(), QString());
        QVERIFY(file.remove());
        QCOMPARE(follow(), QString());
        QCOMPARE(storage::HistoryFile::open(path.toStdString(), 0).value()->keyframes(), made);
        QCOMPARE(storage::HistoryFile::open(path.toStdString(), 42).value()->keyframes(), std::size_t{0});  // another cluster's
    }

    void the_keyframes_of_a_file_of_version_1_are_rebuilt() {
        QTemporaryDir directory;
        const std::string path = directory.filePath("history").toStdString();
        LogHost host(random_life(3));
        host.tell(host.node_events);
        std::size_t made = 0;
        for (const bool again : {false, true}) {
            Keyframes keyframes(host, path, dense());
            QVERIFY(keyframes.catch_up(20'000));
            QCOMPARE(wrong_somewhere(host, keyframes, 3), QString());
            keyframes.stop();
            const auto file = storage::HistoryFile::open(path, 0).value();
            if (again) {
                QCOMPARE(file->keyframes(), made);
                break;
            }
            made = file->keyframes();
            QVERIFY(made > 2);
            QVERIFY(storage::Connection::open(path, storage::Connection::Mode::create, nullptr)->execute("PRAGMA user_version=1").ok());
            QCOMPARE(storage::HistoryFile::open(path, 0).value()->keyframes(), std::size_t{0});
        }
    }

    void the_span_merges_many_rejections_and_keeps_their_sum() {
        LogHost host(random_life(3));
        std::vector<Event> rejections;
        std::uint64_t rejected = 0;
        for (std::uint64_t second = 1; second <= 43'210; ++second) {
            rejected += second % 7 + 1;
            const Text why = base::verbatim(second % 3 == 0 ? "T was down" : "T was suspended");
            rejections.push_back(
                view::rejected_at(NodeId::of("T"), second % 7 + 1, why, static_cast<std::int64_t>(second) * 1'000'000'000));
        }
        host.tell(std::move(rejections));
        Keyframes keyframes(host, {}, dense());
        const auto marks = operators::span_of_history(host, keyframes).marks;
        QVERIFY(marks.size() > 1'000 && marks.size() < 6'000);
        QVERIFY(std::ranges::is_sorted(marks, operators::sooner));
        std::uint64_t merged = 0;
        for (const Event& mark : marks) merged += view::turned_away(mark);
        QCOMPARE(merged, rejected);
    }

    void a_node_that_was_down_is_missing_and_then_read() {
        QTemporaryDir directory;
        LogHost host(random_life(5));
        host.tell(host.node_events);
        const auto away = host.node_facts.back().node;
        host.set_down({away});
        Keyframes keyframes(host, directory.filePath("history").toStdString(), dense());
        QVERIFY(keyframes.catch_up(20'000));
        const std::int64_t middle = host.records_of_all[host.records_of_all.size() / 2].hlc;
        const auto without = operators::moment_at(host, keyframes, middle, 20, std::atomic<bool>(false));
        QVERIFY(without.ok() && without->missing.find(away.name()) != std::string::npos);
        host.set_down({});
        QTRY_COMPARE_WITH_TIMEOUT(wrong_somewhere(host, keyframes, 5), QString(), 20'000);
        const auto counted = [&] {
            std::uint64_t records = 0;
            for (const auto& [minute, count] : keyframes.known().minutes) records += count;
            return records;
        };
        QTRY_COMPARE_WITH_TIMEOUT(counted(), host.records_of_all.size(), 20'000);
    }

    void a_damaged_record_is_named_and_all_others_are_delivered() {
        const auto life = random_life(5);
        for (const std::size_t together : {1, 7}) {
            LogHost host(life);
            host.tell(host.node_events);
            const std::size_t all = host.records_of_all.size();
            const Event& middle = host.records_of_all[all / 2];
            for (std::uint64_t lsn = middle.lsn; lsn < middle.lsn + together; ++lsn) host.damage(middle.node, lsn);
            Keyframes keyframes(host, {}, dense());
            QVERIFY(keyframes.catch_up(20'000));
            // The damaged record is before, after and exactly at the requested time.
            for (const std::int64_t at : {host.now.load(), std::int64_t{0}, middle.hlc}) {
                const auto moment = operators::moment_at(host, keyframes, at, 2 * all, std::atomic<bool>(false));
                QVERIFY2(moment.ok(), moment.ok() ? "" : moment.error().message.c_str());
                const auto delivered = std::count_if(moment->events.begin(), moment->events.end(),
                                                     [](const auto& event) { return event.kind == events::EventKind::append; });
                QCOMPARE(static_cast<std::size_t>(delivered), all - together);
                QVERIFY(moment->first && moment->last);
                const std::string first = std::to_string(middle.lsn), last = std::to_string(middle.lsn + together - 1);
                const std::string one = "record " + first + " of node " + middle.node.name() + " is damaged and was skipped",
                                  several = "records " + first + " to " + last + " of node " + middle.node.name() +
                                            " are damaged and were skipped";
                QCOMPARE(moment->missing, together == 1 ? one : several);
            }
        }
    }

    // Otherwise each poll would read the other logs again.
    void the_follower_waits_for_a_damaged_record_to_be_repaired() {
        LogHost host(random_life(5));
        const std::size_t all = host.records_of_all.size();
        const Event& middle = host.records_of_all[all / 2];
        host.damage(middle.node, middle.lsn);
        operators::LogCursor cursor(host);
        std::size_t delivered = 0;
        while (cursor.next()) ++delivered;
        QCOMPARE(delivered, all - 1);
        QVERIFY(cursor.look_again());
        host.make_good();
        QVERIFY(!cursor.look_again());
    }

    // All other records count, whether they are in a keyframe or folded on demand.
    void after_a_damaged_record_a_keyframe_agrees_with_the_logs_data() {
        QTest::addColumn<int>("seed");
        for (const int seed : {1, 2, 3}) QTest::addRow("life %d", seed) << seed;
        QTest::newRow("many payments") << 0;
    }
    void after_a_damaged_record_a_keyframe_agrees_with_the_logs() {
        constexpr std::uint64_t many = 600;
        QFETCH(int, seed);
        LogHost host(seed == 0 ? quiet_life(many) : random_life(static_cast<std::uint64_t>(seed)));
        const auto& all = host.records_of_all;
        const auto damaged =
            std::find_if(all.begin() + std::ssize(all) / 4, all.end(), [](const Event& one) { return one.node == NodeId::of("A"); });
        host.damage(damaged->node, damaged->lsn);
        const auto states = [&](const Keyframes& keyframes) {
            std::vector<std::vector<std::string>> all_lines;
            for (std::size_t i = all.size() / 3; i < all.size(); i += all.size() / 9) {
                const auto moment = operators::moment_at(host, keyframes, all[i].hlc, 2, std::atomic<bool>(false));
                view::View view;
                if (moment.ok())
                    for (const auto& event : moment->state) view.fold(event);
                all_lines.push_back(lines_of(view));
            }
            return all_lines;
        };
        std::vector<std::vector<std::string>> folded;
        {
            host.tell(host.node_events);
            operators::KeyframeSettings none = dense();
            none.every_records = none.records_max = all.size() + 1;
            Keyframes keyframes(host, {}, none);
            QVERIFY(keyframes.catch_up(20'000));
            folded = states(keyframes);
        }
        host.tell(host.node_events);
        Keyframes keyframes(host, {}, dense());
        QVERIFY(keyframes.catch_up(20'000));
        const auto delivered = states(keyframes);
        for (std::size_t i = 0; i < delivered.size(); ++i) {
            const QString wrong = difference(delivered[i], folded[i]);
            QVERIFY2(wrong.isEmpty(), qPrintable(QString("state %1: ").arg(i) + wrong));
        }
        host.make_good();
        QTRY_COMPARE_WITH_TIMEOUT(wrong_somewhere(host, keyframes, static_cast<std::uint64_t>(seed)), QString(), 20'000);
    }

    // The thread that detects the mismatch runs slightly later.
    void a_keyframe_serves_only_the_logs_that_it_was_made_from() {
        class Slow : public LogHost {
          public:
            using LogHost::LogHost;
            std::int64_t now_ns() const override {
                m_waits = m_held.load();
                m_held.wait(true);
                return LogHost::now_ns();
            }
            bool waits() const { return m_waits; }
            void hold(bool held) {
                m_held = held;
                m_held.notify_all();
            }

          private:
            std::atomic<bool> m_held{false};
            mutable std::atomic<bool> m_waits{false};
        };
        Slow host(random_life(3));
        LogHost other(random_life(4));
        Keyframes keyframes(host, {}, dense());
        const auto release = qScopeGuard([&host] { host.hold(false); });
        QVERIFY(keyframes.catch_up(20'000));
        host.hold(true);
        QTRY_VERIFY(host.waits());
        constexpr std::int64_t end = operators::Journal::end_of_time;
        QVERIFY(keyframes.before(end, {}).has_value());
        host.exchange_logs(other);
        QVERIFY(!keyframes.before(end, {}).has_value());
    }

    void records_lost_from_a_log_are_dropped_while_the_cluster_runs() {
        LogHost host(random_life(5));
        host.tell(host.node_events);
        Keyframes keyframes(host, {}, dense());
        const auto counted = [&] {
            std::uint64_t records = 0;
            for (const auto& [minute, count] : keyframes.known().minutes) records += count;
            return records;
        };
        QVERIFY(keyframes.catch_up(20'000));
        QCOMPARE(counted(), host.records_of_all.size());
        host.lose(NodeId::of("A"), 10);
        QVERIFY(keyframes.catch_up(20'000));
        QCOMPARE(counted(), host.records_of_all.size());
    }

    // New records are followed, and a restart resumes at the previous position.
    void a_restart_resumes_at_the_previous_position() {
        QTemporaryDir directory;
        LogHost host(random_life(9));
        host.tell(host.node_events);
        const std::int64_t end = host.now;
        for (const int part : {1, 2, 3, 4}) {
            host.now = host.records_of_all[host.records_of_all.size() * static_cast<std::size_t>(part) / 4 - 1].hlc + 1;
            host.reads = 0;
            Keyframes keyframes(host, directory.filePath("history").toStdString(), dense());
            QVERIFY(keyframes.catch_up(20'000));
        }
        QVERIFY(host.reads < host.records_of_all.size());  // not from the beginning
        host.now = end;
        Keyframes keyframes(host, directory.filePath("history").toStdString(), dense());
        QVERIFY(keyframes.catch_up(20'000));
        QCOMPARE(wrong_somewhere(host, keyframes, 9), QString());
    }
};

INDOUBT_TEST(PointInTimeTest);
#include "point_in_time_test.moc"
