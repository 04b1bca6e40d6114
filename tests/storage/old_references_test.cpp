// SPDX-License-Identifier: GPL-3.0-or-later
// The reference index that versions before the search index left in a log. It is emptied in the background, and this resumes after a crash.
#include "storage/tables/old_references.h"

#include <sqlite3.h>

#include <QTemporaryDir>

#include "storage/log_support.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::tests;

namespace {

constexpr std::uint64_t written = 40;

// Runs the statement, and returns the first column of its last row, or the error message.
std::string sql(const std::string& file, const std::string& text) {
    std::string answer;
    sqlite3* db = nullptr;
    if (sqlite3_open(file.c_str(), &db) != SQLITE_OK) return "cannot open";
    sqlite3_busy_timeout(db, 5000);
    const auto take = [](void* into, int, char** values, char**) {
        *static_cast<std::string*>(into) = values[0] ? values[0] : "null";
        return 0;
    };
    if (sqlite3_exec(db, text.c_str(), take, &answer, nullptr) != SQLITE_OK) answer = sqlite3_errmsg(db);
    sqlite3_close(db);
    return answer;
}

const char* const there = "SELECT count(*) FROM sqlite_schema WHERE name = 'by_reference'";

}  // namespace

class OldReferencesTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_directory;
    std::string path(const char* name) const { return (m_directory.path() + "/" + name).toStdString(); }

    // As an older version leaves it; many payments share a name.
    static bool write_old(const std::string& file, int names) {
        {
            WaitedLog log(file);
            log.append_samples(written);
            if (!log.wait_synced(written) || !log.log().catch_up(20000)) return false;
            log.log().close();
        }
        return sql(file,
                   "CREATE TABLE by_reference(reference BLOB NOT NULL, xid BLOB NOT NULL, PRIMARY KEY(reference, xid)) WITHOUT ROWID;"
                   "INSERT INTO by_reference WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < " +
                       std::to_string(names) + ") SELECT CAST('annamuster' AS BLOB), CAST(printf('%024d', i) AS BLOB) FROM n")
            .empty();
    }

  private slots:
    void it_is_removed_in_the_background_and_across_a_crash() {
        constexpr int names = 50'000;
        const std::string file = path("old.db");
        QVERIFY(write_old(file, names));
        const auto left = [&] { return std::stoi("0" + sql(file, "SELECT count(*) FROM by_reference")); };
        {
            WaitedLog log(file);
            QVERIFY2(log.ok(), log.ok() ? "" : log.error().message.c_str());
            QTRY_VERIFY_WITH_TIMEOUT(left() < names, 20000);
            log.log().abandon();
        }
        WaitedLog log(file);
        QVERIFY(log.ok());
        log.append_samples(written + 40);  // appends do not wait for the cleanup
        QVERIFY(log.wait_synced(written + 40));
        QTRY_COMPARE_WITH_TIMEOUT(sql(file, there), std::string("0"), 60000);
        QVERIFY(!log.failure());
        QVERIFY(log.log().catch_up(20000));
        QCOMPARE(log.log().payment(sample_record(1)->xid)->events.size(), std::size_t{3});
    }

    void a_new_log_never_has_it() {
        WaitedLog log(path("new.db"));
        QVERIFY(log.ok());
        QCOMPARE(sql(path("new.db"), there), std::string("0"));
    }
};

INDOUBT_TEST(OldReferencesTest);
#include "old_references_test.moc"
