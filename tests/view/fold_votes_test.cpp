// SPDX-License-Identifier: GPL-3.0-or-later
// A YES vote is binding once it is durable. Until then a crash can lose it, and no screen shows it as cast.
#include <map>

#include "support/test_main.h"
#include "verify/simulation/family_batch.h"
#include "view/fold/view.h"
#include "view/script.h"

using namespace indoubt;
using namespace indoubt::tests;
using events::EventKind;
using events::RecordKind;
using events::Vote;
using view::View;

namespace {

// Derives from the events alone which branches have a durable PREPARED record.
class OnDisk {
  public:
    void see(const events::Event& event) {
        if (event.kind == EventKind::append && event.record()->kind == RecordKind::prepared) m_written[{event.xid, event.node}] = event.lsn;
        if (event.kind == EventKind::sync) m_synced[event.node] = event.lsn;
        if (event.kind == EventKind::restart) {  // a write interrupted by a crash may be durable; the restart event says up to where
            m_synced[event.node] = event.lsn;
            std::erase_if(m_written, [&](const auto& one) { return one.first.second == event.node && one.second > event.lsn; });
        }
    }
    bool has(const base::Xid& xid, base::NodeId node) const {
        const auto written = m_written.find({xid, node});
        const auto synced = m_synced.find(node);
        return written != m_written.end() && synced != m_synced.end() && written->second <= synced->second;
    }

  private:
    std::map<std::pair<base::Xid, base::NodeId>, std::uint64_t> m_written;
    std::map<base::NodeId, std::uint64_t> m_synced;
};

}  // namespace

class FoldVotesTest : public QObject {
    Q_OBJECT
  private slots:
    void a_yes_is_not_shown_while_its_record_is_being_written() {
        Script s;
        const auto xid = s.xid(1);
        const auto pay = s.payment("INV-1");
        s.begin(xid, pay);
        s.prepare_all(xid, pay);
        s.vote_yes(xid, pay, s.A);
        View view;
        OnDisk disk;
        int writing = 0;
        for (const auto& event : s.log) {
            view.fold(event);
            disk.see(event);
            const auto now = view.find(xid);
            const auto* branch = now ? now->branch(s.A) : nullptr;
            if (!branch) continue;
            const bool written = disk.has(xid, s.A);
            QCOMPARE(branch->vote, written ? Vote::yes : Vote::none);
            if (written || event.node != s.A || (event.kind != EventKind::vote && event.kind != EventKind::append)) continue;
            ++writing;
            QCOMPARE(now->last_event, std::string("A syncing PREPARED"));
        }
        QCOMPARE(writing, 2);  // the vote, and its record
        QVERIFY(disk.has(xid, s.A));
    }

    void in_random_runs_no_yes_is_shown_before_it_is_on_disk_data() { family_rows(true); }
    void in_random_runs_no_yes_is_shown_before_it_is_on_disk() {
        QFETCH(QByteArray, protocol);
        std::size_t shown = 0, not_yet = 0;
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            simulation::SeedOptions options;
            options.protocol = protocol.toStdString();
            options.keep_trace = true;
            View view;
            OnDisk disk;
            for (const auto& event : simulation::run_seed(seed, options).trace) {
                view.fold(event);
                disk.see(event);
                const auto now = event.xid.empty() ? nullptr : view.find(event.xid);
                if (!now) continue;
                for (const auto& branch : now->branches) {
                    const bool written = disk.has(event.xid, branch.node);
                    not_yet += event.kind == EventKind::vote && event.node == branch.node && !written;
                    if (branch.vote != Vote::yes) continue;
                    ++shown;
                    QVERIFY2(written,
                             qPrintable(QString("seed %1: %2 shows YES of %3 at %4, and nothing is on disk")
                                            .arg(seed)
                                            .arg(QString::fromStdString(event.xid.text()), QString::fromStdString(branch.node.name()),
                                                 QString::fromStdString(events::title(event)))));
                }
            }
        }
        QVERIFY2(shown > 100 && not_yet > 10, qPrintable(QString("%1 shown, %2 not yet").arg(shown).arg(not_yet)));
    }
};

INDOUBT_TEST(FoldVotesTest);
#include "fold_votes_test.moc"
