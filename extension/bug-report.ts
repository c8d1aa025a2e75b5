// Tells the user that an error is a bug of the extension, and offers what a report needs.
import { vscode } from './vscode.ts';
import { bugIn } from '../lab-cluster/base/text/internal-error.ts';
import { describeBuild } from '../lab-cluster/base/release.ts';
import { bugSummary, textOf } from './lab/errors.ts';
import type { LabClient } from './lab/lab-client.ts';
import { showError } from './notifications.ts';

interface Services {
  readonly lab: LabClient;
  log(line: string): void;
}

/** Shows any error of an action that the user has started. */
export function showFailure(services: Services, action: string, error: unknown): void {
  const bug = bugIn(error);
  void (bug === undefined ? showError(`${action}: ${textOf(error)}`) : showBug(services, `${action}: ${bug}`));
}

/** `details` has the message, and then the stack. */
export async function showBug(services: Services, details: string): Promise<void> {
  const report = `Bug in Kubelab ${describeBuild()}, in ${vscode.env.uriScheme}\n${details}`;
  services.log(report);
  const canSave = services.lab.state !== null && !services.lab.hasExam;
  const advice = canSave
    ? 'your last steps and a session file, which holds the cluster’s history and Secrets'
    : 'your last steps and files';
  const text = `${bugSummary(details)} Please send the report with ${advice}.`;
  const choice = await showError(text, 'Copy Report', ...(canSave ? ['Copy Report and Save Session'] : []));
  if (choice === undefined) return;
  await vscode.env.clipboard.writeText(report);
  if (choice !== 'Copy Report') await vscode.commands.executeCommand('kubelab.saveSession');
}
