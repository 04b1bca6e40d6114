// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/course/player.h"

#include <algorithm>
#include <utility>

#include "lessons/course/challenge.h"
#include "lessons/course/lesson_source.h"
#include "lessons/course/lesson_writer.h"
#include "lessons/course/playback.h"

namespace indoubt::lessons {

Player::Player(Lesson lesson, simulation::Stepper stepper) : m_lesson(std::move(lesson)), m_stepper(std::move(stepper)) {}

base::Result<Player> Player::start(Lesson lesson) {
    if (lesson.pages.empty()) return base::invalid_argument(locate(lesson, {}, msg("a lesson needs at least one page")));
    auto stepper = simulation::Stepper::start(lesson.scenario);
    if (!stepper) return base::Error{stepper.error().code, locate(lesson, {{"scenario"}}, stepper.error().message)};
    Player player(std::move(lesson), std::move(stepper).value());
    player.m_stepper.set_suspicion(player.m_lesson.suspicion);
    if (const auto played = player.rehearse(); !played) return played.error();
    player.m_stepper.set_suspicion(true);
    player.go_to(0);
    return player;
}

// Plays the whole lesson once to learn its moves, so that a mistake on a late page does not show up in front of the class.
base::Result<> Player::rehearse() {
    // The first page begins with the first payment, not with the start of the nodes.
    const auto& started = m_stepper.trace();
    auto first_event =
        static_cast<std::size_t>(std::ranges::find(started, events::EventKind::submit, &events::Event::kind) - started.begin());
    for (const Page& page : m_lesson.pages) {
        const FieldPath path{{"pages", m_pages.size()}};
        for (std::size_t i = 0; i < page.moves.size(); ++i)
            if (const auto made = m_stepper.apply(page.moves[i]); !made)
                return base::failed_precondition(
                    locate(m_lesson, path / FieldStep{"moves", i}, msg("impossible move: %1", made.error().message)));
        base::Result<> reached = base::Ok{};
        if (page.until == until_quiet)
            play_until_quiet(m_stepper);
        else if (page.until == until_end)
            play_to_end(m_stepper, Steps::take);
        else if (!page.until.empty())
            reached = play_until_event(m_stepper, page.until, first_event);
        if (!page.until.empty() && m_stepper.history().size() >= lesson_moves_max) reached = base::failed_precondition(move_limit_text());
        if (!reached)
            return base::failed_precondition(
                locate(m_lesson, path / FieldStep{"until"}, msg("page \"%1\" is never reached: %2", page.id, reached.error().message)));
        m_pages.push_back({m_stepper.history().size(), false, {}});
        first_event = m_stepper.trace().size();
    }
    m_script = moves_of(m_stepper);
    return base::Ok{};
}

Bookmark Player::bookmark() const { return {m_page, m_stepper.history().size(), m_own, m_before_undo, m_undoing}; }

base::Result<Player> Player::resumed(Bookmark bookmark) const {
    const auto& moves = bookmark.own.empty() ? m_script : bookmark.own;
    const auto common = static_cast<std::size_t>(std::ranges::mismatch(moves, m_script).in1 - moves.begin());
    const auto misfit = base::invalid_argument(msg("the run does not fit this lesson"));
    if (bookmark.page >= m_pages.size() || bookmark.shown > moves.size() || common < fixed_moves()) return misfit;
    auto stepper = replayed(m_lesson.scenario, {});
    if (!stepper) return stepper.error();
    for (std::size_t i = 0; i < std::max(bookmark.shown, bookmark.own.size()); ++i)
        if ((i >= common && needs_a_file(*stepper, moves[i])) || !stepper->apply(moves[i])) return misfit;
    stepper->rewind(bookmark.shown);

    Player player(m_lesson, std::move(stepper).value());
    player.m_script = m_script;
    if (common < moves.size()) player.m_own = std::move(bookmark.own);
    for (const PageState& page : m_pages) player.m_pages.push_back({page.end, false, {}});
    player.m_page = bookmark.page;
    player.m_before_undo = std::move(bookmark.before_undo);
    player.m_undoing = bookmark.undoing;
    player.follow_moves();
    return player;
}

// The number of moves that the run and the lesson have in common from the start.
std::size_t Player::shared_moves() const {
    const auto& history = m_stepper.history();
    std::size_t shared = 0;
    while (shared < history.size() && shared < m_script.size() && history[shared].offered.move == m_script[shared]) ++shared;
    return shared;
}

// Finds the page after a single move or an undo. Of several pages that end with the same move, it takes the nearest.
void Player::follow_moves() {
    const std::size_t shared = shared_moves();
    while (m_page > 0 && m_pages[m_page].end > shared) --m_page;
    while (m_page + 1 < m_pages.size() && m_pages[m_page].end < shared && m_pages[m_page + 1].end <= shared) ++m_page;
}

std::size_t Player::page() const { return m_page; }

std::size_t Player::first_move_of_page() const {
    for (std::size_t i = m_page; i-- > 0;)
        if (m_pages[i].end < m_pages[m_page].end) return m_pages[i].end;
    return 0;
}

bool Player::at_page() const { return m_stepper.history().size() == m_pages[m_page].end && follows_lesson(); }

bool Player::follows_lesson() const { return shared_moves() == m_stepper.history().size(); }

Text Player::caption() const {
    const auto& history = m_stepper.history();
    const bool on_page = at_page();
    if (on_page && !m_lesson.pages[m_page].say.empty()) return base::verbatim(m_lesson.pages[m_page].say);
    if (history.empty()) return msg("No move has been made yet.");
    constexpr std::size_t described_max = 3;
    const std::size_t page_begin = m_page == 0 ? 0 : m_pages[m_page - 1].end;
    const std::size_t count = on_page ? std::clamp<std::size_t>(history.size() - page_begin, 1, described_max) : 1;
    Text text;
    for (std::size_t i = history.size() - count; i < history.size(); ++i) {
        if (!text.empty()) text += " ";
        text += history[i].offered.description;
    }
    return text;
}

bool Player::question_open() const { return at_page() && m_lesson.pages[m_page].question && !m_pages[m_page].revealed; }

std::optional<std::size_t> Player::chosen_answer() const { return at_page() ? m_pages[m_page].choice : std::nullopt; }

bool Player::next() {
    if (question_open()) {
        m_pages[m_page].revealed = true;
        return true;
    }
    if (const auto page = next_page()) {
        show_page(*page);
        return true;
    }
    return has_next() && step();
}

// None: the lesson is over, or the run departs from it before the end of that page.
std::optional<std::size_t> Player::next_page() const {
    const std::size_t page = shared_moves() < m_pages[m_page].end ? m_page : m_page + 1;
    const auto common = static_cast<std::size_t>(std::ranges::mismatch(run(), m_script).in1 - run().begin());
    if (page == m_pages.size() || !follows_lesson() || m_pages[page].end > common) return {};
    return page;
}

bool Player::has_next() const {
    if (question_open() || next_page() || m_stepper.history().size() < run().size()) return true;
    const bool is_blank = m_script.empty() && m_pages.size() == 1 && !m_lesson.challenge;
    return (has_own_moves() || is_blank) && m_stepper.default_move();
}

bool Player::back() {
    if (!follows_lesson()) {
        seek(m_stepper.history().size() - 1);
        return true;
    }
    if (m_page == 0 && m_stepper.history().size() <= m_pages[0].end) return false;
    show_page(at_page() ? m_page - 1 : m_page);
    return true;
}

void Player::go_to(std::size_t page) {
    if (has_own_moves()) {
        m_before_undo = std::exchange(m_own, {});
        m_stepper.rewind(shared_moves());
    }
    show_page(std::min(page, m_pages.size() - 1));
}

bool Player::stop_at(std::size_t page) {
    const std::size_t end = m_pages.at(page).end;
    const bool passed = shared_moves() >= end && (m_page > page || m_stepper.history().size() > end);
    if (passed) show_page(page);
    return passed;
}

void Player::show_page(std::size_t page) {
    m_page = page;
    show_moves(m_pages[m_page].end);
    // The questions ahead are asked again.
    for (std::size_t i = m_page + 1; i < m_pages.size(); ++i) m_pages[i] = {m_pages[i].end, false, {}};
}

void Player::show_moves(std::size_t moves) {
    m_undoing = false;
    m_stepper.rewind(moves);
    for (std::size_t i = m_stepper.history().size(); i < moves; ++i) {
        const bool made = m_stepper.apply(run()[i]).ok();
        INDOUBT_CHECK(made, "the same moves give the same run");
    }
}

void Player::seek(std::size_t moves) {
    show_moves(std::min(moves, run().size()));
    follow_moves();
}

std::size_t Player::fixed_moves() const { return m_lesson.challenge ? m_pages[m_lesson.challenge->pages - 1].end : 0; }

void Player::edit_solution() {
    if (!m_lesson.challenge || m_pages.size() == m_lesson.challenge->pages) return;
    m_own = m_script;
    m_script.resize(fixed_moves());
    m_pages.resize(m_lesson.challenge->pages);
    m_lesson.pages.resize(m_pages.size());
    show_page(0);
}

void Player::end_run_here() { m_own = follows_lesson() ? std::vector<simulation::PlannedMove>() : moves_of(m_stepper); }

void Player::answer(std::size_t choice) {
    const auto& question = m_lesson.pages[m_page].question;
    if (!at_page() || !question || choice >= question->answers.size()) return;
    m_pages[m_page].revealed = true;
    m_pages[m_page].choice = choice;
}

std::optional<simulation::PlannedMove> Player::upcoming_move() const {
    const std::size_t made = m_stepper.history().size();
    return made < run().size() ? run()[made] : m_stepper.default_move();
}

bool Player::step() {
    const auto move = upcoming_move();
    return move && apply(*move).ok();
}

base::Result<> Player::apply(const simulation::PlannedMove& move) {
    // With the page for its start, a saved run has one page more than it has moves.
    if (m_stepper.history().size() + 1 >= lesson_moves_max) return base::failed_precondition(move_limit_text());
    const std::size_t at = m_stepper.history().size();
    const bool departs = at >= run().size() || run()[at] != move;
    if (departs && at < fixed_moves()) return base::failed_precondition(msg("the moves that set up the challenge cannot be changed"));
    if (auto made = m_stepper.apply(move); !made) return made;
    if (departs && at < m_own.size()) m_before_undo = m_own;
    if (departs) end_run_here();
    m_undoing = false;
    follow_moves();
    return base::Ok{};
}

bool Player::undo() {
    if (m_stepper.history().size() <= fixed_moves()) return false;
    if (!m_undoing) m_before_undo = has_own_moves() ? m_own : moves_of(m_stepper);
    m_undoing = true;
    m_stepper.rewind(m_stepper.history().size() - 1);
    end_run_here();
    follow_moves();
    return true;
}

const std::vector<simulation::PlannedMove>& Player::moves_before_undo() const { return m_before_undo; }

std::string Player::lesson_text() const {
    if (m_lesson.challenge) return solution_text(*this);
    std::vector<std::size_t> page_ends;
    if (shared_moves() >= m_pages[m_page].end)
        for (std::size_t i = 0; i <= m_page; ++i) page_ends.push_back(m_pages[i].end);
    return write_lesson(m_lesson, page_ends, m_stepper);
}

}  // namespace indoubt::lessons
