// Finds where the services call each other, changes those addresses to the new names, and writes the Services.
import { entryAt, fieldsOf, itemsAt, textAt, textsAt } from '../entries.ts';
import { healthRequest, MAX_RANGE, portsIn, portsOf } from '../service-settings.ts';
import { ComposeError } from '../variables.ts';
import { type Comment, commented } from './commented-yaml.ts';
import { type Conversion, type PlannedService, manifest, otherKeys, validName } from './conversion.ts';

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
  readonly #hosts = new Map<string, PlannedService>();
  readonly #calledPorts = new Map<PlannedService, Set<number>>();
  /** The names that an image may use, where no address can be changed. */
  readonly #fixedNames = new Set<string>();
  /** The private variables whose whole value is the host of an address. */
  readonly #privateHosts = new Set<string>();
  /** Their ports must not reach a Service. */
  readonly #privateCalls: { readonly plan: PlannedService; readonly port: number; readonly variable: string }[] = [];
  readonly #conversion: Conversion;
  readonly #plans: readonly PlannedService[];

  constructor(conversion: Conversion, plans: readonly PlannedService[]) {
    this.#conversion = conversion;
    this.#plans = plans;
    const links = plans.flatMap(({ settings }) => textsAt(settings, 'links').map((link) => link.split(':')));
    for (const plan of plans) {
      const { settings, service } = plan;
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
      for (const name of [...aliases, ...others]) if (name !== 'localhost') this.#hosts.set(name, plan);
    }
    for (const plan of plans) this.#hosts.set(plan.service.name, plan);
    for (const plan of plans) this.#findCalls(plan);
  }

  /** Returns `text` with the new name of each host, and remembers the call. `variable` is the one that has the text. */
  renamed(text: string, variable = ''): string {
    return this.#replaceHosts(text, variable, (plan, _, port) => {
      this.#noteCall(plan, port);
      return plan.name;
    });
  }

  /** A Service leads only to ready pods, so a readiness probe that calls its own Service would never pass. */
  renamedInProbe(text: string, own: PlannedService): string {
    return this.#replaceHosts(text, '', (plan) => (plan === own ? 'localhost' : plan.name));
  }

  /** The same as `renamed`, except that the port of a private address must not reach a Service. */
  renamedInSecret(text: string, variable: string): string {
    return this.#replaceHosts(text, this.#privateHosts.has(variable) ? 'HOST' : variable, (plan) => plan.name);
  }

  #replaceHosts(
    text: string,
    variable: string,
    nameOf: (plan: PlannedService, host: string, port?: string) => string,
  ): string {
    return text.replace(NAMES, (whole, port: string | undefined, at: number) => {
      const host = port === undefined ? whole : whole.slice(0, -port.length - 1);
      const plan = this.#hosts.get(host);
      if (plan === undefined) return whole;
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
      return isHost && !isOther ? nameOf(plan, host, port) + whole.slice(host.length) : whole;
    });
  }

  #noteCall(plan: PlannedService | undefined, port?: string): void {
    if (plan === undefined) return;
    const ports = this.#calledPorts.get(plan) ?? new Set();
    if (Number(port) >= 1 && Number(port) <= 65_535) ports.add(Number(port));
    this.#calledPorts.set(plan, ports);
  }

  #findCalls({ service, settings, build }: PlannedService): void {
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
      this.#replaceHosts(privateValues.revealed(text), name, (plan, host, port) => {
        for (const each of text.includes(host) ? [] : privateValues.in(text))
          if (each.value === host) this.#privateHosts.add(each.name);
        if (port !== undefined && !isPublic(port))
          this.#privateCalls.push({ plan, port: Number(port), variable: name });
        this.#noteCall(plan, port === undefined ? paired : (isPublic(port) && port) || undefined);
        return host;
      });
    }
    const built = build === undefined ? [] : repository.filesAt(build.context);
    for (const path of built.filter((each) => CONFIG_FILE.test(each) && !isPrivate(each)).slice(0, 30))
      this.#replaceHosts(repository.text(path), '', (plan, host, port) => {
        this.#noteCall(plan, port);
        this.#fixedNames.add(host);
        return host;
      });
  }

  /** Call it after all texts were renamed. Compose lets other containers reach any port, but a Service must list them. */
  portsOf(plan: PlannedService): readonly Port[] {
    const { settings, definition, build } = plan;
    const unused = unusedPorts(plan);
    const written = portsOf(settings).filter(({ port }) => !unused.includes(port));
    const called = this.#calledPorts.get(plan);
    const health = healthRequest({ name: plan.service.name, entry: settings })?.port;
    const named = [...(called ?? []), ...(called === undefined || health === undefined ? [] : [health])];
    // A worker often has the image of the server, and another command.
    const hasCommand = (entryAt(settings, 'command') ?? entryAt(settings, 'entrypoint')) !== undefined;
    const mayServe = called !== undefined || !hasCommand || definition?.server !== undefined;
    const isMoved = hasCommand || [...plan.service.variables.keys()].some((name) => /PORT|ADDR|URLS/.test(name));
    const isSure = build === undefined && !isMoved && definition?.protocol === 'tcp';
    const usual = (definition?.project ?? definition)?.ports ?? [];
    const ofImage = mayServe && !plan.isJob && (isSure || written.length + named.length === 0) ? usual : [];
    const all = [...written, ...[...named, ...ofImage].map((port) => ({ port, protocol: 'TCP' }))];
    return [...new Map(all.map(({ port, protocol }) => [`${port}/${protocol}`, { port, protocol }])).values()];
  }

  servicesOf(plan: PlannedService): readonly unknown[] {
    const ports = this.portsOf(plan);
    const isPublished = itemsAt(plan.settings, 'ports').length > 0;
    if (ports.length === 0 && !isPublished && (plan.isJob || !this.#calledPorts.has(plan))) return [];
    const items = ports.map(({ port, protocol }) => ({
      name: ports.length > 1 ? `${protocol.toLowerCase()}-${port}` : undefined,
      port,
      protocol: protocol === 'TCP' ? undefined : protocol,
    }));
    const headless = commented(
      'None',
      'kubelab found no port, so this name leads straight to the pods, on any port. Once you know the port, list it under ports instead.',
    );
    const spec = { selector: { app: plan.name }, clusterIP: ports.length === 0 ? headless : undefined };
    const aliases = [...this.#hosts].flatMap(([name, each]) => (each === plan && name !== plan.name ? name : []));
    const kept = aliases.filter(
      (name) =>
        this.#fixedNames.has(name) && name === validName(name) && !this.#plans.some((each) => each.name === name),
    );
    const unlisted = this.#privateCalls
      .filter((call) => call.plan === plan && ports.length > 0 && !ports.some(({ port }) => port === call.port))
      .map(
        ({ variable }) => `The private variable ${variable} calls this Service on another port. Add that port here.`,
      );
    const lost = aliases.filter((name) => !kept.includes(name));
    return [
      commented(
        manifest('v1', 'Service', plan.name, {
          spec: { ...spec, ports: commented(items, ...portComments(plan), ...unlisted) },
        }),
        lost.length > 0 &&
          `Other pods must now call it ${plan.name}, instead of ${lost.join(' or ')}. The addresses in these files have the new name, but check your code too.`,
      ),
      ...kept.map((name) =>
        commented(
          manifest('v1', 'Service', name, { spec: { ...spec, ports: items } }),
          `Compose also knew ${plan.name} under this name.`,
        ),
      ),
    ];
  }
}

/** `expose` is only a note, and often names ports on which a well-known server doesn't listen. */
function unusedPorts({ settings, definition, build }: PlannedService): readonly number[] {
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

function portComments(plan: PlannedService): readonly Comment[] {
  const { settings, name } = plan;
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
    ...unusedPorts(plan).map(
      (port) => `expose: this image usually doesn't listen on ${port}. If yours does, add that port.`,
    ),
  ];
}
