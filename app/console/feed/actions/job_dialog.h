// SPDX-License-Identifier: GPL-3.0-or-later
// A dialog with a form, whose action runs in the background with a progress bar and can be cancelled. GUI thread.
#pragma once
#include <QTimer>
#include <atomic>
#include <memory>
#include <stop_token>

#include "client/api/operator_client.h"
#include "feed/stream/place.h"
#include "ui/widgets/dialog_frame.h"

class QFormLayout;
class QProgressBar;

namespace indoubt::console::feed {

// Shared with the worker.
struct Job {
    std::stop_source stop;
    std::atomic<std::uint64_t> records = 0;

    // Reports progress, and returns false once the job is cancelled.
    bool advance(std::uint64_t count) {
        records = count;
        return !stop.stop_requested();
    }
    // Calls `use` with a client of its own, whose calls end when the job is cancelled.
    template <class Use>
    std::invoke_result_t<Use, client::OperatorClient&> withClient(const client::Connection& connection, const Use& use) {
        const auto own = client::connect({connection});
        if (!own) return own.error();
        const std::stop_callback end(stop.get_token(), [&own] { (*own)->end_calls(); });
        return use(**own);
    }
};

class JobDialog : public widgets::DialogFrame {
    Q_OBJECT
  public:
    enum class Scope : std::uint8_t { OpenCluster, Application };  // The first names the cluster in a band.
    enum class Path : std::uint8_t { File, NewFile, Directory };

    // `name` is the object name, and the prefix of those of the fields. The dialog deletes itself.
    JobDialog(const Context& context, const char* name, const QString& title, Scope scope, QWidget* parent);
    ~JobDialog() override;
    void reject() override;  // While a job runs, this only cancels it.

  protected:
    const Context& context() const { return m_context; }
    QFormLayout* form() const { return m_form; }
    template <class Widget>
    Widget* addRow(const char* name, const QString& label, Widget* widget) {
        placeRow(name, label, widget, widget);
        return widget;
    }
    QLineEdit* addLine(const char* name, const QString& label, const QString& hint = {});
    QLineEdit* addPath(const char* name, const QString& label, Path kind);  // with a button to browse
    static std::string typed(const QLineEdit* field);
    static std::string typedPath(const QLineEdit* field);  // expands a leading ~/
    void setRowVisible(QWidget* field, bool visible);
    void putSideBySide(std::initializer_list<QWidget*> fields);  // Joins their rows, in the place of the first.

    // Runs `work(Job&)`, which returns a base::Result, on a worker. `done` gets its value. An error is shown, and the form keeps its input.
    template <class Work, class Done>
    void start(const QString& what, Work work, Done done) {
        const auto job = begin(what);
        m_context.executor->background(
            this, {}, [job, work] { return work(*job); },
            [this, done](const auto& result) {
                if (end(result ? nullptr : &result.error())) done(*result);
            });
    }
    // The same for one short call with the console's client, which cannot be cancelled.
    template <class Call, class Done>
    void call(const QString& what, Call work, Done done) {
        begin(what);
        m_context.executor->run(this, {}, work, [this, done](const auto& result) {
            m_job = std::make_shared<Job>();  // It forgets a request to cancel.
            if (end(result ? nullptr : &result.error())) done(*result);
        });
    }

  private:
    void placeRow(const char* name, const QString& label, QWidget* field, QWidget* row);
    QWidget* rowOf(QWidget* field) const;
    std::shared_ptr<Job> begin(const QString& what);
    bool end(const base::Error* error);

    Context m_context;
    QWidget* m_fields;
    QFormLayout* m_form;
    QProgressBar* m_progress;
    std::shared_ptr<Job> m_job;  // null while none runs
    QString m_what;
    QPointer<QWidget> m_focus;  // before the job
    QTimer m_poll;
};

}  // namespace indoubt::console::feed
