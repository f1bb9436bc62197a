import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.List;
import org.redisson.Redisson;
import org.redisson.api.RBucket;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;

/**
 * A Redisson application, which {@code slotkeeper bench clients} runs from this source file: {@code java -cp REDISSON
 * RedissonApplication.java NAME HOST PORT WRITERS READERS PAUSE_MILLIS}.
 *
 * <p>Standard input provides the keys, one per line, up to an empty line. The program exits when its input is closed.
 * After each operation it prints THREAD NANOS and "ok" or the error. The writers are the first threads.
 */
public class RedissonApplication {
    public static void main(String[] args) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in));
        List<String> keys = new ArrayList<>();
        for (String line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
            keys.add(line);
        }
        Config config = new Config();
        config.useClusterServers().addNodeAddress("redis://" + args[1] + ":" + args[2]);
        RedissonClient redis = Redisson.create(config);
        int writers = Integer.parseInt(args[3]);
        int threads = writers + Integer.parseInt(args[4]);
        for (int i = 0; i < threads; i++) {
            int thread = i;
            new Thread(() -> repeat(redis, keys, thread, thread < writers, Long.parseLong(args[5]))).start();
        }
        while (in.readLine() != null) {
            // No further input is expected. End of input is the signal to exit.
        }
        System.exit(0);
    }

    private static void repeat(RedissonClient redis, List<String> keys, int thread, boolean write, long pauseMillis) {
        for (int number = 0; ; number++) {
            try {
                // Other clients write the same keys, as text.
                RBucket<String> bucket = redis.getBucket(keys.get(number % keys.size()), StringCodec.INSTANCE);
                if (write) {
                    bucket.set("redisson" + number);
                } else {
                    bucket.get();
                }
                report(thread, "ok");
                Thread.sleep(pauseMillis);
            } catch (Exception e) {
                report(thread, e.toString());
            }
        }
    }

    private static void report(int thread, String text) {
        System.out.println(thread + " " + System.nanoTime() + " " + text.replaceAll("\\s+", " "));
    }
}
