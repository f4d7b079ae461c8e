package io.zitipekko.actors.tunneler.tproxy;

import static java.nio.charset.StandardCharsets.UTF_8;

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
        owner = new Owner(nft.startDetached("-i"));
        try {
            run("create table " + Ruleset.TABLE + " { flags owner; }");
        } catch (IOException e) {
            LOG.debug("the nftables table cannot have an owner: {}", e.getMessage());
            release();
            run("add table " + Ruleset.TABLE);
        }
    }

    /** Runs one line as one transaction. */
    void run(String commands) throws IOException {
        if (owner == null) {
            nft.run(commands + "\n", "-f", "-");
        } else {
            owner.run(commands);
        }
    }

    boolean isIntact() {
        try {
            return owner == null
                    ? nft.run("", "list chain " + Ruleset.TABLE + " output").contains("jump choose")
                    : owner.process.isAlive();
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

        void run(String commands) throws IOException {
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
                        return;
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
