"""Opens connections from low ports to an NFS server, and prints how many it answers at the same time: low-ports.py ADDRESS COUNT."""

import socket
import struct
import sys

# A record with the call of NFSv3's procedure NULL, without credentials (RFC 5531).
NULL_CALL = struct.pack(">11I", 0x80000028, 1, 0, 2, 100003, 3, 0, 0, 0, 0, 0)


def answered(address: str, port: int) -> socket.socket | None:
    connection = socket.socket()
    connection.settimeout(30)
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    connection.bind(("", port))
    try:
        connection.connect((address, 2049))
        connection.sendall(NULL_CALL)
        return connection if connection.recv(1) else None
    except ConnectionError:
        return None


held = [answered(sys.argv[1], port) for port in range(100, 100 + int(sys.argv[2]))]
print(sum(connection is not None for connection in held))
