// Replaces each reference to the manual with the command that prints its page.
import { splitAtReferences } from '../base/text/manual-reference.ts';
import type { Output } from '../host/node/terminal-output.ts';

export function withHelpCommands(text: string): string {
  return splitAtReferences(text, ({ page }) => `kubelab help ${page}`).join('');
}

/** For whole lines. `RunScreen` replaces them itself, before it breaks a line. */
export function referringOutput(output: Output): Output {
  // A spread would call the getter of `terminal` at once.
  const copy = Object.defineProperties({}, Object.getOwnPropertyDescriptors(output)) as Output;
  return Object.assign(copy, { out: (line: string) => output.out(withHelpCommands(line)) });
}
