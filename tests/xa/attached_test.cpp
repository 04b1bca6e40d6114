// SPDX-License-Identifier: GPL-3.0-or-later
// The list of attached servers: what it can store, and that it never stores a password.
#include "xa/databases/attached.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <thread>

#include "support/test_main.h"
#include "xa/databases/address.h"
#include "xa/databases/drill_directory.h"

using namespace indoubt::databases;

class AttachedTest : public QObject {
    Q_OBJECT

  private slots:
    void attached_servers_persist() {
        QTemporaryDir directory;
        const std::string file = directory.filePath("new/databases.json").toStdString();
        auto attached = Attached::read(file);
        QVERIFY(attached && attached->servers().empty());
        const AttachedServer orders{"orders", "postgresql://ana@db1/orders?sslmode=verify-full", "production"},
            money{"money", "mariadb://db2", "test"};
        QVERIFY(attached->add(orders) && attached->add(money));
        QVERIFY(!attached->add({"orders", "mariadb://db3", "test"}));
        QVERIFY(attached->write());
        auto again = Attached::read(file);
        QVERIFY(again);
        QCOMPARE(again->servers(), (std::vector{money, orders}));
        QVERIFY(again->remove("money") && !again->remove("money"));
    }

    void a_damaged_list_is_named_and_left_as_it_is() {
        QTemporaryDir directory;
        for (const char* text : {"", "[]", "{\"databases\": [{\"name\": \"a\"}]}", "{\"databases\": [1]}"}) {
            QFile file(directory.filePath("databases.json"));
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write(text);
            file.close();
            const auto read = Attached::read(file.fileName().toStdString());
            QVERIFY(!read);
            QVERIFY(read.error().message.find("databases.json") != std::string::npos);
        }
    }

    // A drill that exits normally removes its entries; one that is killed cannot.
    void only_the_entries_of_a_killed_drill_are_removed() {
        QTemporaryDir directory;
        const std::string file = directory.filePath("databases.json").toStdString();
        auto running = DrillDirectory::make(), killed = DrillDirectory::make();
        QVERIFY(running && killed);
        const std::string gone = killed->path();
        const AttachedServer drill{"drill-pg", "postgresql://drill@127.0.0.1:1/postgres?passfile=" + running->path().string() + "/pgpass",
                                   "drill"},
            dead{"drill-my", "mariadb://drill@127.0.0.1:2/?defaults-file=" + gone + "/client.cnf", "drill"},
            own{"orders", "postgresql://db1/orders?passfile=/no/such/file", "production"};
        auto attached = Attached::read(file);
        for (const auto& server : {drill, dead, own}) QVERIFY(attached->add(server));
        for (const auto& decisions : {running->path().string() + "/logs", gone + "/logs", std::string("/srv/unplugged/tmlog")})
            attached->add_decisions(decisions);
        QVERIFY(attached->write());
        QCOMPARE(Attached::read(file)->servers().size(), std::size_t{3});
        { const auto ends = std::move(*killed); }
        const auto again = Attached::read(file);
        QCOMPARE(again->servers(), (std::vector{drill, own}));
        QCOMPARE(again->decisions(), (std::vector<std::string>{running->path().string() + "/logs", "/srv/unplugged/tmlog"}));

        // The state after SIGKILL: the directory exists, but its lock is not held.
        QVERIFY(QDir().mkpath(QString::fromStdString(gone)));
        QFile lock(QString::fromStdString(gone + "/in-use"));
        QVERIFY(lock.open(QIODevice::WriteOnly));
        QVERIFY(DrillDirectory::is_over(dead.uri));
        DrillDirectory::remove_left_over();
        QVERIFY(!QFile::exists(QString::fromStdString(gone)) && QFile::exists(QString::fromStdString(running->path())));
    }

    void an_address_with_a_password_is_refused_data() {
        QTest::addColumn<QString>("uri");
        QTest::addColumn<QString>("said");  // empty if the address is accepted
        const auto row = [](const char* uri, const char* said) { QTest::newRow(uri) << QString(uri) << QString(said); };
        row("postgresql://db1/orders", "");
        row("postgresql://?service=orders", "");
        row("postgresql://ana:secret@db1/orders", "password");
        row("postgresql://db1/orders?password=secret", "password");
        row("postgresql://db1/orders?colour=blue", "colour");
        row("mariadb://ana@db1:3307/bank", "");
        row("mariadb://[::1]:3307", "");
        row("mariadb:///?defaults-file=/srv/my%20files/my.cnf&group=bank", "");
        row("mariadb://ana:secret@db1", "password");
        row("mariadb://db1?password=secret", "password");
        row("mariadb://db1?colour=blue", "colour");
        row("db1", "must begin with");
        // A "/" in a password ends the server's name.
        row("postgresql://ana:Zk/8+secret@db1/orders", "password");
        row("postgresql://ana:12/8+secret@db1/orders", "password");
        row("postgresql://ana:secret/orders", "port");
        row("postgresql://ana:secret%zz@db1/orders", "percent-encoded");
        row("postgresql://ana:12/8?secret=1@db1/orders", "percent-encoded");
        row("postgresql://[::secret/orders", "percent-encoded");
        row("postgresql://db1:5432,db2:5433/orders?user=ana@eu", "");
        row("postgresql://db1/my%40orders", "");
        row("mariadb://ana:12/8+secret@db1/orders", "password");
        row("mariadb://ana:12#8+secret@db1/orders", "password");
        row("mariadb://ana:12?8+secret@db1/orders", "password");
        row("mariadb:///?defaults-file=", "option file");
    }
    void an_address_with_a_password_is_refused() {
        QFETCH(QString, uri);
        QFETCH(QString, said);
        const auto checked = check(uri.toStdString());
        QCOMPARE(bool(checked), said.isEmpty());
        if (!checked) {
            QVERIFY2(checked.error().message.find(said.toStdString()) != std::string::npos, checked.error().message.c_str());
            QVERIFY(checked.error().message.find("secret") == std::string::npos);
            const auto added = Attached::read("/no/such/file")->add({"orders", uri.toStdString(), "test"});
            QVERIFY2(!added && added.error().message.find("secret") == std::string::npos, added ? "" : added.error().message.c_str());
        }
    }

    void the_password_of_a_refused_address_is_not_revealed() {
        QTemporaryDir directory;
        auto attached = Attached::read(directory.filePath("databases.json").toStdString());
        QVERIFY(attached);
        const auto added = attached->add({"db1", "postgresql://ana:secret@db1", "test"});
        QVERIFY(!added && added.error().message.find("secret") == std::string::npos);
    }

    void servers_have_ordinary_names() {
        auto attached = Attached::read("/no/such/file");
        const auto accepts = [&](const std::string& name) { return bool(attached->add({name, "postgresql://db1", "test"})); };
        for (const char* name : {"pg-prod-01", "orders_eu.example.com", "app"}) QVERIFY2(accepts(name), name);
        for (const char* name : {"", "a b", "a/b", "a:b", "<b>", "größe"}) QVERIFY2(!accepts(name), name);
        QVERIFY(accepts(std::string(63, 'a')) && !accepts(std::string(64, 'a')));
    }

    void only_a_copied_log_changes_the_released_file_format() {
        QTemporaryDir directory;
        QFile file(directory.filePath("databases.json"));
        const auto content = [&] {
            file.close();
            return file.open(QIODevice::ReadOnly) ? file.readAll().simplified() : QByteArray();
        };
        const auto read = [&] { return Attached::read(file.fileName().toStdString()); };
        auto attached = read();
        attached->add_decisions("/srv/log", 1234);
        QVERIFY(attached->write());
        QCOMPARE(read()->copied_ms("/srv/log"), std::int64_t{1234});
        attached->add_decisions("/srv/log");
        QVERIFY(attached->write());
        QCOMPARE(content(), R"({ "databases": [], "decisions": [ "/srv/log" ] })");
    }

    void a_write_keeps_what_others_have_changed_since_the_read() {
        QTemporaryDir directory;
        const std::string file = directory.filePath("databases.json").toStdString();
        const AttachedServer old{"old", "postgresql://db0", "test"}, added{"new", "postgresql://db1", "test"};
        auto first = Attached::read(file);
        QVERIFY(first->add(old) && first->write());
        auto second = Attached::read(file), third = Attached::read(file);
        QVERIFY(first->remove("old") && first->write());
        QVERIFY(second->add(added) && second->write());
        QVERIFY(third->add({"new", "postgresql://db2", "test"}) && !third->write());
        QCOMPARE(Attached::read(file)->servers(), std::vector{added});
    }

    // Each writer opens the lock file itself, so threads exclude each other in the same way as processes.
    void simultaneous_writers_lose_no_entry() {
        QTemporaryDir directory;
        const std::string file = directory.filePath("databases.json").toStdString();
        std::vector<std::jthread> writers;
        for (int writer = 0; writer < 4; ++writer)
            writers.emplace_back([&file, writer] {
                for (int number = 0; number < 5; ++number)
                    if (auto attached = Attached::read(file);
                        attached && attached->add({std::to_string(writer * 5 + number), "postgresql://db1", "test"}))
                        static_cast<void>(attached->write());
            });
        writers.clear();
        QCOMPARE(Attached::read(file)->servers().size(), std::size_t{20});
    }

    void an_address_of_mariadb_is_read_whole() {
        const auto address = mariadb_address("mariadb://a%40b@[::1]:3307/my%20bank?defaults-file=/a%26b.cnf&group=x&socket=/run/s");
        QVERIFY2(address, address ? "" : address.error().message.c_str());
        QCOMPARE(address->user, std::string("a@b"));
        QCOMPARE(address->host, std::string("::1"));
        QCOMPARE(address->port, 3307U);
        QCOMPARE(address->database, std::string("my bank"));
        QCOMPARE(address->option_file, std::string("/a&b.cnf"));
        QCOMPARE(address->group, std::string("x"));
        QCOMPARE(address->socket, std::string("/run/s"));
    }
};

INDOUBT_TEST(AttachedTest);
#include "attached_test.moc"
