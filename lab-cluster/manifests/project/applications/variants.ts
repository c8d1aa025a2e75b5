// Reads from a path whether it is one of several environments, or only an example.

/** In the order of preference: what runs on a laptop needs the least from its cluster. */
const ENVIRONMENTS =
  `local minikube kind k3d dev develop development staging stage stg qa uat test testing sandbox preview preprod
prod prd production cloud aws eks gcp gke azure aks openshift`.split(/\s/);
const ENVIRONMENT = new RegExp(`(?<![a-z])(?:${ENVIRONMENTS.join('|')})(?![a-z])`, 'gi');
const PARENT_OF_VARIANTS = /^(?:clusters|envs?|environments|stages)$/;
const SHARED = /^_?(?:base|common|shared|default|global|flux-system|components|apps|infra\w*)$/;
const EXAMPLE_FOLDER =
  /(?<!overlays|envs?|environments|clusters)\/(?:[._]|\d+[-_](?=archive|old|deprecated))?(?:examples?|samples?|(?:\w+[-_])?tests|test|test[-_]?(?:data|tools)|e2e|fixtures|docs?|archived?|old|deprecated|disabled|starters|skeleton|tmpl|hack|vendor|github|devcontainer)\//i;
const EXAMPLE_FILE = /[._-](?:example|sample|old|bak)\.\w+$|secrets?[._-](?:template|tmpl)\.\w+$/i;

/** Of the paths with the same `choice`, only those with one `option` are used together. */
export interface Variant {
  readonly choice: string;
  readonly option: string;
}

/** `apps/dev/web` and `apps/prod/db` exclude each other, and so do `clusters/a` and `clusters/b`. */
export function folderVariants(folder: string): readonly Variant[] {
  const steps = folder.split('/');
  return steps.flatMap((step, at) => {
    const above = steps.slice(0, at).join('/');
    if (PARENT_OF_VARIANTS.test(steps[at - 1] ?? ''))
      return SHARED.test(step) ? [] : [{ choice: `${above}/*`, option: step }];
    return nameVariants(step).map(({ choice, option }) => ({ choice: `${above}/${choice}`, option }));
  });
}

/** `web-dev` excludes only `web-prod`. */
export function nameVariants(name: string): readonly Variant[] {
  const choice = name.replace(ENVIRONMENT, '*');
  return choice === name ? [] : [{ choice, option: name }];
}

/** -1 for a path without an environment. */
export function environmentRank(path: string): number {
  return ENVIRONMENTS.indexOf(path.match(ENVIRONMENT)?.[0].toLowerCase() ?? '');
}

/** `path` begins with a slash, below the named folder. */
export function isExample(path: string): boolean {
  return EXAMPLE_FOLDER.test(`${path}/`) || EXAMPLE_FILE.test(path);
}

/** `argocd/test/web.yaml` beside `argocd/prod/web.yaml` is an environment. */
export function isExampleAmong(path: string, all: readonly string[]): boolean {
  const twinIn = (stage: string): string => path.replace(/\/test(?=\/|$)/, `/${stage}`);
  return (
    isExample(path) &&
    !['prod', 'production', 'staging'].map(twinIn).some((twin) => !isExample(twin) && all.includes(twin))
  );
}
