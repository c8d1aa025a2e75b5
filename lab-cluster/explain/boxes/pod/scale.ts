// Fits the scale of the lanes to the latest incident. It does not depend on the moment while it includes it, because
// users drag on it.
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { PodDeletion, PodMark } from '../../../pictures/inside/pod-history-types.ts';
import { type PodFacts, SECOND_US } from './pod-facts.ts';
import type { Life } from './runs.ts';

export interface Scale {
  readonly fromUs: number;
  readonly untilUs: number;
}

/** Marks that are further apart belong to different incidents. It exceeds the longest back-off. */
const INCIDENT_GAP_US = 360 * SECOND_US;
const QUIET_US = 120 * SECOND_US;
const MAX_FAILURES = 4;

/** `dueUs`: the last thing that is due in the present. */
export function scaleOf(
  facts: PodFacts,
  lives: readonly Life[],
  marks: readonly PodMark[],
  deletion: PodDeletion | undefined,
  dueUs: number,
): Scale {
  const { atUs, createdUs } = facts;
  const ends = lives.flatMap(({ runs }) => runs.map(({ untilUs = dueUs }) => untilUs));
  const finishedUs = facts.versions.find(({ value }) => isPodTerminal(value))?.timeUs;
  let scale: Scale;
  if (deletion !== undefined && ends.some((endUs) => endUs >= deletion.atUs)) {
    const rulesUs = (deletion.rulesUs ?? 0) - deletion.atUs;
    const lengthUs = Math.max(SECOND_US / 10, Math.max(...ends) - deletion.atUs, rulesUs * 1.4);
    scale = { fromUs: Math.max(createdUs, deletion.atUs - lengthUs / 4), untilUs: deletion.atUs + lengthUs * 1.07 };
  } else {
    const endUs = finishedUs ?? facts.goneUs;
    const fromUs = incidentStart(facts, marks, endUs ?? facts.nowUs);
    scale = { fromUs, untilUs: fromUs + Math.max(SECOND_US, (endUs ?? dueUs) - fromUs) * 1.06 };
  }
  while (atUs < scale.fromUs && scale.fromUs > createdUs) {
    const fromUs = incidentStart(facts, marks, scale.fromUs);
    // The overlap lets the handle return to the later scale.
    scale = { fromUs, untilUs: scale.fromUs + (scale.fromUs - fromUs) * 0.06 };
  }
  return { fromUs: Math.floor(scale.fromUs), untilUs: Math.ceil(scale.untilUs) };
}

/** An incident begins with an action, or after a quiet time. A restart that brings in an edit belongs to that edit. */
function incidentStart({ createdUs, faults }: PodFacts, marks: readonly PodMark[], endUs: number): number {
  let [startUs, failures] = [endUs, 0];
  const earlier = marks.filter(({ atUs }) => atUs < endUs);
  const isShortlyBefore = ({ atUs }: PodMark, killUs: number) =>
    atUs > createdUs && atUs < killUs && killUs - atUs < QUIET_US;
  for (const { atUs, tone } of earlier.toReversed()) {
    if (startUs - atUs > INCIDENT_GAP_US) break;
    startUs = atUs;
    const isKill = faults.some(({ fault, fromUs }) => fault === 'kill' && fromUs === atUs);
    const continuesAction = isKill && earlier.some((mark) => mark.tone === 'action' && isShortlyBefore(mark, atUs));
    if ((tone === 'action' && !continuesAction) || (tone === 'bad' && ++failures === MAX_FAILURES)) break;
  }
  const leadUs = startUs === endUs ? QUIET_US : Math.max(12 * SECOND_US, (endUs - startUs) / 4);
  return Math.max(createdUs, startUs - leadUs);
}
