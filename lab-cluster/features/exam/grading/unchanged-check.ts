// `unchanged`: objects, or files of the candidate's computer, are as they were at the start of the task.
import { keyOf } from '../../../api/shared/object/object.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { toText } from '../../../unix/bytes.ts';
import type { UserFiles } from '../../computer/user-files.ts';
import { checksIn, defineCheck, type Verdict } from '../../course/check.ts';
import type { Goal } from '../../course/lesson.ts';
import { shownLines, shownValue } from '../../course/misses/shown.ts';
import { inCluster, readSelection, type Selection, selected } from '../../course/selection.ts';
import type { ExamWorld } from './exam-world.ts';
import { START_RECORD } from './start-record.ts';

interface UnchangedObjects {
  readonly selection: Selection;
  readonly only: readonly string[];
  readonly except: readonly string[];
}

type UnchangedCheck = UnchangedObjects | { readonly path: string };
type Fields = Readonly<Record<string, unknown>>;

/** `kubectl rollout restart` writes this annotation, and changes no setting. */
const RESTART = 'kubectl.kubernetes.io/restartedAt';
const SAME: Verdict = { holds: true, text: 'Nothing has changed.', miss: { wanted: 'a change', actual: 'no change' } };

export const unchanged = defineCheck<UnchangedCheck>({
  key: 'unchanged',
  read(reader) {
    const path = reader.text('unchanged') ?? '';
    if (path.startsWith('/')) return { path: path.replace(/\/$/, '') };
    return {
      selection: readSelection(reader, 'unchanged'),
      only: reader.texts('only'),
      except: reader.texts('except'),
    };
  },
  test(check, world) {
    const { read, cluster } = world as ExamWorld;
    const before = recordIn(read(START_RECORD))[nameOf(check)];
    if (!isPlainObject(before)) return changed(`The grader's file ${START_RECORD}`, 'was changed or deleted');
    return 'path' in check ? compareFiles(before, read) : compareObjects(before, check, cluster);
  },
});

/** The text of START_RECORD. Undefined if no goal needs it. Throws an error if a check would compare nothing. */
export function recordStart(goals: readonly Goal[], cluster: Cluster, files: UserFiles): string | undefined {
  const checks = goals.flatMap(({ check }) => checksIn(check)).filter(({ key }) => key === unchanged.key);
  const entries = checks.map(({ fields }) => {
    const check = fields as UnchangedCheck;
    const state = 'path' in check ? filesAt(check.path, files) : objectsOf(check, cluster);
    const name = 'path' in check ? check.path : check.selection.name;
    if (name !== '' && Object.keys(state).length === 0)
      throw new Error(`unchanged: ${name} does not exist at the start`);
    return [nameOf(check), state] as const;
  });
  return entries.length === 0 ? undefined : JSON.stringify(Object.fromEntries(entries));
}

function compareFiles(before: Fields, read: ExamWorld['read']): Verdict {
  const [path, text] = Object.entries(before).find(([each, content]) => read(each) !== content) ?? [];
  if (path === undefined) return SAME;
  const [old, now] = [String(text).split('\n'), read(path)?.split('\n')];
  if (now === undefined) return changed(path, 'was deleted');
  const at = [...old, undefined].findIndex((line, index) => line !== now[index]);
  return differing(path, `line ${at + 1}`, shownLines(old.slice(at, at + 1)), shownLines(now.slice(at, at + 1)));
}

function compareObjects(before: Fields, check: UnchangedObjects, cluster: Cluster): Verdict {
  const after = objectsOf(check, cluster);
  const { kind } = inCluster(cluster, check.selection);
  for (const key of Object.keys({ ...before, ...after })) {
    const [old, now, about] = [before[key], after[key], `${kind} ${key.split('/').at(-1)}`];
    if (now === undefined) return changed(about, 'was deleted');
    if (!isPlainObject(old))
      return {
        holds: false,
        text: `${about} is new, but the task allows no new ${kind}.`,
        miss: { wanted: `no new ${kind}`, actual: about },
      };
    const path = Object.keys({ ...old, ...now }).find(
      (each) => JSON.stringify(old[each]) !== JSON.stringify(now[each]),
    );
    if (path === 'metadata.uid') return changed(about, 'was deleted and created again');
    if (path !== undefined)
      return differing(about, path.replace('spec.template.spec.', ''), shownValue(old[path]), shownValue(now[path]));
  }
  return SAME;
}

function changed(about: string, clause: string): Verdict {
  return {
    holds: false,
    text: `${about} ${clause}, but it had to stay.`,
    miss: { about, wanted: 'as at the start', actual: `it ${clause}` },
  };
}

function differing(owner: string, part: string, wanted: string, actual: string): Verdict {
  const text = `In ${owner}, ${part} changed from ${wanted} to ${actual}, but it had to stay as it was.`;
  return { holds: false, text, miss: { about: `${part} of ${owner}`, wanted, actual } };
}

function objectsOf({ selection, only, except }: UnchangedObjects, cluster: Cluster): Readonly<Record<string, Fields>> {
  const isIn = (parts: readonly string[], path: string): boolean =>
    parts.some((part) => `.${path}.`.includes(`.${part}.`));
  const staying = selected(cluster, selection).filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  return Object.fromEntries(
    staying.map((object) => {
      const { labels, uid } = object.metadata;
      const all = leavesOf(
        { ...object, metadata: { labels, ...(only.includes('uid') && { uid }) }, status: undefined },
        [],
      );
      const compared = all.filter(
        ([path]) => (only.length === 0 || isIn(only, path)) && !isIn([...except, RESTART], path),
      );
      return [keyOf(object), Object.fromEntries(compared)];
    }),
  );
}

/** The items of a list go by their names if those are unique, so their order does not count. */
function leavesOf(value: unknown, path: readonly string[]): readonly (readonly [string, unknown])[] {
  if (isPlainObject(value)) return Object.entries(value).flatMap(([key, inner]) => leavesOf(inner, [...path, key]));
  if (!Array.isArray(value) || !value.every(isPlainObject))
    return value === undefined || value === null ? [] : [[path.join('.'), value]];
  const names = [...new Set(value.map((item) => item['name']).filter((name) => typeof name === 'string'))];
  return value.flatMap((item, index) =>
    leavesOf(item, [...path, String(names.length === value.length ? names[index] : index)]),
  );
}

function filesAt(path: string, files: UserFiles): Fields {
  const texts = Object.entries(files).flatMap(([name, { content }]) =>
    content !== undefined && `${toText(name)}/`.startsWith(`${path}/`)
      ? [[toText(name), toText(content)] as const]
      : [],
  );
  return Object.fromEntries(texts);
}

function nameOf(check: UnchangedCheck): string {
  if ('path' in check) return check.path;
  const { plural, namespace, name, labels } = check.selection;
  return [plural, namespace, name, labels, check.only.join(), check.except.join()].join('/');
}

function recordIn(text = ''): Fields {
  try {
    const record: unknown = JSON.parse(text);
    return isPlainObject(record) ? record : {};
  } catch {
    return {};
  }
}
