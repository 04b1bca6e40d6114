// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/admin/backups_page.h"

#include <QComboBox>
#include <QCoreApplication>
#include <QFormLayout>
#include <QLineEdit>
#include <QScrollArea>
#include <QVBoxLayout>
#include <algorithm>

#include "client/api/recovery_calls.h"
#include "client/maintenance/examination.h"
#include "client/maintenance/logs.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "shell/clusters/backup_dialogs.h"
#include "shell/startup/findings_view.h"
#include "ui/theme/metrics.h"

namespace indoubt::console::shell {

namespace {

bool isCorrection(const rpcs::RecoveryItem& item) { return item.kind == rpcs::RecoveryItem::Kind::correction; }
bool isUncleared(const rpcs::RecoveryItem& item) { return item.kind == rpcs::RecoveryItem::Kind::uncleared; }

int heightOfRows(std::size_t rows) {
    constexpr std::size_t visibleMax = 5;
    return theme::grid::tableHead + static_cast<int>(std::min(rows, visibleMax)) * theme::grid::row + 1;
}

QString evidenceText(const rpcs::RecoveryItem& item) {
    const QStringList lines{BackupsPage::tr("Evidence: %1.").arg(feed::localized(item.evidence)),
                            BackupsPage::tr("Before you accept it: %1.").arg(feed::localized(item.advice)),
                            BackupsPage::tr("If you accept it: %1.").arg(feed::localized(item.consequence))};
    return lines.join(u'\n');
}

QString totalOf(const rpcs::RecoveryItem& item) {
    QStringList sums;
    for (const auto& [minor, currency] : item.sums) sums << feed::amountText(minor, currency);
    return feed::listed(sums);
}

class AcceptRecoveryDialog : public feed::JobDialog {
    Q_DECLARE_TR_FUNCTIONS(AcceptRecoveryDialog)
  public:
    AcceptRecoveryDialog(const feed::Context& context, const rpcs::RecoveryItem& item, QWidget* parent)
        : JobDialog(context, "recoveryDialog", isCorrection(item) ? tr("Book the correction") : tr("Accept %1").arg(feed::qs(item.id)),
                    Scope::OpenCluster, parent) {
        form()->addRow(addWords(evidenceText(item)));
        if (isUncleared(item))
            addUncleared(item);
        else if (item.payment_count > 0)
            form()->addRow(addWords(
                tr("Payments that wait for this item: %1, totalling %2.").arg(feed::countText(item.payment_count), totalOf(item))));
        if (isCorrection(item)) addCorrection(item);
        QLineEdit* reason = addField(tr("Reason"));
        reason->setObjectName("recoveryReason");
        setActButton(isCorrection(item) ? tr("Book the correction") : tr("Accept the item"));
        connect(this, &DialogFrame::acted, this, [this, reason, id = item.id] {
            const rpcs::RecoveryAcceptance acceptance{{id}, this->context().session->actor(), typed(reason), {}, m_settleAs, m_answer};
            const auto send = [acceptance](client::OperatorClient& client) { return client::accept_recovery(client, acceptance); };
            call(tr("Accepting the item..."), send, [this](const rpcs::Recovery& recovery) {
                if (m_settleAs != events::Outcome::none) this->context().navigator->say(tr("The correction is booked."));
                for (const rpcs::RecoveryItem& one : recovery.accepted)
                    if (!isCorrection(one)) m_lifted = tr("Accepted %1: %2.").arg(feed::qs(one.id), feed::localized(one.consequence));
                accept();
            });
        });
    }
    const QString& lifted() const { return m_lifted; }

  private:
    void addCorrection(const rpcs::RecoveryItem& item) {
        auto* settleAs = addRow("", tr("How the banks settle the payment"), new QComboBox);
        settleAs->setObjectName("recoverySettleAs");
        settleAs->setPlaceholderText(tr("Choose paid or unpaid"));
        settleAs->addItems({tr("The banks settle it as paid"), tr("The banks settle it as unpaid")});
        auto* postings = new widgets::CellsModel(
            {{"account", tr("account"), -1, Qt::AlignLeft, widgets::Tone::Reference}, {"amount", tr("amount"), 150, Qt::AlignRight}}, this);
        auto* table = new widgets::DataTable("recoveryPostings", tr("Postings of the correction"), postings, this);
        table->setFixedHeight(heightOfRows(std::max(item.if_paid.size(), item.if_unpaid.size())));
        body()->addWidget(table);
        setBlockedWhy(tr("Choose paid or unpaid"));
        connect(settleAs, &QComboBox::currentIndexChanged, this, [this, item, postings](int chosen) {
            m_settleAs = chosen == 0 ? events::Outcome::commit : events::Outcome::abort;
            QList<widgets::CellRow> rows;
            for (const auto& [account, change] : chosen == 0 ? item.if_paid : item.if_unpaid)
                rows << widgets::CellRow{{{feed::qs(account)}, {feed::amountText(change.minor, change.currency)}}};
            postings->setRows(rows);
            setBlockedWhy({});
        });
    }

    void addUncleared(const rpcs::RecoveryItem& item) {
        auto* answer = addRow("", tr("What happens to the uncleared payments"), new QComboBox);
        answer->setObjectName("recoveryAnswer");
        answer->setPlaceholderText(tr("Choose an answer"));
        answer->addItems({tr("Book them"), tr("They were settled elsewhere")});
        auto* debts = new widgets::CellsModel({{"bank", tr("bank"), -1, Qt::AlignLeft, widgets::Tone::Reference},
                                               {"owes", tr("would owe"), 150, Qt::AlignRight},
                                               {"owed", tr("would be owed"), 150, Qt::AlignRight}},
                                              this);
        QList<widgets::CellRow> rows;
        for (const auto& [bank, owes] : item.debts)
            rows << widgets::CellRow{{{feed::qs(bank.name())},
                                      {owes.minor > 0 ? feed::amountText(owes.minor, owes.currency) : QString()},
                                      {owes.minor < 0 ? feed::amountText(-owes.minor, owes.currency) : QString()}}};
        debts->setRows(rows);
        auto* table = new widgets::DataTable("recoveryDebts", tr("What the banks would owe"), debts, this);
        table->setFixedHeight(heightOfRows(item.debts.size()));
        body()->addWidget(table);
        if (rows.isEmpty()) table->hide();
        setBlockedWhy(tr("Choose an answer"));
        connect(answer, &QComboBox::currentIndexChanged, this, [this](int chosen) {
            m_answer = chosen == 0 ? rpcs::UnclearedAnswer::book : rpcs::UnclearedAnswer::settled_elsewhere;
            setBlockedWhy({});
        });
    }

    events::Outcome m_settleAs = events::Outcome::none;
    rpcs::UnclearedAnswer m_answer = rpcs::UnclearedAnswer::none;
    QString m_lifted;
};

}  // namespace

BackupsPage::BackupsPage(const feed::Context& context, const ClusterConnection& cluster, QWidget* parent)
    : AdminPage(context, "backupsPage", parent), m_cluster(cluster) {
    addHead(tr("Backups"));
    addCommandButton("backup.make", tr("Back up..."));
    addCommandButton("backup.restore", tr("Restore as a new cluster..."));
    addWords("backups.words")
        ->setText(tr("A backup copies the logs and settings while payments continue. External accounts are not included."));
    addHead(tr("Verification"));
    const auto toggle = [this] { m_verification ? (void)m_verification->stop.request_stop() : verify(); };
    m_verify = addButton(QStringLiteral("verify.start"), tr("Verify the logs"), toggle, [] { return QString(); });
    m_verdict = addWords("verify.result");
    m_verdict->setText(tr("This reads every record, compares the nodes' logs and checks the totals. It changes nothing."));
    addRecovery();
    addFindings();
}

BackupsPage::~BackupsPage() {
    if (m_verification) m_verification->stop.request_stop();
}

void BackupsPage::addFindings() {
    addHead(tr("Findings"))->setRemark(tr("what is wrong with the cluster's files, and the next commands"));
    addButton(
        QStringLiteral("findings.examine"), tr("Examine again"), [this] { examine(); }, [] { return QString(); });
    m_examined = addWords("findings.result");
    m_examined->setText(tr("Examining the cluster..."));
    auto* room = new QScrollArea(this);
    room->setFrameShape(QFrame::NoFrame);
    room->setWidgetResizable(true);
    room->setFocusPolicy(Qt::NoFocus);
    auto* body = new QWidget(room);
    auto* parts = new QVBoxLayout(body);
    parts->setContentsMargins(m_examined->contentsMargins());
    parts->addWidget(m_findings = new FindingsView(body));
    parts->addStretch();
    room->setWidget(body);
    body->setAutoFillBackground(false);
    room->viewport()->setAutoFillBackground(false);
    column()->addWidget(room, 1);
}

void BackupsPage::showEvent(QShowEvent* event) {
    AdminPage::showEvent(event);
    examine();
}

// It reads the logs of the nodes that are down, so it is not repeated every second.
void BackupsPage::examine() {
    const auto ask = [](client::OperatorClient& client) { return maintenance::examine_cluster(client); };
    context().executor->run(this, {}, ask, [this](const base::Result<rpcs::Findings>& findings) {
        m_examined->setText(findings ? tr("Nothing is wrong.") : feed::errorText(findings.error()));
        m_examined->setVisible(!findings || findings->empty());
        m_findings->setFindings(findings ? *findings : rpcs::Findings());
    });
}

void BackupsPage::addRecovery() {
    addHead(tr("Recovery review"))->setRemark(tr("what cannot be proved after a loss, a restore or a dismissal"));
    const auto accept = [this] {
        auto* dialog = new AcceptRecoveryDialog(context(), *selected(), window());
        connect(dialog, &QDialog::finished, this, [this, dialog] {
            m_poller.replace();
            examine();
            if (dialog->lifted().isEmpty()) return;
            m_lifted->setText(m_lifted->isHidden() ? dialog->lifted() : m_lifted->text() + u'\n' + dialog->lifted());
            m_lifted->show();
        });
        dialog->open();
    };
    addButton(QStringLiteral("recovery.accept"), tr("Accept the item..."), accept,
              [this] { return selected() ? whyNotAdminister() : tr("No item is selected."); });
    m_lifted = addWords("recoveryLifted");
    m_lifted->hide();
    m_summary = addWords("recoverySummary");
    m_summary->setText(tr("Reading the open items..."));
    m_items = addList("recoveryItems", tr("What is unproved"),
                      {{"item", tr("item"), 170, Qt::AlignLeft, widgets::Tone::Reference},
                       {"waiting", tr("what waits"), -1},
                       {"payments", tr("payments"), 90, Qt::AlignRight},
                       {"total", tr("total"), 150, Qt::AlignRight}});
    m_details = addWords("recoveryDetails");
    m_payments = addList("recoveryPayments", tr("Payments of this item"),
                         {{"due", tr("date"), 110, Qt::AlignLeft, widgets::Tone::MonoMuted},
                          {"reference", tr("reference"), -1, Qt::AlignLeft, widgets::Tone::Reference},
                          {"amount", tr("amount"), 150, Qt::AlignRight}});
    connect(m_items.table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &BackupsPage::showSelected);
    showItems();
}

void BackupsPage::verify() {
    if (m_verification) return;
    m_verification = std::make_shared<feed::Job>();
    m_verify->setText(tr("Cancel"));
    m_verdict->setText(tr("Verifying the logs..."));
    const auto work = [job = m_verification, connection = m_cluster.host()->connection()] {
        return maintenance::verify({connection}, std::bind_front(&feed::Job::advance, job));
    };
    context().executor->background(this, {}, work, [this](const base::Result<maintenance::Verification>& verified) {
        const bool cancelled = std::exchange(m_verification, nullptr)->stop.stop_requested();
        const QString result = verified ? verdictText(verified->verdict) : cancelled ? tr("Cancelled.") : feed::errorText(verified.error());
        const QString end = feed::timeText(context().feed->liveHlc(), context().session->zone(), feed::Precision::Seconds);
        m_verify->setText(tr("Verify the logs"));
        m_verdict->setText(end + QStringLiteral(": ") + result);
        if (!cancelled) context().navigator->say(result.section(u'\n', 0, 0), !verified || !verified->verdict.whole());
    });
}

void BackupsPage::refresh() {
    if (m_verification) m_verdict->setText(tr("Verifying the logs... %1 records").arg(feed::countText(m_verification->records)));
    m_poller.poll();
}

void BackupsPage::readRecovery() {
    constexpr std::uint64_t rowsMax = 1000;
    const auto ask = [](client::OperatorClient& client) { return client::get_recovery(client, rowsMax); };
    context().executor->run(this, {}, ask, m_poller.call([this](const base::Result<rpcs::Recovery>& recovery) {
        m_recovery = recovery ? *recovery : rpcs::Recovery{};
        m_summary->setText(!recovery                  ? feed::errorText(recovery.error())
                           : m_recovery.items.empty() ? tr("Nothing waits for a review.")
                                                      : tr("What depends on one of these items waits until you accept it."));
        showItems();
    }));
}

void BackupsPage::showItems() {
    QList<widgets::CellRow> rows;
    for (const rpcs::RecoveryItem& item : m_recovery.items) {
        rows << widgets::CellRow{{{isCorrection(item) ? tr("correction") : feed::qs(item.id)},
                                  {feed::localized(item.waits)},
                                  {item.payment_count == 0 ? QString() : feed::countText(item.payment_count)},
                                  {totalOf(item)}},
                                 {},
                                 feed::exact(item.id)};
    }
    m_items.rows->setRows(rows);
    const bool hasPayments = std::ranges::any_of(m_recovery.items, [](const rpcs::RecoveryItem& item) { return item.payment_count > 0; });
    for (const char* id : {"payments", "total"}) m_items.table->setColumnHidden(m_items.table->columnOf(id), !hasPayments);
    m_items.table->setMaximumHeight(heightOfRows(m_recovery.items.size()));
    m_items.table->setVisible(!rows.isEmpty());
    if (!selected()) m_items.table->setCurrentIndex(m_items.rows->index(0, 0));
    showSelected();
}

const rpcs::RecoveryItem* BackupsPage::selected() const {
    const auto found = std::ranges::find(m_recovery.items, m_items.selected().toStdString(), &rpcs::RecoveryItem::id);
    return found == m_recovery.items.end() ? nullptr : &*found;
}

void BackupsPage::showSelected() {
    const rpcs::RecoveryItem* item = selected();
    QList<widgets::CellRow> rows;
    if (item) {
        for (const rpcs::WaitingPayment& payment : item->payments)
            rows << widgets::CellRow{
                {{feed::qs(payment.due)}, {feed::qs(payment.reference)}, {feed::amountText(payment.amount_minor, payment.currency)}},
                {},
                feed::qs(payment.key)};
        m_details->setText(evidenceText(*item));
    }
    m_payments.rows->setRows(rows);
    m_payments.table->setVisible(!rows.isEmpty());
    m_details->setVisible(item != nullptr);
    showButtons();
}

}  // namespace indoubt::console::shell
