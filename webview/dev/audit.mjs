// Finds faults in a page of the cluster view: findings of axe, small texts and targets, and texts that overlap.
import axe from 'axe-core';

/** All rules of axe that are on by default, and the one for the size of targets. Returns a line for each element. */
export async function axeFindings(page) {
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(axe.source);
  const { violations } = await page.evaluate(() =>
    globalThis.axe.run({ preload: false, resultTypes: ['violations'], rules: { 'target-size': { enabled: true } } }),
  );
  return violations.flatMap(({ id, nodes }) =>
    nodes.map(({ target, any }) => `axe ${id}: ${target.join(' ')} ${any[0]?.message ?? ''}`),
  );
}

/** Saves out/view/NAME.png if KUBELAB_SCREENSHOTS asks for screenshots. */
export async function keepScreenshot(page, name, options = {}) {
  if ((process.env.KUBELAB_SCREENSHOTS ?? 'none') !== 'none')
    await page.screenshot({ path: `out/view/${name}.png`, ...options });
}

/** Runs in the page. Returns the font size of each visible text, and the size of each target. */
export function sizesOnPage() {
  const isShown = (element) =>
    element.checkVisibility() && !element.closest('.screen-reader, .left-out, title, [inert]');
  const nameOf = (element) => (element.getAttribute('aria-label') ?? element.textContent).trim().slice(0, 28);
  const hasText = (element) =>
    [...element.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.data.trim() !== '');
  const texts = [...document.querySelectorAll('kl-cluster-view *')]
    .filter((element) => hasText(element) && isShown(element))
    .map((element) => ({
      name: nameOf(element),
      size: Number.parseFloat(getComputedStyle(element.assignedSlot ?? element).fontSize),
    }));
  const targets = [...document.querySelectorAll('button, input, summary, vscode-button, select, [role=slider]')]
    .filter(isShown)
    .map((/** @type {HTMLElement} */ element) => ({
      name: nameOf(element),
      width: element.offsetWidth,
      height: element.offsetHeight,
    }));
  return { texts, targets };
}

/** Runs in the page. Returns the texts that overlap, or that are outside the panel. */
export function overlapsOnPage() {
  const leaves = [...document.querySelectorAll('.header *, .card *, .time-bar *, .picture-tools *')].filter(
    (element) =>
      [...element.children].every((child) => child.matches('.left-out')) &&
      element.textContent.trim() !== '' &&
      !element.closest('.screen-reader, .left-out, [inert]') &&
      // The content of a closed <details> has a box, but isn't drawn.
      element.checkVisibility() &&
      !element.closest('svg'),
  );
  const boxes = [];
  for (const element of leaves) {
    const range = document.createRange();
    range.selectNodeContents(element);
    const own = range.getClientRects()[0] ?? range.getBoundingClientRect();
    const clip = element.closest('.ellipsis, .card-sentence, .report-body')?.getBoundingClientRect();
    const right = clip ? Math.min(own.right, clip.right) : own.right;
    const bottom = clip ? Math.min(own.bottom, clip.bottom) : own.bottom;
    if (own.width > 0)
      boxes.push({ left: own.left, right, top: own.top, bottom, text: element.textContent.trim().slice(0, 28) });
    if (own.right > innerWidth + 1 && !clip) boxes.push({ bad: `outside: ${element.textContent.trim().slice(0, 28)}` });
  }
  const found = boxes.filter((box) => box.bad).map((box) => box.bad);
  const card = document.querySelector('.card');
  if (card && (card.scrollHeight > card.clientHeight + 1 || card.scrollWidth > card.clientWidth))
    found.push('the card is clipped');
  const real = boxes.filter((box) => !box.bad);
  for (let a = 0; a < real.length; a++) {
    for (let b = a + 1; b < real.length; b++) {
      const across = Math.min(real[a].right, real[b].right) - Math.max(real[a].left, real[b].left);
      const down = Math.min(real[a].bottom, real[b].bottom) - Math.max(real[a].top, real[b].top);
      if (across > 1 && down > 5) found.push(`overlap: "${real[a].text}" × "${real[b].text}"`);
    }
  }
  return found;
}
