// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/rule_trial.h"

#include <QHBoxLayout>
#include <QProgressBar>
#include <QPushButton>
#include <QVBoxLayout>

#include "client/api/operator_client.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/rest_focus.h"

namespace indoubt::console::watch {

namespace {
constexpr int trial_tick_ms = 100, trial_steps = 1000;
}

RuleTrial::RuleTrial(const feed::Context& context, QWidget* parent) : QWidget(parent), m_context(context) {
    setObjectName(QStringLiteral("ruleTrial"));
    auto* head = new widgets::PaneHead(tr("Test on history"), this);
    m_open = widgets::secondaryButton(tr("Go to that time"), this, true);
    m_open->setObjectName(QStringLiteral("trial.open"));
    head->addRight(m_open);
    m_answer = widgets::wrappedLabel("trial.answer", theme::TextRole::Body, widgets::Ink::Text, this);
    m_answer->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    m_answer->setContentsMargins(theme::grid::pad, 8, theme::grid::pad, 8);
    m_progress = new QProgressBar(this);
    m_progress->setObjectName(QStringLiteral("trial.progress"));
    m_progress->setAccessibleName(tr("Test progress"));
    m_progress->setTextVisible(false);
    m_progress->setRange(0, trial_steps);
    m_stop = widgets::secondaryButton(tr("Stop"), this, true);
    m_stop->setObjectName(QStringLiteral("trial.stop"));
    m_rows = new widgets::CellsModel(
        {{"since", tr("would have fired"), 150}, {"for", tr("duration"), 90, Qt::AlignRight}, {"worst", tr("worst value"), -1}}, this);
    m_table = new widgets::DataTable("trialTable", tr("Times when the alert would have fired"), m_rows, this);
    m_table->sortByHead();

    auto* busy = new QHBoxLayout;
    busy->setContentsMargins(theme::grid::pad, 0, theme::grid::pad, 8);
    busy->setSpacing(8);
    busy->addWidget(m_progress, 1);
    busy->addWidget(m_stop);
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(head);
    outer->addWidget(m_answer);
    outer->addLayout(busy);
    auto* room = new QWidget(this);  // fills the space of the hidden table, so that the text does not move
    theme::tight<QVBoxLayout>(room)->addWidget(m_table);
    outer->addWidget(room, 1);

    m_tick.setInterval(trial_tick_ms);
    connect(&m_tick, &QTimer::timeout, this, [this] {
        if (m_done) m_progress->setValue(static_cast<int>(*m_done * trial_steps));
    });
    connect(m_stop, &QPushButton::clicked, this, [this] {
        m_stopper.request_stop();
        end();
        m_answer->setText(tr("Test cancelled."));
    });
    connect(m_open, &QPushButton::clicked, this, &RuleTrial::open);
    connect(m_table, &widgets::DataTable::rowActivated, this, &RuleTrial::open);
    connect(m_table, &widgets::DataTable::rowChosen, this, [this] { m_open->setEnabled(m_table->currentIndex().isValid()); });
    end();
    forget();
}

RuleTrial::~RuleTrial() { m_stopper.request_stop(); }

QWidget* RuleTrial::table() const { return m_table; }

void RuleTrial::forget() {
    if (m_done) {
        m_stopper.request_stop();
        end();
    }
    m_alerts.clear();
    m_rows->setRows({});
    m_table->hide();
    m_open->setEnabled(false);
    m_answer->setText(tr("\"Test on history\" shows when this alert would have fired in the last seven days. No notifications are sent."));
}

void RuleTrial::end() {
    m_done.reset();
    m_tick.stop();
    m_progress->hide();
    widgets::restFocus(m_stop);
    m_stop->hide();
    emit changed();
}

void RuleTrial::begin(const rules::Rule& rule) {
    forget();
    m_rule = rule;
    m_done = std::make_shared<std::atomic<double>>(0);
    m_stopper = {};
    m_answer->setText(tr("Testing..."));
    m_progress->setValue(0);
    m_progress->show();
    m_stop->show();
    m_tick.start();
    emit changed();
    m_context.executor->run(
        this, tr("test an alert rule on history"),
        [rule, done = m_done, stop = m_stopper.get_token()](client::OperatorClient& c) {
            return c.rules().attempt(
                rule, 0, [done](double part) { *done = part; }, stop);
        },
        [this, done = m_done](const base::Result<client::RuleTrial>& answer) {
            if (done != m_done) return;  // stopped, or another one was begun
            end();
            show(answer);
        });
}

void RuleTrial::show(const base::Result<client::RuleTrial>& answer) {
    if (!answer.ok()) return m_answer->setText(feed::errorText(answer.error()));
    const auto zone = m_context.session->zone();
    const std::int64_t now = m_context.feed->liveHlc();
    const QString since = feed::datedText(answer->from_hlc, zone, feed::Precision::Minutes);
    QString words = answer->count == 0   ? tr("Would not have fired since %1.").arg(since)
                    : answer->count == 1 ? tr("Would have fired once since %1.").arg(since)
                                         : tr("Would have fired %1 times since %2.").arg(feed::countText(answer->count), since);
    words += u' ' + feed::counted(answer->payments, tr("1 payment checked."), tr("%1 payments checked."));
    if (answer->count > answer->alerts.size()) words += u' ' + tr("The last %1 alerts are listed.").arg(answer->alerts.size());
    if (!answer->missing.empty()) words += u' ' + feed::localized(answer->missing);
    m_answer->setText(words);
    m_alerts.assign(answer->alerts.rbegin(), answer->alerts.rend());  // the newest on top, as in every list
    QList<widgets::CellRow> rows;
    for (const auto& alert : m_alerts) {
        widgets::Cell began{feed::momentText(alert.from_hlc, now, zone)},
            lasted{alert.until_hlc == 0 ? tr("still firing") : feed::ageText(alert.until_hlc - alert.from_hlc)};
        began.number = alert.from_hlc;
        lasted.number = (alert.until_hlc == 0 ? now : alert.until_hlc) - alert.from_hlc;
        rows << widgets::CellRow{{began, lasted, {feed::localized(alert.text)}}, widgets::RowTint::None, QString::number(alert.from_hlc)};
    }
    m_rows->setRows(rows);
    m_table->setVisible(!rows.isEmpty());
    if (!rows.isEmpty()) m_table->setCurrentIndex(m_rows->index(0, 0));
}

// Opens the payments that the rule counts, as they were when it would have fired.
void RuleTrial::open() {
    const int place = m_rows->given(m_table->currentIndex().row());
    if (place < 0 || place >= static_cast<int>(m_alerts.size())) return;
    const std::int64_t from = m_alerts[static_cast<std::size_t>(place)].from_hlc;
    m_context.feed->scrubToTime(from);
    m_context.navigator->openFiltered(QStringLiteral("watch"), feed::exact(rules::counted(m_rule, from)));
}

}  // namespace indoubt::console::watch
