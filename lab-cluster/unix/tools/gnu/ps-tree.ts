// Orders processes as a tree, for `ps -H` (spaces) and `ps f` (branches).
import type { ProcessFacts } from '../../program.ts';

/** Each process with the text before its command. Children follow their parent. */
export function processTree<One extends Pick<ProcessFacts, 'pid' | 'parentPid'>>(
  processes: readonly One[],
  style: 'spaces' | 'branches',
): ReadonlyMap<One, string> {
  const children = new Map(processes.map(({ pid }): [number, One[]] => [pid, []]));
  // procps draws no branches below the first process.
  if (style === 'branches') children.delete(1);
  const roots: One[] = [];
  for (const one of processes) (children.get(one.parentPid) ?? roots).push(one);
  const tree = new Map<One, string>();
  const add = (one: One, before: string, below: string): void => {
    tree.set(one, before);
    const own = children.get(one.pid) ?? [];
    for (const child of own) {
      if (style === 'spaces') add(child, `${before}  `, '');
      else add(child, `${below} \\_ `, below + (child === own.at(-1) ? '    ' : ' |  '));
    }
  };
  for (const root of roots) add(root, '', '');
  return tree;
}
