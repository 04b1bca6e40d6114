// SPDX-License-Identifier: GPL-3.0-or-later
// Compares the reported causes with the real faults in random runs under steady traffic. Nodes crash, freeze and slow down and links are
// cut, in sequence or together, with or without an event that announces it to the fold.
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "base/prng.h"
#include "support/test_main.h"
#include "verify/simulation/seed_payments.h"
#include "verify/simulation/world.h"
#include "view/fold/causes/cause_text.h"
#include "view/fold/causes/why.h"
#include "view/fold/view.h"

namespace indoubt::tests::causes_life {

using base::NodeId;
using view::Cause;
using view::View;

constexpr std::int64_t ms = 1'000'000, second = 1000 * ms;
constexpr std::int64_t traffic_until = 110 * second, heal_at = 110 * second, over_at = 150 * second;
// Leftover work is retried within this time, and an alert that fired again is kept for this time afterwards.
constexpr std::int64_t aftermath = 30 * second;

enum class Kind { crash, suspend, cut, cut_both, silent_cut, slow };
constexpr const char* words[] = {"crash", "suspend", "cut", "cut both ways", "cut that nobody told of", "slow"};

struct Trouble {
    Kind kind;
    NodeId node, peer;  // for a cut, messages from `node` to `peer` are lost; other faults use only `node`
    std::int64_t from, until;
    std::uint64_t rule = 0;
    bool on = false;
    NodeId participant = {};  // the affected participant, as seen from the coordinator
    std::string text() const {
        return std::string(words[static_cast<int>(kind)]) + " " + node.name() + (peer.empty() ? "" : " to " + peer.name()) + " " +
               std::to_string(from / second) + " to " + std::to_string(until / second) + " s";
    }
};

class Life {
  public:
    explicit Life(std::uint64_t seed) : m_prng(seed), m_world(setup(seed)) {
        if (m_prng.chance(500)) m_slow = "delay 2100ms any from T";
        if (m_prng.chance(300)) m_payment_every = m_prng.between(1, 4) * second;
        for (const NodeId node : m_world.nodes()) m_world.start(node);
        m_world.run_until(50 * ms);
        for (const NodeId node : m_world.participants()) {
            auto lines = simulation::seed_accounts(node);
            for (auto& line : lines) line.alone = false;
            m_world.open_accounts(node, lines);
        }
        m_world.run_until(second);
        plan();
    }

    // `look` sees the cluster ten times a second.
    void run(const std::function<void(const View&, std::int64_t now_hlc)>& look) {
        std::uint64_t number = 0;
        std::size_t folded = 0;
        for (std::int64_t now = second; now < over_at; now += 100 * ms) {
            for (Trouble& trouble : troubles) turn(trouble, now);
            if (now < traffic_until && now % m_payment_every == 0) pay(++number);
            if (!m_world.run_until(now + 100 * ms)) return;
            for (; folded < m_world.trace().size(); ++folded) view.fold(m_world.trace()[folded]);
            m_now = now + 100 * ms;
            look(view, simulation::epoch_ns + m_now);
        }
    }

    std::int64_t now() const { return m_now; }
    std::vector<Trouble> troubles;
    View view;

  private:
    static simulation::WorldSetup setup(std::uint64_t seed) {
        simulation::WorldSetup setup;
        setup.seed = seed;
        for (const char* name : {"A", "B", "C"}) setup.participants.push_back(NodeId::of(name));
        return setup;
    }

    void plan() {
        std::map<NodeId, std::int64_t> free;
        for (std::int64_t at = 3 * second; at < heal_at - 5 * second; at += m_prng.between(1, 12) * second) {
            const NodeId T = m_world.coordinator(), participant = m_world.participants()[m_prng.below(3)];
            Trouble trouble{
                static_cast<Kind>(m_prng.below(6)), participant, {}, at, std::min(heal_at, at + m_prng.between(3, 15) * second)};
            trouble.participant = participant;
            if (trouble.kind <= Kind::suspend && m_prng.chance(400)) trouble.node = trouble.participant = T;
            if (trouble.kind >= Kind::cut && trouble.kind <= Kind::silent_cut) {
                const bool out = m_prng.chance(500);
                trouble.node = out ? T : participant;
                trouble.peer = out ? participant : T;
            }
            if (free[trouble.participant] > at) continue;
            free[trouble.participant] = trouble.until + aftermath;
            troubles.push_back(trouble);
        }
    }

    void turn(Trouble& trouble, std::int64_t now) {
        const bool on = now >= trouble.from && now < trouble.until;
        if (on == trouble.on) return;
        trouble.on = on;
        switch (trouble.kind) {
            case Kind::crash:
                on ? m_world.crash(trouble.node, "by the test") : m_world.start(trouble.node);
                return;
            case Kind::suspend:
                on ? m_world.suspend(trouble.node) : m_world.resume(trouble.node);
                return;
            case Kind::silent_cut:
                m_world.network().heal();
                for (const Trouble& other : troubles)
                    if (other.on && other.kind == Kind::silent_cut) m_world.network().cut(other.node, other.peer);
                return;
            default:
                break;
        }
        const std::string text = trouble.kind == Kind::slow
                                     ? m_slow + " to " + trouble.node.name()
                                     : "cut " + trouble.node.name() + (trouble.kind == Kind::cut ? " to " : " and ") + trouble.peer.name();
        if (on) {
            trouble.rule = m_world.faults().add(*runtime::parse_fault(text));
        } else {
            m_world.faults().clear(trouble.rule);
        }
        for (const NodeId node : m_world.nodes())
            if (m_world.up(node) && !m_world.suspended(node)) return m_world.notice(node, {on, trouble.rule, text});
    }

    void pay(std::uint64_t number) {
        auto payment = std::make_shared<events::Payment>();
        const auto& all = m_world.participants();
        const std::size_t from = m_prng.below(3);
        const auto eur = base::Currency::of("EUR");
        const auto account = [](NodeId node) { return node.name() + "-EUR-1"; };
        payment->idempotency_key = payment->refs.reference = "INV-" + std::to_string(number);
        payment->amount = {10, eur};
        payment->legs = {{all[from], events::LegKind::debit, account(all[from]), {10, eur}},
                         {all[(from + 1) % 3], events::LegKind::credit, account(all[(from + 1) % 3]), {9, eur}},
                         {all[(from + 2) % 3], events::LegKind::fee, account(all[(from + 2) % 3]), {1, eur}}};
        m_world.submit(payment, std::nullopt, [](const runtime::OutAnswer&) {});
    }

    base::Prng m_prng;
    std::string m_slow = "delay 2700ms COMMIT from T";
    std::int64_t m_payment_every = 100 * ms;
    simulation::World m_world;
    std::int64_t m_now = 0;
};

static std::string text(const Cause& cause) {
    return std::to_string(static_cast<int>(cause.kind)) + " " + cause.node.name() + (cause.peer.empty() ? "" : " to " + cause.peer.name()) +
           " since " + std::to_string((cause.since_hlc - simulation::epoch_ns) / ms) + " ms, " + std::to_string(cause.payments.size()) +
           " payments";
}

static std::string all_of(const Life& life) {
    std::string text;
    for (const Trouble& trouble : life.troubles) text += "\n  " + trouble.text();
    return text;
}

// Whether the cause refers to this fault.
static bool means(const Cause& cause, const Trouble& trouble) {
    switch (cause.kind) {
        case Cause::Kind::node_down:
            return trouble.kind == Kind::crash && trouble.node == cause.node;
        case Cause::Kind::node_suspended:
            return trouble.kind == Kind::suspend && trouble.node == cause.node;
        case Cause::Kind::cut_link:
            if (trouble.kind == Kind::cut_both)
                return (trouble.node == cause.node && trouble.peer == cause.peer) ||
                       (trouble.node == cause.peer && trouble.peer == cause.node);
            return trouble.kind == Kind::cut && trouble.node == cause.node && trouble.peer == cause.peer;
        case Cause::Kind::lock_wait:
            return true;
        default:
            return trouble.participant == cause.node;
    }
}

// Two participants that T cannot reach for separate reasons look like a T that cannot reach any.
static bool means_several(const Cause& cause, const Life& life) {
    std::set<NodeId> troubled;
    for (const Trouble& trouble : life.troubles)
        if (life.now() > trouble.from && life.now() < trouble.until + aftermath) troubled.insert(trouble.participant);
    return cause.kind == Cause::Kind::no_answer && cause.node == NodeId::of("T") && troubled.size() > 1;
}

// A card must count the same payments that its list finds.
static std::string miscounted(const View& view, const Cause& cause, std::int64_t now_hlc) {
    std::size_t found = 0;
    for (std::size_t i = 0; i < view.size(); ++i) found += view.waits_for(view.at(i), cause.id(), now_hlc) ? 1 : 0;
    return found == cause.payments.size() ? std::string() : ", and a list finds " + std::to_string(found);
}

// An announced fault has its exact time. One that is inferred from payments begins with the first payment that it delays.
static bool begins_with(const Cause& cause, const Trouble& trouble) {
    constexpr std::int64_t slack = 200 * ms;
    const std::int64_t since = cause.since_hlc - simulation::epoch_ns;
    const bool delivered =
        cause.kind == Cause::Kind::node_down || cause.kind == Cause::Kind::node_suspended || cause.kind == Cause::Kind::cut_link;
    return since >= trouble.from - slack && since <= (delivered ? trouble.from + slack : trouble.until + aftermath);
}

// The defects found in a run; empty if there are none.
struct Findings {
    std::string nobody_broke_it, jumps, left_over, contradicted, misplaced, miscounted, misdated;
    std::set<Cause::Kind> seen;
};

// What a client without a fold knows: which nodes are down and which links are cut.
static view::Broken broken_in(const View& view) {
    view::Broken broken;
    for (const auto& node : view.nodes()) broken.lives.emplace_back(node.node, node.incarnation);
    for (const auto& node : view.nodes())
        if (node.state != view::NodeState::up) broken.nodes.push_back(view::lost(node.node, view::word(node.state)));
    broken.cuts = view.cuts();
    return broken;
}

// Empty unless the description of one of this cause's payments names another cause, or a node that has finished the payment.
static std::string contradiction(const View& view, const view::Broken& broken, const Cause& cause) {
    const bool node = cause.kind == Cause::Kind::node_down || cause.kind == Cause::Kind::node_suspended;
    if (cause.repaired_hlc != 0 || (!node && cause.kind != Cause::Kind::cut_link)) return {};
    const std::string said = node ? cause.node.name() + " is " : view::cut_text({cause.node, cause.peer, cause.bidirectional}).english();
    for (const auto& xid : cause.payments) {
        const auto payment = view.find(xid);
        const std::string why = view::why(*payment, broken);
        if (!why.starts_with(said)) return ", but of " + xid.short_text() + " is said: " + why;
        const auto* branch = payment->branch(cause.node);
        if (node && branch && (branch->phase == view::BranchPhase::committed || branch->phase == view::BranchPhase::aborted))
            return ", and " + xid.short_text() + " is over there";
    }
    return {};
}

// The first and the last time at which a cause was listed.
struct Listed {
    std::int64_t first = 0, last = 0;
};

// Queries any past or future cause of the run at any time. `listed` is keyed by id and by place.
static std::string misplaced(const std::vector<std::pair<std::int64_t, View>>& moments, const std::map<std::string, Listed>& listed) {
    constexpr std::int64_t returns_within = 20 * second;
    for (const auto& [now, view] : moments)
        for (const auto& [named, when] : listed) {
            const view::Standing standing = view.standing(named, now);
            const std::string at = named + " at " + std::to_string((now - simulation::epoch_ns) / ms) + " ms, listed from " +
                                   std::to_string((when.first - simulation::epoch_ns) / ms) + " to " +
                                   std::to_string((when.last - simulation::epoch_ns) / ms);
            if (now >= when.first && standing == view::Standing::not_begun) return "not begun after it did: " + at;
            const bool one = named.find_first_of("0123456789") != std::string::npos;
            if (!one) continue;  // the same place may have several causes that are too short to be seen here
            if (now < when.first && standing == view::Standing::over) return "over before it began: " + at;
            if (now >= when.first && now <= when.last && standing != view::Standing::lasts) return "over while it lasts: " + at;
            if (now > when.last + returns_within && standing != view::Standing::over) return "not over: " + at;
        }
    return {};
}

static Findings look_at(std::uint64_t seed) {
    std::vector<std::pair<std::int64_t, View>> moments;
    std::map<std::string, Listed> listed;
    Life life(seed);
    Findings found;
    std::map<std::string, std::set<std::string>> ids;  // the ids for each kind, place and fault
    std::map<std::string, int> turns;                  // how often it was raised there
    std::set<std::string> last;
    const auto note = [&](std::string& where, const Cause& cause, const std::string& more = {}) {
        if (where.empty())
            where = "seed " + std::to_string(seed) + " at " + std::to_string(life.now() / ms) + " ms: " + text(cause) + more + all_of(life);
    };
    life.run([&](const View& view, std::int64_t now_hlc) {
        std::set<std::string> now;
        const view::Broken broken = broken_in(view);
        if (life.now() % second == 0) moments.emplace_back(now_hlc, view);
        for (const Cause& cause : view.causes(now_hlc)) {
            for (const std::string& named : {cause.id(), cause.place()}) {
                auto& when = listed.try_emplace(named, Listed{now_hlc, now_hlc}).first->second;
                when.last = now_hlc;
            }
            found.seen.insert(cause.kind);
            if (life.now() % second == 0)
                if (const std::string other = miscounted(view, cause, now_hlc); !other.empty()) note(found.miscounted, cause, other);
            if (const std::string other = contradiction(view, broken, cause); !other.empty()) note(found.contradicted, cause, other);
            if (life.now() >= heal_at + aftermath) note(found.left_over, cause);
            bool real = false, dated = false;
            for (std::size_t i = 0; i < life.troubles.size(); ++i) {
                const Trouble& trouble = life.troubles[i];
                if (life.now() <= trouble.from || life.now() >= trouble.until + aftermath || !means(cause, trouble)) continue;
                real = true;
                dated = dated || begins_with(cause, trouble);
                if (life.now() > trouble.until || cause.kind == Cause::Kind::lock_wait) continue;
                const std::string id = cause.id(), key = id.substr(0, id.rfind('.')) + " in trouble " + std::to_string(i);
                now.insert(key);
                ids[key].insert(id);
                if (!last.contains(key)) ++turns[key];
                if (ids[key].size() > 1) note(found.jumps, cause, " is another one than before");
                if (turns[key] > 2) note(found.jumps, cause, " comes and goes");
            }
            if (!real && !means_several(cause, life)) note(found.nobody_broke_it, cause);
            if (real && !dated && cause.kind != Cause::Kind::lock_wait && !means_several(cause, life)) note(found.misdated, cause);
        }
        last = std::move(now);
    });
    found.misplaced = misplaced(moments, listed);
    if (!found.misplaced.empty()) found.misplaced = "seed " + std::to_string(seed) + ": " + found.misplaced + all_of(life);
    return found;
}

class CausesLifeTest : public QObject {
    Q_OBJECT
    std::vector<Findings> m_lives;
    static constexpr std::uint64_t lives = 40;

  private slots:
    void initTestCase() {
        for (std::uint64_t seed = 1; seed <= lives; ++seed) m_lives.push_back(look_at(seed));
    }

    void a_cause_names_what_really_broke() {
        std::set<Cause::Kind> seen;
        for (const Findings& life : m_lives) {
            QVERIFY2(life.nobody_broke_it.empty(), life.nobody_broke_it.c_str());
            seen.insert(life.seen.begin(), life.seen.end());
        }
        for (const auto kind : {Cause::Kind::node_down, Cause::Kind::node_suspended, Cause::Kind::cut_link, Cause::Kind::not_delivered})
            QVERIFY2(seen.contains(kind), std::to_string(static_cast<int>(kind)).c_str());
    }

    void a_cause_is_dated_by_when_it_really_broke() {
        for (const Findings& life : m_lives) QVERIFY2(life.misdated.empty(), life.misdated.c_str());
    }

    void a_payments_description_names_the_cause_that_counts_it() {
        for (const Findings& life : m_lives) QVERIFY2(life.contradicted.empty(), life.contradicted.c_str());
    }

    void a_cause_counts_the_payments_that_a_list_finds_for_it() {
        for (const Findings& life : m_lives) QVERIFY2(life.miscounted.empty(), life.miscounted.c_str());
    }

    void a_cause_keeps_its_id_while_it_lasts_and_does_not_flap() {
        for (const Findings& life : m_lives) QVERIFY2(life.jumps.empty(), life.jumps.c_str());
    }

    void one_rule_decides_at_any_time_whether_a_cause_has_begun_or_ended() {
        for (const Findings& life : m_lives) QVERIFY2(life.misplaced.empty(), life.misplaced.c_str());
    }

    void no_cause_remains_once_all_is_healed_and_has_caught_up() {
        for (const Findings& life : m_lives) QVERIFY2(life.left_over.empty(), life.left_over.c_str());
    }
};

}  // namespace indoubt::tests::causes_life

using indoubt::tests::causes_life::CausesLifeTest;
INDOUBT_TEST(CausesLifeTest);
#include "causes_life_test.moc"
