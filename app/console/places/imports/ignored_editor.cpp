// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/imports/ignored_editor.h"

#include <QGridLayout>
#include <QScrollArea>

#include "base/account_number.h"
#include "client/import/saved_answers.h"
#include "feed/actions/doubts.h"
#include "feed/text/wording.h"
#include "places/imports/mapping_box.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::imports {

using workload::IgnoredPart;

IgnoredEditor::IgnoredEditor(const feed::Context& context, QWidget* parent)
    : QWidget(parent),
      m_context(context),
      m_list(widgets::bareScrollArea(this)),
      m_problem(widgets::wrappedLabel("ignored.problem", theme::TextRole::Body, widgets::Ink::Text, this)) {
    setObjectName(QStringLiteral("ignoredEditor"));
    m_list->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);  // Its height must not push the page's buttons out of view.
    auto* hint = widgets::wrappedLabel("ignored.hint", theme::TextRole::Body, widgets::Ink::Muted, this);
    hint->setText(tr("The import does not use these parts of the file. Your answers are kept for files with the same columns."));
    auto* apply = widgets::primaryButton(tr("Preview payments"), this);
    apply->setObjectName(QStringLiteral("ignored.apply"));
    connect(apply, &QPushButton::clicked, this, &IgnoredEditor::finish);
    auto* foot = new QHBoxLayout;
    foot->addWidget(m_problem, 1);
    foot->addWidget(apply);
    auto* outer = theme::padded<QVBoxLayout>(this, {theme::grid::pad, 16, theme::grid::pad, 8}, 8);
    outer->addWidget(new widgets::TextLabel(tr("Does any of this change what is paid?"), theme::TextRole::Name, widgets::Ink::Text, this));
    outer->addWidget(hint);
    outer->addWidget(m_list, 1);
    outer->addLayout(foot);
}

void IgnoredEditor::ask(const std::vector<IgnoredPart>& parts) {
    auto* list = new QWidget;
    auto* layout = theme::padded<QGridLayout>(list, {0, 8, 0, 0}, 16);
    m_lines.clear();
    for (const IgnoredPart& part : parts) addLine(part, *layout);
    layout->setColumnStretch(1, 1);
    layout->setRowStretch(layout->rowCount(), 1);
    m_list->setWidget(list);
    list->setAutoFillBackground(false);
    m_problem->clear();
    if (!m_lines.empty()) m_lines.front().use->setFocus();
}

// A part that raises a doubt is never ignored by default.
QComboBox* IgnoredEditor::makeUseBox(const IgnoredPart& part, QWidget* parent) {
    auto* box = new MappingBox(parent);
    box->setObjectName(QStringLiteral("ignored.use.%1").arg(m_lines.size() + 1));
    box->setAccessibleName(feed::qs(part.name));
    box->setPlaceholderText(tr("Choose..."));
    box->setFixedWidth(240);
    box->addItem(feed::doubtButton(part.doubt_kind()), Ignore);
    if (!part.is_title) {
        box->addItem(tr("Pay only the ticked values"), ByValue);
        box->addItem(tr("Use as the amount"), AsAmount);
    }
    if (part.doubt == IgnoredPart::Doubt::minor_unit) box->addItem(tr("Minor units (1250 = 12.50)"), MinorUnits);
    const bool byValue = part.decides && part.doubt != IgnoredPart::Doubt::amount;
    box->setCurrentIndex(byValue ? box->findData(ByValue) : part.doubt == IgnoredPart::Doubt::none ? 0 : -1);
    return box;
}

QString IgnoredEditor::valueText(const IgnoredPart::Value& value) const {
    constexpr qsizetype shown_max = 60;
    const std::string number = base::account_number(value.text);
    const QString text = base::is_iban(number)           ? feed::accountText(number, *m_context.session)
                         : value.text.empty()            ? tr("(empty)")
                         : value.text == "(a date)"      ? tr("(a date)")
                         : value.text == "(a past date)" ? tr("(a past date)")
                                                         : feed::qs(value.text);
    return QStringLiteral("%1  ×%2").arg(text.size() > shown_max ? text.left(shown_max) + u'…' : text, feed::countText(value.rows));
}

void IgnoredEditor::addLine(const IgnoredPart& part, QGridLayout& layout) {
    QWidget* list = layout.parentWidget();
    Line line{part, makeUseBox(part, list)};
    auto* details = theme::tight<QVBoxLayout>(nullptr, 4);
    const auto addText = [&](const QString& text, theme::TextRole role, widgets::Ink ink) {
        auto* label = widgets::wrappedLabel("ignored.text", role, ink, list);
        label->setText(text);
        details->addWidget(label);
        return label;
    };
    addText((part.is_title ? tr("Title: %1") : tr("Column: %1")).arg(feed::qs(part.name)), theme::TextRole::Reference, widgets::Ink::Text);
    if (!part.evidence.empty()) addText(feed::errorText(base::invalid_argument(part.evidence)), theme::TextRole::Body, widgets::Ink::Text);
    QStringList texts;
    for (const IgnoredPart::Value& value : part.values) {
        texts << valueText(value);
        line.values << new QCheckBox(widgets::buttonText(texts.last()), list);
        line.values.last()->setObjectName(QStringLiteral("ignored.value.%1.%2").arg(m_lines.size() + 1).arg(texts.size()));
        line.values.last()->setChecked(value.pay.value_or(false));
        details->addWidget(line.values.last());
    }
    if (part.more_values) texts << tr("and more");
    auto* summary = addText(texts.join(QStringLiteral("   ·   ")), theme::TextRole::Body, widgets::Ink::Muted);
    const auto showValues = [use = line.use, boxes = line.values, summary] {
        const bool byValue = use->currentData().toInt() == ByValue;
        for (QCheckBox* box : boxes) box->setVisible(byValue);
        summary->setVisible(!byValue && !boxes.isEmpty());
    };
    connect(line.use, &QComboBox::currentIndexChanged, summary, showValues);
    showValues();
    const int row = static_cast<int>(m_lines.size());
    layout.addWidget(line.use, row, 0, Qt::AlignTop);
    layout.addLayout(details, row, 1);
    m_lines.push_back(std::move(line));
}

void IgnoredEditor::finish() {
    workload::Readings given;
    for (const auto& [part, box, values] : m_lines) {
        if (box->currentIndex() < 0) {
            box->setFocus();
            return m_problem->setText(tr("Choose what to do with \"%1\".").arg(feed::qs(part.name)));
        }
        const int use = box->currentData().toInt();
        if (use == Ignore) given.answers.ignore(part);
        if (use == MinorUnits) given.minor_units = true;
        if (use == AsAmount) given.columns.push_back(workload::as_amount(part));
        for (std::size_t i = 0; use == ByValue && i < part.values.size(); ++i)
            given.answers.values.push_back({part.name, part.values[i].text, values[static_cast<qsizetype>(i)]->isChecked()});
    }
    if (given.columns.size() > 1) return m_problem->setText(tr("Only one column can be the amount."));
    emit answered(given);
}

}  // namespace indoubt::console::imports
