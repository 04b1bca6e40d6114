// SPDX-License-Identifier: GPL-3.0-or-later
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.flink.table.api.EnvironmentSettings;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.api.TableResult;

/** Runs a SQL file in a local Flink and prints the last result. Each statement must end with a semicolon at the end of a line. */
public class RunSql {
    public static void main(String[] arguments) throws Exception {
        if (arguments.length != 2 || !arguments[0].matches("batch|streaming")) {
            System.err.println("usage: RunSql.java batch|streaming FILE");
            System.exit(2);
        }
        boolean batch = arguments[0].equals("batch");
        TableEnvironment flink = TableEnvironment.create(batch ? EnvironmentSettings.inBatchMode() : EnvironmentSettings.inStreamingMode());
        flink.getConfig().set("table.local-time-zone", "UTC").set("parallelism.default", "1");
        for (String option : new String[] {"rest.bind-address", "jobmanager.bind-host", "taskmanager.bind-host"})
            flink.getConfig().set(option, "127.0.0.1");
        TableResult result = null;
        for (String statement : Files.readString(Path.of(arguments[1])).strip().split("(?m);\\s*$"))
            result = flink.executeSql(statement);
        result.print();
    }
}
