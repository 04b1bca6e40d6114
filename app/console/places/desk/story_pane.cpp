// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/story_pane.h"

#include <QHeaderView>
#include <QVBoxLayout>
#include <algorithm>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/wrapping_delegate.h"
#include "view/advice/story_steps.h"
#include "view/queries/payment_status.h"

namespace indoubt::console::desk {

namespace {
constexpr int story_rows_min = 2, story_rows_max = 12, recent_postings_max = 8;
}

StoryPane::StoryPane(const feed::Context& context, QWidget* parent)
    : QWidget(parent),
      m_context(context),
      m_steps(new widgets::CellsModel({{"time", tr("time"), 124}, {"step", tr("step"), 196}, {"details", tr("details"), -1}}, this)),
      m_postings(new widgets::CellsModel(
          {{"time", tr("time"), 124}, {"party", tr("counterparty"), -1}, {"amount", tr("amount"), 128, Qt::AlignRight}}, this)),
      m_table(new widgets::DataTable("storyTable", tr("Steps of this payment"), m_steps, this)),
      m_notice(widgets::wrappedLabel("storyNotice", theme::TextRole::Small, widgets::Ink::Muted, this)) {
    setObjectName(QStringLiteral("storyPane"));
    new widgets::WrappingDelegate(m_table, {1, 2});
    m_table->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    auto* steps = new widgets::Pane(tr("What happened"), m_table, this);
    m_head = steps->head();
    m_notice->setContentsMargins(8, 4, 8, 4);
    auto* postings = new widgets::DataTable("reviewPostings", tr("Debtor's recent payments"), m_postings, this);
    postings->setItemDelegateForColumn(postings->columnOf("amount"),
                                       new widgets::AmountDelegate(postings, /*currency=*/true, /*zeroAsDigit=*/false, /*sign=*/true));
    postings->setFixedHeight(theme::grid::tableHead + recent_postings_max * theme::grid::row + 1);
    m_postingsPane = new widgets::Pane(postings->accessibleName(), postings, this);
    auto* lines = theme::tight<QVBoxLayout>(this);
    lines->addWidget(steps);
    lines->addWidget(m_notice);
    lines->addWidget(m_postingsPane);
    const auto open = [this](const QModelIndex& index) {
        const auto row = base::Xid::parse(m_steps->keyAt(index.row()).section(u' ', 1).toStdString());
        if (row) m_context.selection->selectPayment(*row);
    };
    connect(m_table, &QTableView::clicked, this, open);
    connect(m_table, &widgets::DataTable::rowActivated, this, open);
    connect(m_table->verticalHeader(), &QHeaderView::sectionResized, this, &StoryPane::fitHeight);
    hide();
}

void StoryPane::refresh() {
    const auto& story = m_context.selection->story();
    setVisible(story || m_context.selection->storyUnknown());
    showSteps();
    const view::Transaction* payment = story ? story->payment.get() : nullptr;
    m_head->setRight(payment ? feed::statusWord(*payment, m_context.feed->nowHlc()) : QString());
    m_notice->setText(story ? feed::localized(view::incomplete_text(story->complete_until, feed::clockOf(m_context.session->zone())))
                            : QString());
    m_notice->setVisible(!m_notice->text().isEmpty());
    const bool held = payment && view::status_of(*payment, 0) == view::PaymentStatus::held;
    m_postings->setRows(held ? recentPostings(*payment->payment) : QList<widgets::CellRow>());
    m_postingsPane->setVisible(m_postings->rowCount() > 0);
}

void StoryPane::showSteps() {
    const auto& story = m_context.selection->story();
    QList<widgets::CellRow> rows;
    for (const advice::StoryStep& step : story ? advice::steps_of(*story) : std::vector<advice::StoryStep>()) {
        const bool shown = step.kind == advice::StoryStep::Kind::attempt && step.row == m_context.selection->xid();
        const bool opens = !step.row.empty() && step.kind != advice::StoryStep::Kind::action;
        rows << widgets::CellRow{
            .cells = {{feed::momentText(step.hlc, m_context.feed->nowHlc(), m_context.session->zone()), widgets::Tone::MonoMuted},
                      {feed::localized(step.what), shown ? widgets::Tone::Reference : widgets::Tone::Text},
                      {feed::localized(step.detail)}},
            .key = QStringLiteral("%1 %2").arg(rows.size()).arg(opens ? feed::exact(step.row.text()) : QString())};
    }
    m_head->setRemark(!story                                                                      ? tr("loading...")
                      : story->rows.size() + story->follow_ups.size() + story->similar.size() > 1 ? tr("click a step to open it")
                                                                                                  : QString());
    m_steps->setRows(rows);
    fitHeight();
}

void StoryPane::fitHeight() {
    const int rows = std::clamp(m_table->verticalHeader()->length(), story_rows_min * theme::grid::row, story_rows_max * theme::grid::row);
    m_table->setFixedHeight(theme::grid::tableHead + rows + 1);
}

QList<widgets::CellRow> StoryPane::recentPostings(const events::Payment& payment) const {
    const auto debit = std::ranges::find(payment.legs, events::LegKind::debit, &events::Leg::kind);
    if (debit == payment.legs.end()) return {};
    const auto postings = m_context.feed->view().postings(debit->node, debit->name());
    QList<widgets::CellRow> rows;
    for (auto posting = postings.rbegin(); posting != postings.rend() && rows.size() < recent_postings_max; ++posting) {
        if (posting->xid.empty()) continue;
        QString party = feed::qs(posting->xid.short_text());
        if (const auto made = m_context.feed->view().find(posting->xid); made && made->payment) {
            const events::Party& other = posting->amount_minor < 0 ? made->payment->creditor : made->payment->debtor;
            party = other.name.empty() ? feed::accountText(other.account, *m_context.session) : feed::qs(other.name);
        }
        const base::Amount amount{posting->amount_minor, debit->amount.currency};
        rows << widgets::CellRow{
            {{feed::momentText(posting->hlc, m_context.feed->nowHlc(), m_context.session->zone()), widgets::Tone::MonoMuted},
             {party},
             {.text = feed::amountText(amount.minor, amount.currency), .amount = feed::amountOf(amount)}}};
    }
    return rows;
}

}  // namespace indoubt::console::desk
