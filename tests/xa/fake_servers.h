// SPDX-License-Identifier: GPL-3.0-or-later
// Database servers that do what real ones seldom do: lose a reply, execute a statement late, or report success and do nothing.
#pragma once
#include <QTemporaryDir>
#include <atomic>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "xa/recovery/recovery.h"

namespace indoubt::tests {

// The state of one server. Like the real ones, PostgreSQL remembers how a branch ended and MariaDB does not.
struct FakeDatabase {
    using Resolution = databases::Resolution;
    enum class Fault : std::uint8_t { none, refused, in_use, reply_lost, delayed, hidden };
    enum class Step : std::uint8_t { listed, asked, sending, sent };

    std::mutex mutex;
    databases::About about;
    bool answers = true, replica = false, tells_ends = true;
    Fault fault = Fault::none;                // of every statement
    std::optional<std::string> objects = {};  // why it would refuse a statement
    std::function<void(Step)> on_step = {};   // called without the mutex
    std::map<std::string, databases::Branch> prepared = {};
    std::map<std::string, Resolution> outcomes = {};  // by listed name
    std::map<std::uint64_t, Resolution> by_number = {};
    std::vector<databases::Order> delayed = {};  // sent, and not yet executed
    std::uint64_t next_number = 700;
    int statements = 0, looks = 0, connections = 0;

    bool is_postgresql() const { return about.engine == databases::Engine::postgresql; }
    void finish(const std::string& listed, Resolution resolution) {
        const auto branch = prepared.find(listed);
        if (branch == prepared.end()) return;
        by_number[branch->second.transaction] = outcomes[listed] = resolution;
        prepared.erase(branch);
    }
    void execute_delayed() {
        for (const databases::Order& order : std::exchange(delayed, {})) finish(order.branch.listed, order.resolution);
    }
};

class FakeServer : public databases::Server {
    using End = databases::Settled::End;
    using Step = FakeDatabase::Step;

  public:
    FakeServer(std::shared_ptr<FakeDatabase> database, const std::atomic<std::int64_t>& clock)
        : m_database(std::move(database)), m_about(m_database->about), m_clock(clock) {}
    const databases::About& about() const override { return m_about; }
    base::Result<databases::Look> look() override {
        databases::Look look;
        {
            const std::lock_guard lock(m_database->mutex);
            ++m_database->looks;
            if (!m_database->answers) return base::unavailable("connection refused");
            m_about = m_database->about;
            look = {m_database->replica, m_clock, {}};
            for (const auto& [listed, branch] : m_database->prepared)
                if (!look.replica || !m_database->is_postgresql()) look.branches.push_back(branch);
        }
        step(Step::listed);
        return look;
    }
    base::Result<databases::Held> held(const databases::Branch& /*branch*/) override { return databases::Held{}; }
    std::optional<Text> refuses(const databases::Branch& /*branch*/) override {
        step(Step::asked);
        const std::lock_guard lock(m_database->mutex);
        return m_database->answers ? std::optional<Text>(m_database->objects) : Text("connection refused");
    }
    databases::Settled settle(const databases::Branch& branch, databases::Resolution resolution) override {
        step(Step::sending);
        databases::Settled answer = execute(branch, resolution);
        step(Step::sent);
        return answer;
    }
    databases::Settled ended(const databases::Branch& branch) override {
        const std::lock_guard lock(m_database->mutex);
        return end_of(branch);
    }
    std::string command(const databases::Branch& branch, databases::Resolution resolution) const override {
        return std::string(databases::word(resolution)) + " " + branch.listed;
    }

  private:
    void step(Step reached) const {
        std::unique_lock lock(m_database->mutex);
        const auto hook = m_database->on_step;
        lock.unlock();
        if (hook) hook(reached);
    }
    databases::Settled end_of(const databases::Branch& branch) const {
        if (!m_database->answers || !m_database->tells_ends) return {End::unknown, {}, "no answer"};
        const auto known = m_database->by_number.find(branch.transaction);
        if (!m_database->is_postgresql() || known == m_database->by_number.end()) return {End::before, {}, "it is no longer prepared"};
        return {End::before, known->second, "it has ended"};
    }
    databases::Settled execute(const databases::Branch& branch, databases::Resolution resolution) {
        using enum FakeDatabase::Fault;
        FakeDatabase& database = *m_database;
        const std::lock_guard lock(database.mutex);
        if (!database.answers) return {End::refused, {}, "connection refused"};
        const auto current = database.prepared.find(branch.listed);
        if (current == database.prepared.end() || current->second.transaction != branch.transaction) return end_of(branch);
        ++database.statements;
        if (database.fault == refused || database.fault == in_use) return {End::refused, {}, "not now", database.fault == in_use};
        if (database.fault == hidden) {
            database.prepared.erase(current);
            return {End::hidden, {}, "it returned OK and did nothing"};
        }
        if (database.fault == delayed)
            database.delayed.push_back({branch, resolution});
        else
            database.finish(branch.listed, resolution);
        if (database.fault != none) return {End::unknown, {}, "the response was lost"};
        return {End::done, resolution, "done"};
    }

    std::shared_ptr<FakeDatabase> m_database;
    databases::About m_about;
    const std::atomic<std::int64_t>& m_clock;
};

// Attached fake servers, their list, the decision record beside it, and a clock that only the test advances.
class FakeSite {
  public:
    // Most tests write the record many times, and none cuts the power.
    FakeSite() : m_directory(std::filesystem::is_directory("/dev/shm") ? QTemporaryDir("/dev/shm/indoubt-XXXXXX") : QTemporaryDir()) {}

    std::atomic<std::int64_t> now_ms = 1'790'000'000'000;
    std::filesystem::path path(const std::string& name = "databases.json") const { return m_directory.path().toStdString() + "/" + name; }

    // A new server at a new address.
    FakeDatabase& add(const std::string& name, databases::Engine engine, const std::string& environment = "production") {
        const auto database = std::make_shared<FakeDatabase>();
        const std::string host = "host" + std::to_string(m_databases.size());
        database->about = {engine, "1", host, {}, host};
        m_databases.emplace_back((database->is_postgresql() ? "postgresql://" : "mariadb://") + host, database);
        attach(name, *database, environment);
        return *database;
    }
    void attach(const std::string& name, const FakeDatabase& database, const std::string& environment = "production") {
        for (const auto& [uri, one] : m_databases)
            if (one.get() == &database) change_list([&, address = uri](auto& list) { return list.add({name, address, environment}); });
    }
    void remove(const std::string& name) {
        change_list([&](auto& list) { return list.remove(name); });
    }
    void change_list(const std::function<base::Result<>(databases::Attached&)>& change) const {
        auto list = databases::Attached::read(path()).value();
        change(list).value();
        list.write().value();
    }

    // Returns the branch's listed name. PostgreSQL reports when it was prepared, and MariaDB only a bound if `bound` is set.
    std::string prepare(FakeDatabase& database, const databases::XaId& id, std::int64_t age_ms = 60'000, bool bound = true) const {
        databases::Branch branch{database.is_postgresql() ? databases::gid_of(id) : databases::sql_of(id), databases::maker_of(id), {}, {}};
        if (!database.is_postgresql() && bound) branch.prepared_by_ms = now_ms - age_ms;
        return prepare(database, std::move(branch), age_ms);
    }
    std::string prepare_gid(FakeDatabase& database, const std::string& gid) const {
        return prepare(database, {gid, databases::maker_of_gid(gid), {}, {}}, 60'000);
    }

    recovery::Options options() {
        recovery::Options options{.attached = path(), .now_ms = [this] { return now_ms.load(); }};
        options.open = [this](const databases::Opening& opening) -> base::Result<std::unique_ptr<databases::Server>> {
            for (const auto& [uri, database] : m_databases) {
                const std::lock_guard lock(database->mutex);
                if (uri != opening.uri || !database->answers) continue;
                ++database->connections;
                return std::unique_ptr<databases::Server>(std::make_unique<FakeServer>(database, now_ms));
            }
            return base::unavailable("connection refused");
        };
        return options;
    }
    std::shared_ptr<recovery::Recovery> open() { return recovery::Recovery::open(options()).value(); }

  private:
    std::string prepare(FakeDatabase& database, databases::Branch branch, std::int64_t age_ms) const {
        const std::lock_guard lock(database.mutex);
        if (database.is_postgresql()) {
            branch.prepared_ms = now_ms - age_ms;
            branch.transaction = ++database.next_number;
        }
        return database.prepared.insert_or_assign(branch.listed, branch).first->first;
    }

    QTemporaryDir m_directory;
    std::vector<std::pair<std::string, std::shared_ptr<FakeDatabase>>> m_databases;  // with their addresses
};

}  // namespace indoubt::tests
