<?php
// Writes with phpredis. Arguments: the topology ports of all coordinators, as HOST:PORT.
$coordinators = array_slice($argv, 1);

for ($i = 0; ; $i++) {
    try {
        // Create a client for each request or job, as PHP-FPM does. It then starts with the current slot map.
        $client = new RedisCluster(null, $coordinators, 2.0, 2.0);
        echo $client->set('greeting:' . $i % 10, 'hello') ? "ok\n" : "err {$client->getLastError()}\n";
    } catch (RedisClusterException $error) {
        echo "err {$error->getMessage()}\n";
    }
    usleep(20000);
}
