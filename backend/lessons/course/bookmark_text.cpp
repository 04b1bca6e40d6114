// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/course/bookmark_text.h"

#include <google/protobuf/stubs/logging.h>
#include <google/protobuf/stubs/strutil.h>

#include <algorithm>

#include "indoubt/v1/lesson.pb.h"
#include "verify/simulation/scenario_messages.h"

namespace indoubt::lessons {

namespace {

using Moves = std::vector<simulation::PlannedMove>;

std::string url_text(const google::protobuf::Message& message) {
    std::string text;
    google::protobuf::WebSafeBase64Escape(message.SerializeAsString(), &text);
    return text;
}

bool parse_url_text(const std::string& text, google::protobuf::Message& message) {
    const google::protobuf::LogSilencer silence;
    std::string bytes;
    return google::protobuf::WebSafeBase64Unescape(text, &bytes) && message.ParseFromString(bytes);
}

void write_run(const Moves& moves, const Moves& script, v1::LessonBookmark::Run& run) {
    auto move = std::ranges::mismatch(moves, script).in1;
    run.set_lesson_moves(static_cast<std::uint32_t>(move - moves.begin()));
    for (; move != moves.end(); ++move) *run.add_moves() = simulation::message_of(*move);
}

bool read_run(const v1::LessonBookmark::Run& run, const Player& player, Moves& moves) {
    if (run.lesson_moves() > player.script().size() || std::cmp_greater(run.moves_size(), lesson_moves_max)) return false;
    moves.assign(player.script().begin(), player.script().begin() + run.lesson_moves());
    for (const auto& given : run.moves()) {
        auto move = simulation::move_of(player.lesson().scenario, given);
        if (!move) return false;
        moves.push_back(std::move(move).value());
    }
    return true;
}

}  // namespace

std::string bookmark_text(const Player& player) {
    const Bookmark bookmark = player.bookmark();
    v1::LessonBookmark message;
    message.set_page(static_cast<std::uint32_t>(bookmark.page));
    message.set_shown(static_cast<std::uint32_t>(bookmark.shown));
    write_run(bookmark.own, player.script(), *message.mutable_own());
    write_run(bookmark.before_undo, player.script(), *message.mutable_before_undo());
    message.set_undoing(bookmark.undoing);
    return url_text(message);
}

base::Result<Bookmark> parse_bookmark(const Player& player, const std::string& text) {
    v1::LessonBookmark message;
    const bool complete = parse_url_text(text, message) && message.has_before_undo();
    Bookmark bookmark{message.page(), message.shown(), {}, {}, message.undoing()};
    if (!complete || !read_run(message.own(), player, bookmark.own) || !read_run(message.before_undo(), player, bookmark.before_undo))
        return base::invalid_argument(msg("the link is incomplete, or belongs to another lesson"));
    return bookmark;
}

std::string move_token(const simulation::PlannedMove& move) { return url_text(simulation::message_of(move)); }

base::Result<simulation::PlannedMove> parse_move_token(const Lesson& lesson, const std::string& text) {
    v1::Scenario::Move message;
    if (!parse_url_text(text, message)) return base::invalid_argument(msg("this move is not possible now"));
    return simulation::move_of(lesson.scenario, message);
}

}  // namespace indoubt::lessons
