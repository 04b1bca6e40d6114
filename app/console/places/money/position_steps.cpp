// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/position_steps.h"

#include <algorithm>
#include <utility>

#include "events/clearing_leg.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"
#include "ui/theme/theme.h"
#include "view/fold/view.h"

namespace indoubt::console::money {

namespace {

constexpr std::int64_t steps_day_ns = 24 * 3'600'000'000'000, steps_points = 500;

std::vector<DaySteps::Step> thinnedSteps(const std::vector<view::Posting>& postings, std::int64_t posted_minor, const DaySteps& day) {
    auto next = std::find_if(postings.begin(), postings.end(), [&](const view::Posting& one) { return one.hlc >= day.from_hlc; });
    std::vector<DaySteps::Step> steps{{day.from_hlc, next == postings.end() ? posted_minor : next->balance_minor - next->amount_minor}};
    const std::int64_t point = (day.to_hlc - day.from_hlc) / steps_points + 1;
    while (next != postings.end()) {
        const auto end = std::find_if(next, postings.end(), [&](const view::Posting& one) { return one.hlc >= next->hlc + point; });
        const auto [low, high] =
            std::minmax_element(next, end, [](const auto& a, const auto& b) { return a.balance_minor < b.balance_minor; });
        for (auto one = next; one != end; ++one)
            if (one == low || one == high || one + 1 == end) steps.push_back({one->hlc, one->balance_minor});
        next = end;
    }
    return steps;
}

// Distinguishes six banks by colour and pattern. Plain dashes are reserved for the cap, and dots for closed windows.
QPen stepsPen(std::ptrdiff_t place, const theme::Tokens& tokens) {
    const Qt::PenStyle style = place % 3 == 1 ? Qt::SolidLine : place % 3 == 2 ? Qt::DashDotLine : Qt::DashDotDotLine;
    return {place % 2 == 0 ? tokens.text : tokens.muted, 1, style};
}

}  // namespace

DaySteps stepsOf(const view::View& view, base::Currency currency, const std::vector<clearing::Window>& windows, std::int64_t now_hlc) {
    DaySteps day{currency, 0, std::max(now_hlc, view.last_hlc()), {}, {}};
    std::map<base::NodeId, std::pair<std::vector<view::Posting>, std::int64_t>> booked;
    std::int64_t first = day.to_hlc, known = day.to_hlc - steps_day_ns;
    for (const base::NodeId bank : clearing::banks_of(view)) {
        const auto row = view.account(bank, events::clearing_account(bank, currency));
        if (!row) continue;
        auto postings = view.postings(bank, row->account);
        if (postings.empty() && row->posted_minor == 0) continue;
        if (!postings.empty()) first = std::min(first, postings.front().hlc);
        if (!row->opened) known = std::max(known, row->known_hlc != 0 || postings.empty() ? row->known_hlc : postings.front().hlc);
        booked[bank] = {std::move(postings), row->posted_minor};
    }
    day.from_hlc = std::max(known, first - (day.to_hlc - first) / 20);  // a margin makes the first step visible
    if (day.from_hlc >= day.to_hlc) return day;
    for (const auto& [bank, one] : booked) day.banks[bank] = thinnedSteps(one.first, one.second, day);
    for (const clearing::Window& window : windows)
        if (window.closed_hlc >= day.from_hlc) day.closings.push_back(window.closed_hlc);
    return day;
}

PositionSteps::PositionSteps(const feed::Session* session, QWidget* parent) : Chart(parent), m_session(session) {
    setObjectName(QStringLiteral("positionSteps"));
    setAccessibleName(tr("Position of each bank during the day"));
}

QString PositionSteps::time(std::int64_t hlc) const { return feed::momentText(hlc, m_steps.to_hlc, m_session->zone()); }

void PositionSteps::setSteps(DaySteps steps) {
    m_steps = std::move(steps);
    QStringList parts;
    for (const auto& [bank, all] : m_steps.banks) {
        const auto most =
            std::max_element(all.begin(), all.end(), [](const auto& a, const auto& b) { return a.owes_minor < b.owes_minor; });
        if (most->owes_minor > 0)
            parts << tr("%1: peak debt %2").arg(feed::qs(bank.name()), feed::amountText(most->owes_minor, m_steps.currency));
    }
    setAccessibleDescription(feed::listed(parts));
    rebuild();
}

void PositionSteps::setChosen(base::NodeId bank, std::int64_t cap_minor) {
    m_chosen = bank;
    m_cap = cap_minor;
    rebuild();
}

void PositionSteps::build(const theme::Tokens& tokens) {
    constexpr int line = 16, names = 28;
    const QMargins margins(theme::grid::pad, line + 10, theme::grid::pad + names, 2 * line + 8);
    if (m_steps.banks.empty()) {
        setAxes(margins, {}, {});
        addText({theme::grid::pad, line}, Qt::AlignLeft, tr("No interbank payments yet."), tokens.muted, theme::TextRole::Body);
        return;
    }
    std::int64_t reach = 1;
    for (const auto& [bank, steps] : m_steps.banks)
        for (const auto& step : steps) reach = std::max(reach, std::abs(step.owes_minor));
    const bool capped = m_cap > 0 && m_cap / 3 <= reach;  // A distant cap would flatten all steps.
    if (capped) reach = std::max(reach, m_cap);
    const auto x = [&](std::int64_t hlc) { return static_cast<double>(hlc - m_steps.from_hlc); };
    const double end = x(m_steps.to_hlc), top = static_cast<double>(reach), cap = static_cast<double>(m_cap);
    constexpr double room = 1.03;  // keeps the highest step from being clipped
    setAxes(margins, {0, end}, {-top * room, top * room, {{-top, {}}, {0, {}}, {top, {}}}});

    const QString scale = feed::amountText(reach, m_steps.currency);
    const qreal left = area().left(), right = area().right(), above = area().top() - 10, below = area().bottom() + 10;
    addText({left, above}, Qt::AlignLeft, tr("owes %1").arg(scale), tokens.muted);
    addText({left, below}, Qt::AlignLeft, tr("is owed %1").arg(scale), tokens.muted);
    addText({left, below + line}, Qt::AlignLeft, tr("since %1").arg(time(m_steps.from_hlc)), tokens.muted);
    addText({right, below + line}, Qt::AlignRight, time(m_steps.to_hlc), tokens.muted);
    if (!m_steps.closings.empty()) addText({right, below}, Qt::AlignRight, tr("dotted: window closed"), tokens.muted);
    for (const std::int64_t closed : m_steps.closings) addLine({x(closed), -top, x(closed), top}, QPen(tokens.muted, 1, Qt::DotLine));
    if (capped) {
        addText({right, above}, Qt::AlignRight, tr("dashed: cap of %1").arg(feed::qs(m_chosen.name())), tokens.muted);
        addLine({0, cap, end, cap}, QPen(tokens.text, 1, Qt::DashLine));
    }

    for (const bool chosen : {false, true})
        for (const auto& [bank, steps] : m_steps.banks) {
            if ((bank == m_chosen) != chosen) continue;
            QVector<double> times, debts;
            for (const auto& step : steps) {
                times << x(step.hlc);
                debts << static_cast<double>(step.owes_minor);
            }
            times << end;
            debts << static_cast<double>(steps.back().owes_minor);
            const auto place = std::distance(m_steps.banks.begin(), m_steps.banks.find(bank));
            addSteps(times, debts, chosen ? QPen(tokens.active, 2) : stepsPen(place, tokens));
        }
    addNames(tokens);
}

// The names of banks whose lines end at the same height are stacked.
void PositionSteps::addNames(const theme::Tokens& tokens) {
    constexpr qreal apart = 12;
    std::vector<std::pair<qreal, base::NodeId>> ends;
    for (const auto& [bank, steps] : m_steps.banks) ends.emplace_back(pixelOf(0, static_cast<double>(steps.back().owes_minor)).y(), bank);
    std::sort(ends.begin(), ends.end());
    qreal next = apart;
    for (std::size_t i = 0; i < ends.size(); ++i) {
        const qreal y = std::max(next, std::min(ends[i].first, height() - apart * static_cast<qreal>(ends.size() - i)));
        addText({area().right() + 6, y}, Qt::AlignLeft, feed::qs(ends[i].second.name()),
                ends[i].second == m_chosen ? tokens.text : tokens.muted, theme::TextRole::AxisStrong);
        next = y + apart;
    }
}

}  // namespace indoubt::console::money
