// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/rule_editor.h"

#include <QFormLayout>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QScrollArea>
#include <QVBoxLayout>

#include "client/api/operator_client.h"
#include "feed/actions/may_order.h"
#include "feed/filter/filter_language.h"
#include "feed/text/wording.h"
#include "places/watch/rule_trial.h"
#include "places/watch/rule_words.h"
#include "ui/theme/metrics.h"
#include "ui/theme/style.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/filter_field.h"

namespace indoubt::console::watch {

namespace {

constexpr rules::ChannelKind optionalChannels[] = {rules::ChannelKind::desktop, rules::ChannelKind::webhook, rules::ChannelKind::mail};
constexpr std::int64_t spansOffered[] = {30, 60, 300, 900, 3600, 4 * 3600, 24 * 3600};
constexpr int form_width = 400;

}  // namespace

RuleEditor::RuleEditor(const feed::Context& context, QWidget* parent) : Surface(parent), m_context(context) {
    setObjectName(QStringLiteral("ruleEditor"));
    m_head = new widgets::PaneHead({}, this);
    auto* left = new QWidget(this);
    left->setFixedWidth(form_width);
    auto* scroll = widgets::bareScrollArea(left);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    theme::setBarOverMargin(scroll);
    scroll->setWidget(makeForm());
    auto* column = theme::tight<QVBoxLayout>(left);
    column->addWidget(scroll, 1);
    column->addWidget(new widgets::Rule(Qt::Horizontal, false, left));
    column->addWidget(makeFoot());
    m_trial = new RuleTrial(context, this);
    auto* body = theme::tight<QHBoxLayout>();
    body->addWidget(left);
    body->addWidget(new widgets::Rule(Qt::Vertical, false, this));
    body->addWidget(m_trial, 1);
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(m_head);
    outer->addLayout(body, 1);
    connect(m_trial, &RuleTrial::changed, this, &RuleEditor::showActions);
}

RuleEditor::~RuleEditor() = default;

QWidget* RuleEditor::makeForm() {
    auto* box = new widgets::Surface;
    auto* form = new QFormLayout(box);
    form->setContentsMargins(theme::grid::pad, theme::grid::pad, theme::grid::pad, theme::grid::pad);
    form->setHorizontalSpacing(12);
    form->setVerticalSpacing(8);
    form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    m_name = new QLineEdit(box);
    m_name->setObjectName(QStringLiteral("rule.name"));
    m_name->setAccessibleName(tr("Rule name"));
    m_name->setPlaceholderText(tr("High abort rate"));
    form->addRow(tr("Name"), m_name);
    m_language = feed::paymentFilterLanguage(m_context);
    m_filter = new widgets::FilterField(box);
    m_filter->setObjectName(QStringLiteral("rule.filter"));
    m_filter->setAccessibleName(tr("Payments that the rule applies to"));
    m_filter->setLanguage(m_language.get());
    m_filter->setFieldHint(tr("all, or party: account: node:"));
    m_filter->setKeyHintText(QStringLiteral("Ctrl F"));
    m_filter->setResults([this] { return m_measure; });
    form->addRow(tr("Payments"), m_filter);
    m_measure = widgets::comboBox("rule.measure", tr("Metric"), box);
    m_measure->addItem(tr("abort rate"), QStringLiteral("20%"));
    m_measure->addItem(tr("p99 latency"), QStringLiteral("2s"));
    m_measure->addItem(tr("age of oldest open payment"), QStringLiteral("10m"));
    m_measure->addItem(tr("total amount"), QStringLiteral("100000 EUR"));
    m_measure->addItem(tr("number of finished payments"), QStringLiteral("1000"));
    form->addRow(tr("Metric"), m_measure);
    m_limit = new QLineEdit(box);
    m_limit->setObjectName(QStringLiteral("rule.limit"));
    m_limit->setAccessibleName(tr("The alert fires above this threshold"));
    form->addRow(tr("Threshold"), m_limit);
    m_within = widgets::comboBox("rule.within", tr("Time window for finished payments"), box);
    form->addRow(tr("Within"), m_within);
    m_severity = widgets::comboBox("rule.severity", tr("Severity"), box);
    for (const auto severity : {rules::Severity::info, rules::Severity::warning, rules::Severity::critical})
        m_severity->addItem(severityName(severity));
    form->addRow(tr("Severity"), m_severity);
    for (const rules::ChannelKind channel : optionalChannels) {
        auto* check = new QCheckBox(box);
        check->setObjectName(QStringLiteral("rule.way.") + QString::fromLatin1(rules::word(channel).data()));
        form->addRow(m_channels.isEmpty() ? tr("Notify by") : QString(), check);
        m_channels << check;
    }
    // A change to any of these fields invalidates the trial's result.
    for (auto* field : std::initializer_list<QLineEdit*>{m_filter, m_limit})
        connect(field, &QLineEdit::textChanged, this, &RuleEditor::forgetTrial);
    for (auto* choice : {m_measure, m_within}) connect(choice, &QComboBox::currentIndexChanged, this, &RuleEditor::forgetTrial);
    connect(m_measure, &QComboBox::activated, this, &RuleEditor::suggestLimit);
    connect(m_measure, &QComboBox::currentIndexChanged, this, &RuleEditor::showActions);
    for (auto* field : std::initializer_list<QLineEdit*>{m_name, m_filter, m_limit})
        connect(field, &QLineEdit::textChanged, this, [this] {
            m_problem.clear();
            showActions();
        });
    return box;
}

QWidget* RuleEditor::makeFoot() {
    auto* foot = new widgets::Surface(this);
    m_note = widgets::wrappedLabel("rule.note", theme::TextRole::Small, widgets::Ink::Muted, foot);
    m_cancel = widgets::namedButton("rule.cancel", tr("Cancel"), foot);
    m_try = widgets::namedButton("rule.try", tr("Test on history"), foot);
    m_keep = widgets::primaryButton(tr("Save rule"), foot);
    m_keep->setObjectName(QStringLiteral("rule.keep"));
    m_keep->setShortcut(Qt::CTRL | Qt::Key_Return);
    auto* buttons = theme::tight<QHBoxLayout>(nullptr, 8);
    buttons->addWidget(m_cancel);
    buttons->addStretch(1);
    buttons->addWidget(m_try);
    buttons->addWidget(m_keep);
    auto* lines = theme::padded<QVBoxLayout>(foot, {theme::grid::pad, 8, theme::grid::pad, 8}, 8);
    lines->addWidget(m_note);
    lines->addLayout(buttons);
    connect(m_cancel, &QPushButton::clicked, this, [this] {
        m_trial->forget();
        emit closed();
    });
    connect(m_try, &QPushButton::clicked, this, &RuleEditor::attempt);
    connect(m_keep, &QPushButton::clicked, this, &RuleEditor::keep);
    return foot;
}

void RuleEditor::begin(const rules::Rule& rule, bool isKept) {
    m_isKept = isKept;
    m_head->setTitle(isKept ? tr("Edit rule") : tr("New rule"));
    m_head->setRemark(m_context.session->endsWithWindow() ? tr("evaluated while this window is open")
                                                          : tr("evaluated even when no console is open"));
    m_name->setText(feed::exact(rule.name));
    m_name->setReadOnly(isKept);
    m_name->setToolTip(isKept ? tr("Rules cannot be renamed. Create a new rule and remove this one.") : QString());
    m_filter->setText(feed::exact(rule.filter));
    const auto limit = rules::read_limit(rule.when);
    m_measure->setCurrentIndex(limit ? static_cast<int>(limit->measure) : 0);
    suggestLimit();
    if (limit) m_limit->setText(feed::exact(std::string_view(rule.when).substr(rule.when.find('>') + 1)));
    std::vector<std::int64_t> spans(std::begin(spansOffered), std::end(spansOffered));
    if (std::ranges::find(spans, rule.within_s) == spans.end()) spans.push_back(rule.within_s);
    std::ranges::sort(spans);
    m_severity->setCurrentIndex(static_cast<int>(rule.severity));
    m_within->clear();
    for (const std::int64_t span : spans) m_within->addItem(spanText(span), static_cast<qlonglong>(span));
    m_within->setCurrentIndex(m_within->findData(static_cast<qlonglong>(rule.within_s)));
    for (qsizetype i = 0; i < m_channels.size(); ++i)
        m_channels[i]->setChecked(std::ranges::find(rule.notify_via, optionalChannels[i]) != rule.notify_via.end());
    m_problem.clear();
    m_trial->forget();
    showActions();
    (isKept ? m_limit : m_name)->setFocus(Qt::OtherFocusReason);
}

void RuleEditor::forgetTrial() {
    if (m_trial) m_trial->forget();
}

void RuleEditor::suggestLimit() { m_limit->setText(m_measure->currentData().toString()); }

void RuleEditor::setKept(const client::RuleList& list) {
    m_list = list;
    showActions();
}

base::Result<rules::Rule> RuleEditor::rule() const { return ruleNamed(m_name->text()); }

// A trial does not require a name.
base::Result<rules::Rule> RuleEditor::ruleToTry() const { return ruleNamed(named() ? m_name->text() : tr("Test")); }

bool RuleEditor::named() const { return !m_name->text().trimmed().isEmpty(); }

base::Result<rules::Rule> RuleEditor::ruleNamed(const QString& name) const {
    const auto measure = static_cast<rules::Measure>(m_measure->currentIndex());
    QString limit = m_limit->text().trimmed();
    if (measure == rules::Measure::refused && !limit.isEmpty() && !limit.endsWith(u'%')) limit += u'%';
    rules::Rule rule;
    rule.name = name.toStdString();
    rule.filter = m_filter->text().toStdString();
    rule.when = std::string(rules::word(measure)) + '>' + limit.toStdString();
    rule.severity = static_cast<rules::Severity>(m_severity->currentIndex());
    rule.within_s = m_within->currentData().toLongLong();
    for (qsizetype i = 0; i < m_channels.size(); ++i)
        if (m_channels[i]->isChecked()) rule.notify_via.push_back(optionalChannels[i]);
    return rules::valid(std::move(rule));
}

void RuleEditor::showActions() {
    const bool spans = static_cast<rules::Measure>(m_measure->currentIndex()) != rules::Measure::age;
    feed::allow(m_within, spans ? QString() : tr("This metric applies to open payments and has no time window"));
    for (qsizetype i = 0; i < m_channels.size(); ++i) {
        const bool nowhere = (optionalChannels[i] == rules::ChannelKind::webhook && m_list.channels.webhook.empty()) ||
                             (optionalChannels[i] == rules::ChannelKind::mail && m_list.channels.mail.empty());
        m_channels[i]->setText(nowhere ? tr("%1 (not configured)").arg(channelName(optionalChannels[i]))
                                       : channelName(optionalChannels[i]));
    }
    const auto written = rule();
    const auto sameName = [&](const client::RuleState& one) { return written && one.rule.name == written->name; };
    const QString wrong = !written                                                   ? feed::errorText(written.error())
                          : !m_isKept && std::ranges::any_of(m_list.rules, sameName) ? tr("A rule with this name already exists.")
                                                                                     : QString();
    const QString silent = feed::whyNoAnswer(m_context), whyNot = feed::whyNoOrder(m_context);
    const auto toTry = ruleToTry();
    feed::allow(m_try, m_trial->runs()     ? tr("The test is running")
                       : !silent.isEmpty() ? silent
                       : toTry             ? QString()
                                           : feed::errorText(toTry.error()));
    feed::allow(m_keep, m_busy ? tr("Saving") : !whyNot.isEmpty() ? whyNot : wrong);
    const QString note = !m_problem.isEmpty() ? m_problem : !named() ? tr("A name is required.") : !wrong.isEmpty() ? wrong : whyNot;
    m_note->setText(note);
    m_note->setVisible(!note.isEmpty());
}

void RuleEditor::attempt() {
    const auto written = ruleToTry();
    if (!written) return showActions();
    m_trial->begin(*written);
}

void RuleEditor::keep() {
    const auto written = rule();
    if (!written || m_busy) return;
    m_busy = true;
    showActions();
    const client::By by{m_context.session->actor(), {}, feed::newKey()};
    m_context.executor->run(
        this, tr("save an alert rule"), [rule = *written, by](client::OperatorClient& c) { return c.rules().set(rule, by); },
        [this](const base::Result<rules::Rule>& answer) {
            m_busy = false;
            if (!answer.ok()) m_problem = feed::errorText(answer.error());
            showActions();
            if (!answer.ok()) return;
            m_trial->forget();
            emit kept(*answer);
        });
}

void RuleEditor::focusFilter() { m_filter->focusAndSelect(); }

QList<QWidget*> RuleEditor::regions() const { return {m_isKept ? m_limit : m_name, m_trial->table(), m_keep}; }

}  // namespace indoubt::console::watch
