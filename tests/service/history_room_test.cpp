// SPDX-License-Identifier: GPL-3.0-or-later
// The events that the hub keeps for later subscribers stay within the memory limit under changing load.
#include "service/hub/history.h"

#include <random>

#include "support/test_main.h"

using namespace indoubt;
using operators::History;

namespace {

class Notes {
  public:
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
            event.payload = std::shared_ptr<const events::Note>(std::move(note));
            pointers.push_back(&event);
        }
        return operators::make_batches(first, pointers);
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
                for (auto& batch : notes.batch(history.next(), events)) history.append(std::move(batch));
                history.make_room(false);
                most = std::max(most, history.bytes());
            }
        QVERIFY2(most < bytes_max * 3 / 2, qPrintable(QString::number(most)));
        QVERIFY(history.bytes() > bytes_max / 2);
    }

    void a_lowered_limit_is_applied_without_new_events() {
        Notes notes;
        History history(1u << 20, bytes_max);
        while (!history.over())
            for (auto& batch : notes.batch(history.next(), 50)) history.append(std::move(batch));
        history.limit(1u << 20, bytes_max / 10);
        for (int i = 0; i < 1000; ++i) history.make_room(true);
        QVERIFY2(history.bytes() <= bytes_max / 10, qPrintable(QString::number(history.bytes())));
        QVERIFY(history.next() - history.first() > 0);
    }
};

INDOUBT_TEST(HistoryRoomTest);
#include "history_room_test.moc"
