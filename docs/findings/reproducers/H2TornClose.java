// com.h2database:h2
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;

/**
 * Builds the file that a power cut in close() leaves when one of the two header pages has reached
 * the disk, and opens it. Run it in an empty directory.
 */
class H2TornClose {
  static final String URL = "jdbc:h2:./test;WRITE_DELAY=0";
  static final Path FILE = Path.of("test.mv.db");

  public static void main(String[] args) throws Exception {
    try (Connection connection = DriverManager.getConnection(URL)) {
      Statement sql = connection.createStatement();
      sql.execute("CREATE TABLE T (K INT PRIMARY KEY, V VARCHAR)");
      sql.execute("INSERT INTO T SELECT X, SPACE(1000) FROM SYSTEM_RANGE(1, 1000)");
    }
    byte[] synced;
    try (Connection connection = DriverManager.getConnection(URL)) {
      Statement sql = connection.createStatement();
      for (int i = 1; i <= 10; i++) {
        sql.execute("INSERT INTO T VALUES (-" + i + ", 'x'); CHECKPOINT SYNC");
      }
      synced = Files.readAllBytes(FILE);
    }
    for (int pages = 0; pages <= 2; pages++) { // Neither and both are the controls.
      System.arraycopy(Files.readAllBytes(FILE), 0, synced, 0, 4096 * pages);
      Files.write(Path.of("copy" + pages + ".mv.db"), synced);
      try (Connection copy = DriverManager.getConnection("jdbc:h2:./copy" + pages)) {
        ResultSet count = copy.createStatement().executeQuery("SELECT COUNT(*) FROM T WHERE K < 0");
        count.next();
        System.out.println(pages + " of 2 header pages: " + count.getInt(1) + " of 10 commits");
      }
    }
  }
}
