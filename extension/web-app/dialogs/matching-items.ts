// Filters the items of a list by what the user has typed. Pure.
import type * as api from 'vscode';

export interface SearchedItem extends api.QuickPickItem {
  /** The list leaves it out until the user types. */
  readonly needsSearch?: boolean;
  /** Words that the search finds, and the list does not show. */
  readonly keywords?: string;
}

/**
 * An item must contain all words. The exact label comes first, then labels that begin with the text, then those that
 * contain it.
 */
export function matchingItems<Item extends SearchedItem>(
  items: readonly Item[],
  typed: string,
  { matchOnDescription, matchOnDetail }: Pick<api.QuickPickOptions, 'matchOnDescription' | 'matchOnDetail'>,
): readonly Item[] {
  // A search has already chosen and sorted these.
  if (items.every(({ alwaysShow }) => alwaysShow)) return items;
  // Lessons name commands with their category and picker, as VS Code lists them.
  const text = typed
    .toLowerCase()
    .replace(/^>?\s*(kubelab:)?(.*… >)?/, '')
    .replace(/…|\.{3}/, '')
    .trim();
  if (text === '') return items.filter(({ needsSearch }) => needsSearch !== true);
  const matches = ({ label, description, detail, keywords, alwaysShow }: Item): boolean => {
    const searched = [label, keywords, matchOnDescription ? description : '', matchOnDetail ? detail : '']
      .join(' ')
      .toLowerCase();
    return alwaysShow === true || text.split(/\s+/).every((word) => searched.includes(word));
  };
  const rank = (item: Item): number => {
    const label = item.label.toLowerCase().replace(/^\$\(\S+\) |…$| \(\w+\)$/g, '');
    return [label === text, label.startsWith(text), label.includes(text), true].indexOf(true);
  };
  return items.filter(matches).sort((a, b) => rank(a) - rank(b));
}
