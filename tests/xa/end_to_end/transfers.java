// SPDX-License-Identifier: GPL-3.0-or-later
// An application that moves money between two databases with Bitronix, and crashes with transfers at several stages of the commit.
//   Transfers JOURNAL_DIRECTORY FROM_URL TO_URL crash FIRST_ACCOUNT   prints the global id of each transfer
//   Transfers JOURNAL_DIRECTORY FROM_URL TO_URL restart               prints what Bitronix's recovery had to do
// Bitronix commits at FROM_URL first.
import bitronix.tm.BitronixTransactionManager;
import bitronix.tm.TransactionManagerServices;
import bitronix.tm.recovery.Recoverer;
import bitronix.tm.resource.jdbc.PoolingDataSource;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import javax.sql.XAConnection;
import javax.transaction.Status;
import javax.transaction.xa.XAResource;

class Transfers {
    enum Stage { FINISHED, BEFORE_DECISION, AFTER_DECISION, BETWEEN_COMMITS }

    static final int CENTS = 25;
    static final ThreadLocal<Stage> target = new ThreadLocal<>();
    static final Semaphore arrived = new Semaphore(0);

    // The transfer of this thread stays at its target stage until the crash.
    static void reach(Stage stage) {
        if (target.get() != stage) return;
        arrived.release();
        while (true) LockSupport.park();
    }

    // The driver's own object, except that it reports when a commit has returned.
    static <T> T observed(Class<T> type, T real) {
        return type.cast(Proxy.newProxyInstance(Transfers.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            if (method.getName().equals("equals") || method.getName().equals("isSameRM")) return proxy == arguments[0];
            try {
                Object result = method.invoke(real, arguments);
                if (method.getName().equals("commit")) reach(Stage.BETWEEN_COMMITS);
                return method.getName().equals("getXAResource") ? observed(XAResource.class, (XAResource) result) : result;
            } catch (InvocationTargetException failure) {
                throw failure.getCause();
            }
        }));
    }

    public static class Postgres extends org.postgresql.xa.PGXADataSource {
        @Override
        public XAConnection getXAConnection() throws SQLException {
            return observed(XAConnection.class, super.getXAConnection());
        }
    }

    public static class Mariadb extends org.mariadb.jdbc.MariaDbDataSource {
        @Override
        public XAConnection getXAConnection() throws SQLException {
            return observed(XAConnection.class, super.getXAConnection());
        }
    }

    // The second phase runs in descending order of position.
    static PoolingDataSource pool(String url, int position) {
        boolean postgres = url.startsWith("jdbc:postgresql:");
        PoolingDataSource pool = new PoolingDataSource();
        pool.setClassName((postgres ? Postgres.class : Mariadb.class).getName());
        pool.setUniqueName(postgres ? "orders" : "ledger");
        pool.setMaxPoolSize(Stage.values().length);
        pool.setTwoPcOrderingPosition(position);
        pool.getDriverProperties().setProperty("url", url);
        pool.init();
        return pool;
    }

    static void book(PoolingDataSource database, int account, int cents) throws SQLException {
        try (Connection connection = database.getConnection(); Statement statement = connection.createStatement()) {
            statement.executeUpdate("UPDATE account SET cents = cents + " + cents + " WHERE id = " + account);
        }
    }

    static void transfer(PoolingDataSource from, PoolingDataSource to, int account, Stage stage) {
        try {
            BitronixTransactionManager manager = TransactionManagerServices.getTransactionManager();
            target.set(stage);
            manager.begin();
            System.out.println(stage + " " + account + " " + manager.getCurrentTransaction().getGtrid());
            // Bitronix calls its listeners after it has written the new status to its journal.
            manager.getCurrentTransaction().addTransactionStatusChangeListener((before, status) -> {
                if (status == Status.STATUS_PREPARED) reach(Stage.BEFORE_DECISION);
                if (status == Status.STATUS_COMMITTING) reach(Stage.AFTER_DECISION);
            });
            book(from, account, -CENTS);
            book(to, account, CENTS);
            manager.commit();
            reach(Stage.FINISHED);
        } catch (Exception failure) {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    public static void main(String[] arguments) throws Exception {
        TransactionManagerServices.getConfiguration().setServerId("shop-1").setDisableJmx(true).setDefaultTransactionTimeout(600)
            .setLogPart1Filename(arguments[0] + "/btm1.tlog").setLogPart2Filename(arguments[0] + "/btm2.tlog");
        PoolingDataSource from = pool(arguments[1], 2), to = pool(arguments[2], 1);
        BitronixTransactionManager manager = TransactionManagerServices.getTransactionManager();  // runs recovery
        if (arguments[3].equals("restart")) {
            Recoverer recovery = TransactionManagerServices.getRecoverer();
            System.out.println("runs " + recovery.getExecutionsCount() + ", rolled back " + recovery.getRolledbackCount() + ", error "
                + recovery.getCompletionException() + ", unfinished " + TransactionManagerServices.getJournal().collectDanglingRecords().size());
            manager.shutdown();
            System.exit(0);
        }
        for (Stage stage : Stage.values()) {
            new Thread(() -> transfer(from, to, Integer.parseInt(arguments[4]) + stage.ordinal(), stage)).start();
            arrived.acquire();
        }
        Runtime.getRuntime().halt(9);
    }
}
