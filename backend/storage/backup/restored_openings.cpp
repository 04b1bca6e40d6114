// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/backup/restored_openings.h"

#include <utility>

#include "base/shell_command.h"

namespace indoubt::backup {

void RestoredOpenings::hear(const events::Event& event) {
    const events::Record& record = *event.record();
    if (record.kind == events::RecordKind::lost) {
        m_bank = event.node;
        for (const events::AccountLine& line : record.accounts) m_check.track(line.name());
    }
    if (m_bank.empty()) return;
    m_check.hear(event);
    if (record.safeguard && record.safeguard->kind == events::Safeguard::Kind::openings) review(*record.safeguard);
    if (record.kind != events::RecordKind::account) return;
    for (const events::AccountLine& line : record.accounts) {
        if (!m_check.tracks(line.name())) continue;
        m_restored.insert(line.currency);
        if (Text why = m_check.contradiction(line); !why.empty()) {
            if (m_open.empty()) m_first = std::move(why);
            ++m_open[line.currency];
        }
        m_check.forget(line.name());
    }
}

// The service also uses the rejected payments in other logs, so it may have found a contradiction that this log does not show.
void RestoredOpenings::review(const events::Safeguard& safeguard) {
    if (safeguard.state == events::Safeguard::State::settled) {
        for (const auto& [currency, count] : std::exchange(m_open, {})) m_accepted[currency] += count;
        m_restored.clear();
    } else if (m_open.empty()) {
        for (const base::Currency currency : m_restored) m_open[currency] = 1;
        m_first = safeguard.evidence;
    }
}

std::string RestoredOpenings::problem() const {
    if (m_open.empty()) return {};
    return m_first.english() + ". Correct the balance with a payment, and then run: " +
           base::command_text("indoubtctl recovery accept {} --reason TEXT", ledger::openings_item_id(m_bank));
}

}  // namespace indoubt::backup
