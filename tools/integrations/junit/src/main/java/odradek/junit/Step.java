package odradek.junit;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.Map;

/** An immutable timeline step of the scenario format. Without a trigger, it applies at once. */
public final class Step {
  private final JsonObject fields;

  private Step(JsonObject fields) {
    this.fields = fields;
  }

  /** Creates a step with an action such as {@code pause}. */
  public static Step of(String action) {
    return new Step(new JsonObject()).field("do", action);
  }

  /** Selects the processes, as in {@code leader:orders-0}. */
  public Step target(String... selectors) {
    return field("target", selectors);
  }

  /** Selects the sides of a network fault. */
  public Step between(String... sides) {
    return field("between", sides);
  }

  /** Undoes the action after this time. */
  public Step duration(Duration duration) {
    return field("for", duration.toNanos() + "ns");
  }

  /** Sets a parameter of the action. */
  public Step with(String name, Object value) {
    JsonObject parameters =
        fields.has("with") ? fields.getAsJsonObject("with").deepCopy() : new JsonObject();
    parameters.add(name, Server.JSON.toJsonTree(value));
    return field("with", parameters);
  }

  /** Delays the action until the condition is true. */
  public Step when(Map<String, ?> condition) {
    return field("when", condition);
  }

  /** Names the step for {@link KafkaCluster#waitStepFired}. */
  public Step id(String id) {
    return field("id", id);
  }

  /** Sets another field, such as {@code every} or {@code symmetric}. */
  public Step field(String name, Object value) {
    JsonObject copy = fields.deepCopy();
    copy.add(name, Server.JSON.toJsonTree(value));
    return new Step(copy);
  }

  JsonObject json() {
    return fields;
  }

  /** Returns the step's JSON, or only its action if it has a password. */
  @Override
  public String toString() {
    String action = fields.get("do").getAsString();
    return action.equals("change-password") ? action : fields.toString();
  }
}
