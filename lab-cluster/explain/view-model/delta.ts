// Computes what changed in the picture since it was last sent. An unchanged row is the same object, so rows are
// compared by identity.
import type { EtcdMemberRow, EtcdStatus } from './etcd-types.ts';
import type { ClusterPicture, ComponentRow, PictureDelta } from './picture-types.ts';

export interface PictureDiffer {
  /**
   * Returns the changes since the last call. The first call, and the first after `reset`, returns the complete picture.
   */
  next(picture: ClusterPicture): PictureDelta;
  /** Makes the next delta contain the complete picture. */
  reset(): void;
}

/** The last sent rows, by uid. */
type Sent<Row> = Map<string, Row>;

export function createPictureDiffer(): PictureDiffer {
  let last: ClusterPicture | undefined;
  let pods: Sent<ClusterPicture['pods'][number]> = new Map();
  let nodes: Sent<ClusterPicture['nodes'][number]> = new Map();
  return {
    reset() {
      last = undefined;
    },
    next(picture) {
      const { revision, timeUs } = picture;
      const before = last;
      last = picture;
      if (before === undefined) {
        pods = new Map(picture.pods.map((row) => [row.uid, row]));
        nodes = new Map(picture.nodes.map((row) => [row.uid, row]));
        return { ...picture, reset: true };
      }
      const podChanges = changes(pods, picture.pods);
      const nodeChanges = changes(nodes, picture.nodes);
      return {
        revision,
        timeUs,
        reset: false,
        ...(isSame(before.components, picture.components, sameComponent) ? {} : { components: picture.components }),
        ...(isSame(before.etcd, picture.etcd, sameMember) ? {} : { etcd: picture.etcd }),
        ...(sameStatus(before.etcdStatus, picture.etcdStatus) ? {} : { etcdStatus: picture.etcdStatus }),
        ...(isSame(before.namespaces, picture.namespaces, Object.is) ? {} : { namespaces: picture.namespaces }),
        ...(nodeChanges.rows.length === 0 ? {} : { nodes: nodeChanges.rows }),
        ...(podChanges.rows.length === 0 ? {} : { pods: podChanges.rows }),
        ...(podChanges.gone.length === 0 ? {} : { podsGone: podChanges.gone }),
        ...(nodeChanges.gone.length === 0 ? {} : { nodesGone: nodeChanges.gone }),
        ...(isSame(before.loops, picture.loops, Object.is) ? {} : { loops: picture.loops }),
        ...(isSame(before.services, picture.services, Object.is) ? {} : { services: picture.services }),
        ...(before.problems === picture.problems ? {} : { problems: picture.problems ?? [] }),
        ...(before.assumptions === picture.assumptions ? {} : { assumptions: picture.assumptions ?? [] }),
        ...(before.entrance === picture.entrance ? {} : { entrance: picture.entrance ?? null }),
        ...(before.reminders === picture.reminders ? {} : { reminders: picture.reminders ?? [] }),
        ...(isSame(before.faults ?? [], picture.faults ?? [], (a, b) => a.id === b.id)
          ? {}
          : { faults: picture.faults ?? [] }),
        ...(sameData(before.machines, picture.machines) ? {} : { machines: picture.machines ?? [] }),
        ...(sameData(before.heartbeats, picture.heartbeats) ? {} : { heartbeats: picture.heartbeats ?? {} }),
        ...(sameData(before.construction, picture.construction) ? {} : { construction: picture.construction ?? null }),
        ...(sameData(before.due, picture.due) ? {} : { due: picture.due ?? [] }),
        ...(String(before.trafficTo ?? []) === String(picture.trafficTo ?? [])
          ? {}
          : { trafficTo: picture.trafficTo ?? [] }),
      };
    },
  };
}

/** Whether only the time of the picture changed, so that the delta need not be sent. */
export function isEmptyDelta(delta: PictureDelta): boolean {
  return !delta.reset && Object.keys(delta).length === 3;
}

/** Updates `sent` in place. Returns the changed rows and the uids of removed ones. */
function changes<Row extends { readonly uid: string }>(
  sent: Sent<Row>,
  rows: readonly Row[],
): { rows: Row[]; gone: string[] } {
  const changed: Row[] = [];
  for (const row of rows) {
    if (sent.get(row.uid) === row) continue;
    sent.set(row.uid, row);
    changed.push(row);
  }
  if (sent.size === rows.length) return { rows: changed, gone: [] };
  const present = new Set(rows.map((row) => row.uid));
  const gone = [...sent.keys()].filter((uid) => !present.has(uid));
  for (const uid of gone) sent.delete(uid);
  return { rows: changed, gone };
}

function isSame<Row>(a: readonly Row[], b: readonly Row[], equal: (a: Row, b: Row) => boolean): boolean {
  return a === b || (a.length === b.length && a.every((row, index) => equal(row, b[index] as Row)));
}

function sameData(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

/** Rows of components are created anew for each picture, so they are compared by content. */
function sameComponent(a: ComponentRow, b: ComponentRow): boolean {
  return (
    a === b ||
    (a.name === b.name &&
      a.host === b.host &&
      a.up === b.up &&
      a.version === b.version &&
      a.standing === b.standing &&
      a.problem === b.problem &&
      a.restarts === b.restarts &&
      isSame(a.watches, b.watches, Object.is) &&
      isSame(
        a.controllers,
        b.controllers,
        (c, d) => c === d || (c.name === d.name && isSame(c.watches, d.watches, Object.is)),
      ))
  );
}

function sameMember(a: EtcdMemberRow, b: EtcdMemberRow): boolean {
  return (
    a === b ||
    (a.name === b.name &&
      a.role === b.role &&
      a.term === b.term &&
      a.index === b.index &&
      a.absence === b.absence &&
      isSame(a.log, b.log, Object.is))
  );
}

function sameStatus(a: EtcdStatus, b: EtcdStatus): boolean {
  return a.voters === b.voters && a.available === b.available && isSame(a.alarms, b.alarms, Object.is);
}
