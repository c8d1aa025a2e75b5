// Deletes an object that has left the files, unless its tool leaves it behind.
import type { ApplyTarget } from '../../../clients/kubectl/apply-object.ts';
import type { Item } from './items.ts';
import { optionsOf } from './object-options.ts';
import type { Removal, StepResult } from './step-types.ts';
import type { UnitRun } from './unit-run.ts';

type Reason = Extract<StepResult, { type: 'left behind' }>['why'];

export interface Pruning {
  readonly why: Removal;
  /** Why the unit deletes nothing. */
  readonly keepsAll?: Reason | undefined;
}

/** Returns the object if it is being deleted. */
export function prune(run: UnitRun, item: Item, { why, keepsAll }: Pruning): ApplyTarget | undefined {
  const { writer, rules, round } = run;
  const holder = round.version.holders.get(item.id) ?? round.version.holders.get(item.writtenId);
  const isCascade = why === 'unit removed';
  if (holder !== undefined && keepsAll !== undefined) return undefined;
  if (run.other(round.owners.get(item.id)) && !rules.prunesTakenObjects) return undefined;
  const target = writer.target(item);
  const before = writer.read(target);
  if (typeof target === 'string' || before === undefined) return undefined;
  const leave = (reason: Reason, option?: string): undefined => {
    if (holder === undefined) run.record(item, { type: 'left behind', before, why: reason, ...(option && { option }) });
  };
  const own = optionsOf(before, rules);
  const [protection, question] = isCascade
    ? [own.stopsCascade, own.asksBeforeCascade]
    : [own.stopsPruning, own.asksBeforePruning];
  const option = run.unmodelled(item);
  // An option with targets is about their fields.
  if (option !== undefined && option.targets === undefined) return run.record(item, { type: 'not judged', option });
  if (keepsAll !== undefined) return leave(keepsAll);
  if (item.options.hook !== undefined) return leave('hook');
  if (item.isOfCrds || (before.kind === 'CustomResourceDefinition' && !rules.prunesDefinitions)) return leave('crds');
  if (protection !== undefined) return leave('protected', protection);
  if (question !== undefined) return run.record(item, { type: 'not judged', option: { name: question } });
  const refusal = writer.delete(target, rules.propagation);
  if (refusal !== undefined) return run.reject(item, refusal, before);
  const movesTo = run.other(holder?.delivery.unit);
  run.record(item, { type: 'deleted', before, why, ...(movesTo && { movesTo }) });
  return target;
}
