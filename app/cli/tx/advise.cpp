// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tx/advise.h"

#include <algorithm>

#include "base/shell_command.h"
#include "cli/common/completeness.h"
#include "cli/common/server_names.h"
#include "client/api/payment_calls.h"
#include "view/advice/evidence.h"
#include "view/advice/payment_advice.h"
#include "view/advice/remedy.h"
#include "cli/tx/advise_xa.h"
#include "cli/common/compensation.h"
#include "client/batch/other_attempts.h"
#include "client/batch/surroundings.h"
#include "cli/common/find_payment.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "view/advice/closing.h"
#include "view/advice/whole_outcome.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/accounts/external.h"
#include "view/fold/outcomes/forced_outcomes.h"
#include "view/fold/node_names.h"
#include "view/fold/xa.h"
#include "view/queries/payment_status.h"

namespace indoubt::cli {

namespace {

using commit::Ground;
using commit::Verdict;

// Where only a person can say how it is to end.
std::string forced_next(const commit::Advice& advice, const view::Transaction& transaction) {
    const std::string payment = transaction.xid.text();  // short ones may be alike
    switch (advice.ground) {
        case Ground::forced_for_good:
            return transaction.forced_open() ? base::command_text("indoubtctl tx close {} --as {} --reason TEXT", payment, transaction.state == view::PaymentState::committed ? "paid" : "unpaid") : "";
        case Ground::forced_apart: return base::command_text("indoubtctl tx close {} --as paid --reason TEXT", payment) + ", or --as unpaid";
        case Ground::records_lost: return base::command_text("indoubtctl tx resolve {} --commit --branch NODE --reason TEXT", payment) + ", or --rollback; "
                                                                               "once for each branch, with the same outcome";
        default: return {};
    }
}

// A branch that was forced against the decision: nobody waits for an answer, and money is wrong all the same.
std::string damage_text(const view::Transaction& tx, const advice::ForcedAgainst& against) {
    if (std::ranges::any_of(tx.branches, &view::Branch::ended_externally))
        return fmt::format("Heuristic damage: the decision is {}, but {}{}", events::word(against.proved), view::forced_text(tx),
                           against.stake.empty() ? "" : ": " + amounts(against.stake) + " affected");
    return "Heuristic damage: the decision is " + std::string(events::word(against.proved)) + ", and " + view::listed(against.branches).english() + (against.branches.size() == 1 ? " was" : " were") + " forced to the opposite outcome" + (against.stake.empty() ? "" : ": " + amounts(against.stake) + " affected");
}

Text reading_text(const view::Transaction& tx, const commit::Reading& reading) {
    const view::Branch* branch = reading.coordinator ? nullptr : tx.branch(reading.node);
    return branch && branch->ended_externally ? view::ended_externally_text(branch->heuristic) : base::verbatim(commit::word(reading));
}

void print_evidence(const view::Transaction& tx, std::vector<commit::Reading> readings, const commit::Quorum& quorum) {
    std::ranges::stable_sort(readings, {}, [](const commit::Reading& one) { return one.coordinator ? base::NodeId() : one.node; });
    Table table({{"NODE"}, {"ROLE"}, {"STATE"}, {"RECORD", Align::right}, {"AS OF"}});
    const auto as_of = [](bool reached, std::int64_t when) { return reached ? std::string("now") : when > 0 ? "last seen " + local_time(when) : std::string("never"); };
    for (const auto& reading : readings)
        table.row({full_name(reading.node), reading.coordinator ? "coordinator" : "branch", reading_text(tx, reading).english(), reading.lsn > 0 ? std::to_string(reading.lsn) : "-", as_of(reading.reached, reading.as_of_ns)});
    say("\n");
    table.print();
    if (quorum.size > 1) say("Quorum is {} of {}: {}\n", quorum.size, quorum.keepers.size(), [&] {
        std::vector<std::string> all;
        const auto heard = commit::together(quorum);
        const auto cut_off = [&](base::NodeId node) { return std::find(heard.begin(), heard.end(), node) == heard.end(); };
        for (const auto& keeper : quorum.keepers) all.push_back(keeper.node.name() + (!keeper.reached ? " (not responding)" : cut_off(keeper.node) ? " (cut off from the others)" : ""));
        return join(all, ", ");
    }());
}

// Whose account is wrong by how much, whichever way stands.
void print_apart(const view::Transaction& tx) {
    Table table({{"NODE"}, {"ACCOUNT"}, {"POSTED"}, {"ERROR IF COMMIT", Align::right}, {"ERROR IF ROLLBACK", Align::right}});
    const auto wrong = [&](const events::Leg& owed) { return view::off_by(money(owed.amount.minor, owed.amount.currency), owed.signed_minor() < 0); };
    for (const auto& leg : view::wrong_if(tx, events::Outcome::commit)) table.row({leg.node.name(), leg.name(), "no", wrong(leg), "none"});
    for (const auto& leg : view::wrong_if(tx, events::Outcome::abort)) table.row({leg.node.name(), leg.name(), "yes", "none", wrong(leg)});
    table.print_section();
}

void print_external(const view::View& known, const view::Transaction& tx, const advice::ForcedAgainst& against) {
    for (const auto& branch : tx.branches) {
        if (branch.waiting && !branch.accounts_wait.empty()) say("{}.\n", capitalized(view::accounts_wait_text(branch)));
        if (branch.ended_externally && against.branches.empty()) say("{} was {}.\n", branch.node.name(), view::ended_externally_text(branch.heuristic));
    }
    if (const Text booking = view::booking_text(known, tx); !booking.empty())
        say("{}\nCheck that service or database. The branch retries automatically and rejects operator actions until then.\n", capitalized(booking));
}

struct Known {
    view::View view;
    view::TransactionPtr payment;
    client::Coverages coverage;
    advice::OtherAttempts attempts;
};

// Nothing: it was said why.
std::optional<Known> ask(Context& context, const base::Xid& xid) {
    auto* client = context.client();
    if (!client) return std::nullopt;
    Known known;
    client::ClusterInfo info;
    auto events = batch::read_timeline(*client, xid, info, known.coverage);
    if (!context.take(events)) return std::nullopt;
    known.attempts = batch::other_attempts(*client, xid);
    known.view = batch::known_of(*client, std::move(*events), info);
    known.payment = known.view.find(xid);
    if (known.payment) return known;
    context.fail(base::failed_precondition("no reachable node has a record of this payment any more"));
    return std::nullopt;
}

void advise_on_request(Context& context, const base::Xid& request) {
    const auto story = client::story_of(*context.client(), {.xid = request});
    if (!context.take(story)) return;
    const std::string customer = join(story->customer, " ");
    Json document{{"reason", story->advice}, {"advice", story->advice}, {"tell_customer", customer}};
    for (const char* absent : {"xid", "verdict", "what_to_do", "next", "awaited_booking"}) document[absent] = Json();
    for (const char* empty : {"to_tell", "would_settle", "rests_on", "forced_against_it", "correct_externally", "evidence"}) document[empty] = Json::array();
    if (context.json) context.print(with_coverage(std::move(document), {}));
    else say("{}: {}\nCustomer message: {}\n", capitalized(view::label(view::status_of(*story->payment, story->now_hlc))), story->advice, customer);
    warn_if_incomplete(context, story->complete_until);
}

}  // namespace

std::optional<std::vector<Text>> informed_words(Context& context, const std::string& reference, const std::string& words, const std::string& key) {
    if (!words.empty()) return std::vector{base::verbatim(words)};
    auto* client = context.client();
    if (!client) return std::nullopt;
    auto xid = find_payment_or_request(context, *client, reference, For::annotating, key);
    if (!context.take(xid)) return std::nullopt;
    if (view::is_request(*xid)) {
        const auto story = client::story_of(*client, {.xid = *xid});
        return context.take(story) ? std::optional(story->customer) : std::nullopt;
    }
    const auto asked = ask(context, *xid);
    if (!asked) return std::nullopt;
    return advice::customer_words(asked->view, *asked->payment, asked->attempts);
}

void advise(Context& context, const base::Xid& xid) {
    if (view::is_request(xid)) return advise_on_request(context, xid);
    const auto asked = ask(context, xid);
    if (!asked) return;
    const auto& [known, payment, coverage, attempts] = *asked;
    const bool xa = view::is_xa(payment->xid);
    const std::string customer = xa ? std::string() : join(advice::customer_words(known, *payment, attempts), " ");
    const auto readings = advice::readings_of(known, *payment);
    const auto quorum = advice::quorum_of(known, *payment);
    const auto advice = commit::advise(readings, quorum);
    const auto against = payment->damage && !payment->damage_open() ? advice::ForcedAgainst{} : advice::forced_against(known, *payment);
    const XaWords there = xa ? xa_words(known, *payment, advice) : XaWords{};
    const std::string safe = xa ? there.next : advice::next_command(known, *payment, advice), next = safe.empty() && !xa ? forced_next(advice, *payment) : safe;
    if (context.json) {
        Json evidence = Json::array();
        for (const auto& one : readings)
            evidence.push_back({{"node", full_name(one.node)}, {"coordinator", one.coordinator}, {"reached", one.reached}, {"says", commit::word(one)}, {"record", nullable(static_cast<std::int64_t>(one.lsn))}, {"as_of_ns", nullable(one.as_of_ns)}});
        return context.print(with_coverage({{"xid", xid.text()}, {"verdict", commit::word(advice.verdict)}, {"reason", xa ? there.reason : advice::reason_of(advice).english()}, {"what_to_do", xa ? Json(there.title) : Json()}, {"next", nullable(next)},
                                            {"to_tell", names_of(advice.to_tell)}, {"would_settle", names_of(advice.would_settle)}, {"rests_on", names_of(advice.rests_on)}, {"forced_against_it", names_of(against.branches)}, {"tell_customer", customer},
                                            {"advice", xa ? Text() : advice::payment_advice(known, *payment, attempts)},
                                            {"awaited_booking", nullable(view::booking_text(known, *payment).english())}, {"correct_externally", names_of(view::correctable(known.shape(), *payment))}, {"evidence", evidence}}, coverage));
    }
    if (xa) {
        say_xa(there);
        auto asked_here = readings;  // its manager is no node of this cluster
        std::erase_if(asked_here, [&](const commit::Reading& one) { return one.node == payment->xid.coordinator; });
        print_evidence(*payment, asked_here, quorum);
        return context.message(missing_coverage(coverage));
    }
    if (!against.branches.empty()) say("{}.\n", damage_text(*payment, against));
    const Text related = advice::related_advice(*payment, attempts);
    if (const Text standing = advice::case_text(known, *payment); !standing.empty())
        say("{}.\n", capitalized(standing));
    else if ((against.branches.empty() && (related.empty() || payment->forced_open())) || advice.verdict != Verdict::settled)
        say("{}: {}.\n", capitalized(advice::verdict_text(advice, against)), advice::reason_of(advice));
    if (!related.empty()) say("{}\n", related);
    if (const auto stake = advice::at_stake(*payment, advice); !stake.empty()) say("{} at risk: any step that could produce the "
                                                                                   "opposite outcome is unsafe.\n", amounts(stake));
    if (const Text settled = advice::settled_by(advice); !settled.empty()) say("{} would resolve it. The waiting time is not evidence "
                                                                               "of the outcome.\n", capitalized(settled));
    if (const Text intent = advice::intent_text(known, *payment); !intent.empty()) say("{}\n", intent);
    print_external(known, *payment, against);
    if (print_corrections(known.shape(), *payment)) say("To close the case and post the decided outcome: {}\n{}\n", next, overdraft_hint);
    else if (!safe.empty()) say("Next step (forces nothing): {}\n", safe);
    else if (advice.ground == Ground::records_lost) say("To force an outcome: {}\n", next);
    else if (advice.ground == Ground::ended_apart) print_apart(*payment);
    else if (advice.ground == Ground::forced_apart) {
        print_apart(*payment);
        say("Choose the outcome that the customers were told: {}\nClosing corrects the branches with the other outcome.\n", next);
    }
    else if (advice.ground == Ground::forced_for_good && !next.empty()) say("To close the case: {}\n", next);
    say("Customer message: {}\n", customer);
    print_evidence(*payment, readings, quorum);
    context.message(missing_coverage(coverage));
}

}  // namespace indoubt::cli
