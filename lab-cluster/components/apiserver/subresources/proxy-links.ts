// Changes the links in a proxied answer, so that a browser follows them through the proxy: redirects, and addresses in
// HTML pages.
// Models apimachinery/pkg/util/proxy/transport.go.

/** The attributes with an address, by element. */
const LINKS: Readonly<Record<string, readonly string[]>> = {
  a: ['href'],
  area: ['href'],
  audio: ['src'],
  base: ['href'],
  body: ['background'],
  button: ['formaction'],
  embed: ['src'],
  form: ['action'],
  frame: ['longdesc', 'src'],
  iframe: ['longdesc', 'src'],
  img: ['longdesc', 'src', 'usemap'],
  input: ['src', 'usemap', 'formaction'],
  link: ['href'],
  object: ['classid', 'codebase', 'data', 'usemap'],
  script: ['src'],
  source: ['src'],
  video: ['poster', 'src'],
};

/** `host`: the server behind the proxy, as `10.244.1.2:80`. `prefix`: the path that leads to its root. */
export interface ProxyPlace {
  readonly host: string;
  readonly prefix: string;
}

/**
 * Only absolute paths on the same server change. Simplified: upstream also compares the port, so it misses the
 * redirects of servers that leave out port 80.
 */
export function proxiedLink(link: string, { host, prefix }: ProxyPlace): string {
  const [, own, path = ''] = /^(?:[a-z][a-z0-9+.-]*:)?(?:\/\/([^/?#]*))?(.*)$/is.exec(link) ?? [];
  const isElsewhere = own !== undefined && own !== host && `${own}:80` !== host;
  if (isElsewhere || !/^(?:\/|$)/.test(path) || (own === undefined && path === '')) return link;
  return path.startsWith(`${prefix}/`) || path === prefix ? path : prefix + (path === '' ? '/' : path);
}

/** Simplified: reads the elements with a pattern, so it also changes links in comments and scripts. */
export function withProxiedLinks(page: string, place: ProxyPlace): string {
  return page.replace(/<([a-z]+)(\s[^<>]*)>/gi, (all, element: string, attributes: string) => {
    const links = LINKS[element.toLowerCase()];
    if (links === undefined) return all;
    const changed = attributes.replace(
      /(\s)([a-z]+)(\s*=\s*)(?:"([^"]*)"|'([^']*)')/gi,
      (attribute, space: string, name: string, equals: string, double?: string, single?: string) =>
        links.includes(name.toLowerCase())
          ? `${space}${name}${equals}"${proxiedLink(double ?? single ?? '', place)}"`
          : attribute,
    );
    return `<${element}${changed}>`;
  });
}
