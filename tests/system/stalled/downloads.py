"""`serve PORT` answers b"e" with an echo and b"d" with endless data. `stall PORT TRIED FEWEST` opens downloads and reads none."""

import selectors
import socket
import sys
import time

PATIENCE = 20
ECHO_SECONDS = 2
RESUME_SECONDS = 5
MOST_REFUSALS = 30


def serve(port: int) -> None:
    listener = socket.create_server(("127.0.0.1", port), backlog=4096)
    sockets = selectors.DefaultSelector()
    sockets.register(listener, selectors.EVENT_READ)
    data = bytes(65536)
    while True:
        for key, events in sockets.select():
            if key.fileobj is listener:
                accepted = listener.accept()[0]
                accepted.setblocking(False)
                sockets.register(accepted, selectors.EVENT_READ, accepted)
                continue
            client: socket.socket = key.data
            try:
                if events & selectors.EVENT_WRITE:
                    client.send(data)
                elif (request := client.recv(1)) == b"d":
                    sockets.modify(client, selectors.EVENT_WRITE, client)
                elif request:
                    client.send(request)
                else:
                    raise ConnectionError
            except ConnectionError:
                sockets.unregister(client)
                client.close()


def read(peer: socket.socket, length: int, within: float) -> None:
    began = time.monotonic()
    while length > 0:
        part = peer.recv(min(length, 65536))
        if not part:
            raise ConnectionError
        length -= len(part)
    if time.monotonic() - began > within:
        sys.exit(f"a read took {time.monotonic() - began:.1f} s (expected: at most {within} s)")


def stall(port: int, tried: int, fewest: int) -> None:
    session = socket.create_connection(("127.0.0.1", port), PATIENCE)
    # The first echo includes the first dial of cold JVMs, and nothing is stalled yet.
    session.sendall(b"e")
    read(session, 1, PATIENCE)
    held: list[socket.socket] = []
    for number in range(tried):
        if number % 100 == 0 or number - len(held) > MOST_REFUSALS:
            session.sendall(b"e")
            read(session, 1, ECHO_SECONDS)
        if number - len(held) > MOST_REFUSALS:
            break
        download = socket.socket()
        download.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
        download.settimeout(PATIENCE)
        try:
            download.connect(("127.0.0.1", port))
            download.sendall(b"d")
            read(download, 1, PATIENCE)
            held.append(download)
        except ConnectionError:
            download.close()
    print(f"{len(held)} downloads are stalled")
    if len(held) < fewest:
        sys.exit(f"expected: at least {fewest}")
    for download in (held[0], held[len(held) // 2]):
        read(download, 400_000, RESUME_SECONDS)


if __name__ == "__main__":
    if sys.argv[1] == "serve":
        serve(int(sys.argv[2]))
    else:
        stall(*(int(word) for word in sys.argv[2:]))
