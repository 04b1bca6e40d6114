// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/impact_rows.h"

#include <QVBoxLayout>

#include "feed/filter/cause_filter.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/labels.h"
#include "view/summary/incident_text.h"

namespace indoubt::console::watch {

ImpactRows::ImpactRows(const feed::Context& context, const char* name, QWidget* parent) : QWidget(parent), m_context(context) {
    struct Kind {
        theme::Glyph glyph;
        const char *name, *filter;
    };
    constexpr std::array<Kind, 5> kinds{{{theme::Glyph::Blocked, "stuck", "is:stuck"},
                                         {theme::Glyph::Aborted, "aborted", "result:unpaid"},
                                         {theme::Glyph::Aborted, "rejected", "state:rejected"},
                                         {theme::Glyph::Clock, "delayed", "result:paid took>2s"},
                                         {theme::Glyph::Aborted, "declined", ""}}};
    setObjectName(QLatin1String(name));
    auto* column = theme::tight<QVBoxLayout>(this);
    for (std::size_t i = 0; i < kinds.size(); ++i) {
        auto* row = m_rows.at(i) = new widgets::CountRow(kinds.at(i).glyph, {}, this);
        row->setObjectName(objectName() + u'.' + QLatin1String(kinds.at(i).name));
        row->setCheckable(false);
        column->addWidget(row);
        column->addWidget(m_others.at(i) = widgets::wrappedLabel("otherCurrencies", theme::TextRole::Small, widgets::Ink::Text, this));
        m_others.at(i)->setAlignment(Qt::AlignRight);
        m_others.at(i)->setContentsMargins(0, 2, theme::grid::pad, 4);
        connect(row, &QAbstractButton::clicked, this, [this, row, kind = kinds.at(i)] {
            const QString times = feed::timeRangeText(m_span.from_hlc, m_span.until_hlc + 1'000'000'000, m_context.feed->liveHlc(),
                                                      m_context.session->zone());
            const QString filter = row == m_rows.back() ? m_declined : QLatin1String(kind.filter);
            const bool isStuck = filter == QLatin1String("is:stuck");  // They may have begun before the incident.
            m_context.navigator->openFiltered(QStringLiteral("watch"), isStuck ? filter : QStringLiteral("%1 at:%2").arg(filter, times));
        });
    }
}

void ImpactRows::setImpact(const summary::Impact& impact, const report::Figures& figures) {
    m_span = figures.span;
    const summary::Figure declined = summary::declined_in(figures.range);
    QStringList reasons;
    for (const summary::Total& total : figures.range.totals)
        if (summary::is_declined(total)) reasons << QStringLiteral("refusal:\"%1\"").arg(feed::qs(events::word(total.refusal)));
    reasons.removeDuplicates();
    m_declined = u'(' + reasons.join(QStringLiteral(" or ")) + u')';
    const std::array<std::pair<QString, const summary::Figure*>, 5> shown{{{tr("%1 stuck"), &impact.stuck},
                                                                           {tr("%1 failed", "payments"), &impact.aborted},
                                                                           {tr("%1 rejected"), &impact.rejected},
                                                                           {tr("%1 paid late"), &impact.delayed},
                                                                           {tr("%1 declined"), &declined}}};
    const QString atLeast = figures.range.complete_until.exact() ? QString() : QStringLiteral("≥ ");
    for (std::size_t i = 0; i < shown.size(); ++i) {
        const auto& [words, figure] = shown.at(i);
        QStringList sums;
        for (const summary::Sum& sum : figure->money) sums << feed::qs(summary::sums_text({sum}));
        m_rows.at(i)->setText(words.arg(atLeast + feed::countText(figure->count)));
        m_rows.at(i)->setValue(sums.value(0), true);
        m_rows.at(i)->setVisible(figure->count > 0 || !atLeast.isEmpty());
        m_others.at(i)->setText(QStringLiteral("+ ") + sums.mid(1).join(QStringLiteral(" + ")));
        m_others.at(i)->setVisible(sums.size() > 1);
    }
}

}  // namespace indoubt::console::watch
