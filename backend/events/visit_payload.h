// SPDX-License-Identifier: GPL-3.0-or-later
// Visits the payload of an event. With base::Overloaded, a missing case is a compile error.
#pragma once
#include <type_traits>
#include <variant>

#include "base/overloaded.h"
#include "events/event.h"

namespace indoubt::events {

// Calls `f` with the Message, the Record or the Note, or with std::monostate if there is no payload.
template <class F>
auto visit_payload(const Event& event, const F& f) {
    return std::visit(
        [&f](const auto& held) {
            if constexpr (std::is_same_v<std::decay_t<decltype(held)>, std::monostate>)
                return f(held);
            else
                return held ? f(*held) : f(std::monostate{});
        },
        event.payload);
}

}  // namespace indoubt::events
