// Decides which parts of the tests run together.

/** @typedef {import('./parts.mjs').Part} Part */

/** They take a minute or two, and a failure in them would spoil every other result. */
const FIRST_PARTS = ['check', 'quick'];

/** @param {Part} part */
export const isFirst = ({ name }) => FIRST_PARTS.includes(name);

/**
 * Returns groups that run one after the other. The cheap parts come first. A browser needs both cores of a small
 * computer, so it runs alone. All other parts share two lanes.
 * @param {readonly Part[]} parts
 * @returns {Part[][]}
 */
export function groupsOf(parts) {
  const later = parts.filter((part) => !isFirst(part));
  const alone = [...parts.filter(isFirst), ...later.filter(usesBrowser)];
  const together = later.filter((part) => !usesBrowser(part));
  return [...alone.map((part) => [part]), together].filter((group) => group.length > 0);
}

/** @param {Part} part */
function usesBrowser({ needs }) {
  return needs.includes('Chromium') || needs.includes('VS Code');
}
