// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the Desk's text at many points in random runs. No sentence may contradict what the checkers know about the run, including its
// future. WordsAndChecksTest does the same for the fold, the advisor and customer messages.
#include "engine/commit/machine.h"
#include "places/desk/advice_words.h"
#include "support/test_main.h"
#include "verify/simulation/seed.h"
#include "verify/simulation/truth.h"
#include "view/advice/evidence.h"
#include "view/fold/view.h"

using namespace indoubt;
using console::desk::AdviceWords;
using events::Outcome;

namespace {

constexpr std::uint64_t lives_read = 40;
constexpr std::size_t moments_of_life = 25;

class DeskReader {
  public:
    DeskReader(const tests::Truth& truth, tests::Findings& findings, std::string life)
        : m_truth(truth), m_findings(findings), m_life(std::move(life)) {}
    std::size_t sentences = 0;

    void read(const view::View& view, std::int64_t hlc) {
        m_hlc = hlc;
        for (std::size_t i = 0; i < view.size(); ++i) {
            const view::Transaction& tx = view.at(i);
            if (const auto* story = m_truth.trace.story(tx.xid)) read(view, tx, *story);
        }
    }

  private:
    void read(const view::View& view, const view::Transaction& tx, const checks::Story& story) {
        const auto advice = advice::advise(view, tx);
        const AdviceWords words = console::desk::wordsOf(view, tx, advice, true);
        const QString text = QStringList{words.title + u'.', words.reason.plain(), words.settles, words.rule}.join(u' ');
        const Outcome end = tests::Truth::end_of(story);
        ++sentences;
        const auto says = [&](const char* part) { return text.contains(QLatin1String(part)); };
        const auto check = [&](bool good, const char* kind) {
            if (!good)
                m_findings.add(kind, m_life + ", " + tx.xid.short_text() + " at " + std::to_string(m_hlc) + ": " + text.toStdString());
        };
        const auto titled = [&](const char* title) { return words.verdict == QLatin1String(title); };
        check(!words.title.isEmpty() && !words.reason.isEmpty() && !words.rule.isEmpty(), "nothing is said");
        if (titled("Safe to commit") || words.title == u"Deliver COMMIT" || titled("Commits with heuristic damage") || titled("Paid") ||
            titled("Decided: COMMIT") || says("The decision is COMMIT."))
            check(end != Outcome::abort, "it commits, and it aborts");
        if (titled("Safe to roll back") || words.title == u"Deliver ROLLBACK" || titled("Rolls back with heuristic damage") ||
            titled("Failed") || titled("Decided: ABORT") || says("The decision is ABORT."))
            check(end != Outcome::commit, "it rolls back, and it commits");
        if (says("still collecting votes")) check(!decided(story), "votes are collected, and it is decided");
        if (says("has not voted:")) check(!m_truth.any(story.prepared, advice.node, m_hlc), "who has not voted has its YES on disk");
        if (says(" (record ")) check(holds(story, advice.node, advice.lsn, says("COMMIT (record ")), "a record that is not there");
        bool forced = false;
        for (const view::Branch& branch : tx.branches) {
            const bool doubt = m_truth.in_doubt(story, branch.node, m_hlc), was_forced = m_truth.any(story.heuristics, branch.node, m_hlc);
            forced = forced || was_forced;
            if (says("Every branch has committed")) check(!doubt && !was_forced, "every branch says committed, and one does not");
            if (says("Nothing was posted"))
                check(!doubt && !committed(story, branch.node), "nothing is booked or on hold, and something is");
            if (says("All accounts now match the decision")) check(!doubt, "every account is right, and a branch is in doubt");
        }
        if ((says("was forced") && !says("none was forced")) || says("forced outcome") || says("outcome forced") ||
            says("branches were forced to different outcomes"))
            check(forced || !story.heuristics.empty(), "forced, and nobody was");
        if (says("none was forced")) check(!forced, "nobody was forced, and somebody was");
    }

    bool decided(const checks::Story& story) const {
        return std::any_of(story.decisions.begin(), story.decisions.end(),
                           [&](const checks::Written& w) { return w.record->coordinator && m_truth.binds(w, m_hlc); });
    }
    bool committed(const checks::Story& story, base::NodeId node) const {
        return std::any_of(story.decisions.begin(), story.decisions.end(), [&](const checks::Written& w) {
            return tests::Truth::of_branch(w, node) && w.record->outcome == Outcome::commit && m_truth.binds(w, m_hlc);
        });
    }
    bool holds(const checks::Story& story, base::NodeId node, std::uint64_t lsn, bool commits) const {
        const auto is_it = [&](const checks::Written& w) {
            return w.node == node && m_truth.trace[w.append].lsn == lsn && m_truth.binds(w, m_hlc);
        };
        return std::any_of(story.decisions.begin(), story.decisions.end(),
                           [&](const checks::Written& w) { return is_it(w) && (w.record->outcome == Outcome::commit) == commits; }) ||
               (!commits && std::any_of(story.refused.begin(), story.refused.end(), is_it));
    }

    const tests::Truth& m_truth;
    tests::Findings& m_findings;
    std::string m_life;
    std::int64_t m_hlc = 0;
};

}  // namespace

class DeskWordsTest : public QObject {
    Q_OBJECT
  private slots:
    void no_sentence_of_the_desk_contradicts_the_checkers() {
        std::vector<std::string> protocols;
        for (const auto& protocol : commit::protocols())
            if (protocol.payments) protocols.emplace_back(protocol.name);
        tests::Findings findings;
        std::size_t sentences = 0;
        for (std::uint64_t seed = 1; seed <= lives_read; ++seed) {
            simulation::SeedOptions options;
            options.protocol = protocols[seed % protocols.size()];
            options.keep_trace = true;
            const auto life = simulation::run_seed(seed, options);
            const tests::Truth truth(life.trace);
            DeskReader reader(truth, findings, options.protocol + ", seed " + std::to_string(seed));
            view::View view;
            const std::size_t step = std::max<std::size_t>(truth.trace.size() / moments_of_life, 1);
            for (checks::Index i = 0; i < truth.trace.size(); ++i) {
                view.fold(truth.trace[i]);
                if (i % step == step - 1 || i + 1 == truth.trace.size()) reader.read(view, truth.trace[i].hlc);
            }
            sentences += reader.sentences;
        }
        QVERIFY(sentences > 10'000);
        QVERIFY2(findings.text().empty(), findings.text().c_str());
    }
};

INDOUBT_TEST(DeskWordsTest);
#include "desk_words_test.moc"
