// Follows an edit of a ConfigMap or Secret into the files and variables of a pod.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ConfigEdit, ValuePeriod } from '../../../pictures/inside/pod-history-types.ts';
import {
  entryOf,
  fileUses,
  freshnessAt,
  readAt,
  shownEntry,
  storedAt,
  type Use,
  variablesIn,
} from './config-versions.ts';
import { divided, edgesOf } from './periods.ts';
import { type PodFacts, recordsOf } from './pod-facts.ts';
import { type Life, runAt } from './runs.ts';

export interface Edit {
  readonly use: Use;
  readonly atUs: number;
}

/** Those made while the container ran, oldest first. */
export function editsOf(facts: PodFacts, lives: readonly Life[]): readonly Edit[] {
  const uses = lives.flatMap((life) => [
    ...(life.spec.volumeMounts ?? []).flatMap((mount) => fileUses(facts, life, mount)),
    ...variablesIn(facts, life).flatMap(({ use }) => use ?? []),
  ]);
  return uses
    .flatMap((use) =>
      facts
        .versionsOf(use.source.object)
        .filter(
          ({ value, timeUs }, index, all) =>
            entryOf(value, use.key) !== entryOf(all[index - 1]?.value, use.key) && runAt(use.life, timeUs),
        )
        .map(({ timeUs }) => ({ use, atUs: timeUs })),
    )
    .sort((a, b) => a.atUs - b.atUs);
}

/** The newest edit that the pod still lacks, or else the newest, or else the next. */
export function followedEdit(facts: PodFacts, edits: readonly Edit[]): ConfigEdit | undefined {
  const made = edits.filter(({ atUs }) => atUs <= facts.atUs);
  const edit = made.findLast(({ use }) => freshnessAt(facts, use, facts.atUs) === 'stale') ?? made.at(-1) ?? edits[0];
  if (edit === undefined) return undefined;
  const { life, source, key } = edit.use;
  const uses = edits
    .map(({ use }) => use)
    .filter((use) => use.life === life && use.source.object === source.object && use.key === key);
  const file = edit.use.mount === undefined ? uses.find(({ mount }) => mount !== undefined) : edit.use;
  const times = [
    ...facts.versionsOf(source.object).map(({ timeUs }) => timeUs),
    ...edgesOf(life.runs),
    ...recordsOf(facts, 'mount').map(({ atUs }) => atUs),
  ];
  const lane = (
    heldAt: (atUs: number) => { readonly value: KubeObject | undefined } | undefined,
  ): readonly ValuePeriod[] =>
    divided({ fromUs: facts.createdUs, untilUs: facts.goneUs }, times, (atUs) => {
      const held = heldAt(atUs);
      const entry = entryOf(held?.value, key);
      return (
        held && {
          entry,
          value: shownEntry(facts, held.value, key),
          isStale: entry !== entryOf(storedAt(facts, source.object, atUs), key),
        }
      );
    }).map(({ fromUs, untilUs, value, isStale }) => ({ fromUs, untilUs, value, isStale }));
  const laneOf = (use: Use | undefined): readonly ValuePeriod[] => lane((atUs) => use && readAt(facts, use, atUs));
  return {
    kind: source.kind,
    source: source.object,
    key,
    atUs: edit.atUs,
    container: life.spec.name,
    isSubPath: Boolean(file?.mount?.subPath),
    stored: lane((atUs) => ({ value: storedAt(facts, source.object, atUs) })),
    file: laneOf(file),
    variable: laneOf(uses.find(({ mount }) => mount === undefined)),
  };
}
