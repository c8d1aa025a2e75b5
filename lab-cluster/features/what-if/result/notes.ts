// Names what a comparison has added, assumed or left out.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { counted } from '../../../base/text/phrases.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { loadPeriods } from '../../../cluster/traffic/workload-load.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { periodText } from '../../../pictures/inside/amounts.ts';
import { timeOnScale } from '../../../pictures/inside/lanes/time-scale.ts';
import type { ChangedField } from '../../../pictures/inside/what-if/change-types.ts';
import type { Additions } from '../run/additions.ts';
import type { Mismatch } from '../run/rerun.ts';
import type { WhatIfSubject } from '../subject.ts';

export interface ResultNote {
  readonly text: string;
  /** For the line below the headline. */
  readonly brief?: string;
  readonly isAssumption?: true;
}

export function additionNotes(additions: Additions | undefined): readonly ResultNote[] {
  const notes: ResultNote[] = [];
  if (additions?.traffic !== undefined) {
    const rate = `${counted(additions.traffic.perSecond, 'request')} a second`;
    const text = `Both runs got ${rate} to Service ${additions.traffic.service.split('/').at(-1)}, which your cluster did not get.`;
    notes.push({
      text: `${text} Inside the cluster, no NetworkPolicy applies to them.`,
      brief: `${rate} added to both`,
    });
  }
  if (additions?.rulesLagMs !== undefined) {
    const lag = periodText(additions.rulesLagMs * 1000);
    const text = `In both runs, the Service rules take effect ${lag} late, as in a large cluster (the fault slow-rules). Real delays vary.`;
    notes.push({ text, brief: `Service rules ${lag} late in both` });
  }
  return notes;
}

export function assumptionNotes({ parts }: Cluster, { key, object, window }: WhatIfSubject): readonly ResultNote[] {
  const images = new Set(workloadOf(object)?.spec.containers.map(({ image = '' }) => image));
  const starts = [...images].flatMap((name): readonly ResultNote[] => {
    const found = parts.images.find(name);
    if (found === undefined || !('definition' in found) || found.definition.command !== undefined) return [];
    const time = periodText(found.definition.startMs * 1000);
    if (found.definition.isUnlisted !== true)
      return [{ text: `Once it is run, the program of ${name} starts in ${time} here. Real times vary.` }];
    const text = `The image ${name} is unknown. It is assumed to start in ${time}, to pass its probes, and to stop at SIGTERM.`;
    return [{ text, brief: `assumed: the unknown image starts in ${time}`, isAssumption: true }];
  });
  const load = loadPeriods(parts.machines).findLast(
    ({ target, untilUs = Infinity }) => target === key && untilUs > window.fromUs,
  );
  if (load === undefined) return starts;
  const text = `Each request of the load is assumed to cost ${load.cpuMs} ms of CPU time. These requests never fail or slow down.`;
  return [...starts, { text, brief: `assumed: ${load.cpuMs} ms of CPU for each request`, isAssumption: true }];
}

/** What the judge assumes about the changed run. */
export function judgedNotes(assumed: readonly string[], others: readonly ResultNote[]): readonly ResultNote[] {
  const isNamed = others.some(({ isAssumption }) => isAssumption);
  return assumed.map((text) => ({
    text,
    isAssumption: true,
    ...(!isNamed && { brief: 'with assumptions' }),
  }));
}

export function lateStartNote(atUs: number): ResultNote {
  const start = `Both runs begin at ${clock(atUs)}, from the objects that your cluster had then.`;
  return {
    text: `${start} Their containers start anew there, so times and counts can differ a little from what you saw.`,
  };
}

export function earlierValueNotes(
  { parts }: Cluster,
  { object, path, before }: ChangedField,
  present: string,
): readonly ResultNote[] {
  const hadOthers = parts.store
    .versionsOf(object)
    .some(({ value }) => value !== undefined && !deepEqual(valueAt(value, path), before));
  const text = `The field has had other values too. The copy keeps those, and has the new one wherever you had ${present}.`;
  return hadOthers ? [{ text, brief: 'your other values of this field stay' }] : [];
}

export function restartNote(atUs: number): ResultNote {
  const text = `The cluster started from a saved state at ${clock(atUs)}. Both runs begin there, so earlier commands are not repeated.`;
  return { text, brief: `only since the restart at ${clock(atUs)}` };
}

export function futureNote(presentUs: number): ResultNote {
  return {
    text: `After ${clock(presentUs)}, the runs go on without further commands. Steady traffic stops once they have settled.`,
  };
}

export function mismatchText(mismatch: Mismatch): string {
  const start = `At ${clock(mismatch.atUs)}, ${mismatch.command}`;
  if ('missing' in mismatch) return `${start} named ${mismatch.missing}, and the copy has nothing in its place.`;
  return `${start} fails in the copy: ${mismatch.refusal.replace(/\.?$/, '.')}`;
}

function clock(atUs: number): string {
  return timeOnScale({ fromUs: 0, toUs: Infinity }, atUs);
}
