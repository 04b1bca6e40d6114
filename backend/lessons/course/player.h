// SPDX-License-Identifier: GPL-3.0-or-later
// Plays a lesson page by page, and lets the class leave it for moves of its own. The console, the HTML export and `lesson run` all use it.
#pragma once
#include "lessons/course/lesson.h"
#include "verify/simulation/stepper.h"

namespace indoubt::lessons {

// The state of a player, apart from its answers.
struct Bookmark {
    std::size_t page = 0, shown = 0;
    std::vector<simulation::PlannedMove> own = {}, before_undo = {};
    bool undoing = false;
};

class Player {
  public:
    // Opens the first page. It fails, with the line in the file, if a move is impossible or a page cannot be reached.
    static base::Result<Player> start(Lesson lesson);

    Bookmark bookmark() const;
    // Another player of this lesson. The bookmark may come from anywhere, so its own moves must be the lesson's or ones that a screen
    // offers. Several threads may call this at once.
    base::Result<Player> resumed(Bookmark bookmark) const;
    const std::vector<simulation::PlannedMove>& script() const { return m_script; }

    const Lesson& lesson() const { return m_lesson; }
    const simulation::Stepper& stepper() const { return m_stepper; }

    // The page that is shown, or the last one that was passed.
    std::size_t page() const;
    // The first of the moves that page() emphasises. A page without moves comments on those of the page before.
    std::size_t first_move_of_page() const;
    // The moves are exactly those up to the end of page(). Otherwise the caption describes the last move.
    bool at_page() const;
    // The moves are a beginning of the lesson's own moves.
    bool follows_lesson() const;
    Text caption() const;
    // The page has a question that has not been answered. Whatever would give the answer away must be hidden.
    bool question_open() const;
    std::optional<std::size_t> chosen_answer() const;

    // One key runs a whole lesson: next() reveals an open question's answer, else goes to the next page. Where the run has left the
    // lesson, next() and back() go one move along that run instead, and lose none of it. False: there is nothing further.
    bool next();
    bool back();
    bool has_next() const;
    void go_to(std::size_t page);    // also returns to the lesson after moves of one's own
    bool stop_at(std::size_t page);  // Returns to this page if the run has passed it, and keeps all moves. False: it has not.
    void answer(std::size_t choice);

    // The next move of run(), else the default move. False: the run is over.
    bool step();
    base::Result<> apply(const simulation::PlannedMove& move);
    bool undo();
    // The whole run, including the moves that lie ahead: the lesson's, or those of one's own once there are any.
    const std::vector<simulation::PlannedMove>& run() const { return m_own.empty() ? m_script : m_own; }
    bool has_own_moves() const { return !m_own.empty(); }
    void seek(std::size_t moves);                                  // shows the state after this many moves of run()
    void edit_solution();                                          // Turns the pages of a solution into moves of one's own.
    std::optional<simulation::PlannedMove> upcoming_move() const;  // the one that step() makes
    // The moves that set up a challenge. They cannot be undone or replaced.
    std::size_t fixed_moves() const;
    // The moves as they were before the latest series of undos, for a comparison. Empty: nothing was undone.
    const std::vector<simulation::PlannedMove>& moves_before_undo() const;

    // The run so far as a lesson file: the pages that were passed, and further pages for the moves after them. It passes
    // check_lesson: faults that have not fired are left out, and violated invariants are expected. A challenge gives a solution file.
    std::string lesson_text() const;

  private:
    Player(Lesson lesson, simulation::Stepper stepper);

    struct PageState {
        std::size_t end = 0;  // the number of moves up to the end of the page
        bool revealed = false;
        std::optional<std::size_t> choice;
    };

    base::Result<> rehearse();
    std::size_t shared_moves() const;
    void follow_moves();
    std::optional<std::size_t> next_page() const;
    void show_page(std::size_t page);
    void show_moves(std::size_t moves);
    void end_run_here();

    Lesson m_lesson;
    simulation::Stepper m_stepper;
    std::vector<simulation::PlannedMove> m_script;  // the lesson's own moves, default moves included
    std::vector<simulation::PlannedMove> m_own;     // from the start; empty unless it departs from m_script
    std::vector<PageState> m_pages;
    std::size_t m_page = 0;
    std::vector<simulation::PlannedMove> m_before_undo;
    bool m_undoing = false;
};

}  // namespace indoubt::lessons
