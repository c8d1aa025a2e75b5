// Lists each way in which a learner's cluster differs from a solved one. Some of these edits may repair it.
import { controllerOf, type KubeObject } from '../../../api/shared/object/object.ts';
import { type Edit as LineEdit, findEdits } from '../../../base/text/line-edits.ts';
import { checksIn } from '../../course/check.ts';
import { quoted } from '../../course/submission.ts';
import type { FileCheck } from '../../exam/grading/exam-checks.ts';
import type { Copies, Copy } from '../copies.ts';
import { type FieldEdit, fieldAt, fieldEdits } from './field-edits.ts';
import { manifestOf } from './manifest-of.ts';

/** What can be changed, with its edits. `key` is `plural/namespace/name`. */
export type Change =
  | {
      readonly type: 'object';
      readonly key: string;
      readonly title: string;
      readonly before: unknown;
      readonly edits: readonly FieldEdit[];
    }
  | FileChange
  | { readonly type: 'command'; readonly edits: readonly [line: string] };

export interface FileChange {
  readonly type: 'file';
  readonly path: string;
  /** Undefined: the learner's computer. */
  readonly node: string | undefined;
  readonly before: readonly string[];
  readonly edits: readonly (Pick<LineEdit, 'from' | 'to'> & { readonly lines: readonly string[] })[];
}

/** Components and Helm write these. */
const DERIVED =
  /^(?:events|leases|endpoints|ipaddresses|volumeattachments|csinodes|certificatesigningrequests)\/|^persistentvolumes\/pvc-|\/sh\.helm\.|\/kube-root-ca\.crt$/;
const RESTARTED_AT = ['spec', 'template', 'metadata', 'annotations', 'kubectl.kubernetes.io/restartedAt'];
const LIMITS = { objects: 200, files: 6, characters: 20_000 };

/** In the order of the solution. `revision`: that of the starting state. */
export function candidatesOf(task: Copies, own: Copy, solved: Copy, revision: number): readonly Change[] {
  const written = new Set(
    [solved, own].flatMap(({ cluster }) => cluster.changesSince(revision).map(({ object }) => object)),
  );
  const objects = [...written]
    .filter((key) => !DERIVED.test(key))
    .slice(0, LIMITS.objects)
    .flatMap((key) => objectChanges(key, own.cluster.objectAt(key), solved.cluster.objectAt(key)));
  return [...fileChanges(task, own, solved), ...objects].filter(({ edits }) => edits.length > 0);
}

export function editedLines({ before, edits }: FileChange): readonly string[] {
  return edits.reduceRight((text, { from, to, lines }) => text.toSpliced(from, to - from, ...lines), before);
}

function objectChanges(key: string, own: KubeObject | undefined, right: KubeObject | undefined): readonly Change[] {
  const object = own ?? right;
  if (object === undefined || controllerOf(object) !== undefined) return [];
  const { name, namespace = 'default' } = object.metadata;
  const command = (verb: string): Change => ({
    type: 'command',
    edits: [
      `kubectl ${namespace === 'default' ? '' : `-n ${namespace} `}${verb} ${object.kind.toLowerCase()} ${/^[\w.:-]+$/.test(name) ? name : quoted(name)}`,
    ],
  });
  if (right === undefined) return [command('delete')];
  const before = own && manifestOf(own);
  if (JSON.stringify(before ?? '').length > LIMITS.characters) return [];
  const change: Change = {
    type: 'object',
    key,
    title: `${object.kind} ${name}`,
    before,
    edits: fieldEdits(before, manifestOf(right)),
  };
  return fieldAt(right, RESTARTED_AT) === undefined ? [change] : [change, command('rollout restart')];
}

/** Of the files that goals read, and of those that the solution edits on a node. */
function fileChanges({ goals, solution }: Copies, own: Copy, solved: Copy): readonly Change[] {
  const read = goals
    .flatMap(({ check }) => checksIn(check))
    .flatMap(({ key, fields }) => (key === 'file' ? [fields as FileCheck] : []));
  const edited = [...solution.matchAll(/^ssh (\S+) (?:sudo )?vi (\/\S+)/gm)].map(([, node, path = '']) => ({
    node,
    path,
  }));
  const files = new Map([...edited, ...read].map(({ node, path }) => [`${node}:${path}`, { node, path }]));
  const changes = [...files.values()].slice(0, LIMITS.files).flatMap(({ node, path }): FileChange[] => {
    const texts = [own, solved].map((copy) =>
      node === undefined
        ? (copy.files()[path] ?? '')
        : copy.type(`ssh -n ${quoted(node)} sudo cat ${quoted(path)}`).stdout,
    );
    if (texts.some((text) => text.length > LIMITS.characters || text.includes('\0'))) return [];
    const [before = [], after = []] = texts.map((text) => (text === '' ? [] : text.replace(/\n$/, '').split('\n')));
    const edits = findEdits(before, after).map(({ from, to, newFrom, newTo }) => ({
      from,
      to,
      lines: after.slice(newFrom, newTo),
    }));
    return [{ type: 'file', path, node, before, edits }];
  });
  // A service reads its file only when it starts.
  const restarts =
    solution.match(/^ssh \S+ (?:sudo )?systemctl (?:daemon-reload|restart|start|enable)[\w .-]*$/gm) ?? [];
  return [...changes, ...restarts.map((line): Change => ({ type: 'command', edits: [line] }))];
}
