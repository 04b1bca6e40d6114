// SPDX-License-Identifier: GPL-3.0-or-later
// Connects the lesson windows to the class that the Lab serves.
#pragma once
#include <functional>
#include <string>

namespace indoubt::console::teaching {

// It reveals the answer on this page to the students, and returns false if the class lacks the lesson. It is empty while no class runs.
inline std::function<bool(const std::string& lesson, std::size_t page)> revealToClass;

}  // namespace indoubt::console::teaching
