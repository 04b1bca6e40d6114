// SPDX-License-Identifier: GPL-3.0-or-later
// Formats dates without a time of day, such as execution dates. GUI thread.
#pragma once
#include <QDate>
#include <QString>
#include <string_view>

namespace indoubt::console::feed {

QDate businessToday();  // in the cluster's time zone

// Formats "2027-01-03" as "3 January 2027". Text that is not a date is returned unchanged.
QString dayText(std::string_view day);
// The same, without the year if it is less than half a year away: "3 January".
QString dayShort(std::string_view day);

}  // namespace indoubt::console::feed
