// Leads the mistakes in the results of kustomizations back to the manifest that the user wrote. Pure.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { type Path, printPath, valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Mistake } from '../../application/model-types.ts';
import { grouped } from '../../application/surroundings.ts';
import type { WrittenObject } from './written-document.ts';

interface Found {
  readonly mistake: Mistake;
  /** The folder of the kustomization. */
  readonly folder: string;
}

/** A patch merges the items of a list by one of these fields, and may change their order. */
const ITEM_KEYS = ['mountPath', 'containerPort', 'port', 'name'];

/**
 * Each mistake counts once. If only some of the `builds` have it, or a change causes it, the cause names the
 * kustomization.
 */
export function mistakesInWritten(
  { object }: WrittenObject,
  found: readonly Found[],
  builds: number,
): readonly Mistake[] {
  const placed = found.map((each) => ({ ...each, path: pathIn(object, each.mistake.object, each.mistake.path) }));
  return [...grouped(placed, ({ mistake, path }) => [`${mistake.name} ${printPath(path)}`]).values()].flatMap((all) => {
    const [first] = all;
    if (first === undefined) return [];
    const { mistake, path, folder } = first;
    const isWritten = (field: Path): boolean => {
      const own = pathIn(object, mistake.object, field);
      return own.length === field.length && deepEqual(valueAt(object, own), valueAt(mistake.object, field));
    };
    const isGeneral = new Set(all.map((each) => each.folder)).size === builds && isWritten(mistake.path);
    const { edits = [], ...advice } = mistake.repair;
    // An edit of the base would also change the overlays that work.
    const fits = isGeneral && edits.every((edit) => isWritten(edit.path));
    return {
      ...mistake,
      path,
      because: isGeneral
        ? mistake.because
        : `in the kustomization ${folder.split('/').slice(-2).join('/')}, ${mistake.because}`,
      repair: {
        ...advice,
        ...(fits && { edits: edits.map((edit) => ({ ...edit, path: pathIn(object, mistake.object, edit.path) })) }),
      },
    };
  });
}

/** The path in `written` for a path in `built`. It ends early at an item that only a patch has. */
export function pathIn(written: unknown, built: unknown, path: Path): Path {
  const own: (string | number)[] = [];
  for (const [depth, step] of path.entries()) {
    const item = valueAt(built, path.slice(0, depth + 1));
    const key = typeof step === 'number' ? ITEM_KEYS.find((field) => valueAt(item, [field]) !== undefined) : undefined;
    const list = valueAt(written, own);
    const isSame = (other: unknown): boolean =>
      key === undefined || deepEqual(valueAt(other, [key]), valueAt(item, [key]));
    const index = isSame(valueAt(list, [step])) ? step : Array.isArray(list) ? list.findIndex(isSame) : -1;
    if (index === -1) break;
    own.push(index);
  }
  return own;
}
