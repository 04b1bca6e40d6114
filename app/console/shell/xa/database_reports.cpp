// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/xa/database_reports.h"

#include <QDateTime>
#include <QDir>
#include <algorithm>

#include "client/report/incident.h"
#include "client/report/payment.h"
#include "cluster/xa/xid.h"
#include "feed/actions/report_page.h"
#include "feed/actions/reports.h"
#include "feed/text/wording.h"
#include "places/xa/pages.h"
#include "shell/startup/cluster_host.h"
#include "ui/widgets/alert_bar.h"
#include "ui/widgets/export_dialog.h"
#include "ui/widgets/paper.h"

namespace indoubt::console::shell {

namespace {

// The service numbers the uses of an id as incarnations. It lists a transaction once that has been prepared for a few seconds.
base::Result<base::Xid> xidInService(client::OperatorClient& client, const recovery::Transaction& transaction) {
    constexpr std::size_t max_candidates = 1000;
    const std::string& global = transaction.maker.global;
    const auto listed = client.list(global.empty() ? std::string() : feed::filterTerm("ref", global).toStdString(), max_candidates);
    if (!listed) return listed.error();
    std::vector<base::Xid> uses;
    for (const auto& one : listed->transactions)
        if (one->xid.counter == cluster::xid_counter_of(transaction.id)) uses.push_back(one->xid);
    const auto same = std::ranges::find(uses, transaction.use, &base::Xid::incarnation);
    if (same != uses.end()) return *same;
    if (uses.size() == 1 && transaction.use == 1) return uses.front();
    return base::not_found(
        base::verbatim(DatabaseReports::tr("The service does not list this transaction yet. Try again in a few seconds.").toStdString()));
}

}  // namespace

DatabaseReports::DatabaseReports(const ClusterHost& service, const feed::Session& session, xa::Pages* pages)
    : QObject(pages), m_service(service), m_session(session), m_pages(pages) {
    connect(pages, &xa::Pages::transactionReportRequested, this, [this](const recovery::Transaction& transaction) {
        make([transaction](client::OperatorClient& client, const report::Reader& reader) -> base::Result<report::Report> {
            const auto xid = xidInService(client, transaction);
            if (!xid) return xid.error();
            return report::of_payment(client, *xid, reader);
        });
    });
    connect(pages, &xa::Pages::periodReportRequested, this, [this](int hours) {
        constexpr std::int64_t hour_ns = 3'600'000'000'000;
        make([hours, stop = m_stop.get_token()](client::OperatorClient& client, const report::Reader& reader) {
            return report::of_shift(client, {reader.now_hlc - hours * hour_ns, reader.now_hlc}, reader, stop);
        });
    });
}

DatabaseReports::~DatabaseReports() { m_stop.request_stop(); }

void DatabaseReports::make(const Maker& maker) {
    if (!m_service.client())
        return m_pages->notice()->say(tr("Reports need the background service, which is not running."), theme::Glyph::Undetermined);
    m_pages->notice()->say(tr("Creating the report..."), theme::Glyph::Clock);
    const report::Reader reader{QDateTime::currentMSecsSinceEpoch() * 1'000'000, feed::clockOf(m_session.zone()), m_session.actor()};
    m_queue.start([this, maker, reader, client = m_service.client()] {
        auto made = maker(*client, reader);
        if (made) feed::sayReport(*made);
        const auto take = [this, made] {
            if (made) return save(*made);
            m_pages->notice()->keep(tr("Cannot create the report. %1").arg(feed::errorText(made.error())), theme::Glyph::Undetermined);
        };
        QMetaObject::invokeMethod(this, take, Qt::QueuedConnection);
    });
}

void DatabaseReports::save(const report::Report& report) {
    const QString heading = feed::exact(report::heading(report));
    const QList<widgets::ExportKind> kinds{{QStringLiteral("HTML"), QStringLiteral("html")},
                                           {QStringLiteral("PDF"), QStringLiteral("pdf")}};
    auto* dialog = new widgets::ExportDialog(tr("Save the report"), heading, kinds, m_pages);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &widgets::ExportDialog::chosen, this, [this, report, heading](const QString& path) {
        widgets::ExportResult result;
        if (path.endsWith(QLatin1String(".pdf"), Qt::CaseInsensitive)) {
            widgets::Paper paper;
            paper.setPage(feed::exact(report::html(report, report::Pictures::named)), feed::picturesOf(report));
            result = paper.saveAsPdf(path, heading);
        } else {
            result = widgets::exportText(path, report::html(report));
        }
        m_pages->notice()->say(result.ok ? tr("Saved %1").arg(QDir::toNativeSeparators(path)) : result.message,
                               result.ok ? theme::Glyph::Check : theme::Glyph::Undetermined);
    });
    m_pages->notice()->hide();
    dialog->open();
}

}  // namespace indoubt::console::shell
