// SPDX-License-Identifier: GPL-3.0-or-later
// Three programs share one decision record and make random requests, while servers fail and programs are killed. The oracle is what the
// fake servers have executed.
#include <array>
#include <map>
#include <random>
#include <set>
#include <thread>
#include <utility>

#include "support/test_main.h"
#include "xa/fake_servers.h"

using namespace indoubt;

namespace {

class RecoveryModel {
    using Resolution = databases::Resolution;
    using Database = tests::FakeDatabase;
    struct Killed {};

  public:
    explicit RecoveryModel(unsigned seed) : m_random(seed) {
        using enum databases::Engine;
        for (const auto engine : {mariadb, postgresql, mariadb, postgresql})
            m_servers.push_back(&m_site.add("s" + std::to_string(m_servers.size()), engine));
        for (auto& program : m_programs) program = start();
    }

    // Returns the first violation.
    std::string run(int steps) {
        std::vector<std::size_t> back_at;  // a server that is down from the start has branches that are found late
        for (std::size_t at = 0; at < m_servers.size(); ++at) back_at.push_back(pick(3) == 0 ? pick(40) : 0);
        for (int step = 0; step < steps && m_violation.empty(); ++step) {
            m_site.now_ms += 1'000;
            if (step % 8 == 0) prepare();
            disturb();
            for (std::size_t at = 0; at < m_servers.size(); ++at)
                if (std::cmp_less(step, back_at[at])) m_servers[at]->answers = false;
            act();
            check_servers();
        }
        if (m_violation.empty()) finish();
        return m_violation;
    }

    // Kills the program at that step of one resolution, and then requests the opposite. False: the resolution has fewer steps.
    bool kill_at(int step, std::string& violation) {
        prepare();
        const auto listed = m_programs[0]->refresh().value()->transactions.at(0);
        m_servers[step % m_servers.size()]->fault = Database::Fault::delayed;
        m_kill_in = step;
        const bool killed = !request(0, {listed}, Resolution::commit, {});
        request(1, {listed}, Resolution::rollback, {});
        finish();
        violation = m_violation;
        return killed;
    }

    int kills = 0, acknowledged = 0;

  private:
    std::size_t pick(std::size_t count) { return m_random() % count; }
    void violate(const std::string& what) {
        if (m_violation.empty()) m_violation = what;
    }

    // A kill unwinds the stack and destroys the object. That releases the lock and abandons an open SQLite transaction, as the kernel
    // would.
    void may_die() {
        if (std::this_thread::get_id() == m_thread && m_kill_in >= 0 && m_kill_in-- == 0) throw Killed();
    }

    std::shared_ptr<recovery::Recovery> start() {
        auto options = m_site.options();
        options.now_ms = [this] {
            may_die();
            return m_site.now_ms.load();
        };
        return recovery::Recovery::open(options).value();
    }

    void prepare() {
        const std::string name = "t" + std::to_string(m_branches.size());
        const std::int64_t format = pick(2) == 0 ? 9752 : 77;  // Seata never reuses an id, and an unknown manager may
        const std::size_t left_out = pick(m_servers.size() + 1);
        for (std::size_t at = 0; at < m_servers.size(); ++at)
            if (at != left_out) m_branches[name][at] = m_site.prepare(*m_servers[at], {format, name, "b" + std::to_string(at)});
    }

    void disturb() {
        using enum Database::Fault;
        constexpr std::array faults{none, none, refused, refused, reply_lost, delayed};
        for (Database* server : m_servers) {
            if (pick(3) == 0) server->answers = pick(5) != 0;
            if (pick(2) == 0) server->fault = faults[pick(faults.size())];
            if (pick(6) == 0) server->execute_delayed();
        }
    }

    void act() {
        const std::size_t program = pick(m_programs.size());
        const auto open = m_programs[pick(m_programs.size())]->refresh().value()->transactions;
        if (open.empty()) return;
        std::vector<recovery::Transaction> chosen{open[pick(open.size())]};
        if (pick(5) == 0) chosen = open;
        const Resolution resolution = pick(2) == 0 ? Resolution::commit : Resolution::rollback;
        const std::string server = pick(2) == 0 ? "s" + std::to_string(pick(m_servers.size())) : "";
        const std::size_t other = (program + 1) % m_programs.size();
        if (pick(5) == 0) {  // the request overtakes a refresh that has its listing already
            bool first = true;
            Database& slow = *m_servers[pick(m_servers.size())];
            slow.on_step = [&](Database::Step step) {
                if (step == Database::Step::listed && std::exchange(first, false)) send(program, chosen, resolution, server);
            };
            static_cast<void>(m_programs[other]->refresh());
            slow.on_step = {};
            return;
        }
        m_kill_in = pick(3) == 0 ? static_cast<int>(pick(20)) : -1;
        request(program, chosen, resolution, server, pick(2) == 0 ? m_programs[other].get() : nullptr);
    }

    // Returns false if the program was killed.
    bool request(std::size_t program, const std::vector<recovery::Transaction>& chosen, Resolution resolution, const std::string& server,
                 recovery::Recovery* watcher = nullptr) {
        for (Database* one : m_servers)
            one->on_step = [this, watcher](Database::Step step) {
                if (step == Database::Step::listed) return;
                may_die();
                const int kill_in = std::exchange(m_kill_in, -1);
                if (watcher) static_cast<void>(watcher->refresh());
                m_kill_in = kill_in;
            };
        bool survived = true;
        try {
            send(program, chosen, resolution, server);
        } catch (const Killed&) {
            survived = false;
        }
        m_kill_in = -1;
        for (Database* one : m_servers) one->on_step = {};
        if (survived) return true;
        ++kills;
        m_programs[program].reset();
        m_programs[program] = start();
        return false;
    }

    void send(std::size_t program, const std::vector<recovery::Transaction>& chosen, Resolution resolution, const std::string& server) {
        recovery::Request wanted{{}, resolution, server, {"ana"}};
        for (const auto& one : chosen) {
            wanted.transactions.push_back({one.id, one.use});
            // A person who is asked for the outcome of a vanished branch checks the data.
            const auto vanished = [](const recovery::Branch& branch) { return branch.state == recovery::BranchState::vanished; };
            if (chosen.size() == 1 && std::ranges::any_of(one.branches, vanished))
                wanted.resolution = executed(one.maker.global).value_or(resolution);
        }
        const auto outcomes = m_programs[program]->resolve(wanted);
        if (!outcomes) return violate(outcomes.error().message.english());
        for (const recovery::Outcome& outcome : *outcomes) {
            if (outcome.error && outcome.resolved.empty()) continue;
            const std::string& name = outcome.transaction.maker.global;
            ++acknowledged;
            if (m_acknowledged.try_emplace(name, *outcome.resolution).first->second != outcome.resolution)
                violate("opposite decisions were acknowledged for " + name);
        }
    }

    std::optional<Resolution> executed(const std::string& name) {
        std::optional<Resolution> found;
        for (const auto& [server, listed] : m_branches.at(name)) {
            const auto outcome = m_servers[server]->outcomes.find(listed);
            if (outcome == m_servers[server]->outcomes.end()) continue;
            if (found && found != outcome->second) violate("mixed outcome of " + name);
            found = outcome->second;
        }
        return found;
    }

    void check_servers() {
        for (const auto& [name, branches] : m_branches) {
            const auto outcome = executed(name);
            if (m_acknowledged.contains(name) && outcome != m_acknowledged[name])
                violate("the acknowledged decision was not executed: " + name);
        }
    }

    // Once the servers are healthy, every transaction can be finished, and the record says what they have executed.
    void finish() {
        for (Database* server : m_servers) {
            server->answers = true;
            server->fault = Database::Fault::none;
            server->execute_delayed();
        }
        m_site.now_ms += 10'000;
        for (int round = 0; round < 2; ++round) {
            const auto snapshot = m_programs[0]->refresh().value();
            for (const auto& one : snapshot->transactions)
                for (const Resolution resolution : {Resolution::rollback, Resolution::commit})
                    send(0, {m_programs[0]->find(one.id, one.use).value()}, resolution, {});
        }
        check_servers();
        if (!start()->refresh().value()->transactions.empty()) violate("a transaction cannot be finished");
        for (const Database* server : m_servers)
            if (!server->prepared.empty()) violate("a branch was forgotten");
        std::set<std::pair<std::string, std::string>> found;
        const auto entries = m_programs[1]->entries_after(0, 1'000'000).value();
        for (const recovery::Entry& entry : entries) {
            if (entry.kind == recovery::Entry::Kind::found && !found.emplace(entry.id, entry.server).second)
                violate("a branch was found twice");
            if (entry.kind != recovery::Entry::Kind::ended || !entry.resolution) continue;
            if (entry.resolution != executed(m_programs[1]->find(entry.id, entry.use)->maker.global))
                violate("the history has a wrong outcome");
        }
    }

    std::mt19937 m_random;
    tests::FakeSite m_site;
    std::vector<Database*> m_servers;
    const std::thread::id m_thread = std::this_thread::get_id();
    int m_kill_in = -1;  // steps; negative: never
    std::array<std::shared_ptr<recovery::Recovery>, 3> m_programs;
    std::map<std::string, std::map<std::size_t, std::string>> m_branches;  // listed names, by transaction and server
    std::map<std::string, Resolution> m_acknowledged;
    std::string m_violation;
};

}  // namespace

class RecoveryModelTest : public QObject {
    Q_OBJECT

  private slots:
    void a_kill_at_any_step_leaves_no_mixed_outcome() {
        int step = 0;
        for (std::string violation;; ++step) {
            const bool killed = RecoveryModel(1).kill_at(step, violation);
            QVERIFY2(violation.empty(), qPrintable(QString("step %1: %2").arg(step).arg(violation.c_str())));
            if (!killed) break;
        }
        QVERIFY(step > 10);
    }

    // INDOUBT_SEEDS sets the number of runs.
    void random_requests_never_cause_a_mixed_outcome() {
        const int seeds = std::max(qEnvironmentVariableIntValue("INDOUBT_SEEDS"), 40);
        int kills = 0, acknowledged = 0;
        for (int seed = 1; seed <= seeds; ++seed) {
            RecoveryModel model(static_cast<unsigned>(seed));
            const std::string violation = model.run(40);
            QVERIFY2(violation.empty(), qPrintable(QString("seed %1: %2").arg(seed).arg(violation.c_str())));
            kills += model.kills;
            acknowledged += model.acknowledged;
        }
        QVERIFY2(kills > seeds && acknowledged > seeds, qPrintable(QString("%1 kills, %2 acknowledged").arg(kills).arg(acknowledged)));
    }
};

INDOUBT_TEST(RecoveryModelTest);
#include "recovery_model_test.moc"
