// Prints a Kafka release's configuration keys, metadata versions and feature levels. The arguments
// are the files of the earlier releases, and only the differences from them are printed. A leading
// "-" marks a line that no longer applies.
//
//   java -cp "DIRECTORY OF KAFKA'S JARS/*" tests/facts/Facts.java tests/facts/*.tsv
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

// Uses reflection, because some classes moved between releases, and so that linting needs no jars.
public class Facts {
    // The scope, and the class and member that define its keys. The scopes are S (server),
    // Q (client quota), T (topic), G (group), P (producer) and R (consumer).
    private static final String[][] DEFINITIONS = {
        {"S", "org.apache.kafka.server.config.AbstractKafkaConfig", "CONFIG_DEF"},
        {"S", "org.apache.kafka.server.config.QuotaConfig", "brokerQuotaConfigs"},
        {"S", "org.apache.kafka.server.config.QuotaConfigs", "brokerQuotaConfigs"},  // 3.9
        {"Q", "org.apache.kafka.server.config.QuotaConfig", "userAndClientQuotaConfigs"},
        {"Q", "org.apache.kafka.server.config.QuotaConfigs", "userAndClientQuotaConfigs"},  // 3.9
        {"T", "org.apache.kafka.storage.internals.log.LogConfig", "CONFIG"},
        {"G", "org.apache.kafka.coordinator.group.GroupConfig", "CONFIG"},
        {"G", "org.apache.kafka.coordinator.group.GroupConfig", "CONFIG_DEF"},  // Since 4.3.
        {"P", "org.apache.kafka.clients.producer.ProducerConfig", "configDef"},
        {"R", "org.apache.kafka.clients.consumer.ConsumerConfig", "configDef"},
    };

    private static final String[][] DYNAMIC = {
        {"kafka.server.DynamicConfig$Broker$", "brokerConfigs"},
        {"org.apache.kafka.server.config.DynamicConfig$Broker", "BROKER_CONFIGS"},  // Since 4.3.
    };

    private static Object required;  // The sentinel for a key without a default.

    private static Object member(String type, String name) throws Exception {
        Class<?> owner;
        try {
            owner = Class.forName(type);
        } catch (ClassNotFoundException missing) {
            return null;
        }
        for (var field : owner.getDeclaredFields())
            if (field.getName().equals(name)) {
                field.setAccessible(true);
                return field.get(null);
            }
        for (var method : owner.getMethods())
            if (method.getName().equals(name))
                return method.invoke(null);
        return null;
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        return owner.getClass().getField(name).get(owner);
    }

    // The keys that a ConfigDef defines, by name.
    private static Map<?, ?> keysOf(Object definition) throws ReflectiveOperationException {
        return (Map<?, ?>) definition.getClass().getMethod("configKeys").invoke(definition);
    }

    private static String text(Object value) {
        if (value == null || value == required)
            return "-";
        if (value instanceof List<?> list)
            return list.isEmpty() ? "\"\""
                                  : list.stream().map(Facts::text).collect(Collectors.joining(","));
        String plain = value instanceof Class<?> type ? type.getName() : String.valueOf(value);
        return plain.isEmpty() ? "\"\"" : plain;
    }

    // Formats "[1,...]" as "1.." and "[b, a]" as "{a,b}", or as "~{a,b}" if it is case-insensitive.
    // Other validators have no useful description.
    private static String range(Object validator) {
        String all = String.valueOf(validator).replace(":PnDTnHnMn.nS", ":*");
        if (all.equals("[1,...,9] or -1"))  // The gzip levels.
            return "{-1,1,2,3,4,5,6,7,8,9}";
        String prefix = "(case insensitive) ";
        boolean anyCase = all.startsWith(prefix) || all.contains("batch_optimized");
        String list = anyCase ? all.replace(prefix, "").toLowerCase(Locale.ROOT) : all;
        if (!list.startsWith("[") || !list.endsWith("]") || list.startsWith("[partitionId]") ||
            list.contains("-IV"))  // Every metadata.version.
            return "";
        String inside = list.substring(1, list.length() - 1);
        if (inside.contains("..."))
            return inside.replace(",...,", "..").replace(",...", "..").replace("...,", "..");
        return (anyCase ? "~{" : "{") +
               Arrays.stream(inside.split(", *"))
                   .filter(value -> !value.equals("unknown"))  // In 3.9; not a real protocol.
                   .sorted()
                   .collect(Collectors.joining(",")) +
               "}";
    }

    private static void addKeys(List<String> facts) throws Exception {
        var synonyms = (Map<?, ?>) member(
            "org.apache.kafka.server.config.ServerTopicConfigSynonyms", "TOPIC_CONFIG_SYNONYMS");
        var dynamic = new TreeSet<String>();  // Keys that can change at run time.
        for (String[] definition : DYNAMIC) {
            Object all = member(definition[0], definition[1]);
            if (all != null)
                keysOf(all).keySet().forEach(name -> dynamic.add((String) name));
        }
        var keys = new TreeMap<String, String>();  // From a key's row to its scopes.
        for (String[] definition : DEFINITIONS) {
            Object all = member(definition[1], definition[2]);
            if (all == null)
                continue;
            for (Object key : keysOf(all).values()) {
                var name = (String) field(key, "name");
                // Applications set a client's internal keys; the others are for Kafka's tests.
                if (name.startsWith("internal.") && !"PR".contains(definition[0]))
                    continue;
                String type = field(key, "type").toString().toLowerCase(Locale.ROOT);
                String row = String.join("\t", name, type, text(field(key, "defaultValue")),
                                         range(field(key, "validator")));
                if (definition[0].equals("T") && synonyms.containsKey(name))
                    row += "\t=" + synonyms.get(name);
                if ((boolean) field(key, "internalConfig"))  // Hidden in DescribeConfigs.
                    row += "\tinternal";
                if (definition[0].equals("S") && dynamic.contains(name))
                    row += "\tdynamic";
                keys.merge(row.stripTrailing(), definition[0], (a, b) -> a.contains(b) ? a : a + b);
            }
        }
        keys.forEach((row, scopes) -> facts.add("key\t" + scopes + "\t" + row));
    }

    private static void addFeatures(List<String> facts) throws Exception {
        Class<?> metadata = Class.forName("org.apache.kafka.server.common.MetadataVersion");
        int latest = ((Enum<?>) member(metadata.getName(), "LATEST_PRODUCTION")).ordinal();
        for (Object version : metadata.getEnumConstants()) {
            short level = (short) metadata.getMethod("featureLevel").invoke(version);
            if (level > 0 && ((Enum<?>) version).ordinal() <= latest)
                facts.add("metadata\t" + level + "\t" + version + "\t" +
                          metadata.getMethod("didMetadataChange").invoke(version));
        }
        for (String name : new String[] {"Feature", "Features"}) {  // The second in 3.9.
            Class<?> type;
            try {
                type = Class.forName("org.apache.kafka.server.common." + name);
            } catch (ClassNotFoundException other) {
                continue;
            }
            for (Object feature : type.getEnumConstants()) {
                var called = (String) type.getMethod("featureName").invoke(feature);
                if (!called.contains("test"))
                    facts.add("feature\t" + called + "\t" +
                              type.getMethod("latestProduction").invoke(feature));
            }
        }
    }

    private static TreeSet<String> factsIn(String[] files) throws IOException {
        var facts = new TreeSet<String>();
        for (String file : files)
            for (String line : Files.readAllLines(Path.of(file)))
                if (line.startsWith("-"))
                    facts.remove(line.substring(1));
                else if (!line.startsWith("#"))
                    facts.add(line);
        return facts;
    }

    public static void main(String[] earlier) throws Exception {
        required = member("org.apache.kafka.common.config.ConfigDef", "NO_DEFAULT_VALUE");
        var facts = new ArrayList<String>();
        addKeys(facts);
        addFeatures(facts);
        TreeSet<String> known = factsIn(earlier);
        var changes = new ArrayList<String>();
        for (String fact : facts)
            if (!known.remove(fact))
                changes.add(fact);
        for (String fact : known)
            changes.add("-" + fact);
        if (earlier.length > 0)  // Sort by name, so that old and new lines are adjacent.
            changes.sort(Comparator.comparing((String fact) -> fact.split("\t")[2])
                             .thenComparing(Comparator.reverseOrder()));
        var release = new Properties();
        try (var file = Facts.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            release.load(file);
        }
        System.out.println("# Kafka " + release.getProperty("version"));
        changes.forEach(System.out::println);
    }
}
