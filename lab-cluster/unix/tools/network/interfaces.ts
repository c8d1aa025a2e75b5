// ip, ifconfig and route: the network interfaces of the pod.
import type { Task } from '../../../base/sim/sim.ts';
import type { NetworkLayout } from '../../network.ts';
import { podGateway } from '../../sockets/pod-addresses.ts';
import type { Bytes, Process } from '../../program.ts';
import { hasCapability } from '../../system/capabilities.ts';
import { defineTool } from '../../tool.ts';
import { hardwareAddress, ifconfigOfMachine, ipOfMachine, routeTable } from './machine-interfaces.ts';
import { recordLimit, noteOnUnlisted } from '../../unsimulated.ts';

function ownAddress({ system }: Process): Bytes {
  return system.network.addresses[0] ?? '127.0.0.1';
}

export const ip = defineTool({
  names: ['ip'],
  folder: '/sbin',
  run(process) {
    const layout = process.system.network.layout?.();
    const args = process.argv.slice(1);
    if (layout === undefined) return ipOfPod(process, args, ownAddress(process));
    if (args[0] === '-n' || args[0] === '-netns')
      return ipNetns(process, layout, ['exec', args[1] ?? '', 'ip', ...args.slice(2)]);
    return args[0] === 'netns' ? ipNetns(process, layout, args.slice(1)) : ipOfMachine(process, layout);
  },
});

/** Simplified: only `ip` runs in the namespace of a pod. */
function* ipNetns(
  process: Process,
  { namespaces }: NetworkLayout,
  [action = 'list', name, command, ...args]: readonly Bytes[],
): Task<number> {
  if (['list', 'ls', 'show'].includes(action)) {
    yield* process.print(namespaces.map((each, id) => `${each.name} (id: ${id})\n`).join(''));
    return 0;
  }
  if (action !== 'exec' || command !== 'ip') {
    yield* process.complain(
      'kubelab only lists the network namespaces of pods, and runs `ip` in them. For other commands, use kubectl debug\n',
    );
    return 1;
  }
  const found = namespaces.find((each) => each.name === name);
  if (found !== undefined) return yield* ipOfPod(process, args, found.address);
  yield* process.complain(`Cannot open network namespace "${name}": No such file or directory\n`);
  return 255;
}

function* ipOfPod(process: Process, args: readonly Bytes[], address: Bytes): Task<number> {
  const words = args.filter((word) => !word.startsWith('-'));
  const [object = ''] = words;
  if (/^(?:add|del|delete|set|change|replace|flush)$/.test(words[1] ?? '')) return yield* changeNetwork(process);
  const gateway = podGateway(address);
  const device = /^(?:a|l)/.test(object)
    ? words.slice(1).find((word) => !/^(?:show|list|ls|dev|up)$/.test(word))
    : undefined;
  if (device !== undefined && !links(address).some(({ name }) => name === device)) {
    yield* process.complain(`ip: can't find device '${device}'\n`);
    return 1;
  }
  if (object !== '' && 'address'.startsWith(object))
    yield* process.print(
      addressList(address, {
        isBrief: args.some((word) => word.startsWith('-br')),
        isOneLine: args.some((word) => word.startsWith('-o')),
        only: words.at(-1) ?? '',
      }),
    );
  else if (object !== '' && 'link'.startsWith(object))
    yield* process.print(
      links(address)
        .filter(({ name }) => device === undefined || name === device)
        .map(({ head, hardware }) => `${head}\n    link/${hardware}\n`)
        .join(''),
    );
  else if (object !== '' && 'route'.startsWith(object)) {
    if (words[1] === 'get') yield* process.print(routeTo(words[2] ?? '', address));
    else
      yield* process.print(
        `default via ${gateway} dev eth0\n${gateway.replace(/\.\d+$/, '.0')}/24 dev eth0 scope link  src ${address}\n`,
      );
  } else if (object !== '' && ('neighbor'.startsWith(object) || object === 'neigh')) {
    yield* process.print(`${gateway} dev eth0 lladdr ${hardwareAddress(gateway)} REACHABLE\n`);
  } else {
    yield* process.complain(
      `Usage: ip [OPTIONS] address|route|link|neigh [ARGS]\n${object && noteOnUnlisted('ip', object)}`,
    );
    return 1;
  }
  return 0;
}

/**
 * Simplified: the interfaces and routes of a pod never change. With the capability the command succeeds, so that init
 * containers go on.
 */
function* changeNetwork(process: Process): Task<number> {
  const status = process.files.readFile('/proc/self/status');
  const [, set = '0'] = /^CapEff:\t(\w+)/m.exec(status.ok ? status.value : '') ?? [];
  const isAllowed = hasCapability(set, 'NET_ADMIN');
  const text = isAllowed
    ? recordLimit(process, "changes to a pod's network", 'no effect: ')
    : 'RTNETLINK answers: Operation not permitted';
  yield* process.complain(`ip: ${text}\n`);
  return isAllowed ? 0 : 2;
}

/** The pod's own address goes through lo, those of its node's pods go directly, and others through the gateway. */
function routeTo(target: Bytes, address: Bytes): Bytes {
  const range = (of: Bytes): Bytes => of.replace(/\.\d+$/, '');
  if (target === address || target.startsWith('127.')) return `local ${target} dev lo  src ${target}\n`;
  const way = range(target) === range(address) ? '' : `via ${podGateway(address)} `;
  return `${target} ${way}dev eth0  src ${address}\n`;
}

interface Link {
  readonly name: Bytes;
  readonly head: Bytes;
  readonly hardware: Bytes;
  readonly inet: Bytes;
}

function links(address: Bytes): readonly Link[] {
  return [
    {
      name: 'lo',
      head: '1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue qlen 1000',
      hardware: 'loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00',
      inet: '127.0.0.1/8 scope host lo',
    },
    {
      name: 'eth0',
      head: '2: eth0@if5: <BROADCAST,MULTICAST,UP,LOWER_UP,M-DOWN> mtu 1500 qdisc noqueue qlen 1000',
      hardware: `ether ${hardwareAddress(address)} brd ff:ff:ff:ff:ff:ff`,
      inet: `${address}/24 brd ${address.replace(/\.\d+$/, '.255')} scope global eth0`,
    },
  ];
}

interface AddressView {
  readonly isBrief: boolean;
  /** `-o`: a line for each address. */
  readonly isOneLine: boolean;
  readonly only: Bytes;
}

function addressList(address: Bytes, { isBrief, isOneLine, only }: AddressView): Bytes {
  const all = links(address);
  const shown = all.some(({ name }) => name === only) ? all.filter(({ name }) => name === only) : all;
  if (isOneLine) {
    const lifetime = '       valid_lft forever preferred_lft forever';
    return shown.map(({ name, head, inet }) => `${head.slice(0, 2)} ${name}    inet ${inet}\\${lifetime}\n`).join('');
  }
  return shown
    .map(({ name, head, hardware, inet }) =>
      isBrief
        ? `${name.padEnd(16)} ${name === 'lo' ? 'UNKNOWN' : 'UP     '}        ${inet.split(' ')[0]}\n`
        : `${head}\n    link/${hardware}\n    inet ${inet}\n       valid_lft forever preferred_lft forever\n`,
    )
    .join('');
}

export const ifconfig = defineTool({
  names: ['ifconfig'],
  folder: '/sbin',
  *run(process) {
    const layout = process.system.network.layout?.();
    if (layout !== undefined) return yield* ifconfigOfMachine(process, layout);
    const address = ownAddress(process);
    const broadcast = address.replace(/\.\d+$/, '.255');
    // Simplified: the counters of packets stay 0.
    const counters = (queue: number): Bytes =>
      `          RX packets:0 errors:0 dropped:0 overruns:0 frame:0\n          TX packets:0 errors:0 dropped:0 overruns:0 carrier:0\n          collisions:0 txqueuelen:${queue}\n          RX bytes:0 (0.0 B)  TX bytes:0 (0.0 B)\n\n`;
    const own = `eth0      Link encap:Ethernet  HWaddr ${hardwareAddress(address).toUpperCase()}\n          inet addr:${address}  Bcast:${broadcast}  Mask:255.255.255.0\n          UP BROADCAST RUNNING MULTICAST  MTU:1500  Metric:1\n${counters(1000)}`;
    const loop = `lo        Link encap:Local Loopback\n          inet addr:127.0.0.1  Mask:255.0.0.0\n          UP LOOPBACK RUNNING  MTU:65536  Metric:1\n${counters(1000)}`;
    const only = process.argv.slice(1).find((word) => !word.startsWith('-'));
    if (only !== undefined && only !== 'eth0' && only !== 'lo') {
      yield* process.complain(`ifconfig: ${only}: error fetching interface information: Device not found\n`);
      return 1;
    }
    yield* process.print((only === 'lo' ? '' : own) + (only === 'eth0' ? '' : loop));
    return 0;
  },
});

export const route = defineTool({
  names: ['route'],
  folder: '/sbin',
  *run(process) {
    const gateway = podGateway(ownAddress(process));
    const range = gateway.replace(/\.\d+$/, '.0');
    const head =
      'Kernel IP routing table\nDestination     Gateway         Genmask         Flags Metric Ref    Use Iface\n';
    const line = (destination: Bytes, via: Bytes, mask: Bytes, flags: Bytes): Bytes =>
      `${destination.padEnd(15)} ${via.padEnd(15)} ${mask.padEnd(15)} ${flags.padEnd(5)} 0      0        0 eth0\n`;
    const first = process.argv.some((word) => /^-[a-z]*n/.test(word)) ? '0.0.0.0' : 'default';
    const layout = process.system.network.layout?.();
    const ofPod = `${line(first, gateway, '0.0.0.0', 'UG')}${line(range, '0.0.0.0', '255.255.255.0', 'U')}`;
    yield* process.print(head + (layout === undefined ? ofPod : routeTable(layout, first !== 'default')));
    return 0;
  },
});

export const arp = defineTool({
  names: ['arp'],
  folder: '/usr/sbin',
  *run(process) {
    const gateway = podGateway(ownAddress(process));
    const hardware = hardwareAddress(gateway);
    const isTable = process.toolkit === 'gnu' && !process.argv.includes('-a');
    const head = 'Address                  HWtype  HWaddress           Flags Mask            Iface\n';
    if (isTable)
      yield* process.print(`${head}${gateway.padEnd(24)} ether   ${hardware}   C                     eth0\n`);
    else yield* process.print(`? (${gateway}) at ${hardware} [ether]  on eth0\n`);
    return 0;
  },
});
