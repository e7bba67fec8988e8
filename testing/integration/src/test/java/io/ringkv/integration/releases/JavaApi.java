package io.ringkv.integration.releases;

import io.ringkv.embedded.EmbeddedRingKv;
import io.ringkv.integration.harness.Tool;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiMethod;
import japicmp.model.JApiParameter;

import org.junit.jupiter.api.extension.Extension;
import org.junit.platform.commons.JUnitException;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The Java API of one version: the packages {@code io.ringkv.client} and {@code io.ringkv.embedded}, and the types
 * reachable from their signatures. The members that expose the text protocol or stored rows are no part of it, and the manual omits them.
 *
 * @param jars those of RingKV and of its libraries
 */
record JavaApi(List<Path> jars) {
    private static final Pattern ROOT = Pattern.compile(
            "io/ringkv/(client|embedded)/(?!Health\\.|ProtocolAccess\\.)[^/-]+\\.class");

    private static final Pattern INTERNAL =
            Pattern.compile("io\\.ringkv\\.protocol\\.(Request|Reply|record\\.Row)\\b");
    /** Comparing these jars would only take time. A type that moves into one of them counts as removed. */
    private static final String NOT_API =
            "(?!ringkv-).*|ringkv-(cli|coordinator|storage-node|simulation)-.*";

    private static final Pattern OWN_TYPE =
            Pattern.compile("io\\.ringkv(\\.[a-z]+)+\\.[A-Z][\\w$]*");

    static JavaApi installedIn(Path home) throws IOException {
        return of(home.resolve("lib"), Stream.of());
    }

    static JavaApi ofThisBuild() throws IOException {
        return of(Tool.LIB, Stream.of(EmbeddedRingKv.class));
    }

    /** The extension of the embedded server implements interfaces of JUnit, which a test provides. */
    private static JavaApi of(Path lib, Stream<Class<?>> fromClassPath) throws IOException {
        Stream<Path> others = Stream.concat(
                        fromClassPath, Stream.of(Extension.class, JUnitException.class))
                .map(type -> Path.of(URI.create(
                        type.getProtectionDomain().getCodeSource().getLocation().toString())));
        try (Stream<Path> files = Files.list(lib)) {
            return new JavaApi(Stream.concat(
                            files.filter(file -> file.toString().endsWith(".jar"))
                                    .sorted(),
                            others)
                    .toList());
        }
    }

    String classPath() {
        return jars.stream().map(Path::toString).collect(Collectors.joining(":"));
    }

    /** Returns the changes in a later installation that break the source or the bytecode of a program. */
    List<String> brokenIn(JavaApi later) throws IOException, ClassNotFoundException {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.setOldClassPath(jars().stream().map(Path::toString).toList());
        options.setNewClassPath(later.jars().stream().map(Path::toString).toList());
        Set<String> types = types();
        List<String> broken = new ArrayList<>();
        for (JApiClass type :
                new JarArchiveComparator(options).compare(archives(), later.archives())) {
            String name = type.getFullyQualifiedName();
            if (types.contains(name)) {
                addBreaks(name, type, broken);
                addBreaks(name, type.getSuperclass(), broken);
                type.getInterfaces().forEach(member -> addBreaks(name, member, broken));
                type.getConstructors().forEach(member -> addBreaks(name + "()", member, broken));
                type.getMethods().stream()
                        .filter(member -> !exposesInternals(member))
                        .forEach(
                                member -> addBreaks(name + "." + member.getName(), member, broken));
                type.getFields()
                        .forEach(
                                member -> addBreaks(name + "." + member.getName(), member, broken));
            }
        }
        return broken;
    }

    private static boolean exposesInternals(JApiMethod method) {
        return Stream.concat(
                        Stream.of(method.getReturnType().getOldReturnType()),
                        method.getParameters().stream().map(JApiParameter::getType))
                .anyMatch(INTERNAL.asPredicate());
    }

    private static void addBreaks(String name, JApiCompatibility part, List<String> broken) {
        part.getCompatibilityChanges().stream()
                .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                .forEach(change -> broken.add(name + ": " + change.getType()));
    }

    /** Returns the binary names of its types. */
    Set<String> types() throws IOException, ClassNotFoundException {
        List<URL> urls = new ArrayList<>();
        for (Path jar : jars()) {
            urls.add(jar.toUri().toURL());
        }
        Set<String> types = new TreeSet<>();
        Deque<String> pending = new ArrayDeque<>(roots());
        try (URLClassLoader loader = new URLClassLoader(
                urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            while (!pending.isEmpty()) {
                Class<?> type = Class.forName(pending.remove(), false, loader);
                if (isVisible(type.getModifiers()) && types.add(type.getName())) {
                    signatures(type)
                            .filter(INTERNAL.asPredicate().negate())
                            .flatMap(signature -> OWN_TYPE.matcher(signature).results())
                            .map(MatchResult::group)
                            .forEach(pending::add);
                }
            }
        }
        return types;
    }

    private List<String> roots() throws IOException {
        List<String> roots = new ArrayList<>();
        for (JApiCmpArchive archive : archives()) {
            try (ZipFile jar = new ZipFile(archive.getFile().orElseThrow())) {
                jar.stream()
                        .map(ZipEntry::getName)
                        .filter(ROOT.asMatchPredicate())
                        .forEach(name -> roots.add(name.replace(".class", "").replace('/', '.')));
            }
        }
        return roots;
    }

    private static Stream<String> signatures(Class<?> type) {
        return Stream.of(
                        Stream.of(String.valueOf(type.getGenericSuperclass())),
                        Arrays.stream(type.getGenericInterfaces()).map(Object::toString),
                        Arrays.stream(type.getDeclaredClasses()).map(Class::getName),
                        Arrays.stream(type.getDeclaredConstructors())
                                .filter(member -> isVisible(member.getModifiers()))
                                .map(Constructor::toGenericString),
                        Arrays.stream(type.getDeclaredMethods())
                                .filter(member -> isVisible(member.getModifiers()))
                                .map(Method::toGenericString),
                        Arrays.stream(type.getDeclaredFields())
                                .filter(member -> isVisible(member.getModifiers()))
                                .map(Field::toGenericString))
                .flatMap(some -> some);
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private List<JApiCmpArchive> archives() {
        return jars().stream()
                .filter(jar -> !jar.getFileName().toString().matches(NOT_API))
                .map(jar -> new JApiCmpArchive(jar.toFile(), ""))
                .toList();
    }
}
