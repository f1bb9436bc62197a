# Confirms writes with redis-py and the REST API. Argument: the URL of a coordinator.
import functools
import itertools
import json
import sys
import time
from urllib.request import urlopen

import redis
from redis.backoff import NoBackoff
from redis.crc import key_slot
from redis.retry import Retry

COORDINATOR = sys.argv[1]
shards, asked = [], float("-inf")


@functools.cache
def client(host, port):
    return redis.Redis(host, port, socket_timeout=3, retry=Retry(NoBackoff(), 0))


def confirmed(key, *command):
    """Runs a write and returns its reply. After any exception, the outcome is unknown."""
    global shards, asked
    if (now := time.monotonic()) - asked > 1:
        with urlopen(f"{COORDINATOR}/v1/slots?current=true", timeout=2) as response:
            shards, asked = json.load(response)["shards"], now
    valid_until, slot = asked + 3, key_slot(key.encode())
    shard = next(s for s in shards if any(first <= slot <= last for first, last in s["slots"]))
    if "acks" not in shard:
        raise RuntimeError(f"{shard['id']} does not protect confirmed writes")
    pipeline = client(shard["primary"]["host"], shard["primary"]["port"]).pipeline(transaction=False)
    reply, count = pipeline.execute_command(*command).wait(shard["acks"], 1500).execute()
    if count < shard["acks"] or time.monotonic() > valid_until:
        raise TimeoutError("the write was not confirmed")
    return reply


for i in itertools.count():
    try:
        confirmed(f"greeting:{i % 10}", "SET", f"greeting:{i % 10}", "hello")
        print("ok", flush=True)
    except (OSError, RuntimeError, redis.RedisError) as error:
        print("err", error, flush=True)
    time.sleep(0.02)
