// SPDX-License-Identifier: GPL-3.0-or-later
// The events that the hub keeps for later subscribers stay within the memory limit under changing load.
#include "service/hub/history.h"

#include <random>
#include <utility>

#include "support/test_main.h"

using namespace indoubt;
using operators::History;

namespace {

class Notes {
  public:
    // Every thousandth event belongs to one payment that is stuck.
    static base::Xid xid_of(std::uint64_t seq) { return {base::NodeId::of("T"), 1, seq % 1000 == 0 ? 1 : 2 + seq / 7}; }

    // One batch with the given number of events, each with a text.
    std::vector<operators::BatchPtr> batch(std::uint64_t first, std::size_t count) {
        std::vector<events::Event> list(count);
        std::vector<const events::Event*> pointers;
        for (auto& event : list) {
            auto note = std::make_shared<events::Note>();
            note->text = std::string(60 + m_random() % 200, 'x');
            event.node = base::NodeId::of("A");
            event.incarnation = 1;
            event.seq = ++m_seq;
            event.hlc = event.at_ns = static_cast<std::int64_t>(m_seq);
            event.kind = events::EventKind::note;
            event.xid = xid_of(m_seq);
            event.payload = std::shared_ptr<const events::Note>(std::move(note));
            pointers.push_back(&event);
        }
        return operators::make_batches(first, pointers);
    }

    void add_to(History& history, std::size_t count) {
        constexpr std::size_t state_bytes = 1000;
        for (auto& one : batch(history.next(), count)) history.append(std::move(one));
        if (history.state_due(state_bytes)) history.add_state(std::make_shared<const operators::StateCopy>(), state_bytes);
    }

  private:
    std::mt19937_64 m_random{17};
    std::uint64_t m_seq = 0;
};

}  // namespace

class HistoryRoomTest : public QObject {
    Q_OBJECT

    static constexpr std::size_t bytes_max = 2'000'000;

  private slots:
    void a_rising_load_takes_no_more_than_the_bound() {
        Notes notes;
        History history(1u << 20, bytes_max);
        std::size_t most = 0;
        for (const std::size_t events : {5, 1000})  // a quiet hour, then a busy one
            for (int i = 0; i < (events == 5 ? 3000 : 60); ++i) {
                notes.add_to(history, events);
                most = std::max(most, history.bytes());
            }
        QVERIFY2(most < bytes_max * 3 / 2, qPrintable(QString::number(most)));
        QVERIFY(history.bytes() > bytes_max / 2);
    }

    void the_events_of_a_payment_are_those_that_a_scan_finds() {
        Notes notes;
        History history(1u << 20, bytes_max);
        for (std::size_t round = 0; round < 200; ++round) {
            const History before = history;
            notes.add_to(history, round % 10 == 0 ? 3000 : 1 + round);
            for (const History* searched : {&before, &std::as_const(history)})
                for (const std::uint64_t seq : {std::uint64_t{1000}, searched->first(), searched->first() + 5001, searched->next() - 1}) {
                    std::vector<std::uint64_t> expected, found;
                    for (std::uint64_t one = searched->first() + 1; one <= searched->next(); ++one)
                        if (Notes::xid_of(one) == Notes::xid_of(seq)) expected.push_back(one);
                    for (const events::Event& event : searched->of(Notes::xid_of(seq))) found.push_back(event.seq);
                    QCOMPARE(found, expected);
                }
        }
        QVERIFY(history.first() > 20'000);
    }

    void a_lowered_limit_is_applied() {
        Notes notes;
        History history(1u << 20, bytes_max);
        while (history.first() == 0) notes.add_to(history, 50);
        history.limit(1u << 20, bytes_max / 10);
        QVERIFY2(history.bytes() <= bytes_max * 6 / 10, qPrintable(QString::number(history.bytes())));  // Two states always stay.
        for (int i = 0; i < 100; ++i) notes.add_to(history, 50);
        QVERIFY2(history.bytes() <= bytes_max / 10, qPrintable(QString::number(history.bytes())));
        QVERIFY(history.next() - history.first() > 0);
    }
};

INDOUBT_TEST(HistoryRoomTest);
#include "history_room_test.moc"
