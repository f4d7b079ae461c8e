package io.zitipekko.command;

import com.sun.jna.Function;
import com.sun.jna.Pointer;
import com.sun.jna.ptr.IntByReference;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.system.NativeCode;
import io.zitipekko.transport.text.Cause;
import java.util.List;

/**
 * The entry point of {@code ziti-pekko.cmd}. Java on Windows gets its arguments in the system's code page, which lacks the letters of most
 * languages, and a console expects yet another one.
 */
public final class WindowsMain {
    private static final int UTF_8 = 65001;

    private WindowsMain() {}

    public static void main(String[] args) {
        String[] typed;
        try {
            typed = arguments(args, commandLine());
            showUtf8();
        } catch (LinkageError e) {
            Invocation.err()
                    .println("ziti-pekko: warning: letters beyond ASCII may be wrong, because JNA cannot be loaded: "
                            + Cause.text(e) + ". " + NativeCode.remedy());
            typed = args;
        }
        Main.main(typed);
    }

    /** Java's own arguments have their wildcards expanded, so they stay unless they may have lost a letter. */
    static String[] arguments(String[] ofJava, List<String> commandLine) {
        List<String> typed =
                commandLine.subList(commandLine.indexOf(WindowsMain.class.getName()) + 1, commandLine.size());
        boolean ascii = typed.stream().flatMapToInt(String::chars).allMatch(letter -> letter < 128);
        return ascii ? ofJava : typed.toArray(String[]::new);
    }

    private static List<String> commandLine() {
        Pointer line = function("kernel32", "GetCommandLineW").invokePointer(new Object[0]);
        IntByReference count = new IntByReference();
        Pointer words = function("shell32", "CommandLineToArgvW").invokePointer(new Object[] {line, count});
        return List.of(words.getWideStringArray(0, count.getValue()));
    }

    /** Unlike {@code chcp}, this leaves the console's input alone, where older consoles cannot do UTF-8. */
    private static void showUtf8() {
        int before = function("kernel32", "GetConsoleOutputCP").invokeInt(new Object[0]);
        // Without a console it is 0.
        if (before != 0 && before != UTF_8) {
            Function set = function("kernel32", "SetConsoleOutputCP");
            set.invokeVoid(new Object[] {UTF_8});
            Runtime.getRuntime().addShutdownHook(new Thread(() -> set.invokeVoid(new Object[] {before}), "console"));
        }
    }

    private static Function function(String library, String name) {
        return Function.getFunction(library, name, Function.ALT_CONVENTION);
    }
}
