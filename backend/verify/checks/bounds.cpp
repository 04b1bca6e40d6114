// SPDX-License-Identifier: GPL-3.0-or-later
// 21. No YES vote violates the account's limits at the time of the vote. A frozen account changes only through payments that were prepared
// earlier. A closed account is empty and never changes again. The limits do not apply to the exempt legs of a follow-up, which give money
// back (events/payment.h).
#include <algorithm>
#include <map>

#include "base/text.h"
#include "events/clearing_leg.h"
#include "verify/checks/account_lines.h"
#include "verify/checks/checkers.h"

namespace indoubt::checks {

namespace {

using events::AccountLine;
using events::AccountState;
using Place = std::pair<NodeId, std::string>;

class BoundsJudge {
  public:
    BoundsJudge(const Trace& trace, Finding& finding) : m_trace(trace), m_finding(finding) {}

    void take(Index i) {
        const Event& event = m_trace[i];
        m_lines.learn(event);
        switch (event.kind) {
            case EventKind::crash:
                forget(event.node, [&](Index prepared) { return m_trace.durable_at(prepared) == never; });
                break;
            case EventKind::restart:
                // the disk had falsely reported a sync
                forget(event.node, [&](Index prepared) { return m_trace.gone().contains(prepared); });
                break;
            case EventKind::balance:
                for (const AccountLine& line : event.record()->accounts) m_balances[{event.node, line.name()}] = line.posted_minor;
                break;
            case EventKind::append:
                writes(i, *event.record());
                break;
            case EventKind::lock:
                if (!on_external_account(event)) locks(i, *event.note());
                break;
            case EventKind::unlock:
                m_expected[{event.node, event.note()->account}].erase(event.xid);
                break;
            case EventKind::apply:
                m_balances[{event.node, event.note()->account}] = event.note()->balance_minor;
                if (m_lines.of(event.node, event.note()->account).state == AccountState::closed)
                    broken(i, event.note()->account, msg("has a posting although it is closed"));
                break;
            default:
                break;
        }
    }

  private:
    struct Spent {
        Index prepared = never;
        std::string day;
        std::int64_t minor = 0;
    };

    void broken(Index i, const std::string& account, const Text& what) {
        m_finding.broken(i, msg("account %1 at %2 %3", account, m_trace[i].node.name(), what));
    }

    template <class Gone>
    void forget(NodeId node, Gone&& gone) {
        for (auto& [place, expected] : m_expected)
            if (place.first == node) expected.clear();
        for (auto& [place, spent] : m_spent)
            if (place.first == node) std::erase_if(spent, [&](const auto& one) { return gone(one.second.prepared); });
    }

    void locks(Index i, const events::Note& note) {
        const Event& event = m_trace[i];
        const AccountLine& line = m_lines.of(event.node, note.account);
        const bool takes = events::takes(note.leg), gives = events::gives(note.leg);
        if (line.state != AccountState::open || line.floor_minor != 0 || line.ceiling_minor != 0) m_finding.exercised();
        if (line.state == AccountState::closed)
            broken(i, note.account, msg("is locked for %1 although it is closed", event.xid.short_text()));
        const auto& payment = m_trace.story(event.xid)->payment;
        const auto is_exempt = [&](const events::Leg& leg) {
            return leg.exempt && leg.kind == note.leg && leg.node == event.node && leg.name() == note.account;
        };
        const bool gives_back =
            gives && payment && !payment->follows.empty() && std::any_of(payment->legs.begin(), payment->legs.end(), is_exempt);
        if ((line.state == AccountState::frozen && !gives_back) || (takes && line.state == AccountState::no_payments_out))
            broken(i, note.account, msg("is locked for %1 although it is frozen", event.xid.short_text()));
        if (line.state == AccountState::closing && !gives_back && !(takes && note.held_minor == note.balance_minor))
            broken(i, note.account, msg("is closing, but is locked for something other than paying out its balance"));
        if (takes && note.held_minor > note.balance_minor - m_lines.floor(event.node, note.account))
            broken(i, note.account, msg("would fall below its minimum balance"));
        if (!gives) return;
        auto& expected = m_expected[{event.node, note.account}];
        expected[event.xid] += note.amount.minor;
        std::int64_t most = note.balance_minor;
        for (const auto& [xid, minor] : expected) most += minor;
        // A cap applies only to customers' payments. A bank that has spent what it is owed must still be paid.
        if (gives_back || (payment && events::is_of_clearing(*payment))) return;
        if (line.ceiling_minor != 0 && most > line.ceiling_minor) broken(i, note.account, msg("would exceed its maximum balance"));
    }

    void writes(Index i, const events::Record& record) {
        const Event& event = m_trace[i];
        if (record.kind == RecordKind::account)
            for (const AccountLine& line : record.accounts) m_balances[{event.node, line.name()}] = line.posted_minor;
        if (record.kind == RecordKind::lost)  // the lost records include the amounts spent
            for (auto& [place, spent] : m_spent)
                if (place.first == event.node) spent.clear();
        if (record.kind == RecordKind::account_set && !record.accounts.empty() && record.accounts.front().state == AccountState::closed) {
            m_finding.exercised();
            if (m_balances[{event.node, record.text.english()}] != 0) broken(i, record.text.english(), msg("is closed but not empty"));
        }
        if (record.coordinator) return;
        const bool undone =
            (record.kind == RecordKind::decision || record.kind == RecordKind::heuristic) && record.outcome == Outcome::abort;
        if (undone)
            for (auto& [place, spent] : m_spent)
                if (place.first == event.node) spent.erase(event.xid);
        if (record.kind != RecordKind::prepared || record.text.empty() || !record.payment) return;
        for (const events::Leg& leg : record.payment->legs) {
            if (!events::takes(leg.kind) || (leg.exempt && !record.payment->follows.empty())) continue;
            auto& spent = m_spent[{event.node, leg.name()}];
            Spent& own = spent[event.xid];
            own = {i, record.text.english(), own.minor + leg.amount.minor};
            const AccountLine& line = m_lines.of(event.node, leg.name());
            const std::int64_t limit = line.day_limit_minor;
            if (limit == 0 || line.state == AccountState::closing) continue;
            m_finding.exercised();
            std::int64_t sum = 0;
            for (const auto& [xid, one] : spent)
                if (one.day == record.text.english()) sum += one.minor;
            if (sum > limit) broken(i, leg.name(), msg("exceeds its daily limit on %1", record.text.english()));
        }
    }

    const Trace& m_trace;
    Finding& m_finding;
    AccountLines m_lines;
    std::map<Place, std::int64_t> m_balances;
    std::map<Place, std::map<Xid, std::int64_t>> m_expected;  // pending credits of this incarnation only, so a lower bound
    std::map<Place, std::map<Xid, Spent>> m_spent;            // debits that count towards the daily limit, until they are rolled back
};

}  // namespace

void check_bounds(const Trace& trace, const CheckContext&, Finding& finding) {
    if (!trace.whole()) {  // an account's opening or a change of it may be missing, so its bounds are not known
        for (const Story& story : trace.stories())
            if (!story.prepared.empty()) finding.untraced();
        return;
    }
    BoundsJudge judge(trace, finding);
    for (Index i = 0; i < trace.size(); ++i) judge.take(i);
}

}  // namespace indoubt::checks
