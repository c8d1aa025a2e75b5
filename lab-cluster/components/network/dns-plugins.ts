// Answers DNS queries as the plugins of a Corefile say: rewrite, hosts, kubernetes and forward, in CoreDNS's order.
// Simplified: other plugins have no effect on answers.
import { firstMatch, goRegex } from '../../base/text/user-pattern.ts';
import type { PluginBlock, ServerBlock } from './corefile-types.ts';
import { CLUSTER_DOMAIN } from './dns.ts';
import { answerQuery, type DnsQuery, type DnsRecord, type DnsResponse, type WholeZone } from './dns-records.ts';

const HOSTS_TTL = 3600;
const PODS = `.pod.${CLUSTER_DOMAIN}`;
const REVERSE = /(?:^|\.)(?:in-addr|ip6)\.arpa$/;
const NOT_FOUND: DnsResponse = { code: 'NXDOMAIN', records: [] };

export interface OwnAnswer extends DnsResponse {
  /** The answer comes from other servers, if one of them can be reached. */
  readonly forwarded?: { readonly name: string; readonly servers: readonly string[] };
}

/** The server with the longest zone that contains the name. */
export function serverFor(servers: readonly ServerBlock[], name: string): ServerBlock | undefined {
  const lengthIn = ({ zones, port }: ServerBlock): number =>
    Math.max(-1, ...zones.filter((zone) => port === 53 && isIn(name, zone)).map(({ length }) => length));
  return servers.filter((server) => lengthIn(server) >= 0).sort((a, b) => lengthIn(b) - lengthIn(a))[0];
}

export function answerWith({ plugins, zones }: ServerBlock, zone: WholeZone, query: DnsQuery): OwnAnswer {
  const asked = query.name.toLowerCase().replace(/\.$/, '');
  const named = (plugin: string): readonly PluginBlock[] => plugins.filter(({ name }) => name === plugin);
  const name = rewritten(asked, named('rewrite'));
  const answer: OwnAnswer =
    fromHosts(named('hosts'), name, query.type) ??
    fromKubernetes(named('kubernetes')[0], zones, zone, { ...query, name }) ??
    forwarded(named('forward'), name);
  if (name === asked) return answer;
  return { ...answer, records: answer.records.map((each) => (each.name === name ? { ...each, name: asked } : each)) };
}

function forwarded(plugins: readonly PluginBlock[], name: string): OwnAnswer {
  const plugin = plugins.find(({ options: [from = '.'] }) => isIn(name, from));
  if (plugin === undefined) return { code: 'REFUSED', records: [] };
  return { code: 'SERVFAIL', records: [], forwarded: { name, servers: plugin.options.slice(1) } };
}

/** Whether a name is in a zone. `.` and the empty text are the root. */
function isIn(name: string, zone: string): boolean {
  const plain = zone.replace(/\.$/, '');
  return plain === '' || name === plain || name.endsWith(`.${plain}`);
}

/** The first rule that matches counts, unless it says `continue`. */
function rewritten(asked: string, rules: readonly PluginBlock[]): string {
  let name = asked;
  for (const { options, lines } of rules) {
    const [mode = ''] = options;
    const hasMode = mode === 'stop' || mode === 'continue';
    const words = [...(hasMode ? options.slice(1) : options), ...(lines.find(([first]) => first === 'name') ?? [])];
    const next = words[0] === 'name' ? replaced(name, words.slice(1)) : undefined;
    if (next === undefined) continue;
    name = next;
    if (mode !== 'continue') break;
  }
  return name;
}

/** Undefined if the rule does not match. */
function replaced(name: string, words: readonly string[]): string | undefined {
  const [how = '', from = '', to = ''] = ['exact', 'prefix', 'suffix', 'substring', 'regex'].includes(words[0] ?? '')
    ? words
    : ['exact', ...words];
  const [plain, next] = [from, to].map((word) => word.replace(/\.$/, '').toLowerCase()) as [string, string];
  switch (how) {
    case 'prefix':
      return name.startsWith(plain) ? next + name.slice(plain.length) : undefined;
    case 'suffix':
      return name.endsWith(plain) ? name.slice(0, name.length - plain.length) + next : undefined;
    case 'substring':
      return name.includes(plain) ? name.replace(plain, next) : undefined;
    case 'regex':
      return replacedByPattern(name, from, next);
    default:
      return name === plain ? next : undefined;
  }
}

/** The pattern sees the name with its last dot. `{1}` is the first group. */
function replacedByPattern(name: string, pattern: string, to: string): string | undefined {
  const regex = goRegex(pattern);
  const found = typeof regex === 'string' ? undefined : firstMatch(regex, `${name}.`)?.groups;
  return found
    ? to.replace(/\{(\d)\}/g, (_, group: string) => found[Number(group)] ?? '').replace(/\.$/, '')
    : undefined;
}

/** Undefined if another plugin answers. */
function fromHosts(plugins: readonly PluginBlock[], name: string, type: string): DnsResponse | undefined {
  for (const { lines } of plugins) {
    const records = lines.flatMap(([address = '', ...names]): readonly DnsRecord[] =>
      /^[\d.]+$/.test(address) && names.includes(name) ? [{ name, type: 'A', ttl: HOSTS_TTL, data: address }] : [],
    );
    if (records.length > 0) return { code: 'NOERROR', records: type === 'A' ? records : [] };
    const falls = lines.find(([first]) => first === 'fallthrough');
    if (falls === undefined || (falls.length > 1 && !falls.slice(1).some((zone) => isIn(name, zone)))) return NOT_FOUND;
  }
  return undefined;
}

/**
 * The objects have the same names below each zone of the plugin. Without zones of its own it has those of its server.
 */
function fromKubernetes(
  plugin: PluginBlock | undefined,
  ofServer: readonly string[],
  zone: WholeZone,
  query: DnsQuery,
): DnsResponse | undefined {
  if (plugin === undefined) return undefined;
  const zones = (plugin.options.length === 0 ? ofServer : plugin.options).map((each) =>
    each.toLowerCase().replace(/\.$/, ''),
  );
  const [matched] = zones.filter((each) => isIn(query.name, each)).sort((a, b) => b.length - a.length);
  if (matched === undefined) return undefined;
  const domain = REVERSE.test(query.name) ? (zones.find((each) => !REVERSE.test(each)) ?? CLUSTER_DOMAIN) : matched;
  const name = REVERSE.test(query.name) ? query.name : moved(query.name, domain, CLUSTER_DOMAIN);
  const option = (name: string): readonly string[] | undefined =>
    plugin.lines.find(([first]) => first === name)?.slice(1);
  const hasPods = (option('pods')?.[0] ?? 'disabled') !== 'disabled';
  const isLoading = zone.isLoading?.() === true;
  const answer = isLoading || (name.endsWith(PODS) && !hasPods) ? NOT_FOUND : answerQuery(zone, { ...query, name });
  const falls = option('fallthrough');
  const fallsThrough = falls !== undefined && (falls.length === 0 || falls.some((each) => isIn(query.name, each)));
  if (answer.code === 'NXDOMAIN' && fallsThrough) return undefined;
  if (isLoading) return { code: 'SERVFAIL', records: [] };
  const ttl = Number(option('ttl')?.[0] ?? 5);
  const records = answer.records.map((each) => ({
    ...each,
    ttl,
    name: each.name === name ? query.name : each.name,
    data: each.type === 'SRV' || each.type === 'PTR' ? moved(each.data, `${CLUSTER_DOMAIN}.`, `${domain}.`) : each.data,
  }));
  return { ...answer, records };
}

/** Replaces the end of a name. The root zone is empty. */
function moved(name: string, from: string, to: string): string {
  return from === '' ? `${name}.${to}` : `${name.slice(0, -from.length)}${to}`;
}
