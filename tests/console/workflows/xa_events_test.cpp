// SPDX-License-Identifier: GPL-3.0-or-later
// XA transactions have a window of their own. Their events have no legs, no currency and a coordinator that is not a node, and the payment
// views must still be able to list and draw them.
#include <QTemporaryDir>
#include <algorithm>
#include <array>

#include "console/places/timeline/timeline_scenes.h"
#include "console/support/painted_text.h"
#include "feed/actions/reports.h"
#include "feed/text/wording.h"
#include "formats/unpack.h"
#include "places/desk/desk_place.h"
#include "places/log/log_place.h"
#include "places/money/money_place.h"
#include "places/timeline/timeline_pane.h"
#include "places/watch/watch_place.h"
#include "storage/tables/log_reader.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"

namespace indoubt::tests {

class XaEventsTest : public QObject {
    Q_OBJECT
  private slots:
    void the_payment_views_draw_the_log_of_an_xa_cluster() {
        console::theme::Theme::install(*qApp, console::theme::ThemeChoice::Light);
        const QTemporaryDir directory;
        const QString data = unpack_cluster("6/notes", "xa", directory.path());
        std::vector<events::Event> log;
        for (const QFileInfo& file : QDir(data).entryInfoList({"*.db"})) {
            auto reader = storage::LogReader::open(file.filePath().toStdString(), storage::LogReader::Beside::the_node);
            QVERIFY(reader.ok());
            const auto records = reader->read(1, 1000);
            QVERIFY(records.ok());
            log.insert(log.end(), records->begin(), records->end());
        }
        std::ranges::sort(log, [](const auto& a, const auto& b) { return events::position(a) < events::position(b); });

        Surroundings all;
        console::watch::WatchPlace watch(all.context());
        console::desk::DeskPlace desk(all.context());
        console::timeline::TimelinePane timeline(all.context());
        console::log::LogPlace events(all.context());
        console::money::MoneyPlace money(all.context());
        const std::array<console::feed::Place*, 5> places{&watch, &desk, &timeline, &events, &money};
        for (auto* place : places) {
            place->resize(1208, 648);
            place->show();
            place->activate();
        }
        // After the first half, some transactions are still prepared.
        const auto half = log.begin() + std::ssize(log) / 2;
        for (const auto& part : {std::vector(log.begin(), half), std::vector(half, log.end())}) {
            all.show(Trace{part, {}, 0});
            const view::View view = all.feed->view();
            QVERIFY(view.size() > 0);
            for (std::size_t i = 0; i < view.size(); ++i) {
                const base::Xid xid = view.at(i).xid;
                all.selection->selectPayment(xid);
                emit all.feed->secondPassed();
                const QString reference = console::feed::referenceText(view.at(i));
                QTRY_COMPARE(desk.findChild<QWidget*>("caseReference")->accessibleName(), reference);
                QVERIFY(desk.findChild<QWidget*>("caseReference")->isVisible());
                for (auto* place : places) place->grab();
                QVERIFY(!console::feed::ticketText(all.context(), xid).isEmpty());
            }
        }
    }
};

}  // namespace indoubt::tests

using indoubt::tests::XaEventsTest;
INDOUBT_TEST(XaEventsTest);
#include "xa_events_test.moc"
