// Builds the table of nodes and plugins that explains a decision. It repeats the decision from the inputs in the trace.
import type { PluginVerdict, SchedulerTable } from './table-types.ts';
import { decide } from './cycle.ts';
import { fitMessage } from './fit-message.ts';
import type { CycleInput } from './framework.ts';
import { findVictims } from './preemption.ts';
import type { Profile } from './profile.ts';
import { nodeAt } from './snapshot.ts';
import { choiceMessage } from './decisions.ts';

/** The detail of a `decide` span: the inputs of the decision, and a `kind` that identifies the type. */
export interface DecisionDetail {
  readonly kind: 'scheduling-decision';
  readonly input: CycleInput;
  readonly profile: Profile;
}

export function isDecisionDetail(detail: unknown): detail is DecisionDetail {
  return typeof detail === 'object' && detail !== null && (detail as { kind?: unknown }).kind === 'scheduling-decision';
}

interface Row {
  readonly verdicts: PluginVerdict[];
  total: number;
  feasible: boolean;
}

/** Undefined if the detail is not from a scheduling decision. */
export function explainDecision(detail: unknown): SchedulerTable | undefined {
  return isDecisionDetail(detail) ? tableOf(detail) : undefined;
}

function tableOf({ input, profile }: DecisionDetail): SchedulerTable {
  const { snapshot, pod } = input;
  const rows = new Map<string, Row>();
  for (let i = 0; i < snapshot.size; i++)
    rows.set(nodeAt(snapshot, i).name, { verdicts: [], total: 0, feasible: false });
  const decision = decide(profile, input, {
    filtered(node, plugin, refusal) {
      const row = rows.get(node.name);
      if (row === undefined) return;
      row.feasible = refusal === undefined;
      const phase = 'Filter' as const;
      row.verdicts.push(
        refusal === undefined
          ? { plugin: plugin.name, phase, passed: true }
          : { plugin: plugin.name, phase, passed: false, reason: refusal.reasons.join(', '), cause: refusal.cause },
      );
    },
    scored(node, plugin, weighted) {
      const row = rows.get(node.name);
      if (row === undefined) return;
      row.total += weighted;
      row.verdicts.push({ plugin: plugin.name, phase: 'Score', score: weighted });
    },
  });
  const tryEvictions = (nodeName: string, why: string | undefined): void => {
    const verdict = { plugin: 'DefaultPreemption', phase: 'PostFilter' as const, passed: why === undefined };
    rows.get(nodeName)?.verdicts.push(why === undefined ? verdict : { ...verdict, reason: why });
  };
  const preemption = decision.chosen === '' ? findVictims(input, decision, profile, tryEvictions) : undefined;
  const { namespace = '', name } = pod.pod.metadata;
  return {
    pod: `${namespace}/${name}`,
    chosen: decision.chosen,
    message:
      decision.chosen === ''
        ? fitMessage(decision, input, preemption)
        : choiceMessage(decision.chosen, decision.feasible, decision.ties),
    nodes: [...rows].map(([node, row]) => ({ node, ...row })),
  };
}
