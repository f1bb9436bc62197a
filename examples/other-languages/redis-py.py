# Writes with redis-py. Arguments: the topology ports of all coordinators, as HOST:PORT.
import itertools
import sys
import time

from redis.cluster import ClusterNode, RedisCluster
from redis.exceptions import RedisClusterException, RedisError

addresses = [argument.rsplit(":", 1) for argument in sys.argv[1:]]
client = RedisCluster(startup_nodes=[ClusterNode(host, int(port)) for host, port in addresses])

for i in itertools.count():
    try:
        client.set(f"greeting:{i % 10}", "hello")
        print("ok", flush=True)
    except (RedisError, RedisClusterException) as error:
        print("err", error, flush=True)
    time.sleep(0.02)
