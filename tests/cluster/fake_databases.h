// SPDX-License-Identifier: GPL-3.0-or-later
// Fake database servers with rare behaviour: they lose a reply, report success without acting, or forget how a branch ended.
#pragma once
#include <map>
#include <memory>
#include <mutex>

#include "xa/databases/server.h"

namespace indoubt::tests {

// The next behaviour of a fake server. Tests change it while the cluster polls, so hold `mutex`.
struct FakeDatabase {
    std::mutex mutex;
    bool answers = true, replica = false;
    std::map<std::string, databases::Branch> prepared = {};
    databases::Settled settles = {databases::Settled::End::done, {}, "done"};  // without an outcome: the requested one
    databases::Settled ended = {databases::Settled::End::unknown, {}, "no answer"};
    std::optional<std::string> refuses = {};  // if set, the reason why it rejects every resolution
    int settle_calls = 0;                     // requests to resolve a branch
    int looks = 0, asked = 0;                 // queries for the prepared branches, and for what a branch holds
    databases::Held holds = {};
    std::uint64_t next_transaction = 0;  // 0: branches have no transaction number

    static constexpr std::int64_t now_ms = 1'790'000'000'000;
    // Prepares a branch that is older than the grace period for its application.
    void prepare(const std::string& transaction, const std::string& part, databases::Manager manager = databases::Manager::unknown) {
        databases::Branch branch;
        branch.listed = databases::gid_of({77, transaction, part});
        branch.maker = databases::maker_of_gid(branch.listed);
        branch.maker.manager = manager;
        branch.prepared_ms = now_ms - 60'000;
        std::lock_guard lock(mutex);
        if (next_transaction != 0) branch.transaction = next_transaction++;
        prepared.emplace(branch.listed, std::move(branch));
    }
    int count(int FakeDatabase::*what) {
        std::lock_guard lock(mutex);
        return this->*what;
    }
    template <class Change>
    void change(Change change) {
        std::lock_guard lock(mutex);
        change(*this);
    }
};

class FakeServer : public databases::Server {
  public:
    FakeServer(FakeDatabase& database, const std::string& identity) : m_database(database) {
        m_about.identity = m_about.running = identity;
    }
    const databases::About& about() const override { return m_about; }
    base::Result<databases::Look> look() override {
        std::lock_guard lock(m_database.mutex);
        ++m_database.looks;
        if (!m_database.answers) return base::unavailable("connection refused");
        databases::Look look{m_database.replica, FakeDatabase::now_ms, {}};
        for (const auto& [id, branch] : m_database.prepared) look.branches.push_back(branch);
        return look;
    }
    base::Result<databases::Held> held(const databases::Branch& /*branch*/) override {
        std::lock_guard lock(m_database.mutex);
        ++m_database.asked;
        if (!m_database.answers) return base::unavailable("connection refused");
        return m_database.holds;
    }
    std::optional<Text> refuses(const databases::Branch& /*branch*/) override {
        std::lock_guard lock(m_database.mutex);
        return m_database.refuses;
    }
    databases::Settled settle(const databases::Branch& branch, databases::Resolution resolution) override {
        std::lock_guard lock(m_database.mutex);
        ++m_database.settle_calls;
        databases::Settled settled = m_database.settles;
        if (settled.end == databases::Settled::End::done) settled.resolution = resolution;
        if (settled.end != databases::Settled::End::refused) m_database.prepared.erase(branch.listed);
        return settled;
    }
    databases::Settled ended(const databases::Branch& /*branch*/) override {
        std::lock_guard lock(m_database.mutex);
        return m_database.ended;
    }
    std::string command(const databases::Branch& branch, databases::Resolution resolution) const override {
        return std::string(databases::word(resolution)) + " " + branch.listed;
    }

  private:
    FakeDatabase& m_database;
    databases::About m_about;
};

}  // namespace indoubt::tests
