// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/admin/load_types_dialog.h"

#include <QFormLayout>
#include <QLineEdit>

#include "client/import/type_file.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::shell {

QString legsText(const std::string& line) { return feed::qs(line).section(u' ', 1); }

LoadTypesDialog::LoadTypesDialog(const feed::Context& context, QWidget* parent)
    : JobDialog(context, "loadTypes", tr("Load payment types"), Scope::OpenCluster, parent),
      m_file(addPath("file", tr("File"), Path::File)),
      m_changes(new widgets::CellsModel({{"name", tr("type"), 130}, {"change", tr("change"), 90}, {"legs", tr("legs"), -1}}, this)) {
    setMinimumWidth(820);
    form()->insertRow(0, addWords(tr("The file replaces the one that was loaded before. Existing payments keep their legs.")));
    auto* table = addRow("changes", tr("Changes"), new widgets::DataTable("loadTypes.changes", tr("Changes"), m_changes, this));
    table->setFixedHeight(theme::grid::tableHead + 6 * theme::grid::row + 1);
    m_reason = addLine("reason", tr("Reason"));
    connect(m_file, &QLineEdit::textChanged, this, [this] {
        forgetPreview();
        if (!m_file->isModified() && !m_file->text().isEmpty()) preview();  // It was chosen, not typed.
    });
    connect(this, &DialogFrame::acted, this, [this] { m_text ? load() : preview(); });
    forgetPreview();
}

void LoadTypesDialog::forgetPreview() {
    m_text.reset();
    m_changes->setRows({});
    setActButton(tr("Preview"), false);
}

void LoadTypesDialog::preview() {
    const std::string path = typedPath(m_file);
    if (path.empty()) return showResult(tr("Choose a file of payment types."), true, m_file);
    const auto read = [path](client::OperatorClient& client) { return workload::preview_types(client, path); };
    call(tr("Reading the file..."), read, [this](const workload::TypePreview& preview) {
        QList<widgets::CellRow> rows;
        for (const auto& [name, before, after] : preview.changes) {
            const QString change = before.empty() ? tr("added") : after.empty() ? tr("removed") : tr("modified");
            rows << widgets::CellRow{{{feed::qs(name)}, {change}, {legsText(after.empty() ? before : after)}}};
            if (!before.empty() && !after.empty())
                rows << widgets::CellRow{{{}, {tr("previously"), widgets::Tone::Muted}, {legsText(before), widgets::Tone::Muted}}};
        }
        m_changes->setRows(rows);
        m_text = preview.text;
        showResult(rows.isEmpty() ? tr("The file changes no payment type.") : QString());
        setActButton(tr("Load the types"));
        m_reason->setFocus();
    });
}

void LoadTypesDialog::load() {
    if (typed(m_reason).empty()) return showResult(tr("Enter a reason for the audit log."), true, m_reason);
    const client::By by{context().session->actor(), typed(m_reason), feed::newKey()};
    const auto send = [text = *m_text, by](client::OperatorClient& client) { return client::load_types(client, text, by); };
    call(tr("Saving..."), send, [this](const std::vector<client::PaymentType>&) {
        context().navigator->say(tr("The payment types are loaded."));
        accept();
    });
}

}  // namespace indoubt::console::shell
