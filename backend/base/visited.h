// SPDX-License-Identifier: GPL-3.0-or-later
// The parameter type of a list of fields (see events/fields.h).
#pragma once
#include <type_traits>

namespace indoubt::base {

// A visitor that fills structs declares `static constexpr bool fills = true`.
template <class V, class T>
using In = std::conditional_t<V::fills, T, const T>;

}  // namespace indoubt::base
