// SPDX-License-Identifier: GPL-3.0-or-later
// A small lesson for the tests, and shortcuts for reading and playing it.
#pragma once
#include <QString>

#include "lessons/course/player.h"

namespace indoubt::tests {

// Seven lines. `more` goes into the scenario, on line 6.
inline std::string lesson_head(const std::string& more = {}) {
    return R"(title: "A payment"
scenario {
  participants { node: "A" accounts { account: "mara" currency: "EUR" balance: "200.00" } }
  participants { node: "B" accounts { account: "shop" currency: "EUR" } }
  # Faults and settings:
  )" + more +
           R"(
  steps { pay { reference: "P1" currency: "EUR" legs { kind: "debit" node: "A" account: "mara" amount: "120.00" })"
           R"( legs { kind: "credit" node: "B" account: "shop" amount: "120.00" } } } }
)";
}

inline std::string crash_lesson() {
    return lesson_head(R"(steps { fault: "crash before send COMMIT at T" })") + R"(pages { id: "start" say: "Mara pays." }
pages { id: "crash" until: "node:T kind:crash" say: "T crashed."
  question { ask: "What may A do?" answers { text: "Abort" why: "T may have committed." } answers { text: "Wait" correct: true } }
  expect { reference: "P1" node: "A" state: "prepared" blocked: "yes" } }
pages { id: "remark" say: "Nothing moves." }
pages { id: "recovery" moves { restart: "T" } until: "end" say: "Both commit." expect { reference: "P1" outcome: "committed" } }
)";
}

template <class T>
QString error_text(const base::Result<T>& result) {
    return result ? QString("no error") : QString::fromStdString(result.error().message.english());
}

template <class T>
T required(base::Result<T> result) {
    if (!result) qFatal("%s", qPrintable(error_text(result)));
    return std::move(result).value();
}

inline lessons::Lesson lesson_of(const std::string& text) { return required(lessons::parse_lesson(text, "x.lesson.textproto")); }
inline lessons::Player player_of(const std::string& text) { return required(lessons::Player::start(lesson_of(text))); }

inline simulation::PlannedMove move_at(simulation::PlannedMove::Kind kind, const char* node) {
    simulation::PlannedMove move;
    move.kind = kind;
    move.node = base::NodeId::of(node);
    return move;
}

}  // namespace indoubt::tests
