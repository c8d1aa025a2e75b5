// Decides which causes a user has switched off, with `--ignore`, a config or a comment in a manifest.
import { causeNamed, namesIn } from './catalogue.ts';

const IGNORABLE = ['check', 'chart', 'gitops', 'test', 'effect'] as const;

/** All that `--ignore` and `# kubelab-ignore` take. */
export const ignorableNames: readonly string[] = namesIn(...IGNORABLE);

/** `--ignore` also takes the reason of an effect. */
export function isIgnorable(name: string): boolean {
  return causeNamed(name, ...IGNORABLE, 'change') !== undefined;
}

/**
 * Whether a user who ignores `written` means `name`, too. A cause can have one name in `check` and another in `test`.
 */
export function coversName(written: string, name: string): boolean {
  if (written === name) return true;
  const entry = causeNamed(written, ...IGNORABLE);
  if (entry === undefined) return false;
  // In `test`, a cause with a name of its own is already the narrow one.
  return entry === causeNamed(name, ...IGNORABLE) || (entry.alsoIgnores === name && entry.in.test !== written);
}

/** An entry of `ignored` is `NAME`, or `NAME:OBJECT` for the objects of one name. */
export function isIgnored(name: string, object: string | undefined, ignored: readonly string[] = []): boolean {
  return ignored.some((entry) => {
    const written = nameInEntry(entry);
    return coversName(written, name) && (entry === written || entry.slice(written.length + 1) === object);
  });
}

export function nameInEntry(entry: string): string {
  return entry.replace(/:.*/, '');
}
