// SPDX-License-Identifier: GPL-3.0-or-later
// Who may include whom: the arrows that CMake links and the layers that it declares against every #include there is.
#include <QRegularExpression>

#include "architecture/source_tree.h"
#include "support/test_main.h"
#include "support/paths.h"

using namespace indoubt::tests::architecture;

namespace {

QString at(const SourceFile& file, const Include& include, const QString& why) {
    return QString("%1:%2 includes %3: %4").arg(file.path).arg(include.line).arg(include.target, why);
}

// The position of the file's sub-folder among the layers, or -1. Files of the folder itself come after all layers.
qsizetype layer_of(const Library& library, const QString& path) {
    const QString inside = path.mid(library.folder.size() + 1);
    return library.layers.isEmpty() || !inside.contains('/') ? library.layers.size() : library.layers.indexOf(inside.section('/', 0, 0));
}

QStringList include_violations(const QVector<SourceFile>& tree, const Graph& graph) {
    QStringList wrong;
    for (const SourceFile& file : tree) {
        if (!file.path.contains(QRegularExpression("^(backend|app)/.*\\.(h|cpp)$"))) continue;
        const Library* const from = graph.owner(file.path);
        if (!from || layer_of(*from, file.path) < 0) {
            wrong << file.path + ": no CMakeLists.txt declares its folder";
            continue;
        }
        const QSet<QString> allowed = graph.reachable(from->name);
        for (const Include& include : includes_of(file)) {
            if (include.angled || include.target.endsWith(".pb.h") || include.target.endsWith(".moc")) continue;
            const Library* to = nullptr;
            QString path;
            for (const char* root : {"backend/", "app/console/", "app/"})
                if (!to) to = graph.owner(path = root + include.target);
            if (!to || include.target.contains(".."))
                wrong << at(file, include, "write the path from backend/, app/ or app/console/");
            else if (!allowed.contains(to->name))
                wrong << at(file, include, QString("no arrow from %1 to %2").arg(from->name, to->name));
            else if (to == from && layer_of(*to, path) > layer_of(*from, file.path))
                wrong << at(file, include, "it belongs to a higher layer of " + from->name);
        }
    }
    return wrong;
}

// A foreign header and the folders that alone may see it.
struct Fence {
    const char* header;   // regular expression over the include
    const char* allowed;  // regular expression over the path
    const char* why;
};
const Fence kFences[] = {
    {"qcustomplot", "^app/console/ui/plots/", "only ui/plots sees QCustomPlot, behind its facade"},
    {"\\.grpc\\.pb\\.h$|^grpc", "^(backend/(net/transport|accounts/remote|service|client/api|cluster)/|backend/net/(etcd/client|http/connect)\\.cpp$|tests/)",
     "gRPC stays in net/transport, the etcd client, the HTTP relay, accounts/remote, service, client/api and cluster"},
    {"\\.pb\\.h$", "^(backend/(wire|net/transport|net/etcd|net/http|accounts/remote|service|client/api|verify/simulation|lessons/course)/|backend/alerts/rules/codec\\.|tests/)",
     "generated code stays behind wire and the services"},
    {"\\.pb\\.h$", "\\.cpp$|^backend/(wire|net/transport|service|client/api)/(?!operator_client\\.h)|^backend/alerts/rules/codec\\.h$|^tests/",
     "a public header shows no generated type"},
    {"\\.pb\\.h$|^grpc|^google/|^net/transport/|^wire/by_fields\\.h$|^alerts/rules/codec\\.h$", "^(?!backend/service/)|^backend/service/(convert|grpc)/",
     "the service's logic works on plain values; protobuf and gRPC stay in service/convert and service/grpc"},
    {"^sqlite3\\.h$", "^(backend/storage/|tests/)", "only storage speaks SQLite"},
    {"^zstd\\.h$", "^backend/storage/", "only storage packs what it keeps"},
    {"^utf8proc", "^backend/base/(charset|shown_text|spelling)\\.cpp$", "when two texts are the same, and how wide one is, are each said in one place"},
    {"^zip\\.h$", "^(backend/payments/workbook/archive\\.cpp$|tests/fuzz/)", "zip archives are unpacked in one place, which enforces the limits"},
    {"^pugixml", "^(backend/(payments/(files|camt|workbook)|client/import)/|tests/)", "XML is read and written only for payment files and statements"},
    {"^absl/", "^(backend/(base/(encoding|shell_command|strings|time_text|time_zone)\\.cpp$|net/(transport|http)/|engine/runtime/keys\\.h$)|packaging/cmake/.*_precompiled\\.h$)", "absl is what gRPC brings: it stays in transport, behind the text and time functions of base, and in the one table of runtime whose speed rests on it"},
    {"^openssl/", "^(backend/(net/security/|messaging/brokers/amqp_connection\\.cpp$|engine/runtime/digest\\.cpp$)|tests/)", "secrets are made and compared in security, and a payment's digest in one file of runtime"},
    {"^CLI/|^spdlog/", "^app/(arguments|cli|daemon)/", "options and log lines belong to the programs"},
    {"^nlohmann/", "^(app/(cli|daemon)/|backend/(alerts/rules/(book|notified_channels)|alerts/channels/message|messaging/brokers/amqp_sink|net/hosts/cluster_json|net/http/(connect|json_request|openapi|plain_json)|client/api/(contexts|sharing)|service/grpc/enqueue|messaging/subscriptions/file|xa/databases/(attached|log_records))\\.cpp$)",
     "JSON belongs to the programs, the cluster file, saved connections, invitations, the files of alert rules and of attached databases, Atomikos 4 logs, and what a webhook or broker gets"},
    {"^curl/|^systemd/|^httplib", "^(backend/(alerts/channels/|xa/databases/address\\.cpp$)|tests/alerts/channels/)", "only alerts/channels sends HTTP requests; a URI is read like any other"},
    {"^net/transport/channel\\.h$|^grpcpp/", "^(?!backend/net/http/)", "an HTTP request enters the service directly, not through a second call"},
    {"^boost/", "^backend/net/http/(server\\.cpp|connection\\.(h|cpp)|request_reader\\.cpp)$", "there is one HTTP server, and no other event loop"},
    {"^libpq|^mysql", "^(backend/xa/databases/|tests/bench/)", "databases are spoken to in one folder"},
    {"^amqp|^rabbitmq-c/|^librdkafka/|^hiredis", "^backend/messaging/brokers/", "only the brokers library uses the clients of message brokers"},
    {"^Q[A-Z]|^Qt|^q(?!rencode)[a-z]+\\.h$", "^(app/console/|tests/|packaging/cmake/)", "Qt belongs to the console and the tests"},
};

QStringList fence_violations(const QVector<SourceFile>& tree) {
    QStringList wrong;
    QHash<const Fence*, QRegularExpression> headers;
    for (const Fence& fence : kFences) headers[&fence].setPattern(fence.header);
    for (const SourceFile& file : tree) {
        if (!file.path.endsWith(".h") && !file.path.endsWith(".cpp")) continue;
        for (const Include& include : includes_of(file))
            for (const Fence& fence : kFences)
                if (include.target.contains(headers[&fence]) && !file.path.contains(QRegularExpression(fence.allowed)))
                    wrong << at(file, include, fence.why);
    }
    return wrong;
}

}  // namespace

class ArrowsTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() {
        m_tree = read_tree(indoubt::tests::in_source({}));
        m_graph = read_graph(m_tree);
        QVERIFY2(m_tree.size() > 50, "the source tree was not found");
    }

    void the_folder_graph_is_read_and_has_no_cycle() {
        QVERIFY(m_graph.libraries["runtime"].uses.contains("commit"));
        QVERIFY(m_graph.libraries["console_watch"].uses.contains("console_plots"));
        QVERIFY(m_graph.libraries["indoubtctl"].layers.contains("payments"));
        for (const QString& name : m_graph.libraries.keys())
            for (const QString& target : m_graph.reachable(name))
                if (target != name) QVERIFY2(!m_graph.reachable(target).contains(name), qPrintable(name + " <-> " + target));
    }

    void every_include_follows_the_arrows_and_layers() {
        const QStringList wrong = include_violations(m_tree, m_graph);
        QVERIFY2(wrong.isEmpty(), qPrintable('\n' + wrong.join('\n')));
    }

    void foreign_headers_stay_in_their_folders() {
        const QStringList wrong = fence_violations(m_tree);
        QVERIFY2(wrong.isEmpty(), qPrintable('\n' + wrong.join('\n')));
    }

    void only_shell_and_daemon_link_the_cluster() {
        for (const QString& name : m_graph.libraries.keys())
            QVERIFY2(m_graph.reachable(name).contains("cluster") == QStringList({"cluster", "distributed", "console_shell", "indoubtd"}).contains(name), qPrintable(name));
    }

    void pure_folders_reach_no_service_and_no_storage() {
        for (const char* folder : {"simulation", "commit", "ledger", "view", "checks", "runtime"})
            for (const char* heavy : {"rpc", "storage", "transport", "service", "client", "cluster"})
                QVERIFY2(!m_graph.reachable(folder).contains(heavy), folder);
    }

    // Together with the fence, this keeps protobuf and gRPC from reaching the logic through another header.
    void transport_is_the_top_of_the_service() {
        const QStringList layers = m_graph.libraries["service"].layers;
        QCOMPARE(layers.mid(layers.size() - 2), QStringList({"convert", "grpc"}));
    }

    void a_wrong_arrow_is_caught() {
        const auto violations = [&](const char* path, const QString& header) {
            return include_violations({{path, {"#include \"" + header + '"'}}}, m_graph).size();
        };
        QCOMPARE(violations("backend/engine/commit/x.cpp", "storage/tables/sqlite.h"), 1);
        QCOMPARE(violations("backend/nowhere/x.h", "base/ids.h"), 1);
        QCOMPARE(violations("backend/view/nowhere/x.h", "base/ids.h"), 1);
        QCOMPARE(violations("backend/view/fold/x.cpp", "view/filter/filter.h"), 1);
        QCOMPARE(violations("backend/view/filter/x.cpp", "view/fold/view.h"), 0);
        QCOMPARE(violations("backend/view/filter/x.cpp", "view/advice/evidence.h"), 1);
        QCOMPARE(violations("backend/service/payments/x.cpp", "service/convert/convert.h"), 1);
        QCOMPARE(violations("backend/cluster/node/x.cpp", "cluster/cluster.h"), 1);
        QCOMPARE(violations("backend/cluster/node/x.cpp", "../cluster.h"), 1);
        QCOMPARE(violations("app/console/ui/theme/x.h", "places/watch/watch_place.h"), 1);
        QCOMPARE(violations("app/console/ui/theme/x.h", "view/fold/view.h"), 1);
        QCOMPARE(violations("app/cli/common/x.cpp", "cli/tx/advise.h"), 1);
        QCOMPARE(violations("app/cli/common/x.cpp", "cluster/cluster.h"), 1);
        QCOMPARE(violations("app/cli/common/x.cpp", "client/api/operator_client.h"), 0);
    }

    void a_foreign_header_out_of_place_is_caught() {
        const QVector<SourceFile> bad{
            {"app/console/places/watch/x.cpp", {"#include <qcustomplot.h>"}}, {"app/console/places/watch/y.cpp", {"#include \"indoubt/v1/event.pb.h\""}},
            {"backend/view/x.cpp", {"#include <sqlite3.h>"}},  {"backend/verify/simulation/x.h", {"#include \"indoubt/v1/scenario.pb.h\""}},
            {"backend/base/x.h", {"#include <QString>"}},      {"backend/engine/ledger/x.h", {"#include <absl/container/flat_hash_map.h>"}},
            {"backend/engine/runtime/x.h", {"#include <absl/container/btree_map.h>"}}, {"backend/service/x.cpp", {"#include <openssl/rand.h>"}},
            {"backend/view/x.cpp", {"#include <nlohmann/json.hpp>"}}, {"backend/view/x.cpp", {"#include <utf8proc.h>"}},
            {"backend/service/payments/x.cpp", {"#include \"indoubt/v1/operator.pb.h\""}}, {"backend/service/host/x.h", {"#include <grpcpp/grpcpp.h>"}},
            {"backend/service/actions/x.cpp", {"#include \"net/transport/status.h\""}},
        };
        for (const SourceFile& file : bad) QVERIFY2(!fence_violations({file}).isEmpty(), qPrintable(file.path));
    }

  private:
    QVector<SourceFile> m_tree;
    Graph m_graph;
};

INDOUBT_TEST(ArrowsTest);
#include "arrows_test.moc"
