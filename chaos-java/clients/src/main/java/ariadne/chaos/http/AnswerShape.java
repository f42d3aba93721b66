package ariadne.chaos.http;

import ariadne.chaos.workload.AppendedElements;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What some answers with the same meaning have in common. Keys, values and counters may differ in
 * another answer, and so may a field that differed in every sample, such as a request id. Any other
 * difference, such as a new field or {@code false} for {@code true}, may be another meaning.
 */
final class AnswerShape {
  private static final Pattern DIGITS = Pattern.compile("\\d+");

  /** The values of sets and of crash tests. An answer may quote any of them as the previous one. */
  private static final Pattern VALUE = Pattern.compile("\\[\\d+(?: \\d+)*+]|\\bw\\d+-[\\w-]*");

  /** An answer to an append may quote all elements so far, also as a JSON array. */
  private static final Pattern ELEMENTS =
      Pattern.compile("\\d{8}(?:(?:\\\\n|[\\s\\p{Punct}])*+\\d{8})*+");

  private static final Pattern QUOTED_BASE64 = Pattern.compile("(?<=\")[A-Za-z\\d+/]{2,}+=*(?=\")");

  /** A short number that is no part of a word, a time or an address, such as a quoted status. */
  private static final Pattern CODE =
      Pattern.compile("(?<!\\w|\\d[:./-])\\d{1,3}(?!\\w|[:./-]\\d)");

  private static final String MISSING = "missing";

  private final List<HttpAnswer> samples;

  /** For each field, what the samples had there. */
  private final Map<String, Set<String>> seen = new HashMap<>();

  AnswerShape(List<HttpAnswer> samples) {
    this.samples = List.copyOf(samples);
    List<Map<String, String>> all = samples.stream().map(AnswerShape::features).toList();
    all.forEach(features -> features.keySet().forEach(field -> seen.put(field, new HashSet<>())));
    seen.forEach((field, values) -> all.forEach(it -> values.add(it.getOrDefault(field, MISSING))));
  }

  boolean fits(HttpAnswer answer) {
    if (samples.stream()
        .noneMatch(it -> it.isSuccess() ? answer.isSuccess() : it.status() == answer.status())) {
      return false;
    } else if (samples.stream().anyMatch(sample -> sample.body().equals(answer.body()))) {
      return true;
    }
    Map<String, String> features = features(answer);
    return seen.keySet().containsAll(features.keySet())
        && (!CommandStatus.isFailure(answer.status()) || isSameError(answer, features))
        && seen.entrySet().stream()
            .allMatch(
                field -> allows(field.getValue(), features.getOrDefault(field.getKey(), MISSING)));
  }

  /** A command may have one exit code for all errors, so only the text tells them apart. */
  private boolean isSameError(HttpAnswer answer, Map<String, String> features) {
    Set<String> common = codes(samples.getFirst());
    samples.forEach(sample -> common.retainAll(codes(sample)));
    return codes(answer).containsAll(common)
        && (!features.containsKey("") || seen.get("").contains(features.get("")));
  }

  private static Set<String> codes(HttpAnswer answer) {
    Set<String> codes = new HashSet<>();
    CODE.matcher(answer.body().replace(answer.request().key(), "key"))
        .results()
        .forEach(code -> codes.add(code.group()));
    return codes;
  }

  private boolean allows(Set<String> values, String feature) {
    boolean varies = samples.size() > 2 && values.size() == samples.size();
    return values.contains(feature) || (varies && !feature.equals(MISSING));
  }

  List<HttpAnswer> samples() {
    return samples;
  }

  /** A sample, for people. */
  String shown() {
    return samples.getLast().shown();
  }

  private static Map<String, String> features(HttpAnswer answer) {
    String key = answer.request().key();
    String body =
        QUOTED_BASE64
            .matcher(answer.body())
            .replaceAll(it -> Matcher.quoteReplacement(decodedIfData(it.group(), key)))
            .replace(key, "key");
    body = ELEMENTS.matcher(body).replaceAll("1");
    for (String value : List.of(answer.request().value(), answer.request().old())) {
      body = value.isEmpty() || DIGITS.matcher(value).matches() ? body : body.replace(value, "1");
    }
    Map<String, String> features = new HashMap<>();
    HttpAnswer.leaves(VALUE.matcher(body).replaceAll("1"))
        .forEach((field, value) -> features.put(field, feature(field, value)));
    return features;
  }

  /** Whether a workload may have written this text. */
  static boolean isValue(String text) {
    return DIGITS.matcher(text).matches()
        || VALUE.matcher(text).matches()
        || AppendedElements.areAll(text);
  }

  private static String decodedIfData(String base64, String key) {
    String text = ValuePlace.JsonField.decoded(base64);
    boolean isData =
        text != null && base64.length() % 4 == 0 && (text.endsWith(key) || isValue(text));
    return isData ? text : base64;
  }

  /** Of a count or an index only the sign is kept: "0 rows changed" differs from "1 row". */
  private static String feature(String field, Object value) {
    if (value instanceof Number number) {
      boolean isCode = field.toLowerCase(Locale.ROOT).matches(".*(code|status)");
      return isCode ? "code " + number : "sign " + Math.signum(number.doubleValue());
    }
    return value instanceof String text
        ? "text " + DIGITS.matcher(text).replaceAll(it -> it.group().equals("0") ? "0" : "1")
        : "json " + value;
  }
}
