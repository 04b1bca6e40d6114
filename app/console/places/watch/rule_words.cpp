// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/rule_words.h"

#include <QCoreApplication>

#include "alerts/rules/built_in.h"
#include "alerts/rules/silence.h"
#include "feed/text/localized.h"
#include "feed/text/sentences.h"
#include "feed/text/wording.h"

namespace indoubt::console::watch {

namespace {

struct Rules {
    Q_DECLARE_TR_FUNCTIONS(Rules)
};

}  // namespace

QString spanText(std::int64_t seconds) { return feed::exactDurationText(seconds * 1'000'000'000); }

QString limitText(const rules::Rule& rule) {
    const auto limit = rules::read_limit(rule.when);
    if (!limit) return feed::qs(rule.when);
    constexpr std::int64_t s = 1'000'000'000;
    const QString written = feed::qs(std::string_view(rule.when).substr(rule.when.find('>') + 1)), span = spanText(rule.within_s);
    const QString time = limit->more_than % s == 0 ? spanText(limit->more_than / s) : feed::ageText(limit->more_than);
    switch (limit->measure) {
        case rules::Measure::refused:
            return Rules::tr("over %1 failed within %2").arg(written, span);
        case rules::Measure::took:
            return Rules::tr("p99 latency over %1 within %2").arg(time, span);
        case rules::Measure::age:
            return Rules::tr("a payment open for over %1").arg(time);
        case rules::Measure::amount:
            return Rules::tr("over %1 within %2").arg(feed::amountText(limit->more_than, limit->currency), span);
        case rules::Measure::count:
            return Rules::tr("over %1 payments within %2").arg(feed::countText(static_cast<std::uint64_t>(limit->more_than)), span);
    }
    return {};
}

QString channelName(rules::ChannelKind channel) {
    const QStringList names{Rules::tr("Window"), Rules::tr("Desktop"), Rules::tr("Webhook"), Rules::tr("Mail")};  // in the enum's order
    return names.value(static_cast<int>(channel));
}

QString severityName(rules::Severity severity) {
    if (severity == rules::Severity::critical) return Rules::tr("Critical");
    return severity == rules::Severity::warning ? Rules::tr("Warning") : Rules::tr("Info");
}

widgets::Cell severityCell(rules::Severity severity) {
    widgets::Cell cell{severityName(severity), widgets::Tone::Muted, theme::Glyph::Dot};
    if (severity == rules::Severity::warning) cell = {cell.text, widgets::Tone::Text, theme::Glyph::Bell};
    if (severity == rules::Severity::critical) cell = {cell.text, widgets::Tone::Strong, theme::Glyph::Blocked};
    cell.number = static_cast<qint64>(severity);
    return cell;
}

QString alertTitle(const std::string& name) {
    const auto [rule, subject] = rules::built_in_name(name);
    if (!rule) return name == rules::all_alerts ? Rules::tr("All alerts") : feed::qs(name);
    const QString problem = feed::capitalized(feed::localized(base::term(rule->problem)));
    return subject.empty() || subject == rules::whole_cluster ? problem : Rules::tr("%1: %2").arg(problem, feed::qs(subject));
}

QString whoWatches(const feed::Context& context) {
    return context.session->endsWithWindow()
               ? Rules::tr("Rules are evaluated only while this window is open; Admin > Settings can move the cluster to the background.")
               : Rules::tr("The cluster evaluates rules even when no console is open.");
}

}  // namespace indoubt::console::watch
