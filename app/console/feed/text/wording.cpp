// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/text/wording.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>
#include <QRegularExpression>
#include <algorithm>
#include <array>
#include <cmath>

#include "base/duration_text.h"
#include "base/shown_text.h"
#include "engine/commit/declared.h"
#include "engine/commit/machine.h"
#include "events/references.h"
#include "feed/text/localized.h"
#include "view/fold/view.h"
#include "view/queries/payment_status.h"

namespace indoubt::console::feed {

namespace {

constexpr std::int64_t ms_ns = 1'000'000, s_ns = 1'000'000'000;

struct Wording {
    Q_DECLARE_TR_FUNCTIONS(Wording)
};

QDateTime at(std::int64_t utcNs, Zone zone) {
    const auto utc = QDateTime::fromMSecsSinceEpoch(utcNs / ms_ns, Qt::UTC);
    return zone == Zone::Utc ? utc : utc.toLocalTime();
}

// Zones change on a quarter of an hour. A list asks this for every row it paints, and the system reads its zone anew each time.
std::int64_t offsetSeconds(std::int64_t utcSecond, Zone zone) {
    if (zone == Zone::Utc) return 0;
    struct Known { std::int64_t quarter = -1, offset = 0; };
    thread_local std::array<Known, 64> known;
    const std::int64_t quarter = utcSecond / 900;
    auto& one = known[static_cast<std::size_t>(quarter) % known.size()];
    if (one.quarter != quarter) one = {quarter, QDateTime::fromSecsSinceEpoch(utcSecond, Qt::LocalTime).offsetFromUtc()};
    return one.offset;
}

bool fromRightToLeft(const QString& text) {
    return std::any_of(text.begin(), text.end(), [](QChar c) {
        if (c.unicode() < 0x590) return false;
        return c.isSurrogate() ? c.unicode() == 0xd802 || c.unicode() == 0xd803 || c.unicode() == 0xd83a || c.unicode() == 0xd83b
                               : c.direction() == QChar::DirR || c.direction() == QChar::DirAL;
    });
}

}  // namespace

QString exact(std::string_view text) { return QString::fromUtf8(text.data(), static_cast<qsizetype>(text.size())); }

QString qs(std::string_view text) {
    if (std::all_of(text.begin(), text.end(), [](char c) { return c >= 0x20 && c < 0x7f; })) return QString::fromLatin1(text.data(), static_cast<qsizetype>(text.size()));
    const QString shown = exact(base::shown(text));
    return fromRightToLeft(shown) ? QChar(0x2068) + shown + QChar(0x2069) : shown;
}

QString filterTerm(const char* field, std::string_view value, QChar sign) {
    QString quoted = exact(value);
    quoted.replace(u'\\', QStringLiteral("\\\\")).replace(u'"', QStringLiteral("\\\""));
    static const QRegularExpression signs(QStringLiteral("[\\s\",()\\\\*]"));
    return QLatin1String(field) + sign + (value.empty() || quoted.contains(signs) ? u'"' + quoted + u'"' : quoted);
}

QString timeText(std::int64_t utcNs, Zone zone, Precision precision) {
    constexpr std::int64_t day = 86'400;
    const std::int64_t second = utcNs / s_ns, today = QDateTime::currentSecsSinceEpoch();
    const std::int64_t local = second + offsetSeconds(second, zone);
    if (utcNs >= 0 && local / day == (today + offsetSeconds(today, zone)) / day) {
        const auto two = [](QChar* to, std::int64_t value) {
            to[0] = QChar(u'0' + static_cast<char16_t>(value / 10));
            to[1] = QChar(u'0' + static_cast<char16_t>(value % 10));
        };
        QString clock(QStringLiteral("00:00:00.000"));
        QChar* to = clock.data();
        two(to, local % day / 3600);
        two(to + 3, local % 3600 / 60);
        two(to + 6, local % 60);
        const std::int64_t thousandths = utcNs % s_ns / ms_ns;
        to[9] = QChar(u'0' + static_cast<char16_t>(thousandths / 100));
        two(to + 10, thousandths % 100);
        clock.truncate(precision == Precision::Minutes ? 5 : precision == Precision::Seconds ? 8 : 12);
        return clock;
    }
    return momentText(utcNs, QDateTime::currentMSecsSinceEpoch() * ms_ns, zone, precision);
}

static QString clockText(const QDateTime& time, Precision precision) {
    return time.toString(precision == Precision::Minutes   ? QStringLiteral("HH:mm")
                         : precision == Precision::Seconds ? QStringLiteral("HH:mm:ss")
                                                           : QStringLiteral("HH:mm:ss.zzz"));
}

int offsetMinutes(std::int64_t utcNs, Zone zone) { return at(utcNs, zone).offsetFromUtc() / 60; }

QString offsetText(std::int64_t utcNs, Zone zone) {
    const int minutes = offsetMinutes(utcNs, zone);
    return QStringLiteral("%1%2:%3").arg(minutes < 0 ? QChar(u'−') : QChar(u'+')).arg(std::abs(minutes) / 60, 2, 10, QLatin1Char('0')).arg(std::abs(minutes) % 60, 2, 10, QLatin1Char('0'));
}

QString zoneText(std::int64_t utcNs, Zone zone) {
    return zone == Zone::Utc ? QStringLiteral("+00:00 UTC") : Wording::tr("%1 local").arg(offsetText(utcNs, zone));
}

// Half a day either way no clock time can be mistaken for another day's.
static bool saidByClock(std::int64_t dueNs, std::int64_t nowNs, Zone zone) {
    return std::abs(dueNs - nowNs) < 12 * 3600 * s_ns || at(dueNs, zone).date() == at(nowNs, zone).date();
}

QString dueShort(std::int64_t dueNs, std::int64_t nowNs, Zone zone) {
    const QDateTime due = at(dueNs, zone);
    if (saidByClock(dueNs, nowNs, zone)) return due.toString(QStringLiteral("HH:mm"));
    return due.date().toString(Qt::ISODate);
}

QString dueText(std::int64_t dueNs, std::int64_t nowNs, Zone zone) {
    if (dueNs == 0) return {};
    const QDateTime due = at(dueNs, zone);
    if (dueNs < nowNs) return Wording::tr("past %1").arg(timeText(dueNs, zone, Precision::Minutes));
    const QString clock = due.toString(QStringLiteral("HH:mm"));
    if (dueNs - nowNs < 3600 * s_ns) return Wording::tr("%1, in %2 min").arg(clock).arg(std::max<std::int64_t>(1, (dueNs - nowNs) / (60 * s_ns)));
    if (saidByClock(dueNs, nowNs, zone)) return clock;
    return due.date().toString(Qt::ISODate);
}

QString hourText(std::int64_t dueNs, std::int64_t nowNs, Zone zone) {
    return dueNs - nowNs < 3600 * s_ns ? dueText(dueNs, nowNs, zone) : momentText(dueNs, nowNs, zone, Precision::Minutes);
}

QString momentText(std::int64_t utcNs, std::int64_t nowNs, Zone zone, Precision precision) {
    const QDateTime then = at(utcNs, zone);
    return then.date() == at(nowNs, zone).date() ? clockText(then, precision) : datedText(utcNs, zone, precision);
}

QString datedText(std::int64_t utcNs, Zone zone, Precision precision) {
    const QDateTime then = at(utcNs, zone);
    return then.date().toString(Qt::ISODate) + u' ' + clockText(then, precision);
}

QString ageText(std::int64_t ns) { return localized(base::duration_text(ns), {{"%1 us", translatable("%1 µs")}}); }
QString exactDurationText(std::int64_t ns) { return localized(base::exact_duration_text(ns)); }

QString endText(const view::Transaction& t, std::int64_t nowHlc) {
    if (t.contradictory()) {
        QStringList ends;
        for (const view::Branch& branch : t.branches) ends << QStringLiteral("%1 %2").arg(qs(branch.node.name()), branchesText(base::term(view::word(branch.phase))));
        return listed(ends);
    }
    const QString age = ageText(t.age_ns(nowHlc));
    // It became heuristic when somebody forced it, long before all branches had ended.
    return t.heuristic != events::Heuristic::none ? Wording::tr("finished after %1").arg(age) : Wording::tr("after %1").arg(age);
}

QString countText(std::uint64_t count) { return QLocale(QLocale::English).toString(static_cast<qulonglong>(count)); }

QString counted(std::uint64_t count, const QString& one, const QString& many) { return count == 1 ? one : many.arg(countText(count)); }

QString amountText(std::int64_t minor, base::Currency currency, bool sign) {
    QString number = qs(base::decimal_text(minor, currency.minor_digits(), true));
    if (number.startsWith(u'-')) number[0] = QChar(u'−');
    else if (sign && minor > 0) number.prepend(u'+');
    return number + u' ' + qs(currency.code());
}

widgets::Amount amountOf(const events::Amount& amount) { return {amount.minor, qs(amount.currency.code()), amount.currency.minor_digits()}; }

// The account currency of most payments first would need counts; EUR first is what a reader of this cluster expects.
QList<widgets::Amount> amountsOf(const std::map<base::Currency, std::int64_t>& minor) {
    QList<widgets::Amount> amounts;
    for (const auto& [currency, value] : minor)
        amounts.insert(currency == base::Currency::of("EUR") ? 0 : amounts.size(), amountOf({value, currency}));
    return amounts;
}

QString amountsText(const std::map<base::Currency, std::int64_t>& minor) {
    QStringList parts;
    for (const auto& amount : amountsOf(minor)) parts << widgets::amountText(amount);
    return parts.isEmpty() ? QStringLiteral("0") : listed(parts);
}

QString statusWord(const view::Transaction& row, std::int64_t nowHlc) {
    return localized(view::label(view::status_of(row, nowHlc)), {{"forced, decision unknown", translatable("forced")}});
}

theme::PaymentState stateOf(const view::Transaction& row, std::int64_t nowHlc) {
    using enum view::PaymentStatus;
    using Look = theme::PaymentState;
    switch (view::status_of(row, nowHlc)) {
        case none:
        case scheduled:
        case held: return Look::Active;
        case in_progress: return Look::Preparing;
        case stuck: return Look::Blocked;
        case forced: return Look::Heuristic;
        case damaged:
        case dismissed: return Look::Damage;
        case rejected:
        case cancelled:
        case expired:
        case failed: return Look::Aborted;
        case authorised:
        case captured:
        case released:
        case paid:
        case partly_refunded:
        case refunded: break;
    }
    return Look::Committed;
}

theme::Glyph statusGlyph(const view::Transaction& row, std::int64_t nowHlc) {
    const view::PaymentStatus status = view::status_of(row, nowHlc);
    if (view::is_waiting(status)) return status == view::PaymentStatus::held ? theme::Glyph::Pause : theme::Glyph::Clock;
    return theme::stateGlyph(stateOf(row, nowHlc));
}

QString branchesText(const Text& text) { return localized(text, {{"prepared", translatable("in doubt")}}); }

std::int64_t shownDue(const view::Transaction& row) { return row.open() || row.stored ? row.next_due_ns() : row.look_again_ns; }

QString accountText(std::string_view account, const Session& session) {
    return session.unmasked() ? qs(account) : qs(events::mask_account(account));
}

QString partiesText(const view::Transaction& t) {
    if (!t.payment) return Wording::tr("not yet seen");
    return withOtherAmounts(*t.payment, partiesText(t.payment->debtor, t.payment->creditor));
}

QString withOtherAmounts(const events::Payment& payment, QString text) {
    for (const auto& [minor, currency] : events::other_amounts(payment)) text = Wording::tr("for %1 · %2").arg(amountText(minor, currency), text);
    return text;
}

QString partiesText(const events::Party& debtor, const events::Party& creditor) {
    const auto name = [](const events::Party& party) { return qs(party.name.empty() ? events::mask_account(party.account) : party.name); };
    return name(debtor) + QStringLiteral(" → ") + name(creditor);
}

// indoubtctl generates "ctl-" and 32 hex digits, and the console a UUID.
bool isGeneratedKey(std::string_view key) {
    constexpr std::size_t length = 36;
    return key.size() == length && key.find_first_not_of("0123456789abcdef-", key.starts_with("ctl-") ? 4 : 0) == std::string_view::npos;
}

QString shownReference(const events::Payment& payment, const base::Xid& xid) {
    const std::string& best = events::best_reference(payment);
    return best.empty() || (best == payment.idempotency_key && isGeneratedKey(best)) ? qs(xid.short_text()) : qs(best);
}

QString referenceText(const view::Transaction& t) { return t.payment ? shownReference(*t.payment, t.xid) : qs(t.xid.short_text()); }

QString referenceText(const events::References& refs) { return qs(refs.reference.empty() ? refs.end_to_end_id : refs.reference); }

QString nodeTitle(const view::View& view, base::NodeId node) {
    const view::NodeRow* row = view.node(node);
    if (!row || row->title.empty()) return qs(node.name());
    // A manager that has its default title is named after what it does in the cluster's protocol.
    if (const std::string number = row->title.substr(row->title.rfind(' ') + 1); view.shape() && row->title == "Manager " + number) {
        const commit::Declared declared = commit::declared_of(view.shape()->protocol.name);
        if (declared.replicates) return Wording::tr("Replica %1").arg(qs(number));
        if (declared.uses_store) return localized(msg("Coordinator %1", number));
        if (declared.acceptors) return Wording::tr("Acceptor %1").arg(qs(number));
    }
    return localized(events::stored_name(row->title));
}

QString otherProtocol(const view::View& view) {
    const auto* shape = view.shape();
    if (!shape || shape->protocol.name.starts_with("2pc")) return {};
    const auto own = commit::find_protocol(shape->protocol.name);
    return own.ok() ? localized(base::term((*own)->title)) : qs(shape->protocol.name);
}

QString ended(const QString& sentence) {
    return sentence.isEmpty() || sentence.endsWith(u'.') || sentence.endsWith(u'。') ? sentence : sentence + Wording::tr(".", "ends a sentence");
}

QString errorText(const base::Error& error) {
    QString message = localized(error.message);
    static const QRegularExpression address(QStringLiteral("^[\\w.-]+:[/\\d]"));  // unix:/run/socket or localhost:7000
    if (!message.isEmpty() && !message.contains(address)) message[0] = message[0].toUpper();
    return ended(message);
}

}  // namespace indoubt::console::feed
