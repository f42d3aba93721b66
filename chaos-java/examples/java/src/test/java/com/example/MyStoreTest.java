package com.example;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ariadne.chaos.api.ChaosLab;
import ariadne.chaos.tested.TestedStore;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Breaks the store, with the answers of the leader and with those of copies. */
final class MyStoreTest {
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  /** The store with answers of the leader alone. */
  public static class LeaderStore implements TestedStore {
    @Override
    public String start() {
      return TestedStore.java(MyStore.class, "$LAB_LISTEN $LAB_PEERS $LAB_DATA leader");
    }

    @Override
    public StoreClient connect(String address) {
      return new Client(address);
    }
  }

  /** The store with answers of all nodes. */
  public static final class CopyStore extends LeaderStore {
    @Override
    public String start() {
      return TestedStore.java(MyStore.class, "$LAB_LISTEN $LAB_PEERS $LAB_DATA copies");
    }
  }

  private record Client(String address) implements TestedStore.StoreClient {
    @Override
    public String read(String key) throws Exception {
      HttpResponse<String> answer = send("GET", key, "");
      return answer.statusCode() == 404 ? null : answer.body();
    }

    @Override
    public void write(String key, String value) throws Exception {
      send("PUT", key, value);
    }

    private HttpResponse<String> send(String method, String key, String body) throws Exception {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("http://" + address + "/" + key))
              .method(method, BodyPublishers.ofString(body))
              .timeout(Duration.ofSeconds(2))
              .build();
      HttpResponse<String> answer = HTTP.send(request, BodyHandlers.ofString());
      if (answer.statusCode() >= 500) {
        throw new IOException(answer.body());
      }
      return answer;
    }
  }

  @Test
  void theLeaderAnswersRight() {
    ChaosLab.of(LeaderStore.class)
        .nodes(3)
        .faults("partition,kill")
        .seconds(10)
        .run()
        .assertValid();
  }

  @Test
  void copiesAnswerWithOldValues() {
    ChaosLab.ChaosResult result =
        ChaosLab.of(CopyStore.class).nodes(3).faults("partition").seconds(10).run();
    assertThatThrownBy(result::assertValid).hasMessageStartingWith("Not linearizable");
  }
}
