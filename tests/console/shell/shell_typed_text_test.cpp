// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// Payers, accounts, references, users and a cluster have names that could be interpreted as markup, control codes or formulas. Every view,
// dialog, tooltip and export shows them literally. With INDOUBT_SHOTS the screenshots are kept.
#include <QClipboard>
#include <QHeaderView>
#include <QMenu>
#include <QPushButton>
#include <QTextDocumentFragment>
#include <QToolTip>
#include <QXmlStreamReader>

#include "console/places/imports/pay_files.h"
#include "payments/files/letters.h"
#include "places/timeline/timeline_panel.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/export_dialog.h"
#include "ui/widgets/typed_text.h"

using namespace indoubt;

namespace {

const QString payer = QStringLiteral("<u>Ana</u> <img src=x> & Co %1 %2 \x1b[2K\u202egnp"),
              payerShown = QStringLiteral("<u>Ana</u> <img src=x> & Co %1 %2 ␛[2K<U+202E>gnp"),
              payee = QStringLiteral("=HYPERLINK(\"x\",\"y\")"), heading = QStringLiteral("<h1>big</h1> &amp; 50%2"),
              person = QStringLiteral("<i>Ben</i> & Eve"), wildCluster = QStringLiteral("<u>Rhein</u> & [*] %3"),
              holder = QStringLiteral("<i>Cy</i> & Di %1");

// Whether rich text contains the tags of the test's names. The console uses other tags.
bool isMarked(const QString& html) {
    static const QRegularExpression marks(QStringLiteral("<(u|img|h1|i)\\b"));
    return html.contains(marks);
}

// Whether the text contains an escape or a bidirectional override. The console itself puts tabs and line breaks on labels.
bool steers(const QString& text) { return text.contains(QChar(0x1b)) || text.contains(QChar(0x202e)); }

// The visible texts that would be interpreted instead of shown literally, as "QLabel 'x': ...".
QStringList obeyed(QWidget& top) {
    QStringList found;
    static const QRegularExpression key(QStringLiteral("(?<!&)& "));  // from a name; the console's own mnemonics are followed by a letter
    for (auto* widget : top.findChildren<QWidget*>()) {
        if (!widget->isVisible()) continue;
        const QString where = QStringLiteral("%1 '%2': ").arg(QLatin1String(widget->metaObject()->className()), widget->objectName());
        if (const auto* label = qobject_cast<QLabel*>(widget)) {
            const bool rich = label->textFormat() == Qt::RichText;
            if (rich ? isMarked(label->text()) : label->textFormat() != Qt::PlainText && Qt::mightBeRichText(label->text()))
                found << where + label->text();
            if (steers(label->text())) found << where + label->text();
            if (label->buddy() && label->text().contains(key)) found << where + label->text();
        }
        // These widgets paint their text literally.
        const auto* button = qobject_cast<QAbstractButton*>(widget);
        if (button && !qobject_cast<const console::widgets::Chip*>(button) && button->text().contains(key)) found << where + button->text();
        if (steers(widget->toolTip()) || steers(widget->accessibleName()) || (button && steers(button->text())))
            found << where + widget->toolTip();
        if (Qt::mightBeRichText(widget->toolTip())) {
            QToolTip::showText({20, 20}, widget->toolTip(), widget);
            for (auto* tip : QApplication::topLevelWidgets())
                if (const auto* label = qobject_cast<QLabel*>(tip);
                    label && tip->isVisible() && tip->inherits("QTipLabel") && label->textFormat() != Qt::PlainText)
                    found << where + QStringLiteral("tool tip ") + label->text();
            QToolTip::hideText();
        }
    }
    return found;
}

// All text in the widget, as one string.
QString readable(QWidget& top) {
    QStringList texts;
    for (auto* widget : top.findChildren<QWidget*>()) {
        if (!widget->isVisible()) continue;
        if (const auto* label = qobject_cast<QLabel*>(widget))
            texts << (label->textFormat() == Qt::RichText ? QTextDocumentFragment::fromHtml(label->text()).toPlainText() : label->text());
        if (const auto* elided = qobject_cast<console::widgets::ElidedLabel*>(widget)) texts << elided->text();
        if (const auto* table = qobject_cast<QTableView*>(widget))
            for (int row = 0; row < std::min(table->model()->rowCount(), 200); ++row)
                for (int column = 0; column < table->model()->columnCount(); ++column)
                    texts << table->model()->index(row, column).data().toString();
    }
    return console::widgets::withoutIsolates(texts.join(u'\n'));
}

QList<QStringList> rowsOfCsv(const QString& text) {
    QList<QStringList> rows{{QString()}};
    bool quoted = false;
    for (qsizetype i = 0; i < text.size(); ++i) {
        if (text[i] == u'"') {
            if (quoted && i + 1 < text.size() && text[i + 1] == u'"')
                rows.last().last() += text[i++];
            else
                quoted = !quoted;
        } else if (!quoted && text[i] == u'\r')
            continue;
        else if (!quoted && text[i] == u',')
            rows.last() << QString();
        else if (!quoted && text[i] == u'\n')
            rows << QStringList{QString()};
        else
            rows.last().last() += text[i];
    }
    rows.removeLast();
    return rows;
}

// The cells of a row copied with Ctrl+C, as a spreadsheet parses them.
QStringList cellsOfCopy(const QString& text) {
    QStringList cells = text.split(u'\t');
    for (QString& cell : cells)
        if (cell.startsWith(u'"')) cell = cell.mid(1, cell.size() - 2).replace(QStringLiteral("\"\""), QStringLiteral("\""));
    return cells;
}

bool isFormula(const QString& cell) {
    static const QRegularExpression formula(QStringLiteral("^([=@]|[+-](?![0-9][0-9.,: ]*[A-Za-zµ%]{0,3}$).)"));
    return formula.match(cell).hasMatch();
}

QString typedIn(const QString& cell) {
    const std::string written = cell.toStdString();
    return QString::fromStdString(std::string(workload::typed_in_cell(written)));
}

// Compares the rows that a table copies with those that it shows.
QStringList misread(const console::widgets::DataTable& table) {
    constexpr int most = 500;
    QStringList wrong;
    static const QRegularExpression age(QStringLiteral("^[0-9.]+ (ms|s)$")), breaks(QStringLiteral("[\\t\\r\\n]+"));  // ages grow meanwhile
    for (int row = 0; row < std::min(most, table.model()->rowCount()); ++row) {
        const QStringList copied = cellsOfCopy(table.rowText(row));
        qsizetype at = 0;
        for (int visual = 0; visual < table.horizontalHeader()->count(); ++visual) {
            const int column = table.horizontalHeader()->logicalIndex(visual);
            if (table.isColumnHidden(column)) continue;
            const QString cell = copied.value(at++),
                          shown = console::widgets::withoutIsolates(table.model()->index(row, column).data().toString())
                                      .replace(breaks, QStringLiteral(" "));
            if (age.match(cell).hasMatch() && age.match(shown).hasMatch()) continue;
            if (isFormula(cell)) wrong << QStringLiteral("a formula: ") + cell;
            if (steers(cell) || typedIn(cell) != shown) wrong << QStringLiteral("%1 for %2").arg(cell, shown);
        }
        at += table.model()->index(row, 0).data(console::widgets::CopyRole).toStringList().size();
        if (at != copied.size()) wrong << QStringLiteral("%1 cells for %2: ").arg(copied.size()).arg(at) + table.rowText(row);
    }
    return wrong;
}

events::Payment wildPayment(const std::string& key) {
    auto payment = tests::story_payment(key);
    payment.debtor.name = payer.toStdString();
    payment.creditor.name = payee.toStdString();
    payment.refs.reference = heading.toStdString() + " " + key;
    payment.refs.end_to_end_id = "<i>" + key + "</i>&";
    return payment;
}

}  // namespace

class ShellTypedTextTest : public QObject {
    Q_OBJECT

    static QStringList wrongIn(QWidget& window, const QString& where) {
        QStringList wrong;
        for (const QString& one : obeyed(window)) wrong << where + QStringLiteral(": ") + one;
        for (const auto* table : window.findChildren<console::widgets::DataTable*>())
            if (table->isVisible())
                for (const QString& one : misread(*table)) wrong << QStringLiteral("%1, %2: %3").arg(where, table->objectName(), one);
        return wrong;
    }

  private slots:
    void every_view_dialog_and_export_shows_names_literally() {
        tests::ConsoleUnderTest console(false, console::theme::ThemeChoice::Light, {1440, 900}, "2pc-pa", wildCluster);
        QVERIFY(console.untilLive());
        console.context().session->setPerson(person, console::feed::Role::Owner);
        auto& client = console.client();
        const events::AccountLine account{"77 & <b>1</b>", holder.toStdString(), base::Currency::of("EUR"), 100'000};
        const auto opened = client.open_accounts(base::NodeId::of("A"), {account}, person.toStdString());
        QVERIFY2(opened.ok(), opened.ok() ? "" : opened.error().message.c_str());
        const auto paid = client.submit(wildPayment("W-1"), std::nullopt, client::Wait::applied);
        QVERIFY2(paid.ok(), paid.ok() ? "" : paid.error().message.c_str());
        auto later = wildPayment("W-3");
        later.execution_date = QDate::currentDate().addDays(9).toString(Qt::ISODate).toStdString();
        QVERIFY(client.submit(later, std::nullopt, client::Wait::none).ok());
        QVERIFY(client.add_fault("crash before force COMMIT at T", person.toStdString()).ok());
        const auto stuck = client.submit(wildPayment("W-2"), std::nullopt, client::Wait::none);
        QVERIFY(stuck.ok());
        QVERIFY(console.until(stuck->xid, [](const view::Transaction& t) { return t.state == view::PaymentState::blocked; }));
        client::OrderRequest note;
        note.xid = paid->xid;
        note.action = client::Action::note;
        note.actor = person.toStdString();
        note.reason = payer.toStdString();
        note.ticket = "=1+1";
        note.idempotency_key = "note-1";
        QVERIFY(client.order(note).ok());
        QVERIFY(console.window().windowTitle().contains(QStringLiteral("[*][*]")));

        QStringList wrong;
        for (const auto& xid : {stuck->xid, paid->xid}) {
            for (const char* place : {"watch", "desk", "timeline", "log", "money", "lab", "admin"}) {
                console.context().navigator->openPayment(QString::fromLatin1(place), xid);
                QTRY_COMPARE(console.window().places()->current(), QString::fromLatin1(place));
                console.context().selection->selectAccount(base::NodeId::of("A"), QString::fromStdString(account.account));
                QTest::qWait(600);
                const QString where = QStringLiteral("%1 of the %2 one")
                                          .arg(QLatin1String(place), xid == paid->xid ? QStringLiteral("paid") : QStringLiteral("stuck"));
                const QString wanted = QLatin1String(place) == QLatin1String("money") ? holder : heading;
                const auto shown = [&] { return readable(console.window()).contains(wanted); };  // lists wait for the service
                if (!QStringList{"lab", "admin"}.contains(place) && !QTest::qWaitFor(shown, tests::wait_limit_ms))
                    wrong << where + QStringLiteral(" does not show ") + wanted;
                wrong << wrongIn(console.window(), where);
                tests::keepPicture(console.window().grab().toImage(),
                                   QStringLiteral("typed-%1-%2")
                                       .arg(QLatin1String(place), xid == paid->xid ? QStringLiteral("paid") : QStringLiteral("stuck")));
            }
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(u'\n' + wrong.join(u'\n')));
        theDialogsOf(console, stuck->xid);
        theExportsOf(console, paid->xid);
        theListsOf(console);
    }

    void interpreted_text_is_detected() {
        QWidget top;
        auto* label = new QLabel(&top);
        auto* button = new QPushButton(&top);
        top.show();
        QCOMPARE(obeyed(top), QStringList());
        label->setTextFormat(Qt::AutoText);
        label->setText(QStringLiteral("<u>Ana</u>"));
        QCOMPARE(obeyed(top).size(), 1);
        label->setTextFormat(Qt::RichText);
        QCOMPARE(obeyed(top).size(), 1);
        button->setText(QStringLiteral("A & B"));
        QCOMPARE(obeyed(top).size(), 2);
        label->setTextFormat(Qt::PlainText);
        QCOMPARE(obeyed(top).size(), 1);
        label->setText(QStringLiteral("a\x1b[2K"));
        QCOMPARE(obeyed(top).size(), 2);
    }

  private:
    void theDialogsOf(tests::ConsoleUnderTest& console, const base::Xid& stuck) {
        console.context().navigator->openPayment(QStringLiteral("desk"), stuck);
        const auto look = [&](const QString& name, const QString& wanted) {
            QWidget* dialog = nullptr;
            QTRY_VERIFY2((dialog = console.find<QWidget>(name)) != nullptr, qPrintable(name));
            QTRY_VERIFY2(readable(*dialog).contains(wanted), qPrintable(name + u'\n' + readable(*dialog)));
            const QStringList wrong = wrongIn(*dialog, name);
            QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
            tests::keepPicture(dialog->grab().toImage(), QStringLiteral("typed-") + name);
            dialog->close();
            QTRY_VERIFY(console.find<QWidget>(name) == nullptr);
        };
        QVERIFY(console.press(QStringLiteral("note")));
        look(QStringLiteral("noteDialog"), heading);
        console.context().navigator->run(QStringLiteral("payment.new"));
        look(QStringLiteral("newPayment"), {});
        // The menu of forced outcomes runs its own event loop.
        QTimer chooser;
        connect(&chooser, &QTimer::timeout, this, [&] {
            if (auto* menu = console.find<QMenu>(QStringLiteral("forceMenu"))) {
                chooser.stop();
                menu->actions().constFirst()->trigger();
                menu->close();
            }
        });
        chooser.start(50);
        QVERIFY(console.press(QStringLiteral("forceLink")));
        look(QStringLiteral("forceDialog"), heading);

        console.context().navigator->run(QStringLiteral("money.parked"));
        QTRY_VERIFY(console.find<QTableView>(QStringLiteral("parkedTable")) && console.rows(QStringLiteral("parkedTable")).size() == 2);
        QTRY_VERIFY2(readable(console.window()).contains(payerShown), qPrintable(readable(console.window())));
        const QStringList scheduled = wrongIn(console.window(), QStringLiteral("parked payments"));
        QVERIFY2(scheduled.isEmpty(), qPrintable(scheduled.join(u'\n')));
        console.find<QTableView>(QStringLiteral("parkedTable"))
            ->setCurrentIndex(console.find<QTableView>(QStringLiteral("parkedTable"))->model()->index(1, 1));
        QVERIFY(console.press(QStringLiteral("parked.withdraw")));
        look(QStringLiteral("withdrawDialog"), {});

        tests::PaymentFiles files;
        const QString name = QStringLiteral("<u>wages<u> & [*].csv");
        const QString path = files.write(
            name, QStringLiteral(
                      "end_to_end_id,reference,debtor_account,creditor_name,creditor_account,amount,currency\nE-1,%1,%2,%3,%4,1.00,EUR\n")
                      .arg(heading, QLatin1String(tests::maras_account), QStringLiteral("<u>Eve</u> & Co"), QLatin1String(tests::velo))
                      .toUtf8());
        QVERIFY(tests::dropOn(console.window(), {QUrl::fromLocalFile(path)}));
        QTRY_VERIFY_WITH_TIMEOUT(console.find<QAbstractButton>(QStringLiteral("file.pay")) != nullptr, 30000);
        QTRY_VERIFY2(readable(console.window()).contains(heading), qPrintable(readable(console.window())));
        const QStringList wrong = wrongIn(console.window(), QStringLiteral("payment file"));
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
        tests::keepPicture(console.window().grab().toImage(), QStringLiteral("typed-file"));
        QVERIFY(console.press(QStringLiteral("file.close")));
    }

    // The CSV export of each list contains no formulas and keeps typed text unchanged.
    void theListsOf(tests::ConsoleUnderTest& console) {
        QTemporaryDir directory;
        const auto save = [&](const char* list, const std::function<bool()>& ask, const QStringList& wanted) {
            console::widgets::ExportDialog* dialog = nullptr;
            QVERIFY2(ask(), list);
            QTRY_VERIFY2((dialog = console.find<console::widgets::ExportDialog>(QStringLiteral("exportDialog"))) != nullptr, list);
            const QString path = directory.filePath(QLatin1String(list) + QStringLiteral(".csv"));
            emit dialog->chosen(path);
            dialog->reject();
            QTRY_VERIFY2_WITH_TIMEOUT(QFile::exists(path), list, 60'000);
            QFile file(path);
            QVERIFY(file.open(QIODevice::ReadOnly));
            const auto rows = rowsOfCsv(QString::fromUtf8(file.readAll()));
            QStringList cells;
            for (const QStringList& row : rows) {
                QCOMPARE(row.size(), rows.constFirst().size());
                for (const QString& cell : row) {
                    QVERIFY2(!isFormula(cell), qPrintable(QLatin1String(list) + QStringLiteral(": ") + cell));
                    cells << typedIn(cell);
                }
            }
            for (const QString& one : wanted)
                QVERIFY2(cells.contains(one),
                         qPrintable(QLatin1String(list) + QStringLiteral(" has no ") + one + u'\n' + cells.join(u'\n')));
        };
        const auto behind = [&](const char* command, const char* button) {
            return [&console, command, button] {
                console.context().navigator->run(QLatin1String(command));
                return console.press(QLatin1String(button));
            };
        };
        const QString reference = heading + QStringLiteral(" W-1");
        const auto command = [&](const char* place, const char* name) {
            return [&console, place, name] {
                console.context().navigator->open(QLatin1String(place));
                console.context().navigator->run(QLatin1String(name));
                return true;
            };
        };
        console.context().navigator->openFiltered(QStringLiteral("watch"), {});  // Only a list that is shown can be exported.
        save("payments", command("watch", "payments.export"), {payer, payee, reference});
        save("events", command("log", "log.export"), {reference});
        save("accounts", behind("money.customer", "accounts.export"), {holder});
        save("audit", behind("log.audit", "audit.export"), {person, payerShown, QStringLiteral("=1+1")});
    }

    void theExportsOf(tests::ConsoleUnderTest& console, const base::Xid& paid) {
        console.context().navigator->openPayment(QStringLiteral("timeline"), paid);
        QTRY_COMPARE(console.window().places()->current(), QStringLiteral("timeline"));
        QTRY_VERIFY(readable(console.window()).contains(heading + QStringLiteral(" W-1")));
        console.context().navigator->run(QStringLiteral("copy.ticket"));
        QVERIFY2(QGuiApplication::clipboard()->text().contains(heading) && QGuiApplication::clipboard()->text().contains(payerShown),
                 qPrintable(QGuiApplication::clipboard()->text()));

        console::timeline::TimelinePanel* panel = nullptr;
        for (auto* one : console.window().findChildren<console::timeline::TimelinePanel*>())
            if (one->isVisible()) panel = one;
        QVERIFY(panel);
        QTemporaryDir directory;
        for (const char* kind : {"svg", "pdf", "csv"})
            panel->exportTo(directory.filePath(QStringLiteral("picture.") + QLatin1String(kind)));
        QFile picture(directory.filePath(QStringLiteral("picture.svg"))), document(directory.filePath(QStringLiteral("picture.pdf"))),
            table(directory.filePath(QStringLiteral("picture.csv")));
        QVERIFY(picture.open(QIODevice::ReadOnly) && document.open(QIODevice::ReadOnly) && table.open(QIODevice::ReadOnly));
        QXmlStreamReader xml(&picture);
        QString drawn;
        while (!xml.atEnd())
            if (xml.readNext() == QXmlStreamReader::Characters) drawn += xml.text();
        QVERIFY2(!xml.hasError(), qPrintable(xml.errorString()));
        QVERIFY2(drawn.contains(heading), qPrintable(drawn));
        QVERIFY(document.readAll().startsWith("%PDF"));
        for (const auto& row : rowsOfCsv(QString::fromUtf8(table.readAll())))
            for (const QString& cell : row) QVERIFY2(!cell.startsWith(u'='), qPrintable(cell));
    }
};

INDOUBT_TEST(ShellTypedTextTest);
#include "shell_typed_text_test.moc"
