// SPDX-License-Identifier: GPL-3.0-or-later
// The driver and payments that wait for their day: it tells the core which day it is, and submits those whose day has come, as it submits
// any payment. That is a timer's work, never part of another input's step: a step's records are appended in their order.
#include "base/text.h"
#include "engine/runtime/driver.h"

namespace indoubt::runtime {

using events::EventKind;

bool Driver::tell_day() {
    const events::Day today = m_ports.clock.today();
    m_day_until_ns = m_ports.clock.today_until_ns();
    const bool began = today != std::exchange(m_day, today);
    // The trace names the day only where a payment waits. A group may agree to one after its day has begun: the day is named then.
    if (m_core.scheduled().waiting() == 0 || today == m_day_named) return !began || step(DayBegan{today}, {});
    m_day_named = today;
    events::Note note;
    note.text = msg("it is %1", events::date_text(today));
    note.topic = events::NoteTopic::day_began;
    note.count = static_cast<std::uint64_t>(today);
    const events::EventRef named = record_note(EventKind::note, {}, std::move(note));
    return !began || step(DayBegan{today}, named);
}

bool Driver::begin_due() {
    if (m_core.scheduled().waiting() > 0 && m_ports.clock.cluster_ns() >= m_day_until_ns && !tell_day()) return false;
    while (!m_due.empty()) {
        const events::RecordPtr scheduled = std::move(m_due.front());
        m_due.pop_front();
        Submit submit;
        submit.payment = scheduled->payment;
        if (!scheduled->protocol.name.empty()) submit.protocol = scheduled->protocol;
        submit.scheduled = true;
        const events::ParkingReason reason = scheduled->parking->reason;
        const bool only_ends = reason == events::ParkingReason::risk || reason == events::ParkingReason::review ||
                               (submit.payment->queued && !submit.payment->queued->rejection.empty());
        if (m_ports.screen && !only_ends)
            m_ports.screen(std::move(submit));
        else if (!this->submit(std::move(submit)))
            return false;
    }
    return true;
}

}  // namespace indoubt::runtime
