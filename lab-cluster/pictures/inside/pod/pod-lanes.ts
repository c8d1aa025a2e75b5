// Turns the history of a pod into lanes. The topic of the card says which of them stay when room is short.
import type { Lane, LaneBar, LaneLink, Lanes, Said } from '../lane-types.ts';
import type { ConfigEdit, Period, PodDeletion, ValuePeriod } from '../pod-history-types.ts';
import type { PodBox } from '../pod-types.ts';
import { periodText } from '../amounts.ts';
import { barOver, containerLanes, isOnScale, probeLinks, READY_LANE } from './container-lanes.ts';
import { successTone } from './states.ts';

const MARK_TONES = { action: 'store', neutral: 'run', warning: 'warn', bad: 'bad' } as const;

export function podLanes(pod: PodBox): Lanes {
  const { history } = pod;
  const moments = history.marks.map(({ atUs, label, tone }) => ({
    atUs,
    words: label,
    tone: tone === 'good' ? successTone(pod) : MARK_TONES[tone],
  }));
  const scale = { fromUs: history.fromUs, toUs: history.untilUs, atUs: pod.atUs, nowUs: history.nowUs, moments };
  if (pod.address.isLinux) return { ...scale, lanes: [] };
  const pairs = pod.containers.flatMap((container) =>
    history.containers.filter(({ name }) => name === container.name).map((own) => [container, own] as const),
  );
  const deletion = history.deletion && history.deletion.atUs <= history.untilUs ? history.deletion : undefined;
  const edit =
    history.edit &&
    (pod.point.topic === 'config' || isOnScale(pod, { fromUs: history.edit.atUs, untilUs: history.edit.atUs }))
      ? history.edit
      : undefined;
  const isRace = deletion !== undefined && history.routed.some((period) => isOnScale(pod, period));
  return {
    ...scale,
    lanes: [
      ...recordLanes(pod),
      ...(edit ? editLanes(pod, edit) : []),
      ...(deletion ? [graceLane(pod, deletion)] : []),
      ...pairs.flatMap(([container, own]) => containerLanes(pod, container, own)),
      ...(isRace ? serviceLanes(pod, deletion) : [readyLane(pod)]),
      ...(isRace || history.requests.length > 0 ? [requestLane(pod, isRace)] : []),
    ],
    links: [...pairs.flatMap(([container, own]) => probeLinks(pod, container, own)), ...(edit ? editLinks(edit) : [])],
    originUs: deletion?.atUs,
    band: isRace ? (gapOf(pod, deletion) ?? bridgedGap(pod, deletion)) : undefined,
  };
}

/** The time in which the port is closed and rules still send requests to it. */
function gapOf({ history }: PodBox, { closedUs, rulesUs = history.nowUs }: PodDeletion): Lanes['band'] {
  const tone = history.requests.some(({ result }) => result !== 'answered') ? 'bad' : 'warn';
  return closedUs !== undefined && closedUs < rulesUs ? { fromUs: closedUs, toUs: rulesUs, tone } : undefined;
}

/** The time in which the pod still served what the old rules sent. Only answered requests prove that. */
function bridgedGap(pod: PodBox, { atUs, rulesUs = atUs }: PodDeletion): Lanes['band'] {
  const requests = pod.history.requests.filter((request) => request.atUs >= atUs && request.atUs <= rulesUs);
  const isProven = requests.length > 0 && requests.every(({ result }) => result === 'answered');
  return isProven ? { fromUs: atUs, toUs: rulesUs, tone: successTone(pod) } : undefined;
}

/** They explain why the other lanes begin empty. */
function recordLanes({ history, node }: PodBox): readonly Lane[] {
  const { createdUs, scheduledUs, forgottenUs, fromUs, untilUs, deletion } = history;
  const lanes: Lane[] = [];
  if (forgottenUs !== undefined && forgottenUs > fromUs)
    lanes.push({
      id: 'records',
      name: 'Records',
      bars: [{ fromUs, toUs: forgottenUs, tone: 'idle', words: ['only partly kept', 'incomplete'] }],
    });
  const waitedUs = (scheduledUs ?? 0) - Math.max(createdUs, fromUs);
  if (node === undefined || waitedUs > (untilUs - fromUs) / 10)
    lanes.push({
      id: 'node',
      name: 'Node',
      need: 'needed',
      summary: { words: node ?? 'none' },
      bars: [
        {
          fromUs: createdUs,
          toUs: scheduledUs ?? deletion?.goneUs,
          tone: 'warn',
          words: ['waits for a node', 'waits'],
        },
      ],
    });
  return lanes;
}

function readyBars(pod: PodBox, periods: readonly Period[], words: readonly string[]): readonly LaneBar[] {
  const tone = successTone(pod);
  return periods.map((period) =>
    barOver(period, { tone, words: tone === 'assumed' ? [`≈ ${words.at(-1)}`, '≈'] : words }),
  );
}

function readyLane(pod: PodBox): Lane {
  const { ready, createdUs, deletion, forgottenUs = 0, routed } = pod.history;
  const hasService = pod.services.length > 0 && routed.length > 0;
  const hasProbe = pod.containers.some(({ probes }) => probes.some(({ probe }) => probe !== 'liveness'));
  const gaps = ready.flatMap(({ untilUs }, index): LaneBar[] => {
    const toUs = ready[index + 1]?.fromUs ?? deletion?.goneUs;
    if (untilUs === undefined || untilUs === toUs) return [];
    if (index === ready.length - 1 && pod.life !== 'active')
      return [{ fromUs: untilUs, toUs, tone: 'idle', words: 'no' }];
    const isOut = hasService && routed.some((period) => period.untilUs !== undefined && period.untilUs >= untilUs);
    return [{ fromUs: untilUs, toUs, tone: 'warn', words: [...(isOut ? ['no: out of the Service'] : []), 'no'] }];
  });
  const start = { fromUs: Math.max(createdUs, forgottenUs), untilUs: ready[0]?.fromUs ?? deletion?.goneUs };
  const before = (start.untilUs ?? Infinity) > start.fromUs ? [barOver(start, { tone: 'idle', words: 'no' })] : [];
  const words = hasService ? ['yes: in the Service'] : hasProbe ? [] : ['yes, at once: it has no readiness probe'];
  const isSpare = pod.point.topic === 'config' || pod.point.topic === 'memory' || pod.point.topic === 'finished';
  return {
    id: READY_LANE,
    name: 'Ready',
    need: isSpare ? 'spare' : 'needed',
    bars: [...before, ...gaps, ...readyBars(pod, ready, [...words, 'yes'])],
  };
}

function graceLane({ point: { topic } }: PodBox, { atUs, graceS }: PodDeletion): Lane {
  const bar: LaneBar = {
    fromUs: atUs,
    toUs: atUs + graceS * 1e6,
    tone: 'idle',
    form: 'deadline',
    words: `${graceS} s to stop`,
  };
  return {
    id: 'grace',
    name: ['Grace period', 'Grace'],
    need: topic === 'sigkill' ? 'needed' : undefined,
    summary: { words: 'or SIGKILL' },
    bars: [bar],
  };
}

function serviceLanes(pod: PodBox, { endpointUs, rulesUs, goneUs }: PodDeletion): readonly Lane[] {
  const { ready, routed } = pod.history;
  const listed = ready.map((period, index) =>
    index === ready.length - 1 && endpointUs !== undefined ? { ...period, untilUs: endpointUs } : period,
  );
  const after = (fromUs: number | undefined, toUs: number | undefined, words: readonly string[]): LaneBar[] =>
    fromUs === undefined ? [] : [{ fromUs, toUs, tone: 'idle', words }];
  const sending = routed.map((period) =>
    barOver(period, { tone: 'traffic', words: ['still send requests here', 'send here'] }),
  );
  return [
    {
      id: 'endpoint',
      name: 'Endpoint',
      need: 'needed',
      bars: [...readyBars(pod, listed, ['ready']), ...after(endpointUs, goneUs, ['terminating'])],
    },
    {
      id: 'rules',
      name: ['Service rules', 'Rules'],
      need: 'needed',
      bars: [...sending, ...after(rulesUs, undefined, ['send nothing here', 'not here'])],
    },
  ];
}

function requestLane(pod: PodBox, isNeeded: boolean): Lane {
  const { requests, fromUs, deletion } = pod.history;
  const lane = { id: 'requests', name: 'Requests', need: isNeeded ? 'needed' : undefined } as const;
  if (requests.length === 0)
    return {
      ...lane,
      summary: { words: 'not tested' },
      notes: [{ fromUs, words: ['no traffic reached this pod', 'no traffic'] }],
    };
  const lost = requests.filter(({ result }) => result !== 'answered');
  const count = lost.reduce((sum, request) => sum + request.count, 0);
  const verb = count > 0 && lost.every(({ result }) => result === 'refused') ? 'refused' : 'failed';
  const tone = count > 0 ? 'bad' : successTone(pod);
  // Sparse traffic can miss a short gap, which proves nothing.
  const isLucky = count === 0 && isNeeded && deletion !== undefined && gapOf(pod, deletion) !== undefined;
  const summary: Said = isLucky
    ? { words: 'not tested' }
    : { words: tone === 'assumed' ? 'assumed' : [`${count} ${verb}`, `${count} lost`], tone };
  return {
    ...lane,
    summary,
    marks: requests.map(({ atUs, result }) => ({
      atUs,
      kind: result === 'answered' ? 'request' : 'fail',
      label: result,
    })),
  };
}

function editLanes(pod: PodBox, edit: ConfigEdit): readonly Lane[] {
  const barOf = (period: ValuePeriod, needsRestart: boolean): LaneBar => {
    const { fromUs, untilUs, value, isStale } = period;
    const isNew = !isStale && fromUs >= edit.atUs;
    const age = isNew ? 'new' : 'old';
    const text = edit.kind === 'Secret' ? `the ${age} value` : value === undefined ? 'not set' : `“${value}”`;
    if (!isStale)
      return barOver(period, { tone: 'store', words: [text, `${age} value`, age], form: isNew ? 'solid' : undefined });
    const until = needsRestart
      ? 'until a restart'
      : untilUs === undefined
        ? 'until the kubelet syncs'
        : `for ${periodText(untilUs - fromUs)}`;
    return barOver(period, {
      tone: 'warn',
      words: [`still ${text}, ${until}`, `still ${text}`, `stale ${until}`, 'stale'],
    });
  };
  const copy = (id: string, name: string, periods: readonly ValuePeriod[], needsRestart: boolean): readonly Lane[] => {
    const now = periods.find(({ fromUs, untilUs = Infinity }) => fromUs <= pod.atUs && pod.atUs < untilUs);
    const summary: Said | undefined =
      now && (now.isStale ? { words: 'stale', tone: 'warn' } : { words: 'current', tone: successTone(pod) });
    return periods.length === 0
      ? []
      : [{ id, name, need, summary, bars: periods.map((period) => barOf(period, needsRestart)) }];
  };
  const need = pod.point.topic === 'config' ? 'needed' : 'spare';
  return [
    {
      id: 'stored',
      name: edit.kind,
      need,
      summary: { words: edit.key },
      bars: edit.stored.map((period) => barOf(period, false)),
    },
    ...copy('file', 'File', edit.file, edit.isSubPath),
    ...copy('variable', 'Variable', edit.variable, true),
  ];
}

function editLinks({ file }: ConfigEdit): readonly LaneLink[] {
  return file
    .filter(({ isStale }, index) => !isStale && file[index - 1]?.isStale)
    .map(({ fromUs }) => ({ atUs: fromUs, from: 'stored', to: 'file', tone: 'store' }));
}
