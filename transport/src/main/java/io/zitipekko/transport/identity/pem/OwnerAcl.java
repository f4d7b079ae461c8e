package io.zitipekko.transport.identity.pem;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Windows' counterpart of the modes 600 and 700. Blocks. */
public final class OwnerAcl {
    private OwnerAcl() {}

    /** Closes a file, or a folder and its future content, to other users. Does nothing where files have no ACL. */
    public static void restrict(Path path) throws IOException {
        AclFileAttributeView view = of(path);
        if (view != null) {
            restrict(view, user(path), Files.isDirectory(path));
        }
    }

    /** @param user needs its own entry, because the files of an elevated process belong to the group Administrators */
    static void restrict(AclFileAttributeView view, Optional<UserPrincipal> user, boolean folder) throws IOException {
        view.setAcl(Stream.concat(Stream.of(view.getOwner()), user.stream())
                .distinct()
                .map(principal -> AclEntry.newBuilder()
                        .setType(AclEntryType.ALLOW)
                        .setPrincipal(principal)
                        .setPermissions(AclEntryPermission.values())
                        .setFlags(folder ? Set.of(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT) : Set.of())
                        .build())
                .toList());
    }

    private static Optional<UserPrincipal> user(Path path) {
        String domain = System.getenv("USERDOMAIN");
        try {
            return Optional.of(path.getFileSystem()
                    .getUserPrincipalLookupService()
                    .lookupPrincipalByName((domain == null ? "" : domain + "\\") + System.getProperty("user.name")));
        } catch (IOException unknownName) {
            // As for a service, or without the domain's controller. The owner's entry is enough then.
            return Optional.empty();
        }
    }

    /** Null where files have no ACL: on other systems than Windows, and on some of its drives. */
    static @Nullable AclFileAttributeView of(Path file) throws IOException {
        AclFileAttributeView view = Files.getFileAttributeView(file, AclFileAttributeView.class);
        return view != null && Files.getFileStore(file).supportsFileAttributeView(AclFileAttributeView.class)
                ? view
                : null;
    }
}
