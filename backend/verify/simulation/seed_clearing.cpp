// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/seed_clearing.h"

#include <algorithm>

#include "events/clearing_leg.h"
#include "payments/clearing/corrections.h"
#include "payments/clearing/guarantee.h"
#include "payments/clearing/payments.h"
#include "payments/clearing/standing.h"
#include "view/fold/view.h"
#include "view/queries/own_accounts.h"

namespace indoubt::simulation {

namespace {

constexpr base::Currency euro = base::Currency::of("EUR");
constexpr std::int64_t money_minor = 10'000'000;  // at the agent; usually enough
constexpr std::int64_t tight_money_minor = 1'000, tight_cap_minor = 10'000;

std::string own_name(NodeId node, std::string_view purpose) { return view::own_line(node, purpose, euro, false).account; }

view::View seen_by(const World& world) {
    std::vector<const events::Event*> order;
    for (const auto& event : world.trace()) order.push_back(&event);
    std::stable_sort(order.begin(), order.end(), [](const auto* a, const auto* b) { return events::position(*a) < events::position(*b); });
    view::View view;
    for (const auto* event : order) view.fold(*event);
    return view;
}

// A starting node emits no events until its new incarnation is on disk, and may have found a decision meanwhile. The hub of a live cluster
// holds back all later events during that time; a trace does not.
bool has_heard_of_all_starts(const view::View& view, const World& world) {
    return std::all_of(world.nodes().begin(), world.nodes().end(), [&](NodeId node) {
        return !world.up(node) || (view.node(node) && view.node(node)->incarnation == world.core(node)->incarnation());
    });
}

}  // namespace

bool clears(std::uint64_t seed) {
    constexpr std::uint64_t one_life_in = 4;
    return base::mix64(seed ^ 0xc1ea5) % one_life_in == 0;
}

Treasurer::Means Treasurer::means_in(std::uint64_t seed) { return base::mix64(seed ^ 0x71647) % 2 == 0 ? Means::tight : Means::ample; }

void Treasurer::open_accounts(Means means) {
    const bool tight = means == Means::tight;
    using events::AccountKind;
    const NodeId agent = m_world->participants().back();
    for (const NodeId node : m_world->participants()) {
        std::vector<events::AccountLine> lines;
        const auto add = [&](const std::string& account, AccountKind kind, std::int64_t minor) {
            events::AccountLine line{account, "own", euro, minor, -1};
            line.kind = kind;
            lines.push_back(line);
        };
        add(events::clearing_account(node, euro), AccountKind::mirror, 0);
        if (tight) lines.back().ceiling_minor = tight_cap_minor;
        if (tight) add(own_name(node, clearing::debt_purpose), AccountKind::own, 0);
        if (tight && node == agent) add(own_name(node, clearing::guarantee_purpose), AccountKind::own, money_minor);
        add(events::mirror_account(agent, node, euro), AccountKind::mirror, 0);
        add(events::suspense_account(node, euro), AccountKind::mirror, 0);
        for (const NodeId bank : m_world->participants()) {
            if (node != agent) break;
            add(events::due_account(agent, bank, euro), AccountKind::mirror, 0);
            add(events::money_account(agent, bank, euro), AccountKind::settlement, 0);
            lines.back().floor_minor = -(tight ? tight_money_minor : money_minor);  // Its mirror cannot be opened with a negative balance.
        }
        m_world->open_accounts(node, std::move(lines));
    }
}

events::PaymentPtr Treasurer::counted(events::PaymentPtr payment) const { return clearing::with_positions(std::move(payment), {euro}); }

void Treasurer::plan(std::int64_t at_ns) {
    m_world->scheduler().at(at_ns, [this] { act(); });
}

void Treasurer::cover(const clearing::Standing& standing) {
    clearing::Guarantee fund{standing.agent, euro, own_name(standing.agent, clearing::guarantee_purpose)};
    for (const NodeId bank : standing.short_of_money()) fund.debts[bank] = own_name(bank, clearing::debt_purpose);
    auto payment =
        std::make_shared<const events::Payment>(clearing::cover(fund, standing.lacking(), "cover/" + std::to_string(++m_covers)));
    m_world->submit(counted(std::move(payment)), std::nullopt, [this](const runtime::OutAnswer& answer) {
        if (answer.outcome == events::Outcome::commit) ++m_coverage->faults["covered"];
    });
}

bool Treasurer::correct_dismissals(const view::View& view) {
    std::vector<view::TransactionPtr> payments;
    payments.reserve(view.size());
    for (std::size_t i = 0; i < view.size(); ++i) payments.push_back(view.find(view.at(i).xid));
    const auto open = clearing::uncorrected_dismissals(payments);
    for (const clearing::Dismissal& dismissal : open)
        for (const auto& [bank, postings] : dismissal.corrections(dismissal.payment->xid.counter % 2 == 0)) {
            auto payment = std::make_shared<events::Payment>(dismissal.correction(postings));
            payment->idempotency_key = dismissal.key(bank);
            m_world->submit(std::move(payment), std::nullopt, [](const runtime::OutAnswer&) {});
        }
    return !open.empty();
}

void Treasurer::act() {
    const view::View view = seen_by(*m_world);
    if (!has_heard_of_all_starts(view, *m_world)) return;
    const auto standing = clearing::standing_of(view, euro);
    if (!standing || standing->provisional || correct_dismissals(view) || !standing->imbalance.empty()) return;
    const auto due = standing->due(), news = standing->not_yet_due();
    const NodeId agent = standing->agent;
    if (m_was_short && standing->guarantee_minor > 0 && !standing->lacking().empty()) {
        cover(*standing);
    } else if (!due.empty() && (news.empty() || m_windows % 2 == 1)) {
        auto payment = std::make_shared<const events::Payment>(clearing::settle(agent, euro, m_last, due));
        m_world->submit(counted(std::move(payment)), std::nullopt, [this](const runtime::OutAnswer& answer) {
            if (answer.outcome == events::Outcome::commit) ++m_coverage->faults["settled"];
            if (answer.refusal == events::Refusal::insufficient_funds) m_was_short = true;
        });
        ++m_windows;
    } else if (!news.empty()) {
        m_last = clearing::window_number("2026-12-20", ++m_windows);
        auto payment = std::make_shared<const events::Payment>(clearing::close_window(agent, euro, m_last, news, standing->cut_hlc));
        m_world->submit(counted(std::move(payment)), std::nullopt, [this](const runtime::OutAnswer& answer) {
            if (answer.outcome == events::Outcome::commit) ++m_coverage->faults["window closed"];
        });
    }
}

}  // namespace indoubt::simulation
