"""Writes through redis-py's Sentinel client. ClientLog describes the output."""
import itertools
import os
import time

import redis

addresses = [address.split(':') for address in os.environ['SENTINELS'].split(',')]
primary = redis.Sentinel([(host, int(port)) for host, port in addresses]).master_for('mymaster', db=1)

print('version', redis.__version__, flush=True)
for number in itertools.count():
    try:
        primary.set(f'redis-py:{number}', number)
        print('ack', number, flush=True)
    except redis.RedisError as error:
        print('error', type(error).__name__, flush=True)
    time.sleep(0.02)
