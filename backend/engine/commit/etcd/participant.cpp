// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/commit/etcd/participant.h"

namespace indoubt::commit::etcd {

namespace {

constexpr std::int64_t takeover_grace_ms = 5000;  // Added to the vote timeout. It outlasts a leader election in etcd.

}  // namespace

void Participant::step(const Input& input, Effects& effects) {
    const bool waited = waits();
    two_phase::Participant::step(input, effects);
    if (!waits()) {
        m_suspects = false;
        return;
    }
    if (!waited) effects.emplace_back(SetTimer{TimerKind::prepare, m_id.context.prepare_timeout_ms + takeover_grace_ms});
    const auto* report = std::get_if<Suspect>(&input);
    const auto* timeout = std::get_if<Timeout>(&input);
    if ((report && report->node == m_id.xid.coordinator) || (timeout && timeout->kind == TimerKind::prepare)) {
        m_suspects = true;
        ask(effects);
    }
}

void Participant::ask(Effects& effects) {
    two_phase::Participant::ask(effects);
    if (!m_suspects) return;
    auto takeover = std::make_shared<events::Agreement>();
    takeover->granted = true;
    for (Effect& effect : effects) {
        auto* send = std::get_if<Send>(&effect);
        if (send && send->message.kind == events::MessageKind::inquiry && send->message.to != m_id.xid.coordinator)
            send->message.agreement = takeover;
    }
}

bool Participant::equals(const Machine& other) const {
    const auto* participant = dynamic_cast<const Participant*>(&other);
    return participant && m_suspects == participant->m_suspects && two_phase::Participant::equals(other);
}

}  // namespace indoubt::commit::etcd
