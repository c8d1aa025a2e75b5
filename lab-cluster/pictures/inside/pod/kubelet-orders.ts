// What the kubelet, or for a pod without a node the scheduler, does to a container now.
import { minutesLeft } from '../../time-left.ts';
import type { Tone, Words } from '../lane-types.ts';
import type { PodBox, PodContainer, PodProbe } from '../pod-types.ts';
import { failsToPull } from './container-rows.ts';
import { isFailingProbe, isUnreported } from './states.ts';

export interface Wire {
  readonly words?: Words | undefined;
  readonly tone: Tone;
  /** `due` is dotted, `traffic` thick, and `cut` dashed and without a head. */
  readonly form?: 'due' | 'traffic' | 'cut' | undefined;
}

export interface Orders {
  readonly doing: Words;
  readonly isActing: boolean;
  readonly wires: readonly (Wire & { readonly probe?: PodProbe })[];
}

export function ordersFor(pod: PodBox, container: PodContainer): Orders {
  const { stopping, backOff, probes, state } = container;
  const idle = [`on ${pod.node}`, `${pod.node}`];
  const one = (doing: Words, wire: Wire, isActing = false): Orders => ({ doing, isActing, wires: [wire] });
  const due = (what: string, atUs: number): Wire => {
    const left = minutesLeft(atUs - pod.atUs);
    return {
      words: atUs > pod.atUs ? [`${what} in ${left}`, `${what} ${left}`] : `${what} is due`,
      tone: 'warn',
      form: 'due',
    };
  };
  if (pod.node === undefined)
    return one('places pods', {
      words: pod.life === 'unscheduled' ? 'no node yet' : 'no node',
      tone: 'warn',
      form: 'cut',
    });
  if (pod.life === 'deleted') return one(idle, { tone: 'idle', form: 'cut' });
  if (pod.isNodeLost) return one(idle, { words: 'no reports', tone: 'bad', form: 'cut' });
  if (stopping) {
    const doing = pod.life === 'terminating' ? ['stops the pod', 'stops it'] : 'stops it';
    if (stopping.step === 'SIGTERM' || stopping.dueUs === undefined)
      return one(doing, { words: stopping.step === 'preStop' ? 'preStop' : 'SIGTERM', tone: 'warn' }, true);
    return one(
      stopping.step === 'preStop' ? 'runs preStop' : 'waits',
      due(stopping.step === 'preStop' ? 'SIGTERM' : 'SIGKILL', stopping.dueUs),
      true,
    );
  }
  if (backOff) return one('backs off', due(backOff.before === 'pull' ? 'retry' : 'restart', backOff.dueUs));
  if (pod.life === 'finished')
    return one(
      idle,
      pod.status === 'Evicted'
        ? { words: 'evicted it', tone: 'bad' }
        : { words: 'no restart', tone: 'idle', form: 'cut' },
    );
  if (isUnreported(container)) return one(idle, { words: 'started it', tone: 'run' });
  if (state === 'terminated') return one(idle, { words: 'saw it end', tone: 'run', form: 'due' });
  if (container.reason === 'CrashLoopBackOff')
    return one('backs off', { words: 'will restart it', tone: 'warn', form: 'due' });
  if (failsToPull(container)) return one(idle, { words: 'has no image', tone: 'bad', form: 'cut' });
  if (state === 'waiting') {
    const isStuck = container.isFailing || pod.verdict === 'broken';
    return one(
      idle,
      isStuck
        ? { words: 'cannot start it', tone: 'bad', form: 'cut' }
        : { words: 'will start it', tone: 'run', form: 'due' },
    );
  }
  const active = probes.filter(({ probe }) => (probe === 'startup') !== container.isStarted);
  if (active.length === 0) return one(idle, { words: 'runs it', tone: 'run' });
  const doing = pod.containers.length > 1 ? [`probes ${container.name}`, 'probes it'] : 'probes it';
  return {
    doing,
    isActing: active.some(isFailingProbe),
    wires: active.map((probe) => ({ ...probeWire(probe), probe })),
  };
}

function probeWire({ probe, result, failures, failureThreshold }: PodProbe): Wire {
  if (result === 'idle') return { words: probe, tone: 'run', form: 'due' };
  if (result === 'passed') return { words: `${probe} ✓`, tone: 'good' };
  if (result === 'assumed') return { words: `${probe} ?`, tone: 'assumed' };
  if (result === 'errored') return { words: `${probe} error`, tone: 'warn' };
  const words = [`${probe} fails`, 'probe fails'];
  return { words, tone: failures >= failureThreshold ? 'bad' : 'warn' };
}
