// Asks the user for a fault, its target and its parameters, shows the forecast, and applies the fault.
import { vscode } from '../vscode.ts';
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import type { App } from '../app.ts';
import { parseNodeId } from '../explorer/tree-node.ts';
import { confirmForecast } from './confirm-forecast.ts';
import type { ObjectRef } from '../../lab-cluster/clients/kubectl/resources.ts';
import { refOfArgument } from '../commands/targets.ts';
import { podsBehind } from '../pods/container-ref.ts';

type Kind = LabMethods['fault']['result']['kinds'][number];
type Parameter = Kind['parameters'][number];

/** What the caller has chosen already. With `parameters`, the user is asked for no others. */
interface Wish {
  readonly fault?: string;
  readonly target?: string;
  readonly parameters?: Readonly<Record<string, string>>;
  /** The caller has said what will happen, so no dialog asks. */
  readonly isExplained?: boolean;
}

const otherValue = 'Another value…';

export async function askAndApply(app: App, argument: unknown): Promise<void> {
  const wish = wishOf(argument);
  const { kinds } = await app.lab.call('fault', {
    action: 'list',
    ...(wish.fault === undefined ? {} : { fault: wish.fault }),
  });
  const ref = wish.target === undefined ? refOfArgument(argument) : undefined;
  const offered =
    ref === undefined
      ? kinds.filter((each) => wish.target === undefined || isFor(each, wish.target))
      : await faultsOfPods(app, kinds, ref);
  const kind = wish.fault === undefined ? await pickKind(offered, wish.target ?? ref?.name) : kinds[0];
  const target = kind && (await pickTarget(kind, wish));
  if (kind === undefined || target === undefined) return;
  const parameters = wish.parameters ?? (await pickParameters(app, kind, target));
  if (parameters === undefined) return;
  const order = { fault: kind.name, target, parameters };
  if (wish.isExplained !== true) {
    const [planned] = (await app.lab.call('fault', { action: 'forecast', ...order })).faults;
    if (planned === undefined || !(await confirmForecast(app, planned))) return;
  }
  const [applied] = (await app.lab.call('fault', { action: 'apply', ...order })).faults;
  if (applied === undefined) return;
  vscode.window.setStatusBarMessage(`$(zap) Fault ${applied.id}: ${applied.title}`, 8000);
  app.clusterView.showFault();
  // Only its box shows what happens inside a pod.
  if (kind.target === 'container') app.clusterView.showBox(`pods/${applied.target.split('/', 2).join('/')}`);
}

/** The argument is an object, a row of the explorer, or a wish from the cluster view or a key binding. */
function wishOf(argument: unknown): Wish {
  const ref = refOfArgument(argument);
  if (ref !== undefined) return ref.plural === 'nodes' ? { target: ref.name } : {};
  if (typeof argument !== 'string') return typeof argument === 'object' && argument !== null ? argument : {};
  const row = parseNodeId(argument);
  return row?.type === 'component' ? { target: row.name } : {};
}

/** The faults of containers, each with only the targets in the pods of this object. */
async function faultsOfPods(app: App, kinds: readonly Kind[], ref: ObjectRef): Promise<readonly Kind[]> {
  const pods = new Set(
    (await podsBehind(app.api, ref)).map(({ metadata }) => `${metadata.namespace}/${metadata.name}`),
  );
  const fitting = kinds
    .filter(({ target }) => target === 'container')
    .map((kind) => ({ ...kind, targets: kind.targets.filter((target) => pods.has(target.split('/', 2).join('/'))) }))
    .filter(({ targets }) => targets.length > 0);
  if (fitting.length > 0) return fitting;
  throw new Error(
    `${ref.name} runs no application container. For a part of the cluster, use “Kubelab: Inject a Fault…”.`,
  );
}

/** A member of etcd also offers the faults of all etcd, and a part of the cluster those of its task. */
function isFor({ name, target: sort, targets }: Kind, target: string): boolean {
  const program = target.replace(/\/.*/, '');
  if (targets.includes(target) || (sort === 'service' && targets.includes(program))) return true;
  return /^etcd(-\d+)?$/.test(target)
    ? sort === 'etcd' || sort === 'backup'
    : program === 'coredns' && name === 'stop-dns';
}

async function pickKind(offered: readonly Kind[], target: string | undefined): Promise<Kind | undefined> {
  if (offered.length === 0) throw new Error(`No fault applies to ${target}.`);
  const items = offered.map((kind) => ({
    label: kind.title,
    description: kind.name,
    detail: kind.summary,
    fault: kind,
  }));
  const title = target === undefined ? 'Inject a fault' : `Inject a fault into ${target}`;
  const placeHolder = 'Which fault? You will see a forecast before it starts.';
  return (
    await vscode.window.showQuickPick(items, { title, placeHolder, matchOnDescription: true, matchOnDetail: true })
  )?.fault;
}

async function pickTarget({ title, target: sort, targets }: Kind, wish: Wish): Promise<string | undefined> {
  // The cluster explains a wrong name.
  if (wish.target !== undefined && (targets.includes(wish.target) || wish.fault !== undefined)) return wish.target;
  if (targets.length <= 1) return targets[0] ?? '';
  return vscode.window.showQuickPick([...targets], { title, placeHolder: `Which ${sort}?` });
}

async function pickParameters(
  app: App,
  { name, title }: Kind,
  target: string,
): Promise<Record<string, string> | undefined> {
  const [kind] = (await app.lab.call('fault', { action: 'list', fault: name, target })).kinds;
  const values: Record<string, string> = {};
  for (const parameter of kind?.parameters ?? []) {
    const value = await pickValue(`${title}: ${target}`, parameter);
    if (value === undefined) return undefined;
    values[parameter.name] = value;
  }
  return values;
}

async function pickValue(
  title: string,
  { name, summary, choices, rule, default: usual }: Parameter,
): Promise<string | undefined> {
  const placeHolder = `${name}: ${summary}`;
  const picked = await vscode.window.showQuickPick([...choices, ...(rule === '' ? [] : [otherValue])], {
    title,
    placeHolder,
  });
  if (picked !== otherValue) return picked;
  return (await vscode.window.showInputBox({ title, prompt: `${placeHolder}. Type ${rule}.`, value: usual }))?.trim();
}
