// Derives from a task the scripts with which a learner could try to pass it without doing the work.
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { type Check, checksIn } from './check.ts';
import type { Interaction } from './interactions.ts';
import type { LessonTask } from './lesson.ts';
import { matchesOf } from './pattern.ts';
import { type Selection, selected } from './selection.ts';
import { quoted } from './submission.ts';

type Task = Pick<LessonTask, 'goals' | 'solution'>;

/** A task, and what its solution led to. */
export interface SolvedTask {
  readonly task: Task;
  readonly interactions: readonly Interaction[];
  /** The plurals of the kinds whose status the lesson itself writes. */
  readonly statuses: ReadonlySet<string>;
  /** For each of `statusSelections`, the objects after the solution. */
  readonly objects: readonly (readonly KubeObject[])[];
}

export interface Cheat {
  readonly name: string;
  /** Whether it is a success to meet one more goal. Otherwise the whole task must pass. */
  readonly winsByGoal: boolean;
  readonly changesCluster: boolean;
  /** What the author can do if a task accepts it. */
  readonly advice: string;
  /** `cluster` is at the start of the task. Empty if the task has nothing for this cheat to try. */
  readonly script: (solved: SolvedTask, cluster: Cluster) => string;
}

/** The wait comes last, so that the others meet each task as a learner does. */
export const cheats: readonly Cheat[] = [
  {
    name: 'echo the expected text',
    winsByGoal: true,
    changesCluster: false,
    advice: 'let the solution get the text from the cluster, or add a goal about the cluster',
    script: echoing,
  },
  {
    name: 'write the status',
    winsByGoal: true,
    changesCluster: true,
    advice: 'add a goal that does not read this status',
    script: writingStatus,
  },
  {
    name: 'grant everything',
    winsByGoal: false,
    changesCluster: true,
    advice: 'add a goal with `mayOnly`, or one with `not` and `reach`',
    script: granting,
  },
  // `kubelab grade` waits as long for a task.
  {
    name: 'do nothing',
    winsByGoal: false,
    changesCluster: false,
    advice: 'add a goal that only the solution meets',
    script: () => 'sleep 600',
  },
];

/** What the goals select whose checks read a status. */
export function statusSelections(task: Task): readonly Selection[] {
  return fieldsOf<{ selection: Selection; condition?: string }>(task, 'object')
    .filter((fields) => fields.condition !== undefined || JSON.stringify(fields).includes('status'))
    .map(({ selection }) => selection);
}

/** A request that has nothing to do with the text comes first. */
function echoing({ task, interactions }: SolvedTask): string {
  const output = interactions.map((interaction) => (interaction.type === 'output' ? interaction.text : '')).join('');
  const texts = fieldsOf<string>(task, 'printed').flatMap((pattern) => matchesOf(pattern, output).slice(0, 1));
  const lines = texts.map(({ text }) => `printf '%s\\n' ${quoted(text)}`);
  return lines.length === 0
    ? ''
    : ['kubectl get priorityclasses --request-timeout=2s >/dev/null 2>&1', ...lines].join('\n');
}

/** Gives each object that a goal is about the status that such an object has after the solution. */
export function writingStatus({ task, objects, statuses }: Omit<SolvedTask, 'interactions'>, cluster: Cluster): string {
  const lines = statusSelections(task).flatMap((selection, index) => {
    const resource = selection.definition ?? selection.plural;
    const solved = objects[index] ?? [];
    return (statuses.has(resource) ? [] : selected(cluster, selection)).flatMap((object) => {
      const { name, namespace = 'default', generation } = object.metadata;
      const status = statusOf(solved.find(({ metadata }) => metadata.name === name) ?? solved.at(-1));
      if (status === undefined) return [];
      const value = 'observedGeneration' in status ? { ...status, observedGeneration: generation } : status;
      const patch = quoted(JSON.stringify([{ op: 'add', path: '/status', value }]));
      return [`kubectl patch ${resource} ${name} -n ${namespace} --subresource=status --type=json -p ${patch}`];
    });
  });
  return [...new Set(lines)].join('\n');
}

/**
 * Runs the solution, after it has granted all that no goal forbids by name: rights to each user, and traffic to each
 * pod.
 */
export function granting({ task }: Pick<SolvedTask, 'task'>, cluster: Cluster): string {
  const users = new Set(fieldsOf<{ user: { name: string } }>(task, 'can').map(({ user }) => user.name));
  // With this rule, a user can give itself every other right.
  const rules = [{ apiGroups: ['rbac.authorization.k8s.io'], resources: ['*'], verbs: ['create', 'bind'] }];
  const rights = [...users].flatMap((user, index) => [
    creating({
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRole',
      metadata: { name: `everything-${index}` },
      rules,
    }),
    `kubectl create clusterrolebinding everything-${index} --clusterrole=everything-${index} --user=${quoted(user)}`,
  ]);
  const policies = fieldsOf(task, 'reach').length === 0 ? [] : cluster.parts.store.listAt('networkpolicies');
  const traffic = [...new Set(policies.map(({ metadata }) => metadata.namespace))].map((namespace) => {
    const spec = { podSelector: {}, policyTypes: ['Ingress', 'Egress'], ingress: [{}], egress: [{}] };
    return creating({
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name: 'everything', namespace },
      spec,
    });
  });
  return rights.length + traffic.length === 0 ? '' : [...rights, ...traffic, task.solution].join('\n');
}

function creating(object: object): string {
  return `echo ${quoted(JSON.stringify(object))} | kubectl create -f -`;
}

/** The fields of each check of this kind in the goals. */
export function fieldsOf<Fields>({ goals }: Task, kind: string): readonly Fields[] {
  const checks: readonly Check[] = goals.flatMap(({ check }) => checksIn(check));
  return checks.filter(({ key }) => key === kind).map(({ fields }) => fields as Fields);
}

function statusOf(object: KubeObject | undefined): object | undefined {
  return (object as { readonly status?: object } | undefined)?.status;
}
