package io.zitipekko.sdk.device;

import io.zitipekko.transport.system.InstalledFiles;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** All processes, from the script that {@code up --service} has installed for its own user. systemd ends a connection after a minute. */
record RootsProcesses(SocketChannel script, InputStream answers) implements Processes, Closeable {
    static final Path SOCKET = InstalledFiles.locate(Path.of("/run/ziti-pekko-posture.socket"));

    private static final int MAX_RECORD_LENGTH = 8192;
    private static final Pattern PROCESS = Pattern.compile("(?s)/proc/(\\d{1,10}) (.+)");

    static RootsProcesses at(Path socket) throws IOException {
        SocketChannel script = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        return new RootsProcesses(script, new BufferedInputStream(Channels.newInputStream(script)));
    }

    @Override
    public List<Listed> all() throws IOException {
        return ask("list").stream()
                .map(PROCESS::matcher)
                .filter(Matcher::matches)
                .map(found -> new Listed(Long.parseLong(found.group(1)), found.group(2)))
                .toList();
    }

    @Override
    public boolean hidesOthers() {
        return false;
    }

    @Override
    public Hash hash(long pid, String program, Hash known) throws IOException {
        List<String> answer = ask("hash " + pid + " " + known.version());
        if (answer.size() == 2) {
            return new Hash(answer.get(0), answer.get(1));
        }
        return answer.equals(List.of(known.version())) ? known : Hash.UNKNOWN;
    }

    private List<String> ask(String request) throws IOException {
        script.write(StandardCharsets.UTF_8.encode(request + "\n"));
        List<String> records = new ArrayList<>();
        for (String record = record(); !record.isEmpty(); record = record()) {
            records.add(record);
        }
        return records;
    }

    private String record() throws IOException {
        ByteArrayOutputStream record = new ByteArrayOutputStream();
        for (int next = answers.read(); next != 0; next = answers.read()) {
            if (next < 0 || record.size() == MAX_RECORD_LENGTH) {
                throw new IOException("the answer of " + SOCKET + " is incomplete");
            }
            record.write(next);
        }
        return record.toString(StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        script.close();
    }
}
