// Shows the result of a dry run: the present and the future objects side by side.
import { vscode } from '../../vscode.ts';
import type { App } from '../../app.ts';
import type { KubeObject } from '../../../lab-cluster/index.ts';
import type { Outcome } from '../../../lab-cluster/clients/kubectl/apply.ts';
import { refText } from '../../../lab-cluster/clients/kubectl/resources.ts';

const lastApplied = 'kubectl.kubernetes.io/last-applied-configuration';

/** `source` names what was sent. */
export async function showDifference(app: App, outcomes: readonly Outcome[], source: string): Promise<void> {
  if (outcomes.every((outcome) => outcome.change === 'unchanged')) {
    vscode.window.setStatusBarMessage('$(check) Apply would change nothing.', 8000);
    return;
  }
  const [before, after] = await Promise.all([sideOf(app, outcomes, 'before'), sideOf(app, outcomes, 'after')]);
  const [first] = outcomes;
  const only = outcomes.length === 1 ? first?.ref : undefined;
  const title = `${only?.name ?? source}: in the cluster ↔ after Apply${only === undefined ? ` (${tally(outcomes)})` : ''}`;
  await app.diffs.open({ title, name: only === undefined ? source : refText(only), before, after });
}

/** Returns the YAML of all objects on one side of the diff. */
async function sideOf(app: App, outcomes: readonly Outcome[], side: 'before' | 'after'): Promise<string> {
  const objects = outcomes.flatMap((outcome) => outcome[side] ?? []);
  return (
    await Promise.all(objects.map((object) => app.reader.call('render', { object: withoutLastApplied(object) })))
  ).join('---\n');
}

/** Like kubectl diff, it leaves out the annotation in which kubectl stores the last applied manifest. */
function withoutLastApplied(object: KubeObject): KubeObject {
  const { annotations = {}, ...metadata } = object.metadata;
  const { [lastApplied]: _known, ...others } = annotations;
  return { ...object, metadata: { ...metadata, ...(Object.keys(others).length > 0 && { annotations: others }) } };
}

function tally(outcomes: readonly Outcome[]): string {
  const count = (change: Outcome['change'], word: string): string[] => {
    const number = outcomes.filter((outcome) => outcome.change === change).length;
    return number > 0 ? [`${number} ${word}`] : [];
  };
  return [
    ...count('created', 'new'),
    ...count('configured', 'changed'),
    ...count('deleted', 'deleted'),
    ...count('unchanged', 'unchanged'),
  ].join(', ');
}
