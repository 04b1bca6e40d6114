// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/risk_page.h"

#include <QFileDialog>
#include <QGridLayout>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QSplitter>
#include <QVBoxLayout>

#include "base/reason_code.h"
#include "client/api/operator_client.h"
#include "client/api/risk_calls.h"
#include "client/import/risk_files.h"
#include "feed/actions/doubts.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/money/choice_bar.h"
#include "places/money/score_histogram.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/dialog_frame.h"

namespace indoubt::console::money {

namespace {

constexpr int csv_label_delay_days = 7;

QString riskShare(std::optional<double> share) { return share ? QStringLiteral("%1 %").arg(100 * *share, 0, 'f', 1) : QStringLiteral("-"); }

QString riskPrecision(const risk::Tally& tally) {
    if (tally.payments > 0 && tally.unlabelled() == tally.payments) return RiskPage::tr("unknown");
    return (tally.unlabelled() > 0 ? QStringLiteral("≥ ") : QString()) + riskShare(tally.precision());
}

QString problemsOf(const client::RiskRules& rules) {
    constexpr std::size_t shown_max = 6;
    QStringList lines;
    for (const Text& warning : std::span(rules.warnings).first(std::min(shown_max, rules.warnings.size())))
        lines << RiskPage::tr("Warning: %1.").arg(feed::localized(warning));
    if (rules.warnings.size() > shown_max) lines << RiskPage::tr("Further warnings: %1.").arg(rules.warnings.size() - shown_max);
    if (!rules.incomplete.empty()) lines << RiskPage::tr("The history is incomplete: %1.").arg(feed::localized(rules.incomplete));
    return lines.join(u'\n');
}

}  // namespace

RiskPage::RiskPage(const feed::Context& context, QWidget* parent) : Page(parent), m_context(context) {
    setObjectName(QStringLiteral("riskPage"));
    theme::tight<QVBoxLayout>(this)->addWidget(
        widgets::splitter(Qt::Horizontal, "riskSplit", {makeEditor(), makeResult()}, {560, 800}, this));
    connect(m_editor, &QPlainTextEdit::textChanged, this, &RiskPage::draftChanged);
    connect(m_histogram, &ScoreHistogram::dragged, this, &RiskPage::setThresholds);
    connect(m_load, &QPushButton::clicked, this, &RiskPage::confirmLoad);
    connect(m_onHistory, &QPushButton::clicked, this, [this] { runBacktest({}); });
    connect(m_onFile, &QPushButton::clicked, this, [this] {
        if (const QString file = QFileDialog::getOpenFileName(this, tr("Select a CSV file of labelled payments")); !file.isEmpty())
            runBacktest(file);
    });
    draftChanged();
}

QWidget* RiskPage::makeEditor() {
    auto* body = new QWidget(this);
    m_editor = new QPlainTextEdit(body);
    m_editor->setObjectName(QStringLiteral("risk.editor"));
    m_editor->setAccessibleName(tr("Risk rules"));
    m_editor->setFont(theme::copyable(theme::font(theme::TextRole::Mono)));  // A ligature would hide how ">=" is typed.
    m_editor->setFrameShape(QFrame::NoFrame);
    m_editor->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_editor->setTabChangesFocus(true);
    m_editor->document()->setDocumentMargin(12);
    m_editor->document()->setModified(false);
    m_hint = widgets::wrappedLabel("risk.hint", theme::TextRole::Small, widgets::Ink::Muted, body);
    m_hint->setContentsMargins(12, 8, 12, 8);
    auto* column = theme::tight<QVBoxLayout>(body);
    column->addWidget(m_editor, 1);
    column->addWidget(new widgets::Rule(Qt::Horizontal, true, body));
    column->addWidget(m_hint);
    auto* pane = new widgets::Pane(tr("Risk rules"), body, this);
    m_rulesHead = pane->head();
    m_load = widgets::headButton("risk.load", tr("Load rules..."), m_rulesHead);
    return pane;
}

QWidget* RiskPage::makeResult() {
    auto* body = new QWidget(this);
    auto* figures = new QGridLayout;
    figures->setContentsMargins(12, 8, 12, 0);
    figures->setVerticalSpacing(2);
    int place = 0;
    const auto figure = [&](const char* name, const QString& title, const QString& help) {
        auto* value = widgets::wrappedLabel(name, theme::TextRole::Title, widgets::Ink::Text, body);
        value->setToolTip(help);
        figures->addWidget(new widgets::TextLabel(title, theme::TextRole::Small, widgets::Ink::Muted, body), 0, place);
        figures->addWidget(value, 1, place, Qt::AlignTop);
        figures->setColumnStretch(place++, 1);
        return value;
    };
    m_alerts = figure("risk.alerts", tr("Alerts"), tr("Payments that would be reviewed or rejected."));
    m_precision = figure("risk.precision", tr("Precision"), tr("The share of the alerts that are labelled as fraud."));
    m_recall = figure("risk.recall", tr("Recall"), tr("The share of the known frauds that raise an alert."));
    m_recallByAmount = figure("risk.recallByAmount", tr("Recall by amount"), tr("The share of the fraudulent money that raises an alert."));
    m_summary = widgets::wrappedLabel("risk.summary", theme::TextRole::Small, widgets::Ink::Muted, body);
    figures->addWidget(m_summary, 2, 0, 1, place);
    m_choices = new ChoiceBar(this);
    m_choices->setContentsMargins(0, 4, 0, 8);
    figures->addWidget(m_choices, 3, 0, 1, place);
    m_histogram = new ScoreHistogram(body);
    m_rules = new widgets::CellsModel({{"rule", tr("rule"), -1},
                                       {"points", tr("points"), 64, Qt::AlignRight},
                                       {"hits", tr("hits"), 72, Qt::AlignRight},
                                       {"fraud", tr("fraud"), 72, Qt::AlignRight},
                                       {"precision", tr("precision"), 96, Qt::AlignRight}},
                                      this);
    m_table = new widgets::DataTable("riskRulesTable", tr("Results by rule"), m_rules, body);
    auto* column = theme::tight<QVBoxLayout>(body);
    column->addLayout(figures);
    column->addWidget(m_histogram, 3);
    column->addWidget(new widgets::Rule(Qt::Horizontal, false, body));
    column->addWidget(m_table, 2);
    auto* pane = new widgets::Pane(tr("Backtest"), body, this);
    m_resultHead = pane->head();
    m_onHistory = widgets::headButton("risk.onHistory", tr("Test on history"), m_resultHead);
    m_onFile = widgets::headButton("risk.onFile", tr("Test on a file..."), m_resultHead);
    return pane;
}

QList<QWidget*> RiskPage::regions() const { return {m_editor, m_table}; }

std::string RiskPage::draft() const { return m_editor->toPlainText().toStdString(); }

void RiskPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    readRulesInForce();
}

// An edited draft keeps the text that it started from, so that loading it cannot undo another operator's change unnoticed.
void RiskPage::readRulesInForce() {
    const auto take = [this](const base::Result<client::RiskRules>& rules) {
        m_clusterProblem = rules ? problemsOf(*rules) : feed::errorText(rules.error());
        const bool edited = m_editor->document()->isModified();
        if (rules && m_inForce != rules->text && (!edited || !m_inForce)) {
            m_inForce = rules->text;
            if (!edited) {
                m_editor->setPlainText(QString::fromStdString(rules->text.empty() ? std::string(risk::default_rules()) : rules->text));
                runBacktest({});
            }
        }
        draftChanged();
    };
    m_context.executor->run(
        this, {}, [](client::OperatorClient& c) { return c.risk().rules(); }, take);
}

void RiskPage::draftChanged() {
    const std::string text = draft();
    const auto rules = risk::read_rules(text);
    m_draftError = rules ? QString() : feed::localized(rules.error().message);
    if (rules) m_thresholds = rules->thresholds;
    const QString problem = rules ? m_clusterProblem : m_draftError;
    m_hint->setInk(problem.isEmpty() ? widgets::Ink::Muted : widgets::Ink::Text);
    m_hint->setText(problem.isEmpty() ? tr("Each rule has a name, points and a filter. Changes take effect only when you load them.")
                                      : problem);
    const bool loaded = m_inForce && QString::fromStdString(*m_inForce).simplified() == m_editor->toPlainText().simplified();
    m_rulesHead->setRemark(!m_inForce           ? QString()
                           : m_inForce->empty() ? tr("draft; none in force")
                           : loaded             ? tr("in force")
                                                : tr("draft"));
    m_histogram->setThresholds(m_thresholds);
    showFigures();
    activate();
}

void RiskPage::activate() {
    const auto whyNot = [this](const QString& other) { return other.isEmpty() ? m_draftError : other; };
    feed::allow(m_load, whyNot(feed::whyNoOrder(m_context, &view::Person::administer)));
    feed::allow(m_onHistory, whyNot(feed::whyNoAnswer(m_context)));
    feed::allow(m_onFile, m_draftError, tr("Each label becomes known %1 days after its payment.").arg(csv_label_delay_days));
}

void RiskPage::setThresholds(const risk::Thresholds& thresholds) {
    const int scrolled = m_editor->verticalScrollBar()->value();
    const QString text = QString::fromStdString(risk::with_thresholds(draft(), thresholds));
    QTextCursor all(m_editor->document());  // Unlike setPlainText(), this can be undone.
    all.select(QTextCursor::Document);
    all.insertText(text);
    m_editor->verticalScrollBar()->setValue(scrolled);
}

void RiskPage::runBacktest(const QString& csvFile, const workload::TableAnswers& answers) {
    if (std::exchange(m_testing, true)) return;
    m_summary->setText(tr("Testing the rules..."));
    m_choices->clear();
    const std::string text = draft();
    const auto file = std::make_shared<workload::TableFile>(csvFile.toStdString(), answers);
    const auto done = [this, text, csvFile, file](const base::Result<risk::Backtest>& result) {
        m_testing = false;
        m_tested = risk::with_thresholds(text, {});
        m_resultHead->setRight(QFileInfo(csvFile).fileName());
        m_fileWarnings.clear();
        for (const Text& note : file->notes) m_fileWarnings += u'\n' + feed::localized(note);
        m_choices->offer(*file, [this, csvFile](const workload::TableAnswers& chosen) { runBacktest(csvFile, chosen); });
        showResult(result);
    };
    if (csvFile.isEmpty())
        return m_context.executor->run(
            this, {}, [text](client::OperatorClient& c) { return c.risk().backtest(text, 0); }, done);
    const auto work = [text, file]() -> base::Result<risk::Backtest> {
        const auto rules = risk::read_rules(text);
        if (!rules) return rules.error();
        auto payments = workload::read_labelled_csv(*file, csv_label_delay_days * risk::day_ns);
        if (!payments) return payments.error();
        return risk::backtest(*rules, std::move(payments).value(), 0);
    };
    m_context.executor->background(this, {}, work, done);
}

void RiskPage::showResult(const base::Result<risk::Backtest>& result) {
    m_result = result ? std::optional(*result) : std::nullopt;
    const risk::Backtest shown = m_result.value_or(risk::Backtest());
    m_histogram->setScores(shown.scores);
    QList<widgets::CellRow> rows;
    for (const risk::RuleResult& one : shown.rules) {
        QStringList remarks;
        if (one.rule.shadow) remarks << tr("shadow rule, tested as if enforced");
        if (one.unknown > 0) remarks << tr("%1 unknown").arg(feed::countText(one.unknown));
        rows.push_back({{{.text = feed::qs(one.rule.rule), .tail = remarks.join(QStringLiteral(" · "))},
                         {QString::number(one.rule.points)},
                         {feed::countText(one.hits.payments)},
                         {feed::countText(one.hits.fraud)},
                         {riskPrecision(one.hits)}}});
    }
    m_rules->setRows(rows);
    showFigures();
    if (!result) m_summary->setText(feed::errorText(result.error()));
}

void RiskPage::showFigures() {
    for (auto* figure : {m_alerts, m_precision, m_recall, m_recallByAmount}) figure->setText(riskShare({}));
    if (!m_result || m_testing) return;
    if (risk::with_thresholds(draft(), {}) != m_tested) return m_summary->setText(tr("The rules have changed. Test them again."));
    const risk::Tally all = m_result->from_score(0), alerts = m_result->from_score(m_thresholds.review);
    const std::uint64_t rejected = m_result->from_score(m_thresholds.reject).payments;
    QStringList byAmount;
    for (const auto& [currency, share] : m_result->recall_by_amount(alerts))
        byAmount << QStringLiteral("%1 (%2)").arg(riskShare(share), feed::qs(currency.code()));
    const bool daily = m_result->until_ns - m_result->from_ns >= risk::day_ns;
    m_alerts->setText(daily ? tr("%1 a day").arg(m_result->per_day(alerts.payments), 0, 'f', 1) : feed::countText(alerts.payments));
    m_precision->setText(riskPrecision(alerts));
    m_recall->setText(riskShare(m_result->recall(alerts)));
    if (!byAmount.isEmpty()) m_recallByAmount->setText(byAmount.join(u'\n'));
    QString summary = all.payments == 0
                          ? tr("There are no payments to test the rules on.")
                          : tr("Payments: %1. Labelled as fraud: %2. To review: %3. Rejected: %4. Drag a threshold to compare.")
                                .arg(feed::countText(all.payments), feed::countText(all.fraud), feed::countText(alerts.payments - rejected),
                                     feed::countText(rejected));
    if (alerts.unlabelled() > 0)
        summary += u'\n' + tr("Alerts without a label: %1. If some of them are fraud, precision and recall are higher.")
                               .arg(feed::countText(alerts.unlabelled()));
    if (!m_result->incomplete.empty()) summary += u' ' + tr("The history is incomplete: %1.").arg(feed::localized(m_result->incomplete));
    m_summary->setText(summary + m_fileWarnings);
}

void RiskPage::confirmLoad() {
    const std::string text = draft();
    const auto rules = risk::read_rules(text);
    if (!rules) return;
    auto* dialog =
        new widgets::DialogFrame(m_context.session->environment(), m_context.session->cluster(), tr("Load the risk rules"), window());
    dialog->setObjectName(QStringLiteral("riskLoadDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->addWords(
        std::ranges::all_of(rules->rules, [](const risk::Rule& rule) { return rule.hit.shadow; })
            ? tr("No rule will be enforced, so no payment will be held for review or rejected.")
            : tr("These rules replace those in force. New payments will be held for review from %1 points and rejected from %2.")
                  .arg(m_thresholds.review)
                  .arg(m_thresholds.reject));
    auto* reason = dialog->addField(tr("Reason"));
    dialog->setActButton(tr("Load rules"), false);
    connect(dialog, &widgets::DialogFrame::acted, this, [this, dialog, reason, text] {
        load(text, {m_context.session->actor(), reason->text().trimmed().toStdString(), {}}, false);
        dialog->accept();
    });
    dialog->open();
}

void RiskPage::load(const std::string& text, const client::By& by, bool allowWeaker) {
    const auto done = [this, text, by](const base::Result<client::RiskRules>& answer) {
        if (!answer && answer.error().reason == base::ReasonCode::weaker_rules)
            return feed::askDoubt(m_context, {base::DoubtKind::weaker_rules, answer.error().message}, this,
                                  [this, text, by] { load(text, by, true); });
        if (answer && draft() == text) m_editor->document()->setModified(false);
        m_inForce = answer ? std::optional(answer->text) : std::nullopt;
        if (answer && !answer->warnings.empty())
            m_context.navigator->say(tr("The risk rules are in force, but parts of them cannot match. See the warnings below the rules."),
                                     true);
        else
            m_context.navigator->say(answer ? tr("The risk rules are in force.") : feed::errorText(answer.error()), !answer);
        readRulesInForce();
    };
    m_context.executor->run(
        this, tr("load the risk rules"),
        [text, by, allowWeaker, replaces = m_inForce](client::OperatorClient& c) { return c.risk().load(text, by, replaces, allowWeaker); },
        done);
}

}  // namespace indoubt::console::money
