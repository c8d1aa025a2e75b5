// Answers what the editor, `kubelab fault` and lessons ask about faults. Questions and answers are plain data.
import { listed } from '../../base/text/phrases.ts';
import { backupProblem, backupsOf } from './backups.ts';
import type { FaultBoard, FaultInput, FaultRecord } from './board.ts';
import type { FaultKind } from './fault.ts';
import { type FaultOrder, forecastOf, hasTarget, type Planned, planOrder, unknownFault } from './order.ts';
import { faultKinds } from './registry.ts';
import { reportLines } from './report/report.ts';

export const FAULT_ACTIONS = ['list', 'forecast', 'apply', 'repair', 'report', 'backup'] as const;

export interface FaultRequest extends Partial<FaultOrder> {
  readonly action: (typeof FAULT_ACTIONS)[number];
  /**
   * For `repair` and `report` also the number of a fault, or `all`. A report without it is that of the newest fault.
   */
  readonly fault?: string;
}

export interface FaultKindRow extends Pick<FaultKind, 'name' | 'title' | 'summary' | 'target'> {
  readonly targets: readonly string[];
  /** `choices` are those for the target of the request. `rule` is empty if no other value is valid. */
  readonly parameters: readonly (Record<'name' | 'summary' | 'default' | 'rule', string> & {
    readonly choices: readonly string[];
  })[];
}

export interface FaultRow {
  /** 0 for a forecast. */
  readonly id: number;
  readonly fault: string;
  readonly target: string;
  readonly title: string;
  readonly repair: string;
  readonly state: 'planned' | 'active' | 'over';
  /** How long it has lasted. */
  readonly seconds: number;
  readonly forecast: readonly string[];
  /** Only for `repair` and `report`. */
  readonly report: readonly string[];
}

export interface FaultAnswer {
  /** Only for `list`. */
  readonly kinds: readonly FaultKindRow[];
  readonly faults: readonly FaultRow[];
  /** Says that a drill hides faults. */
  readonly note?: string;
  /** Only for `repair all`: says that a restored backup stays. */
  readonly staying?: string;
  /** Only for `backup`, whose request may have a name in `target`. */
  readonly backup?: { readonly name: string; readonly revision: number; readonly keys: number };
}

/** `apply` logs and applies an input. It may reject the plan by throwing. Throws an error if the request is wrong. */
export function answerFaults(
  board: FaultBoard,
  request: FaultRequest,
  apply: (input: FaultInput, planned?: Planned) => void,
): FaultAnswer {
  const { action, ...order } = request;
  switch (action) {
    case 'list':
      return {
        kinds: kindRows(board, request),
        faults: board.known.map((record) => rowOf(board, record)),
        ...noteOf(board),
      };
    case 'forecast':
    case 'apply': {
      const whole = { ...order, fault: order.fault ?? '' };
      const planned = planOrder(board.world, whole, board.active);
      if (typeof planned === 'string') throw new Error(planned);
      if (action === 'forecast') return { kinds: [], faults: [plannedRow(planned)] };
      apply({ type: 'fault', order: whole }, planned);
      return { kinds: [], faults: board.records.slice(-1).map((record) => rowOf(board, record)) };
    }
    case 'repair': {
      const all = named(board, request).filter(({ endedUs }) => endedUs === undefined);
      // The reverse of a restore drops every write since then, so the user must ask for it by name.
      const staying = all.filter(({ kind }) => request.fault === 'all' && kind.target === 'backup');
      const active = all.filter((record) => !staying.includes(record));
      if (request.fault === 'all' && active.length > 0 && !board.includesHidden('all') && staying.length === 0)
        apply({ type: 'repair', id: 'all' });
      else for (const { id } of active.toReversed()) apply({ type: 'repair', id });
      return {
        kinds: [],
        faults: active.map((record) => reported(board, record)),
        ...noteOf(board),
        ...restoreNote(staying),
      };
    }
    case 'backup': {
      const name = request.target ?? `backup-${backupsOf(board.world).length + 1}`;
      const problem = backupProblem(board.world, name);
      if (problem !== undefined) throw new Error(problem);
      apply({ type: 'backup', name });
      const { revision = 0, keys = [] } = backupsOf(board.world).at(-1) ?? {};
      return { kinds: [], faults: [], backup: { name, revision, keys: keys.length } };
    }
    case 'report': {
      const records = request.fault === undefined ? board.known : named(board, request);
      return {
        kinds: [],
        faults: records.slice(request.fault === 'all' ? 0 : -1).map((record) => reported(board, record)),
        ...noteOf(board),
      };
    }
  }
}

function noteOf({ caveat }: FaultBoard): Pick<FaultAnswer, 'note'> {
  return caveat === undefined ? {} : { note: caveat };
}

function restoreNote(staying: readonly FaultRecord[]): Pick<FaultAnswer, 'staying'> {
  const last = staying.at(-1);
  if (last === undefined) return {};
  return { staying: `The restored backup ${last.target} stays. To undo the restore, repair fault ${last.id}.` };
}

/** A hidden fault of a drill is found only by its name, together with its target if there is a choice. */
function named(board: FaultBoard, { fault = '', target }: FaultRequest): readonly FaultRecord[] {
  const records = board.known;
  if (fault === 'all') return records;
  const isNumber = /^\d+$/.test(fault);
  if (!isNumber && !faultKinds.some(({ name }) => name === fault)) throw new Error(unknownFault(fault));
  const isKnown = (record: FaultRecord): boolean =>
    records.includes(record) || (!isNumber && (target !== undefined || record.kind.targets(board.world).length === 1));
  const found = board.records.filter(
    (record) =>
      isKnown(record) &&
      (isNumber ? record.id === Number(fault) : record.kind.name === fault) &&
      hasTarget(record, target),
  );
  if (found.length > 0) return found;
  if (board.caveat !== undefined)
    throw new Error(`found no fault ${fault}${target === undefined ? '' : ` ${target}`}. ${board.caveat}`);
  const active = records
    .filter(({ endedUs }) => endedUs === undefined)
    .map(({ id, kind, target: its }) => `${id} (${kind.name} ${its})`);
  const others = active.length === 0 ? 'No fault is active' : `Active: ${listed(active, 8)}`;
  throw new Error(`the cluster has had no fault ${fault}${target === undefined ? '' : ` ${target}`}. ${others}`);
}

function kindRows({ world }: FaultBoard, { fault, target = '' }: FaultRequest): readonly FaultKindRow[] {
  const kinds = faultKinds.filter(({ name }) => (fault ?? name) === name);
  if (kinds.length === 0) throw new Error(unknownFault(fault ?? ''));
  return kinds.map((kind) => ({
    name: kind.name,
    title: kind.title,
    summary: kind.summary,
    target: kind.target,
    targets: kind.targets(world),
    parameters: (kind.parameters ?? []).map((each) => ({
      ...each,
      choices: each.choices(world, target),
      rule: each.rule?.words ?? '',
    })),
  }));
}

function plannedRow(planned: Planned, forecast = forecastOf(planned)): FaultRow {
  const { kind, target, plan } = planned;
  const texts = forecast.map(({ text }) => text);
  return {
    id: 0,
    fault: kind.name,
    target,
    title: plan.title,
    repair: plan.repair,
    state: 'planned',
    seconds: 0,
    forecast: texts,
    report: [],
  };
}

export function rowOf({ world }: FaultBoard, record: FaultRecord): FaultRow {
  const { id, beganUs, endedUs } = record;
  const seconds = Math.round(((endedUs ?? world.kernel.nowUs) - beganUs) / 1_000_000);
  return { ...plannedRow(record, record.forecast), id, state: endedUs === undefined ? 'active' : 'over', seconds };
}

function reported(board: FaultBoard, record: FaultRecord): FaultRow {
  return { ...rowOf(board, record), report: reportLines(board, record) };
}
