// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/causes_pane.h"

#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>
#include <algorithm>
#include <initializer_list>
#include <utility>

#include "events/alert_names.h"
#include "feed/filter/cause_filter.h"
#include "feed/actions/cause_steps.h"
#include "feed/text/localized.h"
#include "places/watch/cluster_pane.h"
#include "places/watch/firing_alerts.h"
#include "ui/theme/metrics.h"
#include "ui/theme/style.h"
#include "ui/theme/theme.h"
#include "ui/widgets/aim_guard.h"
#include "ui/widgets/aimed.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/rest_focus.h"
#include "ui/widgets/wrapping_row.h"
#include "view/fold/causes/cause_order.h"
#include "view/fold/causes/rejections.h"

namespace indoubt::console::watch {

CausesPane::CausesPane(const feed::Context& context, QWidget* parent) : QWidget(parent), m_context(context) {
    setObjectName(QStringLiteral("causesPane"));
    m_head = new widgets::PaneHead(tr("Problems"), this);
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(m_head);

    m_body = new widgets::Surface(this);
    m_body->setObjectName(QStringLiteral("causesList"));
    m_body->setAccessibleName(tr("Problems"));
    widgets::letFocusRest(m_body);
    new widgets::AimGuard(m_body, [this](const QString& why) { m_context.navigator->say(why, true); });
    auto* bodyLayout = theme::tight<QVBoxLayout>(m_body);
    m_empty = new widgets::EmptyState(m_body);
    m_empty->setObjectName(QStringLiteral("nothingStuck"));
    m_open = m_empty->setAction(tr("Open the last incident"));
    m_open->setObjectName(QStringLiteral("openLastIncident"));
    theme::setButtonKind(m_open, theme::ButtonKind::Link);
    m_open->hide();
    connect(m_open, &QPushButton::clicked, this, [this] { m_context.commands->run(QStringLiteral("watch.incidents")); });
    bodyLayout->addWidget(m_empty);
    m_list = new QVBoxLayout;
    m_list->setSpacing(0);
    bodyLayout->addLayout(m_list);
    m_rows = new QVBoxLayout;
    m_rows->setSpacing(0);
    bodyLayout->addLayout(m_rows);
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
    outer->addWidget(m_scroll);

    m_counters = new widgets::Surface(this);
    m_counters->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    m_counters->setLayout(new widgets::WrappingRow);
    m_counters->layout()->setContentsMargins(4, 0, 0, 0);
    m_counters->layout()->setSpacing(0);
    outer->addWidget(m_counters);
    auto* rest = new widgets::Surface(this);
    rest->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    outer->addWidget(rest, 1);
    m_stuck = addCounter(theme::Glyph::Blocked, tr("stuck"), QStringLiteral("is:stuck"));
    m_stuck->setToolTip(tr("A payment is stuck if it is blocked, or has been open for more than 2 seconds."));
    m_undelivered = addCounter(theme::Glyph::Committing, tr("decided, not delivered"), QStringLiteral("is:unheard"));
    m_pastDue = addCounter(theme::Glyph::Clock, tr("overdue"), QStringLiteral("is:overdue"));
    m_waiting = addCounter(theme::Glyph::Lock, tr("waiting for a lock"), QStringLiteral("is:waiting"));

    m_alerts = new FiringAlerts(context, this);
    outer->addWidget(m_alerts);
    connect(m_alerts, &FiringAlerts::chosen, this, [this](const QString& key) {
        if (!openPageOfAlert(m_context, m_context.feed->causes(), key)) emit filterWanted(feed::filterOf(m_context, key));
    });
    connect(context.feed, &feed::Feed::secondPassed, this, &CausesPane::refresh);
    connect(context.feed, &feed::Feed::counted, this, &CausesPane::refresh);
    connect(context.feed, &feed::Feed::timeChanged, this, &CausesPane::refresh);
    connect(context.feed, &feed::Feed::connectionChanged, this, &CausesPane::refresh);
    connect(context.session, &feed::Session::personChanged, this, [this] { m_context.feed->countAnew(); });
}

widgets::CountRow* CausesPane::addCounter(theme::Glyph glyph, const QString& words, const QString& filter) {
    auto* row = new widgets::CountRow(glyph, words, this);
    row->setObjectName(QStringLiteral("counter.") + filter);
    row->setCompact(true);  // The smaller type sets counters apart from the rows of causes.
    row->setDivider(false);
    m_counters->layout()->addWidget(row);
    connect(row, &QAbstractButton::clicked, this, [this, filter] { emit filterWanted(filter); });
    return row;
}

void CausesPane::refresh() {
    m_body->findChild<widgets::AimGuard*>({}, Qt::FindDirectChildrenOnly)->beforeChange();
    const auto& view = m_context.feed->view();
    const std::int64_t now = m_context.feed->nowHlc();
    const auto counters = view.counters(now);
    const bool all = !m_context.feed->partly();
    // A zero is hidden. A count that is unknown stays visible, as "?".
    const auto setCounter = [](widgets::CountRow* row, qint64 count, bool complete) {
        const bool visible = count > 0 || !complete;
        row->setCount(count, complete);
        if (!visible) widgets::restFocus(row);
        row->setVisible(visible);
    };
    setCounter(m_stuck, counters.stuck, all);
    setCounter(m_waiting, counters.waiting, all && !m_context.feed->isFar());  // no log tells of waits
    setCounter(m_undelivered, counters.not_delivered, all);
    setCounter(m_pastDue, counters.past_due, all);
    m_head->setRemark(!m_context.feed->actable() ? tr("as of %1").arg(feed::timeText(now, m_context.session->zone(), feed::Precision::Seconds)) : tr("worst first"));
    // An alert that interrupts payments is a card, so that it stands above lesser problems. So is a symptom that nothing worse explains.
    std::vector<view::Cause> causes, alerts;
    for (view::Cause& cause : m_context.feed->causes()) {
        const view::Harm harm = view::harm_of(view, cause);
        const bool isCard = cause.kind != view::Cause::Kind::rule || harm < view::Harm::symptom || (harm == view::Harm::symptom && causes.empty());
        (isCard ? causes : alerts).push_back(std::move(cause));
    }
    m_alerts->setAlerts(alerts);
    const auto isForced = [](const view::Cause& cause) { return cause.kind == view::Cause::Kind::heuristic || cause.kind == view::Cause::Kind::damage; };
    m_head->setTitle(!causes.empty() && counters.stuck == 0 && std::ranges::all_of(causes, isForced) ? tr("To review") : tr("Problems"));
    showCards(causes, now);
    if (causes.empty()) showNothing(now);
    arrange();
}

void CausesPane::setAlerted(const QString& key) {
    if (std::exchange(m_alerted, key) != key) arrange();
}

void CausesPane::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    arrange();
}

// The list scrolls only as a last resort. The counters and the alerts never do.
void CausesPane::arrange() {
    m_counters->setFixedHeight(std::max(0, m_counters->layout()->heightForWidth(width())));
    m_counters->layout()->activate();
    const int fixed = m_head->height() + m_counters->height() + (m_alerts->isHidden() ? 0 : m_alerts->sizeHint().height());
    const int room = std::max(0, height() - fixed);
    int needed = 0;
    if (!m_entries.empty()) {
        cardsHeight(true);
        const int rows = static_cast<int>(m_entries.size() - 1) * m_stuck->sizeHint().height();
        needed = std::max(m_neededHeight, fixed + entriesInOrder().front()->card->heightForWidth(width()) + rows);
        arrangeEntries(room);
    }
    m_empty->layout()->activate();
    m_body->layout()->activate();
    const int wanted = bodyHeight(width());
    if (m_entries.empty() && !m_alerts->isHidden()) needed = std::max(m_neededHeight, fixed + wanted);
    // Wrapped words ask for more than they need, and get less where a bar takes of their width: neither is left to the layout.
    m_body->setFixedHeight(wanted > room ? bodyHeight(width() - m_scroll->verticalScrollBar()->sizeHint().width()) : wanted);
    m_scroll->setFixedHeight(std::min(wanted, room));
    if (needed == m_neededHeight) return;
    m_neededHeight = needed;
    emit neededHeightChanged();
}

void CausesPane::arrangeEntries(int room) {
    const auto entries = entriesInOrder();
    const auto isExpanded = [](const Entry* entry) { return !entry->card->isHidden(); };
    const bool aimed = widgets::isHandOn(m_body) && std::ranges::any_of(entries, isExpanded);
    if (cardsHeight(false) <= room || cardsHeight(true) <= room) {
        for (const Entry* entry : entries) entry->card->show();
    } else if (!aimed) {
        const auto selected = m_entries.find(m_selected.isEmpty() ? m_alerted : m_selected);
        expandOnly(selected == m_entries.end() ? *entries.front() : selected->second);
    }
    for (const Entry* entry : entries) {
        if (isExpanded(entry)) widgets::restFocus(entry->row);
        entry->row->setVisible(!isExpanded(entry));
    }
    if (std::ranges::count_if(entries, isExpanded) != 1) return;
    const Entry* expanded = *std::ranges::find_if(entries, isExpanded);
    const int cardRoom = room - static_cast<int>(entries.size() - 1) * m_stuck->sizeHint().height();
    // Omits text until the card fits, the least important first. The card's tooltip has all of it.
    widgets::CauseText text = expanded->text;
    for (QString* part : {&text.due, &text.remark, &text.bestStep, &text.size}) {
        if (expanded->card->heightForWidth(width()) <= cardRoom) return;
        part->clear();
        expanded->card->setText(text);
        expanded->card->layout()->activate();
    }
}

void CausesPane::expandOnly(const Entry& expanded) {
    expanded.card->show();
    for (const auto& [key, entry] : m_entries) {
        if (&entry == &expanded) continue;
        widgets::restFocus(entry.card);
        entry.card->hide();
    }
}

// Restores the full text of every card and returns their total height. Tight cards omit optional remarks.
int CausesPane::cardsHeight(bool tight) const {
    int total = 0;
    for (const auto& [key, entry] : m_entries) {
        entry.card->setText(entry.text);
        entry.card->setTight(tight);
        entry.card->ensurePolished();
        entry.card->layout()->activate();  // words shown just now count at once
        entry.card->updateGeometry();
        total += entry.card->heightForWidth(width());
    }
    return total;
}

std::vector<const CausesPane::Entry*> CausesPane::entriesInOrder() const {
    std::vector<const Entry*> entries;
    entries.reserve(m_entries.size());
    for (const auto& [key, entry] : m_entries) entries.push_back(&entry);
    std::ranges::sort(entries, {}, [this](const Entry* entry) { return m_list->indexOf(entry->card); });
    return entries;
}

// Where no words wrap, the layout knows no height for a width, and says -1.
int CausesPane::bodyHeight(int width) const {
    return m_body->layout()->hasHeightForWidth() ? m_body->layout()->heightForWidth(width) : m_body->sizeHint().height();
}

// The card and the row start hidden; arrange() shows one of them.
CausesPane::Entry CausesPane::addEntry(const QString& key, int position) {
    auto* card = new widgets::CauseCard(m_body);
    card->setObjectName(QStringLiteral("cause.") + key);
    card->hide();
    m_list->insertWidget(position, card);
    connect(card, &widgets::CauseCard::chosen, this, [this, key] {
        m_selected = key;
        emit filterWanted(feed::filterOf(m_context, key));
        m_context.feed->countAnew();
    });
    auto* together = card->addAside(theme::Glyph::Desk, tr("Open these payments on the Desk"));
    together->setObjectName(QStringLiteral("together.") + key);
    connect(together, &QPushButton::clicked, this, [this, key] { m_context.navigator->openCause(key); });

    auto* row = new widgets::CountRow(theme::Glyph::None, {}, m_body);
    row->setObjectName(QStringLiteral("causeRow.") + key);
    row->setCheckable(false);
    row->hide();
    m_rows->insertWidget(position, row);
    connect(row, &QAbstractButton::clicked, this, [this, key, card] {
        m_selected = key;
        expandOnly(m_entries.at(key));
        arrange();
        emit card->chosen();
    });
    return {card, row};
}

void CausesPane::showCards(const std::vector<view::Cause>& causes, std::int64_t now) {
    const auto& view = m_context.feed->view();
    const bool aimed = widgets::isHandOn(m_body) && !m_entries.empty();
    if (!causes.empty()) widgets::restFocus(m_empty);
    m_empty->setVisible(causes.empty() && !aimed);
    m_head->setRight(causes.empty() ? QString() : feed::countedText(causes, view.counters(now).stuck));
    std::map<QString, Entry> kept;
    auto failures = m_failures;  // Each is shown with the worst cause at its node.
    for (const auto& cause : causes) {
        const auto words = feed::wordsOf(view, cause, now, *m_context.session);
        const auto existing = m_entries.extract(words.key);
        Entry entry = existing ? existing.mapped() : addEntry(words.key, aimed ? m_list->count() : static_cast<int>(kept.size()));
        auto* card = entry.card;
        // Each by its weight, as on the Desk; none changes its place while somebody aims at one of them.
        if (const int place = static_cast<int>(kept.size()); !aimed && m_list->indexOf(card) != place) {
            m_list->removeWidget(card);
            m_list->insertWidget(place, card);
            m_rows->removeWidget(entry.row);
            m_rows->insertWidget(place, entry.row);
        }
        auto* together = card->findChild<QPushButton*>(QStringLiteral("together.") + words.key);
        const bool any = !cause.payments.empty();
        if (!any) widgets::restFocus(together);
        together->setVisible(any);
        together->setEnabled(true);  // it was over, and has come back
        const bool past = !m_context.feed->actable();
        // What would be best next is asked of now: of then, only what was wrong is told.
        // Muted figures share what lines they need: each on its own would push the last one out of sight.
        const QString figures = words.due.isEmpty() || words.detail.isEmpty() ? words.due + words.detail : words.due + u'\n' + words.detail;
        std::uint64_t failed = view::turns_payments_away(view, cause) ? std::exchange(failures[{}], 0) : 0;
        if (const base::NodeId node = troubledNode(view, cause); !node.empty() && cause.kind != view::Cause::Kind::damage) failed += std::exchange(failures[node], 0);
        QString size = failed == 0 || past ? words.size : feed::counted(failed, tr("1 request failed in the last minute"), tr("%1 requests failed in the last minute")) + u'\n' + words.size;
        if (view::reports_failed_requests(cause) && !past && !m_mainReason.isEmpty()) size = m_mainReason;
        entry.text = {words.glyph, words.title, words.age, size, figures, {}, past ? QString() : words.best, past ? QString() : words.remark, words.spare, {}};
        QStringList lines{entry.text.bestStep, entry.text.remark, size, figures};
        lines.removeAll(QString());
        card->setToolTip(lines.join(u'\n'));
        entry.row->setEnabled(true);
        entry.row->setGlyph(words.glyph);
        entry.row->setText(words.title);
        entry.row->setShortcut({});  // An ampersand in a name is not a mnemonic.
        entry.row->setValue(any ? feed::countText(cause.payments.size()) : QString(), any);
        entry.row->setToolTip(words.title + u'\n' + words.size);
        feed::showSteps(m_context, card, words, {QStringLiteral("step."), [this, key = words.key] { emit filterWanted(feed::filterOf(m_context, key)); }, kept.empty()});
        card->setSelected(causes.size() == 1 || m_selected == words.key);
        kept.emplace(words.key, std::move(entry));
    }
    for (auto& [key, entry] : m_entries) {
        if (aimed) {
            leaveStanding(entry, causes.empty());
            kept.emplace(key, entry);
            continue;
        }
        for (QWidget* part : std::initializer_list<QWidget*>{entry.card, entry.row}) {
            widgets::restFocus(part);
            part->hide();  // at once: the focus may go to no other one that goes, too
            part->deleteLater();
        }
        m_list->removeWidget(entry.card);
        m_rows->removeWidget(entry.row);
    }
    m_entries = std::move(kept);
    if (!m_entries.contains(m_selected)) m_selected.clear();
    orderTabs();
}

// Tab goes through the cards as they stand, each with its buttons, and on to the counters. Qt puts at the end of the window what came last.
void CausesPane::orderTabs() {
    QWidget* before = m_open;
    const auto next = [&before](QWidget* one) {
        setTabOrder(before, one);
        before = one;
    };
    const auto entries = entriesInOrder();
    for (const Entry* entry : entries) {
        auto* card = entry->card;
        next(card);
        const auto steps = card->actions();
        for (auto* button : steps) next(button);
        for (auto* button : card->findChildren<QPushButton*>(Qt::FindDirectChildrenOnly))
            if (!steps.contains(button)) next(button);
    }
    for (const Entry* entry : entries) next(entry->row);
}

// What is below it would move up under the hand, and take the click that was meant for this one. Its payments may be another card's by now:
// of what was forced it turns out that it is damage.
void CausesPane::leaveStanding(Entry& entry, bool last) {
    entry.text = {theme::Glyph::None, tr("No longer a cause"), {}, {}, {}, {}, last ? tr("No payments are waiting.") : tr("See the remaining causes."), {}, false, {}};
    entry.card->setToolTip({});
    entry.row->setText(entry.text.title);
    entry.row->setValue({});
    widgets::restFocus(entry.row);
    entry.row->setEnabled(false);
    for (auto* button : entry.card->findChildren<QPushButton*>()) {
        widgets::restFocus(button);
        button->setEnabled(false);
    }
}

void CausesPane::setRequests(const rpcs::RequestHealth* requests) {
    std::map<base::NodeId, std::uint64_t> failures;
    if (requests != nullptr)
        for (const rpcs::FailureReason& reason : requests->reasons)
            if (!reason.node.empty() || reason.code == "unavailable" || reason.code == "outcome-unknown") failures[reason.node] += reason.requests;
    QString mainReason;
    if (requests != nullptr && !requests->reasons.empty())
        mainReason = tr("In the last minute: %1 %2", "a number of requests and why they failed")
                         .arg(feed::countText(requests->reasons.front().requests), feed::localized(requests->reasons.front().text));
    const bool changed = failures != m_failures || mainReason != m_mainReason;
    m_failures = std::move(failures);
    m_mainReason = mainReason;
    if (changed && !m_entries.empty()) m_context.feed->countAnew();
}

void CausesPane::setLastIncident(const QString& sentence, std::int64_t untilHlc) {
    m_lastIncidentEndHlc = untilHlc;
    if (std::exchange(m_lastIncident, sentence) != sentence) refresh();
}

void CausesPane::showNothing(std::int64_t now) {
    const auto& view = m_context.feed->view();
    const bool past = m_context.feed->isPast();
    const bool opens = !m_lastIncident.isEmpty() && m_lastIncidentEndHlc <= now;
    const QString words = opens ? m_lastIncident : QString();
    if (!opens) widgets::restFocus(m_open);
    m_open->setVisible(opens);
    if (const QString notKnown = m_context.feed->notKnownThen(); !notKnown.isEmpty()) {
        // Silence is no good news.
        const bool was = !m_context.feed->partly() && view.last_hlc() != 0;
        m_empty->setText(notKnown, was ? tr("No payments were stuck as of %1.").arg(feed::timeText(now, m_context.session->zone(), feed::Precision::Seconds)) : QString(), theme::Glyph::Undetermined);
        return;
    }
    if (view.counters(now).stuck > 0) return m_empty->setText(tr("No common cause."), words, theme::Glyph::Undetermined);
    m_empty->setText(past ? tr("No payments were stuck.") : tr("No stuck payments."), words, theme::Glyph::Check);
}

bool openPageOfAlert(const feed::Context& context, const std::vector<view::Cause>& causes, const QString& key) {
    const auto cause = std::ranges::find_if(causes, [&](const view::Cause& one) { return feed::keyOf(one) == key; });
    if (cause == causes.end()) return false;
    const QString command = cause->rule == "recovery.cluster"                            ? QStringLiteral("recovery.review")
                            : cause->rule.starts_with(events::settlement_alert_rule({})) ? QStringLiteral("money.positions")
                            : events::is_subscription_alert(cause->rule)                 ? QStringLiteral("watch.subscriptions")
                                                                                         : QString();
    if (!command.isEmpty()) context.navigator->run(command);
    return !command.isEmpty();
}

}  // namespace indoubt::console::watch
