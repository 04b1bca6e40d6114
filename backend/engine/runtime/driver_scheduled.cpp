// SPDX-License-Identifier: GPL-3.0-or-later
// The driver's handling of scheduled payments. It tells the core the date, and submits due payments like any other payment. This runs from
// a timer and never inside the step of another input, because the records of a step are appended in order.
#include "base/text.h"
#include "engine/runtime/driver.h"

namespace indoubt::runtime {

using events::EventKind;

bool Driver::tell_day() {
    const events::Day today = m_ports.clock.today();
    m_day_until_ns = m_ports.clock.today_until_ns();
    const bool began = today != std::exchange(m_day, today);
    // The date is traced only while a scheduled payment is waiting. If a replica group accepts one after the day has begun, the date is
    // traced then.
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
        // A held payment only has its key looked up. It must not start unchecked if the hold ends meanwhile.
        const bool is_held = m_core.hold_of(*scheduled) != events::Hold::none;
        if (is_held) submit.screening.lists = BlockLists::unavailable;
        if (m_ports.screen && !only_ends && !is_held)
            m_ports.screen(std::move(submit));
        else if (!this->submit(std::move(submit)))
            return false;
    }
    return true;
}

}  // namespace indoubt::runtime
