package ariadne.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.http.MockStore;
import ariadne.chaos.tested.TestedStore;
import ariadne.chaos.workload.Database.Reply;
import ariadne.chaos.workload.Database.ReplyStatus;
import ariadne.chaos.workload.FaultyServer.Fault;
import ariadne.checker.edn.Edn;
import ariadne.checker.history.Op;
import ariadne.checker.history.OpType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What the history says of an operation that gets no answer, or half of one, and what the next call
 * gets: for each operation of each workload, and each client that has it.
 */
@Tag("slow")
final class UnansweredTest {
  private static final long ANSWER_MILLIS = 200;

  /** More at a time would only wait for each other. */
  private static final int THREADS = 12;

  /** The workload, the function, its value, the clients that have it, and what the history says. */
  private static final String OPERATIONS =
      """
      register      read      nil                            http,redis,java,program FAIL
      register      write     5                              http,redis,java,program INFO
      register      cas       [4,5]                          http,redis,java,program INFO
      set           read      nil                            http,redis,java,program FAIL
      set           add       5                              http,redis,java,program INFO
      queue         enqueue   5                              redis,program           INFO
      queue         dequeue   nil                            redis,program           INFO
      log           send      5                              program                 INFO
      log           poll      0                              program                 FAIL
      lock          lock      nil                            program                 INFO
      lock          unlock    nil                            program                 INFO
      counter       increment 5                              redis,program           INFO
      counter       count     nil                            redis,program           FAIL
      append        txn       [[:r,1,nil]]                   redis,program           FAIL
      append        txn       [[:r,1,nil],[:append,1,5]]     redis,program           INFO
      wr            txn       [[:r,1,nil]]                   redis,program           FAIL
      wr            txn       [[:r,1,nil],[:w,1,5]]          redis,program           INFO
      bank          read      nil                            redis,program           FAIL
      bank          transfer  {:from,0,:to,1,:amount,5}      redis,program           INFO
      lease         acquire   5                              program                 INFO
      lease         renew     5                              program                 FAIL
      lease         release   5                              program                 INFO
      watch         write     5                              http,redis,java,program INFO
      watch         watch     {:watcher,1,:revision,1}       program                 FAIL
      unique-ids    generate  nil                            program                 INFO
      broadcast     broadcast 5                              program                 INFO
      broadcast     read      nil                            program                 FAIL
      final-counter add       5                              redis,program           INFO
      final-counter read      nil                            redis,program           FAIL
      echo          echo      "5"                            program                 INFO
      """;

  /** Answers one line as the fault wants, and each other one with the 2 that is asked for. */
  private static final String PROGRAM =
      """
      echo '{"ready":true}'
      while read -r line; do
        if mkdir "$STATE" 2>/dev/null; then
          case $FAULT in
            SILENT) sleep 9 ;;
            LATE) sleep 0.6; echo '{"ok":"99"}' ;;
            CLOSED_BEFORE) exit ;;
            CLOSED_IN_THE_MIDDLE) printf '{"ok":"9'; exit ;;
            *) printf '{"ok":"9'; sleep 9 ;;
          esac
        else
          echo '{"ok":"2"}'
        fi
      done
      """;

  /** A client without any time-out. */
  private record PatientClient(Database database) implements TestedStore.StoreClient {
    @Override
    public String read(String key) throws Exception {
      return answered(database.get(key)).value();
    }

    @Override
    public void write(String key, String value) throws Exception {
      answered(database.put(key, value));
    }

    @Override
    public boolean compareAndSet(String key, String expected, String value) throws Exception {
      return answered(database.cas(key, expected, value)).status() == ReplyStatus.OK;
    }

    private static Reply answered(Reply reply) {
      if (reply.status() != ReplyStatus.OK) {
        throw new IllegalStateException(reply.reason());
      }
      return reply;
    }

    @Override
    public void close() {
      database.close();
    }
  }

  @TempDir private Path directory;

  private Database client(String kind, Fault fault, String address, String state) throws Exception {
    return switch (kind) {
      case "http" -> MockStore.clientOf(address, ANSWER_MILLIS, () -> 0);
      case "redis" -> new RedisDatabase("n1", address, ANSWER_MILLIS, Map.of(), Map.of());
      case "java" ->
          new JavaDatabase(
              new TestedStore() {
                @Override
                public String start() {
                  return "";
                }

                @Override
                public StoreClient connect(String to) {
                  return new PatientClient(new RedisDatabase("n1", to, 60_000, Map.of(), Map.of()));
                }
              },
              "n1",
              address,
              ANSWER_MILLIS);
      default ->
          new ProgramDatabase(
              PROGRAM,
              Map.of("FAULT", fault.name(), "STATE", directory.resolve(state).toString()),
              directory.resolve("log"),
              "n1",
              ANSWER_MILLIS);
    };
  }

  @ParameterizedTest
  @EnumSource(Fault.class)
  void whatMayHaveHappenedIsNotCalledFailed(Fault fault) throws Exception {
    List<Future<?>> cases = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      for (String line : OPERATIONS.lines().toList()) {
        String[] words = line.split(" +");
        for (String kind : words[3].split(",")) {
          String name = line.hashCode() + kind;
          cases.add(
              threads.submit(() -> {
                check(fault, kind, words, name);
                return null;
              }));
        }
      }
    }
    for (Future<?> each : cases) {
      each.get();
    }
  }

  private void check(Fault fault, String kind, String[] words, String name) throws Exception {
    OpType expected = OpType.valueOf(words[4]);
    Workload workload = Workloads.named(words[0], 4, () -> {});
    boolean hasAll = kind.equals("redis") || kind.equals("program");
    Set<String> registers = Set.of("read", "write", "cas");
    workload.adaptTo(operation -> hasAll || registers.contains(operation.function()));
    Object value = Edn.parse(words[2].replace(',', ' '));
    Op op = Op.invoke(0, words[1], words[0].equals("watch") ? null : 1L, value, 0);
    try (FaultyServer server = new FaultyServer(fault, expected == OpType.INFO);
        Database database = client(kind, fault, server.address(), name)) {
      Op done = workload.execute(op, database, System::nanoTime);
      // An add may begin with a read, which on a busy machine may get no answer in time.
      for (int tries = 0; !kind.equals("program") && !server.hasFailed() && tries < 50; tries++) {
        done = workload.execute(op, database, System::nanoTime);
      }
      if (kind.equals("http") && fault == Fault.CLOSED_BEFORE && done.type() == OpType.OK) {
        assertThat(expected).as("a read may be sent again: %s", op).isEqualTo(OpType.FAIL);
      } else {
        assertThat(done.type()).as("%s by %s: %s", op, kind, done.error()).isEqualTo(expected);
      }
      // On a busy machine this one may get no answer in time either.
      Reply next = database.get("r2");
      for (int tries = 0; next.status() != ReplyStatus.OK && tries < 50; tries++) {
        next = database.get("r2");
      }
      assertThat(next.value()).as("after %s by %s", op, kind).isEqualTo("2");
    }
  }

  @Test
  void aProgramThatEndsWithoutANewLineHasAnswered() throws Exception {
    String once = "echo '{\"ready\":true}'; read -r line; printf '{\"ok\":\"17\"}'";
    try (Database client =
        new ProgramDatabase(once, Map.of(), directory.resolve("log"), "n1", 20_000)) {
      assertThat(client.get("r1").value()).isEqualTo("17");
    }
  }
}
