// SPDX-License-Identifier: GPL-3.0-or-later
// Whoever quotes a row of a payment file is told who handed it in, and of no other file with the same name.
#include <grpc/grpc.h>

#include <thread>

#include "service/fake_host.h"
#include "service/grpc/handlers.h"
#include "support/test_main.h"

using namespace indoubt;
using base::NodeId;

namespace {

constexpr std::int64_t month = 30 * 86'400 * 1'000'000'000LL, first_month = 1'600'000'000'000'000'000;

// Cem pays salaries.csv every month. Each has one row.
class Salaries : public tests::FakeHost {
  public:
    explicit Salaries(std::int64_t months) {
        for (std::int64_t i = 0; i < months; ++i) {
            const std::int64_t hlc = first_month + i * month;
            m_given.insert(m_given.begin(), given(hlc));
            const auto number = static_cast<std::uint64_t>(i + 1);
            auto& row = past[{NodeId::of("T"), 1, number}] = tests::committed(number, "PAY-" + std::to_string(number));
            for (auto& event : row) event.hlc = event.at_ns = hlc + 1;
            auto record = *row.front().record();
            auto payment = *record.payment;
            payment.refs.file = "salaries.csv";
            payment.by = "cem";
            record.payment = std::make_shared<const events::Payment>(std::move(payment));
            row.front().payload = events::RecordPtr(std::make_shared<events::Record>(std::move(record)));
        }
    }
    Orders orders(const events::Position& before, std::int64_t from_hlc, std::size_t most) override {
        std::this_thread::sleep_for(takes);
        Orders found;
        for (const auto& event : m_given) {
            if (!(events::position(event) < before) || event.hlc < from_hlc) continue;
            found.more = found.events.size() == most;
            if (found.more) break;
            found.events.push_back(event);
        }
        return found;
    }

    std::chrono::milliseconds takes{0};

  private:
    static events::Event given(std::int64_t hlc) {
        auto note = std::make_shared<events::OperatorNote>();
        note->actor = "cem";
        note->action = "pay file";
        note->facts = {.kind = events::NoteKind::action, .action_kind = events::ActionKind::pay_file};
        note->reason = "salaries.csv";
        auto record = std::make_shared<events::Record>();
        record->kind = events::RecordKind::order;
        record->order = std::move(note);
        events::Event event;
        event.node = NodeId::of("T");
        event.hlc = event.at_ns = hlc;
        event.kind = events::EventKind::append;
        event.payload = events::RecordPtr(std::move(record));
        return event;
    }
    std::vector<events::Event> m_given;  // newest first
};

// When the orders were given that the pages name, in months.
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

    void a_row_names_the_order_that_paid_it_on_whatever_page_data() {
        QTest::addColumn<int>("of_a_page");
        for (const int count : {1, 2, 100}) QTest::addRow("pages of %d", count) << count;
    }
    void a_row_names_the_order_that_paid_it_on_whatever_page() {
        QFETCH(int, of_a_page);
        Salaries host(5);
        const auto page = static_cast<std::uint64_t>(of_a_page);
        QCOMPARE(months_of(host, "PAY-5", page), std::vector<std::int64_t>{4});
        QCOMPARE(months_of(host, "PAY-2", page), std::vector<std::int64_t>{1});
        QCOMPARE(months_of(host, "PAY-9", page), std::vector<std::int64_t>{});
        QCOMPARE(months_of(host, "by:cem", page), (std::vector<std::int64_t>{4, 3, 2, 1, 0}));
    }

    void an_order_that_is_not_asked_for_leaves_its_rows_to_no_other() {
        Salaries host(5);
        QCOMPARE(months_of(host, "PAY-5", 100, first_month + 4 * month), std::vector<std::int64_t>{});
        QCOMPARE(months_of(host, "PAY-4", 100, first_month + 4 * month), std::vector<std::int64_t>{3});
    }

    void logs_that_answer_late_are_listed_all_the_same() {
        Salaries host(2);
        host.takes = std::chrono::milliseconds(1600);  // longer than a page may take
        QCOMPARE(months_of(host, "by:cem", 100), (std::vector<std::int64_t>{1, 0}));
    }
};

INDOUBT_TEST(FileRowsTest);
#include "file_rows_test.moc"
