// SPDX-License-Identifier: GPL-3.0-or-later
// Answers the requests of a class. A browser sends its run with every request, so the classroom keeps only the roster. Thread-safe.
#pragma once
#include <mutex>

#include "base/csv_writer.h"
#include "lessons/classroom/class_pages.h"
#include "lessons/classroom/run_page.h"

namespace indoubt::lessons {

inline constexpr std::size_t classroom_moves_max = 500;

struct ClassRequest {
    std::string token = {}, action = {}, value = {};
    std::string lesson = {}, bookmark = {};  // Without a lesson, the reply is the contents or the trainer's page.
    std::string name = {}, language = {}, node = {}, address = {};
    bool inspecting = false, from_this_computer = false, from_link = false;
    double width = 1366, height = 660;
};

struct ClassReply {
    std::string html = {};  // Empty: the browser keeps its page.
    std::string notice = {};
    bool succeeded = false;  // The notice reports a success.
    bool waits = false;      // The page changes with what others do, so the browser should ask again.
    bool too_fast = false;   // Nothing was done, and the browser should repeat the request.
    std::string token = {};  // after joining
    std::string bookmark = {}, node = {}, trace_hash = {};
    std::string file_name = {}, file = {};
};

class Classroom {
  public:
    // Reads the lessons in both languages. Without names, it has the built-in course.
    static base::Result<std::unique_ptr<Classroom>> open(const std::vector<std::string>& names_or_paths, const base::Clock& clock);

    const std::string& code() const { return m_roster.code(); }
    const std::string& trainer_token() const { return m_trainer_token; }
    void set_address(JoinAddress address);
    void set_self_paced(bool self_paced);
    void reveal(const QuestionId& question);
    std::vector<std::string> lesson_names() const;
    std::string results(const base::CsvStyle& style = {}) const;  // Empty if no student has joined.

    ClassReply handle(const ClassRequest& request);

  private:
    Classroom(std::string code, std::string trainer_token, const base::Clock& clock)
        : m_clock(clock), m_trainer_token(std::move(trainer_token)), m_roster(std::move(code)) {}
    class Exchange;

    const base::Clock& m_clock;
    const std::string m_trainer_token;
    Course m_english, m_chinese;
    mutable std::mutex m_mutex;  // It guards the following members, and is not held while a run is played.
    Roster m_roster;
    JoinAddress m_address;
    std::set<std::string> m_playing;  // the tokens of the students who have a request in progress
};

}  // namespace indoubt::lessons
