// How a message names a page of the manual. Each host replaces the reference with a link, or with the command that
// prints the page.

/** What each page is about. */
export const REFERRED_PAGES = {
  'teach/homework': 'homework',
  'teach/teachers': 'writing lessons',
  'use/downloads': 'downloads',
  'use/etcd': 'etcd',
  'use/images': 'container images',
  'use/keys': 'keys',
  'use/operators': 'operators',
  'use/sharing': 'sharing and session files',
  'use/versions': 'versions',
} as const;

type Page = keyof typeof REFERRED_PAGES;

export interface Reference {
  readonly page: Page;
  /** For a link, such as "the manual on keys". */
  readonly label: string;
  readonly start: number;
  readonly end: number;
}

/** The page's path in the repository. The simulated terminal prints it, and a replay must print the same. */
export function manualReference(page: Page): string {
  return `docs/${page}.md`;
}

export function referencesIn(text: string): readonly Reference[] {
  return [...text.matchAll(/(?<![\w./-])docs\/([\w/-]+)\.md(?![\w/])/g)].flatMap(
    ({ 0: path, 1: page = '', index: start }) =>
      isPage(page) ? [{ page, label: `the manual on ${REFERRED_PAGES[page]}`, start, end: start + path.length }] : [],
  );
}

/** The texts between the references, and what `replace` makes of each reference. */
export function splitAtReferences<Piece>(
  text: string,
  replace: (reference: Reference) => Piece,
): readonly (string | Piece)[] {
  const found = text.includes('docs/') ? referencesIn(text) : [];
  return [
    text.slice(0, found[0]?.start),
    ...found.flatMap((each, at) => [replace(each), text.slice(each.end, found[at + 1]?.start)]),
  ];
}

/** For a tooltip or another text that cannot have a link. No package has the paths. */
export function withPageLabels(text: string): string {
  return splitAtReferences(text, ({ label }) => label).join('');
}

function isPage(name: string): name is Page {
  return Object.hasOwn(REFERRED_PAGES, name);
}
