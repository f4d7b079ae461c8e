package io.zitipekko.command;

import io.zitipekko.terminal.Launcher;
import java.util.List;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * The program's own help: the commands, by what a user wants to do. It is a finished text, because picocli would take half a second to
 * lay it out. A test compares it with the commands.
 */
final class Overview {
    private static final String TEXT = """
            Usage: ziti-pekko [-hV] COMMAND
            A zero-trust overlay network, wire-compatible with OpenZiti.
              -h, --help      Show this help message and exit.
              -V, --version   Print version information and exit.

            Start:
              server      Run a network's controller and router.
              invite      Invite a machine, a user or a router.
              sso         Let people log in, with accounts or your company's login.
              expose      Make a server reachable as a private service.
              unexpose    Delete a service with everything that 'expose' created for it.
              up          Join a network by its URL and your login, or with the token from
                          'invite'.
              down        Disconnect: stop what 'up' runs, also its systemd service.
              quickstart  Start a complete network on this machine and verify an encrypted
                          round trip through it.

            Check:
              status      Show what is unhealthy: this machine's tunneler and, for an
                          administrator, the network.
              explain     Find out why an identity cannot dial a service, and how to fix it.
              ping        Show the path to a service, with the time of each hop and the TLS
                          of each connection.
              history     Show who reached what, newest first.
              unused      List the access that nobody has used, by policy and by person.

            Manage:
              login       Log in to a controller.
              list        List identities, services, routers or other entities.
              revoke      Disable an identity, a person or a group's members, and wait
                          until every router has closed their connections.
              plan        Show what 'apply' would change.
              apply       Make the network match a file.
              export      Write the network as a YAML file.
              direct      Turn direct paths on or off for the whole network, or show
                          whether they are on.
              api         Call any operation of the REST APIs with the saved login.

            Access for a time:
              grant       Let a person or an identity dial a service for a limited time.
              request     Ask for access to a service, for a limited time.
              requests    List your access requests and those that you may decide.
              approve     Approve someone else's access request.
              deny        Deny an access request, or withdraw your own.

            On this machine:
              forward     Add, remove or list the local ports of a running 'up'.
              networks    List the networks that 'up' has joined, or move a name to
                          another.
              tunnel      Connect unmodified programs to services, by their configs.
              exec        Run one command that reaches an identity's services and nothing
                          else.
              connect     Connect standard input and output to a service, as ssh's
                          ProxyCommand.

            Advanced:
              ci, controller, router, pki, edge, fabric, create, update, delete, enroll,
              run, proxy, host, agent, ops, bench, trusted-routers, completion, version

            """;

    private Overview() {}

    static String text() {
        return text(ClientPackage.isRunning());
    }

    static String text(boolean ofClient) {
        String text = TEXT + "Run '" + Launcher.typed() + " COMMAND --help' for the options of a command.\n";
        if (Launcher.packaged().isPresent()) {
            text = text.replace("bench, ", "");
        }
        if (ofClient) {
            text = without(without(text, "  server ", "  invite "), "  quickstart ", "\nCheck:")
                            .replace("controller, router, ", "")
                            .replace("run, proxy", "proxy")
                    + "This is the client package. A server or router needs the full one.\n";
        }
        return text.replace("\n", System.lineSeparator());
    }

    private static String without(String text, String from, String until) {
        return text.substring(0, text.indexOf(from)) + text.substring(text.indexOf(until));
    }

    /** Makes it the whole help of this command. */
    static void replace(UsageMessageSpec help) {
        help.sectionKeys(List.of(UsageMessageSpec.SECTION_KEY_COMMAND_LIST));
        help.sectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, _ -> text());
    }
}
