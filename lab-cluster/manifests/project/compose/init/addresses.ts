// Finds where the services call each other, changes those addresses to the new names, and writes the Services.
import { entryAt, fieldsOf, itemsAt, textAt, textsAt } from '../entries.ts';
import { healthRequest, MAX_RANGE, portsIn, portsOf } from '../service-settings.ts';
import { ComposeError } from '../variables.ts';
import { type Comment, commented } from './commented-yaml.ts';
import { type Conversion, type Draft, manifest, otherKeys, validName } from './conversion.ts';

export interface Port {
  readonly port: number;
  readonly protocol: string;
}

const HOST_VARIABLE = /HOST|SERVER|ADDR|URL|URI|ENDPOINT|BROKER|NODES|SEEDS|UPSTREAM|BACKEND|SERVICE|CONNECT$/i;
const OTHER_VARIABLE = /SERV(?:ICE|ER)_?NAME$|PASS(?:WORD)?$|USER(?:NAME)?$|(?:DB|DATABASE)(?:_NAME)?$/i;
const CONFIG_FILE = /(?:\.(?:conf|cfg|template|properties|toml)|\/Caddyfile|\/conf|\/application[\w-]*\.ya?ml)$/;
const NAMES = /(?<![\w.-])[A-Za-z\d][\w.-]*(?::(\d{2,5})(?![\w.@]))?/g;
/** What stands before a host that has no port: a URL's start, a key such as `Server=`, or an option such as `-h`. */
const BEFORE_HOST =
  /(?:\/\/|@|(?:host(?:name)?|server|data source|_pass)["']?\s*[=: ]\s*["']?|(?:^|\s)-h ?|\bnc(?: -\w+)* )$/i;

export class Addresses {
  /** Each name under which Compose's DNS knows a service. */
  readonly #hosts = new Map<string, Draft>();
  readonly #calledPorts = new Map<Draft, Set<number>>();
  /** The names that an image may use, where no address can be changed. */
  readonly #fixedNames = new Set<string>();
  /** The private variables whose whole value is the host of an address. */
  readonly #privateHosts = new Set<string>();
  /** Their ports must not reach a Service. */
  readonly #privateCalls: { readonly draft: Draft; readonly port: number; readonly variable: string }[] = [];
  readonly #conversion: Conversion;
  readonly #drafts: readonly Draft[];

  constructor(conversion: Conversion, drafts: readonly Draft[]) {
    this.#conversion = conversion;
    this.#drafts = drafts;
    const links = drafts.flatMap(({ settings }) => textsAt(settings, 'links').map((link) => link.split(':')));
    for (const draft of drafts) {
      const { settings, service } = draft;
      const aliases = [
        ...[...fieldsOf(entryAt(settings, 'networks')).values()].flatMap((network) => textsAt(network, 'aliases')),
        ...links.flatMap(([name, alias]) => (name === service.name ? (alias ?? name) : [])),
      ];
      for (const alias of aliases) this.#fixedNames.add(alias);
      // A hostname with dots is usually the public one, which must stay.
      const others = [
        ...textsAt(settings, 'container_name'),
        ...textsAt(settings, 'hostname').filter((name) => !name.includes('.')),
      ];
      for (const name of [...aliases, ...others]) if (name !== 'localhost') this.#hosts.set(name, draft);
    }
    for (const draft of drafts) this.#hosts.set(draft.service.name, draft);
    for (const draft of drafts) this.#findCalls(draft);
  }

  /** Returns `text` with the new name of each host, and remembers the call. `variable` is the one that has the text. */
  renamed(text: string, variable = ''): string {
    return this.#replaceHosts(text, variable, (draft, _, port) => {
      this.#noteCall(draft, port);
      return draft.name;
    });
  }

  /** A Service leads only to ready pods, so a readiness probe that calls its own Service would never pass. */
  renamedInProbe(text: string, own: Draft): string {
    return this.#replaceHosts(text, '', (draft) => (draft === own ? 'localhost' : draft.name));
  }

  /** The same as `renamed`, except that the port of a private address must not reach a Service. */
  renamedInSecret(text: string, variable: string): string {
    return this.#replaceHosts(text, this.#privateHosts.has(variable) ? 'HOST' : variable, (draft) => draft.name);
  }

  #replaceHosts(text: string, variable: string, nameOf: (draft: Draft, host: string, port?: string) => string): string {
    return text.replace(NAMES, (whole, port: string | undefined, at: number) => {
      const host = port === undefined ? whole : whole.slice(0, -port.length - 1);
      const draft = this.#hosts.get(host);
      if (draft === undefined) return whole;
      const [before, after] = [text.slice(Math.max(0, at - 40), at), text.slice(at + whole.length, at + 300)];
      const isListed =
        HOST_VARIABLE.test(variable) &&
        !OTHER_VARIABLE.test(variable) &&
        /(?:^|,\s*)$/.test(before) &&
        /^(?:$|[,:/])/.test(after);
      const hasPort =
        (port !== undefined || /^:[$\u{100000}-\u{10FFFD}]/u.test(after)) &&
        !/\/$|image/i.test(before.replace('//', '') + variable);
      // A URL may begin with a scheme or a user of the same name, and nginx may have an upstream of that name.
      const isOther =
        /^:\/\/|^(?::[^\s/@,]*)?@/.test(after) ||
        (port === undefined && before.endsWith('//') && text.includes(`upstream ${host}`));
      const isHost = isListed || hasPort || BEFORE_HOST.test(before);
      return isHost && !isOther ? nameOf(draft, host, port) + whole.slice(host.length) : whole;
    });
  }

  #noteCall(draft: Draft | undefined, port?: string): void {
    if (draft === undefined) return;
    const ports = this.#calledPorts.get(draft) ?? new Set();
    if (Number(port) >= 1 && Number(port) <= 65_535) ports.add(Number(port));
    this.#calledPorts.set(draft, ports);
  }

  #findCalls({ service, settings, build }: Draft): void {
    const { repository, compose, isPrivate } = this.#conversion;
    const { privateValues } = compose;
    const needed = [...fieldsOf(entryAt(settings, 'depends_on')).keys(), ...textsAt(settings, 'links')];
    for (const name of needed) this.#noteCall(this.#hosts.get(name.replace(/:.*/, '')));
    for (const [name, { text }] of service.variables) {
      const portName = name.replace(/HOST(?:NAME)?$|SERVER$|ADDR(?:ESS)?$/i, (end) =>
        /[a-z]/.test(end) ? 'port' : 'PORT',
      );
      const paired = privateValues.publicText(service.variables.get(portName)?.text ?? '');
      // The host may be private, but the port may not.
      const isPublic = (port: string): boolean => privateValues.publicText(text).includes(`:${port}`);
      this.#replaceHosts(privateValues.revealed(text), name, (draft, host, port) => {
        for (const each of text.includes(host) ? [] : privateValues.in(text))
          if (each.value === host) this.#privateHosts.add(each.name);
        if (port !== undefined && !isPublic(port))
          this.#privateCalls.push({ draft, port: Number(port), variable: name });
        this.#noteCall(draft, port === undefined ? paired : (isPublic(port) && port) || undefined);
        return host;
      });
    }
    const built = build === undefined ? [] : repository.filesAt(build.context);
    for (const path of built.filter((each) => CONFIG_FILE.test(each) && !isPrivate(each)).slice(0, 30))
      this.#replaceHosts(repository.text(path), '', (draft, host, port) => {
        this.#noteCall(draft, port);
        this.#fixedNames.add(host);
        return host;
      });
  }

  /** Call it after all texts were renamed. Compose lets other containers reach any port, but a Service must list them. */
  portsOf(draft: Draft): readonly Port[] {
    const { settings, definition, build } = draft;
    const unused = unusedPorts(draft);
    const written = portsOf(settings).filter(({ port }) => !unused.includes(port));
    const called = this.#calledPorts.get(draft);
    const health = healthRequest({ name: draft.service.name, entry: settings })?.port;
    const named = [...(called ?? []), ...(called === undefined || health === undefined ? [] : [health])];
    // A worker often has the image of the server, and another command.
    const hasCommand = (entryAt(settings, 'command') ?? entryAt(settings, 'entrypoint')) !== undefined;
    const mayServe = called !== undefined || !hasCommand || definition?.server !== undefined;
    const isMoved = hasCommand || [...draft.service.variables.keys()].some((name) => /PORT|ADDR|URLS/.test(name));
    const isSure = build === undefined && !isMoved && definition?.protocol === 'tcp';
    const usual = (definition?.project ?? definition)?.ports ?? [];
    const ofImage = mayServe && !draft.isJob && (isSure || written.length + named.length === 0) ? usual : [];
    const all = [...written, ...[...named, ...ofImage].map((port) => ({ port, protocol: 'TCP' }))];
    return [...new Map(all.map(({ port, protocol }) => [`${port}/${protocol}`, { port, protocol }])).values()];
  }

  servicesOf(draft: Draft): readonly unknown[] {
    const ports = this.portsOf(draft);
    const isPublished = itemsAt(draft.settings, 'ports').length > 0;
    if (ports.length === 0 && !isPublished && (draft.isJob || !this.#calledPorts.has(draft))) return [];
    const items = ports.map(({ port, protocol }) => ({
      name: ports.length > 1 ? `${protocol.toLowerCase()}-${port}` : undefined,
      port,
      protocol: protocol === 'TCP' ? undefined : protocol,
    }));
    const headless = commented(
      'None',
      'kubelab found no port, so this name leads straight to the pods, on any port. Once you know the port, list it under ports instead.',
    );
    const spec = { selector: { app: draft.name }, clusterIP: ports.length === 0 ? headless : undefined };
    const aliases = [...this.#hosts].flatMap(([name, each]) => (each === draft && name !== draft.name ? name : []));
    const kept = aliases.filter(
      (name) =>
        this.#fixedNames.has(name) && name === validName(name) && !this.#drafts.some((each) => each.name === name),
    );
    const unlisted = this.#privateCalls
      .filter((call) => call.draft === draft && ports.length > 0 && !ports.some(({ port }) => port === call.port))
      .map(
        ({ variable }) => `The private variable ${variable} calls this Service on another port. Add that port here.`,
      );
    const lost = aliases.filter((name) => !kept.includes(name));
    return [
      commented(
        manifest('v1', 'Service', draft.name, {
          spec: { ...spec, ports: commented(items, ...portComments(draft), ...unlisted) },
        }),
        lost.length > 0 &&
          `Other pods must now call it ${draft.name}, instead of ${lost.join(' or ')}. The addresses in these files have the new name, but check your code too.`,
      ),
      ...kept.map((name) =>
        commented(
          manifest('v1', 'Service', name, { spec: { ...spec, ports: items } }),
          `Compose also knew ${draft.name} under this name.`,
        ),
      ),
    ];
  }
}

/** `expose` is only a note, and often names ports on which a well-known server doesn't listen. */
function unusedPorts({ settings, definition, build }: Draft): readonly number[] {
  const known = (build === undefined && definition?.protocol === 'tcp' && definition.ports) || [];
  const [exposed = [], published = []] = ['expose', 'ports'].map((key) =>
    itemsAt(settings, key)
      .flatMap(portsIn)
      .map(({ port }) => port),
  );
  return [...exposed, ...published].some((port) => known.includes(port))
    ? exposed.filter((port) => !known.includes(port) && !published.includes(port))
    : [];
}

function portComments(draft: Draft): readonly Comment[] {
  const { settings, name } = draft;
  const ofItems = ['ports', 'expose'].flatMap((key) =>
    itemsAt(settings, key).flatMap((item) => {
      const [text, { length }] = [textAt(item) ?? textAt(item, 'target') ?? '', portsIn(item)];
      if (length === 0 && !text.includes('${'))
        throw new ComposeError(item.place, 'a port must be a number from 1 to 65535, or a pair such as "8080:80"');
      return [
        length === 0 && `Add the port ${text} here, as a number.`,
        length === MAX_RANGE && `A Service has no ranges, so it lists only the first ${MAX_RANGE} ports of ${text}.`,
        otherKeys(item, key, ['target', 'published', 'protocol', 'host_ip']),
      ];
    }),
  );
  const published = itemsAt(settings, 'ports').flatMap(portsIn);
  const pairs = published.flatMap(({ port, published = port, protocol }) =>
    // Only root may open a port below 1024.
    protocol === 'TCP' ? `${Number(published) < 1024 ? Number(published) + 8000 : published}:${port}` : [],
  );
  const forward = pairs.length === 0 ? '' : ' From your computer, run:';
  return [
    published.length > 0 &&
      `ports: only pods can reach this Service. For visitors, add an Ingress or type: LoadBalancer.${forward}`,
    pairs.length > 0 && {
      command: `kubectl port-forward service/${name} ${[...new Set(pairs)].slice(0, 4).join(' ')}`,
    },
    ...ofItems,
    ...unusedPorts(draft).map(
      (port) => `expose: this image usually doesn't listen on ${port}. If yours does, add that port.`,
    ),
  ];
}
