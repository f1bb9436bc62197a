package io.slotkeeper.client.jedis;

import io.slotkeeper.client.TcpTimeouts;
import java.io.IOException;
import java.net.Socket;
import javax.net.ssl.SSLSocket;
import redis.clients.jedis.DefaultJedisSocketFactory;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.util.IOUtils;

/** Adds the {@link TcpTimeouts} to Jedis's sockets, because its read timeout applies to neither subscribers nor blocking commands. */
final class KeepAliveSockets extends DefaultJedisSocketFactory {
    KeepAliveSockets(HostAndPort address, JedisClientConfig config) {
        super(address, config);
    }

    @Override
    public Socket createSocket() {
        Socket socket = super.createSocket();
        try {
            // Jedis wraps a TLS socket in one that does not pass these options on.
            if (!(socket instanceof SSLSocket)) {
                TcpTimeouts.applyTo(socket);
            }
            return socket;
        } catch (IOException e) {
            IOUtils.closeQuietly(socket);
            throw new JedisConnectionException(e);
        }
    }
}
