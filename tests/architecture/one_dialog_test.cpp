// SPDX-License-Identifier: GPL-3.0-or-later
// Every dialog of the console is a DialogFrame or a file chooser.
#include <QRegularExpression>
#include <QtTest>

#include "architecture/source_tree.h"
#include "support/paths.h"
#include "support/test_main.h"

using namespace indoubt::tests::architecture;

namespace {

QStringList dialogs_outside_the_frame(const QVector<SourceFile>& tree) {
    const QRegularExpression other(
        R"(.*(\bQ(MessageBox|InputDialog|DialogButtonBox|ProgressDialog|ColorDialog|FontDialog|ErrorMessage|Wizard)\b)"
        R"(|(\b(public|protected|private|new) |\b(class|struct) \w+( final)? : |make_\w+<)QDialog\b|\bQDialog \w+ ?[({;=]).*)");
    QStringList wrong;
    for (const SourceFile& file : tree)
        if (file.path.startsWith("app/console/") && file.path != "app/console/ui/widgets/dialog_frame.h" && file.lines.indexOf(other) >= 0)
            wrong << file.path;
    return wrong;
}

}  // namespace

class OneDialogTest : public QObject {
    Q_OBJECT
  private slots:
    void every_dialog_is_in_the_frame() {
        QCOMPARE(dialogs_outside_the_frame(read_tree(indoubt::tests::in_source({}))).join(' '), QString());
    }

    void the_rule_can_fail() {
        const auto rejects = [](const char* line) { return !dialogs_outside_the_frame({{"app/console/x.cpp", {line}}}).isEmpty(); };
        for (const char* line : {"QMessageBox::warning(this, a, b);", "#include <QInputDialog>", "new QDialogButtonBox(this);",
                                 "new QProgressDialog;", "class Mine : public QDialog {", "struct Mine : QDialog {",
                                 "auto* dialog = new QDialog(parent);", "QDialog dialog(this);", "std::make_unique<QDialog>();"})
            QVERIFY2(rejects(line), line);
        for (const char* line : {"class Mine : public QFileDialog {", "connect(dialog, &QDialog::accepted, this, then);",
                                 "void keepOnScreen(QDialog* dialog);", "class QDialog;"})
            QVERIFY2(!rejects(line), line);
    }
};

INDOUBT_TEST(OneDialogTest);
#include "one_dialog_test.moc"
