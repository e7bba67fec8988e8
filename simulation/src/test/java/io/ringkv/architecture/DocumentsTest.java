package io.ringkv.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the links between the documents, and the rules that the code cites. */
class DocumentsTest {
    private static final Path PROJECT = Path.of(System.getProperty("ringkv.root"));
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)#:]*)(#[^)]*)?\\)");
    private static final Pattern CITED =
            Pattern.compile("\\brules? ((?:[A-Z]\\d+\\b(?:, | and | to )?)+)");
    private static final Pattern RULE = Pattern.compile("[A-Z]\\d+");
    private static final Pattern DEFINED = Pattern.compile("(?m)^\\| ([A-Z][A-Z0-9_]*) \\|");

    @Test
    void no_link_is_broken() throws IOException {
        List<String> dead = new ArrayList<>();
        for (Path page : files(PROJECT, ".md")) {
            Matcher link = LINK.matcher(Files.readString(page));
            while (link.find()) {
                Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
                boolean found = Files.exists(target)
                        && (link.group(2) == null || anchors(target).contains(link.group(2)));
                if (!found) {
                    dead.add(PROJECT.relativize(page) + ": " + link.group());
                }
            }
        }
        assertThat(dead).isEmpty();
    }

    @Test
    void every_rule_that_code_cites_is_in_the_list_of_rules() throws IOException {
        Set<String> defined =
                found(DEFINED, Files.readString(PROJECT.resolve("docs/internals/rules.md")));
        Set<String> cited = new TreeSet<>();
        for (Path source : files(PROJECT, ".java")) {
            for (String citation :
                    found(CITED, Files.readString(source).replaceAll("\n +\\* ", " "))) {
                Matcher rule = RULE.matcher(citation);
                while (rule.find()) {
                    cited.add(rule.group());
                }
            }
        }
        assertThat(cited).hasSizeGreaterThan(20);
        assertThat(defined).containsAll(cited);
    }

    private static Set<String> found(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<Path> files(Path folder, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .filter(file -> !PROJECT.relativize(file).toString().matches("(.*/)?target/.*"))
                    .toList();
        }
    }

    /** Returns the anchors of a page's headings, as GitHub generates them. */
    private static Set<String> anchors(Path page) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.replaceFirst("#+ ", "").toLowerCase(Locale.ROOT))
                .map(title -> "#" + title.replaceAll("[^\\w -]", "").replace(' ', '-'))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
