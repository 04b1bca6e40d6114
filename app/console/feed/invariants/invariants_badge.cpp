// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/invariants/invariants_badge.h"

#include "feed/invariants/invariants_sheet.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/theme/fonts.h"
#include "ui/theme/theme.h"

namespace indoubt::console::feed {

QString noViolationsText(const checks::Summary& summary) {
    const int applied = summary.holds + summary.in_part;
    if (applied == 0) return InvariantsBadge::tr("Invariants not checked");
    QStringList parts{counted(static_cast<std::uint64_t>(applied), InvariantsBadge::tr("1 check applies"), InvariantsBadge::tr("%1 checks apply"))};
    if (summary.in_part > 0) parts << InvariantsBadge::tr("%1 of them partly traced").arg(summary.in_part);
    if (summary.not_traced > 0) parts << InvariantsBadge::tr("%1 more not traced").arg(summary.not_traced);
    return InvariantsBadge::tr("No violations (%1)").arg(listed(parts));
}

InvariantsBadge::InvariantsBadge(const Context& context, Invariants* invariants, QWidget* parent)
    : Chip({}, theme::Glyph::None, parent), m_context(context), m_invariants(invariants) {
    setObjectName(QStringLiteral("invariantsBadge"));
    setPressable(true);
    connect(invariants, &Invariants::changed, this, [this] {
        tell();
        emit refreshed();
    });
    connect(this, &QAbstractButton::clicked, this, &InvariantsBadge::press);
    tell();
}

void InvariantsBadge::setOfNow(bool ofNow) {
    if (m_ofNow == ofNow) return;
    m_ofNow = ofNow;
    tell();
    emit refreshed();
}

void InvariantsBadge::setBesideDamage(bool damage) {
    if (m_besideDamage == damage) return;
    m_besideDamage = damage;
    tell();
    emit refreshed();
}

void InvariantsBadge::tell() {
    const auto dated = [this](const QString& words) { return m_ofNow ? tr("Now: %1").arg(words) : words; };
    const Verdict& verdict = m_invariants->verdict();
    const checks::Summary& summary = verdict.summary;
    if (!known()) return hide();
    if (verdict.broken()) {
        const QString name = invariantName(summary.first.name);
        setGlyph(theme::Glyph::Blocked);
        setText(dated(tr("Violated: %1").arg(name)));
        setTail(summary.broken > 1 && !m_short ? tr("and %1 more").arg(summary.broken - 1) : QString());
        const QString why = localized(summary.first.why);
        setToolTip(why + u'\n' + (summary.first.event ? tr("Click to show the event that violated it.") : tr("Click to list all invariants.")));
        setAccessibleName(dated(tr("Invariant violated: %1. %2").arg(name, why)));
        return;
    }
    const bool checked = summary.holds + summary.in_part > 0;
    const QString whole = noViolationsText(summary);
    setGlyph(checked ? theme::Glyph::Check : theme::Glyph::None);
    setText(dated(checked ? tr("No violations") : whole));
    const int applied = summary.holds + summary.in_part;
    setTail(checked && !m_short ? counted(static_cast<std::uint64_t>(applied), tr("(1 check applies)"), tr("(%1 checks apply)")) : QString());
    const QString except = summary.except.empty() ? QString() : u'\n' + tr("Exception: %1.").arg(localized(summary.except));
    setToolTip(whole + except + u'\n' + tr("Click to list all invariants."));
    setAccessibleName(dated(whole + except));
}

void InvariantsBadge::setShort(bool isShort) {
    if (m_short == isShort) return;
    m_short = isShort;
    tell();
}

QColor InvariantsBadge::edge(const theme::Tokens& tokens) const { return isBroken() ? tokens.state(theme::PaymentState::Blocked) : Chip::edge(tokens); }

void InvariantsBadge::press() {
    const Verdict& verdict = m_invariants->verdict();
    if (!verdict.broken() || !verdict.summary.first.event) return openSheet();
    const events::EventRef event = *verdict.summary.first.event;
    if (verdict.brokenAt.empty()) {  // of no payment: a Raft group's, a node's
        m_context.selection->selectEvent(event, {});
        m_context.navigator->open(QStringLiteral("log"));
        return;
    }
    m_context.navigator->openPayment(QStringLiteral("timeline"), verdict.brokenAt);
    m_context.selection->selectEvent(event, verdict.brokenAt);
}

void InvariantsBadge::openSheet() {
    auto* sheet = new InvariantsSheet(m_invariants, window());
    sheet->setAttribute(Qt::WA_DeleteOnClose);
    sheet->open();
}

}  // namespace indoubt::console::feed
