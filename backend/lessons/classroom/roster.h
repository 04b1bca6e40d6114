// SPDX-License-Identifier: GPL-3.0-or-later
// Who has joined a class, and what they have answered and solved. One thread at a time may use it.
#pragma once
#include <map>
#include <optional>
#include <set>

#include "base/clock.h"
#include "base/result.h"

namespace indoubt::lessons {

inline constexpr std::size_t students_max = 120, student_name_max = 40;

// Counts events in consecutive periods.
struct RateLimit {
    int most = 0;
    std::chrono::seconds period{};
    base::Clock::Time ends = {};
    int count = 0;

    bool reached(base::Clock::Time now);
};
inline constexpr RateLimit wrong_code_limit{20, std::chrono::seconds(60)}, request_limit{50, std::chrono::seconds(5)};

using QuestionId = std::pair<std::string, std::size_t>;  // The lesson and the page.

struct Solution {
    std::string bookmark;
    bool from_link = false;  // The run began as a shared link, so the moves may be another student's.
};

struct Student {
    std::string name;
    std::map<QuestionId, std::size_t> choices = {};
    std::set<QuestionId> seen = {};               // The answers that this student has revealed in a self-paced class.
    std::map<std::string, Solution> solved = {};  // The first solution of each challenge. One of their own replaces one from a link.
    std::string lesson = {}, bookmark = {};       // The latest run.
    std::size_t page = 0;
    RateLimit requests = request_limit;
};

class Roster {
  public:
    explicit Roster(std::string code) : m_code(std::move(code)) {}

    // Returns the new student's token.
    base::Result<std::string> join(const std::string& code, const std::string& name, const std::string& address, base::Clock::Time now);
    Student* find(const std::string& token);
    void remove(const std::string& name);
    std::vector<const Student*> students() const;  // by name
    const std::string& code() const { return m_code; }

    bool self_paced() const { return m_self_paced; }
    void set_self_paced(bool self_paced);
    void reveal(const QuestionId& question) { m_revealed.insert(question); }
    bool is_revealed(const QuestionId& question, const Student* student = nullptr) const;
    // False: the student may already know the answer, so the choice does not count.
    bool answer(Student& student, const QuestionId& question, std::size_t choice) const;
    std::vector<std::size_t> tally(const QuestionId& question, std::size_t choices) const;

  private:
    const std::string m_code;
    std::map<std::string, Student> m_students;       // by the hash of the token
    std::map<std::string, RateLimit> m_wrong_codes;  // by IP address
    std::set<QuestionId> m_revealed;
    bool m_self_paced = false;
};

}  // namespace indoubt::lessons
