// Carries out the repairs that the judge proposes, as a user would, and reports those that fail or lose a file.
import { cloneValue } from '../../api/shared/object/equal-and-clone.ts';
import { applyEdit } from '../../manifests/application/apply-edit.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { chainOf } from '../../explain/judge/cause.ts';
import { mistakeBehind } from '../../explain/judge/named-mistake.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { yamlOf } from '../fixtures/rule-pairs.ts';
import { answersIn } from './answers.ts';
import type { Markers } from './marker-files.ts';
import { whyAnything } from '../../cluster/observe/why-anything.ts';
import type { Why } from '../../explain/judge/why.ts';

/** `words`: the user has to look something up or choose a value, so no program can carry it out. */
export type RepairForm = 'edit' | 'command' | 'fault' | 'dangerous' | 'words';

const CLAIM = '{metadata: {name: files}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}';
const ledger = (storage: string): string =>
  `kubectl apply -f - <<'END'\n${yamlOf(['Namespace ledger', `StatefulSet ledger/ledger mount: /data, ${storage}`])}END\n`;

/** A script that starts a workload with data on the first worker. */
export const START_LEDGER = `if kubectl get storageclass -o name | grep -q .; then
${ledger(`nodeSelector: {kubernetes.io/hostname: node-1}, volumeClaimTemplates: [${CLAIM}]`)}else
${ledger('nodeSelector: {kubernetes.io/hostname: node-1}, volume: {hostPath: {path: /srv/ledger, type: DirectoryOrCreate}}')}fi
kubectl rollout status -n ledger statefulset/ledger --timeout=120s
`;

/** One with a placeholder in capitals does not match. */
const QUOTED_COMMAND = /(?<=^|: )(?:kubelab|kubectl) [a-z\d -]+$/;
const ONLY_LOOKS = /^(?:kubectl (?:get|describe|logs|top|edit)|kubelab why) /;
/** A back-off lasts up to five minutes, and so does the pressure on a node. */
const MAX_WAITS = 14;
const WAIT_US = 30_000_000;

/** A repair can uncover the next cause, whose repair then follows. */
export function carryOutRepairs(
  cluster: Cluster,
  markers: Markers,
): { readonly forms: readonly RepairForm[]; readonly failures: readonly string[] } {
  const runner = new ScriptRunner(cluster);
  const forms = new Map<string, RepairForm>();
  const failures: string[] = [];
  const untried = (): readonly [string, Why] | undefined => adviceIn(cluster).find(([cause]) => !forms.has(cause));
  for (let answer = untried(); answer !== undefined; answer = untried()) {
    const [cause, why] = answer;
    const { form, script } = planOf(cluster, why);
    forms.set(cause, form);
    if (script === undefined) continue;
    markers.plant();
    const { exitCode, stderr } = runner.run(script);
    const remains = (): boolean =>
      adviceIn(cluster).some(([other, { standing }]) => other === cause && standing !== 'past');
    for (let waits = 0; waits < MAX_WAITS && (waits < 2 || remains() || markers.lost().length > 0); waits++)
      cluster.runUntil(cluster.nowUs + WAIT_US);
    const faults = [
      ...(markers.count === 0 ? ['ran without a marker'] : []),
      ...(exitCode === 0 ? [] : [`fails with ${stderr}`]),
      ...(remains() ? [`leaves ${cause}`] : []),
      ...markers.lost().map((title) => `loses ${title}`),
    ];
    for (const fault of faults) failures.push(`"${why.next}" ${fault}`);
  }
  return { forms: [...forms.values()], failures };
}

/** The answers that give advice, each after the identity of its cause. */
function adviceIn(cluster: Cluster): readonly (readonly [string, Why])[] {
  const etcd = whyAnything(cluster, 'etcd');
  const ofObjects = answersIn(cluster).flatMap(({ why }) =>
    why.cause === undefined ? [] : [[causeOf(why), why] as const],
  );
  return [...(etcd === undefined ? [] : [[`etcd ${etcd.next}`, etcd] as const]), ...ofObjects].filter(
    ([, why]) => why.next !== '',
  );
}

function causeOf({ cause, place }: Why): string {
  const { name, mistake } = chainOf(cause).at(-1) ?? {};
  const { object, path } = mistake ?? place ?? {};
  return `${mistake?.name ?? name} ${object?.kind}/${object?.name} ${path?.join('.')}`;
}

function planOf(cluster: Cluster, why: Why): { readonly form: RepairForm; readonly script?: string } {
  if (why.repair === undefined) throw new Error(`"${why.next}" does not declare its harm`);
  if (why.repair.harm !== 'none') return { form: 'dangerous' };
  const { text, command = QUOTED_COMMAND.exec(text)?.[0] } = why.repair;
  if (command !== undefined && !ONLY_LOOKS.test(command)) return { form: 'command', script: command };
  const fault = cluster.faults.causes(undefined).findLast(({ repair }) => repair === text || why.faults !== undefined);
  if (fault !== undefined) return { form: 'fault', script: `kubelab fault repair ${fault.id}` };
  const mistake = mistakeBehind(why, cluster.parts.application.at());
  if (mistake?.repair.edits === undefined) return { form: 'words' };
  const edited = cloneValue(mistake.object);
  for (const edit of [...mistake.repair.edits, { op: 'remove', path: ['metadata', 'resourceVersion'] } as const])
    applyEdit(edited, edit);
  // An object whose field is immutable must be deleted first.
  const script = `cat > edited.json <<'END'\n${JSON.stringify(edited)}\nEND\nkubectl replace -f edited.json || kubectl replace --force -f edited.json`;
  return { form: 'edit', script };
}
