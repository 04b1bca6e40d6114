// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/timeline/payment_head.h"

#include <QPainter>

#include "feed/invariants/invariants_badge.h"
#include "feed/text/localized.h"
#include "ui/theme/fonts.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/theme.h"
#include "ui/widgets/chip.h"

namespace indoubt::console::timeline {
namespace {

using theme::TextRole;

constexpr int left = 14;
constexpr int costHeight = 30;

QFont partiesFont() {
    QFont font = theme::font(TextRole::Name);
    font.setWeight(QFont::Normal);
    return font;
}

double wide(TextRole role, const QString& text) { return theme::tabularWidth(theme::font(role), text); }

}  // namespace

CostBox::CostBox(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("costBox"));
    setFixedHeight(costHeight);
}

QList<CostBox::Cell> CostBox::cells(bool remarks) const {
    const Cost& c = m_cost;
    const auto cell = [&](bool met, const QString& name, const CostLine& line) {
        return Cell{met, name, QString::number(line.seen + line.extra), remarks && !met ? tr("(normally %1)").arg(line.expected) : QString()};
    };
    QList<Cell> list{cell(c.messages.met(), tr("messages"), c.messages), cell(c.forced.met(), tr("forced writes"), c.forced)};
    // How many delays it takes is a matter of a calm run, and messages that overtake each other may save one.
    if (c.messages.extra == 0) list << cell(c.delays.seen <= c.delays.expected, tr("delays"), c.delays);
    return list;
}

double CostBox::cellWidth(const Cell& cell) const {
    return 12 + (cell.tick ? 20 : 0) + wide(TextRole::Small, cell.name) + 7 + wide(TextRole::Strong, cell.number) +
           (cell.remark.isEmpty() ? 0 : 6 + wide(TextRole::Small, cell.remark)) + 12;
}

void CostBox::setCost(const Cost& cost) {
    m_cost = cost;
    QStringList words;
    for (const Cell& cell : cells(true)) words << QStringLiteral("%1 %2 %3").arg(cell.name, cell.number, cell.remark).trimmed();
    setAccessibleName(tr("Cost: %1").arg(feed::listed(words)));
    setToolTip(tr("Messages between nodes, forced writes and message delays. A check mark means that the count is normal for this protocol.") +
               (cost.beyond.isEmpty() ? QString() : QStringLiteral("\n") + tr("Extra: %1").arg(feed::listed(cost.beyond))));
    updateGeometry();
    update();
}

int CostBox::widthWith(bool remarks) const {
    double w = 24 + wide(TextRole::Caps, tr("COST"));
    for (const Cell& cell : cells(remarks)) w += cellWidth(cell);
    return static_cast<int>(std::ceil(w)) + 2;
}

void CostBox::setRemarks(bool remarks) {
    m_remarks = remarks;
    update();
}

QSize CostBox::sizeHint() const { return {widthWith(m_remarks), costHeight}; }

void CostBox::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const theme::Tokens& t = theme::tokensOf(this);
    p.setRenderHint(QPainter::Antialiasing);
    p.setPen(QPen(t.border, 1));
    p.setBrush(t.panel);
    p.drawRoundedRect(QRectF(0.5, 0.5, width() - 1, height() - 1), 4, 4);
    double x = 12;
    p.setFont(theme::font(TextRole::Caps));
    p.setPen(t.muted);
    p.drawText(QRectF(x, 0, width(), height()), Qt::AlignLeft | Qt::AlignVCenter, tr("COST"));
    x += wide(TextRole::Caps, tr("COST")) + 12;
    for (const Cell& cell : cells(m_remarks)) {
        p.fillRect(QRectF(std::round(x), 1, 1, height() - 2), t.border);
        double at = x + 12;
        if (cell.tick) {
            theme::paintGlyph(p, theme::Glyph::Check, QRectF(at - 2, height() / 2.0 - 8, 16, 16), t, t.text);
            at += 20;
        }
        const auto put = [&](TextRole role, const QColor& ink, const QString& text) {
            p.setFont(theme::font(role));
            p.setPen(ink);
            theme::drawTabular(p, QRectF(at, 0, width(), height()), Qt::AlignLeft | Qt::AlignVCenter, text);
            at += wide(role, text);
        };
        put(TextRole::Small, t.muted, cell.name);
        at += 7;
        put(TextRole::Strong, t.text, cell.number);
        at += 6;
        put(TextRole::Small, t.muted, cell.remark);
        x += cellWidth(cell);
    }
}

PaymentHead::PaymentHead(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("paymentHead"));
    setFixedHeight(63);  // and the rule below it
    m_state = new widgets::StateChip(this);
    m_fault = new widgets::FaultChip(QString(), this);
    m_cost = new CostBox(this);
    clear();
}

void PaymentHead::clear(const QString& why) {
    m_empty = true;
    m_why = why.isEmpty() ? tr("No payment selected") : why;
    m_state->hide();
    m_fault->hide();
    m_cost->hide();
    if (m_invariants) m_invariants->hide();
    if (m_right) m_right->hide();
    setAccessibleName(m_why);
    update();
}

void PaymentHead::setText(const PaymentHeadText& text) {
    m_empty = false;
    m_text = text;
    m_state->setStatus(text.state, text.status, text.age);
    m_state->show();
    if (m_right) m_right->show();
    m_fault->setText(tr("triggered ×%1").arg(text.faults));
    m_fault->setVisible(text.faults > 0);
    setAccessibleName(QStringLiteral("%1, %2 %3, %4, %5 %6")
                          .arg(text.reference, text.amount, text.currency, text.parties, text.status, text.age));
    arrange();
    update();
}

void PaymentHead::setCost(const Cost& cost) {
    m_cost->setCost(cost);
    arrange();
}

void PaymentHead::setInvariants(feed::InvariantsBadge* badge) {
    m_invariants = badge;
    badge->setParent(this);
    connect(badge, &feed::InvariantsBadge::refreshed, this, &PaymentHead::arrange);
    arrange();
}

void PaymentHead::addRight(QWidget* button) {
    m_right = button;
    button->setParent(this);
    button->setVisible(!m_empty);
    arrange();
}

int PaymentHead::rightEnd() const { return width() - 14 - (m_right ? m_right->sizeHint().width() + 12 : 0); }

double PaymentHead::line1End() const {
    return left + wide(TextRole::Title, m_text.reference) + 14 + wide(TextRole::Title, m_text.amount) + 5 +
           wide(TextRole::Small, m_text.currency) + 15 +
           theme::tabularWidth(partiesFont(), m_text.parties) +
           13;
}

void PaymentHead::arrange() {
    if (m_empty) return;
    if (m_right) {
        const QSize size = m_right->sizeHint();
        m_right->setGeometry(width() - 14 - size.width(), (height() - size.height()) / 2, size.width(), size.height());
    }
    const QSize state = m_state->sizeHint(), fault = m_fault->sizeHint();
    // What is least needed gives way first: the cost, then the fault chip; the state never.
    const bool wantsFault = m_text.faults > 0;
    double x = line1End();
    const double limit = rightEnd();
    x = std::min(x, limit - state.width());
    m_state->setGeometry(static_cast<int>(x), 20 - state.height() / 2, state.width(), state.height());
    double end = x + state.width();
    if (wantsFault) {
        m_fault->setGeometry(static_cast<int>(end) + 12, 20 - fault.height() / 2, fault.width(), fault.height());
        end += 12 + fault.width();
        m_fault->setVisible(end <= limit);
    }
    int room = rightEnd() - static_cast<int>(end) - 16;
    const auto fits = [&](int cost, bool isShort) {
        if (!m_invariants || !m_invariants->known()) return cost <= room;
        m_invariants->setShort(isShort);
        return cost + (cost > 0 ? 12 : 0) + m_invariants->sizeHint().width() <= room;
    };
    // The remarks go first, then what was not judged, then the cost.
    const bool known = m_cost->known();
    const int wide = known ? m_cost->widthWith(true) : 0, narrow = known ? m_cost->widthWith(false) : 0;
    const bool remarks = fits(wide, false) || fits(wide, true);
    const bool cost = known && (remarks || fits(narrow, false) || fits(narrow, true));
    if (!cost) static_cast<void>(fits(0, false) || fits(0, true));
    m_cost->setRemarks(remarks);
    int x2 = rightEnd();
    if (cost) {
        const QSize size = m_cost->sizeHint();
        x2 -= size.width();
        m_cost->setGeometry(x2, (height() - costHeight) / 2, size.width(), costHeight);
        x2 -= 12;
    }
    m_cost->setVisible(cost);
    if (!m_invariants) return;
    const QSize size = m_invariants->sizeHint();
    const bool beside = x2 - size.width() > end + 12;
    // One that is broken is never left out: where the state needs its place, it stands in the line below.
    const int room2 = std::min(size.width(), width() - 2 * left), middle = beside ? height() / 2 : 46;
    m_invariants->setGeometry(x2 - room2, middle - size.height() / 2, room2, size.height());
    m_invariants->setVisible(m_invariants->known() && (m_invariants->isBroken() || beside));
}

void PaymentHead::resizeEvent(QResizeEvent*) { arrange(); }

void PaymentHead::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const theme::Tokens& t = theme::tokensOf(this);
    p.fillRect(rect(), t.surface);
    if (m_empty) {
        p.setFont(theme::font(TextRole::Title));
        p.setPen(t.muted);
        p.drawText(QRectF(left, 0, width(), height()), Qt::AlignLeft | Qt::AlignVCenter, m_why);
        return;
    }
    const double stop = m_state->x() - 10;
    double x = left;
    const auto put = [&](const QFont& font, const QColor& ink, const QString& text, double y, double h, double until) {
        p.setFont(font);
        p.setPen(ink);
        const double room = until - x;
        if (room < 8) return;
        const QString shown = theme::tabularWidth(font, text) > room ? QFontMetricsF(font).elidedText(text, Qt::ElideRight, room - 6) : text;
        theme::drawTabular(p, QRectF(x, y, room + 2, h), Qt::AlignLeft | Qt::AlignVCenter, shown);
        x += theme::tabularWidth(font, shown);
    };
    put(theme::font(TextRole::Title), t.text, m_text.reference, 8, 26, stop);
    x += 14;
    put(theme::font(TextRole::Title), t.text, m_text.amount, 8, 26, stop);
    x += 5;
    put(theme::font(TextRole::Small), t.muted, m_text.currency, 11, 24, stop);
    x += 15;
    put(partiesFont(), t.text, m_text.parties, 8, 26, stop);

    x = left;
    const double until = m_invariants && m_invariants->isVisible() ? m_invariants->x() - 12 : m_cost->isVisible() ? m_cost->x() - 12 : rightEnd();
    const QString dot = QStringLiteral("  ·  ");
    const QFont small = theme::font(TextRole::Small);
    if (m_text.xid.isEmpty()) return put(small, t.muted, m_text.legs, 36, 20, until);
    if (!m_text.legs.isEmpty()) put(small, t.muted, m_text.legs + dot, 36, 20, until);
    put(small, t.muted, tr("XID "), 36, 20, until);
    put(theme::font(TextRole::Mono), t.text, m_text.xid, 36, 20, until);
    if (!m_text.protocol.isEmpty()) put(small, t.muted, dot + m_text.protocol, 36, 20, until);
}

}  // namespace indoubt::console::timeline
