// Lists the kinds of checks, and reads and tests a check of any kind.
import type { FieldReader } from '../../../api/shared/yaml/field-reader.ts';
import type { Check, CheckKind, Verdict, World } from '../check.ts';
import { can, mayOnly } from './can.ts';
import { etcd } from './etcd.ts';
import { fault } from './fault.ts';
import { printed, requested, sent } from './learner.ts';
import { all, any, not } from './logic.ts';
import { logs } from './logs.ts';
import { object } from './object.ts';
import { reach } from './reach.ts';
import { rehearse } from './rehearse.ts';
import { running } from './running.ts';
import { always, holds, once } from './time.ts';

const WORDS = ['wanted', 'about', 'failed'];
const ofCluster = [object, logs, reach, can, mayOnly, running, etcd, fault];
const lessonChecks: readonly CheckKind[] = [
  ...ofCluster,
  requested,
  printed,
  sent,
  not,
  any,
  all,
  once,
  always,
  holds,
  rehearse,
];

/** The checks that need no history. */
export const stateChecks: readonly CheckKind[] = [...ofCluster, not, any, all];

export function readCheck(reader: FieldReader, checkKinds = lessonChecks): Check {
  const [kind, second] = checkKinds.filter(({ key }) => reader.has(key));
  if (kind === undefined)
    reader.addProblem(
      'object',
      `is required, or another check: ${checkKinds
        .slice(1)
        .map(({ key }) => key)
        .join(', ')}`,
    );
  if (second !== undefined)
    reader.addProblem(second.key, `cannot be combined with \`${kind?.key}\`; put both in a list under \`all\``);
  const fields = kind?.read(reader, (inner) => readCheck(inner, checkKinds));
  const words = WORDS.flatMap((field) =>
    reader.has(field) ? [[field, reader.requiredText(field)?.trim()] as const] : [],
  );
  return { key: kind?.key ?? '', fields, ...(words.length > 0 && { words: Object.fromEntries(words) }) };
}

export function testCheck({ key, fields, words = {} }: Check, world: World, checkKinds = lessonChecks): Verdict {
  return checkKinds.find((kind) => kind.key === key)?.test(fields as never, world, words) ?? { holds: false, text: '' };
}
