// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/last_incident.h"

#include <algorithm>
#include <utility>

#include "base/limits.h"
#include "feed/filter/cause_filter.h"
#include "feed/text/cause_words.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "view/fold/causes/cause_text.h"
#include "view/queries/waited.h"

namespace indoubt::console::watch {

namespace {

constexpr std::size_t few_most = 12;

// Forced outcomes and damage block no payments and may await an operator for days. An alert rule only counts.
bool keepsWaiting(view::Cause::Kind kind) {
    using Kind = view::Cause::Kind;
    return kind != Kind::heuristic && kind != Kind::damage && kind != Kind::rule;
}

QString xidTerm(const std::vector<base::Xid>& payments) {
    QStringList names;
    for (const auto& xid : payments) names << feed::qs(xid.text());
    return QStringLiteral("xid:") + names.join(u',');
}

}  // namespace

std::int64_t LastIncident::until() const {
    std::int64_t until = 0;
    for (const Past& past : m_causes) until = std::max(until, past.until_hlc);
    return until;
}

void LastIncident::see(const view::View& view, const std::vector<view::Cause>& causes, std::int64_t nowHlc) {
    const auto known = [this](const view::Cause& cause) {
        return std::find_if(m_causes.begin(), m_causes.end(), [id = cause.id()](const Past& past) { return past.id == id; });
    };
    for (const auto& cause : causes)
        if (known(cause) != m_causes.end()) m_lastedHlc = std::max(m_lastedHlc, cause.over() ? cause.repaired_hlc : nowHlc);
    for (const auto& cause : causes) {
        if (!keepsWaiting(cause.kind)) continue;
        auto past = known(cause);
        if (past == m_causes.end()) {
            if (cause.repaired_hlc != 0) continue;  // repaired before this console saw it, so there is no end to report
            if (cause.since_hlc > m_lastedHlc) {
                m_causes.clear();
                m_listed = std::make_shared<Listed>();
                m_lent = false;
            }
            m_lastedHlc = nowHlc;
            past = std::find_if(m_causes.begin(), m_causes.end(),
                                [place = cause.place()](const Past& one) { return one.cause.place() == place; });
            if (past == m_causes.end()) {
                past =
                    std::find_if(m_causes.begin(), m_causes.end(), [&](const Past& one) { return one.cause.since_hlc > cause.since_hlc; });
                past = m_causes.insert(past, Past());
                past->cause = cause;
                past->cause.payments.clear();
                past->begin = view.begin_of(cause);
            }
            past->id = cause.id();
        }
        past->cause.late = past->cause.late || cause.late;
        past->cause.bidirectional = past->cause.bidirectional || cause.bidirectional;
        past->votes = past->votes || view::lacks_votes(view, cause);
        past->until_hlc = cause.repaired_hlc != 0 ? cause.repaired_hlc : nowHlc;  // its last payments finish somewhat later
        past->gone_hlc = cause.repaired_hlc;
        past->listed = true;
        list(cause);
        m_waited = {};
        m_countedHlc = 0;
        ++m_version;
    }
    for (Past& past : m_causes) {
        if (std::exchange(past.listed, false) || past.gone_hlc != 0) continue;
        const auto* row = view.node(past.cause.node);
        const bool back = past.cause.peer.empty() && row && row->state == view::NodeState::up && row->since_hlc > past.until_hlc;
        past.gone_hlc = back ? row->since_hlc : nowHlc;
        if (back) past.until_hlc = row->since_hlc;
    }
}

void LastIncident::list(const view::Cause& cause) {
    const bool alone = !view::reported_afterwards(cause.kind);
    for (const auto& xid : cause.payments) {
        const auto found = m_listed->find(xid);
        if (found != m_listed->end() && (found->second || !alone)) continue;
        if (std::exchange(m_lent, false)) m_listed = std::make_shared<Listed>(*m_listed);
        (*m_listed)[xid] = alone;
    }
}

bool LastIncident::toCount() const {
    constexpr std::int64_t settled = 2 * base::limits::stuck_after_ms * 1'000'000;  // by then the last of them has finished
    return !m_causes.empty() && (m_countedHlc <= until() + settled || m_waited.open > 0);
}

std::function<WhoWaited(const std::stop_token&)> LastIncident::counting(const view::View& view, std::int64_t nowHlc) {
    m_lent = true;
    return [view, causes = m_causes, listed = std::shared_ptr<const Listed>(m_listed), nowHlc](const std::stop_token& stop) {
        return count(view, causes, *listed, nowHlc, stop);
    };
}

bool LastIncident::take(WhoWaited waited, std::int64_t countedHlc) {
    m_countedHlc = countedHlc;
    if (waited == m_waited) return false;
    m_waited = std::move(waited);
    return true;
}

WhoWaited LastIncident::count(const view::View& view, const std::vector<Past>& causes, const Listed& listed, std::int64_t nowHlc,
                              const std::stop_token& stop) {
    WhoWaited all;
    all.whole = true;
    const auto add = [&](const base::Xid& xid, const view::Transaction* t) {
        ++all.payments;
        if (all.payments <= few_most) all.few.push_back(xid);
        if (!t)
            all.whole = false;
        else if (t->open())
            ++all.open;
        else if (t->state == view::PaymentState::aborted)
            ++all.aborted;
    };
    for (std::size_t i = view.size(); i-- > 0 && !stop.stop_requested();) {
        const view::Transaction& t = view.at(i);
        const auto waits = [&](bool seen) {
            return std::any_of(causes.begin(), causes.end(), [&](const Past& past) {
                return view::reported_afterwards(past.cause.kind) && view::waited_for(t, past.cause, past.gone_hlc, nowHlc, seen);
            });
        };
        if (waits(false)) {
            all.first_hlc = all.first_hlc == 0 ? t.begun_hlc : std::min(all.first_hlc, t.begun_hlc);
            all.last_hlc = std::max(all.last_hlc, t.begun_hlc);
            add(t.xid, &t);
        } else if (const auto seen = listed.find(t.xid); seen != listed.end() && (seen->second || waits(true))) {
            all.named.push_back(t.xid);
            add(t.xid, &t);
        }
    }
    for (const auto& [xid, alone] : listed) {
        if (view.index_of(xid) != view::View::npos) continue;
        all.named.push_back(xid);  // it has left the view since
        add(xid, view.find(xid).get());
    }
    if (all.payments > few_most) all.few.clear();
    return all;
}

QString LastIncident::name(const Past& past) {
    const view::Cause& cause = past.cause;
    const QString id = feed::qs(cause.node.name()), peer = feed::qs(cause.peer.name());
    switch (cause.kind) {
        case Kind::node_down:
            return tr("%1 down").arg(id);
        case Kind::node_suspended:
            return tr("%1 suspended").arg(id);
        case Kind::node_unreachable:
            return tr("%1 unreachable").arg(id);
        case Kind::external_accounts:
            return tr("external accounts of %1 failing").arg(id);
        case Kind::cut_link:
            return (cause.bidirectional ? tr("link %1 - %2 cut") : tr("link %1 → %2 cut")).arg(id, peer);
        case Kind::held_message:
            return tr("message to %1 held").arg(id);
        case Kind::lock_wait:
            return tr("lock waits at %1").arg(id);
        case Kind::lost_records:
            return tr("log records lost at %1").arg(id);
        case Kind::no_answer:
        case Kind::not_delivered:
            if (cause.late) return tr("%1 slow").arg(id);
            if (past.votes) return tr("votes lost at %1").arg(id);
            return cause.kind == Kind::no_answer ? tr("%1 not responding").arg(id) : tr("not delivered to %1").arg(id);
        default:
            return tr("unknown", "a cause");
    }
}

QString LastIncident::words(std::int64_t nowHlc, feed::Zone zone) const {
    if (m_causes.empty()) return {};
    QStringList names;
    for (const Past& past : m_causes) names << name(past);
    const auto time = [&](std::int64_t hlc) { return feed::momentText(hlc, nowHlc, zone, feed::Precision::Seconds); };
    const QString form = names.size() == 1 ? tr("Last cause: %1 from %2 until %3.") : tr("Last causes: %1, from %2 until %3.");
    QStringList said{
        form.arg(feed::listed(names), feed::beginText(m_causes.front().begin, time(m_causes.front().cause.since_hlc)), time(until()))};
    const std::size_t waited = m_countedHlc == 0 ? m_listed->size() : m_waited.payments;
    if (waited == 0) return said.front();
    said << tr("%1 had to wait.").arg(feed::counted(waited, tr("1 payment"), tr("%1 payments")));
    if (m_waited.whole && m_waited.open == 0)
        said << (m_waited.aborted == 0 ? tr("None was aborted.")
                 : waited == 1         ? tr("It was aborted.")
                                       : feed::counted(m_waited.aborted, tr("1 of them was aborted."), tr("%1 of them were aborted.")));
    return said.join(u' ');
}

QString LastIncident::filter(std::int64_t nowHlc, feed::Zone zone) const {
    constexpr std::size_t named_most = 500;  // limited by the length of the filter field
    if (m_countedHlc == 0) {
        std::vector<base::Xid> seen;
        for (const auto& [xid, alone] : *m_listed) {
            if (seen.size() == few_most) return {};  // they are being counted
            seen.push_back(xid);
        }
        return seen.empty() ? QString() : xidTerm(seen);
    }
    if (!m_waited.few.empty()) return xidTerm(m_waited.few);
    if (m_waited.payments == 0 || m_waited.named.size() > named_most) return {};
    if (m_waited.first_hlc == 0) return xidTerm(m_waited.named);
    QStringList causes;
    for (const Past& past : m_causes)
        if (view::reported_afterwards(past.cause.kind)) causes << feed::qs(view::ended_id(past.cause, past.gone_hlc));
    const QString times = feed::timeRangeText(m_waited.first_hlc, m_waited.last_hlc + 1'000'000'000, nowHlc, zone);
    const QString ruled = QStringLiteral("at:%1 cause:").arg(times) + causes.join(u',');
    return m_waited.named.empty() ? ruled : QStringLiteral("(%1) or %2").arg(ruled, xidTerm(m_waited.named));
}

}  // namespace indoubt::console::watch
