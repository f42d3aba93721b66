package ariadne.chaos.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "jdbc:postgresql://db/x?user=anna&password=%s&ssl=true",
        "jdbc:postgresql://db/x?sslpassword=%s",
        "jdbc:mysql://anna:%s@db:3306/x",
        "jdbc:mysql://(host=db,user=anna,password=%s)/x",
        "jdbc:h2:mem:x;USER=sa;PASSWORD=%s",
        "jdbc:sqlserver://db;password={%s;}}x};encrypt=true",
        "jdbc:db2://db:50000/x:password=%s;",
        "jdbc:oracle:thin:anna/%s@db:1521/x"
      })
  void aPasswordInAUrlIsHiddenAndRevealed(String form) {
    String url = form.formatted("hunter2$1");
    String hidden = Secrets.hidePasswords(url);
    assertThat(hidden).doesNotContain("hunter2").isEqualTo(Secrets.hidePasswords(hidden));
    assertThat(Secrets.reveal(hidden)).isEqualTo(url);
    assertThat(Secrets.mask("No suitable driver for " + url)).doesNotContain("hunter2");
  }

  @Test
  void anyUrlSurvivesTheRoundTrip() {
    Random random = new Random(1);
    List<String> parts =
        List.of("password=", "?", "&", ";", ":", "//", "@", "{", "}", "$", "(", ",", "\\", "q7w");
    for (int round = 0; round < 300; round++) {
      String url =
          Stream.generate(() -> parts.get(random.nextInt(parts.size())))
              .limit(8)
              .collect(Collectors.joining("zq9", "jdbc:x:", ""));
      assertThat(Secrets.reveal(Secrets.hidePasswords(url))).isEqualTo(url);
    }
  }

  @Test
  void anErrorRepeatsNeitherATokenNorADecodedPassword() {
    var unused = Secrets.hide("Authorization", "Bearer t0ken") + Secrets.hide("password", "p%40ss");
    assertThat(Secrets.mask("bad t0ken, p@ss")).isEqualTo("bad ***, ***");
  }

  @Test
  void aStoredTestAsksForItsSecret() {
    assertThatThrownBy(() -> Secrets.reveal("${ARIADNE_SECRET_OF_NOBODY}"))
        .hasMessageEndingWith("set the environment variable ARIADNE_SECRET_OF_NOBODY");
  }

  /** Each syntax with the characters that a password may contain there. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          jdbc:postgresql://db:5432/x?user=a@b&password=%s&ssl=true | ;:,/?#@=(){}'"\\
          jdbc:postgresql://[::1]:5432,b:5432/x?password=%s&ssl=true | &;:,/?#@(){}
          jdbc:h2:mem:x;USER=sa;PASSWORD=%s;MODE=MySQL | &:,/?#@=(){}'"
          jdbc:derby:x;bootPassword=%s;create=true | &;:,/?#@(){}
          jdbc:db2://db:50000/x:password=%s; | &:,/?#@=(){}
          jdbc:teradata://db/PASSWORD=%s,USER=a | &;:/?#@=(){}
          jdbc:mysql://(host=db,password=%s)/x | &;:,/?#@(){}
          jdbc:mysql://address=(host=db)(password=%s)(user=a)/x | &;:,/?#@={}
          jdbc:mysql://a@b:%s@db:3306/x | &;:,/?#@=(){}
          jdbc:mysql://one:3306,a:%s@two:3306/x | &;:,/?#@=(){}
          jdbc:oracle:thin:a/%s@//db:1521/x | &;:,/?#@=(){}"
          jdbc:x://db?api_key=%s&ssl=true | ;:,/?#@=
          jdbc:x:host=db passwd=%s | &;:,/?#@=(){}
          """)
  void exactlyThePasswordIsHidden(String form, String punctuation) {
    Random random = new Random(1);
    for (int round = 0; round < 40; round++) {
      String password =
          random
              .ints(3, 0, punctuation.length())
              .mapToObj(i -> punctuation.charAt(i) + "zq9")
              .collect(Collectors.joining("", "zq9", ""));
      String hidden = Secrets.hidePasswords(form.formatted(password));
      assertThat(hidden)
          .as(password)
          .isEqualTo(form.formatted(Secrets.hide("password", password)))
          .isEqualTo(Secrets.hidePasswords(hidden));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jdbc:h2:mem:x;PASSWORD=zq9\\;zq9=zq9",
        "jdbc:sqlserver://db;password= {zq9}};zq9=zq9} ;user=a",
        "jdbc:teradata://db/USER=a,PASSWORD='zq9'',zq9=zq9'",
        "jdbc:oracle:thin:@db/x?password=\"zq9&zq9=zq9\"",
        "jdbc:mysql://[a:zq9@one,b:zq9@two]/x",
        "jdbc:mysql://a:123/zq9@db/x",
        "jdbc:x://db?password=zq9\nzq9;token=${ARIADNE_SECRET_OTHER}"
      })
  void quotesAndEscapesDoNotEndAPassword(String url) {
    assertThat(Secrets.hidePasswords(url)).doesNotContain("zq9");
  }

  @Test
  void anErrorRepeatsNoPieceOfAPassword() {
    var unused = Secrets.hidePasswords("jdbc:mariadb://a:fr0nt/b4ck@db/x");
    assertThat(Secrets.mask("bad port fr0nt, no setting B4CK"))
        .isEqualTo("bad port ***, no setting ***");
  }
}
