// Finds the Applications that their AppProject forbids. Models `IsSourcePermitted`, `IsDestinationPermitted` and
// `IsGroupKindPermitted`.
import { groupOf } from '../../../../api/custom/catalog-for.ts';
import { resourceByKind } from '../../../../clients/kubectl/resources.ts';
import { stringAt, valueAt } from '../../../../clients/kubectl/values.ts';
import { globTest } from '../../../../base/text/glob.ts';
import { fieldOf } from '../../../../manifests/project/gitops/owner-facts.ts';
import type { Owner } from '../../../../manifests/project/project-types.ts';
import { itemsAt } from '../../../../manifests/project/release.ts';
import { writtenBy } from './content.ts';
import type { Obstacle, Search, Setting } from './setting.ts';
import { safe } from '../../../../base/text/repair-harm.ts';

type Refusal = Pick<Obstacle, 'key' | 'place'> & { readonly what: string; readonly field: string };

/** These only warn, because a global project or a repository of the project's own can permit more. */
export const projectLimits: Search = (owner, here, old) => {
  const name = owner.object.kind === 'Application' ? owner.object.text('spec', 'project') : undefined;
  if (name === undefined || name.includes('{{')) return [];
  const projectsIn = (setting: Setting): readonly unknown[] =>
    setting
      .mentions('kind: AppProject')
      .map(({ text }) => setting.parsed(text))
      .filter((each) => stringAt(each, 'kind') === 'AppProject');
  const same = projectsIn(here).filter((each) => valueAt(each, ['metadata', 'name']) === name);
  if (same.length === 0) {
    if (name === 'default' || (here !== old && projectsIn(old).length === 0)) return [];
    const text = `belongs to AppProject ${name}, which the files do not create. Without that project, it does not sync.`;
    return [
      {
        reason: 'missing-project',
        key: name,
        text,
        advice: safe('Add the AppProject, or correct its name'),
        place: () => fieldOf(owner, ['spec', 'project']),
      },
    ];
  }
  // Each cluster can have its own.
  const [first = [], ...others] = same.map((project) => refusalsBy(valueAt(project, ['spec']), owner, here));
  return first
    .filter(({ key }) => others.every((list) => list.some((each) => each.key === key)))
    .map(({ key, what, field, place }) => ({
      reason: 'forbidden-by-project',
      key: `${name} ${key}`,
      text: `uses ${what}, which its AppProject ${name} does not permit. Argo CD then refuses the whole sync.`,
      advice: safe(`Permit it in the project's ${field}`),
      place,
    }));
};

/** Simplified: `*` also matches a slash in an address, and the cluster of a destination is not compared. */
function permits(patterns: readonly unknown[], text: string): boolean {
  const plain = (written: string): string =>
    written
      .toLowerCase()
      .replace(/^(\w+@[^:/]+):/, '$1/')
      .replace(/^(?:oci|ssh):\/\/|(?:\.git)?\/?$/g, '');
  const matches = (pattern: string): boolean =>
    pattern === '*' || pattern === text || globTest(plain(pattern).replace(/\*+/g, '{**}'))(plain(text));
  const all = patterns.map(String);
  return (
    all.some((each) => each.startsWith('!') || matches(each)) &&
    !all.some((each) => each.startsWith('!') && matches(each.slice(1)))
  );
}

function refusalsBy(spec: unknown, owner: Owner, here: Setting): readonly Refusal[] {
  const { object } = owner;
  const found = new Map<string, Refusal>();
  const refuse = (what: string, field: string, place: Refusal['place']): void => {
    if (!found.has(what)) found.set(what, { key: what, what, field, place });
  };
  const namespaces = itemsAt(spec, ['destinations']).map((each) => stringAt(each, 'namespace'));
  const checkNamespace = (namespace: string | undefined, place: Refusal['place']): void => {
    if (namespace && !permits(namespaces, namespace)) refuse(`the namespace ${namespace}`, 'destinations', place);
  };
  checkNamespace(object.text('spec', 'destination', 'namespace'), () =>
    fieldOf(owner, ['spec', 'destination', 'namespace']),
  );
  for (const path of [
    ['spec', 'source'],
    ...object.list('spec', 'sources').map((_, index) => ['spec', 'sources', index]),
  ]) {
    const url = object.text(...path, 'repoURL');
    if (url !== undefined && !/[${]/.test(url) && !permits(itemsAt(spec, ['sourceRepos']), url))
      refuse(`the repository ${url.replace(/\/\/.*@/, '//')}`, 'sourceRepos', () =>
        fieldOf(owner, [...path, 'repoURL']),
      );
  }
  for (const { apiVersion, kind, name, namespace, place } of writtenBy(
    owner,
    here,
    (text) => !/helm\.sh\/hook"?: "?test/.test(text),
  )) {
    const isNamespaced = resourceByKind(apiVersion, kind)?.namespaced;
    if (isNamespaced === undefined) continue;
    const lists = (field: string): boolean =>
      itemsAt(spec, [field]).some(
        (each) =>
          permits([stringAt(each, 'group') ?? ''], groupOf(apiVersion)) &&
          permits([stringAt(each, 'kind')], kind) &&
          (isNamespaced || permits([stringAt(each, 'name') || '*'], name)),
      );
    const scope = isNamespaced ? 'namespace' : 'cluster';
    const [allowed, denied] = [`${scope}ResourceWhitelist`, `${scope}ResourceBlacklist`];
    if (lists(denied)) refuse(`the kind ${kind}`, denied, place);
    else if (!lists(allowed) && !(isNamespaced && !Array.isArray(valueAt(spec, [allowed]))))
      refuse(`the kind ${kind}`, allowed, place);
    if (isNamespaced) checkNamespace(namespace, place);
  }
  return [...found.values()];
}
