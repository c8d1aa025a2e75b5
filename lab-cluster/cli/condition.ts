// The conditions of `--until`. Where possible, they use the words of `kubectl wait`.
import { type DurationDialect, parseDurationIn } from '../base/text/duration.ts';
import { kindNamed } from '../features/cluster-commands/targets.ts';
import { type Cluster, type Condition, type KubeObject, workloadCounts } from '../index.ts';

export interface Until {
  readonly text: string;
  /** How long to wait, for conditions that are a duration. */
  readonly limitUs?: number;
  /** The object of the condition, as `plural/namespace/name`. Absent for a duration. */
  readonly object?: string;
  isMet(cluster: Cluster): boolean;
}

const DURATION: DurationDialect = { units: ['s', 'm', 'h'], resultUnit: 's', number: /^\d+$/ };
export const MAX_SECONDS = 24 * 3600;

/** Parses a condition, or returns a sentence about the error in it. */
export function parseCondition(text: string): Until | string {
  const seconds = parseDurationIn(text, DURATION);
  if (seconds !== undefined) {
    if (seconds > MAX_SECONDS) return `"${text}" is too long: at most 24h`;
    let endUs: number | undefined;
    return {
      text,
      limitUs: seconds * 1_000_000,
      isMet: (cluster) => {
        endUs ??= cluster.nowUs + seconds * 1_000_000;
        return cluster.nowUs >= endUs;
      },
    };
  }
  const parts = /^([a-z.]+)\/(?:([a-z0-9-]+)\/)?([a-z0-9.-]+):(.+)$/i.exec(text);
  if (parts === null) return `"${text}" is not a condition: write for example deployment/web:ready`;
  const [, word = '', namespace = 'default', name = '', what = ''] = parts;
  const kind = kindNamed(word);
  if (kind === undefined) return `the server doesn't have a resource type "${word}"`;
  const object = kind.namespaced ? `${kind.plural}/${namespace}/${name}` : `${kind.plural}/${name}`;
  const test = testOf(what);
  let wasThere = false;
  return {
    text,
    object,
    isMet: (cluster) => {
      const found = cluster.objectAt(object);
      if (what === 'deleted') {
        wasThere ||= found !== undefined;
        return found === undefined && wasThere;
      }
      return found !== undefined && test(found);
    },
  };
}

function testOf(what: string): (object: KubeObject) => boolean {
  if (what === 'exists') return () => true;
  if (what === 'ready') return isReady;
  const condition = /^condition=([A-Za-z]+)(?:=(True|False|Unknown))?$/.exec(what);
  if (condition !== null)
    return (object) =>
      conditionsOf(object).some(
        ({ type, status }) => type.toLowerCase() === condition[1]?.toLowerCase() && status === (condition[2] ?? 'True'),
      );
  const at = what.indexOf('=');
  const path = (at < 0 ? what : what.slice(0, at)).split('.').filter((part) => part !== '');
  const wanted = at < 0 ? undefined : what.slice(at + 1);
  return (object) => {
    const value = path.reduce<unknown>(
      (inside, part) =>
        typeof inside === 'object' && inside !== null && Object.hasOwn(inside, part)
          ? (inside as Record<string, unknown>)[part]
          : undefined,
      object,
    );
    return wanted === undefined ? value !== undefined && value !== '' : String(value) === wanted;
  };
}

const WORKLOADS: ReadonlySet<string> = new Set([
  'Deployment',
  'ReplicaSet',
  'StatefulSet',
  'DaemonSet',
  'ReplicationController',
]);

/**
 * For workloads: all pods are ready, and updated as far as the update does not wait for the user. For others: the
 * condition Ready.
 */
export function isReady(object: KubeObject): boolean {
  if (!WORKLOADS.has(object.kind))
    return conditionsOf(object).some(({ type, status }) => type === 'Ready' && status === 'True');
  const { status } = object as KubeObject & { readonly status?: { readonly observedGeneration?: number } };
  const { wanted, ready, total, updated, toUpdate } = workloadCounts(object);
  return (
    status?.observedGeneration === object.metadata.generation &&
    ready === wanted &&
    total === wanted &&
    updated >= toUpdate
  );
}

export function conditionsOf(object: KubeObject): readonly Condition[] {
  return (object as { status?: { conditions?: readonly Condition[] } }).status?.conditions ?? [];
}
