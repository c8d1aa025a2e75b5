// Says whether the editor may take the card, for the line under the cursor or for a draft.
import { sceneOf } from './subject.ts';
import type { ViewState } from './view-state.ts';

/** The user opened neither a request's path nor a folder's result. But they need its findings while they edit. */
export function isAtRest({ subject, levels, result }: ViewState): boolean {
  const hasFindings = result?.state.type === 'done' && result.state.result.findings.length > 0;
  const isFree = levels.every(({ kind }) => kind === 'known' || (kind === 'result' && !hasFindings));
  return isFree && ['cluster-now', 'draft', 'packet'].includes(sceneOf(subject).kind);
}
