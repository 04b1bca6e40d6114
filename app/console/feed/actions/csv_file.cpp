// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/actions/csv_file.h"

#include <QCoreApplication>
#include <QDir>
#include <QProgressBar>
#include <QTimer>
#include <QVBoxLayout>
#include <atomic>

#include "base/output_file.h"
#include "client/api/operator_client.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/export_dialog.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::feed {

namespace {

struct CsvFile {
    Q_DECLARE_TR_FUNCTIONS(CsvFile)
};

struct Saving {
    std::atomic<std::uint64_t> rows{0};
    std::stop_source stop;
};
struct Saved {
    QString problem, missing;
};

Saved writeCsv(const QString& path, const CsvTable& table, client::OperatorClient* client, Saving& saving) {
    const auto unwritten = [&](const base::Error& error) {
        return Saved{CsvFile::tr("Cannot write %1: %2").arg(path, errorText(error)), {}};
    };
    const auto opened = base::OutputFile::open(path.toStdString(), {.interactive = true});
    if (!opened) return unwritten(opened.error());
    base::OutputFile& file = **opened;
    const base::CsvStyle style = widgets::csvStyle();
    bool written = file.append(style.header(table.heads));
    const auto missing = table.rows(client, saving.stop.get_token(), [&](const view::CsvCells& cells) {
        written = file.append(style.line(cells));
        if (!written) saving.stop.request_stop();
        ++saving.rows;
    });
    if (!written) return unwritten(file.commit().error());
    if (saving.stop.stop_requested()) return {CsvFile::tr("Export cancelled. No file was saved."), {}};
    if (!missing) return {CsvFile::tr("Not saved. %1").arg(errorText(missing.error())), {}};
    if (const auto saved = file.commit(); !saved) return unwritten(saved.error());
    return {{}, *missing};
}

QWidget* showSaving(QWidget* parent, const std::shared_ptr<Saving>& saving) {
    constexpr int shownAfterMs = 600, againMs = 200;
    const auto words = [saving] { return counted(saving->rows.load(), CsvFile::tr("1 row written"), CsvFile::tr("%1 rows written")); };
    auto* window = new widgets::DialogFrame(CsvFile::tr("Exporting"), parent);
    window->setObjectName(QStringLiteral("savingCsv"));
    window->setSafeButton(CsvFile::tr("Stop"));
    auto* bar = new QProgressBar;
    bar->setAccessibleName(CsvFile::tr("Exporting"));
    bar->setRange(0, 0);
    window->body()->addWidget(bar);
    QObject::connect(window, &QDialog::rejected, window, [saving] { saving->stop.request_stop(); });
    QObject::connect(window, &QObject::destroyed, [saving] { saving->stop.request_stop(); });  // stop when the parent window is destroyed
    auto* again = new QTimer(window);
    QObject::connect(again, &QTimer::timeout, window, [window, words] { window->setHint(words()); });
    again->start(againMs);
    QTimer::singleShot(shownAfterMs, window, [window, saving] {
        if (!saving->stop.stop_requested()) window->show();
    });
    return window;
}

}  // namespace

view::CsvLook csvLook(const Context& context) {
    const auto say = [](const Text& text) { return widgets::withoutIsolates(localized(text)).toStdString(); };
    return {clockOf(context.session->zone()), !context.session->unmasked(), say};
}

void saveCsv(const Context& context, QWidget* parent, const QString& path, const CsvTable& table) {
    const auto saving = std::make_shared<Saving>();
    auto* window = showSaving(parent, saving);
    const auto done = [context, window, path, saving](const Saved& saved) {
        const auto rows = saving->rows.load();
        window->deleteLater();
        if (!saved.problem.isEmpty()) return context.navigator->say(saved.problem, true);
        const QString name = QDir::toNativeSeparators(path);
        const QString words =
            rows == 1 ? CsvFile::tr("Saved 1 row: %1").arg(name) : CsvFile::tr("Saved %1 rows: %2").arg(countText(rows), name);
        context.navigator->say(saved.missing.isEmpty() ? words : words + QStringLiteral(". ") + saved.missing, !saved.missing.isEmpty());
    };
    if (context.executor->hasClient())
        context.executor->run(
            window, {},
            [path, table, saving](client::OperatorClient& client) -> base::Result<Saved> {
                return writeCsv(path, table, &client, *saving);
            },
            [done](const base::Result<Saved>& saved) {
                done(saved ? *saved : Saved{errorText(saved.error()), {}});
            });
    else
        context.executor->background(
            window, {}, [path, table, saving] { return writeCsv(path, table, nullptr, *saving); }, done);
}

void askToSaveCsv(const Context& context, QWidget* parent, const QString& title, const QString& name,
                  const std::function<CsvTable()>& table) {
    auto* dialog = new widgets::ExportDialog(title, name, {{CsvFile::tr("CSV file"), QStringLiteral("csv")}}, parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    QObject::connect(dialog, &widgets::ExportDialog::chosen, parent,
                     [context, parent, table](const QString& path) { saveCsv(context, parent, path, table()); });
    dialog->open();
}

}  // namespace indoubt::console::feed
