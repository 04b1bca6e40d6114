// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/classroom/blank_stepper.h"

#include <ranges>

#include "base/limits.h"
#include "engine/commit/machine.h"
#include "lessons/figure/lettering.h"

namespace indoubt::lessons {

namespace {

constexpr int blank_faults_max = 2;

std::optional<unsigned> number_between(int least, int most, const std::string& text) {
    for (int number = least; number <= most; ++number)
        if (text == std::to_string(number)) return number;
    return {};
}

}  // namespace

std::string blank_stepper_menu(const Controls& out) {
    const auto choice = [&](const Text& label, const std::string& options) {
        return element("label", "", out.html_of(label) + element("select", "", options));
    };
    const auto option = [](const std::string& value, const std::string& html, bool selected) {
        return "<option" + attribute("value", value) + (selected ? " selected>" : ">") + html + "</option>";
    };
    std::string protocols, participants, faults;
    for (const commit::Protocol& protocol : commit::protocols())
        protocols += option(std::string(protocol.name), out.html_of(msg("%1 (%2)", base::term(protocol.title), protocol.name)),
                            protocol.name == events::ProtocolChoice().name);
    for (int count = 2; count <= base::limits::participants_max; ++count)
        participants += option(std::to_string(count), std::to_string(count), count == 2);
    for (int count = 0; count <= blank_faults_max; ++count)
        faults += option(std::to_string(count), std::to_string(2 * count + 1), count == 1);
    const std::string cooperation = option("0", out.html_of(msg("off")), true) + option("1", out.html_of(msg("on")), false);
    return out.menu("blank", msg("Blank stepper"),
                    choice(msg("Protocol"), protocols) + choice(msg("Participants"), participants) +
                        choice(msg("Acceptors or replicas, if the protocol has them"), faults) +
                        choice(msg("Cooperative termination, in 2PC"), cooperation) + out.button(msg("Open the stepper"), "blank"));
}

std::optional<Player> open_blank_stepper(const std::string& name, const Controls& out) {
    const auto parts = name | std::views::split('/') | std::ranges::to<std::vector<std::string>>();
    if (parts.size() != 5 || parts[0] != "blank") return {};
    const auto protocol = commit::find_protocol(parts[1]);
    const auto participants = number_between(2, base::limits::participants_max, parts[2]);
    const auto faults = number_between(0, blank_faults_max, parts[3]);
    if (!protocol || !participants || !faults) return {};
    const bool replicated = has_managers(**protocol), cooperative = parts[4] == "1" && can_cooperate(**protocol);
    auto lesson = blank_lesson({parts[1], cooperative}, *participants, replicated ? *faults : 0,
                               translated(msg("%1: %2", msg("Blank stepper"), parts[1]), out.catalog()));
    auto player = lesson ? Player::start(std::move(lesson).value()) : lesson.error();
    return player ? std::optional(std::move(player).value()) : std::nullopt;
}

}  // namespace indoubt::lessons
