// SPDX-License-Identifier: GPL-3.0-or-later
// The journal of a live cluster: outages, acknowledged actions, backups, damage, and the directories of released versions.
#include <QProcess>
#include <algorithm>
#include <atomic>
#include <chrono>
#include <filesystem>
#include <fstream>

#include "cluster/backups.h"
#include "service/history/journal.h"
#include "support/paths.h"
#include "support/test_main.h"
#include "view/fold/causes/rejections.h"
#include "view/fold/history_gaps.h"

using namespace indoubt;

class JournalTest : public QObject {
    Q_OBJECT

    using Kind = events::EventKind;
    using Outages = std::vector<view::DaemonOutage>;

    static std::int64_t now() { return std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count(); }
    static std::string file_of(const tests::LiveCluster& live) { return live.path() + "/" + storage::journal_file; }
    static std::vector<events::Event> marks(tests::LiveCluster& live) { return live.client().history_span().value().marks; }
    static std::ptrdiff_t count(tests::LiveCluster& live, Kind kind) { return std::ranges::count(marks(live), kind, &events::Event::kind); }
    static Outages outages(tests::LiveCluster& live) {
        Outages found;
        for (const auto& mark : marks(live))
            if (const auto outage = view::daemon_outage(mark)) found.push_back(*outage);
        return found;
    }
    // Reads the file itself, because a query of the service would first bring the journal up to date.
    static std::int64_t on_disk(const tests::LiveCluster& live, const std::string& query) {
        return storage::Connection::open(file_of(live), storage::Connection::Mode::read_only, nullptr)->number(query.c_str()).value();
    }
    static std::int64_t on_disk(const tests::LiveCluster& live, Kind kind) {
        return on_disk(live, "SELECT count(*) FROM event WHERE kind=" + std::to_string(static_cast<int>(kind)));
    }
    static bool unpack(const tests::LiveCluster& live, const QString& archive) {
        std::filesystem::create_directory(live.path());
        std::filesystem::permissions(live.path(), std::filesystem::perms::owner_all);
        return QProcess::execute("tar", {"-xzmf", tests::in_source("tests/formats/6/" + archive), "-C", QString::fromStdString(live.path()),
                                         "--strip-components=1", "--no-same-owner"}) == 0;
    }
    static void overwrite_page(const std::string& path, int page) {
        constexpr int page_bytes = 4096;
        std::fstream file(path, std::ios::in | std::ios::out | std::ios::binary);
        file.seekp(std::streamoff{page} * page_bytes) << std::string(page_bytes, 'x');
    }

  private slots:
    void an_action_is_on_disk_when_it_is_acknowledged() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const auto act = [&](const char* node, client::NodeAction action) {
            return live.client().node(base::NodeId::of(node), action, "ana").ok();
        };
        for (std::int64_t round = 1; round <= 3; ++round) {
            QVERIFY(live.client().add_fault("cut T and A", "ana").ok());
            QCOMPARE(on_disk(live, Kind::fault_on), round);
            QVERIFY(live.client().clear_faults(std::nullopt, "ana").ok());
            QCOMPARE(on_disk(live, Kind::fault_off), round);
            QVERIFY(act("C", client::NodeAction::pause));
            QCOMPARE(on_disk(live, Kind::suspend), round);
            QVERIFY(act("C", client::NodeAction::resume));
            QCOMPARE(on_disk(live, Kind::resume), round);
        }
        for (const char* node : {"T", "A", "B", "C"}) QVERIFY(act(node, client::NodeAction::crash));
        QCOMPARE(on_disk(live, Kind::crash), 4);
        QVERIFY(live.client().add_fault("cut T and B", "ana").ok());  // No node is up to announce it.
        QCOMPARE(on_disk(live, Kind::fault_on), 4);
    }

    void a_stop_is_an_outage_and_ends_the_faults() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        QVERIFY(outages(live).empty());
        QVERIFY(live.client().submit(tests::story_payment("PLAIN"), std::nullopt, client::Wait::applied).ok());
        QVERIFY(live.client().add_fault("hold YES from A to T", "ana").ok());
        const auto touched = live.client().submit(tests::story_payment("TOUCHED"), std::nullopt, client::Wait::none);
        QVERIFY(touched.ok());
        QTRY_COMPARE(on_disk(live, "SELECT count(*) FROM faulted"), 1);
        const std::int64_t before = now();
        live.stop();
        const std::int64_t between = now();
        QVERIFY(live.start().ok());
        const Outages found = outages(live);
        QCOMPARE(found.size(), std::size_t{1});
        QVERIFY(found[0].clean);
        QCOMPARE(on_disk(live, "SELECT lost_until_hlc FROM state"), 0);
        QVERIFY(before <= found[0].from_hlc && found[0].from_hlc <= between);
        QVERIFY(between <= found[0].until_hlc && found[0].until_hlc <= now());
        QCOMPARE(count(live, Kind::fault_off), 1);
        QCOMPARE(on_disk(live, "SELECT count(*) FROM faulted WHERE CAST(xid AS TEXT)='" + touched->xid.text() + "'"), 1);
    }

    // The copy has no clean stop, as after a kill. Its outage begins at the last heartbeat, although no record was written for a while.
    void a_restored_backup_has_the_journal_and_an_outage_from_its_heartbeat() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        QVERIFY(live.client().add_fault("cut T and A", "ana").ok());
        QVERIFY(live.client().node(base::NodeId::of("T"), client::NodeAction::crash, "ana").ok());
        QVERIFY(!live.client().submit(tests::story_payment("REJECTED"), std::nullopt, client::Wait::decided).ok());
        QVERIFY(live.client().node(base::NodeId::of("T"), client::NodeAction::start, "ana").ok());
        const std::int64_t idle = now();
        QTRY_VERIFY_WITH_TIMEOUT(on_disk(live, "SELECT beat_hlc FROM state") > idle, 30'000);
        const std::string saved = live.path() + "/../backup";
        const auto manifest = tests::save(live, saved);
        QVERIFY(manifest.ok() && manifest->journal);
        QVERIFY(live.client().node(base::NodeId::of("B"), client::NodeAction::crash, "ana").ok());  // not in the backup
        live.stop();

        tests::LiveCluster copy;
        QVERIFY(backup::restore(saved, copy.path()).ok());
        QVERIFY(copy.start().ok());
        const Outages found = outages(copy);
        QCOMPARE(found.size(), std::size_t{1});
        QVERIFY(!found[0].clean && idle < found[0].from_hlc && found[0].from_hlc <= manifest->hlc + 1);
        for (const Kind kind : {Kind::crash, Kind::refuse, Kind::fault_on, Kind::fault_off}) QCOMPARE(count(copy, kind), 1);

        QVERIFY(backup::check_backup(saved).ok());
        overwrite_page(saved + "/" + storage::journal_file, 2);
        QCOMPARE(backup::check_backup(saved).error().code, base::ErrorCode::data_loss);
    }

    void a_damaged_journal_is_kept_and_reported() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const std::uint64_t identity = live.cluster().shape().identity;
        live.stop();
        overwrite_page(file_of(live), 2);
        backup::Source source{live.path(), backup::logs_in(live.path()), now(), identity, "test"};
        QVERIFY(backup::back_up(source, live.path() + "/../backup", {}).ok());
        const auto manifest = backup::check_backup(live.path() + "/../backup");
        QVERIFY(manifest.ok() && !manifest->journal && manifest->journal_damage.find("is damaged") != std::string::npos);
        tests::LiveCluster copy;
        QVERIFY(backup::restore(live.path() + "/../backup", copy.path()).ok());
        QVERIFY(copy.start().ok());
        QVERIFY(on_disk(copy, "SELECT lost_until_hlc FROM state") > manifest->hlc);

        auto options = live.options();
        const auto warned = std::make_shared<std::atomic<bool>>(false);
        options.log_line = [warned](cluster::Remark, const std::string& line) {
            if (line.find("journal.sqlite is damaged") != std::string::npos) *warned = true;
        };
        const std::int64_t restarted = now();
        QVERIFY(live.start(options).ok());
        QVERIFY(*warned);
        QVERIFY(on_disk(live, "SELECT lost_until_hlc FROM state") >= restarted);
        QVERIFY(!QDir(QString::fromStdString(live.path())).entryList({"journal.sqlite.damaged-*"}).isEmpty());
    }

    // The expected values are those of the table `mark` in each archive's history.sqlite.
    void the_marks_of_a_released_directory_are_imported_once() {
        tests::LiveCluster live;
        QVERIFY(unpack(live, "notes/operations.tar.gz"));
        for (const std::size_t stops : {4U, 5U}) {
            QVERIFY(live.start().ok());
            const Outages found = outages(live);
            QCOMPARE(found.size(), stops);
            QVERIFY(std::ranges::all_of(found, &view::DaemonOutage::clean));
            QCOMPARE(found[0].from_hlc, 1736928149301405187);
            QCOMPARE(found[0].until_hlc, 1737014401170185434);
            QCOMPARE(count(live, Kind::fault_on), 7);
            QCOMPARE(count(live, Kind::fault_off), 7);
            QCOMPARE(count(live, Kind::refuse), 1);
            QVERIFY(!std::filesystem::exists(live.path() + "/T.search"));
            live.stop();
        }
    }

    void a_released_daemon_that_was_killed_has_an_outage_from_its_last_record() {
        tests::LiveCluster live;
        QVERIFY(unpack(live, "one-coordinator.tar.gz"));
        QVERIFY(live.start().ok());
        const Outages found = outages(live);
        QCOMPARE(found.size(), std::size_t{1});
        QVERIFY(!found[0].clean && found[0].from_hlc > 1798282333242531531);  // the last mark
        QCOMPARE(count(live, Kind::fault_off), count(live, Kind::fault_on));
    }
};

INDOUBT_TEST(JournalTest);
#include "journal_test.moc"
