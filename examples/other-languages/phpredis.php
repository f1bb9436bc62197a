<?php
// Writes with phpredis. Arguments: the topology ports of all coordinators, as HOST:PORT.
$client = new RedisCluster(null, array_slice($argv, 1));

for ($i = 0; ; $i++) {
    try {
        echo $client->set('greeting:' . $i % 10, 'hello') ? "ok\n" : "err {$client->getLastError()}\n";
    } catch (RedisClusterException $error) {
        echo "err {$error->getMessage()}\n";
    }
    usleep(20000);
}
