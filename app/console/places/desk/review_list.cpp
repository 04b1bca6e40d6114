// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/review_list.h"

#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>
#include <algorithm>

#include "events/likeness.h"
#include "feed/actions/may_order.h"
#include "feed/text/days.h"
#include "feed/text/series_words.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::desk {
namespace {

constexpr std::size_t review_rows_max = 500;
constexpr qsizetype review_postings_max = 20;

widgets::Cell reviewAmountCell(const base::Amount& amount) {
    return {.text = feed::amountText(amount.minor, amount.currency), .amount = feed::amountOf(amount)};
}

QList<widgets::CellRow> reviewRuleRows(const events::Assessment& assessment) {
    QList<widgets::CellRow> rows;
    const auto add = [&rows](const events::RuleHit& hit, const QString& whyNotCounted) {
        const auto tone = whyNotCounted.isEmpty() ? widgets::Tone::Text : widgets::Tone::Muted;
        const QString points = QString::number(hit.points);
        rows << widgets::CellRow{{{.text = feed::qs(hit.rule), .tone = tone, .tail = whyNotCounted},
                                  {whyNotCounted.isEmpty() ? points : QStringLiteral("(%1)").arg(points), tone}}};
    };
    for (const events::RuleHit& hit : assessment.hits) add(hit, hit.shadow ? ReviewList::tr("shadow mode") : QString());
    for (const events::RuleHit& hit : assessment.unknown) add(hit, ReviewList::tr("history unavailable"));
    return rows;
}

}  // namespace

ReviewList::ReviewList(const feed::Context& context, QWidget* parent)
    : WorkList(QStringLiteral("review"), tr("held for review"), theme::Glyph::Pause, parent), m_context(context) {
    setObjectName(QStringLiteral("reviewList"));
    m_head = new widgets::PaneHead(tr("Held for review"), this);
    m_reject = widgets::secondaryButton(tr("Reject..."), this, true);
    m_reject->setObjectName(QStringLiteral("review.reject"));
    m_release = widgets::secondaryButton(tr("Release..."), this, true);
    m_release->setObjectName(QStringLiteral("review.release"));
    for (QPushButton* button : {m_reject, m_release}) {
        m_head->addRight(button);
        connect(button, &QPushButton::clicked, this, [this, button] { confirm(button == m_release); });
    }
    m_rows = new widgets::CellsModel({{"reference", tr("reference"), 130},
                                      {"parties", tr("debtor → creditor"), -1},
                                      {"amount", tr("amount"), 128, Qt::AlignRight},
                                      {"score", tr("score"), 60, Qt::AlignRight},
                                      {"by", tr("submitted by"), 110},
                                      {"since", tr("held since"), 116}},
                                     this);
    m_table = new widgets::DataTable("reviewTable", tr("Held for review"), m_rows, this);
    m_table->setItemDelegateForColumn(m_table->columnOf("amount"), new widgets::AmountDelegate(m_table));
    m_table->setGivingWay({m_table->columnOf("since"), m_table->columnOf("by")});
    m_table->sortByHead();
    setFocusProxy(m_table);
    m_empty = new widgets::EmptyState(m_table->viewport());
    m_empty->followParent(8, 130);
    m_details = makeDetails();
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(m_head);
    outer->addWidget(m_table, 1);
    outer->addWidget(m_details, 1);
    connect(m_table, &widgets::DataTable::rowChosen, this, &ReviewList::showSelected);
    connect(context.session, &feed::Session::preferencesChanged, this, &ReviewList::showRows);
    connect(context.feed, &feed::Feed::advanced, this, [this](const feed::FeedDelta& delta) {
        if (delta.reset) m_version.second = -1;  // A new fold counts its versions from the start.
    });
}

QWidget* ReviewList::makeDetails() {
    auto* details = new QWidget(this);
    m_summary = widgets::wrappedLabel("reviewSummary", theme::TextRole::Body, widgets::Ink::Text, details);
    m_summary->setContentsMargins(12, 10, 12, 10);
    m_rules = new widgets::CellsModel({{"rule", tr("rule"), -1}, {"points", tr("points"), 64, Qt::AlignRight}}, this);
    m_postings = new widgets::CellsModel(
        {{"time", tr("time"), 116}, {"party", tr("counterparty"), -1}, {"amount", tr("amount"), 128, Qt::AlignRight}}, this);
    auto* rules = new widgets::DataTable("reviewRules", tr("Why it is held"), m_rules, details);
    auto* postings = new widgets::DataTable("reviewPostings", tr("Debtor's recent payments"), m_postings, details);
    postings->setItemDelegateForColumn(postings->columnOf("amount"), new widgets::AmountDelegate(postings));
    postings->setGivingWay({postings->columnOf("time")});
    auto* panes = new QHBoxLayout;
    panes->addWidget(new widgets::Pane(rules->accessibleName(), rules, details), 2);
    panes->addWidget(new widgets::Rule(Qt::Vertical, false, details));
    panes->addWidget(new widgets::Pane(postings->accessibleName(), postings, details), 3);
    auto* lines = theme::tight<QVBoxLayout>(details);
    lines->addWidget(new widgets::Rule(Qt::Horizontal, false, details));
    lines->addWidget(m_summary);
    lines->addWidget(new widgets::Rule(Qt::Horizontal, false, details));
    lines->addLayout(panes, 1);
    return details;
}

void ReviewList::refresh() {
    showSelected();
    const std::pair<std::uint64_t, std::int64_t> version(m_context.feed->view().scheduled_version(), m_context.feed->pastHlc());
    if (m_loading || version == m_version || (m_held.empty() && m_context.feed->view().scheduled_waiting() == 0)) return;
    m_version = version;
    m_loading = true;
    const auto list = [snapshot = m_context.feed->view()] {
        auto rows = snapshot.scheduled();
        std::erase_if(rows, [](const view::ScheduledRow& row) { return !row.held(); });
        return rows;
    };
    m_context.executor->background(this, {}, list, [this](const std::vector<view::ScheduledRow>& rows) {
        m_loading = false;
        m_held.assign(rows.begin(), rows.begin() + static_cast<std::ptrdiff_t>(std::min(rows.size(), review_rows_max)));
        m_head->setRemark(rows.size() > m_held.size()
                              ? tr("the first %1 of %2").arg(feed::countText(m_held.size()), feed::countText(rows.size()))
                              : QString());
        setCount(static_cast<qint64>(rows.size()));
        showRows();
    });
}

void ReviewList::showRows() {
    QList<widgets::CellRow> rows;
    for (const view::ScheduledRow& held : m_held) {
        const events::Payment& payment = *held.payment();
        const qint64 score = payment.assessment ? payment.assessment->score : 0, since = held.scheduled->at_ns;
        rows << widgets::CellRow{.cells = {{feed::qs(events::best_reference(payment)), widgets::Tone::Reference},
                                           {feed::partiesText(payment.debtor, payment.creditor)},
                                           reviewAmountCell(payment.amount),
                                           {.text = QString::number(score), .number = score},
                                           {feed::qs(payment.by)},
                                           {.text = feed::timeText(since, m_context.session->zone(), feed::Precision::Minutes),
                                            .tone = widgets::Tone::MonoMuted,
                                            .number = since}},
                                 .key = feed::qs(held.key())};
    }
    const QString chosen = m_rows->keyAt(m_table->currentIndex().row());
    m_rows->setRows(rows);
    const int row = std::max(0, m_rows->rowWith(chosen));
    if (!rows.isEmpty() && !m_table->selectionModel()->isRowSelected(row)) m_table->selectRow(row);
    showSelected();
}

std::optional<view::ScheduledRow> ReviewList::selected() const {
    const auto row = m_context.feed->view().scheduled(m_rows->keyAt(m_table->currentIndex().row()).toStdString());
    return row && row->held() ? row : std::nullopt;
}

void ReviewList::showSelected() {
    const auto held = selected();
    QString whyNot = feed::whyNoOrder(m_context, &view::Person::approve);
    if (whyNot.isEmpty() && !held) whyNot = tr("Select a payment that is still held.");
    if (whyNot.isEmpty() && held->payment()->by == m_context.session->actor())
        whyNot = tr("You submitted this payment, so another user must review it.");
    for (QPushButton* button : {m_reject, m_release}) feed::allow(button, whyNot);
    m_empty->setText(m_context.feed->reading() ? m_context.feed->notKnown() : tr("No payments are held for review."));
    m_empty->setVisible(m_held.empty());
    m_details->setVisible(!m_held.empty());
    m_summary->setText((held ? summaryOf(*held) + u'\n' + whyNot : whyNot).trimmed());
    m_rules->setRows(held && held->payment()->assessment ? reviewRuleRows(*held->payment()->assessment) : QList<widgets::CellRow>());
    m_postings->setRows(held ? recentPostings(*held->payment()) : QList<widgets::CellRow>());
}

QString ReviewList::summaryOf(const view::ScheduledRow& held) const {
    const events::Payment& payment = *held.payment();
    const auto party = [this](const events::Party& one) {
        const QString account = feed::accountText(one.account, *m_context.session);
        return one.name.empty() ? account : QStringLiteral("%1 (%2)").arg(feed::qs(one.name), account);
    };
    QStringList lines{
        tr("%1 from %2 to %3.")
            .arg(feed::amountText(payment.amount.minor, payment.amount.currency), party(payment.debtor), party(payment.creditor))};
    if (payment.recurrence)
        lines << tr("Your decision applies to the whole standing order (%1).").arg(feed::seriesText(*payment.recurrence));
    const events::Day lastDay = events::day_of(held.due()).value_or(0) + events::review_days;
    if (const std::int64_t expiry = payment.queued ? payment.queued->expires_at_ns : 0; expiry != 0 && events::day_of_ns(expiry) <= lastDay)
        lines << tr("It expires unless it is released by %1.")
                     .arg(feed::timeText(expiry, m_context.session->zone(), feed::Precision::Seconds));
    else
        lines << tr("It is due on %1, and expires unless it is released by the end of %2.")
                     .arg(feed::dayText(held.due()), feed::dayText(events::date_text(lastDay)));
    return lines.join(u'\n');
}

QList<widgets::CellRow> ReviewList::recentPostings(const events::Payment& payment) const {
    const auto debit = std::ranges::find(payment.legs, events::LegKind::debit, &events::Leg::kind);
    if (debit == payment.legs.end()) return {};
    const auto postings = m_context.feed->view().postings(debit->node, debit->name());
    QList<widgets::CellRow> rows;
    for (auto posting = postings.rbegin(); posting != postings.rend() && rows.size() < review_postings_max; ++posting) {
        if (posting->xid.empty()) continue;
        QString party = feed::qs(posting->xid.short_text());
        if (const auto made = m_context.feed->view().find(posting->xid); made && made->payment) {
            const events::Party& other = posting->amount_minor < 0 ? made->payment->creditor : made->payment->debtor;
            party = other.name.empty() ? feed::accountText(other.account, *m_context.session) : feed::qs(other.name);
        }
        rows << widgets::CellRow{
            {{feed::timeText(posting->hlc, m_context.session->zone(), feed::Precision::Minutes), widgets::Tone::MonoMuted},
             {party},
             reviewAmountCell({posting->amount_minor, debit->amount.currency})}};
    }
    return rows;
}

void ReviewList::confirm(bool release) {
    const auto held = selected();
    if (!held) return;
    const QString heading = (release ? tr("Release %1") : tr("Reject %1")).arg(feed::qs(events::best_reference(*held->payment())));
    auto* dialog = new widgets::DialogFrame(m_context.session->environment(), m_context.session->cluster(), heading, window());
    dialog->setObjectName(QStringLiteral("reviewDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->addWords(summaryOf(*held));
    dialog->addWords(release ? tr("The payment starts as soon as it is due. The banks still check the funds and limits.")
                             : tr("A rejection is final, and the risk rules count the payment as fraud."));
    dialog->beginRow();
    auto* reason = dialog->addField(tr("Reason"));
    auto* ticket = dialog->addField(tr("Ticket"), false);
    dialog->endRow();
    dialog->setSafeButton(tr("Decide later"));
    dialog->setActButton(release ? tr("Release payment") : tr("Reject payment"), false);
    connect(dialog, &widgets::DialogFrame::acted, this, [this, dialog, reason, ticket, release, key = held->key()] {
        client::WithdrawOrder decision;
        decision.payment = key;
        m_context.session->sign(decision, reason->text().trimmed().toStdString(), ticket->text().trimmed().toStdString());
        decide(decision, release);
        dialog->accept();
    });
    dialog->open();
}

void ReviewList::decide(const client::WithdrawOrder& decision, bool release) {
    m_table->setFocus(Qt::OtherFocusReason);
    m_context.executor->run(
        this, tr("review the payment"),
        [decision, release](client::OperatorClient& client) { return client.decide_review(decision, release); },
        [this, release](const base::Result<client::ParkedPayment>& answer) {
            if (!answer) return m_context.navigator->say(feed::errorText(answer.error()), true);
            m_context.navigator->say(
                (release ? tr("%1 was released.") : tr("%1 was rejected.")).arg(feed::qs(events::best_reference(*answer->payment))));
            refresh();
        });
}

}  // namespace indoubt::console::desk
