// While the cluster is paused, the API server answers no writes. This notice names the pending requests once, with
// buttons that resume time. It does not appear if the cluster view is visible, because the view shows the same.
import { vscode } from '../vscode.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { showInformation } from '../notifications.ts';

const announcedElsewhere = new Set<Promise<unknown>>();

/** For a request whose own page says that it waits. A notice would stay after the user has resumed there. */
export function withoutWaitingNotice<Answer>(request: Promise<Answer>): Promise<Answer> {
  announcedElsewhere.add(request);
  return request.finally(() => announcedElsewhere.delete(request));
}

export function createWaitingNotice(lab: LabClient, view: { readonly isVisible: boolean }): vscode.Disposable {
  let hadWaiting = false;
  return vscode.Disposable.from(
    lab.onState((state) => {
      const waiting = state?.paused === true ? state.waiting : [];
      const isNews = waiting.length > 0 && !hadWaiting;
      hadWaiting = waiting.length > 0;
      if (isNews && !view.isVisible && announcedElsewhere.size === 0) void showNotice(waiting);
    }),
  );
}

async function showNotice(waiting: readonly string[]): Promise<void> {
  const choice = await showInformation(waitingText(waiting), 'Resume', 'Step');
  if (choice !== undefined)
    await vscode.commands.executeCommand(choice === 'Resume' ? 'kubelab.resume' : 'kubelab.step');
}

function waitingText([first = '', ...others]: readonly string[]): string {
  const more = others.length === 0 ? '' : ` and ${others.length} more`;
  return `Time is paused, so ${first}${more} ${others.length === 0 ? 'is' : 'are'} waiting for a response.`;
}
