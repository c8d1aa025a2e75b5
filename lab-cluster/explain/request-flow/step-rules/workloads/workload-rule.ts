// Builds the step rule of a workload's controller. Each act is described alone, and only equal descriptions fold.
import type { DecisionType } from '../../../../base/sim/decision.ts';
import type { Micros, SpanId } from '../../../../base/sim/sim.ts';
import { listed } from '../../../../base/text/phrases.ts';
import type { EvidenceCell } from '../../../../pictures/flow-types.ts';
import type { SpanRow } from '../../../view-model/picture-types.ts';
import { actorOf, subjectOf } from '../../actors.ts';
import { type Act, type StepRule, defineStepRule } from '../../step-rule.ts';
import { messageOf, watchBefore } from '../../messages.ts';
import type { SpanTree, Write } from '../../span-tree.ts';
import { distinct, nameOf, say, shortNames } from '../../wording.ts';
import type { StepChange } from '../../changes/change.ts';

/** A shorter wait is the normal start of a pod. */
const LONG_WAIT_US = 15_000_000;

export interface Description {
  /**
   * It follows the controller's name. Apart from names, all that it states must also be in the rule or in another
   * field.
   */
  readonly did: string;
  readonly because?: string | undefined;
  /** Names and measurements are code, and may differ between operations that fold. */
  readonly cells: readonly EvidenceCell[];
  readonly note?: string | undefined;
  readonly caveat?: string | undefined;
  /** The wordings of the arrow of its first write. */
  readonly labels: readonly string[];
}

export interface Operation extends Description {
  /** A later operation of the workload with this rule is a repetition. Without writes, it is left out. */
  readonly rule: string;
  readonly writes?: readonly Write[];
  /** Writes that prepare the others, with the wordings of their arrows. */
  readonly preparations?: readonly { readonly write: Write; readonly labels: readonly string[] }[];
  readonly atUs?: Micros;
  readonly isFailed?: boolean;
  /** Its effects are told only the first time, although that is not in the first round. */
  readonly repeatsEffects?: boolean;
  /** Ends the sentence of its repetition: `2 at a time`. */
  readonly pace?: string | undefined;
  /** Describes all operations of this rule as one, with sums. */
  readonly sum?: ((acts: readonly Act[]) => Description) | undefined;
}

export interface Pass<Facts> {
  readonly tree: SpanTree;
  readonly span: SpanRow;
  readonly facts: Facts;
  /** The facts of all passes over the workload in this flow. */
  readonly all: readonly Facts[];
  readonly index: number;
  readonly writes: readonly Write[];
  /** The user's write to the workload, if this is the first pass after it. */
  readonly edit: Write | undefined;
  /** Whether this pass is the last for a while, and until when. */
  stalledUs(): Micros | undefined;
}

interface Definition<Facts> {
  readonly decision: DecisionType<Facts>;
  operations(pass: Pass<Facts>): readonly Operation[];
  /** Workloads of one family repeat each other, like the Jobs of a CronJob. */
  familyOf?(facts: Facts): string | undefined;
}

interface OperationAct extends Act {
  readonly workloadOperation: Operation;
}

export function operationOf(act: Act): Operation | undefined {
  return (act as Partial<OperationAct>).workloadOperation;
}

export function defineWorkloadRule<Facts>(definition: Definition<Facts>): StepRule {
  const found = new WeakMap<SpanTree, Map<SpanId, readonly OperationAct[]>>();
  return defineStepRule({
    role: 'loop',
    find(span, tree) {
      if (span.kind !== 'reconcile' || tree.facts(span, definition.decision) === undefined) return undefined;
      const known = found.get(tree) ?? new Map<SpanId, readonly OperationAct[]>();
      found.set(tree, known);
      if (!known.has(span.id)) for (const [id, acts] of actsOfWorkload(definition, tree, span)) known.set(id, acts);
      return known.get(span.id);
    },
    describe(acts, tree) {
      const { span, workloadOperation: operation, writes } = acts[0] as OperationAct;
      const sum = acts.length > 1 ? operation.sum?.(acts) : undefined;
      const { did, because, cells, note, caveat, labels } = sum ?? operation;
      const change = changeOf(span, operation);
      const others = sum ? [] : distinct(acts.map((act) => act.span.object)).slice(1);
      return {
        sentence: say`${subjectOf(actorOf(tree, span))} ${shortNames(because === undefined ? did : `${did}, because ${because}`)}.`,
        ...(change && { change }),
        evidence: { cells },
        note: others.length > 0 ? `The same happened for ${listed(others.map(nameOf), 3)}.` : note,
        ...(caveat !== undefined && { caveat }),
        ...(operation.isFailed === true && { isFailed: true }),
        messages: [
          ...watchBefore(tree, span),
          ...(operation.preparations ?? []).map((each) => messageOf(tree, each.write.request, ...each.labels)),
          messageOf(tree, writes[0]?.request ?? span, ...labels),
        ],
      };
    },
  });
}

/** The pods show neither that an autoscaler has set their number, nor why a controller leaves them alone. */
function changeOf({ object }: SpanRow, { writes, because }: Operation): StepChange | undefined {
  if (object.startsWith('horizontalpodautoscalers/') && writes?.length)
    return { about: 'pods', type: 'scaled', weight: 'cause' };
  return writes === undefined && because !== undefined
    ? { about: 'pods', type: 'unchanged', weight: 'detail' }
    : undefined;
}

function* actsOfWorkload<Facts>(
  definition: Definition<Facts>,
  tree: SpanTree,
  near: SpanRow,
): Iterable<readonly [SpanId, readonly OperationAct[]]> {
  const told = new Set<string>();
  const passes = passesOf(definition.decision, tree, near);
  for (const pass of passes) {
    const { span, facts, index } = pass;
    const operations = definition
      .operations(pass)
      .filter(({ rule, writes }) => (writes === undefined ? !told.has(rule) : writes.length > 0));
    yield [
      span.id,
      operations.map((operation) => {
        const topic = `${span.component} ${operation.rule} ${operation.sum ? '' : statedFacts(operation)}`;
        const round = `${topic} ${definition.familyOf?.(facts) ?? span.object}`;
        const isRepeated = operation.sum === undefined && told.has(operation.rule);
        const isStuck = operation.isFailed === true || (operation.atUs ?? 0) > span.endUs;
        const followsFailures =
          isStuck && !passes.slice(index + 1).some((later) => tree.outcome(later.span) === 'acted');
        return {
          span,
          workloadOperation: operation,
          topic,
          round,
          isRepeated,
          repeatsEffects: isRepeated && operation.repeatsEffects === true,
          followsFailures,
          writes: operation.writes ?? [],
          ...(operation.atUs !== undefined && { atUs: operation.atUs }),
        };
      }),
    ];
    for (const { rule } of operations) told.add(rule);
  }
}

function statedFacts({ because, note, caveat, cells }: Description): string {
  return JSON.stringify([because, note, caveat, cells], (key, value: unknown) => (key === 'code' ? '' : value));
}

function passesOf<Facts>(decision: DecisionType<Facts>, tree: SpanTree, near: SpanRow): readonly Pass<Facts>[] {
  const { source } = tree;
  const passes = tree.workOn(near.object, near).flatMap((span) => {
    const facts = tree.facts(span, decision);
    return facts === undefined ? [] : [{ span, facts }];
  });
  const all = passes.map(({ facts }) => facts);
  const edit = tree.userWrites().findLast(({ object }) => object === near.object);
  const answer = edit && passes.find(({ span }) => span.startUs >= edit.commit.endUs);
  const versionAt = (atUs: Micros): string | undefined => source.objectAt(near.object, atUs)?.metadata.resourceVersion;
  return passes.map(({ span, facts }, index) => ({
    tree,
    span,
    facts,
    all,
    index,
    writes: tree.writes(span),
    edit: span === answer?.span ? edit : undefined,
    stalledUs() {
      const untilUs = span.endUs + LONG_WAIT_US;
      return untilUs <= source.nowUs && versionAt(untilUs) === versionAt(span.endUs) ? untilUs : undefined;
    },
  }));
}

/** The object with this name in the workload's namespace. */
export function sibling({ span }: Pass<unknown>, plural: string, name: string): string {
  return `${plural}/${span.object.split('/')[1]}/${name}`;
}

/** The pass's last write to the workload itself. */
export function statusWrites({ span, writes }: Pass<unknown>): readonly Write[] {
  return writes.filter(({ object }) => object === span.object).slice(-1);
}
