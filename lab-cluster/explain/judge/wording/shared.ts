// Words that the causes of several rules share.
import type { Taint } from '../../../api/core/node/types.ts';
import type { KubeObject, ObjectMeta } from '../../../api/shared/object/object.ts';
import { listed } from '../../../base/text/phrases.ts';
import { remedy, remedyTarget } from '../../../base/text/remedy.ts';
import { type Advice, inCluster } from '../../../base/text/repair-harm.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { type Advised, defineCauses, type Diagnosed, wordsOf } from '../diagnosis.ts';
import type { ExplainedCause, Finding } from '../question.ts';
import { inNamespace, lowerFirst } from '../words.ts';

/** The states that several rules give to an object. */
export const STATES = {
  pending: 'is pending',
  failed: 'has failed',
  failing: 'fails',
  unstarted: 'does not start',
  unstartable: 'cannot start',
  restarting: 'keeps restarting',
  restartingOnce: 'is restarting',
  unfinished: 'has not finished',
  noJob: 'starts no Job',
  someRequestsLost: 'loses some requests',
  troubled: 'reports a problem',
  noServer: 'reaches no server',
  podFails: 'has a pod that fails',
  unscaled: 'is not scaled',
  undeleted: 'stays Terminating',
  noEndpoints: 'has no endpoints',
  noReadyEndpoints: 'has no ready endpoints',
  routesNone: 'routes no requests',
  routesSome: 'routes only some requests',
  receivesNone: 'receives no requests',
  backendFails: 'has a backend that fails',
  leadsToError: 'leads to an error',
  partlyWorks: 'only partly works',
  notAccepted: 'is not accepted',
  answers500: 'answers with 500',
  lastRunFailed: 'did not succeed last time',
};

export type State = keyof typeof STATES;

/** What a component would do for the object. */
const TASKS = {
  schedule: 'chooses its node',
  start: 'starts its containers',
  scale: 'creates or deletes its pods',
  runJob: 'creates its pods',
  bind: 'binds it to a volume',
  empty: 'deletes the objects in it',
  finalize: 'removes its finalizer',
};

const TITLES: Readonly<Record<string, string>> = {
  PersistentVolumeClaim: 'its claim',
  HorizontalPodAutoscaler: 'its autoscaler',
};

const sharedCauses = defineCauses({
  stated: ({ state, explained }: { state: State; explained: ExplainedCause }) => ({
    ...wordsOf(explained),
    state: STATES[state],
  }),
  passedOn({ found, title }: { found: Finding; title: string }) {
    const words = wordsOf(found);
    return { ...words, because: `${title} ${words.state}: ${words.because}` };
  },
  absent({ absence, task }: { absence: Diagnosed<Advised>; task: keyof typeof TASKS }) {
    const { because, next } = wordsOf(absence);
    return { because: `${because}, so nothing ${TASKS[task]}`, next };
  },
  predicted: ({ mistake }: { mistake: Mistake }) => ({ because: mistake.because, next: mistake.repair }),
});

export function inState(state: State, explained: ExplainedCause): Finding {
  return { ...explained, ...sharedCauses.stated({ state, explained }) };
}

/** The finding of a pod, a claim or an autoscaler, as a cause of the object that depends on it. */
export function passedOn(found: Finding, { kind, metadata }: KubeObject): ExplainedCause {
  return {
    ...found,
    ...sharedCauses.passedOn({ found, title: `${TITLES[kind] ?? kind.toLowerCase()} ${metadata.name}` }),
  };
}

/**
 * The finding of a Service, a route or a CronJob that fails because its `part` does. It keeps the facts and the advice
 * of that part.
 */
export function failingPart(state: State, { kind, metadata }: KubeObject, found: Finding): Finding {
  return inState(state, {
    ...found,
    ...sharedCauses.passedOn({ found, title: `${kind === 'Pod' ? 'its pod' : kind} ${metadata.name}` }),
  });
}

export function withoutComponent(absence: Diagnosed<Advised>, task: keyof typeof TASKS): ExplainedCause {
  return { ...sharedCauses.absent({ absence, task }), cause: 'component-down' };
}

/** A mistake of the model that explains a state which no status reports as a failure. */
export function predictedBy(mistake: Mistake): ExplainedCause {
  return { ...sharedCauses.predicted({ mistake }), mistake };
}

/** The cause, which names the faulty object if that is not the one in question or its workload. */
export function becauseOf({ object, because }: Mistake, asked: KubeObject): string {
  const name = `${object.kind} ${object.metadata.name}`;
  const isOwn =
    object.metadata.uid === asked.metadata.uid || (workloadOf(object) !== undefined && workloadOf(asked) !== undefined);
  return isOwn ? because : `in ${name}, ${because}`;
}

export function taintsText(taints: readonly Taint[]): string {
  return listed([...new Set(taints.map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`))]);
}

/** The kubelet's message ends with a colon if the probe's command has printed nothing. */
export function probeReport(message: string): string {
  return lowerFirst(message).replace(/:$/, ' without any output');
}

export function unsuspendAdvice(kind: 'Job' | 'CronJob', metadata: ObjectMeta): Advice {
  const [name, patch] = [kind.toLowerCase(), { spec: { suspend: false } }];
  return {
    ...inCluster('', `kubectl patch ${name} ${metadata.name}${inNamespace(metadata)} -p '${JSON.stringify(patch)}'`),
    remedy: remedy(`Resume the ${kind}`, { do: 'patch', target: remedyTarget(`${name}s`, metadata), patch }),
  };
}

export const CHECK_PROXY = inCluster(
  'Check kube-proxy',
  'kubectl get daemonset,pods -n kube-system -l k8s-app=kube-proxy',
);
