/** What the server needs of a database. One transaction of it at a time is under way. */
interface Store {
  /** COMMIT=default: a commit lasts as the database has it by default. */
  boolean DEFAULTS = "default".equals(System.getenv("COMMIT"));

  /** The same for all clients, unless their transactions may run at the same time. */
  default Store ofClient() throws Exception {
    return this;
  }

  /**
   * Whether a commit is whole after a crash. If not, it writes its keys in their order, and clients
   * get no transactions.
   */
  default boolean isAtomic() {
    return true;
  }

  /** The value of a key, or null. */
  String get(String key) throws Exception;

  void put(String key, String value) throws Exception;

  void delete(String key) throws Exception;

  /** Compacts the files, outside of any transaction. */
  default void compact() throws Exception {
    throw new IllegalArgumentException("ERR the adapter of this database has no compaction");
  }

  /** Returns when the transaction outlasts a loss of power, as the manual of the database says. */
  void commit() throws Exception;

  void rollback() throws Exception;

  /** Stops the database cleanly, and frees its threads and files. */
  void close() throws Exception;
}
