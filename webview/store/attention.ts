// Finds everything in the cluster that is not as desired, the most important first.
import { etcdVerdict, hasLostQuorum } from './etcd.ts';
import { isSystem, loopObject } from './loops.ts';
import type { Picture } from './picture.ts';
import { placeOf } from './places.ts';
import { podLook, podObject } from './pods.ts';
import { count, nameOf, plural } from './format.ts';
import { lastingProblems, ownAssumptions } from './verdicts.ts';
import type { ViewData } from './view-data.ts';
import { processCause } from '../../lab-cluster/explain/judge/machinery.ts';

export interface Attention {
  /** Empty for a process. */
  readonly object: string;
  /** Empty for an object. */
  readonly process: string;
  readonly name: string;
  readonly text: string;
}

const maxPods = 16;

/** etcd first, then nodes, then processes, then problems, then workloads, then pods. */
export function needsAttention(picture: Picture): readonly Attention[] {
  const found: Attention[] = [];
  const hasMembers = picture.etcd.length > 1;
  const verdict = etcdVerdict(picture);
  if (verdict !== '' && (hasMembers || !hasLostQuorum(picture))) {
    found.push({ object: '', process: 'etcd', name: 'etcd', text: verdict });
  }
  for (const node of picture.nodes) {
    if (node.isBroken === true || node.ready !== 'True') {
      found.push({ object: `nodes/${node.name}`, process: '', name: node.name, text: node.state });
    }
  }
  for (const row of picture.components) {
    if (processCause(row) !== undefined) {
      const { kind, title } = placeOf(row.name);
      found.push({
        object: '',
        process: row.name,
        name: hasMembers && kind === 'etcd' ? row.name : title,
        text: row.up ? 'failing' : 'down',
      });
    }
  }
  for (const { object, title, state, note } of lastingProblems(picture)) {
    if (!found.some((each) => each.object === object))
      found.push({ object, process: '', name: note === undefined ? title : nameOf(object), text: state });
  }
  const listed = new Set(found.map(({ object }) => object));
  for (const loop of picture.loops.filter((row) => !listed.has(loopObject(row)))) {
    if (loop.actual < loop.desired && !(isSystem(loop) && loop.health === 'waiting')) {
      found.push({
        object: loopObject(loop),
        process: '',
        name: loop.name,
        text: loop.reason || `${loop.desired - loop.actual} to go`,
      });
    }
  }
  const said = new Set<string>();
  for (const pod of picture.pods.values()) {
    const look = podLook(pod);
    // Of several pods of a workload in the same state for the same reason, only the first is listed.
    const same = `${pod.workload} ${look} ${pod.reason}`;
    if (
      found.length < maxPods &&
      (look === 'broken' || look === 'pending') &&
      !said.has(same) &&
      !listed.has(podObject(pod))
    ) {
      said.add(same);
      found.push({
        object: podObject(pod),
        process: '',
        name: pod.name,
        text: pod.reason || pod.healthReason || pod.status,
      });
    }
  }
  return found;
}

/** Sentences that follow `overviewText`, each after a space. */
export function verdictCounts(view: ViewData): string {
  const links = lastingProblems(view.picture).length;
  const assumed = ownAssumptions(view.picture).length;
  return `${links === 0 ? '' : ` ${plural(links, 'problem')}.`}${assumed === 0 ? '' : ` ${plural(assumed, 'object')} assumed.`}`;
}

/** The numbers of ready nodes and pods. */
export function overviewText(picture: Picture): string {
  const ready = picture.nodes.filter((node) => node.ready === 'True').length;
  const pods = [...picture.pods.values()].filter((pod) => podLook(pod) !== 'ended');
  const podsReady = pods.filter((pod) => pod.ready).length;
  return `${count(ready)} of ${plural(picture.nodes.length, 'node')} ready, ${pods.length === 0 ? 'no pods' : `${count(podsReady)} of ${plural(pods.length, 'pod')} ready`}.`;
}
