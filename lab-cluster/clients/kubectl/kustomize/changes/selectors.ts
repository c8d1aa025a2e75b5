// Selects the objects that the target of a patch or of a replacement means. The names in a selector are regular
// expressions.
import type { RE2JS } from 're2js';
import { goRegex } from '../../../../base/text/user-pattern.ts';
import { parseLabelSelector } from '../../../../api/shared/selectors/label-selector-text.ts';
import { matchesRequirements } from '../../../../api/shared/selectors/selector.ts';
import { fail } from '../failure.ts';
import type { Selector } from '../reading/kustomization-types.ts';
import { firstIdOf, type Id, idOf, type Resource, type Resources, scopeOf } from '../resources.ts';
import { entriesAt, textAt } from '../tree/nodes.ts';

export function isLiteral(pattern: string): boolean {
  return /^[\w:/@ -]*$/.test(pattern);
}

export function compiled(pattern: string): RE2JS {
  const regex = goRegex(pattern);
  return typeof regex === 'string' ? fail(regex) : regex;
}

function textTest(pattern = ''): (text: string) => boolean {
  if (isLiteral(pattern)) return (text) => pattern === '' || text === pattern;
  const expression = compiled(`^(?:${pattern})$`);
  return (text) => expression.matcher(text).find();
}

export function idTest(selector: Selector): (id: Id) => boolean {
  const tests = (['name', 'kind', 'group', 'version', 'namespace'] as const).map(
    (key) => [key, textTest(selector[key])] as const,
  );
  return (id) => tests.every(([key, test]) => test(id[key]));
}

export function metadataTest({ labelSelector, annotationSelector }: Selector): (resource: Resource) => boolean {
  const tests = Object.entries({ labels: labelSelector, annotations: annotationSelector }).flatMap(([field, text]) => {
    if (!text) return [];
    const parsed = parseLabelSelector(text);
    return parsed.ok ? [{ field, requirements: parsed.value }] : fail(parsed.problem);
  });
  return ({ node }) =>
    tests.every(({ field, requirements }) =>
      matchesRequirements(
        requirements,
        Object.fromEntries(entriesAt(node, 'metadata', field).map(([key, value]) => [key, textAt(value)])),
      ),
    );
}

/** The objects that may have the name. */
export function candidatesFor(resources: Resources, { name }: Selector): readonly Resource[] {
  return name && isLiteral(name) ? resources.named(name) : resources.all;
}

/** A patch finds an object by its first or its present name, but not by the names between them. */
export function targetsOf(resources: Resources, selector: Selector): readonly Resource[] {
  const { name, namespace, ...type } = selector;
  const [isNamed, isInside, isOfType, isMarked] = [
    textTest(name),
    textTest(namespace),
    idTest(type),
    metadataTest(selector),
  ];
  return candidatesFor(resources, selector).filter((resource) => {
    const [first, present] = [firstIdOf(resource), idOf(resource)];
    const ids = [first, present];
    return (
      isOfType(present) &&
      ids.some((id) => isNamed(id.name)) &&
      ids.some((id) => isInside(scopeOf(id))) &&
      isMarked(resource)
    );
  });
}
