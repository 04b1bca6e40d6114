// SPDX-License-Identifier: GPL-3.0-or-later
// The routes that manage applications, and those that answer them. Submit has a reactor of its own (pay.cpp).
#pragma once

namespace indoubt::operators {

class UnaryCalls;
struct Components;

// Call it after the users' routes have been added.
void add_application_routes(UnaryCalls& calls, Components& components);

}  // namespace indoubt::operators
