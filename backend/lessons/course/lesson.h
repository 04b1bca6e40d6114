// SPDX-License-Identifier: GPL-3.0-or-later
// A lesson file (proto/indoubt/v1/lesson.proto), read and checked.
#pragma once
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "verify/simulation/scenario_plan.h"

namespace indoubt::lessons {

struct LessonSource;

inline constexpr std::size_t lesson_bytes_max = std::size_t{4} << 20;
inline constexpr std::size_t lesson_moves_max = 2000;  // also the limit of its pages

struct Answer {
    std::string text, why;
    bool correct = false;
};

struct Question {
    std::string ask;
    std::vector<Answer> answers;
};

// A page makes its moves, then default moves until an event matches `until`, and then shows its caption.
// `until` may also be "quiet" or "end" (playback.h). `say` may be empty, so show Player::caption().
struct Page {
    std::string id, say, until;
    std::vector<simulation::PlannedMove> moves;
    std::optional<Question> question;
    std::vector<simulation::PlannedExpectation> expectations;
};

struct Challenge {
    std::map<std::string, std::size_t, std::less<>> allowed;  // how often each kind of move in challenge.h may be made
    std::vector<simulation::PlannedExpectation> goal;
    std::size_t pages = 0;     // They set it up. Any further pages are the moves of a solution.
    bool immediately = false;  // The goal must also hold directly after the last move that needs an allowance.
};

struct Lesson {
    std::string name;     // "coordinator-crash"; of a file: its name without the suffix
    unsigned number = 0;  // of a built-in lesson, as in its file's name; otherwise 0
    std::string title, summary;
    std::string language;        // of the texts: "en" or "zh_CN"
    std::string compare_with;    // a protocol; may be empty
    std::string cites;           // may be empty
    std::string previous, next;  // of a built-in lesson: its neighbours on the suggested path; may be empty
    bool suspicion = false;      // for its pages; see Stepper::set_suspicion()
    std::optional<Challenge> challenge;
    unsigned minutes = 0;  // suggested time in class; 0: not given
    simulation::ScenarioPlan scenario;
    std::vector<Page> pages;                     // at least one
    std::shared_ptr<const LessonSource> source;  // for positions in errors, and for saving
};

// Reads a lesson or a scenario. A scenario becomes a lesson that plays it to its end. Errors start with "NAME:LINE:COLUMN: ".
// A solution has no pages until open_lesson() has found its challenge. The text may be in any encoding that payment files may have.
base::Result<Lesson> parse_lesson(std::string_view textproto, const std::string& file_name);
// The lesson with the texts of a translation file.
base::Result<Lesson> translated(Lesson lesson, std::string_view textproto, const std::string& file_name, const std::string& language);
// A lesson of the built-in course, or else a lesson or scenario file. Its translation is used if there is one.
base::Result<Lesson> open_lesson(const std::string& name_or_path, const std::string& language = "en");
// The solution in a file, which must be one for this built-in challenge or challenge file.
base::Result<Lesson> open_solution(const std::string& path, const std::string& challenge, const std::string& language = "en");
// A lesson without moves of its own, in which the first of `participants` banks pays the others.
base::Result<Lesson> blank_lesson(const events::ProtocolChoice& protocol, unsigned participants, unsigned faults, const std::string& title);
// Which of those settings apply to a protocol.
bool has_managers(const commit::Protocol& protocol);
bool can_cooperate(const commit::Protocol& protocol);
// The built-in course, by number. topics.h has the suggested order.
std::vector<Lesson> course(const std::string& language = "en");

}  // namespace indoubt::lessons
