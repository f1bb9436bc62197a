"""A Celery application. As a script, it enqueues jobs. ClientLog describes the output."""
import itertools
import os
import time

import celery
from kombu.transport.redis import QoS

app = celery.Celery('celery_app', broker=';'.join('sentinel://' + each for each in os.environ['SENTINELS'].split(',')))
app.conf.broker_transport_options = {'master_name': 'mymaster'}
record_delivery = QoS.append


def record_or_report(qos, message, delivery_tag):
    """The worker pops a job and records it in a second command. It drops the job if the connection closes in between."""
    try:
        record_delivery(qos, message, delivery_tag)
    except Exception:
        (number,), _, _ = message.decode()
        os.write(1, f'dropped {number}\n'.encode())
        raise


QoS.append = record_or_report


@app.task(name='job')
def job(number):
    # The worker redirects sys.stdout to its log.
    os.write(1, f'done {number}\n'.encode())


if __name__ == '__main__':
    print('version', celery.__version__, flush=True)
    for number in itertools.count():
        try:
            job.delay(number)
            print('ack', number, flush=True)
        except Exception as error:
            print('error', type(error).__name__, flush=True)
        time.sleep(0.1)
