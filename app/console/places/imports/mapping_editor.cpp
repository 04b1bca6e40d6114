// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/imports/mapping_editor.h"

#include <QGridLayout>
#include <QLineEdit>
#include <QScrollArea>
#include <QVBoxLayout>
#include <algorithm>

#include "base/account_number.h"
#include "base/output_file.h"
#include "feed/text/wording.h"
#include "payments/files/column_map.h"
#include "places/imports/file_run.h"
#include "places/imports/mapping_box.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/export_dialog.h"
#include "ui/widgets/file_columns.h"
#include "ui/widgets/wrapping_row.h"

namespace indoubt::console::imports {

using feed::qs;

namespace {

// `automatic` is the field that the column has if the user chooses none.
QComboBox* makeFieldBox(std::string_view automatic, QWidget* parent) {
    const std::pair<workload::CsvColumn, QString> titles[] = {
        {workload::creditor_account, MappingEditor::tr("Creditor account")},
        {workload::amount, MappingEditor::tr("Amount")},
        {workload::currency, MappingEditor::tr("Currency")},
        {workload::creditor_name, MappingEditor::tr("Creditor name")},
        {workload::reference, MappingEditor::tr("Reference")},
        {workload::execution_date, MappingEditor::tr("Execution date")},
        {workload::end_to_end_id, MappingEditor::tr("End-to-end id")},
        {workload::creditor_bic, MappingEditor::tr("Creditor BIC")},
        {workload::debtor_account, MappingEditor::tr("Debtor account")},
        {workload::debtor_name, MappingEditor::tr("Debtor name")},
        {workload::debtor_bic, MappingEditor::tr("Debtor BIC")},
        {workload::instruction_id, MappingEditor::tr("Instruction id")},
        {workload::uetr, QStringLiteral("UETR")},
        {workload::message_id, MappingEditor::tr("Message id")},
        {workload::payment_information_id, MappingEditor::tr("Payment information id")},
        {workload::charge_bearer, MappingEditor::tr("Charge bearer")}};
    static_assert(std::extent_v<decltype(titles)> == workload::own_names.size());
    auto* box = new MappingBox(parent);
    box->addItem(MappingEditor::tr("Not mapped"), QString());
    box->addItem(MappingEditor::tr("Ignore"), qs(workload::ignored_field));
    for (const auto& [column, title] : titles) {
        box->addItem(title, qs(workload::own_name(column)));
        if (workload::own_name(column) == automatic) box->setItemText(0, MappingEditor::tr("%1 (recognised)").arg(title));
    }
    box->setMaxVisibleItems(box->count());
    return box;
}

}  // namespace

MappingEditor::MappingEditor(const feed::Context& context, FileRun& run, QWidget* parent)
    : QWidget(parent),
      m_context(context),
      m_run(run),
      m_hint(widgets::wrappedLabel("mapping.hint", theme::TextRole::Body, widgets::Ink::Muted, this)),
      m_problem(widgets::wrappedLabel("mapping.problem", theme::TextRole::Body, widgets::Ink::Text, this)),
      m_sheet(new MappingBox(this)),
      m_header(new MappingBox(this)),
      m_units(new MappingBox(this)),
      m_currency(new QLineEdit(this)),
      m_columns(widgets::bareScrollArea(this)) {
    setObjectName(QStringLiteral("mappingEditor"));
    auto* outer = theme::padded<QVBoxLayout>(this, {theme::grid::pad, 8, theme::grid::pad, 8}, 8);
    outer->addWidget(m_hint);
    outer->addWidget(makeSettings());
    outer->addWidget(m_columns, 1);
    outer->addLayout(makeButtons());
    connect(m_header, &QComboBox::currentIndexChanged, this, [this] { showColumns(chosenFields()); });
    connect(context.session, &feed::Session::preferencesChanged, this, [this] { showColumns(chosenFields()); });
    // Another sheet may have other columns, so only a mapping that still waits for its sheet is kept.
    connect(m_sheet, &QComboBox::activated, this, [this] {
        const std::string sheet = m_sheet->currentData().toString().toStdString();
        if (sheet == m_run.sheet()) return;
        workload::Readings readings = m_run.needsSheet() ? m_run.readings() : workload::Readings{m_run.readings().from};
        readings.sheet = sheet;
        m_run.answer(readings);
    });
}

QWidget* MappingEditor::makeSettings() {
    auto* settings = new QWidget(this);
    auto* row = new widgets::WrappingRow;
    row->setSpacing(12);
    row->setContentsMargins({});
    settings->setLayout(row);
    const auto add = [&](QWidget* field, const char* name, const QString& title, int width) {
        auto* pair = new QWidget(settings);
        auto* layout = new QHBoxLayout(pair);
        layout->setContentsMargins({});
        layout->addWidget(new widgets::TextLabel(title, theme::TextRole::Body, widgets::Ink::Muted, pair));
        layout->addWidget(field);
        field->setObjectName(QLatin1String(name));
        field->setAccessibleName(title);
        field->setFixedWidth(width);
        row->addWidget(pair);
    };
    add(m_sheet, "mapping.sheet", tr("Sheet"), 160);
    add(m_header, "mapping.header", tr("Header"), 280);
    add(m_units, "mapping.units", tr("Amounts"), 220);
    add(m_currency, "mapping.currency", tr("Currency"), 110);
    for (auto* box : {m_sheet, m_header, m_units}) box->setPlaceholderText(tr("Choose..."));
    m_units->addItems({tr("Major units (12.50)"), tr("Minor units (1250 = 12.50)")});
    m_currency->setPlaceholderText(tr("from the file"));
    return settings;
}

QLayout* MappingEditor::makeButtons() {
    auto* row = new QHBoxLayout;
    row->addWidget(m_problem, 1);
    const auto add = [&](QPushButton* button, const char* name, auto action) {
        button->setObjectName(QLatin1String(name));
        connect(button, &QPushButton::clicked, this, action);
        row->addWidget(button);
    };
    add(widgets::secondaryButton(tr("Load mapping..."), this), "mapping.load", &MappingEditor::load);
    add(widgets::secondaryButton(tr("Save mapping..."), this), "mapping.save", &MappingEditor::save);
    add(widgets::primaryButton(tr("Preview payments"), this), "mapping.apply", [this] {
        if (const auto readings = validReadings()) m_run.answer(*readings);
    });
    return row;
}

void MappingEditor::reset() {
    const workload::Readings& readings = m_run.readings();
    const bool needsSheet = m_run.needsSheet();
    m_sample = needsSheet ? workload::TableSample() : m_run.sample();
    m_hint->setText(needsSheet ? tr("Choose the sheet that contains the payments.")
                               : tr("Choose what each column contains. The creditor account and the amount are required."));
    m_sheet->clear();
    for (const std::string& sheet : m_run.sheets()) m_sheet->addItem(qs(sheet), feed::exact(sheet));
    m_sheet->setCurrentIndex(m_sheet->findData(feed::exact(m_run.sheet())));
    m_sheet->parentWidget()->setVisible(m_sheet->count() > 0);
    for (QWidget* field : std::initializer_list<QWidget*>{m_header, m_units, m_currency}) field->parentWidget()->setVisible(!needsSheet);

    const QSignalBlocker blocker(m_header);
    m_header->clear();
    m_header->addItem(tr("None: the first line is a payment"), 0);
    for (const auto& row : m_sample.rows) {
        if (row.line > workload::header_line_max) break;
        QStringList cells;
        for (const std::string& cell : row.cells)
            if (!cell.empty() && cells.size() < 3) cells << cellText(cell).left(40);
        const QString text = tr("Line %1: %2").arg(row.line).arg(cells.join(QStringLiteral(", ")));
        m_header->addItem(fontMetrics().elidedText(text, Qt::ElideRight, m_header->width() - 40), static_cast<int>(row.line));
    }
    const auto line = m_sample.header_line ? m_sample.header_line : readings.header_line;
    m_header->setCurrentIndex(line ? m_header->findData(static_cast<int>(*line)) : -1);
    m_units->setCurrentIndex(readings.minor_units ? 1 : readings.maps_columns() || line ? 0 : -1);
    m_currency->setText(readings.currency.empty() ? QString() : qs(readings.currency.code()));

    const auto names = columnNames();
    QStringList fields(static_cast<qsizetype>(names.size()));
    for (std::size_t i = 0; i < names.size(); ++i)
        for (const workload::MappedColumn& column : readings.columns)
            if (column.position != 0 ? column.position == i + 1
                                     : workload::comparable_name(column.name) == workload::comparable_name(names[i]))
                fields[static_cast<qsizetype>(i)] = qs(column.field);
    showColumns(fields);
    const bool onlyUnmapped =
        m_run.refusal().question || (m_run.refusal().needs_mapping && !m_run.refusal().ambiguous_columns && !readings.maps_columns());
    showProblem(m_run.stage() == Stage::Refused && !onlyUnmapped ? feed::errorText(m_run.error()) : QString());
    setFocusProxy(needsSheet ? m_sheet : m_header);
}

void MappingEditor::showColumns(const QStringList& fields) {
    constexpr std::size_t values_shown = 3;
    const auto names = columnNames();
    std::vector<const workload::TableSample::Row*> rows;
    for (const auto& row : m_sample.rows)
        if (row.line > headerLine().value_or(0) && rows.size() < values_shown) rows.push_back(&row);
    auto* list = new QWidget;
    m_fields.clear();
    auto* layout = new QGridLayout(list);
    layout->setContentsMargins({});
    layout->setHorizontalSpacing(16);
    layout->setVerticalSpacing(4);
    layout->setColumnMinimumWidth(0, headerLine().value_or(0) != 0 ? 200 : 60);  // Long values must not squeeze the names.
    const auto addText = [&](const QString& text, int row, int column) {
        layout->addWidget(new widgets::ElidedLabel(text, theme::TextRole::Body, row == 0 ? widgets::Ink::Muted : widgets::Ink::Text, list),
                          row, column);
    };
    QStringList heads{tr("Column"), tr("Field")};
    for (const auto* row : rows) heads << tr("Line %1").arg(row->line);
    for (int column = 0; !names.empty() && column < heads.size(); ++column) addText(heads[column], 0, column);
    for (std::size_t i = 0; i < names.size(); ++i) {
        const int position = static_cast<int>(i) + 1;
        const QString field = fields.value(position - 1);
        const bool wasRead = field.isEmpty() && headerLine() == m_sample.header_line && i < m_sample.fields.size();
        auto* box = makeFieldBox(
            wasRead ? std::string_view(m_sample.fields[i]) : workload::own_name(workload::column_named(names[i]).column), list);
        box->setObjectName(QStringLiteral("mapping.field.%1").arg(position));
        box->setAccessibleName(tr("Field of column %1").arg(position));
        box->setCurrentIndex(std::max(0, box->findData(field)));
        connect(box, &QComboBox::activated, this, [this] { showProblem(QString()); });
        m_fields << box;
        addText(QString::number(position) + QStringLiteral("  ") + cellText(names[i]), position, 0);
        layout->addWidget(box, position, 1);
        int column = 2;
        for (const auto* row : rows) addText(i < row->cells.size() ? cellText(row->cells[i]) : QString(), position, column++);
    }
    layout->setRowStretch(layout->rowCount(), 1);
    layout->setColumnStretch(layout->columnCount(), 1);
    m_columns->setWidget(list);
    list->setAutoFillBackground(false);
    QWidget* previous = m_currency;
    for (QComboBox* box : m_fields) setTabOrder(std::exchange(previous, box), box);
}

void MappingEditor::showProblem(const QString& problem) { m_problem->setText(problem.left(1).toUpper() + problem.mid(1)); }

QString MappingEditor::cellText(const std::string& cell) const {
    const std::string number = base::account_number(cell);
    return base::is_iban(number) ? feed::accountText(number, *m_context.session) : qs(cell);
}

QStringList MappingEditor::chosenFields() const {
    QStringList fields;
    for (const QComboBox* box : m_fields) fields << box->currentData().toString();
    return fields;
}

std::optional<std::size_t> MappingEditor::headerLine() const {
    if (m_header->currentIndex() < 0) return std::nullopt;
    return m_header->currentData().toUInt();
}

std::vector<std::string> MappingEditor::columnNames() const {
    std::vector<std::string> names;
    std::size_t count = 0;
    for (const auto& row : m_sample.rows) {
        count = std::max(count, row.cells.size());
        if (row.line == headerLine() && row.cells.size() > 1) names = row.cells;
    }
    names.resize(count);
    return names;
}

std::optional<workload::Readings> MappingEditor::validReadings() {
    for (auto* box : {m_sheet, m_header, m_units}) {
        if (box->count() == 0 || box->currentIndex() >= 0) continue;
        showProblem(box == m_sheet    ? tr("Choose the sheet that contains the payments.")
                    : box == m_header ? tr("Choose the header line, or none.")
                                      : tr("Choose the unit of the amounts."));
        box->setFocus();
        return std::nullopt;
    }
    const std::string code = m_currency->text().trimmed().toUpper().toStdString();
    const auto currency = code.empty() ? base::Result<base::Currency>(base::Currency()) : base::Currency::parse(code);
    showProblem(currency ? QString() : feed::errorText(currency.error()));
    if (!currency) return std::nullopt;
    workload::Readings readings = m_run.readings();
    readings.currency = *currency;
    readings.header_line = headerLine();
    readings.minor_units = m_units->currentIndex() == 1;
    if (m_sheet->count() > 1) readings.sheet = m_run.sheet();
    readings.columns.clear();
    const auto names = columnNames();
    for (std::size_t i = 0; i < names.size(); ++i) {
        const std::string field = m_fields[static_cast<qsizetype>(i)]->currentData().toString().toStdString();
        if (field.empty()) continue;
        // A name still fits when the next export has its columns in another order.
        const bool named =
            !names[i].empty() && std::ranges::count(names, workload::comparable_name(names[i]), workload::comparable_name) == 1;
        readings.columns.push_back({named ? 0 : i + 1, named ? names[i] : std::string(), field});
    }
    return readings;
}

void MappingEditor::load() {
    auto* dialog = new QFileDialog(this, tr("Load a column mapping"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    dialog->setNameFilters({tr("Column mapping") + QStringLiteral(" (*.map)"), tr("All files (*)")});
    widgets::widenColumns(*dialog);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString& path) {
        auto readings = workload::load_map(QFile::encodeName(path).toStdString());
        if (!readings) return showProblem(feed::errorText(readings.error()));
        readings->from = m_run.readings().from;
        if (readings->sheet.empty()) readings->sheet = m_run.readings().sheet;
        m_run.answer(*readings);
    });
    dialog->open();
}

void MappingEditor::save() {
    auto readings = validReadings();
    if (!readings) return;
    // Names find the header of the next file, however many title lines it has.
    if (std::ranges::count(readings->columns, std::size_t{0}, &workload::MappedColumn::position) > 0) readings->header_line.reset();
    auto* dialog = new widgets::ExportDialog(tr("Save the column mapping"), m_run.name().section(u'.', 0, 0),
                                             {{tr("Column mapping"), QStringLiteral("map")}}, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &widgets::ExportDialog::chosen, this, [this, text = workload::map_text(*readings)](const QString& path) {
        if (const auto saved = base::write_output(path.toStdString(), text, {.interactive = true, .is_public = true}))
            m_context.navigator->say(tr("The mapping was saved to %1.").arg(path));
        else
            showProblem(tr("The mapping could not be saved: %1").arg(feed::errorText(saved.error())));
    });
    dialog->open();
}

}  // namespace indoubt::console::imports
