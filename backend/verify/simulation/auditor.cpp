// SPDX-License-Identifier: GPL-3.0-or-later
// An audit is one payment with a branch at every bank. The value that it reads is the balance at the moment when a branch gets its lock.
#include <algorithm>
#include <deque>

#include "verify/simulation/client.h"

namespace indoubt::simulation {

namespace {

class Auditor final : public Client {
  public:
    Auditor(const ScenarioPlan& plan, World& world) : Client(plan, world) {
        for (const PlannedAccounts& bank : plan.accounts)
            for (const events::AccountLine& line : bank.lines) m_opening_minor += line.posted_minor;
    }

    std::vector<OfferedMove> offered() const override {
        if (m_audits.size() == m_plan.payments.size() || !m_world.running(m_world.coordinator())) return {};
        return {offer(ClientAction::start, msg("Start an audit"),
                      msg("The auditor submits %1, which reads every account.", m_plan.payments[m_audits.size()]->refs.reference))};
    }

    void perform(const PlannedMove& /*start*/) override {
        const events::PaymentPtr& payment = m_plan.payments[m_audits.size()];
        Audit& audit = m_audits.emplace_back(Audit{payment->refs.reference});
        m_events.push_back(
            {ClientEvent::Kind::send, client_node, {base::verbatim(audit.reference)}, m_audits.size(), m_world.coordinator()});
        m_events.push_back({ClientEvent::Kind::receive, m_world.coordinator(), {}, m_audits.size()});
        m_world.submit(payment, std::nullopt, [this, &audit](const runtime::OutAnswer& answer) {
            end(audit, answer.outcome == events::Outcome::commit ? End::committed : End::aborted);
        });
    }

    void observe() override {
        for (; m_read < m_world.trace().size(); ++m_read)
            for (Audit& audit : m_audits) read(m_world.trace()[m_read], audit);
    }

    NodeSituation lane() const override {
        NodeSituation lane = empty_lane();
        lane.status.push_back({msg("Auditor")});
        if (m_audits.empty()) return lane;
        for (const auto& [account, minor] : m_audits.back().reads)
            lane.status.push_back({msg("%1: %2", account.first.name(), amount_words(minor))});
        lane.status.push_back(result_of(m_audits.back()));
        return lane;
    }

    std::string state() const override {
        if (m_audits.empty()) return "idle";
        const Audit& audit = m_audits.back();
        if (audit.end == End::committed) return amount_words(audit.total_minor());
        return audit.end == End::open ? "reading" : "aborted";
    }

    std::vector<checks::CheckResult> invariants(bool /*at_rest*/) const override {
        Text violation;
        for (const Audit& audit : m_audits)
            if (is_wrong(audit))
                violation = msg("%1 found a total of %2 instead of %3", audit.reference, amount_words(audit.total_minor()),
                                amount_words(m_opening_minor));
        return {verdict(audit_total_invariant, std::ranges::contains(m_audits, End::committed, &Audit::end), violation)};
    }

  private:
    enum class End : std::uint8_t { open, committed, aborted };
    struct Audit {
        std::string reference;
        Xid xid = {};
        std::map<std::pair<NodeId, std::string>, std::int64_t> reads = {};
        End end = End::open;

        std::int64_t total_minor() const {
            std::int64_t total = 0;
            for (const auto& [account, minor] : reads) (void)base::add_minor(total, minor);
            return total;
        }
    };

    bool is_wrong(const Audit& audit) const { return audit.end == End::committed && audit.total_minor() != m_opening_minor; }

    ClientLine result_of(const Audit& audit) const {
        if (audit.end == End::open) return {msg("reading"), ClientTone::pending};
        if (audit.end == End::aborted) return {msg("no result"), ClientTone::pending};
        return {msg("total %1", amount_words(audit.total_minor())), is_wrong(audit) ? ClientTone::bad : ClientTone::good};
    }

    void end(Audit& audit, End end) {
        if (audit.end != End::open) return;
        audit.end = end;
        m_events.push_back({ClientEvent::Kind::note, client_node, result_of(audit)});
    }

    void read(const Event& event, Audit& audit) {
        using events::EventKind;
        const events::Note* note = event.note();
        if (event.kind == EventKind::crash && event.node == m_world.coordinator()) return end(audit, End::aborted);  // No answer will come.
        if (event.kind == EventKind::submit && note->payment && note->payment->refs.reference == audit.reference) audit.xid = event.xid;
        if (event.kind != EventKind::lock || event.xid != audit.xid || audit.end != End::open) return;
        // A bank that has lost its lock in a crash reads again.
        const auto [earlier, is_first] = audit.reads.try_emplace({event.node, note->account}, note->balance_minor);
        if (std::exchange(earlier->second, note->balance_minor) != note->balance_minor || is_first)
            m_events.push_back({ClientEvent::Kind::note, event.node, {msg("audit reads %1", amount_words(note->balance_minor))}});
    }

    std::int64_t m_opening_minor = 0;  // The plan has checked that the sum does not overflow.
    std::deque<Audit> m_audits;
    std::size_t m_read = 0;
};

}  // namespace

std::unique_ptr<Client> make_auditor(const ScenarioPlan& plan, World& world) { return std::make_unique<Auditor>(plan, world); }

}  // namespace indoubt::simulation
