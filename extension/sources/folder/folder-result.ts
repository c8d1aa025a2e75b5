// Tries the files of an applied folder as `kubelab try` does, and tells the user the result.
import { host } from '#host';
import { counted } from '../../../lab-cluster/base/text/phrases.ts';
import type { TryReport } from '../../../lab-cluster/index.ts';
import type { ProjectRequest } from '../../../lab-cluster/manifests/project/project-types.ts';
import type { App } from '../../app.ts';
import { textOf } from '../../lab/errors.ts';
import { readUserImages } from '../../lab/user-images.ts';
import { showInformation, showWarning } from '../../notifications.ts';
import { showLine } from '../../views/show-line.ts';
import { unsavedTexts } from '../uris.ts';

export const OPEN = 'Open My App';
const OPEN_LINE = 'Open the Line';
const SHOW_OUTPUT = 'Show Output';

export interface FolderResult {
  /** Undefined if the files could not be tried. */
  readonly report: TryReport | undefined;
  /** For the output channel. */
  readonly lines: readonly string[];
}

interface RunningFolder extends FolderResult {
  readonly title: string;
  /** The user's cluster runs a part of it only with assumptions. */
  readonly isAssumed: boolean;
  /** Undefined if it has no address to open. */
  readonly open: (() => unknown) | undefined;
}

export async function tryFolder(app: App, request: ProjectRequest): Promise<FolderResult> {
  try {
    const { images } = await readUserImages();
    const tried = await app.projects.call('projectTry', { request, images, unsaved: unsavedTexts() });
    return tried ?? { report: undefined, lines: ['The files could not be tried. Run kubelab try in the terminal to see why.'] };
  } catch (error) {
    return { report: undefined, lines: [`The files could not be tried: ${textOf(error)}`] };
  }
}

export function logResult(app: App, title: string, { lines }: FolderResult): void {
  app.log('', `# kubelab try: ${title}`, ...lines);
}

/** For a folder whose objects are all up in the user's cluster. Its requests and logins can still fail. */
export async function showResult(app: App, folder: RunningFolder): Promise<unknown> {
  const { title, report, isAssumed, open } = folder;
  logResult(app, title, folder);
  const mistakes = report?.causes.filter(({ type }) => type === 'mistake') ?? [];
  const cause = mistakes[0] ?? report?.causes.find(({ type }) => type === 'limit');
  const [place] = cause?.places ?? [];
  const opening = open ? [OPEN] : [];
  const buttons = [...(place ? [OPEN_LINE] : []), SHOW_OUTPUT, ...opening];
  const show = (): Thenable<string | undefined> => {
    if (mistakes.length > 0) return showWarning(`${title} has ${counted(mistakes.length, 'mistake')}. ${cause?.text}`, ...buttons);
    if (report === undefined || report.outcome === 'not-judged')
      return showInformation(`${title} has started, but kubelab can't tell whether it works. ${cause?.text ?? ''}`.trim(), ...buttons);
    const running = `${title} is running${isAssumed ? ', with assumptions (≈)' : ''}.`;
    const warnings = report.causes.filter(({ type }) => type === 'warning').length;
    if (warnings === 0) return showInformation(running, ...opening);
    return showInformation(`${running} It has ${counted(warnings, 'warning')}.`, ...opening, SHOW_OUTPUT);
  };
  const answer = await show();
  if (answer === OPEN_LINE && place) return showLine(host.uriOf(place.file), place.line, await app.columns.forFiles());
  if (answer === SHOW_OUTPUT) return app.showLog();
  return answer === OPEN ? open?.() : undefined;
}
