// SPDX-License-Identifier: GPL-3.0-or-later
// What a screen reader is told about the painted widgets.
#include <QAbstractButton>
#include <QSignalSpy>
#include <QtTest>

#include "support/test_main.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/alert_bar.h"
#include "ui/widgets/rail.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/time_bar.h"

using namespace indoubt::console;

class WidgetsAccessibleTest : public QObject {
    Q_OBJECT
    static QAccessibleInterface* of(QWidget& widget) { return QAccessible::queryAccessibleInterface(&widget); }
    // "Watch [Desk] Lab": the visible tabs, with the selected one in brackets.
    static QString tabsOf(QWidget& list) {
        QStringList names;
        for (int i = 0; i < of(list)->childCount(); ++i)
            if (const QAccessibleInterface* tab = of(list)->child(i);
                tab->role() == QAccessible::PageTab && !tab->state().invisible && !tab->state().checkable)
                names << QString(tab->state().selected ? "[%1]" : "%1").arg(tab->text(QAccessible::Name));
        return names.join(u' ');
    }

  private slots:
    void a_description_is_computed_on_request() {
        QWidget widget;
        QVERIFY(of(widget)->role() != QAccessible::Chart);
        int asked = 0;
        widgets::describe(&widget, QAccessible::Chart, [&asked] { return QString::number(++asked); });
        QCOMPARE(of(widget)->role(), QAccessible::Chart);
        QCOMPARE(of(widget)->text(QAccessible::Description), QString("1"));
        QCOMPARE(of(widget)->text(QAccessible::Description), QString("2"));
    }

    void the_rail_is_a_list_of_tabs_that_the_arrow_keys_open() {
        widgets::Rail rail;
        for (const char* name : {"Watch", "Desk", "Lab", "Admin"}) rail.addItem(QString(name).toLower(), theme::Glyph::Watch, name);
        rail.setItemVisible("lab", false);
        rail.show();
        QVERIFY(QTest::qWaitForWindowActive(&rail));
        rail.setCurrent("desk");
        QCOMPARE(of(rail)->role(), QAccessible::PageTabList);
        QCOMPARE(tabsOf(rail), QString("Watch [Desk] Admin"));
        QSignalSpy chosen(&rail, &widgets::Rail::chosen);
        rail.findChild<QWidget*>("rail.desk")->setFocus();
        QTest::keyClick(rail.focusWidget(), Qt::Key_Down);
        QCOMPARE(tabsOf(rail), QString("Watch Desk [Admin]"));
        QTest::keyClick(rail.focusWidget(), Qt::Key_Up);
        of(rail)->child(0)->actionInterface()->doAction(QAccessibleActionInterface::pressAction());
        QCOMPARE(QList<QVariantList>(chosen), (QList<QVariantList>{{"admin"}, {"desk"}, {"watch"}}));
    }

    void a_tab_list_has_its_own_name() {
        widgets::SegmentedControl pages({"Events", "Hidden", "Audit"});
        pages.setAccessibleName("Log pages");
        pages.setLabel(1, {});
        pages.show();
        QCOMPARE(of(pages)->text(QAccessible::Name), QString("Log pages"));
        QAccessibleInterface* audit = of(pages)->child(2);
        audit->actionInterface()->doAction(QAccessibleActionInterface::pressAction());
        QCOMPARE(tabsOf(pages), QString("Events [Audit]"));
        QCOMPARE(audit->parent()->indexOfChild(audit), 2);
    }

    void the_bars_say_what_they_show() {
        widgets::TimeBar time;
        time.setPast("12:05:15");
        time.setRange("15 min");
        time.setMarks({{0.5, theme::Glyph::Crash, "T crashed 12:04:31"}});
        QCOMPARE(of(time)->role(), QAccessible::ToolBar);
        QCOMPARE(of(time)->text(QAccessible::Description), QString("PAST 12:05:15, read-only\nTime range: 15 min\nT crashed 12:04:31"));
        widgets::AlertBar alert;
        alert.setText("Connection lost.", "Actions are disabled.", "reconnecting");
        QCOMPARE(of(alert)->role(), QAccessible::AlertMessage);
        QCOMPARE(of(alert)->text(QAccessible::Description), QString("Connection lost. Actions are disabled. reconnecting"));
    }
};

INDOUBT_TEST(WidgetsAccessibleTest);
#include "widgets_accessible_test.moc"
