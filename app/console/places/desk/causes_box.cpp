// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/causes_box.h"

#include <QMenu>
#include <QPushButton>
#include <QResizeEvent>
#include <QVBoxLayout>
#include <algorithm>

#include "feed/actions/cause_steps.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/aim_guard.h"
#include "ui/widgets/aimed.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/rest_focus.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::desk {

static constexpr qint64 second_click_ms = 1000, pressed_for_ms = 10'000;  // a later click is a deliberate new one
static constexpr int cause_row_height = theme::grid::row + 1, cause_card_least = 106, cause_rows_most = 6;

std::vector<view::Cause> stuckCauses(const feed::Feed& feed) {
    std::vector<view::Cause> causes = feed.causes();
    std::erase_if(causes, [](const view::Cause& cause) { return cause.kind == view::Cause::Kind::rule; });
    return causes;
}

CausesBox::CausesBox(const feed::Context& context, QWidget* parent) : Surface(parent), m_context(context) {
    setObjectName(QStringLiteral("deskCauses"));
    auto* lines = theme::tight<QVBoxLayout>(this);
    m_nothing = new widgets::EmptyState(this);
    m_nothing->setObjectName(QStringLiteral("deskNothingStuck"));
    lines->addWidget(m_nothing);
    for (int i = 0; i < cause_rows_most; ++i) {
        auto* row = new widgets::CountRow(theme::Glyph::None, {}, this);
        row->setCheckable(false);
        row->hide();
        lines->addWidget(row);
        m_rows << row;
        connect(row, &QAbstractButton::clicked, this, [this, row] {
            const QString key = row->property("cause").toString();
            if (key.isEmpty()) return list();
            emit chosen(key);
        });
    }
    lines->addStretch(1);
    m_aim = new widgets::AimGuard(this, [this](const QString& why) { m_context.navigator->say(why, true); });
    setFixedHeight(usual);
}

void CausesBox::setRoom(int height) {
    height = std::max(height, least);
    if (height == minimumHeight()) return;
    setFixedHeight(height);
    if (m_card) refresh();
}

bool CausesBox::isQuiet() const { return m_causes.empty() && !m_card && m_context.feed->notKnownThen().isEmpty(); }

int CausesBox::wantedRoom() const {
    const int rows = std::min(static_cast<int>(m_causes.size()) - 1, cause_rows_most);
    return std::max(usual, least + (rows - 1) * cause_row_height);
}

void CausesBox::setChosen(const QString& cause) {
    if (cause == m_chosen) return;
    m_chosen = cause;
    refresh();
}

void CausesBox::refresh() {
    m_aim->beforeChange();
    const std::int64_t now = m_context.feed->nowHlc();
    m_causes = stuckCauses(*m_context.feed);
    m_nothing->setVisible(m_causes.empty());
    if (m_causes.empty()) showNothing(now);
    // While the pointer is on the card, it keeps its cause, even if that is resolved or a more important one appears.
    const auto withKey = [this](const QString& key) {
        return std::ranges::find_if(m_causes, [&](const auto& cause) { return feed::keyOf(cause) == key; });
    };
    auto whole = withKey(m_whole);
    // After a button press, once a double click is no longer possible, the card may move on to a cause that still blocks payments.
    const bool over = whole == m_causes.end() || whole->over();
    const bool done = over && m_pressed.isValid() && m_pressed.hasExpired(second_click_ms) && !m_pressed.hasExpired(pressed_for_ms);
    const bool aimed = widgets::isHandOn(this) && !done;
    if (aimed && m_card && whole == m_causes.end()) {
        m_nothing->hide();
        const bool others = feed::heldUp(m_causes) > 0;
        const QString size = others ? tr("other payments are waiting") : tr("no payments waiting");
        const QString best = others ? tr("See the cause below.") : tr("No action is needed.");
        m_card->setText({theme::Glyph::Check, tr("Resolved"), {}, size, {}, {}, best, {}, false, {}});
        for (auto* button : m_card->findChildren<QPushButton*>()) {
            widgets::restFocus(button);
            button->setEnabled(false);
        }
        m_card->setToolTip({});
        m_card->setSelected(false);
        showOthers(nullptr, now);
        return fit();
    }
    if (whole == m_causes.end() || !aimed)
        whole = std::ranges::find_if(m_causes, [](const auto& cause) { return !cause.payments.empty(); });
    if (whole == m_causes.end()) whole = m_causes.begin();
    const bool othersWait = feed::heldUp(m_causes) > 0;  // if so, a resolved cause gives up the card
    if (const auto chosen = withKey(m_chosen); chosen != m_causes.end() && !(chosen->over() && othersWait)) whole = chosen;
    const QString key = m_causes.empty() ? QString() : feed::keyOf(*whole);
    if (key != m_whole) m_pressed.invalidate();
    if (m_card && key != m_whole) {
        widgets::restFocus(m_card);
        m_card->hide();  // immediately, or it would appear beside its replacement
        m_card->deleteLater();
        m_card = nullptr;
    }
    m_whole = key;
    if (m_causes.empty()) return hideRows(0);
    showWhole(*whole, now);
    showOthers(&*whole, now);
    fit();
}

void CausesBox::showNothing(std::int64_t now) {
    const auto& view = m_context.feed->view();
    const bool past = !m_context.feed->actable(), lost = !m_context.feed->isPast() && m_context.feed->outOfTouch();
    const std::int64_t oldest = view.oldest_in_doubt_ns(now);
    if (const QString notKnown = m_context.feed->notKnownThen(); !notKnown.isEmpty()) {
        const QString at = feed::timeText(now, m_context.session->zone(), feed::Precision::Seconds);
        const bool was = lost && view.last_hlc() != 0;
        return m_nothing->setText(notKnown, was ? tr("As of %1 nothing was stuck.").arg(at) : QString(), theme::Glyph::Undetermined);
    }
    if (view.counters(now).stuck > 0) return m_nothing->setText(tr("No common cause."), {}, theme::Glyph::Undetermined);
    m_nothing->setText(past ? tr("Nothing was stuck.") : tr("Nothing is stuck."),
                       oldest > 0 ? tr("Longest wait for a decision: %1.").arg(feed::ageText(oldest))
                       : past     ? tr("No bank was waiting for a decision.")
                                  : tr("No bank is waiting for a decision."),
                       theme::Glyph::Check);
}

void CausesBox::showWhole(const view::Cause& cause, std::int64_t now) {
    auto words = feed::wordsOf(m_context.feed->view(), cause, now, *m_context.session);
    if (cause.over() && feed::heldUp(m_causes) > 0) {  // the resolved cause is kept only because the pointer is on it
        words.allSize = tr("other payments are waiting");
        words.best = tr("See the cause below.");
    }
    if (!m_card) {
        m_card = new widgets::CauseCard(this);
        m_card->setObjectName(QStringLiteral("deskCause.") + words.key);
        static_cast<QVBoxLayout*>(layout())->insertWidget(0, m_card);
        m_card->show();
        connect(m_card, &widgets::CauseCard::chosen, this, [this, key = words.key] { emit chosen(key); });
    }
    // The next step is advised only for the present, because no action is possible in the past.
    const bool past = !m_context.feed->actable();
    m_card->setText({words.glyph, words.title, words.age, words.allSize, words.due, words.detail, past ? QString() : words.best,
                     past ? QString() : words.remark, words.spare, words.longestAge});
    QStringList lines{past ? QString() : words.best, past ? QString() : words.remark, words.allSize, words.due, words.detail};
    lines.removeAll(QString());
    m_card->setToolTip(lines.join(u'\n'));
    m_card->setSelected(words.key == m_chosen);
    feed::showSteps(m_context, m_card, words, {QStringLiteral("deskStep."), {}});  // the individual payments are listed directly below
    for (auto* button : m_card->actions()) connect(button, &QPushButton::clicked, this, &CausesBox::notePress, Qt::UniqueConnection);
}

void CausesBox::showOthers(const view::Cause* whole, std::int64_t now) {
    std::vector<const view::Cause*> others;
    for (const auto& cause : m_causes)
        if (&cause != whole) others.push_back(&cause);
    m_card->fitInto(0);  // The rows get what the card's title, next step and buttons leave.
    const int card = std::max(cause_card_least, m_card->heightForWidth(width()));
    const qsizetype room = std::clamp((height() - card) / cause_row_height, 1, cause_rows_most);
    const qsizetype count = std::ssize(others), named = count <= room ? count : room - 1;
    QStringList unnamed;
    for (qsizetype i = 0; i < count; ++i) {
        const view::Cause& cause = *others[static_cast<std::size_t>(i)];
        const auto words = feed::headOf(m_context.feed->view(), cause, now, *m_context.session);
        if (i >= named) {
            unnamed << words.title;
            continue;
        }
        auto* row = m_rows[i];
        row->setObjectName(QStringLiteral("deskCause.") + words.key);
        row->setProperty("cause", words.key);
        row->setGlyph(words.glyph);
        row->setText(words.title);
        row->setShortcut({});  // An ampersand in a name is not a mnemonic.
        row->setValue(cause.payments.empty() ? QString() : feed::countText(cause.payments.size()), !cause.payments.empty());
        row->setToolTip(words.title);
        row->show();
    }
    if (unnamed.isEmpty()) return hideRows(named);
    auto* more = m_rows[named];
    more->setObjectName(QStringLiteral("deskMoreCauses"));
    more->setProperty("cause", QString());
    more->setGlyph(theme::Glyph::Watch);
    more->setText(tr("%1 more causes...").arg(unnamed.size()));
    more->setValue({});
    more->setToolTip(unnamed.join(u'\n'));
    more->show();
    hideRows(named + 1);
}

void CausesBox::hideRows(qsizetype from) {
    for (auto* row : m_rows.mid(from)) {
        widgets::restFocus(row);
        row->setObjectName({});
        row->hide();
    }
}

// The list shows the causes as of when it opened. Choosing one shows its current payments.
void CausesBox::list() {
    refresh();
    auto* menu = new QMenu(this);
    menu->setObjectName(QStringLiteral("causesMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setAccessibleName(tr("Causes: choose one to select its payments"));
    for (const auto& cause : m_causes) {
        const auto words = feed::headOf(m_context.feed->view(), cause, m_context.feed->nowHlc(), *m_context.session);
        const QString size =
            !cause.payments.empty() ? feed::counted(cause.payments.size(), tr("1 payment"), tr("%1 payments")) : words.size;
        const QString text = tr("%1: %2", "a cause, and how much waits for it").arg(words.title, size);
        auto* entry = menu->addAction(theme::glyphIcon(words.glyph), widgets::buttonText(text));
        entry->setObjectName(QStringLiteral("causesMenu.") + words.key);
        entry->setEnabled(!cause.payments.empty());
        connect(entry, &QAction::triggered, this, [this, key = words.key] { emit chosen(key); });
    }
    const auto entries = menu->actions();
    const auto first = std::ranges::find_if(entries, [](const QAction* entry) { return entry->isEnabled(); });
    if (first != entries.end()) menu->setActiveAction(*first);
    menu->popup(mapToGlobal(QPoint(0, height())));
}

void CausesBox::fit() {
    if (!m_card) return;
    const auto rows = std::ranges::count_if(m_rows, [](const QWidget* row) { return !row->isHidden(); });
    m_card->fitInto(height() - static_cast<int>(rows) * cause_row_height);
    // Measuring the text briefly stretches the card. Lay out the buttons now instead of in a later turn of the event loop, because the user
    // may be pressing one.
    layout()->activate();
}

void CausesBox::resizeEvent(QResizeEvent* event) {
    Surface::resizeEvent(event);
    fit();
}

}  // namespace indoubt::console::desk
