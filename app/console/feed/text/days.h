// SPDX-License-Identifier: GPL-3.0-or-later
// Days that have no time of day: when a payment is due, when one was paid. GUI thread.
#pragma once
#include <QString>
#include <string_view>

namespace indoubt::console::feed {

// "2027-01-03" as "3 January 2027"; as it is, if it is no date.
QString dayText(std::string_view day);
// The same, without the year if it is less than half a year away: "3 January".
QString dayShort(std::string_view day);

}  // namespace indoubt::console::feed
