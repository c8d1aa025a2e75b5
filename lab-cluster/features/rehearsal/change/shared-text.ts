// Words the mistakes that both versions of an upgrade have, for the terminal and for the editor.
import { counted, listed } from '../../../base/text/phrases.ts';

export function sharedText({
  sharedMistakes,
  sharedLosses,
}: {
  readonly sharedMistakes: number;
  readonly sharedLosses: readonly string[];
}): string {
  const losses = sharedLosses.length === 0 ? '' : ` As in any rollout, requests can be lost through ${listed(sharedLosses)}.`;
  return `Both versions have ${counted(sharedMistakes, 'mistake')}, which ${sharedMistakes === 1 ? 'does' : 'do'} not fail the upgrade.${losses}`;
}
