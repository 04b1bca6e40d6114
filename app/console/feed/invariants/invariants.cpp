// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/invariants/invariants.h"

#include <QElapsedTimer>
#include <algorithm>
#include <unordered_set>

#include "view/store/judged_events.h"

namespace indoubt::console::feed {

namespace {

constexpr int soon_ms = 120;
constexpr qint64 sweep_ms = 50;                  // of every second
constexpr std::size_t group_payments = 32;       // judged at once: between two looks at the clock
constexpr std::size_t waiting_max = 20'000;      // payments; beyond it the oldest are left out
constexpr std::size_t whole_events_max = 20'000; // a trace without any gap is judged as one, while it is small

std::vector<base::NodeId> managersOf(const view::View& view) {
    return view.shape() ? view.shape()->managers() : std::vector<base::NodeId>{};
}

std::vector<checks::CheckResult> judged(const std::vector<events::Event>& events, const std::vector<base::NodeId>& managers) {
    checks::CheckContext context;
    context.parts = true;
    context.managers = managers;
    return checks::check_all(events, context);
}

}  // namespace

PaymentInvariants::PaymentInvariants(const Context& context, QObject* parent) : Invariants(parent), m_context(context) {
    m_soon.setSingleShot(true);
    m_soon.setInterval(soon_ms);
    connect(&m_soon, &QTimer::timeout, this, &PaymentInvariants::judge);
    connect(context.feed, &Feed::advanced, this, [this](const FeedDelta& delta) {
        const bool concerns = delta.reset || delta.reordered || std::find(delta.changed.begin(), delta.changed.end(), m_xid) != delta.changed.end();
        if (!m_xid.empty() && concerns && !m_soon.isActive()) m_soon.start();
    });
}

void PaymentInvariants::setPayment(const base::Xid& xid) {
    if (xid == m_xid) return;
    m_xid = xid;
    m_verdict = {};
    emit changed();
    judge();
}

void PaymentInvariants::setActive(bool active) {
    m_active = active;
    if (active && m_stale) judge();
}

void PaymentInvariants::judge() {
    m_stale = !m_active || m_running;
    if (m_xid.empty() || m_stale) return;
    m_running = true;
    const Feed& feed = *m_context.feed;
    const std::size_t shown = feed.isPast() ? static_cast<std::size_t>(feed.shownEvents()) : feed.rows().size();
    m_context.executor->background(this, {}, [rows = feed.rows(), xid = m_xid, shown, managers = managersOf(feed.view())] {
        auto events = view::judged_events(rows, std::span(&xid, 1));
        if (shown < rows.size()) {  // what comes behind the shown moment has not happened yet
            const events::Position next = rows.position(rows.row(rows.at(shown)));
            std::erase_if(events, [&](const events::Event& event) { return events::position(event) >= next; });
        }
        Verdict verdict;
        if (events.empty()) return verdict;
        verdict.results = judged(events, managers);
        verdict.summary = checks::summarize(verdict.results);
        verdict.payments = 1;
        if (verdict.broken()) verdict.brokenAt = xid;
        return verdict;
    }, [this, xid = m_xid](const Verdict& verdict) {
        m_running = false;
        if (xid == m_xid) {
            m_verdict = verdict;
            emit changed();
        }
        if (m_stale) judge();
    });
}

struct ClusterInvariants::Sweep {
    view::EventRows rows;
    std::vector<base::NodeId> managers;
    quint64 foldedAway = 0;                      // before the first row
    quint64 folded = 0;                          // as of the last look
    view::RowId next = 0;                        // first row not looked at
    std::vector<base::Xid> waiting;              // the oldest first
    std::unordered_set<base::Xid, base::IdHash> counted;  // judged before: counted once, however often something comes late
    bool whole = true;                           // as yet everything that happened was in the rows
    Verdict verdict;

    // Old events were folded away since the last look, and rows have other numbers. Payments keep their names: who waits to be judged
    // goes on waiting, and is counted if nothing is left of it.
    void renumber() {
        const quint64 seen = folded + next, all = foldedAway + rows.size();
        next = static_cast<view::RowId>(rows.size() - std::min<quint64>(all > seen ? all - seen : 0, rows.size()));
        const auto gone = [this](const base::Xid& xid) { return rows.xid_index(xid) == view::no_xid; };
        verdict.skipped += std::erase_if(waiting, gone);
        std::erase_if(counted, gone);
        folded = foldedAway;
        whole = false;
    }

    void look() {
        if (folded != foldedAway) renumber();
        std::unordered_set<std::uint32_t> busy;  // by their index in the rows
        std::vector<base::Xid> fresh;
        for (; next < rows.size(); ++next) {
            const std::uint32_t xid = rows.row(next).xid;
            if (xid != view::no_xid && busy.insert(xid).second) fresh.push_back(rows.xid(xid));
        }
        std::vector<base::Xid> quiet;
        for (const base::Xid& xid : waiting)
            if (!busy.contains(rows.xid_index(xid))) quiet.push_back(xid);
        if (fresh.empty() && quiet.empty()) return;
        whole = whole && rows.size() <= whole_events_max && rows.unseen() == 0;
        QElapsedTimer clock;
        clock.start();
        std::size_t done = 0;
        if (whole) judgeAll();
        for (; done < quiet.size() && (whole || clock.elapsed() < sweep_ms); done += group_payments)
            judge(std::span(quiet).subspan(done, std::min(group_payments, quiet.size() - done)));
        waiting.assign(quiet.begin() + static_cast<std::ptrdiff_t>(std::min(done, quiet.size())), quiet.end());
        waiting.insert(waiting.end(), fresh.begin(), fresh.end());
        if (waiting.size() > waiting_max) {
            verdict.skipped += waiting.size() - waiting_max;
            waiting.erase(waiting.begin(), waiting.end() - static_cast<std::ptrdiff_t>(waiting_max));
        }
        verdict.summary = checks::summarize(verdict.results);
    }

    void judge(std::span<const base::Xid> payments) {
        std::vector<base::Xid> again, first;
        for (const base::Xid& xid : payments) (counted.insert(xid).second ? first : again).push_back(xid);
        verdict.payments += first.size();
        if (whole) return;  // judged with all others
        take(first, true);
        take(again, false);
    }

    void take(const std::vector<base::Xid>& xids, bool count) {
        if (xids.empty()) return;
        auto results = judged(view::judged_events(rows, xids), managers);
        if (!count)
            for (auto& result : results) result.checked = result.untraced = 0;
        const bool was = std::any_of(verdict.results.begin(), verdict.results.end(), [](const auto& one) { return !one.holds; });
        checks::add(verdict.results, results);
        if (!was) find();
    }

    void judgeAll() {
        std::vector<events::Event> events;
        events.reserve(rows.size());
        for (view::RowId id = 0; id < rows.size(); ++id) events.push_back(rows.event(id));
        verdict.results = judged(events, managers);
        verdict.brokenAt = {};
        find();
    }

    // Whose event broke it.
    void find() {
        for (const auto& result : verdict.results) {
            if (result.holds || !result.event) continue;
            const view::RowId id = rows.find(*result.event);
            if (id != view::no_row && rows.row(id).xid != view::no_xid) verdict.brokenAt = rows.xid(rows.row(id).xid);
            return;
        }
    }
};

ClusterInvariants::ClusterInvariants(const Context& context, QObject* parent) : Invariants(parent), m_context(context), m_sweep(std::make_shared<Sweep>()) {
    connect(context.feed, &Feed::secondPassed, this, &ClusterInvariants::sweep);
    connect(context.feed, &Feed::advanced, this, [this](const FeedDelta& delta) {
        // After old events were folded away the next look finds its way; another cluster begins anew.
        if (delta.restarted) m_sweep = std::make_shared<Sweep>();
    });
}

void ClusterInvariants::sweep() {
    if (m_running || m_context.feed->newestRows().size() == 0) return;
    m_running = true;
    m_sweep->rows = m_context.feed->newestRows();
    m_sweep->foldedAway = m_context.feed->newestFoldedAway();
    m_sweep->managers = managersOf(m_context.feed->newest());
    m_context.executor->background(this, {}, [sweep = m_sweep] {
        sweep->look();
        sweep->rows = {};  // or they are kept for a second longer than the feed needs them
        return sweep;
    }, [this](const std::shared_ptr<Sweep>& sweep) {
        m_running = false;
        if (sweep != m_sweep) return;  // of a cluster before this one
        m_verdict = sweep->verdict;
        emit changed();
    });
}

}  // namespace indoubt::console::feed
