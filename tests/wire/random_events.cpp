// SPDX-License-Identifier: GPL-3.0-or-later
#include "wire/random_events.h"

#include "support/random_fields.h"

namespace indoubt::tests {

RandomEvents::RandomEvents(std::uint64_t seed) : m_fields(std::make_unique<RandomFields>(seed)) {}
RandomEvents::~RandomEvents() = default;
base::Prng& RandomEvents::random() { return m_fields->random(); }

events::Event RandomEvents::event() { return m_fields->make<events::Event>(); }
events::Record RandomEvents::record() { return m_fields->make<events::Record>(); }
events::Payment RandomEvents::payment() { return m_fields->make<events::Payment>(); }

events::Event RandomEvents::event(events::EventKind kind) {
    events::Event event = m_fields->make<events::Event>();
    event.kind = kind;
    return event;
}

events::Record RandomEvents::record(events::RecordKind kind) {
    events::Record record = m_fields->make<events::Record>();
    record.kind = kind;
    return record;
}

events::Envelope RandomEvents::envelope() { return m_fields->make<events::Envelope>(); }

}  // namespace indoubt::tests
