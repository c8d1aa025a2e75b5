// Reads the field `rehearsal` of a milestone, and the steps of its requirements.
import { compileExpression } from '../../../api/cel/environment.ts';
import type { FieldReader } from '../../../api/shared/yaml/field-reader.ts';
import { SCOPE } from '../object-match.ts';
import {
  type Disturbing,
  REHEARSE,
  type RehearsalPlan,
  type Requirement,
  type RequirementStep,
  type StepFields,
  type Tier,
  type Visit,
} from './requirement.ts';

type Places = Pick<RehearsalPlan, 'tiers' | 'entrance'>;

const ENTRANCE = /^(?:service\/[a-z\d-]+|https?:\/\/[^\s/]+)$/;
const MAX_STEPS = 20;
const MAX_PODS = 100;

const stepReaders: Readonly<Record<StepFields['type'], (step: FieldReader, plan: RehearsalPlan) => StepFields>> = {
  runs: (step, plan) => ({
    type: 'runs',
    tiers: requiredTiers(step, 'runs', plan),
    least: step.number('atLeast', 1, MAX_PODS) ?? 1,
    most: step.number('atMost', 1, MAX_PODS) ?? MAX_PODS,
  }),
  containers(step, plan) {
    const where = step.requiredText('where') ?? 'true';
    const compiled = compileExpression(where, SCOPE);
    if ('problem' in compiled) step.addProblem('where', `is not valid CEL: ${compiled.problem.split('\n')[0]}`);
    return {
      type: 'containers',
      tiers: requiredTiers(step, 'containers', plan),
      where,
      wanted: step.requiredText('wanted') ?? '',
    };
  },
  variable: (step, plan) => ({
    type: 'variable',
    name: step.requiredText('variable') ?? '',
    tiers: requiredTiers(step, 'of', plan),
    from: step.choice('from', ['ConfigMap', 'Secret']) ?? 'ConfigMap',
  }),
  internal: (step, plan) => ({
    type: 'internal',
    tiers: requiredTiers(step, 'internal', plan),
    allowsRoutes: step.flag('exceptRoutes') ?? false,
  }),
  reserves(step) {
    const most = step.group('reserves', (each) => ({ cpu: each.quantity('cpu'), memory: each.quantity('memory') }));
    if (most?.cpu === undefined || most.memory === undefined)
      step.addProblem('reserves', 'must have `cpu` and `memory`');
    return { type: 'reserves', milliCpu: Math.round((most?.cpu ?? 0) * 1000), memoryBytes: most?.memory ?? 0 };
  },
  guarded: (step, plan) => ({
    type: 'guarded',
    tiers: requiredTiers(step, 'guarded', plan),
    except: tiersIn(step, 'except', plan),
  }),
  visit: (step, plan) => ({ type: 'visit', visit: visitOf(step, plan) }),
  script: (step, plan) => ({
    type: 'script',
    script: step.requiredText('script') ?? '',
    tiers: tiersIn(step, 'in', plan),
    failed: step.text('failed'),
  }),
  rush(step, plan) {
    needCustomer(step, 'rush', plan);
    return { type: 'rush', perSecond: step.number('rush', 1, 100) ?? 1 };
  },
  replace: (step, plan) => ({ type: 'replace', ...disturbingOf(step, 'replace', plan) }),
  grow: (step, plan) => ({ type: 'grow', ...disturbingOf(step, 'grow', plan) }),
  drain: (step, plan) => ({ type: 'drain', ...disturbingOf(step, 'drain', plan) }),
  switchOff: (step, plan) => ({ type: 'switchOff', ...disturbingOf(step, 'switchOff', plan) }),
  hang: (step, plan) => ({ type: 'hang', ...disturbingOf(step, 'hang', plan) }),
  release: (step, plan) => ({
    type: 'release',
    ...disturbingOf(step, 'release', plan),
    tag: step.requiredText('tag') ?? '',
    isBroken: step.flag('broken') ?? false,
  }),
};

/** A field that the milestone leaves out keeps its value from `before`. */
export function readPlan(file: FieldReader, before: RehearsalPlan | undefined): RehearsalPlan | undefined {
  const own = file.group('rehearsal', (plan): RehearsalPlan => {
    const tiers = [...plan.items('tiers', tierOf), ...(before?.tiers ?? [])];
    const entrance = plan.text('entrance') ?? before?.entrance;
    if (entrance !== undefined && !ENTRANCE.test(entrance))
      plan.addProblem('entrance', 'must be service/NAME, or a URL without a path');
    return {
      prepare: plan.text('prepare') ?? before?.prepare ?? '',
      install: installOf(plan) ?? before?.install ?? { folder: '.' },
      namespace: plan.text('namespace') ?? before?.namespace ?? 'default',
      tiers,
      entrance,
      customer: plan.group('customer', (visit) => visitOf(visit, { tiers, entrance })) ?? before?.customer,
    };
  });
  return own ?? before;
}

function installOf(plan: FieldReader): RehearsalPlan['install'] | undefined {
  const [folder, script] = [plan.text('folder'), plan.text('apply')];
  if (folder === undefined) return script === undefined ? undefined : { script };
  if (script !== undefined) plan.addProblem('apply', 'must be left out if there is a `folder`');
  if (/^\/|(?:^|\/)\.\.(?:\/|$)/.test(folder)) plan.addProblem('folder', "must be inside the learner's folder");
  return { folder };
}

export function readRequirement(goal: FieldReader, plan: RehearsalPlan): Requirement {
  const steps = goal.items(REHEARSE, (step) => stepOf(step, plan)).flat();
  if (steps.length === 0 || steps.length > MAX_STEPS) goal.addProblem(REHEARSE, `must have 1 to ${MAX_STEPS} steps`);
  const figures = goal.text('figures');
  if (figures !== undefined) needCustomer(goal, 'figures', plan);
  return { steps, figures };
}

function stepOf(step: FieldReader, plan: RehearsalPlan): readonly RequirementStep[] {
  const [, read] = Object.entries(stepReaders).find(([key]) => step.has(key)) ?? [];
  if (read !== undefined) return [{ ...read(step, plan), namespace: step.text('namespace') }];
  step.addProblem('runs', `is required, or another step: ${Object.keys(stepReaders).slice(1).join(', ')}`);
  return [];
}

function tierOf(tier: FieldReader): Tier {
  const [name = '', image = ''] = [tier.requiredText('name'), tier.requiredText('image')];
  if (/:[^/]*$/.test(image)) tier.addProblem('image', 'must have no tag');
  return { name, image, port: tier.number('port', 1, 65_535) ?? 80 };
}

function tiersIn(step: FieldReader, field: string, { tiers }: Places): readonly Tier[] {
  return step.texts(field).flatMap((name) => {
    const tier = tiers.find((each) => each.name === name);
    if (tier === undefined) step.addProblem(field, `rehearsal.tiers has no "${name}"`);
    return tier ?? [];
  });
}

function requiredTiers(step: FieldReader, field: string, plan: Places): readonly Tier[] {
  return step.requiredTexts(field).length === 0 ? [] : tiersIn(step, field, plan);
}

function visitOf(visit: FieldReader, places: Places): Visit {
  const [path = '/', written] = [visit.requiredText('visit'), visit.text('at')];
  if (!path.startsWith('/')) visit.addProblem('visit', 'must be a path that begins with /');
  const at = places.tiers.find(({ name }) => name === written) ?? written;
  if (typeof at === 'string' && !ENTRANCE.test(at))
    visit.addProblem('at', 'must be a tier, service/NAME, or a URL without a path');
  if ((at ?? places.entrance) === undefined) visit.addProblem('at', 'is required without rehearsal.entrance');
  const through = tiersIn(visit, 'through', places);
  return { path, at, form: visit.text('form'), shows: visit.texts('shows'), lacks: visit.texts('lacks'), through };
}

function disturbingOf(step: FieldReader, field: string, plan: RehearsalPlan): Disturbing {
  const isLossless = step.flag('lossless') ?? false;
  if (isLossless) needCustomer(step, 'lossless', plan);
  return {
    tiers: requiredTiers(step, field, plan),
    isLossless,
    keeps: step.group('keeps', (visit) => visitOf(visit, plan)),
  };
}

function needCustomer(reader: FieldReader, field: string, { customer }: RehearsalPlan): void {
  if (customer === undefined) reader.addProblem(field, 'needs rehearsal.customer');
}
