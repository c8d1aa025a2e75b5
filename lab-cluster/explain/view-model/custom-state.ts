// Reads the state of a custom object from the conventions that operators share: conditions, a phase, and a health.
// Pure.
import type { KubeObject } from '../../api/shared/object/object.ts';

export interface CustomState {
  /** A few words, such as `Ready` or `not Ready (IssuerNotFound)`. Empty if the status has none of the usual fields. */
  readonly text: string;
  readonly health: 'ready' | 'broken' | 'unknown';
  /** What its controller says about the problem, or empty. */
  readonly problem: string;
  /** The problem is a limit of a simulated operator. */
  readonly isLimit?: boolean;
}

/** Conditions that are good when true, the most telling first. */
const GOOD = [
  'Ready',
  'Available',
  'Established',
  'NamesAccepted',
  'Programmed',
  'Accepted',
  'ResolvedRefs',
  'Synced',
  'Reconciled',
];
const BAD = /(?:Error|Failed|Failure|Degraded|Stalled)$/;

/** The schema of a status is its author's choice, so every field may have any type. */
export function customState(object: KubeObject): CustomState {
  const status = fieldOf(object, 'status');
  const conditions = [status, ...listOf(fieldOf(status, 'parents'))].flatMap((each) =>
    listOf(fieldOf(each, 'conditions')),
  );
  const having = (type: string, value: string): unknown =>
    conditions.find((condition) => textOf(condition, 'type') === type && textOf(condition, 'status') === value);
  const unmet = GOOD.map((type) => having(type, 'False')).find((condition) => condition !== undefined);
  const failed =
    unmet ??
    conditions.find((condition) => BAD.test(textOf(condition, 'type')) && textOf(condition, 'status') !== 'False');
  if (failed !== undefined) {
    const [type, reason] = [textOf(failed, 'type'), textOf(failed, 'reason')];
    const text = `${unmet === undefined ? '' : 'not '}${type}${reason === '' || reason === type ? '' : ` (${reason})`}`;
    const isLimit = [reason, ...conditions.map((condition) => textOf(condition, 'type'))].includes('NotSimulated');
    return {
      text,
      health: 'broken',
      isLimit,
      problem: textOf(failed, 'message') || `its condition ${type} is ${textOf(failed, 'status')}`,
    };
  }
  const met = GOOD.find((type) => having(type, 'True') !== undefined);
  if (met !== undefined) return { text: met, health: 'ready', problem: '' };
  const words = [
    textOf(status, 'phase'),
    textOf(fieldOf(status, 'sync'), 'status'),
    textOf(fieldOf(status, 'health'), 'status'),
  ];
  return { text: words.filter((word) => word !== '').join(', '), health: 'unknown', problem: '' };
}

function fieldOf(value: unknown, name: string): unknown {
  return typeof value === 'object' && value !== null ? (value as Readonly<Record<string, unknown>>)[name] : undefined;
}

function textOf(value: unknown, name: string): string {
  const field = fieldOf(value, name);
  return typeof field === 'string' ? field : '';
}

function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}
