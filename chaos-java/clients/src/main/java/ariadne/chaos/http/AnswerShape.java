package ariadne.chaos.http;

import ariadne.chaos.secrets.Secrets;
import ariadne.chaos.workload.StoredValues;
import ariadne.chaos.workload.VaryingToken;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What some answers with the same meaning have in common. Keys, values and counters may differ in
 * another answer, and so may a {@link VaryingToken}. Any other difference, such as a new field, a
 * new word or {@code false} for {@code true}, may be another meaning.
 */
final class AnswerShape {
  private static final Pattern DIGITS = Pattern.compile("\\d+");

  /** An answer to an append may quote all elements so far, also as a JSON array. */
  private static final Pattern ELEMENTS =
      Pattern.compile(
          "(?<![\\p{XDigit}-])\\d{8}(?:(?:\\\\n|[\\s\\p{Punct}])*+\\d{8})*+(?![\\p{Alnum}-])");

  private static final Pattern QUOTED_BASE64 = Pattern.compile("(?<=\")[A-Za-z\\d+/]{2,}+=*(?=\")");

  /** A short number that is no part of a word, a time or an address, such as a quoted status. */
  private static final Pattern CODE =
      Pattern.compile("(?<!\\w|\\d[:./-])\\d{1,3}(?!\\w|[:./-]\\d)");

  /** Only the start of a long text counts, such as that of a page of HTML. */
  private static final int MAX_TOKENS = 200;

  private static final int MAX_NAME_CHARS = 500;
  private static final Feature MISSING = new Feature("missing", "");

  /**
   * One scalar of an answer, or one word of a text.
   *
   * @param masked without keys, values and counters
   * @param token the word as it was sent; empty for other scalars
   */
  private record Feature(String masked, String token) {}

  private final List<HttpAnswer> samples;

  /** For each place, what the samples had there. */
  private final Map<String, List<Feature>> seen = new HashMap<>();

  AnswerShape(List<HttpAnswer> samples) {
    this.samples = List.copyOf(samples);
    List<Map<String, Feature>> all = samples.stream().map(AnswerShape::features).toList();
    for (Map<String, Feature> sample : all) {
      for (String place : sample.keySet()) {
        seen.put(place, all.stream().map(it -> it.getOrDefault(place, MISSING)).toList());
      }
    }
  }

  boolean fits(HttpAnswer answer) {
    boolean hasStatus = false;
    boolean hasBody = false;
    for (int i = 0; i < samples.size() && !(hasStatus && hasBody); i++) {
      HttpAnswer sample = samples.get(i);
      hasStatus |=
          sample.isSilent() == answer.isSilent()
              && (sample.isSuccess() ? answer.isSuccess() : sample.status() == answer.status());
      hasBody |= sample.body().equals(answer.body());
    }
    if (!hasStatus || hasBody) {
      return hasStatus;
    }
    Map<String, Feature> features = features(answer);
    return seen.keySet().containsAll(features.keySet())
        && (!CommandStatus.isFailure(answer.status()) || hasSameCodes(answer))
        && seen.entrySet().stream()
            .allMatch(
                field -> allows(field.getValue(), features.getOrDefault(field.getKey(), MISSING)));
  }

  /** A command may have one exit code for all errors, so a quoted status must stay the same. */
  private boolean hasSameCodes(HttpAnswer answer) {
    Set<String> common = codes(samples.getFirst());
    samples.forEach(sample -> common.retainAll(codes(sample)));
    return codes(answer).containsAll(common);
  }

  private static Set<String> codes(HttpAnswer answer) {
    Set<String> codes = new TreeSet<>();
    CODE.matcher(answer.body().replace(answer.request().key(), "key"))
        .results()
        .forEach(code -> codes.add(code.group()));
    return codes;
  }

  private static boolean allows(List<Feature> samples, Feature feature) {
    Set<String> masked = samples.stream().map(Feature::masked).collect(Collectors.toSet());
    return masked.contains(feature.masked)
        || (masked.size() > 1
            && !feature.token.isEmpty()
            && VaryingToken.of(samples.stream().map(Feature::token).toList())
                .filter(it -> it.accepts(feature.token))
                .isPresent());
  }

  /** Identifies this shape in the table of answers. */
  String name() {
    return nameOf(samples.getLast());
  }

  /** Identifies the shape of a single answer. Without samples, ids are told by their looks. */
  static String nameOf(HttpAnswer answer) {
    StringBuilder name = new StringBuilder(answer.shownStatus() + (answer.isSilent() ? " -" : ""));
    if (CommandStatus.isFailure(answer.status())) {
      name.append(' ').append(codes(answer));
    }
    features(
            new HttpAnswer(
                answer.status(), Secrets.mask(answer.abridged()), answer.request(), Map.of()))
        .forEach((place, it) -> {
          boolean isId = !it.masked.matches("0|key") && VaryingToken.looksLikeOne(it.token);
          name.append(place.endsWith("#0") || it.token.isEmpty() ? " " + place + " " : " ")
              .append(isId ? "*" : it.masked);
        });
    return name.length() <= MAX_NAME_CHARS
        ? name.toString()
        : name.substring(0, MAX_NAME_CHARS) + " " + name.toString().hashCode();
  }

  /** Whether an answer has nothing that the samples lack, although it may lack a field. */
  boolean covers(HttpAnswer answer) {
    return answer.body().isBlank()
        || features(answer).entrySet().stream()
            .filter(it -> !it.getValue().masked.matches("json (null|\\{}|\\[])"))
            .allMatch(it ->
                seen.containsKey(it.getKey()) && allows(seen.get(it.getKey()), it.getValue()));
  }

  List<HttpAnswer> samples() {
    return samples;
  }

  /** A sample, for people. */
  String shown() {
    return samples.getLast().shown();
  }

  private static Map<String, Feature> features(HttpAnswer answer) {
    String key = answer.request().key();
    String body =
        QUOTED_BASE64
            .matcher(answer.compared())
            .replaceAll(it -> Matcher.quoteReplacement(decodedIfData(it.group(), key)));
    body = ELEMENTS.matcher(body).replaceAll("1");
    for (String value : List.of(answer.request().value(), answer.request().old())) {
      body = value.isEmpty() || DIGITS.matcher(value).matches() ? body : body.replace(value, "1");
    }
    Map<String, Feature> features = new LinkedHashMap<>();
    HttpAnswer.leaves(StoredValues.COMPOUND.matcher(body).replaceAll("1"))
        .forEach((pointer, value) -> {
          String field = pointer.replace(key, "key");
          if (value instanceof String text) {
            addWords(field, text, key, features);
          } else {
            features.put(field, new Feature(feature(field, value), ""));
          }
        });
    return features;
  }

  private static void addWords(String field, String text, String key, Map<String, Feature> all) {
    // A key may contain characters at which a word would end.
    Matcher tokens =
        VaryingToken.TOKEN.matcher(
            VaryingToken.TOKEN.matcher(key).matches() ? text : text.replace(key, "key"));
    for (int i = 0; i < MAX_TOKENS && tokens.find(); i++) {
      String token = tokens.group();
      String masked =
          DIGITS
              .matcher(token.replace(key, "key"))
              .replaceAll(it -> it.group().equals("0") ? "0" : "1");
      all.put(field + "#" + i, new Feature(masked, token));
    }
  }

  private static String decodedIfData(String base64, String key) {
    String text = ValuePlace.JsonField.decoded(base64);
    boolean isData =
        text != null
            && base64.length() % 4 == 0
            && (text.endsWith(key) || StoredValues.isValue(text));
    return isData ? text : base64;
  }

  /** Of a count or an index only the sign is kept: "0 rows changed" differs from "1 row". */
  private static String feature(String field, Object value) {
    if (value instanceof Number number) {
      boolean isCode = field.toLowerCase(Locale.ROOT).matches(".*(code|status)");
      return isCode ? "code " + number : "sign " + Math.signum(number.doubleValue());
    }
    return "json " + value;
  }
}
