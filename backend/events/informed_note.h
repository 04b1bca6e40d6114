// SPDX-License-Identifier: GPL-3.0-or-later
// How what a customer was told of a payment is written down: as a note whose text says so, or at the end of the reason why an outcome was
// forced. Programs that know neither show both as they stand.
//
//   note by "ana",           "told the customer: Your payment went through."
//   force ROLLBACK by "ben", "the bank confirms it / customer was told: we call back"
//
// In a note a space that no line breaks at, and that nobody types, stands behind the colon and between the sentences: the console
// translates each.
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace indoubt::events {

std::string informed_note(const std::vector<std::string>& sentences);
std::string forced_and_informed(const std::string& reason, const std::string& words);  // no words: the reason alone

std::vector<std::string> informed_in(std::string_view note);                             // empty: it says something else
std::vector<std::string> informed_by(std::string_view action, std::string_view reason);  // any order

}  // namespace indoubt::events
