// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/payments_file.h"

#include <QCoreApplication>
#include <chrono>
#include <thread>
#include <unordered_set>

#include "feed/queries/older_payments.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"

namespace indoubt::console::watch {

namespace {

struct PaymentsFile {
    Q_DECLARE_TR_FUNCTIONS(PaymentsFile)
};

constexpr std::uint32_t page_ms = 1000;
constexpr std::size_t page_rows = 1000;

// A long look leaves the service a third of the time for everybody else.
base::Result<client::TransactionList> politePage(client::OperatorClient& client, const client::PageRequest& request,
                                                 const std::stop_token& stop) {
    using Clock = std::chrono::steady_clock;
    const auto begun = Clock::now();
    auto page = client.page(request, stop);
    const auto rest = (Clock::now() - begun) / 2;
    constexpr std::chrono::milliseconds short_look(50), rest_most(500);
    if (page && !page->next.empty() && rest > short_look) std::this_thread::sleep_for(std::min<Clock::duration>(rest, rest_most));
    return page;
}

}  // namespace

feed::CsvTable paymentsTable(const feed::Context& context, const Predicate& matches, const QString& filter, bool logs) {
    const view::View shown = context.feed->view();
    const std::int64_t now = context.feed->nowHlc();
    client::PageRequest older = feed::olderThanShown(context, filter);
    older.limit = page_rows;
    older.within_ms = page_ms;
    const auto rows = [shown, now, matches, older, logs, zone = context.session->zone(), look = feed::csvLook(context)](
                          client::OperatorClient* client, const std::stop_token& stop,
                          const feed::CsvTable::Add& add) -> base::Result<QString> {
        for (std::size_t i = shown.size(); i > 0 && !stop.stop_requested(); --i)
            if (const auto& payment = shown.at(i - 1); !matches || matches(shown, payment, now)) add(view::payment_cells(payment, look));
        if (!logs) return QString();
        if (!client) return PaymentsFile::tr("Older ones are not in it: there is no contact with the cluster");
        QStringList missing;
        std::int64_t indexed = 0;
        // A payment that leaves the service's memory between two pages is listed again from the logs.
        std::unordered_set<base::Xid, base::IdHash> written;
        for (client::PageRequest request = older; !stop.stop_requested();) {
            const auto page = politePage(*client, request, stop);
            if (!page) return page.error();
            for (const auto& payment : page->transactions)
                if (payment && (shown.last_hlc() == 0 || payment->begun_hlc <= shown.last_hlc()) &&
                    shown.index_of(payment->xid) == view::View::npos && written.insert(payment->xid).second)
                    add(view::payment_cells(*payment, look));
            if (const QString words = feed::localized(page->missing); !words.isEmpty() && !missing.contains(words)) missing << words;
            if (indexed == 0) indexed = page->indexed_hlc;
            request.from = page->next;
            if (page->next.empty()) break;
        }
        if (indexed != 0)
            missing << PaymentsFile::tr("What began after %1 is still being indexed, and may be missing")
                           .arg(feed::momentText(indexed, now, zone));
        return missing.join(QStringLiteral("; "));
    };
    return {view::payment_heads(), rows};
}

}  // namespace indoubt::console::watch
