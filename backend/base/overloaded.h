// SPDX-License-Identifier: GPL-3.0-or-later
// Combines lambdas for std::visit, one for each alternative of a variant. A missing alternative is a compile error.
#pragma once

namespace indoubt::base {

template <class... Cases>
struct Overloaded : Cases... {
    using Cases::operator()...;
};

}  // namespace indoubt::base
