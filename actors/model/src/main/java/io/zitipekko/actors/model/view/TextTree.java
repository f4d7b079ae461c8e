package io.zitipekko.actors.model.view;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Values under texts, in the order of the texts. Immutable. A changed tree shares all unchanged data with the previous
 * one. Sorted values become a tree in a single pass, because a controller reads its whole model at each start.
 *
 * <p>This is a weight-balanced tree: no side of a node has more than three times as many values as the other side.
 */
final class TextTree<V> {
    private static final TextTree<?> EMPTY = new TextTree<>(null);
    private static final int DELTA = 3;
    private static final int RATIO = 2;

    private final @Nullable Node<V> root;

    private TextTree(@Nullable Node<V> root) {
        this.root = root;
    }

    private static final class Node<V> {
        private final String key;
        private final V value;
        private final @Nullable Node<V> left;
        private final @Nullable Node<V> right;
        private final int size;

        Node(String key, V value, @Nullable Node<V> left, @Nullable Node<V> right) {
            this.key = key;
            this.value = value;
            this.left = left;
            this.right = right;
            this.size = size(left) + size(right) + 1;
        }
    }

    /** The cast is safe, because an empty tree has no values. */
    @SuppressWarnings("unchecked")
    static <V> TextTree<V> empty() {
        return (TextTree<V>) EMPTY;
    }

    /**
     * @param keys in ascending order, each once
     * @param values in the order of their keys
     */
    static <V> TextTree<V> ofSorted(List<String> keys, List<V> values) {
        return new TextTree<>(build(keys, values, 0, keys.size()));
    }

    private static <V> @Nullable Node<V> build(List<String> keys, List<V> values, int from, int to) {
        if (from == to) {
            return null;
        }
        int middle = (from + to) >>> 1;
        return new Node<>(
                keys.get(middle),
                values.get(middle),
                build(keys, values, from, middle),
                build(keys, values, middle + 1, to));
    }

    int size() {
        return size(root);
    }

    private static int size(@Nullable Node<?> node) {
        return node == null ? 0 : node.size;
    }

    @Nullable
    V get(String key) {
        Node<V> node = root;
        while (node != null) {
            int order = key.compareTo(node.key);
            if (order == 0) {
                return node.value;
            }
            node = order < 0 ? node.left : node.right;
        }
        return null;
    }

    boolean contains(String key) {
        return get(key) != null;
    }

    /** Calls {@code action} with each value, in the order of the keys. */
    void forEach(Consumer<? super V> action) {
        forEach(root, action);
    }

    private static <V> void forEach(@Nullable Node<V> start, Consumer<? super V> action) {
        for (Node<V> node = start; node != null; node = node.right) {
            forEach(node.left, action);
            action.accept(node.value);
        }
    }

    /** For tests. @throws IllegalStateException when one side of a node is too large */
    void requireBalance() {
        requireBalance(root);
    }

    private static void requireBalance(@Nullable Node<?> node) {
        if (node != null) {
            int left = size(node.left);
            int right = size(node.right);
            if (left + right > 1 && (left > DELTA * right || right > DELTA * left)) {
                throw new IllegalStateException(left + " and " + right + " values beside '" + node.key + "'");
            }
            requireBalance(node.left);
            requireBalance(node.right);
        }
    }

    /** The tree with {@code value} in place of any value with the same key. */
    TextTree<V> put(String key, V value) {
        return new TextTree<>(put(root, key, value));
    }

    private static <V> Node<V> put(@Nullable Node<V> node, String key, V value) {
        if (node == null) {
            return new Node<>(key, value, null, null);
        }
        int order = key.compareTo(node.key);
        if (order == 0) {
            return new Node<>(key, value, node.left, node.right);
        }
        return order < 0
                ? balanced(node, put(node.left, key, value), node.right)
                : balanced(node, node.left, put(node.right, key, value));
    }

    TextTree<V> remove(String key) {
        return contains(key) ? new TextTree<>(remove(root, key)) : this;
    }

    private static <V> @Nullable Node<V> remove(@Nullable Node<V> node, String key) {
        if (node == null) {
            return null;
        }
        int order = key.compareTo(node.key);
        if (order == 0) {
            return joined(node.left, node.right);
        }
        return order < 0
                ? balanced(node, remove(node.left, key), node.right)
                : balanced(node, node.left, remove(node.right, key));
    }

    /** Both sides of a removed node. The larger side gives the new middle. */
    private static <V> @Nullable Node<V> joined(@Nullable Node<V> left, @Nullable Node<V> right) {
        if (left == null) {
            return right;
        }
        if (right == null) {
            return left;
        }
        if (left.size > right.size) {
            Node<V> last = left;
            while (last.right != null) {
                last = last.right;
            }
            return balanced(last, remove(left, last.key), right);
        }
        Node<V> first = right;
        while (first.left != null) {
            first = first.left;
        }
        return balanced(first, left, remove(right, first.key));
    }

    /** The value of {@code middle} between two sides, one of which has just got or lost a single value. */
    private static <V> Node<V> balanced(Node<V> middle, @Nullable Node<V> left, @Nullable Node<V> right) {
        if (size(left) + size(right) > 1) {
            if (right != null && right.size > DELTA * size(left)) {
                return towardsLeft(middle, left, right);
            }
            if (left != null && left.size > DELTA * size(right)) {
                return towardsRight(middle, left, right);
            }
        }
        return node(middle, left, right);
    }

    private static <V> Node<V> towardsLeft(Node<V> middle, @Nullable Node<V> left, Node<V> right) {
        Node<V> inner = right.left;
        return inner == null || inner.size < RATIO * size(right.right)
                ? node(right, node(middle, left, inner), right.right)
                : node(inner, node(middle, left, inner.left), node(right, inner.right, right.right));
    }

    private static <V> Node<V> towardsRight(Node<V> middle, Node<V> left, @Nullable Node<V> right) {
        Node<V> inner = left.right;
        return inner == null || inner.size < RATIO * size(left.left)
                ? node(left, left.left, node(middle, inner, right))
                : node(inner, node(left, left.left, inner.left), node(middle, inner.right, right));
    }

    private static <V> Node<V> node(Node<V> content, @Nullable Node<V> left, @Nullable Node<V> right) {
        return new Node<>(content.key, content.value, left, right);
    }
}
