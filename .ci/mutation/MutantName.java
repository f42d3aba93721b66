/**
 * Identifies mutants without a line number. A lambda belongs to the method around it.
 *
 * @param mutator ends in #1, #2 and so on if a class has several mutants with otherwise equal names
 * @param code the source line, or a part of it in an accepted entry
 */
record MutantName(String file, String method, String mutator, String code) {
  MutantName numbered(int number) {
    return new MutantName(file, method, mutator + "#" + number, code);
  }

  boolean covers(MutantName other) {
    return file.equals(other.file)
        && method.equals(other.method)
        && (mutator.equals("*") || (other.mutator + "#").startsWith(mutator + "#"))
        && other.code.contains(code);
  }

  @Override
  public String toString() {
    return file + "." + method + " " + mutator + " " + code;
  }
}
