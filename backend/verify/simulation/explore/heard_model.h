// SPDX-License-Identifier: GPL-3.0-or-later
// The same cluster as cluster_model.h, by what has been said. Nodes affect each other by messages alone, and messages under way are a set
// that only grows. So, once it is known what has been said to whom, what each node may be doing by then does not depend on what the others
// do: all that they may be doing together is every combination (the product), and is kept as one state of this model: for each node
// the messages that may come to it, and the set of its own states that it can be in. Only a node that says something new makes a step.
// Whatever a node does in silence, in whatever order with others, is no step at all.
//
// What joins the nodes besides messages is the budget of crashes and restarts: each member of a set says what it has spent, and a
// combination counts only if all together have spent no more than there is.
//
// As in reduced_model.h, a message that its addressee ignores for ever is dropped, what a node can say without changing is taken as said, and
// interchangeable participants are renamed. Verdicts are the same as those of the exact search; the tests compare every combination of deeds.
#pragma once
#include <array>
#include <functional>
#include <map>

#include "verify/simulation/explore/reduced_model.h"

namespace indoubt::simulation::explore {

class HeardModel final : public Model {
  public:
    HeardModel(ClusterModel& model, Quotient&& quotient, const Reductions& reductions);

    // For each node: what may be delivered to it, and what it may be doing (numbers of sets).
    std::size_t words() const override { return 2 * std::size_t{m_q.nodes}; }
    void initial(Successors& out) override;
    void successors(const std::uint32_t* state, Successors& out) override;
    std::string violated(const std::uint32_t* state) override;
    std::uint64_t memory_bytes() const override;

    const Quotient& quotient() const { return m_q; }
    const Symmetry& symmetry() const { return m_symmetry; }

    // What was done at each node, and who is up: every combination that a state stands for.
    struct Doing {
        std::uint32_t deeds = 0;
        bool up = false;
        friend auto operator<=>(const Doing&, const Doing&) = default;
    };
    void combinations(const std::uint32_t* state, const std::function<void(const std::vector<Doing>&)>& visit);

  private:
    // Crashes and restarts: those that it took to come to a state, or those that there may be.
    struct Spent {
        std::uint32_t crashes = 0, restarts = 0;
        bool within(const Spent& most) const { return crashes <= most.crashes && restarts <= most.restarts; }
        std::uint32_t packed() const { return crashes << 4 | restarts; }  // for keys of tables
    };
    // What a node may be doing, and the way there. Searches keep millions of them: 4 bytes, which compare as one number.
    struct Member {
        std::uint32_t restarts : 4, crashes : 4;
        std::uint32_t what : 24;  // a class of its states; where only deeds count, a number in m_doings
        Member(std::uint32_t doing, const Spent& spent) : restarts(spent.restarts), crashes(spent.crashes), what(doing) {}
        Spent spent() const { return {crashes, restarts}; }
        std::uint32_t packed() const { return std::uint32_t{what} << 8 | std::uint32_t{crashes} << 4 | restarts; }
        friend bool operator==(const Member& a, const Member& b) { return a.packed() == b.packed(); }
        friend bool operator<(const Member& a, const Member& b) { return a.packed() < b.packed(); }
    };
    using Members = std::vector<Member>;     // sorted
    using Set = std::vector<std::uint32_t>;  // sorted; of messages
    struct Event { std::uint32_t says, then; };  // number of a set of messages, of a set of members
    // All that a node can do in silence, and what it may say first.
    struct View {
        std::uint32_t quiet = 0;
        std::vector<Event> events;
        std::vector<Event> at_once;  // of the states given, that have something to say as they are
    };
    struct Row {
        std::array<std::uint32_t, 32> words{};
        std::uint32_t& heard(std::uint32_t node) { return words[2 * node]; }
        std::uint32_t& doing(std::uint32_t node) { return words[2 * node + 1]; }
    };

    std::uint32_t message_set(Set&& set) { return intern(m_sets, std::move(set)); }
    std::uint32_t member_set(Members&& members);
    std::uint32_t live(std::uint32_t members, const Spent& spare);
    std::uint32_t unsaid(std::uint32_t node, std::uint32_t live, std::uint32_t heard);
    std::uint32_t common(std::uint32_t a, std::uint32_t b);
    std::uint32_t affordable(std::uint32_t members, const Spent& spare);
    std::uint32_t doings(std::uint32_t members);
    bool afford(Row& row, Spent* spare);
    void survey(Row& row, const Spent* spare, std::uint32_t* lives);
    View look(std::uint32_t members, std::uint32_t heard, const Spent& spare, const Set& unsaid);
    const View& view(std::uint32_t node, Row& row, const Spent* spare, const std::uint32_t* live);
    void say(Row& row, std::uint32_t says);
    void settle(Row row, std::uint32_t action, Successors& out);
    void arrange(Row& row);

    ClusterModel& m_model;
    const Reductions m_reductions;
    const Quotient m_q;
    const Symmetry m_symmetry;
    const Spent m_budget;
    std::vector<Mask> m_live[4];                      // live_messages(), by what the budget leaves
    std::vector<std::vector<bool>> m_may_say;         // by node, message
    Numbered<Set> m_sets, m_view_keys, m_judged;
    Numbered<Members> m_members;
    std::vector<Spent> m_least;                       // by set of members: the least crashes and restarts of any
    std::vector<Doing> m_doings;                      // all that there are, sorted
    std::vector<std::uint32_t> m_doing_of;            // by class
    std::vector<std::unique_ptr<const View>> m_views;
    std::vector<std::string> m_verdicts;
    std::unordered_map<std::uint64_t, std::uint32_t> m_affordable, m_lives, m_unsaid, m_common;
    std::unordered_map<std::uint32_t, std::uint32_t> m_doings_of;  // by set of members
    std::vector<std::unordered_map<std::uint32_t, std::uint32_t>> m_renamed_sets, m_renamed_members;  // by renaming
    std::vector<std::uint8_t> m_in, m_open;           // scratch, by message
};

}  // namespace indoubt::simulation::explore
