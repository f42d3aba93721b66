package ariadne.command;

/**
 * The characters of a secret.
 *
 * @param name of its variable, flag or parameter
 */
record SecretPlace(int start, int end, String name) {
  SecretPlace shifted(int offset) {
    return new SecretPlace(start + offset, end + offset, name);
  }
}
