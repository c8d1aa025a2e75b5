// Lets the user choose a point of the cluster's history: before a request, at a bookmark, or a typed revision or
// instant.
import { vscode } from '../vscode.ts';
import { isMap } from '../../lab-cluster/clients/kubectl/values.ts';
import { clockText } from '../../webview/protocol.ts';
import type { App } from '../app.ts';
import { parseClock } from '../lab/virtual-time.ts';

export type Point = { readonly timeUs: number } | { readonly revision: number };

const listedRequests = 30;

/** `reach` is the sentence that says how far back the command can go. */
export async function pointOf(
  app: App,
  argument: unknown,
  title: string,
  reach: 'kept' | 'replayed',
): Promise<Point | undefined> {
  if (isMap(argument) && typeof argument['revision'] === 'number') return { revision: argument['revision'] };
  if (isMap(argument) && typeof argument['timeUs'] === 'number') return { timeUs: argument['timeUs'] };
  const [episodes, actions, { text, rewindFromUs }] = await Promise.all([
    app.lab.call('episodes', { limit: listedRequests }),
    app.lab.call('actions', { limit: listedRequests }),
    app.lab.call('reach', {}),
  ]);
  const marks = (app.lab.state?.past?.bookmarks ?? []).filter(
    ({ isHere, isRestart, isExact, timeUs }) => isHere || (isRestart === true && isExact && timeUs === rewindFromUs),
  );
  const refused = actions
    .filter(({ kind }) => kind === 'refused')
    .map((row) => ({ ...row, title: `${row.title} (refused)` }));
  const points = [
    ...[...episodes, ...refused].map(({ title: request, startUs }) => ({
      icon: 'history',
      description: `before: ${request}`,
      timeUs: Math.max(0, startUs - 1),
    })),
    // The instant of a restart belongs to the timeline after it.
    ...marks.map(({ name, timeUs, isHere }) => ({
      icon: 'bookmark',
      description: name,
      timeUs: isHere ? timeUs : timeUs - 1,
    })),
  ].sort((a, b) => b.timeUs - a.timeUs);
  const items = [
    ...points.map(({ icon, description, timeUs }) => ({
      label: `$(${icon}) ${clockText(timeUs, true)}`,
      description,
      point: { timeUs },
    })),
    { label: '$(edit) Another instant…', ask: askInstant },
    { label: '$(edit) A revision…', ask: askRevision },
  ];
  const placeHolder = text[reach === 'kept' ? 0 : 1];
  const choice = await vscode.window.showQuickPick(items, { title, placeHolder, matchOnDescription: true });
  return choice && ('point' in choice ? choice.point : choice.ask(app, title));
}

export function pointText(point: Point): string {
  return 'revision' in point ? `revision ${point.revision}` : clockText(point.timeUs, true);
}

async function askInstant({ lab }: App, title: string): Promise<Point | undefined> {
  const nowUs = lab.state?.timeUs ?? 0;
  const text = await vscode.window.showInputBox({
    title,
    prompt: `A time before ${clockText(nowUs)}, for example 1:30`,
    validateInput: (value) => {
      const timeUs = parseClock(value);
      if (timeUs === undefined) return 'Enter seconds, or minutes:seconds.';
      return timeUs > nowUs ? 'That time is in the future.' : undefined;
    },
  });
  return text === undefined ? undefined : { timeUs: parseClock(text) ?? 0 };
}

async function askRevision({ lab }: App, title: string): Promise<Point | undefined> {
  const newest = lab.state?.revision ?? 0;
  const text = await vscode.window.showInputBox({
    title,
    prompt: `A revision up to ${newest}. The resourceVersion of an object is the revision that wrote it.`,
    validateInput: (value) => {
      if (!/^\s*[1-9]\d*\s*$/.test(value)) return 'Enter a whole number of 1 or more.';
      return Number(value) > (lab.state?.revision ?? 0) ? 'That revision is in the future.' : undefined;
    },
  });
  return text === undefined ? undefined : { revision: Number(text) };
}
