// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/log/facts.h"

#include <QCoreApplication>
#include <QMap>

#include "events/notes.h"
#include "events/replication.h"
#include "events/visit_payload.h"
#include "feed/text/reasons.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "view/fold/retries.h"
#include "view/fold/causes/rejections.h"
#include "view/fold/view.h"

namespace indoubt::console::log {
namespace {

using events::EventKind;
using feed::countText;
using feed::localized;
using feed::qs;
using theme::Glyph;

struct Words {
    Q_DECLARE_TR_FUNCTIONS(Facts)
};
feed::Zone zoneOf(const feed::Session* session) { return session ? session->zone() : feed::Zone::Utc; }
QString id(base::NodeId node) { return qs(node.name()); }

QString forPeople(const events::Event& event) {
    const Text& text = event.note()->text;
    if (event.kind == EventKind::fault_on || event.kind == EventKind::fault_off) return localized(base::fault_rule(text.english()));
    if (event.kind == EventKind::answer && !text.empty())  // The commit path stores these two words without ids.
        return localized(event.topic() == events::NoteTopic::applied ? msg("applied") : msg("decided"));
    return localized(text);
}

template <class Enum>
QString termText(Enum value) {
    return localized(base::term(events::word(value)));
}

QString account(const std::string& text, const feed::Session* session) {
    return session ? feed::accountText(text, *session) : qs(events::mask_account(text));
}

// Collects the lines of one event.
class Lines {
  public:
    Lines(const events::Event& event, const FactContext& context) : e(event), c(context) {}

    QList<Fact> run() {
        identity();
        events::visit_payload(e, base::Overloaded{[this](const events::Record& r) { record(r); },
                                                  [this](const events::Message& m) { message(m); },
                                                  [this](const events::Note& n) { note(n); }, [](std::monostate) {}});
        leadsTo();
        return std::move(out);
    }

  private:
    void heading(const QString& name, const QString& value, bool closed = false) {
        Fact& fact = row(name, value);
        fact.heading = true;
        fact.closed = closed;
    }
    Fact& row(const QString& name, const QString& value, const QString& path = {}, const QString& filter = {}) {
        return out.emplace_back(Fact{name, value, path, {}, filter});
    }
    void rowIf(const QString& name, const QString& value, const QString& path = {}, const QString& filter = {}) {
        if (!value.isEmpty()) row(name, value, path, filter);
    }

    QString nodeText(base::NodeId node) const {
        const view::NodeRow* known = c.view ? c.view->node(node) : nullptr;
        return known && !known->title.empty() ? Words::tr("%1, %2").arg(id(node), localized(events::stored_name(known->title))) : id(node);
    }
    QString eventText(const events::EventRef& ref) const {
        const QString number = c.number ? c.number(ref) : QString(), title = c.title ? c.title(ref) : QString();
        if (title.isEmpty()) return Words::tr("%1 event %2, not traced").arg(id(ref.node), countText(ref.seq));
        return number.isEmpty() ? title : number + QLatin1Char(' ') + title;
    }

    void identity() {
        if (c.short_identity)
            heading(Words::tr("Event %1, %2").arg((c.number ? c.number(e.ref()) : QString()).remove(QLatin1Char('#')), titleText(e)), {});
        else
            heading(Words::tr("Event"), Words::tr("%1 at %2").arg(titleText(e), id(e.node)));
        row(Words::tr("node"), Words::tr("%1, incarnation %2").arg(nodeText(e.node), QString::number(e.incarnation)), QStringLiteral("node"),
            QStringLiteral("node:") + id(e.node));
        QString order = Words::tr("seq %1").arg(countText(e.seq));
        if (e.lsn) order += Words::tr(", record %1").arg(countText(e.lsn));
        row(Words::tr("position"), order, QStringLiteral("seq"));
        row(Words::tr("time"),
            Words::tr("%1 %2, %3's clock").arg(hybridText(e.at_ns, zoneOf(c.session)), feed::offsetText(e.at_ns, zoneOf(c.session)), id(e.node)),
            QStringLiteral("at_ns"));
        const std::int64_t off = e.at_ns - e.hlc;
        if (std::abs(off) >= 1'000'000)
            row(Words::tr("hybrid time"),
                Words::tr("%1, so %2's clock is %3 %4")
                    .arg(hybridText(e.hlc, zoneOf(c.session)), id(e.node), feed::ageText(std::abs(off)),
                         off > 0 ? Words::tr("ahead") : Words::tr("behind")),
                QStringLiteral("hlc"));
        for (std::size_t i = 0; i < e.causes.size(); ++i)
            row(e.causes.size() == 1 ? Words::tr("cause")
                : i == 0             ? Words::tr("causes")
                                     : QString(),
                eventText(e.causes[i]), QStringLiteral("causes[%1]").arg(i))
                .link = e.causes[i];
        if (!e.xid.empty()) {
            const bool branch = e.node != e.xid.coordinator;
            row(Words::tr("XID"),
                branch ? Words::tr("%1, branch of %2").arg(qs(e.xid.short_text()), id(e.node))
                       : Words::tr("%1, at its coordinator").arg(qs(e.xid.short_text())),
                QStringLiteral("xid"), QStringLiteral("xid:") + qs(e.xid.text()));
        }
        if (e.fault != 0) row(Words::tr("fault"), Words::tr("rule %1 triggered").arg(e.fault), QStringLiteral("fault"));
        if (!e.peer.empty()) row(Words::tr("peer"), nodeText(e.peer), QStringLiteral("peer"));
    }

    void refusal(events::Refusal value, const QString& at) {
        if (value != events::Refusal::none) row(Words::tr("reason"), termText(value), at + QStringLiteral(".refusal"));
    }
    void heuristic(events::Heuristic value, const QString& at) {
        if (value != events::Heuristic::none) row(Words::tr("heuristic"), termText(value), at + QStringLiteral(".heuristic"));
    }

    void enrolled(const std::vector<events::Enrolled>& list, const QString& path) {
        QStringList names;
        for (const events::Enrolled& one : list)
            names << Words::tr("%1 %2").arg(id(one.node), one.updater ? Words::tr("updater") : Words::tr("reader"));
        rowIf(Words::tr("participants"), feed::listed(names), path);
    }

    void payment(const events::PaymentPtr& p, const QString& path) {
        if (!p) return;
        QString refs = qs(events::best_reference(*p));
        if (!p->refs.end_to_end_id.empty() && p->refs.end_to_end_id != p->refs.reference)
            refs += Words::tr(", e2e %1").arg(qs(p->refs.end_to_end_id));
        row(Words::tr("payment"), refs, path, feed::filterTerm("ref", events::best_reference(*p)));
        if (p->amount.minor)
            row(Words::tr("amount"), feed::amountText(p->amount.minor, p->amount.currency), path + QStringLiteral(".amount"));
        if (!p->debtor.name.empty() || !p->creditor.name.empty())
            row(Words::tr("parties"), Words::tr("%1 → %2").arg(qs(p->debtor.name), qs(p->creditor.name)), path + QStringLiteral(".debtor"));
        for (std::size_t i = 0; i < p->legs.size(); ++i) {
            const events::Leg& leg = p->legs[i];
            const bool takes = events::takes(leg.kind);
            row(Words::tr("leg"),
                Words::tr("%1 %2 %3 %4 at %5")
                    .arg(termText(leg.kind), feed::amountText(leg.amount.minor, leg.amount.currency),
                         takes ? Words::tr("from") : Words::tr("to"), account(leg.account, c.session), id(leg.node)),
                path + QStringLiteral(".legs[%1]").arg(i));
        }
        rowIf(Words::tr("remark"), localized(p->remark), path + QStringLiteral(".remark"));
    }

    void order(const events::OperatorNote& written, const QString& path) {
        const events::OperatorNote o = events::as_given(written);
        row(Words::tr("operator"), feed::actorText(o.facts, o.actor), path, feed::filterTerm("by", o.actor));
        rowIf(Words::tr("action"), localized(o.action), path + QStringLiteral(".action"));
        rowIf(Words::tr("reason"), feed::reasonText(o.facts, o.reason), path + QStringLiteral(".reason"));
        rowIf(Words::tr("ticket"), qs(o.ticket), path + QStringLiteral(".ticket"));
    }

    void record(const events::Record& r) {
        const QString at = QStringLiteral("record");
        heading(Words::tr("Record"),
                Words::tr("%1, %2").arg(qs(events::word(r)), r.forced ? Words::tr("forced") : Words::tr("lazy: written with the next batch")));
        if (e.lsn) row(Words::tr("number"), Words::tr("%1 in %2's log").arg(countText(e.lsn), id(e.node)), QStringLiteral("lsn"));
        payment(r.payment, at + QStringLiteral(".payment"));
        enrolled(r.enrolled, at + QStringLiteral(".enrolled"));
        if (r.outcome != events::Outcome::none) row(Words::tr("outcome"), qs(events::word(r.outcome)), at + QStringLiteral(".outcome"));
        refusal(r.refusal, at);
        rowIf(Words::tr("description"), localized(r.text), at + QStringLiteral(".text"));
        heuristic(r.heuristic, at);
        rowIf(Words::tr("key"), qs(r.idempotency_key), at + QStringLiteral(".idempotency_key"));
        if (r.proof_lsn)
            row(Words::tr("proof"), Words::tr("record %1 of %2").arg(countText(r.proof_lsn), id(e.xid.coordinator)),
                at + QStringLiteral(".proof_lsn"));
        if (r.order) order(*r.order, at + QStringLiteral(".order"));
        if (r.kind == events::RecordKind::incarnation)
            row(Words::tr("incarnation"), QString::number(r.incarnation), at + QStringLiteral(".incarnation"));
        if (r.shape)
            row(Words::tr("cluster"),
                feed::listed({localized(events::stored_name(r.shape->name)), localized(base::term(r.shape->environment)), feed::counted(r.shape->members.size(), Words::tr("1 node"), Words::tr("%1 nodes"))}),
                at + QStringLiteral(".shape"));
        if (!r.accounts.empty()) {
            row(Words::tr("accounts"), countText(r.accounts.size()), at + QStringLiteral(".accounts"));
            constexpr std::size_t shown = 20;
            for (std::size_t i = 0; i < std::min(shown, r.accounts.size()); ++i) {
                const events::AccountLine& line = r.accounts[i];
                if (r.kind == events::RecordKind::account_set) {  // it has no balance
                    row({}, account(line.name(), c.session), at + QStringLiteral(".accounts[%1]").arg(i));
                    row(Words::tr("debits"), line.alone ? Words::tr("one at a time") : Words::tr("concurrent while funds suffice"), at + QStringLiteral(".accounts[%1].alone").arg(i));
                    continue;
                }
                row({},
                    Words::tr("%1 %2 %3")
                        .arg(account(line.account, c.session), qs(line.holder), feed::amountText(line.posted_minor, line.currency)),
                    at + QStringLiteral(".accounts[%1]").arg(i));
            }
            if (r.accounts.size() > shown) row({}, Words::tr("and %1 more").arg(countText(r.accounts.size() - shown)));
        }
        if (!r.bytes.empty()) row(Words::tr("bytes"), countText(r.bytes.size()), at + QStringLiteral(".bytes"));
    }

    void message(const events::Message& m) {
        const QString at = QStringLiteral("message");
        heading(Words::tr("Message"),
                Words::tr("%1, %2 to %3%4")
                    .arg(qs(events::word(m.kind)), id(m.from), id(m.to), m.repeat ? Words::tr(", resent") : QString()));
        payment(m.payment, at + QStringLiteral(".payment"));
        enrolled(m.enrolled, at + QStringLiteral(".enrolled"));
        if (m.kind == events::MessageKind::prepare)
            row(Words::tr("protocol"), qs(m.protocol.name) + (m.protocol.cooperative ? Words::tr(", cooperative termination") : QString()),
                at + QStringLiteral(".protocol"));
        refusal(m.refusal, at);
        rowIf(Words::tr("description"), localized(m.text), at + QStringLiteral(".text"));
        if (m.proof_lsn)
            row(Words::tr("proves"), Words::tr("record %1 of %2").arg(countText(m.proof_lsn), id(m.from)),
                at + QStringLiteral(".proof_lsn"));
        if (m.presumed && m.kind != events::MessageKind::ack)
            row(Words::tr("presumed"), Words::tr("no record of the transaction: presumed abort"), at + QStringLiteral(".presumed"));
        if (m.knowledge != events::Knowledge::unknown)
            row(Words::tr("known state"), termText(m.knowledge), at + QStringLiteral(".knowledge"));
        heuristic(m.heuristic, at);
        if (m.to_incarnation)
            row(Words::tr("recipient"), Words::tr("incarnation %1 of %2").arg(m.to_incarnation).arg(id(m.to)),
                at + QStringLiteral(".to_incarnation"));
        if (e.kind == EventKind::drop || e.kind == EventKind::hold)
            row(Words::tr("failure model"), e.kind == EventKind::drop ? Words::tr("message loss, tolerated") : Words::tr("message delay, tolerated"));
    }

    void note(const events::Note& n) {
        const QString at = QStringLiteral("note");
        const qsizetype before = out.size();
        heading(Words::tr("Note"), {});
        rowIf(Words::tr("description"), forPeople(e), at + QStringLiteral(".text"));
        if (!n.account.empty())
            row(Words::tr("account"), account(n.account, c.session), at + QStringLiteral(".account"),
                feed::filterTerm("account", n.account));
        if (!n.amount.currency.empty())
            row(Words::tr("amount"), feed::amountText(n.amount.minor, n.amount.currency, e.kind == EventKind::apply),
                at + QStringLiteral(".amount"));
        if (n.topic == events::NoteTopic::external_account)
            row(Words::tr("balance"), Words::tr("kept in external accounts"), at + QStringLiteral(".topic"));
        else if (e.kind == EventKind::apply)
            row(Words::tr("balance"), feed::amountText(n.balance_minor, n.amount.currency), at + QStringLiteral(".balance_minor"));
        if (n.held_minor) row(Words::tr("on hold"), feed::amountText(n.held_minor, n.amount.currency), at + QStringLiteral(".held_minor"));
        if (n.vote != events::Vote::none) row(Words::tr("vote"), qs(events::word(n.vote)), at + QStringLiteral(".vote"));
        if (n.outcome != events::Outcome::none) row(Words::tr("outcome"), qs(events::word(n.outcome)), at + QStringLiteral(".outcome"));
        refusal(n.refusal, at);
        heuristic(n.heuristic, at);
        if (!n.other.empty())
            row(Words::tr("behind"), qs(n.other.short_text()), at + QStringLiteral(".other"),
                QStringLiteral("xid:") + qs(n.other.text()));
        for (std::size_t i = 1; i < n.others.size(); ++i)
            row({}, qs(n.others[i].short_text()), at + QStringLiteral(".others[%1]").arg(i), QStringLiteral("xid:") + qs(n.others[i].text()));
        if (n.count)
            row(e.kind == EventKind::restart ? Words::tr("records replayed")
                : e.kind == EventKind::sync  ? Words::tr("records")
                                             : Words::tr("count"),
                countText(n.count), at + QStringLiteral(".count"));
        if (n.duration_ns) row(Words::tr("duration"), feed::ageText(n.duration_ns), at + QStringLiteral(".duration_ns"));
        payment(n.payment, at + QStringLiteral(".payment"));
        enrolled(n.enrolled, at + QStringLiteral(".enrolled"));
        if (n.order) order(*n.order, at + QStringLiteral(".order"));
        if (out.size() == before + 1) out.removeLast();
    }

    void leadsTo() {
        if (c.effects.empty()) return;
        heading(Words::tr("Effects"), c.effects.size() == 1 ? Words::tr("1 event") : Words::tr("%1 events").arg(c.effects.size()),
                !c.short_identity && c.effects.size() > 6);
        for (const events::EventRef& effect : c.effects) row(id(effect.node), eventText(effect)).link = effect;
    }

    const events::Event& e;
    const FactContext& c;
    QList<Fact> out;
};

}  // namespace

QList<Fact> factsOf(const events::Event& event, const FactContext& context) { return Lines(event, context).run(); }

QString titleText(const events::Event& event) { return localized(events::title(event)); }

// The kind and what it is about; free text stands in the column beside it.
QString kindText(const events::Event& event) {
    if (const auto payments = view::turned_away(event))  // as reports have it
        return localized(payments == 1 ? msg("rejected 1 payment") : msg("rejected %1 payments", payments));
    QString title = localized(events::short_title(event));
    return events::of_group(event) ? title.remove(QStringLiteral("RAFT-")) : title;  // the column is narrow
}

QString causalOrderText() { return Words::tr("Events are in causal order: each follows its causes."); }

QString hybridText(std::int64_t hlc, feed::Zone zone) {
    return feed::timeText(hlc, zone) + QStringLiteral(".%1").arg(hlc / 1000 % 1000, 3, 10, QLatin1Char('0'));
}

QString onDiskText(const events::Event& e) {
    switch (e.kind) {
        case EventKind::append:
            return e.durable ? Words::tr("forced, syncing") : e.record() && e.record()->forced ? Words::tr("forced, from the log") : Words::tr("lazy");
        case EventKind::durable:
            return Words::tr("forced");
        case EventKind::sync:
            if (!e.note()) return {};
            return e.note()->count == 1 ? Words::tr("1 record, %1").arg(feed::ageText(e.note()->duration_ns))
                                        : Words::tr("%1 records, %2").arg(e.note()->count).arg(feed::ageText(e.note()->duration_ns));
        default:
            return {};
    }
}

static QString byText(const events::OperatorNote& written) {
    const events::OperatorNote order = events::as_given(written);
    return order.reason.empty() ? Words::tr("by %1").arg(feed::actorText(order.facts, order.actor)) : Words::tr("by %1: %2").arg(feed::actorText(order.facts, order.actor), feed::reasonText(order.facts, order.reason));
}

QString detailText(const events::Event& e, const feed::Session* session) {
    QStringList parts;
    if (e.lsn && e.kind != EventKind::sync) parts << Words::tr("record %1").arg(countText(e.lsn));
    if (events::of_group(e))
        if (const Text says = events::raft_detail(e); !says.empty()) parts << QStringLiteral("Raft: ") + localized(says);
    const auto ofRecord = [&](const events::Record& r) {
        if (e.kind == EventKind::append && !r.forced) parts << Words::tr("with the next batch");
        if (!r.text.empty())
            parts << localized(r.text);
        else if (r.refusal != events::Refusal::none)
            parts << Words::tr("reason \"%1\"").arg(termText(r.refusal));
        if (!r.accounts.empty()) parts << feed::counted(r.accounts.size(), Words::tr("1 account"), Words::tr("%1 accounts"));
        if (r.order) parts << byText(*r.order);
    };
    const auto ofMessage = [&](const events::Message& m) {
        if (m.proof_lsn) parts << Words::tr("proves record %1 of %2").arg(countText(m.proof_lsn)).arg(id(m.from));
        if (m.presumed && m.kind != events::MessageKind::ack) parts << Words::tr("presumed");
        if (!m.text.empty())
            parts << Words::tr("reason \"%1\"").arg(localized(m.text));
        else if (m.refusal != events::Refusal::none)
            parts << Words::tr("reason \"%1\"").arg(termText(m.refusal));
        if (m.kind == events::MessageKind::prepare && m.to_incarnation) parts << Words::tr("for incarnation %1").arg(m.to_incarnation);
        if (m.repeat) parts << Words::tr("resent");
    };
    const auto ofNote = [&](const events::Note& n) {
        // Titles of ledger events name the account already, masked.
        const bool ledger = e.kind == EventKind::lock || e.kind == EventKind::unlock || e.kind == EventKind::wait ||
                            e.kind == EventKind::apply || e.kind == EventKind::undo;
        if (!n.account.empty() && !ledger) parts << account(n.account, session);
        if (!n.amount.currency.empty() && n.amount.minor && e.kind != EventKind::unlock)
            parts << feed::amountText(n.amount.minor, n.amount.currency, e.kind == EventKind::apply);
        if (e.kind == EventKind::apply && n.topic != events::NoteTopic::external_account) parts << Words::tr("balance %1").arg(feed::amountText(n.balance_minor, n.amount.currency));
        if (!n.other.empty()) parts << Words::tr("behind %1").arg(localized(events::text(events::lock_blockers(n))));
        if (!n.text.empty())
            parts << forPeople(e);
        else if (n.refusal != events::Refusal::none)
            parts << Words::tr("reason \"%1\"").arg(termText(n.refusal));
        if (e.kind == EventKind::restart && (n.text.empty() || n.count == 0)) parts << feed::counted(n.count, Words::tr("1 record replayed"), Words::tr("%1 records replayed"));
        if (e.kind == EventKind::gap) parts << (n.topic == events::NoteTopic::folded || !view::tried_again(e).empty() ? feed::counted(n.count, Words::tr("1 event"), Words::tr("%1 events")) : feed::counted(n.count, Words::tr("1 event missing"), Words::tr("%1 events missing")));
        if (e.kind == EventKind::vote && n.vote == events::Vote::yes) parts << Words::tr("in doubt once the record is on disk");
        if (n.order) parts << byText(*n.order);
    };
    events::visit_payload(e, base::Overloaded{ofRecord, ofMessage, ofNote, [](std::monostate) {}});
    return feed::listed(parts);
}

Glyph eventGlyph(const events::Event& e) {
    const events::Note* note = e.note();
    if (e.kind == EventKind::append) {
        if (!e.durable && e.record() && e.record()->forced) return Glyph::Durable;  // from a log: it is there
        return e.durable ? Glyph::Syncing : Glyph::LazyWrite;
    }
    if (e.kind == EventKind::vote) {
        if (note && note->vote == events::Vote::no) return Glyph::VoteNo;
        return note && note->vote == events::Vote::read_only ? Glyph::VoteReadOnly : Glyph::VoteYes;
    }
    if ((e.kind == EventKind::decide || e.kind == EventKind::answer) && note && note->outcome != events::Outcome::none)
        return note->outcome == events::Outcome::commit ? Glyph::Committed : Glyph::Aborted;
    static const QMap<EventKind, Glyph> glyphs{
        {EventKind::submit, Glyph::Play},
        {EventKind::resume, Glyph::Play},
        {EventKind::send, Glyph::Send},
        {EventKind::receive, Glyph::Receive},
        {EventKind::drop, Glyph::Lost},
        {EventKind::gap, Glyph::Lost},
        {EventKind::durable, Glyph::Durable},
        {EventKind::sync, Glyph::Durable},
        {EventKind::lock, Glyph::Lock},
        {EventKind::unlock, Glyph::Lock},
        {EventKind::wait, Glyph::Clock},
        {EventKind::timer, Glyph::Clock},
        {EventKind::crash, Glyph::Crash},
        {EventKind::restart, Glyph::Restart},
        {EventKind::fault_on, Glyph::FaultTag},
        {EventKind::fault_off, Glyph::FaultTag},
        {EventKind::order, Glyph::Person},
        {EventKind::approval, Glyph::Person},
        {EventKind::heuristic, Glyph::Heuristic},
        {EventKind::damage, Glyph::Damage},
        {EventKind::suspend, Glyph::Suspended},
        {EventKind::hold, Glyph::HeldBack},
        {EventKind::release, Glyph::HeldBack},
        {EventKind::ask, Glyph::Undetermined},
        {EventKind::end, Glyph::Check},
        {EventKind::refuse, Glyph::VoteNo},
    };
    return glyphs.value(e.kind, Glyph::Dot);  // every line has a sign: their words stand in one column
}

}  // namespace indoubt::console::log
