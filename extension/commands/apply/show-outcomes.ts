// Tells the user how an Apply or a Delete ended: in the status bar, on the card of the cluster view, or in a
// notification.
import { vscode } from '../../vscode.ts';
import type { App } from '../../app.ts';
import type { Outcome } from '../../../lab-cluster/clients/kubectl/apply.ts';
import type { Verdicts } from '../../../lab-cluster/index.ts';
import { isUnreadablePatch, lateNamespace, refusalRemedy, type UnderlinedError } from '../../editor/refusals.ts';
import { showWarning } from '../../notifications.ts';
import { acceptedText, countAccepted, outcomeText, shortError } from './outcome-text.ts';

const ACCEPTED_MS = 8000;
const REJECTED_MS = 12_000;

/** What the editor already shows of the errors. */
export interface ErrorMarks {
  /** The name of the file, if all errors are underlined in it. */
  readonly underlinedIn?: string | undefined;
  /** The first underlined error. */
  readonly cause?: UnderlinedError | undefined;
}

interface AppliedFile extends ErrorMarks {
  readonly source: string;
  /** Applies the same file again. */
  readonly again: () => unknown;
}

/** Like `showOutcomes`, but a rejection also goes on the card of the cluster view. */
export async function showApplied(app: App, outcomes: readonly Outcome[], file: AppliedFile): Promise<void> {
  const { cause, underlinedIn, source, again } = file;
  const [failed, another] = outcomes.filter(({ ok }) => !ok);
  if (failed === undefined || isServerFailure(failed)) {
    app.rejections.clear();
  } else {
    const late = lateNamespace(failed, outcomes);
    const rejection = {
      sentence: cause?.sentence ?? late ?? shortError(outcomeText([failed])),
      source: underlinedIn ?? source,
      place: cause,
      remedy: late === undefined ? refusalRemedy(failed) : undefined,
      acceptedCount: countAccepted(outcomes),
      again,
    };
    const isOnCard = await app.rejections.show({ ...rejection, message: messageOf(outcomes, file) });
    // The card shows one error. If there are more, the notification is still needed.
    if (isOnCard && underlinedIn === undefined && another === undefined) return;
  }
  showOutcomes(app, outcomes, { cause, underlinedIn, verdicts: await verdictsOf(app) });
}

/**
 * Failures appear as warnings, because VS Code hides those by itself. An error message would stay after the mistake is
 * fixed.
 */
export function showOutcomes(
  app: App,
  outcomes: readonly Outcome[],
  marks: ErrorMarks & { readonly verdicts?: Verdicts | undefined } = {},
): void {
  const { underlinedIn, verdicts } = marks;
  if (outcomes.every((outcome) => outcome.ok)) {
    vscode.window.setStatusBarMessage(acceptedText(outcomes, verdicts), ACCEPTED_MS);
  } else if (underlinedIn === undefined) {
    void showWarning(messageOf(outcomes, marks), 'Show Output').then((choice) => choice !== undefined && app.showLog());
  } else if (app.clusterView.showsLiveCard) {
    // The card explains the error, and the file underlines it. A notification would cover one of them.
    vscode.window.setStatusBarMessage(`$(error) Rejected: the errors are underlined in ${underlinedIn}`, REJECTED_MS);
  } else {
    void showWarning(messageOf(outcomes, marks), 'Show Problems').then((choice) => {
      if (choice !== undefined) void vscode.commands.executeCommand('workbench.actions.view.problems');
    });
  }
}

/** Undefined if the cluster has stopped. */
export function verdictsOf({ lab }: App): Promise<Verdicts | undefined> {
  return lab.call('verdicts', null).catch(() => undefined);
}

/** The manifest is not to blame, and the cluster view already explains what is wrong with the server. */
function isServerFailure({ status }: Outcome): boolean {
  return (status?.code ?? 0) >= 500 && !isUnreadablePatch(status);
}

/** The server's own words are added only if some errors are not underlined. The output channel always has them. */
function messageOf(outcomes: readonly Outcome[], { cause, underlinedIn }: ErrorMarks): string {
  if (cause === undefined) return outcomeText(outcomes);
  if (underlinedIn === undefined) return `${cause.sentence} · ${outcomeText(outcomes)}`;
  const rejected = outcomes.filter(({ ok }) => !ok).length;
  const count = outcomes.length === 1 ? '' : ` ${rejected} of ${outcomes.length} objects`;
  return `${cause.sentence} · Rejected${count}: ${underlinedIn}, line ${cause.line}`;
}
