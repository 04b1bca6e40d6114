// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/explore/saga_search.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include "verify/checks/invariant_names.h"
#include "verify/simulation/stepper.h"

namespace indoubt::simulation::explore {

namespace {

struct SagaAction {
    ClientAction action = ClientAction::start;
    SagaMessage message = {};
    bool rejects = false;  // The bank rejects the delivered request.
};

// The first possible one is what happens when nothing fails.
std::vector<SagaAction> all_saga_actions() {
    using enum ClientAction;
    std::vector<SagaAction> all;
    for (const ClientAction action : {deliver, send, start, timeout, duplicate, crash, restart}) {
        if (action != deliver && action != duplicate) {
            all.push_back({action});
            continue;
        }
        for (const SagaMessage message : saga_messages()) {
            all.push_back({action, message});
            if (message.is_request()) all.push_back({action, message, true});
        }
    }
    return all;
}

class SagaModel final : public Model {
  public:
    SagaModel(SagaVariant variant, std::uint32_t crashes) : m_variant(variant), m_crashes(crashes) {}

    const SagaAction& action(std::uint32_t number) const { return m_actions.at(number); }
    std::size_t words() const override { return sizeof(State) / sizeof(std::uint32_t); }
    void initial(Successors& out) override { add(State{}, 0, out); }

    void successors(const std::uint32_t* words, Successors& out) override {
        const State state = state_in(words);
        for (std::uint32_t i = 0; i < m_actions.size(); ++i)
            if (const auto next = after(state, m_actions[i])) add(*next, i, out);
    }

    std::string violated(const std::uint32_t* words) override {
        const State state = state_in(words);
        if (!wrong_saga_result(state.saga.stage, state.booked).empty()) return std::string(saga_result_invariant);
        return state.saga.up && !ends_without_failures(state) ? std::string(saga_end_invariant) : "";
    }

  private:
    struct State {
        Saga saga;
        SagaBookings booked, rejected;
        std::uint8_t crashes = 0;
        std::uint16_t queue = 0;  // One bit for each message, because copies make no difference.
    };
    static_assert(std::has_unique_object_representations_v<State> && sizeof(State) % sizeof(std::uint32_t) == 0);

    static State state_in(const std::uint32_t* words) {
        State state;
        std::memcpy(static_cast<void*>(&state), words, sizeof state);
        return state;
    }
    static void add(const State& state, std::uint32_t action, Successors& out) { std::memcpy(out.add(action), &state, sizeof state); }
    static std::uint16_t bit_of(SagaMessage message) {
        return static_cast<std::uint16_t>(1U << (3 * std::to_underlying(message.step) + std::to_underlying(message.kind)));
    }

    std::optional<State> after(State state, const SagaAction& taken) const {
        const auto saga = state.saga.after(m_variant, taken.action, taken.message);
        if (!saga || (taken.action == ClientAction::crash && state.crashes++ == m_crashes)) return {};
        state.saga = *saga;
        if (taken.action == ClientAction::send) state.queue |= bit_of({saga->stage});
        if (taken.action != ClientAction::deliver && taken.action != ClientAction::duplicate) return state;
        if ((state.queue & bit_of(taken.message)) == 0) return {};
        if (taken.action == ClientAction::deliver) state.queue ^= bit_of(taken.message);
        if (!taken.message.is_request()) return state;

        const SagaStage step = taken.message.step;
        const bool is_queued = m_variant != SagaVariant::refusals_not_final;
        if (state.booked.of(step) && taken.rejects) return {};
        if (is_queued && (state.booked.of(step) || state.rejected.of(step))) return state;  // The feed has only one answer.
        (taken.rejects ? state.rejected : state.booked).of(step) = true;
        state.queue |= bit_of({step, taken.rejects ? SagaMessage::Kind::rejected : SagaMessage::Kind::committed});
        return state;
    }

    bool ends_without_failures(State state) const {
        constexpr int actions_max = 40;  // A full queue and all three steps need fewer than half of these.
        for (int taken = 0; taken < actions_max && state.saga.stage <= SagaStage::idle; ++taken) {
            const auto next = std::ranges::find_if(m_actions, [&](const SagaAction& one) { return after(state, one).has_value(); });
            if (next == m_actions.end() || next->action == ClientAction::crash) return false;
            state = after(state, *next).value_or(state);
        }
        return state.saga.stage > SagaStage::idle;
    }

    const SagaVariant m_variant;
    const std::uint32_t m_crashes;
    const std::vector<SagaAction> m_actions = all_saga_actions();
};

// Makes the action in the stepper, and lets the cluster finish the step.
base::Result<Text> replay_saga_action(Stepper& stepper, const SagaAction& taken) {
    if (const auto made = stepper.apply(client_move(taken.action, taken.message)); !made) return made.error();
    Text words = stepper.history().back().offered.description;
    for (auto move = stepper.default_move(); move && move->kind != PlannedMove::Kind::client; move = stepper.default_move()) {
        if (move->kind == PlannedMove::Kind::vote) {
            if (taken.rejects) move->vote = events::Vote::no;
            words = taken.rejects ? msg("%1 Bank %2 rejects it.", words, move->node.name())
                                  : msg("%1 Bank %2 books it.", words, move->node.name());
        }
        if (const auto made = stepper.apply(*move); !made) return made.error();
    }
    return words;
}

base::Result<Violation> saga_violation(const SagaModel& model, SagaVariant variant, const Found& found) {
    const auto plan = parse_scenario(saga_scenario(variant), "saga", {});
    auto stepper = plan ? Stepper::start(*plan) : plan.error();
    if (!stepper) return stepper.error();
    Violation violation{checks::invariant_title(found.invariant), {}, found.actions, {}, true};
    for (const std::uint32_t action : found.actions) {
        auto words = replay_saga_action(*stepper, model.action(action));
        if (!words) return words.error();
        violation.steps.push_back(std::move(words).value());
    }
    violation.scenario = stepper->scenario_text();
    if (found.invariant == saga_end_invariant) violation.scenario += "play_on: true\n";  // It is judged when the queue is empty.
    return violation;
}

}  // namespace

std::string saga_scenario(SagaVariant variant) {
    const std::string name(saga_variant_names.at(std::to_underlying(variant)));
    return R"(participants { node: "A" accounts { account: "mara" holder: "Mara" currency: "EUR" balance: "200.00" }
  accounts { account: "transit" holder: "Transit" currency: "EUR" } }
participants { node: "B" accounts { account: "payout" holder: "Payout" currency: "EUR" balance: "500.00" }
  accounts { account: "shop" holder: "Velo Atelier" currency: "EUR" } }
saga { amount: "120.00" from { node: "A" account: "mara" transit: "transit" } to { node: "B" account: "shop" transit: "payout" }
  variant: ")" +
           name + "\" }\n";
}

base::Result<Exploration> explore_saga(SagaVariant variant, std::uint32_t crashes, const Bounds& bounds) {
    SagaModel model(variant, crashes);
    StateSet seen(model.words());
    Exploration result;
    result.report = search(model, bounds, seen);
    result.seconds = result.report.seconds;
    result.advisor.why_not = "a saga has no branch in doubt";
    result.assumptions = {msg("one saga; each step is atomic, and its bank may book or reject it"),
                          msg("the queue delays, reorders and duplicates messages, but loses none; the saga may time out at any time"),
                          msg("only the saga crashes, and it always restarts")};
    for (const Found& found : result.report.violations) {
        auto violation = saga_violation(model, variant, found);
        if (!violation) return violation.error();
        result.violations.push_back(std::move(violation).value());
    }
    return result;
}

}  // namespace indoubt::simulation::explore
