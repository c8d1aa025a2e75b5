// Uses the frame as a user does.
import { button, click, texts } from './browser.ts';

/** Opens the ⋯ menu, and chooses one item after the other. */
export async function choose(...items: readonly string[]): Promise<void> {
  await click(button('More', '.header'));
  for (const item of items) await click(button(item, '.menu'));
}

/** The card's main button, and then the items of the ⋯ menu. */
export async function offered(): Promise<readonly string[]> {
  await click(button('More', '.header'));
  const labels = texts('.main-button,[role=menuitem] .grow');
  await click(button('More', '.header'));
  return labels;
}

/** The card's rows of evidence, each as `label: value`. */
export function evidence(): readonly string[] {
  const values = texts('.card dd');
  return texts('.card dt').map((label, index) => `${label}: ${values[index]}`);
}
