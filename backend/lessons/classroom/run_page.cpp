// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/classroom/run_page.h"

#include <fmt/format.h>

#include <algorithm>

#include "engine/commit/machine.h"
#include "lessons/course/bookmark_text.h"
#include "lessons/course/inspector_contents.h"

namespace indoubt::lessons {

namespace {

using simulation::OfferedMove;
using MoveKind = simulation::PlannedMove::Kind;

std::string enabled_if(bool enabled) { return enabled ? "" : " disabled"; }
std::string pressed_if(bool pressed) { return attribute("aria-pressed", pressed ? "true" : "false"); }
std::string keys(const std::string& names) { return attribute("aria-keyshortcuts", names); }

class RunPage {
  public:
    RunPage(const Controls& out, const Player& player, const RunView& view)
        : m_out(out),
          m_player(player),
          m_lesson(player.lesson()),
          m_stepper(player.stepper()),
          m_view(view),
          m_open(player.question_open()) {}

    std::string html() const {
        const Text keyboard =
            msg("Keys: Page Down and Page Up turn the page, 1 to 9 answer, S makes the next move, U undoes, N selects the next node, I "
                "inspects, and C "
                "compares.");
        return m_out.header(base::verbatim(m_lesson.title), tools()) + element("main", "", stage() + (m_open ? "" : moves()) + texts()) +
               navigation() + m_out.text("p", "remark", keyboard) + m_out.legend();
    }

  private:
    const Question* question() const {
        const auto& asked = m_lesson.pages[m_player.page()].question;
        return asked && m_player.at_page() ? &*asked : nullptr;
    }

    std::string tools() const {
        std::string html = "<a href=\"#\">" + m_out.html_of(m_view.is_trainer ? msg("Your class") : msg("Contents")) + "</a>";
        html += m_out.menu("share", msg("Share"),
                           element("label", "",
                                   m_out.html_of(msg("This link opens your run for anyone in the class.")) + "<input readonly" +
                                       attribute("data-base", m_view.class_url) + ">"));
        if (m_open) return html;
        std::string choices = m_out.button(msg("Before and after undo"), "compare", {}, enabled_if(!m_player.moves_before_undo().empty()));
        for (const commit::Protocol& protocol : commit::protocols()) {
            if (protocol.name == m_lesson.scenario.setup.protocol.name || m_lesson.scenario.client) continue;
            const bool suggested = protocol.name == m_lesson.compare_with;
            choices.insert(suggested ? 0 : choices.size(), m_out.button(msg("%1 (%2)", base::term(protocol.title), protocol.name),
                                                                        "compare", std::string(protocol.name), suggested ? keys("c") : ""));
        }
        html += m_out.menu("compare", msg("Compare"), choices);
        return m_lesson.challenge ? html + m_out.button(msg("Save the solution"), "save") : html;
    }

    // The figure's text is sized for a projector, so it is drawn larger than its place and scaled down.
    std::string stage() const {
        constexpr double scale = 0.85, phone_px = 820, page_px = 1400, inspector_px = 470;
        const bool inspects = m_view.inspecting && !m_open, narrow = m_view.width <= phone_px;
        const double width = std::min(m_view.width, page_px) - 42 - (inspects && !narrow ? inspector_px : 0);
        FigureOptions options = options_for(m_player);
        options.catalog = m_out.catalog();
        options.width = std::max(width / scale, 520.0);
        options.height = std::clamp((m_view.height - (question() ? 370 : 280)) / scale, 240.0, 460.0);
        options.scroll = m_view.scroll;
        if (!m_open) options.selected_node = m_view.node;
        if (inspects) options.selected_message = m_view.message;
        const Figure figure = draw_figure(m_stepper, options);
        std::string html = element("div", "figure", svg_element(figure) + (m_open ? "" : click_targets(figure)));
        if (figure.scroll_max > 0) html += slider("scroll", msg("Earlier and later events"), figure.scroll, figure.scroll_max);
        const bool logs_do_not_fit = figure.logs_width == 0 && commit::declared_of(m_lesson.scenario.setup.protocol.name).replicates;
        if (logs_do_not_fit && !inspects) html += replicas();
        return element("div", "stage", element("div", "", html) + (inspects ? inspector() : ""));
    }

    static std::string click_targets(const Figure& figure) {
        std::string svg = fmt::format(R"(<svg class="targets" aria-hidden="true" viewBox="0 0 {} {}">)", figure.width, figure.height);
        for (const LaneBox& lane : figure.lanes)
            svg += fmt::format(R"(<rect y="{:.0f}" width="100%" height="{:.0f}"{}/>)", lane.top, lane.height,
                               action_attributes("node", lane.node.name()));
        for (const MessageLine& line : figure.messages)
            svg += fmt::format(R"(<path d="M{:.0f} {:.0f}L{:.0f} {:.0f}"{}/>)", line.from.x, line.from.y, line.to.x, line.to.y,
                               action_attributes("message", std::to_string(line.send)));
        return svg + "</svg>";
    }

    std::string slider(const char* action, const Text& label, double value, double most) const {
        return fmt::format(R"(<input type="range" data-slide="{0}" aria-label="{1}" title="{1}" max="{2:.0f}" value="{3:.0f}">)", action,
                           m_out.html_of(label), most, value);
    }

    std::string replicas() const {
        const ReplicaTable table = replica_table(m_stepper);
        if (table.replicas.empty()) return {};
        std::string head = "<td></td>", rows, indexes;
        for (const ReplicaTable::Replica& replica : table.replicas) {
            head += element("th", "", escaped(replica.node.name()) + "<br>" + m_out.html_of(replica.round));
            indexes += element("td", "", replica.commit_index ? std::to_string(*replica.commit_index) : "–");
        }
        for (const ReplicaTable::Slot& slot : table.rows) {
            std::string cells = element("th", "", escaped(slot.name));
            for (const ReplicaTable::Cell& cell : slot.cells)
                cells += element("td", "",
                                 cell.value.empty() ? ""
                                                    : record(m_out.html_of(cell.value) + "<br>" + m_out.html_of(cell.round),
                                                             cell.on_majority, cell.on_disk));
            rows += element("tr", "", cells);
        }
        if (!m_open && !table.rows.empty() && table.rows.front().index > 0)
            rows += element("tr", "", m_out.text("th", "", msg("Commit index")) + indexes);
        return m_out.text("h3", "", table.heading) +
               element("div", "scrolling", element("table", "replicas", element("tr", "", head) + rows));
    }

    static std::string record(const std::string& html, bool bold, bool on_disk) {
        return element("p", on_disk ? "record" : "record volatile", bold ? element("b", "", html) : html);
    }

    std::string lines(const std::vector<InspectorLine>& all) const {
        using Kind = InspectorLine::Kind;
        std::string html;
        for (const InspectorLine& line : all)
            html += line.kind == Kind::record
                        ? record(m_out.html_of(line.text), line.forced, line.on_disk)
                        : m_out.text(line.kind == Kind::heading ? "h3" : "p", line.kind == Kind::muted ? "remark" : "", line.text);
        return html;
    }

    std::string inspector() const {
        const auto lanes = m_stepper.situation().lanes();
        const auto& node = *std::ranges::find(lanes, m_view.node, &simulation::NodeSituation::node);
        std::string html = m_view.message ? lines(message_lines(m_stepper.trace()[*m_view.message])) : "";
        if (node.role != simulation::NodeSituation::Role::participant) html += replicas();
        return R"(<aside class="inspector" tabindex="0">)" + html + lines(node_lines(m_stepper, node)) + "</aside>";
    }

    std::string move_button(const OfferedMove& offered, const Text& label) const {
        return m_out.button(label, "move", move_token(offered.move), " title=\"" + m_out.html_of(offered.description) + "\"");
    }

    // The moves that drop or duplicate a message are joined to the one that delivers it.
    std::string moves_at(base::NodeId node, const std::vector<OfferedMove>& offers) const {
        std::vector<std::pair<int, std::string>> groups;
        for (const OfferedMove& offered : offers) {
            if (offered.move.node != node) continue;
            const auto same =
                std::ranges::find_if(groups, [&](const auto& group) { return offered.sent >= 0 && group.first == offered.sent; });
            if (same == groups.end())
                groups.emplace_back(offered.sent, move_button(offered, offered.label));
            else
                same->second += move_button(offered, offered.move.kind == MoveKind::drop ? msg("Drop") : msg("Duplicate"));
        }
        std::string html;
        for (const auto& [sent, buttons] : groups) html += element("span", "joined", buttons);
        return html;
    }

    std::string moves() const {
        const std::vector<OfferedMove> offers = m_stepper.offered();
        const auto nodes = m_stepper.situation().lanes();
        std::string tabs, sides;
        base::NodeId before = nodes.back().node;
        for (const simulation::NodeSituation& node : nodes) {
            const std::string name = node.node.name();
            tabs += m_out.button(base::verbatim(name), "node", name,
                                 pressed_if(node.node == m_view.node) + (std::exchange(before, node.node) == m_view.node ? keys("n") : ""));
            if (node.role == simulation::NodeSituation::Role::client) continue;
            sides += element("label", "",
                             "<input type=\"checkbox\"" + attribute("value", name) + "> " + escaped(name) + " " +
                                 m_out.html_of(events::stored_name(node.title)));
        }
        const std::string partition = m_out.menu(
            "partition", msg("Partition"),
            m_out.text("p", "", msg("Select the nodes to cut off from the others.")) + sides + m_out.button(msg("Cut off"), "partition"));
        const std::string cluster =
            moves_at({}, offers) + partition + m_out.button(msg("Inspect"), "inspect", {}, pressed_if(m_view.inspecting) + keys("i"));
        return element("div", "row moves",
                       element("span", "joined", tabs) + moves_at(m_view.node, offers) + element("div", "row cluster", cluster));
    }

    std::string texts() const {
        std::string html = m_out.text("p", "caption", m_player.caption());
        if (const Question* asked = question())
            html += element("div", "question", element("h3", "", escaped(asked->ask)) + answers(*asked));
        if (m_lesson.challenge && !m_player.at_page() && m_player.page() + 1 == m_lesson.pages.size())
            html += element("p", "remark", escaped(m_lesson.pages.back().say));
        if (!m_open) html += element("div", "figures", m_out.totals(m_stepper));
        if (m_player.at_page() && !m_player.has_next() && !m_lesson.cites.empty())
            html += m_out.text("p", "remark", msg("Source: %1", m_lesson.cites));
        return html;
    }

    std::string answers(const Question& asked) const {
        if (!m_open) return m_out.reasons(asked, m_view.choice);
        if (m_view.is_trainer) return m_out.tally(asked, m_view.tally, m_view.students);
        std::string buttons;
        for (std::size_t i = 0; i < asked.answers.size(); ++i)
            buttons += m_out.button(base::verbatim(fmt::format("{}. {}", i + 1, asked.answers[i].text)), "answer", std::to_string(i),
                                    pressed_if(m_view.choice == i) + keys(std::to_string(i + 1)));
        const Text hint = m_view.self_paced ? msg("Choose an answer to continue. Your first choice counts.")
                          : m_view.choice   ? msg("Your answer was received. You can change it until the trainer reveals the correct one.")
                                            : msg("Choose an answer. The lesson continues when the trainer reveals the correct one.");
        return element("div", "row", buttons) + m_out.text("p", "remark", hint);
    }

    std::string navigation() const {
        const std::size_t made = m_stepper.history().size();
        const bool own = m_player.has_own_moves(), has_back = m_player.page() > 0 || !m_player.at_page();
        const std::string back = keys("PageUp ArrowLeft"), next = keys("PageDown ArrowRight") + attribute("class", "primary");
        std::string html = has_back || own || m_view.previous.empty() ? m_out.button(msg("Back"), "back", {}, back + enabled_if(has_back))
                                                                      : m_out.button(msg("Back"), "open", m_view.previous, back);
        if (m_open && m_view.is_trainer)
            html += m_out.reveal_button(m_lesson.name, m_player.page(), m_view.tally, next);
        else if (m_player.has_next() || own || m_view.next.empty())
            html += m_out.button(msg("Next"), "next", {}, next + enabled_if(m_player.has_next() && !m_open));
        else
            html += m_out.button(msg("Next lesson"), "open", m_view.next, next);
        html += m_out.button(msg("Undo"), "undo", {}, keys("u") + enabled_if(made > m_player.fixed_moves() && !m_open));
        html += m_out.button(msg("Next move"), "step", {}, keys("s") + enabled_if(m_player.upcoming_move() && !m_open));
        if (own)
            html += m_out.button(m_lesson.challenge ? msg("Start again") : msg("Back to the lesson"), "return", {},
                                 m_out.confirmation(msg("Discard your moves?")));
        if (m_lesson.challenge) html += m_out.button(msg("Check solution"), "check", {}, enabled_if(!m_open));
        html += slider("seek", msg("Position in the run"), static_cast<double>(made), static_cast<double>(m_player.run().size()));
        if (m_lesson.pages.size() > 1)
            html += m_out.text("span", "number", msg("Page %1 of %2", m_player.page() + 1, m_lesson.pages.size()));
        return element("nav", "row", html);
    }

    const Controls& m_out;
    const Player& m_player;
    const Lesson& m_lesson;
    const simulation::Stepper& m_stepper;
    const RunView& m_view;
    const bool m_open;
};

}  // namespace

std::string run_page(const Controls& out, const Player& player, const RunView& view) { return RunPage(out, player, view).html(); }

std::string comparison_page(const Controls& out, const Player& player, const Comparison& comparison) {
    return out.header(base::verbatim(player.lesson().title), out.button(msg("Close comparison"), "show", {}, keys("c Escape"))) +
           element("section", "comparison", out.compared(comparison));
}

}  // namespace indoubt::lessons
