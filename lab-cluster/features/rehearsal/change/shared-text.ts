// Words what both versions of an upgrade have, for the terminal and for the editor.
import { listed } from '../../../base/text/phrases.ts';

interface Shared {
  readonly shared: readonly string[];
  readonly sharedWeaknesses: readonly {
    readonly what: string;
    readonly because: string;
    readonly scenarios: readonly string[];
  }[];
  readonly notRun: readonly string[];
}

export const SHARED_TITLE = 'In both versions, so not counted against this change';

export function sharedTexts({ shared, sharedWeaknesses }: Shared): readonly string[] {
  return [
    ...shared.map((clause) => `${clause}.`),
    ...sharedWeaknesses.map(({ what, because, scenarios }) => `${what} (${scenarios.join(', ')}), because ${because}.`),
  ];
}

/** To follow a verdict. */
export function notRunText({ notRun }: Shared): string {
  return notRun.length === 0 ? '' : ` (${listed(notRun)} did not run here)`;
}
