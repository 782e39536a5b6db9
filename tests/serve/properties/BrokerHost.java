import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import javax.security.auth.login.Configuration;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;

/**
 * Runs one Kafka node after another in the same JVM, which saves most of their startup time. Each
 * line of stdin is a command with tabs between its words. Each line of stdout is "ok" or an error.
 */
public final class BrokerHost {
    private static KafkaRaftServer server;

    private BrokerHost() {}

    public static void main(String[] arguments) throws Exception {
        PrintStream results = System.out;
        System.setOut(System.err);
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            try {
                execute(line.split("\t"));
                results.println("ok");
            } catch (Exception error) {
                error.printStackTrace();
                results.println(error.toString().replace('\n', ' '));
            }
        }
        Runtime.getRuntime().halt(0);
    }

    private static void execute(String[] words) throws Exception {
        switch (words[0]) {
            case "start" -> start(words[1], words[2], words[3]);
            case "trust" -> writeTrustStore(words[1], words[2], words[3], words[4]);
            default -> {
                server.shutdown();
                server.awaitShutdown();
            }
        }
    }

    private static void start(String properties, String clusterId, String jaas) throws Exception {
        System.setProperty("java.security.auth.login.config", jaas);
        Configuration.setConfiguration(null);
        StorageTool.execute(new String[] {"format", "-t", clusterId, "-c", properties}, System.err);
        server = new KafkaRaftServer(
            KafkaConfig.fromProps(Utils.loadProps(properties), false), Time.SYSTEM);
        server.startup();
    }

    private static void writeTrustStore(String pem, String type, String path, String password)
            throws Exception {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        try (var in = new FileInputStream(pem); var out = new FileOutputStream(path)) {
            for (var one : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry("ca-" + store.size(), one);
            }
            store.store(out, password.toCharArray());
        }
    }
}
