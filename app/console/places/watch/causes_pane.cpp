// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/causes_pane.h"

#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>
#include <algorithm>

#include "feed/filter/cause_filter.h"
#include "feed/actions/cause_steps.h"
#include "ui/theme/metrics.h"
#include "ui/theme/style.h"
#include "ui/theme/theme.h"
#include "ui/widgets/aim_guard.h"
#include "ui/widgets/aimed.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/rest_focus.h"

namespace indoubt::console::watch {

CausesPane::CausesPane(const feed::Context& context, QWidget* parent) : QWidget(parent), m_context(context) {
    setObjectName(QStringLiteral("causesPane"));
    m_head = new widgets::PaneHead(tr("Stuck"), this);
    m_head->setRemark(tr("by cause"));
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(m_head);

    m_body = new widgets::Surface(this);
    m_body->setObjectName(QStringLiteral("causesList"));
    m_body->setAccessibleName(tr("Stuck"));
    widgets::letFocusRest(m_body);
    new widgets::AimGuard(m_body, [this](const QString& why) { m_context.navigator->say(why, true); });
    auto* bodyLayout = theme::tight<QVBoxLayout>(m_body);
    m_empty = new widgets::EmptyState(m_body);
    m_empty->setObjectName(QStringLiteral("nothingStuck"));
    m_open = m_empty->setAction(tr("Open"));
    m_open->setObjectName(QStringLiteral("openLastCause"));
    m_open->setAccessibleName(tr("Open the payments of the last cause"));
    theme::setButtonKind(m_open, theme::ButtonKind::Link);
    m_open->hide();
    connect(m_open, &QPushButton::clicked, this, [this] { emit filterWanted(m_last.filter(m_context.feed->liveHlc(), m_context.session->zone())); });
    bodyLayout->addWidget(m_empty);
    m_list = new QVBoxLayout;
    m_list->setSpacing(0);
    bodyLayout->addLayout(m_list);
    bodyLayout->addStretch();

    m_scroll = new QScrollArea(this);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setWidgetResizable(true);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    theme::setBarOverMargin(m_scroll);
    // The width is given: words wrap, they do not push.
    m_body->setMinimumWidth(0);
    m_body->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_scroll->setWidget(m_body);
    outer->addWidget(m_scroll, 1);

    auto* counters = new widgets::Surface(this);
    m_counters = theme::tight<QVBoxLayout>(counters);
    m_edge = new widgets::Rule(Qt::Horizontal, false, counters);
    m_edge->hide();
    m_counters->addWidget(m_edge);
    m_hidden = new widgets::CountRow(theme::Glyph::Watch, {}, counters);
    m_hidden->setObjectName(QStringLiteral("causesOutOfSight"));
    m_hidden->setCheckable(false);
    m_hidden->setDivider(true);
    m_hidden->hide();
    m_counters->addWidget(m_hidden);
    connect(m_hidden, &QAbstractButton::clicked, this, &CausesPane::showHidden);
    connect(m_scroll->verticalScrollBar(), &QScrollBar::valueChanged, this, &CausesPane::nameHidden);
    m_rare = new QBoxLayout(QBoxLayout::TopToBottom);
    m_rare->setSpacing(0);
    outer->addWidget(counters);
    if (context.session->databases()) counters->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);  // so few do not fill it
    auto* rest = new widgets::Surface(this);
    rest->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    outer->addWidget(rest);
    m_stuck = addCounter(theme::Glyph::InDoubt, tr("in doubt > 2 s"), QStringLiteral("is:stuck"));
    m_undelivered = addCounter(theme::Glyph::Committing, tr("decided, not delivered"), QStringLiteral("is:unheard"));
    m_heuristic = addCounter(theme::Glyph::Heuristic, tr("heuristic"), QStringLiteral("is:uncompared"));
    m_damage = addCounter(theme::Glyph::Damage, tr("damage"), QStringLiteral("is:uncorrected"));
    m_pastDue = addCounter(theme::Glyph::Clock, tr("past due"), QStringLiteral("is:overdue"));
    m_waiting = addCounter(theme::Glyph::Lock, tr("waiting behind a lock"), QStringLiteral("is:waiting"));

    for (auto* row : {m_heuristic, m_damage, m_pastDue}) {
        m_rare->addWidget(row);
        row->setToolTip(row->text());
    }
    m_counters->insertLayout(4, m_rare);  // behind the edge, the line of what is out of sight, and the first two
    connect(context.feed, &feed::Feed::secondPassed, this, &CausesPane::refresh);
    connect(context.feed, &feed::Feed::counted, this, &CausesPane::refresh);
    connect(context.feed, &feed::Feed::timeChanged, this, &CausesPane::refresh);
    connect(context.feed, &feed::Feed::connectionChanged, this, &CausesPane::refresh);
    connect(context.session, &feed::Session::personChanged, this, [this] { m_context.feed->countAnew(); });
}

widgets::CountRow* CausesPane::addCounter(theme::Glyph glyph, const QString& words, const QString& filter) {
    auto* row = new widgets::CountRow(glyph, words, this);
    row->setObjectName(QStringLiteral("counter.") + filter);
    row->setDivider(true);
    m_counters->addWidget(row);
    connect(row, &QAbstractButton::clicked, this, [this, filter] { emit filterWanted(filter); });
    return row;
}

void CausesPane::refresh() {
    m_body->findChild<widgets::AimGuard*>({}, Qt::FindDirectChildrenOnly)->beforeChange();
    const auto& view = m_context.feed->view();
    const std::int64_t now = m_context.feed->nowHlc();
    const auto counters = view.counters(now);
    const bool all = !m_context.feed->partly();
    m_stuck->setCount(counters.stuck, all);
    m_waiting->setCount(counters.waiting, all && !m_context.feed->isFar());  // no log tells of waits
    m_undelivered->setCount(counters.not_delivered, all);
    m_heuristic->setCount(counters.heuristic, all);
    m_damage->setCount(counters.damage, all);
    m_pastDue->setCount(counters.past_due, all);
    m_head->setRemark(!m_context.feed->actable() ? tr("by cause, as of %1").arg(feed::timeText(now, m_context.session->zone(), feed::Precision::Seconds)) : tr("by cause"));
    const auto causes = m_context.feed->causes();
    // A look into the past is no end of a cause, and half of a past looks like many of them after a start.
    if (m_context.feed->actable() && !m_context.feed->reading()) m_last.see(view, causes, now);
    m_stuck->setText(feed::stuckText(view, causes, now));
    showCards(causes, now);
    if (causes.empty()) showNothing(now);
    if (m_context.session->databases()) {  // nobody pays there: seldom, a server has ended what was decided otherwise
        m_waiting->hide();
        m_heuristic->setVisible(counters.heuristic > 0);
        m_damage->setVisible(counters.damage > 0);
        m_pastDue->setVisible(counters.past_due > 0);
    }
    arrange();
}

void CausesPane::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    arrange();
}

// The cards have what height they need and the counters stand right below. What is too high scrolls, the counters never do.
void CausesPane::arrange() {
    const QWidget* seldom[] = {m_heuristic, m_damage, m_pastDue};
    const auto rare = static_cast<int>(std::count_if(std::begin(seldom), std::end(seldom), [](const QWidget* row) { return !row->isHidden(); }));
    const int high = m_stuck->sizeHint().height(), room = height() - m_head->height();
    int wanted = wantedHeight(false);
    const int rows = m_context.session->databases() ? 2 + rare : 6;
    const bool fold = wanted + rows * high > room;
    const int folded_rows = m_context.session->databases() ? 2 + std::min(rare, 1) : 4;
    if (wanted + folded_rows * high > room) wanted = wantedHeight(true);
    for (auto* row : {m_heuristic, m_damage, m_pastDue}) row->setCompact(fold);
    m_rare->setDirection(fold ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    const int left = std::max(0, room - (fold ? folded_rows : rows) * high);
    const bool cut = wanted > left;
    m_edge->setVisible(cut);  // cards go on below it
    // Wrapped words ask for more than they need, and get less where a bar takes of their width: neither is left to the layout.
    m_body->setFixedHeight(cut ? bodyHeight(width() - m_scroll->verticalScrollBar()->sizeHint().width()) : wanted);
    const bool hides = cut && hidesOne(left - 1);
    m_scroll->setFixedHeight(cut ? wholeLines(std::max(0, left - 1 - (hides ? high : 0))) : wanted);
    if (!hides) widgets::restFocus(m_hidden);
    m_hidden->setVisible(hides);
    nameHidden();
}

constexpr int seen_of_card = 30;  // its title

bool CausesPane::hidesOne(int height) const {
    return std::any_of(m_cards.begin(), m_cards.end(), [height](const auto& one) { return one.second->y() + seen_of_card > height; });
}

// Above or below what is shown. One is named, of several their number is.
void CausesPane::nameHidden() {
    if (m_hidden->isHidden()) return;
    const int from = m_scroll->verticalScrollBar()->value(), to = from + m_scroll->height();
    const auto causes = m_context.feed->causes();
    std::vector<const view::Cause*> hidden;
    bool below = false;
    for (const auto& cause : causes) {
        const auto card = m_cards.find(feed::keyOf(cause));
        if (card == m_cards.end()) continue;
        const int top = card->second->y();
        if (top >= from && top + seen_of_card <= to) continue;
        if (hidden.empty() || (!below && top >= from)) m_nextHidden = card->first;  // the first below, else the first of all
        below = below || top >= from;
        hidden.push_back(&cause);
    }
    if (hidden.empty()) return;
    const auto words = feed::headOf(m_context.feed->view(), *hidden.front(), m_context.feed->nowHlc(), *m_context.session);
    const bool one = hidden.size() == 1;
    m_hidden->setGlyph(one ? words.glyph : theme::Glyph::Watch);
    m_hidden->setText(one ? words.title : tr("%1 more causes").arg(hidden.size()));
    m_hidden->setShortcut({});  // "R&D" in the name of a rule is none
    m_hidden->setValue({});     // a number here opens as many payments, and this only leads to the card
    m_hidden->setAccessibleName(m_hidden->text());
}

void CausesPane::showHidden() {
    if (const auto card = m_cards.find(m_nextHidden); card != m_cards.end()) m_scroll->verticalScrollBar()->setValue(card->second->y());
}

int CausesPane::wantedHeight(bool tight) {
    for (const auto& [key, card] : m_cards) {
        card->setTight(tight);
        card->layout()->activate();  // words shown just now count at once
        card->updateGeometry();
    }
    m_body->layout()->activate();
    return bodyHeight(width());
}

// Where no words wrap, the layout knows no height for a width, and says -1.
int CausesPane::bodyHeight(int width) const {
    return m_body->layout()->hasHeightForWidth() ? m_body->layout()->heightForWidth(width) : m_body->sizeHint().height();
}

// So high at most, and no line of text and no button is cut in two where the cards go on below.
int CausesPane::wholeLines(int most) const {
    for (const auto& [key, card] : m_cards) {
        for (const auto* button : card->actions())
            if (const int top = button->mapTo(m_body, QPoint(0, 0)).y(); button->isVisibleTo(m_body) && top < most && top + button->height() > most) return top;
        for (const auto* words : card->findChildren<QLabel*>()) {
            const int top = words->mapTo(m_body, QPoint(0, 0)).y(), line = std::max(1, words->fontMetrics().lineSpacing());
            if (words->isVisibleTo(m_body) && top < most && top + words->height() > most) return top + (most - top) / line * line;
        }
    }
    return most;
}

void CausesPane::showCards(const std::vector<view::Cause>& causes, std::int64_t now) {
    const auto& view = m_context.feed->view();
    const bool aimed = widgets::isHandOn(m_body) && !m_cards.empty();
    if (!causes.empty()) widgets::restFocus(m_empty);
    m_empty->setVisible(causes.empty() && !aimed);
    const bool then = !m_context.feed->actable();  // its date needs the room
    m_head->setRight(causes.empty() && (then || m_context.session->databases()) ? QString() : causes.empty() ? tr("stuck after %1 ms").arg(feed::countText(base::limits::stuck_after_ms)) : feed::countedText(causes));
    std::map<QString, widgets::CauseCard*> kept;
    for (const auto& cause : causes) {
        const auto words = feed::wordsOf(view, cause, now, *m_context.session);
        auto* card = m_cards.contains(words.key) ? m_cards[words.key] : nullptr;
        m_cards.erase(words.key);
        if (!card) {
            card = new widgets::CauseCard(this);
            card->setObjectName(QStringLiteral("cause.") + words.key);
            m_list->insertWidget(aimed ? m_list->count() : static_cast<int>(kept.size()), card);
            card->show();  // now, not with the next turn of the event loop: its height is asked for below
            connect(card, &widgets::CauseCard::chosen, this, [this, key = words.key] {
                m_selected = m_selected == key ? QString() : key;
                emit filterWanted(feed::filterOf(m_context, key));
                m_context.feed->countAnew();
            });
            auto* together = card->addAside(theme::Glyph::Desk, tr("Its payments together, on the Desk"));
            together->setObjectName(QStringLiteral("together.") + words.key);
            connect(together, &QPushButton::clicked, this, [this, key = words.key] { m_context.navigator->openCause(key); });
        }
        // Each by its weight, as on the Desk; none changes its place while somebody aims at one of them.
        if (const int place = static_cast<int>(kept.size()); !aimed && m_list->indexOf(card) != place) {
            m_list->removeWidget(card);
            m_list->insertWidget(place, card);
        }
        auto* together = card->findChild<QPushButton*>(QStringLiteral("together.") + words.key);
        const bool any = !cause.payments.empty() || cause.kind == view::Cause::Kind::rule;
        if (!any) widgets::restFocus(together);
        together->setVisible(any);
        together->setEnabled(true);  // it was over, and has come back
        const bool past = !m_context.feed->actable();
        // What would be best next is asked of now: of then, only what was wrong is told.
        // Muted figures share what lines they need: each on its own would push the last one out of sight.
        const QString figures = words.due.isEmpty() || words.detail.isEmpty() ? words.due + words.detail : words.due + QStringLiteral(" · ") + words.detail;
        card->setText({words.glyph, words.title, words.age, words.size, figures, {}, past ? QString() : words.best, past ? QString() : words.remark, words.spare, {}});
        feed::showSteps(m_context, card, words, {QStringLiteral("step."), [this, key = words.key] { emit filterWanted(feed::filterOf(m_context, key)); }, kept.empty()});
        card->setSelected(causes.size() == 1 || m_selected == words.key);
        kept[words.key] = card;
    }
    for (auto& [key, card] : m_cards) {
        if (!aimed) {
            widgets::restFocus(card);
            card->hide();  // at once: the focus may go to no other one that goes, too
            card->deleteLater();
            continue;
        }
        leaveStanding(card, causes.empty());
        kept[key] = card;
    }
    m_cards = std::move(kept);
    orderTabs();
}

// Tab goes through the cards as they stand, each with its buttons, and on to the counters. Qt puts at the end of the window what came last.
void CausesPane::orderTabs() {
    QWidget* before = m_open;
    const auto next = [&before](QWidget* one) {
        setTabOrder(before, one);
        before = one;
    };
    for (int i = 0; i < m_list->count(); ++i) {
        auto* card = qobject_cast<widgets::CauseCard*>(m_list->itemAt(i)->widget());
        if (!card || card->isHidden()) continue;
        next(card);
        const auto steps = card->actions();
        for (auto* button : steps) next(button);
        for (auto* button : card->findChildren<QPushButton*>(Qt::FindDirectChildrenOnly))
            if (!steps.contains(button)) next(button);
    }
}

// What is below it would move up under the hand, and take the click that was meant for this one. Its payments may be another card's by now:
// of what was forced it turns out that it is damage. Only when no card is left nothing is to be done.
void CausesPane::leaveStanding(widgets::CauseCard* card, bool last) {
    if (last) card->setText({theme::Glyph::Check, tr("Over"), {}, tr("Nothing waits."), {}, {}, tr("Nothing is to be done."), {}, false, {}});
    else card->setText({theme::Glyph::None, tr("No longer a cause"), {}, {}, {}, {}, tr("The other cards say what is left to do."), {}, false, {}});
    for (auto* button : card->findChildren<QPushButton*>()) {
        widgets::restFocus(button);
        button->setEnabled(false);
    }
}

// Most payments come and go between two looks at the card: all that there are tell whether they waited.
void CausesPane::countLast(std::int64_t now) {
    if (!m_last.toCount()) return;
    if (m_counting == m_last.version() && !m_scan.stop_requested()) return;  // on a busy machine it takes longer than from one look to the next
    m_scan.request_stop();
    m_counting = m_last.version();
    m_scan = m_context.executor->scan<WhoWaited>(
        this, [count = m_last.counting(m_context.feed->view(), now)](const std::stop_token& stop, const auto& tell) { tell(count(stop)); },
        [this, now, version = m_last.version()](WhoWaited waited) {
            m_counting.reset();
            if (m_last.version() == version && m_last.take(std::move(waited), now)) refresh();
        });
}

void CausesPane::showNothing(std::int64_t now) {
    const auto& view = m_context.feed->view();
    const std::int64_t oldest = view.oldest_in_doubt_ns(now);
    const bool past = m_context.feed->isPast();
    QString words = oldest > 0 ? tr("Oldest in doubt: %1.").arg(feed::ageText(oldest)) : past ? tr("Nothing was in doubt.") : tr("Nothing is in doubt.");
    if (m_context.feed->actable()) countLast(now);
    const bool delivered = m_last.wasOver(now);
    if (delivered) words += u'\n' + m_last.words(m_context.feed->liveHlc(), m_context.session->zone());
    const bool opens = delivered && !m_last.filter(m_context.feed->liveHlc(), m_context.session->zone()).isEmpty();
    if (!opens) widgets::restFocus(m_open);
    m_open->setVisible(opens);
    if (const QString notKnown = m_context.feed->notKnownThen(); !notKnown.isEmpty()) {
        // Silence is no good news.
        const bool was = !m_context.feed->partly() && view.last_hlc() != 0 && !m_context.session->databases();
        m_empty->setText(notKnown, was ? tr("As of %1 nothing was stuck.").arg(feed::timeText(now, m_context.session->zone(), feed::Precision::Seconds)) : QString(), theme::Glyph::Undetermined);
        return;
    }
    m_empty->setText(past ? tr("Nothing was stuck.") : tr("Nothing is stuck."), words, theme::Glyph::Check);
}

}  // namespace indoubt::console::watch
