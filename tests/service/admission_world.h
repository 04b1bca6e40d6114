// SPDX-License-Identifier: GPL-3.0-or-later
// Payment admission on a fake host that opens accounts, drains banks and accepts every payment, and a payment of each origin.
// A-1 and B-1 are accounts without a bank, and the application "shop" may collect into B-1. Today is 2023-11-14 or the day after.
#pragma once
#include <thread>

#include "events/clearing_leg.h"
#include "payments/clearing/accounts.h"
#include "service/fake_host.h"
#include "service/payments/admission.h"
#include "support/waiting.h"
#include "view/queries/own_accounts.h"

namespace indoubt::tests {

class AdmissionHost : public OnFakeClock<> {
  public:
    AdmissionHost() {
        set_environment("production");
        add_participants({NodeId::of("A"), NodeId::of("B")});
        feed({opened("A", "A-1"), opened("B", "B-1")});
    }

    Result<> submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice>, operators::ProgressCallback progress) override {
        std::unique_lock lock(m_mutex);
        m_started[payment->idempotency_key] = payment;
        lock.unlock();
        progress({.stage = operators::Progress::Stage::applied,
                  .xid = {NodeId::of("T"), 1, 99},
                  .outcome = events::Outcome::commit,
                  .text = {}});
        return base::Ok{};
    }
    Result<> open_accounts(NodeId node, std::vector<events::AccountLine> lines, const events::OperatorNote&,
                           operators::AnswerCallback answer) override {
        auto record = std::make_shared<events::Record>();
        record->kind = events::RecordKind::account;
        record->accounts = std::move(lines);
        append(node, std::move(record));
        answer({});
        return base::Ok{};
    }
    // Every queue uses the hub before its payment can start, so this keeps a wait open.
    operators::Hub& hub() override {
        if (std::this_thread::get_id() != m_test_thread) blocks_workers.wait(true);
        return FakeHost::hub();
    }
    operators::Availability availability() override {
        const std::lock_guard lock(m_mutex);
        return {.draining = m_draining};
    }
    std::vector<bool> keys_are_unused(const std::vector<std::string>& keys) override { return std::vector<bool>(keys.size(), true); }
    Result<std::vector<std::string>> banks_named(NodeId, const std::string&) override { return named_earlier; }
    Result<std::vector<events::EarlierPayment>> paid_like(NodeId, std::span<const events::Likeness>) override { return paid_earlier; }

    std::int64_t restore_to_accept_ns() const override { return m_restored_ns; }

    void append(NodeId node, events::RecordPtr record) {
        const std::lock_guard lock(m_feeding);
        events::Event event;
        event.node = node;
        event.kind = events::EventKind::append;
        event.lsn = ++m_lsn;
        event.xid = record->xid;
        event.payload = std::move(record);
        feed({event});
    }
    void name_agent() {
        for (auto& [node, lines] : clearing::missing_accounts(hub().snapshot(), NodeId::of("A")))
            (void)open_accounts(node, std::move(lines), {}, [](const auto&) {});
    }
    void restore_as_copy() { m_restored_ns = now_ns(); }
    void drain(std::set<NodeId> banks) {
        const std::lock_guard lock(m_mutex);
        m_draining = std::move(banks);
    }
    events::PaymentPtr started(const std::string& key) {
        const std::lock_guard lock(m_mutex);
        const auto found = m_started.find(key);
        return found == m_started.end() ? nullptr : found->second;
    }

    std::atomic<bool> blocks_workers = false;
    std::vector<std::string> named_earlier;
    std::vector<events::EarlierPayment> paid_earlier;

  private:
    const std::thread::id m_test_thread = std::this_thread::get_id();
    std::mutex m_mutex, m_feeding;
    std::set<NodeId> m_draining;
    std::map<std::string, events::PaymentPtr> m_started;
    std::uint64_t m_lsn = 100;
    std::atomic<std::int64_t> m_restored_ns = 0;
};

class AdmissionWorld {
  public:
    using Origin = operators::Origin;
    using Awaited = operators::Awaited;

    explicit AdmissionWorld(Origin from) : origin(from) {
        grant({});
        payment = *transfer(origin == Origin::application || origin == Origin::due ? "app~shop/key" : "key", "A", "A-1", "B", "B-1", 40);
        if (origin == Origin::application) payment.legs.clear();
        if (origin == Origin::file_row) payment.refs.file = "wages.csv";
        payment.type = origin == Origin::correction ? events::correction_type : "transfer";
        if (origin == Origin::expiry) authorise();
    }

    void grant(base::Amount daily) {
        const rpcs::Application shop{"shop", rpcs::Application::Role::collect, {{NodeId::of("B"), "B-1"}}, {}, daily};
        users.restore({{}, {}, {{std::make_shared<const rpcs::Application>(shop), "hash"}}});
    }
    void remove_grant() { users.restore({}); }

    // The first payment waits until the view is known to be current.
    void warm_up() {
        const auto submit = [&](operators::ProgressCallback progress) {
            admission->submit_internal(transfer("first", "A", "A-1", "B", "B-1", 1), std::move(progress));
        };
        operators::await_payment(submit, std::chrono::minutes(1));
    }

    void submit() {
        const auto on_progress = [this](const operators::Progress& progress) {
            const std::lock_guard lock(m_mutex);
            if (operators::is_final(progress)) m_answers.push_back(progress);
        };
        operators::PaymentRequest request{payment};
        switch (origin) {
            case Origin::application:
                request.user = "shop";
                request.by_application = request.is_call = true;
                break;
            case Origin::queue:
                request.queued = std::make_shared<const events::QueuedRequest>();
                break;
            case Origin::user:
            case Origin::file_row:
            case Origin::count:
                break;
            case Origin::service:
            case Origin::correction:
                return admission->submit_internal(std::make_shared<const events::Payment>(payment), on_progress);
            case Origin::expiry:
                return admission->release(operators::with_rest(host.hub().find(m_authorisation), {}), on_progress);
            case Origin::due:
                payment.by = "shop";
                payment.by_authenticated = true;
                return host.screening().add(std::make_shared<const events::Payment>(payment), [this](runtime::Screening verdict) {
                    const std::lock_guard lock(m_mutex);
                    m_verdicts.push_back(std::move(verdict));
                });
        }
        session->submit(std::move(request), on_progress);
        session->flush();
    }

    // Waits until the payment has its answer, or is at the bank gate. It returns the payment as a coordinator would start it, or null.
    events::PaymentPtr outcome() {
        await([&] { return final_answers() > 0 || host.started(key()) || is_held(); });
        const std::lock_guard lock(m_mutex);
        if (m_verdicts.empty()) return host.started(key());
        const runtime::Screening& verdict = m_verdicts.front();
        if (verdict.postponed || verdict.grant_lost || verdict.lists != runtime::BlockLists::passed) return nullptr;
        auto cleared = std::make_shared<events::Payment>(payment);
        cleared->legs.append_range(verdict.clearing_legs);
        return cleared;
    }
    void end_drain() {
        host.drain({});
        await([&] { return host.advance(std::chrono::milliseconds(20)), !is_held(); });
    }
    bool is_held() { return admission->bank_gate().has(key()); }
    const std::string& key() const { return payment.idempotency_key; }
    std::size_t final_answers() {
        const std::lock_guard lock(m_mutex);
        return m_answers.size() + m_verdicts.size();
    }
    operators::Progress last_answer() {
        const std::lock_guard lock(m_mutex);
        return m_answers.empty() ? operators::Progress() : m_answers.back();
    }
    std::optional<runtime::Screening> verdict() {
        const std::lock_guard lock(m_mutex);
        return m_verdicts.empty() ? std::nullopt : std::optional(m_verdicts.front());
    }
    bool has_waited_for(Awaited what) {
        const std::lock_guard lock(m_mutex);
        return m_waits.contains(what);
    }
    static void await(const std::function<bool()>& condition) {
        const auto until = std::chrono::steady_clock::now() + std::chrono::milliseconds(wait_limit_ms);
        while (!condition()) {
            INDOUBT_CHECK(std::chrono::steady_clock::now() < until, "the awaited state is reached");
            std::this_thread::sleep_for(std::chrono::microseconds(200));
        }
    }

  private:
    // The expired authorisation has reserved the money at A, and the release returns it to B-1, so that it involves both banks.
    void authorise() {
        (void)host.open_accounts(NodeId::of("A"), {view::own_line(NodeId::of("A"), "reserved", payment.amount.currency)}, {},
                                 [](const auto&) {});
        INDOUBT_CHECK(admission->types()
                          .load("hold  debit payer amount; credit payee.bank/reserved amount\n"
                                "free  after hold: debit payee.bank/reserved left; credit payer left\n",
                                {})
                          .ok(),
                      "the types are valid");
        auto held = transfer("held", "B", "B-1", "A", "A/reserved", 40);
        held->type = "hold";
        held->creditor.account = "A-1";
        held->legs.push_back({NodeId::of("A"), events::LegKind::check, "A-1", held->amount});
        for (const events::Event& event : committed(1, "held")) {
            auto record = std::make_shared<events::Record>(*event.record());
            if (record->payment)
                record->payment = record->coordinator ? held : std::make_shared<events::Payment>(branch_of(*held, event.node));
            host.append(event.node, std::move(record));
        }
        payment.idempotency_key = types::follow_up_key("held", 1);
    }

    void observe(const operators::Submission& submission, Awaited what) {
        if (submission.key() != key()) return;
        std::unique_lock lock(m_mutex);
        const bool is_first = m_waits.insert(what).second;
        lock.unlock();
        if (is_first && on_wait) on_wait(what);
    }

    std::mutex m_mutex;
    std::vector<operators::Progress> m_answers;
    std::vector<runtime::Screening> m_verdicts;
    std::set<Awaited> m_waits;
    const base::Xid m_authorisation{NodeId::of("T"), 1, 1};

  public:
    const Origin origin;
    events::Payment payment;
    std::function<void(Awaited)> on_wait;  // It is called at the beginning of the payment's first wait of each kind.
    std::atomic<bool> overloaded = false;
    AdmissionHost host;
    operators::Users users{"sandbox"};
    std::optional<operators::PaymentAdmission> admission{
        std::in_place, host, &users,
        operators::PaymentAdmission::TestHooks{[this] { return overloaded.exchange(false); },
                                               std::bind_front(&AdmissionWorld::observe, this)}};
    std::optional<operators::PaymentAdmission::Session> session{std::in_place, *admission};
};

}  // namespace indoubt::tests
