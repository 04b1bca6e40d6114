// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/explore/way.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "base/shell_command.h"
#include "base/text.h"

namespace indoubt::simulation::explore {
namespace {

using State = std::vector<std::uint32_t>;

bool step(ClusterModel& model, State& state, std::uint32_t action) {
    Successors out(model.words());
    model.successors(state.data(), out);
    for (std::size_t i = 0; i < out.size(); ++i) {
        if (out.action(i) != action) continue;
        state.assign(out.state(i), out.state(i) + model.words());
        return true;
    }
    return false;
}

// Messages by kind and link, each that differs once, in the order in which they were first sent.
class Sent {
  public:
    explicit Sent(const ClusterModel& model) : m_model(model) {}
    void add(const std::vector<std::uint32_t>& messages) {
        for (const std::uint32_t message : messages) {
            auto& list = m_lists[key(message)];
            if (std::find(list.begin(), list.end(), message) == list.end()) list.push_back(message);
        }
    }
    std::size_t which(std::uint32_t message) {
        const auto& list = m_lists[key(message)];
        return static_cast<std::size_t>(std::find(list.begin(), list.end(), message) - list.begin()) + 1;
    }

  private:
    std::tuple<events::MessageKind, NodeId, NodeId> key(std::uint32_t number) const {
        const events::Message& message = m_model.message(number);
        return {message.kind, message.from, message.to};
    }
    const ClusterModel& m_model;
    std::map<std::tuple<events::MessageKind, NodeId, NodeId>, std::vector<std::uint32_t>> m_lists;
};

std::string in_quotes(std::string_view text) { return "\"" + std::string(text) + "\""; }

std::string move_text(const ClusterModel& model, const LocalState& local, const Action& action, std::size_t which) {
    const std::string node = "node: " + in_quotes(model.node(action.node).name());
    switch (action.move) {
        case Move::deliver: {
            const events::Message& message = model.message(action.with);
            return "deliver { message: " + in_quotes(events::word(message.kind)) + " from: " + in_quotes(message.from.name()) + " to: " + in_quotes(message.to.name()) +
                   (which > 1 ? " which: " + std::to_string(which) : "") + " }";
        }
        case Move::timer: {
            const ArmedTimer& timer = local.armed[action.with];
            return "timer { " + node + " kind: " + in_quotes(commit::word(timer.kind)) + (timer.coordinator ? " coordinator: true" : "") + (timer.xid.empty() ? " group: true" : "") + " }";
        }
        case Move::vote: return "vote { " + node + " vote: " + in_quotes(events::word(static_cast<events::Vote>(action.with))) + " }";
        case Move::sync: return "sync: " + in_quotes(model.node(action.node).name());
        case Move::crash:
            if (action.with > crash_lost) return "crash { " + node + " lost: " + std::to_string(action.with - crash_lost) + " }";
            return "crash { " + node + (action.with > 0 ? " kept: " + std::to_string(action.with) : "") + " }";
        case Move::restart: return "restart: " + in_quotes(model.node(action.node).name());
        case Move::suspect: return "report { " + node + " down: " + in_quotes(model.node(action.with).name()) + " }";
        case Move::accounts:      // scenarios have no external accounts
        case Move::order: break;  // only the advisor's proof gives orders, and it writes no scenario
    }
    return {};
}

// The model's payment stays within each participant, so no outcome changes the total. In the scenario one participant pays the others, and
// a split outcome shows in the balances. The payer is one that has not voted YES, if any: then a wrong commit creates money.
std::string accounts_and_payment(const ClusterModel& model, const std::vector<std::uint32_t>& way) {
    std::vector<NodeId> updaters, readers;
    const events::PaymentPtr modeled = model.payment();
    for (const auto& leg : modeled->legs)
        if (leg.kind != events::LegKind::credit) (leg.kind == events::LegKind::check ? readers : updaters).push_back(leg.node);
    const auto votes_yes = [&](NodeId node) {
        return std::ranges::any_of(way, [&](std::uint32_t packed) {
            const Action action = ClusterModel::unpack(packed);
            return action.move == Move::vote && model.node(action.node) == node && static_cast<events::Vote>(action.with) == events::Vote::yes;
        });
    };
    const auto unwilling = std::ranges::find_if_not(updaters, votes_yes);
    const NodeId payer = unwilling != updaters.end() ? *unwilling : updaters.empty() ? NodeId{} : updaters.front();
    const auto account = [](const std::string& name, const std::string& holder, const std::string& balance) {
        return " accounts { account: " + in_quotes(name) + " holder: " + in_quotes(holder) + " currency: \"EUR\" balance: " + in_quotes(balance) + " }";
    };
    const auto leg_line = [](const std::string& kind, NodeId node, const std::string& name, std::size_t euros) {
        return "  legs { kind: " + in_quotes(kind) + " node: " + in_quotes(node.name()) + " account: " + in_quotes(name) + " amount: \"" + std::to_string(euros) + ".00\" }\n";
    };
    constexpr std::size_t share = 100;
    std::string participants, legs;
    for (std::uint32_t index = 0; index < model.nodes(); ++index) {
        if (!model.participates(index)) continue;
        const NodeId node = model.node(index);
        participants += "participants { node: " + in_quotes(node.name());
        if (node == payer) {
            participants += account("payer", "Payer", "500.00");
            legs += leg_line("debit", node, "payer", share * std::max<std::size_t>(1, updaters.size() - 1));
        }
        if (std::ranges::count(readers, node) > 0) {
            participants += account("guarantor", "Guarantor", "100.00");
            legs += leg_line("check", node, "guarantor", share);
        } else if (node != payer || updaters.size() == 1) {
            participants += account("payee-" + node.name(), "Payee", "0.00");
            legs += leg_line("credit", node, "payee-" + node.name(), share);
        }
        participants += " }\n";
    }
    return participants + "steps { pay { reference: \"explored\" debtor: \"Payer\" creditor: \"Payee\" currency: \"EUR\"\n" + legs + "} }\n";
}

}  // namespace

std::optional<Broken> follow(ClusterModel& model, const std::vector<std::uint32_t>& way) {
    State state = model.start();
    for (std::size_t i = 0; i < way.size(); ++i) {
        if (!step(model, state, way[i])) return {};
        if (std::string broken = model.violated(state.data()); !broken.empty()) return Broken{std::move(broken), i + 1};
    }
    return {};
}

std::vector<std::uint32_t> shortened(ClusterModel& model, std::vector<std::uint32_t> way, const std::string& invariant) {
    const auto still = [&](std::vector<std::uint32_t>& shorter) {
        const auto broken = follow(model, shorter);
        if (!broken || broken->invariant != invariant) return false;
        shorter.resize(broken->after);
        return true;
    };
    still(way);
    for (bool shrinks = true; shrinks;) {
        shrinks = false;
        for (std::size_t i = way.size(); i-- > 0 && !shrinks;) {
            std::vector<std::uint32_t> one = way;
            one.erase(one.begin() + static_cast<std::ptrdiff_t>(i));
            if (still(one)) way = std::move(one), shrinks = true;
        }
        for (std::size_t i = way.size(); i-- > 0 && !shrinks;)
            for (std::size_t j = i; j-- > 0 && !shrinks;) {
                std::vector<std::uint32_t> two = way;
                two.erase(two.begin() + static_cast<std::ptrdiff_t>(i));
                two.erase(two.begin() + static_cast<std::ptrdiff_t>(j));
                if (still(two)) way = std::move(two), shrinks = true;
            }
    }
    return way;
}

std::vector<Text> way_words(ClusterModel& model, const std::vector<std::uint32_t>& way) {
    std::vector<Text> words;
    State state = model.start();
    std::set<std::uint32_t> delivered;
    for (const std::uint32_t packed : way) {
        const Action action = ClusterModel::unpack(packed);
        const LocalState& local = model.local_state(state[2 + action.node]);
        const std::string name = model.node(action.node).name();
        Text text = model.describe(packed);
        if (action.move == Move::timer && action.with < local.armed.size()) {
            const Text kind = base::term(commit::word(local.armed[action.with].kind));
            text = msg("%1: %2 timer expires", name, kind);
            if (!words.empty() && words.back() == text) text = msg("%1: %2 timer expires again", name, kind);
        }
        if (action.move == Move::deliver && !delivered.insert(action.with).second) {
            const events::Message& message = model.message(action.with);
            text = msg("%1 receives %2 from %3 again", name, events::word(message.kind), message.from.name());
        }
        if (action.move == Move::sync) {
            Text records;
            for (const auto& record : local.unsynced) records = records.empty() ? base::verbatim(events::word(*record)) : msg("%1 and %2", records, events::word(*record));
            if (!records.empty()) text = msg("%1: synced to disk: %2", name, records);
        }
        words.push_back(std::move(text));
        if (!step(model, state, packed)) break;
    }
    for (std::size_t i = words.size(); i < way.size(); ++i) words.push_back(model.describe(way[i]));
    return words;
}

std::string scenario_text(ClusterModel& model, const std::vector<std::uint32_t>& way, const std::string& what, bool play_on) {
    const ClusterSetup& setup = model.setup();
    std::string text = "# Written by: " + base::command_text("indoubtctl explore --protocol {}", setup.protocol.name) + "\n";
    text += "name: " + in_quotes(setup.protocol.name + ": " + what) + "\n";
    text += "story: " + in_quotes("The explorer found this trace of " + std::to_string(way.size()) + " steps, after which " + what +
                                  (play_on ? ". The run then continues to its end." : ". Only the listed moves are executed.")) + "\n";
    text += "protocol: " + in_quotes(setup.protocol.name) + "\n";
    if (setup.protocol.cooperative) text += "cooperative: true\n";
    text += "coordinator: " + in_quotes(model.node(0).name()) + "\n";
    if (setup.faults > 0) text += "faults: " + std::to_string(setup.faults) + "\n";
    if (setup.colocated) text += "colocated: true\n";
    if (play_on) text += "play_on: true\n";
    text += accounts_and_payment(model, way);

    State state = model.start();
    Sent sent(model);
    sent.add(model.first_sent());
    for (const std::uint32_t packed : way) {
        const Action action = ClusterModel::unpack(packed);
        const std::uint32_t local = state[2 + action.node];
        const std::size_t which = action.move == Move::deliver ? sent.which(action.with) : 1;
        text += "moves { " + move_text(model, model.local_state(local), action, which) + " }\n";
        sent.add(model.compute(local, action).sent);
        if (!step(model, state, packed)) return {};
    }
    return text;
}

}  // namespace indoubt::simulation::explore
