// ip, ifconfig and route in the network of a machine itself, whose interfaces and routes the network knows.
import { isInRange } from '../../../base/sim/address.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { isIpv4 } from '../../../base/text/ip.ts';
import type { MachineLink, MachineRoute, NetworkLayout } from '../../network.ts';
import type { Bytes, Process } from '../../program.ts';
import { recordLimit } from '../../unsimulated.ts';

const SHOWS = /^(?:s|sh|show|l|ls|list|dev|up)$/;
const LIFETIME = '       valid_lft forever preferred_lft forever';

export function* ipOfMachine(process: Process, { links, routes }: NetworkLayout): Task<number> {
  const has = (start: string): boolean => process.argv.some((word) => word.startsWith(start));
  const [object = '', ...rest] = process.argv.slice(1).filter((word) => !word.startsWith('-'));
  const fail = function* (message: Bytes, code = 1): Task<number> {
    yield* process.complain(`${message}\n`);
    return code;
  };
  const print = function* (lines: readonly Bytes[]): Task<number> {
    yield* process.print(lines.map((line) => `${line}\n`).join(''));
    return 0;
  };
  const kind =
    object === '' ? undefined : ['address', 'route', 'link', 'neighbor'].find((name) => name.startsWith(object));
  if (kind === undefined || has('-j'))
    return yield* fail(
      recordLimit(process, { only: '`ip address`, `ip link`, `ip route`, `ip neigh` and `ip netns`, as text' }, 'ip: '),
    );
  if (/^(?:add|del|delete|set|change|replace|flush|append)$/.test(rest[0] ?? ''))
    return yield* fail(recordLimit(process, 'changes to the network of a machine', 'ip: '), 2);
  if (has('-6')) return 0;
  const words = rest.filter((word) => !SHOWS.test(word));
  if (kind === 'neighbor')
    return yield* print(
      routes.flatMap(({ to, via, device }) =>
        to === 'default' ? [`${via} dev ${device} lladdr ${hardwareAddress(via ?? '')} REACHABLE`] : [],
      ),
    );
  if (kind === 'route' && words[0] === 'get') {
    const [, target = ''] = words;
    return yield* isIpv4(target)
      ? print([routeTo(target, { links, routes }), '    cache'])
      : fail(`Error: any valid prefix is expected rather than "${target}".`);
  }
  if (kind === 'route')
    return yield* print(
      routes.filter(({ to, device }) => words.length === 0 || words[0] === to || words[0] === device).map(routeLine),
    );
  const [first, second] = words;
  const shown = links.filter((link) =>
    first === 'type'
      ? link.type === second
      : first === 'master'
        ? link.master === second
        : first === undefined || link.name === first,
  );
  if (shown.length === 0 && second === undefined) return yield* fail(`Device "${first}" does not exist.`);
  const style = has('-br') ? 'brief' : has('-o') ? 'line' : 'full';
  return yield* print(shown.flatMap((link) => linkLines(link, links.indexOf(link) + 1, kind, style)));
}

/** Simplified: it prints no counters. */
export function* ifconfigOfMachine(process: Process, { links }: NetworkLayout): Task<number> {
  const [only, change] = process.argv.slice(1).filter((word) => !word.startsWith('-'));
  const shown = links.filter(({ name }) => only === undefined || name === only);
  if (change !== undefined || shown.length === 0) {
    const missing = `${only}: error fetching interface information: Device not found`;
    yield* process.complain(
      `${change === undefined ? missing : recordLimit(process, 'changes to the network of a machine', 'ifconfig: ')}\n`,
    );
    return 1;
  }
  for (const { name, type, mtu, address, hardwareOf } of shown) {
    const [own, bits = ''] = address?.split('/') ?? [];
    const flags = type === 'loopback' ? '73<UP,LOOPBACK,RUNNING>' : '4163<UP,BROADCAST,RUNNING,MULTICAST>';
    const card =
      type === 'loopback'
        ? 'loop  txqueuelen 1000  (Local Loopback)'
        : `ether ${hardwareAddress(hardwareOf)}  txqueuelen 1000  (Ethernet)`;
    const inet = own === undefined ? '' : `        inet ${own}  netmask ${maskOf(bits)}\n`;
    yield* process.print(`${name}: flags=${flags}  mtu ${mtu}\n${inet}        ${card}\n\n`);
  }
  return 0;
}

function maskOf(bits: Bytes): Bytes {
  return [0, 8, 16, 24].map((before) => 256 - 2 ** (8 - Math.min(8, Math.max(0, Number(bits) - before)))).join('.');
}

export function routeTable({ routes }: NetworkLayout, isNumeric: boolean): Bytes {
  const lines = routes.map(({ to, via, device }) => {
    const [destination = '', bits = '0'] = to.split('/');
    const cells = [to === 'default' && isNumeric ? '0.0.0.0' : destination, via ?? '0.0.0.0', maskOf(bits)].map(
      (cell) => cell.padEnd(15),
    );
    return `${cells.join(' ')} ${via === undefined ? 'U ' : 'UG'}    0      0        0 ${device}\n`;
  });
  return lines.join('');
}

/** The address of a network card, formed from the IP address as bridges of containers do it. */
export function hardwareAddress(address: Bytes): Bytes {
  return ['0a', '58', ...address.split('.').map((part) => Number(part).toString(16).padStart(2, '0'))].join(':');
}

function routeLine({ to, via, device, source }: MachineRoute): Bytes {
  if (via === undefined) return `${to} dev ${device} proto kernel scope link src ${source}`;
  return `${to} via ${via} dev ${device}${to === 'default' ? '' : ' onlink'}`;
}

function routeTo(target: Bytes, { links, routes }: Pick<NetworkLayout, 'links' | 'routes'>): Bytes {
  if (target.startsWith('127.') || links.some(({ address }) => address?.startsWith(`${target}/`)))
    return `local ${target} dev lo src ${target} uid 0`;
  const route = routes.find(({ to }) => to !== 'default' && isInRange(target, to)) ?? routes[0];
  return `${target} ${route?.via === undefined ? '' : `via ${route.via} `}dev ${route?.device} src ${route?.source} uid 0`;
}

function linkLines(
  { name, type, address, master, hardwareOf, mtu }: MachineLink,
  number: number,
  kind: string,
  style: string,
): readonly Bytes[] {
  const isLoop = type === 'loopback';
  const state = isLoop || type === 'vxlan' ? 'UNKNOWN' : 'UP';
  const flags = isLoop ? '<LOOPBACK,UP,LOWER_UP>' : '<BROADCAST,MULTICAST,UP,LOWER_UP>';
  const hardware = isLoop ? '00:00:00:00:00:00' : hardwareAddress(hardwareOf);
  const label = type === 'veth' ? `${name}@if2` : name;
  if (style === 'brief')
    return [
      `${label.padEnd(16)} ${state.padEnd(14)} ${kind === 'link' ? `${hardware} ${flags}` : (address ?? '')}`.trimEnd(),
    ];
  const head = `${number}: ${label}: ${flags} mtu ${mtu} qdisc noqueue ${master === undefined ? '' : `master ${master} `}state ${state} ${kind === 'link' ? 'mode DEFAULT ' : ''}group default`;
  const card = `    link/${isLoop ? 'loopback' : 'ether'} ${hardware} brd ${isLoop ? hardware : 'ff:ff:ff:ff:ff:ff'}`;
  const inet =
    kind === 'link' || address === undefined
      ? []
      : [`    inet ${address} scope ${isLoop ? 'host' : 'global'} ${name}`, LIFETIME];
  if (style === 'full') return [head, card, ...inet];
  return kind === 'link' ? [`${head}\\${card}`] : inet.length === 0 ? [] : [`${number}: ${name}${inet.join('\\')}`];
}
