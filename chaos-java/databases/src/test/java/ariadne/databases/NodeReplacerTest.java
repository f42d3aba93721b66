package ariadne.databases;

import static org.assertj.core.api.Assertions.assertThat;

import ariadne.chaos.lab.Lab;
import java.lang.reflect.Proxy;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class NodeReplacerTest {
  @Test
  @Timeout(30)
  void aCancelledWaitAbandonsTheReplacementWithoutAFailure() throws InterruptedException {
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch abandoned = new CountDownLatch(1);
    Lab hanging =
        (Lab)
            Proxy.newProxyInstance(
                Lab.class.getClassLoader(),
                new Class<?>[] {Lab.class},
                (_, _, _) -> {
                  begun.countDown();
                  try {
                    new CountDownLatch(1).await();
                    return null;
                  } finally {
                    abandoned.countDown();
                  }
                });
    NodeReplacer replacer = new NodeReplacer(hanging, _ -> {});
    replacer.replace("n1");
    begun.await();

    replacer.finish(() -> true);

    assertThat(abandoned.await(20, TimeUnit.SECONDS)).isTrue();
  }
}
