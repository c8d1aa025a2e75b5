// The life of a pod within the scale of its lanes.
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { ContainerHistory, Period, PodHistory } from '../../../pictures/inside/pod-history-types.ts';
import type { PodContainer, PodService } from '../../../pictures/inside/pod-types.ts';
import { type Edit, followedEdit } from './config-edit.ts';
import { backOffsOf } from './containers.ts';
import { dueMarks, marksOf } from './marks.ts';
import { deletionOf, requestsOf, routesOf } from './network.ts';
import { covers, divided, edgesOf } from './periods.ts';
import { type PodFacts, recordsOf, SECOND_US } from './pod-facts.ts';
import { beatsOf } from './probes.ts';
import type { Life } from './runs.ts';
import { type Scale, scaleOf } from './scale.ts';

const MAX_AHEAD_S = 10;

interface Parts {
  readonly lives: readonly Life[];
  readonly services: readonly PodService[];
  readonly edits: readonly Edit[];
  /** The containers as they are now. */
  readonly present: readonly PodContainer[];
}

export function historyOf(facts: PodFacts, { lives, services, edits, present }: Parts): PodHistory {
  const { versions, createdUs, nowUs, forgottenUs } = facts;
  const readiness = new Map(versions.map(({ timeUs, value }) => [timeUs, isPodReady(value)]));
  const ready = divided({ fromUs: createdUs, untilUs: facts.goneUs }, [...readiness.keys()], (atUs) =>
    readiness.get(atUs) ? {} : undefined,
  );
  const routes = routesOf(facts);
  const routed = divided({ fromUs: createdUs, untilUs: undefined }, edgesOf(routes), (atUs) =>
    routes.some((route) => covers(route, atUs)) ? {} : undefined,
  );
  const deletion = deletionOf(facts, lives, services);
  const edit = followedEdit(facts, edits);
  const marks = marksOf(facts, lives, { ready, deletion, edit });
  const due = present.flatMap(dueMarks).sort((a, b) => a.atUs - b.atUs);
  // The next probes fit in, and the scale does not jump with each of them.
  const periodS = Math.max(
    0,
    ...present.flatMap(({ probes }) => probes.map((probe) => (probe.nextUs === undefined ? 0 : probe.periodS))),
  );
  const aheadUs = deletion === undefined ? Math.min(periodS, MAX_AHEAD_S) * SECOND_US : 0;
  const scale = facts.scale ?? scaleOf(facts, lives, marks, deletion, Math.max(nowUs + aheadUs, due.at(-1)?.atUs ?? 0));
  const shown = [...marks, ...due].filter(({ atUs }) => covers(scale, atUs));
  return {
    ...scale,
    nowUs,
    forgottenUs,
    createdUs,
    scheduledUs: versions.find(({ value }) => value.spec.nodeName)?.timeUs,
    // Of repeated marks, the last one stays.
    marks: shown.filter((mark) => mark === shown.findLast(({ label }) => label === mark.label)),
    containers: lives.map((life) => containerHistory(facts, life, lives, scale)),
    ready: upTo(scale, ready),
    routed: upTo(scale, routed),
    requests: requestsOf(facts, scale.fromUs, scale.untilUs),
    deletion,
    edit,
  };
}

function containerHistory(facts: PodFacts, life: Life, all: readonly Life[], scale: Scale): ContainerHistory {
  const { name, image } = life.spec;
  // Of the containers with one image, the next to start has asked for it.
  const nextStartUs = ({ runs }: Life, atUs: number): number =>
    runs.find(({ fromUs }) => fromUs >= atUs)?.fromUs ?? facts.nowUs + runs.length;
  const pullerAt = (atUs: number): Life | undefined =>
    all.filter(({ spec }) => spec.image === image).sort((a, b) => nextStartUs(a, atUs) - nextStartUs(b, atUs))[0];
  const pulls = recordsOf(facts, 'pull', image ?? '').filter(({ atUs }) => pullerAt(atUs) === life);
  return {
    name,
    pulls: pulls.map(({ atUs, untilUs, hasFailed }, index) => ({
      fromUs: atUs,
      untilUs: untilUs ?? pulls[index + 1]?.atUs,
      hasFailed,
    })),
    runs: upTo(scale, life.runs).map(({ fromUs, untilUs, attempt, phases, exit, memory }) => ({
      fromUs,
      untilUs,
      attempt,
      phases,
      exit,
      memory,
    })),
    backOffs: backOffsOf(facts, life).map(({ before, fromUs, untilUs }) => ({ before, fromUs, untilUs })),
    probes: beatsOf(facts, life, scale.fromUs, scale.untilUs),
  };
}

/** Those within the scale, and the one before them. */
function upTo<Each extends Period>(scale: Scale, periods: readonly Each[]): readonly Each[] {
  const before = periods.findLastIndex(({ untilUs = Infinity }) => untilUs < scale.fromUs);
  return periods.slice(Math.max(0, before)).filter(({ fromUs }) => fromUs <= scale.untilUs);
}
