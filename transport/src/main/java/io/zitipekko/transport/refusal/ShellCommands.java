package io.zitipekko.transport.refusal;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Commands in text that the network has chosen. On a device, they would pass for its own advice. */
public final class ShellCommands {
    private static final Pattern FOR_ROOT =
            Pattern.compile("(?s)['\"`]?(?<![\\w-])(?:(?:sudo|doas|pkexec|run0)[\\s\\p{Z}]|su[\\s\\p{Z}]+-).*");

    /** Our own program, what follows an order to run something, and the usual ways to fetch a script or to destroy files. */
    private static final Pattern OTHER =
            Pattern.compile("(?is)(?:['\"]?(?<![\\w-])(?:ziti-pekko(?:\\.cmd)?[\\s\\p{Z}]+(?!controller\\b)[a-z-]"
                    + "|(?:run|execute|paste)[\\s\\p{Z}]*(?::|[\\s\\p{Z}]['\"`])"
                    + "|(?:curl|wget|iwr|irm|iex|powershell|pwsh|npx)[\\s\\p{Z}]"
                    + "|(?:rm|nc|chmod|(?:ba|z)?sh|python3?)[\\s\\p{Z}]+[-/~<])"
                    + "|\\$\\(|`|&&|\\|[\\s\\p{Z}]*(?:(?:ba|z)?sh|iex|python3?)\\b).*");

    private ShellCommands() {}

    public static boolean areIn(String text) {
        return isForRoot(text) || OTHER.matcher(text).find();
    }

    public static boolean isForRoot(String text) {
        return FOR_ROOT.matcher(text).find();
    }

    /** The text up to the first of them. */
    public static String cut(String text) {
        Matcher forRoot = FOR_ROOT.matcher(text);
        String before = forRoot.find() ? text.substring(0, forRoot.start()) : text;
        Matcher other = OTHER.matcher(before);
        if (other.find()) {
            return before.substring(0, other.start()) + "[a command]";
        }
        return before.length() < text.length() ? before + "[a command for root]" : text;
    }
}
