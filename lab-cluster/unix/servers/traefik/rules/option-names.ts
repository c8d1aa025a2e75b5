// Finds an option that Traefik does not have. It refuses to start with one.
// Simplified: only the sections that kubelab simulates are checked below their own name. The names of releases 2.0 to
// 3.7 all count.
import type { OptionValues } from './options.ts';

/** A pattern for a section, and the names directly below it. */
const SECTIONS: readonly (readonly [RegExp, string])[] = [
  [
    /^/,
    `accesslog api certificatesresolvers configfile core entrypoints experimental global hostresolver hub log metrics ocsp pilot ping
    providers serverstransport spiffe tcpserverstransport tracing`,
  ],
  [
    /^providers\./,
    `consul consulcatalog docker ecs etcd file http knative kubernetescrd kubernetesgateway kubernetesingress kubernetesingressnginx
    marathon nomad plugin precedence providersthrottleduration rancher redis rest swarm zookeeper`,
  ],
  [
    /^providers\.kubernetesingress\./,
    `allowemptyservices allowexternalnameservices certauthfilepath crossprovidernamespaces disableclusterscoperesources
    disableingressclasslookup disablepasshostheaders endpoint ingressclass ingressendpoint labelselector namespaces nativelbbydefault
    strictprefixmatching throttleduration token`,
  ],
  [/^providers\.kubernetesingress\.ingressendpoint\./, 'hostname ip publishedservice'],
  [
    /^entrypoints\.[^.]+\./,
    `address allowacmebypass asdefault enablehttp3 forwardedheaders http http2 http3 observability proxyprotocol reuseport transport udp`,
  ],
];

/** The first part of an option's name that its section lacks. */
export function unknownName(values: OptionValues): string | undefined {
  return [...values.keys()].flatMap(unknownParts)[0];
}

/** A file and the environment may have other things, too. Traefik reads only its own sections there. */
export function isInSection(option: string): boolean {
  return unknownParts(option.replace(/\..*/s, '')).length === 0;
}

function unknownParts(option: string): readonly string[] {
  return SECTIONS.flatMap(([section, names]) => {
    const [name = ''] = option.replace(section, '').split('.');
    return !section.test(option) || names.split(/\s+/).includes(name) ? [] : name;
  });
}
