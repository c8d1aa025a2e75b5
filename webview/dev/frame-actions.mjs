// Uses the frame of the cluster view in Chromium.

/**
 * Presses the card's main button if it has this name, and otherwise the item of the ⋯ menu. It uses only the keyboard.
 */
export async function choose(page, name) {
  const main = page.locator('.main-button', { hasText: name });
  if (await main.isVisible()) return main.press('Enter');
  await page.getByRole('button', { name: 'More', exact: true }).press('Enter');
  await page.getByRole('menuitem', { name }).first().press('Enter');
}

export const back = (page) => page.getByRole('button', { name: 'Back', exact: true }).click();
