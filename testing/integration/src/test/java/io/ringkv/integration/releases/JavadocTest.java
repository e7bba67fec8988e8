package io.ringkv.integration.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.doctree.DocCommentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;

import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Doclint can demand comments only together with a tag for every parameter. */
@Tag("process")
class JavadocTest {
    private static final List<String> MODULES =
            List.of("client", "protocol", "network/transport", "server/embedded");

    @Test
    void every_public_method_of_the_api_has_a_description() throws Exception {
        List<Path> sources = JavaApi.ofThisBuild().types().stream()
                .filter(type -> !type.contains("$"))
                .map(JavadocTest::sourceOf)
                .toList();
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files =
                compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null, files, null, null, null, files.getJavaFileObjectsFromPaths(sources));
            Stream.Builder<TreePath> methods = Stream.builder();
            for (CompilationUnitTree unit : task.parse()) {
                addMethods(new TreePath(new TreePath(unit), unit.getTypeDecls().get(0)), methods);
            }

            assertThat(methods.build())
                    .anyMatch(method -> nameOf(method).contains("connect"))
                    .anyMatch(method -> nameOf(method).contains("EmbeddedRingKv"))
                    .filteredOn(method -> !isDescribed(DocTrees.instance(task), method))
                    .map(JavadocTest::nameOf)
                    .isEmpty();
        }
    }

    private static Path sourceOf(String type) {
        String file = "src/main/java/" + type.replace('.', '/') + ".java";
        return MODULES.stream()
                .map(module -> Tool.ROOT.resolve(module).resolve(file))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> new AssertionError(type + " is in none of " + MODULES));
    }

    /** Skips the methods that inherit their comments. */
    private static void addMethods(TreePath path, Stream.Builder<TreePath> methods) {
        ClassTree type = (ClassTree) path.getLeaf();
        for (Tree member : type.getMembers()) {
            if (member instanceof ClassTree nested
                    && isPublic(type, nested.getModifiers().getFlags())) {
                addMethods(new TreePath(path, nested), methods);
            } else if (member instanceof MethodTree method
                    && isPublic(type, method.getModifiers().getFlags())
                    && !method.getModifiers().toString().contains("@Override")) {
                methods.add(new TreePath(path, method));
            }
        }
    }

    private static boolean isPublic(ClassTree owner, Set<Modifier> modifiers) {
        return owner.getKind() == Tree.Kind.INTERFACE
                ? !modifiers.contains(Modifier.PRIVATE)
                : modifiers.contains(Modifier.PUBLIC);
    }

    private static boolean isDescribed(DocTrees trees, TreePath method) {
        DocCommentTree comment = trees.getDocCommentTree(method);
        return comment != null && !comment.getFullBody().isEmpty();
    }

    private static String nameOf(TreePath method) {
        return ((ClassTree) method.getParentPath().getLeaf()).getSimpleName() + "."
                + ((MethodTree) method.getLeaf()).getName();
    }
}
