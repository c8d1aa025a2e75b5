// The model of how an application is wired: a pure function from objects to links, mistakes and assumptions. The
// objects come from files, from the cluster, or from both. It computes only what is asked for, once.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { assumptionRules } from './assumptions/registry.ts';
import { mistakeOf } from './finding.ts';
import { hazardRules } from './hazards/registry.ts';
import { linkRules } from './links/registry.ts';
import type { Assumption, Link, Mistake } from './model-types.ts';
import type { Rule } from './rule.ts';
import { type ApplicationInput, kindKeyOf, Surroundings } from './surroundings.ts';
import { assumedFacts } from './assumptions/wording/define.ts';

export interface Application {
  readonly around: Surroundings;
  /** The links that begin at the object. */
  linksOf(object: KubeObject): readonly Link[];
  /** Its broken links, and then what is valid in it but will fail or can hang. Each has `object` as its object. */
  mistakesOf(object: KubeObject): readonly Mistake[];
  /** What is assumed before any run. The judge adds what a run has recorded, so only its answer is complete. */
  assumptionsOf(object: KubeObject): readonly Assumption[];
  /** A sentence for each rule for links or mistakes that threw an exception. Such an object also gets an assumption. */
  bugsOf(object: KubeObject): readonly string[];
}

const wordedHazards = hazardRules.map(
  (rule): Rule<Mistake> => ({
    ...rule,
    *find(object, around) {
      for (const finding of rule.find(object, around)) yield mistakeOf(finding);
    },
  }),
);

export function createApplication(input: ApplicationInput): Application {
  return modelOf(new Surroundings(input, (objects) => faultsOf(modelOf(new Surroundings({ ...input, objects })))));
}

/** In files, a link to an absent object is only unknown. Such links add less than 1, so they decide a tie. */
function faultsOf({ around: { objects }, linksOf, mistakesOf }: Application): number {
  const loose = objects.flatMap(linksOf).filter(({ state, targets }) => state === 'unknown' && targets.length === 0);
  return objects.flatMap(mistakesOf).length + loose.length / (loose.length + 1);
}

function modelOf(around: Surroundings): Application {
  const linksOf = resultsOf(linkRules, around);
  const hazardsOf = resultsOf(wordedHazards, around);
  const assumptionsOf = resultsOf(assumptionRules, around);
  const bugsOf = (object: KubeObject): readonly string[] => [...linksOf(object).bugs, ...hazardsOf(object).bugs];
  return {
    around,
    linksOf: (object) => linksOf(object).found,
    mistakesOf: (object) => [
      ...linksOf(object).found.flatMap((link) => (link.state === 'broken' ? [link.mistake] : [])),
      ...hazardsOf(object).found,
    ],
    assumptionsOf(object) {
      const { found, bugs } = assumptionsOf(object);
      // The pods of a workload would only repeat its bugs.
      const [bug] = [...bugs, ...(around.topOwner(object) === object ? bugsOf(object) : [])];
      return bug === undefined
        ? found
        : [
            ...found,
            {
              name: 'bug',
              about: 'setting',
              object,
              path: ['kind'],
              facts: assumedFacts('bug', [object.kind, object.metadata.name]),
              text: bug,
              next: '',
            },
          ];
    },
    bugsOf,
  };
}

/** The sentence for an exception in a check of the object. */
export function bugText({ kind, metadata }: KubeObject, error: unknown): string {
  return `kubelab has a bug, so it has not checked all of ${kind} ${metadata.name}: ${String(error)}`;
}

interface Results<Result> {
  readonly found: readonly Result[];
  readonly bugs: readonly string[];
}

function resultsOf<Result>(
  rules: readonly Rule<Result>[],
  around: Surroundings,
): (object: KubeObject) => Results<Result> {
  const known = new Map<KubeObject, Results<Result>>();
  const apply = (object: KubeObject): Results<Result> => {
    const kind = kindKeyOf(object);
    const found: Result[] = [];
    const bugs: string[] = [];
    for (const rule of rules) {
      if (rule.kinds?.includes(kind) === false) continue;
      try {
        for (const result of rule.find(object, around)) found.push(result);
      } catch (error) {
        // The results of the other rules are still true.
        bugs.push(bugText(object, error));
      }
    }
    return { found, bugs };
  };
  return (object) => {
    const results = known.get(object) ?? apply(object);
    known.set(object, results);
    return results;
  };
}
