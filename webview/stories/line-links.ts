// Links from the card to lines of manifests.
import type { FileLine } from '../line-protocol.ts';
import type { Linked, Offer } from '../store/caption.ts';

const MAX_LINKS = 3;

/** The link names its file, unless that is the file of `nearUri`. */
export function lineLink({ uri, file, number }: FileLine, nearUri: string | undefined): Offer {
  const label = uri === nearUri ? `line\u00a0${number}` : `${file}, line\u00a0${number}`;
  return { label, tooltip: `Show line ${number} of ${file}`, do: 'showLine', uri, number };
}

/** `line 6, line 9`. The links name their files only if there are several. */
export function lineLinks(lines: readonly FileLine[]): Linked {
  const onlyUri = lines.every(({ uri }) => uri === lines[0]?.uri) ? lines[0]?.uri : undefined;
  const links = lines
    .slice(0, MAX_LINKS)
    .flatMap((line, index) => [index === 0 ? '' : ', ', lineLink(line, lines[index - 1]?.uri ?? onlyUri)]);
  return lines.length > MAX_LINKS ? [...links, ` and ${lines.length - MAX_LINKS} more`] : links;
}
