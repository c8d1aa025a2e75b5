// Follows an applied folder, and ends with the result of its files, or with one problem of the cluster and its button.
import { parseRef, refText } from '../../../lab-cluster/clients/kubectl/resources.ts';
import type { ProblemRow } from '../../../lab-cluster/index.ts';
import type { App } from '../../app.ts';
import { refOfManifest } from '../../kube/resources.ts';
import { throttle } from '../../lab/throttle.ts';
import { showWarning } from '../../notifications.ts';
import { vscode } from '../../vscode.ts';
import { rerun } from '../rerun.ts';
import { type FolderResult, logResult, OPEN, showResult } from './folder-result.ts';
import type { FolderPlan } from './send-plan.ts';

type TryFiles = () => Promise<FolderResult>;

const LOOK_MS = 1000;
/** In the cluster's time. A program may crash until its database has started, so a problem first waits for the other objects. */
const PATIENCE_MS = 90_000;
/** Other kinds, such as a CronJob or an unused claim, may wait forever. */
const STARTING = /^(?:deployments|statefulsets|daemonsets|replicasets|pods|ingresses|httproutes)\b/;

const followed = new WeakMap<App, vscode.Disposable>();

/** After a problem it goes on, so that a repair also ends with Open My App. */
export function announceEnd(app: App, title: string, { objects: names, namespace, entrance }: FolderPlan, tryFiles: TryFiles): void {
  const { lab, verdicts } = app;
  const objects = names.flatMap((each) => refOfManifest(each, namespace) ?? []).map(refText);
  const starting = objects.filter((object) => STARTING.test(object));
  followed.get(app)?.dispose();
  if (starting.length === 0) return;
  const lateMs = lab.nowMs() + PATIENCE_MS;
  let hasWarned = false;
  const tried = tryFiles();
  const verdictOf = async (object: string) => (await lab.call('why', { object }))?.verdict;
  const open = (): unknown => vscode.commands.executeCommand('kubelab.openApp', undefined, entrance);
  const look = async (): Promise<void> => {
    const problem = objects.flatMap((object) => verdicts.problemsOf(object)).toSorted(byCause)[0];
    if (hasWarned && problem !== undefined) return;
    const states = await Promise.all(starting.map(verdictOf));
    const canOpen = entrance !== undefined && isUp(await verdictOf(entrance.object));
    if (followed.get(app) !== following) return;
    if (problem === undefined && states.every(isUp)) {
      // A repair may have changed the files.
      const result = await (hasWarned ? tryFiles() : tried);
      if (followed.get(app) !== following) return;
      following.dispose();
      return void showResult(app, { ...result, title, isAssumed: states.includes('assumed'), open: entrance && open });
    }
    if (states.includes(undefined)) return void following.dispose();
    const waiting = starting[states.indexOf('waiting')];
    if (hasWarned || (waiting !== undefined && lab.nowMs() < lateMs)) return;
    const object = problem?.object ?? waiting;
    if (object === undefined) return;
    hasWarned = true;
    status.dispose();
    void warn(object, problem, canOpen ? open : undefined);
    logResult(app, title, await tried);
  };
  // A call fails only if the cluster has ended.
  const lookAgain = rerun(look, () => undefined);
  const lookSoon = throttle(LOOK_MS, () => void lookAgain());
  const status = vscode.window.setStatusBarMessage(`$(sync~spin) ${title} is starting…`, PATIENCE_MS);
  const following: vscode.Disposable = vscode.Disposable.from(
    status,
    lookSoon,
    lab.onState(lookSoon),
    verdicts.onChange(lookSoon),
    lab.onOtherHistory(() => following.dispose()),
    { dispose: () => followed.delete(app) },
  );
  followed.set(app, following);
  lookSoon();
}

function isUp(verdict: string | undefined): boolean {
  return verdict === 'works' || verdict === 'assumed';
}

/** A cause comes before its effects. */
function byCause(a: ProblemRow, b: ProblemRow): number {
  return Number(a.follows !== undefined) - Number(b.follows !== undefined);
}

async function warn(object: string, problem: ProblemRow | undefined, open: (() => unknown) | undefined): Promise<unknown> {
  const ref = parseRef(object);
  const { remedy } = problem ?? {};
  const text = problem === undefined ? `${ref?.name} is still waiting.` : `${problem.title} ${problem.state}: ${problem.because}.`;
  const answer = await showWarning(text, remedy?.label ?? 'Why?', ...(open ? [OPEN] : []));
  if (answer === undefined || answer === OPEN) return answer && open?.();
  return remedy === undefined
    ? vscode.commands.executeCommand('kubelab.why', ref)
    : vscode.commands.executeCommand('kubelab.repair', remedy);
}
