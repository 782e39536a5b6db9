package odradek.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The process of {@code odradek serve --fixture}, and requests to its control API. */
final class Server implements AutoCloseable {
  static final Gson JSON = new GsonBuilder().serializeNulls().disableHtmlEscaping().create();

  private static final JsonPrimitive FIXTURE_API = new JsonPrimitive(1);
  // Exit codes for an invalid scenario and an inaccessible file.
  private static final Set<Integer> INPUT_ERRORS = Set.of(65, 74);
  private static final Duration VERDICT_TIME = Duration.ofMinutes(5);
  private static final String REMEDY =
      "Set ODRADEK_PROGRAM to an odradek program of the same release as this library. "
          + "In a checkout, `tools/odradek --which` builds it and prints its path.";

  private final Duration timeout;
  private final Process process;
  private final InputStream log;
  private final JsonObject ready;

  Server(List<String> command, Duration timeout) {
    this.timeout = timeout;
    try {
      Path stderr = Files.createTempFile("odradek-", ".log"); // A full pipe would block the server.
      try {
        process = new ProcessBuilder(command).redirectError(stderr.toFile()).start();
        log = new FileInputStream(stderr.toFile());
      } finally {
        Files.delete(stderr);
      }
    } catch (IOException error) {
      throw new OdradekException(
          "cannot start " + command.get(0) + ": " + error.getMessage() + ". " + REMEDY, error);
    }
    String line = firstLine();
    ready = parseReady(line);
    if (ready == null) {
      String problem = line == null ? state() : String.format("it printed %.200s", line);
      boolean badInput = !process.isAlive() && INPUT_ERRORS.contains(process.exitValue());
      problem += "\n" + readLog() + (badInput ? "" : REMEDY);
      close();
      throw new OdradekException(command.get(0) + " did not start a cluster: " + problem);
    }
  }

  /** Returns null if stdout ends or stays silent. */
  private String firstLine() {
    var line = new FutureTask<>(process.inputReader(UTF_8)::readLine);
    Thread.ofPlatform().name("odradek-start").daemon().start(line);
    try {
      return line.get(Math.max(timeout.toSeconds(), 60), TimeUnit.SECONDS);
    } catch (InterruptedException error) {
      Thread.currentThread().interrupt();
      return null;
    } catch (ExecutionException | TimeoutException error) {
      return null;
    }
  }

  private static JsonObject parseReady(String line) {
    try {
      JsonObject document = JSON.fromJson(line, JsonObject.class);
      return document != null && FIXTURE_API.equals(document.get("fixtureApi")) ? document : null;
    } catch (JsonParseException error) {
      return null;
    }
  }

  private boolean awaitExit() {
    try {
      return process.waitFor(5, TimeUnit.SECONDS);
    } catch (InterruptedException error) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private String state() {
    return awaitExit() ? "it exited with " + process.exitValue() : "it did not respond in time";
  }

  JsonObject ready() {
    return ready;
  }

  /** Returns the part of stderr that is new since the last call. */
  synchronized String readLog() {
    try {
      return new String(log.readAllBytes(), UTF_8);
    } catch (IOException error) {
      return error.toString();
    }
  }

  /** Sends a POST if there is a body, and otherwise a GET. */
  JsonObject request(String route, Object body) {
    try {
      URI uri = URI.create(ready.get("controlUrl").getAsString() + route);
      // HttpURLConnection starts faster than HttpClient, and needs no thread.
      var connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
      connection.setReadTimeout(Math.toIntExact(timeout.plus(VERDICT_TIME).toMillis()));
      if (body != null) {
        byte[] content = JSON.toJson(body).getBytes(UTF_8);
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setDoOutput(true);
        connection.setFixedLengthStreamingMode(content.length); // Also disables retries.
        connection.getOutputStream().write(content);
      }
      if (connection.getResponseCode() == HttpURLConnection.HTTP_OK) {
        return read(connection.getInputStream());
      }
      JsonObject first =
          read(connection.getErrorStream()).getAsJsonArray("errors").get(0).getAsJsonObject();
      String suggestion = first.get("suggestion").getAsString();
      throw new OdradekException(
          first.get("message").getAsString() + (suggestion.isEmpty() ? "" : "; " + suggestion));
    } catch (IOException error) {
      throw new OdradekException(
          "the odradek server is unavailable: " + state() + "\n" + readLog(), error);
    }
  }

  private static JsonObject read(InputStream stream) throws IOException {
    try (stream) {
      return JSON.fromJson(new String(stream.readAllBytes(), UTF_8), JsonObject.class);
    }
  }

  /** Ends the process. Its files are complete once it has responded to /v1/stop. */
  @Override
  public void close() {
    try (log) {
      process.destroyForcibly();
      awaitExit();
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }
}
