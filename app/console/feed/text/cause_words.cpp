// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/text/cause_words.h"

#include <QCoreApplication>
#include <algorithm>
#include <unordered_set>

#include "alerts/rules/built_in.h"
#include "client/batch/next_step.h"
#include "client/batch/prospects.h"
#include "client/batch/summary.h"
#include "events/alert_names.h"
#include "feed/text/sentences.h"
#include "view/advice/evidence.h"
#include "feed/text/fault_words.h"
#include "feed/text/localized.h"
#include "view/fold/causes/cause_order.h"
#include "view/fold/causes/cause_text.h"
#include "view/fold/accounts/external.h"
#include "view/fold/causes/causes.h"
#include "view/fold/causes/majority.h"
#include "view/fold/causes/obstacles.h"
#include "view/fold/causes/rejections.h"
#include "view/fold/view.h"

namespace indoubt::console::feed {

namespace {

// Users name their own rules. Only the names of the built-in alerts are translated.
QString ruleTitle(const std::string& rule) {
    return rule == events::schedule_alert_rule || rule == events::arrears_alert_rule || rule == events::test_alert_rule ? localized(base::term(rule)) : qs(rule);
}

struct Causes {
    Q_DECLARE_TR_FUNCTIONS(Causes)
};

// The words of a cause while they are composed. Later steps depend on what the remark is about.
struct CauseDraft : CauseWords {
    enum class Remark { NothingToForce, Prospects, Specific };
    Remark remarkKind = Remark::Prospects;
    bool nothingToForce() const { return remarkKind == Remark::NothingToForce; }
    void setRemark(QString text, Remark kind = Remark::Specific) {
        remark = std::move(text);
        remarkKind = kind;
    }
};

QString payments(std::size_t count) { return count == 1 ? Causes::tr("1 payment") : Causes::tr("%1 payments").arg(countText(count)); }

// Every payment is in one of these numbers: the groups of the Desk's selection have the same names.
QString prospectsText(const batch::Prospects& all) {
    QStringList parts;
    if (all.undetermined) parts << Causes::tr("%1 with an unknown outcome").arg(countText(all.undetermined));
    if (all.safe_after_one_step) parts << Causes::tr("%1 safe after one step").arg(countText(all.safe_after_one_step));
    if (all.safe) parts << Causes::tr("%1 safe to resolve").arg(countText(all.safe));
    if (all.out_of_reach) parts << Causes::tr("%1 awaiting a response").arg(countText(all.out_of_reach));
    if (all.claimed) parts << Causes::tr("%1 claimed").arg(countText(all.claimed));
    if (all.one_by_one) parts << Causes::tr("%1 to review individually").arg(countText(all.one_by_one));
    if (all.over) parts << Causes::tr("%1 finished").arg(countText(all.over));
    return listed(parts);
}

// What the best next step leaves: nothing needs forcing only where an answer will tell how each payment ends. Then it is empty.
QString remarkOn(const batch::Prospects& all) {
    if (all.forced_at_risk) return counted(all.forced_at_risk, Causes::tr("1 payment has a forced outcome and risks heuristic damage."), Causes::tr("%1 payments have forced outcomes and risk heuristic damage."));
    const auto claimed = [](std::size_t count, std::size_t of) -> QString {
        if (count == 0) return {};
        return u' ' + (of == 1 ? Causes::tr("Another user has claimed it.") : Causes::tr("Other users have claimed %1 of them.").arg(countText(count)));
    };
    if (const std::size_t count = all.for_a_person + all.claimed_for_a_person)
        return counted(count, Causes::tr("1 payment is stuck and may need an operator's decision."), Causes::tr("%1 payments are stuck and may need an operator's decision.")) + claimed(all.claimed_for_a_person, count);
    if (const std::size_t count = all.undetermined + all.claimed_undetermined)
        return counted(count, Causes::tr("Until then, 1 payment stays stuck."), Causes::tr("Until then, %1 payments stay stuck.")) + claimed(all.claimed_undetermined, count);
    return {};
}

QString majorityRemark(const view::LostMajority& lost) {
    QStringList away;
    for (const auto node : lost.away) away << qs(node.name());
    if (away.isEmpty()) return {};
    return Causes::tr("Unavailable: %1. A majority needs %2 of them back.").arg(listed(away)).arg(std::min(lost.away.size(), lost.needed() - lost.available));
}

void fillDown(CauseDraft& words, const view::View& view, const view::Cause& cause, const QString& id) {
    const view::NodeRow* row = view.node(cause.node);
    words.steps = {{Causes::tr("Restart %1").arg(id), QStringLiteral("node.restart.") + id}};
    if (!row || row->why_not_started.empty()) return;
    words.setRemark(Causes::tr("Start failed: %1.").arg(localized(row->why_not_started)));
    words.steps.prepend(SafeStep{Causes::tr("Show findings"), QStringLiteral("recovery.review")});
}

// One vote was lost on its way. Nobody is silent, and nothing decided is there to be passed on.
void fillLost(CauseDraft& words, const view::Cause& cause, const QString& id, const QString& since) {
    const QString coordinator = qs(cause.payments.front().coordinator.name());
    words.title = id == coordinator ? Causes::tr("Votes not received by %1 since %2").arg(id, since) : Causes::tr("Votes from %1 lost since %2").arg(id, since);
    words.setRemark(Causes::tr("Or abort at the coordinator while it is collecting votes."));
    words.steps = {{Causes::tr("Resolve"), QString::fromLatin1(settle_at_desk)}};
}

// Removing the faults comes first. A node that is away has to come back too, and a decision can be delivered without a link.
void fillFaults(CauseDraft& words, const view::Cause& cause, const std::vector<view::FaultRow>& faults) {
    QStringList active;
    for (const view::FaultRow& fault : faults) {
        const QString rule = qs(fault.rule), sentence = faultText(rule);
        active << Causes::tr("Active fault: %1.").arg(sentence.isEmpty() ? rule : sentence);
    }
    const SafeStep heal{faults.size() == 1 ? Causes::tr("Remove fault") : Causes::tr("Remove faults"), QStringLiteral("fault.clear")};
    const bool lasts = cause.repaired_hlc == 0;
    if (lasts && (cause.kind == view::Cause::Kind::cut_link || cause.kind == view::Cause::Kind::held_message)) {
        words.steps.front() = heal;  // The title names the fault.
    } else if (lasts && view::node_is_away(cause.kind)) {
        if (!words.nothingToForce()) active.prepend(words.remark);
        words.setRemark(active.join(u' '));
        words.steps.prepend(heal);
    } else {
        words.setRemark(active.join(u' '));
        words.steps = {heal};
    }
}

// Names what is behind a node that is down, slow or silent: a lost majority, etcd or a disk.
void fillDiagnosis(CauseDraft& words, const view::View& view, const view::Cause& cause, const QString& id, const QString& since) {
    if (const auto lost = view::lost_majority(view, cause)) {
        words.title = Causes::tr("No majority: %1").arg(words.title);
        const view::NodeRow* row = view.node(cause.node);
        if (!lost->away.empty() && (!row || row->why_not_started.empty())) words.setRemark(majorityRemark(*lost));
    }
    const view::DiskProblem disk = view::disk_problem(view, cause);
    if (disk.full) words.title = Causes::tr("%1 disk full since %2").arg(id, since);
    if (disk.sync_ns != 0) words.title = cause.kind == view::Cause::Kind::not_known ? Causes::tr("Disks slow since %1").arg(since) : Causes::tr("%1 disk slow since %2").arg(id, since);
    if (view::is_etcd(cause.node)) words.title = Causes::tr("etcd unavailable since %1").arg(since);
    if (disk.sync_ns != 0 || view::is_etcd(cause.node)) words.steps.clear();  // Asking again does not help.
}

// A link that is whole again brings no vote back that was lost: only what is decided is told again.
void fillWhole(CauseDraft& words, const view::View& view, const view::Cause& cause) {
    const std::size_t votes = view::still_collected(view, cause), delivered = cause.payments.size() - votes;
    if (votes == 0) return;
    if (delivered > 0) words.setRemark(counted(delivered, Causes::tr("1 payment is decided; delivery is retried within seconds."), Causes::tr("%1 payments are decided; delivery is retried within seconds.")));
    else words.steps = {{Causes::tr("Resolve"), QString::fromLatin1(settle_at_desk)}};  // to ask again brings no vote
}

// Indoubt cannot act inside a user's service or database, so these causes need other advice there.
void fillExternal(CauseDraft& words, const view::View& view, const view::Cause& cause, const QString& id, const QString& since) {
    using Kind = view::Cause::Kind;
    const auto first = cause.payments.empty() ? nullptr : view.find(cause.payments.front());
    const view::Branch* branch = first ? first->branch(cause.node) : nullptr;
    const Text reported = branch ? branch->accounts_wait : Text();
    if (cause.kind == Kind::external_accounts) {
        const Text& outage = view.node(cause.node)->accounts_problem;
        words.detail = localized(outage.empty() ? reported : outage);
        words.steps = {{Causes::tr("Check the store..."), QStringLiteral("node.store.") + id}};
        if (cause.repaired_hlc) words.title = Causes::tr("%1 retrying since %2").arg(id, since);
        if (!outage.empty() && cause.payments.empty()) words.size = words.allSize = Causes::tr("new payments with %1 fail").arg(id);
    } else if (cause.kind == Kind::lock_wait && branch && branch->waits_for.empty()) {
        words.detail = localized(reported);
    } else if (cause.kind == Kind::heuristic && view::ended_externally(view, cause)) {
        words.title = Causes::tr("Ended outside Indoubt at %1").arg(id);
    }
}

// Names nodes and cut links: "node E and the link between D and T".
QString dependenciesText(const view::View& view, const std::vector<std::string>& names) {
    const auto cuts = view.cuts();
    QStringList parts;
    for (const auto& name : names) {
        const auto cut = std::ranges::find(cuts, name, [](const view::CutLink& link) { return view::text(link); });
        if (cut == cuts.end()) parts << Causes::tr("node %1").arg(qs(name));
        else parts << (cut->bidirectional ? Causes::tr("the link between %1 and %2") : Causes::tr("the link from %1 to %2")).arg(qs(cut->from.name()), qs(cut->to.name()));
    }
    const QString last = parts.takeLast();
    return parts.isEmpty() ? last : Causes::tr("%1 and %2").arg(listed(parts), last);
}

// What nothing waits for any more is still listed for a while. It says since when it is over and when it goes, and asks for nothing.
void fillOver(CauseDraft& words, const view::Cause& cause, const QString& id, const QString& since, const QString& leaves) {
    using Kind = view::Cause::Kind;
    words.glyph = cause.in_time || view::root(cause.kind) != Kind::no_answer ? theme::Glyph::Check : theme::Glyph::Undetermined;
    words.title = cause.kind == Kind::lock_wait ? Causes::tr("No lock waits since %1").arg(since)
                  : cause.in_time               ? Causes::tr("%1 responsive again since %2").arg(id, since)
                                                : Causes::tr("No payments waiting for %1 since %2").arg(id, since);
    words.setRemark(Causes::tr("This entry will be removed at %1.").arg(leaves));
    words.steps.clear();
}

}  // namespace

Advice adviceOf(const view::View& view, const view::Transaction& t, const std::string& actor) {
    if (!t.open()) return Advice::None;
    const batch::Judgement judged = batch::judge(view, t, {std::nullopt, actor});
    if (judged.left == batch::Left::out_of_reach) return Advice::OutOfReach;
    if (judged.left == batch::Left::claimed) return Advice::Claimed;
    if (judged.left == batch::Left::other) return Advice::OneByOne;
    switch (judged.verdict) {
        case commit::Verdict::safe_to_commit: return Advice::SafeToCommit;
        case commit::Verdict::safe_to_roll_back: return Advice::SafeToRollBack;
        case commit::Verdict::safe_once_fenced: return Advice::SafeAfterOneStep;
        case commit::Verdict::undetermined: return Advice::Undetermined;
        case commit::Verdict::settled: return Advice::Settling;
    }
    return Advice::None;
}

QString adviceWord(Advice advice) {
    switch (advice) {
        case Advice::None: return {};
        case Advice::Settling: return Causes::tr("finished", "a payment");
        case Advice::SafeToCommit: return Causes::tr("safe to commit");
        case Advice::SafeToRollBack: return Causes::tr("safe to roll back");
        case Advice::SafeAfterOneStep: return Causes::tr("safe after one step");
        case Advice::Undetermined: return Causes::tr("outcome unknown");
        case Advice::OutOfReach: return Causes::tr("awaiting a response");
        case Advice::Claimed: return Causes::tr("claimed");
        case Advice::OneByOne: return Causes::tr("review individually");
    }
    return {};
}

QString adviceWord(const view::View& view, const view::Transaction& transaction, const std::string& actor) {
    const auto advice = adviceOf(view, transaction, actor);
    if (advice == Advice::None || advice::forced_against(view, transaction).branches.empty()) return adviceWord(advice);
    if (view::ended_externally(transaction)) return Causes::tr("damage: ended outside Indoubt");
    return Causes::tr("damage: forced outcome contradicts decision");
}

// Forced outcomes at a node are one cause for as long as any is listed. Its id tells since when the first of them is, and changes when somebody
// forgets that one: whoever has opened the cause would find it no more.
QString keyOf(const view::Cause& cause) {
    const bool forced = cause.kind == view::Cause::Kind::heuristic || cause.kind == view::Cause::Kind::damage;
    return qs(forced ? cause.place() : cause.id());
}

static std::unordered_set<base::Xid, base::IdHash> paymentsIn(const std::vector<view::Cause>& causes) {
    std::unordered_set<base::Xid, base::IdHash> payments;
    for (const auto& cause : causes) payments.insert(cause.payments.begin(), cause.payments.end());
    return payments;
}

std::size_t heldUp(const std::vector<view::Cause>& causes) { return paymentsIn(causes).size(); }

QString countedText(const std::vector<view::Cause>& causes, std::size_t stuck) {
    const auto lasting = std::count_if(causes.begin(), causes.end(), [](const view::Cause& cause) { return !cause.over(); });
    if (lasting == 0) return Causes::tr("resolved", "all causes that are listed");
    const QString number = counted(static_cast<std::uint64_t>(lasting), Causes::tr("1 cause"), Causes::tr("%1 causes"));
    if (causes.size() < 2) return number;
    // A payment that is listed only for a forced outcome is not stuck.
    std::vector<view::Cause> blocking;
    for (const view::Cause& cause : causes)
        if (cause.kind != view::Cause::Kind::heuristic && cause.kind != view::Cause::Kind::damage) blocking.push_back(cause);
    const std::size_t forced = heldUp(causes) - heldUp(blocking);
    if (stuck > 0 && forced > 0) return Causes::tr("%1 stuck, %2 to review").arg(countText(stuck), countText(forced));
    if (stuck + forced == 0) return number;
    return Causes::tr("%1, %2", "payments in all, causes")
        .arg(counted(stuck + forced, Causes::tr("1 payment"), Causes::tr("%1 payments")), number);
}

QString beginText(view::CauseBegin begin, const QString& time) {
    if (begin == view::CauseBegin::not_known) return Causes::tr("an unknown time", "since");
    return begin == view::CauseBegin::known ? time : Causes::tr("%1 or earlier", "a time").arg(time);
}

static CauseDraft wordsWith(const view::View& view, const view::Cause& cause, const batch::Prospects& prospects, std::int64_t nowHlc, const Session& session) {
    using Kind = view::Cause::Kind;
    CauseDraft words;
    const QString id = qs(cause.node.name()), peer = qs(cause.peer.name());
    const std::int64_t from = cause.repaired_hlc ? cause.repaired_hlc : cause.since_hlc;
    const view::CauseBegin begin = cause.repaired_hlc ? view::CauseBegin::known : view.begin_of(cause);
    const QString since = beginText(begin, timeText(from, session.zone(), Precision::Seconds));
    const std::int64_t age = std::max<std::int64_t>(nowHlc - from, 0);
    words.key = keyOf(cause);
    // It ticks in seconds; after a minute those only take the room of the cause's name.
    const std::int64_t second = 1'000'000'000, tick = age < 60 * second ? second : 60 * second;
    words.age = ageText(age < second ? age : age / tick * tick);
    constexpr std::int64_t hour = 3600;
    words.longestAge = ageText((age < hour * second ? hour - 60 : 24 * hour - 60) * second);
    if (begin == view::CauseBegin::or_earlier)
        for (QString* text : {&words.age, &words.longestAge}) *text += u'+';
    if (begin == view::CauseBegin::not_known) words.age = words.longestAge = QStringLiteral("?");
    const bool besides = view::waited_for_besides(view, cause, nowHlc);
    words.size = besides ? Causes::tr("affected payments are listed under other causes")
                 : cause.payments.empty() ? Causes::tr("no payments waiting")
                 : cause.kind == Kind::damage && !cause.held_minor.empty() ? Causes::tr("%1, %2 at risk").arg(payments(cause.payments.size()), amountsText(cause.held_minor))
                 : cause.kind == Kind::heuristic && cause.held_minor.empty() ? payments(cause.payments.size())  // over: it waits for a person
                 : cause.held_minor.empty() ? (cause.payments.size() == 1 ? Causes::tr("1 payment waiting") : Causes::tr("%1 waiting").arg(payments(cause.payments.size())))
                                            : Causes::tr("%1, %2 on hold").arg(payments(cause.payments.size()), amountsText(cause.held_minor));
    const bool turnsAway = view::turns_payments_away(view, cause);
    if (turnsAway && !besides && cause.payments.empty()) words.size = Causes::tr("new payments are rejected");
    else if (turnsAway) words.allSize = Causes::tr("%1; new payments are rejected", "how many payments wait").arg(words.size);
    if (words.allSize.isEmpty()) words.allSize = words.size;
    const bool awaitsClosing = cause.kind == Kind::heuristic && cause.held_minor.empty();
    if (cause.first_due_ns && !awaitsClosing) words.due = Causes::tr("earliest due %1").arg(dueText(cause.first_due_ns, nowHlc, session.zone()));
    // Its log entry says what the rule read when it began to ring. The rule's own row says what it reads now.
    const QString read = Causes::tr("%1, at %2", "what an alert rule read, and when").arg(localized(cause.said), since);
    QString sentence = cause.kind == Kind::rule ? Causes::tr("%1: %2").arg(ruleTitle(cause.rule), read) : localized(view::text(view, cause));
    const bool builtIn = !rules::built_in_name(cause.rule).subject.empty();
    if (builtIn) sentence = read;
    if (!sentence.isEmpty() && (cause.kind != Kind::rule || builtIn)) sentence[0] = sentence[0].toUpper();  // a rule's name stays as it was typed
    words.sentence = cause.over() ? Causes::tr("%1, since %2.", "what is over, since when").arg(sentence, since) : Causes::tr("%1 (%2).", "what is wrong, for how long").arg(sentence, begin == view::CauseBegin::not_known ? Causes::tr("start time unknown") : words.age);
    words.detail = prospectsText(prospects);
    words.setRemark(remarkOn(prospects), CauseDraft::Remark::Prospects);
    if (words.remark.isEmpty()) words.setRemark(Causes::tr("No forced outcome is needed."), CauseDraft::Remark::NothingToForce);
    const SafeStep heal{Causes::tr("Remove faults"), QStringLiteral("fault.clear")};
    const SafeStep deliver{Causes::tr("Retry delivery"), QStringLiteral("cause.deliver")};
    const auto settle = [](const QString& label) { return QList<SafeStep>{{label, QString::fromLatin1(settle_at_desk)}}; };
    const auto retry = [](const QString& label) { return SafeStep{label, QStringLiteral("cause.retry")}; };
    switch (cause.kind) {
        case Kind::node_down:
            words.glyph = theme::Glyph::Crash;
            words.title = Causes::tr("%1 down since %2").arg(id, since);
            fillDown(words, view, cause, id);
            break;
        case Kind::node_suspended:
            words.glyph = theme::Glyph::Suspended;
            words.title = Causes::tr("%1 suspended since %2").arg(id, since);
            words.steps = {{Causes::tr("Resume %1").arg(id), QStringLiteral("node.resume.") + id}};
            break;
        case Kind::node_unreachable:
            words.glyph = theme::Glyph::Partition;
            words.title = Causes::tr("%1 unreachable since %2").arg(id, since);
            words.setRemark(Causes::tr("%1 may still be running.").arg(id));
            break;
        case Kind::external_accounts:
            words.glyph = theme::Glyph::Partition;
            words.title = Causes::tr("%1 accounts failing since %2").arg(id, since);
            words.setRemark(Causes::tr("%1 retries automatically.").arg(id));
            break;
        case Kind::no_answer:
            words.glyph = theme::Glyph::Undetermined;
            words.title = cause.late ? Causes::tr("%1 slow since %2").arg(id, since) : Causes::tr("%1 not responding since %2").arg(id, since);
            words.steps = {retry(Causes::tr("Query %1 again").arg(id))};
            if (cause.said.empty() || !cause.payments.empty()) break;
            words.size = words.allSize = localized(cause.said);  // nobody is stuck, and each payment takes long
            words.setRemark({});
            words.steps.clear();
            break;
        case Kind::held_message:
            words.glyph = theme::Glyph::HeldBack;
            words.title = Causes::tr("Message held since %1").arg(since);
            // Of a payment that is as good as decided, the coordinator collects no votes any more.
            if (prospects.safe < cause.payments.size()) words.setRemark(Causes::tr("Or abort at the coordinator while it is collecting "
                                                                                   "votes."));
            words.steps = {heal};
            break;
        case Kind::cut_link:
            words.glyph = theme::Glyph::Partition;
            words.title = (cause.bidirectional ? Causes::tr("Link %1 - %2 cut since %3") : Causes::tr("Link %1 → %2 cut since %3")).arg(id, peer, since);
            words.steps = {heal};
            if (!prospects.deliver_first()) {
                // Some can be ended at once, others need another step: the selection has a button for each.
                if (prospects.deliverable > 0) words.steps << settle(Causes::tr("Resolve"));
                break;
            }
            words.setRemark(Causes::tr("Decisions can also be delivered without the link."));
            words.steps << SafeStep{Causes::tr("Deliver"), deliver.command};
            break;
        case Kind::lock_wait:
            words.glyph = theme::Glyph::Lock;
            words.title = Causes::tr("Waiting for a lock since %1").arg(since);
            words.setRemark({});
            break;
        case Kind::not_delivered:
            words.glyph = theme::Glyph::Committing;
            words.title = cause.late ? Causes::tr("%1 slow since %2").arg(id, since) : Causes::tr("Not delivered to %1 since %2").arg(id, since);
            words.setRemark(Causes::tr("This does not force an outcome."));
            words.steps = {deliver};
            if (!cause.late && view::lacks_votes(view, cause)) fillLost(words, cause, id, since);
            break;
        case Kind::heuristic:
            words.glyph = theme::Glyph::Heuristic;
            words.title = Causes::tr("Forced outcomes since %1").arg(since);
            words.setRemark({});
            words.detail.clear();  // each is looked at by itself
            words.steps = settle(Causes::tr("Review"));
            break;
        case Kind::damage:
            words.glyph = theme::Glyph::Damage;
            words.title = Causes::tr("Heuristic damage since %1").arg(since);
            words.setRemark({});
            words.detail.clear();
            words.steps = settle(Causes::tr("Resolve"));
            if (const auto damaged = cause.payments.empty() ? nullptr : view.find(cause.payments.front()); damaged && damaged->forced_open() && !damaged->damage_open()) {
                words.steps = settle(Causes::tr("Review"));
            }
            break;
        case Kind::lost_records:
            words.glyph = theme::Glyph::Undetermined;
            words.title = Causes::tr("Log records lost at %1").arg(id);
            words.setRemark({});
            words.steps = settle(Causes::tr("Resolve"));
            break;
        case Kind::not_known:
            words.glyph = theme::Glyph::Undetermined;
            words.title = (cause.said.empty() ? Causes::tr("Unknown cause since %1") : Causes::tr("Payments slow since %1")).arg(since);
            words.setRemark({});
            break;
        case Kind::rule:
            words.glyph = theme::Glyph::Bell;
            words.title = Causes::tr("%1 since %2", "an alert rule by its name, and when it started firing").arg(ruleTitle(cause.rule), since);
            words.size = read;
            words.setRemark({});
            words.steps = {SafeStep{Causes::tr("List payments"), {}}, SafeStep{Causes::tr("Open rule"), QStringLiteral("watch.rules")}};
            if (cause.rule == events::arrears_alert_rule) words.steps.pop_back();  // It has no rule to open.
            if (builtIn) {
                words.title = sentence;
                words.steps = {SafeStep{Causes::tr("Open alerts"), QStringLiteral("watch.alerts")}};
            }
            if (const base::NodeId drained = rules::drained_node(cause.rule); !drained.empty() && !view.is_away(drained))
                words.steps = {SafeStep{Causes::tr("Resume %1").arg(qs(drained.name())), QStringLiteral("node.resume.") + qs(drained.name())}};
            if (view::reports_failed_requests(cause)) {  // Its text has the figures of the moment when it fired.
                words.title = (rules::only_warns(cause) ? Causes::tr("Insufficient funds since %1") : Causes::tr("Requests failing since %1")).arg(since);
                words.steps = {SafeStep{Causes::tr("List payments"), {}}};
            }
            if (events::is_subscription_alert(cause.rule)) {
                words.steps = {SafeStep{Causes::tr("Open subscriptions"), QStringLiteral("watch.subscriptions")}};
            }
            break;
    }
    const batch::NextStep next = batch::next_step(view, cause);
    words.best = next.is_wait || next.text.empty() ? localized(next.text) : Causes::tr("Next step: %1.").arg(localized(next.text));
    const auto faults = view::faults_behind(view, cause);
    if (cause.kind == Kind::not_known && !faults.empty()) words.title = Causes::tr("Injected fault since %1").arg(since);
    if (cause.over()) {
        fillOver(words, cause, id, since, timeText(cause.leaves_hlc, session.zone(), Precision::Seconds));
    } else if (cause.repaired_hlc) {
        words.glyph = theme::Glyph::Restart;
        words.title = cause.kind == Kind::cut_link ? Causes::tr("Link %1 - %2 restored at %3").arg(id, peer, since) : Causes::tr("%1 up again since %2").arg(id, since);
        if (cause.kind == Kind::node_unreachable) words.title = Causes::tr("%1 reachable again since %2").arg(id, since);
        words.setRemark({});
        words.steps = {retry(Causes::tr("Retry now"))};
        fillWhole(words, view, cause);
    } else {
        fillDiagnosis(words, view, cause, id, since);
    }
    if (!cause.over() && view::is_external(view, cause.node)) fillExternal(words, view, cause, id, since);
    if (!faults.empty()) fillFaults(words, cause, faults);
    if (words.nothingToForce())
        if (const auto asked = std::count_if(cause.payments.begin(), cause.payments.end(), [&](const base::Xid& xid) {
                const auto payment = view.find(xid);
                return payment && payment->to_approve();
            }))
            words.setRemark(counted(static_cast<std::uint64_t>(asked), Causes::tr("1 request to force an outcome is awaiting approval."),
                                    Causes::tr("%1 requests to force an outcome are awaiting approval.")));
    const auto others = view::waits_besides(view, cause);
    if (others.payments > 0) {
        const QString all = dependenciesText(view, others.names);
        const QString too = others.payments == 1 ? Causes::tr("1 payment also needs %1.").arg(all)
                                                 : Causes::tr("%1 payments also need %2.").arg(countText(others.payments), all);
        const bool usual = words.remark.isEmpty() || words.nothingToForce();
        words.setRemark(usual ? too : words.remark + u' ' + too);
    }
    if (!cause.payments.empty()) words.steps << SafeStep{words.steps.size() > 1 || cause.repaired_hlc ? Causes::tr("List") : Causes::tr("List payments"), {}};  // three have to fit
    words.remark = withSentenceSpacing(words.remark);
    words.spare = (faults.empty() || cause.kind == Kind::cut_link || cause.kind == Kind::held_message) && others.payments == 0 && (words.nothingToForce() || (cause.kind != Kind::node_down && words.remarkKind == CauseDraft::Remark::Specific));
    return words;
}

CauseWords wordsOf(const view::View& view, const view::Cause& cause, std::int64_t nowHlc, const Session& session) {
    return wordsWith(view, cause, batch::prospects_of(view, cause.payments, session.actor()), nowHlc, session);
}

CauseWords headOf(const view::View& view, const view::Cause& cause, std::int64_t nowHlc, const Session& session) {
    return wordsWith(view, cause, {}, nowHlc, session);
}

}  // namespace indoubt::console::feed
