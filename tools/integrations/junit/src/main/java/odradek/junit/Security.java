package odradek.junit;

import com.google.gson.JsonObject;
import java.util.HashMap;
import java.util.Map;

/** Translates the server's description of its security into the settings of Kafka's clients. */
final class Security {
  private Security() {}

  static Map<String, String> clientConfig(JsonObject ready, String user, String password) {
    JsonObject security = ready.getAsJsonObject("security");
    Map<String, String> config = new HashMap<>();
    if (security == null || security.get("protocol").getAsString().equals("PLAINTEXT")) {
      return config;
    }
    config.put("security.protocol", security.get("protocol").getAsString());
    if (security.has("trustStore")) {
      config.put("ssl.truststore.location", security.get("trustStore").getAsString());
    }
    if (security.has("clientCertificate")) {
      config.put("ssl.keystore.type", "PEM");
      config.put("ssl.keystore.location", security.get("clientCertificate").getAsString());
    }
    if (security.has("mechanisms")) {
      String mechanism = security.getAsJsonArray("mechanisms").get(0).getAsString();
      config.put("sasl.mechanism", mechanism);
      config.put("sasl.jaas.config", jaasConfig(mechanism, user, password));
    }
    return config;
  }

  private static String jaasConfig(String mechanism, String user, String password) {
    if (user == null || password == null) {
      throw new IllegalStateException(
          "the cluster requires SASL; pass a user and a password to clientConfig(), or add user()");
    }
    return String.format(
        "org.apache.kafka.common.security.%s required username=%s password=%s;",
        mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule",
        quoted(user),
        quoted(password));
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
