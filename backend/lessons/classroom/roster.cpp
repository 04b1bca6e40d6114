// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/classroom/roster.h"

#include <algorithm>

#include "base/plain_text.h"
#include "base/shown_text.h"
#include "base/spelling.h"
#include "net/security/token.h"

namespace indoubt::lessons {

bool RateLimit::reached(base::Clock::Time now) {
    if (now >= ends) {
        ends = now + period;
        count = 0;
    }
    return count >= most;
}

base::Result<std::string> Roster::join(const std::string& code, const std::string& name, const std::string& address,
                                       base::Clock::Time now) {
    constexpr std::size_t addresses_max = 256;  // Further addresses share one limit.
    std::erase_if(m_wrong_codes, [now](const auto& entry) { return now >= entry.second.ends; });
    const bool has_own_limit = m_wrong_codes.size() < addresses_max || m_wrong_codes.contains(address);
    RateLimit& wrong_codes = m_wrong_codes.try_emplace(has_own_limit ? address : "", wrong_code_limit).first->second;
    if (wrong_codes.reached(now)) return base::failed_precondition(msg("Too many wrong codes were entered. Try again in a minute."));
    std::string digits = base::plain_text(code);
    std::erase_if(digits, [](char c) { return c == ' ' || c == '-'; });
    if (!security::same_token(digits, m_code)) {
        ++wrong_codes.count;
        return base::invalid_argument(msg("This is not the join code of this class."));
    }

    const std::string plain = base::shown(base::plain_text(name)), spelling = base::spelled(plain);
    std::size_t characters = 0;
    for (std::size_t at = 0; at < plain.size(); ++characters) base::next_character(plain, at);
    if (spelling.empty() || characters > student_name_max)
        return base::invalid_argument(msg("Enter a name of 1 to %1 characters.", student_name_max));
    if (std::ranges::any_of(m_students, [&](const auto& other) { return base::spelled(other.second.name) == spelling; }))
        return base::invalid_argument(msg("A student with this name has already joined. Add an initial or a number."));
    if (m_students.size() == students_max)
        return base::failed_precondition(msg("The class is full. It can have %1 students.", students_max));
    auto token = security::make_token();
    if (token) m_students.emplace(security::hash_of_token(*token), Student{plain});
    return token;
}

Student* Roster::find(const std::string& token) {
    const auto found = m_students.find(security::hash_of_token(token));
    return found == m_students.end() ? nullptr : &found->second;
}

void Roster::remove(const std::string& name) {
    std::erase_if(m_students, [&](const auto& entry) { return entry.second.name == name; });
}

std::vector<const Student*> Roster::students() const {
    std::vector<const Student*> all;
    for (const auto& [hash, student] : m_students) all.push_back(&student);
    std::ranges::sort(all, {}, [](const Student* student) { return base::spelled(student->name); });
    return all;
}

void Roster::set_self_paced(bool self_paced) {
    m_self_paced = self_paced;
    if (!self_paced) return;
    for (auto& [hash, student] : m_students)
        for (const auto& [question, choice] : student.choices) student.seen.insert(question);
}

bool Roster::is_revealed(const QuestionId& question, const Student* student) const {
    return m_revealed.contains(question) || (student && student->seen.contains(question));
}

bool Roster::answer(Student& student, const QuestionId& question, std::size_t choice) const {
    if (is_revealed(question, &student)) return false;
    student.choices[question] = choice;
    if (m_self_paced) student.seen.insert(question);
    return true;
}

std::vector<std::size_t> Roster::tally(const QuestionId& question, std::size_t choices) const {
    std::vector<std::size_t> counts(choices);
    for (const auto& [hash, student] : m_students)
        if (const auto found = student.choices.find(question); found != student.choices.end()) ++counts.at(found->second);
    return counts;
}

}  // namespace indoubt::lessons
