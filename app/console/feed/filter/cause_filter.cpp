// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/filter/cause_filter.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QRegularExpression>
#include <algorithm>

#include "feed/text/cause_words.h"
#include "feed/text/localized.h"
#include "view/fold/causes/cause_text.h"

namespace indoubt::console::feed {

namespace {

const QLatin1String term("cause:");

struct CauseFilter {
    Q_DECLARE_TR_FUNCTIONS(CauseFilter)
};

// A rule's alert is written down for readers anywhere, with its times in UTC.
QString forReader(QString filter, const Context& context) {
    static const QRegularExpression times(QStringLiteral("(?<=ended:)(\\S+Z)\\.\\.(\\S+Z)"));
    const auto found = times.match(filter);
    if (!found.hasMatch()) return filter;
    const auto hlc = [&](int part) { return QDateTime::fromString(found.captured(part), Qt::ISODate).toSecsSinceEpoch() * 1'000'000'000; };
    return filter.replace(found.capturedStart(), found.capturedLength(), timeRangeText(hlc(1), hlc(2), context.feed->nowHlc(), context.session->zone()));
}

}  // namespace

std::vector<base::Xid> paymentsOf(const Context& context, const QString& causeKey) {
    for (auto& cause : context.feed->causes())
        if (keyOf(cause) == causeKey) return std::move(cause.payments);
    return {};
}

QString filterOf(const Context& context, const QString& causeKey) {
    const auto causes = context.feed->causes();
    const auto cause = std::find_if(causes.begin(), causes.end(), [&](const view::Cause& one) { return keyOf(one) == causeKey; });
    if (cause != causes.end() && cause->kind == view::Cause::Kind::rule) return forReader(qs(cause->filter), context);
    if (cause == causes.end()) return QStringLiteral("is:stuck");
    const auto there = std::count_if(causes.begin(), causes.end(), [&](const view::Cause& one) { return one.place() == cause->place(); });
    return term + (there == 1 ? qs(cause->place()) : causeKey);
}

QString timeRangeText(std::int64_t fromHlc, std::int64_t toHlc, std::int64_t nowHlc, Zone zone) {
    const auto time = [utc = zone == Zone::Utc](std::int64_t hlc) {
        return QDateTime::fromSecsSinceEpoch(hlc / 1'000'000'000, utc ? Qt::UTC : Qt::LocalTime);
    };
    const QDateTime from = time(fromHlc), to = time(toHlc), today = time(nowHlc);
    const bool changed = from.offsetFromUtc() != to.offsetFromUtc();  // clocks were, in between
    const bool now = from.date() == today.date() && to.date() == today.date();
    const auto text = [&](const QDateTime& at) {
        return changed ? at.toUTC().toString(Qt::ISODate)
                       : at.toString(now ? QStringLiteral("HH:mm:ss") : QStringLiteral("yyyy-MM-ddTHH:mm:ss"));
    };
    return QStringLiteral("%1..%2").arg(text(from), text(to));
}

// One that is over ends with two times (view/queries/waited.h), and what waited for it then is listed like any other payments.
bool asksForCause(const QString& filter) {
    static const QRegularExpression lasting(QStringLiteral("cause:(?![^ ,)]*\\.\\d{15,}\\.\\d{15,})"), QRegularExpression::CaseInsensitiveOption);
    return filter.contains(lasting);
}

QString listedElsewhere(const Context& context, const QString& filter) {
    const auto also = view::also_wait(context.feed->view(), filter.mid(term.size()).toStdString(), context.feed->nowHlc());
    if (also.payments == 0) return {};
    QStringList causes;
    for (const std::string& place : also.listed) causes << term + qs(place);
    return counted(also.payments, CauseFilter::tr("1 payment is also waiting for it, and is listed under another cause: %1."),
                   CauseFilter::tr("%1 payments are also waiting for it, and are listed under other causes: %2."))
        .arg(listed(causes));
}

CauseAsked askedCause(const Context& context, const QString& filter) {
    if (!filter.startsWith(term, Qt::CaseInsensitive) || filter.contains(u' ') || filter.contains(u',')) return CauseAsked::None;
    const QString named = qs(view::cause_id(filter.mid(term.size()).toStdString()));
    const auto& nodes = context.feed->view().nodes();
    const bool ofRule = named.startsWith(QLatin1String("rule."), Qt::CaseInsensitive);
    for (const QString& piece : ofRule ? QStringList() : named.split(u'.').mid(1)) {
        const bool since = std::all_of(piece.begin(), piece.end(), [](QChar c) { return c.isDigit(); });
        if (!since && piece != QLatin1String("etcd") && std::none_of(nodes.begin(), nodes.end(), [&](const view::NodeRow& row) { return piece.compare(qs(row.node.name()), Qt::CaseInsensitive) == 0; })) return CauseAsked::NeverWas;
    }
    switch (context.feed->view().standing(named.toStdString(), context.feed->nowHlc())) {
        case view::Standing::not_begun: return CauseAsked::NotBegun;
        case view::Standing::lasts: return CauseAsked::Lasts;
        case view::Standing::over: break;
    }
    return CauseAsked::Over;
}

}  // namespace indoubt::console::feed
