// com.h2database:h2
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** After a rollback, a prepared query returns the result of the old snapshot. */
class H2LostUpdate {
  public static void main(String[] args) throws SQLException {
    int control = addTenAndOne("jdbc:h2:mem:control;OPTIMIZE_REUSE_RESULTS=FALSE");
    System.out.println("control, without the result cache: 10 + 1 = " + control);
    System.out.println("default settings: 10 + 1 = " + addTenAndOne("jdbc:h2:mem:test"));
  }

  static int addTenAndOne(String url) throws SQLException {
    try (Connection a = DriverManager.getConnection(url);
        Connection b = DriverManager.getConnection(url)) {
      a.createStatement().execute("CREATE TABLE T (K INT PRIMARY KEY, V INT)");
      a.createStatement().execute("INSERT INTO T VALUES (1, 0), (2, 0)");
      b.setAutoCommit(false);
      b.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
      PreparedStatement query = b.prepareStatement("SELECT V FROM T WHERE K = 1");
      b.createStatement().executeQuery("SELECT V FROM T WHERE K = 2"); // Takes the snapshot.
      a.createStatement().execute("UPDATE T SET V = V + 10 WHERE K = 1");
      try {
        increment(b, query);
        throw new IllegalStateException("the first attempt should have had a conflict");
      } catch (SQLException conflict) {
        b.rollback();
        increment(b, query);
      }
      return value(a.prepareStatement("SELECT V FROM T WHERE K = 1"));
    }
  }

  static void increment(Connection connection, PreparedStatement query) throws SQLException {
    connection.createStatement().execute("UPDATE T SET V = " + (value(query) + 1) + " WHERE K = 1");
    connection.commit();
  }

  static int value(PreparedStatement query) throws SQLException {
    try (ResultSet row = query.executeQuery()) {
      row.next();
      return row.getInt(1);
    }
  }
}
