// SPDX-License-Identifier: GPL-3.0-or-later
// Every filtered list obeys the laws of and, or and not. TransactionFilterTest does the same for XA transactions.
#include "support/filter_laws.h"

#include <QDateTime>
#include "support/test_main.h"
#include "view/filter/account_words.h"
#include "view/filter/event_filter.h"
#include "view/filter/order_filter.h"
#include "view/queries/request_rows.h"

using namespace indoubt;

class FilterLawsTest : public QObject {
    Q_OBJECT
    using Selection = tests::FilterLaws::Selection;
    static constexpr int row_count = 60;

    // `matches(filter, i)` evaluates a parsed filter on the row with that number.
    template <class Parse, class Matches>
    static QString violation(std::vector<std::string> terms, const Parse& parse, const Matches& matches) {
        tests::FilterLaws laws(std::move(terms), [&](const std::string& text) -> base::Result<Selection> {
            auto filter = parse(text);
            if (!filter) return filter.error();
            Selection rows;
            for (int i = 0; i < row_count; ++i) rows.push_back(matches(*filter, i));
            return rows;
        });
        return QString::fromStdString(laws.violation());
    }
    static base::NodeId node(int i) { return base::NodeId::of(i % 2 == 0 ? "A" : "B"); }
    static const char* name(int i) { return i % 3 == 0 ? "Mara Lindholm" : "Velo Atelier"; }
    static events::PaymentPtr payment(int i) {
        events::Payment made;
        made.refs.reference = "S-" + std::to_string(i % 7);
        made.debtor.name = name(i);
        made.by = i % 4 == 0 ? "Ana" : "Ben";
        made.amount = {1000 * i, base::Currency::of("EUR")};
        return std::make_shared<const events::Payment>(made);
    }
    static view::TransactionPtr transaction(int i) {
        auto made = std::make_shared<view::Transaction>();
        made->payment = payment(i);
        made->state = static_cast<view::PaymentState>(i % 8);
        return made;
    }
    static base::Result<view::Filter> parse(const std::string& text) { return view::Filter::parse(text, view::Scope::payments); }
    static view::Transaction scheduled(int i, events::ParkedEnd end) {
        const auto record = [&](events::ParkedEnd with) {
            auto made = std::make_shared<events::Record>();
            made->kind = with == events::ParkedEnd::none ? events::RecordKind::scheduled : events::RecordKind::scheduled_over;
            made->payment = payment(i);
            made->parking = std::make_shared<const events::Parking>(
                events::Parking{"", "2030-01-01", with, {}, i % 2 == 0 ? events::ParkingReason::review : events::ParkingReason::dated});
            return made;
        };
        return *view::request_row({node(i), record(events::ParkedEnd::none), end == events::ParkedEnd::none ? nullptr : record(end)});
    }

  private slots:
    void payments() {
        QCOMPARE(violation(
                     {"state:committed", "state:blocked,aborted", "is:open", "ref:S-1", "amount>300", "Mara"},
                     [](const std::string& text) { return view::Filter::parse(text); },
                     [](const view::Filter& filter, int i) { return filter.matches(*transaction(i), {}); }),
                 QString());
    }

    void the_state_of_an_attempt_accepts_both_vocabularies() {
        const auto matches = [](const char* text, view::PaymentState state, std::int64_t age_s = 0) {
            view::Transaction attempt = *transaction(0);
            attempt.state = state;
            attempt.decision = state == view::PaymentState::committed ? events::Outcome::commit : events::Outcome::none;
            attempt.decision_durable = state == view::PaymentState::committed;
            attempt.begun_hlc = 1;
            view::FilterContext context;
            context.now_hlc = 1 + age_s * 1'000'000'000;
            return view::Filter::parse(text).value().matches(attempt, context);
        };
        using enum view::PaymentState;
        QVERIFY(matches("state:in-progress", in_doubt, 1) && !matches("state:in-progress", in_doubt, 3));
        QVERIFY(matches("state:stuck", in_doubt, 3) && matches("state:stuck", blocked) && !matches("state:stuck", in_doubt, 1));
        QVERIFY(matches("state:paid", committed) && !matches("state:paid", aborted) && matches("state:failed", aborted));
        QVERIFY(matches("state:paid,in-doubt", in_doubt) && !matches("state:paid,in-doubt", preparing));
        QVERIFY(view::Filter::parse("state:forced,damaged").ok());
        QVERIFY(!view::Filter::parse("state:scheduled").ok());  // no attempt has this status
    }

    void scheduled_payments() {
        QCOMPARE(violation({"state:waiting", "state:held", "state:cancelled", "state:withdrawn,started", "status:rejected", "state:refused",
                            "state:expired", "state:scheduled", "node:B", "by:ana", "ref:S-1", "amount>300", "Mara"},
                           &parse,
                           [](const view::Filter& filter, int i) {
                               return filter.matches(scheduled(i, static_cast<events::ParkedEnd>(i % 5)), {});
                           }),
                 QString());
    }

    void a_negated_state_does_not_negate_the_next_term() {
        const auto filter = parse("not state:cancelled ref:S-1").value();
        QVERIFY(filter.matches(scheduled(1, events::ParkedEnd::none), {}));
        QVERIFY(!filter.matches(scheduled(1, events::ParkedEnd::withdrawn), {}));
        QVERIFY(!filter.matches(scheduled(2, events::ParkedEnd::withdrawn), {}));
    }

    void a_payment_without_a_deadline_is_due_on_its_execution_date() {
        view::FilterContext context;
        context.now_hlc = QDateTime::fromString("2029-12-31T12:00:00Z", Qt::ISODate).toMSecsSinceEpoch() * 1'000'000;
        const auto row = scheduled(0, events::ParkedEnd::none);
        QVERIFY(parse("due<13h")->matches(row, context));
        QVERIFY(!parse("due<11h")->matches(row, context));
    }

    void a_name_or_number_that_reads_as_an_expression_is_still_found() {
        view::AccountRow row;
        row.account = "LU289990000000471200";
        row.holder = "Not Just Cakes";
        QVERIFY(view::AccountWords("not just cakes").fit(row));
        QVERIFY(view::AccountWords("-9990").fit(row));
        QVERIFY(!view::AccountWords("not cakes").fit(row));
    }

    void accounts() {
        const auto parse = [](const std::string& text) -> base::Result<view::AccountWords> {
            view::AccountWords words(text, true);
            if (!words.problem().empty()) return base::invalid_argument(words.problem());
            return words;
        };
        const auto matches = [](const view::AccountWords& words, int i) {
            view::AccountRow row;
            row.node = node(i);
            row.account = "K" + std::to_string(i);
            row.holder = name(i);
            row.currency = base::Currency::of("EUR");
            row.posted_minor = 1000 * i;
            row.held_minor = i % 4;
            row.state = static_cast<events::AccountState>(i % 5);
            row.kind = static_cast<events::AccountKind>(i % 7);
            return words.fit(row);
        };
        QCOMPARE(
            violation({"state:frozen", "state:clos", "status:open", "kind:wallet,loan", "node:B", "amount>300", "held", "Mara", "Atelier"},
                      parse, matches),
            QString());
    }

    void positions_and_types() {
        const auto matches = [](const view::RowFilter& filter, int i) {
            return filter.matches({.node = node(i),
                                   .party = name(i),
                                   .type = i % 5 == 0 ? "refund" : "transfer",
                                   .accounts = {i % 4 == 0 ? "fees" : "payer"},
                                   .currency = base::Currency::of("EUR"),
                                   .amount_minor = 1000 * i,
                                   .open = i % 4 != 0,
                                   .stuck = i % 7 == 0});
        };
        const auto parser = [](view::RowsOf rows) {
            return [rows](const std::string& text) { return view::RowFilter::parse(text, rows); };
        };
        QCOMPARE(violation({"is:open", "is:stuck", "node:B", "party:Mara", "amount>300"}, parser(view::RowsOf::positions), matches),
                 QString());
        QCOMPARE(violation({"type:refund", "account:fees", "transfer"}, parser(view::RowsOf::types), matches), QString());
    }

    void operator_actions() {
        const auto matches = [](const view::OrderFilter& filter, int i) {
            view::GivenOrder order;
            order.actor = i % 2 == 0 ? "Ana" : "Ben";
            order.facts.kind = i % 5 == 0 ? events::NoteKind::rejection : events::NoteKind::action;
            return filter.matches(order, [i] { return i % 4 == 0 ? nullptr : transaction(i); }, {});
        };
        QCOMPARE(violation({"by:ana", "is:rejected", "ref:S-1", "amount>300", "Mara"}, &view::OrderFilter::parse, matches), QString());
    }

    void log_events() {
        const auto matches = [](view::EventFilter& filter, int i) {
            events::Event event;
            event.node = node(i);
            event.incarnation = 1;
            event.seq = static_cast<std::uint64_t>(event.hlc = i + 1);
            event.kind = i % 3 == 0 ? events::EventKind::crash : i % 3 == 1 ? events::EventKind::restart : events::EventKind::timer;
            return !filter.select({event}).empty();
        };
        QCOMPARE(violation(
                     {"node:B", "kind:crash", "kind:restart,crash"},
                     [](const std::string& text) { return view::EventFilter::parse(text, {}); }, matches),
                 QString());
    }
};

INDOUBT_TEST(FilterLawsTest);
#include "filter_laws_test.moc"
