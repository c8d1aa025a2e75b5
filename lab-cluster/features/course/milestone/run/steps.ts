// Plays one step of a requirement.
import { upperFirst } from '../../../../base/text/phrases.ts';
import { titleOf } from '../../../../manifests/application/object-names.ts';
import { dataFoldersOf, isOnClaim } from '../../../rehearsal/run/data-folders.ts';
import type { Disturbing, RequirementStep, StepOf, Visit } from '../requirement.ts';
import { Crowd } from './crowd.ts';
import { thingAt, visit } from './customers.ts';
import { drain, grow, losePower, release, replace } from './disturbances.ts';
import { guarded } from './guarded.ts';
import { hang } from './hang.ts';
import { type Member, type MilestoneRun, TICKS_PER_SECOND } from './milestone-run.ts';
import { FOLLOW_SECONDS, waitUntilServing } from './ports.ts';
import { containers, internal, reserves, runs } from './readings.ts';
import { script } from './scripts.ts';
import { attempt, Unmet } from './unmet.ts';
import { variable } from './variable.ts';

const RUSH_SECONDS = 2;
/** A database may take a second to write to its disk. */
const WRITE_SECONDS = 2;

/** Such a step needs no working application, and its failure often explains that of a request. */
export function isInspection(step: RequirementStep): boolean {
  return (
    ['runs', 'containers', 'variable', 'internal', 'reserves'].includes(step.type) ||
    (step.type === 'script' && step.tiers.length > 0)
  );
}

export function playStep(run: MilestoneRun, step: RequirementStep): void {
  run.namespace = step.namespace ?? run.plan.namespace;
  run.disturbance = 'none';
  run.filming?.noteStep(step);
  switch (step.type) {
    case 'runs':
      return runs(run, step);
    case 'containers':
      return containers(run, step);
    case 'variable':
      return variable(run, step);
    case 'internal':
      return internal(run, step);
    case 'reserves':
      return reserves(run, step);
    case 'guarded':
      return guarded(run, step);
    case 'visit':
      return void visit(run, step.visit);
    case 'script':
      return script(run, step);
    case 'rush':
      return rush(run, step);
    case 'release':
      return disturb(run, step, (members, crowd) => release(run, members, step, crowd));
    case 'replace':
    case 'grow':
    case 'drain':
    case 'hang':
    case 'switchOff':
      return disturb(run, step, (members) =>
        ({ replace, grow, drain, hang, switchOff: losePower })[step.type](run, members),
      );
  }
}

function rush(run: MilestoneRun, { perSecond }: StepOf<'rush'>): void {
  const crowd = run.plan.customer && new Crowd(run, run.plan.customer, []);
  run.assumptions.add(
    'The CPU time and memory of simulated programs are estimates, so a rush does not measure their real capacity.',
  );
  run.onTick = () => crowd?.send(Math.ceil(perSecond / TICKS_PER_SECOND));
  run.wait(RUSH_SECONDS);
  run.onTick = undefined;
  const loss = crowd?.finish();
  if (loss !== undefined) throw loss;
}

function disturb(
  run: MilestoneRun,
  { tiers, isLossless, keeps }: Disturbing,
  act: (members: readonly Member[], crowd: Crowd | undefined) => void,
): void {
  const members = run.membersOf(tiers);
  const kept = keeps && visit(run, keeps);
  if (kept !== undefined) {
    run.filming?.noteKept('confirmed');
    run.wait(WRITE_SECONDS);
  }
  if (isLossless)
    run.assumptions.add(`Nodes and proxies can send requests to a pod for ${FOLLOW_SECONDS} s after its deletion.`);
  const customer = isLossless || run.tally !== undefined ? run.plan.customer : undefined;
  const crowd = customer && new Crowd(run, customer, isLossless ? members : []);
  run.onTick = () => crowd?.tick();
  run.wait(1);
  const stuck = attempt(() => {
    act(members, crowd);
    waitUntilServing(run);
  });
  run.onTick = undefined;
  if (stuck !== undefined) throw stuck;
  const loss = crowd?.finish();
  if (loss !== undefined && isLossless) throw loss;
  if (kept !== undefined) expectKept(run, members, kept);
}

function expectKept(run: MilestoneRun, members: readonly Member[], kept: Visit): void {
  const unmet = attempt(() => visit(run, kept));
  if (unmet?.endsCheck) throw unmet;
  run.filming?.noteKept(unmet === undefined ? 'found' : 'lost');
  if (unmet === undefined) return;
  const causes = members.flatMap((member) => whyDataIsLost(run, member));
  throw new Unmet([lossSentence(kept), ...causes].join(' '), {
    moment: run.boxOf(members[0]?.object),
  });
}

function lossSentence({ path, shows: [text] }: Visit): string {
  const thing = thingAt(path);
  if (thing !== undefined) return `${upperFirst(thing.noun)} ${thing.number} was lost.`;
  return text === undefined
    ? `The data behind ${path} was lost.`
    : `"${text}" was lost: it's gone from the page ${path}.`;
}

function whyDataIsLost(run: MilestoneRun, member: Member): readonly string[] {
  const { object } = member;
  return dataFoldersOf(run, member).map((data) => {
    if (!isOnClaim(data, member)) return run.explain({ type: 'data-lost', object, data, keptClaim: undefined });
    const start = `${titleOf(object)} has a claim at ${data.folder}`;
    return run.disturbance === 'power-loss'
      ? `${start}, but its program had not written this data there when the power failed.`
      : `${start}, but either its program did not save there before it ended, or that volume is a folder of the old node.`;
  });
}
