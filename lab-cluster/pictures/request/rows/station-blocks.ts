// The block of each station between two pods: entry, DNS record, Service, gate, crossing and route.
import { counted, listed } from '../../../base/text/phrases.ts';
import { MUTED, NAME, STRONG, toned } from '../../inside/kit/canvas.ts';
import { totalOf } from '../../layout/lists.ts';
import type { Shape } from '../../legend/shapes.ts';
import type { Connection } from '../connections.ts';
import { crossingText, entryText, gateText, lookupText, routeText, serviceText } from '../request-text.ts';
import type {
  NodeCrossing,
  PathEntry,
  PathLookup,
  PathRoute,
  PathService,
  PolicyGate,
  Station,
} from '../request-types.ts';
import { bareName, ENTRIES, forwardedWords, routeKind, routeName } from '../wording.ts';
import type { Block, BlockLine, EdgeChip, Framing } from './row-types.ts';
import { blamesTargetPort } from './cross.ts';

/** A station of one call. An open one shows its details. */
export interface Spot extends Framing {
  readonly call: Connection;
  readonly isOpen: boolean;
}

const MAX_NAME_WITH_KIND = 12;
const MAX_BACKENDS = 3;
const OWN_NAME = { ...STRONG, cut: 'name' } as const;

/** The station of a look-up is a headless or ExternalName Service. */
const SHAPES: Partial<Record<Station, Shape>> = { service: 'pill', lookup: 'pill', route: 'signpost' };

function stationBlock({ call, place, path }: Spot, station: Station, label: string): Block {
  const usual = path.failure?.call === call.number ? undefined : 'service';
  const isActing =
    place.call === call.number && (place.station === 'answer' ? usual : (place.station ?? usual)) === station;
  const form = isActing && call.assumedFrom === undefined ? 'acting' : 'plain';
  return {
    id: `${station} ${call.number}`,
    label,
    tone: 'traffic',
    form,
    shape: SHAPES[station],
    lines: [],
    leadsTo: { call: call.number, station },
  };
}

function titleLines({ isWide, isOpen, density, call }: Spot, kind: string, name: string): readonly BlockLine[] {
  if (isOpen)
    return [
      { words: [`${kind} ${name}`, name], look: { ...NAME, cut: 'name' }, maxLines: density === 'least' ? 1 : 2 },
    ];
  const names = name.startsWith(`${call.name}-`) ? [name, `${call.name}…`] : [name];
  if (!isWide) return [{ words: name.length > MAX_NAME_WITH_KIND ? name : `${kind} ${name}`, look: OWN_NAME }];
  return [
    { words: kind, look: MUTED },
    { words: names, look: OWN_NAME },
  ];
}

export function entryBlock(spot: Spot, entry: PathEntry): Block {
  const { kind, address, port, node } = entry;
  const { name, means } = ENTRIES[kind];
  const isBalancer = kind === 'cloud balancer' || kind === 'MetalLB';
  const heading: BlockLine[] = [{ words: name, look: NAME }];
  const isFull = spot.density === 'full';
  if (isFull || spot.isWide) heading.push({ words: address === '' ? 'no address' : `${address}:${port}`, look: MUTED });
  const explains = spot.isOpen && address !== '' && kind !== 'cloud balancer' && (isFull || kind === 'localhost');
  return {
    ...stationBlock(spot, 'entry', entryText(entry)),
    sign: { icon: isBalancer ? 'balancer' : kind === 'node address' ? 'node' : 'plug', isComponent: true },
    heading,
    lines: explains ? [{ words: kind === 'MetalLB' && node ? `announced by ${node}` : means, maxLines: 2 }] : [],
  };
}

export function recordBlock(
  spot: Spot,
  lookup: PathLookup,
  { kind, service, alias }: NonNullable<PathLookup['record']>,
): Block {
  const answer =
    kind === 'headless'
      ? `DNS lists ${counted(lookup.addresses.length, 'pod')}`
      : `DNS alias of ${alias ?? 'another name'}`;
  const details = [
    { words: `${kind}: no rules`, look: MUTED },
    { words: answer, maxLines: 3 },
  ];
  const title = titleLines(spot, spot.isOpen ? 'Service' : kind, bareName(service));
  return { ...stationBlock(spot, 'lookup', lookupText(lookup)), lines: spot.isOpen ? [...title, ...details] : title };
}

export function serviceBlock(spot: Spot, service: PathService): Block {
  const { call, path, density } = spot;
  const { object, type, node, mode, selector, port, ports, nodePort, targetPort, localPolicy } = service;
  const block = stationBlock(spot, 'service', serviceText(service));
  const lines = [...titleLines(spot, 'Service', bareName(object))];
  if (!spot.isOpen) return { ...block, lines };
  const failure = path.failure?.call === call.number ? path.failure : undefined;
  const lacksPort = nodePort === undefined && ports.length > 0 && !ports.includes(port);
  const lacksPods = failure?.station === 'service' && !lacksPort;
  if (node === undefined) lines.push({ words: `type ${type}`, look: MUTED });
  else if (call.isReused) lines.push({ words: 'connection reused', maxLines: 2 });
  else if (mode === undefined) lines.push({ words: [`no rule on ${node}`, 'no rule'] });
  else if (density !== 'least') lines.push({ words: [`${mode} on ${node}`, `${mode} rules`] });
  if (density === 'full' || lacksPods) lines.push({ words: selectorWords(selector), maxLines: lacksPods ? 3 : 2 });
  if (localPolicy !== undefined)
    lines.push({ words: [`${localPolicy}: Local`, 'policy: Local'], look: toned('traffic'), maxLines: 2 });

  const isSolid = failure === undefined && call.assumedFrom === undefined;
  const top: EdgeChip = {
    words: nodePort === undefined ? `port ${port}` : `nodePort ${nodePort}`,
    tone: 'traffic',
    isSolid,
  };
  if (lacksPort)
    return {
      ...block,
      lines,
      top: call.protocol === 'icmp' ? undefined : top,
      bottom: { words: `has port ${listed(ports.map(String), 3)}`, tone: 'traffic' },
    };
  const isSuspect = blamesTargetPort(path, call);
  const target: EdgeChip = {
    words: `targetPort ${targetPort}`,
    tone: isSuspect ? 'bad' : 'traffic',
    isSolid: isSolid || isSuspect,
  };
  return { ...block, lines, top, bottom: targetPort === undefined ? undefined : target };
}

/** The prefixes of the keys go first. */
function selectorWords(selector: string): readonly string[] {
  return selector === ''
    ? ['no selector']
    : [selector, selector.replace(/[^,= ]+\//g, '…/')].map((labels) => `selects ${labels}`);
}

export function gateBlock(spot: Spot, gate: PolicyGate, side: 'egress' | 'ingress'): Block {
  const block = stationBlock(spot, side, gateText(gate, side));
  if (gate.result === 'dropped')
    return {
      ...block,
      tone: 'bad',
      top: { words: 'dropped', tone: 'bad' },
      lines: gateLines(gate, side).slice(0, spot.isOpen ? undefined : 1),
    };
  const [tone, verdict] =
    gate.result === 'allowed' ? (['good', 'allows'] as const) : (['idle', 'not enforced'] as const);
  if (block.form === 'acting') return { ...block, tone, top: { words: verdict, tone }, lines: gateLines(gate, side) };
  const marked = { ...block, tone, sign: { icon: 'policy' } } as const;
  if (spot.isWide)
    return {
      ...marked,
      lines: [
        { words: 'policy', look: toned(tone) },
        { words: verdict, look: toned(tone), maxLines: 2 },
      ],
    };
  return { ...marked, heading: [{ words: [`policy ${verdict}`, verdict], look: toned(tone) }] };
}

export function gateLines({ policies, admits, found, result }: PolicyGate, side?: string): readonly BlockLine[] {
  const names = listed(policies.map(bareName), 2);
  return [
    { words: [`NetworkPolicy ${names}`, `policy ${names}`], look: STRONG, maxLines: 2 },
    { words: side === undefined ? admits : `${side}: ${admits}`, maxLines: 4 },
    ...(found && result === 'dropped' ? [{ words: `but this has ${found}`, look: toned('bad'), maxLines: 3 }] : []),
  ];
}

export function crossingBlock(spot: Spot, crossing: NodeCrossing): Block {
  const { kind, means, outer, from, to } = crossing;
  const inner = spot.call.packet?.after;
  const title = kind === 'overlay' ? `${means} overlay to ${to}` : `Route on ${from}`;
  const details =
    kind === 'overlay'
      ? [
          outer && `outer: ${outer.from} → ${outer.to}`,
          inner && `inner: ${inner.from} → ${inner.to}`,
          'your real network plugin may differ',
        ]
      : [means, 'the packet is not wrapped'];
  return {
    ...stationBlock(spot, 'crossing', crossingText(crossing)),
    lines: [
      { words: title, look: NAME, maxLines: 2 },
      ...details.flatMap((words) => (words ? [{ words, maxLines: 2 }] : [])),
    ],
    leadsTo: { call: spot.call.number },
  };
}

export function routeBlock(spot: Spot, route: PathRoute): Block {
  const block = stationBlock(spot, 'route', routeText(route));
  const name = routeName(route);
  const chosen = route.backends.find(({ isChosen }) => isChosen);
  const hasWeights = route.backends.length > 1;
  if (spot.isOpen || (hasWeights && spot.density === 'full')) {
    const rule = ruleWords(route);
    const rules = route.object === undefined ? [] : [{ words: route.isMatched ? rule : `has ${rule}`, maxLines: 3 }];
    const selectors = route.selector && route.pods ? [{ words: selectorWords(route.selector), maxLines: 2 }] : [];
    return {
      ...block,
      lines: [
        { words: name, look: NAME, maxLines: 2 },
        ...rules,
        ...(route.isMatched ? backendLines(route) : []),
        ...forwardedLines(route),
        ...selectors,
      ],
    };
  }
  const path = route.isDefault ? 'default' : route.path || '/';
  if (spot.isWide) return { ...block, lines: titleLines(spot, routeKind(route), path) };
  const target = bareName(chosen?.service ?? '');
  const wordings = chosen ? [`${name}: ${path} → Service ${target}`, `${name} → ${target}`, name] : name;
  return { ...block, lines: [{ words: wordings, look: STRONG }] };
}

function ruleWords({ isDefault, host, path }: PathRoute): string {
  if (isDefault) return 'default backend';
  return host ? `${host}${path}` : `path ${path || '/'}`;
}

function forwardedLines({ forwarded }: PathRoute): readonly BlockLine[] {
  const isMistaken = (forwarded?.ignoredRewrite ?? forwarded?.missingGroup) !== undefined;
  return forwarded ? [{ words: forwardedWords(forwarded), look: isMistaken ? toned('warn') : MUTED, maxLines: 5 }] : [];
}

function backendLines({ backends }: PathRoute): readonly BlockLine[] {
  const total = totalOf(backends, ({ weight = 1 }) => weight) || 1;
  const shown = backends.filter(({ isChosen }, index) => isChosen || index < MAX_BACKENDS);
  const lines = shown.map(({ service, weight = 1, isChosen }): BlockLine => {
    const share = backends.length > 1 ? `${Math.round((100 * weight) / total)}% ` : '';
    const name = bareName(service);
    return {
      words: [`${share}→ Service ${name}`, `${share}→ ${name}`],
      look: { ...(isChosen ? toned('traffic') : MUTED), cut: 'name' },
    };
  });
  return shown.length < backends.length
    ? [...lines, { words: `+${backends.length - shown.length} more`, look: MUTED }]
    : lines;
}
