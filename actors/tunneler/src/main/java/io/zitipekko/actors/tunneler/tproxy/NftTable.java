package io.zitipekko.actors.tunneler.tproxy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zitipekko.transport.system.SystemError;
import io.zitipekko.transport.text.Cause;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Our nftables table. An {@code nft -i} child owns it, so it survives {@code flush ruleset} and vanishes when the child
 * reads the end of our pipe. Where the kernel or {@code nft} cannot do that, it is an ordinary table. Blocks, and is not
 * thread-safe.
 */
final class NftTable {
    private static final Logger LOG = LoggerFactory.getLogger(NftTable.class);

    private final Program nft;
    private @Nullable Owner owner;

    NftTable(Program nft) {
        this.nft = nft;
    }

    /** The table must not exist. */
    void create() throws IOException {
        // Unless it is terse, it reads all elements of all sets to list a chain.
        owner = new Owner(nft.startDetached("-i", "-t"));
        try {
            run("create table " + Ruleset.TABLE + " { flags owner; }");
        } catch (IOException e) {
            LOG.debug("the nftables table cannot have an owner: {}", Cause.text(e));
            release();
            run("add table " + Ruleset.TABLE);
        }
    }

    /** Runs one line as one transaction, and returns its output. */
    String run(String commands) throws IOException {
        try {
            return owner == null ? nft.run(commands + "\n", "-t", "-f", "-") : owner.run(commands);
        } catch (IOException e) {
            throw SystemError.MESSAGE_TOO_LONG.isReportedBy(e)
                    ? new IOException(
                            "the services have too many addresses and ports for nft in a user namespace (about 8,000):"
                                    + " give this identity fewer, or run the tunneler as real root",
                            e)
                    : e;
        }
    }

    boolean isIntact() {
        return owner == null ? has(Ruleset.TABLE) : owner.process.isAlive();
    }

    /** Whether a table of ours has its rules. */
    boolean has(String table) {
        try {
            return run("list chain " + table + " postrouting").contains(" drop");
        } catch (IOException gone) {
            return false;
        }
    }

    /** Ends the child, and so the table that it owns. */
    void release() {
        if (owner != null) {
            owner.process.destroyForcibly().onExit().join();
            owner = null;
        }
    }

    private static final class Owner {
        final Process process;
        private final Writer in;
        private final BufferedReader out;

        Owner(Process process) {
            this.process = process;
            this.in = process.outputWriter(UTF_8);
            this.out = process.inputReader(UTF_8);
        }

        String run(String commands) throws IOException {
            CompletableFuture<Boolean> inTime = Program.deadline(process);
            try {
                // Success prints nothing, so a second command shows where the answer ends.
                in.write(commands + "\ndescribe meta mark\n");
                in.flush();
                StringBuilder answer = new StringBuilder();
                for (String line = out.readLine(); line != null; line = out.readLine()) {
                    if (line.contains("datatype mark")) {
                        if (answer.indexOf("Error") >= 0) {
                            throw new IOException("nft failed: " + Program.complaint(answer.toString()));
                        }
                        return answer.toString();
                    }
                    answer.append(line).append('\n');
                }
                throw new IOException("nft has exited: " + Program.complaint(answer.toString()));
            } finally {
                inTime.complete(true);
            }
        }
    }
}
