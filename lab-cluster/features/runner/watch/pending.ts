// What was still open when a run ended, and its entry in the ledger.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import { counted } from '../../../base/text/phrases.ts';
import { type Advice, safe } from '../../../base/text/repair-harm.ts';
import type { ProbeKind } from '../../../components/node/pod-records.ts';
import type { ObjectName } from '../../../manifests/application/model-types.ts';
import { nameKey, objectNameOf, titleOf } from '../../../manifests/application/object-names.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import type { Question } from '../result/ledger.ts';
import { type Growth, leakText } from './memory-watch.ts';

export const WATCH_LIMIT_SECONDS = 7_200;

/** `afterUs` counts from the start of the container, or of its sleep. */
export type PendingEvent =
  | { readonly type: 'probe' | 'failing-probe'; readonly probe: ProbeKind; readonly afterUs: Micros }
  | { readonly type: 'exit' | 'sleep'; readonly afterUs: Micros }
  /** The exit has come, with code 0, and it will come again. */
  | { readonly type: 'restarts'; readonly afterUs: Micros }
  | ({ readonly type: 'memory-grows' } & Growth)
  /** The Job of a CronJob was rejected, hasn't ended, or was deleted without a success. */
  | { readonly type: 'cron-job' };

export type Pending = PendingEvent & {
  readonly workload: KubeObject;
  /** Undefined for a CronJob. */
  readonly container: string | undefined;
};

/** The caller finds the line of `field` in the user's files. */
export interface PendingQuestion extends Omit<Question, 'places'> {
  readonly name: PendingName;
  readonly objects: readonly [ObjectName];
  readonly field: Path;
}

type PendingName = 'probe-not-run' | 'late-exit' | 'job-not-finished';

/** The replicas of a workload share one. */
export function questionsAbout(all: readonly Pending[]): readonly PendingQuestion[] {
  return [...new Map(all.map(pendingQuestion).map((question) => [question.id, question])).values()];
}

export function pendingQuestion(pending: Pending): PendingQuestion {
  const object = objectNameOf(pending.workload);
  const field = fieldOf(pending);
  const isPredicted = PREDICTED.includes(pending.type);
  const name = NAMES[pending.type];
  const { because, advice } = pendingWords(pending);
  return {
    type: isPredicted ? 'predicted-failure' : 'pending',
    id: [name, nameKey(object), pending.container, 'probe' in pending ? pending.probe : ''].join(' '),
    name,
    text: `${titleOf(object)} ${isPredicted ? 'may fail' : 'is not fully tested'}: ${because}.`,
    advice: advice.text,
    objects: [object],
    field,
  };
}

const PREDICTED: readonly Pending['type'][] = ['failing-probe', 'restarts', 'memory-grows'];

const NAMES: Readonly<Record<Pending['type'], PendingName>> = {
  probe: 'probe-not-run',
  'failing-probe': 'late-exit',
  exit: 'late-exit',
  sleep: 'late-exit',
  restarts: 'late-exit',
  'memory-grows': 'late-exit',
  'cron-job': 'job-not-finished',
};

function fieldOf(pending: Pending): Path {
  const placed = workloadOf(pending.workload)?.containers.find(({ container }) => container.name === pending.container);
  if (placed === undefined) return [];
  if ('probe' in pending) return [...placed.path, `${pending.probe}Probe`];
  const command = (['args', 'command'] as const).find((field) => placed.container[field] !== undefined);
  return [...placed.path, command ?? 'image'];
}

/** `because` is a clause about the workload, without its name. */
export function pendingWords(pending: Pending): { readonly because: string; readonly advice: Advice } {
  const container = `container ${pending.container}`;
  const limit = `kubelab waits for at most ${durationText(WATCH_LIMIT_SECONDS * 1e6)}`;
  const advice = safe('If it must keep running, give it a command that never ends, such as "sleep infinity"');
  switch (pending.type) {
    case 'probe':
      return {
        because: `the ${pending.probe} probe of ${container} is only due after ${durationText(pending.afterUs)}, and ${limit}`,
        advice: safe("Lower the probe's initialDelaySeconds or periodSeconds"),
      };
    case 'failing-probe':
      return {
        because: `the ${pending.probe} probe of ${container} fails, and will reach its failureThreshold after ${durationText(pending.afterUs)}`,
        advice: safe('Correct what the probe checks'),
      };
    case 'exit':
      return { because: `${container} only exits after ${durationText(pending.afterUs)}, and ${limit}`, advice };
    case 'sleep':
      return {
        because: `${container} may exit when its sleep of ${durationText(pending.afterUs)} ends, and ${limit}`,
        advice,
      };
    case 'restarts':
      return {
        because: `${container} exits after ${durationText(pending.afterUs)}, and Kubernetes restarts it each time`,
        advice,
      };
    case 'memory-grows':
      return { because: `${container} ${leakText(pending)}`, advice: safe('Fix the leak in the program') };
    case 'cron-job':
      return {
        because: "kubelab started one of its Jobs, but didn't see that Job succeed",
        advice: safe('Check that its command ends, and that failedJobsHistoryLimit keeps a failed Job'),
      };
  }
}

function durationText(us: Micros): string {
  const minutes = Math.round(us / 60e6);
  return minutes < 120 ? counted(minutes, 'minute') : counted(Math.round(minutes / 60), 'hour');
}
