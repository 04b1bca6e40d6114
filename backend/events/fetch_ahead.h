// SPDX-License-Identifier: GPL-3.0-or-later
// Prefetching for loops over many events that are old or were created by another thread. An event points to its payload and the payload to
// a payment, so each access would be a cache miss. These functions prefetch them a few iterations ahead, which affects only speed.
#pragma once
#include "events/event.h"

namespace indoubt::events {

namespace fetching {

template <class T>
void object(const T* value) {
    constexpr std::uintptr_t line = 64, counts = 16;  // a shared_ptr's reference counts lie before its object
    const auto begin = reinterpret_cast<std::uintptr_t>(value);
    if (value == nullptr) return;
    for (std::uintptr_t at = (begin - counts) / line * line; at < begin + sizeof(T); at += line)
        __builtin_prefetch(reinterpret_cast<const void*>(at));  // NOLINT(performance-no-int-to-ptr): it is never read
}

inline void payload(const Event& event) {
    __builtin_prefetch(event.causes.data());
    object(event.message());
    object(event.record());
    object(event.note());
}

template <class Payload>
void parts(const Payload* payload) {
    if (payload == nullptr) return;
    object(payload->payment.get());
    __builtin_prefetch(payload->enrolled.data());
}

inline void legs(const Record* record) {
    if (record == nullptr || !record->payment) return;
    for (const auto* list : {&record->payment->legs, &record->payment->elsewhere})
        for (const Leg& leg : *list) object(&leg);
    __builtin_prefetch(record->payment->idempotency_key.data());
}

}  // namespace fetching

// `ahead(n)` returns a pointer to the event n iterations ahead, or null.
template <class Ahead>
void fetch_ahead(const Ahead& ahead) {
    fetching::object<Event>(ahead(8));
    if (const Event* event = ahead(5)) fetching::payload(*event);
    if (const Event* event = ahead(3)) {
        fetching::parts(event->message());
        fetching::parts(event->record());
        fetching::parts(event->note());
    }
    if (const Event* event = ahead(1)) fetching::legs(event->record());
}

// The same for a list of pointers to events, given the current index.
template <class Pointers>
void fetch_ahead(const Pointers& events, std::size_t index) {
    fetch_ahead([&](std::size_t steps) -> const Event* { return index + steps < events.size() ? &*events[index + steps] : nullptr; });
}

}  // namespace indoubt::events
