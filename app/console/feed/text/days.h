// SPDX-License-Identifier: GPL-3.0-or-later
// Formats dates without a time of day, such as execution dates. GUI thread.
#pragma once
#include <QDate>
#include <QString>
#include <string_view>

namespace indoubt::console::feed {

QDate businessToday();  // in the cluster's time zone

QString dayText(std::string_view day);  // "2027-01-03"
// "3 January 2027", only for asking which of two numbers is the month. Text that is not a date is returned unchanged.
QString spelledDay(std::string_view day);

}  // namespace indoubt::console::feed
