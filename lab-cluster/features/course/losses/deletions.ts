// Follows the objects that a learner has deleted in a lesson, and that no owner brings back. It only reads the cluster.
import { findKind } from '../../../api/registry.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { lastCommand } from './commands.ts';
import type { Progress } from '../progress.ts';
import type { SavedDeletion } from '../saved-attempts.ts';

export interface Deletion extends SavedDeletion {
  /** The place in history of the command that deleted it. */
  readonly at: number;
  /** Until then, the object may well come back. */
  readonly dueUs: number;
}

/** The place of a deletion that the history no longer has. */
export const BEFORE_RELOAD = -1;
/** `kubectl replace --force`, a controller, or the next command of a line brings an object back within this time. */
export const SETTLING_US = 3_000_000;
/** For a learner who seems to delete an object in order to create it again. */
const REPLACING_US = 90_000_000;
/** The cluster deletes these by itself. */
const SHORT_LIVED = new Set(['events', 'leases', 'endpoints', 'ipaddresses', 'volumeattachments']);
const MAX_OBJECTS = 1_000;

export class Deletions {
  readonly #progress: Progress;
  /** It also has those that came back, because an undo may remove them again. */
  #all: Deletion[];
  /** The task in which the learner first created each object. */
  readonly #created = new Map<string, number>();
  #seen: { readonly cluster: Cluster; readonly revision: number; readonly task: number };

  constructor(progress: Progress) {
    const { cluster, current } = progress;
    this.#progress = progress;
    this.#all = progress.deletions().map((saved) => ({
      ...saved,
      at: BEFORE_RELOAD,
      dueUs: cluster.nowUs + (saved.plannedIn === undefined || saved.verdict ? 0 : REPLACING_US),
    }));
    this.#seen = { cluster, revision: cluster.revision, task: current };
  }

  /**
   * The objects that are still gone, oldest first. Those that the learner made in the current task cannot be needed for
   * it.
   */
  get lasting(): readonly Deletion[] {
    const latest = [...new Map(this.#all.map((each) => [each.object, each])).values()].sort((a, b) => a.at - b.at);
    return latest.filter((each) => this.isLasting(each));
  }

  isLasting({ object, plannedIn }: Deletion): boolean {
    const { cluster, current } = this.#progress;
    return (
      (plannedIn ?? current) === current && this.#created.get(object) !== current && isGone(cluster.objectAt(object))
    );
  }

  /** Call this after each event. */
  observe(): void {
    const { cluster, current } = this.#progress;
    const seen = this.#seen;
    if (cluster === seen.cluster && cluster.revision === seen.revision && current === seen.task) return;
    this.#seen = { cluster, revision: cluster.revision, task: current };
    if (cluster !== seen.cluster) return void (this.#all = this.#all.filter(({ at }) => at < cluster.eventCount));
    for (const { object, plural, revision, next } of cluster.changesSince(seen.revision)) {
      if (SHORT_LIVED.has(plural) || isOwned(next) || this.#all.length + this.#created.size >= MAX_OBJECTS) continue;
      const { before } = cluster.parts.store.versionsAround(object, revision);
      if (before === undefined && !this.#all.some((each) => each.object === object))
        this.#created.set(object, seen.task);
      if (before !== undefined && !isGone(before) && isGone(next) && !isOwned(before))
        this.#add(object, before, seen.task);
    }
  }

  #add(object: string, deleted: KubeObject, task: number): void {
    const { cluster, lesson, startedAt, conduct } = this.#progress;
    const at = lastCommand(cluster.inputs, startedAt)?.eventCount;
    if (at === undefined) return;
    const { solution = '', question } = lesson.tasks[task] ?? {};
    const planned = `${solution}\n${question?.outcome ?? ''}`.match(/^[^#\n]*\bdelete\b.*/gm) ?? [];
    const isPlanned = planned.some((command) => names(command, deleted));
    const typed = (conduct.interactions[task] ?? []).flatMap((interaction) =>
      interaction.type === 'answer' ? [interaction.command] : [],
    );
    const hasCopy = typed.some(
      (command) => /\bedit\b|(?:-o|--output)[=\s]?(?:yaml|json)\b/.test(command) && names(command, deleted),
    );
    const dueUs = cluster.nowUs + (isPlanned || hasCopy ? REPLACING_US : SETTLING_US);
    this.#all.push({
      object,
      kind: deleted.kind,
      name: deleted.metadata.name ?? '',
      at,
      dueUs,
      ...(isPlanned && { plannedIn: task }),
    });
  }
}

function isGone(object: KubeObject | undefined): boolean {
  return object === undefined || object.metadata.deletionTimestamp !== undefined;
}

function isOwned(object: KubeObject | undefined): boolean {
  return (object?.metadata.ownerReferences?.length ?? 0) > 0;
}

function names(command: string, { kind, metadata }: KubeObject): boolean {
  const words = command.split(/[\s/;,]+/);
  return (
    words.includes(metadata.name ?? '') &&
    words.some((word) => word === kind.toLowerCase() || findKind(word)?.kind === kind)
  );
}
