// Checks the plugins of a Corefile as their setup functions do, and finds those that have no effect here.
import { parseIp } from '../../base/text/ip.ts';
import { defineSettings } from '../client/settings/table.ts';
import type { IsBefore, PluginBlock, ServerBlock } from './corefile-types.ts';
import { wordsError } from './corefile-values.ts';

export const coreDnsFlags = defineSettings({
  program: 'coredns',
  syntax: 'go',
  takesEffect: 'conf',
  notSimulated: 'dns.port:string=53 p:string=53 pidfile plugins:bool quiet:bool',
});

export const SIMULATED_PLUGINS = 'errors forward health hosts kubernetes loadbalance log loop ready reload rewrite';
/** The installed Corefile has the first two, so they get no note. */
export const OTHER_PLUGINS = `cache prometheus acl any auto autopath azure bind bufsize cancel chaos clouddns debug dns64 dnssec dnstap erratic
  etcd file geoip grpc header https import k8s_external local metadata minimal multisocket nsid pprof quic root route53 secondary sign
  template timeouts tls trace transfer tsig view whoami`;

export const corefilePlugins = defineSettings({
  program: 'coredns',
  kind: 'Corefile',
  takesEffect: SIMULATED_PLUGINS,
  notSimulated: OTHER_PLUGINS,
});

/** The lines between a plugin's braces that have an effect here, for the plugins whose other lines get a note. */
const SIMULATED_PROPERTIES: Readonly<Record<string, readonly string[]>> = {
  kubernetes: ['pods', 'fallthrough', 'ttl'],
  forward: ['max_concurrent'],
};

/** The error with which CoreDNS ends. */
export function setupProblem(servers: readonly ServerBlock[], path: string, isBefore: IsBefore): string | undefined {
  const addresses = new Set<string>();
  for (const { zones, port, plugins } of servers) {
    for (const address of zones.map((zone) => `dns://${zone}.:${port}`)) {
      if (addresses.has(address)) return `cannot serve ${address} - it is already defined`;
      addresses.add(address);
    }
    if (plugins.filter(({ name }) => name === 'kubernetes').length > 1)
      return 'plugin/kubernetes: this plugin can only be used once per Server Block';
    for (const plugin of plugins) {
      const problem = pluginProblem(plugin, path, isBefore);
      if (problem !== undefined) return `plugin/${plugin.name}: ${problem}`;
    }
  }
  return undefined;
}

/**
 * The error with which CoreDNS ends if it forwards to no server, or to itself. `nameServers` are those of its
 * /etc/resolv.conf.
 */
export function forwardingProblem(servers: readonly ServerBlock[], nameServers: readonly string[]): string | undefined {
  const isOwn = (target: string): boolean => /^(?:dns:\/\/)?127\.\d+\.\d+\.\d+(?::53)?$/.test(target);
  for (const { plugins, zones } of servers) {
    const given = plugins.flatMap(({ name, options }) => (name === 'forward' ? options : []));
    const usesFile = given.includes('/etc/resolv.conf');
    if (usesFile && nameServers.length === 0) return 'plugin/forward: no nameservers found';
    const targets = usesFile ? [...given, ...nameServers] : given;
    if (!plugins.some(({ name }) => name === 'loop') || !targets.some(isOwn)) continue;
    const advice = 'see https://coredns.io/plugins/loop#troubleshooting';
    return `[FATAL] plugin/loop: Loop (127.0.0.1:53000 -> :53) detected for zone "${zones[0]}.", ${advice}`;
  }
  return undefined;
}

export function notSimulatedIn(servers: readonly ServerBlock[]): readonly string[] {
  const quiet = [...SIMULATED_PLUGINS.split(' '), 'cache', 'prometheus'];
  const names = servers.flatMap(({ plugins }) =>
    plugins.flatMap(({ name, options, lines }) => {
      if (!quiet.includes(name)) return [`plugin ${name}`];
      if (name === 'rewrite' && ![...options, ...lines.flat()].includes('name')) return [`rewrite ${options[0] ?? ''}`];
      if (name === 'hosts' && options[0]?.startsWith('/') === true) return [`hosts ${options[0]}`];
      return lines.flatMap(([first = '']) =>
        SIMULATED_PROPERTIES[name]?.includes(first) === false ? [`${name} ${first}`] : [],
      );
    }),
  );
  return [...new Set(names)];
}

function pluginProblem(plugin: PluginBlock, path: string, isBefore: IsBefore): string | undefined {
  const { name, options, line } = plugin;
  const error = wordsError(plugin, isBefore);
  if (error !== undefined)
    return error.isSyntax === true ? `${path}:${line} - Error during parsing: ${error.text}` : error.text;
  if (name !== 'forward') return undefined;
  const isTarget = (word: string): boolean => {
    const host = word.replace(/^\w+:\/\//, '');
    return (
      word === '/etc/resolv.conf' ||
      [host, host.replace(/:\d+$/, '').replace(/^\[|\]$/g, '')].some((text) => parseIp(text) !== undefined)
    );
  };
  const wrong = options.slice(1).find((word) => !isTarget(word));
  return wrong === undefined ? undefined : `not an IP address or file: "${wrong}"`;
}
