// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/saga.h"

#include <utility>

namespace indoubt::simulation {

namespace {

SagaStage stage_after(SagaMessage answer) {
    using enum SagaStage;
    const bool committed = answer.kind == SagaMessage::Kind::committed;
    if (answer.step == debit) return committed ? credit : rejected;
    if (answer.step == credit) return committed ? paid : refund;
    return committed ? refunded : stranded;
}

// A step is stored first, and sent by a later action.
Saga saga_at(SagaStage stage) { return {stage, is_step(stage) ? Saga::Duty::send : Saga::Duty::none}; }

}  // namespace

std::string SagaMessage::name() const {
    return std::string(saga_stage_names.at(std::to_underlying(step))) + (is_request()              ? ""
                                                                         : kind == Kind::committed ? " committed"
                                                                                                   : " rejected");
}

std::array<SagaMessage, 9> saga_messages() {
    std::array<SagaMessage, 9> all;
    for (std::size_t i = 0; i < all.size(); ++i) all[i] = {saga_steps[i / 3], static_cast<SagaMessage::Kind>(i % 3)};
    return all;
}

std::optional<Saga> Saga::after(SagaVariant variant, ClientAction action, SagaMessage message) const {
    const auto only_if = [](bool possible, Saga next) { return possible ? std::optional(next) : std::nullopt; };
    switch (action) {
        case ClientAction::start:
            return only_if(up && stage == SagaStage::idle, saga_at(SagaStage::debit));
        case ClientAction::send:
            return only_if(duty == Duty::send, {stage, Duty::wait});
        case ClientAction::deliver:
        case ClientAction::duplicate:
            if (message.is_request()) return *this;
            return only_if(up, message.step == stage ? saga_at(stage_after(message)) : *this);
        case ClientAction::timeout: {
            const bool gives_up = variant == SagaVariant::refund_after_timeout && stage == SagaStage::credit;
            return only_if(duty == Duty::wait, saga_at(gives_up ? SagaStage::refund : stage));
        }
        case ClientAction::crash:
            return only_if(up, {stage, Duty::none, false});
        case ClientAction::restart:
            break;
    }
    return only_if(!up, variant == SagaVariant::no_outbox ? Saga{stage} : saga_at(stage));
}

Text wrong_saga_result(SagaStage stage, SagaBookings booked) {
    if ((booked.credit || booked.refund) && !booked.debit) return msg("a credit or a refund is booked without the debit");
    if (booked.credit && booked.refund) return msg("both the credit and the refund are booked");
    const SagaStage proved = booked.credit   ? SagaStage::paid
                             : booked.refund ? SagaStage::refunded
                             : booked.debit  ? SagaStage::stranded
                                             : SagaStage::rejected;
    return stage > SagaStage::idle && stage != proved ? msg("the final state of the saga contradicts the bookings") : Text();
}

}  // namespace indoubt::simulation
