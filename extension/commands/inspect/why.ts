// Says in one sentence why an object is in its state, and what the user can do.
import { ACTION_NAMES } from '../../../lab-cluster/base/text/object-actions.ts';
import { referencesIn, withPageLabels } from '../../../lab-cluster/base/text/manual-reference.ts';
import { furtherAssumptions } from '../../../lab-cluster/base/text/further-assumptions.ts';
import { vscode } from '../../vscode.ts';
import type { Why } from '../../../lab-cluster/index.ts';
import type { App } from '../../app.ts';
import { type ObjectRef, refText } from '../../../lab-cluster/clients/kubectl/resources.ts';
import { showInformation, showWarning } from '../../notifications.ts';
import { showLine } from '../../window/show-line.ts';
import { defineCommand } from '../command.ts';
import { objectTarget } from '../targets.ts';
import { stepCommand } from '../../../lab-cluster/base/text/remedy.ts';
import { boxOfObject } from '../../../lab-cluster/pictures/inside/box-address.ts';

export const why = defineCommand({
  id: 'kubelab.why',
  title: ACTION_NAMES.why,
  needsCluster: true,
  keywords: 'Troubleshoot',
  async run(app, argument) {
    if (!(await app.ensureCluster())) return;
    const ref = await objectTarget(app, argument, 'Why is an object in its state?');
    if (ref === undefined) return;
    const answer = await app.lab.call('why', { object: refText(ref) });
    if (answer === undefined) void showInformation(`${ref.name} is not in the cluster. Apply its manifest first.`);
    else await show(app, ref, answer);
  },
});

const explainButton = 'Explain in the Cluster View';
const insideButton = ACTION_NAMES.lookInside;
const manualButton = 'Open the Manual';
const copyButton = 'Copy Command';

async function show(
  app: App,
  ref: ObjectRef,
  { isProblem, text, steps, next, faults = [], ...answer }: Why,
): Promise<void> {
  const command = answer.remedy?.steps.map(stepCommand).join('\n') ?? answer.repair?.command;
  const [reference] = referencesIn(next);
  const cause = isProblem ? await app.sources.loaded?.causeOf(ref) : undefined;
  if (app.clusterView.isVisible) {
    if (cause !== undefined) await showLine(cause.uri, cause.range.start.line + 1, await app.columns.forFiles());
    app.clusterView.showLive();
    return app.clusterView.select(refText(ref), { isExplained: true });
  }
  const openButton = cause && `Open ${cause.name}, line ${cause.range.start.line + 1}`;
  const hasInside = boxOfObject(refText(ref)) !== undefined;
  const buttons = [
    answer.remedy?.label,
    openButton,
    explainButton,
    hasInside ? insideButton : undefined,
    command && copyButton,
    reference && manualButton,
  ].filter((button) => button !== undefined);
  const others = furtherAssumptions(answer).map((each) => `≈ Assumed: ${each}`);
  const message = [text, ...(isProblem ? faults : steps), ...others, withPageLabels(next)]
    .filter((part) => part !== '')
    .join(' ');
  const picked = await (isProblem ? showWarning : showInformation)(message, ...buttons);
  if (cause !== undefined && picked === openButton)
    await showLine(cause.uri, cause.range.start.line + 1, await app.columns.forFiles());
  if (picked !== undefined && picked === answer.remedy?.label)
    await vscode.commands.executeCommand('kubelab.repair', answer.remedy);
  if (picked === explainButton) await app.clusterView.select(refText(ref));
  if (picked === insideButton) app.clusterView.showBox(refText(ref));
  if (picked === manualButton) app.manual.show(reference?.page);
  if (picked === copyButton && command !== undefined) await vscode.env.clipboard.writeText(command);
}
