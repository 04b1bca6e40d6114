// SPDX-License-Identifier: GPL-3.0-or-later
// A search for a row of a payment file shows who imported that file, and not other files with the same name.
#include <grpc/grpc.h>

#include "service/grpc/handlers.h"
#include "service/recorded_host.h"
#include "support/test_main.h"

using namespace indoubt;
using base::NodeId;

namespace {

constexpr std::int64_t month = 30 * 86'400 * 1'000'000'000LL, first_month = 1'700'000'000'000'000'000;

// Cem pays salaries.csv every month. Each has one row.
class Salaries : public tests::RecordedHost {
  public:
    explicit Salaries(std::uint64_t months) {
        auto note = std::make_shared<events::OperatorNote>();
        note->actor = "cem";
        note->action = "pay file";
        note->facts = {.kind = events::NoteKind::action, .action_kind = events::ActionKind::pay_file};
        note->reason = "salaries.csv";
        for (std::uint64_t number = 1; number <= months; ++number) {
            write(tests::note_record(NodeId::of("T"), {}, note));
            auto row = tests::committed(number, "PAY-" + std::to_string(number));
            auto record = *row.front().record();
            auto payment = *record.payment;
            payment.refs.file = "salaries.csv";
            payment.by = "cem";
            record.payment = std::make_shared<const events::Payment>(std::move(payment));
            row.front().payload = events::RecordPtr(std::make_shared<events::Record>(std::move(record)));
            for (const auto& event : row) write(event);
            pass(month);
        }
    }
};

// The times, in months, of the operator actions that the pages list.
std::vector<std::int64_t> months_of(Salaries& host, const std::string& filter, std::uint64_t of_a_page, std::int64_t until_hlc = 0) {
    std::vector<std::int64_t> months;
    v1::ListOrdersRequest request;
    request.set_filter(filter);
    request.set_limit(of_a_page);
    request.set_until_hlc(until_hlc);
    for (;;) {
        v1::ListOrdersReply reply;
        if (!operators::list_orders(host, request, reply).ok()) return {-1};
        for (const auto& order : reply.orders()) months.push_back((order.hlc() - first_month) / month);
        if (reply.next_page_token().empty()) return months;
        request.set_page_token(reply.next_page_token());
    }
}

}  // namespace

class FileRowsTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { grpc_init(); }

    void a_row_names_the_action_that_paid_it_on_any_page_data() {
        QTest::addColumn<int>("of_a_page");
        for (const int count : {1, 2, 100}) QTest::addRow("pages of %d", count) << count;
    }
    void a_row_names_the_action_that_paid_it_on_any_page() {
        QFETCH(int, of_a_page);
        Salaries host(5);
        const tests::FollowedHistory history(host);
        const auto page = static_cast<std::uint64_t>(of_a_page);
        QCOMPARE(months_of(host, "PAY-5", page), std::vector<std::int64_t>{4});
        QCOMPARE(months_of(host, "PAY-2", page), std::vector<std::int64_t>{1});
        QCOMPARE(months_of(host, "PAY-9", page), std::vector<std::int64_t>{});
        QCOMPARE(months_of(host, "by:cem", page), (std::vector<std::int64_t>{4, 3, 2, 1, 0}));
    }

    void rows_of_an_excluded_action_are_not_attributed_to_another() {
        Salaries host(5);
        const tests::FollowedHistory history(host);
        QCOMPARE(months_of(host, "PAY-5", 100, first_month + 4 * month), std::vector<std::int64_t>{});
        QCOMPARE(months_of(host, "PAY-4", 100, first_month + 4 * month), std::vector<std::int64_t>{3});
    }

    void a_replicated_action_is_listed_once() {
        Salaries host(0);
        auto record = std::make_shared<events::Record>();
        record->kind = events::RecordKind::scheduled_over;
        record->idempotency_key = "RENT";
        record->proof_lsn = 7;
        record->parking = std::make_shared<const events::Parking>(events::Parking{"dated", "2023-11-04", events::ParkedEnd::withdrawn, {}});
        record->order = std::make_shared<const events::OperatorNote>(events::OperatorNote{"ana", "paid in cash", "", "withdraw", "", 0});
        for (const char* node : {"B", "T", "A"}) {
            events::Event event;
            event.node = NodeId::of(node);
            event.payload = events::RecordPtr(record);
            host.write(event);
            host.pass(month);
        }
        const tests::FollowedHistory history(host);
        QCOMPARE(months_of(host, "by:ana", 1), std::vector<std::int64_t>{0});
    }
};

INDOUBT_TEST(FileRowsTest);
#include "file_rows_test.moc"
