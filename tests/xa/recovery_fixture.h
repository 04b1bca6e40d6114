// SPDX-License-Identifier: GPL-3.0-or-later
// A PostgreSQL server "pg" and a MariaDB server "my", both fake, and short ways to make requests about their transactions.
#pragma once
#include <QString>
#include <QStringList>
#include <array>
#include <memory>
#include <string>

#include "xa/fake_servers.h"
#include "xa/manager_log_files.h"

namespace indoubt::tests {

struct RecoveryFixture : FakeSite {
    using Resolution = databases::Resolution;
    static constexpr std::int64_t reusable = 77, unique = 9752, atomikos = 1096044365;  // format ids

    FakeDatabase& pg = add("pg", databases::Engine::postgresql);
    FakeDatabase& my = add("my", databases::Engine::mariadb);
    std::shared_ptr<recovery::Recovery> xa = open();

    std::vector<recovery::Transaction> list() const { return xa->refresh().value()->transactions; }
    recovery::Transaction newest() const {
        const auto all = list();
        return all.empty() ? recovery::Transaction{} : *std::ranges::max_element(all, {}, &recovery::Transaction::use);
    }
    recovery::Transaction stuck(std::int64_t format = reusable) {
        prepare(pg, {format, "t1", "p"});
        prepare(my, {format, "t1", "m"});
        return newest();
    }
    static void end_all(FakeDatabase& database, Resolution resolution) {
        while (!database.prepared.empty()) database.finish(std::string(database.prepared.begin()->first), resolution);
    }
    void manager_logs(const std::string& state) {
        write_log(path("logs/tmlog1.log"), "t1|" + state + "|1|d|\n");
        change_list([&](databases::Attached& list) { return list.add_decisions(path("logs")), base::Ok{}; });
    }

    static recovery::Request request(const recovery::Transaction& one, std::optional<Resolution> resolution,
                                     const std::string& server = {}) {
        return {{{one.id, one.use}}, resolution, server, {"ana", "the shop says so", "T-1"}};
    }
    recovery::Outcome resolve(const recovery::Request& wanted) const { return xa->resolve(wanted).value().at(0); }
    // "done", or the error.
    QString resolve(const recovery::Transaction& one, std::optional<Resolution> resolution, const std::string& server = {}) const {
        const recovery::Outcome outcome = resolve(request(one, resolution, server));
        return outcome.error ? QString::fromStdString(outcome.error->message.english()) : "done";
    }

    // For example "COMMIT: my prepared, pg committed".
    QString state(const recovery::Transaction& one) const {
        constexpr std::array words{"prepared", "unchecked", "committed", "rolled back", "vanished", "hidden"};
        static_cast<void>(xa->refresh());
        const auto found = xa->find(one.id, one.use);
        if (!found) return QString::fromStdString(found.error().message.english());
        QStringList branches;
        for (const auto& branch : found->branches)
            branches << QString::fromStdString(branch.server) + " " + words.at(static_cast<std::size_t>(branch.state));
        return QString(found->decision ? databases::word(found->decision->resolution).data() : "undecided") + ": " + branches.join(", ");
    }
    QString history(const recovery::Transaction& one) const {
        constexpr std::array words{"found", "advised", "decided", "ended", "refused", "note", "claimed", "released", "repaired"};
        QStringList entries;
        const auto all = xa->history(one.id).value();
        for (const auto& entry : all)
            entries << words.at(static_cast<std::size_t>(entry.kind)) + QString::fromStdString(" " + entry.by.actor);
        return entries.join(", ");
    }
};

}  // namespace indoubt::tests

#define VERIFY_CONTAINS(text, part)                                                  \
    do {                                                                             \
        const QString verified_text = (text);                                        \
        QVERIFY2(verified_text.contains(part), qPrintable("got: " + verified_text)); \
    } while (false)
