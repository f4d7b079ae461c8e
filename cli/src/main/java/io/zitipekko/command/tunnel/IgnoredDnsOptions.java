package io.zitipekko.command.tunnel;

import java.util.List;
import picocli.CommandLine.Option;

/** OpenZiti's name server flags, for commands without a name server. {@link TunnelOptions} warns of them. */
final class IgnoredDnsOptions {
    @Option(
            names = {
                "-r",
                "--resolver",
                "-d",
                "--dns-svc-ip-range",
                "--dnsSvcIpRange",
                "--dns-upstream",
                "--dnsUpstream",
                "--dns-upstream-mode",
                "--dnsUpstreamMode",
                "--dns-unanswerable",
                "--dnsUnanswerable"
            },
            hidden = true)
    List<String> ignored = List.of();
}
