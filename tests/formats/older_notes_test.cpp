// SPDX-License-Identifier: GPL-3.0-or-later
// The notes that the last release without typed facts wrote (formats/6/notes): each is recognised, and nothing in it is lost.
#include <QTemporaryDir>
#include <map>

#include "events/notes.h"
#include "formats/unpack.h"
#include "storage/tables/log_reader.h"
#include "support/test_main.h"
#include "wire/codec_parts.h"

using namespace indoubt;

class OlderNotesTest : public QObject {
    Q_OBJECT
  private slots:
    void every_note_converts_to_its_kind_data() {
        QTest::addColumn<QString>("cluster");
        QTest::addColumn<QString>("expected");
        QTest::newRow("approvals") << "approvals"
                                   << "action 11, alert 1, approval 1, approver 2, claim 5, decline 1, expiry 1, informed 5, rejection 6, "
                                      "release 2, remark 5, request 6, take-over 1, withdrawal 1";
        QTest::newRow("operations") << "operations"
                                    << "action 91, alert 6";
        QTest::newRow("rejections") << "rejections"
                                    << "action 1, numbered 2, rejection 102";
        QTest::newRow("xa") << "xa"
                            << "action 17, claim 1, rejection 1, remark 3";
    }
    void every_note_converts_to_its_kind() {
        QFETCH(QString, cluster);
        QFETCH(QString, expected);
        constexpr const char* kinds[] = {"none",     "action",  "remark",     "claim",  "release",   "request",
                                         "approval", "decline", "withdrawal", "expiry", "rejection", "alert"};
        const QTemporaryDir directory;
        const QString data = tests::unpack_cluster("6/notes", cluster, directory.path());
        QVERIFY(!data.isEmpty());
        std::map<QString, int> counts;
        for (const QFileInfo& file : QDir(data).entryInfoList({"*.db"})) {
            auto reader = storage::LogReader::open(file.filePath().toStdString(), storage::LogReader::Beside::the_node);
            QVERIFY(reader.ok());
            const auto records = reader->read(1, 1000);
            QVERIFY(records.ok());
            for (const events::Event& event : *records) {
                if (!event.record()->order) continue;
                const events::OperatorNote& note = *event.record()->order;
                const events::NoteFacts& facts = note.facts;
                QVERIFY(facts.inferred);
                ++counts[kinds[static_cast<int>(facts.kind)]];
                if (!facts.approved_by.empty()) ++counts["approver"];
                if (!facts.informed.empty()) ++counts["informed"];
                if (facts.rejection.number != 0) ++counts["numbered"];
                if (facts.kind == events::NoteKind::claim && !facts.previous_owner.empty()) ++counts["take-over"];
                // Today's renderer makes the released sentences from these facts.
                events::OperatorNote rendered = note;
                rendered.reason.clear();
                rendered = events::with_facts(rendered, facts);
                rendered.facts = facts;  // inferred, so neither they nor the ids are encoded
                QCOMPARE(wire::encode_part(rendered), wire::encode_part(note));
            }
        }
        QStringList found;
        for (const auto& [name, count] : counts) found << name + " " + QString::number(count);
        QCOMPARE(found.join(", "), expected);
    }
};

INDOUBT_TEST(OlderNotesTest);
#include "older_notes_test.moc"
