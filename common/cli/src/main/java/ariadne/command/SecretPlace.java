package ariadne.command;

/**
 * The range of a text that holds a secret.
 *
 * @param name of its variable, flag or parameter
 */
record SecretPlace(int start, int end, String name) {
  SecretPlace shifted(int offset) {
    return new SecretPlace(start + offset, end + offset, name);
  }
}
