// Asks the user what Apply means where a file leaves that open, and remembers the answer.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import type { ReleaseName } from '../../lab-cluster/clients/helm/release/release-requests.ts';
import type { Choices } from './choices.ts';
import { lastParts, nameIn, valuesText } from './file-names.ts';
import { type Choice, type Installed, type Plan, releaseOf } from './plan.ts';
import type { Membership } from './source-protocol.ts';
import { pathOf } from './uris.ts';

export type Topic = NonNullable<Plan['open']>;

export interface Asking {
  readonly member: Membership;
  readonly plan: Plan;
  /** The releases of this chart. */
  readonly releases: readonly Installed[];
}

const placeHolder = 'Your choice is remembered. To change it, click “More…” above the file.';
/** Models the rule of Helm for the name of a release, behind an optional namespace. */
const RELEASE =
  /^(?:([a-z\d](?:[-a-z\d]{0,61}[a-z\d])?)\/)?((?=.{1,53}$)[a-z\d](?:[-a-z\d]*[a-z\d])?(?:\.[a-z\d](?:[-a-z\d]*[a-z\d])?)*)$/;

/** Returns false if the user cancels. */
export async function ask(topic: Topic, asking: Asking, choices: Choices): Promise<boolean> {
  const choice = await { overlay: askOverlay, release: askRelease, values: askValues }[topic](asking);
  if (choice !== undefined) choices.set(asking.member.home, choice);
  return choice !== undefined;
}

async function askOverlay({ member: { home, options } }: Asking): Promise<Choice | undefined> {
  const items = options.map((overlay) => ({
    label: lastParts(overlay, 1),
    description: overlay === home ? 'alone, without an overlay' : vscode.workspace.asRelativePath(host.uriOf(overlay)),
    overlay,
  }));
  const overlaysFirst = items.toSorted((a, b) => Number(a.overlay === home) - Number(b.overlay === home));
  const picked = await vscode.window.showQuickPick(overlaysFirst, {
    title: `Which overlay of ${lastParts(home, 1)}?`,
    placeHolder,
  });
  return picked && { overlay: picked.overlay };
}

async function askValues({ member, plan }: Asking): Promise<Choice | undefined> {
  const { source, home, options } = member;
  const items = [
    { label: 'values.yaml', description: 'only the defaults of the chart', valueFiles: [] },
    ...options.map((path) => ({
      label: nameIn(source, path),
      description: 'on top of values.yaml',
      valueFiles: [path],
    })),
    { label: 'Other files…', description: 'one or several, from any folder', valueFiles: undefined },
  ];
  const picked = await vscode.window.showQuickPick(items, {
    title: `Which values for release ${plan.target.release}?`,
    placeHolder,
  });
  const browse = (): Thenable<readonly vscode.Uri[] | undefined> =>
    vscode.window.showOpenDialog({
      title: 'Values files',
      defaultUri: host.uriOf(home),
      canSelectMany: true,
      filters: { YAML: ['yaml', 'yml'] },
    });
  const valueFiles = picked && (picked.valueFiles ?? (await browse())?.map(pathOf));
  return valueFiles && { release: releaseOf(plan.target), valueFiles, isPlanned: true };
}

async function askRelease({ member: { source, chartName }, plan, releases }: Asking): Promise<Choice | undefined> {
  const items = releases.map((installed) => ({
    label: installed.name,
    description: `in ${installed.namespace}, revision ${installed.revision}`,
    detail: valuesText({ ...source, type: 'chart', valueFiles: installed.valueFiles }),
    installed,
  }));
  const another = { label: 'A new release…', installed: undefined };
  const title = `Which release of ${chartName}?`;
  const picked =
    items.length === 0 ? another : await vscode.window.showQuickPick([...items, another], { title, placeHolder });
  if (picked === undefined) return undefined;
  const { installed } = picked;
  if (installed !== undefined)
    return { release: { name: installed.name, namespace: installed.namespace }, valueFiles: installed.valueFiles };
  const release = await askName(title, releaseOf(plan.target));
  const planned = plan.target.source;
  return (
    release && {
      release,
      isPlanned: true,
      ...(planned.type === 'chart' && plan.open !== 'values' && { valueFiles: planned.valueFiles }),
    }
  );
}

async function askName(title: string, usual: ReleaseName): Promise<ReleaseName | undefined> {
  const typed = await vscode.window.showInputBox({
    title,
    prompt: 'NAME, or NAMESPACE/NAME. A missing namespace is created.',
    value: `${usual.namespace}/${usual.name}`,
    validateInput: (text) =>
      RELEASE.test(text.trim()) ? undefined : 'A name has at most 53 lowercase letters, digits, dots and hyphens.',
  });
  const [, namespace = usual.namespace, name] = RELEASE.exec(typed?.trim() ?? '') ?? [];
  return name === undefined ? undefined : { name, namespace };
}
