import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Reads a topic with Kafka's own client, which leaves more of the CPU to the contenders than a client in JavaScript would.
 * Each poll prints one line: the monotonic time in microseconds, and then the key and the step of each record.
 */
public class Reader {
  private static final String STEP = "\"step\":";

  public static void main(String[] arguments) {
    String topic = arguments[1];
    Map<String, Object> settings =
        Map.of("bootstrap.servers", arguments[0], "auto.offset.reset", "earliest", "max.poll.records", 5000);
    var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new ByteArrayDeserializer());
    consumer.assign(consumer.partitionsFor(topic).stream().map(each -> new TopicPartition(topic, each.partition())).toList());
    // The first poll is printed even if it is empty, which tells the benchmark that the reader is ready.
    for (boolean isFirst = true; ; isFirst = false) {
      var records = consumer.poll(Duration.ofSeconds(1));
      var line = new StringBuilder().append(System.nanoTime() / 1000);
      for (var record : records) line.append(' ').append(record.key()).append(' ').append(stepOf(record.value()));
      if (isFirst || !records.isEmpty()) System.out.println(line);
    }
  }

  private static String stepOf(byte[] value) {
    String json = new String(value, StandardCharsets.ISO_8859_1);
    int from = json.indexOf(STEP) + STEP.length();
    return json.substring(from, json.indexOf(',', from)).trim();
  }
}
