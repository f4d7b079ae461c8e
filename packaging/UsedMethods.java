import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Finds the methods of Scala's and Pekko's classes that can run. Scala's compiler copies each method of a trait into each class, and most of
 * those are never called. A method can run if its class is used, and a method that can run names its signature or has its name as a string.
 */
final class UsedMethods {
    private static final Pattern THINNED = Pattern.compile("(scala|org/apache/pekko)/.*");

    /** Protobuf computes the names of its getters. */
    private static final Pattern REFLECTED = Pattern.compile("org/apache/pekko/protobufv3/.*");

    private static final Pattern REFLECTS = Pattern.compile("java/lang/(reflect/Method|invoke/MethodType;\\)Ljava/lang/invoke/MethodHandle;)");
    private static final Pattern OF_JDK = Pattern.compile("(javax?|jdk|sun)/.*");

    /** The JVM, reflection and serialization call these. */
    private static final List<String> IMPLICIT =
            List.of("<init>", "<clinit>", "values", "readObject", "writeObject", "readResolve", "writeReplace");

    /** This method names each lambda of its class. Only Java's serialization would call it, which is off in all actor systems. */
    private static final String ALL_LAMBDAS = "$deserializeLambda$";

    private final Map<String, ClassReader> unusedClasses = new HashMap<>();

    private final Set<String> parentsOfJdk = new HashSet<>();

    /** The names of classes and methods, and the signatures of methods. */
    private final Set<String> used = new HashSet<>();

    /** By a method's name and by its signature: what it names, until it is used. */
    private final Map<String, List<List<String>>> waiting = new HashMap<>();

    private final Deque<String> open = new ArrayDeque<>(IMPLICIT);

    /** @param named the classes that config files and other libraries name */
    UsedMethods(Collection<byte[]> classes, Collection<String> named) {
        for (byte[] each : classes) {
            ClassReader type = new ClassReader(each);
            if (isThinned(type)) {
                unusedClasses.put(type.getClassName(), type);
            } else {
                read(type, false);
            }
        }
        open.addAll(named);
        while (!open.isEmpty()) {
            String next = open.pop();
            if (!next.equals(ALL_LAMBDAS) && used.add(next)) {
                Objects.requireNonNullElse(waiting.remove(next), List.<List<String>>of())
                        .forEach(open::addAll);
                ClassReader type = unusedClasses.remove(next);
                if (type != null) {
                    read(type, true);
                }
            }
        }
    }

    byte[] withoutOthers(byte[] type) {
        ClassReader reader = new ClassReader(type);
        if (!isThinned(reader)) {
            return type;
        }
        boolean isUsed = used.contains(reader.getClassName());
        ClassWriter writer = new ClassWriter(0);
        ClassVisitor filter = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] exceptions) {
                return isUsed && isCalled(name, descriptor)
                        ? super.visitMethod(access, name, descriptor, signature, exceptions)
                        : null;
            }
        };
        reader.accept(filter, 0);
        return writer.toByteArray();
    }

    /** Whether this class loses its unused methods. */
    static boolean isThinned(ClassReader type) {
        return THINNED.matcher(type.getClassName()).matches()
                && (type.getAccess() & Opcodes.ACC_ANNOTATION) == 0
                && !REFLECTED.matcher(type.getClassName()).matches()
                && !REFLECTED.matcher(type.getSuperName()).matches();
    }

    private boolean isCalled(String name, String descriptor) {
        return used.contains(name) || used.contains(name + descriptor);
    }

    private void read(ClassReader type, boolean thinned) {
        if (thinned) {
            useParent(type.getSuperName());
            Arrays.stream(type.getInterfaces()).forEach(this::useParent);
        }
        // Pekko's stages have the names of their operators as strings, without any reflection.
        boolean reflects = !thinned || REFLECTS.matcher(text(type)).find();
        ClassVisitor members = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public FieldVisitor visitField(int access, String name, String of, String signature, Object value) {
                // A serializer reads a case class through its accessors.
                open.add(name + "()" + of);
                return null;
            }

            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] exceptions) {
                if (!thinned && (access & Opcodes.ACC_ABSTRACT) != 0) {
                    // Reflection may call it through an interface of that library.
                    open.add(name + descriptor);
                }
                if (!thinned || isCalled(name, descriptor)) {
                    return new Calls(open, reflects);
                }
                List<String> named = new ArrayList<>();
                for (String key : List.of(name, name + descriptor)) {
                    waiting.computeIfAbsent(key, first -> new ArrayList<>()).add(named);
                }
                return new Calls(named, reflects);
            }
        };
        type.accept(members, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    }

    private static String text(ClassReader type) {
        return new String(type.readBytes(0, type.header), StandardCharsets.ISO_8859_1);
    }

    /** The JDK calls what overrides its methods. */
    private void useParent(String parent) {
        open.add(parent);
        if (!OF_JDK.matcher(parent).matches() || !parentsOfJdk.add(parent)) {
            return;
        }
        try {
            for (Class<?> type = Class.forName(parent.replace('/', '.'), false, ClassLoader.getPlatformClassLoader());
                    type != null;
                    type = type.getSuperclass()) {
                Arrays.stream(type.getMethods()).forEach(method -> open.add(method.getName()));
                Arrays.stream(type.getDeclaredMethods()).forEach(method -> open.add(method.getName()));
            }
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("this JDK lacks " + parent + ": build the packages with a full JDK", e);
        }
    }

    private static final class Calls extends MethodVisitor {
        private final Collection<String> named;
        private final boolean reflects;

        Calls(Collection<String> named, boolean reflects) {
            super(Opcodes.ASM9);
            this.named = named;
            this.reflects = reflects;
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            Collections.addAll(named, owner, name + descriptor);
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            named.add(owner);
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            // A lambda inherits the default methods of its interface.
            visitLdcInsn(Type.getReturnType(descriptor));
            visitLdcInsn(bootstrap);
            Arrays.stream(arguments).forEach(this::visitLdcInsn);
        }

        @Override
        public void visitLdcInsn(Object constant) {
            if (constant instanceof Handle method) {
                Collections.addAll(named, method.getOwner(), method.getName() + method.getDesc());
            } else if (constant instanceof Type type && type.getSort() == Type.OBJECT) {
                named.add(type.getInternalName());
            } else if (constant instanceof String text) {
                // Scala's objects are named without their dollar sign.
                String type = text.replace('.', '/');
                if (reflects || type.contains("/")) {
                    Collections.addAll(named, type, type + "$");
                }
            }
        }
    }
}
