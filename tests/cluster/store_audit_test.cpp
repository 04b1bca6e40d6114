// SPDX-License-Identifier: GPL-3.0-or-later
// The audit against a model of a journal that is pruned by time and loses random rows.
#include "cluster/node/store_audit.h"

#include <random>

#include "cluster/branch_records.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

constexpr std::int64_t minute_ns = 60'000'000'000, day_ns = minute_ns * 60 * 24;

struct JournalModel {
    std::mt19937 random;
    adapter::BranchIds ids{7, base::NodeId::of("B")};
    std::vector<events::Event> log = {};
    std::map<std::string, std::int64_t> rows = {};  // with the time at which their transaction began
    std::int64_t now = 1000 * day_ns;
    cluster::LogPoint pruned = {};

    // A transaction may wait before it is prepared, and a few branches stay in doubt until the end.
    void pay_for_days(int days) {
        std::vector<std::pair<base::Xid, std::int64_t>> open;
        const auto end_one = [&](std::size_t at) {
            const bool commits = random() % 5 != 0;
            log.push_back(
                tests::branch_record(log.size() + 1, ++now, open[at].first, commits ? events::Outcome::commit : events::Outcome::abort));
            if (commits) rows[ids.id(open[at].first)] = open[at].second;
            open.erase(open.begin() + static_cast<std::ptrdiff_t>(at));
        };
        for (const std::int64_t until = now + days * day_ns; now < until; now += 5 * minute_ns) {
            const base::Xid xid{base::NodeId::of("T"), 1, log.size() + 1, ids.cluster};
            open.emplace_back(xid, now - static_cast<std::int64_t>(random() % 30) * minute_ns);
            log.push_back(tests::branch_record(log.size() + 1, now, xid, events::Outcome::none, std::make_shared<events::Payment>()));
            if (open.size() > 6) end_one(3 + random() % 4);
        }
        while (!open.empty()) end_one(0);
    }
    void prune(std::int64_t before) {
        std::erase_if(rows, [&](const auto& row) { return row.second < before; });
    }

    std::set<std::string> audit(
        bool replaced, const std::function<void()>& meanwhile = [] {}) {
        const auto read = [this](std::uint64_t from, std::size_t most) {
            const auto rest = std::span(log).subspan(std::min<std::size_t>(std::max<std::uint64_t>(from, 1) - 1, log.size()));
            const auto page = rest.first(std::min({most, rest.size(), std::size_t{100}}));
            return std::vector(page.begin(), page.end());
        };
        const auto look_up = [this](const ports::AccountsCall& call) {
            ports::AccountsAnswer answer;
            std::ranges::copy_if(call.ids, std::back_inserter(answer.committed),
                                 [this](const std::string& id) { return rows.contains(id); });
            return answer;
        };
        cluster::StoreAudit audit({ids, read, look_up, pruned, log.size(), now, replaced});
        for (; !audit.is_done(); meanwhile()) audit.step();
        std::set<std::string> gaps;
        for (const auto& gap : audit.result().value().gaps) gaps.insert(ids.id(gap.xid));
        if (gaps.empty()) pruned = audit.result()->pruned;
        return gaps;
    }
};

}  // namespace

class StoreAuditTest : public QObject {
    Q_OBJECT

  private slots:
    void finds_exactly_the_lost_rows() {
        for (unsigned seed = 1; seed <= 10; ++seed) {
            JournalModel model{std::mt19937(seed)};
            for (int round = 0; round < 4; ++round) {
                model.pay_for_days(3);
                const std::int64_t cut = model.now - 2 * day_ns;
                if (round % 2 == 0) model.prune(cut);
                QVERIFY2(model.audit(seed % 2 == 0, [&] { model.prune(cut); }).empty(), QByteArray::number(seed));
                QVERIFY(std::abs(model.pruned.hlc - cut) < 60 * minute_ns);

                std::set<std::string> lost;
                for (const auto& [id, began] : model.rows)
                    if (began > cut + 120 * minute_ns && began < model.now && model.random() % 50 == 0) lost.insert(id);
                for (const std::string& id : lost) model.rows.erase(id);
                QVERIFY2(model.audit(seed % 2 == 0) == lost, QByteArray::number(seed));
                for (const std::string& id : lost) model.rows[id] = model.rows[cluster::repair_mark_of(id)] = INT64_MAX;
            }
        }
    }

    void finds_a_gap_while_pruning_never_stops() {
        JournalModel model{std::mt19937(1)};
        model.pay_for_days(3);
        const auto began = [](const auto& row) { return row.second; };
        const std::string newest = std::ranges::max_element(model.rows, {}, began)->first;
        model.rows.erase(newest);
        QVERIFY(model.audit(false, [&] { model.prune(std::ranges::min_element(model.rows, {}, began)->second + 1); }).contains(newest));
    }

    void ignores_the_pruning_point_of_another_log() {
        JournalModel model{std::mt19937(1)};
        model.pay_for_days(1);
        const std::string newest = std::ranges::max_element(model.rows, {}, [](const auto& row) { return row.second; })->first;
        model.rows.erase(newest);
        model.pruned = {model.log.size(), 1};
        QVERIFY(model.audit(false) == std::set{newest});
    }
};

INDOUBT_TEST(StoreAuditTest);
#include "store_audit_test.moc"
