// Looks up in the manual how a user reaches a command. Scripts and tests run in the root of the checkout.
import { readFileSync } from 'node:fs';

/**
 * The titles to choose, one after the other: an entry of the palette, or More Commands… and its entry. The short paths
 * come first.
 */
export function commandPaths(): readonly (readonly string[])[] {
  const sections = readFileSync('docs/reference/editor-commands.md', 'utf8').split(/^## /m);
  return sections.flatMap((section) => {
    const [heading = ''] = section.split(/\r?\n/);
    const titles = [...section.matchAll(/^\| \*\*(.*?)\*\*/gm)].map(([, title = '']) => title);
    if (heading.startsWith('In the palette')) return titles.map((title) => [title]);
    return heading.endsWith('…') ? titles.map((title) => [heading, title]) : [];
  });
}

/** `title` may have the category, and may lack its end. Undefined for a command that is not the extension's. */
export function pathTo(title: string): readonly string[] | undefined {
  const wanted = title.replace(/^Kubelab: /, '');
  const paths = commandPaths();
  return (
    paths.find((path) => [wanted, `${wanted} (`].includes(path.at(-1)?.replace(/(?<= \().*/, '') ?? '')) ??
    paths.find((path) => path.at(-1)?.startsWith(wanted))
  );
}
