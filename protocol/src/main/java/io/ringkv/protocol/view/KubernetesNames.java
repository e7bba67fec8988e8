package io.ringkv.protocol.view;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A pod has two names: {@code POD.SERVICE} in its own namespace, and {@code POD.SERVICE.NAMESPACE.svc} everywhere. A
 * cluster that saved the short name keeps working when its servers are configured with the long one.
 */
public final class KubernetesNames {
    private static final Pattern QUALIFIED =
            Pattern.compile("([^.]+\\.[^.]+)\\.[^.]+\\.svc(\\..+)?");

    private KubernetesNames() {}

    /** Returns a pod's short name; any other host as it is. */
    public static String withoutNamespace(String host) {
        Matcher pod = QUALIFIED.matcher(host);
        return pod.matches() ? pod.group(1) : host;
    }

    /** Whether the hosts are equal, or the two names of one pod. */
    public static boolean isSameHost(String one, String other) {
        return one.equals(other)
                || one.equals(withoutNamespace(other))
                || other.equals(withoutNamespace(one));
    }
}
