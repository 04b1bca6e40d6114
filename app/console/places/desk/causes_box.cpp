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

static constexpr qint64 second_click_ms = 1000, pressed_for_ms = 10'000;  // later a hand aims anew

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
    m_others = new widgets::CountRow(theme::Glyph::None, {}, this);
    m_others->setCheckable(false);
    m_others->hide();
    lines->addWidget(m_others);
    lines->addStretch(1);
    connect(m_others, &QAbstractButton::clicked, this, [this] {
        if (m_other.isEmpty()) return list();
        emit chosen(QString(m_other));  // it changes with what is chosen
    });
    m_aim = new widgets::AimGuard(this, [this](const QString& why) { m_context.navigator->say(why, true); });
    setFixedHeight(usual);
}

void CausesBox::setRoom(int height) {
    height = std::clamp(height, least, usual);
    if (height == minimumHeight()) return;
    setFixedHeight(height);
    fit();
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
    // Whoever aims at a button of the card means this cause, also when a weightier one comes, or when it is over.
    const auto withKey = [this](const QString& key) {
        return std::ranges::find_if(m_causes, [&](const auto& cause) { return feed::keyOf(cause) == key; });
    };
    auto whole = withKey(m_whole);
    // Who has pressed aims no more: once a second click can no longer come, the card tells what waits by then.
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
        m_card->setSelected(false);
        m_others->setVisible(!m_causes.empty());
        if (!m_causes.empty()) showOthers(nullptr, now);
        return fit();
    }
    if (whole == m_causes.end() || !aimed)
        whole = std::ranges::find_if(m_causes, [](const auto& cause) { return !cause.payments.empty(); });
    if (whole == m_causes.end()) whole = m_causes.begin();
    const bool othersWait = feed::heldUp(m_causes) > 0;  // then what is over takes nobody's place
    if (const auto chosen = withKey(m_chosen); chosen != m_causes.end() && !(chosen->over() && othersWait)) whole = chosen;
    const QString key = m_causes.empty() ? QString() : feed::keyOf(*whole);
    if (key != m_whole) m_pressed.invalidate();
    if (m_card && key != m_whole) {
        widgets::restFocus(m_card);
        m_card->hide();  // at once: it would stand beside what takes its place
        m_card->deleteLater();
        m_card = nullptr;
    }
    m_whole = key;
    if (m_causes.size() < 2) widgets::restFocus(m_others);
    m_others->setVisible(m_causes.size() > 1);
    if (m_causes.empty()) return;
    showWhole(*whole, now);
    if (m_causes.size() > 1) showOthers(&*whole, now);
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
    m_nothing->setText(past ? tr("Nothing was stuck.") : tr("Nothing is stuck."),
                       oldest > 0 ? tr("Oldest in doubt: %1.").arg(feed::ageText(oldest))
                       : past     ? tr("Nothing was in doubt.")
                                  : tr("Nothing is in doubt."),
                       theme::Glyph::Check);
}

void CausesBox::showWhole(const view::Cause& cause, std::int64_t now) {
    auto words = feed::wordsOf(m_context.feed->view(), cause, now, *m_context.session);
    if (cause.over() && feed::heldUp(m_causes) > 0) {  // it keeps its place under the hand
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
    // What would be best next is asked of now; then, nothing can be done any more.
    const bool past = !m_context.feed->actable();
    m_card->setText({words.glyph, words.title, words.age, words.allSize, words.due, words.detail, past ? QString() : words.best,
                     past ? QString() : words.remark, words.spare, words.longestAge});
    m_card->setSelected(words.key == m_chosen);
    feed::showSteps(m_context, m_card, words, {QStringLiteral("deskStep."), {}});  // the single payments are right below
    for (auto* button : m_card->actions()) connect(button, &QPushButton::clicked, this, &CausesBox::notePress, Qt::UniqueConnection);
}

void CausesBox::showOthers(const view::Cause* whole, std::int64_t now) {
    const auto& view = m_context.feed->view();
    QStringList titles;
    qsizetype lasting = 0;
    m_other.clear();
    for (const auto& cause : m_causes) {
        if (&cause == whole) continue;
        const auto words = feed::headOf(view, cause, now, *m_context.session);
        titles << words.title;
        if (!cause.over()) ++lasting;  // the head counts these
        if (m_causes.size() > (whole ? 2U : 1U)) continue;
        m_other = words.key;
        m_others->setGlyph(words.glyph);
        m_others->setText(words.title);
        m_others->setShortcut({});  // "R&D" in the name of a rule is none
        m_others->setCount(static_cast<qint64>(cause.payments.size()));
    }
    m_others->setObjectName(m_other.isEmpty() ? QStringLiteral("deskMoreCauses") : QStringLiteral("deskCause.") + m_other);
    m_others->setToolTip(titles.join(u'\n'));
    if (!m_other.isEmpty()) return;
    m_others->setGlyph(theme::Glyph::Watch);
    m_others->setText(lasting == 0   ? tr("%1 resolved causes...").arg(titles.size())
                      : lasting == 1 ? tr("1 more cause...")
                                     : tr("%1 more causes...").arg(lasting));
    m_others->setValue({});
}

// It shows them as they were when it opened; whoever chooses one gets its payments of now.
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
    const QWidget* below = m_others->isVisible() ? static_cast<QWidget*>(m_others) : this;
    menu->popup(below->mapToGlobal(QPoint(0, below->height())));
}

void CausesBox::fit() {
    if (!m_card) return;
    m_card->fitInto(height() - (m_others->isHidden() ? 0 : m_others->sizeHint().height()));
    // To see whether they fit, all words are shown for a moment, and that stretches the card. Its buttons are back in place now, and not
    // with a later turn of the event loop: somebody may be pressing one.
    layout()->activate();
}

void CausesBox::resizeEvent(QResizeEvent* event) {
    Surface::resizeEvent(event);
    fit();
}

}  // namespace indoubt::console::desk
