// SPDX-License-Identifier: GPL-3.0-or-later
// A transfer as a saga: a debit at one bank, a credit at another, and a refund if the credit is rejected. It has the transitions of
// resources/examples/outbox/transfer.py. The stepper and the explorer both run this machine.
#pragma once
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/text.h"

namespace indoubt::simulation {

// All but the first are deliberately faulty.
enum class SagaVariant : std::uint8_t { correct, refund_after_timeout, refusals_not_final, no_outbox };
inline constexpr std::array<std::string_view, 4> saga_variant_names{"correct", "refund-after-timeout", "refusals-not-final", "no-outbox"};

// The first three are the steps, and the last four are final.
enum class SagaStage : std::uint8_t { debit, credit, refund, idle, paid, rejected, refunded, stranded };
inline constexpr std::array<std::string_view, 8> saga_stage_names{"debit", "credit",   "refund",   "idle",
                                                                  "paid",  "rejected", "refunded", "stranded"};
inline constexpr std::array saga_steps{SagaStage::debit, SagaStage::credit, SagaStage::refund};
inline bool is_step(SagaStage stage) { return stage < SagaStage::idle; }

// An auditor can only start.
enum class ClientAction : std::uint8_t { start, send, deliver, duplicate, timeout, crash, restart };
inline constexpr std::array<std::string_view, 7> client_action_names{"start",   "send",  "deliver", "duplicate",
                                                                     "timeout", "crash", "restart"};

// The value that has this name in one of the lists above.
template <class Enum, std::size_t count>
std::optional<Enum> named_in(const std::array<std::string_view, count>& names, std::string_view name) {
    for (std::size_t i = 0; i < count; ++i)
        if (names[i] == name) return static_cast<Enum>(i);
    return {};
}

// A request for a step, or an answer to it.
struct SagaMessage {
    enum class Kind : std::uint8_t { request, committed, rejected };
    SagaStage step = SagaStage::debit;
    Kind kind = Kind::request;

    bool is_request() const { return kind == Kind::request; }
    std::string name() const;  // In files: "credit" or "credit rejected".
    friend bool operator==(const SagaMessage&, const SagaMessage&) = default;
};
std::array<SagaMessage, 9> saga_messages();

struct Saga {
    enum class Duty : std::uint8_t { none, send, wait };
    SagaStage stage = SagaStage::idle;  // Only this survives a crash.
    Duty duty = Duty::none;
    bool up = true;

    // The saga after the action, or none if the action is impossible. A delivered request does not concern it.
    std::optional<Saga> after(SagaVariant variant, ClientAction action, SagaMessage message = {}) const;
};

struct SagaBookings {
    bool debit = false, credit = false, refund = false;
    bool& of(SagaStage step) { return step == SagaStage::debit ? debit : step == SagaStage::credit ? credit : refund; }
};

inline constexpr std::string_view saga_result_invariant = "Saga result", saga_end_invariant = "Saga end";
// Why the banks' bookings violate "Saga result". Empty: they do not.
Text wrong_saga_result(SagaStage stage, SagaBookings booked);

}  // namespace indoubt::simulation
