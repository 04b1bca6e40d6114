// SPDX-License-Identifier: GPL-3.0-or-later
// Checks at compile time that a field list names every member of its struct and the ids of every Text:
// static_assert(events::whole<Payment>).
#pragma once
#include <memory>
#include <utility>

#include "events/fields.h"

namespace indoubt::events {

// Counts the members in a field list. It needs only their addresses, so no struct is constructed.
struct Members : ByType<Members> {
    const void* seen[64] = {};
    std::size_t count = 0;
    int texts_without_ids = 0;
    constexpr void ids(int, const char*, const auto&...) { --texts_without_ids; }
    template <class T>
    constexpr void field(int, const char*, const T& x) {
        if (std::is_same_v<T, Text> || std::is_same_v<T, std::vector<Text>>) ++texts_without_ids;
        const void* const member = std::addressof(x);
        for (std::size_t i = 0; i < count; ++i)
            if (seen[i] == member) return;
        seen[count++] = member;
    }
};

struct Anything {
    template <class T>
    operator T() const;
};
template <class T, std::size_t... I>
constexpr bool takes(std::index_sequence<I...>) {
    return requires { T{(static_cast<void>(I), Anything{})...}; };
}

template <class T>
struct Somewhere {
    static const T value;  // declared only
};
template <class T>
constexpr std::size_t listed() {
    Members members;
    visit_fields(members, Somewhere<T>::value);
    return members.texts_without_ids == 0 ? members.count : 0;
}
// `Unlisted`: the number of members that exist only in memory.
template <class T, std::size_t Unlisted = 0>
inline constexpr bool whole = takes<T>(std::make_index_sequence<listed<T>() + Unlisted>()) &&
                              !takes<T>(std::make_index_sequence<listed<T>() + Unlisted + 1>());

}  // namespace indoubt::events
