// SPDX-License-Identifier: GPL-3.0-or-later
// A dialog whose button first shows a preview, and then carries it out. Any edit of the form discards the preview. If one of its files is
// ambiguous, buttons offer the possible answers.
#pragma once
#include "feed/actions/job_dialog.h"
#include "payments/files/table_file.h"
#include "ui/widgets/cells_model.h"

namespace indoubt::console::money {

class AccountField;
class ChoiceBar;

class PreviewedDialog : public feed::JobDialog {
    Q_OBJECT
  protected:
    using Files = std::vector<workload::TableFile>;  // in the order of their fields
    using JobDialog::JobDialog;

    void addForm() { m_files.emplace_back(); }  // instead of a file, it takes the doubts about typed fields
    AccountField* addAccount(const char* name, const QString& label);
    void addFile(const char* name, const QString& label, const QString& columns);
    void addPreview(widgets::CellsModel* rows, int height, view::Permission permission = &view::Person::submit);  // after the fields
    // `action` is the label of the button that carries these rows out; if it is empty, they are a result.
    void showRows(const QList<widgets::CellRow>& rows, const QString& action);
    void showOutcome(const std::vector<Text>& notes, const QStringList& problems, const QString& summary, bool needsAttention = false);
    const Files& files() const { return m_files; }
    virtual void preview() = 0;
    virtual void carryOut() = 0;

    // Runs `plan(client, files)`, which returns a base::Result, on a worker. `done` gets its value. With a `cluster`, it has a client of
    // its own and can be cancelled.
    template <class Plan, class Done>
    void startPreview(const client::Connection* cluster, const Plan& plan, const Done& done) {
        if (!readPaths()) return;
        using Planned = std::pair<std::invoke_result_t<Plan, client::OperatorClient&, Files&>, Files>;
        const auto work = [plan, before = m_files](client::OperatorClient& client) -> base::Result<Planned> {
            Files read = before;
            auto planned = plan(client, read);
            if (!planned && std::ranges::all_of(read, [](const auto& file) { return file.choices.empty(); })) return planned.error();
            return Planned(std::move(planned), std::move(read));
        };
        const auto show = [this, done](const Planned& planned) {
            m_files = planned.second;
            planned.first ? done(*planned.first) : showChoices(planned.first.error());
        };
        if (!cluster) return call(tr("Checking..."), work, show);
        start(
            tr("Checking..."), [connection = *cluster, work](feed::Job& job) { return job.withClient(connection, work); }, show);
    }

  private:
    bool readPaths();
    void showChoices(const base::Error& error);

    QList<QLineEdit*> m_paths;
    Files m_files;
    widgets::CellsModel* m_rows = nullptr;
    ChoiceBar* m_choices = nullptr;
    bool m_previewed = false;
};

}  // namespace indoubt::console::money
