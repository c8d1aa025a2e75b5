// Computes what the upright picture shows from the state and the size.
import type { PacketWalk } from '../../lab-cluster/index.ts';
import type { Font } from '../layout/font.ts';
import { layoutUpright } from '../layout/upright.ts';
import type { UprightColumn, UprightGeometry } from '../layout/upright-types.ts';
import { uprightRoute, type UprightRoute } from '../layout/upright-packet.ts';
import { hasRoomForNames } from '../layout/upright-stack.ts';
import { actingMember, etcdVerdict } from '../store/etcd.ts';
import { apiServer, instancesOf, isComponentDown } from '../store/instances.ts';
import { type Lit, type LitPath, litPath, nothingLit } from '../store/touched-places.ts';
import { type Picture, podsOn } from '../store/picture.ts';
import { placeOf } from '../store/places.ts';
import { podObject } from '../store/pods.ts';
import type { RequestStep } from '../store/request-steps.ts';
import type { Step, TraceModel } from '../store/trace-model.ts';
import { clientsWithRoom, actionWords, hiddenControllers, type UprightClient } from './upright-clients.ts';
import { podWish, type ShownPod, shownPod } from './shown-pods.ts';
import { nodeColumns, type NodeColumn, type NodeColumns, type RestColumn } from './upright-nodes.ts';
import { isFromOutside, sendingPod } from '../store/packet-sender.ts';
import { answeringPod, packetNumbers, type PacketNumbers, packetPlaces, touchedNodes } from './upright-walk.ts';

export interface UprightInput {
  readonly picture: Picture;
  readonly trace: TraceModel | undefined;
  readonly steps: readonly RequestStep[];
  /** Number of the current step, or 0. */
  readonly step: number;
  readonly width: number;
  readonly height: number;
  readonly font: Font;
  readonly walk: PacketWalk | undefined;
  /** `pods/namespace/name`, or empty. */
  readonly followed: string;
  readonly selected: string;
}

export interface UprightModel {
  readonly input: UprightInput;
  readonly geometry: UprightGeometry;
  readonly path: LitPath;
  readonly clients: readonly UprightClient[];
  readonly hidden: number;
  readonly nodes: readonly NodeColumn[];
  readonly rest: RestColumn | undefined;
  readonly waiting: readonly ShownPod[];
  readonly route: UprightRoute | undefined;
  readonly numbers: PacketNumbers | undefined;
  /** The current step, for the text in the folded bar. */
  readonly current: { readonly number: number; readonly actor: string; readonly action: readonly [string, string] } | undefined;
  readonly apiServer: { readonly up: boolean; readonly lit: Lit | undefined };
  readonly etcd: { readonly lit: Lit | undefined; readonly verdict: string; readonly acting: string };
  isUp(process: string): boolean;
  /** The newest step at a place, up to the current one. */
  lastAt(place: string): Step | undefined;
}

export function uprightModel(input: UprightInput): UprightModel {
  const { picture, steps, step, walk, followed, selected, font, width } = input;
  const path = step === 0 || walk !== undefined ? nothingLit : litPath(steps, step, (place) => place);
  const touched = walk === undefined ? undefined : touchedNodes(walk);
  const answering = walk === undefined ? '' : answeringPod(walk, picture);
  const ends = walk === undefined ? [] : [sendingPod(walk), answering];
  const { nodes, rest } = withRoom(
    nodeColumns({ picture, path, followed, selected, ends, touched: touched?.nodes ?? [], width }),
    touched?.nodes,
    width,
  );
  const waiting = podsOn(picture, '').map((pod) => shownPod(pod, input));
  const boundTo = [...picture.pods.values()].find((pod) => followed !== '' && podObject(pod) === followed)?.node ?? '';
  const clients = clientsWithRoom(width, {
    components: picture.components,
    steps: walk === undefined ? steps : [],
    step: walk === undefined ? step : 0,
    path,
    boundTo,
    font,
  });
  const geometry = layoutUpright({
    width,
    height: input.height,
    columns: [...nodes.map((node) => columnOf(node, touched?.entry, font)), ...(rest === undefined ? [] : [restColumnOf(rest, font)])],
    clients: clients.length,
    members: picture.etcd.length,
    hasInstances: instancesOf(picture.components, apiServer).length > 1,
    packet: walk !== undefined,
    fromOutside: walk !== undefined && isFromOutside(walk),
    waiting: waiting.map((pod) => podWish(pod, font)),
  });
  const down = new Set(picture.components.filter((row) => !row.up).map((row) => row.name));
  const isServing = !isComponentDown(picture.components, 'kube-apiserver');
  const current = walk === undefined ? steps[step - 1] : undefined;
  const reached = steps[step - 1]?.steps.at(-1) ?? 0;
  return {
    input,
    geometry,
    path,
    clients,
    hidden: hiddenControllers(picture.components, clients),
    nodes,
    rest,
    waiting,
    route: walk === undefined ? undefined : uprightRoute(geometry, packetPlaces(walk, nodes, answering)),
    numbers: walk === undefined ? undefined : packetNumbers(walk, steps, step),
    current: current === undefined ? undefined : { number: step, actor: actorOf(current), action: actionWords(current, boundTo) },
    apiServer: { up: isServing, lit: path.get('kube-apiserver') },
    etcd: { lit: path.get('etcd'), verdict: etcdVerdict(picture), acting: actingMember(current?.span) },
    isUp: (process) => !down.has(process) && isServing,
    lastAt: (place) => input.trace?.steps.findLast(({ number, places }) => (step === 0 || number <= reached) && places.includes(place)),
  };
}

/** If names have too little room, the picture of a packet shows only the nodes on its way. */
function withRoom(all: NodeColumns, touched: readonly string[] | undefined, width: number): NodeColumns {
  const onWay = all.nodes.filter(({ row }) => touched?.includes(row.name));
  return onWay.length === 0 || hasRoomForNames(width, all.nodes.length + (all.rest === undefined ? 0 : 1))
    ? all
    : { nodes: onWay, rest: undefined };
}

function columnOf({ pods, agent, row }: NodeColumn, entry: string | undefined, font: Font): UprightColumn {
  return { pods: pods.map((pod) => podWish(pod, font)), agent: agent !== undefined, service: row.name === entry };
}

function restColumnOf({ nodes, pods }: RestColumn, font: Font): UprightColumn {
  const others = { all: nodes.length, lost: nodes.filter(({ ready }) => ready !== 'True').length };
  return { pods: pods.map((pod) => podWish(pod, font)), agent: false, service: false, others };
}

/** The component that acts, for the folded bar: `Scheduler`, `kubelet on node-2`. */
function actorOf(step: RequestStep): string {
  const { kind, title } = placeOf(step.component);
  return kind === 'client' ? 'You' : actingMember(step.span) || title;
}
