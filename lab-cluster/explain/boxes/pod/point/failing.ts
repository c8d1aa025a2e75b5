// The points of a pod in which something fails, or has just failed.
import type { ObservedName } from '../../../../base/causes/catalogue.ts';
import { counted, upperFirst } from '../../../../base/text/phrases.ts';
import type { PodProbe } from '../../../../pictures/inside/pod-types.ts';
import { refusedPort } from '../../../../pictures/inside/pod/states.ts';
import { covers } from '../periods.ts';
import {
  breakingAction,
  type Draft,
  fieldAction,
  lastEndedRun,
  repairAction,
  type Situation,
  skipAction,
  wholeSeconds,
  hangingAction,
} from './situation.ts';

const PROBE_CAUSES: readonly ObservedName[] = ['probe-fails', 'probe-mismatch', 'not-ready', 'program-fault'];

export function memoryPoint(situation: Situation): Draft | undefined {
  const { box, focus } = situation;
  const { name, memory, backOff } = focus;
  const isKilled =
    focus.exit?.reason === 'OOMKilled' && (focus.state !== 'running' || situation.facts.why?.verdict === 'broken');
  if (!isKilled && !(focus.faults.includes('leak') && focus.state === 'running')) return undefined;
  if (!agrees(situation, ['out-of-memory', 'container-crashes', 'not-ready'])) return undefined;
  const hasLimit = memory.limit !== undefined;
  const kills =
    box.history.containers
      .find((each) => each.name === name)
      ?.runs.filter(({ exit, untilUs = 0 }) => exit?.by === 'memory' && untilUs <= box.atUs) ?? [];
  const edit = {
    label: hasLimit ? 'Raise the limit' : 'Set a limit',
    edit: { object: box.manifest, path: memory.path },
  };
  return {
    topic: 'memory',
    tone: 'waiting',
    sentence: isKilled
      ? [
          `${name} `,
          { strong: hasLimit ? 'hits its memory limit' : 'uses up the node’s memory' },
          `, and the kernel kills it${kills.length > 1 ? ' each time' : ''}.`,
        ]
      : [
          `${name} `,
          { strong: 'leaks memory' },
          hasLimit ? '. At its limit, the kernel will kill it.' : ', and no limit protects its node.',
        ],
    note: backOff
      ? 'Each wait doubles, by default up to 5 minutes.'
      : 'The kernel sends SIGKILL, so the program cannot clean up.',
    cardActions: [repairAction(situation) ?? edit, skipAction(backOff?.latestUs)],
  };
}

export function probePoint(situation: Situation): Draft | undefined {
  const { box, focus } = situation;
  const failing = focus.probes.filter(({ failures }) => failures > 0);
  const decided = failing.find(({ failures, failureThreshold }) => failures >= failureThreshold);
  const probe = decided ?? failing.at(-1);
  if (probe === undefined || !agrees(situation, PROBE_CAUSES)) return undefined;
  const { failures, failureThreshold } = probe;
  const subject = { strong: upperFirst(probe.probe) };
  const about = probe.isEstimate ? 'about ' : '';
  const times = failures === 1 ? 'once' : `${about}${failures} times`;
  const isSkipped = box.services.length > 0 && !box.services.some(({ sendsHere }) => sendsHere);
  const unready = isSkipped ? 'the Service skips this pod' : 'the pod is not ready';
  const effect =
    probe.probe === 'readiness'
      ? unready
      : `the kubelet ${focus.state === 'running' ? 'stops' : 'stopped'} ${focus.name}`;
  const hasEffect = decided !== undefined || (probe.probe === 'readiness' && !focus.isReady);
  const dueUs =
    focus.stopping?.dueUs ??
    focus.backOff?.latestUs ??
    probe.decidesUs ??
    failing.find((each) => each.decidesUs)?.decidesUs;
  return {
    topic: 'probe',
    tone: 'waiting',
    badge: 'kubelet',
    sentence: hasEffect
      ? [subject, ` failed ${times}, so `, { strong: effect }, '.']
      : [subject, ` failed ${times}. After ${failureThreshold} in a row, `, { strong: effect }, '.'],
    note: probeNote(situation, probe),
    cardActions: [skipAction(dueUs), repairAction(situation) ?? fieldAction(situation)],
  };
}

export function faultPoint(situation: Situation): Draft | undefined {
  const { box, focus } = situation;
  const fault = focus.faults.find((each) => each !== 'leak');
  if (fault === undefined || !agrees(situation, ['program-fault'])) return undefined;
  const next = focus.probes.flatMap(({ nextUs }) => nextUs ?? []);
  const traffic = box.services.some(({ sendsHere }) => sendsHere) ? ' The Service still sends requests here.' : '';
  return {
    topic: 'fault',
    sentence: [`${focus.name} ${fault}s, but `, { strong: 'Kubernetes has not noticed' }, '.'],
    note: `${next.length === 0 && focus.probes.every(({ probe }) => probe === 'startup') ? 'It has no probe that could notice.' : 'No probe has failed so far.'}${traffic}`,
    cardActions: [next.length > 0 && skipAction(Math.min(...next)), repairAction(situation)],
  };
}

/** In the words of the judge. */
export function problemPoint(situation: Situation): Draft | undefined {
  const { facts, box, focus } = situation;
  if (box.problem === undefined && box.verdict !== 'broken') return undefined;
  const short = facts.why?.short;
  const hasEnded = focus.exit !== undefined && (focus.isFailing || focus.restarts > 0);
  return {
    topic: hasEnded ? 'crash' : 'problem',
    badge: box.life === 'unscheduled' ? 'scheduler' : 'pod',
    sentence: ['This pod ', { strong: short?.ownState ?? `has the status ${box.status}` }, '.'],
    note: short === undefined ? '' : `${upperFirst(short.headline).replace(/\.$/, '')}.`,
    cardActions: [repairAction(situation) ?? fieldAction(situation), skipAction(focus.backOff?.latestUs)],
  };
}

/** The pod works, and the judge finds the fault in its Service. */
export function wrongPortPoint({ facts, box }: Situation): Draft | undefined {
  for (const { key, name, sendsHere, targetPorts } of box.services) {
    const port = sendsHere ? refusedPort(box.containers, targetPorts) : undefined;
    const why = port === undefined ? undefined : facts.whyOf(key);
    if (why?.verdict !== 'broken') continue;
    const look = { topic: 'problem', tone: 'bad', badge: 'proxy' } as const;
    if (box.containers.some(({ ports }) => ports.some((each) => each.port === port && each.state === 'loopback'))) {
      return {
        ...look,
        sentence: [`Port ${port} is `, { strong: 'open only on localhost' }, `, so Service ${name} cannot reach it.`],
        note: 'The program must listen on 0.0.0.0.',
        cardActions: [],
      };
    }
    return {
      ...look,
      sentence: [`Service ${name} sends to `, { strong: `port ${port}, which is closed` }, '.'],
      note: 'Its targetPort must be a port on which the pod listens.',
      cardActions: [{ label: 'Show the field', edit: { object: key, path: ['spec', 'ports'] } }],
    };
  }
  return undefined;
}

export function restartedPoint(situation: Situation): Draft | undefined {
  const { facts, box, focus } = situation;
  const run = lastEndedRun(situation);
  if (run?.exit === undefined || focus.state !== 'running' || (run.untilUs ?? 0) < box.history.fromUs) return undefined;
  // The status still says "running" for a moment after an exit.
  if (
    box.history.containers.find(({ name }) => name === focus.name)?.runs.some((each) => covers(each, box.atUs)) !== true
  )
    return endedPoint(situation, run.exit.code);
  const { by, code } = run.exit;
  const hasActed = facts.faults.some(
    ({ container, fromUs }) => container === focus.name && fromUs >= run.fromUs && fromUs <= (run.untilUs ?? 0),
  );
  if (box.problem !== undefined && !hasActed) return undefined;
  const beats = box.history.containers.find(({ name }) => name === focus.name)?.probes ?? [];
  const wasUnready = beats.some(
    ({ probe, result, decides, atUs }) => probe === 'readiness' && result === 'failed' && decides && covers(run, atUs),
  );
  const first = wasUnready && box.services.length > 0 ? [{ strong: 'Readiness' }, ' stopped the traffic. '] : [];
  const threshold = focus.probes.find(({ probe }) => probe === by)?.failureThreshold;
  const end =
    by === 'memory'
      ? 'ran out of memory'
      : by === 'fault'
        ? 'was killed'
        : by === 'itself'
          ? `ended with exit code ${code}`
          : 'was stopped';
  return {
    topic: 'restarted',
    badge: 'kubelet',
    sentence:
      threshold === undefined
        ? [`${focus.name} ${end}, and `, { strong: 'the kubelet started a new container' }, '.']
        : [...first, { strong: upperFirst(by) }, ` restarted ${first.length > 0 ? focus.name : 'the container'}.`],
    note: `${threshold === undefined ? 'Only the files in volumes remain.' : `That took ${counted(threshold, 'failed probe')}.`} It is still the same pod.`,
    cardActions: [breakingAction(situation), hangingAction(situation)],
  };
}

function endedPoint({ box, focus }: Situation, code: number): Draft | undefined {
  if (box.problem !== undefined) return undefined;
  const sentence = [`${focus.name} `, { strong: `has ended with exit code ${code}` }, '.'];
  return {
    topic: 'plain',
    tone: 'waiting',
    badge: 'kubelet',
    sentence,
    note: 'The kubelet has not reported that yet.',
    cardActions: [],
  };
}

/** The judge has found one of these causes, or none. */
function agrees({ facts: { why }, box }: Situation, causes: readonly ObservedName[]): boolean {
  return box.problem === undefined || causes.some((cause) => cause === why?.cause?.name);
}

function probeNote({ facts, box, focus }: Situation, { probe, action, failure = 'fails' }: PodProbe): string {
  const cause = box.problem && facts.why?.short?.cause;
  if (cause !== undefined) return `${upperFirst(cause)}.`;
  if (focus.stopping?.step === 'SIGTERM ignored')
    return 'The program ignores SIGTERM, so the kubelet must wait for the grace period.';
  if (probe !== 'readiness') return `${action} ${failure}.`;
  const liveness = focus.probes.find((each) => each.probe === 'liveness');
  if (liveness?.decidesUs === undefined) return `${action} ${failure}. Readiness never restarts a container.`;
  const left = counted(liveness.failureThreshold - liveness.failures, 'more failure');
  return `Only liveness restarts it: after ${left}, in ${wholeSeconds(liveness.decidesUs - box.atUs)}.`;
}
