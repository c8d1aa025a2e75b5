// Says what an editor tab shows.
import {
  clusterViewType,
  examPageType,
  homePageType,
  lessonPageType,
  rehearsalPageType,
  tourPageType,
} from '../window/registry.ts';
import { vscode } from '../vscode.ts';

function isPage(...types: readonly string[]): (tab: vscode.Tab) => boolean {
  return ({ input }) => input instanceof vscode.TabInputWebview && types.some((type) => input.viewType.endsWith(type));
}

export const isClusterView = isPage(clusterViewType);
export const isHome = isPage(homePageType);
export const isRehearsalPage = isPage(rehearsalPageType);
export const isTourPage = isPage(tourPageType);
/** The guide of Get Started has the same place. */
export const isLessonPage = isPage(lessonPageType, tourPageType);
export const isGuidingPage = isPage(lessonPageType, tourPageType, examPageType);

export function isTerminal({ input }: vscode.Tab): boolean {
  return input instanceof vscode.TabInputTerminal;
}

/** The URI of the file in a text editor. */
export function fileOf({ input }: vscode.Tab): string | undefined {
  return input instanceof vscode.TabInputText ? String(input.uri) : undefined;
}
