// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/case_remark.h"

#include <QBoxLayout>
#include <QEvent>
#include <algorithm>
#include <cmath>
#include <limits>

#include "events/note_facts.h"
#include "feed/text/localized.h"
#include "places/desk/case_pane.h"
#include "view/filter/order_filter.h"

namespace indoubt::console::desk {

namespace {

struct Remark {
    QString words;  // empty: the action has no remark for the next operator
    bool note = false;
    std::int64_t hlc = 0;
};

// The record that the customer was informed is shown with the suggested message instead (informed_box.h).
Remark remarkOf(const std::string& actor, const events::NoteFacts& facts, std::int64_t hlc) {
    const bool note = facts.kind == events::NoteKind::remark;
    if (facts.comment.empty() || (!note && facts.kind != events::NoteKind::claim && facts.kind != events::NoteKind::release)) return {};
    return {CasePane::tr("%1: %2").arg(feed::qs(actor), feed::localized(facts.comment)), note, hlc};
}

// The latest remark, and also the latest note if that is a different one, because a hand-over remark ("my shift ends") often says less than
// the note before it. The payment holds only its last action, and a claim without a remark must not hide earlier remarks.
QString latestRemarks(const view::Transaction& payment, const std::vector<events::Event>& events) {
    Remark last, note;
    const auto take = [&](const Remark& remark) {
        if (remark.words.isEmpty()) return;
        if (remark.hlc >= last.hlc) last = remark;
        if (remark.note && remark.hlc >= note.hlc) note = remark;
    };
    for (const auto& event : events)
        if (const auto order = event.xid == payment.xid ? view::given_order(event) : std::nullopt)
            take(remarkOf(order->actor, order->facts, event.hlc));
    if (const auto& order = payment.order) take(remarkOf(order->actor, order->facts, std::numeric_limits<std::int64_t>::max()));
    return note.words.isEmpty() || note.words == last.words ? last.words : last.words + u'\n' + note.words;
}

}  // namespace

CaseRemark::CaseRemark(QWidget* head, QBoxLayout* lines, QBoxLayout* chips, QBoxLayout* below)
    : WholeText(theme::TextRole::Small, widgets::Ink::Text, head),
      m_head(head),
      m_lines(lines),
      m_chips(chips),
      m_below(below),
      m_plainHeight(head->minimumHeight()) {
    setObjectName(QStringLiteral("caseRemark"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    hide();
    for (int i = 0; i < chips->count(); ++i)
        if (auto* chip = chips->itemAt(i)->widget()) m_all << chip;
    head->installEventFilter(this);
}

void CaseRemark::show(const view::Transaction& payment, const std::vector<events::Event>& events) {
    m_remark = latestRemarks(payment, events);
    if (accessibleName() != m_remark) setText(m_remark);
    place();
}

bool CaseRemark::eventFilter(QObject* watched, QEvent* event) {
    if (watched == m_head && event->type() == QEvent::Resize) place();
    return false;
}

void CaseRemark::placeChips(int width) {
    int end = -m_chips->spacing(), above = 0, below = 0;
    for (auto* chip : std::as_const(m_all)) {
        if (!chip->isHidden()) end += m_chips->spacing() + chip->sizeHint().width();
        const bool fits = end <= width;
        QBoxLayout *to = fits ? m_chips : m_below, *from = fits ? m_below : m_chips;
        const int place = fits ? above++ : below++;
        if (to->indexOf(chip) == place) continue;
        from->removeWidget(chip);
        to->insertWidget(place, chip);
    }
}

void CaseRemark::place() {
    setVisible(!m_remark.isEmpty());
    const QMargins margins = m_lines->contentsMargins();
    const int width = m_head->width() - margins.left() - margins.right();
    placeChips(width);
    int room = width;
    for (int i = 0; i < m_chips->count(); ++i)
        if (const QWidget* chip = m_chips->itemAt(i)->widget(); chip && chip != this && !chip->isHidden())
            room -= chip->sizeHint().width() + m_chips->spacing();
    const int wanted = static_cast<int>(std::ceil(fontMetrics().size(0, m_remark).width())) + 4;
    const bool beside = wanted <= room && !m_remark.contains(u'\n');
    // When placed below, it may be taller than its size hint, which assumes another width.
    const auto grows = beside ? QSizePolicy::Fixed : QSizePolicy::Minimum;
    if (sizePolicy().verticalPolicy() != grows) setSizePolicy(QSizePolicy::Preferred, grows);
    setWordWrap(!beside);
    if (beside && m_chips->indexOf(this) < 0) {
        m_lines->removeWidget(this);
        m_chips->insertWidget(m_chips->count() - 1, this);
    } else if (!beside && m_lines->indexOf(this) < 0) {
        m_chips->removeWidget(this);
        m_lines->addWidget(this);
    }
    const bool below = !beside && !m_remark.isEmpty();
    m_head->setFixedHeight(m_plainHeight + (below ? heightForWidth(width) + m_lines->spacing() : 0));
}

}  // namespace indoubt::console::desk
