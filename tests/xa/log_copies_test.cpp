// SPDX-License-Identifier: GPL-3.0-or-later
// A copy of a manager's log says nothing about what happened after it was made.
#include <QTemporaryDir>
#include <chrono>
#include <filesystem>
#include <memory>
#include <string>

#include "support/test_main.h"
#include "xa/bitronix_files.h"
#include "xa/databases/attached_logs.h"
#include "xa/databases/judge.h"
#include "xa/drill/manager_logs.h"
#include "xa/manager_log_files.h"
#include "xa/recovery/copy_time.h"

using namespace indoubt;
using namespace indoubt::databases;
using namespace std::chrono_literals;

class LogCopiesTest : public QObject {
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_directory;
    const XaId m_committed = tests::atomikos_branch("shop", 50h), m_absent = tests::atomikos_branch("shop", 49h);

    std::filesystem::path root() const { return m_directory->path().toStdString(); }
    static std::int64_t ago(std::chrono::milliseconds age) { return maker_of(tests::atomikos_branch("shop", age)).made_ms; }
    void write_atomikos(const XaId& id, const std::string& more = {}) const {
        tests::write_log(root() / "tmlog1.log", drill::atomikos_line(id.global, "COMMITTING", 1, "shop") +
                                                    drill::atomikos_line(id.global, "TERMINATED", 1, "shop") + more);
    }
    Judgement judged(const XaId& id, std::int64_t prepared_ms, std::int64_t copied_ms) const {
        return judge(maker_of(id), prepared_ms, *Decisions::read(root(), copied_ms));
    }

  private slots:
    void init() { m_directory = std::make_unique<QTemporaryDir>(); }

    void a_decision_counts_whatever_the_time_of_the_copy() {
        write_atomikos(m_committed);
        QCOMPARE(judged(m_committed, ago(1h), ago(48h)).sure, Judgement::Sure::certain);
    }

    void absence_counts_only_if_the_prepare_clearly_preceded_the_copy() {
        using enum databases::BitronixRecord::Status;
        const XaId id = tests::bitronix_branch(1);
        tests::write_log(root() / "btm1.tlog", tests::bitronix_journal(tests::bitronix_record(id, preparing)));
        tests::write_log(root() / "btm2.tlog", tests::bitronix_journal(""));
        constexpr std::int64_t copied_ms = 1'700'000'000'000;
        for (const std::int64_t prepared_ms : {copied_ms - 60'000, copied_ms - 59'000, copied_ms + 1, std::int64_t{0}}) {
            const Judgement judgement = judged(id, prepared_ms, copied_ms);
            QCOMPARE(judgement.sure, prepared_ms == copied_ms - 60'000 ? Judgement::Sure::likely : Judgement::Sure::unknown);
            QVERIFY2(judgement.why.find("2023-11-14 22:13:20 UTC") != std::string::npos, judgement.why.c_str());
        }
        QVERIFY(judged(id, 1, copied_ms).why.find("may have decided since") != std::string::npos);
    }

    void the_purge_delay_of_atomikos_is_measured_from_the_copy() {
        write_atomikos(m_committed);
        QCOMPARE(judged(m_absent, ago(49h), ago(48h)).sure, Judgement::Sure::likely);
        QCOMPARE(judged(m_absent, ago(49h), ago(24h)).sure, Judgement::Sure::unknown);
        QCOMPARE(judged(m_absent, ago(49h), 0).sure, Judgement::Sure::unknown);
        // A newer copy has replaced the files, but the time was not updated.
        write_atomikos(m_committed, drill::atomikos_line(tests::atomikos_branch("shop", 1h).global, "COMMITTING", 1, "shop"));
        QCOMPARE(judged(m_absent, ago(49h), ago(48h)).sure, Judgement::Sure::unknown);
    }

    void a_log_without_a_time_proves_nothing_about_a_later_prepare() {
        write_atomikos(tests::atomikos_branch("shop", 5h));
        std::filesystem::last_write_time(root() / "tmlog1.log", std::filesystem::file_time_type::clock::now() - 3h);
        QCOMPARE(judged(tests::atomikos_branch("shop", 4h), ago(4h), 0).sure, Judgement::Sure::likely);
        const XaId later = tests::atomikos_branch("shop", 2h);
        QCOMPARE(judged(later, ago(2h), 0).sure, Judgement::Sure::unknown);
        QCOMPARE(judged(later, ago(2h), ago(0h)).sure, Judgement::Sure::likely);
    }

    void attached_logs_are_read_with_their_times() {
        write_atomikos(m_committed);
        auto attached = Attached::read(root() / "databases.json");
        attached->add_decisions(root(), ago(48h));
        QCOMPARE(judge(maker_of(m_absent), ago(49h), read_logs(*attached).logs).sure, Judgement::Sure::likely);
        const AttachedLogs incomplete = read_logs(*attached, {root() / "gone"});
        QCOMPARE(incomplete.warnings.size(), std::size_t{1});
        QCOMPARE(judge(maker_of(m_absent), ago(49h), incomplete.logs).sure, Judgement::Sure::unknown);
    }

    void the_time_is_read_as_people_type_it() {
        constexpr std::int64_t copied_ms = 1'700'000'000'000 - 20'000, now_ms = copied_ms + 600'000;  // 22:13 and 22:23 UTC
        const auto read = [&](const char* text) {
            const auto time = recovery::read_copy_time(text, now_ms, [](std::int64_t) { return std::int64_t{3600}; });
            return time ? *time : -1;
        };
        for (const char* text : {"23:13", " 23:13:00\r\n", "2023-11-14 23:13", "2023-11-14T22:13:00Z", "2023-11-14 22:13:00 UTC",
                                 "2023-11-15T06:13+08:00", "06:13 +0800", "14 Nov 2023, 23:13", "14 Nov 23:13", "2023年11月14日 23：13",
                                 "2023-11-14\u00a023:13", "2023-11-14 23:13:00.000000000 +0100", "\"2023-11-14 23:13\"",
                                 "Tue Nov 14 22:13:00 UTC 2023", "Tue, 14 Nov 2023 23:13:00 +0100", "2023/11/14 23:13"})
            QVERIFY2(read(text) == copied_ms, text);
        QCOMPARE(read("Now"), now_ms);
        QCOMPARE(read("2023-11-14"), copied_ms - (23 * 60 + 13) * 60'000);
        for (const char* text : {"", "23:30", "2023-11-15", "11/10/2023 10:00", "yesterday", "1960-01-01", "Tue Nov 14 22:13:00 CST 2023"})
            QVERIFY2(read(text) == -1, text);
    }
};

INDOUBT_TEST(LogCopiesTest);
#include "log_copies_test.moc"
