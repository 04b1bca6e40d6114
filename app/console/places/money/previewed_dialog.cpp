// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/previewed_dialog.h"

#include <QComboBox>
#include <QFormLayout>
#include <QGridLayout>
#include <memory>
#include <utility>

#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/money/account_field.h"
#include "places/money/choice_bar.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/data_table.h"

namespace indoubt::console::money {

AccountField* PreviewedDialog::addAccount(const char* name, const QString& label) {
    auto* field = addRow(name, label, new AccountField(context()));
    field->clear();
    return field;
}

void PreviewedDialog::addFile(const char* name, const QString& label, const QString& columns) {
    m_paths << addPath(name, label, Path::File);
    m_paths.last()->setPlaceholderText(tr("a CSV file or an Excel workbook"));
    m_paths.last()->setToolTip(tr("Columns: %1").arg(columns));
    m_files.emplace_back();
}

void PreviewedDialog::addPreview(widgets::CellsModel* rows, int height, view::Permission permission) {
    m_rows = rows;
    setMinimumWidth(960);
    auto* pairs = new QGridLayout;  // Two fields to a row leave room for the preview.
    for (int i = 0; form()->rowCount() > 0; ++i) {
        const std::unique_ptr<QLayoutItem> field(form()->takeRow(0).fieldItem);
        pairs->addWidget(field->widget(), i / 2, i % 2);
        pairs->setColumnStretch(i % 2, 1);
    }
    form()->addRow(pairs);
    const auto discard = [this] { showRows({}, {}); };
    for (QLineEdit* field : findChildren<QLineEdit*>()) connect(field, &QLineEdit::textChanged, this, discard);
    for (QComboBox* field : findChildren<QComboBox*>()) connect(field, &QComboBox::currentIndexChanged, this, discard);
    auto* table = new widgets::DataTable(qPrintable(objectName() + QStringLiteral(".rows")), windowTitle(), rows, this);
    table->setFixedHeight(theme::grid::tableHead + height * theme::grid::row + 1);
    form()->addRow(table);
    m_choices = new ChoiceBar(this);
    messages()->addWidget(m_choices);
    setSafeButton(tr("Close"));
    showRows({}, {});
    connect(this, &DialogFrame::acted, this, [this, permission] {
        const QString why = m_previewed ? feed::whyNotNow(context(), permission) : QString();
        if (!why.isEmpty()) return showResult(why, true);
        const bool previewed = m_previewed;
        showRows({}, {});  // After an error or a cancellation, a part may be done, so the preview is no longer true.
        for (workload::TableFile& file : m_files) file.answers.answered.clear();  // They applied to the figures that were shown.
        previewed ? carryOut() : preview();
    });
}

void PreviewedDialog::showRows(const QList<widgets::CellRow>& rows, const QString& action) {
    m_rows->setRows(rows);
    m_previewed = !action.isEmpty();
    setActButton(m_previewed ? action : tr("Preview"), m_previewed);
    m_choices->clear();
    showResult({});
}

void PreviewedDialog::showOutcome(const std::vector<Text>& notes, const QStringList& problems, const QString& summary,
                                  bool needsAttention) {
    constexpr int shown = 5;
    QStringList lines;
    for (const Text& note : notes) lines << feed::localized(note);
    lines << problems.mid(0, shown);
    if (problems.size() > shown) lines << tr("and %1 more").arg(problems.size() - shown);
    needsAttention = needsAttention || !lines.isEmpty();
    if (!summary.isEmpty()) lines << summary;
    showResult(lines.join(u'\n'), needsAttention);
}

// The answers about a file apply only to that file.
bool PreviewedDialog::readPaths() {
    if (m_paths.isEmpty() && !m_files.empty()) m_files.front() = {{}, m_files.front().answers};
    for (std::size_t i = 0; std::cmp_less(i, m_paths.size()); ++i) {
        QLineEdit* field = m_paths[static_cast<qsizetype>(i)];
        const std::string path = typedPath(field);
        m_files[i] = {path, path == m_files[i].path ? m_files[i].answers : workload::TableAnswers{}};
        if (!path.empty()) continue;
        showResult(tr("Choose a file."), true, field);
        return false;
    }
    return true;
}

void PreviewedDialog::showChoices(const base::Error& error) {
    for (std::size_t i = 0; i < m_files.size(); ++i)
        m_choices->offer(m_files[i], [this, i](const workload::TableAnswers& answers) {
            m_files[i].answers = answers;
            showRows({}, {});
            preview();
        });
    showResult(feed::errorText(error), true);
    fitHeight();
}

}  // namespace indoubt::console::money
