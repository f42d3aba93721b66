package ariadne.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileRolesTest {
  private static String randomName(String template, SplittableRandom random) {
    return Pattern.compile("[XH]")
        .matcher(template)
        .replaceAll(it -> Integer.toString(random.nextInt(it.group().equals("X") ? 36 : 16), 36));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tmpXXXXXXXX",
        "tmp.XXXXXXXXXX",
        "sedXXXXXX",
        "XXXXXXXX.tmp",
        "HHHHHHHH-HHHH-4HHH-HHHH-HHHHHHHHHHHH"
      })
  void namesThatDifferBetweenTwoRunsHaveOneRole(String template) {
    for (int seed = 0; seed < 100; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Supplier<List<String>> run =
          () -> {
            String directory = randomName(template, random);
            return List.of(
                "config.json",
                directory,
                directory + "/meta",
                directory + "/" + randomName(template, random));
          };
      List<String> recorded = run.get();
      FileRoles roles = FileRoles.BY_FORM.learn(DiskImage.EMPTY, run.get(), recorded);
      assertThat(run.get().stream().map(roles::of).toList())
          .as("seed %d", seed)
          .isEqualTo(recorded.stream().map(roles::of).toList())
          .doesNotHaveDuplicates()
          .contains("config.json");
    }
  }

  @Test
  void namesOfTheLongerRunAreRandomOnlyIfThereAreMany() {
    List<String> later =
        List.of(
            "07.log",
            "08.sst",
            "09.sst",
            "10.sst",
            "s-qwer.part",
            "s-tyui.part",
            "s-ghjk.part",
            "s-zxcv.part");
    FileRoles roles = FileRoles.BY_FORM.learn(DiskImage.EMPTY, List.of("03.log"), later);
    assertThat(later.stream().map(roles::of).distinct())
        .containsExactly("#.log", "#.sst", "s-#.part");
  }
}
