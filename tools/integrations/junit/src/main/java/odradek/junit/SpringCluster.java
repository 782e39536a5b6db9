package odradek.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.cglib.proxy.Enhancer;
import org.springframework.cglib.proxy.MethodInterceptor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.util.ClassUtils;
import org.springframework.util.FileSystemUtils;

/** Starts the cluster of one application context. Spring caches contexts with equal instances. */
record SpringCluster(OdradekKafka options) implements ContextCustomizer {
  static final String BEAN = "odradekKafka";
  private static final String BROKER = "org.springframework.kafka.test.EmbeddedKafkaKraftBroker";

  @Override
  public void customizeContext(
      ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
    var environment = context.getEnvironment();
    KafkaCluster cluster = start(context, configuration.getTestClass().getName());
    var beans = context.getBeanFactory();
    beans.registerSingleton(BEAN, cluster);
    // Beans are destroyed in reverse order, so the application's clients close first.
    ((DefaultSingletonBeanRegistry) beans).registerDisposableBean(BEAN, cluster::stop);

    String[] topics =
        Arrays.stream(options.topics())
            .map(environment::resolvePlaceholders)
            .distinct()
            .toArray(String[]::new);
    for (String topic : topics) {
      cluster.createTopic(topic, options.partitions(), options.count());
    }
    String servers = cluster.bootstrapServers();
    System.err.println("odradek: serving " + servers + ", with a verdict after each test");
    Map<String, Object> properties = new HashMap<>();
    properties.put("spring.embedded.kafka.brokers", servers);
    properties.put(options.bootstrapServersProperty(), servers);
    environment.getPropertySources().addFirst(new MapPropertySource(BEAN, properties));
    if (ClassUtils.isPresent(BROKER, context.getClassLoader())) {
      Class<?> type = ClassUtils.resolveClassName(BROKER, context.getClassLoader());
      beans.registerSingleton("embeddedKafka", embeddedBroker(type, servers, topics));
    }
  }

  private KafkaCluster start(ConfigurableApplicationContext context, String name) {
    try {
      Path directory = Files.createTempDirectory("odradek");
      try {
        List<String> files =
            BrokerFiles.write(options, directory, context.getEnvironment()::resolvePlaceholders);
        var cluster = new KafkaCluster().arguments(files.toArray(String[]::new));
        cluster.arguments(options.arguments()).start(name, !BrokerFiles.hasFixedPorts(options));
        return cluster;
      } finally {
        FileSystemUtils.deleteRecursively(directory);
      }
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  /** Returns a broker that never starts. Its helper methods use the simulated cluster. */
  private Object embeddedBroker(Class<?> type, String servers, String[] topics) {
    MethodInterceptor redirection =
        (broker, method, arguments, original) ->
            method.getName().equals("getBrokersAsString")
                ? servers
                : original.invokeSuper(broker, arguments);
    var subclass = new Enhancer();
    subclass.setSuperclass(type);
    subclass.setCallback(redirection);
    return subclass.create(
        new Class<?>[] {int.class, int.class, String[].class},
        new Object[] {options.count(), options.partitions(), topics});
  }
}
